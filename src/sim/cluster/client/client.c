/* Requests of clients: which member they go to, their limits, and what comes back. */
#include "sim/cluster/private.h"

#include <inttypes.h>

#include "etcd/api/version.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"

enum { KEEP_FINISHED = 16, MOST_CALLS = 64 };

static bool is_failed_write(const struct call *c)
{
	return c->state == CALL_DONE && c->command && c->response->error &&
	       request_is_write(c->req);
}

/* A write that was sent before the client gave up still arrives and is carried out: the
 * cancellation travels behind it on the same link. (If the member stood still, both are there when
 * it goes on.) */
static bool is_on_link(const struct world *w, const struct call *c)
{
	return c->under_way && c->at && request_is_write(c->req) && w->now_ms <= c->due_ms &&
	       (c->state == CALL_OPEN || c->end_ms < c->due_ms) &&
	       world_member(w, c->at)->life == c->sent_life;
}

bool write_is_on_client_link(const struct world *w, uint64_t call)
{
	const struct call *c = world_call(w, call);

	return c && is_on_link(w, c);
}

/* Forgets the oldest finished calls.  A write stays until it arrives, and a paused client's call until
 * it is read.  The commands' latest failed writes also stay while their forwarded proposals are in flight,
 * so that their outcome is recorded. */
static void trim(struct world *w)
{
	size_t open = w->index.limits.heap.n, finished = w->calls.n - open, kept = 0, failed = 0;
	/* A write on a link has its arrival in that queue.  A `lock` has two calls at a time. */
	size_t most_needed = w->later.n + 2 * w->paused_clients.n;

	/* A pass reads every call, so wait until it can forget a large share of them. */
	if (w->calls.n < MOST_CALLS || finished < open || finished < 2 * most_needed)
		return;
	for (size_t i = 0; i < w->calls.n; i++)
		failed += is_failed_write(&w->calls.v[i]);
	for (size_t i = 0; i < w->calls.n; i++) {
		const struct call *c = &w->calls.v[i];
		bool is_old = c->state == CALL_DONE && finished-- > KEEP_FINISHED;
		bool is_recent_failure = is_failed_write(c) && failed-- <= KEEP_FINISHED;
		bool is_needed = is_on_link(w, c) ||
				 (c->unread && world_paused_client(w, c->command)) ||
				 (is_recent_failure && forward_is_in_flight(w, c->id));

		if (is_old && !is_needed)
			stages_note_forgotten(w, &w->calls.v[i]);
		else
			w->calls.v[kept++] = w->calls.v[i];
	}
	w->calls.n = kept;
}

/* Its own limit, when the silence of its connection is noticed, or when it is tried again. */
static int64_t limit_of(const struct call *c)
{
	int64_t next = c->deadline_ms;

	if (c->gives_up_ms && c->gives_up_ms < next)
		next = c->gives_up_ms;
	return c->again_ms && c->again_ms < next ? c->again_ms : next;
}

/* Changes one of these three, and the call's place in the agenda with it. */
static void set_limit(struct world *w, struct call *c, int64_t *limit, int64_t ms)
{
	if (*limit == ms)
		return;
	*limit = ms;
	if (c->state == CALL_OPEN)
		agenda_set(&w->index.limits, c->id, limit_of(c));
}

unsigned client_choose(const struct world *w, const uint8_t *endpoints, unsigned n, unsigned first)
{
	unsigned at = client_choose_running(w, endpoints, n, first);

	for (unsigned i = 0; !at && w->npaused && i < n; i++)
		if (!address_is_endpoint(endpoints[i]) && stands_still(w, endpoints[i]))
			at = endpoints[i];
	return at;
}

/* Each try begins one endpoint further: the client's balancer, simplified. */
static unsigned choose(const struct world *w, const struct call *c)
{
	return client_choose(w, c->asked, c->nasked, c->tries);
}

static void observe_loss(struct world *w, const struct call *c, enum fault_kind kind)
{
	if (c->number)
		observe_fault_format(w, kind, c->at, "r%" PRIu64 " lost", c->number);
	else
		observe_fault_text(w, kind, c->at, "lost");
}

/* How long after the loss TCP's retransmission timer starts.  A renewal or its response is the only
 * segment in flight, so Linux first sends it again as a loss probe (RFC 8985): the repeats come after
 * 0.21, 0.42, 0.84, 1.68 and 3.36 s.  With exact timers a renewal leaves before the tick at which etcd's
 * client sends it, and the repeats count from that tick. */
static int64_t backoff_delay_ms(const struct world *w, const struct call *c)
{
	enum { SEND_TICK_MS = 500 }; /* etcd: client/v3/lease.go, sendKeepAliveLoop */

	if (!c->lease_stream)
		return 0;
	if (c->lost_reply || w->cfg.keep_alive_check_ms)
		return RETRANSMIT_MS;
	int64_t idle_ms = w->now_ms - w->lease_streams.v[c->lease_stream - 1].connection.heard_ms;

	return (SEND_TICK_MS - idle_ms % SEND_TICK_MS) % SEND_TICK_MS + RETRANSMIT_MS;
}

/* TCP sends it again until the client gives the connection up.  reply NULL: the request is lost. */
static void lose(struct world *w, struct call *c, const struct response *reply)
{
	c->under_way = c->replied = false;
	c->lost_reply = reply;
	if (!c->gives_up_ms) {
		c->lost_ms = w->now_ms + backoff_delay_ms(w, c);
		c->lost_life = world_member(w, c->at)->life;
		set_limit(w, c, &c->gives_up_ms,
			  reply ? w->now_ms + CLIENT_NOTICE_MS : c->lost_ms + CLIENT_UNACKED_MS);
		observe_loss(w, c, reply ? FAULT_LOST_REPLY : FAULT_LOST_REQUEST);
		if (c->lease_stream)
			lease_stream_unacknowledged(w, c);
	}
	if (member_alive(world_member(w, c->at)))
		set_limit(w, c, &c->again_ms,
			  w->now_ms < c->lost_ms ? c->lost_ms : link_resend_ms(w, c->lost_ms));
}

static void send_request(struct world *w, struct call *c)
{
	struct fate f = link_send(w, LINK_CLIENT, c->at);

	c->under_way = true;
	c->due_ms = f.due_ms;
	c->sent_life = c->at ? world_member(w, c->at)->life : 0;
	c->replied = false;
	if (f.lost || (c->at && !member_alive(world_member(w, c->at)))) {
		lose(w, c, NULL);
		return;
	}
	set_limit(w, c, &c->gives_up_ms, 0);
	sim_cause_at(w, WORK_REQUEST, c->at, c->id, f.due_ms);
}

bool client_is_accepted(const struct world *w, unsigned address)
{
	if (address_is_endpoint(address))
		return client_can_connect(w, address);
	return address && member_alive(world_member(w, address)) && link_client_reaches(w, address);
}

/* Returns where the request goes now; 0 if nowhere. */
static unsigned route(struct world *w, struct call *c)
{
	if (c->lease_stream)
		return lease_stream_route(w, c);
	unsigned at =
	    c->follows_leader || endpoint_real(w) ? world_default_address(w) : choose(w, c);

	if (c->follows_leader)
		c->asked[0] = (uint8_t)at;
	return client_is_accepted(w, at) ? at : 0;
}

void client_dispatch(struct world *w, struct call *c)
{
	unsigned at = route(w, c);

	if (world_paused_client(w, c->command))
		at = 0;
	set_limit(w, c, &c->again_ms, 0);
	set_limit(w, c, &c->gives_up_ms, 0);
	if (!at) {
		if (!c->parked)
			c->parked_ms = w->now_ms;
		c->parked = true; /* until a member can be asked, or the limit ends it */
		return;
	}
	c->parked = false;
	client_set_address(c, at);
	c->forwarded = 0;
	send_request(w, c);
}

/* Returns a copy in the heap.  Every log entry keeps its client's name, so recent calls share it. */
static const char *keep_client_name(struct world *w, const char *name)
{
	size_t oldest = w->calls.n > KEEP_FINISHED ? w->calls.n - KEEP_FINISHED : 0;

	for (size_t i = w->calls.n; i > oldest; i--)
		if (strcmp(w->calls.v[i - 1].client, name) == 0)
			return w->calls.v[i - 1].client;
	return heap_dup_bytes(w->heap, name, strlen(name));
}

uint64_t sim_call(struct world *w, const struct request *req, const struct call_options *o)
{
	struct call c = {.id = w->next_call++,
			 .req = req,
			 .start_ms = w->now_ms,
			 .outside = o->outside,
			 .via_api_server = o->via_api_server,
			 .answered = o->answered,
			 .connection = o->connection,
			 .lease_stream = o->lease_stream,
			 .command = o->command,
			 .actor = o->actor};

	trim(w);
	c.client = o->client ? keep_client_name(w, o->client) : DEFAULT_CLIENT;
	if (o->numbered && w->numbering)
		c.number = w->next_number++;
	c.deadline_ms =
	    o->timeout_ms >= INT64_MAX - w->now_ms ? INT64_MAX : w->now_ms + o->timeout_ms;
	c.nasked = o->nendpoints;
	retry_order_endpoints(w, c.asked, o->endpoints, o->nendpoints);
	if (!c.nasked) {
		c.nasked = 1;
		c.asked[0] = (uint8_t)world_default_address(w);
		c.follows_leader = true;
	}
	client_set_address(&c, c.asked[0]);
	vec_push(&w->calls, c);
	agenda_set(&w->index.limits, c.id, c.deadline_ms);
	/* One whose time is over before it begins asks nobody; its limit ends it. */
	if (o->timeout_ms > 0)
		client_dispatch(w, &w->calls.v[w->calls.n - 1]);
	else
		w->calls.v[w->calls.n - 1].parked = true;
	return c.id;
}

static void note_before(struct call *c, const struct member *m)
{
	c->rev_before = m->store.current_rev;
	c->term = m->applied_term;
}

static bool is_wanted(const struct world *w, const struct call *c)
{
	return c->state == CALL_OPEN || (w->now_ms == c->due_ms && is_on_link(w, c));
}

/* A follower sends nothing to a leader whose removal it has applied, so the network never sees the
 * proposal.  Empty for any other request or leader. */
static struct obstacle forward_to_removed_leader(const struct world *w, const struct member *m,
						 const struct request *req)
{
	uint64_t lead = m->membership.nremoved && m->raft ? raft_lead(m->raft) : 0;
	unsigned to = world_member_with_id(w, lead);

	if (!to || lead == m->id || !request_is_write(req) ||
	    !membership_is_removed(&m->membership, lead))
		return (struct obstacle){0};
	return (struct obstacle){.kind = OBSTACLE_REMOVED,
				 .address = (uint8_t)to,
				 .from = (uint8_t)m->number,
				 .forward = FORWARD_LOST};
}

void client_arrive(struct world *w, unsigned member, uint64_t call)
{
	struct call *c = client_call(w, call);

	if (!c || c->at != member || !is_wanted(w, c))
		return;
	if (c->under_way && link_is_cut(w, LINK_CLIENT, member)) {
		lose(w, c, NULL);
		return;
	}
	struct member *m = world_member(w, member);
	c->under_way = false;
	int64_t active[MEMBERS_MAX];
	struct server_env env =
	    request_is_conf_change(c->req) ? roster_env(w, m->number, active) : sim_env(w);
	if (!c->arrived)
		note_before(c, m);
	c->arrived = true;
	c->forward = forward_to_removed_leader(w, m, c->req);
	observe_request(w, c, m->number);
	server_request(m, &env, call, c->client, c->req);
	if (w->trace && !request_is_write(c->req))
		stages_note_read(w, server_waiting(m, call));
	client_answer_leases(w, m);
}

static void finish(struct world *w, struct call *c, const struct response *r)
{
	c->state = CALL_DONE;
	agenda_remove(&w->index.limits, c->id);
	latest_add(&w->calls_ended, c->id);
	c->end_ms = w->now_ms;
	c->done_event = w->events;
	c->response = r;
	c->unread = world_paused_client(w, c->command) ? r : NULL;
	if (!c->arrived)
		note_before(c, world_member(w, world_counters_member(w)));
	if (r->header.raft_term)
		c->term = r->header.raft_term;
	if (c->nasked > 1 && !c->parked)
		retry_note_failure(w, call_address(c), r->error);
	observe_reply(w, c);
	if (c->answered)
		c->answered(w, c);
}

static void end(struct world *w, struct call *c, const struct response *r)
{
	if (world_paused_client(w, c->command)) {
		c->unread = r;
		c->replied = true;
		return;
	}
	int64_t pause_ms = retry_pause_ms(w, c, r->error);

	if (c->lease_stream)
		lease_stream_responded(w, c, r->error);
	if (pause_ms < 0)
		finish(w, c, r);
	else if (pause_ms == 0)
		client_dispatch(w, c);
	else
		set_limit(w, c, &c->again_ms, w->now_ms + pause_ms);
}

void client_continue(struct world *w, struct call *c)
{
	const struct response *unread = c->unread;

	if (unread) {
		c->unread = NULL;
		c->replied = false;
		end(w, c, unread);
	} else if (c->parked) {
		client_dispatch(w, c);
	}
}

static void send_reply(struct world *w, struct call *c, const struct response *r)
{
	struct fate f = link_send(w, c->at, LINK_CLIENT);

	if (f.lost) {
		lose(w, c, r);
		return;
	}
	set_limit(w, c, &c->gives_up_ms, 0);
	if (f.due_ms <= w->now_ms) {
		end(w, c, r);
		return;
	}
	struct reply *reply = heap_alloc(w->heap, sizeof *reply);
	*reply = (struct reply){c->id, r, c->at};
	c->replied = true;
	sim_queue(w, (struct work){.kind = WORK_REPLY, .reply = reply, .due_ms = f.due_ms});
}

void client_reply(struct world *w, struct member *m, uint64_t call)
{
	const struct response *r = server_take_reply(m, call);
	struct call *c = client_call(w, call);

	if (!r || !c || c->state != CALL_OPEN || c->at != m->number)
		return;
	c->obstacle = r->error ? call_obstacle(w, c) : (struct obstacle){0};
	send_reply(w, c, r);
}

void client_reply_arrives(struct world *w, const struct reply *reply)
{
	struct call *c = client_call(w, reply->call);

	if (!c || c->state == CALL_DONE || !c->replied || c->at != reply->from)
		return;
	if (link_is_cut(w, reply->from, LINK_CLIENT)) {
		lose(w, c, reply->response);
		return;
	}
	c->replied = false;
	end(w, c, reply->response);
}

void client_fail(struct world *w, struct call *c, enum error e, enum call_ending ending)
{
	struct response *r = heap_alloc(w->heap, sizeof *r);

	c->ending = ending;
	c->obstacle = call_obstacle(w, c);
	*r = (struct response){.kind = c->req->kind, .error = e};
	if (c->endpoint)
		endpoint_cancel(w, c);
	else
		server_forget(world_member(w, c->at), c->id);
	finish(w, c, r);
}

uint64_t sim_take_number(struct world *w)
{
	return w->numbering ? w->next_number++ : 0;
}

void sim_call_cancel(struct world *w, uint64_t call)
{
	struct call *c = client_call(w, call);

	if (c && c->state == CALL_OPEN)
		client_fail(w, c, ERR_CANCELED, ENDED_BY_INTERRUPT);
}

/* May it have reached its member, and is not repeated? */
static bool is_sent_once(const struct call *c)
{
	if (c->outside)
		return true;
	return (c->arrived || c->gives_up_ms) && !retry_is_safe(c->req) &&
	       c->req->kind != REQ_LEASE_KEEP_ALIVE; /* --once tries again */
}

enum error client_unavailable(const struct world *w)
{
	return etcd_has(w->cfg.etcd_version, ETCD_LOST_CONNECTION_IS_EOF) ? ERR_UNAVAILABLE_35
									  : ERR_UNAVAILABLE_34;
}

/* Such a one ends with the Unavailable text. */
static bool end_if_once(struct world *w, struct call *c, enum call_ending ending)
{
	if (!is_sent_once(c))
		return false;
	client_fail(w, c, client_unavailable(w), ending);
	return true;
}

static void connection_lost(struct world *w, struct call *c, enum call_ending ending)
{
	if (c->lease_stream) {
		lease_stream_disconnect(w, lease_stream_named(w, c->lease_stream), ending);
		client_fail(w, c, client_unavailable(w), ending);
	} else if (!end_if_once(w, c, ending)) {
		client_dispatch(w, c);
	}
}

void client_member_died(struct world *w, unsigned member)
{
	bool told = !world_member(w, member)->silent && !link_is_cut(w, member, LINK_CLIENT);

	for (size_t i = 0; i < w->calls.n; i++) {
		struct call *c = &w->calls.v[i];
		if (c->state == CALL_DONE || c->at != member || c->parked || c->replied)
			continue;
		if (told)
			connection_lost(w, c, ENDED_BY_EXIT);
		else if (!c->gives_up_ms)
			set_limit(w, c, &c->gives_up_ms, w->now_ms + CLIENT_NOTICE_MS);
	}
}

void client_endpoint_died(struct world *w, unsigned address)
{
	for (size_t i = 0; i < w->calls.n; i++) {
		struct call *c = &w->calls.v[i];
		if (c->state == CALL_OPEN && c->endpoint == address && !c->parked && !c->replied)
			connection_lost(w, c, ENDED_BY_EXIT);
	}
}

void client_member_removed(struct world *w, unsigned member)
{
	for (size_t i = 0; i < w->calls.n; i++) {
		struct call *c = &w->calls.v[i];
		if (c->state != CALL_DONE && c->at == member && !c->parked && !c->unread &&
		    !is_sent_once(c))
			client_dispatch(w, c);
	}
}

/* What has not reached it waits for it, as a connection that is not ready is waited for. */
void client_member_silent(struct world *w, unsigned member)
{
	for (size_t i = 0; i < w->calls.n; i++) {
		struct call *c = &w->calls.v[i];
		if (c->state == CALL_DONE || c->at != member || c->parked || !c->arrived ||
		    c->replied || c->lease_stream)
			continue;
		if (!end_if_once(w, c, ENDED_BY_SILENCE) && choose(w, c) != member) {
			server_forget(world_member(w, member), c->id);
			client_dispatch(w, c);
		}
	}
}

/* A client with endpoints of its own learns at its next attempt that one of them is back. */
void client_ask_again(struct world *w)
{
	for (size_t i = 0; i < w->calls.n; i++) {
		struct call *c = &w->calls.v[i];
		if (c->state != CALL_OPEN || !c->parked || c->lease_stream)
			continue;
		if (c->follows_leader || c->outside || c->actor)
			client_dispatch(w, c);
		else
			set_limit(w, c, &c->again_ms, retry_dial_ms(c->parked_ms, w->now_ms + 1));
	}
}

/* What was lost goes over the same connection, if its process still runs; else it is a new try. */
static void try_again(struct world *w, struct call *c)
{
	set_limit(w, c, &c->again_ms, 0);
	if (!c->gives_up_ms)
		client_dispatch(w, c);
	else if (!member_alive(world_member(w, c->at)) ||
		 world_member(w, c->at)->life != c->lost_life)
		return;
	else if (c->lost_reply)
		send_reply(w, c, c->lost_reply);
	else
		send_request(w, c);
}

enum call_ending client_time_out(struct world *w, unsigned member)
{
	connection_give_up(w, member);
	return net_connected(w, LINK_CLIENT, member) && link_is_plain(w, LINK_CLIENT, member)
		   ? ENDED_BY_SILENCE
		   : ENDED_BY_CUT;
}

int64_t client_next_limit(const struct world *w)
{
	return agenda_first(&w->index.limits).at;
}

bool client_run_limit(struct world *w)
{
	if (client_next_limit(w) > w->now_ms)
		return false;
	struct call *c = client_call(w, agenda_first(&w->index.limits).id);
	if (c->deadline_ms <= w->now_ms)
		client_fail(w, c, ERR_DEADLINE, ENDED_BY_DEADLINE);
	else if (c->again_ms && c->again_ms <= w->now_ms)
		try_again(w, c);
	else
		connection_lost(w, c, client_time_out(w, c->at));
	return true;
}
