/* How an endpoint's process starts and ends, and what its clients do then. */
#include "sim/cluster/client/endpoint.h"

#include "sim/cluster/private.h"

void *endpoint_add(struct world *w, unsigned address, const struct endpoint_kind *kind)
{
	struct actor *a = actor_add(w, &kind->actor);

	w->endpoints[address - ADDRESS_FIRST_ENDPOINT] =
	    (struct endpoint){.kind = kind, .actor = a->number};
	return a->state;
}

void endpoint_replace_members(struct world *w, unsigned address)
{
	struct trace *trace = w->trace;

	w->trace = NULL; /* for the user, these members never existed */
	for (unsigned i = 0; i < w->nmembers; i++)
		process_die(w, w->members[i], KILL_PROCESS);
	w->trace = trace;
	w->sole_endpoint = (uint8_t)address;
}

const char *endpoint_start(struct world *w, unsigned address)
{
	struct endpoint *e = &w->endpoints[address - ADDRESS_FIRST_ENDPOINT];
	const char *failure = e->kind->start ? e->kind->start(w, endpoint_state(w, address)) : NULL;

	if (failure)
		return failure;
	e->up = true;
	endpoint_log(w, address, ENDPOINT_STARTED, "started");
	client_ask_again(w);
	lease_streams_review(w);
	watch_client_endpoint_started(w, address);
	return NULL;
}

void endpoint_kill(struct world *w, unsigned address)
{
	struct endpoint *e = &w->endpoints[address - ADDRESS_FIRST_ENDPOINT];

	e->up = false;
	endpoint_log(w, address, ENDPOINT_KILLED, "killed");
	e->kind->stop(w, endpoint_state(w, address));
	lease_streams_review(w);
	client_endpoint_died(w, address);
	watch_client_endpoint_died(w, address);
}
