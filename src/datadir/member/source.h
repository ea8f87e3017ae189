/* What one path holds: a snapshot or a database, a log, or a member's data directory with both.
 * Nothing is ever written there, and no lock is taken.
 */
#ifndef DATADIR_SOURCE_H
#define DATADIR_SOURCE_H

#include "datadir/member/index.h"
#include "datadir/member/log.h"

/* A Raft snapshot. */
struct snap_file {
	const char *name;
	uint64_t index, term; /* 0: the file is corrupt */
	struct bytes data;
};

struct bad_snap_file {
	uint64_t index; /* from its name; 0: the name has none */
	const char *why;
};

/* Points into itself: do not copy. */
struct source {
	const char *path;
	const char *wal_directory; /* NULL: the default; not owned */
	struct heap *heap;
	struct notes notes;
	bool has_store; /* backend and index are valid */
	struct backend backend;
	struct index index;
	struct disk_log log; /* it has no segments if there is none */
	VEC(struct snap_file) snap_files;
	VEC(struct bad_snap_file) bad_snap_files; /* noted once the log is read */

	VEC(struct source *) received; /* the .snap.db files that begin as a database; owned */
	bool has_database_file;
	bool is_data_directory; /* and not only a part of one */
	bool is_unpacked;	/* from an archive or a pipe, so it cannot be opened again */
	bool is_packed;		/* from an archive or a compressed file */
	bool lost_rows; /* as index.lost_rows, or found with the WAL; it outlasts a replay */
	struct lost_buckets lost; /* likewise, as backend.lost */
	/* The puts that no WAL entry has, in ascending order.  They outlast a replay. */
	VEC(struct revision) corrupt_rows;
	bool lacks_access; /* a file or directory could not be read */
	bool verified;
	bool discards_settled; /* by wal_discarded_settle */
	/* Once verified: two obstacles to a start that are no fault of the files. */
	bool is_removed;	   /* its own files or another member's record its removal */
	bool exceeds_record_limit; /* its version of etcd cannot read one of its WAL records */
	int64_t unchecked_keys;	 /* once verified: the database's keys that no WAL entry confirms */
	bool replay_is_chosen;	 /* the user has named the last entry to apply */
	struct buf replayed;	 /* the database, if it was made from the log (database.h) */
	uint64_t replayed_after; /* with `replayed`: the last entry that the file had applied */
	bool has_wrong_digest;	 /* of the snapshot, also after a replay has replaced it */
	bool ready;		 /* source_step has done all */
};

/* An empty one; what it reads lives in the heap, which it shares.  NULL: in a heap of its own. */
struct source *source_new(const char *path, struct heap *h);
/* Gives it a database, in place of the one it has.  False: why says what is wrong. */
bool source_set_store(struct source *s, struct mapping file, struct buf *why);
/* Finds the files and reads a few pages.  NULL: why says what is wrong, and what would be right. */
struct source *source_open(const char *path, struct heap *h, struct buf *why);
/* The same for a data directory whose WAL is elsewhere, as with etcd's --wal-dir.  It rejects a WAL
 * of another cluster where the files show that.  The path may also be a backup, which the WAL then
 * continues.  The string wal_directory must outlive the source. */
struct source *source_open_with_wal(const char *path, const char *wal_directory, struct buf *why);
/* Is the path a data directory, or a regular file that begins as a database, a WAL or an archive? */
bool source_is_recognized(const char *path);
/* Is this the name of a file that a member keeps in snap/ or wal/? */
bool source_wants_file(const char *name);
/* Adds a file by its name and content, and takes the mapping over.  WAL segments must come in order.
 * False: why says what is wrong. */
bool source_add_file(struct source *s, const char *path, struct mapping file, struct buf *why);
/* Both add a member's files: those with that suffix, or all that are below the source's path.
 * False: there is no such directory. */
bool source_add_directory(struct source *s, const char *directory, const char *suffix);
bool source_add_subdirectory(struct source *s, const char *below);
/* Records that one of its files cannot be read. */
void source_note_bad_file(struct source *s, const char *name, const char *why);
/* Moves bad_snap_files into the notes.  The log, if there is one, must be read to its end. */
void source_note_bad_snap_files(struct source *s);
/* Call it after the last source_add_file. */
void source_end_files(struct source *s);
void source_free(struct source *s);

/* Reads log and index for a few milliseconds; false: all is read. */
bool source_step(struct source *s);
void source_finish(struct source *s);

static inline bool source_has_log(const struct source *s)
{
	return s->log.segments.n > 0;
}

/* Is it what etcd leaves after a first start that failed: an empty database, and no WAL? */
static inline bool source_is_new(const struct source *s)
{
	return s->backend.is_new && !source_has_log(s) && !s->lacks_access;
}

/* Does any damage concern its data, other than a torn last WAL record? */
static inline bool source_has_lost_data(const struct source *s)
{
	return s->notes.damage > s->log.torn + s->notes.obstacles;
}

/* Returns the last cluster version that the log sets, or else the database's; 0: neither has one. */
uint32_t source_cluster_version(const struct source *s);
/* Was it written by a later etcd than this program knows? */
bool source_is_too_new(const struct source *s);
/* "snapshot of etcd 3.4" */
void source_put_kind(struct buf *out, const struct source *s);
/* The name that database or log give to a member; NULL: neither does. */
const char *source_member_name(const struct source *s, uint64_t id);
/* The last index that the database has applied; 0: there is no database. */
uint64_t source_applied(const struct source *s);
/* The last index that is surely committed.  The log's own record of it lags behind. */
uint64_t source_commit(const struct source *s);

/* Does the database (since 3.5) record another term for its last entry than the log does? */
bool source_has_other_term(const struct source *s);
/* Do the log's applied entries change keys, although none has the database's last put?  That is rare
 * unless the two are from different histories.  The source must be read to its end. */
bool source_log_lacks_last_put(struct source *s);

/* The number of requests in the entries after `after`, up to `last`; undecodable ones count. */
uint64_t source_count_requests(struct source *s, uint64_t after, uint64_t last);
/* Is there a put, a deletion, a txn with either, a lease revoke or an undecodable entry after the
 * last applied one? */
bool source_log_may_raise_revision(struct source *s);
/* The newest valid .snap file that the WAL records as committed.  NULL: none. */
const struct snap_file *source_start_snapshot(struct source *s);
/* The index of the Raft snapshot from which etcd would start; 0: none.  Up to 3.6 it is that file's,
 * and since 3.7 that of the WAL's last committed snapshot record. */
uint64_t source_start_index(struct source *s);

/* What `snapshot status` prints for a version of etcdutl.  From 3.6 on it reads the source to its end. */
struct database_status source_status(struct source *s, uint32_t etcd_version);

#endif
