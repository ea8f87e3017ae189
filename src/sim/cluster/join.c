#include "sim/cluster/join.h"

#include "sim/cluster/private.h"
#include "sim/cluster/logs/messages.h"

/* Whether `peer` handles what `m` sends.  A leader counts itself in this way. */
static bool responds_to(const struct world *w, const struct member *peer, const struct member *m)
{
	return member_up(peer) && !member_is_joining(peer) && peer->cluster == m->cluster &&
	       net_connected(w, m->number, peer->number) &&
	       !link_loses_all(w, m->number, peer->number);
}

static bool leads_quorum(const struct world *w, const struct member *leader)
{
	const struct conf_state *conf = server_conf(leader);
	unsigned responding = 0;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = world_member_in_cluster(w, leader->cluster, conf->voters[i]);

		responding += voter && responds_to(w, world_member(w, voter), leader);
	}
	return raft_role(leader->raft) == STATE_LEADER && responding > conf->nvoters / 2U;
}

static bool can_read(const struct world *w, const struct member *m)
{
	unsigned leader = world_member_in_cluster(w, m->cluster, raft_lead(m->raft));

	return leader && responds_to(w, world_member(w, leader), m) &&
	       leads_quorum(w, world_member(w, leader));
}

static bool a_peer_can_read(const struct world *w, const struct member *m)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (responds_to(w, w->members[i], m) && can_read(w, w->members[i]))
			return true;
	return false;
}

static unsigned count_responding_peers(const struct world *w, const struct member *m)
{
	unsigned count = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		count += responds_to(w, w->members[i], m) && !server_is_removed(w->members[i]);
	return count;
}

void join_begin(struct world *w, struct member *m)
{
	bool asks_peers = m->must_join && !w->cfg.simple_joins &&
			  etcd_has(w->cfg.etcd_version, ETCD_JOIN_NEEDS_READ);
	unsigned timeouts = asks_peers && !a_peer_can_read(w, m) ? count_responding_peers(w, m) : 0;

	m->must_join = timeouts > 0;
	w->peers[m->number - 1].started |= !m->must_join;
	m->join_ms =
	    timeouts ? w->now_ms + timeouts * server_request_timeout_ms(w->cfg.election_ms) : 0;
}

void join_tick(struct world *w, struct member *m)
{
	if (w->now_ms < m->join_ms && !a_peer_can_read(w, m))
		return;
	m->must_join = false;
	w->peers[m->number - 1].started = true;
	m->join_ms = w->now_ms;
	log_start(w, m, LOGGED_WITHOUT_WAL);
	peer_connections_review(w);
	observe_fault_text(w, FAULT_JOIN, m->number, NULL);
	net_introduce(w, m);
}

const struct member *join_latest(const struct world *w)
{
	const struct member *latest = NULL;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];

		if (m->raft && m->join_ms > (latest ? latest->join_ms : 0))
			latest = m;
	}
	return latest;
}

bool join_overlaps(const struct member *m, int64_t from_ms, int64_t to_ms)
{
	return m->raft && m->join_ms && m->started_ms <= to_ms &&
	       (m->must_join || from_ms < m->join_ms);
}
