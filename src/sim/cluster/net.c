/* The network between members: messages in order of arrival, those of one instant in order of
 * sending.  Cut links lose silently; what else a link does is in link.c.
 *
 * TCP sends again what was lost, after ever longer pauses, until the connection is given up.  Raft
 * makes up for its own messages, so only proposals that a follower forwards are carried so: nobody
 * would make them again, and a client waits.
 */
#include <inttypes.h>

#include "sim/cluster/private.h"
#include "etcd/api/version.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/join.h"
#include "sim/cluster/logs/messages.h"

/* Raft's messages flow as soon as a link is healed, so pauses between retransmissions stay short. */
enum { LONGEST_PAUSE_MS = 2000 };

/* The sender of a snapshot is told whether it arrived. */
void net_report_snapshot(struct world *w, struct member *sender, uint64_t to, bool ok)
{
	struct server_env env = sim_env(w);

	if (member_up(sender))
		server_report_snapshot(sender, &env, to, ok);
}

/* A peer that has applied the removal of a member turns it away, and that is how it learns of it
 * (etcd: rafthttp, 410 Gone). */
static bool turns_away(struct world *w, struct member *m, const struct member *peer)
{
	if (!member_up(peer) || !roster_has_removed(w, peer, m) ||
	    !net_connected(w, m->number, peer->number))
		return false;
	if (!server_is_removed(m))
		m->stop_ms = w->now_ms;
	return true;
}

/* What arrives earlier stands before what arrives later. */
static void put_under_way(struct world *w, const struct flight *f, size_t at)
{
	vec_push(&w->net, *f);
	if (at + 1 < w->net.n) {
		memmove(w->net.v + at + 1, w->net.v + at, (w->net.n - 1 - at) * sizeof *f);
		w->net.v[at] = *f;
	}
	w->net.v[at].number = ++w->nflights;
	if (at < net_first(w)) /* it joins held ones of its link */
		pause_hold(w, f);
}

static size_t place_of(const struct world *w, int64_t due_ms)
{
	size_t i = w->net.n;

	while (i > w->net_head && w->net.v[i - 1].due_ms > due_ms)
		i--;
	return i;
}

/* It goes ahead of what is under way on its link. */
static void overtake(struct world *w, struct flight *f)
{
	size_t i = stands_still(w, f->to) ? w->net_head : net_first(w);

	for (; i < w->net.n && w->net.v[i].due_ms <= f->due_ms; i++) {
		const struct flight *other = &w->net.v[i];
		if (other->from != f->from || other->to != f->to)
			continue;
		f->due_ms = other->due_ms;
		put_under_way(w, f, i);
		return;
	}
	put_under_way(w, f, place_of(w, f->due_ms));
}

/* Each forwarded proposal is an entry of its own: raft bears copies of all other messages. */
static bool bears_copies(const struct message *msg)
{
	return msg->type != MSG_PROP;
}

static void put_on_link(struct world *w, const struct fate *fate, unsigned from, unsigned to,
			const struct message *msg)
{
	struct flight f = {
	    .m = *msg, .from = (uint8_t)from, .to = (uint8_t)to, .due_ms = fate->due_ms};

	if (fate->ahead)
		overtake(w, &f);
	else
		put_under_way(w, &f, place_of(w, f.due_ms));
	if (!fate->twice || !bears_copies(msg))
		return;
	f.copy = true;
	f.due_ms = fate->copy_ms;
	put_under_way(w, &f, place_of(w, f.due_ms));
}

/* Whose loss is noticed and made good: it goes again later.  False: it is lost for good. */
static bool send_again(struct world *w, struct flight f)
{
	const struct member *to = world_member(w, f.to);

	if (f.m.type != MSG_PROP || !member_alive(to) || (f.again && f.life != to->life))
		return false;
	if (!f.again) {
		f.again = true;
		f.lost_ms = w->now_ms;
		f.life = to->life;
	}
	f.due_ms = link_resend_ms(w, f.lost_ms);
	if (f.due_ms > w->now_ms + LONGEST_PAUSE_MS)
		f.due_ms = w->now_ms + LONGEST_PAUSE_MS;
	if (f.due_ms - f.lost_ms > peer_notice_ms(w)) {
		peer_connections_reopen(w, f.from, f.to);
		return false;
	}
	put_under_way(w, &f, place_of(w, f.due_ms));
	return true;
}

static struct flight flight_of(unsigned from, unsigned to, const struct message *msg)
{
	return (struct flight){.m = *msg, .from = (uint8_t)from, .to = (uint8_t)to};
}

/* On one connection nothing overtakes what is sent again. */
static bool queue_behind(struct world *w, struct flight f)
{
	for (size_t i = w->net.n; i-- > w->net_head;) {
		const struct flight *other = &w->net.v[i];
		if (!other->again || other->from != f.from || other->to != f.to)
			continue;
		f.again = true;
		f.due_ms = other->due_ms;
		f.lost_ms = other->lost_ms;
		f.life = other->life;
		put_under_way(w, &f, place_of(w, f.due_ms));
		return true;
	}
	return false;
}

/* A proposal for which the link is not free now. */
static bool goes_later(struct world *w, unsigned from, unsigned to, const struct message *msg)
{
	struct flight f = flight_of(from, to, msg);

	return queue_behind(w, f) || (link_is_cut(w, from, to) && send_again(w, f));
}

/* Proposals have a queue of their own in etcd (rafthttp: peer.go, propc), so a replaced leader
 * mostly hears of its successor first, and hands them on.  Under 3.4 their connection lasts 5 s. */
void net_take_proposals_last(struct world *w, const struct member *m)
{
	VEC(struct flight) last = {0};
	size_t kept = w->net_head, end = place_of(w, w->now_ms);

	if (!etcd_has(w->cfg.etcd_version, ETCD_PEER_STREAMS_KEEP_ALIVE) &&
	    w->now_ms - m->still_ms > peer_notice_ms(w))
		return;
	for (size_t i = w->net_head; i < end; i++)
		if (w->net.v[i].to == m->number && w->net.v[i].m.type == MSG_PROP)
			vec_push(&last, w->net.v[i]);
		else
			w->net.v[kept++] = w->net.v[i];
	for (size_t i = 0; i < last.n; i++) {
		last.v[i].due_ms = w->now_ms;
		w->net.v[kept++] = last.v[i];
	}
	vec_free(&last);
}

static void note_loss(struct world *w, unsigned from, unsigned to, const struct message *msg)
{
	observe_message(w, TRACE_LOST, from, to, msg);
	if (msg->type == MSG_PROP)
		obstacle_note_forward(w, from, to, msg, FORWARD_LOST);
}

/* A held flight may be in a paused receiver's buffer, and one on a healed link may have been sent. */
void net_stop_retransmissions(struct world *w, const struct member *m)
{
	size_t kept = net_first(w);

	for (size_t i = kept; i < w->net.n; i++) {
		struct flight f = w->net.v[i];

		if (f.again && f.from == m->number && link_is_cut(w, f.from, f.to))
			note_loss(w, f.from, f.to, &f.m);
		else
			w->net.v[kept++] = f;
	}
	w->net.n = kept;
}

/* Nobody takes it: the sender notices if the connection is closed. */
static void send_in_vain(struct world *w, struct member *m, const struct member *peer, bool full,
			 const struct message *msg)
{
	bool closed = full || (!member_alive(peer) && !peer->silent);

	note_loss(w, m->number, peer->number, msg);
	if (!closed)
		return;
	raft_report_unreachable(m->raft, peer->id);
	if (msg->type == MSG_SNAP)
		net_report_snapshot(w, m, msg->to, false);
}

void net_introduce(struct world *w, struct member *m)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (member_up(w->members[i]) && w->members[i]->cluster_id == m->cluster_id)
			turns_away(w, m, w->members[i]);
}

/* A follower that has lost acknowledged entries rejects every append, and its leader sends the same
 * one again at once, because Raft never lowers Next below Match + 1. */
static bool rejects_acknowledged_entry(const struct member *leader, const struct message *msg)
{
	if (msg->type != MSG_APP_RESP || !msg->reject || raft_role(leader->raft) != STATE_LEADER ||
	    raft_term(leader->raft) != msg->term)
		return false;
	for (size_t i = 0; i < raft_nprogress(leader->raft); i++) {
		struct progress_view p = raft_progress(leader->raft, i);
		if (p.id == msg->from)
			return p.state == PROGRESS_PROBE && msg->index <= p.match;
	}
	return false;
}

static void send(struct world *w, struct member *m, const struct message *msg)
{
	unsigned to = world_member_in_cluster(w, m->cluster, msg->to);

	if (!to)
		return;
	struct member *peer = world_member(w, to);
	observe_message(w, TRACE_SEND, m->number, to, msg);
	if (msg->type == MSG_PROP)
		obstacle_note_forward(w, m->number, to, msg, FORWARD_PENDING);
	else if (msg->type == MSG_HEARTBEAT)
		log_heartbeat(w, m, to);
	bool full = stands_still(w, to) && pause_is_full(w, m->number, to);
	if (w->faulty && msg->type == MSG_PROP && !full && peer->cluster == m->cluster &&
	    goes_later(w, m->number, to, msg))
		return;
	if (link_is_cut(w, m->number, to) || !member_alive(peer) || full ||
	    (peer->membership.nremoved && turns_away(w, m, peer)) ||
	    peer->cluster != m->cluster) { /* it has another history */
		send_in_vain(w, m, peer, full, msg);
		return;
	}
	if (!w->faulty && !msg->reject &&
	    (!w->net.n || w->net.v[w->net.n - 1].due_ms <= w->now_ms)) {
		vec_push(&w->net, (struct flight){.m = *msg,
						  .from = (uint8_t)m->number,
						  .to = (uint8_t)to,
						  .due_ms = w->now_ms,
						  .number = ++w->nflights});
		return;
	}
	struct fate fate = link_send(w, m->number, to);
	/* Without latency that exchange would stop the clock, so each round waits for a tick. */
	if (!fate.lost && fate.due_ms == w->now_ms && rejects_acknowledged_entry(peer, msg))
		fate = (struct fate){.due_ms = w->next_tick_ms};
	if (!fate.lost)
		put_on_link(w, &fate, m->number, to, msg);
	else if (!send_again(w, flight_of(m->number, to, msg)))
		note_loss(w, m->number, to, msg);
}

void net_send_ready(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	size_t n = server_send(m);

	for (size_t i = 0; i < n; i++)
		send(w, m, &m->cycle.messages.v[i]);
	server_sent(m, &env);
}

void net_send_snapshot(struct world *w, struct member *m)
{
	struct server_env env = sim_env(w);
	struct message msg;

	if (!server_take_snapshot(m, &env, &msg))
		return;
	log_sent_snapshot(w, m, &msg);
	send(w, m, &msg);
}

size_t net_next(const struct world *w)
{
	for (size_t i = net_first(w); i < w->net.n && w->net.v[i].due_ms <= w->now_ms; i++)
		if (!stands_still(w, w->net.v[i].to))
			return i;
	return SIZE_MAX;
}

bool net_pending(const struct world *w)
{
	return net_next(w) != SIZE_MAX;
}

static void take(struct world *w, size_t i, struct flight *f)
{
	*f = w->net.v[i];
	if (i == w->net_head) {
		if (++w->net_head == w->net.n)
			w->net_head = w->net.n = 0;
	} else {
		vec_remove(&w->net, i);
	}
	/* The emptied front is given back now and then, so that the list does not grow for ever. */
	if (w->net_head > 1024) {
		memmove(w->net.v, w->net.v + w->net_head,
			(w->net.n - w->net_head) * sizeof *w->net.v);
		w->net.n -= w->net_head;
		w->net_head = 0;
	}
}

/* That it has arrived goes back over the link as well; where that is lost, silence tells. */
static void report_arrival(struct world *w, const struct flight *f)
{
	struct fate back = link_send(w, f->to, f->from);

	if (back.lost)
		return;
	if (back.due_ms > w->now_ms)
		sim_cause_at(w, WORK_SNAPSHOT_REPORT, f->from, f->m.to, back.due_ms);
	else
		net_report_snapshot(w, world_member(w, f->from), f->m.to, true);
}

/* No message says where the leader's log ends: a heartbeat's commit index is limited to what the
 * follower has.  A sender that has died or stepped down could not commit a publish entry. */
static void note_leader_log(struct member *m, const struct member *sender,
			    const struct message *msg)
{
	if (member_alive(sender) && raft_role(sender->raft) == STATE_LEADER &&
	    raft_term(sender->raft) == msg->term)
		server_note_leader_log(m, msg->term, raft_last_index(sender->raft));
}

static void deliver(struct world *w, const struct flight *f)
{
	struct member *m = world_member(w, f->to);

	if (link_is_cut(w, f->from, f->to) && send_again(w, *f))
		return;
	if (!member_up(m) || member_is_joining(m) || link_is_cut(w, f->from, f->to) ||
	    f->m.to != m->id || (f->again && f->life != m->life) ||
	    m->cluster != world_member(w, f->from)->cluster ||
	    (m->membership.nremoved && membership_is_removed(&m->membership, f->m.from))) {
		note_loss(w, f->from, f->to, &f->m);
		if (f->m.type == MSG_SNAP && !member_up(m) && !m->silent && !f->copy)
			net_report_snapshot(w, world_member(w, f->from), f->m.to, false);
		return;
	}
	struct server_env env = sim_env(w);
	observe_message(w, TRACE_RECV, f->to, f->from, &f->m);
	if (f->m.type == MSG_APP && f->m.nentries)
		observe_truncate(w, m, &f->m);
	if (f->m.type == MSG_SNAP) /* it carries its sender's store */
		m->store_behind |= world_member(w, f->from)->store_behind;
	if (f->m.type == MSG_SNAP && m->disk.full) {
		observe_log(w, m,
			    "failed to save KV snapshot (write S%u.etcd/member/snap: no space left "
			    "on device)",
			    m->number);
		if (!f->copy)
			net_report_snapshot(w, world_member(w, f->from), f->m.to, false);
		return;
	}
	if (!m->was_ready)
		note_leader_log(m, world_member(w, f->from), &f->m);
	if (!m->was_ready && m->disk.wiped && !m->cluster && f->m.type == MSG_APP)
		roster_learn_client_urls(w, m, world_member(w, f->from));
	size_t reads = f->m.type == MSG_HEARTBEAT_RESP ? raft_nreads(m->raft) : 0;
	enum raft_error error = server_step(m, &env, &f->m);

	if (reads)
		observe_read_quorum(w, m, f->from, reads);
	if (f->m.type == MSG_PROP && error == RAFT_PROPOSAL_DROPPED)
		obstacle_note_drop(w, f->from, f->to, &f->m);
	else if (f->m.type == MSG_PROP)
		obstacle_note_forward(w, f->from, f->to, &f->m, FORWARD_RECEIVED);
	if (f->m.type == MSG_SNAP && !f->copy && !m->failure)
		report_arrival(w, f);
}

void net_deliver(struct world *w, size_t flight)
{
	struct flight f;

	take(w, flight, &f);
	deliver(w, &f);
}

/* Returns its index, or SIZE_MAX if the link carries nothing. */
static size_t oldest_on_link(const struct world *w, unsigned from, unsigned to)
{
	size_t oldest = SIZE_MAX;

	for (size_t i = net_first(w); i < w->net.n; i++) {
		const struct flight *f = &w->net.v[i];
		bool has_arrived = stands_still(w, to) && f->due_ms <= w->now_ms;

		if (f->from != from || f->to != to || has_arrived)
			continue;
		if (oldest == SIZE_MAX || f->number < w->net.v[oldest].number)
			oldest = i;
	}
	return oldest;
}

/* "MsgApp with entries 2 to 4" */
static const char *describe(struct world *w, const struct message *msg)
{
	scoped(buf) text = {0};

	buf_puts(&text, message_type_name(msg->type));
	if (msg->type == MSG_APP && msg->nentries)
		buf_printf(&text, " with %s %" PRIu64, msg->nentries > 1 ? "entries" : "entry",
			   msg->index + 1);
	if (msg->type == MSG_APP && msg->nentries > 1)
		buf_printf(&text, " to %" PRIu64, msg->index + msg->nentries);
	return heap_dup(w->heap, text.p, text.n);
}

const char *sim_drop_message(struct world *w, unsigned from, unsigned to)
{
	size_t oldest = oldest_on_link(w, from, to);
	struct flight f;

	if (oldest == SIZE_MAX)
		return NULL;
	take(w, oldest, &f);
	const char *text = describe(w, &f.m);

	/* The trace omits the loss of a heartbeat. */
	observe_fault(w, from, to, (struct trace_fault){.kind = FAULT_DROP, .text = text});
	observe_message(w, TRACE_LOST, from, to, &f.m);
	if (f.m.type == MSG_PROP)
		obstacle_note_link_drop(w, &f);
	return text;
}
