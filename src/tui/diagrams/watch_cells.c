#include "tui/diagrams/watch_cells.h"

#include <stdio.h>

#include "tui/diagrams/motion.h"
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
	unsigned count, deletes;
	bool is_partial; /* there may be more, which are forgotten or were not read */
	bool accent;
};

/* Consumes the received events of a revision from a list that is newest first. */
static struct event_cell received_cell(const struct scene *s, const struct watch_client *k,
				       const struct got_event **list, const struct made *made)
{
	struct event_cell cell = {0};

	for (; *list && (*list)->e.row->main >= made->after; *list = (*list)->before) {
		const struct got_event *e = *list;

		if (e->e.row->main != made->after || e->at < made->at)
			continue;
		cell.kind = e->replayed ? REPLAYED : CAME_LIVE;
		cell.row = e->e.row;
		cell.count++;
		cell.deletes += row_is_tombstone(cell.row);
		cell.accent = cell.accent || marks_event(s, k, e);
	}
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
		if (!watch_wants(k, row_key(row), row_is_tombstone(row)))
			continue;
		if (!cell.count)
			cell.row = row;
		cell.count++;
		cell.deletes += row_is_tombstone(row);
	}
	cell.is_partial = first + EVENTS_READ < mvcc_row_count(store) &&
			  mvcc_row(store, first + EVENTS_READ)->main == revision;
	if (revision < store->compact_rev && !k->stalled &&
	    (cell.row || request_concerns(entry_request(entry_at(s->w, index)), k)))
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

int64_t watch_revision_in_motion(const struct scene *s, const struct watch_client *k)
{
	const struct beat *beat = scene_beat(s, BEAT_EVENT);

	return beat && beat->watchers & watcher_bit(k->number) ? beat->revision - 1 : 0;
}

static bool is_received(const struct event_cell *cell)
{
	return cell->kind == CAME_LIVE || cell->kind == REPLAYED;
}

/* A watcher's events in the columns that are shown. */
struct stream {
	const struct scene *s;
	struct canvas *c;
	const struct watch_client *k;
	struct stream_rows rows;
	int x, end; /* of the wire */
	struct event_cell cells[LOG_COLUMNS_MAX];
	int n;
	int moving; /* the cell that is on its way; -1: none */
};

static void read_cells(struct stream *t)
{
	const struct log_columns *h = &t->s->l.log;
	const struct recent *recent = player_recent(t->s->p);
	struct recent_watcher past = recent_watcher(recent, t->k->number);
	const struct got_event *received = past.last;
	bool has_forgotten = recent_has_forgotten_events(past);
	int64_t arrived = watch_revision_in_motion(t->s, t->k);
	bool is_synced = watch_phase_of(t->s->w, t->k) == PHASE_SYNCED;

	t->n = h->n;
	for (int i = t->n; i-- > 0;) {
		const struct made *made = recent_entry(recent, h->index[i]);
		struct event_cell *cell = &t->cells[i];

		if (!made || made->after == made->before)
			continue;
		*cell = received_cell(t->s, t->k, &received, made);
		cell->is_partial = has_forgotten && !received && made->after >= past.from;
		if (cell->kind != NO_EVENT || cell->is_partial)
			continue;
		*cell = missed_cell(t->s, t->k, h->index[i], made);
		if (cell->row && arrived && made->after <= arrived + 1) {
			cell->kind = is_synced ? CAME_LIVE : REPLAYED;
			cell->accent = true;
			t->moving = made->after > arrived ? i : t->moving;
		} else if (cell->kind == NOT_YET && is_synced && t->s->v->moving) {
			cell->kind = NO_EVENT; /* it is about to move */
		}
	}
}

/* --- the wire */

static bool is_broken(const struct stream *t)
{
	enum watch_phase phase = watch_phase_of(t->s->w, t->k);

	return phase == PHASE_CUT || phase == PHASE_CANCELED || phase == PHASE_CONNECTING;
}

/* A broken wire ends after the last event that came through. */
static void draw_wire(const struct stream *t)
{
	const char *word = watch_phase_of(t->s->w, t->k) == PHASE_CUT ? " × cut " : " × ";
	int y = t->rows.wire, end = is_broken(t) ? t->s->l.log.x[0] : t->end;
	unsigned address = watch_address(t->k);

	for (int i = 0; is_broken(t) && i < t->n; i++)
		if (is_received(&t->cells[i]))
			end = t->s->l.log.x[i + 1] - 1;
	canvas_fill(t->c, (struct rect){t->x, y, end - t->x, 1}, STYLE_RULE, GLYPH_DOUBLE_RULE);
	canvas_puts(t->c, t->x, y, STYLE_RULE, "◄");
	if (address && !is_broken(t))
		canvas_puts(t->c, t->end + 1, y, STYLE_NORMAL, address_name(address));
	if (!is_broken(t))
		return;
	for (int x = t->end - 1; x > end; x -= 2)
		canvas_puts(t->c, x, y, STYLE_RULE, "·");
	canvas_puts(t->c, t->rows.missed < 0 ? end - 1 : min_int(end, t->end - 4), y,
		    STYLE_ERROR_TEXT, t->rows.missed < 0 ? MARK_LOST : word);
}

/* --- cells */

/* "PUT", "DELETE", "DEL x2", "2 mixed" or "64+", in at most `room` columns if that is possible. */
static void name_events(char *out, size_t size, const struct event_cell *cell, int room)
{
	if (cell->is_partial)
		snprintf(out, size, "%u+", cell->count);
	else if (cell->deletes && cell->deletes < cell->count)
		snprintf(out, size, room >= (int)strlen("2 mixed") ? "%u mixed" : "%u",
			 cell->count);
	else if (cell->count == 1 ||
		 snprintf(out, size, "%s x%u", cell->deletes ? "DEL" : "PUT", cell->count) > room)
		snprintf(out, size, "%s", cell->deletes ? "DELETE" : "PUT");
	if (!cell->is_partial && cell->deletes == cell->count && (int)strlen(out) > room)
		out[strlen("DEL")] = 0;
}

static void draw_cell(const struct stream *t, struct rect r, const struct event_cell *cell)
{
	bool wide = t->s->l.log.wide;
	char text[24];

	if (cell->kind == GONE) {
		canvas_printf(t->c, r.x, r.y, STYLE_ERROR, "%-*s", r.w + wide,
			      wide ? " × gone" : "gone");
		return;
	}
	name_events(text, sizeof text, cell, r.w - 2);
	enum style missed = cell->kind == TO_REPLAY || (cell->kind == NOT_YET && !is_broken(t))
				? STYLE_CHANGED
				: STYLE_ERROR_TEXT;

	sheet_put_cell(t->c, r, is_received(cell), text,
		       !is_received(cell) ? missed
		       : cell->accent	  ? STYLE_ACCENT
					  : STYLE_EVENT);
}

/* The event slides from the member to its column, where the wire is still empty.  Then the wire
 * lights up from there to the watcher. */
static void draw_moving_cell(const struct stream *t)
{
	enum { SLIDE_PERCENT = 60 };
	struct rect r = sheet_cell(&t->s->l.log, t->moving, t->rows.wire);
	int percent = scene_beat(t->s, BEAT_EVENT)->percent, start = max_int(t->end - r.w, r.x);
	int lit = r.x - (r.x - t->x) * max_int(percent - SLIDE_PERCENT, 0) / (100 - SLIDE_PERCENT);

	for (int x = lit; x < r.x; x++)
		if (canvas_at(t->c, x, r.y)->style == STYLE_RULE)
			canvas_restyle(t->c, (struct rect){x, r.y, 1, 1}, STYLE_ACCENT_TEXT, 0);
	if (t->rows.missed >= 0 || t->moving == t->n - 1)
		r.x = start - (start - r.x) * min_int(percent, SLIDE_PERCENT) / SLIDE_PERCENT;
	draw_cell(t, r, &t->cells[t->moving]);
}

/* "/a/1 x", or if that is too long "…/1 x", or "web-1 v1".  Of several events: "/a/1 +2". */
static void draw_caption(const struct stream *t, int i)
{
	const struct event_cell *cell = &t->cells[i];
	struct rect r = sheet_cell(&t->s->l.log, i, t->rows.captions);
	char others[16];
	struct bytes value = row_value(cell->row);
	struct bytes key = row_key(cell->row), name = key_last_part(key);
	enum style st = cell->accent ? STYLE_NORMAL : STYLE_HINT;
	size_t room = (size_t)max_int(r.w - 1, 0);
	int x = r.x + 1, end = r.x + r.w;

	if (cell->is_partial)
		value = BYTES("+more");
	else if (cell->count > 1)
		value = (struct bytes){
		    others, (size_t)snprintf(others, sizeof others, "+%u", cell->count - 1)};
	if (key.n + 1 + value.n <= room || (key.n <= room && name.n + 1 + value.n > room))
		name = key;
	else if (name.n < key.n &&
		 (size_t)canvas_width(t->c, BYTES("…/")) + name.n + 1 + value.n <= room)
		x = canvas_puts(t->c, x, r.y, st, "…/");
	x = draw_bytes(t->c, x, r.y, end - x, st, name, true) + 1;
	if (value.n <= (size_t)max_int(end - x, 0))
		draw_bytes(t->c, x, r.y, end - x, st, value, false);
}

/* --- spans */

/* Labels the neighbouring cells first .. last, which were delivered in the same way. */
static void draw_span(const struct stream *t, int first, int last)
{
	static const char *const labels[][2] = {
	    [CAME_LIVE] = {" sent live ", " live "},
	    [REPLAYED] = {" replayed from bbolt ", "replayed"},
	    [TO_REPLAY] = {" replay from bbolt ", " replay "},
	    [NOT_YET] = {" not received ", "not yet"},
	    [SKIPPED_BY_LIST] = {" only in the list ", "listed"},
	    [TOO_EARLY] = {" before the watch ", "missed"},
	    [GONE] = {" compacted ", " lost "},
	};
	const struct event_cell *cell = &t->cells[first];
	int from = t->s->l.log.x[first], width = t->s->l.log.x[last + 1] - 1 - from;
	int y = is_received(cell) ? t->rows.missed : t->rows.spans;
	const char *label = labels[cell->kind][(int)strlen(labels[cell->kind][0]) > width - 2];
	enum style st = cell->kind == CAME_LIVE ? STYLE_HINT
			: is_received(cell)	? STYLE_NORMAL
						: STYLE_CHANGED;

	if (cell->kind == NOT_YET && t->k->state == WATCH_IS_CANCELED)
		label = "missed";
	if (y < 0 || (int)strlen(label) > width - 2)
		return;
	canvas_fill(t->c, (struct rect){from, y, width, 1}, st, GLYPH_RULE);
	canvas_puts(t->c, from, y, st, "└");
	canvas_puts(t->c, from + width - 1, y, st, "┘");
	canvas_puts(t->c, from + (width - (int)strlen(label)) / 2, y, st, label);
}

static void draw_spans(const struct stream *t)
{
	for (int first = 0, next; first < t->n; first = next) {
		enum delivery_kind kind = t->cells[first].kind;
		int last = first;

		for (next = first + 1;
		     next < t->n && kind != NO_EVENT &&
		     (t->cells[next].kind == kind || t->cells[next].kind == NO_EVENT);
		     next++)
			last = t->cells[next].kind == kind ? next : last;
		if (kind != NO_EVENT)
			draw_span(t, first, last);
	}
}

void draw_watch_stream(const struct scene *s, struct canvas *c, int x, struct stream_rows rows,
		       const struct watch_client *k)
{
	struct stream t = {.s = s,
			   .c = c,
			   .k = k,
			   .rows = rows,
			   .x = x,
			   .end = c->columns - 3 - s->l.framed,
			   .moving = -1};

	read_cells(&t);
	draw_wire(&t);
	draw_spans(&t);
	for (int i = 0; i < t.n; i++) {
		const struct event_cell *cell = &t.cells[i];

		if (cell->kind == NO_EVENT && cell->is_partial)
			canvas_puts(c, s->l.log.x[i] + 1, rows.wire, STYLE_HINT, MARK_OMITTED);
		if (cell->kind == NO_EVENT)
			continue;
		struct rect r = sheet_cell(
		    &s->l.log, i, is_received(cell) || rows.missed < 0 ? rows.wire : rows.missed);

		if (i != t.moving)
			draw_cell(&t, r, cell);
		select_on_click(
		    s, r,
		    (struct selection){.kind = SELECT_ENTRY, .id = (int64_t)s->l.log.index[i]});
		if (rows.captions >= 0 && cell->row && s->l.log.wide)
			draw_caption(&t, i);
	}
	if (t.moving >= 0)
		draw_moving_cell(&t);
}
