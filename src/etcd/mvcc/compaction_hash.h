/* The hash that etcd 3.5 and later compute during a compaction, and keep for `endpoint hashkv`.
 *
 * Hashing reads the whole store.  That is done at once if the compaction covers a fair share of it.
 * Otherwise the store is kept, which then costs little memory, and is hashed on demand.
 */
#ifndef MVCC_COMPACTION_HASH_H
#define MVCC_COMPACTION_HASH_H

#include "etcd/mvcc/mvcc.h"

struct compaction_hash {
	int64_t rev, compact_rev; /* the revisions of this compaction and of the previous one */
	const struct mvcc *store; /* the store before the compaction; NULL: `hash` is set */
	uint32_t hash;
};

/* Fills `h`; call it before mvcc_compact(m, rev).  Returns false if that revision has no hash,
 * because it is compacted or in the future.  May freeze the heap. */
bool compaction_hash_take(struct compaction_hash *h, const struct mvcc *m, int64_t rev);
/* Returns what mvcc_hash would have returned just before the compaction. */
uint32_t compaction_hash_value(const struct compaction_hash *h);

#endif
