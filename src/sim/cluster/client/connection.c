/* When a stream leaves its connection.  Watches and lease streams follow the same rules, and a client
 * knows nothing about a member except what arrives on the connection.
 *
 *   the process exits or restarts       at once
 *   the member has no leader            after three election timeouts, if the stream requires one
 *   sent data is not acknowledged       after 6 s (gRPC sets TCP_USER_TIMEOUT to the ping's timeout)
 *   nothing arrives                     after 16 s: a ping after 10 s, and 6 s for its response
 *
 * The kernel of a paused process still acknowledges data, so only the last rule applies to it.
 */
#include "sim/cluster/private.h"

enum { LEADERLESS_TIMEOUTS = 3 }; /* etcd: v3rpc/interceptor.go, monitorLeader */

/* Since when nothing has come from the member; INT64_MAX if it is not silent. */
static int64_t silent_since_ms(const struct world *w, unsigned address)
{
	if (!address || address_is_endpoint(address))
		return INT64_MAX;
	const struct member *m = world_member(w, address);
	int64_t since = INT64_MAX;

	if (m->condition == MEMBER_PAUSED || (m->condition == MEMBER_DOWN && m->silent))
		since = m->still_ms;
	if (!net_connected(w, LINK_CLIENT, address) && w->cut_ms[LINK_CLIENT][address] < since)
		since = w->cut_ms[LINK_CLIENT][address];
	return since;
}

bool connection_is_silent(const struct world *w, unsigned address)
{
	return silent_since_ms(w, address) != INT64_MAX;
}

void connection_open(const struct world *w, struct client_connection *c, unsigned address)
{
	c->open = true;
	c->opened_ms = c->heard_ms = w->now_ms;
	c->life = address_is_endpoint(address) ? 0 : world_member(w, address)->life;
}

bool connection_is_reset(const struct world *w, const struct client_connection *c, unsigned address)
{
	if (!c->open || connection_is_silent(w, address))
		return false;
	if (address_is_endpoint(address))
		return !client_can_connect(w, address);
	const struct member *m = world_member(w, address);

	return !member_alive(m) || m->life != c->life;
}

int64_t connection_timeout_ms(const struct world *w, const struct client_connection *c,
			      unsigned address)
{
	int64_t since = silent_since_ms(w, address), heard = c->heard_ms;

	if (!c->open || since == INT64_MAX)
		return INT64_MAX;
	if (heard < since) /* the member responded to every ping until then */
		heard += (since - heard) / CLIENT_PING_MS * CLIENT_PING_MS;
	return heard + CLIENT_NOTICE_MS > w->now_ms ? heard + CLIENT_NOTICE_MS : w->now_ms;
}

void connection_give_up(struct world *w, unsigned member)
{
	w->unreachable[member] = !net_connected(w, LINK_CLIENT, member);
}

void connection_note_move(const struct world *w, struct client_connection *c, unsigned from)
{
	c->moved = (struct stream_move){.from = (uint8_t)from, .event = w->events};
}

bool connection_lacks_leader(const struct world *w, const struct member *m)
{
	return w->now_ms - m->leaderless_since_ms >=
	       LEADERLESS_TIMEOUTS * (int64_t)w->cfg.election_ms;
}
