/* The connections of watchers' clients: made, lost, left, and made again.
 *
 * A client misses no event: a connection of which something is lost is broken, and the next one
 * goes on from last seen + 1.  It is made after a pause; over a link that is cut, when the silence
 * is noticed or the link is healed.
 */
#include "sim/cluster/private.h"

#include <inttypes.h>

#include "sim/cluster/client/endpoint.h"

/* The pause before a client connects again whose connection has broken (etcd: clientv3/watch.go,
 * openWatchClient). */
enum { RETRY_MS = 100 };

bool watch_client_is_connected(const struct watch_client *c)
{
	return !c->gone && !c->list_call && c->state != WATCH_IS_CUT &&
	       c->state != WATCH_IS_CANCELED;
}

bool watch_client_is_frozen(const struct world *w, const struct watch_client *c)
{
	bool is_stopped = c->stalled || (c->command && world_paused_client(w, c->command));

	return is_stopped && !c->outside && !w->cfg.simple_watches;
}

/* The connection ends at the latest at this time. */
static void close_by(struct world *w, struct watch_client *c, int64_t ms)
{
	if (ms != INT64_MAX && (!c->retry_ms || ms < c->retry_ms))
		watch_client_retry_at(w, c, ms);
}

static int64_t timeout_ms(const struct world *w, const struct watch_client *c)
{
	return connection_timeout_ms(w, &c->connection, c->at);
}

void watch_client_break(struct world *w, struct watch_client *c)
{
	if (c->state != WATCH_WAITING && !watch_is_relay(c))
		observe_fault_format(w, FAULT_BROKEN_WATCH, c->at, "w%" PRIu32 " broken",
				     c->number);
	if (member_alive(world_member(w, c->at)))
		watchable_cancel(&world_member(w, c->at)->watchable, c->stream);
	watch_client_set_stream(w, c, 0);
	c->state = WATCH_WAITING;
	close_by(w, c, connection_is_silent(w, c->at) ? timeout_ms(w, c) : w->now_ms + RETRY_MS);
}

void watch_client_lose_request(struct world *w, struct watch_client *c)
{
	watch_client_break(w, c);
	close_by(w, c, w->now_ms + CLIENT_UNACKED_MS);
}

void watch_client_is_alone(struct world *w, struct watch_client *c)
{
	if (c->alone_ms < 0)
		c->alone_ms = w->now_ms;
	c->state = WATCH_WAITING;
}

void watch_client_connect(struct world *w, struct watch_client *c)
{
	uint8_t address = endpoint_real(w) ? w->sole_endpoint : watch_client_choose(w, c);

	c->at = address_is_endpoint(address) ? 0 : address;
	c->endpoint = address_is_endpoint(address) ? address : 0;
	c->state = WATCH_WAITING;
	c->waits_for_leader = false; /* the member sets it again if it cannot serve the watch yet */
	observe_watch_request(w, c);
	watch_client_set_stream(w, c, w->next_stream++);
	watch_client_retry_at(w, c, 0);
	if (c->endpoint ? !client_can_connect(w, address)
			: !member_alive(world_member(w, address))) {
		watch_client_is_alone(w, c);
		return;
	}
	c->alone_ms = -1;
	connection_open(w, &c->connection, address);
	close_by(w, c, timeout_ms(w, c));
	struct fate f = link_send(w, LINK_CLIENT, c->at);
	if (f.lost)
		watch_client_lose_request(w, c);
	else
		sim_cause_at(w, WORK_WATCH, c->at, c->stream, f.due_ms);
}

void watch_client_leave(struct world *w, struct watch_client *c)
{
	uint64_t list = c->list_call;

	c->list_call = 0; /* nobody waits for its list any more */
	if (list)
		sim_call_cancel(w, list);
	if (c->endpoint)
		endpoint_unwatch(w, c);
	if (c->at && member_alive(world_member(w, c->at)))
		watchable_cancel(&world_member(w, c->at)->watchable, c->stream);
	watch_client_set_stream(w, c, 0);
	c->connection.open = false;
	c->parts.n = c->unread.n = 0;
	watch_client_retry_at(w, c, 0);
}

/* Last seen + 1; one that has seen nothing yet still begins where it was asked to.  Who was told of
 * an earlier revision than that goes on from there (clientv3: watch.go, serveSubstream). */
int64_t watch_client_resumes_from(const struct world *w, const struct watch_client *c)
{
	if (c->seen && bug_on(w->cfg.bugs, BUG_WATCH_FROM_LAST_SEEN))
		return c->seen;
	if (c->repeats && !c->resumed)
		return c->seen;
	return c->seen ? c->seen + 1 : c->asked_rev;
}

void watch_client_reconnect(struct world *w, struct watch_client *c)
{
	uint8_t was = c->at;

	if (watch_client_is_frozen(w, c))
		return;
	watch_client_leave(w, c);
	if (c->told_created && c->seen)
		c->from = watch_client_resumes_from(w, c);
	watch_client_connect(w, c);
	if (c->at == was)
		return;
	connection_note_move(w, &c->connection, was);
	observe_moved(w, c, was);
}

void watch_client_wait_for_leader(struct world *w, struct watch_client *c)
{
	watch_client_leave(w, c);
	watch_client_is_alone(w, c);
	c->at = 0;
}

void watch_client_retry(struct world *w)
{
	struct watch_client *c =
	    watch_client_named(w, (uint32_t)agenda_first(&w->index.retries).id);

	watch_client_retry_at(w, c, 0);
	if (!watch_client_is_connected(c) || watch_client_is_frozen(w, c))
		return;
	if (c->at)
		connection_give_up(w, c->at);
	watch_client_reconnect(w, c);
}

/* After a silence that was too short for a timeout, a stream goes on as if nothing had been, unless
 * something of it was lost. */
void watch_client_review_one(struct world *w, struct watch_client *c)
{
	if (connection_is_silent(w, c->at)) {
		close_by(w, c, timeout_ms(w, c));
	} else if (connection_is_reset(w, &c->connection, c->at)) {
		c->connection.open = false;
		watch_client_retry_at(w, c, 0);
	} else if (c->retry_ms && !c->stream) {
		watch_client_reconnect(w, c);
	} else {
		watch_client_retry_at(w, c, 0);
	}
}

void watch_client_review(struct world *w)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);

		if (watch_client_is_connected(c) && c->at)
			watch_client_review_one(w, c);
	}
}

void watch_client_endpoint_died(struct world *w, unsigned address)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (!watch_client_is_connected(c) || c->endpoint != address)
			continue;
		c->state = WATCH_WAITING;
		watch_client_reconnect(w, c);
	}
}

/* As for calls, only a user's client with its own --endpoints waits for gRPC's next attempt. */
void watch_client_endpoint_started(struct world *w, unsigned address)
{
	for (size_t i = 0; i < watch_client_count(w); i++) {
		struct watch_client *c = watch_client_at(w, i);
		if (!watch_client_is_connected(c) || c->alone_ms < 0 ||
		    watch_client_choose(w, c) != address)
			continue;
		if (c->nasked && !c->actor)
			watch_client_retry_at(w, c, retry_dial_ms(c->alone_ms, w->now_ms + 1));
		else
			watch_client_reconnect(w, c);
	}
}
