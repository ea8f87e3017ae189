/* A row is one version of a key in the MVCC store: bbolt's key (main, sub) and the KeyValue stored
 * under it.
 *
 * Rows are immutable once made, live in the world's heap, and are shared: between the past and the
 * present of a store, between members that wrote the same, and by replies and watch events that
 * mention them.  There are millions of them, so the usual one is short:
 *
 *     short   21 bytes, key, value
 *     wide    21 bytes, key, struct row_tail, value   with a lease or a sub, or a very old key
 *
 * A long value makes a row wide too, and stays where it is: in the request that brought it.
 */
#ifndef API_ROW_H
#define API_ROW_H

#include <stdint.h>

#include "base/bytes.h"
#include "base/heap.h"

enum { ROW_VALUE_INSIDE = 128, ROW_WIDE = 255 };
#define ROW_TOMBSTONE 0x80000000u

struct row {
	int64_t main;	  /* the row's own revision; main is the KeyValue's mod_revision */
	uint32_t version; /* 0 in a tombstone */
	/* Read the remaining fields only through the functions below. */
	uint32_t key_len; /* the key's length in bytes, ORed with ROW_TOMBSTONE in a tombstone */
	uint32_t age;	  /* main - create_revision */
	uint8_t form;	  /* the length of the value, or ROW_WIDE */
	char data[];
};

struct row_tail {
	int64_t create, lease;
	const char *value;
	uint32_t value_len, sub;
};

/* A row's metadata, unpacked. */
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

static inline size_t row_tail_offset(struct bytes key)
{
	return (offsetof(struct row, data) + key.n + 7) & ~(size_t)7;
}

static inline const struct row_tail *row_tail(const struct row *wide)
{
	return (const void *)((const char *)wide + row_tail_offset(row_key(wide)));
}

static inline struct bytes row_value(const struct row *r)
{
	if (r->form == ROW_WIDE)
		return (struct bytes){row_tail(r)->value, row_tail(r)->value_len};
	return (struct bytes){r->data + row_key(r).n, r->form};
}

/* Returns the key's create_revision, or 0 for a tombstone. */
static inline int64_t row_create(const struct row *r)
{
	return r->form == ROW_WIDE ? row_tail(r)->create : r->main - r->age;
}

/* Returns the ID of the attached lease, or 0 if there is none. */
static inline int64_t row_lease(const struct row *r)
{
	return r->form == ROW_WIDE ? row_tail(r)->lease : 0;
}

static inline uint32_t row_sub(const struct row *r)
{
	return r->form == ROW_WIDE ? row_tail(r)->sub : 0;
}

static inline struct row_head row_head(const struct row *r)
{
	return (struct row_head){r->main,    row_create(r), row_lease(r),
				 row_sub(r), r->version,    row_is_tombstone(r)};
}

/* ---- creating a row ---- */

static inline bool row_fits_short(const struct row_head *h, struct bytes value)
{
	return !h->lease && !h->sub && value.n <= ROW_VALUE_INSIDE && h->create <= h->main &&
	       (uint64_t)h->main - (uint64_t)h->create <= UINT32_MAX;
}

/* Returns the number of bytes that row_write needs. */
static inline size_t row_room(const struct row_head *h, struct bytes key, struct bytes value)
{
	if (row_fits_short(h, value))
		return offsetof(struct row, data) + key.n + value.n;
	return row_tail_offset(key) + sizeof(struct row_tail) +
	       (value.n <= ROW_VALUE_INSIDE ? value.n : 0);
}

/* Builds a row in `room`, which is row_room() bytes from a heap, and returns it.  A value longer
 * than ROW_VALUE_INSIDE is not copied, and must outlive the row. */
static inline const struct row *row_write(void *room, const struct row_head *h, struct bytes key,
					  struct bytes value)
{
	struct row *r = room;
	char *inside = r->data + key.n;
	bool is_short = row_fits_short(h, value), copies = value.n <= ROW_VALUE_INSIDE;

	r->main = h->main;
	r->version = h->version;
	r->key_len = (uint32_t)key.n | (h->tombstone ? ROW_TOMBSTONE : 0);
	r->age = (uint32_t)h->main - (uint32_t)h->create;
	r->form = is_short ? (uint8_t)value.n : ROW_WIDE;
	if (!is_short) {
		struct row_tail *tail = (void *)((char *)room + row_tail_offset(key));
		inside = (char *)(tail + 1);
		*tail = (struct row_tail){h->create, h->lease, copies ? inside : value.p,
					  (uint32_t)value.n, h->sub};
	}
	if (key.n)
		memcpy(r->data, key.p, key.n);
	if (copies && value.n)
		memmove(inside, value.p,
			value.n); /* gcc turns a short memcpy into a slow `rep movs` */
	return r;
}

/* Returns a new row in the heap that belongs to no store, with copies of the key and the value. */
static inline const struct row *row_copy(struct heap *heap, const struct row_head *h,
					 struct bytes key, struct bytes value)
{
	if (value.n > ROW_VALUE_INSIDE)
		value.p = heap_dup(heap, value.p, value.n);
	return row_write(heap_alloc(heap, row_room(h, key, value)), h, key, value);
}

#endif
