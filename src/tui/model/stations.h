/* What the files that build strips share. */
#ifndef TUI_MODEL_STATIONS_H
#define TUI_MODEL_STATIONS_H

#include "tui/model/strip.h"

void strip_begin(struct strip *s, enum strip_kind kind, uint64_t id, const char *title);
/* The name must be static.  The last station that is reached becomes the current one. */
struct station *strip_add(struct strip *s, const char *name, bool reached);
/* Writes a number after the station's name, if it is positive. */
void station_set_number(struct station *station, int64_t number);
void strip_finish(struct strip *s, bool failed);

/* The strips of requests (strip_request.c). */
bool path_has_passed(const struct path *path, const char *stage);
void strip_of_path(struct strip *s, const struct world *w, const struct path *path);
void strip_of_endpoint(struct strip *s, const struct world *w, const struct touch *t,
		       const struct call *call);
/* For a request without a path in the trace: it reached no member, or did so too long ago. */
void strip_of_untraced_call(struct strip *s, const struct call *call);

#endif
