#include "tui/diagrams/lease_line.h"

#include <inttypes.h>

enum {
	TAIL = 10, /* columns kept free to the right of now */
	TICKS_PER_LABEL = 3,
	TTLS_SHOWN = 4 /* how far the axis reaches back */
};

static int64_t known_since(const struct lease_life *life)
{
	return life->nchanges ? life->changes[life->nchanges - 1]->ms : life->w->now_ms;
}

/* 1, 2, 5, 10, 20, 50 ... seconds */
static int64_t next_tick(int64_t ms)
{
	int64_t leading = ms;

	while (leading >= 10)
		leading /= 10;
	return leading == 2 ? ms / 2 * 5 : ms * 2;
}

struct lease_axis lease_axis_for(struct rect r, const struct lease_life *lives, int n)
{
	int64_t now = lives->w->now_ms, start = now;
	int pitch = r.w >= 66 ? 6 : 4;

	for (int i = 0; i < n; i++) {
		const struct lease_change *end = lives[i].end;
		int64_t limit = (end ? end->ms : now) - TTLS_SHOWN * lives[i].ttl * 1000;
		int64_t since = known_since(&lives[i]) > limit ? known_since(&lives[i]) : limit;

		start = since < start ? since : start;
		pitch = max_int(pitch, decimal_digits((uint64_t)lives[i].ttl) + 2);
	}
	int64_t ticks = max_int((r.w - TAIL) / pitch, 2), tick = 1000;
	while (now - start / tick * tick > ticks * tick)
		tick = next_tick(tick);
	return (struct lease_axis){r.x, r.x + r.w, pitch, start / tick * tick, tick, now};
}

static int column_at(const struct lease_axis *axis, int64_t ms)
{
	int64_t offset = (ms - axis->start_ms) * axis->pitch / axis->tick_ms;

	return offset < 0		      ? axis->x
	       : offset > axis->end - axis->x ? axis->end
					      : axis->x + (int)offset;
}

static int lease_axis_now(const struct lease_axis *axis)
{
	return column_at(axis, axis->now_ms);
}

void draw_lease_axis(struct canvas *c, int y, const struct lease_axis *axis)
{
	int now = lease_axis_now(axis);
	scoped(buf) label = {0};

	for (int64_t ms = axis->start_ms; ms < axis->now_ms;
	     ms += TICKS_PER_LABEL * axis->tick_ms) {
		buf_clear(&label);
		time_put_clock(&label, ms);
		if (column_at(axis, ms) + (int)label.n < now)
			canvas_puts(c, column_at(axis, ms), y, STYLE_HINT, buf_str(&label));
	}
	canvas_puts(c, now, y, STYLE_HINT, "now");
}

/* From the grant to `until`.  */
static void draw_past(struct canvas *c, int y, const struct lease_axis *axis,
		      const struct lease_life *life, int64_t until)
{
	int64_t ms = known_since(life) > axis->start_ms ? known_since(life) : axis->start_ms;
	int end = column_at(axis, until), used = 0;

	for (int64_t next; ms < until; ms = next) {
		int64_t left = lease_life_seconds_at(life, ms);
		int x = column_at(axis, ms), from = max_int(x, used);

		next = (ms / axis->tick_ms + 1) * axis->tick_ms;
		canvas_fill(c,
			    (struct rect){from, y, min_int(column_at(axis, next), end) - from, 1},
			    STYLE_RULE, GLYPH_RULE);
		if (left >= 0 && x > used && x + decimal_digits((uint64_t)left) < end)
			used = canvas_printf(c, x, y, STYLE_NORMAL, "%" PRId64, left);
	}
}

/* Shades the periods in which no leader counted; returns whether there are any. */
static bool draw_outages(struct canvas *c, int y, const struct lease_axis *axis,
			 const struct lease_life *life)
{
	bool shaded = false;

	for (size_t i = 0; i < life->nchanges; i++) {
		const struct lease_change *change = life->changes[i];
		int64_t until = i ? life->changes[i - 1]->ms : axis->now_ms;

		if (change->kind != LEASE_CHANGE_LEADER_LOST || until == change->ms ||
		    until < axis->start_ms)
			continue;
		int from = column_at(axis, change->ms),
		    to = max_int(column_at(axis, until), from + 1);
		for (int x = from; x < to && x < c->columns && y < c->rows; x++)
			if (canvas_at(c, x, y)->style == STYLE_RULE) {
				canvas_fill(c, (struct rect){x, y, 1, 1}, STYLE_RULE, GLYPH_SHADE);
				shaded = true;
			}
	}
	return shaded;
}

static void draw_future(struct canvas *c, int x, int y, const struct lease_axis *axis,
			const struct lease_life *life)
{
	int64_t expiry = lease_life_expiry_ms(life);
	scoped(buf) label = {0};

	buf_puts(&label, "ends ");
	time_put_clock(&label, expiry);
	int at = clamp_int(column_at(axis, expiry), x + 1, axis->end - (int)label.n);
	for (x++; x < at - 1; x += 2)
		canvas_puts(c, x, y, STYLE_HINT, "· ");
	if (life->left_ms && at + (int)label.n <= axis->end)
		canvas_puts(c, at, y, STYLE_HINT, buf_str(&label));
}

bool draw_lease_line(struct canvas *c, int y, const struct lease_axis *axis,
		     const struct lease_life *life, enum style now)
{
	const struct lease_change *end = life->end;
	int64_t until = end ? end->ms : axis->now_ms;
	int x = column_at(axis, until);
	scoped(buf) status = {0};

	draw_past(c, y, axis, life, until);
	bool shaded = draw_outages(c, y, axis, life);

	if (end) {
		lease_life_put_status(&status, life);
		int length = x + 2 + (int)status.n <= axis->end ? (int)status.n
								: (int)strcspn(status.p, " ");
		canvas_printf(c, x, y, STYLE_ERROR, "× %.*s", length, status.p);
	} else if (life->left_ms < 0) {
		canvas_puts(c, x, y, STYLE_CHANGED, "stopped");
	} else {
		x = canvas_printf(c, x, y, now, "%" PRId64, lease_life_seconds_at(life, until));
		if (now == STYLE_ACCENT && x + (int)strlen(" s left") <= axis->end)
			x = canvas_puts(c, x, y, now, " s left");
		draw_future(c, x, y, axis, life);
	}
	return shaded;
}

/* A bar of so many eighths of a row, which stands on row y. */
static void draw_bar(struct canvas *c, int x, int y, enum style st, int64_t eighths)
{
	enum { GLYPH_ONE_EIGHTH = 0x2581 };

	for (; eighths > 0; eighths -= 8)
		canvas_fill(c, (struct rect){x, y--, 1, 1}, st,
			    GLYPH_ONE_EIGHTH + (uint32_t)(eighths < 8 ? eighths - 1 : 7));
}

void draw_lease_level(struct canvas *c, int y, int rows, const struct lease_axis *axis,
		      const struct lease_life *life, enum style st)
{
	const struct lease_change *end = life->end;
	int64_t until = end ? end->ms : axis->now_ms;
	int last = column_at(axis, until) - (end != NULL);
	int full = rows * 8 - 1; /* a gap parts the bars from the row above */

	for (int x = column_at(axis, known_since(life)); x <= last && life->ttl; x++) {
		int64_t ms = axis->start_ms + ((x - axis->x + 1) * axis->tick_ms - 1) / axis->pitch;
		int64_t left = lease_life_seconds_at(life, ms < until ? ms : until);

		if (left < 0)
			continue;
		draw_bar(c, x, y + rows - 1, st,
			 left < life->ttl ? 1 + left * (full - 1) / life->ttl : full);
	}
}

/* The longest label of at most `room` columns; empty if none fits. */
static void choose_label(struct buf *label, const struct lease_change *change, int room)
{
	for (int brief = 0; brief < 2; brief++) {
		buf_clear(label);
		lease_change_put(label, change, brief);
		if ((int)label->n <= room)
			return;
	}
	buf_clear(label);
}

void draw_lease_changes(struct canvas *c, int y, const struct lease_axis *axis,
			const struct lease_life *life, enum style newest)
{
	scoped(buf) label = {0};
	int limit = axis->end + 1; /* newer labels occupy the columns from here on */

	for (size_t i = 0; i < life->nchanges && life->changes[i]->ms >= axis->start_ms; i++) {
		int x = column_at(axis, life->changes[i]->ms);
		enum style st = i ? STYLE_HINT : newest;

		if (x >= limit)
			continue;
		canvas_puts(c, x, y, st, arrow_up(c));
		choose_label(&label, life->changes[i], limit - x - 3);
		canvas_puts(c, x + 2, y, st, buf_str(&label));
		limit = x;
		if (!label.n && (i == 0 || life->changes[i]->kind == LEASE_CHANGE_CHECKPOINT)) {
			choose_label(&label, life->changes[i], x - axis->x - 1); /* to its left */
			limit = canvas_puts_right(c, x - 1, y, st, buf_str(&label)) - 1;
		}
	}
}
