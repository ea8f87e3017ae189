#include "commands/etcdctl/endpoints.h"
#include "etcd/api/version.h"

struct listing {
	void (*then)(struct shell *s, struct job *j);
};

static const struct job_state_kind listing_kind = {sizeof(struct listing)};

static void listed(struct shell *s, struct job *j)
{
	const struct listing *listing = job_state(j, &listing_kind);

	if (j->results[0]->error) {
		command_fail(s, j, STATUS_ERROR,
			     "failed to fetch endpoints from etcd cluster member list: %s",
			     error_text(j->results[0]->error));
		return;
	}
	j->ncalls = 0;
	command_each_endpoint(s, j, true);
	listing->then(s, j);
}

void endpoints_prefer_first(const struct shell *s, struct job *j)
{
	const struct world *w = s->w;

	if (j->nshown || w->sole_endpoint)
		return;
	const struct member *s1 = world_member(w, 1);
	bool asks_s1 = !w->cfg.endpoint && s1->condition == MEMBER_UP && raft_lead(s1->raft);

	command_use_endpoint(s, j, asks_s1 ? 1 : world_default_endpoint(w));
}

void endpoints_resolve(struct shell *s, struct job *j, bool cluster,
		       void (*then)(struct shell *, struct job *))
{
	if (cluster && etcd_has(s->w->cfg.etcd_version, ETCD_LINEARIZABLE_MEMBER_LIST)) {
		struct listing *listing = job_add_state(j, &listing_kind);
		listing->then = then;
		command_call(s, j, command_request(s, REQ_MEMBER_LIST), listed);
		return;
	}
	command_each_endpoint(s, j, cluster);
	then(s, j);
}
