/* The client side of calls, lease streams and watches.  It is internal to sim/; other code uses
 * sim.h.  Times are in milliseconds of simulated time. */
#ifndef SIM_CLIENT_CLIENT_H
#define SIM_CLIENT_CLIENT_H

#include "sim/cluster/world.h"

/* forward.c */

/* Forwards the member's waiting lease and promotion requests to the leader, if it is reachable. */
void client_answer_leases(struct world *w, struct member *m);
/* Delivers a forwarded request to the leader, or its response to the member that forwarded it. */
void forward_arrive(struct world *w, const struct forward *f);

/* endpoint.c: each calls the handler of struct endpoint_kind, if the endpoint is up and has one. */
void endpoint_request_arrives(struct world *w, uint64_t call);
void endpoint_watch_arrives(struct world *w, uint64_t stream);
void endpoint_cancel(struct world *w, const struct call *c);
void endpoint_unwatch(struct world *w, const struct watch_client *c);
void endpoint_request_progress(struct world *w, const struct watch_client *c);
void endpoint_run_wake(struct world *w, unsigned address);

/* retry.c */
/* Counts a retry of a call that got `e`, and returns the delay before it, or -1 if the call is not
 * retried.  The delay is 0 except each time that a majority of the endpoints has been tried. */
int64_t retry_pause_ms(const struct world *w, struct call *c, enum error e);
/* Copies n addresses in the order in which a client tries them: as listed, but starting after the
 * one that failed last.  A real client balances its requests, so it does not stay with that one. */
void retry_order_endpoints(struct world *w, uint8_t *order, const uint8_t *listed, unsigned n);
/* Records for retry_order_endpoints that the address has failed, if `e` is a timeout or a transient
 * error. */
void retry_note_failure(struct world *w, unsigned address, enum error e);
/* Returns the time, at or after now_ms, of the next connection attempt of a client that has reached
 * no member since alone_ms. */
int64_t retry_dial_ms(int64_t alone_ms, int64_t now_ms);
/* Extends the member's expired request timeouts where the client would only send the request
 * again. */
void retry_at_member_limits(struct world *w, struct member *m);

/* connection.c: `address` is that of the connection's member or endpoint. */
void connection_open(const struct world *w, struct client_connection *c, unsigned address);
/* Returns true if the member is paused, without power, or behind a cut link. */
bool connection_is_silent(const struct world *w, unsigned address);
/* Returns true if the connection is open, but the client can see that the server's process has
 * ended. */
bool connection_is_reset(const struct world *w, const struct client_connection *c,
			 unsigned address);
/* Returns the time at which the client closes a silent connection, or INT64_MAX if it is closed or
 * not silent. */
int64_t connection_timeout_ms(const struct world *w, const struct client_connection *c,
			      unsigned address);
/* Records that a connection has timed out.  If its link is cut, clients choose other members until
 * `heal`. */
void connection_give_up(struct world *w, unsigned member);
/* Records that the connection has just moved away from the address `from`. */
void connection_note_move(const struct world *w, struct client_connection *c, unsigned from);
/* Returns true if a member without a leader has had none for so long that it cancels the streams
 * that require one. */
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
/* Handles a lost renewal: its connection's timeout also ends a watch on that connection, even if
 * the session ends first. */
void lease_stream_unacknowledged(struct world *w, const struct call *c);
/* Handles the response to a renewal.  Any error but ERR_LEASE_NOT_FOUND closes the stream. */
void lease_stream_responded(struct world *w, const struct call *c, enum error e);

/* lease_stream.c */

/* Updates every lease stream for connections_review. */
void lease_streams_review(struct world *w);
/* Ends with ERR_NO_LEADER the streams that the member cancels because it has no leader. */
void lease_streams_check_leader(struct world *w, const struct member *m);
static inline int64_t lease_streams_next_ms(const struct world *w)
{
	return agenda_first(&w->index.lease_streams).at;
}
/* Runs the earliest timer: an open stream times out, and a closed one is reopened. */
void lease_streams_run_timer(struct world *w);

/* client.c */
/* As client_choose_running, but a paused member is the last resort. */
unsigned client_choose(const struct world *w, const uint8_t *endpoints, unsigned n, unsigned first);
/* Returns true if the address accepts a connection.  A paused member does. */
bool client_is_accepted(const struct world *w, unsigned address);
static inline void client_set_address(struct call *c, unsigned address)
{
	c->at = address_is_endpoint(address) ? 0 : (uint8_t)address;
	c->endpoint = address_is_endpoint(address) ? (uint8_t)address : 0;
}
/* Sends the request, or parks the call until that is possible. */
void client_dispatch(struct world *w, struct call *c);
/* Ends an open call with a client-side error. */
void client_fail(struct world *w, struct call *c, enum error e, enum call_ending ending);
/* Returns this etcd version's error for a call whose connection has closed. */
enum error client_unavailable(const struct world *w);
/* Gives up a silent connection to the member, and returns the cause. */
enum call_ending client_time_out(struct world *w, unsigned member);
/* Returns the call with this ID, or NULL if it is unknown or forgotten. */
struct call *client_call(struct world *w, uint64_t id);
/* Delivers the call's request to the member. */
void client_arrive(struct world *w, unsigned member, uint64_t call);
/* Takes the member's response to the call, and sends it to the client. */
void client_reply(struct world *w, struct member *m, uint64_t call);
/* Delivers a response to its client, which ends or retries the call. */
void client_reply_arrives(struct world *w, const struct reply *r);
/* Lets an open call of a client that was paused read its response, or send its request. */
void client_continue(struct world *w, struct call *c);
/* Handles the open calls of a member that has died: reads try another member, and writes that may
 * have arrived fail as Unavailable.  After a power failure or across a cut link, that happens when
 * the client's keep-alive times out. */
void client_member_died(struct world *w, unsigned member);
/* Handles the open calls of an endpoint that has died: they lose their connection at once. */
void client_endpoint_died(struct world *w, unsigned address);
/* Handles the open calls of a removed member, which shuts down cleanly.  Those that are safe to
 * repeat are sent again; the others wait for their timeouts
 * (tests/golden/cluster/m5-remove-a-follower.scope). */
void client_member_removed(struct world *w, unsigned member);
/* Retries the parked calls, which found no member: at once, or at their clients' next connection
 * attempt. */
void client_ask_again(struct world *w);
/* Closes the connections to a member that no longer responds.  The calls that reached it fail or
 * move to another member, as after its death. */
void client_member_silent(struct world *w, unsigned member);
/* Returns the time of the next timeout or retry of any call, or INT64_MAX if there is none. */
int64_t client_next_limit(const struct world *w);
/* Runs the earliest timeout or retry of a call.  Returns false if none is due. */
bool client_run_limit(struct world *w);

/* watch_client.c */
/* These count and index the watch clients: first all watchers, then all relays. */
static inline size_t watch_client_count(const struct world *w)
{
	return w->watches.n + w->relays.n;
}
static inline struct watch_client *watch_client_at(const struct world *w, size_t i)
{
	return i < w->watches.n ? &w->watches.v[i] : &w->relays.v[i - w->watches.n];
}
/* Frees the client's buffers, but not the struct. */
void watch_client_free(struct watch_client *c);
/* Returns the watcher or relay with this number, which must exist. */
struct watch_client *watch_client_named(struct world *w, uint32_t number);
/* Returns the client of a stream, or NULL if the stream has been closed. */
struct watch_client *watch_client_of_stream(struct world *w, uint64_t stream);
/* Marks the client as changed.  Call it after each change of its connection, of waits_for_leader,
 * and of what it has received. */
void watch_client_changed(struct world *w, const struct watch_client *c);
/* Sets the ID of the client's stream; 0 means that it has none. */
void watch_client_set_stream(struct world *w, struct watch_client *c, uint64_t stream);
/* Queues a notification for the watcher's owner: an actor, the shell, or the reader of a relay's
 * inbox. */
void watch_client_tell(struct world *w, struct watch_note n);
/* Returns the first of n endpoints, counted from `first`, that responds; else the first that is up;
 * else 0. */
unsigned client_choose_running(const struct world *w, const uint8_t *endpoints, unsigned n,
			       unsigned first);
/* Returns the address to connect to: the result of client_choose_running, or else the client's current
 * or first endpoint.  It skips learners that would not serve the client, if another endpoint is listed.
 * A client without endpoints gets `confined_to` or the default address. */
uint8_t watch_client_choose(const struct world *w, const struct watch_client *c);
/* Reconnects the watchers whose connection is gone, if they can use another member. */
void watch_client_move_all(struct world *w);
/* Marks the client as waiting, because it has no member to connect to. */
void watch_client_is_alone(struct world *w, struct watch_client *c);
/* Marks the member's watch clients as waiting, and moves those that can use another member. */
void watch_client_member_died(struct world *w, unsigned member);
/* Lets the clients that wait for this member reconnect once it is ready. */
void watch_client_member_started(struct world *w, unsigned member);
/* Repeats the watch requests that this member, which is now ready, has left unanswered.  Clients
 * without a connection to it wait for watch_client_check_leader. */
void watch_client_member_ready(struct world *w, const struct member *m);
/* Cancels the watchers of a member that has had no leader for three election timeouts
 * (tests/golden/cluster/v2-watcher-without-a-leader.scope); an informer without --endpoints waits
 * instead.  If the member is ready and has a leader, reconnects the watchers that waited for it. */
void watch_client_check_leader(struct world *w, struct member *m);

/* watch_connection.c */

/* Opens a new stream to the address of watch_client_choose, and sends the watch request. */
void watch_client_connect(struct world *w, struct watch_client *c);
/* Returns true if the client has or wants a connection: it is not closed, dropped, canceled or
 * listing. */
bool watch_client_is_connected(const struct watch_client *c);
/* Returns true for a stalled watcher, and for that of a paused command.  Such a client neither reconnects nor
 * reads an error.  A real client's watcher is never frozen: its stall only means that it reads slowly. */
bool watch_client_is_frozen(const struct world *w, const struct watch_client *c);
/* Call it when a stall or a pause has ended.  The client reads what has reached it, and then reconnects if it has
 * lost its stream. */
void watch_client_continue(struct world *w, struct watch_client *c);
/* Handles a lost response.  No event may be missing, so it closes the stream and schedules a
 * reconnection.  Over a cut link, that happens when the connection times out. */
void watch_client_break(struct world *w, struct watch_client *c);
/* Handles a lost request like watch_client_break, but with the shorter timeout of unacknowledged
 * data. */
void watch_client_lose_request(struct world *w, struct watch_client *c);
/* Closes the client's connection, and cancels its pending list request and reconnection. */
void watch_client_leave(struct world *w, struct watch_client *c);
/* Returns the revision at which the watch resumes: normally the last one seen + 1.  If it has seen
 * none, that is the requested revision, where 0 means the current one. */
int64_t watch_client_resumes_from(const struct world *w, const struct watch_client *c);
/* Closes the connection, and resumes the watch on a new one, possibly at another member. */
void watch_client_reconnect(struct world *w, struct watch_client *c);
/* Disconnects a client that is bound to no member, until the cluster has a leader. */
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
/* Returns the time of the next reconnection, or INT64_MAX if none is scheduled. */
static inline int64_t watch_client_next_retry(const struct world *w)
{
	return agenda_first(&w->index.retries).at;
}
/* Runs the earliest scheduled reconnection. */
void watch_client_retry(struct world *w);
/* Updates every watch at a member for connections_review. */
void watch_client_review(struct world *w);
/* Does that for one connected client that is at a member. */
void watch_client_review_one(struct world *w, struct watch_client *c);
/* Reconnects the endpoint's watchers, possibly at another address. */
void watch_client_endpoint_died(struct world *w, unsigned address);
/* Reconnects the waiting watchers that would choose this endpoint: at once, or at their next
 * connection attempt. */
void watch_client_endpoint_started(struct world *w, unsigned address);

/* informer.c */
/* Requests all keys of the informer's range.  The watch begins when the response arrives. */
void informer_list(struct world *w, struct watch_client *c);
/* Stores the row as its key's version in the cache, or removes the key if the row is a
 * tombstone. */
void informer_update_cache(struct watch_client *c, const struct row *row);
/* Marks the watch as canceled and notifies its owner.  `compact` is the compaction's revision for
 * ERR_COMPACTED, after which an informer lists again. */
void watch_client_cancel(struct world *w, struct watch_client *c, enum error reason,
			 int64_t compact);

/* watch_receive.c: updates the client with a response.  `m` is the sender, or NULL for an
 * endpoint. */
void watch_client_take(struct world *w, struct watch_client *c, struct member *m,
		       const struct watch_response *r);
/* Before the member serves its unsynced watchers: marks those whose delete event is compacted. */
void watch_client_note_missed_deletes(struct world *w, const struct member *m);
/* Marks the member's replaying watch clients as live if they have nothing left to replay. */
void watch_client_synced(struct world *w, struct member *m);

/* watch_stream.c */
/* Sends the client its member's rejection of the watch. */
void watch_client_refuse(struct world *w, struct watch_client *c, enum error reason);
/* Delivers a watch request to its member.  Does nothing if the stream has been closed. */
void watch_client_arrive(struct world *w, uint64_t stream);
/* Sends a progress request to the client's member. */
void watch_client_send_question(struct world *w, struct watch_client *c);
/* Sends the member's oldest queued watch response. */
void watch_client_send(struct world *w, struct member *m);
/* Processes what has reached the client while it was stalled: an endpoint's responses, or the last responses
 * and the error of a stream that a member has ended. */
void watch_client_read_unread(struct world *w, struct watch_client *c);
/* Delivers a watch response to its client. */
void watch_client_receive(struct world *w, const struct delivery *d);
/* Delivers a progress request to the member. */
void watch_client_ask_progress(struct world *w, struct member *m, uint64_t stream);

/* Updates the connections of lease streams and watches.  Call it after each change of a member's
 * process or of a link to clients. */
static inline void connections_review(struct world *w)
{
	lease_streams_review(w);
	watch_client_review(w);
}

#endif
