/* gRPC streams over one HTTP/2 connection.  There are no callbacks: after each turn of the poller,
 * the owner of a stream looks at it.  Nothing is retried here, and no pings are sent.
 *
 * After a GOAWAY (RFC 9113, 6.8) the connection is retired: its streams continue on it, and the next
 * call dials a new one. */
#ifndef CONNECT_CHANNEL_H
#define CONNECT_CHANNEL_H

#include "etcd/grpc/rpc.h"
#include "modes/connect/client/dial.h"
#include "modes/net/fifo.h"

enum { CHANNEL_MESSAGE_MAX = 64 << 20 };

struct channel {
	struct dialer dialer;
	struct nghttp2_session *session; /* NULL: closed */
	struct list streams;
	struct fifo out;
	bool spoke_http2;    /* on any connection so far */
	bool identified;     /* set by the owner; cleared when the connection ends or is retired */
	unsigned generation; /* counts the connections that have ended or were retired */
	uint64_t received;   /* bytes of messages, on any connection that was not retired */
	bool retired;
	struct channel *older; /* the next retired connection; owned */
};

struct channel_stream {
	struct channel *channel; /* NULL: the stream has ended, with `code` and `status_text` */
	enum rpc_code code;
	struct buf status_text;
	bool refused; /* it has ended, and the server is known not to have processed it */
	struct list_link link;
	int32_t id;
	bool stays_open, is_watch, has_sent, has_response;
	struct fifo in, out;
	size_t delivered; /* bytes of `in` that the last message occupies */
};

struct call_metadata {
	const char *token; /* may be empty */
	bool needs_leader; /* a member that has no leader rejects the call at once */
};

/* Does not dial yet.  channel_free ends its streams, and accepts NULL. */
struct channel *channel_new(const struct url *url, struct poller *poller, SSL_CTX *context);
void channel_free(struct channel *c);
/* For a server that has fallen silent: ends the watches and retires the connection.  Other calls may
 * still get their responses. */
void channel_abandon(struct channel *c);
/* Frees the retired connections that have no stream left.  Call it between turns of the poller. */
void channel_sweep(struct channel *c);
/* Dials if necessary and sends a message.  Free the stream with channel_stream_close. */
struct channel_stream *channel_call(struct channel *c, const struct rpc_method *method,
				    struct call_metadata metadata, struct bytes message);
/* Sends another message on a method that streams requests. */
void channel_stream_send(struct channel_stream *s, struct bytes message);
/* Takes the next message, valid until the next call or turn of the poller.  False: there is none. */
bool channel_stream_receive(struct channel_stream *s, struct bytes *message);
/* Returns true once a call with one response has ended.  *message is then that response, or has a
 * NULL pointer if the call failed: the status in the trailers decides.  A stream that stays open,
 * such as a keep-alive, has no trailers, so its first response is the result. */
bool channel_stream_result(struct channel_stream *s, struct bytes *message);
/* Cancels and frees *s, which may be NULL, and sets it to NULL. */
void channel_stream_close(struct channel_stream **s);

#endif
