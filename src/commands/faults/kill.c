/* kill and restart: the process of a member ends, or comes back with what its disk holds. */
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"
#include "commands/simulator/interrupt.h"
#include "commands/simulator/kube.h"
#include "commands/simulator/endpoints/targets.h"
#include "commands/faults/arguments.h"
#include "commands/faults/pause_client.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/timed_fault.h"

enum { KILL_FLAG_POWER, KILL_FLAG_TERM, KILL_FLAG_AT, KILL_FLAG_AFTER, KILL_FLAGS };

static const struct flag_row flags[KILL_FLAGS] = {
    [KILL_FLAG_POWER] = {.name = "power",
			 .type = FLAG_BOOL,
			 .help = "simulate a power failure: connections hang instead of closing"},
    [KILL_FLAG_TERM] =
	{.name = "term",
	 .type = FLAG_BOOL,
	 .help = "send SIGTERM: a leader transfers leadership, and a client releases its lock"},
    [KILL_FLAG_AT] =
	{.name = "at",
	 .type = FLAG_STRING,
	 .values = "append|fsync|send|commit|apply|reply|never",
	 .help = "delay the kill until just before the member next performs the given operation; "
		 "--at=never cancels such a kill"},
    [KILL_FLAG_AFTER] = TIMED_FAULT_FLAG,
};

static bool read_point(struct shell *s, struct job *j, struct bytes w, enum kill_point *at)
{
	for (int i = KILL_NOW; i <= KILL_NEVER; i++)
		if (bytes_is(w, kill_point_name((enum kill_point)i)))
			return *at = (enum kill_point)i, true;
	return command_refuse(
	    s, j,
	    "invalid --at \"%.*s\": expected append, fsync, send, commit, apply, reply or never",
	    (int)w.n, w.p);
}

/* Whether the member can be killed (want_up), or restarted.  If not, the job has failed. */
static bool is_possible(struct shell *s, struct job *j, unsigned m, bool want_up)
{
	enum member_condition condition = world_member(s->w, m)->condition;

	if (want_up ? condition == MEMBER_UP || condition == MEMBER_PAUSED
		    : condition == MEMBER_DOWN)
		return true;
	if (condition == MEMBER_DOWN)
		return command_refuse(s, j, "S%u is already down: type `restart S%u` to start it",
				      m, m);
	return command_reject_member_state(s, j, m);
}

/* All members that the arguments name, in the order of their numbers; want_up: they must run, or
 * must not. */
static bool read_members(struct shell *s, struct job *j, const struct parsed *p, bool want_up,
			 bool out[MEMBERS_MAX])
{
	if (!kube_read_targets(s, j, p, want_up ? KUBE_KILL : KUBE_RESTART, out))
		return false;
	for (unsigned m = 1; m <= s->w->nmembers; m++) {
		if (out[m - 1] && !is_possible(s, j, m, want_up))
			return false;
	}
	return true;
}

/* Kills a client, which can clean up only after SIGTERM.  Returns false if the line names none. */
static bool kills_client(struct shell *s, struct job *j, const struct parsed *p, enum kill_how how)
{
	struct bytes name = p->args.n == 1 ? p->args.v[0] : BYTES("");
	struct named_command named = background_named(s, name);
	uint64_t n;

	if (!named.count && !background_number(name, 'r', &n))
		return false;
	if (!named.job) {
		background_reject(s, j, name);
		return true;
	}
	if (flag_text(p, KILL_FLAG_AT).n)
		command_note(s, "--at was ignored, because it applies only to members");
	note_ended_client(s, j, named.job);
	if (how == KILL_TERM) {
		signal_client(s, j, named.job);
	} else {
		uint32_t command = named.job->command;

		j->signaled = named.job->number;
		shell_kill_job(s, named.job, how == KILL_POWER);
		end_pause_of_killed(s, command);
	}
	return true;
}

bool kill_delays_client(const struct shell *s, const struct command_line *l, struct buf *err)
{
	struct parsed p = {0};
	struct buf ignored = {0};
	bool delays = l->row == &cmd_kill && parse_flags(&p, l->row, l->args, l->nargs, &ignored) &&
		      !p.help && p.args.n == 1 && flag_text(&p, KILL_FLAG_AT).n &&
		      background_named(s, p.args.v[0]).job;

	if (delays)
		buf_puts(err, "--at applies only to members: omit it to kill the client now");
	parsed_free(&p);
	buf_free(&ignored);
	return delays;
}

static unsigned count(const bool members[MEMBERS_MAX])
{
	unsigned n = 0;

	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		n += members[i];
	return n;
}

static void kill_or_disarm(struct shell *s, unsigned member, enum kill_how how, enum kill_point at)
{
	if (at != KILL_NEVER)
		sim_kill(s->w, member, how, at);
	else if (!sim_disarm_kill(s->w, member))
		command_note(s,
			     "S%u had no `kill --at` to cancel; to cancel --after, find its job "
			     "with `jobs`, and `interrupt` that",
			     member);
}

static void run_kill(struct shell *s, struct job *j, const struct parsed *p)
{
	enum kill_how how = flag_bool(p, KILL_FLAG_POWER)  ? KILL_POWER
			    : flag_bool(p, KILL_FLAG_TERM) ? KILL_TERM
							   : KILL_PROCESS;
	bool members[MEMBERS_MAX] = {0};
	enum kill_point at;
	struct endpoint_targets endpoints = endpoint_targets_read(s, p);

	if (timed_fault_schedule(s, j, p))
		return;
	command_end(j);
	if (flag_bool(p, KILL_FLAG_POWER) && flag_bool(p, KILL_FLAG_TERM))
		command_note(s, "--term was ignored, because --power was also given");
	if (kills_client(s, j, p, how))
		return;
	if (!command_arguments(s, j, p, 1, MEMBERS_MAX) ||
	    !read_point(s, j, flag_text(p, KILL_FLAG_AT), &at) ||
	    !endpoint_targets_lack(s, j, &endpoints, KILL_FLAG_AT) ||
	    !endpoint_targets_lack(s, j, &endpoints, KILL_FLAG_POWER) ||
	    !endpoint_targets_are(s, j, &endpoints, true) ||
	    !read_members(s, j, &endpoints.rest, true, members))
		return;
	if (at != KILL_NOW && count(members) < p->args.n && kube_is_on(s->w)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--at applies only to etcd members, each named once");
		return;
	}
	endpoint_targets_kill(s, &endpoints);
	kube_strike_targets(s, p, how == KILL_TERM ? KUBE_TERMINATE : KUBE_KILL);
	for (unsigned m = 1; m <= s->w->nmembers; m++)
		if (members[m - 1])
			kill_or_disarm(s, m, how, at);
}

enum { RESTART_STATE, RESTART_FORCE, RESTART_AFTER, RESTART_FLAGS };

static const struct flag_row restart_flags[RESTART_FLAGS] = {
    [RESTART_STATE] = {.name = "initial-cluster-state",
		       .type = FLAG_STRING,
		       .fallback = "new",
		       .values = "new|existing",
		       .help = "choose whether a member with an empty data directory bootstraps a "
			       "new cluster or joins the existing one"},
    [RESTART_FORCE] = {.name = "force-new-cluster",
		       .type = FLAG_BOOL,
		       .help = "restart as a one-member cluster, removing all other members"},
    [RESTART_AFTER] = TIMED_FAULT_FLAG,
};

static bool read_state(struct shell *s, struct job *j, struct bytes w, bool *existing)
{
	*existing = bytes_is(w, "existing");
	if (*existing || bytes_is(w, "new"))
		return true;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "invalid --initial-cluster-state \"%.*s\": expected new or existing", (int)w.n,
		     w.p);
	return false;
}

static void run_restart(struct shell *s, struct job *j, const struct parsed *p)
{
	bool members[MEMBERS_MAX] = {0}, existing, alone = flag_bool(p, RESTART_FORCE);
	struct endpoint_targets endpoints = endpoint_targets_read(s, p);

	if (timed_fault_schedule(s, j, p))
		return;
	command_end(j);
	if (!command_arguments(s, j, p, 1, MEMBERS_MAX) ||
	    !read_state(s, j, flag_text(p, RESTART_STATE), &existing) ||
	    !endpoint_targets_lack(s, j, &endpoints, RESTART_STATE) ||
	    !endpoint_targets_lack(s, j, &endpoints, RESTART_FORCE) ||
	    !endpoint_targets_are(s, j, &endpoints, false) ||
	    !read_members(s, j, &endpoints.rest, false, members))
		return;
	if (alone && count(members) > 1) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "--force-new-cluster needs exactly one member, as in `restart S1 "
			     "--force-new-cluster`");
		return;
	}
	endpoint_targets_restart(s, j, &endpoints);
	kube_strike_targets(s, p, KUBE_RESTART);
	for (unsigned m = 1; m <= s->w->nmembers; m++) {
		if (!members[m - 1])
			continue;
		if (alone)
			sim_restart_alone(s->w, m);
		else if (existing)
			sim_restart_existing(s->w, m);
		else
			sim_restart(s->w, m);
		if (world_member(s->w, m)->condition != MEMBER_DOWN)
			continue;
		j->cause = (struct error_cause){.kind = CAUSE_REFUSED_START,
						.member = (uint8_t)m,
						.refusal = world_member(s->w, m)->refusal};
		command_fail(s, j, STATUS_ERROR, "S%u refuses to start: %s", m,
			     world_member(s->w, m)->failure);
	}
}

const struct command_row cmd_kill = {
    .name = "kill",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "kill [--power | --term] [--at=POINT] <member>... | kill <rN | client>",
    .summary = "Kills a member's process with SIGKILL",
    .description = "The member's connections close and its pending requests fail. Its data "
		   "directory is kept, so `restart` can start it again. `kill r1` kills the "
		   "client of a background command, as does `kill A` after `as A`.",
    .example = "kill S1",
    .offers = {{OFFER_RUNNING_MEMBER, "@", "crash it"},
	       {OFFER_RENEWED_LEASE, "r#", "crash its client"}},
    .arguments = "@process|@job ...",
    .flags = flags,
    .nflags = KILL_FLAGS,
    .run = run_kill,
};

const struct command_row cmd_restart = {
    .name = "restart",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "restart <member>... [--initial-cluster-state=new|existing] [--force-new-cluster]",
    .summary = "Restarts a killed member from its data directory",
    .example = "restart S1",
    .offers = {{OFFER_DOWN_MEMBER, "@", "start it again"}},
    .arguments = "@process ...",
    .flags = restart_flags,
    .nflags = RESTART_FLAGS,
    .run = run_restart,
};

/* ---- in random schedules ---- */

static void draw_kill(struct drawing *d, struct action *a)
{
	static const uint8_t hows[] = {KILL_PROCESS, KILL_POWER, KILL_PROCESS, KILL_POWER,
				       KILL_TERM};
	unsigned allowed = d->plan->allowed;

	d->struck = a->member;
	a->how = hows[draw_below(d, 5)];
	if (!(allowed & 1u << CLASS_POWER) && a->how == KILL_POWER)
		a->how = KILL_PROCESS;
	if (!(allowed & 1u << CLASS_KILL))
		a->how = KILL_POWER;
	a->at = draw_below(d, 2) ? KILL_NOW : (uint8_t)(1 + draw_below(d, KILL_REPLY));
}

static bool kill_member(struct world *w, struct action *a)
{
	sim_kill(w, a->member, (enum kill_how)a->how, (enum kill_point)a->at);
	return true;
}

static void print_kill(struct buf *out, const struct action *a)
{
	static const char *const hows[] = {"", " --power", " --term"};

	buf_printf(out, "kill S%u%s", a->member, hows[a->how]);
	if (a->at)
		buf_printf(out, " --at=%s", kill_point_name((enum kill_point)a->at));
	buf_putc(out, '\n');
}

const struct fault fault_kill = {
    .often = {{ACT_KILL, 3, CLASS_KILL}, {ACT_KILL, 2, CLASS_POWER}},
    .draw = draw_kill,
    .strike = kill_member,
    .print = print_kill,
};

static bool restart(struct world *w, struct action *a)
{
	sim_restart(w, a->member);
	return true;
}

const struct fault fault_restart = {
    .often = {{ACT_RESTART, 8, 0}}, .strike = restart, .ends = true};
