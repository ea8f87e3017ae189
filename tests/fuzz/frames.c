/* Any bytes on a connection, in any pieces, leave nothing behind.  Whole messages are echoed.
 *
 * The first byte says how large the pieces are, and how much of a good beginning stands before the
 * rest: nothing, HTTP/2's greeting, an open call (plain or gzip), or the head of a gateway request. */
#include "base/die.h"
#include "modes/serve/transport/traffic.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define GREETING "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
#define CALL "\0\0\56\1\4\0\0\0\1\x83\x86\1\1x\4\24/etcdserverpb.KV/Put\17\20\20application/grpc"

#define GZIP_CALL                                                                                  \
	"\0\0\102\1\4\0\0\0\1\x83\x86\1\1x\4\24/etcdserverpb.KV/Put\17\20\20application/grpc"      \
	"\0\15grpc-encoding\4gzip"
#define POST(route) "POST /v3/" route " HTTP/1.1\r\nHost: localhost\r\n"

static bool echo_page(void *, struct stream *s, struct bytes path, struct bytes query)
{
	if (query.n)
		stream_send_page(s, HTTP_OK, TYPE_TEXT, path);
	return query.n > 0;
}

static void check_failure(void *arg, const struct connection *c, const char *what,
			  const char *reason)
{
	(void)arg, (void)c;
	check_that(what && strlen(reason) > 0);
}

static void check_name(void *, struct connection *c)
{
	check_that(c->name[0] == 'c' && !strpbrk(c->name, " \n\"'"));
}

static void ignore_close(void *arg, const struct connection *c)
{
	(void)arg, (void)c;
}

static void exchange(struct connection *c, struct bytes in)
{
	connection_receive(c, in);
	for (struct stream *s; (s = list_take(&c->traffic->inbox));) {
		check_that(s->method && stream_is_open(s) && !s->head.forbidden);
		for (struct bytes message; (message = stream_message(s)).p; stream_take(s))
			stream_send(s, s->format == STREAM_GRPC ? message : BYTES(""));
		if (s->client_done)
			stream_end(s, RPC_OK, "");
	}
	c->traffic->now_ms += 10;
	traffic_expire(c->traffic);
	fifo_take(&c->out, connection_output(c).n);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes beginnings[] = {
	    BYTES(""),
	    BYTES(GREETING),
	    BYTES(GREETING CALL),
	    BYTES(GREETING GZIP_CALL),
	    BYTES(POST("kv/put")),
	    BYTES(POST("kv/txn") "Content-Length: 40\r\n\r\n"),
	    BYTES(POST("watch") "Transfer-Encoding: chunked\r\n\r\n"),
	};
	struct traffic t = {.message_max = KIB,
			    .etcd_version = 35,
			    .hooks = {.page = echo_page,
				      .failed = check_failure,
				      .named = check_name,
				      .closed = ignore_close}};
	struct connection *c = connection_new(&t, 1);
	size_t kinds = sizeof beginnings / sizeof *beginnings;
	size_t how = size ? data[0] : 0, piece = 1 + how / kinds * 4;

	exchange(c, beginnings[how % kinds]);
	check_that(t.streams == (how % kinds > 1));
	for (size_t at = 1; at < size; at += piece)
		exchange(c, (struct bytes){(const char *)data + at,
					   size - at < piece ? size - at : piece});
	connection_free(c);
	check_that(!t.streams && !t.unread && !t.unsent && !t.inbox.n && !t.outbox.n);
	return 0;
}
