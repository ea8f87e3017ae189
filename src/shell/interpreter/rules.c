/* What etcd promises, watched while commands run (sim/invariants/check.h).
 *
 * A checker sees the world after every event and goes with the shell, copies included.  When a rule
 * is broken the shell stops at that event: nothing that was under way goes on by itself.
 */
#include "shell/interpreter/rules.h"

#include <inttypes.h>

#include "base/memory/collector.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/command.h"

bool rules_may_begin(const struct shell *s)
{
	return s->w->events == 0 && s->w->next_call == 1 && !s->w->watches.n && !s->w->relays.n;
}

void rules_begin(struct shell *s)
{
	check_free(s->checker);
	s->checker = s->w->cfg.check == CHECK_STEP && !s->w->sole_endpoint ? check_new(s->w) : NULL;
}

/* Tells the person when a `bug` ends a member, since no command did that. */
static void tell_panics(struct shell *s)
{
	size_t from = s->late.n;
	unsigned ended = 0;

	for (unsigned i = 0; i < s->w->nmembers; i++) {
		const char *failure = s->w->members[i]->failure;
		if (failure && !(s->ends_told >> i & 1))
			buf_printf(&s->late, "S%u stops with a panic: %s\n", i + 1, failure);
		ended |= (unsigned)(failure != NULL) << i;
	}
	command_mark_late(s, from, OUTPUT_RESPONSE);
	s->ends_told = (uint16_t)ended;
}

static void note_violation(struct shell *s)
{
	if (!s->continues_on_violation) {
		s->violated = true;
	} else if (!s->violation_printed) {
		size_t from = s->late.n;

		s->violation_printed = true;
		rules_put(&s->late, check_violation(s->checker));
		command_mark_late(s, from, OUTPUT_VIOLATION);
	}
}

bool rules_step(struct shell *s)
{
	collector_poll();
	bool more = sim_step(s->w);

	if (more)
		rules_look(s);
	if (s->w->cfg.bugs)
		tell_panics(s);
	if (more && s->checker && !s->violated && !sim_pending(s->w) &&
	    !check_rest(s->checker, s->w))
		note_violation(s);
	return more;
}

void rules_look(struct shell *s)
{
	if (s->checker && !s->violated && !check_step(s->checker, s->w))
		note_violation(s);
}

void rules_put(struct buf *out, const struct violation *v)
{
	if (v->known)
		buf_puts(out, "known damage: ");
	buf_printf(out, "%s is broken: %s (event %" PRIu64 ", %" PRId64 ".%03d s)\n", v->rule,
		   v->text, v->event, v->ms / 1000, (int)(v->ms % 1000));
}

void rules_stop(struct shell *s)
{
	size_t from = s->out.n;

	shell_hold(s);
	rules_put(&s->out, check_violation(s->checker));
	output_mark(&s->parts,
		    (struct output_part){
			.begin = from, .end = s->out.n, .kind = OUTPUT_VIOLATION, .is_late = true});
	s->exit_status = STATUS_ERROR;
}

void rules_fault(struct shell *s)
{
	bool was_violated = s->violated;

	rules_look(s);
	if (s->violated && !was_violated)
		rules_stop(s);
}

const struct violation *shell_violation(const struct shell *s)
{
	return s->violated ? check_violation(s->checker) : NULL;
}

bool shell_check_end(struct shell *s, struct violation *v)
{
	bool ok = true;

	if (s->w->cfg.check == CHECK_OFF || s->violation_printed || s->w->sole_endpoint)
		return true;
	if (s->checker && !sim_pending(s->w) && !s->violated)
		s->violated = !check_end(s->checker, s->w);
	if (s->violated)
		*v = *check_violation(s->checker);
	else
		ok = check_now(s->w, v) || v->known;
	return ok && !s->violated;
}
