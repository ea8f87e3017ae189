/* A member refused the request because of what it asks for: keys, revisions, sizes, space. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/why.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/trace/compaction.h"

#define DEFRAG_BLOCKS "A real member serves no requests during its `defrag`."

static int64_t asked_revision(const struct request *r)
{
	switch (r->kind) {
	case REQ_RANGE:
		return r->range.revision;
	case REQ_COMPACTION:
		return r->compaction.revision;
	case REQ_HASH_KV:
		return r->hash_kv.revision;
	default:
		return 0;
	}
}

void why_put_compaction(struct buf *out, const struct account *a, int64_t revision)
{
	const struct compaction_sample *sample = a->compaction.compaction;

	buf_printf(out, "revisions below %" PRId64 " were compacted", revision);
	if (sample && sample->revision == revision) {
		buf_puts(out, " by ");
		text_safe(out,
			  bytes_of(sample->proposal->call ? sample->proposal->client
							  : "the leader's auto-compaction"),
			  false);
		buf_puts(out, " at ");
		time_put_clock(out, a->compaction.ms);
	}
	buf_puts(out, ". ");
}

static void put_compacted(struct buf *out, const struct question *q)
{
	int64_t compacted = q->m->store.compact_rev, asked = asked_revision(q->c->req);

	if (asked == compacted && q->c->req->kind == REQ_COMPACTION)
		buf_puts(out, "This repeats the last compaction: ");
	else if (asked > 0 && q->c->req->kind == REQ_COMPACTION)
		buf_printf(out, "Cannot compact at revision %" PRId64 ": ", asked);
	else if (asked > 0)
		buf_printf(out, "Revision %" PRId64 " cannot be read: ", asked);
	else
		buf_puts(out, "The revision cannot be read: ");
	why_put_compaction(out, q->account, compacted);
	buf_printf(out, "The oldest readable revision is %" PRId64 ".", compacted);
}

/* Whether the request, or an operation of it, asks for a revision above `low` and up to `high`. */
static bool asks_between(const struct request *r, int64_t low, int64_t high)
{
	bool asks = asked_revision(r) > low && asked_revision(r) <= high;

	for (size_t i = 0; r->kind == REQ_TXN && i < r->txn.nsuccess; i++)
		asks = asks || asks_between(&r->txn.success[i], low, high);
	for (size_t i = 0; r->kind == REQ_TXN && i < r->txn.nfailure; i++)
		asks = asks || asks_between(&r->txn.failure[i], low, high);
	return asks;
}

static void put_future(struct buf *out, const struct question *q)
{
	int64_t asked = asked_revision(q->c->req), now = q->m->store.current_rev;
	int64_t newest = why_newest_member(q)->store.current_rev;
	int64_t served = q->c->response ? q->c->response->header.revision : 0;

	if (served && asks_between(q->c->req, served, now)) {
		buf_printf(out,
			   "The store was at revision %" PRId64
			   " when it rejected the request, and has since reached %" PRId64 ".",
			   served, now);
		return;
	}
	buf_printf(out, "The store is at revision %" PRId64 "; ", now);
	if (asked > 0)
		buf_printf(out, "revision %" PRId64 " does not exist yet.", asked);
	else
		buf_puts(out, "the requested revision does not exist yet.");
	if (newest >= asked && newest > now)
		buf_printf(out, " S%u lags behind: other members are at revision %" PRId64 ".",
			   q->m->number, newest);
}

/* The database files of the cluster's present members. */
struct files {
	const struct member *largest;
	bool has_lagging_member;     /* whose file is still to change */
	bool has_unreachable_member; /* which a compaction does not reach now */
};

/* Entries without a revision, such as the alarm's own, do not count. */
static bool lags(const struct mvcc *store, const struct mvcc *newest)
{
	return store->current_rev < newest->current_rev || store->compact_rev < newest->compact_rev;
}

/* A slow link or disk does not count: no latency explains an endless wait. */
static bool is_unreachable(const struct world *w, unsigned member)
{
	enum obstacle_kind obstacle = member_obstacle(w, member, INT64_MAX).kind;

	return obstacle && obstacle != OBSTACLE_BEHIND;
}

static struct files files_of(const struct world *w, const struct member *newest)
{
	struct files files = {.largest = newest};
	for (unsigned i = w->nmembers; i > 0; i--) {
		const struct member *m = world_member(w, i);

		if (m->cluster != newest->cluster || !membership_find(&newest->membership, m->id))
			continue;
		files.has_lagging_member |= lags(&m->store, &newest->store);
		files.has_unreachable_member |= is_unreachable(w, i);
		if (m->file_size >= files.largest->file_size)
			files.largest = m;
	}
	return files;
}

static void put_catch_up(struct buf *out, const struct question *q)
{
	buf_puts(out,
		 "A member that is down, cut off or behind may raise the alarm again, so let it "
		 "catch up first");
	if (active_faults_are_simple(&q->account->faults, q->w)) {
		buf_puts(out, " with ");
		if (active_faults_put_undo(out, &q->account->faults, q->w))
			buf_puts(out, " and ");
		buf_puts(out, "`wait`");
	}
	buf_puts(out, ". ");
}

static bool exceeds_quota(const struct question *q, int64_t row_bytes)
{
	int64_t quota = q->w->cfg.quota_bytes;

	return quota > 0 && server_file_size(row_bytes) + server_cost(q->m, q->c->req) >= quota;
}

/* The steps that are still needed to get rid of NOSPACE. */
static void put_space_advice(struct buf *out, const struct question *q, const struct mvcc *store,
			     struct files files)
{
	enum { MAX_KEYS = 1000 }; /* every rejected write is explained */
	bool can_compact = store->compact_rev < store->current_rev &&
			   mvcc_row_count(store) > (uint64_t)store->live_keys;
	bool fits = !files.has_lagging_member &&
		    files.largest->file_size + server_cost(q->m, q->c->req) < q->w->cfg.quota_bytes;
	bool can_shrink =
	    files.has_lagging_member || files.largest->file_size > server_file_size(store->size);

	if (exceeds_quota(q, 0))
		buf_puts(out, "The request does not fit even into an empty database: raise "
			      "quota-backend-bytes, then run `alarm disarm`.");
	else if (exceeds_quota(q, mvcc_live_size(store, MAX_KEYS)))
		buf_puts(out,
			 "Existing keys leave no room for the request. Delete some, compact and "
			 "defragment, or raise quota-backend-bytes. Then run `alarm disarm`.");
	else if (!fits && can_compact)
		buf_printf(out,
			   "Deleting keys is not enough. Run `compact %" PRId64
			   " --physical`, `defrag` on each member (--endpoints), then `alarm "
			   "disarm`. " DEFRAG_BLOCKS,
			   store->current_rev);
	else if (!fits && can_shrink)
		buf_puts(out, "Next, run `defrag` on each member (--endpoints), then `alarm "
			      "disarm`. " DEFRAG_BLOCKS);
	else
		buf_puts(out, "The request would fit, but the alarm never clears itself: run "
			      "`alarm disarm`.");
}

static void put_no_space(struct buf *out, const struct question *q)
{
	const struct member *newest = most_applied_member(q->w);
	struct files files = files_of(q->w, newest);
	const struct member *largest = files.largest;

	if (has_certain_effect(&q->c->progress))
		buf_printf(out, "The write was applied anyway, as entry %" PRIu64 ". ",
			   q->c->progress.index);
	if (!alarms_have(&q->m->alarms, ALARM_NO_SPACE))
		buf_puts(
		    out,
		    "The database file has reached its quota, which raises the NOSPACE alarm. ");
	else
		buf_puts(out, "Alarm NOSPACE is set. ");
	buf_printf(out, "S%u's database file has %" PRId64 " bytes", largest->number,
		   largest->file_size);
	if (q->w->cfg.quota_bytes)
		buf_printf(out, " (quota %" PRId64 ")", q->w->cfg.quota_bytes);
	buf_puts(out, ". ");
	if (files.has_lagging_member || files.has_unreachable_member)
		put_catch_up(out, q);
	put_space_advice(out, q, &newest->store, files);
}

/* The first key that a branch writes twice. */
static struct bytes key_written_twice(const struct request *ops, size_t n)
{
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < n; k++)
			if (i != k && ops[i].kind == REQ_PUT &&
			    ((ops[k].kind == REQ_PUT && bytes_eq(ops[k].put.key, ops[i].put.key)) ||
			     (ops[k].kind == REQ_DELETE_RANGE &&
			      key_range_has(ops[k].del.range, ops[i].put.key))))
				return ops[i].put.key;
	return (struct bytes){0};
}

static void put_duplicate(struct buf *out, const struct question *q)
{
	const struct txn_request *t = &q->c->req->txn;
	struct bytes key = key_written_twice(t->success, t->nsuccess);

	if (!key.n)
		key = key_written_twice(t->failure, t->nfailure);
	if (key.n) {
		buf_puts(out, "One branch changes ");
		why_put_key(out, key);
		buf_puts(out, " twice. ");
	}
	buf_puts(
	    out,
	    "A transaction may write a key only once, because all its writes share one revision.");
}

static void put_missing_key(struct buf *out, const struct question *q)
{
	buf_puts(out, "--ignore-value and --ignore-lease need an existing key, but ");
	if (q->c->req->kind == REQ_PUT)
		why_put_key(out, q->c->req->put.key);
	else
		buf_puts(out, "the key");
	buf_puts(out, " does not exist. Create the key with a plain put first.");
}

static void put_too_many(struct buf *out, const struct question *q)
{
	const struct txn_request *t = &q->c->req->txn;

	buf_printf(out,
		   "The transaction has %zu compares, %zu success operations and %zu failure "
		   "operations. At most %" PRIu32 " of each are allowed (max-txn-ops).",
		   t->ncompares, t->nsuccess, t->nfailure, q->w->cfg.max_txn_ops);
}

void why_refused(struct buf *out, const struct question *q)
{
	switch (q->error) {
	case ERR_COMPACTED:
		put_compacted(out, q);
		break;
	case ERR_FUTURE_REV:
		put_future(out, q);
		break;
	case ERR_NO_SPACE:
		put_no_space(out, q);
		break;
	case ERR_DUPLICATE_KEY:
		put_duplicate(out, q);
		break;
	case ERR_KEY_NOT_FOUND:
		put_missing_key(out, q);
		break;
	case ERR_TOO_MANY_OPS:
		put_too_many(out, q);
		break;
	case ERR_EMPTY_KEY:
		buf_puts(out, "The key is empty. With --prefix, \"\" means every key.");
		break;
	case ERR_STREAM_SORTED:
	case ERR_STREAM_FILTERED:
		buf_puts(out,
			 "A streamed read takes no revision filter, and --order only as ASCEND "
			 "by key. To use these flags, omit --stream.");
		break;
	case ERR_VALUE_PROVIDED:
		buf_puts(out, "--ignore-value keeps the old value, so no new one may be given.");
		break;
	case ERR_LEASE_PROVIDED:
		buf_puts(out, "--ignore-lease keeps the old lease, so no new one may be given.");
		break;
	case ERR_REQUEST_TOO_LARGE:
	case ERR_MESSAGE_TOO_LARGE:
		buf_printf(out,
			   "The request is %zu bytes long; %" PRId64
			   " are allowed (max-request-bytes).",
			   request_size(q->c->req), q->w->cfg.max_request_bytes);
		break;
	default:
		break;
	}
}
