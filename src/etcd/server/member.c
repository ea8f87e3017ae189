/* A member's life: made, started, copied, crashed (etcd: etcdserver/server.go, bootstrap). */
#include "etcd/server/private.h"

#include <stdlib.h>

#include "etcd/api/version.h"
#include "etcd/wal/slot.h"

void server_write_first(struct member *m, const struct entry *const *e, size_t n)
{
	storage_append(&m->storage, m->heap, e, n);
	m->storage.hard_state = (struct hard_state){.term = 1, .vote = 0, .commit = n};
	for (size_t i = 0; i < n; i++)
		wal_add_entry(&m->wal, e[i]);
	wal_add_state(&m->wal, 1, 0, n);
	wal_sync(&m->wal);
}

struct member *server_new_added(unsigned number, uint64_t id, struct heap *h,
				const struct origin *origin)
{
	struct member *m = xcalloc(1, sizeof *m);

	m->condition = MEMBER_UNSTARTED;
	m->touched = 1;
	m->number = number;
	m->id = id;
	m->cluster_id = origin->cluster_id ? origin->cluster_id : CLUSTER_ID;
	m->heap = m->answers = h;
	m->leaderless_since_ms = INT64_MAX;
	m->next_context = 1;
	m->auth.revision = 1;
	wal_init(&m->wal, h);
	storage_init(&m->storage);
	mvcc_init(&m->store, h);
	m->file_size = server_file_size(0);
	watchable_init(&m->watchable, h);
	lessor_init(&m->lessor, h, 2);
	m->elected_ms = m->publish_ms = INT64_MIN;
	m->stop_ms = m->read_until_ms = INT64_MAX;
	compactor_stop(&m->compactor);
	m->storage.snapshot.conf = origin->conf;
	m->membership = origin->membership;
	return m;
}

/* Entry 1 of term 1, the first leader's empty entry, is durable and applied everywhere. */
struct member *server_new(unsigned number, uint64_t id, struct heap *h, const struct origin *origin)
{
	struct member *m = server_new_added(number, id, h, origin);
	struct entry *e = heap_alloc(h, sizeof *e);
	const struct entry *one = e;

	*e = (struct entry){.term = 1, .index = 1, .type = ENTRY_NORMAL};
	server_write_first(m, &one, 1);
	m->applied = m->applied_term = 1;
	return m;
}

struct member *server_new_booted(unsigned number, uint64_t id, struct heap *h,
				 const struct entry *const *first, size_t n)
{
	struct member *m = server_new_added(number, id, h, &(struct origin){0});

	server_write_first(m, first, n);
	return m;
}

static void free_volatile(struct member *m)
{
	raft_free(m->raft);
	m->raft = NULL;
	watchable_free(&m->watchable);
	vec_free(&m->cycle.entries);
	vec_free(&m->cycle.messages);
	vec_free(&m->to_apply);
	vec_free(&m->snapshots);
	vec_free(&m->reports);
	queue_free(&m->waiting);
	idmap_free(&m->arrivals);
	vec_free(&m->hashes);
	vec_free(&m->held);
	queue_free(&m->own_proposals);
	compactor_stop(&m->compactor);
}

void server_free(struct member *m)
{
	if (!m)
		return;
	free_volatile(m);
	lessor_free(&m->lessor);
	heap_free(m->unheard);
	free(m);
}

struct member *server_copy(const struct member *from)
{
	struct member *m = xmalloc(sizeof *m);

	*m = *from;
	m->unheard = NULL;
	if (from->raft)
		m->raft = raft_copy(from->raft, &m->storage);
	lessor_copy(&m->lessor, &from->lessor);
	watchable_copy(&m->watchable, &from->watchable);
	vec_copy(&m->cycle.entries, &from->cycle.entries);
	vec_copy(&m->cycle.messages, &from->cycle.messages);
	vec_copy(&m->to_apply, &from->to_apply);
	vec_copy(&m->snapshots, &from->snapshots);
	vec_copy(&m->reports, &from->reports);
	queue_copy(&m->waiting, &from->waiting);
	idmap_copy(&m->arrivals, &from->arrivals);
	vec_copy(&m->hashes, &from->hashes);
	vec_copy(&m->held, &from->held);
	queue_copy(&m->own_proposals, &from->own_proposals);
	vec_copy(&m->compactor.revs, &from->compactor.revs);
	return m;
}

/* The smallest TTL (tests/golden/cluster/e1-*.scope): ceil(heartbeat x floor(3 x ticks / 2)) seconds. */
static int64_t min_ttl(const struct raft_config *cfg, int64_t tick_ms)
{
	int64_t ms = tick_ms * (3 * cfg->election_tick / 2);

	return (ms + 999) / 1000;
}

void server_set_bugs(struct member *m, uint32_t bugs)
{
	m->bugs = m->store.bugs = m->watchable.bugs = bugs;
	if (m->raft)
		raft_set_bugs(m->raft, bugs);
}

void server_start(struct member *m, const struct raft_config *cfg, struct raft_logger logger,
		  uint64_t leader, int64_t now_ms, int64_t extend_ms)
{
	m->touched++;
	m->raft = raft_new(cfg, &m->storage, m->heap, logger);
	server_set_bugs(m, m->bugs);
	m->condition = MEMBER_UP;
	m->silent = m->given_up = false;
	m->failure = NULL;
	m->refusal = REFUSAL_NONE;
	m->disk.empty = false;
	m->since_ms = m->started_ms = m->corrupt_checked_ms = now_ms;
	m->stats = (struct member_stats){.leader_changes = leader != 0,
					 .has_saved_hard_state = leader != 0};
	m->ids = 0;
	m->lessor.min_ttl = min_ttl(cfg, extend_ms / cfg->election_tick);
	m->leaderless_since_ms = leader ? INT64_MAX : now_ms;
	if (!leader)
		return;
	raft_start_settled(m->raft, leader);
	m->lead_seen = leader;
	m->role_seen = raft_role(m->raft);
	m->was_ready = true;
	if (leader == m->id)
		lessor_promote(&m->lessor, now_ms, extend_ms);
}

/* An entry replaces what stood at its index and after, also where the snapshot has its index. */
static void read_entry(struct storage *s, struct heap *heap, const struct entry *e)
{
	if (e->index <= s->dummy_index)
		pvec_truncate(&s->entries, s->dummy_index + 1);
	else
		storage_append(s, heap, &e, 1);
}

/* The log and the hard state that the WAL's records from `first` to `end` - 1 make. */
struct wal_replay {
	const struct snapshot *base;
	uint64_t first, end;
	struct storage storage;
	struct hard_state hard_state;
};

static struct wal_replay begin_replay(const struct member *m)
{
	const struct wal *wal = &m->wal;
	const struct wal_replay *known = m->replayed;
	struct wal_replay r = {.base = wal->base,
			       .first = wal->records.first,
			       .end = wal->records.first,
			       .hard_state = {wal->base_term, wal->base_vote, wal->base_commit}};

	if (known && known->base == r.base && known->first == r.first && known->end <= wal->synced)
		return *known;
	storage_init(&r.storage);
	if (wal->base)
		storage_apply_snapshot(&r.storage, wal->base);
	return r;
}

static struct wal_replay replay_wal(const struct member *m)
{
	struct wal_replay replay = begin_replay(m);

	for (; replay.end < m->wal.synced; replay.end++) {
		struct wal_record r = wal_record_at(&m->wal, replay.end);
		if (r.type == WAL_ENTRY) {
			read_entry(&replay.storage, m->heap, r.entry);
		} else if (r.type == WAL_STATE) {
			replay.hard_state =
			    (struct hard_state){r.state.term, r.state.vote, r.state.commit};
		} else if (r.received) {
			storage_init(&replay.storage);
			storage_apply_snapshot(&replay.storage, r.snapshot);
		}
	}
	return replay;
}

void server_remember_wal(struct member *m)
{
	if (m->wal.ndamages) /* a restart may repair the WAL by cutting it */
		return;
	struct wal_replay *replay = heap_alloc(m->heap, sizeof *replay);
	*replay = replay_wal(m);
	m->replayed = replay;
	heap_freeze(m->heap);
}

/* Makes log and hard state of the WAL, as a starting process does (etcd: ReadAll): the snapshot
 * that the records continue from, then the records in order.  A snapshot from the leader replaces
 * all before it, the member's own changes nothing in the log.  Committed is the larger of the last
 * synced hard state's and the applied index. */
void server_read_wal(struct member *m)
{
	struct conf_state conf = m->storage.snapshot.conf;
	struct wal_replay replay = replay_wal(m);
	struct hard_state hs = replay.hard_state;
	uint64_t applied = m->applied;

	m->storage = replay.storage;
	/* A snapshot that was written, but whose store was not in place yet. */
	if (m->storage.snapshot.data && m->storage.snapshot.index > applied)
		server_load_image(m, &m->storage.snapshot);
	else
		m->storage.snapshot.conf = conf;
	m->storage.to_send = m->storage.snapshot;
	if (hs.commit < m->applied)
		hs.commit = m->applied;
	if (hs.commit > storage_last_index(&m->storage)) /* the log has lost what was applied */
		hs.commit = storage_last_index(&m->storage);
	m->storage.hard_state = hs;
}

/* Forgets what a member must keep: some of the mistakes that `bug` switches on. */
static void forget(struct member *m)
{
	uint64_t rows = mvcc_row_count(&m->store);

	if (bug_on(m->bugs, BUG_APPLY_TWICE)) {
		m->applied = m->storage.dummy_index;
		m->applied_term = m->storage.dummy_term;
	}
	if (bug_on(m->bugs, BUG_REVISION_AFTER_CRASH))
		m->store.current_rev = rows ? mvcc_row(&m->store, rows - 1)->main : 1;
}

/* Entries behind the one that last wrote to the file are applied again.  Of what they do only a
 * checkpoint is not there already: so it outlives a restart until the next key is written (etcd:
 * server.go, applyEntryNormal; mvcc: consistent_index). */
static void apply_checkpoints_again(struct member *m)
{
	uint64_t i = m->consistent_index + 1;

	if (i <= m->storage.dummy_index)
		i = m->storage.dummy_index + 1;
	for (; i <= m->applied && i <= storage_last_index(&m->storage); i++) {
		const struct entry *e = pvec_get(&m->storage.entries, i);
		const struct request *req = e->payload ? e->payload->req : NULL;
		if (req && req->kind == REQ_LEASE_CHECKPOINT)
			for (size_t k = 0; k < req->checkpoint.n; k++)
				lessor_checkpoint(&m->lessor, req->checkpoint.v[k].id,
						  req->checkpoint.v[k].remaining_ttl, 0);
	}
}

void server_crash(struct member *m, struct prng *prng)
{
	m->touched++;
	server_lose_batch(m);
	free_volatile(m);
	m->cycle = (struct ready_cycle){0};
	m->apply_head = m->events_caused = 0;
	m->victims_due = false;
	m->read_context = 0;
	m->read_until_ms = INT64_MAX;
	m->life++;
	m->lead_seen = 0;
	m->role_seen = STATE_FOLLOWER;
	m->was_ready = m->published = m->unguarded = false;
	m->catch_up_term = m->catch_up_index = 0;
	m->kill_at = 0;
	m->install = NULL;
	m->compact_pause_ms = 0;
	m->elected_ms = m->publish_ms = INT64_MIN;
	m->stop_ms = INT64_MAX;
	watchable_init(&m->watchable, m->heap);
	lessor_demote(&m->lessor);
	if (!etcd_has(m->etcd_version, ETCD_STORES_LEASE_CHECKPOINTS))
		lessor_forget_checkpoints(&m->lessor);
	server_lose_unsynced(m, prng);
	server_read_wal(m);
	apply_checkpoints_again(m);
	if (m->bugs)
		forget(m);
}

int64_t server_file_size(int64_t row_bytes)
{
	return 20480 + (row_bytes + 4095) / 4096 * 4096;
}

struct response_header server_header(const struct member *m)
{
	return (struct response_header){m->cluster_id, m->id, m->store.current_rev,
					m->applied_term};
}
