/* A WAL directory that is named separately (--wal-dir), and whether it belongs to the other files. */
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>

#include "datadir/member/source.h"
#include "etcd/api/schema.h"

static bool database_lists(const struct membership *cluster, uint64_t member)
{
	return membership_find(cluster, member) || membership_is_removed(cluster, member);
}

/* Its data is the v2 store as JSON. */
static bool snapshot_lists(const struct snap_file *snap, uint64_t member)
{
	char path[sizeof "/members/ffffffffffffffff/"];

	snprintf(path, sizeof path, "/members/%" PRIx64 "/", member);
	return bytes_find(snap->data, bytes_of(path)) != NULL;
}

/* NULL: no .snap file is valid. */
static const struct snap_file *newest_snap_file(const struct source *s)
{
	for (size_t i = s->snap_files.n; i-- > 0;)
		if (s->snap_files.v[i].index)
			return &s->snap_files.v[i];
	return NULL;
}

/* A WAL that has lost its first segment no longer shows a restore. */
static bool misses_restore(const struct source *s, const struct snap_file *newest)
{
	enum { RESTORE_TERM = 1 };

	return !s->log.restored &&
	       (newest->term == RESTORE_TERM ||
		(s->snap_files.v[0].term == RESTORE_TERM && log_entries_at(&s->log.kept, 1)));
}

/* Replaying another cluster's WAL would mix two stores.  Returns static text; NULL: no mismatch.
 * After a restore, the database cannot decide it: 3.4 keeps the old members, and IDs may repeat. */
static const char *find_mismatch(struct source *s)
{
	const struct membership *cluster = &s->backend.image.membership;
	const struct snap_file *newest = newest_snap_file(s);

	while (disk_log_step(&s->log))
		;
	source_note_bad_snap_files(s);
	if (!s->log.member)
		return NULL;
	if (newest && misses_restore(s, newest))
		return "was made by a restore that this WAL does not record";
	if (newest ? !snapshot_lists(newest, s->log.member)
		   : cluster->n && !database_lists(cluster, s->log.member))
		return "does not list that member";
	if (newest && !source_start_snapshot(s) && s->notes.damage <= s->log.torn)
		return "has only Raft snapshots that this WAL does not record";
	return NULL;
}

static bool check_log_matches(struct source *s, struct buf *why)
{
	const char *mismatch = find_mismatch(s);

	if (mismatch)
		buf_printf(why,
			   "the WAL in %s is of member %" PRIx64
			   ", but %s %s: check --wal-dir. If the flag is correct, copy the data "
			   "directory, put the WAL in its member/wal, and open the copy",
			   s->wal_directory, s->log.member, s->path, mismatch);
	return !mismatch;
}

/* ---- a backup ---- */

static bool shares_member(const struct source *s)
{
	const struct membership *cluster = &s->backend.image.membership;

	for (size_t i = 0; i < s->log.named.n; i++)
		if (database_lists(cluster, s->log.named.v[i].id))
			return true;
	return !cluster->n || database_lists(cluster, s->log.member);
}

static bool may_change_keys(struct source *s, const struct log_entry *e, struct heap *h)
{
	struct entry_header header;
	struct request r;

	heap_clear(h);
	return e->undecodable ||
	       (disk_log_request(&s->log, e, &r, &header, h) &&
		(r.kind == REQ_PUT || r.kind == REQ_DELETE_RANGE || r.kind == REQ_TXN));
}

/* False: the database has no put. */
static bool fetch_last_put(struct source *s, struct key_value *kv)
{
	for (size_t i = s->index.rows.n; i-- > 0;)
		if (!s->index.rows.v[i].deleted && s->index.rows.v[i].main != s->index.bumped)
			return index_fetch(&s->index, &s->index.rows.v[i], kv);
	return false;
}

/* e may be NULL. */
static bool mentions_put(struct source *s, const struct log_entry *e, const struct key_value *put)
{
	if (!e)
		return false;
	struct bytes payload = disk_log_fields(&s->log, e->record).payload;

	return bytes_find(payload, put->key) && (!put->value.n || bytes_find(payload, put->value));
}

/* A restore numbers the entries from 1 again, and may give the members their old IDs.  But if the
 * entries that a backup has applied are this WAL's, its last put is among them. */
bool source_log_lacks_last_put(struct source *s)
{
	struct heap *h = heap_new();
	struct key_value put;
	size_t i =
	    fetch_last_put(s, &put) ? log_entries_from(&s->log.kept, source_applied(s) + 1) : 0;
	/* Otherwise the put may be from before the WAL's first entry. */
	bool expects_put =
	    i && !s->log.restored && disk_log_continues_to(&s->log, 0) >= source_applied(s);
	bool found = false;

	while (!found && i--) {
		const struct log_entry *e = &s->log.kept.v[i];

		found = mentions_put(s, disk_log_discarded(&s->log, e->index), &put);
		if (found || !may_change_keys(s, e, h))
			continue;
		expects_put = true;
		found = mentions_put(s, e, &put);
	}
	heap_free(h);
	return expects_put && !found;
}

/* Has the backup applied entries beyond the WAL's commit index, where another leader may have
 * replaced the WAL's?  Since 3.5 the backup's term decides that.  Without a term, only a last entry
 * is trusted: the commit index reaches the disk with the next one. */
static bool backup_supersedes_log(const struct source *s)
{
	uint64_t applied = source_applied(s), commit = s->log.state.commit,
		 last = disk_log_last(&s->log), term = s->backend.image.term;
	const struct log_entry *entry = log_entries_at(&s->log.kept, applied);

	if (applied > last)
		return true;
	if (applied <= commit)
		return false;
	return entry && term ? entry->term != term : last > commit + 1;
}

/* Returns static text; NULL: the WAL continues the backup, as far as the files show. */
static const char *find_backup_mismatch(struct source *s)
{
	source_finish(s);
	if (!shares_member(s))
		return "they have no member in common";
	if (backup_supersedes_log(s))
		return "the backup has applied later entries than the WAL has committed, so it is "
		       "either newer or from before a restore";
	if (source_has_other_term(s) || source_log_lacks_last_put(s))
		return "the backup has applied other entries, as it has if it is from before a "
		       "restore";
	return NULL;
}

/* A data directory stands for its WAL, since the database in it is what the backup replaces. */
static bool add_log_of_backup(struct source *s)
{
	scoped(buf) inner = {0};

	buf_printf(&inner, "%s/member/wal", s->wal_directory);
	if (!source_add_directory(s, inner.p, ".wal"))
		source_add_directory(s, s->wal_directory, ".wal");
	source_end_files(s);
	return source_has_log(s);
}

static bool reject_directory(const char *wal_directory, struct buf *why)
{
	buf_printf(why, "invalid --wal-dir \"%s\": expected the directory of the .wal files",
		   wal_directory);
	return false;
}

static bool continue_backup(struct source *s, struct buf *why)
{
	if (!s->has_store) {
		buf_printf(why, "%s is a WAL: --wal-dir needs a data directory or a backup",
			   s->path);
		return false;
	}
	if (!add_log_of_backup(s))
		return reject_directory(s->wal_directory, why);
	const char *mismatch = find_backup_mismatch(s);
	if (mismatch)
		buf_printf(why, "the WAL in %s does not continue %s: %s", s->wal_directory, s->path,
			   mismatch);
	if (mismatch && s->log.restored)
		buf_puts(why, ". A restore numbers the entries from 1 again: see EXAMPLES in "
			      "etcdscope-open(1)");
	return !mismatch;
}

/* ---- a data directory ---- */

static bool add_directories(struct source *s, struct buf *why)
{
	s->is_data_directory =
	    source_add_subdirectory(s, "/member/snap") || source_add_subdirectory(s, "/snap");
	if (!s->is_data_directory) {
		buf_printf(why,
			   "%s has no member/snap: --wal-dir needs a data directory or a backup",
			   s->path);
		return false;
	}
	if (!source_add_directory(s, s->wal_directory, ".wal"))
		return reject_directory(s->wal_directory, why);
	source_end_files(s);
	if (s->has_store || source_has_log(s))
		return check_log_matches(s, why);
	buf_printf(why, "%s has no readable database, and %s no readable WAL", s->path,
		   s->wal_directory);
	return false;
}

struct source *source_open_with_wal(const char *path, const char *wal_directory, struct buf *why)
{
	struct stat st;
	bool is_backup = stat(path, &st) == 0 && S_ISREG(st.st_mode);
	struct source *s = is_backup ? source_open(path, NULL, why) : source_new(path, NULL);

	if (!s)
		return NULL;
	s->wal_directory = wal_directory;
	if (is_backup ? continue_backup(s, why) : add_directories(s, why))
		return s;
	source_free(s);
	return NULL;
}
