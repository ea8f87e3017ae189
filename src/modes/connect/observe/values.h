/* Keys are listed without their values.  This fetches them: one for a command, or those on screen. */
#ifndef CONNECT_VALUES_H
#define CONNECT_VALUES_H

#include "modes/connect/client/remote.h"
#include "tui/model/observation.h"

/* Begins zeroed, and must not move.  End it with remote_call_cancel(&call). */
struct value_fetch {
	const struct row *listed;
	struct request request;
	struct remote_call call; /* call.request NULL: idle */
	int64_t retry_ms;
};

enum fetch_state { FETCH_PENDING, FETCH_DONE, FETCH_FAILED };

/* Asks for the value that a listed row had until the revision `replaced`; 0 if it is current. */
void value_fetch_begin(struct value_fetch *f, const struct row *listed, int64_t replaced);
/* Advances a fetch that has begun.  FETCH_DONE sets *value. */
enum fetch_state value_fetch_poll(struct value_fetch *f, struct remote *r,
				  struct fetched_value *value);
/* Fetches the values of the rows that the browser shows, one at a time, up to a limit in bytes.
 * Returns false if there is nothing to wait for. */
bool values_turn(struct value_fetch *f, struct remote *r, struct key_browser *b);

#endif
