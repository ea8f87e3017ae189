/* The path strip: the stations of the write, read, watch or lease that the step is about.
 *
 *     READ  client√  ReadIndex 4√  majority√  ►keyIndex◄  bbolt  reply
 */
#ifndef TUI_MODEL_STRIP_H
#define TUI_MODEL_STRIP_H

#include "tui/model/selection.h"
#include "tui/model/station_kind.h"
#include "tui/model/subject.h"

enum station_state {
	STATION_AHEAD, /* or skipped */
	STATION_PASSED,
	STATION_CURRENT,
	STATION_FAILED
};
enum strip_kind {
	STRIP_NONE,
	STRIP_RAFT,
	STRIP_READ,
	STRIP_COMPACT,
	STRIP_WATCH,
	STRIP_LEASE,
	STRIP_LOCK,
	STRIP_ENDPOINT,
	STRIP_KUBE
};
enum { STATIONS_MAX = 12, STRIP_TEXT = 32 };

struct station {
	enum station_kind kind;
	const char *name;
	char detail[STRIP_TEXT]; /* follows the name: " 1 of 3" */
	enum station_state state;
};

struct strip {
	enum strip_kind kind;
	uint64_t id;		/* the id of the call, watcher or lease */
	char title[STRIP_TEXT]; /* "WRITE", "LEASE 1" */
	struct station stations[STATIONS_MAX];
	int n;
	int current; /* the current or failed station; -1: none */
};

/* Builds in s the strip of the current step; its kind is STRIP_NONE if the step has none.  `call`
 * is the step's request, or NULL. */
void strip_of_step(struct strip *s, struct player *p, const struct touch *t,
		   const struct call *call, enum subject subject);
/* Does the same with Kubernetes, for `call` or else for the last write of an object that the step
 * has advanced. */
void strip_of_kube_step(struct strip *s, struct player *p, const struct touch *t,
			const struct call *call);
/* Replaces s with the strip of the selected item; for a member it leaves s unchanged.  t comes from
 * selection_touch. */
void strip_of_selection(struct strip *s, struct player *p, const struct touch *t,
			struct selection chosen);
/* Builds the strip of the latest command's request, or of one that has failed in the background
 * since.  Without either, it uses the newest request, election or repair, however old. */
void strip_of_latest(struct strip *s, struct player *p, const struct touch *t);

/* Appends a station with its state: "fsync√", "►ACK 1 of 3◄". */
void station_put(struct buf *out, const struct station *station);

#endif
