/* What is slow, and who writes: the members' counters (etcd/server/stats.h) and the recent log. */
#include "tui/panes/storage/storage.h"

#include <inttypes.h>
#include <stdio.h>

#include "tui/model/watch_status.h"

enum { BAR_COLUMN = 27, BAR_COLUMNS = 14, WRITERS_COLUMN = 44, ENTRIES_COUNTED = 1000 };
enum { SLOW_MS = 10 }; /* etcd's FAQ wants 99 % of fsyncs to be faster */

/* ---- latency ---- */

static void draw_bar(struct canvas *c, int y, const char *name, const struct member *m,
		     const struct latency *l, uint32_t longest_ms)
{
	uint64_t count = latency_count(l);
	int x = canvas_printf(c, 1, y, STYLE_NORMAL, "%-6s S%u ", name, m->number);

	if (!m->raft || !count) {
		canvas_printf(c, x, y, STYLE_HINT, "%7s", m->raft ? "-" : "down");
		return;
	}
	x = canvas_printf(c, x, y, l->last_ms > SLOW_MS ? STYLE_ACCENT : STYLE_NORMAL, "%7" PRIu32,
			  l->last_ms);
	canvas_printf(c, x, y, STYLE_NORMAL, "%7" PRIu64, l->sum_ms / count);
	for (int i = 0; (uint64_t)i * longest_ms < (uint64_t)l->last_ms * BAR_COLUMNS; i++)
		canvas_puts(c, BAR_COLUMN + i, y, STYLE_NORMAL, "█");
}

static void draw_fsync(struct canvas *c, int y, const struct member *m, uint32_t longest_ms)
{
	draw_bar(c, y, "fsync", m, &m->stats.wal_fsync, longest_ms);
	if (m->cycle.busy && m->cycle.must_sync && !m->cycle.synced && m->cycle.fsync_ms > SLOW_MS)
		canvas_printf(c, BAR_COLUMN, y, STYLE_ACCENT, "%-*s", BAR_COLUMNS, "in an fsync");
}

static uint32_t longest_latency_ms(const struct world *w, const struct member *shown)
{
	uint32_t longest =
	    shown->stats.commit.last_ms > SLOW_MS ? shown->stats.commit.last_ms : SLOW_MS;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->stats.wal_fsync.last_ms > longest)
			longest = w->members[i]->stats.wal_fsync.last_ms;
	return longest;
}

/* ---- watch lag ---- */

/* Revisions of the newest store that have not been checked for this watcher. */
static int64_t watch_lag(const struct world *w, const struct watch_client *k)
{
	int64_t newest = world_member(w, world_counters_member(w))->store.current_rev;

	if (k->gone || !k->at || k->state == WATCH_IS_CANCELED || !watch_next_revision(k))
		return 0;
	if (watch_phase_of(w, k) == PHASE_SYNCED)
		return newest - world_member(w, k->at)->store.current_rev;
	return newest + 1 - watch_next_revision(k);
}

static void draw_watch_lag(const struct world *w, struct canvas *c, int y)
{
	const struct watch_client *slowest = NULL;
	int64_t most = 0;
	int x = canvas_puts(c, 1, y, STYLE_NORMAL, "watch lag  ");

	for (size_t i = 0; i < w->watches.n; i++) {
		int64_t lag = watch_lag(w, &w->watches.v[i]);
		if (lag > most) {
			most = lag;
			slowest = &w->watches.v[i];
		}
	}
	if (slowest)
		canvas_printf(c, x, y, STYLE_ACCENT, "%" PRId64 " revision%s: w%" PRIu32 " on S%u",
			      most, most == 1 ? "" : "s", slowest->number, slowest->at);
	else
		canvas_puts(c, x, y, STYLE_NORMAL, "none");
}

/* ---- writers ---- */

struct writer {
	const char *client;
	struct bytes prefix;
	unsigned writes;
};

typedef VEC(struct writer) writer_list;

/* At most two levels: "/registry/pods/" of "/registry/pods/default/web". */
static struct bytes top_prefix(struct bytes key)
{
	size_t end = key.n;

	for (size_t i = 1, levels = 0; i < key.n && levels < 2; i++)
		if (key.p[i] == '/') {
			end = i + 1;
			levels++;
		}
	return (struct bytes){key.p, end};
}

/* Keeps the list in descending order of writes. */
static void count_write(writer_list *list, const char *client, struct bytes prefix)
{
	size_t i = 0;

	while (i < list->n &&
	       !(bytes_eq(list->v[i].prefix, prefix) && strcmp(list->v[i].client, client) == 0))
		i++;
	if (i == list->n)
		vec_push(list, (struct writer){client, prefix, 0});
	struct writer counted = {client, prefix, list->v[i].writes + 1};
	for (; i > 0 && list->v[i - 1].writes < counted.writes; i--)
		list->v[i] = list->v[i - 1];
	list->v[i] = counted;
}

static void count_writers(writer_list *list, const struct member *m)
{
	for (uint64_t i = m->applied; i > 0 && m->applied - i < ENTRIES_COUNTED; i--) {
		const struct entry *e = server_entry(m, i);
		if (!e || !e->payload || !e->payload->client)
			continue;
		struct bytes key = request_written_key(e->payload->req);
		if (key.n)
			count_write(list, e->payload->client, top_prefix(key));
	}
}

/* On the screen, a title is above the rectangle.  `show latency` draws from the first row. */
static bool is_pane(struct rect r)
{
	return r.y > 0;
}

static void draw_writers(const struct scene *s, struct canvas *c, struct rect r)
{
	enum { CLIENT = 7, PREFIX = 19 };
	writer_list list = {0};

	count_writers(&list, world_member(s->w, scene_member(s)));
	canvas_printf(c, r.x, r.y, STYLE_HINT, "writes %-*sprefix", PREFIX - CLIENT,
		      s->kube ? "writer" : "client");
	for (int i = 0; (size_t)i < list.n && i + 1 < r.h; i++) {
		int y = r.y + 1 + i;
		if (i + 2 == r.h && (size_t)i + 1 < list.n) {
			canvas_printf(c, r.x + CLIENT, y, STYLE_HINT, MARK_OMITTED " %zu more%s",
				      list.n - (size_t)i, is_pane(r) ? ": show latency" : "");
			break;
		}
		canvas_printf(c, r.x, y, STYLE_NORMAL, "%6u", list.v[i].writes);
		draw_bytes(c, r.x + CLIENT, y, PREFIX - CLIENT - 1, STYLE_NORMAL,
			   short_client_name(list.v[i].client), false);
		draw_key_name(c, r.x + PREFIX, y, r.w - PREFIX, STYLE_NORMAL, list.v[i].prefix);
	}
	vec_free(&list);
}

void draw_latency(const struct scene *s, struct canvas *c, struct rect r)
{
	static const struct pane heading = {.number = PANE_STORE, .title = "LATENCY"};
	const struct member *shown = world_member(s->w, scene_member(s));
	uint32_t longest_ms = longest_latency_ms(s->w, shown);
	char window[48];
	int y = r.y;

	snprintf(window, sizeof window, "writes: last %d entries", ENTRIES_COUNTED);
	if (is_pane(r))
		draw_title(s, c, &heading, r.x, r.w, "simulated", window);
	struct rect before = canvas_clip(c, r);
	canvas_printf(c, 1, y++, STYLE_HINT, "%17s%7s", "last ms", "mean");
	draw_bar(c, y++, "commit", shown, &shown->stats.commit, longest_ms);
	for (unsigned i = 0; i < s->w->nmembers; i++)
		draw_fsync(c, y++, s->w->members[i], longest_ms);
	draw_watch_lag(s->w, c, y++);
	if (r.w >= COLUMNS_STANDARD)
		draw_writers(s, c, (struct rect){WRITERS_COLUMN, r.y, r.w - WRITERS_COLUMN, r.h});
	else
		draw_writers(s, c, (struct rect){1, y, r.w - 1, r.y + r.h - y});
	canvas_clip(c, before);
}
