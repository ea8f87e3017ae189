/* Keeps the present observation, and a copy from each past second to step back to. */
#ifndef CONNECT_OBSERVER_H
#define CONNECT_OBSERVER_H

#include "modes/connect/observe/leases.h"
#include "modes/connect/observe/prefixes.h"
#include "modes/connect/observe/revisions.h"
#include "modes/connect/observe/split.h"
#include "modes/connect/observe/values.h"

struct sample {
	struct observation observation;
	uint64_t loaded_bytes; /* of the mirror, at that time */
};

struct observer {
	struct remote *remote;
	struct story story; /* story.now is the present */
	struct mirror mirror;
	struct lease_poll leases;
	struct revision_check revisions;
	struct split_check split;
	struct key_browser browser;
	struct prefix_lister lister;
	struct value_fetch fetch;
	bool fetching;				     /* something that the browser wants */
	struct observed_member members[MEMBERS_MAX]; /* by the index in remote->members */
	struct buf verdict;			     /* as last reported */
	bool has_diverged;			     /* by that verdict */
	VEC(struct sample *) samples;		     /* oldest first; owned; never empty */
	const struct remote_member *watched;
};

/* `log` is that of struct story.  ob must not move until observer_close.  It may block, as
 * remote_begin_probes and split_check_begin do. */
void observer_init(struct observer *ob, struct remote *r, struct key_range range, struct buf *log);
void observer_close(struct observer *ob);
/* Call after remote_turn. */
void observer_turn(struct observer *ob);
/* Returns the sample `steps` after a time (negative: before), or the oldest; NULL past the newest.
 * It is valid until the next turn, and a copy of it for ever. */
const struct observation *observer_step(const struct observer *ob, int64_t from_ms, int64_t steps);

#endif
