/* Questions to an index that is ready. */
#include "datadir/member/index.h"

#include "base/sum/crc32c.h"

enum error index_check_revision(const struct index *x, int64_t rev)
{
	return rev > x->revision ? ERR_FUTURE_REV : rev < x->compacted ? ERR_COMPACTED : ERR_NONE;
}

static size_t first_key_from(const struct index *x, struct bytes key)
{
	size_t lo = 0, hi = x->keys.ends.n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (bytes_cmp(names_at(&x->keys, x->order[mid]), key) < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo;
}

struct span index_range(const struct index *x, struct key_range range)
{
	size_t n = x->keys.ends.n, first = first_key_from(x, range.key);

	if (first == n || !key_range_has(range, names_at(&x->keys, x->order[first])))
		return (struct span){first, first};
	if (!range.end.n)
		return (struct span){first, first + 1};
	return (struct span){first,
			     key_range_is_from_key(range) ? n : first_key_from(x, range.end)};
}

size_t index_rows_from(const struct index *x, int64_t rev)
{
	size_t lo = 0, hi = x->rows.n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (x->rows.v[mid].main < rev)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo;
}

size_t index_versions(const struct index *x, uint32_t key)
{
	return x->first[key + 1] - x->first[key];
}

const struct index_row *index_version(const struct index *x, uint32_t key, size_t i)
{
	return &x->rows.v[x->by_key[x->first[key] + i]];
}

static const struct index_row *newest_below(const struct index *x, uint32_t key,
					    struct revision rev)
{
	size_t lo = 0, hi = index_versions(x, key);

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		const struct index_row *r = index_version(x, key, mid);
		if (revision_cmp((struct revision){r->main, r->sub}, rev) < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo ? index_version(x, key, lo - 1) : NULL;
}

const struct index_row *index_newest(const struct index *x, uint32_t key, int64_t rev)
{
	return newest_below(x, key, (struct revision){rev, INT64_MAX});
}

const struct index_row *index_get(const struct index *x, uint32_t key, int64_t rev)
{
	const struct index_row *r = index_newest(x, key, rev);

	return r && !r->deleted ? r : NULL;
}

const struct index_row *index_before(const struct index *x, const struct index_row *r)
{
	return r->replaces ? newest_below(x, r->key, (struct revision){r->main, r->sub}) : NULL;
}

int64_t index_count_at(const struct index *x, int64_t rev)
{
	int64_t n = x->live_keys;

	for (size_t i = index_rows_from(x, rev + 1); i < x->rows.n; i++)
		n -= !x->rows.v[i].deleted - x->rows.v[i].replaces;
	return n;
}

/* ---- values ---- */

/* A member moves rows to other pages, but never changes what stands under a revision. */
static bool copy_by_revision(struct index *x, struct revision rev)
{
	struct bolt_reach reach = {0};
	struct revision found;
	struct bolt_walk w;
	struct bolt_row row;
	int order = -1;

	backend_walk_keys(x->backend, &w, &reach, &rev);
	while (order < 0 && bolt_next(&w, &row))
		if (revision_read(row.key, &found))
			order = revision_cmp(found, rev);
	bolt_reach_free(&reach);
	if (order != 0)
		return false;
	buf_clear(&x->fetched);
	buf_add(&x->fetched, row.key.p, row.key.n + row.value.n);
	mapping_touch(&x->backend->file, row.value);
	return true;
}

static bool copy_row(struct index *x, const struct index_row *r)
{
	enum { TRIES = 1000 };
	struct backend *b = x->backend;
	size_t size = index_row_size(x, r);
	bool found = !b->moves && mapping_copy(&b->file, r->offset, size, &x->fetched);

	if (!backend_moved(b) && !b->moves)
		return found;
	for (int i = 0; i < TRIES; i++) {
		found = copy_by_revision(x, (struct revision){r->main, r->sub});
		if (!backend_moved(b))
			return found && x->fetched.n == size;
	}
	return false;
}

bool index_fetch(struct index *x, const struct index_row *r, struct key_value *kv)
{
	const struct buf *row = &x->fetched;
	size_t n = (size_t)REVISION_BYTES + r->deleted;

	if (copy_row(x, r) &&
	    !key_value_read(kv, (struct bytes){row->p, n}, bytes_from(buf_bytes(row), n)) &&
	    kv->rev.main == r->main && bytes_eq(kv->key, index_key(x, r)))
		return true;
	notes_add(x->backend->notes, "the file was compacted or replaced after it was opened, and "
				     "some values are gone: `reload` reads the file again");
	*kv = (struct key_value){.rev = {r->main, r->sub},
				 .deleted = r->deleted,
				 .key = index_key(x, r),
				 .value = BYTES("")};
	return false;
}

static uint32_t hash_rows(struct index *x, struct span rows, int64_t rev, uint32_t crc)
{
	bool leave_out = x->bumped || index_count_at(x, rev) > 0;
	struct key_value kv;

	for (size_t i = rows.first; i < rows.end; i++) {
		const struct index_row *r = &x->rows.v[i];
		bool counts =
		    r->main > x->compacted || !leave_out || index_get(x, r->key, rev) == r;
		if (r->main == x->compacted && r->deleted)
			continue; /* as in mvcc_hash */
		if (counts && index_fetch(x, r, &kv))
			crc = crc32c(crc, x->fetched.p, x->fetched.n);
	}
	return crc;
}

/* To etcd the row of a revision bump is a put of the empty key, which no compaction removes. */
uint32_t index_hash(struct index *x, int64_t rev)
{
	struct span rows = {0, index_rows_from(x, rev + 1)};
	uint32_t crc = crc32c(0, "key", 3);
	char bump[REVISION_BYTES];

	if (x->bumped && x->bumped <= rev) {
		rows.first = index_rows_from(x, x->bumped);
		revision_write(bump, (struct revision){.main = x->bumped});
		crc =
		    crc32c(hash_rows(x, (struct span){0, rows.first}, rev, crc), bump, sizeof bump);
	}
	return hash_rows(x, rows, rev, crc);
}
