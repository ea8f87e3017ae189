#include "shell/interpreter/streams.h"

#include "sim/cluster/client/endpoint.h"

uint32_t command_open_lease_stream(struct shell *s, const struct job *j, int64_t lease)
{
	struct call_options o = {.command = j->command, .nendpoints = j->nshown};

	memcpy(o.endpoints, j->endpoints, sizeof o.endpoints);
	return endpoint_real(s->w) ? 0 : sim_open_lease_stream(s->w, lease, &o);
}

void command_close_lease_stream(struct shell *s, uint32_t *stream)
{
	if (*stream)
		sim_close_lease_stream(s->w, *stream);
	*stream = 0;
}

static bool has_note(const struct shell *s, const struct job *j)
{
	return world_watch(s->w, j->relay)->inbox.n > 0;
}

static void set_relay(struct shell *s, struct job *j, uint32_t relay)
{
	j->relay = relay;
	if (j->lease_stream)
		sim_share_lease_stream(s->w, j->lease_stream, relay);
}

void command_watch(struct shell *s, struct job *j, struct key_range range, int64_t revision,
		   void (*resume)(struct shell *, struct job *))
{
	struct watch_options o = {.client = j->client,
				  .command = j->command,
				  .range = range,
				  .user = j->user,
				  .shown = range.key,
				  .rev = revision,
				  .leader_optional = true,
				  .relay = true,
				  .nendpoints = j->nshown};

	command_unwatch(s, j);
	memcpy(o.endpoints, j->endpoints, sizeof o.endpoints);
	set_relay(s, j, sim_watch(s->w, &o));
	j->wait = WAIT_STORE;
	j->changed = has_note;
	j->resume = resume;
}

void command_unwatch(struct shell *s, struct job *j)
{
	if (!j->relay)
		return;
	sim_unwatch(s->w, j->relay);
	set_relay(s, j, 0);
}
