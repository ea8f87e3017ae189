/* A result that is no error and surprises all the same: a transaction that took its else branch, a
 * read that found nothing.
 */
#include <ctype.h>
#include <inttypes.h>

#include "base/go/number.h"
#include "base/minmax.h"
#include "base/text.h"
#include "commands/why/why.h"
#include "etcd/api/bug.h"

/* Every such read is explained at once, so a search stops after this many keys, rows or calls. */
enum { SEARCH_MAX = 100 };

bool why_is_prefix(struct key_range r)
{
	size_t n = r.end.n;

	return n > 0 && n <= r.key.n && memcmp(r.key.p, r.end.p, n - 1) == 0 &&
	       (uint8_t)r.end.p[n - 1] == (uint8_t)r.key.p[n - 1] + 1 &&
	       (n == r.key.n || (uint8_t)r.key.p[n] == 0xff);
}

static bool is_all_keys(struct key_range r)
{
	return key_range_is_from_key(r) && (r.key.n == 0 || (r.key.n == 1 && !r.key.p[0]));
}

void why_put_range(struct buf *out, struct key_range r)
{
	if (r.end.n == 0) {
		why_put_key(out, r.key);
	} else if (is_all_keys(r)) {
		buf_puts(out, "all keys");
	} else if (key_range_is_from_key(r)) {
		buf_puts(out, "all keys from ");
		why_put_key(out, r.key);
		buf_puts(out, " on");
	} else if (why_is_prefix(r)) {
		buf_puts(out, "keys with the prefix ");
		why_put_key(out, r.key);
	} else {
		buf_puts(out, "keys from ");
		why_put_key(out, r.key);
		buf_puts(out, " up to, but excluding, ");
		why_put_key(out, r.end);
	}
}

/* ---- a transaction ---- */

static void put_value_compare(struct buf *out, const struct compare *k, const struct row *row)
{
	buf_puts(out, "Compare failed: ");
	why_put_key(out, k->range.key);
	if (!row) {
		buf_puts(out, " does not exist, so every comparison of its value fails.");
		return;
	}
	buf_puts(out, " has the value ");
	why_put_key(out, row_value(row));
	buf_puts(out, ", compared with ");
	why_put_key(out, k->value);
	buf_putc(out, '.');
}

/* What a false comparison of numbers means for a client that has read the key before. */
static void put_advice(struct buf *out, const struct compare *k, const struct row *row)
{
	if (k->result != COMPARE_EQUAL)
		return;
	if (k->target == COMPARE_MOD && row && k->number > 0)
		buf_printf(out,
			   " The key was last changed at revision %" PRId64 ", not %" PRId64
			   ". Kubernetes calls this 409 Conflict. "
			   "Read the key, and decide whether to retry.",
			   row->main, k->number);
	else if (row && k->number == 0 && k->target != COMPARE_LEASE)
		buf_printf(
		    out,
		    " 0 means \"does not exist\", but the key was created at revision %" PRId64 ".",
		    row_create(row));
	else if (!row && k->number > 0)
		buf_puts(out, " The key does not exist.");
}

void why_failed_compare(struct buf *out, const struct question *q, bool advises)
{
	static const char *const names[] = {"version", "create_revision", "mod_revision", "value",
					    "lease"};
	static const char *const operators[] = {
	    [COMPARE_EQUAL] = "",
	    [COMPARE_GREATER] = "> ",
	    [COMPARE_LESS] = "< ",
	    [COMPARE_NOT_EQUAL] = "!= ",
	};
	const struct txn_request *t = &q->c->req->txn;
	int64_t revision = q->c->response->header.revision - response_changed_store(q->c->response);

	if (revision < q->m->store.compact_rev) {
		buf_printf(out,
			   "A compare failed at revision %" PRId64
			   ", which has been compacted since.",
			   revision);
		return;
	}
	for (size_t i = 0; i < t->ncompares; i++) {
		const struct compare *k = &t->compares[i];
		const struct row *row = mvcc_get(&q->m->store, k->range.key, revision);

		if (k->range.end.n || compare_holds(k, row))
			continue;
		if (k->target == COMPARE_VALUE) {
			put_value_compare(out, k, row);
			return;
		}
		buf_printf(out, "Compare failed: %s of ", names[k->target]);
		why_put_key(out, k->range.key);
		buf_printf(out, " is %" PRId64 ", compared with %s%" PRId64 ".",
			   compare_number(row, k->target), operators[k->result], k->number);
		if (advises)
			put_advice(out, k, row);
		return;
	}
	buf_puts(out, "A compare failed.");
}

/* ---- a read that found nothing ---- */

/* A revoke deletes all keys of its lease in one revision.  Returns that lease, or 0. */
static int64_t put_deletion(struct buf *out, const struct question *q, const struct row *tombstone)
{
	const struct row *before = mvcc_row_before(&q->m->store, tombstone);
	int64_t lease = before ? row_lease(before) : 0;
	bool with_lease =
	    lease && lease_history_end(&q->account->leases, lease, tombstone->main).revoke;

	buf_printf(out, " was deleted%s at revision %" PRId64 ". ",
		   with_lease ? " with its lease" : "", tombstone->main);
	if (with_lease)
		why_put_lease_end(out, q->account, lease, tombstone->main);
	return with_lease ? lease : 0;
}

bool why_put_last_change(struct buf *out, const struct question *q, struct bytes key)
{
	const struct mvcc *store = &q->m->store;
	struct key_index_view view;

	if (!mvcc_index_seek(store, key, &view) || !bytes_eq(view.key, key))
		return false;
	const struct row *row = view.latest;

	why_put_key(out, key);
	if (row_is_tombstone(row))
		put_deletion(out, q, row);
	else if (row_create(row) == row->main)
		buf_printf(out, " was created at revision %" PRId64 ". ", row->main);
	else
		buf_printf(out,
			   " was last written at revision %" PRId64
			   ", and created at revision %" PRId64 ". ",
			   row->main, row_create(row));
	if (row_lease(row))
		buf_printf(out, "It is attached to lease %" PRIx64 ".", (uint64_t)row_lease(row));
	return true;
}

/* Explains why a key of the index did not exist at a revision.  Returns the lease whose end it tells, or 0. */
static int64_t put_absent_key(struct buf *out, const struct question *q,
			      const struct key_index_view *view, int64_t rev)
{
	int64_t changed = view->latest->main, created = view->generations[0].created;

	why_put_key(out, view->key);
	if (created > rev) {
		buf_printf(out, " was created at revision %" PRId64 ", after %" PRId64 ".", created,
			   rev);
		return 0;
	}
	if (!row_is_tombstone(view->latest) || changed > rev) {
		buf_printf(out,
			   " did not exist at revision %" PRId64
			   ": it had been deleted, and was created again later.",
			   rev);
		return 0;
	}
	int64_t lease = put_deletion(out, q, view->latest);

	if (changed - 1 >= q->m->store.compact_rev)
		buf_printf(out, "--rev=%" PRId64 " reads its last value.", changed - 1);
	return lease;
}

/* What the first SEARCH_MAX keys of a range's index show. */
struct range_sample {
	int64_t live;		  /* keys that exist */
	const struct row *newest; /* the latest change; NULL: none */
	bool is_partial;
};

static struct range_sample sample_range(const struct mvcc *store, struct key_range r)
{
	struct range_sample sample = {0};
	struct key_index_view view;
	bool found = mvcc_index_seek(store, r.key, &view);

	for (int n = 0; found && key_range_has(r, view.key); n++) {
		sample.is_partial = n == SEARCH_MAX;
		if (sample.is_partial)
			break;
		sample.live += !row_is_tombstone(view.latest);
		if (!sample.newest || view.latest->main > sample.newest->main)
			sample.newest = view.latest;
		found = mvcc_index_next(store, view.key, &view);
	}
	return sample;
}

bool why_range_has_keys(const struct mvcc *store, struct key_range r)
{
	return sample_range(store, r).live > 0;
}

bool why_put_longer_keys(struct buf *out, const struct mvcc *store, struct key_range r,
			 const char *verb)
{
	struct buf end = {0};

	if (r.end.n || !r.key.n || (uint8_t)r.key.p[r.key.n - 1] == 0xff)
		return false;
	buf_put_bytes(&end, r.key);
	end.p[end.n - 1]++;
	struct range_sample under = sample_range(store, (struct key_range){r.key, buf_bytes(&end)});

	buf_free(&end);
	if (!under.live)
		return false;
	buf_puts(out, "No key is named ");
	why_put_key(out, r.key);
	if (under.live == 1 && !under.is_partial)
		buf_printf(out, ", but one key has that prefix: --prefix %s it.", verb);
	else
		buf_printf(out, ", but %s%" PRId64 " keys have that prefix: --prefix %s them.",
			   under.is_partial ? "at least " : "", under.live, verb);
	return true;
}

static bool put_key_with_slash(struct buf *out, const struct mvcc *store, struct bytes key)
{
	scoped(buf) other = {0};

	buf_putc(&other, '/');
	buf_put_bytes(&other, key);
	bool exists = key.n && key.p[0] != '/' && mvcc_get(store, buf_bytes(&other), 0);

	if (exists) {
		buf_puts(out, "There is a key ");
		why_put_key(out, buf_bytes(&other));
		buf_puts(out, ", with a leading slash.");
	}
	return exists;
}

bool why_put_meant_revision(struct buf *out, struct key_range r)
{
	size_t skip = bytes_starts(r.end, BYTES("rev=")) ? strlen("rev=") : 0;
	uint64_t revision;

	if (!r.end.n || why_is_prefix(r) || (r.key.n && isdigit((unsigned char)r.key.p[0])) ||
	    !go_parse_uint(bytes_from(r.end, skip), 10, &revision, NULL))
		return false;
	buf_printf(out, "A second argument is the end of a range: did you mean --rev=%" PRIu64 "? ",
		   revision);
	return true;
}

bool why_put_range_mistake(struct buf *out, struct key_range r)
{
	if (key_range_is_empty(r)) {
		buf_puts(out, "A second argument is the end of a range. This range is empty: ");
		why_put_key(out, r.end);
		buf_puts(out, " does not sort after ");
		why_put_key(out, r.key);
		buf_puts(out, ". ");
		return true;
	}
	if (!bytes_find(r.key, BYTES("*")))
		return false;
	buf_puts(out, "The * is part of the key: etcd has no wildcards, only --prefix. ");
	return true;
}

/* ---- a read that found what is old ---- */

/* The latest row in the read's range that is above `rev`, and that some member had when the read was
 * served; NULL if none is found.  A later compaction may have left only a newer row of that key. */
static const struct row *missed_change(const struct mvcc *m, const struct call *read, int64_t rev)
{
	struct key_range r = read->req->range.range;
	int64_t last = max_i64(read->progress.cluster_revision, m->compact_rev);
	uint64_t first = mvcc_row_at_or_after(m, (struct revision){.main = rev + 1});
	uint64_t end = mvcc_row_at_or_after(m, (struct revision){.main = last + 1});

	for (uint64_t i = end; i > first && end - i < SEARCH_MAX; i--)
		if (key_range_has(r, row_key(mvcc_row(m, i - 1))))
			return mvcc_row(m, i - 1);
	const struct row *newest = end - first > SEARCH_MAX ? sample_range(m, r).newest : NULL;

	return newest && newest->main > rev ? newest : NULL;
}

/* A compaction removes a deleted key's tombstone, so only the count of keys shows the deletion.  A
 * response has that count whatever the read's limit and filters are. */
static bool has_lost_keys(const struct mvcc *m, struct key_range r, const struct response *read)
{
	struct row_list now = {0};

	if (m->compact_rev <= read->header.revision)
		return false;
	mvcc_range(m, r, 0, 1, &now);
	vec_free(&now.rows);
	return now.count < read->range.count;
}

bool why_is_stale(const struct question *q, const struct response *read)
{
	const struct range_request *r = &q->c->req->range;

	if (!r->serializable || r->revision > 0 ||
	    q->c->progress.cluster_revision <= read->header.revision)
		return false;
	const struct mvcc *newest = &why_newest_member(q)->store;

	return missed_change(newest, q->c, read->header.revision) ||
	       has_lost_keys(newest, r->range, read);
}

/* Names a key that the read found and the store lacks, if the response has one. */
static void put_lost_key(struct buf *out, const struct mvcc *m, const struct range_response *found)
{
	for (size_t i = 0; i < found->n && i < SEARCH_MAX; i++) {
		if (!mvcc_get(m, row_key(found->kvs[i]), 0)) {
			why_put_key(out, row_key(found->kvs[i]));
			return;
		}
	}
	buf_puts(out, "a key in the read's range");
}

/* Only these bugs cannot make a linearizable read stale. */
static const uint32_t lease_and_watch_bugs =
    1U << BUG_LEASE_BY_FOLLOWER | 1U << BUG_LEASE_BY_OLD_LEADER | 1U << BUG_LEASE_KEPT |
    1U << BUG_STUCK_LEADER_REVOKES | 1U << BUG_WATCH_FROM_LAST_SEEN | 1U << BUG_WATCH_TOO_EARLY |
    1U << BUG_WATCH_AFTER_SNAPSHOT;

bool why_stale(struct buf *out, const struct question *q)
{
	const struct response *read = q->c->response;

	if (!why_is_stale(q, read))
		return false;
	const struct mvcc *newest = &why_newest_member(q)->store;
	const struct row *row = missed_change(newest, q->c, read->header.revision);

	buf_printf(out, "S%u served a stale read from its own store, at revision %" PRId64 ": ",
		   q->m->number, read->header.revision);
	if (row) {
		const struct row *latest = store_index_find(&newest->index, row_key(row));

		row = latest ? latest : row; /* the key may have changed again */
		why_put_key(out, row_key(row));
		buf_printf(out, " was %s at revision %" PRId64,
			   row_is_tombstone(row) ? "deleted" : "last written", row->main);
	} else {
		put_lost_key(out, newest, &read->range);
		buf_puts(out, " was deleted at a later revision");
	}
	buf_putc(out, '.');
	if (!(q->w->cfg.bugs & ~lease_and_watch_bugs))
		buf_puts(out, " Without --consistency=s a read is never stale.");
	return true;
}

/* ---- a write that is not done ---- */

/* The key of the range that a request would put; p is NULL: none. */
static struct bytes key_put(const struct request *req, struct key_range r)
{
	struct bytes found = {0};

	if (req->kind == REQ_PUT)
		return key_range_has(r, req->put.key) ? req->put.key : found;
	if (req->kind != REQ_TXN)
		return found;
	for (size_t i = 0; i < req->txn.nsuccess && !found.p; i++)
		found = key_put(&req->txn.success[i], r);
	for (size_t i = 0; i < req->txn.nfailure && !found.p; i++)
		found = key_put(&req->txn.failure[i], r);
	return found;
}

static bool awaits_apply(const struct call_progress *p)
{
	return stage_is_passed(p, STAGE_COMMIT) && !stage_is_passed(p, STAGE_APPLY);
}

/* The key of the range that a call has put, or may put; p is NULL: none. */
static struct bytes key_put_by(const struct call *c, struct key_range r)
{
	if (!c->progress.index ||
	    (stage_is_passed(&c->progress, STAGE_APPLY) && !created_revision(&c->progress)))
		return (struct bytes){0};
	if (c->req->kind != REQ_TXN || !c->response || c->response->error)
		return key_put(c->req, r);
	struct request executed = *c->req;

	if (c->response->txn.succeeded)
		executed.txn.nfailure = 0;
	else
		executed.txn.nsuccess = 0;
	return key_put(&executed, r);
}

/* The latest write to the range that got into a log, but not into the store.  False: there is none. */
static bool put_unfinished(struct buf *out, const struct world *w, struct key_range r)
{
	for (size_t i = w->calls.n; i > 0 && w->calls.n - i < SEARCH_MAX; i--) {
		const struct call *c = &w->calls.v[i - 1];
		struct bytes key = key_put_by(c, r);
		bool is_committed = key.p && why_entry_is_done(w, c);

		if (!key.p || (is_committed && !awaits_apply(&c->progress)))
			continue;
		buf_puts(out, "A write to ");
		why_put_key(out, key);
		if (is_committed) {
			buf_puts(out, " is committed, but no member has applied it yet.");
		} else if (stage_is_passed(&c->progress, STAGE_APPLY)) {
			buf_printf(out,
				   " was applied as entry %" PRIu64 ", but this store lacks it.",
				   c->progress.index);
		} else {
			buf_puts(out, " has not been committed. ");
			why_put_entry(out, w, c);
		}
		return true;
	}
	return false;
}

/* The store's index has no key in the range. */
static void put_unknown_range(struct buf *out, const struct question *q, struct key_range r)
{
	if (is_all_keys(r)) {
		buf_puts(out, "The store is empty.");
	} else if (key_range_is_from_key(r)) {
		buf_puts(out, "The store has no key from ");
		why_put_key(out, r.key);
		buf_puts(out, " on.");
	} else {
		buf_puts(out, "Nothing was ever written to ");
		why_put_range(out, r);
		if (q->m->store.compact_rev > 0)
			buf_puts(out, ", or it was deleted and compacted");
		if (world_restored_between(q->w, 0, q->m->cluster))
			buf_puts(out, ", or the restored snapshot lacks it");
		buf_putc(out, '.');
	}
}

int64_t why_nothing(struct buf *out, const struct question *q, const char *verb)
{
	const struct range_request *r = &q->c->req->range;
	const struct mvcc *store = &q->m->store;
	/* The store may have advanced while the response was in flight. */
	int64_t rev =
	    r->revision > 0 || !q->c->response ? r->revision : q->c->response->header.revision;

	if (r->min_mod || r->max_mod || r->min_create || r->max_create)
		return 0;
	if (q->c->response && (why_put_meant_revision(out, r->range) || why_stale(out, q)))
		return 0;
	struct question newest = *q;
	struct key_index_view view;

	newest.m = why_newest_member(q);
	if (mvcc_index_seek(&newest.m->store, r->range.key, &view) &&
	    key_range_has(r->range, view.key))
		return put_absent_key(out, &newest, &view, rev);
	if (!why_put_longer_keys(out, store, r->range, verb) &&
	    !put_key_with_slash(out, store, r->range.key) && !put_unfinished(out, q->w, r->range) &&
	    !why_put_range_mistake(out, r->range))
		put_unknown_range(out, &newest, r->range);
	return 0;
}
