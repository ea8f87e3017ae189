/* Lines about requests, watchers and connections (narrate.h). */
#include <inttypes.h>

#include "base/text.h"
#include "modes/serve/activity/narrate.h"

/* Rejections cost a client nothing, so they must not be able to fill the disk. */
enum { RECORDED_FAILURES_MAX = 10000 };

void narrate_failure(void *serving, const struct connection *c, const char *what,
		     const char *reason)
{
	struct serving *sv = serving;
	const char *who = c->name[0] ? c->name : c->peer;

	activity_add(&sv->activity, ACTIVITY_FAILURE, (struct activity_subject){.client = who},
		     "%s at S%u: %s failed: %s", who, c->member, what, reason);
	if (sv->failures++ < RECORDED_FAILURES_MAX)
		recording_comment(&sv->feed.recording, sv->activity.failure.p);
}

void narrate_close(void *serving, const struct connection *c)
{
	struct serving *sv = serving;

	if (c->introduced)
		activity_add(&sv->activity, ACTIVITY_ROUTINE,
			     (struct activity_subject){.client = c->name}, "%s %s from S%u",
			     c->name, c->hung_up ? "disconnects" : "is disconnected", c->member);
}

/* ---- requests ---- */

void narrate_request(struct exchange *x, const struct request *r)
{
	const struct activity *a = &x->sv->activity;

	buf_clear(&x->brief);
	if (activity_is_verbose(a))
		rpc_put_brief(&x->brief, r);
	x->in_followed_prefix = a->filter.n && request_touches_prefix(r, buf_bytes(&a->filter));
}

/* Only a lease's first renewal gets a line; the line of its expiry counts them. */
static void put_renewal(struct buf *out, const struct serving *sv, const struct response *r)
{
	const struct lease_use *use = lease_uses_find(&sv->leases, r->keep_alive.id);

	if (!r->keep_alive.ttl) {
		buf_puts(out, "TTL 0: lease not found");
	} else if (use && use->renewals == 1) {
		rpc_put_outcome(out, r);
		buf_puts(out, " (further keep-alives are not shown)");
	}
}

void narrate_response(const struct exchange *x, const struct answer *a)
{
	struct activity *log = &x->sv->activity;
	const struct response *r = a->response;
	bool renews = !r->error && r->kind == REQ_LEASE_KEEP_ALIVE;
	bool failed = r->error || (renews && !r->keep_alive.ttl);
	struct activity_subject about = {.client = x->from.name};
	scoped(buf) outcome = {0};

	if (!failed && !activity_is_verbose(log))
		return;
	if (x->in_followed_prefix)
		about.keys.key = buf_bytes(&log->filter);
	if (renews)
		put_renewal(&outcome, x->sv, r);
	else
		rpc_put_outcome(&outcome, r);
	if (outcome.n)
		activity_add(
		    log, failed ? ACTIVITY_FAILURE : ACTIVITY_ROUTINE, about,
		    "r%" PRIu64 " %s at S%u: %s -> %s", a->number, x->from.name, x->from.member,
		    x->brief.n ? x->brief.p : rpc_method_name(x->stream->method), outcome.p);
	if (r->error)
		buf_clear(&log->failure); /* the simulator's `why` has the details */
}

void narrate_abandoned(const struct exchange *x)
{
	static const char reason[] = "ended without a response";

	if (x->stream->code != RPC_CANCELED)
		return;
	activity_add(&x->sv->activity, ACTIVITY_FAILURE,
		     (struct activity_subject){.client = x->from.name},
		     "r%" PRIu64 " %s at S%u: %s %s", x->call, x->from.name, x->from.member,
		     x->brief.n ? x->brief.p : rpc_method_name(x->stream->method), reason);
	x->sv->activity.reason = reason;
}

/* ---- watchers ---- */

static const struct watch_client *watcher_of(const struct subscription *w)
{
	return world_watch(serving_world(w->exchange->sv), w->number);
}

static void add_watcher_line(const struct subscription *w, enum activity_kind kind,
			     struct key_range keys, const char *text)
{
	const struct exchange *x = w->exchange;

	activity_add(&x->sv->activity, kind, (struct activity_subject){x->from.name, keys},
		     "w%" PRIu32 " %s at S%u: %s", w->number, x->from.name, x->from.member, text);
}

static uint64_t hash_keys(struct key_range keys)
{
	return bytes_hash(keys.key) * 31 + bytes_hash(keys.end);
}

/* Replaces the oldest.  False: too many have ended at this moment, as when a member of Kubernetes'
 * etcd is killed, and a line for each would hide all others. */
static bool remember_end(const struct subscription *w)
{
	struct activity *a = &w->exchange->sv->activity;
	struct ended_watcher *oldest = a->ended;

	for (struct ended_watcher *e = a->ended; e < a->ended + ACTIVITY_ENDED_WATCHERS; e++)
		if (oldest->number && (!e->number || e->ms < oldest->ms))
			oldest = e;
	if (oldest->number && oldest->ms == a->now_ms)
		return false;
	*oldest = (struct ended_watcher){hash_keys(watcher_of(w)->range), a->now_ms, w->number,
					 w->exchange->from.member};
	return true;
}

/* A client resumes with a new watcher of the same keys, from a revision.  NULL: this is none. */
static struct ended_watcher *find_predecessor(const struct subscription *w,
					      const struct watch_create *create)
{
	struct activity *a = &w->exchange->sv->activity;

	for (struct ended_watcher *e = a->ended; e < a->ended + ACTIVITY_ENDED_WATCHERS; e++)
		if (e->number && create->revision && e->keys_hash == hash_keys(create->range) &&
		    e->member != w->exchange->from.member)
			return e;
	return NULL;
}

void narrate_watch(const struct subscription *w, const struct watch_create *create)
{
	struct ended_watcher *before = find_predecessor(w, create);
	scoped(buf) text = {0};

	rpc_put_watch(&text, create);
	if (before) {
		buf_printf(&text, " (was w%" PRIu32 " at S%u)", before->number, before->member);
		before->number = 0;
	}
	add_watcher_line(w, before ? ACTIVITY_NOTABLE : ACTIVITY_ROUTINE, create->range, text.p);
}

void narrate_unwatch(const struct subscription *w)
{
	const struct exchange *x = w->exchange;

	if (watcher_of(w)->state == WATCH_IS_CANCELED)
		return;
	bool is_cut = remember_end(w) && !x->stream->connection &&
		      world_member(serving_world(x->sv), x->from.member)->condition != MEMBER_UP;
	add_watcher_line(w, is_cut ? ACTIVITY_NOTABLE : ACTIVITY_ROUTINE, watcher_of(w)->range,
			 is_cut ? "closed with its connection" : "closed");
}

static void narrate_note(const struct subscription *w, const struct watch_note *note)
{
	struct key_range keys = watcher_of(w)->range;
	scoped(buf) text = {0};

	if (note->kind == NOTE_EVENT) {
		const struct row *row = note->event.row;
		keys = (struct key_range){.key = row_key(row)};
		buf_puts(&text, row_is_tombstone(row) ? "DELETE " : "PUT ");
		text_word(&text, keys.key);
		buf_printf(&text, " at revision %" PRId64, row->main);
	} else if (note->kind == NOTE_PROGRESS) {
		buf_printf(&text, "progress to revision %" PRId64, note->revision);
	} else if (note->kind == NOTE_CANCELED) {
		buf_printf(&text, "canceled: %s", rpc_status_of(note->reason).text);
		if (note->revision)
			buf_printf(&text, " (compact revision %" PRId64 ")", note->revision);
	}
	if (text.n)
		add_watcher_line(w,
				 note->kind == NOTE_CANCELED ? ACTIVITY_FAILURE : ACTIVITY_ROUTINE,
				 keys, text.p);
}

void narrate_watch_notes(const struct subscription *w, const struct watch_note *notes, size_t n)
{
	if (notes->kind == NOTE_CANCELED || activity_is_verbose(&w->exchange->sv->activity))
		for (size_t i = 0; i < n; i++)
			narrate_note(w, &notes[i]);
}
