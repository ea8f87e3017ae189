/* Addresses (address.h). */
#include "modes/net/address.h"

#include <arpa/inet.h>
#include <stdio.h>

#include "base/go/number.h"

static struct bytes without(struct bytes text, struct bytes front)
{
	return bytes_starts(text, front) ? bytes_from(text, front.n) : text;
}

bool address_read(union address *a, struct bytes text)
{
	char name[INET6_ADDRSTRLEN + 2];
	uint64_t port;

	text = without(without(text, BYTES("http://")), BYTES("https://"));
	const char *colon = bytes_last(text, ':');
	struct bytes host = {text.p, colon ? (size_t)(colon - text.p) : 0};
	if (!go_parse_uint(without(without(text, host), BYTES(":")), 10, &port, NULL) ||
	    port > UINT16_MAX || host.n >= sizeof name)
		return false;
	if (host.n == 0 || bytes_is(host, "localhost"))
		host = BYTES("127.0.0.1");
	if (host.p[0] == '[' && host.p[host.n - 1] == ']') {
		snprintf(name, sizeof name, "%.*s", (int)host.n - 2, host.p + 1);
		a->v6 = (struct sockaddr_in6){.sin6_family = AF_INET6,
					      .sin6_port = htons((uint16_t)port)};
		return inet_pton(AF_INET6, name, &a->v6.sin6_addr) == 1;
	}
	snprintf(name, sizeof name, "%.*s", (int)host.n, host.p);
	a->v4 = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
	return inet_pton(AF_INET, name, &a->v4.sin_addr) == 1;
}

void address_print(const union address *a, char *out, size_t size)
{
	char name[INET6_ADDRSTRLEN];

	if (a->any.sa_family == AF_INET6)
		snprintf(out, size, "[%s]:%u",
			 inet_ntop(AF_INET6, &a->v6.sin6_addr, name, sizeof name),
			 ntohs(a->v6.sin6_port));
	else
		snprintf(out, size, "%s:%u", inet_ntop(AF_INET, &a->v4.sin_addr, name, sizeof name),
			 ntohs(a->v4.sin_port));
}

bool address_is_loopback(const union address *a)
{
	if (a->any.sa_family == AF_INET6)
		return memcmp(&a->v6.sin6_addr, &in6addr_loopback, sizeof in6addr_loopback) == 0;
	return ntohl(a->v4.sin_addr.s_addr) >> 24 == IN_LOOPBACKNET;
}

socklen_t address_size(const union address *a)
{
	return a->any.sa_family == AF_INET6 ? sizeof a->v6 : sizeof a->v4;
}
