/* The health of a real cluster in a few words, from its members' last responses. */
#ifndef TUI_MODEL_HEALTH_H
#define TUI_MODEL_HEALTH_H

#include "explain/divergence.h"
#include "tui/model/observation.h"

enum health {
	HEALTH_UNKNOWN,
	HEALTH_GOOD,
	HEALTH_DEGRADED,
	HEALTH_NO_SPACE,
	HEALTH_CORRUPT,
	HEALTH_DIVERGED,
	HEALTH_NO_QUORUM
};

/* Appends the verdict, such as "DEGRADED: m3 does not respond", and returns its class.  Names are
 * not escaped. */
enum health health_put_verdict(struct buf *out, const struct observation *o);
/* Returns the members grouped by their revision at a common applied index.  The result is empty
 * unless some have diverged. */
struct divergence health_divergence(const struct observation *o);

#endif
