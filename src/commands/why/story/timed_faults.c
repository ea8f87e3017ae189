/* Faults with --after: those that have taken effect, and those that are pending (sentences.h). */
#include "base/text.h"
#include "commands/why/story/sentences.h"
#include "shell/interpreter/timed_fault.h"

void tell_struck_faults(struct narrator *n)
{
	const struct client_result *newest[NAMED_RESULTS];
	size_t count = 0;

	for (const struct client_result *r = n->account->command.results;
	     (r = client_result_find(r, CLIENT_STRUCK)); r = r->previous, count++)
		if (count < NAMED_RESULTS)
			newest[count] = r;
	if (count > NAMED_RESULTS) {
		buf_printf(n->out, "%zu timed faults took effect. ", count);
		return;
	}
	while (count--) {
		buf_putc(n->out, '`');
		text_safe(n->out, bytes_of(newest[count]->fault), false);
		buf_puts(n->out, "` took effect at ");
		time_put_clock(n->out, newest[count]->ms);
		buf_puts(n->out, ". ");
	}
}

void tell_pending_faults(struct narrator *n)
{
	const struct job *next = timed_fault_next(n->sh);

	if (!next || n->is_for_why)
		return;
	size_t others = n->sh->sleepers.timed_faults.heap.n - 1;

	if (next->command != n->account->command.start.number) /* else its outcome says so */
		why_job_waits(n->out, n->sh, next);
	if (others)
		buf_printf(n->out, "`jobs` lists all %zu pending faults. ", others + 1);
	narrator_offer(n);
	if (n->w->now_ms == n->account->command.start_ms)
		buf_puts(n->out, "No virtual time has passed; `wait` advances the clock. ");
}
