#include "tui/diagrams/time_sheet.h"

enum { MARGIN = 15, RECORDS_MAX = 16384, TIGHT_FROM = 4 };

/* --- which moments stand on which page */

static bool fits(struct time_page *p, const struct time_sheet *t, size_t start, size_t limit)
{
	time_place(p, &t->shape, &t->m, start, limit);
	return p->width <= t->shape.columns;
}

static size_t step_behind(const struct moments *m, size_t i)
{
	size_t step = m->list.v[i].step;

	while (i < m->list.n && m->list.v[i].step == step)
		i++;
	return i;
}

/* The greatest limit up to `most` that fits, at least start + 1.  The cost depends on the page, not
 * on the length of the step. */
static size_t longest_fit(struct time_page *p, const struct time_sheet *t, size_t start,
			  size_t most)
{
	size_t good = start + 1, bad = start + 2;

	while (bad <= most && fits(p, t, start, bad)) {
		good = bad;
		bad += bad - start;
	}
	if (bad > most && fits(p, t, start, most))
		return most;
	for (bad = bad < most ? bad : most; good + 1 < bad;) {
		size_t middle = good + (bad - good) / 2;
		if (fits(p, t, start, middle))
			good = middle;
		else
			bad = middle;
	}
	return good;
}

/* Where the page ends that begins with `start`. */
static size_t page_end(struct time_page *p, const struct time_sheet *t, size_t start)
{
	size_t step_end = step_behind(&t->m, start), end = longest_fit(p, t, start, step_end);

	if (end < step_end)
		return end;
	while (end < t->m.list.n) {
		size_t next = step_behind(&t->m, end);
		if (!fits(p, t, start, next))
			break;
		end = next;
	}
	return end;
}

void time_sheet_cut(struct time_sheet *t, const struct scene *s, int columns, bool clients)
{
	struct time_page p = {0};

	*t = (struct time_sheet){.shape = {.members = s->w->nmembers,
					   .clients = clients,
					   .tight = s->w->nmembers >= TIGHT_FROM,
					   .columns = columns - MARGIN - 1}};
	time_read(s, t->shape.columns, t->shape.clients, RECORDS_MAX, &t->m);
	for (size_t i = 0; i < t->m.list.n; i = t->ends.v[t->ends.n - 1])
		vec_push(&t->ends, page_end(&p, t, i));
	time_page_free(&p);
}

void time_sheet_free(struct time_sheet *t)
{
	vec_free(&t->ends);
	moments_free(&t->m);
}

/* --- pictures */

int time_sheet_rows(const struct time_sheet *t)
{
	return time_rows(&t->shape) + 1;
}

/* What a member was before the moment `limit`. */
static enum role role_at(const struct time_sheet *t, size_t limit, unsigned member)
{
	enum lifeline line = time_line_at(&t->m, limit, member);

	for (size_t i = limit; i > 0 && line == LIFELINE_FOLLOWS; i--) {
		const struct moment *m = &t->m.list.v[i - 1];
		if (m->from == member && m->look == LOOK_CANDIDATE)
			return ROLE_CANDIDATE;
		if (m->from == member && m->line != LIFELINE_SAME)
			break;
	}
	return line == LIFELINE_LEADS  ? ROLE_LEADER
	       : line == LIFELINE_DOWN ? ROLE_DOWN
				       : ROLE_FOLLOWER;
}

static void draw_role(const struct scene *s, struct canvas *c, int x, int y, unsigned member,
		      enum role role)
{
	canvas_fill(c, (struct rect){x + 1, y, MARGIN - 2, 1}, role_style(role), ' ');
	if (s->w->sole_endpoint)
		canvas_puts(c, x + 2, y, role_style(role), address_name(s->w->sole_endpoint));
	else
		canvas_printf(c, x + 1, y, role_style(role), "%sS%u %s", role_glyph(role), member,
			      role_word(role));
}

static void draw_page(const struct time_sheet *t, const struct scene *s, struct canvas *c,
		      struct rect r, size_t page)
{
	size_t start = page ? t->ends.v[page - 1] : 0, limit = t->ends.v[page];

	if (t->shape.clients)
		canvas_puts(c, r.x + 1, r.y, STYLE_NORMAL, "clients");
	for (unsigned i = 1; i <= t->shape.members; i++)
		draw_role(s, c, r.x, r.y + time_lane_row(&t->shape, i), i, role_at(t, limit, i));
	time_draw_page(s, c,
		       (struct rect){r.x + MARGIN, r.y, t->shape.columns, time_rows(&t->shape)},
		       &t->shape, &t->m, start, limit, r.y + time_rows(&t->shape));
}

void time_sheet_draw(const struct time_sheet *t, const struct scene *s, struct canvas *c,
		     struct rect r, size_t first)
{
	int h = time_sheet_rows(t);

	for (int y = r.y; first < t->ends.n && y + h <= r.y + r.h; y += h)
		draw_page(t, s, c, (struct rect){r.x, y, r.w, h}, first++);
}
