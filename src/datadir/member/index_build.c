/* Builds the index: reads the rows, salvages what lies behind damage, sorts the keys, and lists the
 * rows of each key.
 *
 * Rows come in batches.  A batch is copied out of the file and counts only if no member has written
 * meanwhile (backend.h); else the walk begins again behind the last row that counted.  Going through
 * a batch in several loops also lets the cache misses of its rows overlap.
 */
#include "datadir/member/index.h"

#include <inttypes.h>

#include "base/huge.h"
#include "base/text.h"
#include "kube/object/object.h"

enum { BATCH = 64, BATCHES_A_STEP = 64, PAGES_A_STEP = 1024 };
enum phase { READING, SALVAGING, SORTING, GROUPING };

struct copied_row {
	struct bolt_row place;
	const char *wrong; /* NULL: the rest is valid */
	bool after_fault;
	struct index_row row;
	size_t key_at, key_size; /* in index_build.keys */
	uint64_t hash;
	uint32_t version;   /* 0 for a deletion */
	int64_t renewed_us; /* of a Lease object; 0: it is none */
};

/* Rows between two revisions may be missing. */
struct gap {
	struct revision after, before;
};

struct index_build {
	enum phase phase;
	struct bolt_walk walk;
	struct bolt_reach reach;
	uint64_t moves;	      /* of the backend, when the walk began */
	struct revision last; /* of the last row that counted */
	uint64_t bytes;	      /* of all rows so far */
	struct copied_row batch[BATCH];
	struct buf keys, kind;
	VEC(struct gap) gaps;
	uint64_t stray;		       /* the next page to salvage */
	size_t tree_rows;	       /* rows that the tree has led to */
	VEC(uint32_t) versions;	       /* of each key's last row */
	VEC(struct index_row) orphans; /* rows whose previous version is missing */
	struct names_sort *sort;
};

static const struct revision no_end = {INT64_MAX, 0};

static struct revision revision_of(const struct index_row *r)
{
	return (struct revision){r->main, r->sub};
}

/* ---- one row ---- */

static void read_object(struct index *x, struct copied_row *c, struct bytes value)
{
	struct buf *kind = &x->build->kind;

	buf_clear(kind);
	if (!object_put_kind(kind, value) || x->kinds.ends.n > UINT16_MAX)
		return;
	c->row.kind = (uint16_t)names_add(&x->kinds, buf_bytes(kind), bytes_hash(buf_bytes(kind)));
	if (bytes_is(buf_bytes(kind), "Lease") && !object_renew_time(value, &c->renewed_us))
		c->renewed_us = 0;
}

static void copy_row(struct index *x, struct copied_row *c)
{
	struct buf *keys = &x->build->keys;
	struct key_value kv;

	c->wrong = c->place.is_bucket ? "it is marked as a bucket"
				      : key_value_read(&kv, c->place.key, c->place.value);
	if (!c->wrong && (uint64_t)x->keys.text.n + keys->n + kv.key.n > NAMES_MAX_BYTES)
		c->wrong = "the index is limited to 4 GiB of keys";
	if (c->wrong)
		return;
	c->row = (struct index_row){
	    .offset = (uint64_t)(c->place.key.p - x->backend->file.bytes.p),
	    .main = kv.rev.main,
	    .sub = (uint32_t)kv.rev.sub,
	    .value_size = (uint32_t)kv.value.n,
	    .overhead = (uint8_t)(c->place.key.n + c->place.value.n - kv.key.n - kv.value.n),
	    .deleted = kv.deleted,
	    .leased = kv.lease != 0};
	c->key_at = keys->n;
	c->key_size = kv.key.n;
	c->hash = bytes_hash(kv.key);
	c->version = kv.deleted ? 0 : (uint32_t)kv.version;
	c->renewed_us = 0;
	names_prefetch(&x->keys, c->hash);
	buf_add_short(keys, kv.key.p, kv.key.n);
	read_object(x, c, kv.value);
}

static void add_row(struct index *x, struct copied_row *c)
{
	struct bytes key = {x->build->keys.p + c->key_at, c->key_size};

	if (!key.n) {
		x->bumped = c->row.main;
		return;
	}
	c->row.key = names_add(&x->keys, key, c->hash);
	vec_push(&x->rows, c->row);
}

/* ---- reading along the tree ---- */

/* A key's name has no checksum.  But after the compaction, each version follows the one before. */
static void follow_version(struct index *x, const struct copied_row *c)
{
	struct index_build *b = x->build;

	if (c->row.key == b->versions.n)
		vec_push(&b->versions, 0);
	uint32_t *last = &b->versions.v[c->row.key];
	bool follows = c->row.deleted ? *last > 0 : c->version == *last + 1;
	if (!follows && c->row.main > x->compacted)
		vec_push(&b->orphans, c->row);
	*last = c->version;
}

static bool gap_is_open(const struct index_build *b)
{
	return b->gaps.n && b->gaps.v[b->gaps.n - 1].before.main == no_end.main;
}

static void open_gap(struct index_build *b)
{
	if (!gap_is_open(b))
		vec_push(&b->gaps, (struct gap){b->last, no_end});
}

/* Nothing in a deletion confirms its revision.  If that is damaged and far too high, it must not
 * put all rows behind it out of order. */
static void doubt_last_deletion(struct index *x, struct revision next)
{
	size_t n = x->rows.n;
	struct revision before = n > 1 ? revision_of(&x->rows.v[n - 2]) : (struct revision){0};

	if (!n || !x->rows.v[n - 1].deleted || revision_cmp(next, before) <= 0)
		return;
	notes_damage(x->backend->notes,
		     "byte %" PRIu64 ": a deletion is skipped: its revision is out of order",
		     x->rows.v[--x->rows.n].offset);
	x->build->last = before;
}

static void take_row(struct index *x, struct copied_row *c)
{
	struct index_build *b = x->build;
	struct revision rev = revision_of(&c->row);

	if (c->after_fault)
		open_gap(b);
	if (!c->wrong && revision_cmp(rev, b->last) <= 0) {
		if (b->moves) /* the walk has begun again, at the start of a leaf */
			return;
		doubt_last_deletion(x, rev);
		if (revision_cmp(rev, b->last) <= 0)
			c->wrong = "its revision is out of order";
	}
	if (c->wrong) {
		backend_tell_row(x->backend, &c->place, "key", c->wrong);
		open_gap(b);
		return;
	}
	if (gap_is_open(b))
		b->gaps.v[b->gaps.n - 1].before = rev;
	b->last = rev;
	b->bytes += c->place.value.n;
	add_row(x, c);
	if (c->key_size)
		follow_version(x, c);
	if (c->renewed_us)
		dates_add(&x->dates, (struct renewal){rev.main, c->renewed_us});
}

/* Returns the number of rows; *ends_in_fault: the walk has met damage behind the last of them. */
static size_t copy_batch(struct index *x, bool *ends_in_fault)
{
	struct index_build *b = x->build;
	uint64_t faults = 0;
	size_t n = 0;

	for (; n < BATCH && bolt_next(&b->walk, &b->batch[n].place); n++) {
		b->batch[n].after_fault = b->reach.nfaults > faults;
		faults = b->reach.nfaults;
		__builtin_prefetch(b->batch[n].place.key.p);
		__builtin_prefetch(b->batch[n].place.key.p + 64);
		__builtin_prefetch(b->batch[n].place.key.p + 128);
	}
	*ends_in_fault = b->reach.nfaults > faults;
	buf_clear(&b->keys);
	for (size_t i = 0; i < n; i++)
		copy_row(x, &b->batch[i]);
	for (size_t i = 0; i < n; i++)
		mapping_touch(&x->backend->file, b->batch[i].place.key);
	return n;
}

/* False: that was the last batch. */
static bool read_batch(struct index *x)
{
	struct index_build *b = x->build;
	bool ends_in_fault;

	if (b->moves != x->backend->moves) {
		b->moves = x->backend->moves;
		backend_walk_keys(x->backend, &b->walk, &b->reach, &b->last);
	}
	size_t n = copy_batch(x, &ends_in_fault);
	if (backend_moved(x->backend))
		return true;
	backend_tell_faults(x->backend, &b->reach);
	for (size_t i = 0; i < n; i++) {
		if (b->moves && !b->batch[i].wrong && b->batch[i].row.main > x->revision)
			return false;
		take_row(x, &b->batch[i]);
	}
	if (ends_in_fault)
		open_gap(b);
	return n == BATCH;
}

/* ---- salvaging ----
 *
 * A broken branch hides all leaves below it, but they are still in the file, and each row says its
 * revision.  Free pages hold rows too, old copies and compacted ones: so only rows that fall into a
 * gap are taken.
 */

static bool is_in_gap(const struct index_build *b, struct revision rev)
{
	size_t lo = 0, hi = b->gaps.n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (revision_cmp(b->gaps.v[mid].before, rev) <= 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo < b->gaps.n && revision_cmp(b->gaps.v[lo].after, rev) < 0;
}

static void salvage_row(struct index *x, const struct bolt_row *row)
{
	struct copied_row c = {.place = *row};

	buf_clear(&x->build->keys);
	copy_row(x, &c);
	if (!c.wrong && is_in_gap(x->build, revision_of(&c.row)))
		add_row(x, &c);
}

static void salvage_page(struct index *x, uint64_t page)
{
	const struct bolt *bolt = &x->backend->bolt;
	struct index_build *b = x->build;
	struct bolt_walk inside;
	struct bolt_row row;

	mapping_touch(&x->backend->file, (struct bytes){bolt->file.p + page * bolt->page_size, 0});
	for (bolt_walk_stray(&b->walk, bolt, &b->reach, page); bolt_next(&b->walk, &row);) {
		if (!row.is_bucket)
			salvage_row(x, &row);
		else if (bytes_is(row.key, "key") && row.value.n > 8 && !read_be64(row.value.p))
			/* A small store lies inside the page of the root. */
			for (bolt_walk_bucket(&inside, bolt, &b->reach, &row);
			     bolt_next(&inside, &row);)
				salvage_row(x, &row);
	}
}

static int by_revision(const void *a, const void *b)
{
	const struct index_row *x = a, *y = b;
	int order = revision_cmp(revision_of(x), revision_of(y));

	return order ? order : (x->offset > y->offset) - (x->offset < y->offset);
}

static void merge_salvaged(struct index *x)
{
	struct index_row *v = x->rows.v;
	size_t n = 1;

	qsort(v, x->rows.n, sizeof *v, by_revision);
	for (size_t i = 1; i < x->rows.n; i++)
		if (revision_cmp(revision_of(&v[i]), revision_of(&v[n - 1])) != 0)
			v[n++] = v[i];
	x->rows.n = n;
	notes_add(x->backend->notes,
		  "rows recovered from unreachable pages: %zu; some may be old rows that a "
		  "compaction had removed",
		  n - x->build->tree_rows);
}

/* Since the last compaction every revision has a row. */
static void tell_missing(struct index *x)
{
	int64_t next = index_oldest(x) + 1, missing = 0, first = 0;

	for (size_t i = index_rows_from(x, next); i < x->rows.n; i++) {
		int64_t rev = x->rows.v[i].main;
		if (rev > next && !missing)
			first = next;
		if (rev > next) {
			missing += rev - next;
			x->last_missing = rev - 1;
		}
		next = rev + 1;
	}
	x->lost_rows = x->build->gaps.n || (missing && !x->backend->moves);
	if (missing && x->backend->moves)
		notes_add(x->backend->notes, "the member compacted its history while the file was "
					     "being read: `reload` reads the file again");
	else if (missing)
		notes_damage(x->backend->notes,
			     "missing revisions: %" PRId64 ", the first is %" PRId64, missing,
			     first);
}

static void tell_orphans(struct index *x)
{
	scoped(buf) name = {0};

	for (size_t i = 0; i < x->build->orphans.n; i++) {
		const struct index_row *row = &x->build->orphans.v[i];
		buf_clear(&name);
		text_word(&name, index_key(x, row));
		notes_damage(x->backend->notes,
			     "key %s: its change at revision %" PRId64
			     " does not follow its previous version, so a row is lost or a key's "
			     "name is corrupt",
			     name.p, row->main);
		x->last_missing = row->main;
		x->lost_rows = true;
	}
}

static void end_rows(struct index *x)
{
	struct index_build *b = x->build;

	if (x->rows.n && !b->tree_rows && !x->backend->image.consistent_index)
		notes_add(x->backend->notes,
			  "leases, users, members and the compacted revision are lost");
	if (x->rows.n > b->tree_rows)
		merge_salvaged(x);
	if (x->rows.n && x->rows.v[x->rows.n - 1].main > x->revision)
		x->revision = x->rows.v[x->rows.n - 1].main;
	tell_missing(x);
	if (!x->lost_rows && !x->backend->moves)
		tell_orphans(x);
	if (b->gaps.n)
		notes_add(x->backend->notes, "rows may be lost: a key may be missing, or show an "
					     "older value; the lost pages are counted as free");
	mapping_release(&x->backend->file);
	names_seal(&x->keys);
	b->sort = names_sort_begin(&x->keys);
}

/* ---- the rows of each key ---- */

/* A counting sort.  While it runs, first[key + 1] is where the key's next row goes. */
static void group_by_key(struct index *x)
{
	size_t nkeys = x->keys.ends.n;
	bool *exists = xcalloc(nkeys + 1, sizeof *exists);

	x->first = xcalloc(nkeys + 2, sizeof *x->first);
	x->by_key = xcalloc(x->rows.n + 1, sizeof *x->by_key);
	for (size_t i = 0; i < x->rows.n; i++)
		x->first[x->rows.v[i].key + 2]++;
	for (size_t key = 2; key <= nkeys; key++)
		x->first[key] += x->first[key - 1];
	for (uint32_t i = 0; i < x->rows.n; i++) {
		struct index_row *r = &x->rows.v[i];
		x->by_key[x->first[r->key + 1]++] = i;
		r->replaces = exists[r->key];
		exists[r->key] = !r->deleted;
		x->live_keys += !r->deleted - r->replaces;
	}
	free(exists);
}

/* ---- steps ---- */

static void free_build(struct index *x)
{
	struct index_build *b = x->build;

	if (b->sort)
		free(names_sort_end(b->sort));
	bolt_reach_free(&b->reach);
	buf_free(&b->keys);
	buf_free(&b->kind);
	vec_free(&b->gaps);
	vec_free(&b->versions);
	vec_free(&b->orphans);
	free(b);
	x->build = NULL;
}

static void step_reading(struct index *x)
{
	struct index_build *b = x->build;

	backend_moved(x->backend);
	for (int i = 0; i < BATCHES_A_STEP && b->phase == READING; i++)
		if (!read_batch(x))
			b->phase = SALVAGING;
	b->tree_rows = x->rows.n;
	prefer_huge_pages(x->rows.v, x->rows.cap * sizeof *x->rows.v);
}

static void step_salvaging(struct index *x)
{
	struct index_build *b = x->build;

	backend_moved(x->backend);
	uint64_t pages = b->gaps.n && !x->backend->moves ? x->backend->bolt.pages : 0;
	for (int i = 0; i < PAGES_A_STEP && b->stray < pages; i++)
		salvage_page(x, b->stray++);
	if (b->stray < pages)
		return;
	end_rows(x);
	b->phase = SORTING;
}

static void step_sorting(struct index *x)
{
	struct index_build *b = x->build;

	if (names_sort_step(b->sort))
		return;
	x->order = names_sort_end(b->sort);
	b->sort = NULL;
	b->phase = GROUPING;
}

static void step_grouping(struct index *x)
{
	group_by_key(x);
	dates_settle(&x->dates);
	free_build(x);
}

bool index_step(struct index *x)
{
	static void (*const steps[])(struct index *) = {[READING] = step_reading,
							[SALVAGING] = step_salvaging,
							[SORTING] = step_sorting,
							[GROUPING] = step_grouping};

	if (x->build)
		steps[x->build->phase](x);
	return x->build != NULL;
}

void index_finish(struct index *x)
{
	while (index_step(x))
		;
}

int index_progress(const struct index *x)
{
	if (!x->build || x->build->phase != READING)
		return 100;
	return (int)(100 * x->build->bytes / (x->backend->file.bytes.n + 1));
}

void index_begin(struct index *x, struct backend *b)
{
	*x = (struct index){.backend = b,
			    .revision = b->image.store.current_rev,
			    .compacted = b->image.store.compact_rev,
			    .build = xcalloc(1, sizeof *x->build)};
	if (b->scheduled_compaction > 0 && b->scheduled_compaction > x->compacted) {
		x->compacted = b->scheduled_compaction;
		notes_add(b->notes,
			  "the compaction to revision %" PRId64
			  " has not finished: it is treated as complete, as etcd does at start-up",
			  x->compacted);
	}
	if (x->revision < index_oldest(x))
		x->revision = index_oldest(x);
	names_add(&x->kinds, BYTES(""), bytes_hash(BYTES("")));
	x->build->moves = b->moves;
	backend_walk_keys(b, &x->build->walk, &x->build->reach, NULL);
}

void index_free(struct index *x)
{
	if (x->build)
		free_build(x);
	vec_free(&x->rows);
	names_free(&x->keys);
	names_free(&x->kinds);
	free(x->order);
	free(x->by_key);
	free(x->first);
	vec_free(&x->dates.renewals);
	buf_free(&x->fetched);
}
