#include "tui/model/strip.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#include "commands/why/why.h"
#include "kube/components/view.h"
#include "commands/etcdctl/rows.h"
#include "sim/cluster/sim.h"
#include "tui/model/entry.h"
#include "tui/model/request_path.h"
#include "tui/model/lease_life.h"
#include "tui/model/watch_status.h"
#include "sim/endpoints/kine/kine.h"

/* ---- building ---- */

static void begin(struct strip *s, enum strip_kind kind, uint64_t id, const char *title)
{
	*s = (struct strip){.kind = kind, .id = id, .current = -1};
	snprintf(s->title, sizeof s->title, "%s", title);
}

/* The last station that is reached becomes the current one. */
static struct station *add(struct strip *s, const char *name, bool reached)
{
	if (reached)
		s->current = s->n;
	s->stations[s->n] =
	    (struct station){.name = name, .state = reached ? STATION_PASSED : STATION_AHEAD};
	return &s->stations[s->n++];
}

static void set_number(struct station *station, int64_t number)
{
	if (number > 0)
		snprintf(station->detail, STRIP_TEXT, " %" PRId64, number);
}

/* The count includes the leader's own disk, so it is left out until an ack has arrived. */
static void set_count(struct station *station, const struct world *w, const struct path *path)
{
	if (path->acks <= 1 && strcmp(station->name, "ack") == 0)
		return;
	if (path->acks < path->needed && station->state == STATION_PASSED)
		snprintf(station->detail, STRIP_TEXT, " %u of %u", path->acks,
			 world_conf(w)->nvoters);
}

static void finish(struct strip *s, bool failed)
{
	if (s->current >= 0)
		s->stations[s->current].state = failed ? STATION_FAILED : STATION_CURRENT;
}

/* ---- requests and Raft ---- */

static bool has_passed(const struct path *path, const char *stage)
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

	begin(s, STRIP_RAFT, path->call,
	      titles[path->kind] && !only_reads ? titles[path->kind] : "REQUEST");
	for (int i = 0; path_stage_name(path->kind, i); i++) {
		struct station *station =
		    add(s, path_stage_name(path->kind, i), path->done >> i & 1);

		if (i == path->current && path->failed < 0 && path->kind != PATH_REPAIR &&
		    path_stage_counts(path->kind, i))
			set_count(station, w, path);
	}
	if (path->failed >= 0)
		s->current = (uint8_t)path->failed;
	finish(s, path->failed >= 0);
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

	begin(s, STRIP_READ, call->id,
	      path->kind == PATH_READ_SERIALIZABLE ? "SERIALIZABLE READ" : "READ");
	add(s, "client", true);
	if (path->kind == PATH_READ_LINEARIZABLE) {
		set_number(add(s, "ReadIndex",
			       looked_up || has_passed(path, "ReadIndex") ||
				   (response && response->error == ERR_DEADLINE)),
			   (int64_t)path->read_index);
		struct station *majority =
		    add(s, "majority", looked_up || path->acks > 1 || (response && path->acks));
		if (!looked_up)
			set_count(majority, w, path);
	}
	if (is_revision_error(response))
		add(s, response->error == ERR_COMPACTED ? "compacted" : "future revision", true);
	if (response &&
	    (response->error == ERR_PERMISSION_DENIED || response->error == ERR_USER_EMPTY))
		add(s, "permission", true);
	add(s, "keyIndex", ok);
	add(s, "bbolt", found);
	add(s, "reply", ok && call->state == CALL_DONE);
	finish(s, response && response->error);
}

static void compact_strip(struct strip *s, const struct path *path, const struct call *call,
			  const struct response *response)
{
	bool done = has_passed(path, "apply") && !is_revision_error(response);
	bool replied = done && call->state == CALL_DONE, physical = call->req->compaction.physical;
	bool removed = physical ? done : replied && !(response && response->error);

	begin(s, STRIP_COMPACT, call->id, "COMPACT");
	add(s, "client", true);
	add(s, "Raft", has_passed(path, "append"));
	if (is_revision_error(response))
		add(s, response->error == ERR_COMPACTED ? "compacted" : "future revision", true);
	if (!physical) /* etcd responds first, and removes the rows in the background */
		add(s, "reply", replied);
	add(s, "keyIndex", removed);
	add(s, "bbolt", removed);
	if (physical)
		add(s, "reply", replied);
	finish(s, response && response->error);
}

static void strip_of_path(struct strip *s, const struct world *w, const struct path *path)
{
	const struct call *call = path->call ? world_call(w, path->call) : NULL;

	if (path->kind == PATH_NONE)
		begin(s, STRIP_NONE, 0, "");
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

/* ---- endpoints that are not members ---- */

static void add_proxy(struct strip *s, const struct world *w, const struct call *call)
{
	const struct call *forwarded = world_call(w, call->forwarded);
	bool may_hit = call->req->kind == REQ_RANGE && call->req->range.serializable;

	add(s, address_name(call->endpoint), call->arrived);
	if (may_hit)
		add(s,
		    !call->arrived    ? "cache"
		    : call->forwarded ? "cache miss"
				      : "cache hit",
		    call->arrived);
	if (forwarded)
		add(s, address_name(forwarded->at), forwarded->arrived);
}

static void add_kine(struct strip *s, const struct call *call, bool inserted)
{
	bool accepted = call->arrived && !(call->response && call->response->error == ERR_OTHER);

	add(s, "recognise", call->arrived);
	add(s, "SELECT", accepted && call->req->kind <= REQ_COMPACTION);
	if (request_is_write(call->req))
		add(s, "INSERT", inserted);
}

static void endpoint_strip(struct strip *s, const struct world *w, const struct touch *t,
			   const struct call *call)
{
	const struct response *r = call->response;
	bool kine = call->endpoint == ADDRESS_K1;
	int64_t revision = r ? r->header.revision : kine ? kine_last_id(w) : 0;
	bool inserted = kine && call->arrived && revision > call->rev_before;

	begin(s, STRIP_ENDPOINT, call->id,
	      request_is_write(call->req)    ? "WRITE"
	      : call->req->kind == REQ_RANGE ? "READ"
					     : "REQUEST");
	add(s, "client", true);
	if (kine)
		add_kine(s, call, inserted);
	else
		add_proxy(s, w, call);
	add(s, "reply", r && !r->error);
	if (inserted) {
		add(s, "poll", kine_polled_id(w) >= revision);
		add(s, "watch", t->event_revision >= revision);
	}
	finish(s, r && r->error);
}

/* ---- Kubernetes ---- */

/* The first station is the writer's name, in printable ASCII. */
static void add_writer(struct strip *s, struct bytes name)
{
	enum { WRITER_MAX = sizeof "replicaset-controller" - 1, ELLIPSIS = 2 };
	char *text = add(s, "", true)->detail;
	bool fits = name.n <= WRITER_MAX;

	snprintf(text, STRIP_TEXT, "%.*s%s", fits ? (int)name.n : WRITER_MAX - ELLIPSIS, name.p,
		 fits ? "" : "..");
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

	begin(s, STRIP_KUBE, path->call, "WRITE");
	add_writer(s, kube_short_name(write->client));
	for (size_t i = 0; i < sizeof stages / sizeof *stages; i++) {
		bool passed = has_passed(path, stages[i]);

		/* A failure is shown at the first stage that the write did not pass. */
		add(s, stages[i], passed || (failed && before));
		before = passed;
	}
	if (write->compare_failed)
		add(s, "compare", true);
	else if (failed && path->revision)
		add(s, "reply", true);
	else
		add(s, "watch", has_passed(path, "watch"));
	finish(s, failed || write->compare_failed);
}

void strip_of_kube_step(struct strip *s, struct player *p, const struct touch *t,
			const struct call *call)
{
	struct request_path followed;

	if (call && call->endpoint && call->endpoint != ADDRESS_E1) {
		endpoint_strip(s, player_world(p), t, call);
	} else if (!request_path_read(&followed, p, call)) {
		begin(s, STRIP_NONE, 0, "");
		return;
	} else if (call) {
		strip_of_path(s, player_world(p), &followed.path);
	} else {
		object_write_strip(s, &followed);
	}
	s->kind = STRIP_KUBE;
}

/* ---- watches ---- */

static void add_rejection(struct strip *s, const struct watch_client *k, int64_t from,
			  enum watch_phase phase)
{
	bool listed = phase != PHASE_CANCELED;

	set_number(add(s, "from", true), from);
	struct station *compacted = add(s, "compacted at", true);
	set_number(compacted, k->cancel_compact);
	compacted->state = STATION_FAILED;
	if (!k->informer)
		return;
	add(s, "list again", listed);
	set_number(add(s, "from", listed), listed ? k->from : 0);
	add(s, "synced", phase == PHASE_SYNCED);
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

	set_number(add(s, k->from > 0 ? "from" : "from now", true), k->from);
	add(s, "not compacted", served || (k->endpoint && phase != PHASE_CONNECTING));
	add(s, "unsynced", behind || replayed);
	add(s, "replay", replayed);
	add(s, "synced", phase == PHASE_SYNCED);
}

static void watch_strip(struct strip *s, struct player *p, const struct watch_client *k)
{
	enum watch_phase phase = watch_phase_of(player_world(p), k);
	int64_t rejected = watch_rejected_revision(p, k);

	begin(s, STRIP_WATCH, k->number, "");
	snprintf(s->title, sizeof s->title, "WATCH w%u", k->number);
	if (phase == PHASE_CUT) {
		add(s, "cut", true);
		set_number(add(s, "resume from", false), watch_next_revision(k));
		add(s, "replay", false);
		add(s, "synced", false);
	} else if (rejected) {
		add_rejection(s, k, rejected, phase);
	} else if (phase == PHASE_CANCELED) {
		add(s, "canceled", true);
	} else {
		add_connection(s, p, k, phase);
	}
	finish(s, phase == PHASE_CUT || phase == PHASE_CANCELED);
}

/* ---- leases ---- */

enum { LEASE_STATION_ATTACH = 1 };

static void lease_strip(struct strip *s, struct player *p, const struct touch *t, int64_t id)
{
	struct lease_life life;

	lease_life_read(&life, p, id);
	const struct lease_change *end = lease_life_end(&life);
	const struct lease_change *renewal = lease_life_find(&life, LEASE_CHANGE_KEEP_ALIVE);
	const struct lease_change *start =
	    renewal ? renewal : lease_life_find(&life, LEASE_CHANGE_GRANT);
	bool attaches = !end && t->nrows && t->rows[0].kind == TOUCH_WRITTEN &&
			row_lease(t->rows[0].row) == id && t->written_ms == life.w->now_ms;

	begin(s, STRIP_LEASE, (uint64_t)id, "");
	snprintf(s->title, sizeof s->title, "LEASE %" PRIx64, (uint64_t)id);
	add(s, "grant", true);
	add(s, "attach", life.nkeys > 0);
	add(s, "keep-alive", renewal != NULL);
	add(s, "countdown", !attaches && (!start || life.w->now_ms > start->ms));
	add(s, "expiry", end && end->kind == LEASE_CHANGE_EXPIRY);
	add(s, "revoke", !life.lease || (end && has_passed(&player_recent(p)->path, "append")));
	add(s, "delete", life.deleted_at != 0);
	if (life.deleted_at && t->event_revision >= life.deleted_at)
		add(s, "watch", true);
	if (attaches)
		s->current = LEASE_STATION_ATTACH;
	finish(s, false);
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

	begin(s, STRIP_LOCK, own->start.number, own->start.row == &cmd_lock ? "LOCK" : "CAMPAIGN");
	add(s, "grant lease", true);
	add(s, "put key", check || last->req->kind != REQ_LEASE_GRANT);
	add(s, "wait for older keys",
	    check || (last->req->kind != REQ_LEASE_GRANT && last->req->kind != REQ_TXN));
	add(s, "hold", check && !waits);
	if (last->req->kind == REQ_DELETE_RANGE && check && !waits)
		add(s, "release", true);
	finish(s, own->error.text.n && (!check || waits));
}

/* For a request without a path in the trace: it reached no member, or did so too long ago. */
static void outline_strip(struct strip *s, const struct call *call)
{
	begin(s, STRIP_RAFT, call->id,
	      request_is_write(call->req)    ? "WRITE"
	      : call->req->kind == REQ_RANGE ? "READ"
					     : "REQUEST");
	add(s, "client", true);
	add(s, address_name(call->at), call->arrived);
	add(s, "reply", call->response && !call->response->error);
	finish(s, call->response && call->response->error);
}

/* The strip of the step's command wins over an election or repair that began while it ran.  Returns
 * false if the command made no request to a member, or if that is `shown` and has the newest path. */
static bool own_strip(struct strip *s, struct player *p, const struct call *shown)
{
	const struct world *w = player_world(p);
	const struct account *a = &player_shell(p)->account;
	const struct call *call =
	    a->command.start_event >= player_mark(p).events ? account_request(a, w) : NULL;
	struct request_path own;

	if (!call || call->endpoint || sim_pending(w) || a->command.start.row == &cmd_watch)
		return false;
	if (a->command.start.row == &cmd_lock || a->command.start.row == &cmd_elect)
		lock_strip(s, a, call);
	else if (call->req->kind == REQ_MOVE_LEADER ||
		 (shown && shown->id == call->id && call->id == player_recent(p)->path.call))
		return false;
	else if (call->arrived && request_path_read(&own, p, call))
		strip_of_path(s, w, &own.path);
	else
		outline_strip(s, call);
	return true;
}

/* A repair that has changed no log, or that the heartbeats of a read happened to start. */
static bool is_incidental_repair(const struct path *path, const struct call *call)
{
	return path->kind == PATH_REPAIR && (!path->index || call->req->kind == REQ_RANGE);
}

/* The newest path, unless that is of a keep-alive in a step whose command made no request. */
static struct path newest_path_of_step(struct player *p, const struct call *call)
{
	struct path path = player_recent(p)->path;

	if (path.kind == PATH_KEEP_ALIVE && !call &&
	    !account_request(&player_shell(p)->account, player_world(p)))
		path_without_keep_alives(&path, p);
	return path;
}

/* A step after the end of a request, such as the followers' apply, is at none of its stations. */
static void leave_finished_path(struct strip *s, struct player *p)
{
	const struct path *path = &player_recent(p)->path;
	uint64_t step_start = player_mark(p).events;

	if (!path->open && path->event <= step_start && player_world(p)->events > step_start &&
	    s->current >= 0 && s->stations[s->current].state == STATION_CURRENT)
		s->stations[s->current].state = STATION_PASSED;
}

/* A get that ends a step with the end of a lease, or with a late write, only checks the result.  Returns
 * false if the step is not of that kind. */
static bool checked_strip(struct strip *s, struct player *p, const struct touch *t,
			  const struct call *call, enum subject subject)
{
	const struct world *w = player_world(p);
	struct request_path late;

	if (!call || call->req->kind != REQ_RANGE || !call->response || call->response->error)
		return false;
	if (t->lease && subject == SUBJECT_LEASE && !lessor_find(lessor_in_charge(w), t->lease))
		lease_strip(s, p, t, t->lease);
	else if (t->late_call && request_path_read(&late, p, t->late_call))
		strip_of_path(s, w, &late.path);
	else
		return false;
	return true;
}

void strip_of_step(struct strip *s, struct player *p, const struct touch *t,
		   const struct call *call, enum subject subject)
{
	const struct path newest = newest_path_of_step(p, call), *path = &newest;
	bool moved = path->event > player_mark(p).events;
	bool raft_moved = moved && !path->call && subject == SUBJECT_RAFT;
	int64_t lease = lease_of_step(p, t, call, raft_moved);
	struct request_path own;

	if (checked_strip(s, p, t, call, subject))
		return;
	if (own_strip(s, p, call) && !(lease && subject == SUBJECT_LEASE && call &&
				       call->id == s->id && s->kind != STRIP_LOCK))
		return;
	if (call && call->endpoint && call->endpoint != ADDRESS_E1)
		endpoint_strip(s, player_world(p), t, call);
	else if (lease && (subject == SUBJECT_LEASE || !call))
		lease_strip(s, p, t, lease);
	else if (t->watcher && (!call || call->req->kind == REQ_AUTHENTICATE) && !raft_moved)
		watch_strip(s, p, world_watch(player_world(p), t->watcher));
	else if (call && is_incidental_repair(path, call) && request_path_read(&own, p, call))
		strip_of_path(s, player_world(p), &own.path);
	else if (moved || path->open || (call && call->id == path->call) ||
		 (!path->call && sim_pending(player_world(p))))
		strip_of_path(s, player_world(p), path);
	else
		begin(s, STRIP_NONE, 0, "");
	if (s->kind == STRIP_RAFT)
		leave_finished_path(s, p);
}

/* ---- the user's selection ---- */

static void entry_strip(struct strip *s, struct player *p, const struct touch *t, uint64_t index)
{
	const struct world *w = player_world(p);
	const struct entry *e = entry_at(w, index);
	const struct made *made = recent_entry(player_recent(p), index);
	bool is_committed = entry_is_committed(w, e), is_told = false;

	for (size_t i = 0; i < w->watches.n && !is_told; i++)
		for (size_t k = 0; k < t->nrows && t->rows[k].number == (int64_t)index; k++)
			is_told = is_told || delivery_is_done(
						 delivery_of(p, &w->watches.v[i], t->rows[k].row));
	begin(s, STRIP_RAFT, 0, "");
	snprintf(s->title, sizeof s->title, "ENTRY %" PRIu64, index);
	add(s, "append", true);
	snprintf(add(s, "WAL fsync", entry_disks(w, e) > 0)->detail, STRIP_TEXT, " %u of %u",
		 entry_disks(w, e), w->nmembers);
	add(s, "commit", is_committed);
	add(s, "apply", made || index <= world_member(w, world_counters_member(w))->applied);
	if (!made || made->after > made->before) {
		set_number(add(s, "revision", made), made ? made->after : 0);
		add(s, "watch", is_told);
	}
	finish(s, false);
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
		begin(s, STRIP_NONE, 0, "");
}

/* ---- reading ---- */

int strip_stations_jumped(const struct strip *before, const struct strip *after)
{
	bool same = before->kind == after->kind && before->id == after->id &&
		    (after->kind != STRIP_WATCH ||
		     strcmp(before->stations->name, after->stations->name) == 0);
	int n = 0;

	if (after->kind == STRIP_RAFT || after->kind == STRIP_KUBE ||
	    (!same && after->kind == STRIP_LEASE))
		return 0;
	for (int i = same ? before->current + 1 : 0; i < after->current; i++)
		n += after->stations[i].state == STATION_PASSED;
	return n;
}

void strip_rewind(struct strip *s, int n)
{
	while (n > 0 && s->current > 0) {
		s->stations[s->current--].state = STATION_AHEAD;
		n -= s->stations[s->current].state == STATION_PASSED;
		s->stations[s->current].state = STATION_CURRENT;
	}
}

bool strip_is_before(const struct strip *s, const char *name)
{
	for (int i = s->current + 1; i < s->n; i++)
		if (strcmp(s->stations[i].name, name) == 0)
			return true;
	return false;
}

/* Names from etcd's source, such as keyIndex and bbolt, keep their spelling. */
static void put_emphasised(struct buf *out, const char *name)
{
	bool keep = strcmp(name, "bbolt") == 0;

	for (const char *c = name; *c; c++)
		keep = keep || isupper((unsigned char)*c);
	for (; *name; name++)
		buf_putc(out, keep ? *name : (char)toupper((unsigned char)*name));
}

void station_put(struct buf *out, const struct station *station)
{
	static const char *const marks[][2] = {
	    [STATION_AHEAD] = {"", ""},
	    [STATION_PASSED] = {"", "√"},
	    [STATION_CURRENT] = {"►", "◄"},
	    [STATION_FAILED] = {"×", ""},
	};

	buf_puts(out, marks[station->state][0]);
	if (station->state == STATION_CURRENT || station->state == STATION_FAILED)
		put_emphasised(out, station->name);
	else
		buf_puts(out, station->name);
	buf_puts(out, station->detail);
	buf_puts(out, marks[station->state][1]);
}
