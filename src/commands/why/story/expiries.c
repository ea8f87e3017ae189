/* The leases that expired while a command ran (sentences.h). */
#include <inttypes.h>

#include "base/minmax.h"
#include "commands/why/story/sentences.h"
#include "commands/why/unapplied_expiry.h"
#include "sim/cluster/client/obstacle.h"

/* The revokes of expired leases that were applied during the command. */
struct expiries {
	const struct lease_change *newest[NAMED_RESULTS]; /* newest first */
	size_t count;
};

enum expiry_filter { ALL_EXPIRIES, WITH_KEYS };

/* Leaves out the lease `excluded`, if that is not 0. */
static struct expiries find_expiries(const struct narrator *n, enum expiry_filter filter,
				     int64_t excluded)
{
	const struct lease_change *c = n->account->leases.newest;
	struct expiries found = {0};

	for (; c && c->event > n->account->command.start_event; c = c->previous) {
		if (c->kind != LEASE_CHANGE_REVOKE || c->client || c->is_routine ||
		    c->lease == excluded)
			continue;
		if (filter == WITH_KEYS && !c->revision)
			continue;
		if (found.count < NAMED_RESULTS)
			found.newest[found.count] = c;
		found.count++;
	}
	return found;
}

/* The simulation event before the latest leader restarted the countdowns; 0 if none has. */
static uint64_t event_before_promotion(const struct lease_history *h)
{
	for (const struct lease_change *c = h->newest; c; c = c->previous)
		if (c->kind == LEASE_CHANGE_NEW_LEADER)
			return c->event - 1;
	return 0;
}

static struct unapplied_expiries find_unapplied(const struct narrator *n)
{
	uint64_t since = n->account->command.start_event;

	/* A former leader may discard its revoke long after the election. */
	if (account_effect(n->account, EFFECT_TRUNCATION))
		since = min_u64(since, event_before_promotion(&n->account->leases));
	return unapplied_expiries_find(n->sh, 0, since);
}

static bool is_news(const struct narrator *n, const struct expiry_group *group)
{
	return group->count && group->newest->event > n->account->command.start_event;
}

static struct lease_end end_of(const struct narrator *n, const struct lease_change *revoke)
{
	return lease_history_end(&n->account->leases, revoke->lease, revoke->revision);
}

static void tell_applied(struct narrator *n, const struct expiries *found)
{
	if (found->count > NAMED_RESULTS) {
		buf_printf(n->out, "%zu leases expired. ", found->count);
		return;
	}
	buf_printf(n->out, "Lease%s ", plural((int64_t)found->count));
	for (size_t i = 0; i < found->count; i++)
		buf_printf(n->out, "%s%" PRIx64, list_separator(i, found->count),
			   (uint64_t)found->newest[found->count - 1 - i]->lease);
	buf_puts(n->out, " expired");
	if (found->count == 1) {
		buf_puts(n->out, " at ");
		time_put_clock(n->out, end_of(n, found->newest[0]).ms);
		n->told.subject = found->newest[0];
	}
	buf_puts(n->out, ". ");
}

void tell_expiries(struct narrator *n)
{
	struct expiries applied = find_expiries(n, ALL_EXPIRIES, n->told.lease);
	struct unapplied_expiries unapplied = find_unapplied(n);

	if (applied.count)
		tell_applied(n, &applied);
	narrator_accept(n);
	unapplied_expiries_put_outlived(n->out, &unapplied.outlived);
	if (is_news(n, &unapplied.pending))
		unapplied_expiries_put_pending(n->out, n->sh, &unapplied.pending);
	narrator_accept(n);
}

static void tell_cause(struct narrator *n, const struct lease_change *revoke)
{
	struct lease_end end = end_of(n, revoke);

	if (!end.renewal || revoke->lease == n->told.lease)
		return;
	if (n->told.subject == revoke)
		buf_puts(n->out, "It");
	else
		buf_printf(n->out, "Lease %" PRIx64, (uint64_t)revoke->lease);
	if (why_put_expiry_cause(n->out, n->account, &end))
		n->told.outage = true;
}

static void tell_deleted_keys(struct narrator *n, const struct lease_change *revoke)
{
	const struct mvcc *store = &most_applied_member(n->w)->store;

	if (revoke->revision) {
		buf_printf(n->out, "The revoke of lease %" PRIx64 " became revision %" PRId64,
			   (uint64_t)revoke->lease, revoke->revision);
		tell_revision_content(n, store, revoke->revision);
		return;
	}
	if (revoke->lease == n->told.lease)
		return;
	buf_printf(n->out, "Lease %" PRIx64 " had no keys by then. ", (uint64_t)revoke->lease);
	if (store->compact_rev <= 0 && !lease_has_had_keys(store, revoke->lease))
		buf_puts(n->out, "Only a put with --lease attaches one. ");
}

static void tell_unapplied_cause(struct narrator *n)
{
	struct unapplied_expiries found = find_unapplied(n);

	if (!found.pending.count && !found.outlived.count)
		return;
	if (!is_news(n, &found.pending))
		unapplied_expiries_put_pending(n->out, n->sh, &found.pending);
	if (!narrator_offer(n))
		return;
	n->told.outage |= found.pending.count > 0;
	buf_puts(n->out, EXPIRY_IS_A_WRITE);
	if (narrator_offer(n))
		unapplied_expiries_put_obstacle(n->out, n->sh, &found.pending);
	narrator_offer(n);
}

/* Of several leases, those that deleted keys are explained, or else the newest. */
static struct expiries expiries_to_explain(const struct narrator *n)
{
	struct expiries found = find_expiries(n, WITH_KEYS, 0);

	if (found.count)
		return found;
	found = find_expiries(n, ALL_EXPIRIES, 0);
	found.count = min_size(found.count, 1);
	return found;
}

void tell_expiry_causes(struct narrator *n)
{
	struct expiries applied = expiries_to_explain(n);

	tell_unapplied_cause(n);
	for (size_t i = min_size(applied.count, NAMED_RESULTS); i-- > 0;) {
		tell_cause(n, applied.newest[i]);
		narrator_offer(n);
		tell_deleted_keys(n, applied.newest[i]);
		narrator_offer(n);
	}
}
