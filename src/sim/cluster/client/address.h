/* Addresses that a client can connect to: 1 to MEMBERS_MAX are the members, and the rest are the
 * endpoints that are not members (endpoint.h).  0 is no address. */
#ifndef SIM_CLIENT_ADDRESS_H
#define SIM_CLIENT_ADDRESS_H

#include "sim/cluster/config.h"

enum {
	ADDRESS_P1 = MEMBERS_MAX + 1,
	ADDRESS_P2,
	ADDRESS_P3,
	ADDRESS_E1,
	ADDRESS_K1,
	ADDRESS_REAL, /* a real cluster; no name or URL selects it */
	ADDRESS_END,
	ADDRESS_FIRST_ENDPOINT = ADDRESS_P1,
	ENDPOINTS_MAX = ADDRESS_END - ADDRESS_FIRST_ENDPOINT
};

static inline bool address_is_endpoint(unsigned address)
{
	return address >= ADDRESS_FIRST_ENDPOINT;
}

/* Returns "S1", "P1", ...; "" for 0.  The string is static. */
const char *address_name(unsigned address);
/* The same for an end of a link, where 0 is "client". */
const char *link_end_name(unsigned end);
/* Returns the static client URL of an endpoint that is not a member. */
const char *address_url(unsigned address);
/* Returns the endpoint with this name, URL or HOST:PORT, whether it is started or not; 0 if none. */
unsigned address_of_endpoint(struct bytes name);

#endif
