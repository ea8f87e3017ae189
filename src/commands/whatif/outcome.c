#include "commands/whatif/outcome.h"

#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/invariants/check.h"

/* --- a write */

uint64_t outcome_find_entry(const struct member *m, uint64_t call, uint64_t after)
{
	for (uint64_t i = server_last_index(m); call && i > after; i--) {
		const struct entry *e = server_entry(m, i);

		if (e && e->payload && e->payload->call == call)
			return i;
	}
	return 0;
}

/* An applied entry can vanish only through an injected bug. */
static bool still_has(const struct member *m, const struct call_progress *a)
{
	const struct entry *e = server_entry(m, a->index);

	if (m->applied < a->index || (e && e->term != a->term))
		return false;
	if (a->revision_after == a->revision_before || a->revision_after <= m->store.compact_rev)
		return true;
	uint64_t i = mvcc_row_at_or_after(&m->store, (struct revision){a->revision_after, 0});
	return i < mvcc_row_count(&m->store) && mvcc_row(&m->store, i)->main == a->revision_after;
}

/* A lease to which the entry has attached a key, and that no longer exists; 0 if there is none. */
static int64_t find_ended_lease(const struct member *m, const struct call_progress *a)
{
	const struct mvcc *store = &m->store;

	if (a->revision_after == a->revision_before)
		return 0;
	for (uint64_t i = mvcc_row_at_or_after(store, (struct revision){a->revision_after, 0});
	     i < mvcc_row_count(store) && mvcc_row(store, i)->main == a->revision_after; i++)
		if (row_lease(mvcc_row(store, i)) &&
		    !lessor_find(&m->lessor, row_lease(mvcc_row(store, i))))
			return row_lease(mvcc_row(store, i));
	return 0;
}

/* The lease that a key which the entry has written had at the start; 0 if there is none. */
static int64_t find_former_lease(const struct mvcc *store, const struct call_progress *p,
				 const struct world *start)
{
	for (uint64_t i = mvcc_row_at_or_after(store, (struct revision){p->revision_after, 0});
	     i < mvcc_row_count(store) && mvcc_row(store, i)->main == created_revision(p); i++) {
		const struct row *former =
		    mvcc_get(&most_applied_member(start)->store, row_key(mvcc_row(store, i)), 0);

		if (former && row_lease(former))
			return row_lease(former);
	}
	return 0;
}

/* Terms never decrease along a log, so no entry is committed after one of a later term. */
static void judge_uncommitted(struct command_outcome *out, const struct world *w)
{
	const struct member *newest = most_applied_member(w);

	for (unsigned n = 1; n <= w->nmembers; n++) {
		const struct member *m = world_member(w, n);
		uint64_t index = outcome_find_entry(m, out->facts.write_call, newest->applied);

		out->is_in_log |= index > 0;
		out->is_pending |= index && server_entry(m, index)->term >= newest->applied_term;
	}
}

/* `base` is the outcome without a fault; NULL in that run itself. */
static void judge_write(struct command_outcome *out, const struct world *w,
			const struct world *start, const struct command_outcome *base)
{
	const struct facts *f = &out->facts;
	const struct member *newest = most_applied_member(w);
	bool is_expected = base && base->effect == WHATIF_STORED;

	if (f->progress.has_effect)
		out->effect = still_has(newest, &f->progress) ? WHATIF_STORED : WHATIF_LOST;
	else if (is_expected && !(write_is_applied(f) && out->response == WHATIF_OK))
		out->effect = WHATIF_LOST;
	out->former_lease =
	    base ? base->former_lease : find_former_lease(&newest->store, &f->progress, start);
	if (out->effect == WHATIF_STORED)
		out->ended_lease = find_ended_lease(newest, &f->progress);
	else if (out->effect == WHATIF_LOST && !lessor_find(&newest->lessor, out->former_lease))
		out->ended_lease = out->former_lease;
	if (!write_is_applied(f))
		judge_uncommitted(out, w);
	out->is_dropped = f->write_call && !write_is_applied(f) && !out->is_pending &&
			  !(base && write_is_applied(&base->facts));
}

/* --- a read */

/* Whether a get of the current revision covers a key that changed after that revision, before it began. */
static bool covers_change_after(const struct facts *f, const struct mvcc *store, int64_t revision)
{
	const struct request *req = f->request;

	if (!req || req->kind != REQ_RANGE || req->range.revision)
		return false;
	for (uint64_t i = mvcc_row_at_or_after(store, (struct revision){revision + 1, 0});
	     i < mvcc_row_count(store) && mvcc_row(store, i)->main <= f->begin_revision; i++)
		if (key_range_has(req->range.range, row_key(mvcc_row(store, i))))
			return true;
	return false;
}

/* That a member may be at: the one of the start, unless a running member still lags behind it. */
static int64_t oldest_revision(const struct observer *o)
{
	const struct world *w = o->sh->w;
	int64_t oldest = o->shared->start_revision;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->condition == MEMBER_UP &&
		    w->members[i]->store.current_rev < oldest)
			oldest = w->members[i]->store.current_rev;
	return oldest;
}

/* --- the watchers */

/* The changes that the watcher is to get after the revision `after`, up to and including `last`. */
static uint64_t count_changes(const struct mvcc *store, const struct watch_client *c, int64_t after,
			      int64_t last)
{
	uint64_t n = 0;

	for (uint64_t i = mvcc_row_at_or_after(store, (struct revision){after + 1, 0});
	     i < mvcc_row_count(store) && mvcc_row(store, i)->main <= last; i++) {
		const struct row *r = mvcc_row(store, i);

		n += r->main >= c->asked_rev && key_range_has(c->range, row_key(r)) &&
		     !(row_is_tombstone(r) ? c->no_delete : c->no_put);
	}
	return n;
}

static enum watch_trouble trouble_of(struct outcome *out, const struct observer *o,
				     const struct watch_client *c, const struct comparison *runs)
{
	const struct watch_client *before = world_watch(runs->start->sh->w, c->number);
	const struct mvcc *store = &most_applied_member(o->sh->w)->store;
	uint64_t received = c->number <= o->received.n ? o->received.v[c->number - 1] : 0;
	int64_t start = o->shared->start_revision;

	if (c->state == WATCH_IS_CANCELED)
		return WATCHER_CANCELED;
	if ((c->got_old && !(before && before->got_old)) ||
	    (c->got_twice && !(before && before->got_twice)))
		return WATCHER_GETS_MORE;
	if (c->informer || store->compact_rev > start)
		return WATCHERS_COMPLETE; /* a list, or the compaction, has replaced events */
	uint64_t changes = count_changes(store, c, start, INT64_MAX);
	out->has_watched |= changes > 0;
	if (received >= changes)
		return received == changes ? WATCHERS_COMPLETE : WATCHER_GETS_MORE;
	return received < count_changes(store, c, start, c->seen) ? WATCHER_MISSES
								  : WATCHER_IS_BEHIND;
}

static bool is_judged(const struct watch_client *watcher, const struct comparison *c)
{
	const struct watch_client *before = world_watch(c->start->sh->w, watcher->number);

	for (size_t i = 0; i < c->troubled.n; i++)
		if (c->troubled.v[i] == watcher->number)
			return false;
	return !watcher->actor && !(before && (before->gone || before->state == WATCH_IS_CANCELED));
}

static void judge_watchers(struct outcome *out, const struct observer *o,
			   const struct comparison *c)
{
	const struct world *w = o->sh->w;

	for (size_t i = 0; i < w->watches.n && !out->trouble; i++)
		if (is_judged(&w->watches.v[i], c)) {
			out->trouble = trouble_of(out, o, &w->watches.v[i], c);
			out->watcher = w->watches.v[i].number;
		}
}

/* --- the locks */

static bool has_key(const struct world *w, struct bytes key)
{
	return mvcc_get(&most_applied_member(w)->store, key, 0) != NULL;
}

static bool contends(const struct job *j)
{
	return recipe(j) && recipe(j)->key.n && !recipe(j)->keeps_alive;
}

/* While a command runs under a lock, the job has that command's row. */
static bool has_won(const struct job *j)
{
	return j->wait == WAIT_SIGNAL || !j->row->holds;
}

/* A client whose key is gone may not know it, but it holds nothing. */
static bool holds(const struct world *w, const struct job *j)
{
	return contends(j) && has_won(j) && has_key(w, recipe(j)->key);
}

static bool is_late_waiter(const struct world *w, const struct job *j)
{
	return contends(j) && !has_won(j) && recipe(j)->before.n && !has_key(w, recipe(j)->before);
}

/* Whether the job is a holder that was running at the start. */
static bool is_other_holder(const struct observer *o, const struct job *j)
{
	return j->command <= o->shared->start_command && holds(o->sh->w, j);
}

static struct contender contender_of(const struct job *j)
{
	struct bytes name = {recipe(j)->prefix.p, recipe(j)->prefix.n - 1};
	const char *kind = recipe(j)->is_lock ? cmd_lock.holds : cmd_elect.holds;

	return (struct contender){.command = j->command,
				  .number = j->number,
				  .client = j->client,
				  .kind = kind,
				  .lock = name};
}

/* Both lists of holders are in the order of the background, which a job never changes. */
static void judge_holders(struct holders *h, const struct observer *o, const struct comparison *c)
{
	size_t expected = 0;

	for (size_t i = 0; i < o->sh->bg.n; i++) {
		const struct job *j = o->sh->bg.v[i];

		if (!is_other_holder(o, j))
			continue;
		if (h->n < HOLDERS_NAMED)
			h->named[h->n] = contender_of(j);
		h->n++;
		for (; expected < c->holders.n && c->holders.v[expected].command < j->command;
		     expected++)
			if (!h->loser.command)
				h->loser = c->holders.v[expected];
		if (expected < c->holders.n && c->holders.v[expected].command == j->command)
			expected++;
		else if (!h->winner.command)
			h->winner = contender_of(j);
	}
	if (expected < c->holders.n && !h->loser.command)
		h->loser = c->holders.v[expected];
}

static void judge_locks(struct outcome *out, const struct observer *o, const struct comparison *c)
{
	judge_holders(&out->holders, o, c);
	for (size_t i = 0; i < o->sh->bg.n; i++) {
		const struct job *j = o->sh->bg.v[i];

		out->has_late_waiter |= is_late_waiter(o->sh->w, j);
		for (size_t k = 0; k < c->ncommands; k++)
			if (j->command == o->facts[k].command && holds(o->sh->w, j))
				out->of[k].held = contender_of(j).lock;
	}
	if (c->baseline && c->baseline->has_late_waiter)
		out->has_late_waiter = false;
}

/* --- the leases */

/* When the leader will find a lease expired, in ms since the start; -1 if it has no time for it. */
static int64_t due_ms(const struct observer *o, int64_t id)
{
	enum { CHECK_MS = 500 };
	const struct world *w = o->sh->w;
	const struct member *leader = world_leader(w) ? world_member(w, world_leader(w)) : NULL;
	const struct lease *l = leader ? lessor_find(&leader->lessor, id) : NULL;

	if (!l || l->expiry_ms == LEASE_NEVER)
		return -1;
	int64_t left_ms = l->expiry_ms - server_clock_ms(leader, w->next_lessor_ms);
	int64_t checks = left_ms > 0 ? (left_ms + CHECK_MS - 1) / CHECK_MS : 0;

	return w->next_lessor_ms + checks * CHECK_MS - o->shared->start_ms;
}

/* --- the whole run */

bool outcome_lease_is_gone(const struct facts *f)
{
	const struct response *r = f->response;

	return r && f->request && f->request->kind == REQ_LEASE_KEEP_ALIVE &&
	       (r->error == ERR_LEASE_NOT_FOUND || (!r->error && r->keep_alive.ttl <= 0));
}

/* etcdctl exits with status 0 when it gives up a lease. */
static bool is_failed_renewal(const struct facts *f)
{
	const struct response *r = f->response;

	return r && r->kind == REQ_LEASE_KEEP_ALIVE && (r->error || r->keep_alive.ttl <= 0);
}

static enum whatif_response response_of(const struct facts *f, size_t index,
					const struct comparison *c)
{
	if (c->kind[index] == COMMAND_WAIT)
		return WHATIF_OK;
	if (!f->ended)
		return WHATIF_WAITING;
	bool has_given_up = c->kind[index] == COMMAND_STREAM && !c->row[index]->holds;

	return f->failed || is_failed_renewal(f) || has_given_up ? WHATIF_ERROR : WHATIF_OK;
}

static struct command_outcome judge_command(const struct observer *o, size_t index,
					    const struct comparison *c)
{
	const struct command_outcome *base = c->baseline ? &c->baseline->of[index] : NULL;
	const struct facts *f = &o->facts[index];
	struct command_outcome out = {.facts = *f, .response = response_of(f, index, c)};

	/* A command with several writes has no one write that is stored or lost. */
	if ((base ? &base->facts : f)->writes > 1)
		out.facts.progress = (struct call_progress){0};
	else
		judge_write(&out, o->sh->w, c->start->sh->w, base);
	const struct mvcc *store = &most_applied_member(o->sh->w)->store;

	out.is_stale = f->response && !f->response->error &&
		       covers_change_after(f, store, f->response->header.revision);
	out.reads_a_change = covers_change_after(f, store, oldest_revision(o));
	return out;
}

static const struct violation *violation_of(const struct shell *sh)
{
	return sh->checker ? check_violation(sh->checker) : NULL;
}

struct outcome outcome_at_end(const struct observer *o, const struct comparison *c)
{
	struct outcome out = {.cluster = o->cluster, .leader = world_leader(o->sh->w)};

	for (size_t i = 0; i < c->ncommands; i++) {
		out.of[i] = judge_command(o, i, c);
		out.has_late_response |= out.of[i].response == WHATIF_WAITING && c->baseline &&
					 c->baseline->of[i].response == WHATIF_OK;
	}
	for (size_t i = 0; i < FOLLOWED_LEASES; i++) {
		const struct followed_lease *l = &o->shared->leases[i];

		out.lease_due_ms[i] =
		    i < o->shared->nleases && l->outlasts_runs ? due_ms(o, l->id) : -1;
	}
	judge_watchers(&out, o, c);
	judge_locks(&out, o, c);
	if (violation_of(o->sh) && !violation_of(c->start->sh))
		out.violated = violation_of(o->sh)->rule;
	return out;
}

/* Where a command's session renews its lease; 0 if it has none. */
static unsigned address_of_session(const struct world *w, uint32_t command)
{
	for (size_t i = 0; i < w->lease_streams.n; i++)
		if (w->lease_streams.v[i].number && w->lease_streams.v[i].command == command)
			return w->lease_streams.v[i].address;
	return 0;
}

static unsigned find_shared_member(const struct shell *sh)
{
	unsigned shared = 0, contenders = 0;

	for (size_t i = 0; i < sh->bg.n; i++) {
		if (!contends(sh->bg.v[i]))
			continue;
		unsigned address = address_of_session(sh->w, sh->bg.v[i]->command);

		if (contenders && address != shared)
			return 0;
		contenders++;
		shared = address;
	}
	return contenders > 1 && sh->w->nmembers > 1 && !address_is_endpoint(shared) ? shared : 0;
}

static bool held_at_start(const struct comparison *c, uint32_t command)
{
	const struct shell *sh = c->start->sh;

	for (size_t i = 0; i < sh->bg.n; i++)
		if (sh->bg.v[i]->command == command && holds(sh->w, sh->bg.v[i]))
			return true;
	return false;
}

static void find_contenders(const struct observer *o, struct comparison *c)
{
	for (size_t i = 0; i < c->start->sh->bg.n && !c->lock; i++)
		if (contends(c->start->sh->bg.v[i]))
			c->lock = contender_of(c->start->sh->bg.v[i]).kind;
	for (size_t i = 0; i < o->sh->bg.n; i++)
		if (is_other_holder(o, o->sh->bg.v[i]))
			vec_push(&c->holders, contender_of(o->sh->bg.v[i]));
	for (size_t i = 0; i < c->holders.n; i++)
		c->holders.v[i].is_new = !held_at_start(c, c->holders.v[i].command);
	c->shared_member = find_shared_member(c->start->sh);
	if (find_shared_member(o->sh) != c->shared_member) /* whatif's own commands contend too */
		c->shared_member = 0;
}

static void find_troubled_watchers(const struct observer *o, struct comparison *c)
{
	const struct world *w = o->sh->w;

	for (size_t i = 0; i < w->watches.n; i++) {
		if (!is_judged(&w->watches.v[i], c))
			continue;
		enum watch_trouble trouble =
		    trouble_of(&(struct outcome){0}, o, &w->watches.v[i], c);

		if (!c->troubled.n)
			c->first_trouble = trouble;
		if (trouble)
			vec_push(&c->troubled, w->watches.v[i].number);
	}
}

void outcome_of_baseline(struct outcome *out, const struct observer *o, struct comparison *c)
{
	const struct command_row *second = c->row[WHATIF_SECOND];

	c->baseline = NULL;
	c->holders.n = c->troubled.n = 0;
	if (second && (second->stream || second->holds) && !o->facts[WHATIF_SECOND].ended)
		c->kind[WHATIF_SECOND] = COMMAND_STREAM;
	find_troubled_watchers(o, c);
	find_contenders(o, c);
	*out = outcome_at_end(o, c);
	c->baseline = out;
}
