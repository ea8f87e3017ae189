#include "session/run/watch_view.h"

#include <inttypes.h>

#include "etcd/server/server.h"
#include "shell/output/text_row.h"
#include "shell/output/lease_time.h"
#include "shell/account/watch_phase.h"

enum {
	NEWEST = 200, /* only so many watchers, and leases, compete for lines */
	MARGIN = 1,
	INDENT = 4,
	TWO_LINE_TITLE_FROM = 34 /* columns */
};

enum line_kind { LINE_TITLE, LINE_COUNTS, LINE_EVENT, LINE_STATE, LINE_LEASE };

/* Lines of the lowest rank are left out first. */
enum rank {
	RANK_EVENT,
	RANK_COUNTS,
	RANK_IDLE_TITLE, /* and the counts of a watcher that has a problem */
	RANK_LEASE,
	RANK_TITLE,
	RANK_LAST_LEASE,
	RANK_STATE,
	RANK_PROBLEM_TITLE
};

struct line {
	enum line_kind kind;
	enum rank rank;
	const struct watch_client *watch;
	const struct row *event;
	const struct lease *lease; /* NULL in a LINE_LEASE: there is none */
};

typedef VEC(struct line) line_list;

/* --- choosing the lines */

static bool has_problem(const struct world *w, const struct watch_client *k)
{
	if (k->state != WATCH_LIVE || k->stalled)
		return true;
	const struct watcher *served = watch_served(w, k);

	return served && served->group != WATCHER_SYNCED;
}

static void list_watcher(line_list *l, const struct world *w, const struct recent *recent,
			 const struct watch_client *k, int columns)
{
	const struct got_event *events[RECENT_EVENTS];
	bool problem = has_problem(w, k);
	enum rank title = k->nevents ? RANK_TITLE : RANK_IDLE_TITLE;

	vec_push(l, ((struct line){LINE_TITLE, problem ? RANK_PROBLEM_TITLE : title, .watch = k}));
	if (columns >= TWO_LINE_TITLE_FROM)
		vec_push(l, ((struct line){LINE_COUNTS, problem ? RANK_IDLE_TITLE : RANK_COUNTS,
					   .watch = k}));
	/* A script without a history knows only the events that are still in the trace. */
	for (size_t i = recent_events(recent, k->number, events, RECENT_EVENTS); i-- > 0;)
		if (recent->count - events[i]->record <= TRACE_RING)
			vec_push(l, ((struct line){LINE_EVENT, RANK_EVENT, .watch = k,
						   .event = events[i]->e.row}));
	if (problem)
		vec_push(l, ((struct line){LINE_STATE, RANK_STATE, .watch = k}));
}

static void list_watchers(line_list *l, const struct world *w, const struct recent *recent,
			  int columns)
{
	size_t first = w->watches.n;

	for (size_t left = NEWEST; first > 0 && left > 0;)
		left -= !w->watches.v[--first].gone;
	for (size_t i = first; i < w->watches.n; i++)
		if (!w->watches.v[i].gone)
			list_watcher(l, w, recent, &w->watches.v[i], columns);
}

static void list_leases(line_list *l, const struct lessor *lessor)
{
	size_t n = lessor->leases.n, latest = l->n;

	if (n == 0)
		vec_push(l, (struct line){.kind = LINE_LEASE});
	for (size_t i = n > NEWEST ? n - NEWEST : 0; i < n; i++) {
		vec_push(l, ((struct line){LINE_LEASE, RANK_LEASE, .lease = lessor->leases.v[i]}));
		if (lessor->leases.v[i]->renewed_seq >= l->v[latest].lease->renewed_seq)
			latest = l->n - 1;
	}
	l->v[latest].rank = RANK_LAST_LEASE;
}

static bool is_left_out_before(const struct line *a, const struct line *b)
{
	if (a->rank != b->rank)
		return a->rank < b->rank;
	return a->lease && b->lease && a->lease->renewed_seq < b->lease->renewed_seq;
}

static void fit_lines(line_list *l, size_t rows)
{
	size_t kept = 0, excess = l->n > rows ? l->n - rows : 0;

	for (size_t i = 0; i < l->n; i++) /* there may be thousands of events */
		if (excess && l->v[i].kind == LINE_EVENT)
			excess--;
		else
			l->v[kept++] = l->v[i];
	l->n = kept;
	while (l->n > rows) {
		size_t least = 0;

		for (size_t i = 1; i < l->n; i++)
			if (is_left_out_before(&l->v[i], &l->v[least]))
				least = i;
		vec_remove(l, least);
	}
}

/* --- writing them.  `end` is the column before which a line should end. */

static void put_counts(struct buf *line, int x, int end, const struct watch_client *k)
{
	scoped(buf) b = {0};

	buf_printf(&b, "from %" PRId64 "   seen %" PRId64 "   events %" PRIu64, k->from, k->seen,
		   k->nevents);
	if (x + (int)b.n > end) {
		buf_clear(&b);
		buf_printf(&b, "from %" PRId64 " seen %" PRId64 " ev %" PRIu64, k->from, k->seen,
			   k->nevents);
	}
	if (x + (int)b.n > end) {
		buf_clear(&b);
		buf_printf(&b, "seen %" PRId64 " ev %" PRIu64, k->seen, k->nevents);
	}
	if (x + (int)b.n <= end)
		text_row_printf(line, x, "%s", b.p);
}

/* "w1 /a/   on S1", or without a line for the counts, "w1 /a/ from 2 seen 3 ev 2". */
static void put_title(struct buf *line, int end, const struct watch_client *k, bool counts_follow)
{
	enum { NAMES_INFORMER = 61, ADDRESS = 8, COUNTS = 26, SHORT_COUNTS = 13, KEY_LEAST = 6 };
	bool names_informer = k->informer && (counts_follow || end > NAMES_INFORMER);
	int x =
	    text_row_printf(line, MARGIN, "w%u %s", k->number, names_informer ? "informer " : "");

	if (k->name && counts_follow)
		x = text_row_printf(line, x, "%s ", k->name);
	int room = end - x;

	if (!counts_follow)
		room -= COUNTS;
	else if (room > TWO_LINE_TITLE_FROM)
		room -= ADDRESS;
	if (room < KEY_LEAST)
		room = end - x - SHORT_COUNTS > KEY_LEAST ? end - x - SHORT_COUNTS : KEY_LEAST;
	x = text_row_key(line, x, room, k->shown);
	if (!counts_follow)
		put_counts(line, x + 1, end, k);
	else if (watch_address(k) && x + ADDRESS < end)
		text_row_printf(line, x, "   on %s", address_name(watch_address(k)));
}

static void put_event(struct buf *line, int end, const struct watch_client *k,
		      const struct row *row)
{
	struct bytes key = row_key(row), prefix = k->range.key;
	bool deleted = row_is_tombstone(row);
	int x =
	    text_row_printf(line, INDENT, "%" PRId64 " %s ", row->main, deleted ? "DELETE" : "PUT");

	if (k->range.end.n && key.n > prefix.n && bytes_starts(key, prefix))
		key = bytes_from(key, prefix.n);
	x = text_row_key(line, x, deleted ? end - x : (end - x) * 2 / 3, key);
	if (!deleted)
		text_row_value(line, x + 1, end - x - 1, row);
}

static void put_lag(struct buf *b, const struct world *w, const struct watch_client *k)
{
	static const char *const groups[] = {"synced", "unsynced", "victim"};
	const struct watcher *served = watch_served(w, k);

	if (k->stalled)
		buf_puts(b, "STALLED ");
	if (served)
		buf_printf(b, "%s, channel %zu of %u", groups[served->group],
			   k->endpoint
			       ? k->unread.n
			       : watchable_channel(&world_member(w, k->at)->watchable, k->stream),
			   w->cfg.watch_channel);
}

static void put_cut(struct buf *b, struct backlog backlog)
{
	buf_puts(b, "CUT");
	if (backlog.events)
		buf_printf(b, " (missing %u%s)", backlog.events, backlog.partial ? "+" : "");
}

static void put_state(struct buf *line, int end, const struct world *w,
		      const struct watch_client *k)
{
	scoped(buf) b = {0};

	switch (k->state) {
	case WATCH_LIVE:
		put_lag(&b, w, k);
		break;
	case WATCH_REPLAYING:
		buf_puts(&b, "replaying");
		break;
	case WATCH_IS_CUT:
		put_cut(&b, watch_backlog(w, k));
		break;
	case WATCH_IS_CANCELED:
		if (k->cancel_compact > 0)
			buf_printf(&b, "CANCELED compacted %" PRId64, k->cancel_compact);
		else
			buf_printf(&b, "CANCELED: %s", error_text(k->cancel_reason));
		break;
	case WATCH_WAITING:
		buf_puts(&b, k->stalled ? "STALLED" : "waiting for a member");
		break;
	}
	text_row_text(line, INDENT, end - INDENT, buf_bytes(&b));
}

/* A new leader adds an election timeout to each lease, so more than the TTL can be left. */
static void put_lease(struct buf *line, int end, const struct world *w, const struct lease *l)
{
	enum { BAR = 10, GAP = 2, KEYS = 9 };
	const struct member *m = world_member(w, world_counters_member(w));
	int64_t left_ms = lease_left_ms(l, server_clock_ms(m, w->now_ms));
	int x = text_row_printf(line, MARGIN, "lease %" PRIx64 "  ", (uint64_t)l->id);
	scoped(buf) b = {0};

	if (left_ms == LEASE_NEVER || !world_leader(w)) {
		buf_puts(&b, "waiting for a leader");
	} else {
		int64_t left = lease_seconds_left(left_ms);
		int64_t full = l->ttl > 0 ? (left * BAR + l->ttl - 1) / l->ttl : 0;

		buf_printf(&b, "%" PRId64 " s of %" PRId64 " s", left, l->ttl);
		if (left > l->ttl)
			buf_printf(&b, " (new leader: + %" PRId64 " s)", left - l->ttl);
		if (end - x >= BAR + GAP + (int)b.n) {
			for (int i = 0; i < BAR; i++)
				x = text_row_printf(line, x, "%s", i < full ? "█" : "░");
			x += GAP;
		}
	}
	if (x + (int)b.n + KEYS < end)
		buf_printf(&b, "  keys %zu", l->keys.n);
	text_row_printf(line, x, "%s", b.p);
}

static void put_line(struct buf *line, int end, const struct world *w, const line_list *list,
		     size_t i)
{
	const struct line *l = &list->v[i];

	if (l->kind == LINE_TITLE)
		put_title(line, end, l->watch, i + 1 < list->n && l[1].kind == LINE_COUNTS);
	else if (l->kind == LINE_COUNTS)
		put_counts(line, INDENT, end, l->watch);
	else if (l->kind == LINE_EVENT)
		put_event(line, end, l->watch, l->event);
	else if (l->kind == LINE_STATE)
		put_state(line, end, w, l->watch);
	else if (l->lease)
		put_lease(line, end, w, l->lease);
	else
		text_row_printf(line, MARGIN, "%s", end > 20 ? "leases     none" : "leases none");
}

void print_watch_view(struct buf *out, const struct world *w, const struct recent *recent,
		      int columns, int rows)
{
	enum { RIGHT_MARGIN_FROM = 31 };
	line_list list = {0};
	scoped(buf) line = {0};

	list_watchers(&list, w, recent, columns);
	list_leases(&list, &world_member(w, world_counters_member(w))->lessor);
	fit_lines(&list, (size_t)rows);
	for (size_t i = 0; i < list.n; i++) {
		put_line(&line, columns - (columns >= RIGHT_MARGIN_FROM), w, &list, i);
		text_row_end(&line, columns, out);
	}
	vec_free(&list);
}
