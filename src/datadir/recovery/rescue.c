/* The best method that the files allow:
 *
 *     rebuild   the database is corrupt and the WAL begins at entry 1: apply all of it
 *     replay    the database has all its rows: apply the entries that follow it
 *     patch     otherwise, and after a gap in the WAL: write each key's last change in the WAL as a
 *               new revision
 */
#include "datadir/recovery/rescue.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/text.h"
#include "datadir/member/database.h"
#include "datadir/recovery/lost_leases.h"
#include "datadir/recovery/membership.h"
#include "datadir/recovery/passwords.h"
#include "datadir/recovery/v2_keys.h"
#include "datadir/recovery/verify.h"
#include "datadir/recovery/wal_history.h"

static int compare_revisions(const void *a, const void *b)
{
	return revision_cmp(*(const struct revision *)a, *(const struct revision *)b);
}

static bool is_corrupt(const struct source *s, const struct row *row)
{
	struct revision revision = row_revision(row);

	return s->corrupt_rows.n && bsearch(&revision, s->corrupt_rows.v, s->corrupt_rows.n,
					    sizeof revision, compare_revisions);
}

/* A put that kept a lease from before the WAL has that of the stored key, which may be NULL. */
static int64_t lease_after(const struct key_value *kv, const struct row *live)
{
	enum { UNKNOWN_LEASE = -1 }; /* etcd chooses only positive IDs */

	if (!kv->inherits_lease)
		return kv->lease;
	return live ? row_lease(live) : UNKNOWN_LEASE;
}

/* live: the key's current row; NULL: it does not exist. */
static bool is_stored(const struct key_value *kv, const struct row *live)
{
	if (kv->deleted)
		return !live;
	return live && bytes_eq(row_value(live), kv->value) &&
	       row_lease(live) == lease_after(kv, live);
}

static bool may_have_failed(const struct wal_change *c)
{
	return c->assumed && !c->unconditional;
}

/* Does the key's newest row, which may be NULL, suggest that the request has failed? */
static bool is_contradicted(const struct wal_change *c, const struct row *newest)
{
	if (!newest || !may_have_failed(c))
		return false;
	return c->compared ? newest->main > c->compared : !row_is_tombstone(newest);
}

/* What a patch does with one key. */
struct key_patch {
	const struct wal_change *change; /* to write; NULL: the key stays as it is */
	bool is_doubtful; /* the key's state depends on a request that may have failed */
};

/* Goes back from a key's last change to one that the store should get.  A corrupt row is no evidence
 * against a request, because that request may have written it. */
static struct key_patch plan_key(const struct mvcc *store, const struct wal_history *h,
				 const struct wal_change *c, uint64_t after)
{
	const struct row *newest = store_index_find(&store->index, wal_change_key(h, c));
	const struct row *live = mvcc_get(store, wal_change_key(h, c), 0);
	bool has_corrupt_row = newest && is_corrupt(h->source, newest);
	bool has_skipped = false;
	struct key_value kv;

	for (; c && c->entry > after; c = wal_history_before(h, c)) {
		if (c->hidden && c->revision) /* it has written the newest row */
			return (struct key_patch){has_corrupt_row ? c : NULL, has_skipped};
		if (!c->hidden && (!wal_history_fetch(h, c, &kv) || is_stored(&kv, live))) {
			/* If a deletion failed, the key may be absent only because its row is lost. */
			bool may_be_lost = c->deleted && c->before && may_have_failed(c);
			return (struct key_patch){NULL, has_skipped || may_be_lost};
		}
		if (!c->hidden && (has_corrupt_row || !is_contradicted(c, newest)))
			return (struct key_patch){c, has_skipped || may_have_failed(c)};
		has_skipped |= !c->refuted;
	}
	return (struct key_patch){NULL, has_skipped};
}

static void write_change(struct store_image *image, const struct key_value *kv)
{
	scoped(mvcc_txn) txn = {0};

	mvcc_txn_begin(&txn, &image->store, NULL);
	if (kv->deleted)
		mvcc_txn_delete_range(&txn, (struct key_range){.key = kv->key});
	else
		mvcc_txn_put(&txn, kv->key, kv->value,
			     lease_after(kv, mvcc_get(&image->store, kv->key, 0)));
	mvcc_txn_end(&txn);
}

/* Uses the entries after `after`, up to `last`. */
static void patch(struct store_image *image, struct source *s, uint64_t after, uint64_t last,
		  struct buf *report)
{
	struct wal_history *h = wal_history_new(s, last);
	size_t patched = 0, doubtful = 0;
	scoped(buf) names = {0};
	struct key_value kv;

	after = after > h->continuous_after ? after : h->continuous_after;
	for (size_t i = 0; i < h->changes.n; i++) {
		const struct wal_change *c = &h->changes.v[i];
		struct bytes key = wal_change_key(h, c);
		if (c != wal_history_newest(h, key))
			continue;
		struct key_patch plan = plan_key(&image->store, h, c, after);
		if (plan.change && wal_history_fetch(h, plan.change, &kv)) {
			write_change(image, &kv);
			patched++;
		}
		if (plan.is_doubtful) {
			buf_putc(&names, ' ');
			text_word(&names, key);
			doubtful++;
		}
	}
	buf_printf(report,
		   "WARNING: the WAL cannot be replayed %s. Keys that were set to their last state "
		   "in the WAL, at new revisions: %zu. Other writes may be lost: check the "
		   "snapshot with `diff` against a backup or another member\n",
		   s->lost_rows || !source_applied(s) ? "on this database" : "across a gap",
		   patched);
	if (doubtful)
		buf_printf(report, "WARNING: %zu %s on a request that may have failed:%s\n",
			   doubtful,
			   doubtful == 1 ? "key is doubtful, because it depends"
					 : "keys are doubtful, because each depends",
			   names.p);
	wal_history_free(h);
}

/* False: the WAL ends before the database does, and the image is unchanged. */
static bool rebuild(struct store_image *image, struct source *s, uint64_t last, struct heap *h)
{
	const struct store_image stored = *image;

	*image = (struct store_image){
	    .auth.revision = 1, .membership = stored.membership, .conf = stored.conf};
	mvcc_init(&image->store, h);
	database_apply_log(image, s, stored.consistent_index, (struct lost_buckets){0}, h);
	passwords_copy_hashes(&image->auth, &stored.auth, h);
	database_apply_log(image, s, last, (struct lost_buckets){0}, h);
	if (image->store.current_rev >= stored.store.current_rev)
		return true;
	*image = stored;
	return false;
}

/* etcd has a row for every revision after the compaction. */
static void compact_missing(struct store_image *image, const struct index *x, struct buf *report)
{
	if (x->last_missing && mvcc_compact(&image->store, x->last_missing, NULL) == ERR_NONE)
		buf_printf(report,
			   "the snapshot is compacted at revision %" PRId64
			   ", the last missing revision; keep the original file for older values\n",
			   x->last_missing);
}

/* The database is empty, and the WAL does not begin with an empty store. */
static bool lacks_beginning(const struct source *s)
{
	return !source_applied(s) && (s->log.restored || !disk_log_continues_to(&s->log, 0));
}

/* Adds the entries up to `last`, which is not below the applied index.  Returns whether the store was
 * rebuilt without the database. */
static bool add_entries(struct store_image *image, struct source *s, uint64_t last, struct heap *h,
			struct buf *report)
{
	uint64_t applied = source_applied(s), before_gap = disk_log_continues_to(&s->log, applied),
		 exact = before_gap < last ? before_gap : last;
	bool is_whole = !s->log.restored && exact && disk_log_continues_to(&s->log, 0) >= exact;
	bool rebuilt = source_has_lost_data(s) && is_whole && rebuild(image, s, exact, h);

	if (rebuilt) {
		buf_printf(report, "the store was rebuilt from WAL entries 1 to %" PRIu64 "\n",
			   exact);
	} else if (s->lost_rows || lacks_beginning(s)) {
		patch(image, s, 0, last, report);
		compact_missing(image, &s->index, report);
		return false;
	} else if (source_count_requests(s, applied, exact)) {
		database_apply_log(image, s, exact, s->lost, h);
		buf_printf(report, "%sWAL entries %" PRIu64 " to %" PRIu64 " were applied\n",
			   exact <= membership_commit(s) ? "committed " : "", applied + 1, exact);
	}
	if (exact < last)
		patch(image, s, exact, last, report);
	return rebuilt;
}

static void report_left_out(uint64_t first, uint64_t last, bool has_gap, struct buf *report)
{
	buf_printf(report,
		   "WARNING: WAL entries %" PRIu64 " to %" PRIu64
		   " are not in the snapshot and may be committed. To keep them: ",
		   first, last);
	if (has_gap)
		buf_puts(report, "open the path again, and run `snapshot save` without `replay`\n");
	else
		buf_printf(
		    report,
		    "`replay %" PRIu64
		    "`, then `snapshot save` in the same session, as in: printf 'replay %" PRIu64
		    "\\nsnapshot save ALL.db\\n' | etcdscope open ...\n",
		    last, last);
}

static void report_unchecked(const struct source *s, struct buf *report)
{
	if (s->unchecked_keys)
		buf_printf(
		    report,
		    "not checked: the names and values of %" PRId64
		    " key%s, because the database has no checksums and no WAL confirms them; "
		    "`compare` checks them against another member\n",
		    s->unchecked_keys, s->unchecked_keys == 1 ? "" : "s");
}

static bool has_gap(const struct source *s)
{
	return disk_log_continues_to(&s->log, source_applied(s)) < disk_log_last(&s->log);
}

/* `replay` cannot cross a gap or begin without the store, so entries beyond the commit index are
 * then kept without it. */
static uint64_t last_rescued_entry(struct source *s)
{
	uint64_t last =
	    has_gap(s) || lacks_beginning(s) ? disk_log_last(&s->log) : membership_commit(s);

	return s->replay_is_chosen || last < source_applied(s) ? source_applied(s) : last;
}

/* Returns whether the store was rebuilt without the database. */
static bool add_log(struct store_image *image, struct source *s, uint64_t last, struct heap *h,
		    struct buf *report)
{
	uint64_t applied = source_applied(s), commit = membership_commit(s),
		 end = disk_log_last(&s->log);
	bool rebuilt = add_entries(image, s, last, h, report);
	if (s->lost_rows ? !rebuilt : lacks_beginning(s))
		buf_puts(report,
			 "WARNING: keys that were last written before the WAL begins may be "
			 "missing. The WAL can also be added to a backup: "
			 "`etcdscope open BACKUP --wal-dir=DATA_DIR snapshot save NEW.db`\n");
	else if (s->log.corrupt || (!rebuilt && source_has_lost_data(s)))
		buf_puts(report, "WARNING: files are corrupt or unreadable, so committed writes "
				 "may be missing: check the snapshot with `diff` against a "
				 "backup or another member\n");
	if (last > applied && source_count_requests(s, commit, last))
		buf_printf(report,
			   "WAL entries after %" PRIu64
			   " are included, although they may never have been committed\n",
			   commit);
	if (source_count_requests(s, last, end))
		report_left_out(last + 1, end, has_gap(s), report);
	if (!rebuilt)
		report_unchecked(s, report);
	return rebuilt;
}

static void report_no_log(const struct source *s, struct buf *report)
{
	if (s->is_data_directory)
		buf_puts(report,
			 "WARNING: no WAL was read, so committed writes may be missing. To keep "
			 "them, open the data directory again with --wal-dir=DIRECTORY\n");
	else if (s->notes.damage)
		buf_puts(report, "WARNING: the file is corrupt, so keys may be missing or "
				 "wrong. If it is a member's db, open the whole data "
				 "directory: its WAL may have those keys\n");
}

static void report_v2_keys(struct source *s, struct buf *report)
{
	size_t count = v2_keys_count(s);

	if (count)
		buf_printf(report,
			   "WARNING: about %zu keys of API v2 are left out, because a snapshot "
			   "cannot hold them: keep the data directory\n",
			   count);
}

bool rescue_image(struct store_image *image, struct source *s, struct heap *h, struct buf *report)
{
	verify_source(s);
	heap_freeze(h); /* users and roles are copied on write: their trees belong to the source */
	if (!database_image(image, s, h, report))
		return false;
	bool lost_auth = s->lost.auth;
	uint64_t last = 0;
	if (source_has_log(s)) {
		last = last_rescued_entry(s);
		lost_auth =
		    !add_log(image, s, last, h, report) && (lost_auth || lacks_beginning(s));
	} else {
		report_no_log(s, report);
		report_unchecked(s, report);
		compact_missing(image, &s->index, report);
	}
	lost_leases_settle(image, s, last, h, report);
	passwords_hash(&image->auth, &s->log, h, report);
	if (lost_auth && !image->auth.enabled)
		buf_puts(report,
			 "WARNING: the authentication settings are lost, so the restored cluster "
			 "will accept anyone who can connect. If it had users, add them and their "
			 "roles, and run `etcdctl auth enable` before clients can reach it\n");
	verify_usable(image, report);
	report_v2_keys(s, report);
	return true;
}
