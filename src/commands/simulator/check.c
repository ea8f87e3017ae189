/* check: has all that etcd promises held so far? */
#include "commands/simulator/check.h"

#include <inttypes.h>

#include "shell/interpreter/keep.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/rules.h"
#include "commands/simulator/own_faults.h"

#define HOLDS_IN_EVERY_STEP "all rules hold ("
#define HOLDS_NOW "what can be seen now holds (--check=step watches every event, and more rules)"

bool check_is_all_clear(struct bytes line)
{
	return bytes_starts(line, BYTES(HOLDS_IN_EVERY_STEP)) || bytes_is(line, HOLDS_NOW);
}

/* The rules that apply at rest.  `check` need not be saved, so it must leave the checker as it is. */
static bool holds_at_rest(const struct shell *s, struct violation *v)
{
	if (!s->checker || sim_pending(s->w))
		return true;
	struct checker *copy = check_copy(s->checker);
	bool holds = check_end(copy, s->w);

	if (!holds)
		*v = *check_violation(copy);
	check_free(copy);
	return holds;
}

/* What was broken, or is now; NULL: nothing, or what follows from a fault of etcd's own. */
static const struct violation *find_violation(const struct shell *s, struct violation *now)
{
	const struct violation *v = NULL;

	if (s->violated || s->violation_printed)
		return check_violation(s->checker);
	if (!holds_at_rest(s, now))
		v = now;
	else if (s->checker)
		v = check_known_damage(s->checker);
	if (!v && !check_now(s->w, now))
		v = now;
	return v && own_faults_cause(s->w, v) ? NULL : v;
}

static void put_violation(struct shell *s, const struct violation *v)
{
	size_t from = command_out(s)->n;

	rules_put(command_out(s), v);
	command_mark(s, from, OUTPUT_VIOLATION);
}

static void check_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct violation now;
	const struct violation *found;

	command_end(j);
	if (!command_arguments(s, j, p, 0, 0))
		return;
	own_faults_put(command_out(s), s->w);
	found = find_violation(s, &now);
	if (found)
		put_violation(s, found);
	else if (s->checker)
		buf_printf(command_out(s), HOLDS_IN_EVERY_STEP "%" PRIu64 " events checked)\n",
			   s->w->events);
	else
		buf_puts(command_out(s), HOLDS_NOW "\n");
}

const struct command_row cmd_check = {
    .name = "check",
    .group = GROUP_LOOKING,
    .usage = "check [--keep]",
    .summary = "Reports whether any invariant has been violated",
    .example = "check",
    .flags = keep_flags,
    .nflags = 1,
    .run = check_run,
};
