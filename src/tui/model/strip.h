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
	uint64_t id;		/* of the call, watcher or lease */
	char title[STRIP_TEXT]; /* "WRITE", "LEASE 1" */
	struct station stations[STATIONS_MAX];
	int n;
	int current; /* the current or failed station; -1: none */
};

/* The strip of the current step; STRIP_NONE if the step has none.  call may be NULL. */
void strip_of_step(struct strip *s, struct player *p, const struct touch *t,
		   const struct call *call, enum subject subject);
/* The same with Kubernetes, for `call` or else the last write of an object that the step has advanced. */
void strip_of_kube_step(struct strip *s, struct player *p, const struct touch *t,
			const struct call *call);
/* Replaces the step's strip, unless a member is selected.  t is the selection's. */
void strip_of_selection(struct strip *s, struct player *p, const struct touch *t,
			struct selection chosen);
/* The strip of the latest command's request, or of one that has failed in the background since.
 * Without either, that of the newest request, election or repair, however old. */
void strip_of_latest(struct strip *s, struct player *p);

/* Appends a station with its state: "fsync√", "►ACK 1 of 3◄". */
void station_put(struct buf *out, const struct station *station);

#endif
