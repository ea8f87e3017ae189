#include "tui/model/lease_life.h"

#include <inttypes.h>

#include "commands/why/unapplied_expiry.h"
#include "shell/output/lease_time.h"
#include "sim/cluster/client/obstacle.h"
#include "tui/model/entry.h"

enum {
	SPREAD_FROM = 1000 /* a new leader spreads the expiries of so many leases */
};

const struct lessor *lessor_in_charge(const struct world *w)
{
	return &world_member(w, world_counters_member(w))->lessor;
}

const struct lease_stream *lease_stream_of(const struct world *w, int64_t id)
{
	for (size_t i = 0; i < w->lease_streams.n; i++)
		if (w->lease_streams.v[i].number && w->lease_streams.v[i].lease == id)
			return &w->lease_streams.v[i];
	return NULL;
}

int64_t lease_next_to_expire(const struct world *w)
{
	const struct lessor *lessor = lessor_in_charge(w);
	const struct lease *next = NULL;

	for (size_t i = 0; i < lessor->leases.n; i++)
		if (!next || lessor->leases.v[i]->expiry_ms < next->expiry_ms)
			next = lessor->leases.v[i];
	return next ? next->id : 0;
}

const struct lease_change *lease_life_find(const struct lease_life *life,
					   enum lease_change_kind kind)
{
	for (size_t i = 0; i < life->nchanges; i++)
		if (life->changes[i]->kind == kind)
			return life->changes[i];
	return NULL;
}

static void collect_changes(struct lease_life *life, const struct lease_change *change)
{
	for (int n = 0; change && n < LEASE_HISTORY_KEPT && !life->grant;
	     change = change->previous, n++) {
		if (change->lease && change->lease != life->id)
			continue;
		if (change->kind == LEASE_CHANGE_REVOKE) /* nothing later concerns it */
			life->nchanges = 0;
		if (life->nchanges < LEASE_CHANGES_MAX)
			life->changes[life->nchanges++] = change;
		if (change->kind == LEASE_CHANGE_GRANT || change->kind == LEASE_CHANGE_KEEP_ALIVE)
			life->ttl = change->seconds;
		if (change->kind == LEASE_CHANGE_GRANT)
			life->grant = change;
	}
}

static void find_deleted_keys(struct lease_life *life, struct player *p,
			      const struct lease_change *revoke)
{
	const struct mvcc *store = &most_applied_member(life->w)->store;
	const struct made *made = revoke ? entry_made_by(p, revoke->entry, revoke->event) : NULL;

	life->deleted_nothing = made && made->after == made->before;
	if (!made || life->deleted_nothing)
		return;
	uint64_t first = mvcc_row_at_or_after(store, (struct revision){.main = made->after});
	uint64_t end = mvcc_row_at_or_after(store, (struct revision){.main = made->after + 1});
	life->deleted_at = made->after;
	life->nkeys = made->after > store->compact_rev ? (size_t)(end - first) : 0;
	for (size_t i = 0; i < life->nkeys && i < LEASE_KEYS_NAMED; i++)
		life->keys[i] = row_key(mvcc_row(store, first + i));
}

void lease_life_read(struct lease_life *life, struct player *p, int64_t id)
{
	const struct world *w = player_world(p);
	const struct member *m = world_member(w, world_counters_member(w));
	const struct lease_history *history = &player_shell(p)->account.leases;
	const struct lease *newest = lessor_find(&most_applied_member(w)->lessor, id);
	struct lease_end end = newest ? (struct lease_end){0} : lease_history_end(history, id, 0);
	const struct lease *lease = end.revoke ? NULL : lessor_find(&m->lessor, id);

	*life = (struct lease_life){.w = w, .id = id, .lease = lease, .left_ms = LEASE_UNCOUNTED};
	collect_changes(life, history->newest);
	if (life->grant && !entry_made_by(p, life->grant->entry, life->grant->event))
		life->grant = NULL;
	if (!lease) {
		life->end = end.expiry ? end.expiry : end.revoke;
		find_deleted_keys(life, p, end.revoke);
		return;
	}
	life->stream = lease_stream_of(w, id);
	life->ttl = lease->ttl;
	life->nkeys = lease->keys.n;
	for (size_t i = 0; i < life->nkeys && i < LEASE_KEYS_NAMED; i++)
		life->keys[i] = lease->keys.v[i];
	if (world_leader(w) && lease->expiry_ms != LEASE_NEVER)
		life->left_ms = lease_left_ms(lease, server_clock_ms(m, w->now_ms));
	if (life->left_ms <= 0)
		life->end = unapplied_expiry_of(player_shell(p), id);
}

static bool resets_countdown(const struct lease_change *change)
{
	return change->kind != LEASE_CHANGE_CHECKPOINT && change->kind < LEASE_CHANGE_EXPIRY;
}

/* The seconds from which the new leader of change i counted: the last checkpoint, or the TTL.
 * 0 if unknown, as when a restart or snapshot may have cost that member the checkpoint. */
static int64_t inherited_seconds(const struct lease_life *life, size_t i)
{
	const struct member *leader = world_member(life->w, life->changes[i]->member);
	bool renewed = false;

	while (++i < life->nchanges) {
		const struct lease_change *change = life->changes[i];

		renewed = renewed || change->kind == LEASE_CHANGE_KEEP_ALIVE;
		if (change->kind != LEASE_CHANGE_CHECKPOINT)
			continue;
		if (!change->seconds)
			break;
		bool kept = leader->since_ms < change->ms &&
			    storage_first_index(&leader->storage) <= change->entry;
		return kept && !renewed ? change->seconds : 0;
	}
	return life->ttl;
}

/* The milliseconds that change i gave the lease, or LEASE_UNKNOWN. */
static int64_t granted_ms(const struct lease_life *life, size_t i)
{
	if (life->changes[i]->kind != LEASE_CHANGE_NEW_LEADER)
		return life->changes[i]->seconds * 1000;
	int64_t seconds = inherited_seconds(life, i);
	if (!seconds || lessor_in_charge(life->w)->leases.n >= SPREAD_FROM)
		return LEASE_UNKNOWN;
	return seconds * 1000 + (int64_t)life->w->cfg.election_ms;
}

/* The seconds left at `ms`, by the countdown that ran at `running_ms`. */
static int64_t past_seconds(const struct lease_life *life, int64_t running_ms, int64_t ms)
{
	bool reset_since = false;
	size_t i = 0;

	for (; i < life->nchanges &&
	       (life->changes[i]->ms > running_ms || !resets_countdown(life->changes[i]));
	     i++)
		reset_since = reset_since || resets_countdown(life->changes[i]);
	if (i == life->nchanges)
		return LEASE_UNKNOWN;

	const struct lease_change *reset = life->changes[i];
	if (reset->kind == LEASE_CHANGE_LEADER_LOST)
		return LEASE_UNCOUNTED;
	const struct clock *clock = &world_member(life->w, reset->member)->clock;
	if (clock->from_ms > reset->ms) /* its rate has changed since */
		return LEASE_UNKNOWN;
	if (!reset_since && life->left_ms >= 0)
		return lease_seconds_left(life->lease->expiry_ms - clock_own_ms(clock, ms));
	int64_t granted = granted_ms(life, i);
	int64_t elapsed = clock_own_ms(clock, ms) - clock_own_ms(clock, reset->ms);
	return granted < 0 ? LEASE_UNKNOWN : lease_seconds_left(granted - elapsed);
}

int64_t lease_life_seconds_at(const struct lease_life *life, int64_t ms)
{
	if (ms == life->w->now_ms)
		return life->left_ms < 0 ? LEASE_UNCOUNTED : lease_seconds_left(life->left_ms);
	return past_seconds(life, ms, ms);
}

int64_t lease_life_seconds_before(const struct lease_life *life, const struct lease_change *change)
{
	return past_seconds(life, change->ms - 1, change->ms);
}

int64_t lease_life_expiry_ms(const struct lease_life *life)
{
	const struct member *leader = world_member(life->w, world_leader(life->w));

	return life->left_ms ? clock_world_ms(&leader->clock, life->lease->expiry_ms)
			     : life->w->now_ms;
}

int64_t lease_life_wait_seconds(const struct lease_life *life)
{
	enum { NOTICED_WITHIN_MS = 1000 }; /* the leader checks twice a second */
	const struct member *leader = world_member(life->w, world_leader(life->w));
	int64_t noticed_ms =
	    clock_world_ms(&leader->clock, life->lease->expiry_ms + NOTICED_WITHIN_MS);

	return (noticed_ms - life->w->now_ms + 999) / 1000;
}

void lease_life_put_status(struct buf *out, const struct lease_life *life)
{
	const struct lease_change *end = life->end;

	if (end) {
		buf_puts(out, end->client ? "REVOKED at " : "EXPIRED at ");
		time_put_clock(out, end->ms);
	} else if (life->left_ms < 0) {
		buf_puts(out, "stopped");
	} else {
		buf_printf(out, "%" PRId64 " s left, TTL %" PRId64,
			   lease_seconds_left(life->left_ms), life->ttl);
	}
}

void lease_change_put(struct buf *out, const struct lease_change *change, bool brief)
{
	static const char *const names[] = {
	    [LEASE_CHANGE_GRANT] = "grant",	      [LEASE_CHANGE_KEEP_ALIVE] = "keep-alive",
	    [LEASE_CHANGE_CHECKPOINT] = "checkpoint", [LEASE_CHANGE_LEADER_LOST] = "leader lost",
	    [LEASE_CHANGE_NEW_LEADER] = "new leader", [LEASE_CHANGE_EXPIRY] = "expiry",
	    [LEASE_CHANGE_REVOKE] = "revoke",
	};

	buf_puts(out, names[change->kind]);
	if (brief || change->kind == LEASE_CHANGE_LEADER_LOST)
		return;
	if (change->kind == LEASE_CHANGE_KEEP_ALIVE)
		buf_puts(out, ": no log entry");
	else if (change->kind == LEASE_CHANGE_EXPIRY)
		buf_printf(out, " on S%u", change->member);
	else if (change->kind == LEASE_CHANGE_NEW_LEADER)
		buf_printf(out, " S%u", change->member);
	else
		buf_printf(out, ": entry %" PRIu64, change->entry);
}
