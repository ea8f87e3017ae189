#include "tui/panes/watch_overview.h"

#include <inttypes.h>

#include "tui/diagrams/lease_line.h"
#include "tui/diagrams/watch_cells.h"
#include "tui/model/watch_status.h"
#include "etcd/grpc/follow.h"
#include "kube/components/view.h"
#include "tui/panes/store/store.h"

enum {
	SHOWN_MAX = 24,
	WATCHER_ROWS = 3,
	LEASE_ROWS = 2, /* its line and its changes */
	LEVEL_ROWS_MAX = 4,
	LEASE_EXTRA_ROWS = 2,
	GAP_FROM = 8 /* rows */,
	INDENT = 4,
	INPUTS_READ = 256
};

/* ---- selection ---- */

/* The highest ranked of many watchers or leases, highest first. */
struct ranking {
	struct ranked {
		int64_t id, rank;
		int rows;
	} v[SHOWN_MAX + 1];
	int n;
	size_t total;
};

static void rank(struct ranking *r, int64_t id, int64_t value)
{
	int i = r->n;

	for (; i > 0 && r->v[i - 1].rank < value; i--)
		r->v[i] = r->v[i - 1];
	r->v[i] = (struct ranked){id, value, 1};
	r->n = min_int(r->n + 1, SHOWN_MAX);
	r->total++;
}

static int by_id(const void *a, const void *b)
{
	int64_t x = ((const struct ranked *)a)->id, y = ((const struct ranked *)b)->id;

	return (x > y) - (x < y);
}

/* Keeps the best n, gives spare rows to the best of those, and sorts by id. */
static void allocate(struct ranking *r, int n, int rows, int rows_each)
{
	r->n = clamp_int(n, 0, r->n);
	rows -= r->n;
	for (int i = 0; i < r->n; i++) {
		int extra = clamp_int(rows, 0, rows_each - 1);
		r->v[i].rows += extra;
		rows -= extra;
	}
	qsort(r->v, (size_t)r->n, sizeof *r->v, by_id);
}

enum watcher_rank { RANK_IDLE, RANK_HAS_EVENTS, RANK_NEW_EVENT, RANK_NOT_SYNCED, RANK_TOUCHED };

/* The cache that an API server's etcd watch feeds; false if it is another watch. */
static bool find_cache(const struct world *w, uint32_t watcher, struct kube_cache_view *cache)
{
	for (size_t i = 0; kube_cache_at(w, i, cache); i++)
		if (cache->watcher == watcher)
			return true;
	return false;
}

/* Below every enum watcher_rank: the more recent the last event that matters, the higher. */
static int64_t rank_in_kubernetes(const struct scene *s, const struct watch_client *k,
				  const struct got_event *last)
{
	struct kube_cache_view cache;

	if (last && store_key_is_shown(s, row_key(last->e.row)))
		return (int64_t)last->at - (int64_t)s->w->events - 1;
	if (subject_names_key(s->keys, k->range.key))
		return INT64_MIN / 2;
	return INT64_MIN + (find_cache(s->w, k->number, &cache) ? (int64_t)cache.watches : 0);
}

/* The number of the lesson's commands that contain the text. */
static size_t count_mentions(const struct player *p, struct bytes text)
{
	size_t end = player_end(p).input, mentions = 0;

	for (size_t i = 0; i < end && i < INPUTS_READ; i++) {
		const char *input = player_input_at(p, i).text;

		mentions += input && bytes_find(bytes_of(input), text);
	}
	return mentions;
}

/* Many demos start an informer that nothing in them concerns: no other command names its keys. */
static bool is_unused(const struct scene *s, const struct watch_client *k)
{
	return player_is_lesson(s->p) && k->informer && !k->actor && !k->nevents &&
	       s->v->focus != PANE_WATCH && count_mentions(s->p, k->range.key) < 2;
}

bool lesson_needs_watchers(const struct scene *s)
{
	for (size_t i = 0; i < s->w->watches.n; i++)
		if (s->w->watches.v[i].informer &&
		    count_mentions(s->p, s->w->watches.v[i].range.key) > 1)
			return true;
	return count_mentions(s->p, BYTES("watch")) > 0;
}

static void rank_watchers(const struct scene *s, struct ranking *out)
{
	const struct recent *recent = player_recent(s->p);

	for (size_t i = s->w->watches.n; i-- > 0;) {
		const struct watch_client *k = &s->w->watches.v[i];
		if (k->gone || !follows_keys(s->v->followed, k->client, k->range))
			continue;
		const struct got_event *last = recent_watcher(recent, k->number).last;
		if (is_unused(s, k))
			continue;
		if (k->number == s->touch.watcher)
			rank(out, k->number, RANK_TOUCHED);
		else if (k->stalled || (k->state != WATCH_LIVE && k->state != WATCH_IS_CANCELED))
			rank(out, k->number, RANK_NOT_SYNCED);
		else if (k->actor && s->kube)
			rank(out, k->number, rank_in_kubernetes(s, k, last));
		else
			rank(out, k->number,
			     !last			 ? RANK_IDLE
			     : scene_is_new(s, last->at) ? RANK_NEW_EVENT
							 : RANK_HAS_EVENTS);
	}
}

/* The step's lease, then those that ended in the step, then those that expire first. */
static void rank_leases(const struct scene *s, struct ranking *out)
{
	const struct lessor *lessor = lessor_in_charge(s->w);
	const struct lease_change *change = player_shell(s->p)->account.leases.newest;

	for (; change && scene_is_new(s, change->event); change = change->previous)
		if (change->kind == LEASE_CHANGE_REVOKE && !lessor_find(lessor, change->lease))
			rank(out, change->lease, 1 + (change->lease == s->touch.lease));
	for (size_t i = 0; i < lessor->leases.n; i++) {
		const struct lease *l = lessor->leases.v[i];
		if (follows_keys(s->v->followed, l->owner,
				 (struct key_range){.key = l->keys.n ? l->keys.v[0] : BYTES("")}))
			rank(out, l->id, l->id == s->touch.lease ? 2 : -l->expiry_ms);
	}
}

static int rows_for_leases(const struct scene *s, const struct ranking *watchers,
			   const struct ranking *leases, int rows)
{
	int for_watchers = rows > 5 ? rows / 2 : 1;

	if (!leases->n)
		return 0;
	if (!watchers->n || s->kube)
		return rows;
	if (rows == 1)
		return s->strip.kind == STRIP_LEASE || s->touch.lease ||
		       watchers->v[0].rank < RANK_NEW_EVENT;
	if (s->subject == SUBJECT_LEASE && watchers->v[0].rank < RANK_NEW_EVENT)
		for_watchers = min_int(for_watchers, watchers->n);
	if (s->subject == SUBJECT_WATCH) /* the step's lease stays visible */
		for_watchers = min_int(max_int(for_watchers, WATCHER_ROWS),
				       rows - (s->strip.kind == STRIP_LEASE));
	return clamp_int(leases->n + LEASE_EXTRA_ROWS, 0,
			 rows - min_int(for_watchers, watchers->n * WATCHER_ROWS));
}

/* ---- watchers ---- */

static enum style phase_style(enum watch_phase phase)
{
	if (phase == PHASE_CUT || phase == PHASE_CANCELED)
		return STYLE_ERROR;
	return phase == PHASE_SYNCED ? STYLE_NORMAL : STYLE_CHANGED;
}

/* Only the phase, if the whole status does not fit. */
static void draw_status(const struct scene *s, struct canvas *c, struct rect r,
			const struct watch_client *k)
{
	enum watch_phase phase = watch_phase_of(s->w, k);
	size_t word = strlen(watch_phase_name(phase));
	struct buf status = {0};

	watch_put_status(&status, s->w, k);
	hide_numbers(s, status.p);
	int x = canvas_puts(c, r.x, r.y, phase_style(phase), watch_phase_name(phase));
	if ((int)status.n <= r.w)
		x = canvas_puts(c, x, r.y, STYLE_NORMAL, status.p + word);
	if (watch_address(k) && k->stream && r.x + r.w - x > (int)strlen(", on S1") &&
	    (int)status.n <= r.w)
		canvas_printf(c, x, r.y, STYLE_NORMAL, ", on %s", address_name(watch_address(k)));
	buf_free(&status);
}

/* "cache: web-1 v3, web-3 v1", without the values or as a count if that is too long. */
static void draw_cache(struct canvas *c, struct rect r, const struct watch_client *k)
{
	struct buf text = {0};

	for (int values = 1; values >= 0 && (!text.n || (int)text.n > r.w); values--) {
		buf_clear(&text);
		buf_puts(&text, k->cache.n ? "cache: " : "cache: empty");
		for (size_t i = 0; i < k->cache.n && (int)text.n <= r.w; i++) {
			buf_puts(&text, i ? ", " : "");
			put_fitting(c, &text, key_last_part(row_key(k->cache.v[i])), r.w, true);
			buf_puts(&text, values ? " " : "");
			put_fitting(c, &text, row_value(k->cache.v[i]), values ? r.w : 0, false);
		}
	}
	if ((int)text.n > r.w)
		canvas_printf(c, r.x, r.y, STYLE_NORMAL, "cache: %zu key%s", k->cache.n,
			      k->cache.n == 1 ? "" : "s");
	else
		canvas_puts(c, r.x, r.y, STYLE_NORMAL, buf_str(&text));
	buf_free(&text);
}

static void draw_rejection(struct canvas *c, int x, int y, const struct watch_client *k,
			   int64_t from)
{
	if (c->columns - x >= 48)
		x = canvas_puts(c, x, y, STYLE_ERROR,
				k->informer ? "CANCELED (410 Gone)" : "CANCELED") +
		    1;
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

static void draw_watcher(const struct sheet *h, struct canvas *c, int y, int rows,
			 const struct watch_client *k)
{
	const struct scene *s = h->s;
	int end = h->x - 1, x = canvas_printf(c, 1, y, STYLE_NORMAL, "w%u ", k->number);
	int phase = rows > 1 ? 0 : (int)strlen(watch_phase_name(watch_phase_of(s->w, k))) + 2;
	int64_t rejected = rows > 1 ? watch_rejected_revision(s->p, k) : 0;

	const char *name = k->outside ? k->client : k->name;
	if (name)
		x = draw_bytes(c, x, y, (end - x - phase) / 2, STYLE_NORMAL, bytes_of(name),
			       false) +
		    1;
	x = draw_key_name(c, x, y, end - x - phase, STYLE_NORMAL,
			  k->shown.n ? k->shown : k->range.key) +
	    2;
	draw_status(s, c,
		    rows > 1 ? (struct rect){INDENT, y + 1, end - INDENT, 1}
			     : (struct rect){x, y, end - x, 1},
		    k);
	if (rows > 2 && k->informer)
		draw_cache(c, (struct rect){1, y + 2, end - 1, 1}, k);
	if (k->endpoint == ADDRESS_E1 || k->endpoint == ADDRESS_K1)
		draw_last_event(s, c, h->x, y, k);
	else
		draw_watch_cells(h, c, y, rejected ? rows - 1 : rows, k);
	if (rejected)
		draw_rejection(c, h->x, y + rows - 1, k, rejected);
}

/* With Kubernetes an event leaves the log's window within a step, so one row names the last. */
static void draw_watcher_as_text(const struct scene *s, struct canvas *c, int y,
				 const struct watch_client *k)
{
	const struct got_event *last = recent_watcher(player_recent(s->p), k->number).last;
	enum { KEY_COLUMNS = 3 };
	enum watch_phase phase = watch_phase_of(s->w, k);
	int x = canvas_printf(c, 1, y, STYLE_NORMAL, "w%u ", k->number);
	struct kube_cache_view cache;
	struct buf fan_out = {0};

	x = draw_key_name(c, x, y, c->columns / 3, STYLE_NORMAL, k->range.key) + 2;
	x = canvas_puts(c, x, y, phase_style(phase), watch_phase_name(phase)) + 2;
	spots_anchor(s->spots, ANCHOR_WATCHER, k->number, x, y);
	x = draw_last_event(s, c, x, y, k) + !!last;
	if (find_cache(s->w, k->number, &cache) && cache.watches)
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
	buf_free(&fan_out);
}

static void draw_watchers(const struct scene *s, struct canvas *c, struct rect r,
			  struct ranking *watchers)
{
	bool needs_detail =
	    watchers->n && watchers->v[0].rank >= RANK_NOT_SYNCED && r.h >= WATCHER_ROWS;
	struct sheet h;

	sheet_cut(&h, s, s->l.members.cells);
	allocate(watchers, needs_detail ? max_int(r.h - WATCHER_ROWS + 1, 2) : r.h, r.h,
		 WATCHER_ROWS);
	for (int i = 0; i < watchers->n; r.y += watchers->v[i++].rows) {
		const struct watch_client *k = world_watch(s->w, (uint32_t)watchers->v[i].id);

		if (s->kube && watchers->v[i].rows == 1)
			draw_watcher_as_text(s, c, r.y, k);
		else
			draw_watcher(&h, c, r.y, watchers->v[i].rows, k);
	}
}

/* ---- leases ---- */

/* A revoked lease has left the lessor, but its grant may still be in the log.  NULL: unknown. */
static const char *owner_of(const struct lease_life *life)
{
	if (life->lease)
		return life->lease->owner;

	const struct lease_change *grant = lease_life_find(life, LEASE_CHANGE_GRANT);
	const struct entry *e = grant ? sheet_entry_shown(life->w, grant->entry) : NULL;
	const struct request *request = sheet_request_of(e);

	return request && request->kind == REQ_LEASE_GRANT && request->grant.id == life->id
		   ? e->payload->client
		   : NULL;
}

/* The columns of the lease's first key, whole or as "../name". */
static size_t shortest_key(const struct lease_life *life)
{
	size_t shortened = strlen("../") + key_last_part(life->key).n;

	return shortened < life->key.n ? shortened : life->key.n;
}

/* The client named with `as`, if it fits beside the lease's first key; else NULL. */
static const char *fitting_owner(const struct lease_life *life, int columns)
{
	const char *owner = owner_of(life);
	size_t key = life->nkeys ? shortest_key(life) : strlen("no keys");
	int others = life->nkeys > 1 ? decimal_digits(life->nkeys - 1) + 2 : 0;

	if (!owner || strcmp(owner, DEFAULT_CLIENT) == 0)
		return NULL;
	return (int)(strlen("()") + strlen(owner) + key) + others <= columns ? owner : NULL;
}

/* "lease 1  TTL 5  /election/leader +2"; returns the column after it. */
static int draw_lease_name(const struct scene *s, struct canvas *c, int y, int end,
			   const struct lease_life *life)
{
	bool roomy = end > 40;
	struct buf id = {0};

	put_lease_id(&id, life->id);
	int x = canvas_printf(c, 1, y, STYLE_NORMAL, "lease %s  ", buf_str(&id));
	buf_free(&id);
	const char *owner =
	    s->v->clients ? NULL
			  : fitting_owner(life, end - x - (roomy ? (int)strlen("TTL 600  ") : 0));
	if (owner) {
		x = canvas_puts(c, x - 1, y, STYLE_NORMAL, "(");
		x = draw_bytes(c, x, y, end - x, STYLE_NORMAL, bytes_of(owner), false);
		x = canvas_puts(c, x, y, STYLE_NORMAL, roomy ? ")  " : ") ");
	}
	if (s->v->clients && owner_of(life))
		x = draw_bytes(c, x, y, (end - x) * 2 / 3, STYLE_NORMAL, bytes_of(owner_of(life)),
			       false) +
		    1;
	else if (roomy && life->ttl)
		x = canvas_printf(c, x, y, STYLE_NORMAL, "TTL %-2" PRId64 "  ", life->ttl);
	if (!life->nkeys)
		return canvas_puts(c, x, y, STYLE_HINT, "no keys");
	int others = life->nkeys > 1 ? decimal_digits(life->nkeys - 1) + 2 : 0;
	x = draw_key_name(c, x, y, end - x - others, life->lease ? STYLE_NORMAL : STYLE_REMOVED,
			  life->key);
	size_t shown = 1;
	for (; life->lease && shown < life->nkeys; shown++) {
		struct bytes key = life->lease->keys.v[shown];
		int room = end - x - (int)strlen(", ") - others;

		if ((int)key.n > room)
			break;
		x = draw_key_name(c, canvas_puts(c, x, y, STYLE_NORMAL, ", "), y, room,
				  STYLE_NORMAL, key);
	}
	return shown < life->nkeys
		   ? canvas_printf(c, x, y, STYLE_NORMAL, " +%zu", life->nkeys - shown)
		   : x;
}

static bool has_new_change(const struct scene *s, const struct lease_life *life)
{
	return life->nchanges && scene_is_new(s, life->changes[0]->event);
}

static enum style countdown_style(const struct scene *s, const struct lease_life *life)
{
	bool waited = !s->call && s->w->now_ms > s->mark.ms;
	bool counted = !s->touch.lease && !s->kube && (waited || has_new_change(s, life)) &&
		       life->id == lease_next_to_expire(s->w);

	return life->id == s->touch.lease || counted ? STYLE_ACCENT : STYLE_CHANGED;
}

static enum style level_style(const struct scene *s, const struct lease_life *life)
{
	return countdown_style(s, life) == STYLE_ACCENT || has_new_change(s, life) ? STYLE_FRAME3
										   : STYLE_HINT;
}

/* For a pane too low for an axis. */
static void draw_lease_as_text(const struct scene *s, struct canvas *c, int y,
			       const struct lease_life *life)
{
	struct buf status = {0};
	int x = draw_lease_name(s, c, y, min_int(layout_right_column(c->columns) - 2, 40), life);

	lease_life_put_status(&status, life);
	x = canvas_puts(c, x + 2, y, lease_life_end(life) ? STYLE_ERROR : countdown_style(s, life),
			buf_str(&status));
	if (life->nchanges && life->changes[0]->kind == LEASE_CHANGE_NEW_LEADER) {
		buf_clear(&status);
		buf_puts(&status, "; reset by new leader at ");
		time_put_clock(&status, life->changes[0]->ms);
		if (x + (int)status.n < c->columns)
			canvas_puts(c, x, y, STYLE_NORMAL, buf_str(&status));
	}
	buf_free(&status);
}

static void draw_axis_caption(const struct scene *s, struct canvas *c, int y, bool outage)
{
	unsigned leader = world_leader(s->w);
	int x = canvas_puts(c, 1, y, STYLE_HINT, "seconds left");

	if (c->columns < COLUMNS_STANDARD)
		return;
	if (!leader)
		canvas_puts(c, x, y, STYLE_HINT, "; no leader");
	else if (outage)
		canvas_puts(c, x, y, STYLE_HINT, "; ░ no leader");
	else if (c->columns >= COLUMNS_WIDE)
		canvas_printf(c, x, y, STYLE_HINT, "; only the leader, S%u, counts", leader);
	else
		canvas_printf(c, x, y, STYLE_HINT, "; S%u counts", leader);
}

/* A real request takes some time, so `lease timetolive` reports 600 s when exactly 601 s are left.
 * In that step the line agrees with the reply. */
static void read_lease(struct lease_life *life, const struct scene *s, int64_t id)
{
	lease_life_read(life, s->p, id);
	if (s->call && s->call->req->kind == REQ_LEASE_TIME_TO_LIVE && id == s->touch.lease &&
	    life->left_ms > 1)
		life->left_ms--;
}

static void draw_leases(const struct scene *s, struct canvas *c, struct rect r,
			struct ranking *leases)
{
	bool lines = r.h > LEASE_EXTRA_ROWS;
	int x = layout_right_column(r.w);
	struct lease_life lives[SHOWN_MAX];

	allocate(leases, lines ? r.h - LEASE_EXTRA_ROWS : r.h, r.h - 1, LEASE_ROWS);
	for (int i = 0; i < leases->n; i++) {
		read_lease(&lives[i], s, leases->v[i].id);
		if (!lines)
			draw_lease_as_text(s, c, r.y + i, &lives[i]);
	}
	if (!lines || leases->n <= 0)
		return;

	struct lease_axis axis =
	    lease_axis_for((struct rect){x, r.y, r.w - x - 1, 1}, lives, leases->n);
	int top = r.y, level = clamp_int((r.h - 1) / leases->n - LEASE_ROWS, 0, LEVEL_ROWS_MAX);
	bool outage = false;

	if (axis.now_ms == axis.start_ms) /* nothing to chart yet */
		level = 0;
	draw_lease_axis(c, r.y++, &axis);
	for (int i = 0; i < leases->n; r.y += leases->v[i++].rows) {
		if (level)
			draw_lease_level(c, r.y, level, &axis, &lives[i],
					 level_style(s, &lives[i]));
		r.y += level;
		draw_lease_name(s, c, r.y, x - 1, &lives[i]);
		if (draw_lease_line(c, r.y, &axis, &lives[i], countdown_style(s, &lives[i])))
			outage = true;
		spots_anchor(s->spots, ANCHOR_LEASE, (uint64_t)lives[i].id, lease_axis_now(&axis),
			     r.y);
		if (leases->v[i].rows > 1)
			draw_lease_changes(c, r.y + 1, &axis, &lives[i],
					   has_new_change(s, &lives[i]) ? STYLE_CHANGED
									: STYLE_HINT);
	}
	draw_axis_caption(s, c, top, outage);
}

int watch_overview_min_rows(const struct scene *s)
{
	struct ranking watchers = {0}, leases = {0};

	rank_watchers(s, &watchers);
	rank_leases(s, &leases);
	return leases.n + (s->subject == SUBJECT_WATCH && watchers.n
			       ? max_int(watchers.n, WATCHER_ROWS)
			       : watchers.n);
}

static bool has_watcher(const struct scene *s)
{
	for (size_t i = 0; i < s->w->watches.n; i++)
		if (!s->w->watches.v[i].gone)
			return true;
	return false;
}

size_t draw_watch_overview(const struct scene *s, struct canvas *c, struct rect r)
{
	struct ranking watchers = {0}, leases = {0};

	rank_watchers(s, &watchers);
	if (!s->kube || s->subject == SUBJECT_LEASE)
		rank_leases(s, &leases);
	if (!watchers.total && !leases.total)
		canvas_puts(c, 1, r.y, STYLE_HINT,
			    has_watcher(s) ? "no watch events, no leases"
					   : "no watchers, no leases");

	int gap = watchers.n && leases.n && r.h >= GAP_FROM;
	r.h -= gap;
	int lease_rows = rows_for_leases(s, &watchers, &leases, r.h);
	int watcher_rows = min_int(r.h - lease_rows, watchers.n * WATCHER_ROWS);
	draw_watchers(s, c, (struct rect){r.x, r.y, r.w, watcher_rows}, &watchers);
	draw_leases(s, c, (struct rect){r.x, r.y + watcher_rows + gap, r.w, r.h - watcher_rows},
		    &leases);
	return watchers.total + leases.total - (size_t)(watchers.n + leases.n);
}
