/* The connections between members, as each end sees them.  Raft's messages do not depend on them.  They decide
 * whether the membership may change, to whom a leader hands over, and the text of a timeout
 * (etcd: Transport.ActiveSince). */
#include "sim/cluster/private.h"

#include "base/minmax.h"
#include "etcd/api/version.h"
#include "sim/cluster/join.h"
#include "sim/cluster/logs/messages.h"

static struct peer_connection opened_at(int64_t ms)
{
	return (struct peer_connection){.opened_ms = ms, .silent_ms = INT64_MAX};
}

void peer_connections_init(struct world *w, int64_t opened_ms)
{
	for (unsigned a = 0; a < MEMBERS_MAX; a++)
		for (unsigned b = 0; b < MEMBERS_MAX; b++)
			w->peer_connections[a][b] = opened_at(
			    a < w->nmembers && b < w->nmembers ? opened_ms : NOT_CONNECTED);
}

static bool has_timed_out(const struct world *w, const struct peer_connection *c)
{
	return c->silent_ms <= w->now_ms - peer_notice_ms(w);
}

/* From etcd 3.5 on only TCP's keep-alives test a connection, and a paused process's kernel answers them. */
static bool is_silent(const struct world *w, const struct member *m)
{
	if (m->condition == MEMBER_PAUSED)
		return !etcd_has(w->cfg.etcd_version, ETCD_PEER_STREAMS_KEEP_ALIVE);
	return m->silent;
}

static bool can_connect(const struct member *m)
{
	return member_up(m) && !member_is_joining(m);
}

static void review_end(struct world *w, const struct member *m, const struct member *peer)
{
	struct peer_connection *c = &w->peer_connections[m->number - 1][peer->number - 1];
	bool is_heard =
	    net_connected(w, m->number, peer->number) && !is_silent(w, m) && !is_silent(w, peer);
	/* The kernel of a paused member also gets the packet that closes the connection. */
	bool can_notice_exit = !w->cut[peer->number][m->number] && !peer->silent;

	c->peer_has_exited = c->peer_has_exited || !member_alive(peer);
	if (!member_alive(m) || has_timed_out(w, c) || (c->peer_has_exited && can_notice_exit))
		*c = opened_at(NOT_CONNECTED);
	if (c->opened_ms == NOT_CONNECTED && is_heard && can_connect(m) && can_connect(peer))
		*c = opened_at(w->now_ms);
	c->silent_ms = is_heard ? INT64_MAX : min_i64(c->silent_ms, w->now_ms);
}

void peer_connections_log(struct world *w, const struct member *m)
{
	for (unsigned peer = 1; can_connect(m) && peer <= w->nmembers; peer++)
		if (peer != m->number)
			log_connection(w, m, world_member(w, peer),
				       peer_connected_since(w, m->number, peer));
}

void peer_connections_tick(struct world *w, const struct member *m)
{
	const struct peer_connection *own = w->peer_connections[m->number - 1];

	for (unsigned i = 0; i < w->nmembers; i++)
		if (own[i].silent_ms != INT64_MAX) {
			peer_connections_log(w, m);
			return;
		}
}

void peer_connections_review(struct world *w)
{
	for (unsigned a = 0; a < w->nmembers; a++)
		for (unsigned b = 0; b < w->nmembers; b++)
			review_end(w, w->members[a], w->members[b]);
	for (unsigned a = 0; a < w->nmembers; a++)
		peer_connections_log(w, w->members[a]);
}

void peer_connections_reopen(struct world *w, unsigned a, unsigned b)
{
	w->peer_connections[a - 1][b - 1] = opened_at(NOT_CONNECTED);
	w->peer_connections[b - 1][a - 1] = opened_at(NOT_CONNECTED);
	peer_connections_review(w);
}

void peer_connections_forget(struct world *w, unsigned member)
{
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		w->peer_connections[i][member - 1] = opened_at(NOT_CONNECTED);
}

int64_t peer_connected_since(const struct world *w, unsigned from, unsigned to)
{
	const struct peer_connection *c = &w->peer_connections[from - 1][to - 1];

	if (from == to)
		return LONG_AGO;
	if (world_restored_between(w, world_member(w, from)->cluster, world_member(w, to)->cluster))
		return NOT_CONNECTED;
	return has_timed_out(w, c) ? NOT_CONNECTED : c->opened_ms;
}
