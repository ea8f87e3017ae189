/* Opens, commits and loses the backend's batch (batch.h). */
#include "etcd/server/private.h"

enum { ETCD_BATCH_MS = 100, BATCH_LIMIT = 10000 };

bool server_is_key_write(const struct entry *e)
{
	if (!e->payload)
		return false;
	enum request_kind kind = e->payload->req->kind;
	return kind == REQ_PUT || kind == REQ_DELETE_RANGE || kind == REQ_TXN;
}

void server_commit_batch(struct member *m)
{
	if (!m->batch.committed)
		return;
	if (m->wal.durable < m->applied) /* reply-before-fsync: the file never overtakes the WAL */
		wal_sync(&m->wal);
	m->batch.committed = NULL;
}

bool server_batch_timer(struct member *m, uint64_t opened_after)
{
	if (!m->batch.committed || m->batch.committed->applied != opened_after)
		return false;
	server_commit_batch(m);
	return true;
}

static void open_batch(struct member *m, struct server_env *env, int64_t interval_ms)
{
	struct committed_backend *file = heap_alloc(m->heap, sizeof *file);
	int64_t wait_ms = interval_ms - (env->now_ms - m->started_ms) % interval_ms;

	heap_freeze(m->heap);
	*file = (struct committed_backend){.store = m->store,
					   .applied = m->applied,
					   .applied_term = m->applied_term,
					   .consistent_index = m->consistent_index,
					   .file_size = m->file_size,
					   .store_split = m->disk.store_split};
	m->batch.committed = file;
	server_cause_at(m, env, WORK_BACKEND_COMMIT, m->applied,
			env->now_ms + wait_ms + m->disk.delay_ms);
}

void server_batch_entry(struct member *m, struct server_env *env, const struct entry *e)
{
	const struct committed_backend *file = m->batch.committed;
	int64_t interval_ms = env->set->backend_batch_ms;

	if (!interval_ms && bug_on(m->bugs, BUG_REPLY_BEFORE_FSYNC))
		interval_ms = ETCD_BATCH_MS; /* a synchronous backend would hide that bug */
	if (!e->payload)
		return;
	if (!interval_ms || !server_is_key_write(e) ||
	    (file && e->index - file->applied >= BATCH_LIMIT))
		server_commit_batch(m);
	else if (!file)
		open_batch(m, env, interval_ms);
}

static void roll_back(struct member *m, const struct committed_backend *file)
{
	struct store_image image = *server_image(m);

	image.store = file->store;
	image.file_size = file->file_size;
	image.split = file->store_split;
	server_load_store(m, &image);
	m->batch = (struct backend_batch){.replay_after = file->applied, .replay_to = m->applied};
	m->applied = file->applied;
	m->applied_term = file->applied_term;
	m->consistent_index = file->consistent_index;
}

/* The bug index-before-apply.  etcd needed a periodic commit just before the crash; here that
 * commit always happens. */
static void commit_index_of_next_entry(struct member *m)
{
	if (m->apply_head == m->to_apply.n)
		return;
	const struct entry *e = m->to_apply.v[m->apply_head];
	if (e->index != m->applied + 1 || e->index > m->wal.durable || !server_is_key_write(e))
		return;
	m->consistent_index = m->applied = e->index;
	m->applied_term = e->term;
	server_commit_batch(m);
}

void server_lose_batch(struct member *m)
{
	if (bug_on(m->bugs, BUG_INDEX_BEFORE_APPLY))
		commit_index_of_next_entry(m);
	if (m->batch.committed)
		roll_back(m, m->batch.committed);
	else if (m->applied >= m->batch.replay_to)
		m->batch = (struct backend_batch){0};
}
