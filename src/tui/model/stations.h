/* What the files that build strips share. */
#ifndef TUI_MODEL_STATIONS_H
#define TUI_MODEL_STATIONS_H

#include "tui/model/strip.h"

void strip_begin(struct strip *s, enum strip_kind kind, uint64_t id, const char *title);
/* The name must be static.  The last station that is reached becomes the current one. */
struct station *strip_add(struct strip *s, const char *name, bool reached);
struct station *strip_add_kind(struct strip *s, enum station_kind kind, bool reached);
/* Writes a number after the station's name, if it is positive. */
void station_set_number(struct station *station, int64_t number);
/* Writes " 2 of 5" after its name, while these members, as bits, are fewer than a quorum. */
void station_set_count(struct station *station, const struct world *w, unsigned members);
void strip_finish(struct strip *s, bool failed);

/* strip_request.c */
void strip_of_call(struct strip *s, const struct world *w, const struct call *call);
void strip_of_expiry(struct strip *s, const struct world *w);
void strip_of_endpoint(struct strip *s, const struct world *w, const struct touch *t,
		       const struct call *call);
/* The latest event that has advanced or ended a request. */
uint64_t last_event_of_progress(const struct call_progress *p, uint64_t done_event);

/* strip_path.c */
void strip_of_path(struct strip *s, const struct world *w, const struct path *path);
/* The latest event that has advanced a path. */
uint64_t last_event_of_path(const struct world *w, const struct path *path);

#endif
