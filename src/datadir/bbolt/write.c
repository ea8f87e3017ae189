/* A tree grows from its leaves up.  Each level fills one page at a time; a full page goes into the
 * file, and its first key and its number become an element of the level above.  The root bucket is
 * such a tree too.  As in etcd's own files no freelist is stored.  walk.c and meta.c show the
 * layout of the pages.
 */
#include "datadir/bbolt/write.h"

#include "base/vec.h"
#include "datadir/bbolt/private.h"

enum { PAGE = 4096, INLINE_MAX = PAGE / 4 };

struct element {
	size_t key_size, value_size;
	uint64_t child; /* in a branch */
};

/* The page that a level is filling. */
struct level {
	VEC(struct element) elements;
	struct buf data; /* their keys and values */
};

struct tree {
	struct level levels[BOLT_DEPTH]; /* 0: the leaves */
	size_t top;
	uint32_t leaf_flags;
};

struct bolt_writer {
	struct buf *out;
	size_t start; /* of the file in out */
	struct tree root, bucket;
	struct buf name; /* of the bucket; empty: none has begun */
};

static void put_number(struct buf *out, uint64_t v, int bytes)
{
	for (; bytes--; v >>= 8)
		buf_putc(out, (char)v);
}

static void put_zeros(struct buf *out, size_t n)
{
	buf_reserve(out, n);
	memset(out->p + out->n, 0, n + 1);
	out->n += n;
}

static void put_head(struct buf *out, uint64_t id, unsigned flags, size_t count, size_t overflow)
{
	put_number(out, id, 8);
	put_number(out, flags, 2);
	put_number(out, count, 2);
	put_number(out, overflow, 4);
}

static size_t page_bytes(const struct level *l)
{
	return PAGE_HEAD + l->elements.n * ELEMENT + l->data.n;
}

static void put_page(struct buf *out, const struct tree *t, size_t height, uint64_t id)
{
	const struct level *l = &t->levels[height];
	size_t n = l->elements.n, at = 0;

	put_head(out, id, height ? FLAG_BRANCH : FLAG_LEAF, n, (page_bytes(l) - 1) / PAGE);
	for (size_t i = 0; i < n; i++) {
		const struct element *e = &l->elements.v[i];
		if (!height)
			put_number(out, t->leaf_flags, 4);
		put_number(out, (n - i) * ELEMENT + at, 4);
		put_number(out, e->key_size, 4);
		put_number(out, height ? e->child : e->value_size, height ? 8 : 4);
		at += e->key_size + e->value_size;
	}
	buf_put_bytes(out, buf_bytes(&l->data));
}

static uint64_t pages_written(const struct bolt_writer *w)
{
	return (w->out->n - w->start) / PAGE;
}

static uint64_t write_page(struct bolt_writer *w, const struct tree *t, size_t height)
{
	uint64_t id = pages_written(w);

	put_page(w->out, t, height, id);
	put_zeros(w->out, -(w->out->n - w->start) % PAGE);
	return id;
}

static void append(struct level *l, struct bytes key, struct bytes value, uint64_t child)
{
	vec_push(&l->elements, (struct element){key.n, value.n, child});
	buf_put_bytes(&l->data, key);
	buf_put_bytes(&l->data, value);
}

/* A leaf takes one element, however long it is; a branch takes three (see spill). */
static bool is_full(const struct tree *t, size_t height, size_t more)
{
	const struct level *l = &t->levels[height];

	return l->elements.n >= (height ? 3U : 1U) && page_bytes(l) + ELEMENT + more > PAGE;
}

/* Writes a level's page and enters it in the level above.  With keep_last the last element begins
 * the next page: bbolt panics when it rebalances below a branch that has only one child. */
static void spill(struct bolt_writer *w, struct tree *t, size_t height, bool keep_last)
{
	struct level *l = &t->levels[height], next = {0};
	struct bytes first = {l->data.p, l->elements.v[0].key_size};

	check_that(height + 1 < BOLT_DEPTH);
	if (keep_last) {
		struct element last = l->elements.v[--l->elements.n];
		l->data.n -= last.key_size;
		append(&next, (struct bytes){l->data.p + l->data.n, last.key_size}, BYTES(""),
		       last.child);
	}
	uint64_t id = write_page(w, t, height);
	if (t->top == height)
		t->top++;
	if (is_full(t, height + 1, first.n))
		spill(w, t, height + 1, true);
	append(l + 1, first, BYTES(""), id);
	vec_free(&l->elements);
	buf_free(&l->data);
	*l = next;
}

static void add_row(struct bolt_writer *w, struct tree *t, struct bytes key, struct bytes value)
{
	if (is_full(t, 0, key.n + value.n))
		spill(w, t, 0, false);
	append(&t->levels[0], key, value, 0);
}

/* Writes the pages that are not full; returns the root's number. */
static uint64_t finish_tree(struct bolt_writer *w, struct tree *t)
{
	for (size_t height = 0; height < t->top; height++)
		spill(w, t, height, false);
	return write_page(w, t, t->top);
}

/* Only the top level of a finished tree still holds memory. */
static void clear_tree(struct tree *t)
{
	vec_free(&t->levels[t->top].elements);
	buf_free(&t->levels[t->top].data);
	*t = (struct tree){0};
}

static void end_bucket(struct bolt_writer *w)
{
	struct tree *t = &w->bucket;
	bool is_inline = t->top == 0 && page_bytes(&t->levels[0]) <= INLINE_MAX;
	scoped(buf) value = {0};

	if (!w->name.n)
		return;
	put_number(&value, is_inline ? 0 : finish_tree(w, t), 8);
	put_number(&value, 0, 8); /* its sequence */
	if (is_inline)
		put_page(&value, t, 0, 0);
	add_row(w, &w->root, buf_bytes(&w->name), buf_bytes(&value));
	clear_tree(t);
	buf_clear(&w->name);
}

static void write_meta(struct bolt_writer *w, size_t id, uint64_t root)
{
	scoped(buf) meta = {0};

	put_head(&meta, id, FLAG_META, 0, 0);
	put_number(&meta, MAGIC, 4);
	put_number(&meta, VERSION, 4);
	put_number(&meta, PAGE, 4);
	put_number(&meta, 0, 4); /* flags */
	put_number(&meta, root, 8);
	put_number(&meta, 0, 8);	  /* sequence */
	put_number(&meta, UINT64_MAX, 8); /* no freelist */
	put_number(&meta, pages_written(w), 8);
	put_number(&meta, 2 - id, 8); /* transaction */
	put_number(&meta, bolt_meta_checksum(meta.p), 8);
	memcpy(w->out->p + w->start + id * PAGE, meta.p, meta.n);
}

struct bolt_writer *bolt_write_begin(struct buf *out)
{
	struct bolt_writer *w = xcalloc(1, sizeof *w);

	w->out = out;
	w->start = out->n;
	w->root.leaf_flags = LEAF_IS_BUCKET;
	put_zeros(out, (size_t)2 * PAGE);
	return w;
}

void bolt_write_bucket(struct bolt_writer *w, struct bytes name)
{
	end_bucket(w);
	buf_put_bytes(&w->name, name);
}

void bolt_write_row(struct bolt_writer *w, struct bytes key, struct bytes value)
{
	add_row(w, &w->bucket, key, value);
}

void bolt_write_end(struct bolt_writer *w, size_t min_size)
{
	end_bucket(w);
	uint64_t root = finish_tree(w, &w->root);
	while (w->out->n - w->start < min_size)
		put_zeros(w->out, PAGE);
	write_meta(w, 0, root);
	write_meta(w, 1, root);
	clear_tree(&w->root);
	buf_free(&w->name);
	free(w);
}
