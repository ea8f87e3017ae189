/* An endpoint serves etcd's API and is not a member: a proxy, another cluster, another database.
 *
 * Clients reach it through sim_call and sim_watch, by its address.  They keep their timeouts,
 * retries and reconnection; the endpoint only receives requests and sends responses.  Each of
 * these is an event of its own, so sending never calls back into the sender.  The connection between a
 * client and an endpoint has no latency and no faults.
 *
 * Its state is that of an actor, so it is copied with the world and may set timers.  A new kind of
 * endpoint is one struct endpoint_kind and one address.
 */
#ifndef SIM_CLIENT_ENDPOINT_H
#define SIM_CLIENT_ENDPOINT_H

#include "sim/cluster/actor.h"

struct endpoint_kind {
	struct actor_kind actor;

	/* Starts or restarts the process.  Returns NULL, or the reason why it cannot start. */
	const char *(*start)(struct world *w, void *state);
	/* Ends the process, which forgets its clients. */
	void (*stop)(struct world *w, void *state);
	/* Handles a request.  It must call endpoint_respond, now or later. */
	void (*request)(struct world *w, void *state, const struct call *c);
	/* Handles a new watch from revision c->from.  The first response must be `created`. */
	void (*watch)(struct world *w, void *state, const struct watch_client *c);
	/* Handles the closing of a watch, which may not have arrived yet. */
	void (*unwatch)(struct world *w, void *state, uint64_t stream);

	/* The rest may be NULL. */

	/* Handles the cancellation of a call, which may not have arrived yet. */
	void (*cancel)(struct world *w, void *state, const struct call *c);
	void (*request_progress)(struct world *w, void *state, uint64_t stream);
	/* See sim_disconnect. */
	void (*disconnect)(struct world *w, void *state, uint64_t connection);
	/* Runs once for each endpoint_wake. */
	void (*wake)(struct world *w, void *state);
	/* Returns the world that holds the endpoint's data, if that is not the client's. */
	const struct world *(*backend)(const void *state);

	/* Only for an endpoint that stands for the members of a real cluster.  It gets the calls and
	 * watches addressed to them, is never stopped, and needs no `start`. */

	/* Returns the number of the member with this name, ID or URL; 0 if none. */
	unsigned (*member_named)(const void *state, struct bytes name);
	/* Returns the member's URL if the user gave it, or if `discovered` is set and the member
	 * was dialed; otherwise NULL. */
	const char *(*member_url)(const void *state, unsigned member, bool discovered);
};

/* ---- reading ---- */

/* Returns the endpoint at the address, or NULL if it is a member's or nothing was started there. */
const struct endpoint *endpoint_at(const struct world *w, unsigned address);
/* Returns the state of the endpoint's actor, which the world owns, or NULL if there is no
 * endpoint. */
void *endpoint_state(const struct world *w, unsigned address);
bool endpoint_is_up(const struct world *w, unsigned address);
/* Returns the address of the endpoint with this name or URL, or 0 if none was ever started. */
unsigned endpoint_named(const struct world *w, struct bytes name);
/* Returns the world whose members hold the data behind any address. */
const struct world *endpoint_backend(const struct world *w, unsigned address);

/* Returns the kind of the endpoint that stands for a real cluster; NULL in a simulation. */
const struct endpoint_kind *endpoint_real(const struct world *w);

/* ---- its process ---- */

/* Adds an endpoint at a free address.  It is down; returns its zeroed state. */
void *endpoint_add(struct world *w, unsigned address, const struct endpoint_kind *kind);
/* In a world that has just begun: stops the members for good, and sends all requests to the
 * endpoint.  It may then use S1's store as its own, where the panes and commands find it. */
void endpoint_replace_members(struct world *w, unsigned address);
/* Starts an endpoint that is down.  Returns NULL, or why it stays down. */
const char *endpoint_start(struct world *w, unsigned address);
/* Kills an endpoint that is up; its clients' connections close. */
void endpoint_kill(struct world *w, unsigned address);

/* ---- for its implementation ---- */

/* Returns the actor in whose name the endpoint calls and watches. */
struct actor *endpoint_actor(struct world *w, unsigned address);
/* Records that an open call was forwarded to the endpoint's backend as the call `as`. */
void endpoint_forwarded(struct world *w, uint64_t call, uint64_t as);
/* Sends a response, which must be in the heap.  Does nothing if the client has given up. */
void endpoint_respond(struct world *w, uint64_t call, const struct response *r);
/* Sends a watch response, whose events must be in the heap, or d.refused. */
void endpoint_send(struct world *w, uint64_t stream, struct delivery d);
/* Schedules the kind's `wake` as a later event of this instant. */
void endpoint_wake(struct world *w, unsigned address);
/* Adds a line to the trace. */
void endpoint_log(struct world *w, unsigned address, enum endpoint_news news, const char *format,
		  ...) __attribute__((format(printf, 4, 5)));
/* Tells observers that a request made the newest revision of S1's store; call 0: no client sent it. */
void endpoint_wrote(struct world *w, uint64_t call, const struct request *req);

#endif
