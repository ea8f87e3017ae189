#include "sim/invariants/keys.h"

#include "sim/invariants/model.h"

enum { PIECE = 64 };

struct key_cell {
	struct version *newest; /* NULL: only another copy of the model has the key */
	uint64_t since;		/* no copy has a change of it below this pos */
	uint32_t n;
	char key[];
};

struct key_slot {
	uint64_t head;
	struct key_cell *cell;
};

/* Keys in order.  All begin with the same `skip` bytes, and their heads are what follows. */
struct key_run {
	VEC(struct key_slot) slots;
	size_t skip;
	uint64_t since; /* the least of its keys: an earlier model passes over the whole piece */
};

struct key_table {
	VEC(struct key_run) pieces; /* at least one */
	struct key_run bounds;	    /* the first keys of all pieces but the first */
	struct version *last;	    /* the changes up to this one are in the cells */
	unsigned sharers;
};

void keys_init(struct key_list *l)
{
	*l = (struct key_list){.table = xcalloc(1, sizeof *l->table)};
	l->table->sharers = 1;
	vec_push(&l->table->pieces, (struct key_run){0});
}

void keys_copy(struct key_list *dst, const struct key_list *src)
{
	*dst = *src;
	dst->table->sharers++;
}

void keys_free(struct key_list *l)
{
	struct key_table *t = l->table;

	if (--t->sharers)
		return;
	for (size_t i = 0; i < t->pieces.n; i++)
		vec_free(&t->pieces.v[i].slots);
	vec_free(&t->pieces);
	vec_free(&t->bounds.slots);
	free(t);
}

/* ---- a run ---- */

static struct bytes key_at(const struct key_run *r, size_t i)
{
	return (struct bytes){r->slots.v[i].cell->key, r->slots.v[i].cell->n};
}

static uint64_t head_of(struct bytes key, size_t skip)
{
	uint64_t head = 0;

	for (size_t i = 0; i < 8 && skip + i < key.n; i++)
		head |= (uint64_t)(unsigned char)key.p[skip + i] << (56 - 8 * i);
	return head;
}

/* The first slot whose key is not below; *found: it is the key. */
static size_t search(const struct key_run *r, struct bytes key, bool *found)
{
	uint64_t head = head_of(key, r->skip);
	size_t lo = 0, hi = r->slots.n;

	*found = false;
	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		bool below = r->slots.v[mid].head < head;
		if (r->slots.v[mid].head == head) {
			int order = bytes_cmp(key_at(r, mid), key);
			if ((*found = order == 0))
				return mid;
			below = order < 0;
		}
		lo = below ? mid + 1 : lo;
		hi = below ? hi : mid;
	}
	/* Heads say nothing about a key that begins otherwise than all of these. */
	if (r->skip && !bytes_starts(key, (struct bytes){key_at(r, 0).p, r->skip}))
		return bytes_cmp(key, key_at(r, 0)) < 0 ? 0 : r->slots.n;
	return lo;
}

/* The first or the last key is another one. */
static void fit_heads(struct key_run *r)
{
	struct bytes first = key_at(r, 0), last = key_at(r, r->slots.n - 1);
	size_t skip = 0;

	while (skip < first.n && skip < last.n && first.p[skip] == last.p[skip])
		skip++;
	for (size_t i = 0; skip != r->skip && i < r->slots.n; i++)
		r->slots.v[i].head = head_of(key_at(r, i), skip);
	r->skip = skip;
}

static void insert(struct key_run *r, size_t at, struct key_cell *cell)
{
	vec_insert(&r->slots, at,
		   (struct key_slot){head_of((struct bytes){cell->key, cell->n}, r->skip), cell});
	if (at == 0 || at + 1 == r->slots.n)
		fit_heads(r);
}

/* ---- the table ---- */

/* Goes back from both newest changes to the one that they have in common. */
static void show_changes(struct key_table *t, struct version *last)
{
	VEC(struct version *) missing = {0};

	for (struct version *shown = t->last, *own = last; shown != own;) {
		if (shown && (!own || shown->pos >= own->pos)) {
			shown->cell->newest = shown->prev;
			shown = shown->before;
		} else {
			vec_push(&missing, own);
			own = own->before;
		}
	}
	for (size_t i = missing.n; i-- > 0;)
		missing.v[i]->cell->newest = missing.v[i];
	vec_free(&missing);
	t->last = last;
}

static struct key_place place_of(const struct key_list *l, struct bytes key, bool *found)
{
	struct key_table *t = l->table;
	size_t piece = search(&t->bounds, key, found);

	if (t->last != l->last)
		show_changes(t, l->last);
	piece += *found;
	return (struct key_place){piece, search(&t->pieces.v[piece], key, found)};
}

bool keys_has(const struct key_list *l, struct key_place p)
{
	return p.piece < l->table->pieces.n;
}

struct version *keys_get(const struct key_list *l, struct key_place p)
{
	return l->table->pieces.v[p.piece].slots.v[p.at].cell->newest;
}

struct version *keys_find(const struct key_list *l, struct bytes key)
{
	bool found;
	struct key_place p = place_of(l, key, &found);

	return found ? keys_get(l, p) : NULL;
}

/* The first key from the place on that this model has. */
static struct key_place first_own(const struct key_list *l, struct key_place p)
{
	for (; keys_has(l, p); p = (struct key_place){.piece = p.piece + 1}) {
		const struct key_run *r = &l->table->pieces.v[p.piece];
		for (; l->last && r->since <= l->last->pos && p.at < r->slots.n; p.at++)
			if (keys_get(l, p))
				return p;
	}
	return p;
}

struct key_place keys_from(const struct key_list *l, struct bytes key)
{
	bool found;

	return first_own(l, place_of(l, key, &found));
}

void keys_next(const struct key_list *l, struct key_place *p)
{
	*p = first_own(l, (struct key_place){p->piece, p->at + 1});
}

static void find_since(struct key_run *r)
{
	r->since = UINT64_MAX;
	for (size_t i = 0; i < r->slots.n; i++)
		if (r->slots.v[i].cell->since < r->since)
			r->since = r->slots.v[i].cell->since;
}

/* The upper half of a full piece becomes one of its own. */
static void split(struct key_table *t, size_t piece)
{
	struct key_run *low = &t->pieces.v[piece], high = {.skip = low->skip};

	vec_reserve(&high.slots, PIECE);
	high.slots.n = low->slots.n = PIECE / 2;
	memcpy(high.slots.v, low->slots.v + PIECE / 2, PIECE / 2 * sizeof *high.slots.v);
	fit_heads(low);
	fit_heads(&high);
	find_since(low);
	find_since(&high);
	insert(&t->bounds, piece, high.slots.v[0].cell);
	vec_insert(&t->pieces, piece + 1, high);
}

static struct key_cell *cell_new(struct heap *h, struct bytes key)
{
	struct key_cell *cell = heap_alloc(h, sizeof *cell + key.n);

	*cell = (struct key_cell){.since = UINT64_MAX, .n = (uint32_t)key.n};
	if (key.n)
		memcpy(cell->key, key.p, key.n);
	return cell;
}

/* Every STRIDE-th change of a key is a milestone, and the others skip to the milestone before them.
 * Milestones skip 1, 1, 3, 1, 1, 3, 7 ... milestones, and so reach any older one in a logarithmic number
 * of steps (Myers, "An applicative random-access stack", 1983).  Only they read old changes, which have
 * usually left the processor's cache. */
static void link_to_past(struct version *v, struct version *prev)
{
	enum { STRIDE = 16 };

	v->prev = prev;
	v->depth = prev ? prev->depth + 1 : 0;
	v->skip = prev && prev->depth % STRIDE ? prev->skip : prev;
	if (v->depth % STRIDE || !v->skip)
		return;
	const struct version *near = v->skip, *far = near->skip;

	if (far && far->skip && near->depth - far->depth == far->depth - far->skip->depth)
		v->skip = far->skip;
}

void keys_add(struct key_list *l, struct heap *h, struct version *v)
{
	bool found;
	struct key_place p = place_of(l, v->key, &found);
	struct key_run *piece = &l->table->pieces.v[p.piece];

	if (!found)
		insert(piece, p.at, cell_new(h, v->key));
	v->cell = piece->slots.v[p.at].cell;
	link_to_past(v, v->cell->newest);
	v->before = l->last;
	v->cell->newest = l->last = l->table->last = v;
	if (v->pos < v->cell->since)
		v->cell->since = v->pos;
	if (v->pos < piece->since)
		piece->since = v->pos;
	if (piece->slots.n == PIECE)
		split(l->table, p.piece);
}
