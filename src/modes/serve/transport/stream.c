/* A stream's lifetime and its response (traffic.h). */
#include <stdlib.h>

#include "base/die.h"
#include "modes/serve/transport/traffic.h"

struct stream *stream_new(struct connection *c, int32_t id)
{
	struct stream *s = xcalloc(1, sizeof *s);

	s->traffic = c->traffic;
	s->connection = c;
	s->id = id;
	s->began_ms = c->traffic->now_ms;
	s->http_status = HTTP_OK;
	list_add(&c->streams, &s->in_connection, s);
	s->traffic->streams++;
	return s;
}

bool stream_is_open(const struct stream *s)
{
	return s->connection && !s->ended;
}

void stream_wake(struct stream *s)
{
	if (!s->in_inbox.owner)
		s->waits_since_ms = s->traffic->now_ms;
	list_add(&s->traffic->inbox, &s->in_inbox, s);
}

/* ---- the response ---- */

static struct rpc_counters *counters_of(const struct stream *s)
{
	return &s->traffic->counters[s->connection->member - 1];
}

/* Makes room by closing the connection that has read least. */
static void drop_slowest_reader(struct connection *c)
{
	for (const struct list_link *k = c->traffic->connections.first; k; k = k->next)
		if (((struct connection *)k->owner)->unsent > c->unsent)
			c = k->owner;
	if (!c->broken)
		connection_report(c, "connection", "etcdscope: too many bytes of unread responses");
	connection_break(c);
}

/* Hands the protocol what was appended to s->out since its buffer had `before` bytes. */
static void offer(struct stream *s, size_t before)
{
	struct connection *c = s->connection;

	if (s->traffic->unsent > UNSENT_MAX && !c->broken)
		drop_slowest_reader(c);
	c->unsent += s->out.buf.n - before;
	s->traffic->unsent += s->out.buf.n - before;
	if (!s->content_type)
		s->content_type = s->format == STREAM_JSON ? TYPE_JSON : TYPE_GRPC;
	if (c->protocol->resume)
		c->protocol->resume(s);
	connection_wake(c);
}

void stream_sent(struct stream *s, size_t n)
{
	size_t queued = fifo_bytes(&s->out).n;

	s->connection->unsent -= n;
	s->traffic->unsent -= n;
	fifo_take(&s->out, n);
	if (s->exchange && queued > UNSENT_RESUMES && queued - n <= UNSENT_RESUMES)
		stream_wake(s);
}

void stream_send(struct stream *s, struct bytes message)
{
	size_t before = s->out.buf.n;

	if (!stream_is_open(s) || s->connection->broken)
		return;
	counters_of(s)->sent_bytes += message.n;
	if (s->format == STREAM_JSON)
		json_put_response(&s->out.buf, s->method, message);
	else
		rpc_frame_put(&s->out.buf, message);
	offer(s, before);
}

static void mark_ended(struct stream *s, enum rpc_code code)
{
	s->ended = true;
	s->code = code;
	if (s->method)
		counters_add_handled(&counters_of(s)->methods[s->method - rpc_methods], code,
				     s->traffic->now_ms - s->began_ms);
	if (s->exchange)
		stream_wake(s);
	else
		list_remove(&s->traffic->inbox, &s->in_inbox);
}

/* A query may hold a secret, so only the path is reported. */
static void report(struct stream *s, const char *reason)
{
	struct buf *path = &s->head.path;

	if (path->n)
		path->p[strcspn(path->p, "?")] = '\0';
	if (!s->reported)
		connection_report(s->connection,
				  s->method ? rpc_method_name(s->method)
				  : path->n ? path->p
					    : "request",
				  reason);
}

void stream_send_page(struct stream *s, enum http_status status, const char *type,
		      struct bytes body)
{
	if (!stream_is_open(s))
		return;
	s->format = STREAM_PAGE;
	s->http_status = status;
	s->content_type = type;
	buf_put_bytes(&s->out.buf, body);
	mark_ended(s, RPC_UNKNOWN);
	offer(s, 0);
}

void stream_reject(struct stream *s, enum http_status status, const char *text)
{
	scoped(buf) line = {0};

	if (!stream_is_open(s))
		return;
	report(s, text);
	buf_printf(&line, "%s\n", text);
	stream_send_page(s, status, TYPE_TEXT, buf_bytes(&line));
}

static void put_json_error(struct stream *s, struct rpc_status status)
{
	unsigned version = s->traffic->etcd_version;

	if (!s->content_type)
		s->http_status = http_status_of(status.code, version);
	if (s->method && rpc_streams_responses(s->method))
		json_put_stream_error(&s->out.buf, status, version);
	else
		json_put_error(&s->out.buf, status, version);
}

void stream_end(struct stream *s, enum rpc_code code, const char *text)
{
	size_t before = s->out.buf.n;

	if (!stream_is_open(s))
		return;
	if (code)
		report(s, text);
	if (code && s->format == STREAM_JSON)
		put_json_error(s, (struct rpc_status){code, text});
	else
		rpc_put_status_text(&s->status_text, text);
	mark_ended(s, code);
	offer(s, before);
}

void stream_fail(struct stream *s, enum error e)
{
	struct rpc_status status = rpc_status_of(e);

	stream_end(s, status.code, status.text);
}

/* ---- the end ---- */

void stream_release(struct stream *s)
{
	s->exchange = NULL;
	list_remove(&s->traffic->inbox, &s->in_inbox);
	if (s->connection)
		return;
	s->traffic->unread -= fifo_bytes(&s->in).n + fifo_bytes(&s->json).n;
	s->traffic->streams--;
	buf_free(&s->in.buf);
	buf_free(&s->out.buf);
	buf_free(&s->json.buf);
	buf_free(&s->inflated);
	buf_free(&s->head.path);
	buf_free(&s->head.encoding);
	buf_free(&s->status_text);
	free(s);
}

void stream_close(struct stream *s)
{
	if (!s->ended)
		mark_ended(s, RPC_CANCELED);
	stream_sent(s, fifo_bytes(&s->out).n);
	list_remove(&s->connection->streams, &s->in_connection);
	s->connection = NULL;
	if (s->exchange)
		stream_wake(s);
	else
		stream_release(s);
}
