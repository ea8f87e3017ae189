#include "shell/account/lease_history.h"

#include "etcd/server/server.h"
#include "kube/components/api.h"

/* Checkpoints share the list, so it is shortened by copying. */
static void forget_oldest(struct lease_history *h, struct heap *heap)
{
	struct lease_change *kept = heap_alloc(heap, LEASE_HISTORY_KEPT * sizeof *kept);
	const struct lease_change *change = h->newest;

	for (size_t i = 0; i < LEASE_HISTORY_KEPT; i++, change = change->previous) {
		kept[i] = *change;
		kept[i].previous = i + 1 < LEASE_HISTORY_KEPT ? &kept[i + 1] : NULL;
	}
	h->newest = kept;
	h->length = LEASE_HISTORY_KEPT;
}

static struct lease_change *append(struct lease_history *h, struct heap *heap,
				   const struct trace_record *r, enum lease_change_kind kind)
{
	struct lease_change *change = heap_alloc(heap, sizeof *change);

	if (h->length == 4 * LEASE_HISTORY_KEPT)
		forget_oldest(h, heap);
	h->length++;
	*change = (struct lease_change){.previous = h->newest,
					.kind = kind,
					.member = r->member,
					.ms = r->ms,
					.event = r->event};
	h->newest = change;
	if (r->kind != TRACE_APPLY)
		h->primary = kind == LEASE_CHANGE_LEADER_LOST ? 0 : r->member;
	return change;
}

/* While Kubernetes runs, a lease whose grant is forgotten counts as one of its own. */
static bool is_routine(const struct lease_history *h, const struct world *w, int64_t lease)
{
	if (!kube_is_on(w))
		return false;
	for (const struct lease_change *c = h->newest; c; c = c->previous)
		if (c->kind == LEASE_CHANGE_GRANT && c->lease == lease)
			return c->is_routine;
	return true;
}

static const char *paused_renewer(const struct world *w, int64_t lease)
{
	const struct paused_client *paused = world_paused_renewer(w, lease);

	return paused ? paused->name : NULL;
}

static void read_lease(struct lease_history *h, const struct world *w, const struct trace_record *r)
{
	struct heap *heap = w->heap;
	struct lease_change *change;

	switch (r->lease.news) {
	case LEASE_RENEWED:
		change = append(h, heap, r, LEASE_CHANGE_KEEP_ALIVE);
		change->lease = r->lease.id;
		change->seconds = r->lease.ttl_s;
		break;
	case LEASE_EXPIRED:
		change = append(h, heap, r, LEASE_CHANGE_EXPIRY);
		change->lease = r->lease.id;
		change->is_routine = is_routine(h, w, change->lease);
		change->skewed_ms = r->lease.skewed_ms;
		if (h->pause.member == r->member)
			change->pause = h->pause;
		change->paused_client = paused_renewer(w, change->lease);
		break;
	case LEASE_PROMOTED:
		append(h, heap, r, LEASE_CHANGE_NEW_LEADER);
		break;
	case LEASE_GRANTED:
	case LEASE_REVOKED: /* only a leader makes these records, so the entry's apply is read instead */
		h->primary = r->member;
	}
}

static void read_grant(struct lease_history *h, const struct world *w, const struct trace_record *r)
{
	const struct request *req = r->apply.entry->payload->req;
	const struct lease *lease = lessor_find(&world_member(w, r->member)->lessor, req->grant.id);
	struct lease_change *change = append(h, w->heap, r, LEASE_CHANGE_GRANT);

	change->lease = req->grant.id;
	change->entry = r->apply.index;
	change->is_routine = kube_is_on(w) && !r->apply.command;
	change->seconds = lease ? lease->ttl : req->grant.ttl;
}

static void read_revoke(struct lease_history *h, const struct world *w,
			const struct trace_record *r)
{
	const struct proposal *proposal = r->apply.entry->payload;
	struct lease_change *change = append(h, w->heap, r, LEASE_CHANGE_REVOKE);

	change->lease = proposal->req->revoke.id;
	change->entry = r->apply.index;
	change->member = world_member_with_id(w, proposal->member);
	change->is_routine = is_routine(h, w, change->lease);
	change->client = proposal->call ? proposal->client : NULL;
	if (r->apply.revision_after > r->apply.revision_before)
		change->revision = r->apply.revision_after;
}

static void read_grant_or_revoke(struct lease_history *h, const struct world *w,
				 const struct trace_record *r)
{
	const struct entry *e = r->apply.entry;
	uint32_t cluster = world_member(w, r->member)->cluster;
	bool is_newer = e->term != h->term ? e->term > h->term : e->index > h->index;

	if (cluster == h->cluster && !is_newer)
		return;
	h->cluster = cluster;
	h->term = e->term;
	h->index = e->index;
	if (e->payload->req->kind == REQ_LEASE_GRANT)
		read_grant(h, w, r);
	else
		read_revoke(h, w, r);
}

static void read_checkpoints(struct lease_history *h, struct heap *heap,
			     const struct trace_record *r)
{
	const struct entry *e = r->apply.entry;
	const struct request *q = e && e->payload ? e->payload->req : NULL;

	if (!q || q->kind != REQ_LEASE_CHECKPOINT)
		return;
	for (size_t i = 0; i < q->checkpoint.n; i++) {
		struct lease_change *change = append(h, heap, r, LEASE_CHANGE_CHECKPOINT);

		change->lease = q->checkpoint.v[i].id;
		change->entry = r->apply.index;
		change->seconds = q->checkpoint.v[i].remaining_ttl;
	}
}

static bool ends_leadership(const struct trace_record *r)
{
	return (r->kind == TRACE_ROLE && r->role.state != STATE_LEADER) ||
	       (r->kind == TRACE_FAULT && fault_row(r->fault.kind)->effect == FAULT_ENDS);
}

static bool is_fault(const struct trace_record *r, enum fault_kind kind)
{
	return r->kind == TRACE_FAULT && r->fault.kind == kind;
}

void lease_history_read(struct lease_history *h, const struct world *w,
			const struct trace_record *r)
{
	if (r->kind == TRACE_LEASE)
		read_lease(h, w, r);
	else if (r->kind == TRACE_APPLY && r->apply.changed_leases)
		read_grant_or_revoke(h, w, r);
	else if (r->kind == TRACE_APPLY && r->leads)
		read_checkpoints(h, w->heap, r);
	else if (r->member == h->primary && is_fault(r, FAULT_PAUSE))
		h->pause = (struct leader_pause){r->member, r->ms, r->ms};
	else if (r->member == h->pause.member && r->member == h->primary &&
		 is_fault(r, FAULT_RESUME))
		h->pause.end_ms = r->ms;
	else if (h->primary && r->member == h->primary && ends_leadership(r))
		append(h, w->heap, r, LEASE_CHANGE_LEADER_LOST);
}

/* A deposed leader that has not noticed counts on, whatever its successor does. */
static bool restarts_countdown(const struct lease_change *change, int64_t lease, unsigned member)
{
	if (change->lease && change->lease != lease)
		return false;
	if (change->kind == LEASE_CHANGE_KEEP_ALIVE || change->kind == LEASE_CHANGE_NEW_LEADER)
		return change->member == member;
	return change->kind == LEASE_CHANGE_GRANT;
}

const struct lease_change *lease_history_countdown_start(const struct lease_history *h,
							 int64_t lease, unsigned member)
{
	const struct lease_change *change = h->newest;

	while (change && !restarts_countdown(change, lease, member))
		change = change->previous;
	return change;
}

static bool is_expiry(const struct lease_change *change, int64_t lease, unsigned member)
{
	return change->kind == LEASE_CHANGE_EXPIRY && change->lease == lease &&
	       change->member == member;
}

const struct lease_change *lease_history_first_expiry(const struct lease_change *expiry)
{
	const struct lease_change *first = expiry;

	for (const struct lease_change *c = expiry;
	     c && !restarts_countdown(c, expiry->lease, expiry->member); c = c->previous)
		if (is_expiry(c, expiry->lease, expiry->member))
			first = c;
	return first;
}

static struct lease_end end_by_expiry(const struct lease_change *revoke)
{
	struct lease_end end = {.revoke = revoke, .ms = revoke->ms};

	for (const struct lease_change *c = revoke; c; c = c->previous) {
		bool is_keep_alive =
		    c->kind == LEASE_CHANGE_KEEP_ALIVE && c->lease == revoke->lease;

		if (is_expiry(c, revoke->lease, revoke->member)) {
			end.expiry = c;
			end.ms = c->ms;
		} else if (!end.renewal &&
			   (is_keep_alive ||
			    (end.expiry && restarts_countdown(c, revoke->lease, revoke->member)))) {
			end.renewal = c;
		}
		if (end.expiry && end.renewal)
			return end;
	}
	end.renewal = NULL;
	return end;
}

struct lease_end lease_history_end(const struct lease_history *h, int64_t lease, int64_t revision)
{
	const struct lease_change *change = h->newest;

	while (change && !(change->kind == LEASE_CHANGE_REVOKE && change->lease == lease &&
			   (!revision || change->revision == revision)))
		change = change->previous;
	if (!change)
		return (struct lease_end){0};
	return change->client ? (struct lease_end){.revoke = change, .ms = change->ms}
			      : end_by_expiry(change);
}

bool lease_has_had_keys(const struct mvcc *store, int64_t lease)
{
	enum { ROWS_READ = 4096 };
	uint64_t count = mvcc_row_count(store);

	for (uint64_t i = count; i > 0 && count - i < ROWS_READ; i--)
		if (row_lease(mvcc_row(store, i - 1)) == lease)
			return true;
	return false;
}
