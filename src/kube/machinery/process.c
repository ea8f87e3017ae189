/* The life of a process.  Its number of lives tells old mail from new. */
#include "kube/machinery/process.h"

#include "kube/machinery/http.h"
#include "kube/machinery/informer.h"

static void begin(struct process *p, const struct mail *)
{
	informers_start(p);
}

void process_launch(struct process *p, int64_t delay_ms)
{
	static const struct mail_kind mail = {.what = "the start of", .deliver = begin};
	bool waits = p->parent && !p->plane->processes.v[p->parent].election.leads;

	p->exit = NULL;
	p->condition = waits ? KUBE_WAITS : KUBE_RUNS;
	if (!waits)
		plane_post(p, delay_ms, (struct mail){.kind = &mail});
}

static void forget(struct process *p, enum kube_condition condition)
{
	p->condition = condition;
	p->leaving = false;
	p->life++;
	if (p->program->stop)
		p->program->stop(p);
	http_disconnect(p);
	memset(p->informers, 0, sizeof p->informers);
	memset(p->indexes, 0, sizeof p->indexes);
	p->election = (struct election){0};
	p->notes = NULL;
	p->tasks.n = p->held.n = 0;
}

void process_end(struct process *p, const char *exit)
{
	forget(p, KUBE_DOWN);
	p->exit = exit;
	if (exit)
		actor_observe(p->plane->w, FAULT_PROGRAM_EXIT,
			      plane_text(p, "%s: %s", p->name, exit));
	for (size_t i = 0; i < p->plane->processes.n; i++)
		if (p->plane->processes.v[i].parent == p->index)
			forget(&p->plane->processes.v[i], KUBE_WAITS);
}

void process_pause(struct process *p)
{
	p->condition = KUBE_PAUSED;
}

void process_resume(struct process *p)
{
	p->condition = KUBE_RUNS;
	for (size_t i = 0; i < p->plane->processes.n; i++) {
		struct process *part = &p->plane->processes.v[i];
		if (plane_condition(part) == KUBE_RUNS)
			plane_release_held(part);
	}
}
