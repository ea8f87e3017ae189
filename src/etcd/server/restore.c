/* Two ways to begin a cluster anew with what an old one has left: a data directory made from a
 * snapshot (etcd: clientv3/snapshot/v3_snapshot.go, Restore), and a member that is told to go on
 * alone (etcd: etcdserver/raft.go, restartAsStandaloneNode).
 */
#include "etcd/api/version.h"
#include "etcd/server/private.h"

#include "base/die.h"
#include "etcd/raft/conf_set.h"
#include "etcd/raft/confchange.h"
#include "etcd/raft/storage.h"

static struct request *about(struct member *m, enum request_kind kind, uint64_t id)
{
	struct request *req = heap_alloc(m->heap, sizeof *req);

	*req = (struct request){.kind = kind, .member = {.id = id}};
	return req;
}

/* ---- from a snapshot ---- */

/* Term 1 begins with an entry for each member. */
static void write_members(struct member *m)
{
	const struct entry *first[CONF_MAX];
	size_t n = m->membership.n;

	check_that(n <= CONF_MAX);
	for (size_t i = 0; i < n; i++) {
		const struct member_info *info = &m->membership.members[i];
		struct request *req = about(m, REQ_MEMBER_ADD, info->id);
		req->member.peer_url = info->peer_url;
		first[i] = server_first_entry(m, req, i + 1);
	}
	server_write_first(m, first, n);
}

/* And a snapshot stands behind them: nobody will ask for these entries. */
static void end_log(struct member *m)
{
	struct snapshot *s = heap_alloc(m->heap, sizeof *s);

	*s = (struct snapshot){
	    .index = m->membership.n, .term = 1, .conf = m->storage.snapshot.conf};
	wal_add_snapshot(&m->wal, s, false);
	wal_sync(&m->wal);
	wal_release(&m->wal, s);
	storage_compact(&m->storage, s->index);
	m->storage.to_send = *s;
	m->snap_index = m->applied = m->consistent_index = s->index;
	m->applied_term = s->term;
}

struct member *server_new_restored(unsigned number, uint64_t id, struct heap *h,
				   const struct origin *origin, const struct store_image *image)
{
	struct member *m = server_new_added(number, id, h, origin);

	write_members(m);
	end_log(m);
	server_load_store(m, image);
	return m;
}

/* ---- alone ---- */

/* The commit index from which --force-new-cluster starts (etcd: bootstrap.go). */
static uint64_t forced_commit(const struct member *m)
{
	uint64_t commit = wal_commit(&m->wal);

	return etcd_has(m->etcd_version, ETCD_FORCE_NEW_KEEPS_APPLIED) && m->applied > commit
		   ? m->applied
		   : commit;
}

/* Cuts uncommitted entries off the log.  Some may have been applied: the store keeps them. */
static uint64_t discard_uncommitted(struct member *m)
{
	uint64_t commit = forced_commit(m), last = storage_last_index(&m->storage);

	if (commit < m->storage.dummy_index)
		commit = m->storage.dummy_index;
	if (commit >= last)
		return 0;
	pvec_truncate(&m->storage.entries, commit + 1);
	if (m->applied > commit) {
		m->applied = commit;
		m->store_ahead = true;
		storage_term(&m->storage, commit, &m->applied_term);
	}
	return last - commit;
}

static void remove_member(struct member *m, uint64_t id)
{
	uint64_t index = storage_last_index(&m->storage) + 1;
	struct entry *e = heap_alloc(m->heap, sizeof *e);
	const struct entry *one = e;

	*e = *server_first_entry(m, about(m, REQ_MEMBER_REMOVE, id), index);
	e->term = m->storage.hard_state.term;
	storage_append(&m->storage, m->heap, &one, 1);
	wal_add_entry(&m->wal, e);
}

/* Appending an entry also writes the commit index to etcd's WAL, so an applied entry that has a
 * successor counts, even if a simulated restart has kept the index from being written again. */
static uint64_t last_known_committed(const struct member *m)
{
	uint64_t commit = forced_commit(m), last = storage_last_index(&m->storage);

	if (commit >= last)
		return last;
	uint64_t applied = m->applied < last ? m->applied : last - 1;

	return applied > commit ? applied : commit;
}

/* The change that defines the member's own role.  etcd rebuilds Raft's configuration from the
 * committed entries, so a promotion that was applied but is about to be discarded does not count. */
static enum conf_change_type own_role(const struct member *m)
{
	const struct conf_state *conf = &m->storage.snapshot.conf;

	for (uint64_t i = last_known_committed(m); i > m->storage.dummy_index; i--) {
		const struct entry *e = storage_entry(&m->storage, i);

		if (e->type == ENTRY_NORMAL)
			continue;
		struct conf_change_single change = conf_change_of(e).changes[0];

		if (change.node == m->id && change.type != CONF_CHANGE_UPDATE_NODE)
			return change.type;
	}
	if (conf_set_has(conf->learners, conf->nlearners, m->id))
		return CONF_CHANGE_ADD_LEARNER;
	return conf_is_voter(conf, m->id) ? CONF_CHANGE_ADD_NODE : CONF_CHANGE_REMOVE_NODE;
}

enum start_refusal server_force_new_cluster_refusal(const struct member *m)
{
	switch (own_role(m)) {
	case CONF_CHANGE_ADD_NODE:
		return REFUSAL_NONE;
	case CONF_CHANGE_ADD_LEARNER:
		return REFUSAL_LEARNER;
	default:
		return REFUSAL_NOT_IN_OWN_LOG;
	}
}

uint64_t server_force_new_cluster(struct member *m)
{
	uint64_t discarded = discard_uncommitted(m);

	for (size_t i = 0; i < m->membership.n; i++)
		if (m->membership.members[i].id != m->id)
			remove_member(m, m->membership.members[i].id);
	wal_sync(&m->wal);
	m->storage.hard_state.commit = storage_last_index(&m->storage);
	return discarded;
}
