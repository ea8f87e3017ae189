#include "tui/model/entry.h"

#include "etcd/raft/conf_set.h"

const struct entry *entry_at(const struct world *w, uint64_t index)
{
	const struct entry *found = NULL;

	for (unsigned k = 0; k < w->nmembers; k++) {
		const struct entry *e = server_entry(w->members[k], index);

		if (e && index <= server_committed(w->members[k]))
			return e;
		if (e && (!found || e->term > found->term))
			found = e;
	}
	return found;
}

const struct request *entry_request(const struct entry *e)
{
	return e && e->payload ? e->payload->req : NULL;
}

const char *entry_kind(const struct entry *e)
{
	static const struct {
		uint8_t kind;
		const char *name;
	} names[] = {
	    {REQ_PUT, "put"},
	    {REQ_DELETE_RANGE, "del"},
	    {REQ_TXN, "txn"},
	    {REQ_COMPACTION, "compact"},
	    {REQ_LEASE_GRANT, "grant"},
	    {REQ_LEASE_REVOKE, "revoke"},
	    {REQ_LEASE_CHECKPOINT, "checkpoint"},
	    {REQ_ALARM_LIST, "alarm"},
	    {REQ_ALARM_ACTIVATE, "alarm"},
	    {REQ_ALARM_DEACTIVATE, "alarm"},
	    {REQ_PUBLISH, "publish"},
	    {REQ_CLUSTER_VERSION, "version"},
	};
	const struct request *q = entry_request(e);

	for (size_t i = 0; q && i < sizeof names / sizeof *names; i++)
		if (names[i].kind == q->kind)
			return names[i].name;
	if (e->type != ENTRY_NORMAL)
		return "member";
	return !q ? "empty" : request_is_auth(q) ? "auth" : "other";
}

static bool has_entry(const struct member *m, const struct entry *e)
{
	const struct entry *own = server_entry(m, e->index);

	return m->condition != MEMBER_REMOVED && own && own->term == e->term;
}

struct rival entry_rival(const struct world *w, uint64_t index)
{
	const struct entry *chosen = entry_at(w, index);
	struct rival rival = {0};

	for (unsigned i = 0; chosen && i < w->nmembers; i++) {
		const struct entry *own = server_entry(w->members[i], index);

		if (!rival.entry && own && own->term != chosen->term &&
		    has_entry(w->members[i], own))
			rival.entry = own;
		if (rival.entry && has_entry(w->members[i], rival.entry))
			rival.members |= 1u << w->members[i]->number;
	}
	return rival;
}

struct disk_count entry_disks(const struct world *w, const struct entry *e)
{
	struct disk_count n = {0};

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];

		if (has_entry(m, e) && e->index <= m->wal.durable) {
			n.all++;
			n.voters += conf_is_voter(world_conf(w), m->id);
		}
	}
	return n;
}

bool entry_is_committed(const struct world *w, const struct entry *e)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (has_entry(w->members[i], e) && e->index <= server_committed(w->members[i]))
			return true;
	return false;
}

const struct made *entry_made_by(struct player *p, uint64_t index, uint64_t event)
{
	const struct made *made = recent_entry(player_recent(p), index);
	const struct world *w = player_world(p);
	uint64_t last = 0;

	for (unsigned i = 0; i < w->nmembers; i++)
		last = w->members[i]->applied > last ? w->members[i]->applied : last;
	return made && made->at <= event && index <= last ? made : NULL;
}
