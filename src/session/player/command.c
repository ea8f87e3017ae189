/* The commands that move: back, goto, continue, branch. */
#include "session/player/branches.h"

#include "base/decimal.h"
#include "base/go/number.h"
#include "session/player/long_runs.h"
#include "shell/interpreter/help/usage.h"

static bool nothing_before(struct buf *err)
{
	buf_puts(err, "already at the start: `goto K` goes to step K, `branch` lists the branches");
	return false;
}

static bool nothing_after(const struct player *p, struct buf *err)
{
	const char *text = player_end_text(p);

	if (p->b->parent[0] && text[0])
		buf_puts(err, text);
	else
		buf_puts(
		    err,
		    "already at the end: `goto K` goes to step K, `branch` lists the branches");
	return false;
}

static bool usage(const struct command_line *l, struct buf *err)
{
	return usage_reject(err, l->row, l->nargs);
}

/* Reads an integer of at least `least`.  Otherwise appends the error and returns false. */
static bool read_number(const struct command_line *l, struct bytes word, unsigned least,
			uint64_t *n, struct buf *err)
{
	if (go_parse_uint(word, 10, n, NULL) && *n >= least)
		return true;
	if (!decimal_is_integer(word))
		return usage(l, err);
	buf_printf(err, "invalid number \"%.*s\": expected %u to 2^64-1, as in `%s`", (int)word.n,
		   word.p, least, l->row->example);
	return false;
}

/* --- back [step|event|command] [N] */

static bool go_back(struct player *p, const struct command_line *l, struct buf *out,
		    struct buf *err)
{
	const struct bytes *w = l->args;
	size_t n = l->nargs;
	bool (*back)(struct player *) = player_back;
	uint64_t times = 1;
	size_t i = 0;

	(void)out;
	if (i < n && bytes_is(w[i], "event"))
		back = player_back_event;
	else if (i < n && bytes_is(w[i], "command"))
		back = player_back_command;
	i += i < n && (back != player_back || bytes_is(w[i], "step"));
	if (i < n && !read_number(l, w[i], 1, &times, err))
		return false;
	if (i + 1 < n)
		return usage(l, err);
	if (!back(p))
		return nothing_before(err);
	while (--times && !(p->interrupt && *p->interrupt) && back(p))
		;
	player_poll_interrupt(p);
	return true;
}

/* --- goto K, goto K.E */

static void put_missing_place(const struct player *p, uint64_t step, uint64_t event,
			      struct buf *err)
{
	if (step > p->b->starts.n && step <= player_steps(p))
		buf_printf(err, "branch %s ends in step %zu: `branch %s` goes back", p->b->name,
			   p->b->starts.n, p->b->parent);
	else if (step > p->b->starts.n)
		buf_printf(err, "there is no step %llu: the last one is %zu",
			   (unsigned long long)step, p->b->starts.n);
	else
		buf_printf(
		    err, "step %llu has no event %llu: it has %llu", (unsigned long long)step,
		    (unsigned long long)event,
		    step ? (unsigned long long)player_events_since(p, branch_step_begin(p->b, step))
			 : 0);
}

/* Only running a step shows how many events it has.  If it has too few, that run is taken back. */
static bool go_to_event(struct player *p, uint64_t step, uint64_t event, struct buf *err)
{
	const struct branch *from = p->b;
	struct player_position at = p->at;
	uint64_t interrupts = p->interrupts;

	if (step > p->b->starts.n)
		player_leave_empty_branch(p);
	size_t fresh = branch_fresh(p->b);

	if (player_goto(p, step, event))
		return true;
	put_missing_place(p, step, event, err);
	if (p->interrupts != interrupts)
		return false;
	player_seek(p, at);
	branch_forget(p->b, fresh);
	player_switch(p, from->name);
	return false;
}

static bool go_to(struct player *p, const struct command_line *l, struct buf *out, struct buf *err)
{
	const struct bytes *w = l->args;
	size_t n = l->nargs;
	uint64_t step, event = 0;

	(void)out;
	if (n != 1)
		return usage(l, err);
	if (bytes_is(w[0], "start"))
		return player_goto(p, 0, UINT64_MAX);
	if (bytes_is(w[0], "end")) {
		player_prepare_forward(p);
		return player_seek(p, player_end(p));
	}
	const char *dot = memchr(w[0].p, '.', w[0].n);
	struct bytes head = {w[0].p, dot ? (size_t)(dot - w[0].p) : w[0].n};
	if (!read_number(l, head, 0, &step, err))
		return false;
	if (dot && !read_number(l, (struct bytes){dot + 1, w[0].n - head.n - 1}, 0, &event, err))
		return false;
	if (dot && event == 0)
		event = UINT64_MAX;
	return go_to_event(p, step, event, err);
}

/* --- continue */

static bool go_on(struct player *p, const struct command_line *l, struct buf *out, struct buf *err)
{
	size_t first = p->at.input;

	if (l->nargs)
		return usage(l, err);
	player_prepare_forward(p);
	if (!player_step(p))
		return nothing_after(p, err);
	player_put_whatif_steps(p, first, out);
	return true;
}

/* --- branch, branch NAME */

static void list_branches(const struct player *p, struct buf *out)
{
	for (size_t i = 0; i < p->branches.n; i++) {
		const struct branch *b = p->branches.v[i];
		buf_printf(out, "%c %s: ", b == p->b ? '*' : ' ', b->name);
		player_branch_describe(p, i, out);
		buf_putc(out, '\n');
	}
}

static bool change_branch(struct player *p, const struct command_line *l, struct buf *out,
			  struct buf *err)
{
	if (l->nargs > 1)
		return usage(l, err);
	if (l->nargs == 0) {
		list_branches(p, out);
		return true;
	}
	struct buf name = {0};
	buf_put_bytes(&name, l->args[0]);
	bool ok = player_switch(p, buf_str(&name));
	if (!ok) {
		buf_printf(err, "unknown branch %s: the branches are main", buf_str(&name));
		for (size_t i = 1; i < p->branches.n; i++)
			buf_printf(err, ", %s", p->branches.v[i]->name);
	}
	buf_free(&name);
	return ok;
}

const struct command_row cmd_back = {
    .name = "back",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .layer = LAYER_PLAYER,
    .usage = "back [step | event | command] [N]",
    .summary = "Goes back N steps, events or commands; `undo` drops them",
    .description =
	"Use `back` to look at an earlier state: `back 2` goes back two steps, and `next` runs "
	"the first of them again. "
	"Use `undo` to correct a mistake: after `put a 1`, `undo` takes the put out of this "
	"branch, so `save` omits it. "
	"If you type a command after `back`, it begins a new branch. "
	"Nothing is lost in either case: `branch` lists the branches, and returns to one. "
	"The default unit is the step, but at a terminal it is the command once you have added one "
	"to a script. "
	"At a terminal, `undo` also deletes a question, an answer or narration that you have just "
	"typed, and returns to a demo that your command has left. "
	"There, it does nothing directly after a rejected line or an assignment. "
	"`undo` never drops the later steps of a script: a terminal rejects it, and in a pipe it "
	"only goes back. "
	"In a sourced file, `serve` and `connect`, `undo` is the same as `back`.",
    .example = "back event 3",
    .arguments = "step|event|command",
    .rewinds = REWIND_BY_STEPS,
    .on_player = go_back,
};

const struct command_row cmd_goto = {
    .name = "goto",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .layer = LAYER_PLAYER,
    .usage = "goto <step>[.<event>] | start | end",
    .summary = "Jumps to a step of the script, or to a simulation event within that step",
    .example = "goto 12.3",
    .arguments = "start|end",
    .rewinds = REWIND_TO_STEP,
    .on_player = go_to,
};

const struct command_row cmd_continue = {
    .name = "continue",
    .hidden = true,
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .layer = LAYER_PLAYER,
    .usage = "continue",
    .summary = "Runs the next step of the script",
    .example = "continue",
    .on_player = go_on,
};

const struct command_row cmd_branch = {
    .name = "branch",
    .group = GROUP_TIME,
    .layer = LAYER_PLAYER,
    .usage = "branch [name]",
    .summary =
	"Lists the branches, or switches to one; on the screen, `lesson` returns to the demo",
    .description =
	"A branch is an alternative history of the session. Typing a command during a demo, or "
	"after stepping back, creates a new branch. The original branch is named main.",
    .example = "branch main",
    .arguments = "@branch",
    .on_player = change_branch,
};
