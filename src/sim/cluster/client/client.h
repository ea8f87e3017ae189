/* The clients' side of calls and watches, as the rest of sim/ drives it. */
#ifndef SIM_CLIENT_CLIENT_H
#define SIM_CLIENT_CLIENT_H

#include "sim/cluster/world.h"

/* forward.c */
void client_answer_leases(struct world *w, struct member *m);
/* What a member has forwarded to the leader arrives there, or the answer comes back. */
void forward_arrive(struct world *w, const struct forward *f);

/* endpoint.c: each calls the handler of struct endpoint_kind, if the endpoint is up and has one. */
void endpoint_request_arrives(struct world *w, uint64_t call);
void endpoint_watch_arrives(struct world *w, uint64_t stream);
void endpoint_cancel(struct world *w, const struct call *c);
void endpoint_unwatch(struct world *w, const struct watch_client *c);
void endpoint_request_progress(struct world *w, const struct watch_client *c);
void endpoint_run_wake(struct world *w, unsigned address);

/* retry.c */
/* The call has failed: after which pause it is tried again; -1: it is not.  Pauses come each time
 * that a majority of the endpoints has been asked. */
int64_t retry_pause_ms(const struct world *w, struct call *c, enum error e);
/* Copies n addresses in the order in which a client tries them: as listed, but starting after the
 * one that failed last.  A real client balances its requests, so it does not stay with that one. */
void retry_order_endpoints(struct world *w, uint8_t *order, const uint8_t *listed, unsigned n);
/* A request or watch with several endpoints has ended at the address, with e or without an error. */
void retry_note_failure(struct world *w, unsigned address, enum error e);
/* When a client that has found no member since alone_ms next tries to connect, now or later. */
int64_t retry_dial_ms(int64_t alone_ms, int64_t now_ms);
/* Extends those of the member's expired limits after which the client would send the request again. */
void retry_at_member_limits(struct world *w, struct member *m);

/* connection.c: `address` is that of the connection's member or endpoint. */
void connection_open(const struct world *w, struct client_connection *c, unsigned address);
/* Is the member paused, without power, or behind a cut link? */
bool connection_is_silent(const struct world *w, unsigned address);
/* Is the connection open, although the client can see that its process has ended? */
bool connection_is_reset(const struct world *w, const struct client_connection *c,
			 unsigned address);
/* When the client closes it because nothing arrives; INT64_MAX if it is closed, or not silent. */
int64_t connection_timeout_ms(const struct world *w, const struct client_connection *c,
			      unsigned address);
/* A connection has timed out.  If its link is cut, clients choose other members until `heal`. */
void connection_give_up(struct world *w, unsigned member);
void connection_note_move(const struct world *w, struct client_connection *c, unsigned from);
/* Has the member had no leader for so long that it cancels the streams that require one? */
bool connection_lacks_leader(const struct world *w, const struct member *m);

/* lease_connection.c */
static inline struct lease_stream *lease_stream_named(struct world *w, uint64_t number)
{
	return &w->lease_streams.v[number - 1];
}
/* Sets when the stream times out, or opens again; INT64_MAX: never. */
void lease_stream_set_timer(struct world *w, const struct lease_stream *s, int64_t ms);
/* Closes the connection until the stream opens again.  The caller ends the renewal. */
void lease_stream_disconnect(struct world *w, struct lease_stream *s, enum call_ending ending);
/* Makes the call its stream's renewal.  Returns the stream's address, or 0 while it is closed. */
unsigned lease_stream_route(struct world *w, struct call *c);
/* The renewal is lost.  Its connection's timeout also ends a watch there, even if the session ends first. */
void lease_stream_unacknowledged(struct world *w, const struct call *c);
/* The response to a renewal has arrived.  An error closes the stream. */
void lease_stream_responded(struct world *w, const struct call *c, enum error e);

/* lease_stream.c */
void lease_streams_review(struct world *w);
void lease_streams_check_leader(struct world *w, const struct member *m);
static inline int64_t lease_streams_next_ms(const struct world *w)
{
	return agenda_first(&w->index.lease_streams).at;
}
/* The first stream that is due times out, or opens again. */
void lease_streams_run_timer(struct world *w);

/* client.c */
/* Returns the first of n endpoints, counted from `first`, that is up; else one that is paused; else
 * 0. */
unsigned client_choose(const struct world *w, const uint8_t *endpoints, unsigned n, unsigned first);
/* Does the address accept a connection?  A paused member does. */
bool client_is_accepted(const struct world *w, unsigned address);
static inline void client_set_address(struct call *c, unsigned address)
{
	c->at = address_is_endpoint(address) ? 0 : (uint8_t)address;
	c->endpoint = address_is_endpoint(address) ? (uint8_t)address : 0;
}
/* Sends the request, or parks the call until that is possible. */
void client_dispatch(struct world *w, struct call *c);
/* Ends an open call without a response. */
void client_fail(struct world *w, struct call *c, enum error e, enum call_ending ending);
/* The error of a call whose connection has closed. */
enum error client_unavailable(const struct world *w);
/* Gives up a silent connection to the member, and returns the cause. */
enum call_ending client_time_out(struct world *w, unsigned member);
struct call *client_call(struct world *w, uint64_t id);
/* The request reaches a member. */
void client_arrive(struct world *w, unsigned member, uint64_t call);
/* The member answers. */
void client_reply(struct world *w, struct member *m, uint64_t call);
/* The reply reaches the client. */
void client_reply_arrives(struct world *w, const struct reply *r);
/* Its member has gone: reads try another, writes end with the Unavailable text.  After a power
 * failure or across a cut link, that happens when the client's keep-alive times out. */
void client_member_died(struct world *w, unsigned member);
void client_endpoint_died(struct world *w, unsigned address);
/* It stops in good order: what it has taken is not answered, and the client waits for its own limit
 * (tests/golden/cluster/m5-remove-a-follower.scope). */
void client_member_removed(struct world *w, unsigned member);
/* Calls that found no member to ask look for one again. */
void client_ask_again(struct world *w);
/* The member no longer answers, so clients close their connections. Its requests end or move on, as
 * after its death. */
void client_member_silent(struct world *w, unsigned member);
/* When a client gives up a call next. */
int64_t client_next_limit(const struct world *w);
/* Ends the first call whose time is over; false: there is none. */
bool client_run_limit(struct world *w);

/* watch_client.c */
/* All watchers, then all relays. */
static inline size_t watch_client_count(const struct world *w)
{
	return w->watches.n + w->relays.n;
}
static inline struct watch_client *watch_client_at(const struct world *w, size_t i)
{
	return i < w->watches.n ? &w->watches.v[i] : &w->relays.v[i - w->watches.n];
}
/* Frees what it owns. */
void watch_client_free(struct watch_client *c);
/* The number must be that of a watcher or relay. */
struct watch_client *watch_client_named(struct world *w, uint32_t number);
/* NULL: the connection has been given up meanwhile. */
struct watch_client *watch_client_of_stream(struct world *w, uint64_t stream);
/* Must follow each change of its connection, of waits_for_leader, and of what it has received. */
void watch_client_changed(struct world *w, const struct watch_client *c);
/* 0: it has no connection. */
void watch_client_set_stream(struct world *w, struct watch_client *c, uint64_t stream);
void watch_client_tell(struct world *w, struct watch_note n);
/* The member to connect to: the first of its endpoints that is up, without any the member that
 * requests go to. */
uint8_t watch_client_choose(const struct world *w, const struct watch_client *c);
/* Watchers whose member is gone or has no leader move to the leader, if there is one. */
void watch_client_move_all(struct world *w);
/* Its member has gone: it waits for that one, or for another. */
void watch_client_is_alone(struct world *w, struct watch_client *c);
void watch_client_member_died(struct world *w, unsigned member);
void watch_client_member_started(struct world *w, unsigned member);
/* A member that has had no leader for three election timeouts cancels its watchers
 * (tests/golden/cluster/v2-watcher-without-a-leader.scope); an informer without --endpoints waits for
 * a leader instead. */
void watch_client_check_leader(struct world *w, struct member *m);

/* watch_connection.c */
void watch_client_connect(struct world *w, struct watch_client *c);
bool watch_client_is_connected(const struct watch_client *c);
/* A response is lost.  No event may be missing, so the connection is closed, and there will be another
 * one.  Over a link that is cut, that happens when the connection times out. */
void watch_client_break(struct world *w, struct watch_client *c);
/* The same for a request, which times out sooner because it is not acknowledged. */
void watch_client_lose_request(struct world *w, struct watch_client *c);
/* The client closes its connection, and waits for no list any more. */
void watch_client_leave(struct world *w, struct watch_client *c);
/* Last seen + 1; one that has seen nothing yet still begins where it was asked to, or (0) now. */
int64_t watch_client_resumes_from(const struct world *w, const struct watch_client *c);
/* From there on, where requests go now. */
void watch_client_reconnect(struct world *w, struct watch_client *c);
/* A client that is bound to no member has no connection until a member leads, and goes on there. */
void watch_client_wait_for_leader(struct world *w, struct watch_client *c);
/* Sets when the client makes a new connection; 0: never. */
static inline void watch_client_retry_at(struct world *w, struct watch_client *c, int64_t ms)
{
	c->retry_ms = ms;
	if (ms)
		agenda_set(&w->index.retries, c->number, ms);
	else
		agenda_remove(&w->index.retries, c->number);
}
/* Broken connections are made again when their time has come. */
static inline int64_t watch_client_next_retry(const struct world *w)
{
	return agenda_first(&w->index.retries).at;
}
void watch_client_retry(struct world *w);
void watch_client_review(struct world *w);
void watch_client_endpoint_died(struct world *w, unsigned address);
void watch_client_endpoint_started(struct world *w, unsigned address);

/* informer.c */
/* Asks for all objects; the watch begins when they are there. */
void informer_list(struct world *w, struct watch_client *c);
void informer_update_cache(struct watch_client *c, const struct row *row);
/* The watch is over; an informer lists again if its history is gone. */
void watch_client_cancel(struct world *w, struct watch_client *c, enum error reason,
			 int64_t compact);

/* watch_receive.c: what a response means to the client.  m is NULL if an endpoint sent it. */
void watch_client_take(struct world *w, struct watch_client *c, struct member *m,
		       const struct watch_response *r);
/* Before the member serves its unsynced watchers: marks those whose delete event is compacted. */
void watch_client_note_missed_deletes(struct world *w, const struct member *m);
/* Watchers that had nothing to replay are live at once. */
void watch_client_synced(struct world *w, struct member *m);

/* watch_stream.c */
/* The member ends it with an error. */
void watch_client_refuse(struct world *w, struct watch_client *c, enum error reason);
/* Is a response of the stream on its way to the client? */
bool watch_client_is_under_way(const struct world *w, uint64_t stream);
/* The request of a connection arrives; void if the watcher has another one by now. */
void watch_client_arrive(struct world *w, uint64_t stream);
/* The client asks its member how far it is. */
void watch_client_send_question(struct world *w, struct watch_client *c);
/* The member sends its oldest watch response. */
void watch_client_send(struct world *w, struct member *m);
/* A client that was stalled reads what its endpoint has sent meanwhile. */
void watch_client_read_unread(struct world *w, struct watch_client *c);
/* A watch response reaches the client. */
void watch_client_receive(struct world *w, const struct delivery *d);
/* A client's question arrives. */
void watch_client_ask_progress(struct world *w, struct member *m, uint64_t stream);

/* Must follow each change of a member's process or of a link to clients. */
static inline void connections_review(struct world *w)
{
	lease_streams_review(w);
	watch_client_review(w);
}

#endif
