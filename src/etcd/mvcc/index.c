/* Spans of the shared index.  The rule: a span's tree without the rows behind a place is exactly the
 * index of a store at that place.  A change that cannot be hidden so, the removal of a key or a row
 * whose revision is not the newest, begins another span.
 */
#include "etcd/mvcc/index.h"

enum {
	SHORTEST_SPAN = 1024,  /* rows */
	SPAN_BYTES = 16 << 20, /* of values, after which a span may end with fewer rows */
	FEWEST_ROWS = 16
};

/* ---- reading ---- */

const struct row *store_index_own_row(const struct store_index *x, const struct row *r)
{
	if (x->at == x->span->rows.end)
		return r;
	struct revision next = row_revision(pvec_get(&x->span->rows, x->at));
	for (r = row_at(r, next.main); r && revision_cmp(row_revision(r), next) >= 0;)
		r = row_prev(r);
	return r;
}

void store_index_seek(const struct store_index *x, struct bytes key, struct btree_cursor *c)
{
	btree_seek(x->span ? &x->span->tree : &(struct btree){0}, key, c);
}

const struct row *store_index_next(const struct store_index *x, struct btree_cursor *c)
{
	for (const struct row *r; (r = btree_next(c));)
		if ((r = store_index_own_row(x, r)))
			return r;
	return NULL;
}

void store_index_seek_nth(const struct store_index *x, uint64_t i, struct btree_cursor *c)
{
	store_index_seek(x, BYTES(""), c);
	if (!x->span || x->nkeys == x->span->tree.n)
		btree_skip(c, i);
	else
		while (i > 0 && store_index_next(x, c))
			i--;
}

/* ---- spans ---- */

static struct index_span *span_new(struct heap *h)
{
	struct index_span *s = heap_alloc_as(h, sizeof *s, HEAP_TWO_WEAK);

	*s = (struct index_span){.heap = h, .epoch = h->epoch};
	return s;
}

static bool is_shared(const struct index_span *s, const struct heap *h)
{
	return s->is_known || s->epoch != h->epoch || s->heap != h;
}

/* Gives the store a new span that holds what it has. */
static void branch_off(struct store_index *x, struct heap *h)
{
	struct index_span *old = x->span, *s = span_new(h);

	s->tree = btree_fork(&old->tree);
	s->from = x->at;
	s->newest = old->newest;
	for (uint64_t i = old->rows.end; i-- > x->at;) {
		const struct row *r = pvec_get(&old->rows, i);
		if (row_prev(r))
			*btree_place(&s->tree, h, row_key(r)) = row_prev(r);
		else
			btree_remove(&s->tree, h, r);
		s->newest = (struct revision){r->main, (int64_t)row_sub(r) - 1};
	}
	x->span = s;
	x->at = 0;
}

/* The same, so that other stores can follow. */
static void begin_child(struct store_index *x, struct heap *h)
{
	struct index_span *parent = x->span;

	branch_off(x, h);
	if (parent->heap != h)
		return; /* the parent may outlive this heap */
	x->span->is_known = true;
	x->span->sibling = parent->child;
	parent->child = x->span;
}

void store_index_join(struct store_index *x, struct heap *h, struct row_memo *memo)
{
	if (!memo->first)
		memo->first = span_new(h);
	x->span = memo->first;
	x->span->is_known = true;
}

/* ---- writing ---- */

static bool would_write(struct row_spec *spec, const struct row *r)
{
	spec->prev = row_prev(r);
	return row_is(r, spec);
}

/* Moves behind the row if another store has written it at this place; NULL: none has. */
static const struct row *follow(struct store_index *x, struct row_spec *spec)
{
	const struct index_span *s = x->span;

	if (x->at < s->rows.end && would_write(spec, pvec_get(&s->rows, x->at)))
		return pvec_get(&s->rows, x->at++);
	for (struct index_span *c = s->child; c; c = c->sibling)
		if (c->from == x->at && c->written && would_write(spec, c->written)) {
			x->span = c;
			x->at = 0;
			return c->written;
		}
	return NULL;
}

static void note_revision(struct index_span *s, struct revision rev)
{
	if (rev.main > s->newest.main || revision_cmp(rev, s->newest) > 0)
		s->newest = rev;
}

static inline const struct row *write_into(struct index_span *s, struct heap *h,
					   struct row_spec *spec)
{
	const struct row **place =
	    (spec->tombstone ? btree_place_of_old : btree_place)(&s->tree, h, spec->key);

	if (spec->tombstone && (!place || row_is_tombstone(*place)))
		return NULL;
	spec->prev = *place;
	note_revision(s, spec->rev);
	return *place = row_new(h, spec);
}

/* A span keeps its rows in memory even after a compaction, so large values make it end sooner.
 * The newest value stands for the others. */
static bool is_long(const struct store_index *x)
{
	if (!x->span || x->at <= FEWEST_ROWS + x->span->tree.n / 2)
		return false;
	uint64_t rows = x->at - x->span->tree.n / 2;
	const struct row *newest = pvec_get(&x->span->rows, x->at - 1);
	return rows > SHORTEST_SPAN || rows * row_value(newest).n > SPAN_BYTES;
}

/* A past state must pass over the keys that came after it, so a span with a past ends when it has
 * half as many rows as keys.  The next one copies the tree at most once: some 50 bytes a row. */
static bool may_append(const struct store_index *x, const struct heap *h, struct revision rev)
{
	const struct index_span *s = x->span;
	bool full = s->epoch != h->epoch && is_long(x);

	return x->at == s->rows.end && s->heap == h && !full && revision_cmp(rev, s->newest) > 0;
}

static __attribute__((noinline)) const struct row *
write_shared(struct store_index *x, struct heap *h, struct row_spec *spec)
{
	const struct row *r = follow(x, spec);

	if (r)
		return r;
	if (may_append(x, h, spec->rev)) {
		if ((r = write_into(x->span, h, spec)))
			pvec_push(&x->span->rows, h, (void *)(uintptr_t)r);
		x->at = x->span->rows.end;
		return r;
	}
	if (spec->tombstone) {
		r = store_index_find(x, spec->key);
		if (!r || row_is_tombstone(r))
			return NULL;
	}
	begin_child(x, h);
	x->span->written = write_into(x->span, h, spec);
	return x->span->written;
}

const struct row *store_index_write(struct store_index *x, struct heap *h, struct row_spec *spec)
{
	if (!x->span)
		x->span = span_new(h);
	const struct row *r =
	    is_shared(x->span, h) ? write_shared(x, h, spec) : write_into(x->span, h, spec);
	x->nkeys += r && !spec->prev;
	return r;
}

static bool follow_removal(struct store_index *x, const struct row *const *rows, size_t n)
{
	for (struct index_span *c = x->span->child; c; c = c->sibling)
		if (c->from == x->at && c->removed && c->nremoved == n &&
		    (n == 0 || memcmp(c->removed, rows, n * sizeof *rows) == 0)) {
			*x = (struct store_index){.span = c, .nkeys = c->nkeys};
			return true;
		}
	return false;
}

void store_index_remove(struct store_index *x, struct heap *h, const struct row *const *rows,
			size_t n)
{
	if ((n == 0 && !is_long(x)) || follow_removal(x, rows, n))
		return;
	if (is_shared(x->span, h)) {
		begin_child(x, h);
		x->span->removed = heap_dup(h, rows, n * sizeof *rows);
		x->span->nremoved = n;
	}
	for (size_t i = 0; i < n; i++)
		btree_remove(&x->span->tree, h, rows[i]);
	btree_tidy(&x->span->tree, h);
	x->nkeys = x->span->nkeys = x->span->tree.n;
}

const struct row **store_index_place(struct store_index *x, struct heap *h, struct bytes key,
				     struct revision rev)
{
	if (!x->span)
		x->span = span_new(h);
	else if (is_shared(x->span, h))
		branch_off(x, h);
	note_revision(x->span, rev);
	const struct row **place = btree_place(&x->span->tree, h, key);
	x->nkeys += !*place;
	return place;
}
