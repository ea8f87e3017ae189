/* The strips of requests, elections and repairs (strip.h, stations.h). */
#include <stdio.h>

#include "commands/why/why.h"
#include "kube/components/view.h"
#include "sim/endpoints/kine/kine.h"
#include "tui/model/request_path.h"
#include "tui/model/stations.h"

/* The count includes the leader's own disk, so it is left out until an ack has arrived. */
static void set_count(struct station *station, const struct world *w, const struct path *path)
{
	if (path->acks <= 1 && strcmp(station->name, "ack") == 0)
		return;
	if (path->acks < path->needed && station->state == STATION_PASSED)
		snprintf(station->detail, STRIP_TEXT, " %u of %u", path->acks,
			 world_conf(w)->nvoters);
}

bool path_has_passed(const struct path *path, const char *stage)
{
	for (int i = 0; path_stage_name(path->kind, i); i++)
		if (strcmp(path_stage_name(path->kind, i), stage) == 0)
			return path->done >> i & 1;
	return false;
}

static void raft_strip(struct strip *s, const struct world *w, const struct path *path)
{
	static const char *const titles[PATH_KIND_COUNT] = {
	    [PATH_WRITE] = "WRITE",	  [PATH_WRITE_FORWARDED] = "WRITE",
	    [PATH_KEEP_ALIVE] = "LEASE",  [PATH_EXPIRY] = "LEASE",
	    [PATH_ELECTION] = "ELECTION", [PATH_REPAIR] = "REPAIR",
	    [PATH_SNAPSHOT] = "SNAPSHOT",
	};

	bool only_reads = path->req && request_is_write(path->req) && !why_changes_state(path->req);

	strip_begin(s, STRIP_RAFT, path->call,
		    titles[path->kind] && !only_reads ? titles[path->kind] : "REQUEST");
	for (int i = 0; path_stage_name(path->kind, i); i++) {
		struct station *station =
		    strip_add(s, path_stage_name(path->kind, i), path->done >> i & 1);

		if (i == path->current && path->failed < 0 && path->kind != PATH_REPAIR &&
		    path_stage_counts(path->kind, i))
			set_count(station, w, path);
	}
	if (path->failed >= 0)
		s->current = (uint8_t)path->failed;
	strip_finish(s, path->failed >= 0);
}

static bool is_revision_error(const struct response *r)
{
	return r && (r->error == ERR_COMPACTED || r->error == ERR_FUTURE_REV);
}

static void read_strip(struct strip *s, const struct world *w, const struct path *path,
		       const struct call *call, const struct response *response)
{
	bool ok = response ? !response->error : call->replied;
	bool looked_up = ok || is_revision_error(response);
	bool found = ok && (!response || response->kind != REQ_RANGE || response->range.n);

	strip_begin(s, STRIP_READ, call->id,
		    path->kind == PATH_READ_SERIALIZABLE ? "SERIALIZABLE READ" : "READ");
	strip_add(s, "client", true);
	if (path->kind == PATH_READ_LINEARIZABLE) {
		station_set_number(strip_add(s, "ReadIndex",
					     looked_up || path_has_passed(path, "ReadIndex") ||
						 (response && response->error == ERR_DEADLINE)),
				   (int64_t)path->read_index);
		struct station *majority = strip_add(
		    s, "majority", looked_up || path->acks > 1 || (response && path->acks));
		if (!looked_up)
			set_count(majority, w, path);
	}
	if (is_revision_error(response))
		strip_add(s, response->error == ERR_COMPACTED ? "compacted" : "future revision",
			  true);
	if (response &&
	    (response->error == ERR_PERMISSION_DENIED || response->error == ERR_USER_EMPTY))
		strip_add(s, "permission", true);
	strip_add(s, "keyIndex", ok);
	strip_add(s, "bbolt", found);
	strip_add(s, "reply", ok && call->state == CALL_DONE);
	strip_finish(s, response && response->error);
}

static void compact_strip(struct strip *s, const struct path *path, const struct call *call,
			  const struct response *response)
{
	bool done = path_has_passed(path, "apply") && !is_revision_error(response);
	bool replied = done && call->state == CALL_DONE, physical = call->req->compaction.physical;
	bool removed = physical ? done : replied && !(response && response->error);

	strip_begin(s, STRIP_COMPACT, call->id, "COMPACT");
	strip_add(s, "client", true);
	strip_add(s, "Raft", path_has_passed(path, "append"));
	if (is_revision_error(response))
		strip_add(s, response->error == ERR_COMPACTED ? "compacted" : "future revision",
			  true);
	if (!physical) /* etcd responds first, and removes the rows in the background */
		strip_add(s, "reply", replied);
	strip_add(s, "keyIndex", removed);
	strip_add(s, "bbolt", removed);
	if (physical)
		strip_add(s, "reply", replied);
	strip_finish(s, response && response->error);
}

void strip_of_path(struct strip *s, const struct world *w, const struct path *path)
{
	const struct call *call = path->call ? world_call(w, path->call) : NULL;

	if (path->kind == PATH_NONE)
		strip_begin(s, STRIP_NONE, 0, "");
	else if (call && (call->req->kind == REQ_RANGE ||
			  (call->req->kind == REQ_TXN && !request_is_write(call->req))))
		read_strip(s, w, path, call, call_response(w, call));
	else if (call && call->req->kind == REQ_COMPACTION)
		compact_strip(s, path, call, call_response(w, call));
	else
		raft_strip(s, w, path);
}

void strip_of_newest_path(struct strip *s, struct player *p)
{
	strip_of_path(s, player_world(p), &player_recent(p)->path);
}

static const char *title_of(const struct call *call)
{
	if (request_is_write(call->req))
		return "WRITE";
	return call->req->kind == REQ_RANGE ? "READ" : "REQUEST";
}

void strip_of_untraced_call(struct strip *s, const struct call *call)
{
	strip_begin(s, STRIP_RAFT, call->id, title_of(call));
	strip_add(s, "client", true);
	strip_add(s, address_name(call->at), call->arrived);
	strip_add(s, "reply", call->response && !call->response->error);
	strip_finish(s, call->response && call->response->error);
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

	strip_begin(s, STRIP_ENDPOINT, call->id, title_of(call));
	strip_add(s, "client", true);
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

/* ---- Kubernetes ---- */

/* The first station is the writer's name, in printable ASCII. */
static void add_writer(struct strip *s, struct bytes name)
{
	enum { WRITER_MAX = sizeof "replicaset-controller" - 1, ELLIPSIS = 2 };
	char *text = strip_add(s, "", true)->detail;
	bool fits = name.n <= WRITER_MAX;

	snprintf(text, STRIP_TEXT, "%.*s%s", fits ? (int)name.n : WRITER_MAX - ELLIPSIS, name.p,
		 fits ? "" : "…");
	for (; *text; text++)
		if (*text < ' ' || *text > '~')
			*text = '?';
}

/* "WRITE kubectl√ append√ commit√ apply√ ►WATCH◄" */
static void object_write_strip(struct strip *s, const struct request_path *write)
{
	static const char *const stages[] = {"append", "commit", "apply"};
	const struct path *path = &write->path;
	bool failed = path->failed >= 0, before = true;

	strip_begin(s, STRIP_KUBE, path->call, "WRITE");
	add_writer(s, kube_short_name(write->client));
	for (size_t i = 0; i < sizeof stages / sizeof *stages; i++) {
		bool passed = path_has_passed(path, stages[i]);

		/* A failure is shown at the first stage that the write did not pass. */
		strip_add(s, stages[i], passed || (failed && before));
		before = passed;
	}
	if (write->compare_failed)
		strip_add(s, "compare", true);
	else if (failed && path->revision)
		strip_add(s, "reply", true);
	else
		strip_add(s, "watch", path_has_passed(path, "watch"));
	strip_finish(s, failed || write->compare_failed);
}

void strip_of_kube_step(struct strip *s, struct player *p, const struct touch *t,
			const struct call *call)
{
	struct request_path followed;

	if (call && call->endpoint && call->endpoint != ADDRESS_E1) {
		strip_of_endpoint(s, player_world(p), t, call);
	} else if (!request_path_read(&followed, p, call)) {
		strip_begin(s, STRIP_NONE, 0, "");
		return;
	} else if (call) {
		strip_of_path(s, player_world(p), &followed.path);
	} else {
		object_write_strip(s, &followed);
	}
	s->kind = STRIP_KUBE;
}
