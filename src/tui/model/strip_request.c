/* The strips of requests, from their records of progress (strip.h, stations.h). */
#include "commands/why/why.h"
#include "sim/endpoints/kine/kine.h"
#include "tui/model/stations.h"

uint64_t last_event_of_progress(const struct call_progress *p, uint64_t done_event)
{
	uint64_t last = done_event;

	for (size_t stage = 0; stage < CALL_STAGE_COUNT; stage++)
		last = p->events[stage] > last ? p->events[stage] : last;
	return last;
}

static bool has_failed(const struct call *call)
{
	return call->response && call->response->error;
}

static bool has_succeeded(const struct call *call)
{
	return call->response && !call->response->error;
}

static bool is_unanswered(const struct call *call)
{
	return has_failed(call) && why_is_unanswered(&(struct question){
				       .error = call->response->error, .ending = call->ending});
}

static const char *title_of(const struct call *call)
{
	if (why_changes_state(call->req))
		return "WRITE";
	return call->req->kind == REQ_RANGE ? "READ" : "REQUEST";
}

static void begin(struct strip *s, enum strip_kind kind, const struct call *c, const char *title)
{
	strip_begin(s, kind, c->id, title);
	strip_add(s, c->via_api_server ? "API" : "client", true);
}

/* ---- writes ---- */

/* The stations from the append to the commit.  The acks are counted once one has arrived. */
static void add_replication(struct strip *s, const struct world *w, const struct call_progress *p,
			    bool counts_acks)
{
	strip_add_kind(s, AT_APPEND, stage_is_passed(p, STAGE_APPEND));
	strip_add_kind(s, AT_FSYNC, stage_is_passed(p, STAGE_FSYNC));
	strip_add_kind(s, AT_MSG_APP, stage_is_passed(p, STAGE_SEND));
	struct station *ack = strip_add_kind(s, AT_ACK, stage_is_passed(p, STAGE_ACK));

	if (counts_acks && !stage_is_passed(p, STAGE_COMMIT) && __builtin_popcount(p->acks) > 1)
		station_set_count(ack, w, p->acks);
	strip_add_kind(s, AT_COMMIT, stage_is_passed(p, STAGE_COMMIT));
}

/* The first station that an unanswered write has not completed.  A message completes its station when it
 * arrives, and the acks complete theirs with the commit. */
static enum station_kind station_of_silence(const struct world *w, const struct call *call)
{
	const struct call_progress *p = &call->progress;

	if (call_is_applied_late(call))
		return AT_REPLY;
	if (!stage_is_passed(p, STAGE_APPEND))
		return p->at_follower ? AT_FORWARD : AT_APPEND;
	if (!stage_is_passed(p, STAGE_FSYNC) && !stage_is_passed(p, STAGE_SEND))
		return AT_FSYNC; /* the only voter commits and applies even before it */
	if (stage_is_passed(p, STAGE_COMMIT))
		return stage_is_passed(p, STAGE_APPLY) ? AT_REPLY : AT_APPLY;
	if (world_quorum(w) == 1)
		return AT_COMMIT;
	return stage_is_passed(p, STAGE_DELIVERY) ? AT_ACK : AT_MSG_APP;
}

/* AT_OTHER, the first station, if the member rejected the write before it reached the log. */
static enum station_kind station_of_failure(const struct world *w, const struct call *call)
{
	if (is_unanswered(call))
		return station_of_silence(w, call);
	if (!stage_is_passed(&call->progress, STAGE_RESULT))
		return AT_OTHER;
	/* etcd applies the write that finds the quota exceeded, and then returns an error. */
	return call->progress.has_effect ? AT_REPLY : AT_APPLY;
}

static void fail_at(struct strip *s, enum station_kind kind)
{
	for (int i = s->n; i-- > 0;)
		if (s->stations[i].kind == kind)
			s->current = i;
}

/* A client may try again at a follower when the entry of its first try exists already. */
static bool is_forwarded(const struct call_progress *p)
{
	if (!stage_is_passed(p, STAGE_APPEND))
		return p->at_follower || stage_is_passed(p, STAGE_FORWARD);
	return stage_is_passed(p, STAGE_FORWARD) &&
	       p->events[STAGE_FORWARD] <= p->events[STAGE_APPEND];
}

/* A client that still waits needs the apply at its own member. */
static void write_strip(struct strip *s, const struct world *w, const struct call *call)
{
	const struct call_progress *p = &call->progress;

	begin(s, STRIP_RAFT, call, title_of(call));
	if (is_forwarded(p))
		strip_add_kind(s, AT_FORWARD, stage_is_passed(p, STAGE_FORWARD));
	add_replication(s, w, p, !has_failed(call));
	strip_add_kind(s, AT_APPLY,
		       stage_is_passed(p, has_failed(call) ? STAGE_APPLY : STAGE_RESULT));
	strip_add_kind(s, AT_REPLY, has_succeeded(call));
	strip_add_kind(s, AT_WATCH, stage_is_passed(p, STAGE_WATCH_EVENT));
	if (has_failed(call))
		fail_at(s, station_of_failure(w, call));
	strip_finish(s, has_failed(call));
}

void strip_of_expiry(struct strip *s, const struct world *w)
{
	strip_begin(s, STRIP_RAFT, 0, "LEASE");
	strip_add_kind(s, AT_EXPIRY, true);
	add_replication(s, w, &w->expiry, true);
	strip_add_kind(s, AT_APPLY, stage_is_passed(&w->expiry, STAGE_APPLY));
	strip_add(s, "-", false);
	strip_add_kind(s, AT_WATCH, stage_is_passed(&w->expiry, STAGE_WATCH_EVENT));
	strip_finish(s, false);
}

static bool is_revision_error(const struct response *r)
{
	return r && (r->error == ERR_COMPACTED || r->error == ERR_FUTURE_REV);
}

static void add_revision_error(struct strip *s, const struct response *r)
{
	if (is_revision_error(r))
		strip_add(s, r->error == ERR_COMPACTED ? "compacted" : "future revision", true);
}

static void compact_strip(struct strip *s, const struct call *call, const struct response *response)
{
	const struct call_progress *p = &call->progress;
	bool done = stage_is_passed(p, has_failed(call) ? STAGE_APPLY : STAGE_RESULT) &&
		    !is_revision_error(response);
	bool replied = done && call->state == CALL_DONE, physical = call->req->compaction.physical;
	bool removed = p->has_effect && (physical ? done : replied);

	begin(s, STRIP_COMPACT, call, "COMPACT");
	strip_add(s, "Raft", stage_is_passed(p, STAGE_APPEND) || is_unanswered(call));
	add_revision_error(s, response);
	if (!physical) /* etcd responds first, and removes the rows in the background */
		strip_add_kind(s, AT_REPLY, replied);
	strip_add_kind(s, AT_KEY_INDEX, removed);
	strip_add_kind(s, AT_BBOLT, removed);
	if (physical)
		strip_add_kind(s, AT_REPLY, replied);
	if (is_unanswered(call) && done)
		fail_at(s, AT_REPLY);
	strip_finish(s, response && response->error);
}

/* ---- other requests ---- */

static bool has_majority(const struct world *w, const struct call_progress *p)
{
	return stage_is_passed(p, STAGE_READ_INDEX) ||
	       (unsigned)__builtin_popcount(p->acks) >= world_quorum(w);
}

static void add_read_index(struct strip *s, const struct world *w, const struct call *call)
{
	const struct call_progress *p = &call->progress;
	bool has_asked = stage_is_passed(p, STAGE_FORWARD) || p->read_index;

	station_set_number(strip_add_kind(s, AT_READ_INDEX, has_asked), (int64_t)p->read_index);
	struct station *majority = strip_add_kind(
	    s, AT_MAJORITY,
	    has_majority(w, p) || stage_is_passed(p, has_failed(call) ? STAGE_SEND : STAGE_ACK));

	if (!has_majority(w, p))
		station_set_count(majority, w, p->acks);
}

/* The first station that a read without a result has not completed.  The read index completes its station when it reaches
 * the member, and the member reads its store only when it has applied that far. */
static enum station_kind station_of_failed_read(const struct world *w,
						const struct call_progress *p)
{
	if (stage_is_passed(p, STAGE_READ_INDEX))
		return AT_KEY_INDEX;
	return stage_is_passed(p, STAGE_SEND) && !has_majority(w, p) ? AT_MAJORITY : AT_READ_INDEX;
}

static void read_strip(struct strip *s, const struct world *w, const struct call *call)
{
	const struct response *result = call->progress.result;
	bool has_read = stage_is_passed(&call->progress, STAGE_RESULT);
	bool is_rejected = result && result->error && !is_unanswered(call);
	bool is_serializable = call->req->kind == REQ_RANGE && call->req->range.serializable;

	begin(s, STRIP_READ, call, is_serializable ? "SERIALIZABLE READ" : "READ");
	if (!is_serializable)
		add_read_index(s, w, call);
	add_revision_error(s, result);
	if (result && (result->error == ERR_PERMISSION_DENIED || result->error == ERR_USER_EMPTY))
		strip_add(s, "permission", true);
	strip_add_kind(s, AT_KEY_INDEX, has_read);
	strip_add_kind(s, AT_BBOLT, has_read && (result->kind != REQ_RANGE || result->range.n));
	strip_add(s, "reply", has_succeeded(call) || (result && is_unanswered(call)));
	if (has_failed(call) && !result)
		fail_at(s, station_of_failed_read(w, &call->progress));
	strip_finish(s, has_failed(call) || is_rejected);
}

/* A write may have an entry from an earlier try. */
static bool is_taken_up(const struct call *call)
{
	return call->arrived && (!call->progress.awaits_ready || call->progress.index);
}

/* A request that no member has begun to serve. */
static void address_strip(struct strip *s, const struct call *call)
{
	begin(s, STRIP_RAFT, call, title_of(call));
	strip_add(s, address_name(call_address(call)), call->arrived);
	strip_add(s, "reply", has_succeeded(call));
	strip_finish(s, has_failed(call));
}

/* A request that is served in one step, without an entry. */
static void served_strip(struct strip *s, const struct call *call, const char *title,
			 const char *station)
{
	bool is_served = stage_is_passed(&call->progress, STAGE_RESULT);

	begin(s, STRIP_RAFT, call, title);
	strip_add(s, station, is_served || call->response);
	strip_add(s, "reply", has_succeeded(call) || (is_served && is_unanswered(call)));
	strip_finish(s, has_failed(call));
}

void strip_of_call(struct strip *s, const struct world *w, const struct call *call)
{
	enum request_kind kind = call->req->kind;

	if (!is_taken_up(call) || call->endpoint)
		address_strip(s, call);
	else if (kind == REQ_COMPACTION)
		compact_strip(s, call, call_response(w, call));
	else if (request_is_write(call->req))
		write_strip(s, w, call);
	else if (kind == REQ_RANGE || kind == REQ_TXN)
		read_strip(s, w, call);
	else if (kind == REQ_LEASE_KEEP_ALIVE || kind == REQ_LEASE_TIME_TO_LIVE)
		served_strip(s, call, "LEASE", "lessor");
	else
		served_strip(s, call, "REQUEST", "execute");
}

/* ---- endpoints that are not members ---- */

static void add_proxy(struct strip *s, const struct world *w, const struct call *call)
{
	const struct call *forwarded = world_call(w, call->forwarded);
	bool may_hit = call->req->kind == REQ_RANGE && call->req->range.serializable;

	strip_add(s, address_name(call->endpoint), call->arrived);
	if (may_hit)
		strip_add(s,
			  !call->arrived    ? "cache"
			  : call->forwarded ? "cache miss"
					    : "cache hit",
			  call->arrived);
	if (forwarded)
		strip_add(s, address_name(forwarded->at), forwarded->arrived);
}

static void add_kine(struct strip *s, const struct call *call, bool inserted)
{
	bool accepted = call->arrived && !(call->response && call->response->error == ERR_OTHER);

	strip_add(s, "recognise", call->arrived);
	strip_add(s, "SELECT", accepted && call->req->kind <= REQ_COMPACTION);
	if (request_is_write(call->req))
		strip_add(s, "INSERT", inserted);
}

void strip_of_endpoint(struct strip *s, const struct world *w, const struct touch *t,
		       const struct call *call)
{
	const struct response *r = call->response;
	bool kine = call->endpoint == ADDRESS_K1;
	int64_t revision = r ? r->header.revision : kine ? kine_last_id(w) : 0;
	bool inserted = kine && call->arrived && revision > call->rev_before;

	begin(s, STRIP_ENDPOINT, call, title_of(call));
	if (kine)
		add_kine(s, call, inserted);
	else
		add_proxy(s, w, call);
	strip_add(s, "reply", r && !r->error);
	if (inserted) {
		strip_add(s, "poll", kine_polled_id(w) >= revision);
		strip_add(s, "watch", t->event_revision >= revision);
	}
	strip_finish(s, r && r->error);
}
