#include "tui/diagrams/watch_cells.h"

#include <stdio.h>

#include "tui/model/watch_status.h"

enum { EVENTS_READ = 2048 };

enum delivery_kind {
	NO_EVENT,
	CAME_LIVE,
	REPLAYED,
	TO_REPLAY,
	NOT_YET,
	SKIPPED_BY_LIST,
	TOO_EARLY,
	GONE
};

/* The events of one revision. */
struct event_cell {
	enum delivery_kind kind;
	const struct row *row; /* one of them; NULL if GONE */
	unsigned count;
	bool accent;
};

/* Consumes the received events of a revision from a list that is newest first. */
static struct event_cell received_cell(const struct scene *s, const struct got_event **list,
				       const struct made *made)
{
	int64_t revision = made->after;
	struct event_cell cell = {0};

	for (int n = 0; *list && (*list)->e.row->main >= revision && n < EVENTS_READ;
	     *list = (*list)->before, n++)
		if ((*list)->e.row->main == revision && (*list)->at >= made->at)
			cell = (struct event_cell){(*list)->replayed ? REPLAYED : CAME_LIVE,
						   (*list)->e.row, cell.count + 1,
						   scene_is_new(s, (*list)->at)};
	return cell;
}

/* For a revision whose rows are compacted, only the request tells what it changed. */
static bool request_concerns(const struct request *q, const struct watch_client *k)
{
	if (q && q->kind == REQ_PUT)
		return watch_wants(k, q->put.key, false);
	return q && q->kind == REQ_DELETE_RANGE && watch_wants(k, q->del.range.key, true);
}

static struct event_cell missed_cell(const struct scene *s, const struct watch_client *k,
				     uint64_t index, const struct made *made)
{
	int64_t revision = made->after;
	const struct mvcc *store = &world_member(s->w, world_counters_member(s->w))->store;
	int64_t rejected = recent_watcher(player_recent(s->p), k->number).rejected;
	bool skipped = rejected && revision >= rejected && revision <= k->listed_rev;
	/* Written in the step that created the watch, but before its start revision. */
	bool early = !k->informer && k->number == s->touch.watcher && scene_is_new(s, made->at) &&
		     revision < k->from;
	struct event_cell cell = {0};

	if (!skipped && !early && (!k->from || revision < watch_next_revision(k)))
		return cell;
	uint64_t first = mvcc_row_at_or_after(store, (struct revision){.main = revision});
	for (uint64_t i = first; i < mvcc_row_count(store) && i - first < EVENTS_READ &&
				 mvcc_row(store, i)->main == revision;
	     i++) {
		const struct row *row = mvcc_row(store, i);
		if (watch_wants(k, row_key(row), row_is_tombstone(row)) && !cell.count++)
			cell.row = row;
	}
	if (revision < store->compact_rev && !k->stalled &&
	    (cell.row || request_concerns(sheet_request_of(sheet_entry_shown(s->w, index)), k)))
		return (struct event_cell){.kind = GONE};
	if (cell.row) {
		const struct touched_row *touched = touch_find(&s->touch, cell.row);
		cell.accent =
		    touched && touched->kind == TOUCH_REPLAYED && touched->number == k->number;
		cell.kind = early	  ? TOO_EARLY
			    : skipped	  ? SKIPPED_BY_LIST
			    : cell.accent ? TO_REPLAY
					  : NOT_YET;
	}
	return cell;
}

static void draw_cell(const struct sheet *h, struct canvas *c, int y, uint64_t index,
		      const struct event_cell *cell)
{
	char text[24];

	if (cell->kind == GONE) {
		int x = sheet_cell_x(h, index);
		canvas_fill(c, (struct rect){x, y, h->width, 1}, STYLE_ERROR, ' ');
		canvas_puts(c, x + h->wide, y, STYLE_ERROR, h->wide ? "× gone" : "gone");
		return;
	}
	const char *name = !row_is_tombstone(cell->row) ? "PUT" : h->wide ? "DELETE" : "DEL";
	if (cell->count > 1 && h->wide) {
		snprintf(text, sizeof text, "%u%s", cell->count,
			 cell->count >= EVENTS_READ ? "+"
			 : cell->count < 10	    ? " events"
						    : " keys");
		name = text;
	}
	sheet_put_cell(h, c, y, index, cell->kind == CAME_LIVE || cell->kind == REPLAYED, name,
		       cell->kind == TOO_EARLY ? STYLE_ERROR
		       : cell->accent	       ? STYLE_ACCENT
					       : STYLE_NORMAL);
}

static void draw_caption(const struct sheet *h, struct canvas *c, int y, uint64_t index,
			 const struct event_cell *cell)
{
	int x = sheet_cell_x(h, index) + 1, end = x + h->width - 1;
	struct bytes value = cell->count > 1 ? BYTES("…") : row_value(cell->row);

	x = draw_bytes(c, x, y, end - x, STYLE_NORMAL, key_last_part(row_key(cell->row)), true) + 1;
	if (value.n <= (size_t)max_int(end - x, 0))
		draw_bytes(c, x, y, end - x, STYLE_NORMAL, value, false);
}

/* Neighbouring cells that were delivered in the same way. */
struct span {
	enum delivery_kind kind;
	int from, to; /* columns */
};

static void draw_span(struct canvas *c, int y, struct span span)
{
	static const char *const labels[][2] = {
	    [CAME_LIVE] = {" sent live ", " live "},
	    [REPLAYED] = {" replayed from bbolt ", "replayed"},
	    [TO_REPLAY] = {" replay from bbolt ", " replay "},
	    [NOT_YET] = {" not received ", "not yet"},
	    [SKIPPED_BY_LIST] = {" only in the list ", " listed "},
	    [TOO_EARLY] = {" before the watch ", " missed "},
	    [GONE] = {" compacted ", " lost "},
	};
	int width = span.to - span.from;

	if (span.kind == NO_EVENT)
		return;
	const char *label = labels[span.kind][(int)strlen(labels[span.kind][0]) > width - 2];
	enum style st = span.kind == CAME_LIVE ? STYLE_HINT : STYLE_CHANGED;
	if ((int)strlen(label) > width - 2)
		return;
	canvas_fill(c, (struct rect){span.from, y, width, 1}, st, GLYPH_RULE);
	canvas_puts(c, span.from, y, st, "└");
	canvas_puts(c, span.to - 1, y, st, "┘");
	canvas_puts(c, span.from + (width - (int)strlen(label)) / 2, y, st, label);
}

void draw_watch_cells(const struct sheet *h, struct canvas *c, int y, int rows,
		      const struct watch_client *k)
{
	const struct recent *recent = player_recent(h->s->p);
	const struct got_event *received = recent_watcher(recent, k->number).last;
	struct span span = {0};
	bool anchored = false;

	spots_anchor(h->s->spots, ANCHOR_WATCHER, k->number, h->x, y);
	for (uint64_t i = h->last; i >= h->first && i > 0; i--) {
		const struct made *made = recent_entry(recent, i);
		if (!made || made->after == made->before)
			continue;
		struct event_cell cell = received_cell(h->s, &received, made);
		if (cell.kind == NO_EVENT)
			cell = missed_cell(h->s, k, i, made);
		if (cell.kind == NO_EVENT)
			continue;
		draw_cell(h, c, y, i, &cell);
		if (!anchored || cell.kind == NOT_YET || cell.kind == TO_REPLAY)
			spots_anchor(h->s->spots, ANCHOR_WATCHER, k->number, sheet_cell_x(h, i), y);
		anchored = true;
		if (rows > 1 && cell.row && h->wide)
			draw_caption(h, c, y + 1, i, &cell);
		if (rows > 2 && cell.kind != span.kind) {
			draw_span(c, y + 2, span);
			span =
			    (struct span){.kind = cell.kind, .to = sheet_cell_x(h, i) + h->width};
		}
		span.from = sheet_cell_x(h, i);
	}
	draw_span(c, y + 2, span);
}
