/* Functions that build a strip (strip.h): call strip_begin, add the stations in order, and call
 * strip_finish. */
#ifndef TUI_MODEL_STATIONS_H
#define TUI_MODEL_STATIONS_H

#include "tui/model/strip.h"

/* Resets s to a strip without stations, and copies the title. */
void strip_begin(struct strip *s, enum strip_kind kind, uint64_t id, const char *title);
/* Appends a station and returns it.  The name must be static, and the strip must have room.  The
 * last station that is reached becomes the current one. */
struct station *strip_add(struct strip *s, const char *name, bool reached);
/* Does the same for a station that is named after its kind. */
struct station *strip_add_kind(struct strip *s, enum station_kind kind, bool reached);
/* Writes a number after the station's name, if it is positive. */
void station_set_number(struct station *station, int64_t number);
/* Writes a count such as " 2 of 5" after the name of a reached station, if the bit set `members` is
 * smaller than a quorum. */
void station_set_count(struct station *station, const struct world *w, unsigned members);
/* Marks the current station, if there is one, as STATION_FAILED or STATION_CURRENT. */
void strip_finish(struct strip *s, bool failed);

/* Builds the strip of a call, with the stations for its kind of request. */
void strip_of_call(struct strip *s, const struct world *w, const struct call *call);
/* Builds the strip of the latest lease expiry, and of its revoke's way through the log. */
void strip_of_expiry(struct strip *s, const struct world *w);
/* Builds the strip of a call to a proxy or to kine. */
void strip_of_endpoint(struct strip *s, const struct world *w, const struct touch *t,
		       const struct call *call);
/* Returns the number of the latest simulation event in p, or done_event if that is later. */
uint64_t last_event_of_progress(const struct call_progress *p, uint64_t done_event);

/* Builds the strip of a path: a call, an expiry, an election or a follower's repair.  Any other
 * path gives STRIP_NONE. */
void strip_of_path(struct strip *s, const struct world *w, const struct path *path);
/* Returns the number of the latest simulation event that has advanced a path. */
uint64_t last_event_of_path(const struct world *w, const struct path *path);

#endif
