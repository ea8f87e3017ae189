/* Bounds the checker's memory: it forgets old entries, and the versions that were compacted by then.
 *
 * It keeps one window of committed entries, and up to WINDOWS_MAX for a member or a request that
 * is behind.  A window of large entries is shorter (WINDOW_BYTES).  Whatever refers to the time before is not checked: a member until it has caught up, a
 * late response, a watch event of a forgotten revision.  All of this follows from the entries, never
 * from the garbage collector.
 */
#include "sim/invariants/private.h"

enum { WINDOWS_MAX = 32, STEPS_PER_WINDOW = 4, WINDOW_BYTES = 16 << 20 };

void check_set_window(struct checker *c, uint64_t entries)
{
	c->window = c->forget_above = entries;
}

/* The number of newest facts that make a window; at least 1. */
static uint64_t window_length(const struct checker *c)
{
	uint64_t n = 0, bytes = 0;

	if (c->window <= WINDOW_BYTES / (c->largest_entry + 1ull) &&
	    c->window <= pvec_len(&c->facts))
		return c->window;
	while (n < c->window && n < pvec_len(&c->facts) && bytes < WINDOW_BYTES)
		bytes += fact_at(c, c->facts.end - ++n)->entry->size;
	return n;
}

static uint64_t oldest_needed(const struct checker *c, const struct world *w)
{
	uint64_t window = window_length(c);
	uint64_t end = c->facts.end, oldest = end - window, most = WINDOWS_MAX * window;

	for (unsigned i = 0; i < w->nmembers; i++) {
		uint64_t applied = c->members[i].applied;
		if (applied < oldest && applied + most >= end)
			oldest = applied;
	}
	for (size_t i = 0; i < c->open.n; i++) {
		uint64_t index = c->open.v[i].index;
		if (index && index < oldest && index + most >= end)
			oldest = index;
	}
	return oldest;
}

static void drop_below(struct pvec *v, uint64_t index)
{
	if (index > v->first && index < v->end)
		pvec_drop_front(v, index);
}

/* Entries below a log's first count as correct, so a log that has diverged keeps its entries. */
static void forget_log(const struct checker *c, struct pvec *log)
{
	const struct entry *oldest = fact_at(c, c->facts.first)->entry;

	if (oldest->index < log->first || oldest->index >= log->end)
		return;
	const struct entry *own = pvec_get(log, oldest->index);
	if (own->term == oldest->term)
		pvec_drop_front(log, oldest->index);
}

void check_forget(struct checker *c, const struct world *w, const struct entry *newest)
{
	c->new_bytes += newest->size;
	if (newest->size > c->largest_entry)
		c->largest_entry = newest->size;
	if (pvec_len(&c->facts) <= c->forget_above &&
	    c->new_bytes < WINDOW_BYTES / STEPS_PER_WINDOW)
		return;
	c->new_bytes = 0;
	drop_below(&c->facts, oldest_needed(c, w));
	c->forget_above = pvec_len(&c->facts) + c->window / STEPS_PER_WINDOW;
	drop_below(&c->entries, c->facts.first);
	for (unsigned i = 0; i < w->nmembers; i++) {
		forget_log(c, &c->members[i].log);
		forget_log(c, &c->members[i].disk);
	}
	model_forget(&c->model, fact_at(c, c->facts.first)->out.compact_rev - 1);
}
