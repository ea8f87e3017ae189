/* Clients under SIGSTOP.
 *
 * The world lists the paused commands by number, which also covers the keep-alives of a `lock`.  client.c
 * parks their new requests and keeps their responses unread.  Deadlines run on, and TCP still resends
 * what was lost, because the kernel does that.  Their watchers do not reconnect, and the shell
 * resumes none of their jobs.
 */
#include "sim/cluster/private.h"

static void observe_pause(struct world *w, enum fault_kind kind, const struct paused_client *client)
{
	observe_fault(w, 0, 0,
		      (struct trace_fault){.kind = kind,
					   .command = (uint32_t)client->command,
					   .text = client->name});
}

void sim_pause_client(struct world *w, struct paused_client client)
{
	size_t place =
	    ids_place(w->paused_clients.v, w->paused_clients.n, sizeof client, client.command);

	client.since_ms = w->now_ms;
	vec_insert(&w->paused_clients, place, client);
	observe_pause(w, FAULT_CLIENT_PAUSE, &client);
}

void sim_end_client_pause(struct world *w, uint64_t command)
{
	vec_remove(&w->paused_clients,
		   (size_t)(world_paused_client(w, command) - w->paused_clients.v));
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].command == command && w->calls.v[i].state == CALL_OPEN)
			client_continue(w, &w->calls.v[i]);
}

void sim_resume_client(struct world *w, uint64_t command)
{
	observe_pause(w, FAULT_CLIENT_RESUME, world_paused_client(w, command));
	sim_end_client_pause(w, command);
	for (size_t i = 0; i < w->relays.n; i++)
		if (w->relays.v[i].command == command && !w->relays.v[i].stalled)
			watch_client_continue(w, &w->relays.v[i]);
}

const struct paused_client *world_paused_renewer(const struct world *w, int64_t lease)
{
	const struct paused_client *paused = NULL;

	for (size_t i = 0; w->paused_clients.n && i < w->lease_streams.n; i++) {
		const struct lease_stream *stream = &w->lease_streams.v[i];

		if (!stream->number || stream->lease != lease)
			continue;
		paused = world_paused_client(w, stream->command);
		if (!paused)
			break;
	}
	return paused;
}
