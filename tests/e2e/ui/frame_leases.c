/* Checks the leases in WATCH and LEASES, and the count of what that pane hides (frame.h). */
#include "frame.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/cluster/client/obstacle.h"

enum { FIRST_BLOCK = 0x2581, NOT_COUNTED = -1 };

struct lease_truth {
	const struct lease_facts *facts;
	const struct lease *lease; /* the leader's; NULL once a member has applied its revoke */
	int64_t left_ms;	   /* by the leader's clock, or NOT_COUNTED */
	int64_t end_ms;		   /* by the screen's clock */
};

static const struct member *counting_member(const struct frame *f)
{
	return world_member(f->w, world_counters_member(f->w));
}

static struct lease_truth truth_of(const struct frame *f, int64_t id)
{
	const struct member *m = counting_member(f);
	struct lease_truth t = {.facts = &f->facts->leases[id], .left_ms = NOT_COUNTED};

	t.lease = t.facts->revoke_entry ? NULL : lessor_find(&m->lessor, id);
	if (t.lease && world_leader(f->w) && t.lease->expiry_ms != LEASE_NEVER) {
		int64_t left_ms = t.lease->expiry_ms - server_clock_ms(m, f->w->now_ms);

		t.left_ms = left_ms > 0 ? left_ms : 0;
		t.end_ms = clock_world_ms(&m->clock, t.lease->expiry_ms);
	}
	return t;
}

static int64_t seconds_left(const struct lease_truth *t)
{
	return (t->left_ms + 999) / 1000;
}

/* Whether the text has the label, and after it that time: "ends at 5.1 s". */
static bool has_time(const char *text, const char *label, int64_t ms)
{
	return strstr(text, text_format("%s%g s", label, (double)ms / 1000).s) != NULL;
}

/* An empty or a stopped gauge is dim. */
static bool is_gauge_cell(const struct cell *cell)
{
	return cell->style == STYLE_GAUGE ||
	       (cell->style == STYLE_HINT && cell->code >= FIRST_BLOCK &&
		cell->code <= GLYPH_SHADE);
}

/* The last cell that is filled may be partly so. */
static void check_gauge(const struct frame *f, struct frame_row row, const struct lease_truth *t)
{
	int64_t filled = 0, width = 0, ttl_ms = t->lease->ttl * 1000;

	for (int x = 0; x < row.columns; x++) {
		width += is_gauge_cell(&row.cells[x]);
		filled += row.cells[x].style == STYLE_GAUGE;
	}
	int64_t left_ms = t->left_ms < ttl_ms ? t->left_ms : ttl_ms;

	frame_expect(f, LEASE_GAUGE, filled == (width * left_ms + ttl_ms - 1) / ttl_ms);
}

static void check_status(const struct frame *f, struct frame_row row, const struct lease_truth *t)
{
	struct frame_text text = row_text(row, 0, row.columns);
	const struct lease_facts *facts = t->facts;

	if (!t->lease && facts->is_revoked_by_client) {
		frame_expect(f, LEASE_END, has_time(text.s, "REVOKED at ", facts->revoked_ms));
	} else if (!t->lease || strstr(text.s, "EXPIRED")) {
		frame_expect(f, LEASE_END, facts->has_expired && t->left_ms <= 0);
		frame_expect(f, LEASE_END, has_time(text.s, "EXPIRED at ", facts->expired_ms));
	} else if (t->left_ms == NOT_COUNTED) {
		frame_expect(f, LEASE_STOPPED, strstr(text.s, " stopped "));
	} else {
		int64_t seconds = seconds_left(t), ttl = t->lease->ttl;
		struct frame_text status =
		    text_format(seconds > ttl ? " %" PRId64 " s, TTL %" PRId64
					      : " %" PRId64 " of %" PRId64 " s",
				seconds, ttl);

		frame_expect(f, LEASE_SECONDS, strstr(text.s, status.s));
		check_gauge(f, row, t);
	}
}

/* Whether the text ends with all the keys, or with the first and the number of the others. */
static bool ends_with_keys(const char *text, const struct bytes *keys, size_t n)
{
	struct buf all = {0};

	for (size_t i = 0; i < n; i++)
		buf_printf(&all, " %.*s", (int)keys[i].n, keys[i].p);
	struct frame_text first = text_format(" %.*s +%zu", (int)keys[0].n, keys[0].p, n - 1);
	const char *arrow = strstr(text, "─►") ? "►" : "×";
	const char *drawn = text;

	for (const char *later; (later = strstr(drawn, arrow));)
		drawn = later + strlen(arrow);
	bool is_equal = strcmp(drawn, buf_str(&all)) == 0 || (n > 1 && strcmp(drawn, first.s) == 0);

	buf_free(&all);
	return is_equal;
}

static void check_deleted_keys(const struct frame *f, const char *text, int64_t revision)
{
	const struct mvcc *store = &most_applied_member(f->w)->store;
	VEC(struct bytes) keys = {0};

	for (uint64_t i = 0; i < mvcc_row_count(store); i++)
		if (mvcc_row(store, i)->main == revision)
			vec_push(&keys, row_key(mvcc_row(store, i)));
	if (revision > store->compact_rev)
		frame_expect(f, DELETED_KEYS, keys.n && ends_with_keys(text, keys.v, keys.n));
	vec_free(&keys);
}

static void check_keys(const struct frame *f, const char *text, const struct lease_truth *t)
{
	if (t->lease && t->lease->keys.n)
		frame_expect(f, LEASE_KEYS,
			     ends_with_keys(text, t->lease->keys.v, t->lease->keys.n));
	else if (t->facts->deleted_at)
		check_deleted_keys(f, text, t->facts->deleted_at);
	else
		frame_expect(f, LEASE_KEYS, strstr(text, "no keys"));
}

/* The row below the gauge.  "leader lost at" is left out: it can stay, harmlessly, under a new leader. */
static void check_details(const struct frame *f, const char *text, const struct lease_truth *t)
{
	const struct lease_facts *facts = t->facts;

	if (text_begins(text, "granted at")) {
		frame_expect(f, LEASE_DETAILS, has_time(text, "granted at ", facts->granted_ms));
		frame_expect(f, LEASE_DETAILS,
			     number_after(text, "by entry ") == (int64_t)facts->grant_entry);
	}
	if (text_begins(text, "renewed at"))
		frame_expect(f, LEASE_DETAILS, has_time(text, "renewed at ", facts->renewed_ms));
	if (text_begins(text, "removed by") || text_begins(text, "revoked by"))
		frame_expect(f, LEASE_DETAILS,
			     number_after(text, "by entry ") == (int64_t)facts->revoke_entry);
	if (strstr(text, "deleted at"))
		frame_expect(f, LEASE_DETAILS,
			     number_after(text, "at revision ") == facts->deleted_at);
	if (strstr(text, " s, as"))
		frame_expect(f, LEASE_DETAILS, has_time(text, "ends at ", t->end_ms));
	if (strstr(text, " counts"))
		frame_expect(f, LEASE_DETAILS, number_after(text, ", as S") == world_leader(f->w));
}

/* The chart's line ends with the present: "4───3 · · ends 9 s". */
static void check_chart(const struct frame *f, const char *text, const struct lease_truth *t)
{
	const char *end = strstr(text, "ends ");

	if (!end)
		return;
	frame_expect(f, LEASE_CHART, has_time(end, "ends ", t->end_ms));
	while (end > text && !strchr("0123456789", end[-1]))
		end--;
	while (end > text && strchr("0123456789", end[-1]))
		end--;
	frame_expect(f, LEASE_CHART, number_after(end, "") == seconds_left(t));
}

static int64_t count_watchers(const struct world *w)
{
	int64_t n = 0;

	for (size_t i = 0; i < w->watches.n; i++)
		n += !w->watches.v[i].gone;
	return n;
}

/* A lease that has ended stays in the pane for its step. */
static void check_hidden(const struct frame *f, int64_t shown)
{
	const struct lessor *lessor = &counting_member(f)->lessor;
	int64_t living = count_watchers(f->w) + (int64_t)lessor->leases.n, ended = 0;
	int64_t hidden = frame_hidden_count(f, PANE_WATCH);

	for (int64_t id = 1; id < FACTS_LEASES; id++)
		ended += f->facts->leases[id].revoke_entry && !lessor_find(lessor, id);
	if (hidden || shown < living)
		frame_expect(f, HIDDEN_WATCHERS_AND_LEASES,
			     shown + hidden >= living && shown + hidden <= living + ended);
}

static bool has_gauge(struct frame_row row)
{
	for (int x = 0; x < row.columns; x++)
		if (is_gauge_cell(&row.cells[x]))
			return true;
	return false;
}

/* Returns -1 if the row is not about one lease.  A waiter may name another lease before its own:
 * "A waits for lease 2  lease 3". */
static int64_t lease_of_row(const char *text)
{
	const char *last = text;

	if (text_begins(text, "…"))
		return -1;
	for (const char *at = text; (at = strstr(at, "lease ")); at++)
		last = at;
	return number_after(last, "lease ");
}

void frame_check_leases(const struct frame *f)
{
	struct rect body = f->rig->s.l.body[PANE_WATCH];
	struct lease_truth t = {0};
	int64_t shown = 0;

	for (int y = body.y; y < body.y + body.h; y++) {
		struct frame_row row = frame_row(f, PANE_WATCH, y);
		struct frame_text text = row_text(row, 0, row.columns);
		int64_t id = lease_of_row(text.s);

		t = id > 0 ? truth_of(f, id) : t;
		shown += id <= 0 && frame_wire_x(f, row) >= 0;
		if (id > 0 && has_gauge(row)) {
			check_status(f, row, &t);
			check_keys(f, text.s, &t);
			shown++;
		} else if (id > 0) {
			check_chart(f, text.s, &t);
		} else if (t.facts) {
			check_details(f, text.s, &t);
		}
	}
	check_hidden(f, shown);
}
