/* A connection's lifetime, and the choice of its protocol (traffic.h). */
#include <stdlib.h>

#include "base/die.h"
#include "etcd/api/version.h"
#include "modes/serve/transport/traffic.h"

enum {
	TLS_HANDSHAKE = 0x16,	/* the first byte of a ClientHello */
	EXPIRY_INTERVAL_MS = 20 /* at least, between two scans of all streams */
};

struct connection *connection_new(struct traffic *t, unsigned member)
{
	struct connection *c = xcalloc(1, sizeof *c);

	c->traffic = t;
	c->number = ++t->opened;
	c->member = member;
	list_add(&t->connections, &c->in_traffic, c);
	return c;
}

void connection_free(struct connection *c)
{
	struct traffic *t = c->traffic;

	t->hooks.closed(t->hooks.arg, c);
	if (c->protocol)
		c->protocol->end(c);
	while (c->streams.first)
		stream_close(c->streams.first->owner);
	list_remove(&t->connections, &c->in_traffic);
	list_remove(&t->outbox, &c->in_outbox);
	buf_free(&c->certified);
	buf_free(&c->first);
	buf_free(&c->out.buf);
	free(c);
}

static void choose_protocol(struct connection *c)
{
	struct bytes first = buf_bytes(&c->first), preface = BYTES("PRI ");

	if (first.n < preface.n)
		return;
	if (first.p[0] == TLS_HANDSHAKE) {
		connection_report(
		    c, "TLS handshake",
		    "this port is plaintext: use http://, or serve with --cert and --key");
		c->broken = true;
		return;
	}
	c->protocol = bytes_starts(first, preface) ? &http2_protocol : &http1_protocol;
	c->protocol->begin(c);
	c->protocol->receive(c, first);
	buf_free(&c->first);
}

void connection_receive(struct connection *c, struct bytes in)
{
	connection_wake(c);
	if (c->closing || c->broken)
		return;
	if (c->protocol) {
		c->protocol->receive(c, in);
	} else {
		buf_put_bytes(&c->first, in);
		choose_protocol(c);
	}
}

struct bytes connection_output(struct connection *c)
{
	if (c->protocol && !c->broken && !c->closing)
		c->protocol->produce(c);
	return fifo_bytes(&c->out);
}

static void expire_streams(struct traffic *t, const struct connection *c)
{
	for (const struct list_link *k = c->streams.first; k; k = k->next) {
		struct stream *s = k->owner;
		if (!s->deadline_ms || !s->method)
			continue;
		if (s->deadline_ms <= t->now_ms)
			stream_end(s,
				   s->format == STREAM_JSON ||
					   etcd_has(t->etcd_version, ETCD_DEADLINE_KEEPS_CODE)
				       ? RPC_DEADLINE_EXCEEDED
				       : RPC_UNKNOWN,
				   "context deadline exceeded");
		else if (s->deadline_ms < t->next_deadline_ms)
			t->next_deadline_ms = s->deadline_ms;
	}
}

void traffic_expire(struct traffic *t)
{
	if (t->now_ms < t->next_deadline_ms)
		return;
	t->next_deadline_ms = INT64_MAX;
	for (const struct list_link *k = t->connections.first; k; k = k->next)
		expire_streams(t, k->owner);
	if (t->next_deadline_ms < t->now_ms + EXPIRY_INTERVAL_MS)
		t->next_deadline_ms = t->now_ms + EXPIRY_INTERVAL_MS;
}
