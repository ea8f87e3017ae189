#include "shell/account/active_faults.h"

#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/files.h"
#include "sim/cluster/sim.h"

/* A wiped member panics at each start, while its leader takes it to have the lost entries. */
static bool has_failed_after_wipe(const struct member *m)
{
	return m->disk.wiped && m->failure && m->applied_term <= 1;
}

static bool is_damaged(const struct member *m)
{
	return m->disk.empty || m->disk.log_damaged || m->wal.ndamages || has_failed_after_wipe(m);
}

/* Whether the fault is a log that its member has cut back to the last whole record, without failing since. */
static bool is_repaired(const struct world *w, struct active_fault f)
{
	const struct member *m = f.kind == ACTIVE_DAMAGE ? world_member(w, f.address) : NULL;

	return m && !m->disk.empty && !m->wal.ndamages && !m->failure;
}

/* 0: the member does not have that fault. */
static uint64_t member_setting(const struct world *w, enum active_kind kind, const struct member *m)
{
	if (w->sole_endpoint || m->condition == MEMBER_ABSENT || cluster_has_removed(w, m))
		return 0;
	switch (kind) {
	case ACTIVE_DAMAGE:
		return is_damaged(m);
	case ACTIVE_FULL_DISK:
		return m->disk.full;
	case ACTIVE_SLOW_DISK:
		return (uint64_t)m->disk.delay_ms << 32 | m->disk.delay_most_ms;
	case ACTIVE_SKEW:
		return (uint64_t)m->clock.rate_ppm;
	case ACTIVE_CRASH:
		return m->condition == MEMBER_DOWN || (m->raft && m->kill_at);
	case ACTIVE_UNSTARTED:
		return m->condition == MEMBER_UNSTARTED;
	default:
		return m->condition == MEMBER_PAUSED;
	}
}

bool active_fault_is_slow_disk(const struct active_fault *f)
{
	enum { SLOW_FSYNC_MS = 10 };
	uint32_t longest_ms = (uint32_t)f->setting;

	return f->kind == ACTIVE_SLOW_DISK && longest_ms >= SLOW_FSYNC_MS;
}

static bool is_of_link(struct active_fault f)
{
	return f.kind >= ACTIVE_CUT;
}

static uint64_t link_setting(const struct world *w, enum active_kind kind, unsigned from,
			     unsigned to)
{
	const struct link *l = &w->link[from][to];

	if (kind == ACTIVE_CUT)
		return w->cut[from][to];
	if ((kind == ACTIVE_CLIENT_LINK) != (from == LINK_CLIENT || to == LINK_CLIENT))
		return 0;
	return (uint64_t)l->delay_max_ms << 24 |
	       (unsigned)(l->loss << 16 | l->duplicate << 8 | l->reorder);
}

static uint64_t setting_of(const struct world *w, struct active_fault f)
{
	bool is_end = f.address <= w->nmembers;

	if (is_of_link(f))
		return is_end && f.address != f.peer ? link_setting(w, f.kind, f.address, f.peer)
						     : 0;
	if (address_is_endpoint(f.address))
		return f.kind == ACTIVE_CRASH && endpoint_at(w, f.address) &&
		       !endpoint_is_up(w, f.address);
	return is_end && f.address ? member_setting(w, f.kind, world_member(w, f.address)) : 0;
}

/* Whether a restore has replaced the member's cluster, and nothing of that cluster runs. */
static bool is_abandoned(const struct world *w, const struct member *m)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (w->members[i]->raft && w->members[i]->cluster == m->cluster)
			return false;
	return world_is_left_behind(w, m);
}

/* Whether it is a fault of an abandoned member whose peer URL the restored cluster does not list. */
static bool is_obsolete(const struct world *w, struct active_fault f)
{
	if (is_of_link(f) || address_is_endpoint(f.address) ||
	    !is_abandoned(w, world_member(w, f.address)))
		return false;
	const struct membership *listed = &most_applied_member(w)->membership;

	for (size_t i = 0; i < listed->n; i++)
		if (listed->members[i].peer_url &&
		    member_with_peer_url(listed->members[i].peer_url) == f.address)
			return false;
	return true;
}

/* Returns the fault as the old list has it, or else as one that `command` has made. */
static struct active_fault with_origin(const struct active_faults *old, struct active_fault f,
				       const char *command)
{
	for (const struct active_fault *o = old->v; old->n && o < old->v + old->n; o++)
		if (o->kind == f.kind && o->address == f.address && o->peer == f.peer &&
		    o->setting == f.setting)
			return *o;
	f.command = command;
	return f;
}

static size_t count_made_by(const char *command, const struct active_fault *faults, size_t n)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++)
		count += faults[i].command == command;
	return count;
}

void active_faults_update(struct active_faults *faults, const struct world *w, const char *command)
{
	VEC(struct active_fault) found = {0};

	for (struct active_fault f = {0}; f.kind < ACTIVE_KIND_COUNT; f.kind++)
		for (f.address = 0; f.address < ADDRESS_REAL; f.address++)
			for (f.peer = 0; f.peer <= (is_of_link(f) ? w->nmembers : 0); f.peer++) {
				f.setting = setting_of(w, f);
				if (f.setting)
					vec_push(&found, with_origin(faults, f, command));
			}
	for (size_t i = 0; i < found.n; i++) {
		const char *origin = found.v[i].command;

		if (count_made_by(origin, found.v, found.n) <
		    count_made_by(origin, faults->v, faults->n))
			found.v[i].is_remainder = true;
		found.v[i].is_obsolete = is_obsolete(w, found.v[i]);
		found.v[i].is_repaired = is_repaired(w, found.v[i]);
	}
	for (size_t i = 0; i < NAMED_PAUSES; i++)
		faults->paused_clients[i] =
		    i < w->paused_clients.n ? w->paused_clients.v[i].name : NULL;
	faults->n = found.n;
	faults->v =
	    found.n ? (const void *)heap_dup(w->heap, found.v, found.n * sizeof *found.v) : NULL;
	vec_free(&found);
}

void active_faults_add_client(struct active_faults *faults, struct ended_client client)
{
	memmove(faults->clients + 1, faults->clients, (ENDED_CLIENTS - 1) * sizeof client);
	faults->clients[0] = client;
}

/* Whether the member is down, and has a restored directory with which it would join the newest cluster.
 * A directory that begins a cluster may be only a trial, and starting it would discard the member's data. */
static bool awaits_start(const struct world *w, unsigned address)
{
	const struct member *m = address_is_endpoint(address) ? NULL : world_member(w, address);
	const struct data_dir *d = m && !m->raft ? world_unused_dir(w, address) : NULL;

	return d && m->cluster != w->cluster && world_cluster_of_dir(w, d) == w->cluster;
}

static bool can_restart(const struct world *w, unsigned address)
{
	if (address_is_endpoint(address))
		return true;
	const struct member *m = world_member(w, address);

	return m->condition == MEMBER_DOWN && !is_damaged(m) && !is_abandoned(w, m) &&
	       !awaits_start(w, address);
}

/* Returns the kind whose command undoes the fault; ACTIVE_DAMAGE if no command does. */
static enum active_kind undone_as(const struct world *w, const struct active_fault *f)
{
	if (f->kind == ACTIVE_CRASH && !can_restart(w, f->address))
		return awaits_start(w, f->address) ? ACTIVE_UNSTARTED : ACTIVE_DAMAGE;
	if (f->kind == ACTIVE_PAUSE && sim_has_successor(w, f->address))
		return ACTIVE_DAMAGE;
	return f->kind;
}

/* Whether a remaining voter has applied every removal.  Otherwise the voters still count the removed member,
 * and may never reach a quorum. */
static bool a_voter_knows_removals(const struct world *w)
{
	const struct membership *newest = &most_applied_member(w)->membership;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member_info *info = membership_find(newest, w->members[i]->id);

		if (info && !info->is_learner &&
		    w->members[i]->membership.nremoved == newest->nremoved)
			return true;
	}
	return !newest->nremoved;
}

/* A member that was killed while it was joining begins that wait again. */
static bool recovers_by_restart(const struct world *w, unsigned address)
{
	return can_restart(w, address) &&
	       (address_is_endpoint(address) || !world_member(w, address)->must_join);
}

bool active_faults_are_simple(const struct active_faults *faults, const struct world *w)
{
	for (size_t i = 0; i < faults->n; i++) {
		const struct active_fault *f = &faults->v[i];

		if (f->kind != ACTIVE_CUT &&
		    !(f->kind == ACTIVE_CRASH && f->command && recovers_by_restart(w, f->address)))
			return false;
	}
	return a_voter_knows_removals(w);
}

size_t active_faults_put_undo(struct buf *out, const struct active_faults *faults,
			      const struct world *w)
{
	static const struct {
		const char *verb, *flag; /* verb NULL: nothing undoes it */
		enum { NO_NAME, ONE_NAME, ALL_NAMES } takes;
	} undo[ACTIVE_KIND_COUNT] = {
	    [ACTIVE_FULL_DISK] = {"disk", " --full=false", ALL_NAMES},
	    [ACTIVE_SLOW_DISK] = {"disk", " --reset", ALL_NAMES},
	    [ACTIVE_SKEW] = {"clock", " --reset", ONE_NAME},
	    [ACTIVE_CRASH] = {"restart", "", ALL_NAMES},
	    [ACTIVE_UNSTARTED] = {"start", "", ONE_NAME},
	    [ACTIVE_PAUSE] = {"resume", "", ALL_NAMES},
	    [ACTIVE_CUT] = {"heal", "", NO_NAME},
	    [ACTIVE_MEMBER_LINK] = {"net", " --reset", NO_NAME},
	    [ACTIVE_CLIENT_LINK] = {"net client", " --reset", NO_NAME},
	};
	enum active_kind last = ACTIVE_DAMAGE;
	size_t count = 0;

	for (size_t i = 0; i < faults->n; i++) {
		enum active_kind kind = undone_as(w, &faults->v[i]);

		if (!undo[kind].verb || faults->v[i].is_obsolete)
			continue;
		if (kind != last || undo[kind].takes == ONE_NAME) {
			if (count++)
				buf_printf(out, "%s`, ", undo[last].flag);
			buf_printf(out, "`%s", undo[kind].verb);
		}
		if (undo[kind].takes != NO_NAME)
			buf_printf(out, " %s", address_name(faults->v[i].address));
		last = kind;
	}
	if (count)
		buf_printf(out, "%s`", undo[last].flag);
	return count;
}
