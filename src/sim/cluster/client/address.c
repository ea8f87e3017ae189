#include "sim/cluster/client/address.h"

#include <ctype.h>

static const struct {
	const char *name, *url;
} endpoints[ADDRESS_END] = {
    [ADDRESS_P1] = {"P1", "127.0.0.1:23790"},	    [ADDRESS_P2] = {"P2", "127.0.0.1:23791"},
    [ADDRESS_P3] = {"P3", "127.0.0.1:23792"},	    [ADDRESS_E1] = {"E1", "http://127.0.0.1:4002"},
    [ADDRESS_K1] = {"K1", "http://127.0.0.1:2379"}, [ADDRESS_REAL] = {"etcd", ""},
};

const char *address_name(unsigned address)
{
	static const char *const members[MEMBERS_MAX + 1] = {"",   "S1", "S2", "S3", "S4",
							     "S5", "S6", "S7", "S8", "S9"};

	return address_is_endpoint(address) ? endpoints[address].name : members[address];
}

const char *link_end_name(unsigned end)
{
	return end ? address_name(end) : "client";
}

const char *address_url(unsigned address)
{
	return endpoints[address].url;
}

static struct bytes without_scheme(struct bytes url)
{
	size_t n = bytes_starts(url, BYTES("http://")) ? strlen("http://") : 0;

	return n ? bytes_from(url, n) : url;
}

unsigned address_of_endpoint(struct bytes name)
{
	for (unsigned address = ADDRESS_FIRST_ENDPOINT; address < ADDRESS_REAL; address++) {
		const char *own = address_name(address);
		if (name.n == 2 && toupper((unsigned char)name.p[0]) == own[0] &&
		    name.p[1] == own[1])
			return address;
		if (bytes_eq(without_scheme(name), without_scheme(bytes_of(address_url(address)))))
			return address;
	}
	return 0;
}
