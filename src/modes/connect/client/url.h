/* The URL of an endpoint. */
#ifndef CONNECT_URL_H
#define CONNECT_URL_H

#include "base/bytes.h"

enum { URL_MAX = 280 };

struct url {
	char text[URL_MAX];	   /* as given */
	char host[URL_MAX];	   /* without brackets; for a Unix socket, the name of its file */
	char port[sizeof "65535"]; /* empty for a Unix socket */
	bool tls;
};

/* Parses [http://|https://]HOST:PORT or unix[s]://PATH.  Without a scheme, `tls` decides.
 * False: it is invalid. */
bool url_parse(struct url *url, struct bytes text, bool tls);
/* Does the text have the same host and port, or the same path? */
bool url_matches(const struct url *url, struct bytes text);
/* Returns HOST:PORT or PATH, inside url->text. */
const char *url_authority(const struct url *url);

static inline bool url_is_unix(const struct url *url)
{
	return !*url->port;
}

#endif
