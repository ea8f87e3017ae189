#include "tui/panes/watcher_box.h"

#include <inttypes.h>

#include "kube/components/view.h"
#include "tui/diagrams/watch_cells.h"
#include "tui/layout/card.h"
#include "tui/model/cache_check.h"
#include "tui/model/watch_status.h"

enum { BOX_EDGES_AND_STATUS = 3, BOX_ROWS = 4, INDENT = 4 };

static enum style phase_style(enum watch_phase phase)
{
	if (phase == PHASE_CUT || phase == PHASE_CANCELED)
		return STYLE_ERROR;
	return phase == PHASE_SYNCED ? STYLE_NORMAL : STYLE_CHANGED;
}

/* "w1 NAME KEYS"; returns the column after it. */
static int draw_name(const struct scene *s, struct canvas *c, struct rect r,
		     const struct watch_client *k)
{
	const char *name = k->outside ? k->client : k->name;
	enum style st = name_style(s, (struct selection){.kind = SELECT_WATCHER, .id = k->number},
				   STYLE_CHANGED);
	int end = r.x + r.w, x = canvas_printf(c, r.x, r.y, st, "w%u", k->number);

	x = canvas_puts(c, x, r.y, STYLE_NORMAL, " ");
	scoped(buf) range = {0};

	if (name)
		x = canvas_puts(
		    c, draw_bytes(c, x, r.y, (end - x) / 2, STYLE_NORMAL, bytes_of(name), false),
		    r.y, STYLE_NORMAL, " ");
	watch_put_range(&range, k);
	x = draw_key_name(c, x, r.y, end - x, STYLE_NORMAL, buf_bytes(&range));
	return x;
}

/* Only the phase, if the whole status does not fit.  Returns the column after it. */
static int draw_status(const struct scene *s, struct canvas *c, struct rect r,
		       const struct watch_client *k)
{
	enum watch_phase phase = watch_phase_of(s->w, k);
	size_t word = strlen(watch_phase_name(phase));
	scoped(buf) status = {0};

	watch_put_status(&status, s->w, k);
	hide_numbers(s, status.p);
	int x = canvas_puts(c, r.x, r.y, phase_style(phase), watch_phase_name(phase));
	if ((int)status.n <= r.w && !(phase == PHASE_UNSYNCED && watch_revision_in_motion(s, k)))
		x = canvas_puts(c, x, r.y, STYLE_NORMAL, status.p + word);
	return x;
}

/* --- the cache */

/* "web-1  v1  stale" */
static void draw_cached_key(const struct scene *s, struct canvas *c, struct rect r, int key_columns,
			    const struct cached_key *key)
{
	const char *fault = s->v->asks ? "" : cached_key_fault(key);
	const struct row *row = key->cached ? key->cached : key->stored;
	int end = canvas_puts_right(c, r.x + r.w, r.y, STYLE_ERROR_TEXT, fault) - !!fault[0];
	int x = r.x + key_columns + 2;

	draw_bytes(c, r.x, r.y, key_columns, key->cached ? STYLE_NORMAL : STYLE_HINT,
		   key_last_part(row_key(row)), true);
	if (key->cached)
		draw_value(c, x, r.y, end - x, STYLE_NORMAL, row);
}

/* "cache 2 stale, 1 missing"; else its keys with their values, without them, or their number. */
static void draw_cache_summary(struct canvas *c, struct rect r, const struct cache_check *check)
{
	const char *more = check->is_partial ? "+" : "";
	scoped(buf) text = {0};

	if (check->stale)
		buf_printf(&text, "%zu%s stale", check->stale, more);
	if (check->missing)
		buf_printf(&text, "%s%zu%s missing", text.n ? ", " : "", check->missing, more);
	enum style st = text.n ? STYLE_ERROR_TEXT : check->is_partial ? STYLE_HINT : STYLE_NORMAL;

	if (!text.n && check->is_partial)
		buf_puts(&text, "partly checked");
	int x = canvas_puts(c, r.x, r.y, STYLE_HINT,
			    (int)(text.n + strlen("cache ")) <= r.w ? "cache " : "");
	int room = r.x + r.w - x;

	for (int values = 1; st == STYLE_NORMAL && values >= 0 && (!text.n || (int)text.n > room);
	     values--) {
		buf_clear(&text);
		for (int i = 0; i < check->n; i++) {
			buf_puts(&text, i ? " " : "");
			put_fitting(c, &text, key_last_part(row_key(check->keys[i].cached)), r.w,
				    true);
			buf_puts(&text, values ? "=" : "");
			put_fitting(c, &text, row_value(check->keys[i].cached), values ? r.w : 0,
				    false);
		}
	}
	if (st == STYLE_NORMAL &&
	    (!text.n || (int)text.n > room || (size_t)check->n < check->cached))
		canvas_printf(c, x, r.y, st, "of %zu key%s", check->cached,
			      check->cached == 1 ? "" : "s");
	else
		draw_bytes(c, x, r.y, room, st, buf_bytes(&text), false);
}

static void draw_cache(const struct scene *s, struct canvas *c, struct rect r,
		       const struct watch_client *k)
{
	struct cache_check check = cache_check_of(s->w, k, watch_revision_in_motion(s, k));
	int key_columns = 0;

	if (check.n > r.h || !check.n || check.n == CACHE_KEYS_LISTED || check.is_partial) {
		draw_cache_summary(c, r, &check);
		r.y++;
		r.h--;
	} else if (check.n < r.h) {
		canvas_puts(c, r.x, r.y++, STYLE_HINT, "its cache");
	}
	for (int i = 0; i < check.n; i++) {
		const struct row *row =
		    check.keys[i].cached ? check.keys[i].cached : check.keys[i].stored;

		key_columns = clamp_int((int)key_last_part(row_key(row)).n, key_columns, r.w / 2);
	}
	for (int i = 0, y = r.y; i < check.n && y < r.y + r.h; i++)
		if (check.n <= r.h || cached_key_fault(&check.keys[i])[0])
			draw_cached_key(s, c, (struct rect){r.x, y++, r.w, 1}, key_columns,
					&check.keys[i]);
}

/* --- the connection */

static void draw_rejection(struct canvas *c, int x, int y, const struct watch_client *k,
			   int64_t from)
{
	if (c->columns - x >= 48)
		x = canvas_puts(c, x, y, STYLE_ERROR, "CANCELED") + 1;
	canvas_printf(c, x, y, STYLE_CHANGED, "%" PRId64 " %s compacted %" PRId64, from,
		      c->columns - x >= 28 ? "is below" : "<", k->cancel_compact);
}

/* The revisions of E1 and K1 have no column in the members' log, so only the last event is named.
 * Returns the column after it. */
static int draw_last_event(const struct scene *s, struct canvas *c, int x, int y,
			   const struct watch_client *k)
{
	const struct got_event *last = recent_watcher(player_recent(s->p), k->number).last;

	if (!last)
		return x;
	return canvas_printf(c, x, y, scene_is_new(s, last->at) ? STYLE_ACCENT : STYLE_NORMAL,
			     "[%s rev %" PRId64 "]",
			     row_is_tombstone(last->e.row) ? "DELETE" : "PUT", last->e.row->main);
}

/* A rejection takes the last of the rows. */
static void draw_connection(const struct scene *s, struct canvas *c, int x, struct stream_rows rows,
			    const struct watch_client *k)
{
	int64_t rejected = watch_rejected_revision(s->p, k);
	int *last = rows.spans >= 0    ? &rows.spans
		    : rows.missed >= 0 ? &rows.missed
				       : &rows.captions;

	if (rejected && *last >= 0) {
		draw_rejection(c, s->l.log.x[0], *last, k, rejected);
		*last = -1;
	}
	if (k->endpoint == ADDRESS_E1 || k->endpoint == ADDRESS_K1)
		draw_last_event(s, c, s->l.log.x[0], rows.wire, k);
	else
		draw_watch_stream(s, c, x, rows, k);
}

/* --- the forms */

/* With Kubernetes an event leaves the log's window within a step, so one row names the last. */
static void draw_as_text(const struct scene *s, struct canvas *c, int y,
			 const struct watch_client *k)
{
	const struct got_event *last = recent_watcher(player_recent(s->p), k->number).last;
	enum { KEY_COLUMNS = 3 };
	enum watch_phase phase = watch_phase_of(s->w, k);
	int x = canvas_printf(c, 1, y, STYLE_NORMAL, "w%u ", k->number);
	struct kube_cache_view cache;
	scoped(buf) fan_out = {0};

	x = draw_key_name(c, x, y, c->columns / 3, STYLE_NORMAL, k->range.key) + 2;
	x = canvas_puts(c, x, y, phase_style(phase), watch_phase_name(phase)) + 2;
	x = draw_last_event(s, c, x, y, k) + !!last;
	if (watch_feeds_cache(s->w, k->number, &cache) && cache.watches)
		buf_printf(&fan_out, "─► cache ═► %zu API watch%s", cache.watches,
			   cache.watches == 1 ? "" : "es");
	int room = c->columns - x - 2 - canvas_width(c, buf_bytes(&fan_out));

	if (last && room >= KEY_COLUMNS)
		x = draw_key_name(c, x, y, room, STYLE_NORMAL,
				  key_last_part(row_key(last->e.row))) +
		    1;
	if (room >= -2)
		canvas_puts(c, x, y,
			    last && scene_is_new(s, last->at) ? STYLE_ACCENT_TEXT : STYLE_HINT,
			    buf_str(&fan_out));
}

/* The arrow's head needs one column before the cells, and has a space before it if there is room. */
static void draw_in_one_row(const struct scene *s, struct canvas *c, int y,
			    const struct watch_client *k)
{
	int end = s->l.log.x[0] - 1, phase = (int)strlen(watch_phase_name(watch_phase_of(s->w, k)));
	int x = draw_name(s, c, (struct rect){1, y, end - phase - 2, 1}, k) + 1;

	x = draw_status(s, c, (struct rect){x, y, end - x, 1}, k) + 1;
	draw_connection(s, c, min_int(x, end), (struct stream_rows){-1, y, -1, -1}, k);
}

static void draw_without_box(const struct scene *s, struct canvas *c, int y, int rows,
			     const struct watch_client *k)
{
	int end = s->l.log.x[0] - 2;

	draw_name(s, c, (struct rect){1, y, end, 1}, k);
	int x = draw_status(s, c, (struct rect){INDENT, y + 1, end - INDENT, 1}, k) + 1;

	if (rows > 2 && k->informer)
		draw_cache(s, c, (struct rect){INDENT, y + 2, end - INDENT + 1, 1}, k);
	draw_connection(s, c, x, (struct stream_rows){y, y + 1, rows > 2 ? y + 2 : -1, -1}, k);
}

static void draw_in_box(const struct scene *s, struct canvas *c, int y, int rows,
			const struct watch_client *k)
{
	int height = k->informer ? rows : BOX_EDGES_AND_STATUS;
	struct rect box = {s->l.framed, y, s->l.log.x[0] - 2 - s->l.framed, height};
	struct rect inside = {box.x + 2, y + 1, box.w - 4, 1};

	draw_frame(c, box, STYLE_RULE);
	canvas_puts(c, box.x + 1, y, STYLE_NORMAL, " ");
	canvas_puts(c, draw_name(s, c, (struct rect){inside.x, y, inside.w, 1}, k), y, STYLE_NORMAL,
		    " ");
	draw_status(s, c, inside, k);
	if (k->informer)
		draw_cache(
		    s, c, (struct rect){inside.x, y + 2, inside.w, rows - BOX_EDGES_AND_STATUS}, k);
	canvas_puts(c, box.x + box.w - 1, y + 1, STYLE_RULE, "├");
	draw_connection(s, c, box.x + box.w,
			(struct stream_rows){y, y + 1, y + 2, rows >= BOX_ROWS ? y + 3 : -1}, k);
}

int watcher_rows_wanted(const struct scene *s, const struct watch_client *k)
{
	int keys = s->outline.has_fixed_layout ? s->outline.keys : (int)k->cache.n + 1;

	return k->informer ? BOX_ROWS + clamp_int(keys, 1, CACHE_KEYS_LISTED - 1) : BOX_ROWS;
}

void draw_watcher(const struct scene *s, struct canvas *c, int y, int rows,
		  const struct watch_client *k)
{
	draw_selectable(s, c, (struct rect){0, y, c->columns, rows},
			(struct selection){.kind = SELECT_WATCHER, .id = k->number});
	if (rows == 1 && s->kube)
		draw_as_text(s, c, y, k);
	else if (rows == 1)
		draw_in_one_row(s, c, y, k);
	else if (rows < BOX_EDGES_AND_STATUS + k->informer || c->columns < COLUMNS_STANDARD)
		draw_without_box(s, c, y, rows, k);
	else
		draw_in_box(s, c, y, rows, k);
}
