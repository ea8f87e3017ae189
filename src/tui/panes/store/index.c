#include "tui/panes/store/index.h"

#include <inttypes.h>

#include "tui/panes/store/store.h"

enum { REVISIONS_MAX = 32, ELLIPSIS = 2 };

/* Consecutive rows of one key, newest first. */
struct history {
	const struct row *v[REVISIONS_MAX];
	int n;
	bool older; /* there are more */
};

static bool was_removed(const struct scene *s, const struct row *row)
{
	const struct touched_row *mark = touch_find(&s->touch, row);

	return mark && mark->kind == TOUCH_REMOVED;
}

bool store_index_lists(const struct scene *s, const struct row *row)
{
	return row && (row->main > store_of(s)->compact_rev || was_removed(s, row) ||
		       store_has_row(store_of(s), row));
}

/* Collects from `row` backwards while the text fits; at least one. */
static void collect(struct history *h, const struct scene *s, const struct row *row, int columns)
{
	columns--; /* two braces, and no space after the last revision */
	for (h->n = 0; store_index_lists(s, row) && h->n < REVISIONS_MAX; row = row_prev(row)) {
		columns -= decimal_digits((uint64_t)row->main) + 1 + was_removed(s, row);
		if (row_is_tombstone(row))
			columns -= h->n ? 3 : 1;
		if (h->n && columns < (store_index_lists(s, row_prev(row)) ? ELLIPSIS : 0))
			break;
		h->v[h->n++] = row;
	}
	h->older = store_index_lists(s, row);
}

const struct row *store_newest_of_key(const struct scene *s, const struct row *row)
{
	const struct row *newest = store_index_find(&store_of(s)->index, row_key(row));

	for (size_t i = 0; !newest && i < s->touch.nrows; i++) /* the compaction removed the key */
		if (bytes_eq(row_key(s->touch.rows[i].row), row_key(row)))
			newest = s->touch.rows[i].row;
	return newest ? newest : row;
}

void draw_generations(const struct scene *s, struct canvas *c, struct rect r, const struct row *row)
{
	struct history h;

	collect(&h, s, store_newest_of_key(s, row), r.w);
	bool newer = h.n && h.v[h.n - 1]->main > row->main;
	if (newer)
		collect(&h, s, row, r.w - ELLIPSIS);

	int x = canvas_puts(c, r.x, r.y, STYLE_NORMAL, h.older ? "{" MARK_OMITTED : "{");
	for (int i = h.n; i-- > 0;) {
		const struct touched_row *mark = touch_find(&s->touch, h.v[i]);
		bool removed = mark && mark->kind == TOUCH_REMOVED,
		     tombstone = row_is_tombstone(h.v[i]);
		enum style st = removed ? STYLE_REMOVED : STYLE_NORMAL;

		/* A replay scans bbolt and does not use the index. */
		if (mark && !removed && mark->kind != TOUCH_REPLAYED &&
		    mark->kind == s->touch.rows[0].kind)
			st = STYLE_ACCENT_TEXT;
		x = canvas_printf(c, x, r.y, st, "%s%" PRId64 "%s", removed ? MARK_LOST : "",
				  h.v[i]->main, tombstone ? MARK_TOMBSTONE : "");
		if (i)
			x = canvas_puts(c, x, r.y, STYLE_NORMAL, tombstone ? "} {" : " ");
	}
	canvas_puts(c, x, r.y, STYLE_NORMAL, newer ? MARK_OMITTED "}" : "}");
}
