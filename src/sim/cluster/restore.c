/* A cluster begins anew with what an old one has left: its members start from the directories that
 * snapshot restore has made, or one of them goes on alone (--force-new-cluster).
 */
#include "sim/cluster/private.h"

#include <inttypes.h>

#include "etcd/server/database.h"
#include "sim/cluster/files.h"

/* Revisions that a cluster which begins at this one does not have. */
static int64_t forgotten(const struct world *w, int64_t rev)
{
	int64_t newest = world_cluster_revision(w, w->cluster);

	return newest > rev ? newest - rev : 0;
}

static bool have_same_database(const struct world *w, const struct data_dir *a,
			       const struct data_dir *b)
{
	unsigned char digest_a[SNAPSHOT_DIGEST], digest_b[SNAPSHOT_DIGEST];

	if (a->image == b->image)
		return true;
	database_digest(a->image, w->cfg.etcd_version, digest_a);
	database_digest(b->image, w->cfg.etcd_version, digest_b);
	return a->image->store.current_rev == b->image->store.current_rev &&
	       memcmp(digest_a, digest_b, SNAPSHOT_DIGEST) == 0;
}

static void put_in_place(struct world *w, unsigned number, const struct data_dir *d)
{
	struct member *m = server_new_restored(number, d->id, w->heap, d->origin, d->image);

	m->cluster = d->cluster;
	m->store_behind = d->differs;
	m->condition = MEMBER_DOWN;
	roster_replace(w, m, OTHER_MEMBER);
	w->peers[number - 1] = (struct peer){.id = d->id,
					     .name = d->member_name,
					     .peer_url = d->peer_url,
					     .client_url = member_client_url(number),
					     .started = true,
					     .publishes = true};
}

void sim_start_from(struct world *w, unsigned member, const struct data_dir *dir)
{
	struct data_dir *d = &w->dirs.v[dir - w->dirs.v];
	uint32_t cluster = world_cluster_of_dir(w, d);
	int64_t rev = d->image->store.current_rev, lost = forgotten(w, rev);

	for (unsigned i = 0; i < w->nmembers; i++)
		if (i + 1 == member || (!cluster && w->members[i]->cluster == w->cluster))
			roster_remember_store(w, w->members[i]);
	d->differs = cluster && !have_same_database(w, d, world_restored_from(w, cluster));
	d->cluster = cluster ? cluster : ++w->nclusters;
	if (!cluster) {
		w->cluster = d->cluster;
		w->origin = *d->origin;
		w->publish = true;
	}
	roster_reach(w, member);
	put_in_place(w, member, d);
	if (!cluster)
		observe_fault_format(w, FAULT_RESTORE, member,
				     "from revision %" PRId64 ", %" PRId64 " forgotten", rev, lost);
	process_start(w, member, FIRST_START);
}

void sim_restart_alone(struct world *w, unsigned member)
{
	struct member *m = world_member(w, member);

	/* Without a log there is nothing to go on with, and the flag says nothing. */
	if (m->disk.empty || server_is_removed(m)) {
		sim_restart(w, member);
		return;
	}
	if (!disk_lets_force_new_cluster(w, m))
		return;
	int64_t lost = forgotten(w, m->store.current_rev);
	uint64_t last = server_last_index(m), discarded = server_force_new_cluster(m);

	if (discarded)
		observe_log(w, m,
			    "discarding uncommitted WAL entries [entry index: %llu, commit index "
			    "from WAL: %llu, number of discarded entries: %llu]",
			    (unsigned long long)last - discarded + 1,
			    (unsigned long long)last - discarded, (unsigned long long)discarded);
	m->cluster = w->cluster = ++w->nclusters;
	w->lossy = lost ? w->cluster : w->lossy;
	if (lost)
		observe_fault_format(w, FAULT_FORCE_NEW_CLUSTER, member,
				     "%" PRIu64 " discarded, %" PRId64 " forgotten", discarded,
				     lost);
	else
		observe_fault_format(w, FAULT_FORCE_NEW_CLUSTER, member, "%" PRIu64 " discarded",
				     discarded);
	process_start(w, member, FORCED_RESTART);
}
