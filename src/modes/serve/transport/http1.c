/* HTTP/1, parsed by llhttp (traffic.h).  A connection has one stream at a time: after a request the
 * parser pauses until the response has been sent. */
#include <ctype.h>
#include <llhttp.h>
#include <stdlib.h>
#include <strings.h>

#include "base/die.h"
#include "modes/serve/transport/traffic.h"

struct http1 {
	llhttp_t parser;
	struct fifo unparsed;
	struct buf name, value; /* of the header being read; `value` first holds the URL */
	struct stream *stream;	/* NULL: the response has been sent */
	bool in_head, in_body, expects_continue, chunked;
	bool after_cr; /* the last byte that was parsed */
};

/* ---- requests ---- */

static struct http1 *state_of(const llhttp_t *parser)
{
	return ((struct connection *)parser->data)->http1;
}

static int on_message_begin(llhttp_t *parser)
{
	struct http1 *h = state_of(parser);

	h->stream = stream_new(parser->data, 0);
	h->in_head = true;
	h->expects_continue = false;
	return HPE_OK;
}

/* Trailers are ignored. */
static int collect(struct http1 *h, struct buf *to, const char *at, size_t n)
{
	if (!h->in_head)
		return HPE_OK;
	h->stream->head.bytes += n;
	if (h->stream->head.bytes > HEADERS_MAX)
		return HPE_USER;
	buf_add(to, at, n);
	return HPE_OK;
}

static int on_name(llhttp_t *parser, const char *at, size_t n)
{
	if (memchr(at, ' ', n)) { /* llhttp 8 accepts it */
		llhttp_set_error_reason(parser, "a header's name must not contain a space");
		return HPE_USER;
	}
	return collect(state_of(parser), &state_of(parser)->name, at, n);
}

static int on_value(llhttp_t *parser, const char *at, size_t n)
{
	return collect(state_of(parser), &state_of(parser)->value, at, n);
}

static int on_url_complete(llhttp_t *parser)
{
	struct http1 *h = state_of(parser);

	request_header(h->stream, BYTES(":method"), bytes_of(llhttp_method_name(parser->method)));
	request_header(h->stream, BYTES(":path"), bytes_of(buf_str(&h->value)));
	buf_clear(&h->value);
	return HPE_OK;
}

static int on_header_complete(llhttp_t *parser)
{
	struct http1 *h = state_of(parser);
	struct bytes value = {buf_str(&h->value), h->value.n};

	if (!h->in_head)
		return HPE_OK;
	for (size_t i = 0; i < h->name.n; i++)
		h->name.p[i] = (char)tolower((unsigned char)h->name.p[i]);
	while (value.n && isblank((unsigned char)value.p[value.n - 1]))
		value.n--;
	if (bytes_is(buf_bytes(&h->name), "expect"))
		h->expects_continue = strcasecmp(value.p, "100-continue") == 0;
	request_header(h->stream, buf_bytes(&h->name), value);
	buf_clear(&h->name);
	buf_clear(&h->value);
	return HPE_OK;
}

static int on_headers_complete(llhttp_t *parser)
{
	struct http1 *h = state_of(parser);
	struct stream *s = h->stream;

	parser->upgrade = 0; /* an offer of h2c is ignored */
	h->in_head = false;
	h->in_body = true;
	s->last = parser->http_minor == 0 || !llhttp_should_keep_alive(parser);
	request_route(s);
	if (h->expects_continue && s->ended)
		s->last = true; /* the body may or may not follow */
	else if (h->expects_continue)
		buf_puts(&s->connection->out.buf, "HTTP/1.1 100 Continue\r\n\r\n");
	return HPE_OK;
}

static int on_body(llhttp_t *parser, const char *at, size_t n)
{
	struct stream *s = state_of(parser)->stream;

	if (s)
		request_body(s, (struct bytes){at, n});
	return HPE_OK;
}

static int on_message_complete(llhttp_t *parser)
{
	struct stream *s = state_of(parser)->stream;

	state_of(parser)->in_body = false;
	if (!s)
		return HPE_OK;
	request_end(s);
	return HPE_PAUSED;
}

static void reject_malformed(struct connection *c)
{
	struct http1 *h = c->http1;
	struct stream *s = h->stream;
	scoped(buf) why = {0};

	if (!s || s->content_type) {
		c->closing = true;
		return;
	}
	bool too_large = s->head.bytes > HEADERS_MAX;
	buf_printf(&why, "malformed HTTP request: %s",
		   too_large ? "headers too large" : llhttp_get_error_reason(&h->parser));
	s->last = true;
	stream_reject(s, too_large ? HTTP_HEADERS_TOO_LARGE : HTTP_BAD_REQUEST, why.p);
}

/* Parses a part of `in`, and returns its size.  Like etcd, it accepts header lines that end without
 * CR, as from `printf ... | nc`.  llhttp 8 does that only in a mode that accepts invalid headers. */
static size_t parse_part(struct connection *c, struct bytes in)
{
	struct http1 *h = c->http1;
	const char *newline = h->in_body ? NULL : memchr(in.p, '\n', in.n);
	bool adds_cr = newline == in.p && !h->after_cr;

	if (adds_cr)
		in = BYTES("\r");
	else if (newline)
		in.n = newline == in.p ? 1 : (size_t)(newline - in.p);
	llhttp_errno_t result = llhttp_execute(&h->parser, in.p, in.n);
	if (result == HPE_PAUSED)
		in.n = (size_t)(llhttp_get_error_pos(&h->parser) - in.p);
	else if (result != HPE_OK)
		reject_malformed(c);
	h->after_cr = in.n && in.p[in.n - 1] == '\r';
	if (result != HPE_OK && result != HPE_PAUSED)
		return fifo_bytes(&h->unparsed).n;
	return adds_cr ? 0 : in.n;
}

static void parse(struct connection *c)
{
	struct http1 *h = c->http1;

	while (fifo_bytes(&h->unparsed).n && llhttp_get_errno(&h->parser) == HPE_OK) {
		size_t n = parse_part(c, fifo_bytes(&h->unparsed));
		c->traffic->unread -= n;
		fifo_take(&h->unparsed, n);
	}
}

static void receive(struct connection *c, struct bytes in)
{
	buf_put_bytes(&c->http1->unparsed.buf, in);
	c->traffic->unread += in.n;
	parse(c);
	if (c->traffic->unread > UNREAD_MAX && fifo_bytes(&c->http1->unparsed).n) {
		connection_report(c, "connection",
				  "etcdscope: too many bytes of pipelined requests");
		c->broken = true;
	}
}

/* ---- responses ---- */

static void put_head(struct buf *out, struct http1 *h)
{
	struct stream *s = h->stream;
	bool streams = s->method && rpc_streams_responses(s->method);

	s->answering = true;
	h->chunked = streams && h->parser.http_minor > 0;
	buf_printf(out, "HTTP/1.1 %d %s\r\nContent-Type: %s\r\nX-Content-Type-Options: nosniff\r\n",
		   (int)s->http_status, http_status_text(s->http_status), s->content_type);
	if (h->chunked)
		buf_puts(out, "Transfer-Encoding: chunked\r\n");
	else if (!streams)
		buf_printf(out, "Content-Length: %zu\r\n", fifo_bytes(&s->out).n);
	buf_puts(out, s->last ? "Connection: close\r\n\r\n" : "\r\n");
}

/* Clients such as etcd3gw parse each chunk as one JSON value, so a chunk is exactly one line. */
static void put_body_part(struct buf *out, const struct http1 *h)
{
	struct bytes part = fifo_bytes(&h->stream->out);

	if (h->chunked) {
		const char *newline = memchr(part.p, '\n', part.n);
		part.n = newline ? (size_t)(newline + 1 - part.p) : part.n;
		buf_printf(out, "%zx\r\n", part.n);
	} else if (part.n > OUTPUT_BATCH) {
		part.n = OUTPUT_BATCH;
	}
	if (h->stream->head.method != METHOD_HEAD)
		buf_put_bytes(out, part);
	if (h->chunked)
		buf_puts(out, "\r\n");
	stream_sent(h->stream, part.n);
}

static void finish_response(struct connection *c)
{
	struct http1 *h = c->http1;

	if (h->chunked)
		buf_puts(&c->out.buf, "0\r\n\r\n");
	c->closing |= h->stream->last;
	stream_close(h->stream);
	h->stream = NULL;
	if (c->closing)
		return;
	llhttp_resume(&h->parser);
	parse(c);
}

static void produce(struct connection *c)
{
	struct http1 *h = c->http1;

	while (h->stream && h->stream->content_type && fifo_bytes(&c->out).n < OUTPUT_BATCH) {
		if (!h->stream->answering)
			put_head(&c->out.buf, h);
		else if (fifo_bytes(&h->stream->out).n)
			put_body_part(&c->out.buf, h);
		else if (h->stream->ended)
			finish_response(c);
		else
			return;
	}
}

static void begin(struct connection *c)
{
	static const llhttp_settings_t callbacks = {
	    .on_message_begin = on_message_begin,
	    .on_url = on_value,
	    .on_url_complete = on_url_complete,
	    .on_header_field = on_name,
	    .on_header_value = on_value,
	    .on_header_value_complete = on_header_complete,
	    .on_headers_complete = on_headers_complete,
	    .on_body = on_body,
	    .on_message_complete = on_message_complete,
	};

	c->http1 = xcalloc(1, sizeof *c->http1);
	llhttp_init(&c->http1->parser, HTTP_REQUEST, &callbacks);
	c->http1->parser.data = c;
}

static void end(struct connection *c)
{
	struct http1 *h = c->http1;

	c->traffic->unread -= fifo_bytes(&h->unparsed).n;
	buf_free(&h->unparsed.buf);
	buf_free(&h->name);
	buf_free(&h->value);
	free(h);
}

const struct protocol http1_protocol = {
    .begin = begin, .end = end, .receive = receive, .produce = produce};
