#include "strip_claims.h"

#include <stdlib.h>
#include <string.h>

#include "sim/cluster/client/obstacle.h"

static bool is_on_disk(const struct member *m, const struct entry *e)
{
	uint64_t term = 0;

	return storage_term(&m->storage, e->index, &term) == STORAGE_OK && term == e->term;
}

static bool is_being_written(const struct member *m, const struct entry *e)
{
	for (size_t i = 0; m->raft && m->cycle.busy && i < m->cycle.entries.n; i++)
		if (m->cycle.entries.v[i] == e)
			return m->wal.last >= e->index;
	return false;
}

static void read_entry(struct entry_facts *f, const struct member *m, const struct entry *e)
{
	bool is_in_term = m->raft && raft_term(m->raft) == e->term;
	bool leads = is_in_term && raft_role(m->raft) == STATE_LEADER;

	f->author = leads ? m->number : f->author;
	f->is_logged = true;
	f->is_repeated |= f->index && (f->index != e->index || f->term != e->term);
	f->index = e->index;
	f->term = e->term;
	f->disks |= (unsigned)is_on_disk(m, e) << m->number;
	f->is_appended |= is_on_disk(m, e) || is_being_written(m, e);
	f->is_synced_by_leader |= leads && is_on_disk(m, e);
	f->is_replicated |= f->author && f->author != m->number;
	f->is_committed |= e->index <= (m->raft ? raft_commit(m->raft) : m->applied);
	f->is_applied |= e->index <= m->applied;
}

void entry_facts_read(struct entry_facts *f, const struct world *w)
{
	for (unsigned n = 1; n <= w->nmembers; n++) {
		const struct member *m = world_member(w, n);

		for (uint64_t i = server_last_index(m); i > 0; i--) {
			const struct entry *e = server_entry(m, i);

			if (e && e->payload && e->payload->call == f->call)
				read_entry(f, m, e);
		}
	}
}

const struct station *strip_station(const struct strip *s, const char *name)
{
	for (int i = 0; i < s->n; i++)
		if (strcmp(s->stations[i].name, name) == 0)
			return &s->stations[i];
	return NULL;
}

bool strip_has_reached(const struct strip *s, const char *name)
{
	const struct station *station = strip_station(s, name);

	return station && (station->state == STATION_PASSED || station->state == STATION_CURRENT);
}

bool strip_has_failed_at(const struct strip *s, const char *name)
{
	return strip_station(s, name) && strip_station(s, name)->state == STATION_FAILED;
}

static bool has_delivered(const struct world *w)
{
	for (size_t i = 0; i < w->watches.n; i++)
		if (w->watches.v[i].nevents)
			return true;
	return false;
}

const char *strip_overstates(const struct strip *s, const struct entry_facts *f,
			     const struct world *w)
{
	const struct response *response = world_call(w, f->call)->response;
	const struct station *ack = strip_station(s, "ack");

	if ((strip_has_reached(s, "append") || strip_has_reached(s, "MsgApp")) && !f->is_logged)
		return "shows an entry that no log has had";
	if (strip_has_reached(s, "WAL fsync") && !(f->disks >> f->author & 1))
		return "shows an fsync, but the leader's disk lacks the entry";
	if (strip_has_reached(s, "ack") && !(f->disks & ~(1U << f->author)))
		return "shows an ack, but no follower's disk has the entry";
	if (ack && strtol(ack->detail, NULL, 10) > __builtin_popcount(f->disks))
		return "counts more acks than disks";
	if (strip_has_reached(s, "commit") && !f->is_committed)
		return "shows a commit that has not happened";
	if (strip_has_reached(s, "apply") && !f->is_applied)
		return "shows an apply that has not happened";
	if (strip_has_reached(s, "reply") && (!response || response->error))
		return "shows a reply that the client has not got";
	if (strip_has_reached(s, "watch") && !(f->is_applied && has_delivered(w)))
		return "shows an event that no watcher has got";
	return NULL;
}

const char *strip_understates(const struct strip *s, const struct entry_facts *f,
			      const struct world *w)
{
	const struct call *c = world_call(w, f->call);
	bool has_failed = c->response && c->response->error;
	bool is_durable = f->is_committed && f->disks; /* a lone voter commits before its fsync */

	if (f->is_appended &&
	    (!strip_has_reached(s, "append") || strip_has_failed_at(s, "forward")))
		return "hides an append";
	if (f->is_repeated)
		return NULL; /* see the known faults in tests/README.md */
	if (f->is_synced_by_leader && !strip_has_reached(s, "WAL fsync"))
		return "hides the leader's fsync";
	if (f->is_replicated && !strip_has_reached(s, "MsgApp"))
		return "hides that a follower has the entry";
	if (is_durable && (!strip_has_reached(s, "commit") || strip_has_failed_at(s, "ack")))
		return "hides a commit";
	if (f->is_applied && has_failed && c->ending != ENDED_BY_RESPONSE &&
	    !strip_has_reached(s, "apply"))
		return "hides an apply";
	if (c->response && !has_failed &&
	    !(strip_has_reached(s, "apply") && strip_has_reached(s, "reply")))
		return "hides the reply";
	return strip_misstates_outcome(s, c);
}

const char *strip_misstates_outcome(const struct strip *s, const struct call *c)
{
	bool shows_failure = s->current >= 0 && s->stations[s->current].state == STATION_FAILED;

	return shows_failure == (c->response && c->response->error) ? NULL
								    : "has the wrong outcome";
}

/* Replays the compactions of the applied log.  One that asked for a future revision is told from the
 * others only while the store is not compacted that far. */
static bool has_compacted(uint64_t call, const struct world *w)
{
	const struct member *m = most_applied_member(w);
	int64_t compacted = 0;

	for (uint64_t i = 1; i <= m->applied; i++) {
		const struct proposal *p = server_entry(m, i) ? server_entry(m, i)->payload : NULL;
		int64_t revision =
		    p && p->req->kind == REQ_COMPACTION ? p->req->compaction.revision : 0;

		if (revision <= compacted || revision > m->store.compact_rev)
			continue;
		if (p->call == call)
			return true;
		compacted = revision;
	}
	return false;
}

const char *strip_misstates_compaction(const struct strip *s, const struct entry_facts *f,
				       const struct world *w)
{
	const struct call *c = world_call(w, f->call);
	bool is_compacted = has_compacted(f->call, w);

	if (!c->response)
		return strip_misstates_outcome(s, c);
	if (is_compacted != strip_has_reached(s, "keyIndex") ||
	    is_compacted != strip_has_reached(s, "bbolt"))
		return is_compacted ? "hides a compaction"
				    : "shows a compaction that has not happened";
	if (f->is_applied && c->ending != ENDED_BY_RESPONSE && !strip_has_failed_at(s, "reply"))
		return "hides that only the reply is missing";
	return strip_misstates_outcome(s, c);
}
