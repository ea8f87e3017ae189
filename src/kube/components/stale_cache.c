/* After a restore, a watch resumes at a revision that etcd has not reached, and gets neither events
 * nor an error.  This observer finds the affected caches; no actor knows of them.
 */
#include "kube/components/view.h"

#include "kube/apiserver/apiserver.h"
#include "kube/components/programs.h"

static struct informer cache_in(const struct process *p, enum kind kind)
{
	if (p->program != &kube_apiserver)
		return p->informers[kind];
	const struct cacher *c = &((const struct apiserver *)p->state)->cachers[kind];

	return (struct informer){c->objects, c->revision, c->cluster};
}

static bool is_stale(const struct world *w, const struct plane *plane, struct informer cache)
{
	if (!cache.revision || cache.cluster >= plane->cluster)
		return false;
	return world_restored_between(w, cache.cluster, plane->cluster) ||
	       (cache.cluster < w->lossy && w->lossy <= plane->cluster);
}

static bool find_in(const struct world *w, const struct process *p, struct kube_stale_cache *out)
{
	const struct plane *plane = kube_plane(w);

	for (unsigned i = 0; i < CACHED_KINDS; i++) {
		enum kind kind = (PODS + i) % CACHED_KINDS; /* Pods are the clearest example */
		struct informer cache = cache_in(p, kind);

		if (!is_stale(w, plane, cache))
			continue;
		*out = (struct kube_stale_cache){
		    .owner = p->name,
		    .plural = kind_resource(kind)->plural,
		    .process = p->parent ? plane->processes.v[p->parent].name : p->name,
		    .is_of_restore = world_restored_between(w, cache.cluster, plane->cluster),
		    .revision = cache.revision,
		    .store_revision = world_cluster_revision(w, plane->cluster)};
		return true;
	}
	return false;
}

/* After a crash, a member's store lacks its last batch until the WAL is replayed. */
static bool awaits_replay(const struct world *w, uint32_t cluster)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		if (m->cluster == cluster && m->applied < m->batch.replay_to)
			return true;
	}
	return false;
}

/* Whether etcd has reused a revision, or will with its next write. */
static bool has_lost_writes(const struct world *w, const struct plane *plane)
{
	uint64_t newest = (uint64_t)world_cluster_revision(w, plane->cluster);
	bool is_behind = newest + 1 < plane->writes.end && !awaits_replay(w, plane->cluster);

	return newest && (plane->rewound || is_behind);
}

bool kube_find_stale_cache(const struct world *w, struct kube_stale_cache *out)
{
	const struct plane *plane = kube_plane(w);

	if (!plane || !has_lost_writes(w, plane))
		return false;
	for (size_t i = 0; i < plane->processes.n; i++)
		if (find_in(w, &plane->processes.v[i], out))
			return true;
	return false;
}

void kube_put_stale_cache_note(struct buf *out, const struct world *w)
{
	struct kube_stale_cache c;

	if (!kube_find_stale_cache(w, &c))
		return;
	buf_printf(out, "note: %s caches %s from before %s\n", c.owner, c.plural,
		   kube_stale_since(&c));
	buf_printf(out,
		   "note: type `kill %s` and `restart %s`, or restore with --bump-revision "
		   "--mark-compacted\n",
		   c.process, c.process);
}
