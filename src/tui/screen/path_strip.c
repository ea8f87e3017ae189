/* Draws the path strip (tui/model/strip.h). */
#include "tui/screen/screen.h"

enum { ELLIPSIS = 3 };

static int span_width(const int *width, int from, int to, int gap)
{
	int total = -gap;

	for (int i = from; i <= to; i++)
		total += width[i] + gap;
	return total;
}

/* Passed stations are dropped until the current one is visible. */
static int first_shown(const struct strip *strip, const int *width, int room)
{
	int from = 0, tail = strip->current + 1 < strip->n ? ELLIPSIS : 0;

	while (from < strip->current &&
	       (from ? ELLIPSIS : 0) + span_width(width, from, strip->current, 1) + tail > room)
		from++;
	return from;
}

void draw_strip(const struct strip *strip, struct canvas *c, int x, int y)
{
	static const enum style styles[] = {[STATION_AHEAD] = STYLE_HINT,
					    [STATION_PASSED] = STYLE_NORMAL,
					    [STATION_CURRENT] = STYLE_STAGE,
					    [STATION_FAILED] = STYLE_ERROR};
	int width[STATIONS_MAX] = {0}, last = strip->n - 1;
	int room = c->columns - x - 1, title = canvas_width(c, bytes_of(strip->title));
	size_t offset[STATIONS_MAX + 1] = {0};
	scoped(buf) text = {0};

	for (int i = 0; i <= last; i++) {
		station_put(&text, &strip->stations[i]);
		offset[i + 1] = text.n;
		width[i] = canvas_width(c, bytes_of(text.p + offset[i]));
	}
	if (strip->kind != STRIP_KUBE || !first_shown(strip, width, room - title) ||
	    first_shown(strip, width, room)) /* else only the title would push the writer out */
		x = canvas_puts(c, x, y, STYLE_TITLE, strip->title);
	/* Stations ahead will grow by a tick, and the gap should not change on the way. */
	bool roomy = x + 2 + span_width(width, 0, last, 2) + last - strip->current <= c->columns;
	int gap = roomy && strip->kind != STRIP_KUBE ? 2 : 1;
	int from = first_shown(strip, width, c->columns - x - gap);
	canvas_fill(c, (struct rect){x, y, gap, 1}, STYLE_NORMAL, ' ');
	x = canvas_puts(c, x + gap, y, STYLE_HINT, from ? MARK_OMITTED " " : "");
	for (int i = from; i <= last; i++) {
		enum style st = styles[strip->stations[i].state];

		if (i > strip->current && x + width[i] + (i < last ? ELLIPSIS : 0) > c->columns) {
			canvas_puts(c, x, y, STYLE_HINT, MARK_OMITTED " ");
			break;
		}
		x = canvas_text(c, x, y, st, 0,
				(struct bytes){text.p + offset[i], offset[i + 1] - offset[i]});
		/* One run of a style costs the terminal fewer bytes. */
		canvas_fill(c, (struct rect){x, y, gap, 1},
			    st == STYLE_HINT && i < last ? st : STYLE_NORMAL, ' ');
		x += gap;
	}
}
