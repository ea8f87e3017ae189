#include "raft_extras.h"

enum raft_error raft_propose_conf_change(struct raft *r, const struct entry *e)
{
	return raft_step_any(r, &(struct message){.type = MSG_PROP, .entries = &e, .nentries = 1});
}

void raft_forget_leader(struct raft *r)
{
	raft_step_any(r, &(struct message){.type = MSG_FORGET_LEADER});
}

uint64_t raft_id(const struct raft *r)
{
	return r->cfg.id;
}

void raft_set_randomized_timeout(struct raft *r, uint32_t ticks)
{
	r->randomized_election_timeout = ticks;
}

bool raft_ready_under_way(const struct raft *r, struct ready *rd)
{
	if (r->ready.under_way)
		*rd = r->ready.rd;
	return r->ready.under_way;
}
