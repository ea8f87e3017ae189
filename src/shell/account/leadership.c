#include "shell/account/leadership.h"

#include "sim/cluster/client/obstacle.h"

void leadership_init(struct leadership *l, const struct world *w)
{
	unsigned leader = world_leader(w);

	*l = (struct leadership){.cluster = w->cluster,
				 .leader = leader,
				 .term = leader ? server_term(world_member(w, leader)) : 0};
}

bool leadership_lasts(const struct leadership *l, const struct world *w)
{
	const struct member *m = l->leader ? world_member(w, l->leader) : NULL;

	return m && m->raft && m->cluster == l->cluster && raft_role(m->raft) == STATE_LEADER &&
	       raft_term(m->raft) == l->term;
}

static struct leadership_event event_at(const struct trace_record *r,
					enum leadership_event_kind kind, unsigned peer)
{
	return (struct leadership_event){
	    .kind = kind, .member = r->member, .peer = (uint8_t)peer, .ms = r->ms};
}

/* Whether the record's event delivered a message of that type to its member.  The record of a typed
 * `timeout` has the number of the last event, which may be another member's. */
static bool follows_message(const struct leadership *l, const struct trace_record *r,
			    enum message_type type)
{
	return l->message.event == r->event && l->message.receiver == r->member &&
	       l->message.type == type;
}

/* ---- campaigns ---- */

/* With check-quorum, one cut link does not depose a leader, so the lack of a quorum says more. */
static struct obstacle obstacle_of_timeout(const struct world *w, unsigned leader,
					   unsigned follower)
{
	struct obstacle link = heartbeat_obstacle(w, leader, follower);
	struct obstacle quorum = quorum_obstacle(w, leader);

	return link.kind == OBSTACLE_LINK_CUT && quorum.kind ? quorum : link;
}

static struct leadership_event cause_of_campaign(const struct leadership *l, const struct world *w,
						 const struct trace_record *r)
{
	const struct leadership_event *earlier = &l->campaigns[r->member];

	if (follows_message(l, r, MSG_TIMEOUT_NOW))
		return event_at(r, LEADERSHIP_TRANSFER, l->message.sender);
	if (!leadership_lasts(l, w))
		return l->end;
	struct leadership_event timeout = event_at(r, LEADERSHIP_TIMEOUT, l->leader);

	timeout.obstacle = obstacle_of_timeout(w, l->leader, r->member);
	/* A campaign of several rounds may outlast the fault that began it. */
	if (!timeout.obstacle.kind && r->role.state_before != STATE_FOLLOWER && earlier->kind)
		return *earlier;
	return timeout;
}

static void read_election(struct leadership *l, const struct world *w, const struct trace_record *r)
{
	if (r->role.term < l->term && !l->end.kind)
		return; /* its votes were delayed until after a later election */
	/* The only voter may win in the event in which it campaigns. */
	struct leadership_event cause = r->role.state_before == STATE_CANDIDATE
					    ? l->campaigns[r->member]
					    : cause_of_campaign(l, w, r);

	*l = (struct leadership){.cluster = l->cluster,
				 .leader = r->member,
				 .term = r->role.term,
				 .was_elected = true,
				 .elected_ms = r->ms,
				 .cause = cause};
}

/* ---- the end of a leadership ---- */

static struct leadership_event lost_quorum(const struct world *w, const struct trace_record *r)
{
	struct leadership_event end = event_at(r, LEADERSHIP_LOST_QUORUM, 0);

	end.obstacle = quorum_check_obstacle(w, r->member);
	return end;
}

/* Only a vote request belongs to a campaign.  The sender of another message may have campaigned long ago. */
static struct leadership_event higher_term(const struct leadership *l, const struct trace_record *r)
{
	struct leadership_event end = l->campaigns[l->message.sender];

	if (end.kind && follows_message(l, r, MSG_VOTE)) {
		end.deposed = r->member;
		return end;
	}
	end = event_at(r, LEADERSHIP_HIGHER_TERM, l->message.sender);
	end.term = r->role.term;
	return end;
}

static bool is_of_leader(const struct leadership *l, const struct trace_record *r)
{
	return r->member == l->leader && !l->end.kind;
}

static void read_role(struct leadership *l, const struct world *w, const struct trace_record *r)
{
	if (r->role.state == STATE_LEADER)
		read_election(l, w, r);
	else if (r->role.state != STATE_FOLLOWER)
		l->campaigns[r->member] = cause_of_campaign(l, w, r);
	else if (r->role.state_before == STATE_LEADER && is_of_leader(l, r))
		l->end = r->role.term > l->term ? higher_term(l, r) : lost_quorum(w, r);
}

static void read_fault(struct leadership *l, const struct trace_record *r)
{
	bool is_exit =
	    fault_row(r->fault.kind)->effect == FAULT_ENDS || r->fault.kind == FAULT_REMOVAL;

	if (!is_exit || !is_of_leader(l, r))
		return;
	l->end = event_at(r, LEADERSHIP_EXIT, 0);
	l->end.exit = r->fault.kind;
	if (r->fault.silence)
		l->end.obstacle = *r->fault.silence;
}

void leadership_read_receipt(struct leadership *l, const struct trace_record *r)
{
	if (r->msg.term > l->term || r->msg.type == MSG_TIMEOUT_NOW)
		l->message = (struct decisive_message){r->event, r->msg.type, r->peer, r->member};
}

void leadership_read(struct leadership *l, const struct world *w, const struct trace_record *r)
{
	if (l->cluster != w->cluster)
		*l = (struct leadership){.cluster = w->cluster};
	if (!r->member || world_member(w, r->member)->cluster != l->cluster)
		return;
	if (r->kind == TRACE_ROLE)
		read_role(l, w, r);
	else
		read_fault(l, r);
}
