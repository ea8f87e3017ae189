/* Why a watcher was canceled, or gets no events. */
#include <inttypes.h>
#include <stdio.h>

#include "commands/why/why.h"
#include "shell/interpreter/job.h"
#include "shell/account/watch_phase.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/trace/compaction.h"
#include "sim/endpoints/proxy/proxy.h"

static const char relist_advice[] =
    "Read the keys again with `get`, then watch from the response's revision + 1. ";

/* Whether the latest compaction's sample shows that none of the rows from `from` up to the
 * compaction revision is in the watcher's range. */
static bool missed_nothing(const struct account *a, const struct watch_client *k, int64_t from)
{
	const struct compaction_sample *sample = a->compaction.compaction;

	if (!sample || sample->revision != k->cancel_compact || sample->previous_revision >= from)
		return false;
	for (size_t i = 0; i < sample->n; i++) {
		const struct row *row = sample->rows[i];

		if (row->main < from)
			return true;
		if (key_range_has(k->range, row_key(row)))
			return false;
	}
	return sample->n < COMPACTION_SAMPLE;
}

static void put_compacted(struct buf *out, const struct account *a, const struct watch_client *k)
{
	int64_t from = watch_next_revision(k);
	/* A client that has had no event resumes one revision earlier than it needs to. */
	bool resumed_early = from >= k->cancel_compact && k->from < k->cancel_compact;

	buf_printf(out, " %s revision %" PRId64 ", and ", resumed_early ? "resumed at" : "needed",
		   resumed_early ? k->from : from);
	why_put_compaction(out, a, k->cancel_compact);
}

static void put_relist(struct buf *out, const struct world *w, const struct account *a,
		       const struct watch_client *k)
{
	if (!k->asked_rev && !watch_backlog(w, k).events &&
	    missed_nothing(a, k, watch_next_revision(k)))
		buf_puts(out, "It missed no event, but cannot know that. Progress notifications "
			      "(--progress-notify) make this rarer. ");
	buf_puts(out, relist_advice);
}

/* Explains the denial as that of a read.  Returns false, and appends nothing, if the user may now read
 * the range. */
static bool put_denied(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	const struct request read = {.kind = REQ_RANGE, .user = k->user, .range.range = k->range};
	const struct call call = {.req = &read, .at = k->at, .endpoint = k->endpoint};
	struct question q = why_question(s, &call);

	q.error = auth_check_keys(&q.m->auth, &read, q.m->auth.revision, true);
	if (!q.error)
		return false;
	why_not_allowed(out, &q);
	buf_putc(out, ' ');
	return true;
}

static bool was_compacted(const struct watch_client *k)
{
	return k->cancel_reason == ERR_COMPACTED && k->cancel_compact > 0;
}

bool why_watch_met_outage(const struct watch_client *k)
{
	return k->cancel_reason == ERR_NO_LEADER || k->cancel_reason == ERR_TIMEOUT ||
	       k->cancel_reason == ERR_LEADER_CHANGED;
}

void why_put_cancel_cause(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	if (k->state != WATCH_IS_CANCELED && k->cancel_reason == ERR_NO_LEADER)
		buf_puts(out, " was on a member without a leader, so it lists again. ");
	else if (k->state != WATCH_IS_CANCELED && why_watch_met_outage(k))
		buf_puts(out, " got an error instead of its list, so it lists again. ");
	else if (k->state != WATCH_IS_CANCELED)
		buf_puts(out, " needed a compacted revision, so it lists again. ");
	else if (was_compacted(k))
		put_compacted(out, &s->account, k);
	else if (k->cancel_reason == ERR_NO_LEADER && k->at)
		buf_printf(out,
			   " was on S%u, which had no leader, and etcdctl asks for a member that "
			   "has one. ",
			   k->at);
	else if (k->cancel_reason == ERR_NONE)
		buf_puts(out, " has an empty range, because the end is not greater than the key. ");
	else
		buf_printf(out, " got the error \"%s\". ", error_text(k->cancel_reason));
}

static void put_canceled(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	if ((k->cancel_reason == ERR_WATCH_DENIED || k->cancel_reason == ERR_WATCH_NO_USER) &&
	    put_denied(out, s, k))
		return;
	buf_printf(out, "w%" PRIu32 " was canceled: it", k->number);
	why_put_cancel_cause(out, s, k);
	if (was_compacted(k))
		put_relist(out, s->w, &s->account, k);
}

/* Says so, and returns true, if a resume would need a compacted revision, or would be denied. */
static bool put_futile_resume(struct buf *out, const struct shell *s, const struct watch_client *k,
			      const char *name)
{
	const struct member *m = most_applied_member(endpoint_backend(s->w, k->endpoint));
	struct key_range range = namespace_range(proxy_namespace(s->w, k->endpoint), k->range);
	int64_t next = watch_next_revision(k);

	if (next > 0 && next < m->store.compact_rev)
		buf_printf(out,
			   "Revision %" PRId64
			   " has been compacted, so `resume %s` cannot deliver what it missed. %s",
			   next, name, relist_advice);
	else if (auth_check_range(&m->auth, k->user, m->auth.revision, range))
		buf_printf(out,
			   "`resume %s` would be denied: start a new watch with a --user who may "
			   "read its keys. ",
			   name);
	else
		return false;
	return true;
}

void why_put_watch_advice(struct buf *out, const struct shell *s, const struct watch_client *k,
			  bool with_undo)
{
	char name[sizeof "w4294967295"];

	snprintf(name, sizeof name, "w%" PRIu32, k->number);
	if (k->list_call && why_watch_met_outage(k) &&
	    (with_undo || active_faults_are_simple(&s->account.faults, s->w)))
		why_put_undo(out, s);
	if (k->gone || k->state != WATCH_IS_CANCELED)
		return;
	if (was_compacted(k))
		put_relist(out, s->w, &s->account, k);
	if (k->cancel_reason != ERR_NO_LEADER || put_futile_resume(out, s, k, name))
		return;
	if ((k->nasked || k->confined_to == k->at) && why_put_removed_endpoint(out, s->w, k->at))
		return;
	if (!active_faults_are_simple(&s->account.faults, s->w)) {
		if (with_undo)
			why_put_undo(out, s);
		buf_printf(
		    out,
		    "The watch stays canceled: type `resume %s` once its member has a leader. ",
		    name);
		return;
	}
	bool must_recover = watch_resume_obstacle(s->w, k).kind != OBSTACLE_NONE;

	if (must_recover)
		why_put_recovery(out, s);
	buf_printf(out, "`resume %s` starts the watch again", name);
	/* Without pre-vote, a member that returns deposes the leader, and elections can take longer. */
	buf_puts(out, must_recover ? " if its member has a leader. " : ". ");
}

/* "w1" and "w1", or for the watcher of a `lock` or `elect`, "r2's watcher" and "r2". */
struct watcher_name {
	char subject[104], argument[64];
};

/* NULL: it is not the watcher of a background command. */
static const struct job *waiter_of(const struct shell *s, const struct watch_client *k)
{
	for (size_t i = 0; watch_is_relay(k) && i < s->bg.n; i++)
		if (s->bg.v[i]->relay == k->number)
			return s->bg.v[i];
	return NULL;
}

static struct watcher_name name_of(const struct shell *s, const struct watch_client *k)
{
	const struct job *waiter = waiter_of(s, k);
	struct watcher_name name;
	scoped(buf) word = {0};

	if (waiter && !waiter->number)
		why_put_job_name(&word, waiter);
	else
		buf_printf(&word, "%c%" PRIu64, waiter ? 'r' : 'w',
			   waiter ? waiter->number : k->number);
	snprintf(name.argument, sizeof name.argument, "%s", buf_str(&word));
	snprintf(name.subject, sizeof name.subject, "%s%s%s",
		 k->actor ? "The API server's watch " : "", name.argument,
		 waiter ? "'s watcher" : "");
	return name;
}

static bool put_stalled(struct buf *out, const struct watch_client *k,
			const struct watcher_name *name)
{
	if (k->stalled)
		buf_printf(out,
			   "%s does not read its stream, so its events queue up. "
			   "`resume %s` lets it read. ",
			   name->subject, name->argument);
	return k->stalled;
}

/* Returns k, or its proxy's watch if k's own stream is in order. */
static const struct watch_client *waiting_part(const struct world *w, const struct watch_client *k)
{
	return k->state == WATCH_WAITING ? k : watch_source(w, k);
}

bool why_put_lost_connection(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	struct watcher_name name = name_of(s, k);
	enum watch_phase phase = watch_phase_of(s->w, k);
	const struct watch_client *source = waiting_part(s->w, k);
	const char *state =
	    source->connection.open ? "hears nothing on its connection" : "has no connection";

	if (phase == PHASE_CUT)
		buf_printf(out, "%s is disconnected and gets no events. ", name.subject);
	else if (phase == PHASE_CONNECTING && k->stalled && !k->list_call && !watch_served(s->w, k))
		buf_printf(out,
			   "%s has lost its stream, but is stalled and has not noticed. `resume "
			   "%s` lets it continue. ",
			   name.subject, name.argument);
	else if (phase != PHASE_CONNECTING || put_stalled(out, k, &name))
		return phase == PHASE_CONNECTING;
	else if (k->list_call && k->nlists)
		buf_printf(out, "%s is waiting for its new list. ", name.subject);
	else if (source != k)
		buf_printf(out, "%s depends on the watch of %s, which %s. ", name.subject,
			   address_name(k->endpoint), state);
	else
		buf_printf(out, "%s %s. ", name.subject, state);
	return true;
}

static void put_next_attempt(struct buf *out, const struct world *w, const struct watch_client *k)
{
	int64_t dial_ms = k->waits_for_leader && !k->connection.open ? k->dial_ms : k->retry_ms;

	if (k->stalled)
		return;
	struct obstacle o = watch_obstacle(w, k);
	bool has_obstacle = why_put_obstacle(out, w, o, PRESENT);
	bool is_silent = o.kind == OBSTACLE_PAUSED || o.kind == OBSTACLE_POWERED_OFF ||
			 o.kind == OBSTACLE_LINK_CUT;

	if (dial_ms <= w->now_ms || (k->connection.open ? !is_silent : has_obstacle))
		return;
	buf_puts(out, is_silent
			  ? "The connection times out in "
			  : "Its client waits between attempts to connect, and tries again in ");
	time_put_clock(out, dial_ms - w->now_ms);
	buf_puts(out, ". ");
}

void why_put_reconnection(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	struct watcher_name name = name_of(s, k);

	if (k->state != WATCH_IS_CUT)
		put_next_attempt(out, s->w, waiting_part(s->w, k));
	else if (!put_futile_resume(out, s, k, name.argument))
		buf_printf(out, "`resume %s` reconnects it at the first revision that it missed. ",
			   name.argument);
}

/* Returns false if the watcher's member, or its proxy's, is not missing any of its events. */
static bool put_lagging(struct buf *out, const struct world *w, const struct watch_client *k,
			const struct watcher_name *name)
{
	unsigned member = watch_lagging_member(w, k);

	if (!member)
		return false;
	buf_printf(out,
		   "%s is synced with S%u, which lags at revision %" PRId64
		   ": it has neither the new events nor an error. ",
		   name->subject, member, world_member(w, member)->store.current_rev);
	return true;
}

static bool put_delayed(struct buf *out, const struct world *w, const struct watch_client *k,
			const struct watcher_name *name)
{
	const struct watch_client *source = watch_source(w, k);

	if (!source->at || !w->link[source->at][LINK_CLIENT].delay_max_ms ||
	    !watch_backlog(w, source).events)
		return false;
	buf_printf(out, "%s waits for an event that the link from S%u delays. ", name->subject,
		   source->at);
	return true;
}

static bool put_early(struct buf *out, const struct world *w, const struct watch_client *k,
		      const struct watcher_name *name)
{
	if (!k->at || watch_next_revision(k) <= world_member(w, k->at)->store.current_rev + 1)
		return false;
	buf_printf(out,
		   "%s waits for revision %" PRId64 ", but S%u is only at %" PRId64
		   ": it misses earlier writes, without an error. ",
		   name->subject, watch_next_revision(k), k->at,
		   world_member(w, k->at)->store.current_rev);
	return true;
}

bool why_watcher_is_silent(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	struct watcher_name name = name_of(s, k);

	switch (watch_phase_of(s->w, k)) {
	case PHASE_CANCELED:
		if (watch_is_relay(k)) /* its command reports the error */
			return false;
		put_canceled(out, s, k);
		return true;
	case PHASE_CUT:
	case PHASE_CONNECTING:
		why_put_lost_connection(out, s, k);
		why_put_reconnection(out, s, k);
		return true;
	case PHASE_STALLED:
	case PHASE_VICTIM:
		return put_stalled(out, k, &name);
	case PHASE_SYNCED:
		return put_lagging(out, s->w, k, &name) || put_delayed(out, s->w, k, &name) ||
		       put_early(out, s->w, k, &name);
	case PHASE_UNSYNCED:
		break;
	}
	return false;
}

bool why_put_held_api_server(struct buf *out, const struct shell *s)
{
	for (size_t i = s->w->watches.n; i > 0; i--) {
		const struct watch_client *k = &s->w->watches.v[i - 1];
		bool is_open = k->actor && !k->gone && k->state != WATCH_IS_CANCELED;

		if (is_open && watch_is_held(s->w, k) && why_watcher_is_silent(out, s, k))
			return true;
	}
	return false;
}

/* A range with a * is no mistake if a key matches it. */
static bool has_matched_nothing(const struct world *w, const struct watch_client *k)
{
	return !k->nevents && !why_range_has_keys(&most_applied_member(w)->store, k->range);
}

void why_watcher(struct buf *out, const struct shell *s, const struct watch_client *k)
{
	if (watch_is_relay(k) && (!waiter_of(s, k) || k->state == WATCH_IS_CANCELED)) {
		buf_puts(out, "The command no longer waits on that watcher. ");
		return;
	}
	if (k->gone) {
		buf_printf(out, "w%" PRIu32 " has been stopped. ", k->number);
		if (key_range_is_empty(k->range))
			why_put_range_mistake(out, k->range);
		return;
	}
	if (why_watcher_is_silent(out, s, k))
		return;
	struct watcher_name name = name_of(s, k);

	buf_printf(out, "%s watches ", name.subject);
	why_put_range(out, k->range);
	buf_printf(out, " on %s", address_name(watch_address(k)));
	if (watch_phase_of(s->w, k) != PHASE_SYNCED || watch_backlog(s->w, k).events)
		buf_puts(out, ", and is catching up. ");
	else
		buf_printf(out, " from revision %" PRId64 ", and is synced. ",
			   k->from > 0 ? k->from : k->seen + 1);
	if (has_matched_nothing(s->w, k) && !watch_backlog(s->w, k).events)
		why_put_range_mistake(out, k->range);
}

void why_put_mistaken_watcher(struct buf *out, const struct shell *s)
{
	scoped(buf) mistake = {0};

	for (size_t i = s->w->watches.n; i > 0 && !mistake.n; i--) {
		const struct watch_client *k = &s->w->watches.v[i - 1];
		bool was_just_rejected =
		    k->number == s->account.command.start.watcher && key_range_is_empty(k->range);

		if (k->actor || (k->gone && !was_just_rejected) || !has_matched_nothing(s->w, k))
			continue;
		if (why_put_range_mistake(&mistake, k->range))
			buf_printf(out, "w%" PRIu32 " has had no event. %s", k->number, mistake.p);
	}
}

void why_put_unsent_keys(struct buf *out, const struct world *w, const struct watch_client *k)
{
	if (k->gone || k->informer || k->nevents || !k->at || k->endpoint)
		return;
	if (watch_phase_of(w, k) != PHASE_SYNCED || watch_backlog(w, k).events)
		return;
	const struct mvcc *store = &world_member(w, k->at)->store;

	if (!k->range.end.n && (!k->range.key.n || bytes_eq(k->range.key, BYTES("\0"))))
		buf_puts(out, "An empty key does not stand for all keys: --prefix watches them. ");
	else if (why_range_has_keys(store, k->range))
		buf_printf(out, "A watch sends changes, not the keys that exist: `get` them%s. ",
			   k->asked_rev ? "" : ", or give --rev");
	else
		why_put_longer_keys(out, store, k->range, "watches");
}
