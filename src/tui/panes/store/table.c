/* The key index as a table, for the tree of keys (store.h). */
#include <string.h>

#include "commands/simulator/store_view.h"
#include "tui/model/observation.h"
#include "tui/panes/store/store.h"

void store_put_summary(const struct scene *s, struct buf *b, const struct mvcc *m, int w)
{
	if (observation_of(s->w))
		buf_printf(b, "observed revisions %lld to %lld", (long long)m->compact_rev,
			   (long long)m->current_rev);
	else
		store_put_numbers(b, m, w);
	hide_numbers(s, b->p);
	b->n = strlen(b->p);
}

bool store_is_new(const struct scene *s, const struct row *row)
{
	return row && row->main > s->mark.rev;
}

static void mark_new(struct canvas *c, int end, int y, bool fresh)
{
	if (fresh)
		canvas_puts_right(c, end, y, STYLE_CHANGED, "*new");
}

/* Least columns of a table, and the columns of *new. */
enum { WIDE = 54, MARK = 5 };

struct store_table store_table_of(struct rect r, int key_w)
{
	struct store_table t = {.wide = r.w >= WIDE, .x = r.x, .end = r.x + r.w};

	t.version_of_key = t.end - MARK - 8;
	t.create_of_key = t.version_of_key - 8;
	t.generations = r.x + 2 + min_int(max_int(key_w, 8), t.create_of_key - r.x - 16);
	return t;
}

/* In one line as far as it goes: the key and its generations. */
static void draw_narrow_key(struct canvas *c, int x, int y, int limit, enum style st,
			    const struct key_index_view *k)
{
	struct buf b = {0};
	int half = x + (limit - x) * 11 / 20;

	store_put_generations(&b, k, limit - half);
	int at = draw_bytes(c, x, y, limit - x - (int)b.n - 2, st, k->key, true) + 2;
	canvas_puts(c, at > half || !b.n ? at : half, y, st, buf_str(&b));
	buf_free(&b);
}

void store_draw_key(const struct scene *s, struct canvas *c, const struct store_table *t, int y,
		    const struct key_index_view *k)
{
	bool fresh = store_is_new(s, k->latest);
	enum style st = fresh ? STYLE_CHANGED : STYLE_NORMAL;
	struct buf b = {0};

	if (!t->wide) {
		draw_narrow_key(c, t->x, y, t->end - (fresh ? MARK : 0), st, k);
	} else {
		store_put_generations(&b, k, t->create_of_key - t->generations - 1);
		draw_bytes(c, t->x, y, t->generations - t->x - 2, st, k->key, true);
		canvas_puts(c, t->generations, y, st, buf_str(&b));
		if (k->latest && !row_is_tombstone(k->latest)) {
			canvas_printf(c, t->create_of_key, y, st, "%6lld",
				      (long long)row_create(k->latest));
			canvas_printf(c, t->version_of_key, y, st, "%7u", k->latest->version);
		}
	}
	mark_new(c, t->end, y, fresh);
	buf_free(&b);
}

void store_draw_key_heads(struct canvas *c, const struct store_table *t, int y)
{
	canvas_puts(c, t->x, y, STYLE_HINT, "key");
	canvas_puts(c, t->generations, y, STYLE_HINT, "generations");
	canvas_puts(c, t->create_of_key, y, STYLE_HINT, "create");
	canvas_puts(c, t->version_of_key, y, STYLE_HINT, "version");
}
