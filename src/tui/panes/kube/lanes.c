/* One lane for each writer (kubernetes.h).  Time runs to the right.
 *
 *   revision (+ creates)     73            74            77
 *   kubectl                 [+Deployment]────────────────────────────
 *   deployment-controller   ──────────────[+ReplicaSet]──────────────
 *   scheduler-1 PAUSED      · · · · · · · · · · · · · · · · · · · · ·
 *   clock                    5 s                         5.2 s
 */
#include <inttypes.h>
#include <string.h>

#include "kube/machinery/audit.h"
#include "tui/model/writers.h"
#include "tui/panes/kube/kubernetes.h"
#include "tui/panes/store/store.h"

struct lanes {
	struct writers writers;
	struct rect r; /* the lanes' lines, without their names and the row of revisions */
	int first;     /* older cells do not fit */
	int x[WRITER_CELLS_MAX], width[WRITER_CELLS_MAX];
};

static void put_cell(struct buf *out, const struct canvas *c, const struct writer_cell *cell)
{
	enum { KIND_COLUMNS = 20 };
	static const char *const verbs[] = {
	    [WRITER_CREATES] = "+", [WRITER_UPDATES] = "", [WRITER_DELETES] = "delete "};

	buf_clear(out);
	buf_printf(out, "[%s", verbs[cell->change]);
	put_fitting(c, out, cell->kind, KIND_COLUMNS, true);
	if (cell->count > 1)
		buf_printf(out, " x%u", cell->count);
	buf_putc(out, ']');
}

/* Places the cells from l->first on, and returns whether they fit.  With `overlap`, a cell may begin
 * below the cell before it. */
static bool place(struct lanes *l, bool overlap)
{
	int lane_end[WRITER_LANES_MAX] = {0}, next = l->r.x;

	for (int i = l->first; i < l->writers.ncells; i++) {
		const struct writer_cell *cell = &l->writers.cells[i];
		int label = decimal_digits((uint64_t)cell->revision) + 2;

		l->x[i] = max_int(next, lane_end[cell->lane]);
		lane_end[cell->lane] = l->x[i] + l->width[i];
		next = l->x[i] + (overlap ? label : max_int(label, l->width[i] + 1));
		if (l->x[i] + max_int(l->width[i], label - 1) > l->r.x + l->r.w)
			return false;
	}
	return true;
}

static void measure(struct lanes *l, const struct canvas *c)
{
	scoped(buf) text = {0};

	for (int i = 0; i < l->writers.ncells; i++) {
		put_cell(&text, c, &l->writers.cells[i]);
		l->width[i] = canvas_width(c, buf_bytes(&text));
	}
}

/* To make room, cells overlap; then equal ones are joined; then the oldest go. */
static void fit(struct lanes *l, const struct canvas *c)
{
	measure(l, c);
	if (place(l, false) || place(l, true))
		return;
	writers_join(&l->writers);
	measure(l, c);
	while (!place(l, true))
		l->first++;
}

static bool is_stopped(const struct writer_lane *lane)
{
	return lane->condition == KUBE_DOWN || lane->condition == KUBE_PAUSED;
}

static const char *status_of(const struct writer_lane *lane)
{
	if (is_stopped(lane))
		return lane->condition == KUBE_DOWN ? "DOWN" : "PAUSED";
	return !lane->elects ? "" : lane->leads ? "leads" : "standby";
}

static int name_columns(const struct writers *ws, int width)
{
	int widest = sizeof "controller-manager leads";

	for (int i = 0; i < ws->nlanes; i++) {
		const char *status = status_of(&ws->lanes[i]);

		widest = max_int(widest, (int)(strlen(ws->lanes[i].name) + strlen(status)) +
					     (status[0] ? 2 : 1));
	}
	return min_int(widest, width * 2 / 5);
}

/* Two replicas that both believe that they lead are a fault. */
static enum style status_style(const struct writers *ws, const struct writer_lane *lane)
{
	int leaders = 0;

	for (int i = 0; i < ws->nlanes; i++)
		leaders += ws->lanes[i].class == lane->class && ws->lanes[i].leads &&
			   !is_stopped(&ws->lanes[i]);
	return is_stopped(lane) || (lane->leads && leaders > 1) ? STYLE_ERROR : STYLE_HINT;
}

static void draw_lane(const struct lanes *l, struct canvas *c, int x, int index)
{
	const struct writer_lane *lane = &l->writers.lanes[index];
	const char *status = status_of(lane);
	int y = l->r.y + index, end = l->r.x + l->r.w,
	    alive_until = lane->condition == KUBE_RUNS ? end : l->r.x;

	x = draw_bytes(c, x, y, l->r.x - x - 1 - (status[0] ? (int)strlen(status) + 1 : 0),
		       STYLE_NORMAL, bytes_of(lane->name), false);
	canvas_puts(c, x + 1, y, status_style(&l->writers, lane), status);
	for (int i = l->first; i < l->writers.ncells; i++)
		if (l->writers.cells[i].lane == index)
			alive_until = max_int(alive_until, l->x[i] + l->width[i]);
	canvas_fill(c, (struct rect){l->r.x, y, alive_until - l->r.x, 1}, STYLE_RULE, GLYPH_RULE);
	for (x = alive_until + 1; x < end; x += 2)
		canvas_puts(c, x, y, STYLE_RULE, "·");
}

static void draw_cells(const struct lanes *l, struct canvas *c)
{
	scoped(buf) text = {0};

	for (int i = l->first; i < l->writers.ncells; i++) {
		const struct writer_cell *cell = &l->writers.cells[i];

		put_cell(&text, c, cell);
		canvas_printf(c, l->x[i] + 1, l->r.y - 1, STYLE_HINT, "%" PRId64, cell->revision);
		canvas_puts(c, l->x[i], l->r.y + cell->lane,
			    cell->is_new ? STYLE_ACCENT : STYLE_NORMAL, buf_str(&text));
	}
	if (l->first)
		canvas_puts(c, l->r.x - 1, l->r.y - 1, STYLE_HINT, MARK_OMITTED);
}

/* The time of each cell's first write, in tenths of a second, where it changes and has room. */
static void draw_clock(const struct lanes *l, struct canvas *c, const struct world *w, int y)
{
	scoped(buf) text = {0};
	int64_t shown = -1;
	int free_from = 0;

	canvas_puts(c, 1, y, STYLE_HINT, "clock");
	for (int i = l->first; i < l->writers.ncells; i++) {
		const struct audit_write *write = kube_write_at(w, l->writers.cells[i].revision);
		int64_t ms = !write		 ? shown
			     : write->ms < 10000 ? write->ms / 100 * 100
						 : write->ms / 1000 * 1000;

		if (ms <= shown || l->x[i] < free_from)
			continue;
		buf_clear(&text);
		time_put_clock(&text, shown = ms);
		free_from = canvas_puts(c, l->x[i] + 1, y, STYLE_HINT, text.p) + 1;
	}
}

void draw_writer_lanes(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { LANES_BEFORE_CLOCK = 5 };
	struct writers_query query = {.last = store_of(s)->current_rev,
				      .before_step = s->mark.rev,
				      .keys = s->keys,
				      .unfolded = s->v->unfolded,
				      .lanes = r.h - 1 - (r.h > LANES_BEFORE_CLOCK + 1)};
	struct lanes l = {0};

	if (r.h < WRITER_LANES_LEAST_ROWS)
		return;
	struct rect before = canvas_clip(c, r);

	writers_read(&l.writers, s->w, &query);
	int names = name_columns(&l.writers, r.w) + 1;

	l.r = (struct rect){r.x + names, r.y + 1, r.w - names - 1, r.h - 1};
	fit(&l, c);
	canvas_puts(c, r.x + 1, r.y, STYLE_HINT,
		    names < 23		       ? "revision"
		    : l.writers.only_creations ? "created at revision"
					       : "revision (+ creates)");
	for (int i = 0; i < l.writers.nlanes; i++)
		draw_lane(&l, c, r.x + 1, i);
	draw_cells(&l, c);
	if (l.writers.ncells)
		draw_clock(&l, c, s->w, l.r.y + l.writers.nlanes);
	canvas_clip(c, before);
}
