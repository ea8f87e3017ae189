/* The write-ahead log of a real member (etcd: wal/wal.go, ReadAll).
 *
 * etcd never erases an entry: a later record with the same index replaces it and all behind it.  So
 * the files tell both the log that the member has now, and what it once had and lost.
 *
 * Where etcd refuses a damaged log, this reader notes the place and goes on behind it.  Every record
 * that it keeps has passed its checksum.
 */
#ifndef DATADIR_LOG_H
#define DATADIR_LOG_H

#include "etcd/api/request.h"
#include "base/heap.h"
#include "base/vec.h"
#include "datadir/file/mapping.h"
#include "datadir/file/notes.h"
#include "etcd/wal/record.h"

struct log_segment {
	const char *name; /* of its file, without the folder */
	struct mapping file;
	size_t end; /* of its last record */
};

struct log_record {
	uint32_t at, size; /* of its frame in the segment; of its data */
	uint16_t segment;
	uint8_t type; /* enum wal_record_type */
	uint8_t head; /* bytes between the frame's start and the data */
};

/* The data of a record: fields 1 to 3 are numbers in all of them.
 *
 *     metadata   member  cluster             entry      type   term  index  (4: payload)
 *     state      term    vote     commit     snapshot   index  term
 */
struct log_fields {
	uint64_t number[3];
	struct bytes payload;
};

enum entry_fate {
	FATE_KEPT,
	FATE_OVERWRITTEN, /* by a later leader's entry: it was never committed */
	FATE_DISCARDED,	  /* by --force-new-cluster: it may have been committed and applied */
	FATE_SUPERSEDED	  /* by a leader's snapshot, before the member knew it to be committed */
};

struct log_entry {
	uint64_t index, term;
	uint32_t record;
	uint32_t crc; /* of its payload alone, so that members can be compared */
	enum entry_fate fate;
	bool changes_members; /* a configuration change, or a member's name */
	bool is_v2;
	bool undecodable; /* see entry_is_undecodable */
};
typedef VEC(struct log_entry) log_entries;

/* The entries that one start with --force-new-cluster has discarded.  The flag goes by the commit index
 * in the WAL, which can be behind the database after a crash. */
struct log_discard {
	uint64_t first, last;
	uint64_t applied; /* how many of them the database has applied: see wal_discarded.h */
};

struct log_state {
	uint64_t term, vote, commit;
};

struct disk_log {
	struct heap *heap;
	struct notes *notes;
	VEC(struct log_segment) segments;
	VEC(struct log_record) records;
	log_entries kept, lost;		  /* ascending by index; there may be gaps */
	VEC(struct log_discard) discards; /* oldest first */
	VEC(struct log_state) votes;	  /* the last state of each term */
	struct log_state state;		  /* the last of all */
	uint64_t member, cluster;
	uint64_t snapshot_index, snapshot_term;
	uint32_t etcd_version;	   /* the last cluster version that an entry sets; 0: none does */
	bool torn;		   /* the last record is incomplete, which etcd repairs */
	bool corrupt;		   /* other records may be missing */
	bool restored;		   /* its cluster began with `snapshot restore` */
	const char *large_segment; /* the last with a record of RECORD_OLD_LIMIT or more; or NULL */
	VEC(struct member_info) named; /* members whose names the entries tell */

	size_t reading; /* the segment; segments.n: all are read */
	struct record_reader reader;
	uint64_t searched;    /* bytes that were tried in the search for a record behind damage */
	struct buf data;      /* of the record that disk_log_fields has read last */
	struct heap *scratch; /* for decoding an entry; NULL: none was read yet */
};

/* Does a file begin as a segment does? */
bool disk_log_is_segment(struct bytes file);

/* Begin with (struct disk_log){.heap = ..., .notes = ...}, and add the segments in order.  The log
 * takes the mapping over. */
void disk_log_add(struct disk_log *l, const char *name, struct mapping file);
/* Does etcd read a segment of this name? */
bool disk_log_is_segment_name(const char *name);
/* Removes the segments that etcd ignores, with a note.  Call it before the first step. */
void disk_log_skip_misnamed(struct disk_log *l);
/* Reads for a few milliseconds; false: all is read. */
bool disk_log_step(struct disk_log *l);
void disk_log_free(struct disk_log *l);

/* The payload is good until the next call. */
struct log_fields disk_log_fields(struct disk_log *l, size_t record);
/* The place of the first entry at or above an index. */
size_t log_entries_from(const log_entries *list, uint64_t index);
/* NULL: the list has no such entry. */
const struct log_entry *log_entries_at(const log_entries *list, uint64_t index);
/* The entry that --force-new-cluster has discarded at that index; NULL: there is none. */
const struct log_entry *disk_log_discarded(const struct disk_log *l, uint64_t index);
/* The entry that the database has applied in place of a kept one; usually `kept` itself. */
const struct log_entry *disk_log_as_applied(const struct disk_log *l, const struct log_entry *kept);
/* The last index that an entry or a snapshot covers. */
uint64_t disk_log_last(const struct disk_log *l);
/* The last index up to which no entry after `index` is missing; `index` itself if the next one is. */
uint64_t disk_log_continues_to(const struct disk_log *l, uint64_t index);
/* Decodes an entry into the heap; keys and values are valid until the log is read again.  False: it
 * holds no request of API v3. */
struct entry_header;
bool disk_log_request(struct disk_log *l, const struct log_entry *e, struct request *r,
		      struct entry_header *header, struct heap *h);
/* Term, vote and commit of the member when it wrote an entry. */
struct log_state disk_log_state_at(struct disk_log *l, const struct log_entry *e);

#endif
