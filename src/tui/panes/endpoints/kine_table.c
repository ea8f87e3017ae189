/* The newest rows of kine's table, or those from the selected key on. */
#include "tui/panes/endpoints/endpoints.h"

#include <inttypes.h>

#include "commands/simulator/endpoints/describe.h"
#include "tui/layout/columns.h"
#include "tui/layout/marks.h"

static void put_id(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->id);
	cell->style = cell->style == STYLE_ACCENT_TEXT ? STYLE_ACCENT : cell->style;
}

static void put_name(struct table_cell *cell, const void *row)
{
	buf_put_bytes(cell->text, ((const struct kine_row *)row)->name);
}

static void put_created(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->created);
}

static void put_deleted(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->deleted);
}

static void put_create_revision(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->create_revision);
}

static void put_prev_revision(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->prev_revision);
}

static void put_lease(struct table_cell *cell, const void *row)
{
	buf_put_i64(cell->text, ((const struct kine_row *)row)->lease);
}

static void put_value(struct table_cell *cell, const void *row)
{
	describe_value(cell->text, ((const struct kine_row *)row)->value);
}

static void put_old_value(struct table_cell *cell, const void *row)
{
	describe_value(cell->text, ((const struct kine_row *)row)->old_value);
}

static const struct column columns[] = {
    {.heading = "id", .put = put_id},
    {.heading = "name", .least = 16, .share = 1, .is_key = true, .put = put_name},
    {.heading = "created", .priority = 5, .put = put_created},
    {.heading = "deleted", .priority = 6, .put = put_deleted},
    {.heading = "create_revision",
     .short_heading = "create",
     .priority = 3,
     .put = put_create_revision},
    {.heading = "prev_revision", .short_heading = "prev", .priority = 7, .put = put_prev_revision},
    {.heading = "lease", .priority = 2, .put = put_lease},
    {.heading = "value", .least = 5, .priority = 4, .share = 1, .put = put_value},
    {.heading = "old_value",
     .short_heading = "old",
     .least = 3,
     .priority = 1,
     .put = put_old_value},
};

/* Returns `first`, or the index of the selected key's newest row if that is lower. */
static uint64_t scroll_to_selection(const struct scene *s, uint64_t first)
{
	while (first && s->selection.kind == SELECT_KEY &&
	       kine_row_at(s->w, first).id > s->touch.rows->row->main)
		first--;
	return first;
}

void draw_kine_table(const struct scene *s, struct canvas *c, struct pane pane, struct rect r)
{
	struct rect before = canvas_clip(c, r);
	int y = r.y + (r.h > 1);
	uint64_t count = kine_row_count(s->w), room = (uint64_t)(r.y + r.h - y);
	uint64_t shown = count < room ? count : room, first = scroll_to_selection(s, count - shown);
	scoped(buf) hidden = {0};
	struct table t;

	table_init(&t, columns, sizeof columns / sizeof *columns);
	for (uint64_t i = first; i < first + shown; i++) {
		struct kine_row row = kine_row_at(s->w, i);
		bool inserted = row.id > s->mark.rev && scene_is_new(s, s->w->events);

		canvas_puts(c, r.x, y + (int)(i - first), STYLE_NORMAL, inserted ? "►" : "");
		table_add(&t, c, inserted ? STYLE_ACCENT_TEXT : STYLE_NORMAL, &row);
		draw_selectable(s, c, (struct rect){r.x, y + (int)(i - first), r.w, 1},
				(struct selection){.kind = SELECT_KEY, .key = row.name});
	}
	table_fit(&t, r.x + 1, r.w - 2);
	table_draw_headings(&t, c, y - 1);
	for (int i = 0; i < (int)shown; i++)
		table_draw_row(&t, c, y + i, i);
	table_free(&t);
	canvas_clip(c, before);
	if (shown < count)
		buf_printf(&hidden, MARK_OMITTED " %" PRIu64 " more: show K1", count - shown);
	pane.title = "STORE";
	draw_title(s, c, &pane, r.x, r.w, "of K1  one SQL table", buf_str(&hidden));
}
