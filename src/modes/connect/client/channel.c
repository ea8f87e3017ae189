#include "modes/connect/client/channel.h"

#include <nghttp2/nghttp2.h>
#include <stdlib.h>

#include "base/go/number.h"

enum {
	WINDOW_BYTES = 4 << 20,
	READS_PER_TURN = 16,
	BUFFERED_MAX = CHANNEL_MESSAGE_MAX + WINDOW_BYTES
};

/* ---- ending streams ---- */

static void detach(struct channel_stream *s)
{
	list_remove(&s->channel->streams, &s->link);
	s->channel = NULL;
}

static void request_flush(struct channel *c)
{
	poller_watch(c->dialer.poller, &c->dialer.source, POLLER_READ | POLLER_WRITE);
}

static void abort_stream(struct channel_stream *s, enum rpc_code code, const char *text)
{
	s->code = code;
	buf_clear(&s->status_text);
	buf_puts(&s->status_text, text);
	if (!s->channel)
		return;
	nghttp2_submit_rst_stream(s->channel->session, NGHTTP2_FLAG_NONE, s->id, NGHTTP2_CANCEL);
	request_flush(s->channel);
	detach(s);
}

static void disconnect(struct channel *c, const char *reason)
{
	while (c->streams.first) {
		struct channel_stream *s = c->streams.first->owner;
		s->refused = c->identified && !s->has_sent;
		detach(s);
		abort_stream(s, RPC_UNAVAILABLE, reason);
	}
	nghttp2_session_del(c->session);
	c->session = NULL;
	c->identified = false;
	c->generation++;
	fifo_take(&c->out, fifo_bytes(&c->out).n);
	dialer_close(&c->dialer);
}

static const char *failure_of(const struct channel *c)
{
	if (c->dialer.failure.n)
		return c->dialer.failure.p;
	if (c->spoke_http2)
		return "connection lost";
	if (c->dialer.tls && openssl.SSL_get0_peer_certificate(c->dialer.tls))
		return "connection closed after the TLS handshake; the member may require a client "
		       "certificate: check --cert and --key";
	return c->dialer.url.tls
		   ? "no TLS response; if the member does not use TLS, the scheme is http://"
		   : "no HTTP/2 response; if the member uses TLS, the scheme is https://";
}

/* ---- nghttp2's callbacks ---- */

/* Returns NULL if its owner has closed it. */
static struct channel_stream *find_stream(const struct channel *c, int32_t id)
{
	for (const struct list_link *link = c->streams.last; link; link = link->prev) {
		struct channel_stream *s = link->owner;
		if (s->id == id)
			return s;
	}
	return NULL;
}

static void put_percent_decoded(struct buf *out, struct bytes text)
{
	for (size_t i = 0; i < text.n; i++) {
		uint64_t byte;
		if (text.p[i] == '%' && i + 2 < text.n &&
		    go_parse_uint((struct bytes){text.p + i + 1, 2}, 16, &byte, NULL)) {
			buf_putc(out, (char)byte);
			i += 2;
		} else {
			buf_putc(out, text.p[i]);
		}
	}
}

/* A proxy responds with 502, 503 or 504 if it cannot reach the member. */
static void reject_http_status(struct channel_stream *s, struct bytes status)
{
	scoped(buf) text = {0};

	buf_printf(&text, "HTTP status %.*s: %s", (int)status.n, status.p,
		   bytes_starts(status, BYTES("5")) ? "a proxy got no response from etcd"
						    : "expected etcd's client port");
	abort_stream(s, RPC_UNAVAILABLE, text.p);
}

static int on_header(nghttp2_session *session, const nghttp2_frame *frame,
		     const uint8_t *name_bytes, size_t name_size, const uint8_t *value_bytes,
		     size_t value_size, uint8_t flags, void *channel)
{
	struct channel_stream *s = find_stream(channel, frame->hd.stream_id);
	struct bytes name = {(const char *)name_bytes, name_size},
		     value = {(const char *)value_bytes, value_size};
	struct channel *c = channel;
	uint64_t code;

	(void)session, (void)flags;
	c->spoke_http2 = true;
	if (s)
		s->has_response = true;
	if (s && bytes_is(name, "grpc-status") && go_parse_uint(value, 10, &code, NULL))
		s->code = code < RPC_CODES ? (enum rpc_code)code : RPC_UNKNOWN;
	else if (s && bytes_is(name, "grpc-message") && !s->status_text.n)
		put_percent_decoded(&s->status_text, value);
	else if (s && bytes_is(name, ":status") && !bytes_is(value, "200"))
		reject_http_status(s, value);
	return 0;
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t id, const uint8_t *data,
		   size_t size, void *channel)
{
	struct channel *c = channel;
	struct channel_stream *s = find_stream(c, id);

	(void)flags, (void)session;
	c->received += size;
	if (s && fifo_bytes(&s->in).n > BUFFERED_MAX)
		abort_stream(s, RPC_UNAVAILABLE, "too many unread responses");
	else if (s)
		buf_add(&s->in.buf, data, size);
	return 0;
}

static int on_close(nghttp2_session *, int32_t id, uint32_t error, void *channel)
{
	struct channel_stream *s = find_stream(channel, id);

	if (!s)
		return 0;
	if (!s->status_text.n)
		buf_printf(&s->status_text, "stream closed without a %s (%s)",
			   fifo_bytes(&s->in).n && s->code ? "status of OK" : "response",
			   nghttp2_http2_strerror(error));
	s->refused = error == NGHTTP2_REFUSED_STREAM && !s->has_response; /* RFC 9113, 8.7 */
	detach(s);
	return 0;
}

static ssize_t read_body(nghttp2_session *session, int32_t id, uint8_t *to, size_t room,
			 uint32_t *flags, nghttp2_data_source *source, void *channel)
{
	struct channel_stream *s = find_stream(channel, id);

	(void)source, (void)session;
	if (!s || !fifo_bytes(&s->out).n)
		return NGHTTP2_ERR_DEFERRED;
	struct bytes body = fifo_bytes(&s->out);
	size_t n = body.n < room ? body.n : room;
	memcpy(to, body.p, n);
	fifo_take(&s->out, n);
	s->has_sent = true;
	if (n == body.n && !s->stays_open)
		*flags |= NGHTTP2_DATA_FLAG_EOF;
	return (ssize_t)n;
}

/* ---- the connection ---- */

static bool read_frames(struct channel *c)
{
	uint8_t data[TLS_RECORD_MAX];

	for (int i = 0; i < READS_PER_TURN; i++) {
		ssize_t n = dialer_read(&c->dialer, data, sizeof data);
		if (n <= 0)
			return n == 0;
		if (nghttp2_session_mem_recv(c->session, data, (size_t)n) < 0)
			return false;
	}
	return true;
}

static bool write_frames(struct channel *c)
{
	const uint8_t *data;
	ssize_t n = 0;

	while (fifo_bytes(&c->out).n < WINDOW_BYTES &&
	       (n = nghttp2_session_mem_send(c->session, &data)) > 0)
		buf_add(&c->out.buf, data, (size_t)n);
	while (n >= 0 && fifo_bytes(&c->out).n &&
	       (n = dialer_write(&c->dialer, fifo_bytes(&c->out))) > 0)
		fifo_take(&c->out, (size_t)n);
	dialer_await(&c->dialer, fifo_bytes(&c->out).n > 0);
	return n >= 0 && nghttp2_session_want_read(c->session);
}

/* Moves the connection and its streams to c->older.  The resolved addresses stay. */
static void retire(struct channel *c)
{
	struct channel *old = xmalloc(sizeof *old);

	*old = (struct channel){.session = c->session,
				.streams = c->streams,
				.out = c->out,
				.spoke_http2 = true,
				.retired = true,
				.older = c->older};
	dialer_move_connection(&old->dialer, &c->dialer, old);
	nghttp2_session_set_user_data(old->session, old);
	for (struct list_link *link = old->streams.first; link; link = link->next)
		((struct channel_stream *)link->owner)->channel = old;
	request_flush(old);
	c->session = NULL;
	c->streams = (struct list){0};
	c->out = (struct fifo){0};
	c->identified = false;
	c->generation++;
	c->older = old;
}

static void on_ready(void *channel)
{
	struct channel *c = channel;

	if (!(c->dialer.connected ? read_frames(c) && write_frames(c)
				  : dialer_continue(&c->dialer)))
		disconnect(c, failure_of(c));
	else if (!c->retired && !nghttp2_session_check_request_allowed(c->session))
		retire(c);
}

static bool start_session(struct channel *c)
{
	const nghttp2_settings_entry settings[] = {
	    {NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
	    {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, WINDOW_BYTES}};
	nghttp2_session_callbacks *callbacks;

	if (!dialer_start(&c->dialer))
		return false;
	check_that(nghttp2_session_callbacks_new(&callbacks) == 0);
	nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
	nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
	nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
	check_that(nghttp2_session_client_new(&c->session, callbacks, c) == 0);
	nghttp2_session_callbacks_del(callbacks);
	nghttp2_submit_settings(c->session, NGHTTP2_FLAG_NONE, settings,
				sizeof settings / sizeof *settings);
	nghttp2_session_set_local_window_size(c->session, NGHTTP2_FLAG_NONE, 0, WINDOW_BYTES);
	return true;
}

struct channel *channel_new(const struct url *url, struct poller *poller, SSL_CTX *context)
{
	struct channel *c = xcalloc(1, sizeof *c);

	c->dialer = (struct dialer){.url = *url,
				    .poller = poller,
				    .context = context,
				    .source = {.fd = -1, .ready = on_ready, .arg = c}};
	return c;
}

void channel_free(struct channel *c)
{
	for (struct channel *older; c; c = older) {
		older = c->older;
		disconnect(c, "closed");
		dialer_free(&c->dialer);
		buf_free(&c->out.buf);
		free(c);
	}
}

static void end_watches(struct channel *c)
{
	for (struct list_link *link = c->streams.first, *next; link; link = next) {
		struct channel_stream *s = link->owner;
		next = link->next;
		if (s->is_watch)
			abort_stream(s, RPC_UNAVAILABLE, "no response");
	}
}

void channel_abandon(struct channel *c)
{
	if (c->dialer.connected)
		retire(c);
	else
		disconnect(c, "no response");
	for (struct channel *old = c->older; old; old = old->older)
		end_watches(old);
}

void channel_sweep(struct channel *c)
{
	for (struct channel **at = &c->older; *at;) {
		struct channel *old = *at;
		if (old->streams.n) {
			at = &old->older;
			continue;
		}
		*at = old->older;
		old->older = NULL;
		channel_free(old);
	}
}

/* ---- streams ---- */

static nghttp2_nv header(const char *name, const char *value)
{
	return (nghttp2_nv){.name = (uint8_t *)(uintptr_t)name,
			    .namelen = strlen(name),
			    .value = (uint8_t *)(uintptr_t)value,
			    .valuelen = strlen(value)};
}

struct channel_stream *channel_call(struct channel *c, const struct rpc_method *method,
				    struct call_metadata metadata, struct bytes message)
{
	enum { FIXED_HEADERS = 7, OPTIONAL_HEADERS = 2 };
	nghttp2_nv headers[FIXED_HEADERS + OPTIONAL_HEADERS] = {
	    header(":method", "POST"),
	    header(":scheme", c->dialer.url.tls ? "https" : "http"),
	    header(":authority",
		   url_is_unix(&c->dialer.url) ? "localhost" : url_authority(&c->dialer.url)),
	    header(":path", method->path),
	    header("content-type", "application/grpc"),
	    header("te", "trailers"),
	    header("user-agent", "etcdscope"),
	};
	size_t nheaders = FIXED_HEADERS;
	struct channel_stream *s = xmalloc(sizeof *s);

	if (*metadata.token)
		headers[nheaders++] = header("token", metadata.token);
	if (metadata.needs_leader)
		headers[nheaders++] = header("hasleader", "true");
	*s = (struct channel_stream){.code = RPC_UNAVAILABLE,
				     .is_watch = method->service == RPC_WATCH,
				     .stays_open = rpc_streams_requests(method)};
	if (c->session || start_session(c))
		s->id = nghttp2_submit_request(c->session, NULL, headers, nheaders,
					       &(nghttp2_data_provider){.read_callback = read_body},
					       NULL);
	if (s->id <= 0) {
		abort_stream(s, RPC_UNAVAILABLE, failure_of(c));
		disconnect(c, failure_of(c));
		return s;
	}
	s->channel = c;
	list_add(&c->streams, &s->link, s);
	channel_stream_send(s, message);
	return s;
}

void channel_stream_send(struct channel_stream *s, struct bytes message)
{
	if (!s->channel)
		return;
	rpc_frame_put(&s->out.buf, message);
	nghttp2_session_resume_data(s->channel->session, s->id);
	request_flush(s->channel);
}

bool channel_stream_receive(struct channel_stream *s, struct bytes *message)
{
	scoped(buf) why = {0};

	fifo_take(&s->in, s->delivered);
	enum rpc_code code = rpc_frame_read(fifo_bytes(&s->in), CHANNEL_MESSAGE_MAX, message, &why);
	if (code != RPC_OK)
		abort_stream(s, code, buf_str(&why));
	s->delivered = message->p ? RPC_PREFIX + message->n : 0;
	return message->p != NULL;
}

bool channel_stream_result(struct channel_stream *s, struct bytes *message)
{
	s->delivered = 0; /* the response stays buffered until the trailers arrive */
	if (channel_stream_receive(s, message) && s->stays_open)
		return true;
	if (s->code != RPC_OK)
		*message = (struct bytes){0};
	return !s->channel;
}

void channel_stream_close(struct channel_stream **s)
{
	if (!*s)
		return;
	abort_stream(*s, RPC_CANCELED, "");
	buf_free(&(*s)->status_text);
	buf_free(&(*s)->in.buf);
	buf_free(&(*s)->out.buf);
	free(*s);
	*s = NULL;
}
