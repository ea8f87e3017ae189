#include "commands/why/vacancy.h"

#include "commands/why/why.h"
#include "kube/components/view.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/sim.h"

enum api_state { API_DOWN, API_AWAITS_E1, API_UP };

/* An API server that has started has watches on the main store, and survives the loss of E1. */
static bool awaits_e1(const struct world *w, const struct kube_actor_view *server)
{
	return !server->watches_of_etcd && why_endpoint_is_down(w, ADDRESS_E1);
}

/* Returns the best state of any API server.  Unless one is up, nobody can take a Lease. */
static enum api_state api_server_state(const struct world *w)
{
	enum api_state best = API_DOWN;
	struct kube_actor_view actor;

	for (size_t i = 0; best != API_UP && kube_actor_at(w, i, &actor); i++)
		if (actor.is_api_server && actor.condition == KUBE_RUNS)
			best = awaits_e1(w, &actor) ? API_AWAITS_E1 : API_UP;
	return best;
}

bool why_kube_is_impaired(const struct world *w)
{
	struct kube_actor_view actor;
	struct kube_stale_cache cache;

	for (size_t i = 0; kube_actor_at(w, i, &actor); i++)
		if (actor.is_kubelet && actor.condition != KUBE_RUNS)
			return true;
	return kube_is_on(w) && (api_server_state(w) != API_UP || kube_find_stale_cache(w, &cache));
}

/* kine has no leader. */
static bool is_store_available(const struct world *w)
{
	return w->sole_endpoint ? endpoint_is_up(w, w->sole_endpoint) : sim_has_leader(w);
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
	if (!first.name || !is_store_available(w)) /* a real control plane has no actors */
		return false;
	buf_puts(out, of_scheduler
			  ? "No scheduler leads, so new Pods stay Pending. "
			  : "No controller-manager leads, so nobody creates or replaces Pods. ");
	if (api_server_state(w) == API_DOWN)
		buf_puts(out, "No API server is running either: see `show kube`.");
	else if (has_standby && api_server_state(w) == API_AWAITS_E1)
		buf_puts(out, API_SERVER_NEEDS_E1);
	else if (has_standby && alarms_have(&most_applied_member(w)->alarms, ALARM_NO_SPACE))
		buf_puts(out, "Taking the Lease is a put, which etcd rejects under alarm NOSPACE.");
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
	scoped(buf) vacancy = {0};
	bool is_vacant = (cause->awaits_controller && put_vacancy(&vacancy, w, false)) ||
			 (cause->awaits_scheduler && put_vacancy(&vacancy, w, true));

	if (is_vacant)
		buf_printf(out, "%s%s", preface, vacancy.p);
	return is_vacant;
}

bool why_kubectl_waits(struct buf *out, const struct world *w, const struct job *j)
{
	scoped(buf) preface = {0};

	why_put_job_name(&preface, j);
	buf_puts(&preface, " is still waiting. ");
	return why_put_awaited_leader(out, w, &j->cause, preface.p);
}
