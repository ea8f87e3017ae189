/* The path of one request even if newer ones have begun, as they do all the time with Kubernetes. */
#ifndef TUI_MODEL_REQUEST_PATH_H
#define TUI_MODEL_REQUEST_PATH_H

#include "session/player/view.h"

/* Owns nothing; valid until the player moves. */
struct request_path {
	struct path path;
	const char *client; /* for an API server's request, the program that asked for it */
	bool compare_failed;
};

/* Follows `call`.  If that is NULL, follows kubectl's last write in this step, or else the last
 * write that is not routine.  Returns false if there is none, or if the step did not advance it. */
bool request_path_read(struct request_path *out, struct player *p, const struct call *call);
/* Follows the step as if no client had sent a keep-alive or a read.  The path may be PATH_NONE. */
void path_without_routine(struct path *out, struct player *p);

#endif
