/* Statistics of what fills a store.  The caller adds the keys one at a time, in order.  Sizes are
 * the bytes of keys and values. */
#ifndef PRINT_NUMBERS_H
#define PRINT_NUMBERS_H

#include "base/names.h"

/* A key, or a group of keys: what exists now, and the history that a compaction would delete. */
struct share {
	struct bytes name;
	int64_t keys, bytes;
	int64_t old_rows, old_bytes;
	/* For a single key: its value's size in bytes, and its mod revision. */
	int64_t value, changed;
};
typedef VEC(struct share) shares;

/* Counts one version of a key, whose name must be set.  Add them oldest first.  `current` is true
 * for the live value. */
void share_add_row(struct share *key, int64_t revision, size_t value_size, bool current);

struct share_groups {
	struct names names;
	shares sums;
};

/* Set the first three fields; the others begin zeroed. */
struct numbers {
	int64_t revision;
	size_t top;    /* the most entries in each list; at least 1 */
	size_t common; /* bytes of a prefix that all keys have: groups are one level below it */
	struct share all;
	struct share_groups prefixes, kinds;
	shares largest, rewritten;
};

/* Adds a key, whose name must stay valid until it is printed.  `kind` is that of its Kubernetes
 * object, or empty. */
void numbers_add(struct numbers *n, const struct share *key, struct bytes kind);
/* Each appends the report and frees the memory of `n`.  The second appends fields to an open JSON
 * object. */
void numbers_end_text(struct numbers *n, struct buf *out);
void numbers_end_json(struct numbers *n, struct buf *out);

#endif
