/* The connection of a lease stream, as its renewals find and leave it.  Nothing here sends or ends a
 * call: lease_stream.c does. */
#include "sim/cluster/private.h"

void lease_stream_set_timer(struct world *w, const struct lease_stream *s, int64_t ms)
{
	if (ms == INT64_MAX)
		agenda_remove(&w->index.lease_streams, s->number);
	else
		agenda_set(&w->index.lease_streams, s->number, ms);
}

void lease_stream_disconnect(struct world *w, struct lease_stream *s, enum call_ending ending)
{
	s->connection.open = false;
	s->closed_ms = w->now_ms;
	s->ending = ending;
	lease_stream_set_timer(w, s, w->now_ms + LEASE_STREAM_REOPEN_MS);
}

unsigned lease_stream_route(struct world *w, struct call *c)
{
	struct lease_stream *s = lease_stream_named(w, c->lease_stream);

	s->renewal = c->id;
	if (s->address)
		client_set_address(c, s->address);
	return s->connection.open ? s->address : 0;
}

void lease_stream_responded(struct world *w, const struct call *c, enum error e)
{
	struct lease_stream *s = lease_stream_named(w, c->lease_stream);

	if (!s->connection.open)
		return;
	s->connection.heard_ms = w->now_ms;
	if (e == ERR_NONE || e == ERR_LEASE_NOT_FOUND)
		lease_stream_set_timer(w, s, connection_timeout_ms(w, &s->connection, s->address));
	else
		lease_stream_disconnect(w, s, ENDED_BY_RESPONSE);
}
