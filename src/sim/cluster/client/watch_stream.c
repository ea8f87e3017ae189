/* What goes over a watcher's connection: its requests to the member, and the member's responses to
 * the client.
 */
#include "sim/cluster/actor.h"
#include "sim/cluster/private.h"
#include "etcd/api/version.h"

/* ---- to the client ---- */

/* Its client does not read, or has still to read what came before. */
static bool has_to_wait(struct world *w, const struct watch_client *c, struct member *m,
			struct watch_response r)
{
	struct server_env env = sim_env(w);

	if (r.arrived)
		return false; /* its turn has come */
	r.arrived = true;
	if (c->stalled)
		watchable_keep_unread(&m->watchable, r);
	else if (watchable_keep_order(&m->watchable, r))
		server_read_on(m, &env, r.watcher);
	else
		return false;
	return true;
}

/* A watch without a start revision begins after the server's current one. */
static void begin_after(struct watch_client *c, int64_t revision)
{
	c->from = revision + 1;
	c->seen = c->last_event = revision;
	c->repeats = !c->outside;
}

/* m is NULL if an endpoint sent it. */
static inline void take(struct world *w, struct watch_client *c, struct member *m,
			const struct delivery *d)
{
	c->connection.heard_ms = w->now_ms;
	if (d->refused) {
		watch_client_cancel(w, c, d->refused, 0);
		watch_client_set_stream(w, c, 0);
	} else {
		watch_client_take(w, c, m, &d->r);
	}
	if (watch_is_relay(c) && c->actor) {
		struct actor *a = &w->actors.v[c->actor - 1];
		a->kind->relayed(w, a, c->number, d);
	}
}

static void receive_from_endpoint(struct world *w, struct watch_client *c, const struct delivery *d)
{
	if (!watch_client_is_connected(c))
		return;
	if (d->r.created && !c->from)
		begin_after(c, d->r.revision);
	if (c->stalled)
		vec_push(&c->unread, d);
	else
		take(w, c, NULL, d);
}

void watch_client_read_unread(struct world *w, struct watch_client *c)
{
	for (size_t i = 0; i < c->unread.n; i++)
		receive_from_endpoint(w, c, c->unread.v[i]);
	c->unread.n = 0;
}

static void keep_unread(struct world *w, struct watch_client *c, struct delivery d)
{
	struct delivery *kept = heap_alloc(w->heap, sizeof *kept);

	*kept = d;
	vec_push(&c->unread, kept);
}

/* The error that ends a stream waits behind the responses that its client has not read. */
static void receive_error(struct world *w, struct watch_client *c, struct member *m,
			  const struct delivery *d)
{
	const struct watcher *x = member_alive(m) ? watchable_find(&m->watchable, c->stream) : NULL;
	bool is_frozen = watch_client_is_frozen(w, c);

	for (size_t i = 0; is_frozen && x && i < x->unread.n; i++)
		keep_unread(w, c, (struct delivery){.r = x->unread.v[i], .from = d->from});
	if (x)
		watchable_cancel(&m->watchable, c->stream);
	if (is_frozen)
		keep_unread(w, c, *d);
	else
		take(w, c, m, d);
}

static void receive(struct world *w, const struct delivery *d)
{
	const struct watch_response *r = &d->r;
	struct watch_client *c = watch_client_of_stream(w, r->watcher);
	struct member *m = world_member(w, d->from);

	if (!c || c->gone || c->state == WATCH_IS_CUT || c->state == WATCH_IS_CANCELED ||
	    c->at != m->number)
		return;
	if (d->refused) {
		receive_error(w, c, m, d);
		return;
	}
	bool alive = member_alive(m);

	if (c->stalled && !alive)
		return; /* it comes again, from last seen + 1 */
	if (!w->faulty || !alive || !has_to_wait(w, c, m, *r))
		take(w, c, m, d);
}

/* Over the link to the client. */
static void deliver(struct world *w, const struct delivery *what)
{
	struct watch_client *c = watch_client_of_stream(w, what->r.watcher);

	if (!c)
		return;
	if (!w->faulty || what->r.arrived) {
		receive(w, what);
		return;
	}
	struct fate f = link_send(w, what->from, LINK_CLIENT);
	if (f.lost) {
		watch_client_break(w, c);
	} else if (f.due_ms <= w->now_ms) {
		receive(w, what);
	} else {
		struct delivery *d = heap_alloc(w->heap, sizeof *d);
		*d = *what;
		sim_queue(w, (struct work){.kind = WORK_EVENT, .delivery = d, .due_ms = f.due_ms});
	}
}

void watch_client_refuse(struct world *w, struct watch_client *c, enum error reason)
{
	deliver(w,
		&(struct delivery){.r = {.watcher = c->stream}, .refused = reason, .from = c->at});
}

/* etcd draws for each stream up to a tenth more, so that not all report at once. */
static int64_t draw_interval(struct world *w)
{
	int64_t ms = w->cfg.progress_notify_ms;

	return ms >= 10 ? ms + (int64_t)prng_below(&w->prng, (uint64_t)ms / 10) : ms;
}

/* A learner turns streams away, and the client tries again and again without a word: the watch is
 * there and shows nothing (tests/golden/cluster/m4-learner.scope). */
static void wait_for_promotion(struct world *w, struct watch_client *c)
{
	c->waits_for_leader = true;
	watch_client_changed(w, c);
	if (c->told_created)
		return;
	c->told_created = true;
	watch_client_tell(w, (struct watch_note){.watcher = c->number, .kind = NOTE_CREATED});
}

/* A member that is not ready neither creates a watch nor rejects it. */
static void wait_until_ready(struct world *w, struct watch_client *c)
{
	c->waits_for_leader = true;
	c->dial_ms = 0;
	watch_client_changed(w, c);
}

void watch_client_arrive(struct world *w, uint64_t stream)
{
	struct watch_client *c = watch_client_of_stream(w, stream);

	if (!c || c->gone || c->state == WATCH_IS_CUT)
		return;
	if (link_is_cut(w, LINK_CLIENT, c->at)) {
		watch_client_lose_request(w, c);
		return;
	}
	struct member *m = world_member(w, c->at);
	bool lacks_leader = raft_lead(m->raft) == 0 && watch_requires_leader(c);

	if (lacks_leader && c->told_created && !c->nasked) {
		watch_client_wait_for_leader(w, c);
		return;
	}
	if (!m->was_ready) {
		wait_until_ready(w, c);
		return;
	}
	if (lacks_leader) {
		watch_client_refuse(w, c, ERR_NO_LEADER);
		return;
	}
	if (server_is_learner(m) && !etcd_has(m->etcd_version, ETCD_LEARNER_REJECTS_AT_ONCE)) {
		wait_for_promotion(w, c);
		return;
	}
	enum error refused = server_check_watch(m, c->user, c->range, c->from);
	if (refused) {
		watch_client_refuse(w, c, refused);
		return;
	}
	struct server_env env = sim_env(w);
	struct watcher spec = {.id = c->stream,
			       .range = c->range,
			       .start_rev = c->from,
			       .prev_kv = c->prev_kv,
			       .no_put = c->no_put,
			       .no_delete = c->no_delete,
			       .fragment = c->fragment,
			       .progress_ms = c->progress_notify ? draw_interval(w) : 0};

	if (!c->from)
		begin_after(c, m->store.current_rev);
	watch_client_changed(w, c);
	server_watch(m, &env, &spec);
}

/* What a stalled client does not read stays in the member's channel. */
void watch_client_send(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct watch_response r;

	if (!server_take_event(m, &env, &r))
		return;
	const struct watch_client *c = watch_client_of_stream(w, r.watcher);
	if (!c || c->gone || c->state == WATCH_IS_CUT || c->at != m->number)
		return;
	if (c->stalled)
		watchable_keep_unread(&m->watchable, r);
	else
		deliver(w, &(struct delivery){.r = r, .from = m->number});
}

void watch_client_send_question(struct world *w, struct watch_client *c)
{
	struct fate f = link_send(w, LINK_CLIENT, c->at);

	if (f.lost)
		watch_client_lose_request(w, c);
	else
		sim_cause_at(w, WORK_ASK_PROGRESS, c->at, c->stream, f.due_ms);
}

void watch_client_receive(struct world *w, const struct delivery *d)
{
	struct watch_client *c = watch_client_of_stream(w, d->r.watcher);

	if (!c)
		return;
	if (c->endpoint)
		receive_from_endpoint(w, c, d);
	else if (c->at == d->from && link_is_cut(w, d->from, LINK_CLIENT))
		watch_client_break(w, c);
	else
		receive(w, d);
}

/* The answer goes to all watchers of the stream (clientv3: watch.go, broadcastResponse). */
void watch_client_ask_progress(struct world *w, struct member *m, uint64_t stream)
{
	const struct watch_client *c = watch_client_of_stream(w, stream);
	struct server_env env = sim_env(w);
	VEC(uint64_t) all = {0};

	if (!c || c->gone || c->state == WATCH_IS_CUT || c->at != m->number)
		return;
	size_t end = c->session ? w->watches.n : c->number;
	for (size_t i = (c->session ? c->session : end) - 1; i < end; i++) {
		const struct watch_client *x = watch_client_named(w, (uint32_t)i + 1);
		bool same = x == c || (c->session && x->session == c->session);
		if (same && !x->gone && x->stream && x->at == c->at &&
		    x->state != WATCH_IS_CANCELED)
			vec_push(&all, x->stream);
	}
	server_progress(m, &env, all.v, all.n);
	vec_free(&all);
}

/* A watcher also waits while the response that creates it is unread. */
static bool has_lost_stream(const struct world *w, const struct watch_client *c)
{
	const struct member *m = c->at ? world_member(w, c->at) : NULL;
	bool is_served = m && member_alive(m) && watchable_find(&m->watchable, c->stream);

	return c->state == WATCH_WAITING && !is_served;
}

void watch_client_continue(struct world *w, struct watch_client *c)
{
	if (watch_client_is_frozen(w, c))
		return;
	bool must_reconnect = has_lost_stream(w, c);

	watch_client_read_unread(w, c);
	if (!watch_client_is_connected(c) || c->outside || w->cfg.simple_watches)
		return;
	if (must_reconnect)
		watch_client_reconnect(w, c);
	else if (c->at)
		watch_client_review_one(w, c);
}
