/* Actors act in a world besides its members and the viewer: API servers, controllers, kubelets.
 *
 * An actor is a client of etcd like any other: it calls and watches, and acts when its time has
 * come. Its state belongs to the world, is copied with it, and so goes back in time.  A kind of
 * actor is a row, in a folder above this one; the list of all kinds is kube/components/actors.c.
 */
#ifndef SIM_ACTOR_H
#define SIM_ACTOR_H

#include "sim/cluster/sim.h"

struct actor_kind {
	const char *name;
	size_t size; /* of its state */
	/* A cluster has begun (was is NULL), or settings have changed: the actors that they ask for
	 * are added, others killed.  NULL: settings ask for none. */
	void (*configure)(struct world *w, const struct config *was);
	/* When it acts next by itself; INT64_MAX: never. */
	int64_t (*next_ms)(const struct world *w, const void *state);
	void (*run)(struct world *w, struct actor *a);
	/* One of its calls has ended. */
	void (*answered)(struct world *w, struct actor *a, const struct call *c);
	/* One of its watchers has got something; at the end of the event that brought it. */
	void (*event)(struct world *w, struct actor *a, const struct watch_note *n);
	/* One of its relays has received a response.  It may unwatch, but not watch. */
	void (*relayed)(struct world *w, struct actor *a, uint32_t relay, const struct delivery *d);
	/* For an observer: a member has applied an entry that made a revision.  May be NULL. */
	void (*applied)(struct world *w, struct actor *a, const struct member *m,
			const struct entry *e);
	/* Has it work ahead that `wait quiet` waits for?  NULL: never. */
	bool (*busy)(const void *state);
	/* Says what `run` will do.  NULL: "a NAME's look". */
	void (*describe)(const void *state, struct buf *out);
	/* The state has been copied byte by byte: what it owns is still to be copied, or given
	 * back. NULL: it owns nothing. */
	void (*copy)(void *state);
	void (*release)(void *state);
	/* Hands over every number that decides what it will do, for the digest of its world. */
	void (*tell)(const void *state, void (*take)(void *arg, uint64_t number), void *arg);
};

/* Its state is all zeros.  The pointer holds until the next one is added. */
struct actor *actor_add(struct world *w, const struct actor_kind *kind);
/* The number-th actor, from 1; NULL: it has been killed. */
struct actor *actor_numbered(struct world *w, uint32_t number);
/* As sim_call and sim_watch, in its name: answers and events come to its kind. */
uint64_t actor_call(struct world *w, const struct actor *a, const struct request *req,
		    const struct call_options *o);
uint32_t actor_watch(struct world *w, const struct actor *a, const struct watch_options *o);
/* The process is gone with all it knew.  What it has sent is done all the same. */
void actor_kill(struct world *w, struct actor *a);

/* Tells the trace what has happened to an actor; the text is constant or in the heap. */
void actor_observe(struct world *w, enum fault_kind kind, const char *text);

#endif
