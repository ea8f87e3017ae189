#include "shell/account/lease_history.h"

#include "etcd/server/server.h"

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
					.event = r->event,
					.entry = h->applied.index};
	h->newest = change;
	h->primary = kind == LEASE_CHANGE_LEADER_LOST ? 0 : r->member;
	return change;
}

static void read_lease(struct lease_history *h, struct heap *heap, const struct trace_record *r)
{
	static const enum lease_change_kind kinds[] = {
	    [LEASE_GRANTED] = LEASE_CHANGE_GRANT,	[LEASE_RENEWED] = LEASE_CHANGE_KEEP_ALIVE,
	    [LEASE_EXPIRED] = LEASE_CHANGE_EXPIRY,	[LEASE_REVOKED] = LEASE_CHANGE_REVOKE,
	    [LEASE_PROMOTED] = LEASE_CHANGE_NEW_LEADER,
	};

	if ((r->lease.news == LEASE_GRANTED || r->lease.news == LEASE_REVOKED) &&
	    !h->applied.changed_leases)
		return; /* the request failed */
	struct lease_change *change = append(h, heap, r, kinds[r->lease.news]);

	change->lease = r->lease.id;
	if (r->lease.news == LEASE_EXPIRED)
		change->skewed_ms = r->lease.skewed_ms;
	else
		change->seconds = r->lease.ttl_s;
	if (r->lease.news == LEASE_EXPIRED && h->pause.member == r->member)
		change->pause = h->pause;
	if (r->lease.news != LEASE_REVOKED)
		return;
	change->client = r->lease.expired ? NULL : h->applied.entry->payload->client;
	if (h->applied.revision_after > h->applied.revision_before)
		change->revision = h->applied.revision_after;
}

static void read_apply(struct lease_history *h, struct heap *heap, const struct trace_record *r)
{
	const struct entry *e = r->apply.entry;
	const struct request *q = e && e->payload ? e->payload->req : NULL;

	h->applied = r->apply;
	if (!q || q->kind != REQ_LEASE_CHECKPOINT)
		return;
	for (size_t i = 0; i < q->checkpoint.n; i++) {
		struct lease_change *change = append(h, heap, r, LEASE_CHANGE_CHECKPOINT);

		change->lease = q->checkpoint.v[i].id;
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

void lease_history_read(struct lease_history *h, struct heap *heap, const struct trace_record *r)
{
	if (r->kind == TRACE_LEASE)
		read_lease(h, heap, r);
	else if (r->kind == TRACE_APPLY && r->leads)
		read_apply(h, heap, r);
	else if (r->member == h->primary && is_fault(r, FAULT_PAUSE))
		h->pause = (struct leader_pause){r->member, r->ms, r->ms};
	else if (r->member == h->pause.member && r->member == h->primary &&
		 is_fault(r, FAULT_RESUME))
		h->pause.end_ms = r->ms;
	else if (h->primary && r->member == h->primary && ends_leadership(r))
		append(h, heap, r, LEASE_CHANGE_LEADER_LOST);
}

static bool restarts_countdown(const struct lease_change *change)
{
	return change->kind == LEASE_CHANGE_GRANT || change->kind == LEASE_CHANGE_KEEP_ALIVE ||
	       change->kind == LEASE_CHANGE_NEW_LEADER;
}

struct lease_end lease_history_end(const struct lease_history *h, int64_t lease, int64_t revision)
{
	const struct lease_change *change = h->newest;
	struct lease_end end = {0};

	while (change && !(change->kind == LEASE_CHANGE_REVOKE && change->lease == lease &&
			   (!revision || change->revision == revision)))
		change = change->previous;
	end.revoke = change;
	for (; change && !end.renewal; change = change->previous) {
		if (change->lease && change->lease != lease)
			continue;
		if (change->kind == LEASE_CHANGE_EXPIRY && !end.revoke->client)
			end.expiry = change;
		else if (restarts_countdown(change) && (end.expiry || end.revoke->client))
			end.renewal = change;
		else if (change->kind == LEASE_CHANGE_GRANT)
			break;
	}
	return end;
}
