/* Finds what holds a request.  It follows the request's path and stops at the first obstacle:
 *
 *   client -> member -> its leader -> a quorum -> the member applies -> client
 */
#include "sim/cluster/private.h"

static struct obstacle at(enum obstacle_kind kind, unsigned address)
{
	return (struct obstacle){.kind = (uint8_t)kind, .address = (uint8_t)address};
}

static struct obstacle of_process(const struct member *m)
{
	static const enum obstacle_kind kinds[] = {
	    [MEMBER_UP] = OBSTACLE_NONE,
	    [MEMBER_DOWN] = OBSTACLE_DOWN,
	    [MEMBER_PAUSED] = OBSTACLE_PAUSED,
	    [MEMBER_REMOVED] = OBSTACLE_REMOVED,
	    [MEMBER_UNSTARTED] = OBSTACLE_NOT_STARTED,
	    [MEMBER_ABSENT] = OBSTACLE_NOT_STARTED,
	};
	bool powered_off = m->condition == MEMBER_DOWN && m->silent;

	return at(powered_off ? OBSTACLE_POWERED_OFF : kinds[m->condition], m->number);
}

static struct obstacle of_disk(const struct member *m)
{
	bool waits = m->cycle.busy && m->cycle.fsync_ms && !m->cycle.synced;

	return at(waits ? OBSTACLE_DISK : OBSTACLE_NONE, m->number);
}

static struct obstacle of_direction(const struct world *w, unsigned from, unsigned to)
{
	struct obstacle o = {.from = (uint8_t)from, .address = (uint8_t)to};

	if (from != to && w->cut[from][to])
		o.kind = OBSTACLE_LINK_CUT;
	else if (from != to && w->link[from][to].loss)
		o.kind = OBSTACLE_LINK_LOSSY;
	else if (from != to && w->link[from][to].delay_max_ms)
		o.kind = OBSTACLE_LINK_SLOW;
	return o;
}

/* The worse direction of a link; the one from `from` if they are equal. */
static struct obstacle of_link(const struct world *w, unsigned from, unsigned to)
{
	struct obstacle there = of_direction(w, from, to), back = of_direction(w, to, from);

	return back.kind && (!there.kind || back.kind < there.kind) ? back : there;
}

/* count_slow: a voter with a slow disk or link does not respond either. */
static struct obstacle of_quorum(const struct world *w, const struct member *m, bool count_slow)
{
	const struct conf_state *conf = server_conf(m);
	struct obstacle o = {.address = (uint8_t)m->number, .voters = (uint8_t)conf->nvoters};
	unsigned responding = 0;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = world_member_with_id(w, conf->voters[i]);
		const struct member *peer = voter ? world_member(w, voter) : NULL;
		uint16_t bit = (uint16_t)(1U << voter);

		if (!peer || !member_alive(peer))
			o.down |= bit;
		else if (!member_up(peer))
			o.paused |= bit;
		else if (!net_connected(w, m->number, voter))
			o.cut_off |= bit;
		else if (count_slow && (of_disk(peer).kind || of_link(w, m->number, voter).kind))
			o.slow |= bit;
		else
			responding++;
	}
	o.kind =
	    conf->nvoters && responding <= conf->nvoters / 2U ? OBSTACLE_NO_QUORUM : OBSTACLE_NONE;
	return o;
}

static struct obstacle first_of(const struct obstacle *candidates, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (candidates[i].kind)
			return candidates[i];
	return (struct obstacle){0};
}

#define FIRST_OF(...)                                                                              \
	first_of((const struct obstacle[]){__VA_ARGS__},                                           \
		 sizeof((const struct obstacle[]){__VA_ARGS__}) / sizeof(struct obstacle))

struct obstacle member_obstacle(const struct world *w, unsigned member)
{
	const struct member *m = world_member(w, member);

	if (!member_up(m))
		return of_process(m);
	unsigned lead = raft_lead(m->raft) ? world_member_with_id(w, raft_lead(m->raft)) : 0;
	const struct member *leader = lead ? world_member(w, lead) : NULL;

	if (!leader)
		return FIRST_OF(of_quorum(w, m, false), of_disk(m), at(OBSTACLE_NO_LEADER, member));
	if (!member_up(leader))
		return FIRST_OF(of_quorum(w, m, false), of_process(leader));
	return FIRST_OF(
	    of_disk(m), of_link(w, member, lead), of_disk(leader), of_quorum(w, leader, false),
	    of_quorum(w, leader, true),
	    at(m->applied < raft_commit(leader->raft) ? OBSTACLE_BEHIND : OBSTACLE_NONE, member));
}

static struct obstacle of_endpoint_call(const struct world *w, const struct call *c)
{
	const struct call *forwarded = c->forwarded ? world_call(w, c->forwarded) : NULL;

	if (!client_can_connect(w, c->endpoint))
		return at(OBSTACLE_DOWN, c->endpoint);
	if (forwarded && forwarded->state == CALL_OPEN && c->endpoint != ADDRESS_E1)
		return call_obstacle(w, forwarded);
	return at(OBSTACLE_ENDPOINT, c->endpoint);
}

struct obstacle call_obstacle(const struct world *w, const struct call *c)
{
	if (c->endpoint)
		return of_endpoint_call(w, c);
	struct obstacle process = of_process(world_member(w, c->at));

	if (c->replied || (c->gives_up_ms && c->lost_reply))
		return of_link(w, c->at, LINK_CLIENT);
	if (c->parked || c->under_way || c->gives_up_ms)
		return FIRST_OF(process, of_link(w, LINK_CLIENT, c->at));
	const struct member *m = world_member(w, c->at);
	bool new_term = c->arrived && m->applied_term > c->term;

	return FIRST_OF(member_obstacle(w, c->at),
			at(new_term ? OBSTACLE_NEW_TERM : OBSTACLE_NONE, c->at));
}
