/* One key index for all members and all their past states.
 *
 * Members write the same rows in the same order, and so does a replayed checkpoint.  They therefore
 * share a span: a tree that only grows, and the list of the rows written to it.  Each store has a
 * position in that list, and ignores the rows after it:
 *
 *     rows of a span     a2  b3  a4  c5          its tree     a: 4 -> 2    b: 3    c: 5
 *                              ^       ^
 *                              S2      S1        S2 finds a4, which it has not, and takes a2
 *
 * The first store to write a row inserts it into the tree.  A later store compares that row with
 * its own, byte for byte, and advances without a search.  A store that differs (a corrupt disk,
 * another branch of history) begins a new span, whose tree shares all unchanged nodes.  Sharing
 * therefore never changes what a store holds.
 */
#ifndef MVCC_INDEX_H
#define MVCC_INDEX_H

#include "base/pvec.h"
#include "etcd/mvcc/btree.h"
#include "etcd/mvcc/row.h"

struct index_span {
	/* Spans that continue this one.  Weak pointers (base/heap.h): a store that is far behind may
	 * find them gone, and then writes its own rows. */
	struct index_span *child, *sibling;

	struct btree tree;
	struct pvec rows;	/* the rows written since the span became shared, by revision */
	struct revision newest; /* the highest revision in the tree */
	const struct heap *heap;
	uint32_t epoch; /* the heap's epoch when the span began */
	bool is_known;	/* other stores can find it */

	/* A child span begins at this position of its parent, with one change: a write or a
	 * removal. */
	uint64_t from;
	const struct row *written; /* NULL: the change is a removal */
	const void *removed;	   /* nremoved pointers to rows */
	size_t nremoved;
	uint64_t nkeys; /* the number of keys after the removal */
};

/* A store's view of the index.  Zeroed it is empty; a copy needs heap_freeze() first. */
struct store_index {
	struct index_span *span;
	uint64_t at; /* the store's position: the number of the span's rows that it has written */
	uint64_t nkeys;
};

/* What the first store to apply a log entry records for the other stores.  Zero-initialised. */
struct row_memo {
	/* `rev` and `checksum` identify the first row that it wrote.  A pointer would keep a
	 * compacted row as long as the log. */
	int64_t rev; /* 0: it wrote none */
	uint32_t checksum;
	struct index_span *first; /* its index if it was empty: other empty stores join that */
};

/* Returns the newest row that this store has written among `r` and the older rows of its key, or
 * NULL if there is none. */
const struct row *store_index_own_row(const struct store_index *x, const struct row *r);

/* Returns the key's newest row, which may be a tombstone, or NULL if there is none. */
static inline const struct row *store_index_find(const struct store_index *x, struct bytes key)
{
	const struct row *r = x->span ? btree_find(&x->span->tree, key) : NULL;

	return r && x->at < x->span->rows.end ? store_index_own_row(x, r) : r;
}

/* Sets the cursor to the first key that is not less than `key`. */
void store_index_seek(const struct store_index *x, struct bytes key, struct btree_cursor *c);
/* Sets the cursor to the key at index i. */
void store_index_seek_nth(const struct store_index *x, uint64_t i, struct btree_cursor *c);
/* Returns the newest row of the key at the cursor, and advances the cursor.  Returns NULL at the
 * end. */
const struct row *store_index_next(const struct store_index *x, struct btree_cursor *c);

/* Makes an empty index share the span memo->first, which the first caller creates. */
void store_index_join(struct store_index *x, struct heap *h, struct row_memo *memo);
/* Writes a row and returns it; sets spec->prev to the key's previous row.  Returns NULL, and writes
 * nothing, for a tombstone of a key that does not exist. */
const struct row *store_index_write(struct store_index *x, struct heap *h, struct row_spec *spec);
/* Takes out the keys whose newest rows are among these, after a compaction.  Even with n == 0 it
 * ends a long span, whose list would keep the compacted rows alive. */
void store_index_remove(struct store_index *x, struct heap *h, const struct row *const *rows,
			size_t n);
/* Returns the key's slot, as btree_place does, in a tree that no other store shares.  The caller
 * must store a row there whose revision is at most `rev`. */
const struct row **store_index_place(struct store_index *x, struct heap *h, struct bytes key,
				     struct revision rev);

#endif
