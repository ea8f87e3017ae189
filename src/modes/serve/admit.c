/* Streams of the inbox enter the cluster, and the cluster's news go back to them. */
#include <inttypes.h>

#include "modes/serve/activity/narrate.h"
#include "modes/serve/control/cut.h"

static const struct service *service_for(const struct rpc_method *m)
{
	static const struct service *const services[] = {
	    [RPC_UNARY] = &unary_service,	 [RPC_KEEP_ALIVE] = &keep_alive_service,
	    [RPC_SNAPSHOT] = &snapshot_service,	 [RPC_RANGE_STREAM] = &range_stream_service,
	    [RPC_WATCH] = &watch_service,	 [RPC_HEALTH_CHECK] = &health_service,
	    [RPC_HEALTH_WATCH] = &health_service};

	return m->service < RPC_LOCK ? services[m->service] : &recipe_service;
}

/* ---- in ---- */

/* One watcher at a time: a client with thousands of them must not hold up the others. */
static void wind_up(struct exchange *x)
{
	if (x->watchers.n) {
		exchange_unwatch(x, x->watchers.v[x->watchers.n - 1].thing);
		stream_wake(x->stream);
		return;
	}
	if (x->call) {
		narrate_abandoned(x);
		feed_printf(&x->sv->feed, "interrupt r%" PRIu64, x->call);
	}
	if (x->service->leave)
		x->service->leave(x);
	exchange_free(x);
}

static bool wants_message(const struct exchange *x)
{
	return !x->call && !x->creating && (x->service->many || !x->messages);
}

static void take_message(struct exchange *x)
{
	struct stream *s = x->stream;
	struct bytes message = stream_message(s);

	if (!message.p) {
		if (s->client_done && !x->service->many)
			stream_end(s, RPC_UNKNOWN, "EOF");
		return;
	}
	if (cut_holds_message(x->sv, s, message))
		return;
	x->messages++;
	exchange_identify(x);
	x->service->message(x, message);
	stream_take(s);
	if (wants_message(x) && fifo_bytes(&s->in).n)
		stream_wake(s);
}

/* Ends a new stream that etcd turns away before its method runs. */
static bool may_enter(const struct serving *sv, struct stream *s)
{
	const struct member *m = world_member(serving_world(sv), s->connection->member);

	if (s->format == STREAM_JSON && m->auth.enabled && s->connection->certified.n)
		stream_reject(s, HTTP_BAD_REQUEST,
			      "CommonName of client sending a request against gateway will be "
			      "ignored and not used as expected");
	else if (s->head.needs_leader && !(m->raft && raft_lead(m->raft)))
		stream_fail(s, ERR_NO_LEADER);
	return stream_is_open(s);
}

bool admit_one(struct serving *sv)
{
	struct stream *s = list_take(&sv->net.traffic.inbox);

	if (!s)
		return false;
	heap_clear(sv->scratch);
	if (!s->exchange && !may_enter(sv, s))
		return true;
	struct exchange *x =
	    s->exchange ? s->exchange : exchange_new(sv, s, service_for(s->method));
	if (stream_is_open(s)) {
		exchange_pace(x);
		if (wants_message(x))
			take_message(x);
		if (x->service->woken)
			x->service->woken(x);
	} else {
		wind_up(x);
	}
	admit_deliver(sv);
	return true;
}

/* ---- out ---- */

static void note_told(struct serving *sv, int64_t revision)
{
	sv->answers++;
	if (revision > sv->told_revision)
		sv->told_revision = revision;
}

/* Two errors are a client's own words for a connection that has failed.  A real client learns that
 * from its socket, and that of a dead member closes or falls silent with its port. */
static void deliver_error(struct exchange *x, enum error e)
{
	struct stream *s = x->stream;

	s->reported = true;
	if (e == ERR_UNAVAILABLE_34 || e == ERR_UNAVAILABLE_35) {
		if (exchange_member(x)->raft && s->connection)
			connection_break(s->connection);
	} else if (x->service == &recipe_service && e != ERR_DEADLINE_EXCEEDED) {
		/* etcd loses the code there; gRPC itself restores only that of a deadline. */
		stream_end(s, RPC_UNKNOWN, rpc_status_of(e).text);
	} else {
		exchange_fail(x, e);
	}
}

static void deliver_answer(struct serving *sv, const struct answer *a)
{
	struct exchange *x = index_find(&sv->calls, a->number);
	const struct response *r = a->response;

	if (!x) {
		anew_answered(sv, a);
		return;
	}
	index_remove(&sv->calls, x->call);
	x->call = 0;
	note_told(sv, r->header.revision);
	lease_uses_note(&sv->leases, x->from.name, r, serving_world(sv)->now_ms);
	narrate_response(x, a);
	stream_wake(x->stream);
	if (r->error)
		deliver_error(x, r->error);
	else
		x->then(x, r);
}

/* Returns how many of the n notes it has delivered: those of one response. */
static size_t deliver_notes(struct serving *sv, const struct watch_note *notes, size_t n)
{
	struct subscription *w = index_find(&sv->watchers, notes->watcher);
	size_t same = 1;

	while (same < n && notes[same].continues)
		same++;
	if (!w || !stream_is_open(w->exchange->stream))
		return same;
	struct exchange *x = w->exchange;
	if (notes->kind == NOTE_CREATED && x->creating == w) {
		x->creating = NULL;
		stream_wake(x->stream);
	}
	note_told(sv, notes->kind == NOTE_PROGRESS ? notes->revision : notes->header);
	narrate_watch_notes(w, notes, same);
	x->service->notes(x, w, notes, same);
	exchange_pace(x);
	return same;
}

/* Watchers hear before the writer does, as in etcd. */
void admit_deliver(struct serving *sv)
{
	narrate_cluster(sv);
	while (sv->feed.news.answers.n || sv->feed.news.notes.n) {
		struct news news = sv->feed.news;
		sv->feed.news = (struct news){0};
		for (size_t i = 0; i < news.notes.n;)
			i += deliver_notes(sv, news.notes.v + i, news.notes.n - i);
		for (size_t i = 0; i < news.answers.n; i++)
			deliver_answer(sv, &news.answers.v[i]);
		vec_free(&news.notes);
		vec_free(&news.answers);
		heap_clear(sv->scratch);
	}
}
