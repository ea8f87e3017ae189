/* etcd's guarantees for watches (etcd documentation, "KV API guarantees", and its robustness
 * tests): ordered, unique, reliable, atomic, resumable, bookmarkable; events pass the filters and
 * carry the right key, value, versions and previous value.
 *
 * All of it follows from one number for each watcher: the place in the model's list of changes from
 * which its next event must come.  Between that place and the event there may be no other change
 * that matches.
 */
#include "sim/invariants/private.h"

#define I(x) ((long long)(x))

static bool wants(const struct watch_client *x, const struct version *v)
{
	return key_range_has(x->range, v->key) && !(v->tombstone ? x->no_delete : x->no_put);
}

static bool passes_filter(const struct watch_client *x, const struct row *r)
{
	return key_range_has(x->range, row_key(r)) &&
	       !(row_is_tombstone(r) ? x->no_delete : x->no_put);
}

/* Finds the watcher's oldest change from pos on by the keys of its range.  False: that takes more
 * steps than these. */
static bool next_by_keys(const struct model *m, const struct watch_client *x, uint64_t pos,
			 uint64_t steps, const struct version **next)
{
	*next = NULL;
	for (struct key_place k = keys_from(&m->keys, x->range.key); keys_has(&m->keys, k);
	     keys_next(&m->keys, &k)) {
		const struct version *v = keys_get(&m->keys, k);
		if (model_range_ends(x->range, v->key))
			break;
		for (; --steps && v && v->pos >= pos; v = v->prev)
			if (wants(x, v) && (!*next || v->pos < (*next)->pos))
				*next = v;
		if (!steps)
			return false;
	}
	return true;
}

/* The next change that the watcher is to get, or may get if it is lost; NULL: none so far.  A busy
 * watcher finds it soon among the changes, an idle one by its keys; so both ways take turns. */
static const struct version *next_change(const struct model *m, const struct watch_client *x,
					 uint64_t pos)
{
	if (pos < m->forgotten_end)
		pos = m->forgotten_end;
	for (uint64_t passed = 0, turn = 16; pos < m->changes.end; pos++) {
		const struct version *v = model_change(m, pos);
		if (wants(x, v))
			return v;
		if (++passed < turn)
			continue;
		if (next_by_keys(m, x, pos, turn, &v))
			return v;
		turn *= 4;
	}
	return NULL;
}

/* The same, without the lost ones. */
static const struct version *next_certain(const struct model *m, const struct watch_client *x,
					  uint64_t pos)
{
	const struct version *v = next_change(m, x, pos);

	while (v && model_is_lost(m, v))
		v = next_change(m, x, v->pos + 1);
	return v;
}

/* ---- what etcd itself gets wrong: no promise is broken that it has ever kept ---- */

/* Its member has had a snapshot and forgotten that it was to begin later. */
static bool begins_too_early(const struct world *w, const struct watch_client *x)
{
	const struct watcher *at = watchable_find(&world_member(w, x->at)->watchable, x->stream);

	return at && at->early;
}

/* ---- connections ---- */

static void check_place(struct checker *c, const struct world *w, struct seen_watch *s,
			const struct watch_client *x)
{
	int64_t from = x->from;

	if (s->elsewhere) { /* also its list may be of the other cluster */
		s->started = true;
		s->next_rev = from;
	} else if (x->nlists != s->nlists) {
		s->started = true;
		s->next_rev = x->listed_rev + 1;
	} else if (!s->started) {
		s->started = true;
		s->next_rev =
		    x->asked_rev ? x->asked_rev : world_member(w, x->at)->store.current_rev + 1;
	}
	/* etcd's client may resume at the last revision that it was told of, and so repeat or miss events.
	 * Under `fault-model simple`, its move to the leader resumes just after that revision. */
	if (x->repeats || (s->repeated && from == x->seen + 1)) {
		s->next_rev = from;
		s->told_rev = 0;
	}
	if (from > s->next_rev)
		check_break(c, "Watches Are Resumable", member_bit(x->at),
			    "w%u goes on at revision %lld at S%u; it is complete only below %lld",
			    x->number, I(from), x->at, I(s->next_rev));
	s->nlists = x->nlists;
	s->elsewhere = false;
	s->placed = true;
}

/* A revision below 0 means the present, at each connection anew.  False: it has not arrived. */
static bool place_at_present(const struct world *w, struct seen_watch *s,
			     const struct watch_client *x)
{
	const struct member *m = world_member(w, x->at);

	if (!watchable_find(&m->watchable, x->stream))
		return false;
	s->next_rev = m->store.current_rev + 1;
	s->started = s->placed = true;
	s->elsewhere = false;
	return true;
}

static void check_connection(struct checker *c, const struct world *w, struct seen_watch *s,
			     const struct watch_client *x)
{
	if (x->stream != s->stream) {
		s->stream = x->stream;
		s->placed = false;
	}
	if (x->endpoint) { /* an endpoint does not give the guarantees of a member */
		s->elsewhere = true;
		s->started = false;
	}
	if (s->placed || !x->stream || x->at == 0)
		return;
	if (!is_watched(c, world_member(w, x->at))) {
		/* This stream is never checked, even if a watched member takes over the number. */
		s->elsewhere = s->placed = true;
		return;
	}
	if (x->from > 0)
		check_place(c, w, s, x);
	else if (x->from == 0 || !place_at_present(w, s, x))
		return;
	int64_t rev = s->next_rev - 1;
	s->pos = rev <= c->model.rev ? model_pos_of_rev(&c->model, rev) : UINT64_MAX;
}

/* ---- events ---- */

static void check_prev(struct checker *c, const struct world *w, const struct watch_client *x,
		       const struct event *e, const struct version *v)
{
	const struct version *prev = v->prev;
	bool gone = v->rev <= world_member(w, x->at)->store.compact_rev;

	while (prev && prev->rev == v->rev) /* nobody could see it */
		prev = prev->prev;
	if (!x->prev_kv || !prev || prev->tombstone || v->create == v->rev)
		prev = NULL;
	if (e->prev ? !prev || !model_row_is(prev, e->prev) : prev && !gone)
		check_break(c, "Watches Show The Previous Value", member_bit(x->at),
			    "w%u gets the event of revision %lld with %s", x->number, I(v->rev),
			    e->prev ? "another previous value than there was"
				    : "no previous value");
}

static void check_event(struct checker *c, const struct world *w, struct seen_watch *s,
			const struct watch_client *x, const struct event *e)
{
	int64_t rev = e->row->main;

	if (rev <= s->told_rev) {
		check_break(c, "Watches Are Bookmarkable", member_bit(x->at),
			    "w%u gets an event of revision %lld and was told that it had all up to "
			    "%lld",
			    x->number, I(rev), I(s->told_rev));
		return;
	}
	if (rev < s->next_rev && begins_too_early(w, x)) {
		s->next_rev = rev;
		s->pos = model_pos_of_rev(&c->model, rev - 1);
	}
	if (rev < s->next_rev) {
		check_break(c, "Watches Are Ordered", member_bit(x->at),
			    "w%u gets an event of revision %lld and is past revision %lld",
			    x->number, I(rev), I(s->next_rev - 1));
		return;
	}
	if (!passes_filter(x, e->row)) {
		check_break(c, "Watches Are Filtered", member_bit(x->at),
			    "w%u gets an event of revision %lld that it did not ask for", x->number,
			    I(rev));
		return;
	}
	if (rev <= c->model.forgotten_rev)
		return;
	if (s->pos == UINT64_MAX) /* it began in the future */
		s->pos = model_pos_of_rev(&c->model, s->next_rev - 1);
	const struct version *v = next_change(&c->model, x, s->pos);
	while (v && v->rev <= rev && model_is_lost(&c->model, v) && !model_row_is(v, e->row))
		v = next_change(&c->model, x, v->pos + 1);
	if (!v || rev > c->model.rev || rev < v->rev)
		check_break(c, "Watches Show What Happened", member_bit(x->at),
			    "w%u gets an event of revision %lld that is no change it waits for",
			    x->number, I(rev));
	else if (rev > v->rev)
		check_break(
		    c, "Watches Are Reliable", member_bit(x->at),
		    "w%u gets an event of revision %lld and never got that of revision %lld",
		    x->number, I(rev), I(v->rev));
	else if (!model_row_is(v, e->row))
		check_break(c, "Watches Show What Happened", member_bit(x->at),
			    "w%u gets another event of revision %lld than the change that was made "
			    "(sub %u)",
			    x->number, I(rev), v->sub);
	if (c->broken || !v)
		return;
	check_prev(c, w, x, e, v);
	s->pos = v->pos + 1;
}

/* "You have all up to this revision": so it must have, and nothing at or below it may come. */
static void check_progress(struct checker *c, const struct world *w, struct seen_watch *s,
			   const struct watch_client *x, int64_t rev)
{
	int64_t at = world_member(w, x->at)->store.current_rev;

	if (rev < s->next_rev - 1)
		check_break(c, "Watches Are Ordered", member_bit(x->at),
			    "w%u is told that it has all up to revision %lld and is past %lld",
			    x->number, I(rev), I(s->next_rev - 1));
	else if (rev > at && rev > c->members[x->at - 1].lost_rev) /* or sent before a crash */
		check_break(c, "Watches Are Bookmarkable", member_bit(x->at),
			    "w%u is told of revision %lld and S%u is at %lld", x->number, I(rev),
			    x->at, I(at));
	if (c->broken)
		return;
	if (s->pos == UINT64_MAX) /* it began in the future */
		s->pos = model_pos_of_rev(&c->model, s->next_rev - 1);
	const struct version *v = next_certain(&c->model, x, s->pos);
	if (v && v->rev <= rev)
		check_break(c, "Watches Are Bookmarkable", member_bit(x->at),
			    "w%u is told that it has all up to revision %lld and never got %lld",
			    x->number, I(rev), I(v->rev));
	if (c->broken)
		return;
	s->told_rev = rev;
	s->next_rev = rev + 1;
	check_seen_rev(c, rev);
}

static bool is_news(const struct watch_note *n, const struct watch_client *x)
{
	return n->watcher == x->number && (n->kind == NOTE_EVENT || n->kind == NOTE_PROGRESS);
}

/* What came with one response are the newest notes of this watcher. */
static size_t first_note(const struct watch_note *notes, size_t end, const struct watch_client *x,
			 uint64_t n)
{
	size_t i = end;

	while (i > 0 && n > 0) {
		n -= is_news(&notes[--i], x);
	}
	return i;
}

static void check_atomic(struct checker *c, struct seen_watch *s, const struct watch_client *x,
			 int64_t rev)
{
	const struct version *more = next_certain(&c->model, x, s->pos);

	if (more && more->rev == rev)
		check_break(c, "Watches Are Atomic", member_bit(x->at),
			    "w%u gets a part of revision %lld, without its change %u", x->number,
			    I(rev), more->sub);
	s->next_rev = rev + 1;
	check_seen_rev(c, rev);
}

/* Events of a response that came in parts are noted when the last one has come. */
static void check_response(struct checker *c, const struct world *w, struct seen_watch *s,
			   const struct watch_client *x)
{
	uint64_t news = x->nevents - s->nevents + x->nprogress - s->nprogress;
	const struct watch_note *notes = x->actor ? w->news.v : w->notes.v;
	size_t end = x->actor ? w->news.n : w->notes.n;
	int64_t rev = 0;

	for (size_t i = first_note(notes, end, x, news); i < end && !c->broken; i++) {
		const struct watch_note *n = &notes[i];
		if (!is_news(n, x))
			continue;
		if (n->kind == NOTE_EVENT) {
			check_event(c, w, s, x, &n->event);
			rev = n->event.row->main;
			continue;
		}
		if (rev && !c->broken)
			check_atomic(c, s, x, rev);
		rev = 0;
		if (!c->broken &&
		    !n->unsure) /* up to 3.4 an answer to "how far?" promises nothing */
			check_progress(c, w, s, x, n->revision);
	}
	s->nevents = x->nevents;
	s->nprogress = x->nprogress;
	if (!c->broken && rev)
		check_atomic(c, s, x, rev);
}

static void check_watch(struct checker *c, const struct world *w, size_t i)
{
	const struct watch_client *x = &w->watches.v[i];
	struct seen_watch *s = &c->watches.v[i];

	if (x->stream != s->stream || !s->placed)
		check_connection(c, w, s, x);
	if (!s->elsewhere && (x->nevents != s->nevents || x->nprogress != s->nprogress))
		check_response(c, w, s, x);
	s->nevents = x->nevents;
	s->nprogress = x->nprogress;
	s->repeated = x->repeats && w->cfg.simple_faults;
}

void check_watches(struct checker *c, const struct world *w, bool all)
{
	while (c->watches.n < w->watches.n)
		vec_push(&c->watches, (struct seen_watch){0});
	all |= !latest_read(&w->watches_changed, &c->watches_changed, &c->news);
	for (size_t i = 0; i < (all ? w->watches.n : c->news.n); i++)
		check_watch(c, w, all ? i : (size_t)c->news.v[i] - 1);
}

/* Does it wait for its client, or for the next look after victims? */
static bool is_held_up(const struct world *w, const struct watch_client *x)
{
	const struct watchable *m = &world_member(w, x->at)->watchable;
	const struct watcher *at = watchable_find(m, x->stream);

	return x->stalled || (at && at->group == WATCHER_VICTIM);
}

/* At rest whoever is connected has all that its member has applied. */
void check_watches_end(struct checker *c, const struct world *w)
{
	for (size_t i = 0; i < w->watches.n && !c->broken; i++) {
		const struct watch_client *x = &w->watches.v[i];
		const struct seen_watch *s = &c->watches.v[i];
		if (x->gone || x->state != WATCH_LIVE || !s->placed || s->elsewhere ||
		    s->pos == UINT64_MAX || world_member(w, x->at)->condition != MEMBER_UP ||
		    is_held_up(w, x))
			continue;
		const struct version *v = next_certain(&c->model, x, s->pos);
		if (v && v->rev <= world_member(w, x->at)->store.current_rev &&
		    !watch_client_is_under_way(w, x->stream))
			check_break(c, "Watches Are Reliable", member_bit(x->at),
				    "w%u waits at S%u and never got the event of revision %lld",
				    x->number, x->at, I(v->rev));
	}
}
