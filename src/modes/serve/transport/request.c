/* A request's headers decide where it goes: to gRPC, to the JSON gateway or to a page. */
#include <stdio.h>

#include "etcd/api/version.h"
#include "modes/serve/transport/traffic.h"

enum {
	KEPT_MAX = KIB, /* bytes of a path or an encoding */
	/* Our clock is read once a turn, and a deadline must not pass here before it does at the
	 * client. */
	DEADLINE_SLACK_MS = 50
};

/* ---- headers ---- */

static void keep(struct buf *to, struct bytes value)
{
	buf_clear(to);
	buf_add(to, value.p, value.n < KEPT_MAX ? value.n : KEPT_MAX);
}

static enum http_method method_named(struct bytes name)
{
	if (bytes_is(name, "POST"))
		return METHOD_POST;
	if (bytes_is(name, "GET"))
		return METHOD_GET;
	if (bytes_is(name, "OPTIONS"))
		return METHOD_OPTIONS;
	return bytes_is(name, "HEAD") ? METHOD_HEAD : METHOD_OTHER;
}

static void take_content_type(struct request_head *h, struct bytes value)
{
	size_t n = strlen(TYPE_GRPC);

	if (bytes_starts(value, BYTES(TYPE_GRPC)))
		h->content =
		    value.n == n || strchr("+;", value.p[n]) ? CONTENT_GRPC : CONTENT_GRPC_VARIANT;
}

static void take_timeout(struct stream *s, struct bytes value)
{
	int64_t ms;

	if (rpc_parse_timeout(value, &ms))
		s->deadline_ms = s->began_ms + ms + DEADLINE_SLACK_MS;
	else
		s->head.bad_timeout = true;
}

/* The gateway passes Grpc-Metadata-NAME on as NAME. */
static void take_metadata(struct request_head *h, struct bytes name, struct bytes value)
{
	struct bytes prefix = BYTES("grpc-metadata-");

	if (bytes_starts(name, prefix))
		name = bytes_from(name, prefix.n);
	if (bytes_is(name, "hasleader"))
		h->needs_leader = bytes_is(value, "true");
	else if (bytes_is(name, "token") || (bytes_is(name, "authorization") && !h->token[0]))
		snprintf(h->token, sizeof h->token, "%.*s", (int)value.n, value.p);
}

void request_header(struct stream *s, struct bytes name, struct bytes value)
{
	struct connection *c = s->connection;

	guard_header(s, name, value);
	if (bytes_is(name, ":path"))
		keep(&s->head.path, value);
	else if (bytes_is(name, ":method"))
		s->head.method = method_named(value);
	else if (bytes_is(name, "content-type") && s->id) /* HTTP/1 has no ids, and no gRPC */
		take_content_type(&s->head, value);
	else if (bytes_is(name, "grpc-timeout"))
		take_timeout(s, value);
	else if (bytes_is(name, "grpc-encoding") && !bytes_is(value, "identity"))
		keep(&s->head.encoding, value);
	else if (bytes_is(name, "user-agent") && !c->agent[0])
		snprintf(c->agent, sizeof c->agent, "%.*s", (int)value.n, value.p);
	else
		take_metadata(&s->head, name, value);
}

/* ---- routing ---- */

/* "c3-grpc-go": its number, and its certificate's name or else its user agent's first word. */
static void name_connection(struct connection *c)
{
	enum { WORD_MAX = 20 };
	const char *who = c->certified.n ? c->certified.p : c->agent;
	size_t n =
	    strspn(who, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:");

	snprintf(c->name, sizeof c->name, "c%u%s%.*s", (unsigned)c->number, n ? "-" : "",
		 n < WORD_MAX ? (int)n : WORD_MAX, who);
	c->traffic->hooks.named(c->traffic->hooks.arg, c);
}

static void begin_call(struct stream *s, const struct rpc_method *method)
{
	struct traffic *t = s->traffic;

	s->method = method;
	t->counters[s->connection->member - 1].methods[method - rpc_methods].started++;
	if (s->deadline_ms && s->deadline_ms < t->next_deadline_ms)
		t->next_deadline_ms = s->deadline_ms;
	if (t->streams > STREAMS_MAX)
		stream_end(s, RPC_RESOURCE_EXHAUSTED, "etcdscope: too many open streams");
}

static void end_with_http_status(struct stream *s, enum http_status status, enum rpc_code code,
				 const char *text)
{
	s->http_status = status;
	stream_end(s, code, text);
}

static void route_grpc(struct stream *s, struct bytes path)
{
	unsigned version = s->traffic->etcd_version;
	const struct request_head *h = &s->head;
	scoped(buf) why = {0};
	const struct rpc_method *method = rpc_method_at(path, version, &why);

	s->format = STREAM_GRPC;
	if (method && h->encoding.n &&
	    !(etcd_has(version, ETCD_ACCEPTS_GZIP) && bytes_is(buf_bytes(&h->encoding), "gzip")))
		buf_printf(&why, "grpc: Decompressor is not installed for grpc-encoding \"%s\"",
			   h->encoding.p);
	if (h->content != CONTENT_GRPC)
		end_with_http_status(s, HTTP_UNSUPPORTED_TYPE, RPC_INVALID_ARGUMENT,
				     "invalid gRPC request content-type");
	else if (h->bad_timeout)
		end_with_http_status(s, HTTP_BAD_REQUEST, RPC_INTERNAL, "malformed grpc-timeout");
	else if (h->method != METHOD_POST && etcd_has(version, ETCD_GRPC_REQUIRES_POST))
		end_with_http_status(
		    s, HTTP_METHOD_NOT_ALLOWED, RPC_INTERNAL,
		    "Received a HEADERS frame with a :method which should be POST");
	else if (!method || why.n)
		stream_end(s, RPC_UNIMPLEMENTED, buf_str(&why));
	else
		begin_call(s, method);
}

static void route_gateway(struct stream *s, struct bytes route)
{
	unsigned version = s->traffic->etcd_version;
	const struct rpc_method *method = rpc_method_at_route(route, version);

	s->format = STREAM_JSON;
	if (!method || s->head.method != METHOD_POST) {
		enum http_status status = method ? HTTP_METHOD_NOT_ALLOWED : HTTP_NOT_FOUND;
		if (etcd_has(version, ETCD_GATEWAY_V2))
			stream_end(s, method ? RPC_UNIMPLEMENTED : RPC_NOT_FOUND,
				   http_status_text(status));
		else
			stream_reject(s, status, http_status_text(status));
	} else if (s->head.bad_timeout) {
		stream_end(s, RPC_INVALID_ARGUMENT, "invalid grpc-timeout");
	} else {
		begin_call(s, method);
	}
}

static void route_http(struct stream *s, const char *target)
{
	const struct traffic_hooks *hooks = &s->traffic->hooks;
	struct bytes path = {target, strcspn(target, "?")};
	struct bytes query = bytes_of(target + path.n + (target[path.n] == '?'));

	if (bytes_starts(path, BYTES("/v3/")) || bytes_starts(path, BYTES("/v3beta/"))) {
		size_t prefix = strcspn(target + 1, "/") + 2;
		route_gateway(s, bytes_from(path, prefix));
	} else if (!hooks->page(hooks->arg, s, path, query)) {
		stream_reject(s, HTTP_NOT_FOUND, "404 page not found");
	}
}

void request_route(struct stream *s)
{
	struct request_head *h = &s->head;
	const char *rejection = guard_rejection(h);

	if (!s->connection->name[0])
		name_connection(s->connection);
	if (rejection) {
		s->last = true;
		stream_reject(s, HTTP_FORBIDDEN, rejection);
	} else if (h->content == CONTENT_OTHER) {
		route_http(s, buf_str(&h->path));
	} else {
		route_grpc(s, (struct bytes){buf_str(&h->path), h->path.n});
	}
	buf_free(&h->path);
}

void request_body(struct stream *s, struct bytes in)
{
	if (s->method)
		stream_receive(s, in, false);
}

void request_end(struct stream *s)
{
	if (s->method)
		stream_receive(s, BYTES(""), true);
}
