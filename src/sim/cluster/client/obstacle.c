/* Finds what holds a request.  It follows the request's path and stops at the first obstacle:
 *
 *   client -> member -> its leader -> a quorum -> the member applies -> client
 */
#include "sim/cluster/client/obstacle.h"

#include "sim/cluster/join.h"
#include "sim/cluster/private.h"

/* A request passes at most this many links and disks, so a shorter latency does not explain a wait. */
enum { MOST_DELAYS = 10 };

static bool explains_wait(int64_t latency_ms, int64_t waited_ms)
{
	return latency_ms && latency_ms * MOST_DELAYS >= waited_ms;
}

/* TCP repairs a rare loss within a fraction of a second. */
static bool loss_explains_wait(unsigned percent, int64_t waited_ms)
{
	enum { FREQUENT_PERCENT = 10, REPAIR_MS = 1000 };

	return percent >= FREQUENT_PERCENT || (percent && waited_ms < REPAIR_MS);
}

static struct obstacle at(enum obstacle_kind kind, unsigned address)
{
	return (struct obstacle){.kind = kind, .address = (uint8_t)address};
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

static struct obstacle of_disk(const struct member *m, int64_t waited_ms)
{
	bool waits = server_awaits_fsync(m) && explains_wait(m->cycle.fsync_ms, waited_ms);

	return at(waits ? OBSTACLE_DISK : OBSTACLE_NONE, m->number);
}

static struct obstacle of_direction(const struct world *w, unsigned from, unsigned to,
				    int64_t waited_ms)
{
	struct obstacle o = {.from = (uint8_t)from, .address = (uint8_t)to};

	if (from != to && w->cut[from][to])
		o.kind = OBSTACLE_LINK_CUT;
	else if (from != to && loss_explains_wait(w->link[from][to].loss, waited_ms))
		o.kind = OBSTACLE_LINK_LOSSY;
	else if (from != to && explains_wait(w->link[from][to].delay_max_ms, waited_ms))
		o.kind = OBSTACLE_LINK_SLOW;
	return o;
}

/* The worse direction of a link; the one from `from` if they are equal. */
static struct obstacle of_link(const struct world *w, unsigned from, unsigned to, int64_t waited_ms)
{
	struct obstacle there = of_direction(w, from, to, waited_ms);
	struct obstacle back = of_direction(w, to, from, waited_ms);

	return back.kind && (!there.kind || back.kind < there.kind) ? back : there;
}

/* The member that m takes for a voter; 0 if there is none.  A restore gives the voters new IDs, so a member
 * that was not restored has only the voter's peer URL. */
static unsigned process_of_voter(const struct world *w, const struct member *m, uint64_t id)
{
	unsigned member = world_member_in_cluster(w, m->cluster, id);
	const struct member_info *info = member ? NULL : membership_find(&m->membership, id);

	for (unsigned i = 0; info && info->peer_url && i < w->nmembers; i++)
		if (w->members[i]->condition != MEMBER_ABSENT &&
		    w->members[i]->cluster != m->cluster &&
		    strcmp(w->peers[i].peer_url, info->peer_url) == 0)
			return i + 1;
	return member;
}

/* count_slow: a voter with a slow disk or link does not respond either. */
static struct obstacle of_voters(const struct world *w, const struct conf_state *conf,
				 const struct member *m, bool count_slow, int64_t waited_ms)
{
	struct obstacle o = {.address = (uint8_t)m->number, .voters = (uint8_t)conf->nvoters};
	unsigned responding = 0, foreign = 0;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = process_of_voter(w, m, conf->voters[i]);
		const struct member *peer = voter ? world_member(w, voter) : NULL;
		uint16_t bit = (uint16_t)(1U << voter);

		if (peer && member_up(peer) && member_is_joining(peer))
			o.joining |= bit;
		if (!peer || !member_alive(peer) || o.joining & bit)
			o.down |= bit;
		else if (!member_up(peer))
			o.paused |= bit;
		else if (!net_connected(w, m->number, voter) || link_loses_all(w, m->number, voter))
			o.cut_off |= bit;
		else if (peer->cluster != m->cluster)
			foreign |= bit;
		else if (count_slow && (of_disk(peer, waited_ms).kind ||
					of_link(w, m->number, voter, waited_ms).kind))
			o.slow |= bit;
		else
			responding |= bit;
	}
	o.others = (uint8_t)__builtin_popcount(responding & ~(1U << m->number));
	if (conf->nvoters && (unsigned)__builtin_popcount(responding) <= conf->nvoters / 2U)
		o.kind = foreign ? OBSTACLE_CLUSTER_ID : OBSTACLE_NO_QUORUM;
	for (unsigned voter = 1; o.kind && voter <= MEMBERS_MAX; voter++)
		if (o.slow >> voter & 1 &&
		    of_link(w, m->number, voter, waited_ms).kind == OBSTACLE_LINK_LOSSY)
			return of_link(w, m->number, voter, waited_ms);
	return o;
}

/* The voters are not known while a committed change of them is unapplied, as after --force-new-cluster.
 * Only the committed entries are searched: without a quorum, there may be very many others. */
static struct obstacle of_quorum(const struct world *w, const struct member *m, bool count_slow,
				 int64_t waited_ms)
{
	if (server_pending_conf(m, server_commit_index(m)))
		return (struct obstacle){0};
	return of_voters(w, server_conf(m), m, count_slow, waited_ms);
}

const struct member *most_applied_member(const struct world *w)
{
	const struct member *best = world_member(w, world_counters_member(w));

	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->cluster == best->cluster &&
		    world_member(w, i)->applied > best->applied)
			best = world_member(w, i);
	return best;
}

bool cluster_has_removed(const struct world *w, const struct member *m)
{
	return membership_is_removed(&most_applied_member(w)->membership, m->id);
}

struct obstacle quorum_obstacle(const struct world *w, unsigned member)
{
	return of_voters(w, server_conf(most_applied_member(w)), world_member(w, member), false, 0);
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

struct obstacle member_obstacle(const struct world *w, unsigned member, int64_t waited_ms)
{
	const struct member *m = world_member(w, member);

	if (!member_up(m))
		return of_process(m);
	if (member_is_joining(m))
		return at(OBSTACLE_JOINING, member);
	unsigned lead = world_member_in_cluster(w, m->cluster, raft_lead(m->raft));
	const struct member *leader = lead ? world_member(w, lead) : NULL;
	int64_t election_ms = waited_ms > w->cfg.election_ms ? waited_ms : w->cfg.election_ms;

	if (!leader)
		return FIRST_OF(of_quorum(w, m, false, waited_ms), of_disk(m, waited_ms),
				of_quorum(w, m, true, election_ms), at(OBSTACLE_NO_LEADER, member));
	if (!member_up(leader))
		return FIRST_OF(of_quorum(w, m, false, waited_ms), of_process(leader));
	return FIRST_OF(
	    of_disk(m, waited_ms), of_link(w, member, lead, waited_ms), of_disk(leader, waited_ms),
	    of_quorum(w, leader, false, waited_ms), of_quorum(w, leader, true, waited_ms),
	    at(m->applied < raft_commit(leader->raft) ? OBSTACLE_BEHIND : OBSTACLE_NONE, member));
}

/* The wait that only a latency of at least half the election timeout explains. */
static int64_t election_wait_ms(const struct world *w)
{
	return (int64_t)w->cfg.election_ms * MOST_DELAYS / 2;
}

struct obstacle heartbeat_obstacle(const struct world *w, unsigned leader, unsigned follower)
{
	const struct member *m = world_member(w, leader);
	bool is_removed = membership_is_removed(&world_member(w, follower)->membership, m->id);

	return FIRST_OF(of_process(m), at(is_removed ? OBSTACLE_REMOVED : OBSTACLE_NONE, leader),
			of_link(w, leader, follower, election_wait_ms(w)),
			of_disk(m, election_wait_ms(w)));
}

struct obstacle quorum_check_obstacle(const struct world *w, unsigned member)
{
	const struct member *m = world_member(w, member);

	return FIRST_OF(of_quorum(w, m, false, 0), of_quorum(w, m, true, election_wait_ms(w)));
}

/* Voters that are down or paused elect nobody, so they do not explain what follows the leader's exit. */
struct obstacle leader_silence(const struct world *w, unsigned leader)
{
	const struct member *m = world_member(w, leader);
	struct obstacle quorum = quorum_check_obstacle(w, leader);

	if (quorum.kind == OBSTACLE_NO_QUORUM && !quorum.cut_off && !quorum.slow)
		quorum = (struct obstacle){0};
	return FIRST_OF(of_process(m), of_disk(m, election_wait_ms(w)), quorum);
}

/* As member_obstacle, for a client of the member. */
static struct obstacle of_service(const struct world *w, unsigned member, int64_t waited_ms)
{
	const struct member *m = world_member(w, member);
	struct obstacle o = member_obstacle(w, member, waited_ms);

	if (!member_up(m) || m->was_ready)
		return o;
	if (!o.kind)
		o = at(server_awaits_publish(m) ? OBSTACLE_PUBLISH : OBSTACLE_STARTING, member);
	o.starting = (uint8_t)member;
	return o;
}

static struct obstacle of_watch_at(const struct world *w, unsigned address)
{
	int64_t waited_ms = server_request_timeout_ms(w->cfg.election_ms);

	if (address_is_endpoint(address))
		return at(client_can_connect(w, address) ? OBSTACLE_NONE : OBSTACLE_DOWN, address);
	return FIRST_OF(of_process(world_member(w, address)),
			of_link(w, LINK_CLIENT, address, waited_ms),
			of_service(w, address, waited_ms));
}

struct obstacle watch_obstacle(const struct world *w, const struct watch_client *k)
{
	return watch_address(k) ? of_watch_at(w, watch_address(k)) : watch_resume_obstacle(w, k);
}

struct obstacle watch_resume_obstacle(const struct world *w, const struct watch_client *k)
{
	return of_watch_at(w, watch_client_choose(w, k));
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

/* ---- forwarded proposals ---- */

/* The receiver's process, else the link to it. */
static struct obstacle of_forward_path(const struct world *w, unsigned from, unsigned to,
				       int64_t waited_ms)
{
	struct obstacle o =
	    FIRST_OF(of_process(world_member(w, to)), of_link(w, from, to, waited_ms));

	return (struct obstacle){.kind = o.kind, .address = (uint8_t)to, .from = (uint8_t)from};
}

static void set_forward(struct world *w, const struct message *msg, struct obstacle forward)
{
	for (size_t i = 0; i < msg->nentries; i++) {
		const struct proposal *p = msg->entries[i]->payload;
		struct call *c = p && p->call ? client_call(w, p->call) : NULL;

		if (c)
			c->forward = forward;
	}
}

void obstacle_note_forward(struct world *w, unsigned from, unsigned to, const struct message *msg,
			   enum forward_state state)
{
	struct obstacle o = {
	    .address = (uint8_t)to, .from = (uint8_t)from, .forward = (uint8_t)state};

	if (state == FORWARD_LOST)
		o.kind = FIRST_OF(of_forward_path(w, from, to, INT64_MAX), at(OBSTACLE_DROPPED, to))
			     .kind;
	set_forward(w, msg, o);
}

void obstacle_note_link_drop(struct world *w, const struct flight *f)
{
	set_forward(w, &f->m,
		    (struct obstacle){.kind = OBSTACLE_LINK_DROP,
				      .address = f->to,
				      .from = f->from,
				      .forward = FORWARD_LOST});
}

void obstacle_note_drop(struct world *w, unsigned from, unsigned to, const struct message *msg)
{
	const struct raft *raft = world_member(w, to)->raft;
	enum obstacle_kind kind = raft_transferee(raft) ? OBSTACLE_TRANSFER
				  : raft_lead(raft)	? OBSTACLE_DROPPED
							: OBSTACLE_NOT_LEADER;

	set_forward(w, msg,
		    (struct obstacle){.kind = kind,
				      .address = (uint8_t)to,
				      .from = (uint8_t)from,
				      .forward = FORWARD_LOST});
}

bool forward_is_in_flight(const struct world *w, uint64_t call)
{
	for (size_t i = w->net.n; i-- > w->net_head;) {
		const struct message *m = &w->net.v[i].m;

		for (size_t k = 0; m->type == MSG_PROP && k < m->nentries; k++)
			if (m->entries[k]->payload && m->entries[k]->payload->call == call)
				return true;
	}
	return false;
}

static struct obstacle of_forward(const struct world *w, const struct call *c, int64_t waited_ms)
{
	if (c->progress.index || c->forward.forward != FORWARD_PENDING)
		return c->progress.index ? (struct obstacle){0} : c->forward;
	struct obstacle o = of_forward_path(w, c->forward.from, c->forward.address, waited_ms);

	o.forward = FORWARD_PENDING;
	return o;
}

/* Why a request that nothing holds any more was left behind by an election. */
static struct obstacle of_old_term(const struct world *w, const struct call *c)
{
	struct obstacle o = c->forward;

	if (!c->arrived || world_member(w, c->at)->applied_term <= c->term)
		return (struct obstacle){0};
	if (o.forward != FORWARD_RECEIVED || member_alive(world_member(w, o.address)))
		return at(OBSTACLE_NEW_TERM, c->at);
	o.kind = OBSTACLE_DOWN;
	return o;
}

/* ---- a call ---- */

/* A leadership transfer waits until its target has the whole log and has won an election. */
static struct obstacle of_transferee(const struct world *w, const struct call *c, int64_t waited_ms)
{
	unsigned target = c->req->kind == REQ_MOVE_LEADER
			      ? world_member_with_id(w, c->req->move_leader.target)
			      : 0;

	if (!target)
		return (struct obstacle){0};
	return FIRST_OF(of_process(world_member(w, target)), of_link(w, c->at, target, waited_ms),
			of_disk(world_member(w, target), waited_ms));
}

/* A removed member holds new writes until it exits. */
static struct obstacle of_removal(const struct world *w, const struct call *c)
{
	bool is_held = request_is_write(c->req) && !c->progress.index &&
		       server_is_removed(world_member(w, c->at));

	return at(is_held ? OBSTACLE_REMOVED : OBSTACLE_NONE, c->at);
}

/* TCP backs off, so a packet may wait for seconds after its link has been repaired. */
static struct obstacle of_lost_packet(const struct world *w, const struct call *c)
{
	const struct member *m = world_member(w, c->at);

	if (!c->gives_up_ms || !c->again_ms || !member_alive(m) || m->life != c->lost_life)
		return (struct obstacle){0};
	return (struct obstacle){.kind = OBSTACLE_LINK_RESEND,
				 .from = c->lost_reply ? c->at : LINK_CLIENT,
				 .address = c->lost_reply ? LINK_CLIENT : c->at};
}

/* The time that the call has waited, or will wait before it times out. */
static int64_t wait_to_explain(const struct world *w, const struct call *c)
{
	int64_t waited_ms = w->now_ms - c->start_ms, timeout_ms = c->deadline_ms - c->start_ms;
	int64_t server_ms = server_request_timeout_ms(w->cfg.election_ms);

	timeout_ms = timeout_ms < server_ms ? timeout_ms : server_ms;
	return waited_ms > timeout_ms ? waited_ms : timeout_ms;
}

struct obstacle call_obstacle(const struct world *w, const struct call *c)
{
	if ((c->unread || c->parked) && world_paused_client(w, c->command))
		return (struct obstacle){.kind = OBSTACLE_CLIENT_PAUSED};
	if (c->endpoint)
		return of_endpoint_call(w, c);
	struct obstacle process = of_process(world_member(w, c->at));
	int64_t waited_ms = wait_to_explain(w, c);

	if (c->replied || (c->gives_up_ms && c->lost_reply))
		return FIRST_OF(of_link(w, c->at, LINK_CLIENT, waited_ms), of_lost_packet(w, c));
	if (c->parked && c->lease_stream) /* a member also closes a stream that it cannot serve */
		return FIRST_OF(process, of_link(w, LINK_CLIENT, c->at, waited_ms),
				of_service(w, c->at, waited_ms));
	if (c->parked || c->under_way || c->gives_up_ms)
		return FIRST_OF(process, of_link(w, LINK_CLIENT, c->at, waited_ms),
				of_lost_packet(w, c));
	struct obstacle held = of_service(w, c->at, waited_ms);

	if (process.kind || held.starting || (held.kind == OBSTACLE_NO_QUORUM && !held.slow))
		return held; /* no write could succeed, wherever this one went */
	return FIRST_OF(of_transferee(w, c, waited_ms), of_forward(w, c, waited_ms),
			of_removal(w, c), held, of_old_term(w, c));
}
