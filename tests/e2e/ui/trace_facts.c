#include "trace_facts.h"

#include "../../suite/assert_text.h"

static void read_role(struct campaign_facts *c, const struct trace_record *r)
{
	const struct trace_role *role = &r->role;

	if (role->state == STATE_LEADER) {
		c->has_won = true;
		c->empty_entry = role->log_end;
	} else if (role->state != STATE_FOLLOWER) {
		bool is_candidate = role->state == STATE_CANDIDATE;

		*c = (struct campaign_facts){
		    .term = role->term + !is_candidate,
		    .has_asked_pre_vote = is_candidate && role->state_before == STATE_PRE_CANDIDATE,
		    .is_candidate = is_candidate,
		    .votes = 1U << r->member};
	}
}

static bool acknowledges(const struct campaign_facts *c, const struct trace_msg *m)
{
	return c->has_won && m->type == MSG_APP_RESP && !m->reject && m->index >= c->empty_entry;
}

static void read_send(struct trace_facts *f, const struct trace_record *r)
{
	if (r->msg.type == MSG_PRE_VOTE) {
		f->campaigns[r->member].has_asked_pre_vote = true;
		f->campaigns[r->member].votes = 1U << r->member;
	} else if (r->msg.type == MSG_SNAP) {
		f->snapshot = (struct snapshot_facts){.receiver = r->peer};
	}
	f->campaigns[r->peer].is_acknowledged |= acknowledges(&f->campaigns[r->peer], &r->msg);
}

static void read_receipt(struct trace_facts *f, const struct trace_record *r)
{
	struct campaign_facts *c = &f->campaigns[r->member];
	uint8_t awaited = c->is_candidate ? MSG_VOTE_RESP : MSG_PRE_VOTE_RESP;

	if (r->msg.type == awaited && r->msg.term == c->term && !r->msg.reject)
		c->votes |= 1U << r->peer;
	if (acknowledges(c, &r->msg))
		c->disks |= 1U << r->peer;
	f->snapshot.is_received |= r->msg.type == MSG_SNAP;
}

static struct lease_facts *lease_of(struct trace_facts *f, int64_t id)
{
	assert_in_range(id, 0, FACTS_LEASES - 1);
	return &f->leases[id];
}

/* A lock puts its key in the success branch of a txn.  No session writes in a failure branch. */
static void read_write(struct trace_facts *f, const struct request *q)
{
	if (q->kind == REQ_PUT)
		lease_of(f, q->put.lease)->has_had_keys = true;
	for (size_t i = 0; q->kind == REQ_TXN && i < q->txn.nsuccess; i++)
		read_write(f, &q->txn.success[i]);
}

static void read_request(struct trace_facts *f, const struct trace_record *r, int64_t revision)
{
	const struct proposal *proposal = r->apply.entry->payload;
	const struct request *q = proposal->req;

	if (revision)
		read_write(f, q);
	if (q->kind == REQ_LEASE_GRANT && !lease_of(f, q->grant.id)->grant_entry) {
		lease_of(f, q->grant.id)->grant_entry = r->apply.index;
		lease_of(f, q->grant.id)->granted_ms = r->ms;
	}
	if (q->kind != REQ_LEASE_REVOKE || !r->apply.changed_leases)
		return;
	struct lease_facts *lease = lease_of(f, q->revoke.id);

	if (lease->revoke_entry)
		return;
	lease->revoke_entry = r->apply.index;
	lease->revoked_ms = r->ms;
	lease->is_revoked_by_client = proposal->call != 0;
	lease->deleted_at = revision;
	lease->has_had_keys |= revision != 0;
}

static void read_apply(struct trace_facts *f, const struct trace_record *r)
{
	const struct trace_apply *apply = &r->apply;
	int64_t revision =
	    apply->revision_after > apply->revision_before ? apply->revision_after : 0;

	if (!apply->entry) {
		f->snapshot.is_restored = true;
		return;
	}
	assert_in_range(apply->index, 0, FACTS_ENTRIES - 1);
	if (revision) {
		f->revisions[apply->index] = revision;
		f->written_ms = r->ms;
	}
	if (apply->entry->payload)
		read_request(f, r, revision);
}

static void read_lease(struct lease_facts *lease, const struct trace_record *r)
{
	if (r->lease.news == LEASE_RENEWED) {
		lease->is_renewed = true;
		lease->renewed_ms = r->ms;
	} else if (r->lease.news == LEASE_EXPIRED) {
		lease->has_expired = true;
		lease->expired_ms = r->ms;
	}
}

static void read_fsync(struct trace_facts *f, const struct trace_record *r)
{
	struct campaign_facts *c = &f->campaigns[r->member];

	if (c->has_won && r->fsync.index >= c->empty_entry)
		c->disks |= 1U << r->member;
	f->snapshot.is_synced |= r->fsync.snapshot;
}

static void read_event(struct trace_facts *f, const struct trace_delivery *d)
{
	struct received_event event = {.watcher = d->watcher,
				       .revision = d->revision,
				       .is_delete = row_is_tombstone(d->event->row),
				       .is_replayed = d->replayed};

	vec_push(&f->events, event);
}

static void read_record(struct trace_facts *f, const struct trace_record *r)
{
	struct campaign_facts *c = &f->campaigns[r->member];

	if (r->kind == TRACE_ROLE)
		read_role(c, r);
	else if (r->kind == TRACE_SEND)
		read_send(f, r);
	else if (r->kind == TRACE_RECV)
		read_receipt(f, r);
	else if (r->kind == TRACE_APPEND)
		c->is_appended |= c->has_won;
	else if (r->kind == TRACE_FSYNC)
		read_fsync(f, r);
	else if (r->kind == TRACE_COMMIT)
		c->is_committed |= c->has_won && r->leads && r->commit.index >= c->empty_entry;
	else if (r->kind == TRACE_APPLY)
		read_apply(f, r);
	else if (r->kind == TRACE_LEASE)
		read_lease(lease_of(f, r->lease.id), r);
	else if (r->kind == TRACE_EVENT)
		read_event(f, &r->delivery);
	else if (r->kind == TRACE_COMPACTION)
		f->compaction_event = r->event;
}

void trace_facts_read(struct trace_facts *f, const struct trace *t)
{
	assert_in_range(f->records, t->first, t->end);
	for (; f->records < t->end; f->records++)
		read_record(f, trace_get(t, f->records));
}

uint64_t trace_facts_entry(const struct trace_facts *f, int64_t revision)
{
	for (uint64_t index = 1; index < FACTS_ENTRIES; index++)
		if (f->revisions[index] == revision)
			return index;
	return 0;
}

void trace_facts_free(struct trace_facts *f)
{
	vec_free(&f->events);
}
