/* Turns a command with --after into a timed fault, unless a rehearsal rejects it (timed_fault.h). */
#include <inttypes.h>

#include "base/go/number.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/timed_fault.h"

enum { LONGEST_MS = 3600 * 1000 };

const struct flag_row timed_fault_flags[1] = {TIMED_FAULT_FLAG};

static void put_without_flag(struct buf *out, const struct parsed *p)
{
	struct parsed rest = *p;

	rest.own[p->row->nflags - 1].set = false;
	buf_puts(out, p->row->name);
	for (size_t i = 0; i < p->args.n; i++) {
		buf_putc(out, ' ');
		if (bytes_is(p->args.v[i], "|")) /* between the groups of a partition */
			buf_putc(out, '|');
		else
			spelling_put_word(out, p->args.v[i]);
	}
	spelling_put_flags(out, &rest);
}

/* Runs `wait; FAULT` on a copy.  Returns false, with the error in `err`, if the fault is rejected. */
static bool rehearse(struct shell *s, int64_t after_ms, struct bytes fault, struct buf *err)
{
	struct shell *copy = shell_copy_for_forecast(s);
	struct trace *trace = copy->trace;
	scoped(buf) wait = {0};

	buf_printf(&wait, "wait %" PRId64 "ms", after_ms);
	shell_begin(copy, buf_bytes(&wait), err);
	while (shell_busy(copy))
		shell_step(copy);
	uint32_t rejections = copy->rejections;

	if (shell_begin(copy, fault, err) == SHELL_OK && copy->rejections > rejections)
		buf_put_bytes(err, buf_bytes(&copy->last_error));
	shell_free(copy);
	trace_free(trace);
	return !err->n;
}

static void schedule(struct shell *s, struct job *j, const struct parsed *p, int64_t after_ms)
{
	scoped(buf) fault = {0};
	scoped(buf) err = {0};
	scoped(buf) delay = {0};

	put_without_flag(&fault, p);
	if (!rehearse(s, after_ms, buf_bytes(&fault), &err)) {
		go_put_duration(&delay, after_ms);
		command_fail(s, j, STATUS_BAD_ARGS, "this would be rejected after %s: %s", delay.p,
			     err.p);
		return;
	}
	j->kept = command_keep(s, buf_bytes(&fault));
	j->label = command_keep(s, j->text).p;
	j->number = sim_take_number(s->w);
	j->until_ms = s->w->now_ms + after_ms;
	j->wait = WAIT_TO_STRIKE;
	j->background = true;
}

bool timed_fault_schedule(struct shell *s, struct job *j, const struct parsed *p)
{
	const struct flag_value *after = &p->own[p->row->nflags - 1];

	if (!after->set)
		return false;
	if (after->number < 1 || after->number > LONGEST_MS)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "invalid --after: expected a duration from 1ms to 1h, such as 500ms");
	else if (command_arguments(s, j, p, p->row->arguments ? 1 : 0, SIZE_MAX))
		schedule(s, j, p, after->number);
	return true;
}
