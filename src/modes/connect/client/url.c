#include "modes/connect/client/url.h"

#include <ctype.h>
#include <stdio.h>
#include <sys/un.h>

#include "base/go/number.h"

const char *url_authority(const struct url *url)
{
	const char *mark = strstr(url->text, "://");

	return mark ? mark + strlen("://") : url->text;
}

static bool parse_host(struct url *url, struct bytes host)
{
	bool bracketed = host.n > 2 && host.p[0] == '[' && host.p[host.n - 1] == ']';

	if (bracketed)
		host = (struct bytes){host.p + 1, host.n - 2};
	for (size_t i = 0; i < host.n; i++)
		if (!isalnum((unsigned char)host.p[i]) &&
		    !strchr(bracketed ? ":.%" : ".-_", host.p[i]))
			return false;
	memcpy(url->host, host.p, host.n);
	return host.n > 0;
}

/* As in etcdctl, the certificate must name the socket's file, without its :PORT. */
static bool parse_path(struct url *url, bool tls)
{
	const char *path = url_authority(url), *slash = strrchr(path, '/'),
		   *file = slash ? slash + 1 : path;

	url->tls = tls;
	memcpy(url->host, file, strcspn(file, ":"));
	return *path && strlen(path) < sizeof((struct sockaddr_un){0}).sun_path;
}

bool url_parse(struct url *url, struct bytes text, bool tls)
{
	bool http = bytes_starts(text, BYTES("http://")),
	     https = bytes_starts(text, BYTES("https://")),
	     unixs = bytes_starts(text, BYTES("unixs://"));
	uint64_t port;

	*url = (struct url){.tls = https || (tls && !http)};
	if (!text.n || text.n >= URL_MAX || memchr(text.p, 0, text.n))
		return false;
	memcpy(url->text, text.p, text.n - (text.p[text.n - 1] == '/'));
	if (unixs || bytes_starts(bytes_of(url->text), BYTES("unix://")))
		return parse_path(url, unixs);
	const char *host = http || https ? url_authority(url) : url->text,
		   *colon = strrchr(host, ':');
	if (!colon || !go_parse_uint(bytes_of(colon + 1), 10, &port, NULL) || !port ||
	    port > UINT16_MAX)
		return false;
	snprintf(url->port, sizeof url->port, "%u", (unsigned)(uint16_t)port);
	return parse_host(url, bytes_between(host, colon));
}

bool url_matches(const struct url *url, struct bytes text)
{
	struct url other;

	if (!url_parse(&other, text, false) || strcmp(other.port, url->port) != 0)
		return false;
	return url_is_unix(url) ? strcmp(url_authority(&other), url_authority(url)) == 0
				: strcmp(other.host, url->host) == 0;
}
