#include "tui/model/touch.h"

#include <inttypes.h>
#include <stdio.h>

#include "commands/why/why.h"
#include "sim/cluster/trace/compaction.h"
#include "tui/model/watch_status.h"
#include "tui/model/lease_life.h"

enum { RECORDS_READ = 4096, REPLAY_ROWS_READ = 1000 };

struct reader {
	struct touch *t;
	struct player *p;
	const struct world *w;
	const struct trace *trace;
	uint64_t first; /* record */
	const struct mvcc *store;
};

const struct response *call_response(const struct world *w, const struct call *call)
{
	if (call->response || !call->at || call->at > w->nmembers)
		return call->response;
	const struct waiting *waiting = server_waiting(world_member(w, call->at), call->id);
	return waiting && waiting->phase == AWAITS_REPLY ? waiting->response : NULL;
}

static bool same_revision(const struct row *a, const struct row *b)
{
	return revision_cmp(row_revision(a), row_revision(b)) == 0;
}

bool store_has_row(const struct mvcc *store, const struct row *row)
{
	uint64_t i = mvcc_row_at_or_after(store, row_revision(row));

	return i < mvcc_row_count(store) && same_revision(mvcc_row(store, i), row);
}

const struct touched_row *touch_find(const struct touch *t, const struct row *row)
{
	for (size_t i = 0; i < t->nrows; i++)
		if (same_revision(t->rows[i].row, row))
			return &t->rows[i];
	return NULL;
}

static bool is_full(const struct touch *t)
{
	return t->nrows == TOUCH_ROWS_MAX;
}

static void add(struct touch *t, const struct row *row, enum touch_kind kind, int64_t number)
{
	if (row && !is_full(t) && !touch_find(t, row))
		t->rows[t->nrows++] =
		    (struct touched_row){.row = row, .kind = kind, .number = number};
}

/* The key's newest row at or below a revision, which may be a tombstone; NULL if none is stored. */
static const struct row *stored_row(const struct mvcc *store, struct bytes key, int64_t revision)
{
	const struct row *newest = store_index_find(&store->index, key);
	const struct row *row = newest ? row_at(newest, revision) : NULL;

	return row && store_has_row(store, row) ? row : NULL;
}

/* ---- the request ---- */

static void add_copies(const struct reader *r, const struct row *const *rows, size_t n,
		       enum touch_kind kind, int64_t number)
{
	for (size_t i = 0; i < n && i < TOUCH_ROWS_MAX; i++)
		add(r->t, stored_row(r->store, row_key(rows[i]), rows[i]->main), kind, number);
}

static void read_range(const struct reader *r, const struct range_request *q,
		       const struct range_response *found, int64_t current)
{
	int64_t revision = q->revision > 0 ? q->revision : current;

	if (q->count_only) {
		snprintf(r->t->remark, TOUCH_TEXT,
			 "counted %" PRId64 " in keyIndex; no row is read", found->count);
		return;
	}
	add_copies(r, found->kvs, found->n, TOUCH_READ, revision);
	if (found->count)
		return;
	const struct row *tombstone =
	    q->range.end.n ? NULL : stored_row(r->store, q->range.key, revision);
	if (tombstone)
		add(r->t, tombstone, TOUCH_READ, revision);
	else if (!r->t->remark[0])
		snprintf(r->t->remark, TOUCH_TEXT, "no such key at revision %" PRId64, revision);
}

static void describe_comparison(char *out, const struct compare *c, const struct row *live,
				bool succeeded)
{
	static const char *const targets[] = {[COMPARE_VERSION] = "version",
					      [COMPARE_CREATE] = "create",
					      [COMPARE_MOD] = "mod",
					      [COMPARE_LEASE] = "lease"};
	static const char *const relations[] = {
	    [COMPARE_EQUAL] = "", [COMPARE_GREATER] = "> ", [COMPARE_LESS] = "< "};
	const char *branch = succeeded ? "then" : "else";

	if (c->target == COMPARE_VALUE || c->target == COMPARE_LEASE)
		snprintf(out, TOUCH_TEXT, "%s test %s: %s",
			 c->target == COMPARE_VALUE ? "value" : "lease",
			 succeeded ? "holds" : "fails", branch);
	else if (succeeded || c->result == COMPARE_NOT_EQUAL)
		snprintf(out, TOUCH_TEXT, "%s is %" PRId64 ": %s", targets[c->target],
			 compare_number(live, c->target), branch);
	else
		snprintf(out, TOUCH_TEXT, "%s is %" PRId64 ", not %s%" PRId64 ": else",
			 targets[c->target], compare_number(live, c->target), relations[c->result],
			 c->number);
}

/* Marks the comparison that decided: the first that failed, or the first of all. */
static void read_compares(const struct reader *r, const struct txn_request *q, int64_t revision,
			  bool succeeded)
{
	for (size_t i = 0; i < q->ncompares && revision >= r->store->compact_rev; i++) {
		const struct compare *c = &q->compares[i];
		const struct row *row = stored_row(r->store, c->range.key, revision);
		const struct row *live = row && !row_is_tombstone(row) ? row : NULL;

		if (c->range.end.n || c->target > COMPARE_LEASE || c->result > COMPARE_NOT_EQUAL ||
		    compare_holds(c, live) != succeeded)
			continue;
		describe_comparison(r->t->comparison, c, live, succeeded);
		add(r->t, row, TOUCH_COMPARED, 0);
		if (!row)
			snprintf(r->t->remark, TOUCH_TEXT, "no key yet, %.80s", r->t->comparison);
		return;
	}
}

static void read_txn(const struct reader *r, const struct call *call,
		     const struct response *response)
{
	const struct txn_request *q = &call->req->txn;
	const struct call_progress *p = &call->progress;
	const struct request *branch = response->txn.succeeded ? q->success : q->failure;

	read_compares(
	    r, q, stage_is_passed(p, STAGE_APPLY) ? p->revision_before : response->header.revision,
	    response->txn.succeeded);
	for (size_t i = 0; i < response->txn.n; i++)
		if (branch[i].kind == REQ_RANGE)
			read_range(r, &branch[i].range, &response->txn.responses[i].range,
				   response->txn.responses[i].header.revision);
}

static void read_rejection(const struct reader *r, const struct request *q, enum error error)
{
	if (q->kind != REQ_RANGE && q->kind != REQ_COMPACTION)
		return;
	int64_t revision = q->kind == REQ_RANGE ? q->range.revision : q->compaction.revision;

	if (error == ERR_FUTURE_REV)
		snprintf(r->t->remark, TOUCH_TEXT, "revision %" PRId64 " %s in the future",
			 revision, revision > r->store->current_rev ? "is" : "was");
	else if (error == ERR_COMPACTED && revision == r->store->compact_rev)
		snprintf(r->t->remark, TOUCH_TEXT, "already compacted at %" PRId64, revision);
	else if (error == ERR_COMPACTED)
		snprintf(r->t->remark, TOUCH_TEXT,
			 "revision %" PRId64 " is below compacted %" PRId64, revision,
			 r->store->compact_rev);
	r->t->rejected = r->t->remark[0];
}

static void remark_if_stale(const struct reader *r, const struct call *call,
			    const struct response *response)
{
	struct question q = why_question(player_shell(r->p), call);

	if (!why_is_stale(&q, response))
		return;
	snprintf(r->t->remark, TOUCH_TEXT, "stale: the cluster is at revision %" PRId64,
		 why_newest_member(&q)->store.current_rev);
	r->t->rejected = true;
}

static void read_call(const struct reader *r, const struct call *call)
{
	const struct response *response = call_response(r->w, call);
	const struct request *q = call->req;

	if (!response || call->at != r->t->member)
		return;
	if (response->error)
		read_rejection(r, q, response->error);
	else if (q->kind == REQ_RANGE)
		read_range(r, &q->range, &response->range, response->header.revision);
	else if (q->kind == REQ_TXN)
		read_txn(r, call, response);
	else if (q->kind == REQ_PUT && response->put.prev)
		add_copies(r, &response->put.prev, 1, TOUCH_PREVIOUS, 0);
	else if (q->kind == REQ_DELETE_RANGE)
		add_copies(r, response->del.prevs, response->del.nprevs, TOUCH_PREVIOUS, 0);
	else if (q->kind == REQ_LEASE_TIME_TO_LIVE &&
		 lessor_find(lessor_in_charge(r->w), q->time_to_live.id))
		r->t->lease = q->time_to_live.id;
	else if (q->kind == REQ_DEFRAGMENT && response->size_before_defrag)
		snprintf(r->t->remark, TOUCH_TEXT,
			 "file rewritten: %" PRId64 " bytes before, %" PRId64 " now",
			 response->size_before_defrag, world_member(r->w, call->at)->file_size);
	if (!response->error && q->kind == REQ_RANGE)
		remark_if_stale(r, call, response);
}

/* ---- the trace ---- */

/* The newest rows come first. */
static void mark_late(struct touch *t, const struct row *row, const struct call *call)
{
	for (size_t i = 0; i < t->nrows; i++)
		t->rows[i].is_late |= same_revision(t->rows[i].row, row);
	if (!t->late_call)
		t->late_call = call;
}

static void read_apply(const struct reader *r, const struct trace_record *record)
{
	const struct trace_apply *apply = &record->apply;
	const struct proposal *proposal = apply->entry->payload;
	const struct call *call = proposal ? world_recall(r->w, proposal->call) : NULL;
	uint64_t i =
	    mvcc_row_at_or_after(r->store, (struct revision){.main = apply->revision_after + 1});

	for (; i > 0 && !is_full(r->t) && mvcc_row(r->store, i - 1)->main > apply->revision_before;
	     i--) {
		const struct row *row = mvcc_row(r->store, i - 1);

		add(r->t, row, TOUCH_WRITTEN, (int64_t)apply->index);
		r->t->written_ms = record->ms > r->t->written_ms ? record->ms : r->t->written_ms;
		if (call && call_is_applied_late(call))
			mark_late(r->t, row, call);
	}
}

static void read_compaction(const struct reader *r, const struct compaction_sample *sample)
{
	r->t->removed += sample->rows_before - sample->rows_after;
	for (size_t i = 0; i < sample->n; i++)
		add(r->t, sample->rows[i],
		    store_has_row(r->store, sample->rows[i]) ? TOUCH_KEPT : TOUCH_REMOVED,
		    sample->revision);
}

static void read_store_records(const struct reader *r)
{
	for (uint64_t i = r->trace->end; i > r->first && !is_full(r->t); i--) {
		const struct trace_record *record = trace_get(r->trace, i - 1);

		if (record->member != r->t->member)
			continue;
		if (record->kind == TRACE_APPLY && record->apply.entry)
			read_apply(r, record);
		else if (record->kind == TRACE_COMPACTION)
			read_compaction(r, record->compaction);
		else if (record->kind == TRACE_EVENT && record->delivery.replayed)
			add_copies(r, &record->delivery.event->row, 1, TOUCH_REPLAYED,
				   record->delivery.watcher);
	}
}

/* The rows that the member has read for the watchers with --prev-kv. */
static void read_previous_rows(const struct reader *r)
{
	for (uint64_t i = r->trace->end; i > r->first && !is_full(r->t); i--) {
		const struct trace_record *record = trace_get(r->trace, i - 1);

		if (record->kind != TRACE_EVENT || record->member != r->t->member ||
		    !record->delivery.event->prev)
			continue;
		const struct watch_client *k = world_watch(r->w, record->delivery.watcher);

		if (k && k->prev_kv && !k->actor)
			add_copies(r, &record->delivery.event->prev, 1, TOUCH_PREVIOUS, 0);
	}
}

static void note_watcher(const struct reader *r, uint32_t number)
{
	const struct watch_client *k = world_watch(r->w, number);

	if (k && !k->gone && !k->actor)
		r->t->watcher = k->number;
}

/* A revoke is traced even if there was no such lease. */
static bool is_known_lease(const struct reader *r, int64_t id)
{
	const struct lease_change *newest = player_shell(r->p)->account.leases.newest;

	return id && ((newest && newest->lease == id) || lessor_find(lessor_in_charge(r->w), id));
}

/* A long wait leaves the end of a lease outside the records that are read. */
static int64_t lease_ended_in_step(const struct reader *r)
{
	const struct lease_change *change = player_shell(r->p)->account.leases.newest;

	for (; change && change->event > player_mark(r->p).events; change = change->previous)
		if (change->kind >= LEASE_CHANGE_EXPIRY && !lease_change_is_noise(change))
			return change->lease;
	return 0;
}

static void read_subjects(const struct reader *r, bool renews)
{
	for (uint64_t i = r->first; i < r->trace->end; i++) {
		const struct trace_record *record = trace_get(r->trace, i);

		if (record->kind == TRACE_EVENT) {
			r->t->events++;
			r->t->event_revision = record->delivery.revision;
		}
		if (record->kind == TRACE_WATCH || record->kind == TRACE_WATCH_REQUEST)
			note_watcher(r, record->watch.watcher);
		else if (record->kind == TRACE_LEASE && is_known_lease(r, record->lease.id) &&
			 (renews || record->lease.news != LEASE_RENEWED))
			r->t->lease = record->lease.id;
		else if (record->kind == TRACE_TRUNCATE)
			r->t->truncation = record;
	}
}

static bool has_just_listed(struct player *p, const struct watch_client *k)
{
	const struct path *path = &player_recent(p)->path;
	bool step_reads =
	    path->req && path->req->kind == REQ_RANGE && path->event > player_mark(p).events;

	return step_reads && k->informer && !k->list_call && k->seen == k->listed_rev;
}

/* Rows that the member has read for a watcher and not yet delivered, and those of a new list. */
static void read_watcher(const struct reader *r, const struct watch_client *k)
{
	const struct watcher *served = watch_served(r->w, k);

	if (k->at != r->t->member)
		return;
	if (has_just_listed(r->p, k))
		add_copies(r, k->cache.v, k->cache.n, TOUCH_LISTED, k->number);
	if (k->state != WATCH_REPLAYING || !served)
		return;
	uint64_t end = mvcc_row_at_or_after(r->store, (struct revision){.main = served->min_rev});
	for (uint64_t i = end; i > 0 && end - i < REPLAY_ROWS_READ; i--) {
		const struct row *row = mvcc_row(r->store, i - 1);
		if (row->main < watch_next_revision(k))
			break;
		if (watch_wants(k, row_key(row), row_is_tombstone(row)))
			add(r->t, row, TOUCH_REPLAYED, k->number);
	}
}

/* The member that installed a snapshot in this step; 0: none did. */
static unsigned restored_member(const struct reader *r)
{
	for (uint64_t i = r->trace->end; i > r->first; i--) {
		const struct trace_record *record = trace_get(r->trace, i - 1);

		if (record->kind == TRACE_APPLY && !record->apply.entry)
			return record->member;
	}
	return 0;
}

static unsigned responding_member(const struct world *w, const struct call *call, uint32_t watcher)
{
	unsigned member = call ? call->at : watcher ? world_watch(w, watcher)->at : 0;

	return member && member <= w->nmembers && world_member(w, member)->raft
		   ? member
		   : world_counters_member(w);
}

/* The store of a member that could not serve its client must not hide what the step has written. */
static unsigned shown_member(const struct reader *r, const struct call *call)
{
	unsigned member = responding_member(r->w, call, r->t->watcher);
	unsigned newest = world_counters_member(r->w);
	int64_t before = player_mark(r->p).rev;
	bool is_serving = call && !(call->response && call->response->error);
	bool lacks_writes = world_member(r->w, member)->store.current_rev <= before &&
			    world_member(r->w, newest)->store.current_rev > before;

	return lacks_writes && !is_serving ? newest : member;
}

void touch_read(struct touch *t, struct player *p, const struct touch_query *q)
{
	struct reader r = {.t = t, .p = p, .w = player_world(p), .trace = player_trace(p)};
	uint64_t oldest = r.trace->end - r.trace->first > RECORDS_READ ? r.trace->end - RECORDS_READ
								       : r.trace->first;
	bool reads = q->call && !request_is_write(q->call->req);

	*t = (struct touch){.partial = q->first_record < oldest};
	r.first = t->partial ? oldest : q->first_record;
	read_subjects(&r, q->renews);
	t->member = q->member || q->call ? q->member : restored_member(&r);
	t->member = t->member ? t->member : shown_member(&r, q->call);
	r.store = &world_member(r.w, t->member)->store;

	if (reads)
		read_call(&r, q->call);
	read_store_records(&r);
	if (q->call && !reads)
		read_call(&r, q->call);
	if (t->watcher && !q->call)
		read_watcher(&r, world_watch(r.w, t->watcher));
	if (t->events)
		read_previous_rows(&r);
	if (t->nrows && t->rows[0].kind == TOUCH_WRITTEN && row_lease(t->rows[0].row))
		t->lease = row_lease(t->rows[0].row);
	if (!q->call && lease_ended_in_step(&r))
		t->lease = lease_ended_in_step(&r);
}

void touch_put_note(struct buf *out, const struct touch *t, const struct touched_row *r, bool brief)
{
	static const struct {
		const char *brief, *before_number;
	} notes[] = {
	    [TOUCH_WRITTEN] = {"new", "new, by entry "},
	    [TOUCH_READ] = {"read", "newest at or below "},
	    [TOUCH_COMPARED] = {"compared", NULL},
	    [TOUCH_PREVIOUS] = {"--prev-kv", NULL},
	    [TOUCH_REPLAYED] = {"replay", "replay to w"},
	    [TOUCH_LISTED] = {"listed", "listed by w"},
	    [TOUCH_KEPT] = {"kept", "kept: newest up to "},
	    [TOUCH_REMOVED] = {"removed", NULL},
	    [TOUCH_SELECTED] = {"", "by entry "},
	};

	if (r->kind == TOUCH_READ && row_is_tombstone(r->row)) {
		buf_puts(out, brief ? "deleted" : "deleted: nothing to read");
	} else if (r->is_late) {
		buf_puts(out, brief ? "late" : "late, after its error");
	} else if (brief || r->kind == TOUCH_REMOVED || r->kind == TOUCH_PREVIOUS ||
		   (r->kind == TOUCH_SELECTED && !r->number)) {
		buf_puts(out, notes[r->kind].brief);
	} else if (r->kind == TOUCH_COMPARED) {
		buf_puts(out, t->comparison);
	} else {
		buf_puts(out, notes[r->kind].before_number);
		buf_put_i64(out, r->number);
	}
}
