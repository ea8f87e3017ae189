/* Watchers' clients: what a viewer does to them, and what they do when a member dies, starts, falls
 * silent or has no leader.
 */
#include "sim/cluster/private.h"

/* Returns the number of an empty place for a new watcher. */
static uint32_t take_number(struct world *w, const struct watch_options *o)
{
	id_list *unused = &w->index.unused_relays;

	if (!o->relay) {
		vec_push(&w->watches, (struct watch_client){0});
		return (uint32_t)w->watches.n;
	}
	if (unused->n && !o->actor)
		return (uint32_t)unused->v[--unused->n];
	vec_push(&w->relays, (struct watch_client){0});
	return (uint32_t)(FIRST_RELAY + w->relays.n - 1);
}

/* Without --endpoints, only etcdctl's kind of watcher gives up; an informer or actor tries again. */
static bool outlasts_leader(const struct watch_client *c)
{
	return !c->nasked && (c->informer || c->actor);
}

/* The member to which `set endpoint` confines a new watch of etcdctl, as --endpoints does; 0: none. */
static uint8_t confining_member(const struct world *w, const struct watch_client *c)
{
	unsigned member = w->cfg.endpoint;
	bool is_etcdctl = watch_requires_leader(c) && !outlasts_leader(c);

	return is_etcdctl && member <= w->nmembers && member == world_default_address(w)
		   ? (uint8_t)member
		   : 0;
}

uint32_t sim_watch(struct world *w, const struct watch_options *o)
{
	struct watch_client c = {.number = take_number(w, o)};

	c.client = o->client ? heap_dup(w->heap, o->client, strlen(o->client)) : DEFAULT_CLIENT;
	c.name = o->name.n ? heap_dup(w->heap, o->name.p, o->name.n) : NULL;
	c.informer = o->informer;
	c.outside = o->outside;
	c.leader_optional = o->leader_optional;
	c.actor = o->actor;
	c.command = o->command;
	c.range.key =
	    (struct bytes){heap_dup(w->heap, o->range.key.p, o->range.key.n), o->range.key.n};
	c.range.end =
	    (struct bytes){heap_dup(w->heap, o->range.end.p, o->range.end.n), o->range.end.n};
	c.shown = (struct bytes){heap_dup(w->heap, o->shown.p, o->shown.n), o->shown.n};
	c.user = o->user;
	c.prev_kv = o->prev_kv;
	c.no_put = o->no_put;
	c.no_delete = o->no_delete;
	c.fragment = o->fragment;
	c.progress_notify = o->progress_notify;
	c.session = o->session;
	c.asked_rev = c.from = o->rev;
	c.nasked = o->nendpoints;
	c.confined_to = confining_member(w, &c);
	retry_order_endpoints(w, c.asked, o->endpoints, o->nendpoints);
	struct watch_client *added = watch_client_named(w, c.number);
	watch_client_free(added);
	*added = c;
	if (o->informer)
		informer_list(w, added);
	else
		watch_client_connect(w, added);
	return c.number;
}

void sim_unwatch(struct world *w, uint32_t number)
{
	struct watch_client *c = watch_client_named(w, number);

	watch_client_leave(w, c);
	c->gone = true;
	if (watch_is_relay(c) && !c->actor)
		vec_push(&w->index.unused_relays, number);
}

struct watch_note sim_take_note(struct world *w, uint32_t relay)
{
	struct watch_client *c = watch_client_named(w, relay);
	struct watch_note oldest = c->inbox.v[0];

	vec_remove(&c->inbox, 0);
	return oldest;
}

void sim_drop(struct world *w, uint32_t number)
{
	struct watch_client *c = watch_client_named(w, number);

	watch_client_leave(w, c);
	c->state = WATCH_IS_CUT;
	observe_watch(w, c, WATCH_CUT, c->seen);
}

void sim_stall(struct world *w, uint32_t number, bool stalled)
{
	struct watch_client *c = watch_client_named(w, number);
	struct server_env env = sim_env(w);

	if (c->stalled == stalled)
		return;
	c->stalled = stalled;
	observe_stall(w, c);
	if (stalled)
		return;
	if (c->at && member_alive(world_member(w, c->at)) && c->stream)
		server_read_on(world_member(w, c->at), &env, c->stream);
	watch_client_continue(w, c);
}

void sim_progress(struct world *w, uint32_t number)
{
	struct watch_client *c = watch_client_named(w, number);

	if (c->endpoint)
		endpoint_request_progress(w, c);
	else if (c->at && c->stream && member_alive(world_member(w, c->at)))
		watch_client_send_question(w, c);
}

void sim_resume(struct world *w, uint32_t number)
{
	struct watch_client *c = watch_client_named(w, number);
	bool only_reads_on =
	    c->stalled && c->state != WATCH_IS_CUT && c->state != WATCH_IS_CANCELED;

	sim_stall(w, number, false);
	if (only_reads_on)
		return;
	watch_client_leave(w, c);
	c->resumed = true;
	c->from = watch_client_resumes_from(w, c);
	if (c->informer && !c->nlists)
		informer_list(w, c);
	else
		watch_client_connect(w, c);
}

/* A silent member has told nobody, so its clients wait until their connections time out.  A watch
 * that a paused member has not yet created does not wait. */
static bool is_gone(const struct watch_client *c, const struct member *m)
{
	if (m->condition == MEMBER_PAUSED)
		return c->state == WATCH_WAITING;
	return !member_up(m) && !c->connection.open;
}

/* A watch moves only when its connection is gone: to another of its endpoints, or without any, to the
 * leader.  Then it does not wait for a restarted member to become ready. */
static bool wants_to_move(const struct world *w, const struct watch_client *c, unsigned leader)
{
	const struct member *m = c->at ? world_member(w, c->at) : NULL;
	bool gone = c->endpoint ? !client_can_connect(w, c->endpoint) : !m || is_gone(c, m);

	if (!watch_client_is_connected(c))
		return false;
	if (c->nasked)
		return gone && watch_client_choose(w, c) != watch_address(c);
	if (!leader || c->at == leader)
		return false;
	if (w->cfg.simple_faults && !gone && m && c->confined_to != c->at)
		return !c->leader_optional &&
		       (member_up(m) ? !raft_lead(m->raft) : !member_alive(m));
	return gone || (m && !c->connection.open && watch_client_choose(w, c) != c->at);
}

/* A watch that leaves a running member only follows the leader, so it must not repeat an event. */
static void move(struct world *w, struct watch_client *c)
{
	if (w->cfg.simple_faults && c->at && c->connection.open &&
	    member_up(world_member(w, c->at)))
		c->repeats = false;
	watch_client_reconnect(w, c);
}

void watch_client_move_all(struct world *w)
{
	unsigned leader = world_leader(w);

	for (size_t i = 0; i < watch_client_count(w); i++)
		if (wants_to_move(w, watch_client_at(w, i), leader))
			move(w, watch_client_at(w, i));
}

void watch_client_member_died(struct world *w, unsigned member)
{
	for (size_t i = 0; i < watch_client_count(w); i++)
		if (watch_client_is_connected(watch_client_at(w, i)) &&
		    watch_client_at(w, i)->at == member)
			watch_client_is_alone(w, watch_client_at(w, i));
	watch_client_review(w);
	watch_client_move_all(w);
}

void watch_client_member_started(struct world *w, unsigned member)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (!watch_client_is_connected(c) || c->state != WATCH_WAITING || c->endpoint)
			continue;
		if (c->nasked && watch_client_choose(w, c) == member)
			c->at = (uint8_t)member; /* all of its endpoints were down */
		if (c->at != member)
			continue;
		c->waits_for_leader = true;
		watch_client_changed(w, c);
		c->dial_ms = c->nasked ? retry_dial_ms(c->alone_ms, w->now_ms) : 0;
	}
}

static bool waits_at(const struct watch_client *c, const struct member *m)
{
	return watch_client_is_connected(c) && c->at == m->number && c->waits_for_leader;
}

void watch_client_member_ready(struct world *w, const struct member *m)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);

		if (waits_at(c, m) && c->connection.open && c->connection.life == m->life)
			watch_client_reconnect(w, c);
	}
}

static void lose_leader(struct world *w, struct watch_client *c, struct member *m)
{
	if (outlasts_leader(c)) {
		watch_client_wait_for_leader(w, c);
		if (wants_to_move(w, c, world_leader(w)))
			move(w, c);
		return;
	}
	if (!c->stalled) /* else its unread responses stay until the error arrives */
		watchable_cancel(&m->watchable, c->stream);
	c->state = WATCH_WAITING;
	watch_client_refuse(w, c, ERR_NO_LEADER);
}

/* Would this member have got a watcher that has lost its own and waits for a leader?  One that has
 * not caught up since it started accepts no clients. */
static bool would_serve(const struct world *w, const struct member *m, const struct watch_client *c)
{
	if (!m->was_ready || (c->confined_to && c->confined_to != m->number))
		return false;
	return !c->nasked && !c->endpoint && !c->connection.open && !outlasts_leader(c) &&
	       m->leaderless_since_ms > m->since_ms && !world_leader(w) &&
	       !connection_is_silent(w, m->number);
}

static void cancel_for_lack_of_leader(struct world *w, struct member *m)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);

		if (!watch_client_is_connected(c) || !watch_requires_leader(c))
			continue;
		if (c->stalled && (outlasts_leader(c) || w->cfg.simple_watches))
			continue;
		if (c->at == m->number && c->state != WATCH_WAITING) {
			lose_leader(w, c, m);
		} else if (!c->stalled && would_serve(w, m, c)) {
			watch_client_leave(w, c);
			c->at = (uint8_t)m->number;
			watch_client_cancel(w, c, ERR_NO_LEADER, 0);
		}
	}
}

void watch_client_check_leader(struct world *w, struct member *m)
{
	if (raft_lead(m->raft) == 0) {
		if (connection_lacks_leader(w, m))
			cancel_for_lack_of_leader(w, m);
		return;
	}
	if (!m->was_ready || !w->index.awaited[m->number])
		return;
	w->index.awaited[m->number] = false;
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (!waits_at(c, m))
			continue;
		w->index.awaited[m->number] = true;
		bool awaits_promotion = c->told_created && server_is_learner(m);
		if (!awaits_promotion && w->now_ms >= c->dial_ms)
			watch_client_reconnect(w, c);
	}
}
