/* How watchers reconnected while a command ran, and which events they got or missed (sentences.h). */
#include <inttypes.h>

#include "commands/why/story/sentences.h"
#include "shell/account/watch_phase.h"
#include "shell/interpreter/job.h"
#include "sim/cluster/sim.h"

/* The user's watchers to which something happened during the command. */
struct affected_watchers {
	const struct watch_client *last; /* NULL: there is none */
	int64_t count;
};

static struct affected_watchers find_watchers(const struct narrator *n,
					      bool (*matches)(const struct watch_client *,
							      uint64_t start_event))
{
	struct affected_watchers found = {0};

	for (size_t i = 0; i < n->w->watches.n; i++) {
		const struct watch_client *k = &n->w->watches.v[i];

		if (!k->actor && matches(k, n->account->command.start_event)) {
			found.last = k;
			found.count++;
		}
	}
	return found;
}

/* "w3", or "w3 and 2 other watchers" */
static void put_affected(struct buf *out, struct affected_watchers found)
{
	buf_printf(out, "w%" PRIu32, found.last->number);
	if (found.count > 1)
		buf_printf(out, " and %" PRId64 " other watcher%s", found.count - 1,
			   plural(found.count - 1));
}

/* ---- connections ---- */

static bool has_moved(const struct watch_client *k, uint64_t start_event)
{
	return k->connection.moved.from && k->connection.moved.event > start_event;
}

void tell_resume(struct narrator *n)
{
	const struct trace_record *resume = account_effect(n->account, EFFECT_WATCH_RESUME);
	const struct watch_client *resumed =
	    resume ? world_watch(n->w, resume->watch.watcher) : NULL;

	if (!resumed || resumed->state == WATCH_IS_CANCELED ||
	    resumed->number == n->account->command.start.watcher)
		return;
	if (resume->watch.revision && resume->watch.revision < resumed->cancel_compact)
		return; /* an informer, which had to list again */

	buf_printf(n->out, "w%" PRIu32 " resumed on %s from revision %" PRId64 ". ",
		   resume->watch.watcher,
		   address_name(resume->endpoint ? resume->endpoint : resume->member),
		   resume->watch.revision);
	int64_t others =
	    find_watchers(n, has_moved).count - has_moved(resumed, n->account->command.start_event);

	if (others)
		buf_printf(n->out,
			   "%" PRId64 " other watcher%s also reconnected to another member. ",
			   others, plural(others));
	if (narrator_offer(n) && resume->watch.is_early && !resumed->got_old)
		buf_puts(n->out, RESUMES_EARLY " ");
}

/* ---- events ---- */

/* Whether one watcher got all the events, and the first is from before its start. */
static bool began_with_old_event(const struct narrator *n, const struct watch_client *k)
{
	const struct deliveries *d = &n->account->command.deliveries;

	return d->nwatchers == 1 && k->got_old && k->nevents == d->events &&
	       account_effect(n->account, EFFECT_WATCH_RESUME);
}

void tell_events(struct narrator *n)
{
	const struct deliveries *d = &n->account->command.deliveries;

	if (!d->events || n->told.events)
		return;
	const struct watch_client *k = world_watch(n->w, d->watchers[0]);

	put_watchers(n->out, d);
	buf_printf(n->out, " got %" PRIu64 " event%s%s", d->events, d->events == 1 ? "" : "s",
		   d->nwatchers > 1 ? " in all" : "");
	if (d->first_revision == d->last_revision)
		buf_printf(n->out, ", of revision %" PRId64, d->first_revision);
	else
		buf_printf(n->out, ", of revisions %" PRId64 " to %" PRId64, d->first_revision,
			   d->last_revision);
	buf_puts(n->out, d->replayed == d->events ? ", replayed from the store. " : ". ");
	if (narrator_offer(n) && began_with_old_event(n, k) && !n->is_for_why)
		buf_printf(n->out,
			   "Revision %" PRId64 " is from before w%" PRIu32
			   " started: `why w%" PRIu32 "` explains this etcd bug. ",
			   d->first_revision, k->number, k->number);
}

/* Whether a lost write may have had the same revision as the told one. */
static bool may_repeat_revisions(const struct world *w)
{
	return w->nclusters || w->cfg.bugs;
}

/* Whether the told write is from an earlier command, and k's events began with it or before it. */
static bool got_earlier_write(const struct narrator *n, const struct watch_client *k,
			      const struct row *row)
{
	int64_t revision = n->told.revision;

	if (may_repeat_revisions(n->w))
		return false;
	if (k->lost_delete.revision >= revision)
		return false; /* its stream may have skipped that revision */
	return revision <= n->account->command.start_revision && k->first_seen <= revision &&
	       watch_wants(k, row_key(row), row_is_tombstone(row));
}

/* Whether k, which now starts after the told revision, may have got its event, or has listed its result. */
static bool got_write(const struct narrator *n, const struct watch_client *k, const struct row *row)
{
	const struct deliveries *d = &n->account->command.deliveries;
	bool got_events = k->nevents && (d->more_watchers || got_earlier_write(n, k, row));

	for (size_t i = 0; i < d->nwatchers; i++)
		got_events |= d->watchers[i] == k->number;
	return got_events || (k->listed_rev >= n->told.revision && !may_repeat_revisions(n->w));
}

/* Whether the told write is in k's range, and k starts after it without having got its event. */
static bool missed_write(const struct narrator *n, const struct watch_client *k)
{
	const struct mvcc *store = &world_member(n->w, world_counters_member(n->w))->store;
	uint64_t i = mvcc_row_at_or_after(store, (struct revision){.main = n->told.revision});
	const struct row *row = i < mvcc_row_count(store) ? mvcc_row(store, i) : NULL;

	return k->at && k->state == WATCH_LIVE && k->from > n->told.revision && row &&
	       key_range_has(k->range, row_key(row)) && !got_write(n, k, row);
}

void tell_missed_events(struct narrator *n)
{
	if (n->is_for_why || !n->told.revision || sim_pending(n->w) || sim_under_way(n->w))
		return;
	for (size_t i = 0; i < n->w->watches.n && i < CLIENTS_READ; i++) {
		const struct watch_client *k = &n->w->watches.v[i];

		if (k->gone || k->actor || k->state == WATCH_IS_CANCELED ||
		    watch_source(n->w, k)->endpoint)
			continue;
		if (missed_write(n, k)) {
			buf_printf(n->out,
				   "w%" PRIu32 " got no event: it waits for revision %" PRId64 ". ",
				   k->number, watch_next_revision(k));
			return;
		}
		if (watch_backlog(n->w, watch_source(n->w, k)).events &&
		    why_watcher_is_silent(n->out, n->sh, k)) {
			n->told.silent_watcher = k->number;
			return;
		}
	}
}

void tell_held_watches(struct narrator *n)
{
	if (n->is_for_why || n->told.silent_watcher || why_put_held_api_server(n->out, n->sh))
		return;
	for (size_t i = 0; i < n->sh->bg.n && i < CLIENTS_READ; i++) {
		const struct job *j = n->sh->bg.v[i];
		const struct watch_client *k = j->relay ? world_watch(n->w, j->relay) : NULL;
		bool is_own = j->command == n->account->command.start.number;

		if (k && !is_own && watch_is_held(n->w, k) && why_lock_waits(n->out, n->sh, j))
			return;
	}
}

static bool has_missed_delete(const struct watch_client *k, uint64_t start_event)
{
	return k->lost_delete.event > start_event;
}

void tell_missed_deletes(struct narrator *n)
{
	struct affected_watchers missed = find_watchers(n, has_missed_delete);

	if (!missed.count || n->is_for_why)
		return;
	put_affected(n->out, missed);
	buf_printf(n->out,
		   " missed a delete at the compacted revision, and got no error: `why w%" PRIu32
		   "` explains this bug of etcd 3.4. ",
		   missed.last->number);
	narrator_accept(n);
}
