/* A read-only view of a store and its past.  `history`, `diff` and `deleted` use nothing else, so they
 * work alike on a store in memory (store_of_mvcc) and on a member's files (modes/open). */
#ifndef HISTORY_STORE_H
#define HISTORY_STORE_H

#include "datadir/member/dates.h"
#include "datadir/member/key_value.h"

/* A handle of one put or deletion.  It is valid as long as the store is unchanged, and two handles
 * of one change are equal. */
struct change;
typedef VEC(const struct change *) change_list;

struct change_head {
	struct bytes key;
	struct revision rev;
	bool deleted;
	uint64_t wal_entry; /* the index of the WAL entry, if only the WAL has the change; else 0 */
	bool estimated;	    /* with wal_entry: the revision is not exact */
	bool assumed;	    /* with wal_entry: the request may have failed */
};

/* The cursor of store_ops.next.  Initialise it as {.from = REVISION}. */
struct change_cursor {
	int64_t from;
	size_t row, logged;
};

struct store;

/* The operations of a store.  Those that return a change return NULL if there is none. */
struct store_ops {
	/* Returns the next change in order of revision, and advances the cursor. */
	const struct change *(*next)(const struct store *s, struct change_cursor *cursor);
	/* Appends the puts that are current at a readable revision or INT64_MAX, in order of key. */
	void (*list)(const struct store *s, struct key_range range, int64_t rev, change_list *out);
	/* Returns the key's last change at or below `rev`, which may be a deletion. */
	const struct change *(*newest)(const struct store *s, struct bytes key, int64_t rev);
	/* Returns the put that a change has replaced or deleted. */
	const struct change *(*before)(const struct store *s, const struct change *c);
	struct change_head (*head)(const struct store *s, const struct change *c);
	/* Fills *kv with the stored bytes, which are valid until the next call.  Returns false if
	 * they are gone. */
	bool (*fetch)(const struct store *s, const struct change *c, struct key_value *kv);
	/* Replaces an encrypted value by its plain text if it can.  May be NULL. */
	void (*decrypt)(const struct store *s, struct key_value *kv);
};

struct store {
	const struct store_ops *ops;
	const void *data;
	int64_t revision, compacted; /* the current revision, and the compacted one or -1 */
	const struct dates *dates;
	uint32_t etcd_version;
	bool damaged;
	bool observed; /* a client's copy: `compacted` is only where the copy begins */
};

struct mvcc;
/* Returns a view of an MVCC store.  It needs no freeing, and has no dates. */
struct store store_of_mvcc(const struct mvcc *m, uint32_t etcd_version);

/* Fetches a change for display, and decrypts its value if possible.  Returns false if its bytes are
 * gone. */
bool store_read(const struct store *s, const struct change *c, struct key_value *kv);
/* Returns true if the key's last change is a put that certainly succeeded. */
bool store_has_key(const struct store *s, struct bytes key);
/* Returns true if the put is that of a Kubernetes object: its key is under /registry/, or its value is
 * an object, possibly encrypted.  Returns false for NULL.  It invalidates the last fetched bytes. */
bool store_is_object(const struct store *s, const struct change *put);
void store_sort_by_key(const struct store *s, change_list *list);

/* Parses a readable revision: a number, `start`, `end` or a time.  Otherwise returns false, with a
 * message in `err`.  A time after the last known one is valid, but appends a line of warning. */
bool store_parse_revision(const struct store *s, struct bytes word, int64_t *rev, struct buf *err);
/* Parses like store_parse_revision, but also accepts a compacted revision. */
bool store_parse_since(const struct store *s, struct bytes word, int64_t *rev, struct buf *err);

#endif
