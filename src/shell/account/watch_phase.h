/* A watcher's state, combined from what its client and its member know. */
#ifndef SHELL_ACCOUNT_WATCH_PHASE_H
#define SHELL_ACCOUNT_WATCH_PHASE_H

#include "sim/cluster/world.h"

enum watch_phase {
	PHASE_SYNCED,
	PHASE_CONNECTING,
	PHASE_UNSYNCED,
	PHASE_VICTIM,
	PHASE_STALLED,
	PHASE_CUT,
	PHASE_CANCELED
};

/* Returns the member's side of a client's watch; NULL if the member has none. */
const struct watcher *watch_served(const struct world *w, const struct watch_client *k);
/* Returns the watch that gets k's events from a member: that of its proxy, or else k. */
const struct watch_client *watch_source(const struct world *w, const struct watch_client *k);
enum watch_phase watch_phase_of(const struct world *w, const struct watch_client *k);
/* Returns the phase's static label, such as "synced" or "CUT". */
const char *watch_phase_name(enum watch_phase phase);
/* Returns true if a put or delete of the key matches the watcher's range and filters. */
bool watch_wants(const struct watch_client *k, struct bytes key, bool deleted);

struct backlog {
	unsigned events;
	bool partial; /* the count stopped after 1000 rows, so there may be more */
};
/* Counts the events that the watcher has not received and whose rows are still stored. */
struct backlog watch_backlog(const struct world *w, const struct watch_client *k);
/* Returns the watcher's member, or its proxy's, if that has yet to apply one of its events or a
 * revision that is now compacted; else 0. */
unsigned watch_lagging_member(const struct world *w, const struct watch_client *k);
/* Returns true if the watcher may lack an event, and a fault affects its member or its proxy's. */
bool watch_is_held(const struct world *w, const struct watch_client *k);
/* Appends the phase and its cause or extent: "synced, seen 3", "CUT, 3 behind". */
void watch_put_status(struct buf *out, const struct world *w, const struct watch_client *k);

#endif
