/* Which actors a control plane has, and their faults. */
#include "kube/components/control.h"

#include "kube/apiserver/apiserver.h"
#include "kube/components/kube.h"
#include "kube/components/programs.h"
#include "kube/machinery/election.h"
#include "kube/machinery/process.h"

enum { SCHEDULERS = 2, COMPACTION_MS = 300000, START_EVERY_MS = 40 };

static const struct program kubectl = {.name = "kubectl", .manager = "kubectl"};

static const struct program *const controllers[] = {
    &deployment_controller, &replicaset_controller, &endpointslice_controller,
    &endpoint_controller,   &node_controller,	    &taint_eviction_controller,
    &ttl_controller,	    &garbage_collector,	    &pod_garbage_collector,
    &namespace_controller,  &root_ca_publisher,	    &service_account_controller,
};

/* `number` is 0 for a program without replicas. */
static struct process *add(struct plane *plane, const struct program *program, uint32_t number)
{
	struct process p = {.plane = plane,
			    .program = program,
			    .name = program->name,
			    .writer = program->writer ? program->writer : program->name,
			    .index = (uint32_t)plane->processes.n,
			    .number = number ? number : 1,
			    .condition = KUBE_RUNS,
			    .state = program->size ? xcalloc(1, program->size) : NULL};

	if (number)
		p.name = plane_text(&p, "%s-%u", p.name, number);
	if (number > (program == &kube_apiserver))
		p.writer = plane_text(&p, "%s-%u", p.writer, number);
	p.host = program == &kubelet ? plane_text(&p, "node-%u", number) : p.name;
	vec_push(&plane->processes, p);
	return &plane->processes.v[p.index];
}

static void add_controllers(struct plane *plane)
{
	uint32_t manager = add(plane, &kube_controller_manager, 0)->index;

	for (size_t i = 0; i < sizeof controllers / sizeof *controllers; i++)
		add(plane, controllers[i], 0)->parent = manager;
	for (uint32_t n = 1; n <= SCHEDULERS; n++)
		add(plane, &kube_scheduler, n);
}

static void add_all(struct plane *plane, const struct kube_options *o)
{
	add(plane, &kubectl, 0);
	plane->nservers = o->servers;
	for (uint32_t n = 1; n <= o->servers; n++)
		((struct apiserver *)add(plane, &kube_apiserver, n)->state)->flags = o->flags;
	if (!o->kubelets_only)
		add_controllers(plane);
	for (uint32_t n = 1; n <= o->nodes; n++)
		add(plane, &kubelet, n);
}

void kube_turn_on(struct world *w, const struct kube_options *o)
{
	struct config cfg = w->cfg;
	int64_t delay_ms = 1;

	cfg.kube_apiservers = o->servers;
	if (!cfg.kube_compact_ms && !o->kubelets_only)
		cfg.kube_compact_ms = COMPACTION_MS;
	sim_configure(w, &cfg);
	struct actor *a = actor_add(w, &kube_control_plane);
	struct plane *plane = a->state;

	*plane = (struct plane){.w = w, .actor = a->number, .prng = {cfg.seed}};
	plane->kubelets_only = o->kubelets_only;
	plane->epoch_ms = o->date_us ? o->date_us / 1000 - w->now_ms : DEFAULT_EPOCH_MS;
	add_all(plane, o);
	for (size_t i = 1; i < plane->processes.n; i++) {
		process_launch(&plane->processes.v[i], delay_ms);
		if (!plane->processes.v[i].parent)
			delay_ms += START_EVERY_MS;
	}
}

bool kube_is_up(const struct world *w)
{
	const struct plane *plane = kube_plane(w);
	const struct process *judge = NULL;

	for (size_t i = 0; i < plane->processes.n; i++) {
		const struct process *p = &plane->processes.v[i];
		if (p->program == &node_controller)
			judge = p;
		if (p->program != &kubelet)
			continue;
		const struct object *node = map_get(cache_of(judge, NODES), p->host);
		if (!node || !node->ready || !node_is_registered(judge, node))
			return false;
	}
	return judge->condition == KUBE_RUNS && !kube_control_plane.busy(plane);
}

/* ---- faults ---- */

static bool is_called(struct bytes name, const char *full)
{
	return bytes_starts(bytes_of(full), name) && (!full[name.n] || same(full + name.n, "-1"));
}

struct kube_target kube_target_named(const struct world *w, struct bytes name)
{
	const struct plane *plane = kube_plane(w);
	struct bytes plain = name;

	if (bytes_starts(name, BYTES("kube-")))
		plain = bytes_from(name, 5);
	for (uint32_t i = 1; plane && i < plane->processes.n; i++) {
		const struct process *p = &plane->processes.v[i];
		if (is_called(plain, p->name) || bytes_is(name, p->writer))
			return (struct kube_target){.index = i};
		if (bytes_is(name, p->host))
			return (struct kube_target){.index = i, .machine = true};
	}
	return (struct kube_target){0};
}

static bool is_off(const struct process *p)
{
	return p->program == &kubelet && ((const struct machine *)p->state)->off;
}

bool kube_may(const struct world *w, struct kube_target t, enum kube_fault fault, struct buf *why)
{
	const struct process *p = &kube_plane(w)->processes.v[t.index];
	const char *name = t.machine ? p->host : p->name;
	bool kills = fault == KUBE_KILL || fault == KUBE_TERMINATE;

	if (is_off(p) && !(t.machine && fault == KUBE_RESTART))
		buf_printf(why, "%s is down: type `restart %s` to start it", p->host, p->host);
	else if (p->condition == KUBE_DOWN && fault != KUBE_RESTART && !(t.machine && kills))
		buf_printf(why, "%s is down: type `restart %s` to start it", p->name, p->name);
	else if (p->condition == KUBE_WAITS && !kills)
		buf_printf(why,
			   "%s has not started: it waits until controller-manager runs and holds "
			   "its Lease",
			   name);
	else if (p->condition == KUBE_PAUSED && !kills && fault != KUBE_RESUME)
		buf_printf(why, "%s is paused: type `resume %s` to resume it", name, name);
	else if (p->condition == KUBE_RUNS && fault == KUBE_RESTART && !p->leaving)
		buf_printf(why, "%s is already running: type `kill %s` first", name, name);
	else if (p->condition == KUBE_RUNS && fault == KUBE_RESUME)
		buf_printf(why, "%s is not paused: `pause %s` pauses it", name, name);
	else
		return true;
	return false;
}

static void inflict(struct process *p, enum kube_fault fault)
{
	switch (fault) {
	case KUBE_KILL:
		process_end(p, NULL);
		break;
	case KUBE_TERMINATE:
		p->leaving = true;
		(p->program->terminate ? p->program->terminate : election_resign)(p);
		break;
	case KUBE_RESTART:
		if (p->leaving)
			process_end(p, NULL);
		process_launch(p, 1);
		if (p->program == &kube_apiserver)
			kube_compactor_restart(p->plane->w, p->number - 1);
		break;
	case KUBE_PAUSE:
		process_pause(p);
		break;
	case KUBE_RESUME:
		process_resume(p);
		break;
	}
}

void kube_inflict(struct world *w, struct kube_target t, enum kube_fault fault)
{
	static const enum fault_kind kinds[] = {[KUBE_KILL] = FAULT_PROGRAM_KILL,
						[KUBE_TERMINATE] = FAULT_PROGRAM_TERMINATE,
						[KUBE_RESTART] = FAULT_PROGRAM_RESTART,
						[KUBE_PAUSE] = FAULT_PROGRAM_PAUSE,
						[KUBE_RESUME] = FAULT_PROGRAM_RESUME};
	struct process *p = &kube_enter(w)->processes.v[t.index];
	struct buf why = {0};
	bool may = kube_may(w, t, fault, &why);

	buf_free(&why);
	if (!may)
		return;
	actor_observe(w, kinds[fault], t.machine ? p->host : p->name);
	inflict(p, fault);
	if (t.machine) {
		struct machine *m = p->state;
		m->off = p->condition == KUBE_DOWN;
		if (m->off)
			m->sandboxes.n = 0;
	}
	plane_settle(p->plane);
}

void kube_set_encryption(struct world *w, const cJSON *config)
{
	struct plane *plane = kube_enter(w);
	const cJSON *kept = kube_keep(w->heap, config, NULL);

	for (uint32_t i = 1; i <= plane->nservers; i++) {
		((struct apiserver *)plane->processes.v[i].state)->flags.encryption = kept;
		if (plane->processes.v[i].condition != KUBE_RUNS)
			continue;
		kube_inflict(w, (struct kube_target){.index = i}, KUBE_KILL);
		kube_inflict(w, (struct kube_target){.index = i}, KUBE_RESTART);
	}
}
