/* Peer URLs as the client's library reads them (etcd: pkg/types/urls.go, NewURLs): Go's url.Parse,
 * then a scheme that etcd knows, host and port, and no path.  Errors are those of etcdctl 3.4.23.
 */
#include "commands/etcdctl/member/peer_urls.h"

#include <ctype.h>

#include "base/blanks.h"
#include "shell/interpreter/scratch.h"
#include "base/go/quote.h"

struct url {
	struct bytes scheme, host, path; /* the host with its port */
};

/* What stands before the first c, and what follows from it on. */
static struct bytes cut(struct bytes *s, char c)
{
	const char *at = s->n ? memchr(s->p, c, s->n) : NULL;
	struct bytes head = {s->p, at ? (size_t)(at - s->p) : s->n};

	*s = bytes_from(*s, head.n);
	return head;
}

/* Length of the scheme in front of the first colon; 0: there is none. */
static size_t scheme_length(struct bytes s)
{
	for (size_t i = 0; i < s.n; i++) {
		unsigned char c = (unsigned char)s.p[i];
		if (c == ':')
			return i;
		if (!isalpha(c) && (i == 0 || !(isdigit(c) || strchr("+-.", c))))
			break;
	}
	return 0;
}

static bool say(struct buf *why, const char *before, struct bytes what, const char *behind)
{
	buf_puts(why, before);
	go_quote(why, what);
	buf_puts(why, behind);
	return false;
}

static bool is_port(struct bytes colon_port)
{
	for (size_t i = 1; i < colon_port.n; i++)
		if (!isdigit((unsigned char)colon_port.p[i]))
			return false;
	return colon_port.n == 0 || colon_port.p[0] == ':';
}

/* A host may use %XX only for % and for bytes that are not ASCII. */
static bool is_escape(struct bytes s)
{
	return s.n >= 3 && isxdigit((unsigned char)s.p[1]) && isxdigit((unsigned char)s.p[2]) &&
	       (s.p[1] > '7' || (s.p[1] == '2' && s.p[2] == '5'));
}

static bool check_host(struct bytes host, struct buf *why)
{
	bool literal = host.n && host.p[0] == '[';
	const char *mark = bytes_last(host, literal ? ']' : ':');

	if (literal && !mark) {
		buf_puts(why, "missing ']' in host");
		return false;
	}
	struct bytes port =
	    mark ? bytes_from(host, (size_t)(mark - host.p) + literal) : (struct bytes){0};
	if (!is_port(port))
		return say(why, "invalid port ", port, " after host");
	for (size_t i = 0; i < host.n; i++) {
		struct bytes rest = bytes_from(host, i);
		if (host.p[i] == '%' && !is_escape(rest))
			return say(why, "invalid URL escape ",
				   (struct bytes){rest.p, rest.n < 3 ? rest.n : 3}, "");
		if (strchr(" \\^`{|}", host.p[i]))
			return say(why, "invalid character ", (struct bytes){rest.p, 1},
				   " in host name");
	}
	return true;
}

/* url.Parse, as far as etcd looks at the result. */
static bool parse(struct bytes in, struct url *u, struct buf *why)
{
	struct bytes rest = cut(&in, '#');
	size_t n = scheme_length(rest);

	*u = (struct url){.scheme = {rest.p, n}};
	if (!n && rest.n && rest.p[0] == ':') {
		buf_puts(why, "missing protocol scheme");
		return false;
	}
	rest = bytes_from(rest, n ? n + 1 : 0);
	rest = cut(&rest, '?');
	if (!bytes_starts(rest, BYTES("/"))) {
		struct bytes first = cut(&rest, '/');
		if (n || !first.n || !memchr(first.p, ':', first.n))
			return true;
		buf_puts(why, "first path segment in URL cannot contain colon");
		return false;
	}
	if (bytes_starts(rest, BYTES("//"))) {
		rest = bytes_from(rest, 2);
		u->host = cut(&rest, '/');
		const char *at = bytes_last(u->host, '@');
		if (at)
			u->host = bytes_from(u->host, (size_t)(at + 1 - u->host.p));
	}
	u->path = rest;
	return check_host(u->host, why);
}

static bool is_known(struct bytes scheme)
{
	static const char *const known[] = {"http", "https", "unix", "unixs"};

	for (size_t i = 0; i < 4; i++)
		if (bytes_is_ignoring_case(scheme, known[i]))
			return true;
	return false;
}

/* net.SplitHostPort: one colon, but for those in brackets. */
static bool has_port(struct bytes host)
{
	const char *colon = bytes_last(host, ':');

	if (!colon)
		return false;
	if (host.p[0] == '[')
		return colon[-1] == ']';
	return memchr(host.p, ':', host.n) == colon;
}

static bool is_good(struct bytes in, struct buf *message)
{
	struct buf why = {0};
	struct url u;
	const char *wrong = NULL;

	if (!parse(in, &u, &why)) {
		say(message, "parse ", in, ": ");
		buf_put_bytes(message, buf_bytes(&why));
		buf_free(&why);
		return false;
	}
	if (!is_known(u.scheme))
		wrong = "URL scheme must be http, https, unix, or unixs: ";
	else if (!has_port(u.host))
		wrong = "URL address does not have the form \"host:port\": ";
	else if (u.path.n)
		wrong = "URL must not contain a path: ";
	if (!wrong)
		return true;
	buf_puts(message, wrong);
	buf_put_bytes(message, in);
	return false;
}

bool peer_urls_are_good(struct shell *s, struct job *j, struct bytes urls)
{
	buf_clear(&s->scratch->message);
	for (;;) {
		if (!is_good(without_outer_whitespace(cut(&urls, ',')), &s->scratch->message)) {
			j->cause.kind = CAUSE_BAD_URL;
			command_fail_message(s, j, STATUS_ERROR);
			j->rejected = true;
			return false;
		}
		if (!urls.n)
			return true;
		urls = bytes_from(urls, 1);
	}
}
