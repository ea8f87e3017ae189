/* A row is what one write left behind: bbolt's key (main, sub) and the KeyValue stored under it.
 *
 * Rows are immutable once made, live in the world's heap, and are shared: between the past and the
 * present of a store, between members that wrote the same, and by replies and watch events that
 * mention them.
 */
#ifndef API_ROW_H
#define API_ROW_H

#include <stdint.h>

#include "base/bytes.h"
#include "base/heap.h"

enum { ROW_VALUE_INSIDE = 128 };
#define ROW_TOMBSTONE 0x80000000u

struct row {
	int64_t main;	  /* the row's own revision; main is the KeyValue's mod_revision */
	uint32_t version; /* 0 in a tombstone */
	/* The functions below read the rest. */
	uint32_t sub, key_len, value_len;
	int64_t create, lease;
	char data[];
};

/* The numbers of a row, for who makes one. */
struct row_head {
	int64_t main, create, lease;
	uint32_t sub, version;
	bool tombstone;
};

static inline bool row_is_tombstone(const struct row *r)
{
	return r->key_len & ROW_TOMBSTONE;
}

static inline struct bytes row_key(const struct row *r)
{
	return (struct bytes){r->data, r->key_len & ~ROW_TOMBSTONE};
}

static inline struct bytes row_value(const struct row *r)
{
	return (struct bytes){r->data + row_key(r).n, r->value_len};
}

/* create_revision; 0 in a tombstone. */
static inline int64_t row_create(const struct row *r)
{
	return r->create;
}

/* 0: none. */
static inline int64_t row_lease(const struct row *r)
{
	return r->lease;
}

static inline uint32_t row_sub(const struct row *r)
{
	return r->sub;
}

static inline struct row_head row_head(const struct row *r)
{
	return (struct row_head){r->main,    row_create(r), row_lease(r),
				 row_sub(r), r->version,    row_is_tombstone(r)};
}

/* ---- making one ---- */

/* The bytes that row_write needs. */
static inline size_t row_room(const struct row_head *h, struct bytes key, struct bytes value)
{
	(void)h;
	return sizeof(struct row) + key.n + value.n;
}

/* Makes a row in memory from a heap.  A value longer than ROW_VALUE_INSIDE must outlive it. */
static inline const struct row *row_write(void *room, const struct row_head *h, struct bytes key,
					  struct bytes value)
{
	struct row *r = room;

	*r = (struct row){h->main,
			  h->version,
			  h->sub,
			  (uint32_t)key.n | (h->tombstone ? ROW_TOMBSTONE : 0),
			  (uint32_t)value.n,
			  h->create,
			  h->lease};
	if (key.n)
		memcpy(r->data, key.p, key.n);
	if (value.n)
		memcpy(r->data + key.n, value.p, value.n);
	return r;
}

/* A row outside of any store, with copies of key and value. */
static inline const struct row *row_copy(struct heap *heap, const struct row_head *h,
					 struct bytes key, struct bytes value)
{
	if (value.n > ROW_VALUE_INSIDE)
		value.p = heap_dup(heap, value.p, value.n);
	return row_write(heap_alloc(heap, row_room(h, key, value)), h, key, value);
}

#endif
