/* The time picture drawn (time_picture.h): first the lines of the members, then walls, bars where
 * the clock moved, words, and the messages across. */
#include "tui/diagrams/time_picture.h"

#include <stdio.h>
#include <string.h>

#include "etcd/raft/raft.h"
#include "session/script/player/roles.h"
#include "tui/diagrams/sheet.h"

struct drawing {
	const struct scene *s;
	struct canvas *c;
	const struct time_shape *shape;
	const struct moments *m;
	const struct time_page *p;
	struct rect r;
};

static enum style look_style(const struct moment *m)
{
	switch ((enum moment_look)m->look) {
	case LOOK_LEADER:
		return STYLE_LEADER;
	case LOOK_CANDIDATE:
		return STYLE_CANDIDATE;
	case LOOK_DOWN:
		return STYLE_DOWN;
	case LOOK_GONE:
		return STYLE_ERROR;
	case LOOK_PLAIN:
	case LOOK_ENTRY:
		break;
	}
	return STYLE_NORMAL;
}

static enum style ink(const struct drawing *d, const struct moment *m)
{
	const struct moment *last =
	    m->kind == MOMENT_MESSAGE && m->other != NO_MOMENT ? &d->m->list.v[m->other] : m;

	return d->shape->dims && last->record < d->s->mark.ntrace ? STYLE_HINT : STYLE_NORMAL;
}

static unsigned boldness(const struct drawing *d, const struct moment *m)
{
	uint64_t chosen = scene_entry(d->s);

	if (chosen) /* then it is followed, and not what is new */
		return chosen >= m->first_entry && chosen <= m->last_entry ? ATTR_BOLD : 0;
	return !d->shape->past && !d->shape->dims && m->record >= d->s->mark.ntrace ? ATTR_BOLD : 0;
}

static int puts_at(const struct drawing *d, int x, int y, enum style st, unsigned attr,
		   const char *text)
{
	return canvas_text(d->c, d->r.x + x, d->r.y + y, st, attr, bytes_of(text)) - d->r.x;
}

/* --- lines */

/* What a record makes of its member's line. */
static enum lifeline line_after(const struct trace_record *r)
{
	if (r->kind == TRACE_ROLE)
		return r->role.state == STATE_LEADER ? LIFELINE_LEADS : LIFELINE_FOLLOWS;
	if (r->kind != TRACE_FAULT)
		return LIFELINE_SAME;
	if (r->fault.kind->effect == FAULT_LEAVES)
		return LIFELINE_SAME;
	return r->fault.kind->effect == FAULT_STARTS ? LIFELINE_FOLLOWS : LIFELINE_DOWN;
}

static enum lifeline line_now(const struct member *m)
{
	enum role role = member_role(m);

	return role == ROLE_LEADER ? LIFELINE_LEADS
	       : role == ROLE_DOWN ? LIFELINE_DOWN
				   : LIFELINE_FOLLOWS;
}

/* The line of a member where the picture begins: of the last record before that says it; if there
 * is none, as it was when that step began; if there is none since either, as it is now. */
static enum lifeline line_before(const struct scene *s, const struct trace *t, uint64_t at,
				 struct member_roles at_step, unsigned member)
{
	if (s->w->sole_endpoint)
		return LIFELINE_FOLLOWS;
	uint64_t i = at, since = at;

	for (; i > t->first && at - i < TIME_LOOK_BACK; i--) {
		const struct trace_record *r = trace_get(t, i - 1);
		if (r->member == member && line_after(r) != LIFELINE_SAME)
			return line_after(r);
	}
	for (; since < t->end; since++) {
		const struct trace_record *r = trace_get(t, since);
		if (r->member == member && line_after(r) != LIFELINE_SAME)
			return at_step.leaders >> member & 1 ? LIFELINE_LEADS
			       : at_step.down >> member & 1  ? LIFELINE_DOWN
							     : LIFELINE_FOLLOWS;
	}
	return line_now(world_member(s->w, member));
}

enum lifeline time_line_at(const struct moments *m, size_t start, unsigned member)
{
	for (size_t i = start; i > 0; i--)
		if (m->list.v[i - 1].from == member && m->list.v[i - 1].line != LIFELINE_SAME)
			return (enum lifeline)m->list.v[i - 1].line;
	return (enum lifeline)m->line[member];
}

static void draw_line(const struct drawing *d, int y, int from, int to, enum lifeline line)
{
	struct rect r = {d->r.x + from, d->r.y + y, to - from, 1};

	if (line != LIFELINE_DOWN) {
		canvas_fill(d->c, r, STYLE_RULE,
			    line == LIFELINE_LEADS ? GLYPH_DOUBLE_RULE : GLYPH_RULE);
		return;
	}
	for (int x = from; x < to; x++)
		puts_at(d, x, y, STYLE_RULE, 0, x % 2 ? " " : "·");
}

static void draw_lane(const struct drawing *d, unsigned lane, enum lifeline line)
{
	int y = time_lane_row(d->shape, lane), from = 0;

	for (size_t i = 0; i < d->p->signs.n; i++) {
		const struct time_sign *sign = &d->p->signs.v[i];
		const struct moment *m =
		    sign->moment == NO_MOMENT ? NULL : &d->m->list.v[sign->moment];
		if (!m || m->kind != MOMENT_WORD || m->from != lane || m->line == LIFELINE_SAME)
			continue;
		draw_line(d, y, from, sign->x, line);
		from = sign->x;
		line = (enum lifeline)m->line;
	}
	draw_line(d, y, from, d->r.w, line);
}

/* The walls at the beginning of a page. */
static unsigned walls_at_start(const struct moments *m, size_t start)
{
	for (size_t i = start; i > 0; i--)
		if (m->list.v[i - 1].kind == MOMENT_WALL)
			return m->list.v[i - 1].walls;
	return m->walls;
}

/* Rows between neighbours that are cut off from each other are filled. */
static void draw_walls_between(const struct drawing *d, unsigned walls, int from, int to)
{
	for (unsigned i = 1; i < d->shape->members && !d->shape->tight; i++) {
		int y = time_lane_row(d->shape, i) + 1;
		for (int x = from; x < to && walls >> i & 1; x++)
			puts_at(d, x, y, STYLE_HINT, 0, d->c->ascii ? "#" : "░");
	}
}

/* Names the cuts with which the step ends, since nothing else in the picture is new. */
static void label_new_walls(const struct drawing *d, unsigned walls, int x)
{
	static const char label[] = " × link cut ";

	if (!d->shape->dims || d->shape->tight || x + text_columns(bytes_of(label)) > d->r.w)
		return;
	for (unsigned i = 1; i < d->shape->members; i++)
		if (walls >> i & 1)
			puts_at(d, x, time_lane_row(d->shape, i) + 1, STYLE_ERROR, 0, label);
}

static void draw_walls(const struct drawing *d, unsigned walls)
{
	unsigned added = 0;
	int from = 0;

	for (size_t i = 0; i < d->p->signs.n; i++) {
		const struct time_sign *sign = &d->p->signs.v[i];
		const struct moment *m =
		    sign->moment == NO_MOMENT ? NULL : &d->m->list.v[sign->moment];
		if (!m || m->kind != MOMENT_WALL)
			continue;
		draw_walls_between(d, walls, from, sign->x);
		from = sign->x;
		if (m == &d->m->list.v[d->m->list.n - 1] && ink(d, m) != STYLE_HINT)
			added = m->walls & ~walls;
		walls = m->walls;
	}
	draw_walls_between(d, walls, from, d->r.w);
	label_new_walls(d, added, from);
}

/* --- signs */

static void draw_clock(const struct drawing *d, const struct time_sign *sign)
{
	int rows = time_rows(d->shape);
	struct buf text = {0};

	time_put_clock(&text, sign->ms);
	for (int y = 0; y < rows; y++)
		puts_at(d, sign->x, y, STYLE_HINT, 0, "╎");
	puts_at(d, sign->x + 1, rows > 1 && !d->shape->tight, STYLE_HINT, 0, buf_str(&text));
	buf_free(&text);
}

/* The text of a moment; a click on it goes to its event. */
static int draw_label(const struct drawing *d, int x, int y, enum style st, const struct moment *m)
{
	int end = puts_at(d, x, y, st, boldness(d, m), m->text);

	spots_add(d->s->spots, (struct rect){d->r.x + x, d->r.y + y, end - x, 1}, "moment %zu %llu",
		  m->step, (unsigned long long)m->record);
	return end;
}

static bool is_last_drawn(const struct moments *all, const struct moment *m)
{
	while (++m < all->list.v + all->list.n)
		if (!m->covered && m->kind != MOMENT_ARRIVAL)
			return false;
	return true;
}

/* Where a step touched no row and delivered no event, its commit or its last word has the accent. */
static bool has_accent(const struct drawing *d, const struct moment *m)
{
	return d->shape->dims && m->look == LOOK_PLAIN && !d->s->touch.nrows &&
	       !d->s->touch.events && !m->minor && (m->commits || is_last_drawn(d->m, m));
}

static void draw_word(const struct drawing *d, const struct time_sign *sign)
{
	const struct moment *m = &d->m->list.v[sign->moment];

	int y = time_lane_row(d->shape, m->from);
	enum style st = ink(d, m);
	enum style fill = has_accent(d, m) ? STYLE_ACCENT : look_style(m);

	if (m->look == LOOK_DOWN && d->shape->dims)
		fill = STYLE_ERROR;
	puts_at(d, sign->x - 1, y, st, 0, " ");
	puts_at(d, draw_label(d, sign->x, y, st == STYLE_HINT ? st : fill, m), y, st, 0, " ");
}

static uint32_t code_at(const struct drawing *d, int x, int y)
{
	struct canvas *c = d->c;

	x += d->r.x, y += d->r.y;
	return x >= 0 && x < c->columns && y >= 0 && y < c->rows ? canvas_at(c, x, y)->code : ' ';
}

/* Where a message leaves a line of its sender; = and - are the lines in ASCII. */
static const char *leaving(uint32_t line, bool down)
{
	if (line == 0x2550)
		return down ? "╤" : "╧";
	return down ? "┬" : "┴";
}

static const char *crossing(uint32_t line)
{
	return line == 0x2550 ? "╪" : line == 0x2500 || line == 0x253c ? "┼" : "│";
}

static const char *arrow_head(const struct canvas *c, bool down)
{
	return down ? "▼" : arrow_up(c);
}

/* From the sender to the row before the receiver, with a head at each other receiver. */
static void draw_shaft(const struct drawing *d, int x, const struct moment *m, bool arrived)
{
	int from = time_lane_row(d->shape, m->from), to = time_lane_row(d->shape, m->to);
	int step = to > from ? 1 : -1;
	enum style st = ink(d, m);

	puts_at(d, x, from, st, 0, leaving(code_at(d, x, from), step > 0));
	for (int y = from + step; y != to; y += step)
		puts_at(d, x, y, st, 0, crossing(code_at(d, x, y)));
	for (unsigned lane = 1; m->also_to >> lane; lane++) {
		bool flying = m->also_flying >> lane & 1 || (!arrived && m->other != NO_MOMENT);

		if (m->also_to >> lane & 1)
			puts_at(d, x, time_lane_row(d->shape, lane) - (flying ? step : 0), st, 0,
				arrow_head(d->c, step > 0));
	}
}

/* A late message: along the gap beside its receiver, or in two pieces where that is taken. */
static void draw_turn(const struct drawing *d, const struct time_sign *sign, const struct moment *m,
		      int gap, int to, unsigned attr)
{
	bool down = to > gap;
	const char *head = arrow_head(d->c, down);

	puts_at(d, sign->x, gap, ink(d, m), 0, down ? "└" : "┌");
	if (sign->broken) {
		puts_at(d, puts_at(d, sign->x + 1, gap, ink(d, m), attr, m->text), gap, ink(d, m),
			attr, "►");
		puts_at(d, sign->turn, gap, ink(d, m), 0, "│");
	} else {
		for (int x = sign->x + 1; x < sign->turn; x++)
			if (code_at(d, x, gap) == ' ')
				puts_at(d, x, gap, ink(d, m), 0, "─");
			else if (code_at(d, x, gap) == 0x2502)
				puts_at(d, x, gap, ink(d, m), 0, "┼");
		puts_at(d, sign->turn, gap, ink(d, m), 0, down ? "┐" : "┘");
	}
	if (sign->named_again)
		puts_at(d, sign->turn + 1, gap, ink(d, m), attr, m->text);
	puts_at(d, sign->turn, to, ink(d, m), 0, head);
}

/* "(3)►S2" on the sender's line. */
static void draw_tight_word(const struct drawing *d, const struct time_sign *sign,
			    const struct moment *m)
{
	int y = time_lane_row(d->shape, m->from);
	bool flies = sign->fate == FATE_FLYING;
	char to[8] = "";
	int x =
	    draw_label(d, sign->x, y,
		       flies && !m->minor && ink(d, m) != STYLE_HINT ? STYLE_ACCENT : ink(d, m), m);

	if (m->to)
		snprintf(to, sizeof to, "S%u", m->to);
	x = puts_at(d, x, y, ink(d, m), boldness(d, m), flies ? "►" : "×");
	puts_at(d, x, y, ink(d, m), boldness(d, m), to);
}

static void draw_message(const struct drawing *d, const struct time_sign *sign)
{
	const struct moment *m = &d->m->list.v[sign->moment];
	int from = time_lane_row(d->shape, m->from), to = time_lane_row(d->shape, m->to);
	bool down = to > from, flies = sign->fate == FATE_FLYING;
	int gap = down ? to - 1 : to + 1, lower = down ? to : from;
	unsigned attr = boldness(d, m);

	if (d->shape->tight && sign->fate != FATE_ARRIVED) {
		draw_tight_word(d, sign, m);
		return;
	}
	draw_shaft(d, sign->x, m, sign->fate == FATE_ARRIVED);
	if (sign->turn > 0)
		draw_turn(d, sign, m, gap, to, attr);
	else if (sign->fate == FATE_ARRIVED)
		puts_at(d, sign->x, to, ink(d, m), 0, arrow_head(d->c, down));
	else
		puts_at(d, sign->x, gap, ink(d, m), 0, !flies ? "×" : arrow_head(d->c, down));
	if (!(sign->turn > 0 && sign->broken && down)) /* else it stands in the line */
		draw_label(d, sign->x + 1, d->shape->tight ? lower : lower - 1,
			   flies && !m->minor && ink(d, m) != STYLE_HINT ? STYLE_ACCENT : ink(d, m),
			   m);
}

/* --- the picture */

static void draw_signs(const struct drawing *d)
{
	const struct time_page *p = d->p;

	for (size_t i = 0; i < p->signs.n; i++)
		if (p->signs.v[i].moment == NO_MOMENT)
			draw_clock(d, &p->signs.v[i]);
	for (size_t i = 0; i < p->signs.n; i++)
		if (p->signs.v[i].moment != NO_MOMENT &&
		    d->m->list.v[p->signs.v[i].moment].kind == MOMENT_WORD)
			draw_word(d, &p->signs.v[i]);
	for (size_t i = 0; i < p->signs.n; i++)
		if (p->signs.v[i].moment != NO_MOMENT &&
		    d->m->list.v[p->signs.v[i].moment].kind != MOMENT_WORD &&
		    d->m->list.v[p->signs.v[i].moment].kind != MOMENT_WALL)
			draw_message(d, &p->signs.v[i]);
}

/* One step on the axis; the present one spans what belongs to it. */
static int draw_tick(const struct drawing *d, int y, int x, size_t step, int until)
{
	size_t now = d->shape->past ? SIZE_MAX : player_step_number(d->s->p);
	char text[24];
	int from = x;

	snprintf(text, sizeof text, step == now ? "►%zu" : "%zu", step);
	x = canvas_puts(d->c, x, y, step == now ? STYLE_STAGE : STYLE_RULE, text);
	if (step == now) {
		x = until - 1 > x ? until - 1 : x;
		x = canvas_puts(d->c, x, y, STYLE_STAGE, "◄");
	}
	spots_add(d->s->spots, (struct rect){from, y, x - from, 1}, "goto %zu", step);
	return x;
}

/* The steps to come, each in a place of its own at the right end; returns where they begin. */
static int draw_steps_to_come(const struct drawing *d, int y, int end)
{
	size_t now = player_step_number(d->s->p), n = player_steps(d->s->p);
	int x = end - 2, room = d->r.w / 3;

	for (size_t k = n; k > now && end - x < room; k--) {
		char text[24];
		int w = snprintf(text, sizeof text, "%zu", k);
		x -= w;
		draw_tick(d, y, x, k, 0);
		if (k > now + 1)
			x = canvas_puts(d->c, x - 2, y, STYLE_RULE, "··") - 2;
	}
	return x;
}

/* What the next step does. */
static void draw_next(const struct drawing *d, int y, int x, int end)
{
	const char *next = player_next_command(d->s->p);
	int room = end - x - 12;
	struct buf b = {0};

	if (!next[0] || room <= 12)
		return;
	put_fitting(d->c, &b, (struct bytes){next, strcspn(next, "\n")}, room, false);
	x = canvas_puts_right(d->c, end - 3, y, STYLE_RULE, buf_str(&b));
	canvas_puts(d->c, x - 7, y, STYLE_RULE, " next: ");
	canvas_puts(d->c, end - 3, y, STYLE_RULE, " ");
	buf_free(&b);
}

/* The steps under the places where they began; newest: the page ends with the present one. */
static void draw_axis(const struct drawing *d, int y, bool newest)
{
	const struct time_page *p = d->p;
	int end = d->r.x + d->r.w + 1, x = 0;
	size_t first = p->nticks ? p->tick[0].step : player_step_number(d->s->p);

	canvas_fill(d->c, (struct rect){0, y, end, 1}, STYLE_RULE, 0x2500);
	x = canvas_puts(d->c, 1, y, STYLE_RULE, " step ");
	if (first > 2)
		x = canvas_printf(d->c, x, y, STYLE_RULE, "1..%zu ", first - 1);
	else if (first == 2)
		x = canvas_puts(d->c, x, y, STYLE_RULE, "1 ");
	for (int i = 0; i < p->nticks; i++) {
		int at = d->r.x + p->tick[i].x, until = d->r.x + p->width;
		x = draw_tick(d, y, at > x ? at : x, p->tick[i].step, until);
	}
	if (!newest)
		return;
	if (!p->nticks || p->tick[p->nticks - 1].step != player_step_number(d->s->p))
		x = draw_tick(d, y, x + 1, player_step_number(d->s->p), 0);
	draw_next(d, y, x, draw_steps_to_come(d, y, end));
}

enum { STARTS_MAX = 33 };

/* Where the steps begin that the trace holds; returns their number. */
static size_t list_starts(const struct scene *s, const struct trace *t, struct step_start *starts)
{
	size_t n = 0, now = player_step_number(s->p);

	for (size_t k = player_first_traced(s->p); k <= now && n < STARTS_MAX; k++) {
		uint64_t record = player_step_record(s->p, k);
		if (record >= t->first || k == now) /* the oldest records may be gone */
			starts[n++] = (struct step_start){k, record < t->first ? t->first : record};
	}
	return n;
}

/* They hold where no record says that they have changed. */
static uint16_t walls_now(const struct world *w)
{
	unsigned walls = 0;

	for (unsigned i = 1; i < w->nmembers; i++)
		if (w->cut[i][i + 1] || w->cut[i + 1][i])
			walls |= 1u << i;
	return (uint16_t)walls;
}

static enum time_form form_for(int columns)
{
	return columns >= 84 ? TIME_FULL : TIME_SHORT;
}

void time_read(const struct scene *s, int columns, bool clients, uint64_t most, struct moments *m)
{
	const struct trace *t = player_trace(s->p);
	struct step_start starts[STARTS_MAX];

	*m = (struct moments){.clients = clients,
			      .served = s->v->clients != NULL,
			      .followed = s->v->followed,
			      .folded = s->kube && !s->v->unfolded,
			      .walls = walls_now(s->w)};
	if (!t)
		return;
	size_t n = list_starts(s, t, starts);
	uint64_t first = n && starts[0].record < t->end ? starts[0].record : t->end;
	if (m->folded) /* few of the records are shown */
		most = TRACE_RING / 4;
	if (n && starts[0].step == 0 && player_first_step_input(s->p)) /* set-up is not drawn */
		first = n > 1 && starts[1].record < t->end ? starts[1].record : t->end;
	m->cut =
	    t->end - first > most || t->first > player_step_record(s->p, player_first_traced(s->p));
	if (t->end - first > most)
		first = t->end - most;
	size_t step = 0;
	for (size_t k = 0; k < n && starts[k].record <= first; k++)
		step = starts[k].step;
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		m->line[i] = (uint8_t)line_before(s, t, first, player_step_roles(s->p, step), i);
	moments_read(m, t, first, starts, n, form_for(columns));
}

void time_draw_page(const struct scene *s, struct canvas *c, struct rect r,
		    const struct time_shape *shape, const struct moments *m, size_t start,
		    size_t limit, int axis)
{
	struct time_page p = {0};

	time_place(&p, shape, m, start, limit);
	struct drawing d = {s, c, shape, m, &p, r};
	struct rect before = canvas_clip(c, r);
	if (shape->clients)
		draw_line(&d, 0, 0, r.w, LIFELINE_FOLLOWS);
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		draw_lane(&d, i, time_line_at(m, start, i));
	draw_walls(&d, walls_at_start(m, start));
	draw_signs(&d);
	canvas_clip(c, before);
	if (axis >= 0)
		draw_axis(&d, axis, limit == m->list.n && !shape->past);
	time_page_free(&p);
}

size_t time_view_limit(const struct time_view *view, const struct trace *t)
{
	size_t limit = view->m.list.n;

	while (limit > view->start && view->m.list.v[limit - 1].record >= t->end)
		limit--;
	return limit;
}
