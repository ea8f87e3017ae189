/* Chooses the strip of a step or a selection, and builds those of watchers, leases and locks (strip.h). */
#include <inttypes.h>
#include <stdio.h>

#include "commands/etcdctl/rows.h"
#include "commands/why/why.h"
#include "sim/cluster/sim.h"
#include "tui/model/entry.h"
#include "tui/model/lease_life.h"
#include "tui/model/stations.h"
#include "tui/model/watch_status.h"

/* ---- watches ---- */

static void add_rejection(struct strip *s, const struct watch_client *k, int64_t from,
			  enum watch_phase phase)
{
	bool listed = phase != PHASE_CANCELED;

	station_set_number(strip_add(s, "from", true), from);
	struct station *compacted = strip_add(s, "compacted at", true);
	station_set_number(compacted, k->cancel_compact);
	compacted->state = STATION_FAILED;
	if (!k->informer)
		return;
	strip_add(s, "list again", listed);
	station_set_number(strip_add(s, "from", listed), listed ? k->from : 0);
	strip_add(s, "synced", phase == PHASE_SYNCED);
}

static void add_connection(struct strip *s, struct player *p, const struct watch_client *k,
			   enum watch_phase phase)
{
	const struct watcher *served = watch_served(player_world(p), k);
	const struct got_event *event = recent_watcher(player_recent(p), k->number).last;
	bool behind = served && phase == PHASE_UNSYNCED;

	while (event && !event->replayed && event->e.row->main >= k->from)
		event = event->before;
	bool replayed =
	    (event && event->e.row->main >= k->from) || (behind && served->min_rev > k->from);

	station_set_number(strip_add(s, k->from > 0 ? "from" : "from now", true), k->from);
	strip_add(s, "not compacted", served || (k->endpoint && phase != PHASE_CONNECTING));
	strip_add_kind(s, AT_UNSYNCED, behind || replayed);
	strip_add_kind(s, AT_REPLAY, replayed);
	strip_add(s, "synced", phase == PHASE_SYNCED);
}

static void watch_strip(struct strip *s, struct player *p, const struct watch_client *k)
{
	enum watch_phase phase = watch_phase_of(player_world(p), k);
	int64_t rejected = watch_rejected_revision(p, k);

	strip_begin(s, STRIP_WATCH, k->number, "");
	snprintf(s->title, sizeof s->title, "WATCH w%u", k->number);
	if (phase == PHASE_CUT) {
		strip_add(s, "cut", true);
		station_set_number(strip_add(s, "resume from", false), watch_next_revision(k));
		strip_add_kind(s, AT_REPLAY, false);
		strip_add(s, "synced", false);
	} else if (rejected) {
		add_rejection(s, k, rejected, phase);
	} else if (phase == PHASE_CANCELED) {
		strip_add(s, "canceled", true);
	} else {
		add_connection(s, p, k, phase);
	}
	strip_finish(s, phase == PHASE_CUT || phase == PHASE_CANCELED);
}

/* ---- leases ---- */

enum { LEASE_STATION_ATTACH = 1 };

static void lease_strip(struct strip *s, struct player *p, const struct touch *t, int64_t id)
{
	struct lease_life life;

	lease_life_read(&life, p, id);
	const struct lease_change *end = life.end;
	const struct lease_change *renewal = lease_life_find(&life, LEASE_CHANGE_KEEP_ALIVE);
	const struct lease_change *start =
	    renewal ? renewal : lease_life_find(&life, LEASE_CHANGE_GRANT);
	const struct mvcc *store = &world_member(life.w, world_counters_member(life.w))->store;
	bool attaches = !end && t->nrows && t->rows[0].kind == TOUCH_WRITTEN &&
			row_lease(t->rows[0].row) == id && t->written_ms == life.w->now_ms;

	strip_begin(s, STRIP_LEASE, (uint64_t)id, "");
	snprintf(s->title, sizeof s->title, "LEASE %" PRIx64, (uint64_t)id);
	strip_add(s, "grant", true);
	strip_add(s, "attach", life.nkeys || life.deleted_at || lease_has_had_keys(store, id));
	strip_add(s, "keep-alive", renewal != NULL);
	strip_add(s, "countdown", !attaches && (!start || life.w->now_ms > start->ms));
	strip_add_kind(s, AT_EXPIRY, end && !end->client);
	strip_add_kind(s, AT_REVOKE,
		       !life.lease || (end && stage_is_passed(&life.w->expiry, STAGE_APPEND)));
	strip_add(s, "delete", life.deleted_at != 0);
	if (life.deleted_at && t->event_revision >= life.deleted_at)
		strip_add(s, "watch", true);
	if (attaches)
		s->current = LEASE_STATION_ATTACH;
	strip_finish(s, false);
}

/* The lease that the step is about; 0 if it is about something else.  Time that passes without any other
 * change is about the lease that expires next. */
static int64_t lease_of_step(struct player *p, const struct touch *t, const struct call *call,
			     bool raft_moved)
{
	const struct world *w = player_world(p);
	const struct response *response = call ? call_response(w, call) : NULL;

	if (call)
		return response && !response->error && call->req->kind != REQ_RANGE ? t->lease : 0;
	if (t->lease || t->watcher || raft_moved || w->now_ms == player_mark(p).ms)
		return t->lease;
	return lease_next_to_expire(w);
}

/* ---- the command's own strip ---- */

/* "LOCK grant√ put key√ ►WAIT◄ hold" */
static void lock_strip(struct strip *s, const struct account *a, const struct call *last)
{
	const struct command_account *own = &a->command;
	const struct call *check = account_lock_check(a);
	bool waits = check && check->response->range.n;

	strip_begin(s, STRIP_LOCK, own->start.number,
		    own->start.row == &cmd_lock ? "LOCK" : "CAMPAIGN");
	strip_add(s, "grant lease", true);
	strip_add(s, "put key", check || last->req->kind != REQ_LEASE_GRANT);
	strip_add(s, "wait for older keys",
		  check || (last->req->kind != REQ_LEASE_GRANT && last->req->kind != REQ_TXN));
	strip_add(s, "hold", check && !waits);
	if (last->req->kind == REQ_DELETE_RANGE && check && !waits)
		strip_add(s, "release", true);
	strip_finish(s, own->error.text.n && (!check || waits));
}

static void observer_strip(struct strip *s, const struct command_account *own,
			   const struct call *last)
{
	bool reads = last->req->kind == REQ_RANGE;
	bool watches = reads && last->response && !last->response->error;

	strip_begin(s, STRIP_LOCK, own->start.number, "OBSERVE");
	strip_add(s, "grant lease", true);
	strip_add(s, "get oldest key", reads);
	strip_add(s, "watch", watches);
	strip_finish(s, own->error.text.n && !watches);
}

/* The strip of the latest command wins over an election or repair that began while it ran.  Returns
 * false if the command made no request to a member, or if that is `shown` and has the newest path. */
static bool own_strip(struct strip *s, struct player *p, const struct call *shown)
{
	const struct world *w = player_world(p);
	const struct account *a = &player_shell(p)->account;
	const struct call *call = account_request(a, w);

	if (!call || call->endpoint || a->command.start.row == &cmd_watch)
		return false;
	if (sim_pending(w) && call->ending != ENDED_BY_DEADLINE)
		return false;
	if (a->command.start.observes)
		observer_strip(s, &a->command, call);
	else if (a->command.start.row == &cmd_lock || a->command.start.row == &cmd_elect)
		lock_strip(s, a, call);
	else if (call->req->kind == REQ_MOVE_LEADER ||
		 (shown && shown->id == call->id && call->id == player_recent(p)->path.call))
		return false;
	else /* the account's copy does not advance after the response */
		strip_of_call(s, w, world_recall(w, call->id) ? world_recall(w, call->id) : call);
	return true;
}

/* A repair that has changed no log, or that the heartbeats of a read happened to start. */
static bool is_incidental_repair(const struct path *path, const struct call *call)
{
	return path->kind == PATH_REPAIR && (!path->index || call->req->kind == REQ_RANGE);
}

/* Follows the step as if no client had sent a keep-alive or a read.  The path may be PATH_NONE. */
static struct path path_without_routine(struct player *p)
{
	const struct trace *t = player_trace(p);
	uint64_t step_start = player_mark(p).ntrace;
	struct path path = {0};

	for (uint64_t i = step_start > t->first ? step_start : t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->kind != TRACE_REQUEST || (r->request.req->kind != REQ_LEASE_KEEP_ALIVE &&
						 r->request.req->kind != REQ_RANGE))
			path_read(&path, r);
	}
	return path;
}

static bool is_routine(const struct path *path)
{
	return path->req && (path->req->kind == REQ_LEASE_KEEP_ALIVE ||
			     (path->req->kind == REQ_RANGE && !path->open));
}

/* The newest path, unless that is of a keep-alive or of a lock's read, in a step that is about no request. */
static struct path newest_path_of_step(struct player *p, const struct call *call)
{
	const struct path *path = &player_recent(p)->path;

	if (is_routine(path) && !call &&
	    !account_request(&player_shell(p)->account, player_world(p)))
		return path_without_routine(p);
	return *path;
}

/* Whether the strip's request, election, expiry or repair has come to its end. */
static bool has_ended(const struct strip *s, const struct world *w, const struct path *path)
{
	const struct call *call = world_recall(w, s->id);

	if (call)
		return call->response != NULL;
	if (path->kind == PATH_EXPIRY)
		return stage_is_passed(&w->expiry, STAGE_APPLY);
	return s->current == s->n - 1;
}

/* A step after that end, such as the followers' apply, is at none of the stations. */
static void leave_finished_path(struct strip *s, struct player *p)
{
	const struct world *w = player_world(p);
	const struct path *path = &player_recent(p)->path;
	uint64_t step_start = player_mark(p).events;
	bool is_later_step = last_event_of_path(w, path) <= step_start && w->events > step_start;

	if (is_later_step && has_ended(s, w, path) &&
	    s->stations[s->current].state == STATION_CURRENT)
		s->stations[s->current].state = STATION_PASSED;
}

/* A get that ends a step with the end of a lease, or with a late write, only checks the result.  Returns
 * false if the step is not of that kind. */
static bool checked_strip(struct strip *s, struct player *p, const struct touch *t,
			  const struct call *call, enum subject subject)
{
	const struct world *w = player_world(p);

	if (!call || call->req->kind != REQ_RANGE || !call->response || call->response->error)
		return false;
	if (t->lease && subject == SUBJECT_LEASE && !lessor_find(lessor_in_charge(w), t->lease))
		lease_strip(s, p, t, t->lease);
	else if (t->late_call)
		strip_of_call(s, w, t->late_call);
	else
		return false;
	return true;
}

void strip_of_step(struct strip *s, struct player *p, const struct touch *t,
		   const struct call *call, enum subject subject)
{
	const struct path newest = newest_path_of_step(p, call), *path = &newest;
	bool moved = last_event_of_path(player_world(p), path) > player_mark(p).events;
	bool raft_moved = moved && !path->call && subject == SUBJECT_RAFT;
	int64_t lease = lease_of_step(p, t, call, raft_moved);
	const struct account *a = &player_shell(p)->account;
	const struct call *blamed = account_background_failure(a);
	bool has_command =
	    a->command.start_event >= player_mark(p).events || account_is_continued(a);

	if (checked_strip(s, p, t, call, subject))
		return;
	if (has_command && own_strip(s, p, call) &&
	    !(lease && subject == SUBJECT_LEASE && call && call->id == s->id &&
	      s->kind != STRIP_LOCK))
		return;
	if (call && call->endpoint && call->endpoint != ADDRESS_E1)
		strip_of_endpoint(s, player_world(p), t, call);
	else if (lease && (subject == SUBJECT_LEASE || !call))
		lease_strip(s, p, t, lease);
	else if (t->watcher && (!call || call->req->kind == REQ_AUTHENTICATE) && !raft_moved)
		watch_strip(s, p, world_watch(player_world(p), t->watcher));
	else if (call && (is_incidental_repair(path, call) || (blamed && call->id == blamed->id)))
		strip_of_call(s, player_world(p), call);
	else if (moved || path->open || (call && call->id == path->call) ||
		 (!path->call && sim_pending(player_world(p))))
		strip_of_path(s, player_world(p), path);
	else
		strip_begin(s, STRIP_NONE, 0, "");
	if (s->kind == STRIP_RAFT)
		leave_finished_path(s, p);
}

void strip_of_latest(struct strip *s, struct player *p, const struct touch *t)
{
	const struct world *w = player_world(p);
	const struct call *blamed = account_background_failure(&player_shell(p)->account);
	const struct call *own = account_request(&player_shell(p)->account, w);

	if (own_strip(s, p, NULL))
		return;
	if (own && own->endpoint && own->endpoint != ADDRESS_E1)
		strip_of_endpoint(s, w, t, own);
	else if (blamed)
		strip_of_call(s, w, why_find_call(player_shell(p), blamed->id));
	else
		strip_of_path(s, w, &player_recent(p)->path);
}

/* ---- the user's selection ---- */

static void entry_strip(struct strip *s, struct player *p, const struct touch *t, uint64_t index)
{
	const struct world *w = player_world(p);
	const struct entry *e = entry_at(w, index);
	const struct made *made = recent_entry(player_recent(p), index);
	unsigned disks = entry_disks(w, e).voters;
	bool is_committed = entry_is_committed(w, e), is_told = false;

	for (size_t i = 0; made && i < w->watches.n && !is_told; i++)
		is_told =
		    delivery_is_done(delivery_of_revision(p, &w->watches.v[i], t, made->after));
	strip_begin(s, STRIP_RAFT, 0, "");
	snprintf(s->title, sizeof s->title, "ENTRY %" PRIu64, index);
	strip_add(s, "append", true);
	snprintf(strip_add(s, "WAL fsync", disks > 0)->detail, STRIP_TEXT, " %u of %u", disks,
		 world_conf(w)->nvoters);
	strip_add(s, "commit", is_committed);
	strip_add(s, "apply", made || index <= world_member(w, world_counters_member(w))->applied);
	if (!made || made->after > made->before) {
		station_set_number(strip_add(s, "revision", made), made ? made->after : 0);
		strip_add(s, "watch", is_told);
	}
	strip_finish(s, false);
}

void strip_of_selection(struct strip *s, struct player *p, const struct touch *t,
			struct selection chosen)
{
	const struct world *w = player_world(p);

	if (chosen.kind == SELECT_LEASE)
		lease_strip(s, p, t, chosen.id);
	else if (chosen.kind == SELECT_WATCHER)
		watch_strip(s, p, world_watch(w, (uint32_t)chosen.id));
	else if (t->nentries && entry_at(w, t->entries[0]))
		entry_strip(s, p, t, t->entries[0]);
	else if (chosen.kind == SELECT_KEY)
		strip_begin(s, STRIP_NONE, 0, "");
}
