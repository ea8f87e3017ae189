#include "commands/why/unapplied_expiry.h"

#include <inttypes.h>

#include "base/idmap.h"
#include "commands/why/why.h"
#include "sim/cluster/client/obstacle.h"

static void add_expiry(struct expiry_group *group, const struct lease_change *expiry)
{
	if (!group->count)
		group->newest = expiry;
	group->count++;
}

/* A leader that is paused or cut off may find a lease expired after its successor has taken over. */
static bool is_of_deposed_leader(const struct world *w, const struct lease_change *expiry)
{
	unsigned leader = world_leader(w);

	return leader && leader != expiry->member && world_member(w, leader)->lessor.primary;
}

static bool forwards_revoke(const struct message *msg, int64_t lease)
{
	const struct proposal *p = msg->type == MSG_PROP ? msg->entries[0]->payload : NULL;

	return p && p->req->kind == REQ_LEASE_REVOKE && p->req->revoke.id == lease;
}

/* A leader that is deposed during an fsync forwards its revoke to the new leader afterwards. */
static bool has_unsent_revoke(const struct member *m, int64_t lease)
{
	for (size_t i = 0; server_unsent_message(m, i); i++)
		if (forwards_revoke(server_unsent_message(m, i), lease))
			return true;
	return false;
}

struct unapplied_expiries unapplied_expiries_find(const struct shell *s, int64_t lease,
						  uint64_t since)
{
	const struct lessor *lessor = &most_applied_member(s->w)->lessor;
	const struct lease_change *next_leader = NULL;
	struct unapplied_expiries found = {0};
	scoped(idmap) seen = {0};

	for (const struct lease_change *c = s->account.leases.newest; c; c = c->previous) {
		if (c->kind == LEASE_CHANGE_NEW_LEADER && c->event <= since)
			break;
		if (c->kind == LEASE_CHANGE_NEW_LEADER)
			next_leader = c;
		if (c->kind < LEASE_CHANGE_EXPIRY || (lease ? c->lease != lease : c->is_routine))
			continue;
		if (!lessor_find(lessor, c->lease) ||
		    idmap_get(&seen, (uint64_t)c->lease) != IDMAP_NONE)
			continue;
		idmap_set(&seen, (uint64_t)c->lease, 1);
		if (c->kind == LEASE_CHANGE_REVOKE)
			continue; /* the ID was granted again, or restored from a backup */
		if ((!next_leader && !is_of_deposed_leader(s->w, c)) ||
		    has_unsent_revoke(world_member(s->w, c->member), c->lease))
			add_expiry(&found.pending, c);
		else if (next_leader || c->event > since)
			add_expiry(&found.outlived, c);
	}
	return found;
}

const struct lease_change *unapplied_expiry_of(const struct shell *s, int64_t lease)
{
	const struct lease_change *expiry =
	    unapplied_expiries_find(s, lease, s->w->events).pending.newest;

	return expiry ? lease_history_first_expiry(expiry) : NULL;
}

/* "Lease 1 expired on S1 at 5 s" */
static void put_expiry(struct buf *out, const struct lease_change *expiry)
{
	buf_printf(out, "Lease %" PRIx64 " expired on S%u at ", (uint64_t)expiry->lease,
		   expiry->member);
	time_put_clock(out, lease_history_first_expiry(expiry)->ms);
}

void unapplied_expiries_put_pending(struct buf *out, const struct shell *s,
				    const struct expiry_group *pending)
{
	if (pending->count > 1)
		buf_printf(out,
			   "%zu leases expired, but no member has applied their revokes, so no key "
			   "is deleted. ",
			   pending->count);
	if (pending->count != 1)
		return;
	size_t keys =
	    lessor_find(&most_applied_member(s->w)->lessor, pending->newest->lease)->keys.n;

	put_expiry(out, pending->newest);
	buf_printf(out, ", but %s until the revoke is applied. ",
		   keys > 1 ? "its keys remain"
		   : keys   ? "its key remains"
			    : "it remains");
}

void unapplied_expiries_put_obstacle(struct buf *out, const struct shell *s,
				     const struct expiry_group *pending)
{
	if (pending->count)
		why_put_obstacle(out, s->w, member_obstacle(s->w, pending->newest->member, 0),
				 PRESENT);
}

void unapplied_expiries_put_outlived(struct buf *out, const struct expiry_group *outlived)
{
	if (outlived->count > 1)
		buf_printf(out,
			   "%zu leases expired, but live on: their revokes were not committed. ",
			   outlived->count);
	if (outlived->count != 1)
		return;
	put_expiry(out, outlived->newest);
	buf_puts(out, ", but lives on: its revoke was not committed. ");
}
