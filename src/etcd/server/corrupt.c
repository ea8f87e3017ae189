/* The leader's periodic corruption check and the CORRUPT alarm (etcd: etcdserver/corrupt.go). */
#include "etcd/server/private.h"

#include "etcd/api/version.h"

/* A peer that lacks the leader's revision responds with an error, which etcd ignores. */
static const char *mismatch(const struct mvcc *own, uint32_t own_hash, const struct mvcc *peer)
{
	uint32_t hash;

	if (mvcc_hash(peer, own->current_rev, &hash))
		return NULL;
	if (peer->current_rev > own->current_rev)
		return "revision from follower must be less than or equal to leader's";
	if (peer->compact_rev > own->compact_rev)
		return "compact revision from follower must be less than or equal to leader's";
	if (peer->compact_rev == own->compact_rev && hash != own_hash)
		return "same compact revision then hashes must match";
	return NULL;
}

const char *server_check_corruption(struct member *m, struct server_env *env,
				    const struct member *const *peers, size_t npeers)
{
	uint32_t hash;

	if (mvcc_hash(&m->store, 0, &hash))
		return NULL;
	for (size_t i = 0; i < npeers; i++) {
		const char *found = mismatch(&m->store, hash, &peers[i]->store);
		if (!found)
			continue;
		bool named = etcd_has(m->etcd_version, ETCD_CORRUPT_ALARM_HAS_MEMBER);
		struct request *req = heap_alloc(m->heap, sizeof *req);
		*req = (struct request){.kind = REQ_ALARM_ACTIVATE,
					.alarm = {named ? peers[i]->id : 0, ALARM_CORRUPT}};
		server_propose_own(m, env, req);
		return found;
	}
	return NULL;
}
