/* Which processes there are: the members of the start, those that are added while the world runs,
 * and those that stop because they have been removed.
 *
 * A number (S1, S2, ...) is a place on the screen and keeps its lane.  A member that is added takes
 * the number of its peer URL or of its name if that is free, else the next one.  If a restore has left
 * a member behind at that peer URL, the new one takes its number as soon as the old process has ended.
 */
#include "sim/cluster/private.h"

#include <stdio.h>

#include "etcd/api/version.h"
#include "sim/cluster/files.h"

struct server_env roster_env(struct world *w, unsigned member, int64_t active[MEMBERS_MAX])
{
	struct server_env env = sim_env(w);

	for (unsigned i = 1; i <= w->nmembers; i++)
		active[i - 1] = peer_connected_since(w, member, i);
	env.active_since = active;
	return env;
}

/* ---- who is at a number ---- */

void roster_configure(const struct world *w, struct member *m)
{
	m->store.keep_tombstone_at_compact =
	    etcd_has(w->cfg.etcd_version, ETCD_KEEPS_COMPACTED_TOMBSTONE);
	m->etcd_version = w->cfg.etcd_version;
	server_set_bugs(m, w->cfg.bugs);
}

/* The machine stays what it is, whoever runs on it. */
static void keep_machine(struct member *m, const struct member *old)
{
	m->clock = old->clock;
	m->disk.delay_ms = old->disk.delay_ms;
	m->disk.delay_most_ms = old->disk.delay_most_ms;
	m->disk.full = old->disk.full;
	m->disk.lose = old->disk.lose;
}

/* What the others know of it, and what has become of its data. */
static void keep_member(struct member *m, const struct member *old)
{
	m->cluster = old->cluster;
	m->store_behind = old->store_behind;
	m->condition = old->condition;
	m->since_ms = old->since_ms;
	m->silent = old->silent;
	m->still_ms = old->still_ms;
	m->disk = old->disk;
}

void roster_replace(struct world *w, struct member *m, enum successor who)
{
	struct member *old = m->number <= w->nmembers ? world_member(w, m->number) : NULL;

	roster_configure(w, m);
	m->since_ms = w->now_ms;
	m->touched = old ? old->touched + 1 : 1; /* another one, for those who look */
	m->life = old ? old->life + 1 : 0;
	if (old)
		keep_machine(m, old);
	if (old && who == SAME_MEMBER)
		keep_member(m, old);
	server_free(old);
	w->members[m->number - 1] = m;
}

/* ---- the start ---- */

unsigned roster_initial_size(const struct world *w)
{
	return w->cfg.kine ? 1 : w->cfg.members;
}

unsigned roster_in_order_of_id(const struct world *w, unsigned place)
{
	for (unsigned n = 1; n <= roster_initial_size(w); n++) {
		unsigned below = 0;
		for (unsigned i = 0; i < roster_initial_size(w); i++)
			below += member_ids[i] < member_ids[n - 1];
		if (below == place)
			return n;
	}
	return 0;
}

static struct request *adds_member(struct world *w, unsigned number)
{
	struct request *req = heap_alloc(w->heap, sizeof *req);

	*req = (struct request){.kind = REQ_MEMBER_ADD,
				.member = {.id = member_ids[number - 1],
					   .peer_url = member_peer_url(number),
					   .name = member_name(number)}};
	return req;
}

struct beginning roster_beginning(struct world *w)
{
	struct beginning b = {.conf = {.nvoters = (uint8_t)roster_initial_size(w)}};
	struct member scratch = {.id = member_ids[0], .heap = w->heap};

	for (unsigned i = 0; i < roster_initial_size(w); i++) {
		unsigned n = roster_in_order_of_id(w, i);
		b.conf.voters[i] = member_ids[n - 1];
		b.first[i] = server_first_entry(&scratch, adds_member(w, n), i + 1);
	}
	return b;
}

/* ---- members that are added ---- */

/* Beyond a restore, the same ID is another member's.  But a member that was forced to go on alone after
 * the restore still shares its cluster ID with those that it has removed. */
bool roster_has_removed(const struct world *w, const struct member *peer, const struct member *m)
{
	if (!membership_is_removed(&peer->membership, m->id))
		return false;
	return !world_restored_between(w, peer->cluster, m->cluster) ||
	       (peer->cluster_id == m->cluster_id && !world_restored_from(w, peer->cluster));
}

bool roster_is_removed(const struct world *w, const struct member *m)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (roster_has_removed(w, w->members[i], m))
			return true;
	return false;
}

/* Members that were wiped and have booted again keep nothing of an earlier restore. */
static bool descends_from_restore(const struct world *w, uint32_t cluster)
{
	return cluster != w->booted && world_restored_between(w, 0, cluster);
}

/* Nobody runs there, or will again: also where a member was removed while it was down, or before its
 * start. */
static bool is_free(const struct world *w, unsigned number)
{
	const struct member *m = number <= w->nmembers ? world_member(w, number) : NULL;

	if (!m || m->condition == MEMBER_ABSENT || m->condition == MEMBER_REMOVED)
		return true;
	return (m->condition == MEMBER_DOWN || m->condition == MEMBER_UNSTARTED) &&
	       roster_is_removed(w, m);
}

static unsigned number_for(const struct world *w, const struct request *add)
{
	unsigned known = member_with_peer_url(add->member.peer_url);

	for (unsigned n = 1; n <= MEMBERS_MAX && !known; n++)
		if (add->member.name && strcmp(add->member.name, member_name(n)) == 0)
			known = n;
	if (known && is_free(w, known))
		return known;
	for (unsigned n = w->nmembers + 1; n <= MEMBERS_MAX; n++)
		return n;
	for (unsigned n = 1; n <= MEMBERS_MAX; n++)
		if (is_free(w, n))
			return n;
	return 0;
}

static bool has_run(const struct member *m)
{
	return m->condition != MEMBER_ABSENT && m->condition != MEMBER_UNSTARTED;
}

/* What an added member finds on the disk of `old`, which may be NULL. */
static enum left_over left_by(const struct world *w, const struct member *old)
{
	if (!old || !has_run(old))
		return old ? old->disk.left_over : LEFT_NOTHING;
	if (old->disk.empty)
		return LEFT_NOTHING;
	return is_free(w, old->number) ? LEFT_BY_REMOVAL : LEFT_BY_RESTORE;
}

/* Nobody has been there yet, or somebody else was. */
static void place(struct world *w, unsigned number, uint64_t id, uint32_t cluster,
		  enum member_condition condition)
{
	const struct member *old = number <= w->nmembers ? world_member(w, number) : NULL;
	struct member *m = server_new_added(number, id, w->heap, &w->origin);
	enum left_over left = left_by(w, old);

	m->cluster = cluster;
	for (unsigned i = 0; i < w->nmembers; i++)
		m->store_behind |= w->members[i]->cluster == cluster && w->members[i]->store_ahead;
	m->condition = condition;
	roster_replace(w, m, OTHER_MEMBER);
	m->disk.left_over = left;
	peer_connections_forget(w, number);
}

/* ---- members that have lost everything ---- */

bool roster_is_first(const struct world *w, unsigned member)
{
	return member <= roster_initial_size(w) &&
	       w->peers[member - 1].id == member_ids[member - 1] &&
	       !descends_from_restore(w, world_member(w, member)->cluster);
}

/* Returns the list without the cluster's store, which must be in it.  Copies of the world share the
 * list, so it is not changed. */
static const struct former_store *without_cluster(struct heap *heap,
						  const struct former_store *list, uint32_t cluster)
{
	if (list->cluster == cluster)
		return list->earlier;
	struct former_store *copy = heap_alloc(heap, sizeof *copy);

	*copy = *list;
	copy->earlier = without_cluster(heap, list->earlier, cluster);
	return copy;
}

void roster_remember_store(struct world *w, const struct member *m)
{
	const struct former_store *known = w->former_stores;

	while (known && known->cluster != m->cluster)
		known = known->earlier;
	if (!w->files.n || (known && known->store.current_rev >= m->store.current_rev))
		return;
	const struct former_store *others =
	    known ? without_cluster(w->heap, w->former_stores, m->cluster) : w->former_stores;
	struct former_store *former = heap_alloc(w->heap, sizeof *former);

	heap_freeze(w->heap);
	*former = (struct former_store){m->cluster, m->store, others};
	w->former_stores = former;
}

void roster_wipe(struct world *w, struct member *m)
{
	roster_remember_store(w, m);
	roster_replace(w, server_new_added(m->number, m->id, w->heap, &w->origin), SAME_MEMBER);
}

/* The cluster that members which have lost everything begin: one of their own, as long as somebody
 * has the data of the old one. */
static uint32_t cluster_of_wiped(struct world *w)
{
	bool begun = false, old = false;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];
		begun |= w->booted && m->cluster == w->booted;
		old |= m->cluster == w->cluster && m->cluster != w->booted && !m->disk.empty &&
		       m->condition != MEMBER_ABSENT && m->condition != MEMBER_UNSTARTED;
	}
	if (!begun)
		w->lossy = w->booted = ++w->nclusters;
	if (!old)
		w->cluster = w->booted;
	return w->booted;
}

/* Returns a peer that still has the log of m's cluster, if that is the first one; else NULL.  A cluster
 * that began with a file counts as restored, so it has another ID. */
static const struct member *surviving_peer(const struct world *w, const struct member *m)
{
	for (unsigned i = 0; !m->cluster && i < w->nmembers; i++) {
		const struct member *peer = w->members[i];

		if (!peer->cluster && has_run(peer) && !peer->disk.empty && !peer->store_ahead &&
		    !peer->store_behind)
			return peer;
	}
	return NULL;
}

/* A member with the first entries of the first cluster, which knows no client URL yet. */
static struct member *new_settled(struct world *w, unsigned member, const struct beginning *b)
{
	struct origin origin = {.conf = b->conf, .membership.version = w->cfg.etcd_version};

	for (unsigned i = 0; i < roster_initial_size(w); i++)
		membership_apply(&origin.membership, w->heap, b->first[i]->payload->req);
	return server_new(member, member_ids[member - 1], w->heap, &origin);
}

/* A bootstrap writes the same IDs and first entries each time, so surviving peers accept the member. */
void roster_boot_again(struct world *w, unsigned member)
{
	struct beginning b = roster_beginning(w);
	const struct member *peer =
	    w->cfg.simple_faults ? NULL : surviving_peer(w, world_member(w, member));

	/* The checker compares entries by identity. */
	for (uint64_t i = 1; peer && w->cfg.boot_etcd && i <= b.conf.nvoters; i++)
		if (i > peer->storage.dummy_index && i <= storage_last_index(&peer->storage))
			b.first[i - 1] = pvec_get(&peer->storage.entries, i);
	struct member *m = peer && !w->cfg.boot_etcd
			       ? new_settled(w, member, &b)
			       : server_new_booted(member, member_ids[member - 1], w->heap, b.first,
						   roster_initial_size(w));

	m->storage.snapshot.conf = b.conf;
	for (unsigned i = 1; i <= roster_initial_size(w); i++)
		w->peers[i - 1].publishes |= !peer || i == member;
	roster_replace(w, m, SAME_MEMBER);
	if (!peer)
		m->cluster = cluster_of_wiped(w);
}

void roster_learn_client_urls(struct world *w, struct member *m, const struct member *leader)
{
	for (unsigned i = 0; i < roster_initial_size(w); i++) {
		const struct member_info *own = membership_find(&m->membership, member_ids[i]);
		const struct member_info *known =
		    membership_find(&leader->membership, member_ids[i]);

		if (own && known && !*own->client_url && *known->client_url)
			membership_set(&m->membership, w->heap, known);
	}
}

void roster_reach(struct world *w, unsigned number)
{
	for (; w->nmembers < number; w->nmembers++)
		place(w, w->nmembers + 1, 0, w->cluster, MEMBER_ABSENT);
}

static void admit(struct world *w, unsigned number, const struct request *add, uint32_t cluster)
{
	roster_reach(w, number);
	place(w, number, add->member.id, cluster, MEMBER_UNSTARTED);
	w->peers[number - 1] = (struct peer){
	    .id = add->member.id,
	    .name = add->member.name && *add->member.name ? add->member.name : member_name(number),
	    .peer_url = add->member.peer_url,
	    .client_url = member_client_url(number),
	    .publishes = w->publish};
}

bool sim_has_successor(const struct world *w, unsigned member)
{
	const struct peer *p = &w->peers[member - 1];

	for (unsigned i = 0; p->successor && i < w->nmembers; i++)
		if (w->members[i]->cluster == p->successor_cluster &&
		    membership_is_removed(&w->members[i]->membership, p->successor->member.id))
			return false;
	return p->successor != NULL;
}

void roster_admit_successors(struct world *w)
{
	for (unsigned member = 1; member <= w->nmembers; member++) {
		struct peer *p = &w->peers[member - 1];

		if (!p->successor || member_alive(world_member(w, member)))
			continue;
		if (sim_has_successor(w, member)) {
			roster_remember_store(w, world_member(w, member));
			admit(w, member, p->successor, p->successor_cluster);
		}
		p->successor = NULL;
	}
}

/* Whether `old` belongs to what the restore of this cluster has replaced.  That is still so after it
 * has been wiped and has booted again. */
static bool is_replaced_by(const struct world *w, const struct member *old, uint32_t cluster)
{
	if (old->cluster == w->booted)
		return descends_from_restore(w, cluster);
	return old->cluster < cluster && world_restored_between(w, old->cluster, cluster);
}

bool world_is_replaced(const struct world *w, const struct member *m)
{
	return is_replaced_by(w, m, w->cluster);
}

/* A member that joins applies old entries again, also those that added members which are long gone. */
static bool is_first_to_apply(const struct world *w, const struct member *m, const struct entry *e)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *other = w->members[i];

		if (other != m && other->cluster == m->cluster && other->applied >= e->index)
			return false;
	}
	return true;
}

/* A wiped member that boots again applies one `member add` for each of the first members.  After a
 * restore, their IDs may be unknown to the current cluster, but they are not new members. */
static bool is_bootstrap_after_restore(const struct world *w, const struct member *m,
				       const struct entry *e)
{
	return w->booted && m->cluster == w->booted && e->index <= roster_initial_size(w) &&
	       world_restored_between(w, 0, w->nclusters);
}

void roster_learn(struct world *w, const struct member *m, const struct entry *e)
{
	const struct request *add = e->payload ? e->payload->req : NULL;

	if (!add || add->kind != REQ_MEMBER_ADD || !is_first_to_apply(w, m, e) ||
	    !membership_find(&m->membership, add->member.id) || is_bootstrap_after_restore(w, m, e))
		return;
	unsigned number = member_with_peer_url(add->member.peer_url);

	if (number && number <= w->nmembers &&
	    is_replaced_by(w, world_member(w, number), m->cluster)) {
		w->peers[number - 1].successor = add;
		w->peers[number - 1].successor_cluster = m->cluster;
		roster_admit_successors(w);
		return;
	}
	number = world_member_with_id(w, add->member.id) ? 0 : number_for(w, add);
	if (number) /* otherwise it has one, or there is no room and it can never be started */
		admit(w, number, add, m->cluster);
}

/* ---- processes that stop by themselves ---- */

int64_t roster_next_stop(const struct world *w)
{
	int64_t next = INT64_MAX;

	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_up(w->members[i]) && w->members[i]->stop_ms < next)
			next = w->members[i]->stop_ms;
	return next;
}

/* Timeouts of the default profile: S2 the election timeout, S3 one tick more, ..., S1 eight more
 * (README.md, "Constants"). */
static uint32_t fixed_timeout(unsigned number, uint32_t election_ticks)
{
	return number == 1 ? election_ticks + 8 : election_ticks + number - 2;
}

struct raft_config sim_raft_config(const struct world *w, unsigned number)
{
	uint32_t ticks = w->cfg.election_ms / w->cfg.heartbeat_ms;

	return (struct raft_config){
	    .id = w->peers[number - 1].id,
	    .election_tick = ticks,
	    .heartbeat_tick = 1,
	    .fixed_election_timeout = w->cfg.election_random ? 0 : fixed_timeout(number, ticks),
	    .draws_after_failure = true,
	    .seed = w->cfg.seed,
	    .max_size_per_msg = w->cfg.max_size_per_msg,
	    .max_committed_size_per_ready = 1 << 20,
	    .max_inflight_msgs = 512,
	    .check_quorum = w->cfg.check_quorum,
	    .pre_vote = w->cfg.pre_vote,
	};
}
