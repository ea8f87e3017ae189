/* Processes that stand still (SIGSTOP) and go on (SIGCONT).
 *
 * A process that stands still does nothing: no tick, no work of its own, no limit.  The network
 * does not know: connections stay open, and what is sent to it waits in buffers.  When it goes on
 * it does first what it was about to do, then reads what has come, in order; its clock finds that
 * time has passed, but ticks that were missed are not made up for (Go's ticker drops them; the one
 * that it would keep is left out here).
 *
 * Clients notice after CLIENT_NOTICE_MS.  Peers do so only on etcd 3.4, after peer_notice_ms.
 */
#include "sim/cluster/private.h"

/* etcd: rafthttp, streamBufSize.  What the kernel's buffers take on top is left out. */
enum { MOST_WAITING = 4096 };

void pause_put_aside(struct world *w, const struct work *k)
{
	vec_push(&w->aside, *k);
}

void pause_begin(struct world *w, struct member *m)
{
	size_t kept = w->work_head;

	for (size_t i = w->work_head; i < w->work.n; i++) {
		struct work k = w->work.v[i];
		if (k.member == m->number && k.due_ms <= w->now_ms)
			pause_put_aside(w, &k);
		else
			w->work.v[kept++] = k;
	}
	w->work.n = kept;
	w->npaused++;
}

void pause_end(struct world *w, struct member *m)
{
	size_t kept = 0;

	for (size_t i = 0; i < w->aside.n; i++) {
		if (w->aside.v[i].member == m->number)
			vec_push(&w->work, w->aside.v[i]);
		else
			w->aside.v[kept++] = w->aside.v[i];
	}
	w->aside.n = kept;
	w->npaused--;
	w->held = (struct held_flights){0};
	m->given_up = false;
}

void pause_hold(struct world *w, const struct flight *f)
{
	w->held.n++;
	w->held.on_link[f->from - 1][f->to - 1]++;
}

void pause_hold_arrivals(struct world *w)
{
	while (net_first(w) < w->net.n) {
		const struct flight *f = &w->net.v[net_first(w)];
		if (f->due_ms > w->now_ms || !stands_still(w, f->to))
			break;
		pause_hold(w, f);
	}
}

bool pause_is_full(const struct world *w, unsigned from, unsigned to)
{
	size_t n = w->held.on_link[from - 1][to - 1];

	for (size_t i = net_first(w); i < w->net.n; i++)
		n += w->net.v[i].to == to && w->net.v[i].from == from;
	return n >= MOST_WAITING;
}

int64_t pause_notice_ms(const struct member *m)
{
	return m->condition == MEMBER_PAUSED && !m->given_up ? m->still_ms + CLIENT_NOTICE_MS
							     : INT64_MAX;
}

int64_t pause_next_notice(const struct world *w)
{
	int64_t next = INT64_MAX;

	for (unsigned i = 0; w->npaused && i < w->nmembers; i++)
		if (pause_notice_ms(w->members[i]) < next)
			next = pause_notice_ms(w->members[i]);
	return next;
}
