/* The key index of a real database: which keys there are, and where their versions lie in the file
 * (etcd: mvcc/kvstore.go, restore).  Values stay in the file until somebody asks for one.
 *
 *     rows     in order of revision, as in the file      2 a   3 b   4 a   5t b
 *     order    the numbers of the keys, in byte order    a b
 *     by_key   the rows of each key, oldest first        a: 2 4      b: 3 5t
 *
 * The index is built in steps of a few milliseconds.  Until it is ready only `rows`, their keys,
 * kinds and values may be read.  It ends at the revision that the file had when it was opened, also
 * if a member goes on writing.
 */
#ifndef DATADIR_INDEX_H
#define DATADIR_INDEX_H

#include "base/names.h"
#include "datadir/member/backend.h"
#include "datadir/member/dates.h"
#include "datadir/member/key_value.h"

struct index_row {
	uint64_t offset; /* of the row in the file */
	int64_t main;
	uint32_t sub;
	uint32_t key; /* its number in `keys` */
	uint32_t value_size;
	uint16_t kind;	  /* its number in `kinds`; 0: the value is no object of Kubernetes */
	uint8_t overhead; /* bytes of the row besides key and value */
	bool deleted : 1, leased : 1;
	bool replaces : 1; /* the key existed before this row */
};

struct index {
	struct backend *backend;
	int64_t revision, compacted; /* compacted: -1 if it never was */
	VEC(struct index_row) rows;
	struct names keys, kinds;
	uint32_t *order;
	uint32_t *by_key, *first; /* first[key] to first[key + 1] are the key's places in by_key */
	int64_t live_keys;
	int64_t last_missing; /* the newest revision whose row is missing or misnamed; 0: none */
	bool lost_rows;	      /* corruption has removed rows, or may have */
	int64_t
	    bumped; /* the revision of the empty row that `restore --bump-revision` wrote; else 0 */
	struct dates dates;
	struct index_build *build; /* NULL: it is ready */
	struct buf fetched;	   /* the row that index_fetch has read last */
};

/* ---- index_build.c ---- */

void index_begin(struct index *x, struct backend *b);
/* Does a part of the work; false: the index is ready. */
bool index_step(struct index *x);
void index_finish(struct index *x);
/* How much of the file has been read, in percent. */
int index_progress(const struct index *x);
void index_free(struct index *x);

/* ---- index.c ---- */

static inline struct bytes index_key(const struct index *x, const struct index_row *r)
{
	return names_at(&x->keys, r->key);
}

/* Bytes of the row in the file: its revision and its KeyValue. */
static inline size_t index_row_size(const struct index *x, const struct index_row *r)
{
	return index_key(x, r).n + r->value_size + r->overhead;
}

/* The oldest revision that can be read. */
static inline int64_t index_oldest(const struct index *x)
{
	return x->compacted > 1 ? x->compacted : 1;
}

/* ERR_COMPACTED, ERR_FUTURE_REV or ERR_NONE, as etcd answers a read at that revision. */
enum error index_check_revision(const struct index *x, int64_t rev);

/* Places first to end - 1 in an array. */
struct span {
	size_t first, end;
};
/* The keys of a range, deleted ones too, as places in `order`. */
struct span index_range(const struct index *x, struct key_range range);
/* The place in `rows` of the first row at or after a revision. */
size_t index_rows_from(const struct index *x, int64_t rev);

/* How many rows a key has, and the i-th of them. */
size_t index_versions(const struct index *x, uint32_t key);
const struct index_row *index_version(const struct index *x, uint32_t key, size_t i);
/* The newest row of a key at or below rev, which may be a deletion; NULL: there is none. */
const struct index_row *index_newest(const struct index *x, uint32_t key, int64_t rev);
/* The same, but NULL if the key does not exist at rev. */
const struct index_row *index_get(const struct index *x, uint32_t key, int64_t rev);
/* The put that a row has replaced or deleted; NULL: there was none, or it is compacted. */
const struct index_row *index_before(const struct index *x, const struct index_row *r);
/* How many keys exist at a revision.  Time grows with the rows after it. */
int64_t index_count_at(const struct index *x, int64_t rev);

/* Reads a row from the file; kv is good until the next call.  False: it is no longer there, as a
 * running member has compacted it; then a note says so, and kv has no value. */
bool index_fetch(struct index *x, const struct index_row *r, struct key_value *kv);
/* What `endpoint hashkv` prints; see mvcc_hash. */
uint32_t index_hash(struct index *x, int64_t rev);

#endif
