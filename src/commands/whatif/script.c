#include "commands/whatif/script.h"

#include <inttypes.h>

void whatif_put_cuts(struct buf *out, const struct world *w)
{
	for (unsigned from = 0; from <= w->nmembers; from++)
		for (unsigned to = 0; to <= w->nmembers; to++) {
			if (!w->cut[from][to] || (w->cut[to][from] && to <= from))
				continue;
			buf_printf(out, "cut %s %s%s\n", link_end_name(from), link_end_name(to),
				   w->cut[to][from] ? "" : " --oneway");
		}
}

void whatif_put_wait(struct buf *out, int64_t ms)
{
	if (ms % 1000)
		buf_printf(out, "wait %" PRId64 "ms\n", ms);
	else
		buf_printf(out, "wait %" PRId64 "\n", ms / 1000);
}

void whatif_put_fault(struct buf *out, const struct whatif *w, const struct whatif_run *run)
{
	injected_put_command(out, run->fault);
	buf_puts(out, "\nstepping off\n");
	if (whatif_has_second(w)) {
		whatif_put_wait(out, w->second_ms);
		buf_printf(out, "%s\n", buf_str(&w->commands[WHATIF_SECOND].background));
	}
	whatif_put_wait(out, run->fault_ms - w->second_ms);
}

/* With stepping on, no event runs between `heal` and the cuts. */
void whatif_put_repair(struct buf *out, const struct whatif *w, const struct whatif_run *run)
{
	bool cuts_again = w->repair.n && injected_row(run->fault.kind)->repair == REPAIR_BY_HEAL;

	buf_puts(out, cuts_again ? "stepping on\n" : "");
	injected_put_repair(out, run->fault);
	buf_putc(out, '\n');
	if (cuts_again)
		buf_printf(out, "%sstepping off\n", buf_str(&w->repair));
	whatif_put_wait(out, run->settle_ms);
}

void whatif_put_script(struct buf *out, const struct whatif *w, const struct whatif_run *run)
{
	buf_put_bytes(out, buf_bytes(&w->moments.v[run->moment].script));
	whatif_put_fault(out, w, run);
	whatif_put_repair(out, w, run);
}

void whatif_put_steps(struct buf *out, const struct whatif *w, const struct whatif_run *run)
{
	const struct whatif_moment *m = &w->moments.v[run->moment];

	buf_printf(out, "#? The command runs until %s. What has happened so far?\n",
		   buf_str(&m->label));
	buf_put_bytes(out, buf_bytes(&m->script));
	buf_puts(out, "#? ");
	injected_put_clause(out, run->fault);
	buf_puts(out, ". What happens?\n");
	whatif_put_fault(out, w, run);
	buf_puts(out, "#? The fault is repaired. What holds in the end?\n");
	buf_printf(out, "# %s\n", buf_str(&run->story));
	whatif_put_repair(out, w, run);
	if (w->key.n)
		buf_printf(out, "get %s\n", buf_str(&w->key));
}
