#include "commands/why/vacancy.h"

#include "kube/components/view.h"
#include "sim/cluster/sim.h"

/* Without one, nobody can take a Lease. */
static bool has_api_server(const struct world *w)
{
	struct kube_cache_view cache;

	return kube_cache_at(w, 0, &cache);
}

static bool put_vacancy(struct buf *out, const struct world *w, bool of_scheduler)
{
	struct kube_actor_view actor, first = {0};
	bool has_standby = false;

	for (size_t i = 0; kube_actor_at(w, i, &actor); i++) {
		if (!actor.elects || actor.is_scheduler != of_scheduler)
			continue;
		if (actor.condition == KUBE_RUNS && actor.leads)
			return false;
		has_standby = has_standby || actor.condition == KUBE_RUNS;
		first = first.name ? first : actor;
	}
	if (!first.name) /* the control plane is not simulated */
		return false;
	buf_puts(out, of_scheduler
			  ? "No scheduler leads, so new Pods stay Pending. "
			  : "No controller-manager leads, so nobody creates or replaces Pods. ");
	if (!has_api_server(w))
		buf_puts(out, "No API server is ready either: see `show kube`.");
	else if (has_standby)
		buf_puts(out,
			 "Another takes over after the Lease is unchanged for 15 s: `wait 20`.");
	else
		buf_printf(out, "None is running: type `%s %s`.",
			   first.condition == KUBE_PAUSED ? "resume-member" : "restart",
			   first.name);
	return true;
}

bool why_put_vacancy(struct buf *out, const struct world *w)
{
	return sim_has_leader(w) && (put_vacancy(out, w, false) || put_vacancy(out, w, true));
}
