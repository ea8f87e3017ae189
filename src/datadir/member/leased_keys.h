/* What becomes of a key that had a lease, when it is written to another store.
 *
 * Without its lease, a lock or a registration would stay for ever.  So the key keeps its lease if the
 * destination has that lease or can be given it.  Otherwise the key is left out and named, unless the
 * user has asked for it.  No lease is invented.
 */
#ifndef DATADIR_LEASED_KEYS_H
#define DATADIR_LEASED_KEYS_H

#include "base/names.h"

enum leased_key_fate { LEASED_KEY_KEEPS_LEASE, LEASED_KEY_LEFT_OUT, LEASED_KEY_PERMANENT };

/* Begin with {.requested = ...}. */
struct leased_keys {
	bool requested; /* the user wants the keys even if they never expire */
	struct names left_out;
	size_t permanent; /* the keys that lose their lease */
};

/* Decides for a key that had a lease, and records it unless it keeps the lease. */
enum leased_key_fate leased_keys_decide(struct leased_keys *l, struct bytes key,
					bool destination_has_lease);

static inline size_t leased_keys_left_out(const struct leased_keys *l)
{
	return l->left_out.ends.n;
}

/* Appends a line that counts the keys that were left out and names the first ten, and ends with
 * `how_to_ask`.  Appends nothing if there are none. */
void leased_keys_report(const struct leased_keys *l, const char *how_to_ask, struct buf *out);
/* Appends a line that counts the keys that are written without their lease, if there are any. */
void leased_keys_report_permanent(size_t count, struct buf *out);
/* Appends a comment line of a shell script or of YAML for each key that was left out. */
void leased_keys_put_comments(const struct leased_keys *l, struct buf *out);
void leased_keys_free(struct leased_keys *l);

#endif
