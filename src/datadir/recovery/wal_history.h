/* The changes of keys that a WAL records, including those that the database has compacted or has
 * not applied yet.
 *
 * The WAL holds requests, not results.  From entry 1 the results can be computed.  An older cluster
 * has purged that entry, and then they are inferred (wal_outcome.c).
 */
#ifndef RECOVERY_WAL_HISTORY_H
#define RECOVERY_WAL_HISTORY_H

#include "base/ids.h"
#include "datadir/member/source.h"

struct wal_change {
	uint64_t entry;
	int64_t revision; /* never decreases among those that are not hidden */
	int64_t lease;
	int64_t compared; /* the mod revision that its transaction required of the key; else 0 */
	uint32_t key;	  /* its number in `keys` */
	uint32_t before;  /* the position + 1 of the key's previous change; 0: none */
	uint32_t record, value_at, value_size;
	int64_t
	    stored_next; /* the revision of the key's next change that the database has; 0: none */
	bool deleted;
	bool inherits_lease; /* as in struct key_value */
	bool assumed;	     /* nothing confirms that its transaction succeeded */
	bool
	    unconditional; /* a deletion that is assumed only because the key may not have existed */
	bool only_compared; /* it has happened exactly if the key's mod revision was `compared` */
	bool refuted;	    /* hidden, because the database shows that it did not happen */
	bool estimated;	    /* the revision is counted from a neighbour */
	bool hidden;	    /* the database has this change itself, or it probably did not happen */
};

/* A range deletion whose keys are not all known, because some may be older than the WAL. */
struct wal_range_deletion {
	uint64_t entry;
	uint32_t key, end; /* numbers in `bounds` */
};

struct wal_history {
	struct source *source;
	VEC(struct wal_change) changes; /* in log order */
	uint64_t continuous_after;  /* no entry is missing between this one and the applied index */
	int64_t revision_before;    /* a lower limit for the revision at that entry */
	uint64_t known_after;	    /* likewise, and none is undecodable */
	bool is_exact;		    /* the results of all applied entries were computed */
	int64_t exact_revision;	    /* which they give */
	bool changes_auth;	    /* some entry does; valid unless is_exact */
	uint64_t last_blind_revoke; /* the last entry that revokes a lease from before the WAL */
	struct dates dates;	    /* those of the index, and of the Lease objects in the WAL */
	struct names keys;
	VEC(uint32_t) newest; /* for each key, the position + 1 of its last change; 0: none */
	id_list visible; /* key << 32 | position of the changes that are not hidden, ascending */
	VEC(struct wal_range_deletion) range_deletions; /* applied, and followed by a compaction */
	struct names bounds;
};

/* Reads the entries up to `last`.  The source must have a store and outlive the result.  If the
 * database lacks a change that did happen, the source gets a damage note and `lost_rows`. */
struct wal_history *wal_history_new(struct source *s, uint64_t last);
/* Reads only the applied entries, and matches their changes with the database's rows.  It reports no
 * damage, and the result serves only to count contradictions.  Free it with wal_history_free. */
struct wal_history *wal_history_match(struct source *s);
void wal_history_free(struct wal_history *h);

static inline struct bytes wal_change_key(const struct wal_history *h, const struct wal_change *c)
{
	return names_at(&h->keys, c->key);
}

/* Both include hidden changes.  NULL: there is none. */
const struct wal_change *wal_history_newest(const struct wal_history *h, struct bytes key);
static inline const struct wal_change *wal_history_before(const struct wal_history *h,
							  const struct wal_change *c)
{
	return c->before ? &h->changes.v[c->before - 1] : NULL;
}

/* The key's last change at or below a revision that is not hidden; with `limit`, one before that
 * change.  NULL: there is none. */
const struct wal_change *wal_history_find(const struct wal_history *h, struct bytes key,
					  int64_t revision, const struct wal_change *limit);
/* A put that is hidden, but may have been the key's next one after `put`; with NULL, after its last
 * known put.  NULL: there is none. */
const struct wal_change *wal_history_rival(const struct wal_history *h, struct bytes key,
					   const struct wal_change *put);
/* The last entry that may have deleted keys of the range of which neither the database nor the WAL
 * has a trace; 0: there is none. */
uint64_t wal_history_untraced_deletion(const struct wal_history *h, struct key_range range);
/* kv is valid until the log is read again.  False: the file no longer has the record. */
bool wal_history_fetch(const struct wal_history *h, const struct wal_change *c,
		       struct key_value *kv);

/* For wal_history_new: fills an empty history, with revision 0 where it is unknown.  With from_empty
 * the log is taken to begin on an empty store; false: its results do not give the database's revision,
 * and the database may be right. */
bool wal_outcomes_read(struct wal_history *h, bool from_empty, uint64_t last);
/* For wal_history_new: adds a note for each change that certainly happened and that the database
 * lacks.  Returns whether there is damage. */
bool wal_report_skipped(const struct wal_history *h);
/* Returns the number of keys that lack such a change, plus 1 if the entries give another revision than
 * the database has. */
size_t wal_count_skipped(const struct wal_history *h);

#endif
