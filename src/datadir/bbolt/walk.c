/* Walks over the rows of a bucket: down its branch pages, along its leaf pages.
 *
 *     page    0 id  8 flags  10 elements  12 overflow (pages that go on with it)  16 elements
 *     branch  0 pos  4 key size  8 page
 *     leaf    0 flags  4 pos  8 key size  12 value size
 *
 * `pos` counts from the element itself.  A page is walked once: in a broken tree that leads to
 * itself, or to one page from many, a walk would not end in our time.
 */
#include "datadir/bbolt/private.h"

#include <stdlib.h>

void bolt_reach_free(struct bolt_reach *r)
{
	free(r->seen);
	*r = (struct bolt_reach){0};
}

void bolt_reach_reset(struct bolt_reach *r, const struct bolt *b)
{
	bolt_reach_free(r);
	r->seen = xcalloc(b->pages / 64 + 1, sizeof *r->seen);
	bolt_see(r, 0);
	bolt_see(r, 1);
}

uint64_t bolt_free_pages(const struct bolt *b, const struct bolt_reach *r)
{
	uint64_t used = r->reached;

	if (b->freelist >= 2 && b->freelist < b->pages)
		used += 1 + (uint64_t)bolt_u32(b->file.p + b->freelist * b->page_size + 12);
	return b->pages > used ? b->pages - used : 0;
}

/* Puts a page on top of the walk; what is wrong with it, or NULL. */
static const char *enter(struct bolt_walk *w, struct bytes page, uint64_t id)
{
	uint32_t flags = bolt_u16(page.p + 8), count = bolt_u16(page.p + 10);

	if (w->depth == BOLT_DEPTH)
		return "the tree is too deep";
	if (flags != FLAG_BRANCH && flags != FLAG_LEAF)
		return "it is neither a branch nor a leaf";
	if (flags == FLAG_BRANCH && !count)
		return "it is a branch without children";
	if (PAGE_HEAD + (uint64_t)count * ELEMENT > page.n)
		return "its element count exceeds the page size";
	w->levels[w->depth++] = (struct bolt_level){
	    .page = page, .id = id, .count = count, .is_branch = flags == FLAG_BRANCH};
	return NULL;
}

static const char *enter_numbered(struct bolt_walk *w, uint64_t id)
{
	const struct bolt *b = w->b;

	if (id >= b->pages)
		return "it is past the last page";
	if (!bolt_see(w->reach, id))
		return "it is referenced more than once";
	const char *p = b->file.p + id * b->page_size;
	uint64_t more = bolt_u32(p + 12);
	if (bolt_u64(p) != id)
		return "its header has the wrong page ID";
	if (more >= b->pages - id)
		return "its overflow extends past the last page";
	for (uint64_t i = 1; i <= more; i++)
		if (!bolt_see(w->reach, id + i))
			return "its overflow overlaps another page";
	return enter(w, (struct bytes){p, (size_t)(more + 1) * b->page_size}, id);
}

static void go_down(struct bolt_walk *w, uint64_t id)
{
	const char *wrong = enter_numbered(w, id);

	if (wrong)
		bolt_fault(w->reach, id, wrong);
}

static void begin(struct bolt_walk *w, const struct bolt *b, struct bolt_reach *reach)
{
	w->b = b;
	w->reach = reach;
	w->depth = 0;
}

void bolt_walk_root(struct bolt_walk *w, const struct bolt *b, struct bolt_reach *reach)
{
	begin(w, b, reach);
	go_down(w, b->root);
}

void bolt_walk_bucket(struct bolt_walk *w, const struct bolt *b, struct bolt_reach *reach,
		      const struct bolt_row *bucket)
{
	struct bytes v = bucket->value;
	const char *wrong = "it has a truncated bucket";

	begin(w, b, reach);
	if (v.n >= BUCKET_HEAD && bolt_u64(v.p)) {
		go_down(w, bolt_u64(v.p));
		return;
	}
	if (v.n >= BUCKET_HEAD + PAGE_HEAD)
		wrong = enter(w, bytes_from(v, BUCKET_HEAD), bucket->page);
	if (wrong)
		bolt_fault(reach, bucket->page, wrong);
}

void bolt_walk_stray(struct bolt_walk *w, const struct bolt *b, struct bolt_reach *reach,
		     uint64_t page)
{
	const char *p = b->file.p + page * b->page_size;
	uint64_t pages = 1 + (uint64_t)bolt_u32(p + 12);

	begin(w, b, reach);
	if (pages > b->pages - page)
		pages = b->pages - page;
	if (bolt_is_leaf(p, page))
		enter(w, (struct bytes){p, (size_t)pages * b->page_size}, page);
}

static const char *element(const struct bolt_level *l, uint32_t i)
{
	return l->page.p + PAGE_HEAD + (size_t)i * ELEMENT;
}

/* The first key below a branch's element; empty if it ends outside of the page. */
static inline struct bytes branch_key(const struct bolt_level *l, uint32_t i)
{
	const char *e = element(l, i);
	uint64_t pos = bolt_u32(e), size = bolt_u32(e + 4);

	if (pos + size > l->page.n - (size_t)(e - l->page.p))
		return BYTES("");
	return (struct bytes){e + pos, (size_t)size};
}

void bolt_seek(struct bolt_walk *w, struct bytes key)
{
	for (size_t depth = 1; w->depth == depth; depth++) {
		struct bolt_level *l = &w->levels[depth - 1];
		if (!l->is_branch || !l->count)
			return;
		for (uint32_t above = l->count; l->next + 1 < above;) {
			uint32_t mid = (l->next + above) / 2;
			if (bytes_cmp(branch_key(l, mid), key) <= 0)
				l->next = mid;
			else
				above = mid;
		}
		go_down(w, bolt_u64(element(l, l->next++) + 8));
	}
}

/* Each page of a large file is a cache miss; asking early lets several of them overlap.  gcc
 * drops the call of a function that only prefetches. */
__attribute__((always_inline)) static inline void prefetch_child(const struct bolt *b,
								 const struct bolt_level *l)
{
	enum { AHEAD = 3 };
	uint64_t id = l->next + AHEAD < l->count ? bolt_u64(element(l, l->next + AHEAD) + 8) : 0;

	if (id < b->pages) {
		__builtin_prefetch(b->file.p + id * b->page_size);
		__builtin_prefetch(b->file.p + id * b->page_size + 64);
	}
}

/* Key and value of an element that begins at `at`; false: they end outside of the page. */
static inline bool take(struct bolt_level *l, size_t at, struct bolt_row *row)
{
	const char *e = l->page.p + at;
	uint64_t pos = bolt_u32(e + 4), key = bolt_u32(e + 8), value = bolt_u32(e + 12);

	if (pos + key + value > l->page.n - at)
		return false;
	*row = (struct bolt_row){.key = {e + pos, (size_t)key},
				 .value = {e + pos + key, (size_t)value},
				 .is_bucket = bolt_u32(e) & LEAF_IS_BUCKET,
				 .page = l->id};
	return true;
}

/* A branch element repeats the first key below it; bbolt finds the element by that key when it
 * rewrites the child. */
static void check_first_key(struct bolt_walk *w, struct bytes expected)
{
	struct bolt_level *child = &w->levels[w->depth - 1];
	struct bolt_row first = {0};

	if (child->is_branch)
		first.key = branch_key(child, 0);
	else if (child->count)
		take(child, PAGE_HEAD, &first);
	if (!bytes_eq(first.key, expected) && !w->reach->misordered)
		w->reach->misordered = child->id;
}

bool bolt_next(struct bolt_walk *w, struct bolt_row *row)
{
	while (w->depth) {
		struct bolt_level *l = &w->levels[w->depth - 1];
		if (l->next == l->count) {
			w->depth--;
			continue;
		}
		size_t at = PAGE_HEAD + (size_t)l->next++ * ELEMENT;
		if (l->is_branch) {
			size_t depth = w->depth;
			prefetch_child(w->b, l);
			go_down(w, bolt_u64(l->page.p + at + 8));
			if (w->depth > depth)
				check_first_key(w, branch_key(l, l->next - 1));
		} else if (take(l, at, row)) {
			return true;
		} else {
			bolt_fault(w->reach, l->id, "a row extends past the end of the page");
		}
	}
	return false;
}
