/* Settings of the screen, which are no part of a world: `set` takes them everywhere, so that a
 * script can hold them; where there is no screen they change nothing. */
#ifndef CMD_SCREEN_SETTING_H
#define CMD_SCREEN_SETTING_H

#include "base/buf.h"
#include "sim/cluster/world.h"

/* The names tiny, standard, large and wall also work. */
#define LISTED_LAYOUTS "auto|raft|store|watch|lease|disk|latency"

struct screen_setting {
	const char *name;
	const char *command; /* of the screen, which applies it; NULL: it reads the script's line */
	const char *values;  /* "on|off"; NULL: any */
	const char *offered; /* what completion and errors list; NULL: `values` */
	const char *meaning; /* what `set NAME` prints; recordings compare it */
};

/* Ends with a row without a name. */
extern const struct screen_setting screen_settings[];
/* NULL: it is none. */
const struct screen_setting *screen_setting(struct bytes name);
/* Returns the values as help shows them, such as "on|off"; static. */
const char *screen_setting_values(const struct screen_setting *row);
/* False: err says which values there are. */
bool screen_setting_takes(const struct screen_setting *row, struct bytes value, struct buf *err);

/* The position of a word in "a|b|c" (NULL: no choices); -1: it is not there. */
int choice_index(const char *choices, struct bytes word);

/* The member whose store is shown: that of `set view`, else the leader. */
unsigned world_view(const struct world *w);

#endif
