/* Compaction of revisions (etcd: kvstore_compaction.go, key_index.go: compact).
 *
 * The rows that a compaction from revision c to rev looks at are those in (c, rev]: each of them
 * supersedes the row of its key before it, and is itself dropped if it is a tombstone.  The rows at
 * or below c were sorted out by the compactions before.  Then the rows that stay move together, from
 * whichever end moves fewer.
 */
#include "etcd/api/bug.h"
#include "etcd/mvcc/internal.h"

/* The rows at or below the new compacted revision. */
struct front {
	uint64_t start, n;	 /* earlier compactions have seen those below start */
	const struct row **rows; /* from start on */
	unsigned char *gone;	 /* a flag for each */
	uint64_t ngone, first_gone, last_gone;
	VEC(const struct row *) tombstones; /* that go */
};

static uint64_t rows_up_to(const struct mvcc *m, int64_t rev)
{
	return mvcc_row_at_or_after(m, (struct revision){rev + 1, 0});
}

static void front_init(struct front *f, const struct mvcc *m, int64_t rev)
{
	f->start = rows_up_to(m, m->compact_rev);
	f->n = f->first_gone = rows_up_to(m, rev);
	f->rows = xmalloc((f->n - f->start) * sizeof *f->rows);
	f->gone = xcalloc(f->n + 1, 1);
	for (uint64_t i = f->start, n; i < f->n; i += n) {
		void *const *run = rows_run(m, i, &n);
		for (uint64_t k = 0; k < n && i + k < f->n; k++)
			f->rows[i + k - f->start] = run[k];
	}
}

static const struct row *front_row(const struct front *f, const struct mvcc *m, uint64_t i)
{
	return i < f->start ? pvec_get(&m->rows, m->rows.first + i) : f->rows[i - f->start];
}

static void front_free(struct front *f)
{
	free(f->rows);
	free(f->gone);
	vec_free(&f->tombstones);
}

/* A guess first, as in mvcc_row_at_or_after; here it costs no look at a row. */
static uint64_t front_find(const struct front *f, const struct mvcc *m, const struct row *r)
{
	uint64_t guess = (uint64_t)(r->main - f->rows[0]->main);

	if (guess < f->n - f->start && f->rows[guess] == r)
		return f->start + guess;
	return mvcc_row_at_or_after(m, (struct revision){r->main, row_sub(r)});
}

static void drop(struct front *f, struct mvcc *m, uint64_t i)
{
	if (f->gone[i])
		return;
	f->gone[i] = 1;
	f->ngone++;
	if (i < f->first_gone)
		f->first_gone = i;
	if (i > f->last_gone)
		f->last_gone = i;
	m->size -= row_size(front_row(f, m, i));
}

/* A tombstone that is not kept takes its key out of the index, unless the key was put again. */
static void drop_tombstone(struct front *f, struct mvcc *m, uint64_t i)
{
	drop(f, m, i);
	vec_push(&f->tombstones, front_row(f, m, i));
}

/* Meanwhile memory fetches the rows far ahead, and the pasts of those nearer. */
enum { AHEAD = 16, FAR_AHEAD = 48 };

static void choose(struct front *f, struct mvcc *m, int64_t rev)
{
	/* tombstones that the last compaction kept since they stood exactly at its revision */
	for (uint64_t i = f->start; i > 0 && front_row(f, m, i - 1)->main == m->compact_rev; i--)
		if (row_is_tombstone(front_row(f, m, i - 1)))
			drop_tombstone(f, m, i - 1);
	for (uint64_t i = f->start; i < f->n; i++) {
		const struct row *r = front_row(f, m, i), *prev = mvcc_row_before(m, r);
		if (i + FAR_AHEAD < f->n)
			__builtin_prefetch(front_row(f, m, i + FAR_AHEAD));
		if (i + AHEAD < f->n && row_prev(front_row(f, m, i + AHEAD)))
			__builtin_prefetch(row_prev(front_row(f, m, i + AHEAD)));
		if (prev && prev->main == rev && m->keep_tombstone_at_compact &&
		    row_is_tombstone(prev))
			continue; /* deleted and written again by one transaction: both stay */
		if (prev && !(row_is_tombstone(r) && bug_on(m->bugs, BUG_COMPACT_AT_TOMBSTONE)))
			drop(f, m, front_find(f, m, prev));
		if (row_is_tombstone(r) && !(m->keep_tombstone_at_compact && r->main == rev))
			drop_tombstone(f, m, i);
	}
}

static void tell(const struct front *f, const struct mvcc *m, struct row_list *dropped)
{
	for (uint64_t i = 0; i < f->n; i++)
		if (f->gone[i])
			vec_push(&dropped->rows, front_row(f, m, i));
	dropped->count = (int64_t)f->ngone;
}

static void note_lost_deletes(const struct front *f, struct mvcc *m)
{
	size_t first = f->tombstones.n;

	while (first > 0 && f->tombstones.v[first - 1]->main == m->compact_rev)
		first--;
	size_t n = f->tombstones.n - first;
	struct bytes *keys = n ? heap_alloc(m->heap, n * sizeof *keys) : NULL;

	for (size_t i = 0; i < n; i++) {
		struct bytes key = row_key(f->tombstones.v[first + i]);
		keys[i] = (struct bytes){heap_dup_bytes(m->heap, key.p, key.n), key.n};
	}
	m->lost_deletes = keys;
	m->nlost_deletes = n;
}

/* The rows before the last dropped one move up into the gaps, a leaf at a time. */
static void move_up(const struct front *f, struct mvcc *m)
{
	struct pvec *rows = &m->rows;
	uint64_t at = rows->first + f->last_gone + 1;
	void **leaf = NULL;

	for (uint64_t i = f->last_gone; i-- > 0;) {
		if (f->gone[i])
			continue;
		size_t slot = (--at - rows->base) % PVEC_WIDTH;
		if (!leaf || slot == PVEC_WIDTH - 1) {
			uint64_t n;
			pvec_set(rows, m->heap, at, NULL); /* makes the leaf writable */
			leaf = (void **)(uintptr_t)rows_run(m, at - rows->first, &n) - slot;
		}
		leaf[slot] = (void *)(uintptr_t)front_row(f, m, i);
	}
	pvec_drop_front(rows, at);
}

/* The rows after the first dropped one move down into the gaps. */
static void move_down(const struct front *f, struct mvcc *m)
{
	struct pvec *rows = &m->rows;
	uint64_t at = rows->first + f->first_gone;

	for (uint64_t i = f->first_gone; i < pvec_len(rows); i++)
		if (i >= f->n || !f->gone[i])
			pvec_set(rows, m->heap, at++, pvec_get(rows, rows->first + i));
	pvec_truncate(rows, at);
}

static void move_together(const struct front *f, struct mvcc *m)
{
	enum { COST_OF_DOWN = 4 }; /* relative, for each row */

	if (COST_OF_DOWN * (pvec_len(&m->rows) - f->first_gone) < f->last_gone)
		move_down(f, m);
	else
		move_up(f, m);
}

enum error mvcc_compact(struct mvcc *m, int64_t rev, struct row_list *dropped)
{
	struct front f = {0};

	if (rev <= m->compact_rev)
		return ERR_COMPACTED;
	if (rev > m->current_rev)
		return ERR_FUTURE_REV;
	front_init(&f, m, rev);
	choose(&f, m, rev);
	m->compact_rev = rev;
	note_lost_deletes(&f, m);
	if (dropped)
		tell(&f, m, dropped);
	if (f.ngone)
		move_together(&f, m);
	store_index_remove(&m->index, m->heap, f.tombstones.v, f.tombstones.n);
	front_free(&f);
	return ERR_NONE;
}
