/* What happens to a member happens to its port.
 *
 *     killed, removed                      connections are closed, new ones refused
 *     paused, cut from clients, no power   all stays open and nothing moves
 *     without a leader for a while         streams that asked for one end
 */
#include <errno.h>

#include "modes/serve/serving.h"
#include "sim/cluster/client/obstacle.h"

enum { LEADERLESS_TIMEOUTS = 3 }; /* etcd: maxNoLeaderCnt */

static bool choose_one(struct serving *sv, struct port *p, struct bytes text, struct buf *err)
{
	int n = (int)text.n;

	if (!address_read(&p->address, text))
		buf_printf(err,
			   "--listen: invalid address \"%.*s\": expected one like 127.0.0.1:2379, "
			   "[::1]:2379 or 2379",
			   n, text.p);
	else if (bytes_starts(text, BYTES("https://")) && !sv->options.cert)
		buf_printf(err, "--listen: %.*s needs --cert=FILE and --key=FILE", n, text.p);
	else if (!address_is_loopback(&p->address) && !sv->options.ca && !sv->options.insecure)
		buf_printf(err,
			   "--listen: %.*s is not a loopback address, so others could read and "
			   "write everything: add --cert, --key and --ca, or --insecure-listen",
			   n, text.p);
	return err->n == 0;
}

/* Members that --listen does not name get a free port on loopback. */
bool ports_choose(struct serving *sv, struct buf *err)
{
	const char *list = sv->options.listen;

	if (!list && sv->options.command)
		list = "";
	for (unsigned i = 0; i < MEMBERS_MAX; i++) {
		struct bytes text = list ? BYTES("0") : bytes_of(member_client_url(i + 1));
		if (list && *list) {
			text = (struct bytes){list, strcspn(list, ",")};
			list += text.n + (list[text.n] == ',');
		}
		if (!choose_one(sv, &sv->net.ports[i], text, err))
			return false;
	}
	if (list && *list)
		buf_printf(err,
			   "--listen names too many addresses: a cluster has at most %d members",
			   MEMBERS_MAX);
	return err->n == 0;
}

bool ports_can_serve(const struct serving *sv, struct buf *err)
{
	if (!serving_world(sv)->sole_endpoint)
		return true;
	buf_puts(err,
		 "clients cannot connect to the model of kine: serve needs `new --store=etcd`");
	return false;
}

/* A member that has not caught up since its start listens, but serves nobody yet. */
static enum port_state state_of(const struct serving *sv, const struct member *m)
{
	const struct world *w = serving_world(sv);
	bool cut = w->cut[LINK_CLIENT][m->number] || w->cut[m->number][LINK_CLIENT];

	if (m->condition == MEMBER_UP)
		return cut || !m->was_ready || sv->raising.phase ? PORT_FROZEN : PORT_OPEN;
	if (m->condition == MEMBER_DOWN)
		return cut || m->silent ? PORT_FROZEN : PORT_CLOSED;
	return m->condition == MEMBER_PAUSED ? PORT_FROZEN : PORT_CLOSED;
}

static void end_streams_that_need_leader(const struct serving *sv, unsigned member)
{
	for (const struct list_link *k = sv->net.traffic.connections.first; k; k = k->next) {
		const struct connection *c = k->owner;
		for (const struct list_link *l = c->streams.first; l && c->member == member;
		     l = l->next) {
			struct stream *s = l->owner;
			enum rpc_service service = s->method ? s->method->service : RPC_UNARY;
			if (s->head.needs_leader &&
			    (service == RPC_WATCH || service == RPC_KEEP_ALIVE ||
			     service == RPC_OBSERVE))
				stream_fail(s, ERR_NO_LEADER);
		}
	}
}

/* Will its pending fsync outlast a request that begins now? */
static bool is_stalled(const struct world *w, const struct member *m)
{
	return server_awaits_fsync(m) &&
	       m->cycle.began_ms + m->cycle.fsync_ms >
		   w->now_ms + server_request_timeout_ms(w->cfg.election_ms);
}

/* Would a linearizable read succeed?  The member must reach its leader, and the leader a quorum. */
static bool can_read(const struct world *w, const struct member *m)
{
	unsigned leader = world_member_in_cluster(w, m->cluster, raft_lead(m->raft)),
		 responding = 0;
	const struct conf_state *conf = server_conf(most_applied_member(w));
	struct obstacle own = quorum_obstacle(w, m->number);
	struct obstacle o = leader ? quorum_obstacle(w, leader) : own;

	for (size_t i = 0; i < conf->nvoters; i++) {
		unsigned voter = world_member_in_cluster(w, m->cluster, conf->voters[i]);
		responding += voter && !((o.down | o.paused | o.cut_off) >> voter & 1) &&
			      !is_stalled(w, world_member(w, voter));
	}
	/* The masks cover only voters, and a leader may have been removed. */
	if (!leader || world_member(w, leader)->condition != MEMBER_UP)
		return false;
	return !(own.cut_off >> leader & 1) &&
	       raft_lead(world_member(w, leader)->raft) == raft_lead(m->raft) &&
	       responding > o.voters / 2U && !is_stalled(w, m) &&
	       !is_stalled(w, world_member(w, leader));
}

static void follow_leader(struct serving *sv, const struct member *m)
{
	const struct world *w = serving_world(sv);
	struct seen_member *seen = &sv->seen[m->number - 1];
	bool up = m->condition == MEMBER_UP, led = up && raft_lead(m->raft);
	bool leaderless =
	    up && !led &&
	    w->now_ms - m->leaderless_since_ms >= LEADERLESS_TIMEOUTS * (int64_t)w->cfg.election_ms;

	seen->health =
	    (struct health){led, led && can_read(w, m), alarms_have(&m->alarms, ALARM_NO_SPACE),
			    alarms_have(&m->alarms, ALARM_CORRUPT), up && server_is_learner(m)};
	if (leaderless && !seen->leaderless)
		end_streams_that_need_leader(sv, m->number);
	seen->leaderless = leaderless;
}

/* A process that has started anew knows none of the old one's connections. */
static bool follow_process(struct serving *sv, const struct member *m, struct buf *err)
{
	struct seen_member *seen = &sv->seen[m->number - 1];

	if (m->raft && (m->life != seen->life || m->id != seen->id)) {
		sockets_set_port(&sv->net, m->number, PORT_CLOSED);
		sv->net.traffic.counters[m->number - 1] = (struct rpc_counters){0};
		seen->life = m->life;
		seen->id = m->id;
	}
	bool bound = sockets_set_port(&sv->net, m->number, state_of(sv, m));
	if (!bound && !seen->unbound && !err->n)
		buf_printf(err,
			   "S%u cannot listen on %s (%s): choose other addresses with "
			   "--listen=HOST:PORT,... or free ports with --listen=0",
			   m->number, sv->net.ports[m->number - 1].url, strerror(errno));
	seen->unbound = !bound;
	return bound;
}

bool ports_follow(struct serving *sv, struct buf *err)
{
	const struct world *w = serving_world(sv);
	bool all = true;

	sv->net.traffic.etcd_version = w->cfg.etcd_version;
	sv->net.traffic.message_max = (size_t)w->cfg.max_request_bytes + MESSAGE_OVERHEAD;
	for (unsigned i = 0; i < w->nmembers; i++) {
		all &= follow_process(sv, w->members[i], err);
		follow_leader(sv, w->members[i]);
	}
	return all;
}

void ports_close(struct serving *sv)
{
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		if (sv->net.ports[i].socket.fd >= 0)
			sockets_set_port(&sv->net, i + 1, PORT_CLOSED);
}
