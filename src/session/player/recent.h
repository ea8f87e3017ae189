/* What has happened lately, for those who look at the present: how far the path is, what each
 * watcher has got, and what the newest entries of the log have made.
 *
 * It is read from the trace as that grows, and kept with checkpoints, since the trace does not
 * reach back behind the present step.
 */
#ifndef SESSION_PLAYER_RECENT_H
#define SESSION_PLAYER_RECENT_H

#include "etcd/api/kv.h"
#include "base/pvec.h"
#include "base/vec.h"
#include "session/player/path.h"

/* An event as its watcher got it; at: number of the world's event. */
struct got_event {
	struct event e;
	uint64_t at;
	uint64_t record;		/* recent.count before it */
	bool replayed;			/* from stored rows; else sent by the write itself */
	const struct got_event *before; /* of the same watcher */
};

/* What an entry has made of the store, as the first member that applied it saw it. */
struct made {
	int64_t before, after; /* revisions */
	uint64_t term, call;   /* tell the entry from another one at its index */
	uint64_t at;	       /* number of the world's event */
	uint32_t command;      /* the shell command that made the call; 0: none, or not known */
};

struct recent_watcher {
	int64_t from;		      /* the revision after which it wanted to be told */
	uint64_t created_at;	      /* number of the world's event */
	const struct got_event *last; /* in the world's heap */
	unsigned nevents;	      /* received; at least the last RECENT_EVENTS are chained */
	unsigned moved_from;	      /* the member that it left last; 0: it never moved */
	int64_t moved_ms;
	int64_t requested;    /* start revision of its newest request */
	int64_t rejected;     /* start revision that was last rejected as compacted; 0: none */
	uint64_t rejected_at; /* number of the world's event then */
};

enum { RECENT_EVENTS = 64, RECENT_ENTRIES = 4096 };

struct recent {
	uint64_t read;	/* records of the trace so far */
	uint64_t count; /* of those that were read: their numbers can jump */
	uint32_t world; /* number of the world that they are about */
	struct path path;

	struct pvec entries; /* struct made, by log index; NULL: nobody applied it here */
	VEC(struct recent_watcher) watchers; /* by number */
};

/* NULL: no member has applied it yet, or more than RECENT_ENTRIES have come since. */
const struct made *recent_entry(const struct recent *r, uint64_t index);
/* The index of the entry that created a revision; 0 if it is not among the recent ones. */
uint64_t recent_entry_of_revision(const struct recent *r, int64_t revision);
/* All zeros for one that began before all that is known. */
struct recent_watcher recent_watcher(const struct recent *r, uint32_t number);
/* Returns true if the watcher has received more events than are still chained. */
bool recent_has_forgotten_events(struct recent_watcher past);
/* Puts the last `most` events of a watcher into out, newest first; returns how many there are. */
size_t recent_events(const struct recent *r, uint32_t watcher, const struct got_event **out,
		     size_t most);

/* Reads on; a world of another number begins anew. */
void recent_read(struct recent *r, const struct trace *t, uint32_t world);
void recent_copy(struct recent *dst, const struct recent *src);
void recent_free(struct recent *r);

#endif
