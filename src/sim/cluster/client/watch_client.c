/* Watchers' clients: what a viewer does to them, and what they do when a member dies, starts, falls
 * silent or has no leader.
 */
#include "sim/cluster/private.h"

uint32_t sim_watch(struct world *w, const struct watch_options *o)
{
	struct watch_client c = {
	    .number = (uint32_t)(o->relay ? FIRST_RELAY + w->relays.n : w->watches.n + 1)};

	c.client = o->client ? heap_dup(w->heap, o->client, strlen(o->client)) : DEFAULT_CLIENT;
	c.name = o->name.n ? heap_dup(w->heap, o->name.p, o->name.n) : NULL;
	c.informer = o->informer;
	c.outside = o->outside;
	c.leader_optional = o->leader_optional;
	c.actor = o->actor;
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
	retry_order_endpoints(w, c.asked, o->endpoints, o->nendpoints);
	if (o->relay)
		vec_push(&w->relays, c);
	else
		vec_push(&w->watches, c);
	struct watch_client *added = watch_client_named(w, c.number);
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
	bool connected = c->at && member_alive(world_member(w, c->at)) && c->stream;
	struct server_env env = sim_env(w);

	if (c->stalled == stalled)
		return;
	c->stalled = stalled;
	observe_stall(w, c);
	if (!stalled)
		watch_client_read_unread(w, c);
	if (!stalled && connected)
		server_read_on(world_member(w, c->at), &env, c->stream);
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

	watch_client_leave(w, c);
	c->resumed = true;
	c->from = watch_client_resumes_from(w, c);
	if (c->informer && !c->nlists)
		informer_list(w, c);
	else
		watch_client_connect(w, c);
}

/* One that stands still has told nobody; its clients wait until they give it up.  Whoever has no
 * connection yet does not wait. */
static bool is_gone(const struct watch_client *c, const struct member *m)
{
	if (m->condition == MEMBER_PAUSED)
		return m->given_up || c->state == WATCH_WAITING;
	return !member_up(m);
}

/* With endpoints of its own it moves only when its member is gone, and only to another of them. */
static bool wants_to_move(const struct world *w, const struct watch_client *c, unsigned leader)
{
	const struct member *m = c->at ? world_member(w, c->at) : NULL;
	bool gone = c->endpoint ? !client_can_connect(w, c->endpoint) : !m || is_gone(c, m);

	if (!watch_client_is_connected(c))
		return false;
	if (c->nasked)
		return gone && watch_client_choose(w, c) != watch_address(c);
	return leader && c->at != leader &&
	       (gone || (!c->leader_optional && m && member_up(m) && raft_lead(m->raft) == 0));
}

void watch_client_move_all(struct world *w)
{
	unsigned leader = world_leader(w);

	for (size_t i = 0; i < watch_client_count(w); i++)
		if (wants_to_move(w, watch_client_at(w, i), leader))
			watch_client_reconnect(w, watch_client_at(w, i));
}

void watch_client_member_died(struct world *w, unsigned member)
{
	for (size_t i = 0; i < watch_client_count(w); i++)
		if (watch_client_is_connected(watch_client_at(w, i)) &&
		    watch_client_at(w, i)->at == member)
			watch_client_is_alone(w, watch_client_at(w, i));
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

static void lose_leader(struct world *w, struct watch_client *c, struct member *m)
{
	if (!c->nasked) {
		watch_client_wait_for_leader(w, c);
		return;
	}
	watchable_cancel(&m->watchable, c->stream);
	c->state = WATCH_WAITING;
	watch_client_refuse(w, c, ERR_NO_LEADER);
}

void watch_client_member_silent(struct world *w, unsigned member)
{
	watch_client_move_all(w);
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (watch_client_is_connected(c) && c->at == member && c->state != WATCH_WAITING)
			watch_client_reconnect(w, c);
	}
}

void watch_client_check_leader(struct world *w, struct member *m)
{
	bool leaderless = raft_lead(m->raft) == 0;

	if (!leaderless && !w->index.awaited[m->number])
		return;
	w->index.awaited[m->number] = false;
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (!watch_client_is_connected(c) || c->at != m->number)
			continue;
		w->index.awaited[m->number] |= c->waits_for_leader;
		if (c->waits_for_leader && !leaderless && !server_is_learner(m) &&
		    w->now_ms >= c->dial_ms) {
			c->waits_for_leader = false;
			watch_client_reconnect(w, c);
		} else if (leaderless && c->state != WATCH_WAITING && !c->stalled &&
			   watch_requires_leader(c) &&
			   w->now_ms - m->leaderless_since_ms >= 3 * (int64_t)w->cfg.election_ms) {
			lose_leader(w, c, m);
		}
	}
}
