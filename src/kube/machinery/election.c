/* One try after the other to get or keep the Lease. */
#include "kube/machinery/election.h"

#include "kube/machinery/process.h"
#include "kube/machinery/queue.h"
#include "kube/machinery/recorder.h"

enum {
	LEASE_S = 15,
	RENEW_DEADLINE_MS = 10000,
	RETRY_MS = 2000,
	JITTER_MS = 2400,
	REQUEST_MS = 5000
};

static const char task[] = "#election";

typedef void answer_function(struct sync *s, const struct step *step, const struct answer *a);

static void take_turn(struct sync *s);

/* So long, but not beyond the deadline of a renewal. */
static int64_t within_deadline(const struct process *p, int64_t ms)
{
	int64_t left_ms = p->election.deadline_ms - now_ms(p);

	if (!p->election.deadline_ms || p->election.ending || left_ms > ms)
		return ms;
	return left_ms > 0 ? left_ms : 1;
}

static void ask(struct sync *s, struct step *step, answer_function *then)
{
	step->request.writer = plane_text(s->p, "%s (leader election)", s->p->writer);
	step->request.timeout_ms = within_deadline(s->p, REQUEST_MS);
	step->accepts = ANY_STATUS;
	step->then = then;
}

static void read_lease(struct sync *s, answer_function *then)
{
	ask(s, plan_request(s, KUBE_GET, LEASES, "kube-system", s->p->program->lease), then);
}

static bool is_mine(const struct process *p, const struct object *lease)
{
	return lease && tree_is(lease->tree, "spec.holderIdentity", p->election.identity);
}

static bool is_valid(const struct process *p)
{
	const cJSON *spec = tree_get(p->election.seen->tree, "spec");

	return *tree_text(spec, "holderIdentity") &&
	       (now_ms(p) - p->election.seen_ms) / 1000 < tree_int(spec, "leaseDurationSeconds");
}

static void observe(struct process *p, const struct object *lease)
{
	struct election *e = &p->election;

	if (!e->seen || !tree_equal(tree_get(e->seen->tree, "spec"), tree_get(lease->tree, "spec")))
		e->seen_ms = now_ms(p);
	e->seen = lease;
}

static void rest(struct process *p)
{
	int64_t jitter_ms = p->election.leads ? 0 : (int64_t)prng_below(&p->plane->prng, JITTER_MS);

	queue_timer(p, take_turn, task, within_deadline(p, RETRY_MS + jitter_ms));
}

static void written(struct sync *s, const struct step *, const struct answer *a)
{
	struct process *p = s->p;

	if (a->object) {
		observe(p, a->object);
		p->election.deadline_ms = 0;
	}
	if (!a->object || p->election.leads) {
		rest(p);
		return;
	}
	p->election.leads = true;
	queue_add(p, take_turn, task, 0);
	record_normal(p, a->object, "LeaderElection",
		      plane_text(p, "%s became leader", p->election.identity));
	p->program->lead(p);
}

/* `old` is NULL if there is no Lease yet. */
static void write_lease(struct sync *s, const struct object *old, answer_function *then)
{
	struct process *p = s->p;
	cJSON *lease = old ? meta_edit(old) : meta_new(LEASES, "kube-system", p->program->lease);
	cJSON *spec = tree_map(lease, "spec");

	if (!is_mine(p, old)) {
		tree_set_text(spec, "holderIdentity", p->election.identity);
		tree_set_int(spec, "leaseDurationSeconds", LEASE_S);
		tree_set_micro_time(spec, "acquireTime", now_us(p));
		tree_set_int(spec, "leaseTransitions",
			     old ? tree_int(spec, "leaseTransitions") + 1 : 0);
	}
	tree_set_micro_time(spec, "renewTime", now_us(p));
	ask(s, old ? plan_update(s, old, KUBE_WHOLE, lease) : plan_create(s, LEASES, lease), then);
}

static void decide(struct sync *s, const struct step *, const struct answer *a)
{
	if (a->object)
		observe(s->p, a->object);
	if (a->object ? is_mine(s->p, a->object) || !is_valid(s->p) : a->reply.code == 404)
		write_lease(s, a->object, written);
	else
		rest(s->p);
}

static void renewed(struct sync *s, const struct step *step, const struct answer *a)
{
	if (a->object)
		written(s, step, a);
	else
		read_lease(s, decide);
}

/* ---- the end ---- */

static void leave(struct process *p)
{
	process_end(p, p->election.deadline_ms ? "leaderelection lost" : NULL);
}

static void released(struct sync *s, const struct step *, const struct answer *a)
{
	if (a->object)
		record_normal(s->p, a->object, "LeaderElection",
			      plane_text(s->p, "%s stopped leading", s->p->election.identity));
	leave(s->p);
}

static void release(struct sync *s, const struct step *, const struct answer *a)
{
	if (!is_mine(s->p, a->object)) {
		leave(s->p);
		return;
	}
	cJSON *lease = meta_edit(a->object);

	tree_set_text(lease, "spec.holderIdentity", "");
	tree_set_int(lease, "spec.leaseDurationSeconds", 1);
	tree_set_micro_time(lease, "spec.acquireTime", now_us(s->p));
	tree_set_micro_time(lease, "spec.renewTime", now_us(s->p));
	ask(s, plan_update(s, a->object, KUBE_WHOLE, lease), released);
}

static void take_turn(struct sync *s)
{
	struct process *p = s->p;
	struct election *e = &p->election;

	if (e->deadline_ms && now_ms(p) >= e->deadline_ms)
		e->ending = true;
	else if (e->leads && !e->ending && !e->deadline_ms)
		e->deadline_ms = now_ms(p) + RENEW_DEADLINE_MS;

	if (e->ending && p->program->releases)
		read_lease(s, release);
	else if (e->ending)
		leave(p);
	else if (is_mine(p, e->seen) && is_valid(p))
		write_lease(s, e->seen, renewed);
	else
		read_lease(s, decide);
}

void election_start(struct process *p)
{
	p->election.identity = plane_text(p, "%s_%s", p->host, plane_uid(p));
	queue_add(p, take_turn, task, 0);
}

void election_resign(struct process *p)
{
	if (!p->election.leads || !p->program->releases) {
		process_end(p, NULL);
		return;
	}
	p->election.ending = true;
	queue_add(p, take_turn, task, 1);
}
