#include "commands/why/vacancy.h"

#include "commands/why/why.h"
#include "kube/components/view.h"
#include "sim/cluster/sim.h"

/* Without one, nobody can take a Lease. */
static bool has_api_server(const struct world *w)
{
	struct kube_actor_view actor;

	for (size_t i = 0; kube_actor_at(w, i, &actor); i++)
		if (actor.is_api_server && actor.condition == KUBE_RUNS)
			return true;
	return false;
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
	if (!first.name || !sim_has_leader(w)) /* a real control plane has no actors */
		return false;
	buf_puts(out, of_scheduler
			  ? "No scheduler leads, so new Pods stay Pending. "
			  : "No controller-manager leads, so nobody creates or replaces Pods. ");
	if (!has_api_server(w))
		buf_puts(out, "No API server is running either: see `show kube`.");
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
	return put_vacancy(out, w, false) || put_vacancy(out, w, true);
}

bool why_put_awaited_leader(struct buf *out, const struct world *w, const struct error_cause *cause,
			    const char *preface)
{
	struct buf vacancy = {0};
	bool is_vacant = (cause->awaits_controller && put_vacancy(&vacancy, w, false)) ||
			 (cause->awaits_scheduler && put_vacancy(&vacancy, w, true));

	if (is_vacant)
		buf_printf(out, "%s%s", preface, vacancy.p);
	buf_free(&vacancy);
	return is_vacant;
}

bool why_kubectl_waits(struct buf *out, const struct world *w, const struct job *j)
{
	struct buf preface = {0};

	why_put_job_name(&preface, j);
	buf_puts(&preface, " is still waiting. ");
	bool waits = why_put_awaited_leader(out, w, &j->cause, preface.p);

	buf_free(&preface);
	return waits;
}
