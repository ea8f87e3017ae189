/* What the STORE pane of a real cluster shares with the client: the pane notes the values and the
 * listing that it lacks, and the client fetches them.  Unlike an observation, it has no past. */
#ifndef TUI_MODEL_KEY_BROWSER_H
#define TUI_MODEL_KEY_BROWSER_H

#include "base/vec.h"
#include "etcd/api/kv.h"

struct fetched_value {
	const struct row *listed; /* without its value */
	const struct row *row;	  /* NULL: the cluster no longer has this version */
};

/* A prefix that the user has opened or closed. */
struct fold {
	struct bytes path;
	bool open;
};

/* Begins zeroed.  Paths and rows are in the observation's heap. */
struct key_browser {
	VEC(struct fold) folds;

	VEC(const struct row *) shown; /* listed rows on the screen, the selected one first */
	struct bytes wanted_prefix;
	size_t wanted_children; /* that this prefix should have listed; 0: nothing is wanted */

	VEC(struct fetched_value) values; /* oldest first */
	size_t value_bytes;

	/* Blocks for a moment, until what is wanted has arrived. */
	void (*wait)(void *arg);
	void *arg;
};

/* Returns the fetched value of a listed row, valid until the next one is added, or NULL if it has
 * not been fetched. */
const struct fetched_value *key_browser_value(const struct key_browser *b,
					      const struct row *listed);
/* Keeps a value, and drops the oldest ones if there are too many. */
void key_browser_add_value(struct key_browser *b, struct fetched_value value);
void key_browser_free(struct key_browser *b);

#endif
