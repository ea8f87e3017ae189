/* The pane of changes and leases. */
#include <inttypes.h>

#include "tui/panes/observed/observed.h"

enum { LEASE_COLUMNS = 42, LEASE_WITH_KEY_COLUMNS = 66 };

static uint64_t count_changes(const struct mvcc *store)
{
	return mvcc_row_count(store) -
	       mvcc_row_at_or_after(store, (struct revision){.main = store->compact_rev + 1});
}

static void draw_changes(const struct observation *o, struct canvas *c, struct rect r,
			 size_t skipped)
{
	uint64_t n = count_changes(&o->store), end = mvcc_row_count(&o->store);
	scoped(buf) text = {0};

	if (!n && !o->store_problem && !o->replay_end)
		observed_draw_row(c, r, 0, STYLE_HINT, "no changes yet");
	for (int y = 0; y < r.h && skipped < n; y++, skipped++) {
		const struct row *row = mvcc_row(&o->store, end - 1 - skipped);
		buf_clear(&text);
		observation_put_change(&text, row);
		if (observation_deleted_lease(o, row))
			buf_printf(&text, "  (had lease %016" PRIx64 ")",
				   (uint64_t)observation_deleted_lease(o, row));
		observed_draw_row(c, r, y, observed_row_style(o, row), text.p);
	}
}

/* Renewals are not visible, so a lease that is kept alive shows its last measured TTL. */
static void put_lease(struct buf *out, const struct observation *o,
		      const struct observed_lease *lease)
{
	int64_t left_s =
	    lease->left_s - (lease->renewed ? 0 : (o->now_ms - lease->polled_ms) / 1000);

	buf_printf(out, "%016" PRIx64 " ", (uint64_t)lease->id);
	if (lease->ended)
		buf_puts(out, "ended");
	else if (!lease->granted_s)
		buf_puts(out, "TTL unknown");
	else if (lease->left_s < 0)
		buf_printf(out, "%" PRId64 " s, not revoked", left_s);
	else if (left_s < 0)
		buf_puts(out, "expired, unless renewed");
	else
		buf_printf(out, "~%" PRId64 " of %" PRId64 " s%s", left_s, lease->granted_s,
			   lease->renewed ? ", renewed" : "");
	if (lease->key.n)
		buf_puts(out, "  ");
	text_safe(out, lease->key, false);
	if (lease->nkeys > 1)
		buf_printf(out, " +%zu", lease->nkeys - 1);
}

static void draw_leases(const struct observation *o, struct canvas *c, struct rect r)
{
	scoped(buf) text = {0};

	for (int y = 0; y < (int)o->nleases; y++) {
		buf_clear(&text);
		put_lease(&text, o, &o->leases[y]);
		observed_draw_row(c, r, y, STYLE_NORMAL, text.p);
	}
}

static void draw_watch_title(const struct scene *s, struct canvas *c, struct rect r)
{
	const struct observation *o = observation_of(s->w);
	scoped(buf) left = {0}, right = {0};

	if (o->gaps)
		buf_printf(&left, "%u GAP%s  ", o->gaps, o->gaps == 1 ? "" : "S");
	buf_puts(&left, o->watched_member ? "at " : "NOT LIVE");
	text_safe(&left, bytes_of(o->watched_member ? o->watched_member : ""), false);
	buf_printf(&left, "  changes %" PRIu64 ", %s", o->changes,
		   o->replay_end ? "still loading" : "newest first");
	if (o->leases_known)
		buf_printf(&right, "leases %zu%s", o->total_leases,
			   o->nleases ? ", ~ estimated" : "");
	draw_title(s, c, &observed_watch_pane, r.x, r.w, left.p, buf_str(&right));
}

static void draw_watch(const struct scene *s, struct canvas *c, struct rect r, int titled)
{
	const struct observation *o = observation_of(s->w);

	if (titled)
		draw_watch_title(s, c, r);
	if (o->nleases && r.w >= COLUMNS_STANDARD) {
		int columns = clamp_int(r.w / 2, LEASE_COLUMNS, LEASE_WITH_KEY_COLUMNS);
		r.w -= columns;
		draw_leases(o, c, (struct rect){r.x + r.w, r.y, columns, r.h});
	}
	draw_changes(o, c, r, s->v->focus == PANE_WATCH ? s->v->place[PANE_WATCH].top : 0);
}

static size_t watch_lines(const struct scene *s, struct rect body)
{
	return lines_to_scroll((int)count_changes(&observation_of(s->w)->store), body.h);
}

const struct pane observed_watch_pane = {
    .number = PANE_WATCH,
    .name = "watch",
    .alias = "leases",
    .title = "WATCH & LEASES",
    .draw = draw_watch,
    .lines = watch_lines,
};
