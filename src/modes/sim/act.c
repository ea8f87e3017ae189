/* Actions done to a world. */
#include "modes/sim/private.h"

#include <inttypes.h>
#include <stdio.h>

/* False: nobody would type it now. */
static bool complete_request(struct world *w, struct action *a)
{
	if (a->kind == ACT_COMPACT && !a->number)
		a->number = world_member(w, world_counters_member(w))->store.current_rev;
	return (a->kind != ACT_MEMBER_REMOVE && a->kind != ACT_MEMBER_PROMOTE &&
		a->kind != ACT_MOVE_LEADER) ||
	       (a->peer <= w->nmembers && w->peers[a->peer - 1].id);
}

static void do_request(struct world *w, struct action *a, errand_list *e)
{
	if (!complete_request(w, a))
		a->kind = ACT_NOTHING;
	else if (!errand_begin(w, a, e))
		action_request(w, a);
}

/* What makes no sense is not written as a command either, which would do it. */
static void do_watcher(struct world *w, struct action *a)
{
	const struct watch_client *c = world_watch(w, (uint32_t)a->number);

	if (!c || c->gone)
		return;
	bool cut = c->state == WATCH_IS_CUT;
	if (a->kind == ACT_UNWATCH)
		sim_unwatch(w, c->number);
	else if (a->kind == ACT_DROP && !cut)
		sim_drop(w, c->number);
	else if (a->kind == ACT_RESUME && !c->list_call)
		sim_resume(w, c->number);
	else if (a->kind == ACT_STALL || a->kind == ACT_READ_ON)
		sim_stall(w, c->number, a->kind == ACT_STALL);
	else if (a->kind == ACT_PROGRESS)
		sim_progress(w, c->number);
	else
		a->kind = ACT_NOTHING;
}

/* Returns the newest open request that has a number and is not paused; NULL if there is none. */
static const struct call *newest_running(const struct world *w)
{
	for (size_t i = w->calls.n; i-- > 0;) {
		const struct call *c = &w->calls.v[i];

		if (c->state == CALL_OPEN && c->number && !world_paused_client(w, c->command))
			return c;
	}
	return NULL;
}

/* Ctrl-C for the newest request. */
static void do_interrupt(struct world *w, struct action *a)
{
	const struct call *c = newest_running(w);

	if (!c)
		return;
	a->number = (int64_t)c->number;
	sim_call_cancel(w, c->id);
}

static void do_pause_client(struct world *w, struct action *a)
{
	const struct call *c = newest_running(w);
	char name[sizeof "r4294967295"];

	if (!c || !c->command) {
		a->kind = ACT_NOTHING;
		return;
	}
	size_t length = (size_t)snprintf(name, sizeof name, "r%" PRIu32, c->command);

	a->number = c->command;
	sim_pause_client(w, (struct paused_client){.command = c->command,
						   .name = heap_dup_bytes(w->heap, name, length)});
}

static void do_resume_client(struct world *w, struct action *a)
{
	if (!w->paused_clients.n) {
		a->kind = ACT_NOTHING;
		return;
	}
	a->number = (int64_t)w->paused_clients.v[0].command;
	sim_resume_client(w, w->paused_clients.v[0].command);
}

void action_do(struct world *w, struct action *a, errand_list *e)
{
	bool any_member = a->kind == ACT_HEAL || a->kind == ACT_PARTITION;

	if (a->member > w->nmembers && !any_member) {
		a->kind = ACT_NOTHING;
		return;
	}
	switch (a->kind) {
	case ACT_NOTHING:
	case ACT_KINDS:
		break;
	case ACT_WATCH:
	case ACT_INFORMER:
		if (!errand_begin(w, a, e))
			action_watch(w, a);
		break;
	case ACT_DROP:
	case ACT_RESUME:
	case ACT_UNWATCH:
	case ACT_STALL:
	case ACT_READ_ON:
	case ACT_PROGRESS:
		do_watcher(w, a);
		errands_go_on(w, e);
		break;
	case ACT_INTERRUPT:
		do_interrupt(w, a);
		errands_go_on(w, e);
		break;
	case ACT_PAUSE_CLIENT:
		do_pause_client(w, a);
		break;
	case ACT_RESUME_CLIENT:
		do_resume_client(w, a);
		errands_go_on(w, e);
		break;
	default:
		if (!fault_name(a->kind)) {
			do_request(w, a, e);
			break;
		}
		fault_strike(w, a);
		errands_go_on(w, e);
	}
}
