/* step runs events one at a time, or up to one of a kind; stepping makes every command stop after
 * its first event. */
#include "shell/interpreter/command.h"
#include "base/go/number.h"
#include "base/wrap.h"

/* Raft's log lines are made only if the trace keeps them, so `step until` cannot wait for one. */
static bool is_kind(int k)
{
	return k != TRACE_LOG;
}

static bool kind_named(struct bytes name, uint8_t *kind)
{
	for (int k = 0; k <= TRACE_HARD_STATE; k++)
		if (is_kind(k) && bytes_is(name, trace_kind_name((enum trace_kind)k)))
			return *kind = (uint8_t)k, true;
	return false;
}

static void put_kinds(struct buf *out)
{
	for (int k = 0; k <= TRACE_HARD_STATE; k++)
		if (is_kind(k))
			buf_printf(out, " %s", trace_kind_name((enum trace_kind)k));
}

/* For `help step`. */
static void put_table(struct buf *out)
{
	struct buf text = {0};

	buf_puts(&text, "KIND is one of:");
	put_kinds(&text);
	buf_puts(out, "  ");
	say_wrapped(out, buf_str(&text), 2);
	buf_free(&text);
}

static void complain(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes last = p->args.v[p->args.n - 1];

	if (bytes_is(p->args.v[0], "until"))
		command_fail(s, j, STATUS_BAD_ARGS,
			     "step until needs one kind of event, as in `step until commit`; `help "
			     "step` lists the kinds");
	else
		command_fail(s, j, STATUS_BAD_ARGS, "invalid argument \"%.*s\": expected %s",
			     (int)last.n, last.p, p->row->range);
}

static bool read_goal(const struct shell *s, const struct parsed *p, struct step_goal *g)
{
	struct bytes what = p->args.n ? p->args.v[0] : (struct bytes){0};
	bool open = s->fg && s->held;
	uint64_t n;

	*g = (struct step_goal){.kind = STEP_EVENT, .events = 1};
	if (p->args.n == 0)
		return true;
	if (p->args.n == 2 && bytes_is(what, "until"))
		return g->kind = STEP_UNTIL, kind_named(p->args.v[1], &g->until);
	if (p->args.n != 1)
		return false;
	if (bytes_is(what, "event"))
		return true;
	if (go_parse_uint(what, 10, &n, NULL))
		return g->events = (uint32_t)n, n >= 1 && n <= UINT32_MAX;
	if (bytes_is(what, "command"))
		return g->kind = STEP_COMMAND, true;
	/* With no request open, the next one that is answered. */
	if (bytes_is(what, "request"))
		return g->kind = open ? STEP_REQUEST : STEP_UNTIL, g->until = TRACE_REPLY, true;
	if (bytes_is(what, "commit"))
		return g->kind = STEP_UNTIL, g->until = TRACE_COMMIT, true;
	return false;
}

static void run_step(struct shell *s, struct job *j, const struct parsed *p)
{
	struct step_goal g;

	if (!read_goal(s, p, &g)) {
		complain(s, j, p);
		return;
	}
	shell_begin_step(s, g);
	command_end(j);
}

static void run_stepping(struct shell *s, struct job *j, const struct parsed *p)
{
	struct config cfg = s->w->cfg;
	bool on = p->args.n == 1 && bytes_is(p->args.v[0], "on");

	if (p->args.n != 1 || !(on || bytes_is(p->args.v[0], "off"))) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "stepping needs on or off, as in `stepping on`");
		return;
	}
	if (!on)
		shell_release_held(s);
	cfg.stepping = on;
	sim_configure(s->w, &cfg);
	command_end(j);
}

const struct command_row cmd_step = {
    .name = "step",
    .group = GROUP_TIME,
    .usage = "step [N | request | commit | command | until KIND]",
    .summary = "Runs the simulation one event at a time",
    .description = "An event is, for example, a message delivery, an fsync, an apply or a tick. "
		   "`step N` runs N events. `step request` runs until the client has its response. "
		   "`step command` runs past the response, until no more events are due at the "
		   "current virtual time. `step commit` runs until a member commits an entry. "
		   "`step until KIND` runs until the next event of that kind.",
    .example = "step until commit",
    .range = "1 to 4294967295 events, request, commit, command or until KIND",
    .arguments = "request|commit|command|until append|fsync|send|commit|apply|reply",
    .table = put_table,
    .stopped_as = STOPPED_STEPS,
    .run = run_step,
};

const struct command_row cmd_stepping = {
    .name = "stepping",
    .group = GROUP_TIME,
    .subject = SUBJECT_RAFT,
    .usage = "stepping on | off",
    .summary = "Turns event-by-event execution on or off",
    .description = "When stepping is on, the simulation pauses after the first event of each "
		   "command. Use `step` to continue, one event at a time.",
    .example = "stepping on",
    .arguments = "on|off",
    .changes_no_state = true,
    .run = run_stepping,
};
