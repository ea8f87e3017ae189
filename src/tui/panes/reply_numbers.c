/* What a request or a step did to revision and log: `rev 3 (+1)  log 3 (+1)  term 1`. */
#include "tui/panes/reply.h"

struct numbers {
	int64_t rev, rev_before;
	uint64_t log, log_before, term;
	bool has_log;	 /* false: the call is too old */
	bool has_growth; /* the differences are known, and are the call's own */
};

/* What the step has brought. */
static struct numbers numbers_of_step(const struct scene *s, const struct member *m)
{
	return (struct numbers){.rev = m->store.current_rev,
				.rev_before = s->mark.rev,
				.log = server_last_index(m),
				.log_before = s->mark.log,
				.term = server_term(m),
				.has_log = true,
				.has_growth = true};
}

/* What the reply saw; while the call is open, what holds so far. */
static struct numbers numbers_of_call(const struct scene *s, const struct member *m,
				      const struct call *c)
{
	struct numbers n = numbers_of_step(s, m);

	n.rev_before = c->arrived || c->state == CALL_DONE ? c->rev_before : n.rev;
	if (c->state == CALL_DONE) {
		const struct response *r = c->response;
		n.rev = !r->error && r->header.revision ? r->header.revision : n.rev_before;
		n.log = c->log_after;
		n.has_log = c->log_after != 0;
		n.term = c->term ? c->term : n.term;
	}
	n.log_before = c->arrived ? c->log_before : n.log;
	/* Behind an election the log has grown by the new leader's entry, which is not the call's. */
	const struct entry *last = server_entry(m, n.log);
	bool elected = n.log > n.log_before && last && last->type == ENTRY_NORMAL && !last->payload;
	n.has_growth = n.log_before && !elected;
	return n;
}

void reply_put_numbers(const struct scene *s, struct buf *out, const struct call *c, bool time)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	struct numbers n = c ? numbers_of_call(s, m, c) : numbers_of_step(s, m);
	int64_t began = c ? c->start_ms : s->mark.ms;

	if (s->v->asks) {
		buf_puts(out, "rev ?  log ?  term ?");
		return;
	}
	buf_printf(out, "rev %lld", (long long)n.rev);
	if (n.has_growth && n.rev != n.rev_before)
		buf_printf(out, " (%+lld)", (long long)(n.rev - n.rev_before));
	if (n.has_log)
		buf_printf(out, "  log %llu", (unsigned long long)n.log);
	if (n.has_growth && n.log != n.log_before)
		buf_printf(out, " (%+lld)", (long long)(n.log - n.log_before));
	buf_printf(out, "  term %llu", (unsigned long long)n.term);
	if (!time)
		return;
	buf_puts(out, "  ");
	put_seconds(out, (c && c->state == CALL_DONE ? c->end_ms : s->w->now_ms) - began);
}
