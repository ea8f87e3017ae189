/* The connection of a lease stream, as its renewals find and leave it.  Nothing here sends or ends a
 * call: lease_stream.c does. */
#include "sim/cluster/private.h"

void sim_share_lease_stream(struct world *w, uint32_t stream, uint32_t relay)
{
	lease_stream_named(w, stream)->relay = relay;
}

/* The watcher whose stream is on the same connection; NULL if there is none. */
static struct watch_client *sharing_watcher(struct world *w, const struct lease_stream *s)
{
	struct watch_client *c = s->relay ? watch_client_named(w, s->relay) : NULL;

	return c && c->connection.open && c->at == s->address ? c : NULL;
}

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

void lease_stream_unacknowledged(struct world *w, const struct call *c)
{
	struct watch_client *watcher = sharing_watcher(w, lease_stream_named(w, c->lease_stream));

	if (watcher && connection_is_silent(w, c->at) && c->gives_up_ms < watcher->retry_ms)
		watch_client_retry_at(w, watcher, c->gives_up_ms);
}

void lease_stream_responded(struct world *w, const struct call *c, enum error e)
{
	struct lease_stream *s = lease_stream_named(w, c->lease_stream);
	struct watch_client *watcher = sharing_watcher(w, s);

	if (!s->connection.open)
		return;
	if (watcher)
		watcher->connection.heard_ms = w->now_ms;
	s->connection.heard_ms = w->now_ms;
	if (e == ERR_NONE || e == ERR_LEASE_NOT_FOUND)
		lease_stream_set_timer(w, s, connection_timeout_ms(w, &s->connection, s->address));
	else
		lease_stream_disconnect(w, s, ENDED_BY_RESPONSE);
}
