/* Leases have no events, so they are listed, and the few that are shown are asked for their TTL. */
#ifndef CONNECT_LEASES_H
#define CONNECT_LEASES_H

#include "modes/connect/client/remote.h"
#include "tui/model/observation.h"

/* Begins zeroed; end it with remote_call_cancel(&call). */
struct lease_poll {
	struct request request;
	struct remote_call call;
	size_t next;		   /* the lease to ask about */
	int64_t round_ms, list_ms; /* when these are due */
	int64_t listed_revision;   /* of the store in which their keys were looked up */
};

/* Call after remote_turn. */
void lease_poll_turn(struct lease_poll *p, struct remote *r, struct observation *o);

#endif
