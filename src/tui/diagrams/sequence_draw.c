/* Draws the sequence diagram (sequence.h): first the lines and walls, then the arrows' shafts, then
 * all that has letters. */
#include <stdlib.h>

#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"

enum {
	GLYPH_LINE = 0x2502,
	GLYPH_LEADER_LINE = 0x2551,
	GLYPH_PAUSED_LINE = 0x250a,
	GLYPH_DOT = 0xb7,
	GLYPH_WALL = 0x2592,
	GLYPH_DASHES = 0x254c
};

struct drawing {
	const struct sequence *q;
	const struct scene *s;
	struct canvas *c;
	struct rect r;
	int top;
	bool dims;
	uint64_t now; /* records from this one on have not happened */
};

static const struct moment *moment_at(const struct drawing *d, size_t i)
{
	return &d->q->m.list.v[i];
}

/* The canvas row of a row of the diagram; -1 if it is not visible. */
static int row_y(const struct drawing *d, int row)
{
	int y = d->q->rows.v[row].y - d->top;

	return d->q->rows.v[row].y >= 0 && y >= 0 && y < d->r.h ? d->r.y + y : -1;
}

/* The canvas row from which a change in that row holds, even if the row itself is left out. */
static int y_from_row(const struct drawing *d, int row)
{
	while (row < (int)d->q->rows.n && d->q->rows.v[row].y < 0)
		row++;
	int y = (row < (int)d->q->rows.n ? d->q->rows.v[row].y : d->q->shown) - d->top;

	return d->r.y + clamp_int(y, 0, d->r.h);
}

/* --- lines and walls */

static int wall_x(const struct sequence *q, unsigned gap)
{
	return sequence_x(q, gap) + q->pitch / 2;
}

static void draw_line_from(const struct drawing *d, int x, enum lifeline line, int y)
{
	struct rect r = {x, y, 1, d->r.y + d->r.h - y};

	if (line == LIFELINE_LEADS)
		canvas_fill(d->c, r, STYLE_FRAME2, GLYPH_LEADER_LINE);
	else if (line == LIFELINE_PAUSED)
		canvas_fill(d->c, r, STYLE_ERROR_TEXT, GLYPH_PAUSED_LINE);
	else
		canvas_fill(d->c, r, STYLE_RULE, line == LIFELINE_DOWN ? GLYPH_DOT : GLYPH_LINE);
}

static void draw_walls_from(const struct drawing *d, unsigned walls, int y)
{
	for (unsigned gap = 1; gap < d->q->members; gap++)
		canvas_fill(d->c, (struct rect){wall_x(d->q, gap), y, 1, d->r.y + d->r.h - y},
			    walls >> gap & 1 ? STYLE_ERROR_TEXT : STYLE_NORMAL,
			    walls >> gap & 1 ? GLYPH_WALL : ' ');
}

static bool uses_shared_line(const struct sequence *q)
{
	for (size_t i = 0; i < q->items.n; i++) {
		const struct moment *m = sequence_moment(q, &q->items.v[i]);

		if (m->kind != MOMENT_WALL && !(m->from && m->to) && !m->client_line &&
		    q->rows.v[q->items.v[i].row].y >= 0)
			return true;
	}
	return false;
}

/* Returns the column of the line that the moment has in that lane. */
static int line_x(const struct sequence *q, const struct moment *m, unsigned lane)
{
	return lane ? sequence_x(q, lane) : sequence_client_x(q, m->client_line);
}

/* Each change redraws its line from its row down. */
static void draw_lines(const struct drawing *d)
{
	const struct sequence *q = d->q;
	size_t item = 0;

	if (!q->nclients || uses_shared_line(q))
		draw_line_from(d, q->margin, LIFELINE_FOLLOWS, d->r.y);
	for (unsigned line = 1; line <= q->nclients; line++)
		draw_line_from(d, sequence_client_x(q, line), q->clients[line].first, d->r.y);
	for (unsigned lane = 1; lane <= q->members; lane++)
		draw_line_from(d, sequence_x(q, lane), (enum lifeline)q->m.line[lane], d->r.y);
	draw_walls_from(d, q->m.walls, d->r.y);
	for (size_t i = 0; i < q->m.list.n && moment_at(d, i)->record < d->now; i++) {
		const struct moment *m = moment_at(d, i);

		if (m->line == LIFELINE_SAME && m->client_look == LIFELINE_SAME &&
		    m->kind != MOMENT_WALL)
			continue;
		while (item < q->items.n &&
		       (q->items.v[item].moment < i ||
			moment_is_raft_message(sequence_moment(q, &q->items.v[item]))))
			item++;
		int y = i < q->first || item == q->items.n ? d->r.y
							   : y_from_row(d, q->items.v[item].row);

		if (m->kind == MOMENT_WALL)
			draw_walls_from(d, m->walls, y);
		else if (m->client_line)
			draw_line_from(d, line_x(q, m, 0), m->client_look, y);
		else if (m->from <= q->members)
			draw_line_from(d, sequence_x(q, m->from), m->line, y);
	}
}

/* The time where it changes, and the steps' headings. */
static void draw_margin(const struct drawing *d)
{
	scoped(buf) text = {0};
	int64_t ms = -1;

	for (int i = 0; i < (int)d->q->rows.n; i++) {
		const struct sequence_row *row = &d->q->rows.v[i];
		int y = row_y(d, i);

		if (y < 0 || row->record >= d->now)
			continue;
		if (row->begins_step) {
			canvas_fill(d->c, (struct rect){1, y, d->r.w - 2, 1}, STYLE_RULE,
				    GLYPH_DASHES);
			canvas_printf(d->c, 1, y, STYLE_TITLE, "step %zu ", row->step);
		} else if (row->ms != ms && (ms >= 0 || row->ms)) {
			buf_clear(&text);
			time_put_clock(&text, row->ms < 10000 ? row->ms : row->ms / 100 * 100);
			if ((int)text.n < d->q->margin)
				canvas_puts_right(d->c,
						  d->q->margin - ((int)text.n + 1 < d->q->margin),
						  y, STYLE_HINT, buf_str(&text));
		}
		ms = row->begins_step ? ms : row->ms;
	}
}

/* --- items */

/* A click on a label goes to its event. */
static void add_spot(const struct drawing *d, struct rect r, const struct moment *m)
{
	spots_add(d->s->spots, r, "moment %zu %llu", m->step, (unsigned long long)m->record);
}

static bool is_dim(const struct drawing *d, const struct moment *m)
{
	uint64_t chosen = (uint64_t)scene_selected(d->s, SELECT_ENTRY);
	const struct moment *last =
	    m->kind == MOMENT_MESSAGE && m->other != NO_MOMENT ? moment_at(d, m->other) : m;

	if (chosen && (m->last_entry || !d->dims))
		return chosen < m->first_entry || chosen > m->last_entry;
	return d->dims && last->record < d->q->step_record;
}

/* A failure stays red when it is highlighted. */
static enum style highlight_style(const struct moment *m)
{
	bool is_failure = m->look == LOOK_DOWN || m->look == LOOK_GONE || m->rejects || m->walls;

	return is_failure ? STYLE_ERROR : STYLE_ACCENT;
}

static enum style word_style(const struct drawing *d, const struct moment *m)
{
	if (is_dim(d, m) || (m->minor && d->dims && !d->q->is_all_minor))
		return STYLE_HINT;
	if (m->look == LOOK_LEADER)
		return STYLE_LEADER;
	if (m->look == LOOK_CANDIDATE) /* a candidate's fill would look like the highlight */
		return STYLE_CHANGED;
	if (m->look == LOOK_DOWN || m->look == LOOK_GONE || m->rejects)
		return m->look != LOOK_PLAIN ? STYLE_ERROR : STYLE_ERROR_TEXT;
	return m->commits ? STYLE_CHANGED : STYLE_NORMAL;
}

struct arrow {
	int y;
	/* Columns: of the sender's line, of its lane, of the head on arrival, and of the head now. */
	int tail, from, end, tip;
	int direction;	/* 1: to the right; -1 */
	int first_head; /* columns from the sender to the head of such a message to its neighbour */
	bool has_ended, is_highlighted;
	enum style style; /* of the shaft and the head */
};

static enum style arrow_style(const struct drawing *d, const struct moment *m,
			      const struct arrow *a)
{
	bool is_lost = m->lost && a->has_ended;

	if (a->is_highlighted)
		return is_lost || m->rejects ? STYLE_ERROR_TEXT : STYLE_ACCENT_TEXT;
	if (is_dim(d, m))
		return STYLE_HINT;
	if (!a->has_ended)
		return STYLE_NORMAL;
	return is_lost ? STYLE_ERROR_TEXT : word_style(d, m);
}

/* An animation also highlights the messages that it sends, while they travel. */
static bool is_arrow_highlighted(const struct drawing *d, const struct moment *m, bool has_ended)
{
	const struct moving *moving = d->s->v->moving;
	bool travels = moving && !has_ended && m->record >= moving->first_record;

	return m->is_highlighted || (travels && !m->minor);
}

/* How far a message has come; -1 if it has not left. */
static int percent_of(const struct drawing *d, size_t i)
{
	const struct moving *moving = d->s->v->moving;
	const struct moment *m = moment_at(d, i);

	for (size_t k = 0; moving && k < moving->ntokens; k++)
		if (moving->tokens[k].moment == i)
			return moving->tokens[k].percent;
	if (m->record >= d->now)
		return -1;
	return m->other != NO_MOMENT && moment_at(d, m->other)->record < d->now ? 100
										: RESTING_PERCENT;
}

/* A message on a cut link ends at the first wall.  Another lost one ends at a member that is down, or
 * else short of its receiver. */
static int end_of_lost(const struct drawing *d, const struct moment *m, int y, int direction)
{
	int receiver = sequence_x(d->q, m->to);
	bool is_cut = m->lost ? m->hits_wall : m->leaves_cut_off;

	for (int lane = m->from; is_cut && lane != m->to; lane += direction) {
		unsigned gap = (unsigned)(direction > 0 ? lane : lane - 1);

		if (gap && canvas_has_glyph(d->c, wall_x(d->q, gap), y, GLYPH_WALL))
			return wall_x(d->q, gap) - direction;
	}
	bool is_down = canvas_has_glyph(d->c, receiver, y, GLYPH_DOT);

	return receiver - direction * (is_down ? 1 : d->q->pitch / 4);
}

/* Returns the columns from the sender's line to the head of an arrow that will be `length` long.  The head
 * starts after the label.  At RESTING_PERCENT it is in the last gap, as far in as it would be in the first,
 * so that it never rests at a line which it only crosses. */
static int columns_covered(int length, int gap, int label, int percent)
{
	int rest = length - gap + label + (gap - label) * RESTING_PERCENT / 100;

	if (percent <= RESTING_PERCENT)
		return label + (rest - label) * percent / RESTING_PERCENT;
	return rest + (length - rest) * (percent - RESTING_PERCENT) / (100 - RESTING_PERCENT);
}

static int mark_columns(const struct drawing *d, const struct sequence_item *item)
{
	return item->is_marked ? canvas_width(d->c, BYTES(MARK_OMITTED)) : 0;
}

/* Returns false if nothing of it is visible.  The lines and walls must have been drawn. */
static bool read_arrow(const struct drawing *d, const struct sequence_item *item, struct arrow *a)
{
	const struct moment *m = moment_at(d, item->moment);
	int y = row_y(d, item->row),
	    percent = y < 0 || m->kind != MOMENT_MESSAGE ? -1 : percent_of(d, item->moment);

	if (percent <= (item->part == ARROW_END ? RESTING_PERCENT : 0))
		return false;
	if (item->part == ARROW_START)
		percent = min_int(percent, RESTING_PERCENT);
	bool is_held = m->leaves_cut_off && (item->part == ARROW_START || m->other == NO_MOMENT);

	*a = (struct arrow){.y = y,
			    .tail = line_x(d->q, m, m->from),
			    .from = sequence_x(d->q, m->from),
			    .direction = m->to > m->from ? 1 : -1,
			    .has_ended = percent == 100};
	a->end = m->lost || is_held ? end_of_lost(d, m, y, a->direction)
				    : line_x(d->q, m, m->to) - a->direction;

	int length = abs(a->end - a->from), gap = min_int(d->q->pitch - 1, length);
	int label = min_int((int)strlen(m->text) + 3 + mark_columns(d, item),
			    gap - (item->part == ARROW_START));

	a->tip = a->from + a->direction * columns_covered(length, gap, label, percent);
	a->first_head = columns_covered(gap, gap, label, percent);
	a->is_highlighted = is_arrow_highlighted(d, m, a->has_ended);
	a->style = arrow_style(d, m, a);
	return true;
}

/* A shaft passes behind a line that is down or paused, and behind the shafts that are drawn first. */
static void draw_shaft(const struct drawing *d, const struct arrow *a)
{
	int left = min_int(a->tail + a->direction, a->tip), width = abs(a->tip - a->tail);

	for (int x = left; x < left + width && x < d->c->columns; x++) {
		if (canvas_at(d->c, x, a->y)->code == ' ' ||
		    canvas_has_glyph(d->c, x, a->y, GLYPH_WALL))
			canvas_puts(d->c, x, a->y, a->style, a->has_ended ? "─" : "╌");
		else if (canvas_has_glyph(d->c, x, a->y, GLYPH_LINE) ||
			 canvas_has_glyph(d->c, x, a->y, GLYPH_LEADER_LINE))
			canvas_puts(d->c, x, a->y, a->style, "┼");
	}
}

/* "MsgApp 2", with its delay if there is room; "App 2" if there is little. */
static void put_label(struct buf *out, const struct drawing *d, const struct moment *m,
		      bool has_ended, int room)
{
	const struct moment *arrival = has_ended && !m->lost ? moment_at(d, m->other) : m;
	const char *text = m->text;

	if ((int)strlen(text) > room && m->look == LOOK_ENTRY)
		text += strlen("Msg");
	struct bytes label = bytes_of(text);

	if ((int)label.n == room + 1 && label.p[room] == '?')
		label.n--;
	put_fitting(d->c, out, label, room, false);
	if (arrival->ms > m->ms && (int)out->n + (int)sizeof " +100ms " <= room)
		buf_printf(out, arrival->ms - m->ms < 1000 ? " +%lldms" : " +%llds",
			   (long long)(arrival->ms - m->ms < 1000 ? arrival->ms - m->ms
								  : (arrival->ms - m->ms) / 1000));
}

static enum style label_style(const struct moment *m, const struct arrow *a)
{
	return a->is_highlighted ? highlight_style(m) : a->style;
}

/* Puts the label of a message that has ended at a wall behind the wall.  Returns false if it does not
 * fit before the receiver's line. */
static bool draw_label_behind_wall(const struct drawing *d, const struct moment *m,
				   const struct arrow *a)
{
	int wall = a->end + a->direction, width = (int)strlen(m->text);
	int x = a->direction > 0 ? wall + 1 : wall - width;

	if (!m->hits_wall || !a->has_ended || width >= abs(sequence_x(d->q, m->to) - wall))
		return false;
	canvas_puts(d->c, x, a->y, label_style(m, a), m->text);
	add_spot(d, (struct rect){x, a->y, width, 1}, m);
	return true;
}

/* The label follows the head to the middle of one gap: the sender's, or the receiver's if a lost
 * message ends in between.  One that is too long for a gap is centred on the whole arrow, except on a
 * Raft message in flight, where it would cover the other heads of its broadcast. */
static void draw_label(const struct drawing *d, const struct sequence_item *item,
		       const struct arrow *a)
{
	const struct moment *m = moment_at(d, item->moment);
	int mark = mark_columns(d, item), from = a->from + a->direction * mark;
	int length = abs(a->end - from) - 1,
	    gap = d->q->pitch - 2 - mark - (item->part == ARROW_START);
	bool is_in_one_gap = (int)strlen(m->text) <= gap || (!a->has_ended && m->from && m->to);
	int room = is_in_one_gap ? min_int(gap, length) : length;
	int start = d->q->rows.v[item->row].has_loss && !m->lost ? length - room : 0;
	scoped(buf) text = {0};

	if ((int)strlen(m->text) > room + 1 && draw_label_behind_wall(d, m, a))
		return;
	put_label(&text, d, m, a->has_ended, room);
	int width = canvas_width(d->c, buf_bytes(&text)), pad = width + 2 <= room;

	width += 2 * pad;
	int head = (is_in_one_gap && !start ? a->first_head : abs(a->tip - a->from)) - mark;
	int offset = max_int(min_int(start + (room - width) / 2, head - 1 - width), 0);
	int x = a->direction > 0 ? from + 1 + offset : from - offset - width;

	canvas_printf(d->c, x, a->y, label_style(m, a), pad ? " %s " : "%s", buf_str(&text));
	add_spot(d, (struct rect){x, a->y, width, 1}, m);
}

/* Draws the ellipsis beside the line in column x, on the side of that direction. */
static void draw_mark(const struct drawing *d, int x, int y, int direction, enum style style)
{
	if (direction > 0)
		canvas_puts(d->c, x + 1, y, style, MARK_OMITTED);
	else
		canvas_puts_right(d->c, x, y, style, MARK_OMITTED);
}

static void draw_head(const struct drawing *d, const struct arrow *a, bool lost)
{
	canvas_puts(d->c, a->tip, a->y, a->style,
		    lost && a->has_ended ? MARK_LOST
		    : a->direction > 0	 ? "►"
					 : "◄");
}

/* The fault's name stands on its first wall, or else beside the clients' line. */
static void draw_wall_name(const struct drawing *d, const struct sequence_item *item)
{
	const struct moment *m = moment_at(d, item->moment);
	int y = row_y(d, item->row), x = d->q->left + 1;

	if (m->kind != MOMENT_WALL || m->record >= d->now || y < 0)
		return;
	if (m->walls)
		x = wall_x(d->q, (unsigned)__builtin_ctz(m->walls)) - (int)strlen(m->text) / 2 - 1;
	enum style style = m->walls || m->is_highlighted ? highlight_style(m) : STYLE_CHANGED;

	canvas_printf(d->c, x, y, is_dim(d, m) ? STYLE_HINT : style, " %s ", m->text);
}

static void draw_word(const struct drawing *d, const struct sequence_item *item)
{
	const struct moment *m = moment_at(d, item->moment);
	int y = row_y(d, item->row);
	scoped(buf) text = {0};

	if (m->kind != MOMENT_WORD || m->record >= d->now || y < 0)
		return;
	sequence_put_word(&text, d->q, item);
	int line = sequence_x(d->q, m->from), side = item->x > line ? 1 : -1;
	/* In ASCII the ellipsis is wider than the space beside the line. */
	int shift = d->c->ascii && d->q->rows.v[item->row].marks >> m->from & 1 ? side : 0;
	int x = item->x + shift;
	/* A joined word may be nearer to the next member's line, so its whole label is highlighted. */
	int start = item->joined ? line + 2 + shift : x;
	int end = draw_bytes(d->c, x, y, d->r.w - x, word_style(d, m), buf_bytes(&text), false);

	if (m->is_highlighted)
		canvas_restyle(d->c, (struct rect){start, y, end - start, 1}, highlight_style(m),
			       0);
	if (item->is_marked)
		draw_mark(d, line, y, side, STYLE_NORMAL);
	add_spot(d, (struct rect){x, y, (int)text.n, 1}, m);
}

struct placed_arrow {
	const struct sequence_item *item;
	struct arrow arrow;
	bool lost;
};

/* Where the copies of a broadcast share a shaft, it has the style of the first of these. */
enum shaft_order { SHAFT_ARRIVED, SHAFT_IN_FLIGHT, SHAFT_LOST, SHAFT_ORDERS };

static enum shaft_order shaft_order_of(const struct placed_arrow *placed)
{
	if (placed->lost)
		return SHAFT_LOST;
	return placed->arrow.has_ended ? SHAFT_ARRIVED : SHAFT_IN_FLIGHT;
}

void sequence_draw(const struct sequence *q, const struct scene *s, struct canvas *c, struct rect r,
		   int top, bool dims)
{
	struct drawing d = {q, s, c, r, top, dims, s->v->moving ? s->v->moving->told : UINT64_MAX};
	struct rect before = canvas_clip(c, r);
	VEC(struct placed_arrow) arrows = {0};
	struct arrow a;

	draw_lines(&d);
	for (size_t i = 0; i < q->items.n; i++)
		if (read_arrow(&d, &q->items.v[i], &a))
			vec_push(&arrows, ((struct placed_arrow){
					      &q->items.v[i], a,
					      moment_at(&d, q->items.v[i].moment)->lost}));
	draw_margin(&d);
	for (enum shaft_order order = 0; order < SHAFT_ORDERS; order++)
		for (size_t i = 0; i < arrows.n; i++)
			if (shaft_order_of(&arrows.v[i]) == order)
				draw_shaft(&d, &arrows.v[i].arrow);
	for (size_t i = 0; i < arrows.n; i++)
		draw_head(&d, &arrows.v[i].arrow, arrows.v[i].lost);
	for (size_t i = 0; i < arrows.n; i++)
		if (arrows.v[i].item->has_label)
			draw_label(&d, arrows.v[i].item, &arrows.v[i].arrow);
	for (size_t i = 0; i < arrows.n; i++) {
		const struct arrow *marked = &arrows.v[i].arrow;

		if (arrows.v[i].item->is_marked)
			draw_mark(&d, marked->tail, marked->y, marked->direction, marked->style);
	}
	for (size_t i = 0; i < q->items.n; i++) {
		draw_word(&d, &q->items.v[i]);
		draw_wall_name(&d, &q->items.v[i]);
	}
	vec_free(&arrows);
	canvas_clip(c, before);
}

const char *sequence_api_server_name(const struct scene *s, int columns)
{
	if (columns > (int)strlen("API server, etcdctl"))
		return s->v->clients ? "API server, clients" : "API server, etcdctl";
	if (columns > (int)strlen("API, etcdctl"))
		return s->v->clients ? "API, clients" : "API, etcdctl";
	return "API" MARK_OMITTED;
}

/* Whether two clients' names would look the same if only their first `room` columns were drawn. */
static bool names_start_alike(const struct canvas *c, const struct sequence *q, int room)
{
	for (unsigned line = 1; line < q->nclients; line++) {
		scoped(buf) name = {0}, next = {0};

		put_fitting(c, &name, bytes_of(q->clients[line].name), room, false);
		put_fitting(c, &next, bytes_of(q->clients[line + 1].name), room, false);
		if (strcmp(buf_str(&name), buf_str(&next)) == 0)
			return true;
	}
	return false;
}

static void draw_centred_name(struct canvas *c, int x, int y, enum style style, const char *name)
{
	canvas_puts(c, max_int(x - canvas_width(c, bytes_of(name)) / 2, 0), y, style, name);
}

bool draw_client_names(struct canvas *c, int y, const struct sequence *q, enum style style)
{
	int room = q->client_pitch - 1;
	bool keep_end = names_start_alike(c, q, room);

	if (q->nclients && uses_shared_line(q))
		draw_centred_name(c, q->margin, y, style, "others");
	for (unsigned line = 1; line <= q->nclients; line++) {
		scoped(buf) name = {0};

		put_fitting(c, &name, bytes_of(q->clients[line].name), room, keep_end);
		draw_centred_name(c, sequence_client_x(q, line), y, STYLE_TITLE, buf_str(&name));
	}
	return q->nclients > 0;
}

void draw_sequence_names(const struct scene *s, struct canvas *c, int y, const struct sequence *q)
{
	int x = max_int(q->left - 3, 0), room = sequence_x(q, 1) - x;
	const char *clients = q->pitch > 8 ? "clients" : "cl.";

	if (!draw_client_names(c, y, q, STYLE_TITLE))
		canvas_puts(c, x, y, STYLE_TITLE,
			    s->kube ? sequence_api_server_name(s, room) : clients);
	for (unsigned i = 1; i <= q->members; i++)
		canvas_puts(c, sequence_x(q, i), y, STYLE_TITLE,
			    address_name(s->w->sole_endpoint ? s->w->sole_endpoint : i));
}
