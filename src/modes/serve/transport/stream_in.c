/* A request's body becomes protobuf messages (traffic.h).  JSON is converted to gRPC frames as it
 * arrives.  A compressed frame is inflated only when its turn comes, so waiting ones stay small. */
#define ZLIB_CONST
#include <zlib.h>

#include "base/die.h"
#include "etcd/grpc/streams.h"
#include "modes/serve/transport/traffic.h"

enum {
	GZIP_WINDOW_BITS = MAX_WBITS + 16, /* zlib's way to ask for a gzip header */
	JSON_EXPANSION = 3		   /* JSON may be this many times the largest message */
};

/* ---- JSON ---- */

static void convert_value(struct stream *s, struct bytes json)
{
	scoped(buf) message = {0}, why = {0};

	if (json_to_protobuf(&message, rpc_request_schema(s->method), json,
			     s->traffic->etcd_version, &why)) {
		rpc_frame_put(&s->in.buf, buf_bytes(&message));
		s->traffic->unread += RPC_PREFIX + message.n;
		s->client_done = !rpc_streams_requests(s->method);
	} else {
		stream_end(s, RPC_INVALID_ARGUMENT, buf_str(&why));
	}
}

/* Text after a method's only request is ignored, and an empty body means {}. */
static void convert_json(struct stream *s, bool last)
{
	while (!s->ended && !s->client_done) {
		struct bytes text = fifo_bytes(&s->json);
		size_t n = json_scan(&s->scanner, text);
		if (n) {
			convert_value(s, (struct bytes){text.p, n});
			fifo_take(&s->json, n);
			s->traffic->unread -= n;
		} else if (text.n / JSON_EXPANSION > s->traffic->message_max) {
			stream_end(s, RPC_RESOURCE_EXHAUSTED,
				   "grpc: received message larger than max");
		} else if (last && s->scanner.depth) {
			stream_end(s, RPC_INVALID_ARGUMENT, "unexpected EOF");
		} else if (last && !rpc_streams_requests(s->method)) {
			convert_value(s, BYTES("{}"));
		} else {
			return;
		}
	}
}

/* ---- frames ---- */

/* The first frame's payload, or p NULL. */
static struct bytes first_frame(struct stream *s)
{
	struct bytes in = fifo_bytes(&s->in), payload;
	scoped(buf) why = {0};
	enum rpc_code code = rpc_frame_read(in, s->traffic->message_max, &payload, &why);

	if (code)
		stream_end(s, code, buf_str(&why));
	else if (!payload.p && in.n && s->client_done)
		stream_end(s, RPC_UNKNOWN, "unexpected EOF");
	return payload;
}

void stream_receive(struct stream *s, struct bytes in, bool last)
{
	struct traffic *t = s->traffic;
	bool crowded = t->paused && t->inbox.n >= WAITING_MAX && !s->in_inbox.owner && !s->exchange;

	if (s->ended || s->client_done)
		return;
	if (crowded || (in.n && t->unread + in.n > UNREAD_MAX)) {
		stream_fail(s, ERR_TOO_MANY_REQUESTS);
		return;
	}
	t->unread += in.n;
	buf_put_bytes(s->format == STREAM_JSON ? &s->json.buf : &s->in.buf, in);
	if (s->format == STREAM_JSON)
		convert_json(s, last);
	s->client_done |= last;
	if ((first_frame(s).p || s->client_done) && !s->ended)
		stream_wake(s);
}

/* Stops once `out` is longer than `most`.  Returns whether the whole input was valid. */
static bool gunzip(struct buf *out, struct bytes in, size_t most)
{
	z_stream z = {.next_in = (const Bytef *)in.p, .avail_in = (uInt)in.n};
	int result = inflateInit2(&z, GZIP_WINDOW_BITS);

	while (result == Z_OK && out->n <= most) {
		Bytef block[16 * KIB];
		z.next_out = block;
		z.avail_out = sizeof block;
		result = inflate(&z, Z_NO_FLUSH);
		buf_add(out, block, sizeof block - z.avail_out);
		if (result == Z_STREAM_END && z.avail_in)
			result = inflateReset(&z); /* another member follows (RFC 1952, 2.2) */
	}
	inflateEnd(&z);
	return result == Z_STREAM_END;
}

static struct bytes decompress(struct stream *s, struct bytes payload)
{
	size_t most = s->traffic->message_max;

	buf_clear(&s->inflated);
	bool valid = s->head.encoding.n && gunzip(&s->inflated, payload, most);
	if (!s->head.encoding.n)
		stream_end(s, RPC_INTERNAL,
			   "grpc: compressed flag set with identity or empty encoding");
	else if (s->inflated.n > most)
		stream_end(s, RPC_RESOURCE_EXHAUSTED,
			   "grpc: received message after decompression larger than max");
	else if (!valid)
		stream_end(s, RPC_INTERNAL, "grpc: failed to decompress the received message");
	else
		return (struct bytes){buf_str(&s->inflated), s->inflated.n};
	buf_free(&s->inflated);
	return (struct bytes){0};
}

struct bytes stream_message(struct stream *s)
{
	struct bytes payload = first_frame(s);

	s->frame_size = RPC_PREFIX + payload.n;
	return payload.p && fifo_bytes(&s->in).p[0] == RPC_COMPRESSED ? decompress(s, payload)
								      : payload;
}

void stream_take(struct stream *s)
{
	s->traffic->counters[s->connection->member - 1].received_bytes +=
	    s->inflated.n ? s->inflated.n : s->frame_size - RPC_PREFIX;
	s->traffic->unread -= s->frame_size;
	fifo_take(&s->in, s->frame_size);
	buf_free(&s->inflated);
}
