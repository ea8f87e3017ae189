/* When a member that has started begins to serve clients (etcd: etcdserver/server.go, publish).
 *
 * etcd waits until it has applied its own publish entry, which follows every write that was committed
 * before the start.  Only some simulated members make that entry (struct peer), so all of them wait for
 * the entry that it would follow: their leader's last one at first contact.  A later leader may lack
 * that entry, and so sets a new target.
 */
#include "etcd/server/private.h"

void server_note_leader_log(struct member *m, uint64_t term, uint64_t last_index)
{
	if (term <= m->catch_up_term)
		return;
	m->catch_up_term = term;
	m->catch_up_index = last_index;
}

bool server_awaits_publish(const struct member *m)
{
	return m->publish_ms > INT64_MIN && !m->published;
}

/* `published` alone is not enough, because a member may replay the entry of an earlier start.  A store
 * that is ahead of a damaged log would skip the new one. */
bool server_has_caught_up(const struct member *m)
{
	if (!m->lead_seen || m->catch_up_term != raft_term(m->raft))
		return false;
	if (server_awaits_publish(m) && m->applied <= raft_last_index(m->raft))
		return false;
	return m->applied >= m->catch_up_index;
}
