/* Where everything in the time picture stands (time_picture.h): pure functions of the moments.
 *
 * Each row knows its first free column.  A word takes the next free place of its line; a message
 * takes the first column that is free on all rows from its sender to its receiver.  It keeps that
 * place whatever becomes of it: one that arrives late bends to where it arrives.
 */
#include "tui/diagrams/time_picture.h"

#include <string.h>

#include "base/text.h"

enum {
	ROWS_MAX = 2 * LANES_MAX,
	PADDED_FROM = 100, /* columns from which the lifeline shows between words */
	LONG_RUN = 16	   /* columns after which the eye has lost a line */
};

/* A late message runs along the row next to its receiver, in these columns. */
struct run {
	int row, from, to;
};

struct placing {
	struct time_page *p;
	const struct time_shape *s;
	const struct moments *m;
	size_t first, limit;
	int rows, free[ROWS_MAX];
	int64_t ms;	/* the clock, as far as it has been drawn */
	int commit_end; /* the column after the leader's newest commit */
	size_t step;
	VEC(struct run) runs;
};

int time_lane_row(const struct time_shape *s, unsigned lane)
{
	return ((int)lane - !s->clients) * (s->tight ? 1 : 2);
}

int time_rows(const struct time_shape *s)
{
	return time_lane_row(s, s->members) + 1;
}

static int columns_of(const char *text)
{
	return text_columns(bytes_of(text));
}

static int last_free(const struct placing *a, int from, int to)
{
	int x = 0;

	for (int y = from; y <= to; y++)
		x = a->free[y] > x ? a->free[y] : x;
	return x;
}

static void occupy(struct placing *a, int row, int to)
{
	if (a->free[row] < to)
		a->free[row] = to;
}

static struct time_sign *add_sign(struct placing *a, size_t moment, int x)
{
	vec_push(&a->p->signs, (struct time_sign){.moment = moment, .x = x});
	return &a->p->signs.v[a->p->signs.n - 1];
}

static struct time_sign *sign_of(const struct placing *a, size_t moment)
{
	for (size_t i = a->p->signs.n; i > 0; i--)
		if (a->p->signs.v[i - 1].moment == moment)
			return &a->p->signs.v[i - 1];
	return NULL;
}

/* --- messages */

/* Drawn straight, a message would stand before what its receiver did between. */
static bool is_late(const struct placing *a, size_t i)
{
	const struct moment *v = a->m->list.v, *sent = &v[i];

	if (v[sent->other].ms > a->ms)
		return true;
	for (size_t k = i < a->first ? a->first : i + 1; k < sent->other; k++) {
		const struct moment *q = &v[k];
		const struct time_sign *before;
		if (q->covered)
			continue;
		if (q->kind == MOMENT_WALL)
			continue;
		if (q->kind != MOMENT_ARRIVAL && q->from == sent->to)
			return true;
		if (q->kind != MOMENT_ARRIVAL || q->to != sent->to || q->lost)
			continue;
		if (q->other > i || ((before = sign_of(a, q->other)) && before->turn))
			return true;
	}
	return false;
}

static enum fate fate_of(const struct placing *a, const struct moment *m)
{
	if (m->other == NO_MOMENT || m->other >= a->limit)
		return FATE_FLYING;
	return m->lost ? FATE_LOST : FATE_ARRIVED;
}

/* Without rows between the lines, what is on its way is a word of its sender: "(3)►S2". */
static int place_tight_word(struct placing *a, size_t i, enum fate fate)
{
	int row = time_lane_row(a->s, a->m->list.v[i].from), x = a->free[row];

	add_sign(a, i, x)->fate = (uint8_t)fate;
	occupy(a, row, x + columns_of(a->m->list.v[i].text) + 5);
	return x;
}

static int place_straight(struct placing *a, size_t i, enum fate fate)
{
	const struct moment *m = &a->m->list.v[i];
	int from = time_lane_row(a->s, m->from), to = time_lane_row(a->s, m->to);
	int top = from < to ? from : to, bottom = from < to ? to : from;
	int x = last_free(a, top, bottom);

	add_sign(a, i, x)->fate = (uint8_t)fate;
	for (int y = top; y <= bottom; y++)
		occupy(a, y, x + (y == from || y == to || m->also_to ? 2 : 1));
	occupy(a, a->s->tight ? bottom : bottom - 1, x + columns_of(m->text) + 2);
	return x;
}

/* -1: it is drawn when it arrives. */
static int place_message(struct placing *a, size_t i)
{
	const struct moment *m = &a->m->list.v[i];
	enum fate fate = fate_of(a, m);
	bool late = fate == FATE_ARRIVED && m->other != i && is_late(a, i);

	if (a->s->tight && fate != FATE_ARRIVED)
		return place_tight_word(a, i, fate);
	if (a->s->tight && late)
		return -1;
	int x = place_straight(a, i, fate);
	if (late)
		sign_of(a, i)->turn = -1; /* known when it arrives */
	return x;
}

/* A message that could not be drawn straight arrives here.  -1: nothing is drawn. */
static int place_arrival(struct placing *a, const struct moment *m)
{
	struct time_sign *sign = sign_of(a, m->other);
	int to = time_lane_row(a->s, m->to), from = time_lane_row(a->s, m->from);
	int gap = to > from ? to - 1 : to + 1;

	if (a->s->tight && !sign && !m->lost)
		return place_straight(a, m->other, FATE_ARRIVED);
	if (!sign || !sign->turn)
		return -1;
	int x = sign->x + 1;
	x = a->free[to] > x ? a->free[to] : x;
	x = a->free[gap] > x ? a->free[gap] : x;
	sign->turn = x;
	for (size_t i = 0; i < a->runs.n; i++) {
		const struct run *r = &a->runs.v[i];
		sign->broken = sign->broken || (r->row == gap && r->from < x && sign->x < r->to);
	}
	vec_push(&a->runs, (struct run){gap, sign->x, x});
	occupy(a, to, x + 2);
	sign->named_again = sign->broken || x - sign->x > LONG_RUN;
	occupy(a, gap, x + 2 + (sign->named_again ? columns_of(m->text) : 0));
	return x;
}

/* --- all that happens */

static int place_word(struct placing *a, size_t i)
{
	const struct moment *m = &a->m->list.v[i];
	int row = time_lane_row(a->s, m->from), x = a->free[row];
	int padding = a->s->clients && a->s->columns >= PADDED_FROM ? 2 : 1;

	if (m->minor) /* a follower applies after the leader's commit, even if no arrow says so */
		x = max_int(x, a->commit_end);
	add_sign(a, i, x + padding - 1);
	occupy(a, row, x + columns_of(m->text) + 2 * padding - 1);
	if (m->commits)
		a->commit_end = a->free[row];
	return x;
}

/* What is new stands to the right of all that is old. */
static void begin_step(struct placing *a, size_t step)
{
	int x = 0;

	a->step = step;
	for (size_t i = 0; i < a->p->signs.n; i++)
		x = a->p->signs.v[i].x + 1 > x ? a->p->signs.v[i].x + 1 : x;
	for (int y = 0; y < a->rows; y++)
		occupy(a, y, x);
}

/* The clock has moved: a bar through all rows, and the time beside it. */
static void move_clock(struct placing *a, int64_t ms)
{
	int x = last_free(a, 0, a->rows - 1), label = a->rows > 1 && !a->s->tight;
	struct buf text = {0};

	add_sign(a, NO_MOMENT, x)->ms = ms;
	time_put_clock(&text, ms);
	for (int y = 0; y < a->rows; y++)
		occupy(a, y, x + 2);
	occupy(a, label, x + (int)text.n + 2);
	buf_free(&text);
}

/* Walls stand in the rows between the lines, and begin and end where nothing else is. */
static int place_wall(struct placing *a, size_t i)
{
	int x = last_free(a, 0, a->rows - 1);

	add_sign(a, i, x);
	return x;
}

static void tick(struct placing *a, int x, size_t step)
{
	struct time_page *p = a->p;

	if (x >= 0 && p->nticks < TICKS_MAX && (!p->nticks || p->tick[p->nticks - 1].step != step))
		p->tick[p->nticks++] = (struct time_tick){x, step};
}

static void place_moment(struct placing *a, size_t i)
{
	const struct moment *m = &a->m->list.v[i];

	if (m->covered)
		return;
	if (m->step != a->step)
		begin_step(a, m->step);
	if (m->ms > a->ms)
		move_clock(a, m->ms);
	a->ms = m->ms;
	int x = m->kind == MOMENT_WALL	    ? place_wall(a, i)
		: m->kind == MOMENT_WORD    ? place_word(a, i)
		: m->kind == MOMENT_MESSAGE ? place_message(a, i)
					    : place_arrival(a, m);
	tick(a, x, m->step);
}

/* What is on its way when the page begins.  Messages to a paused member pile up and would fill
 * every page, so only the newest of each link are repeated. */
static void place_in_flight(struct placing *a)
{
	enum { PER_LINK = 3, LOOK_BACK = 1024 /* moments */ };
	uint8_t count[LANES_MAX][LANES_MAX] = {{0}};
	size_t chosen[LANES_MAX * LANES_MAX * PER_LINK], n = 0;

	for (size_t i = a->first; i > 0 && a->first - i < LOOK_BACK; i--) {
		const struct moment *m = &a->m->list.v[i - 1];

		if (m->kind == MOMENT_MESSAGE && !m->covered &&
		    (m->other == NO_MOMENT || m->other >= a->first) &&
		    count[m->from][m->to] < PER_LINK) {
			count[m->from][m->to]++;
			chosen[n++] = i - 1;
		}
	}
	while (n > 0)
		place_message(a, chosen[--n]);
}

void time_place(struct time_page *p, const struct time_shape *s, const struct moments *m,
		size_t first, size_t limit)
{
	const struct moment *v = m->list.v;
	struct placing a = {
	    .p = p, .s = s, .m = m, .first = first, .limit = limit, .rows = time_rows(s)};

	p->signs.n = 0;
	p->nticks = p->width = 0;
	if (first >= limit)
		return;
	a.step = v[first].step;
	a.ms = v[first ? first - 1 : 0].ms;
	place_in_flight(&a);
	for (size_t i = first; i < limit; i++)
		place_moment(&a, i);
	p->width = last_free(&a, 0, a.rows - 1) - 1;
	if (v[limit - 1].kind == MOMENT_WALL && v[limit - 1].walls && limit == m->list.n)
		p->width += LONG_RUN; /* a new partition needs room to be seen */
	vec_free(&a.runs);
}

void time_page_free(struct time_page *p)
{
	vec_free(&p->signs);
}

/* --- pages */

static size_t step_end(const struct moments *m, size_t i)
{
	size_t k = i;

	while (k < m->list.n && m->list.v[k].step == m->list.v[i].step)
		k++;
	return k;
}

static int width_of(struct time_page *p, const struct time_shape *s, const struct moments *m,
		    size_t first, size_t limit)
{
	time_place(p, s, m, first, limit);
	return p->width;
}

/* Half of what is too much goes at a time, so a long step costs little more than what is shown. */
static size_t drop_oldest(struct time_page *p, const struct time_shape *s, const struct moments *m,
			  size_t start, size_t limit)
{
	size_t from = start, to = limit;

	while (from + 1 < to) {
		size_t middle = from + (to - from) / 2;
		if (width_of(p, s, m, middle, limit) > s->columns)
			from = middle;
		else
			to = middle;
	}
	return to;
}

static void cover_minor(struct moments *m, size_t start)
{
	for (size_t i = start; i < m->list.n; i++)
		m->list.v[i].covered =
		    m->list.v[i].covered || m->list.v[i].minor || m->list.v[i].optional;
}

size_t time_page_before(const struct time_shape *s, const struct moments *m, size_t start)
{
	enum { MOMENTS_MAX = 256 };
	struct time_page p = {0};
	size_t first = start > MOMENTS_MAX ? start - MOMENTS_MAX : 0;

	if (width_of(&p, s, m, first, start) > s->columns)
		first = drop_oldest(&p, s, m, first, start);
	time_page_free(&p);
	return first;
}

static bool changes_role_or_log(const struct moments *m, size_t start)
{
	for (size_t i = start; i < m->list.n; i++)
		if (m->list.v[i].look != LOOK_PLAIN || m->list.v[i].line != LIFELINE_SAME)
			return true;
	return false;
}

static bool is_routine(const struct moment *m)
{
	return m->routine;
}

static bool is_between_members(const struct moment *m)
{
	return m->kind == MOMENT_MESSAGE && m->from && m->to;
}

static bool is_plain_message(const struct moment *m)
{
	return is_between_members(m) && m->look != LOOK_ENTRY && !m->lost && !m->rejects;
}

static bool is_lost_or_without_entries(const struct moment *m)
{
	return is_between_members(m) && (m->lost || m->look != LOOK_ENTRY);
}

static bool is_storage_word(const struct moment *m)
{
	return m->stores && !m->commits;
}

/* Covers the matching moments, except messages that are still in flight. */
static void cover(struct moments *m, size_t start, bool (*matches)(const struct moment *))
{
	for (size_t i = start; i < m->list.n; i++) {
		struct moment *x = &m->list.v[i];

		if (!matches(x) || (x->kind == MOMENT_MESSAGE && x->other == NO_MOMENT))
			continue;
		x->covered = true;
		if (x->kind == MOMENT_MESSAGE)
			m->list.v[x->other].covered = true;
	}
}

static bool changes_role(const struct moments *m, size_t start)
{
	for (size_t i = start; i < m->list.n; i++)
		if (m->list.v[i].look > LOOK_ENTRY)
			return true;
	return false;
}

/* Covers or shows the messages from `start` on that have the sender and the label of `like`. */
static void cover_broadcast(struct moments *m, size_t start, const struct moment *like,
			    bool covered)
{
	for (struct moment *x = m->list.v + start; x < m->list.v + m->list.n; x++)
		if (is_between_members(x) && x->other != NO_MOMENT && x->from == like->from &&
		    x->lost == like->lost && strcmp(x->text, like->text) == 0)
			x->covered = m->list.v[x->other].covered = covered;
}

/* Shows messages with entries and rejections again, newest first, while the page has room. */
static void uncover_entries(struct time_page *p, const struct time_shape *s, struct moments *m,
			    size_t start)
{
	for (size_t i = m->list.n; i-- > start;) {
		const struct moment *x = &m->list.v[i];

		if (!x->covered || !is_between_members(x) || x->routine ||
		    (x->look != LOOK_ENTRY && !x->rejects))
			continue;
		cover_broadcast(m, start, x, false);
		if (width_of(p, s, m, start, m->list.n) > s->columns) {
			cover_broadcast(m, start, x, true);
			return;
		}
	}
}

/* Shows again where each member began its pre-votes, if the page has room. */
static void uncover_pre_candidates(struct time_page *p, const struct time_shape *s,
				   struct moments *m, size_t start)
{
	unsigned seen = 0;

	for (struct moment *x = m->list.v + start; x < m->list.v + m->list.n; x++) {
		if (x->kind != MOMENT_WORD || !x->routine || seen >> x->from & 1)
			continue;
		seen |= 1U << x->from;
		x->covered = false;
		x->covered = width_of(p, s, m, start, m->list.n) > s->columns;
	}
}

/* Lost messages, rejections and entries give way only to a change of role. */
static size_t fit_one_step(struct time_page *p, const struct time_shape *s, struct moments *m,
			   size_t start)
{
	enum { WITHOUT_ROLE_CHANGE = 3 };
	static bool (*const lesser[])(const struct moment *) = {
	    is_routine, is_storage_word, is_plain_message, is_lost_or_without_entries,
	    is_between_members};
	size_t levels = changes_role(m, start)		? sizeof lesser / sizeof *lesser
			: changes_role_or_log(m, start) ? WITHOUT_ROLE_CHANGE
							: 0;
	size_t level = 0;

	if (width_of(p, s, m, start, m->list.n) <= s->columns)
		return start;
	cover_minor(m, start);
	while (level < levels && width_of(p, s, m, start, m->list.n) > s->columns)
		cover(m, start, lesser[level++]);
	if (width_of(p, s, m, start, m->list.n) > s->columns)
		start = drop_oldest(p, s, m, start, m->list.n);
	if (level > WITHOUT_ROLE_CHANGE)
		uncover_entries(p, s, m, start);
	if (level)
		uncover_pre_candidates(p, s, m, start);
	return start;
}

/* Whole steps are added while they fit.  When one does not, a page begins with the earliest step
 * from which on all takes six tenths of the width at most, or with the new one alone. */
size_t time_page_start(const struct time_shape *s, struct moments *m)
{
	struct time_page p = {0};
	size_t start = 0;

	for (size_t i = 0, end; i < m->list.n; i = end) {
		end = step_end(m, i);
		if (width_of(&p, s, m, start, end) <= s->columns)
			continue;
		do
			start = step_end(m, start);
		while (start < i && width_of(&p, s, m, start, end) > s->columns * 6 / 10);
		start = start < i ? start : i;
	}
	start = fit_one_step(&p, s, m, start);
	time_page_free(&p);
	return start;
}

/* An fsync implies the append before it, also across steps. */
static void cover_synced_appends(struct moments *m, size_t first)
{
	for (struct moment *x = m->list.v + first; x + 1 < m->list.v + m->list.n; x++)
		if (is_storage_word(x) && is_storage_word(x + 1) && x->from == x[1].from &&
		    strcmp(x->text, trace_kind_name(TRACE_APPEND)) == 0)
			x->covered = true;
}

size_t time_page_keep_request(const struct time_shape *s, struct moments *m, size_t start)
{
	enum { MOMENTS_MAX = 64 };
	struct moment saved[MOMENTS_MAX], *v = m->list.v;
	struct time_page p = {0};
	size_t n = m->list.n, first = n;

	while (first > 0 && !v[first - 1].request)
		first--;
	if (s->tight || s->clients || !first || n - first >= MOMENTS_MAX)
		return start;
	first--;
	memcpy(saved, v + first, (n - first) * sizeof *v);
	if (!moments_merge_broadcasts(m, first))
		return start;
	cover_synced_appends(m, first);
	/* A reply takes the place of the apply before it, if that keeps the page. */
	if (n - first > 2 && v[n - 1].kind == MOMENT_WORD && !v[n - 1].stores &&
	    is_storage_word(&v[n - 2]) && v[n - 2].from == v[n - 1].from &&
	    v[n - 2].step != v[n - 1].step && width_of(&p, s, m, first, n) > s->columns)
		v[n - 2].covered = true;
	if (width_of(&p, s, m, first < start ? first : start, n) > s->columns)
		memcpy(v + first, saved, (n - first) * sizeof *v);
	else if (first < start)
		start = first;
	time_page_free(&p);
	return start;
}
