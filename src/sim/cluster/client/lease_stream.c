/* The stream on which a client renews a lease (etcd: client/v3/lease.go, recvKeepAliveLoop).
 *
 * Each renewal is a call that goes to the stream's member.  When the stream ends (connection.c), that
 * call fails, and half a second later the client opens a stream to its next endpoint.
 */
#include "sim/cluster/private.h"

static struct call *open_renewal(struct world *w, const struct lease_stream *s)
{
	struct call *c = s->renewal ? client_call(w, s->renewal) : NULL;

	return c && c->state == CALL_OPEN ? c : NULL;
}

/* Returns the endpoint after the present one that accepts a connection; 0 if none does. */
static unsigned next_address(const struct world *w, const struct lease_stream *s)
{
	unsigned first = 0;

	for (unsigned i = 0; i < s->nasked; i++)
		if (s->asked[i] == s->address)
			first = i + 1;
	unsigned address =
	    s->nasked ? client_choose(w, s->asked, s->nasked, first) : world_default_address(w);

	return client_is_accepted(w, address) ? address : 0;
}

static void open_stream(struct world *w, struct lease_stream *s)
{
	unsigned address = next_address(w, s);
	struct call *renewal = open_renewal(w, s);

	s->is_stranded = !address;
	if (!address) {
		lease_stream_set_timer(w, s, INT64_MAX);
		return;
	}
	if (s->address && s->address != address)
		connection_note_move(w, &s->connection, s->address);
	s->address = (uint8_t)address;
	connection_open(w, &s->connection, address);
	lease_stream_set_timer(w, s, connection_timeout_ms(w, &s->connection, address));
	if (renewal && renewal->parked)
		client_dispatch(w, renewal);
}

/* A response that is already on its way still arrives. */
static void end_stream(struct world *w, struct lease_stream *s, enum error e,
		       enum call_ending ending)
{
	struct call *renewal = open_renewal(w, s);

	lease_stream_disconnect(w, s, ending);
	if (renewal && !renewal->replied)
		client_fail(w, renewal, e, ending);
}

uint32_t sim_open_lease_stream(struct world *w, int64_t lease, const struct call_options *o)
{
	id_list *unused = &w->index.unused_lease_streams;

	if (!unused->n) {
		vec_push(&w->lease_streams, (struct lease_stream){0});
		vec_push(unused, w->lease_streams.n);
	}
	uint32_t number = (uint32_t)unused->v[--unused->n];
	struct lease_stream *s = lease_stream_named(w, number);

	*s = (struct lease_stream){.number = number,
				   .lease = lease,
				   .command = o->command,
				   .nasked = o->nendpoints,
				   .closed_ms = w->now_ms};
	retry_order_endpoints(w, s->asked, o->endpoints, o->nendpoints);
	open_stream(w, s);
	return number;
}

void sim_close_lease_stream(struct world *w, uint32_t number)
{
	struct lease_stream *s = lease_stream_named(w, number);
	struct call *renewal = open_renewal(w, s);

	lease_stream_set_timer(w, s, INT64_MAX);
	*s = (struct lease_stream){0};
	vec_push(&w->index.unused_lease_streams, number);
	if (!renewal)
		return;
	renewal->lease_stream = 0;
	if (renewal->parked || renewal->gives_up_ms)
		sim_call_cancel(w, renewal->id);
}

/* A refused connection is tried again after gRPC's backoff.  Any other attempt is still pending, and
 * succeeds as soon as the member responds. */
static int64_t reopen_ms(const struct world *w, const struct lease_stream *s)
{
	bool backs_off = s->nasked && s->command && (!s->address || s->ending == ENDED_BY_EXIT);

	return backs_off ? retry_dial_ms(s->closed_ms, w->now_ms + 1) : w->now_ms;
}

static void review(struct world *w, struct lease_stream *s)
{
	if (connection_is_reset(w, &s->connection, s->address))
		end_stream(w, s, client_unavailable(w), ENDED_BY_EXIT);
	else if (s->connection.open)
		lease_stream_set_timer(w, s, connection_timeout_ms(w, &s->connection, s->address));
	else if (s->is_stranded && next_address(w, s) && reopen_ms(w, s) > w->now_ms)
		lease_stream_set_timer(w, s, reopen_ms(w, s));
	else if (s->is_stranded)
		open_stream(w, s);
}

void lease_streams_review(struct world *w)
{
	for (size_t i = 0; i < w->lease_streams.n; i++)
		review(w, &w->lease_streams.v[i]);
}

/* Real members lose their leader at a random time, so a stream behind a cut moves 3.6 to 5.2 s after the
 * cut began.  A short lease is then a race, which the latest of these times makes it lose. */
static bool is_cut_too_recent(const struct world *w, unsigned member, unsigned leader)
{
	int64_t cancel_ms = (int64_t)w->cfg.election_ms * 47 / 10;

	return leader && !net_connected(w, member, leader) &&
	       w->now_ms < w->cut_ms[member][leader] + cancel_ms;
}

/* A member rejects a stream that arrives while it has no leader.  If no member has one, the client would
 * retry until the election ends, so the stream waits here instead. */
static bool is_canceled(const struct world *w, const struct lease_stream *s, const struct member *m)
{
	unsigned leader = world_leader(w);

	if (m->leaderless_since_ms <= s->connection.opened_ms)
		return leader != 0;
	return connection_lacks_leader(w, m) && !is_cut_too_recent(w, m->number, leader);
}

void lease_streams_check_leader(struct world *w, const struct member *m)
{
	if (raft_lead(m->raft) || connection_is_silent(w, m->number))
		return;
	for (size_t i = 0; i < w->lease_streams.n; i++) {
		struct lease_stream *s = &w->lease_streams.v[i];

		if (s->connection.open && s->address == m->number && is_canceled(w, s, m))
			end_stream(w, s, ERR_NO_LEADER, ENDED_BY_RESPONSE);
	}
}

void lease_streams_run_timer(struct world *w)
{
	struct lease_stream *s = lease_stream_named(w, agenda_first(&w->index.lease_streams).id);

	if (s->connection.open)
		end_stream(w, s, client_unavailable(w), client_time_out(w, s->address));
	else
		open_stream(w, s);
}
