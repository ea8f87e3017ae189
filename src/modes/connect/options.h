/* The options of `connect` and `run --endpoints`. */
#ifndef CONNECT_OPTIONS_H
#define CONNECT_OPTIONS_H

#include "base/buf.h"

/* Each level includes those before it.  No option grants ACCESS_NEVER. */
enum access { ACCESS_READ, ACCESS_WRITE, ACCESS_ADMIN, ACCESS_NEVER };

enum { ENDPOINTS_TEXT_MAX = 4096 };

/* Strings point into argv or the environment; NULL: not given. */
struct connect_options {
	char endpoints[ENDPOINTS_TEXT_MAX]; /* of all --endpoints, separated by commas */
	const char *cacert, *cert, *key, *user, *password, *prefix;
	int64_t dial_timeout_ms;
	int64_t command_timeout_ms; /* 0: etcdctl's default */
	int64_t revision;	    /* at which observation begins; 0: the current one */
	enum access allow;
	bool discover; /* --cluster */
	bool insecure_transport, skip_verify, show_secrets, hide_values;
};

#endif
