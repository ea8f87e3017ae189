/* A connection's bytes become streams, by nghttp2 (traffic.h).  nghttp2 answers PING and SETTINGS
 * by itself, also while the cluster is paused, and ends a connection that floods us with them. */
#include <nghttp2/nghttp2.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/die.h"
#include "modes/serve/transport/traffic.h"

enum {
	HEADER_OVERHEAD = 32, /* RFC 9113, 6.5.2 */
	/* So many streams above STREAMS_MAX get a status that explains; more are only reset. */
	STREAMS_EXPLAINED = 4096,
	PING_INTERVAL_MS = 5000, /* etcd's --grpc-keepalive-min-time */
	IDLE_PING_INTERVAL_MS = 2 * 3600 * 1000,
	PING_STRIKES_MAX = 2
};

struct http2 {
	nghttp2_session *session;
	unsigned continuations; /* frames in a row */
	unsigned ping_strikes;
	int64_t pinged_ms;
	bool may_ping;	/* no ping has come since our last headers or data */
	bool leaving;	/* the connection is about to close: new streams are refused */
	bool in_goaway; /* the client's latest frame is a GOAWAY of the connection */
};

/* ---- requests ---- */

static struct stream *stream_of(nghttp2_session *h2, int32_t id)
{
	return nghttp2_session_get_stream_user_data(h2, id);
}

static int on_begin_frame(nghttp2_session *, const nghttp2_frame_hd *frame, void *arg)
{
	struct http2 *h = ((struct connection *)arg)->http2;

	h->continuations = frame->type == NGHTTP2_CONTINUATION ? h->continuations + 1 : 0;
	h->in_goaway = frame->type == NGHTTP2_GOAWAY && frame->stream_id == 0;
	return h->continuations > CONTINUATIONS_MAX ? NGHTTP2_ERR_CALLBACK_FAILURE : 0;
}

static int reset(nghttp2_session *h2, const nghttp2_frame *frame, uint32_t why)
{
	nghttp2_submit_rst_stream(h2, NGHTTP2_FLAG_NONE, frame->hd.stream_id, why);
	return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
}

static bool opens_stream(const nghttp2_frame *frame)
{
	return frame->hd.type == NGHTTP2_HEADERS && frame->headers.cat == NGHTTP2_HCAT_REQUEST;
}

static int on_begin_headers(nghttp2_session *h2, const nghttp2_frame *frame, void *arg)
{
	struct connection *c = arg;

	if (!opens_stream(frame))
		return 0;
	if (c->traffic->streams >= STREAMS_MAX + STREAMS_EXPLAINED || c->http2->leaving)
		return reset(h2, frame, NGHTTP2_REFUSED_STREAM);
	nghttp2_session_set_stream_user_data(h2, frame->hd.stream_id,
					     stream_new(c, frame->hd.stream_id));
	return 0;
}

static int on_header(nghttp2_session *h2, const nghttp2_frame *frame, const uint8_t *name,
		     size_t name_n, const uint8_t *value, size_t value_n, uint8_t flags, void *arg)
{
	struct stream *s = stream_of(h2, frame->hd.stream_id);

	(void)flags, (void)arg;
	if (!s || !opens_stream(frame))
		return 0;
	s->head.bytes += name_n + value_n + HEADER_OVERHEAD;
	if (s->head.bytes > HEADERS_MAX) {
		connection_report(s->connection, "request", "headers too large");
		return reset(h2, frame, NGHTTP2_ENHANCE_YOUR_CALM);
	}
	request_header(s, (struct bytes){(const char *)name, name_n},
		       (struct bytes){(const char *)value, value_n});
	return 0;
}

/* gRPC's ping policy with etcd's settings (grpc-go: http2_server.go, handlePing).  Over TLS etcd
 * uses Go's HTTP server, which has no such policy. */
static void count_ping(struct connection *c)
{
	static const char reason[] = "too_many_pings";
	struct http2 *h = c->http2;
	int64_t now = c->traffic->now_ms,
		interval = c->streams.n ? PING_INTERVAL_MS : IDLE_PING_INTERVAL_MS;
	bool early = !h->may_ping && now - h->pinged_ms < interval;

	h->ping_strikes = h->may_ping ? 0 : h->ping_strikes + early;
	h->may_ping = false;
	h->pinged_ms = now;
	if (c->tls || h->ping_strikes <= PING_STRIKES_MAX || h->leaving)
		return;
	h->leaving = true;
	nghttp2_submit_goaway(h->session, NGHTTP2_FLAG_NONE,
			      nghttp2_session_get_last_proc_stream_id(h->session),
			      NGHTTP2_ENHANCE_YOUR_CALM, (const uint8_t *)reason, strlen(reason));
}

static bool ends_stream(const nghttp2_frame *frame)
{
	return (frame->hd.type == NGHTTP2_HEADERS || frame->hd.type == NGHTTP2_DATA) &&
	       (frame->hd.flags & NGHTTP2_FLAG_END_STREAM);
}

static int on_frame(nghttp2_session *h2, const nghttp2_frame *frame, void *arg)
{
	struct connection *c = arg;
	struct stream *s = stream_of(h2, frame->hd.stream_id);

	if (frame->hd.type == NGHTTP2_PING && !(frame->hd.flags & NGHTTP2_FLAG_ACK))
		count_ping(c);
	if (s && opens_stream(frame)) {
		request_route(s);
		c->http2->leaving |= s->last;
	}
	if (s && ends_stream(frame))
		request_end(s);
	return 0;
}

static int on_data(nghttp2_session *h2, uint8_t flags, int32_t id, const uint8_t *data, size_t n,
		   void *arg)
{
	struct stream *s = stream_of(h2, id);

	(void)flags, (void)arg;
	if (s)
		request_body(s, (struct bytes){(const char *)data, n});
	return 0;
}

/* ---- responses ---- */

/* nghttp2 copies both texts, and only declares them as writable. */
static nghttp2_nv header(const char *name, const char *value)
{
	return (nghttp2_nv){(uint8_t *)(uintptr_t)name, (uint8_t *)(uintptr_t)value, strlen(name),
			    strlen(value), NGHTTP2_NV_FLAG_NONE};
}

/* Submits the response's headers, its gRPC status, or both.  `body` is NULL if none follows. */
static void submit_headers(struct stream *s, const nghttp2_data_provider *body)
{
	nghttp2_session *h2 = s->connection->http2->session;
	char status[12] = "200", code[12] = "0";
	nghttp2_nv all[4];
	size_t n = 0;

	if (!s->answering) {
		if (s->http_status != HTTP_OK)
			snprintf(status, sizeof status, "%d", (int)s->http_status);
		all[n++] = header(":status", status);
		all[n++] = header("content-type", s->content_type);
	}
	if (!body && s->format == STREAM_GRPC) {
		if (s->code)
			snprintf(code, sizeof code, "%d", (int)s->code);
		all[n++] = header("grpc-status", code);
		if (s->status_text.n)
			all[n++] = header("grpc-message", s->status_text.p);
	}
	if (s->answering)
		nghttp2_submit_trailer(h2, s->id, all, n);
	else
		nghttp2_submit_response(h2, s->id, all, n, body);
	s->answering = true;
}

static ssize_t fill_frame(nghttp2_session *h2, int32_t id, uint8_t *to, size_t room,
			  uint32_t *flags, nghttp2_data_source *source, void *connection)
{
	struct stream *s = source->ptr;
	struct bytes out = fifo_bytes(&s->out);
	size_t n = out.n < room ? out.n : room;

	(void)h2, (void)id, (void)connection;
	if (n == 0 && !s->ended)
		return NGHTTP2_ERR_DEFERRED;
	memcpy(to, out.p, n);
	stream_sent(s, n);
	if (n < out.n || !s->ended)
		return (ssize_t)n;
	*flags |= NGHTTP2_DATA_FLAG_EOF;
	if (s->format == STREAM_GRPC) {
		*flags |= NGHTTP2_DATA_FLAG_NO_END_STREAM;
		submit_headers(s, NULL);
	}
	return (ssize_t)n;
}

static void resume(struct stream *s)
{
	nghttp2_data_provider body = {.source.ptr = s, .read_callback = fill_frame};
	bool empty = s->ended && (!fifo_bytes(&s->out).n || s->head.method == METHOD_HEAD);

	if (s->answering)
		nghttp2_session_resume_data(s->connection->http2->session, s->id);
	else
		submit_headers(s, empty ? NULL : &body);
}

static void report_goaway(struct connection *c, const nghttp2_goaway *goaway)
{
	scoped(buf) why = {0};

	buf_printf(&why, "GOAWAY %s ", nghttp2_http2_strerror(goaway->error_code));
	buf_add(&why, goaway->opaque_data, goaway->opaque_data_len);
	connection_report(c, "connection", why.p);
}

/* grpc-go closes with a GOAWAY that names its own last stream.  nghttp2 rejects that frame, but the
 * client has only hung up. */
static void close_after_error(struct connection *c, const nghttp2_goaway *goaway)
{
	if (c->http2->in_goaway)
		c->hung_up = true;
	else
		report_goaway(c, goaway);
	c->closing = true;
}

static int on_sent(nghttp2_session *h2, const nghttp2_frame *frame, void *arg)
{
	struct connection *c = arg;
	const struct stream *s = stream_of(h2, frame->hd.stream_id);

	c->http2->may_ping |= frame->hd.type == NGHTTP2_HEADERS || frame->hd.type == NGHTTP2_DATA;
	if (frame->hd.type == NGHTTP2_GOAWAY && frame->goaway.error_code)
		close_after_error(c, &frame->goaway);
	if (!s || !ends_stream(frame))
		return 0;
	if (s->last)
		nghttp2_session_terminate_session(h2, NGHTTP2_NO_ERROR);
	else if (!nghttp2_session_get_stream_remote_close(h2, s->id))
		reset(h2, frame,
		      NGHTTP2_NO_ERROR); /* the client may stop sending (RFC 9113, 8.1) */
	return 0;
}

/* ---- the session ---- */

static int on_close(nghttp2_session *h2, int32_t id, uint32_t error, void *arg)
{
	struct stream *s = stream_of(h2, id);

	(void)error, (void)arg;
	nghttp2_session_set_stream_user_data(h2, id, NULL);
	if (s)
		stream_close(s);
	return 0;
}

static void begin(struct connection *c)
{
	static const nghttp2_settings_entry settings[] = {
	    {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, UINT32_MAX},
	    {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, STREAM_WINDOW},
	    {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, HEADERS_MAX},
	};
	nghttp2_session_callbacks *calls;
	nghttp2_option *option;

	check_that(nghttp2_session_callbacks_new(&calls) == 0 && nghttp2_option_new(&option) == 0);
	nghttp2_session_callbacks_set_on_begin_frame_callback(calls, on_begin_frame);
	nghttp2_session_callbacks_set_on_begin_headers_callback(calls, on_begin_headers);
	nghttp2_session_callbacks_set_on_header_callback(calls, on_header);
	nghttp2_session_callbacks_set_on_frame_recv_callback(calls, on_frame);
	nghttp2_session_callbacks_set_on_data_chunk_recv_callback(calls, on_data);
	nghttp2_session_callbacks_set_on_frame_send_callback(calls, on_sent);
	nghttp2_session_callbacks_set_on_stream_close_callback(calls, on_close);
	nghttp2_option_set_no_closed_streams(option, 1);
	/* etcd's own clients send an :authority that HTTP forbids, such as a whole URL. */
	nghttp2_option_set_no_http_messaging(option, 1);
	/* Clients cancel a stream for every lease that they renew once; etcd does not limit that. */
	nghttp2_option_set_stream_reset_rate_limit(option, UINT32_MAX, UINT32_MAX);
	c->http2 = xcalloc(1, sizeof *c->http2);
	c->http2->may_ping = true;
	check_that(nghttp2_session_server_new2(&c->http2->session, calls, c, option) == 0);
	nghttp2_session_callbacks_del(calls);
	nghttp2_option_del(option);
	nghttp2_submit_settings(c->http2->session, NGHTTP2_FLAG_NONE, settings,
				sizeof settings / sizeof *settings);
	nghttp2_session_set_local_window_size(c->http2->session, NGHTTP2_FLAG_NONE, 0,
					      CONNECTION_WINDOW);
}

static void end(struct connection *c)
{
	nghttp2_session_del(c->http2->session);
	free(c->http2);
}

static void receive(struct connection *c, struct bytes in)
{
	ssize_t result = nghttp2_session_mem_recv(c->http2->session, (const uint8_t *)in.p, in.n);

	if (result >= 0)
		return;
	connection_report(c, "connection",
			  c->http2->continuations > CONTINUATIONS_MAX
			      ? "headers too large"
			      : nghttp2_strerror((int)result));
	c->broken = true;
}

static void produce(struct connection *c)
{
	nghttp2_session *h2 = c->http2->session;
	const uint8_t *frame;
	ssize_t n = 0;

	while (fifo_bytes(&c->out).n < OUTPUT_BATCH &&
	       (n = nghttp2_session_mem_send(h2, &frame)) > 0)
		buf_add(&c->out.buf, frame, (size_t)n);
	c->broken |= n < 0;
	c->closing |= !nghttp2_session_want_read(h2) && !nghttp2_session_want_write(h2);
}

const struct protocol http2_protocol = {
    .begin = begin, .end = end, .receive = receive, .produce = produce, .resume = resume};
