/* The latest leader of the newest cluster: why it was elected, and why it stopped leading.
 *
 * It is read from the trace records of roles and exits.  A campaign gets its cause when it is recorded,
 * while the faults behind it are still in force, and an election has the cause of its winner's campaign.
 * Nothing is kept of earlier leaders, so the size is constant.
 */
#ifndef SHELL_ACCOUNT_LEADERSHIP_H
#define SHELL_ACCOUNT_LEADERSHIP_H

#include "sim/cluster/world.h"

enum leadership_event_kind {
	LEADERSHIP_NO_EVENT,
	/* `member` was the leader: */
	LEADERSHIP_EXIT,	/* its process ended */
	LEADERSHIP_HIGHER_TERM, /* it stepped down for a message from `peer` */
	LEADERSHIP_LOST_QUORUM, /* it stepped down at its quorum check */
	/* `member` campaigned: */
	LEADERSHIP_TRANSFER, /* on a MsgTimeoutNow from `peer` */
	LEADERSHIP_TIMEOUT   /* after an election timeout, while `peer` was the leader */
};

/* The end of a leadership, or the cause of a campaign. */
struct leadership_event {
	enum leadership_event_kind kind;
	uint8_t member, peer;
	/* The leader that stepped down for this campaign's vote request; 0: none. */
	uint8_t deposed;
	int64_t ms;
	uint64_t term;	      /* LEADERSHIP_HIGHER_TERM: that of the message */
	enum fault_kind exit; /* LEADERSHIP_EXIT */
	/* LEADERSHIP_LOST_QUORUM and LEADERSHIP_TIMEOUT: the cause.  LEADERSHIP_EXIT: what was already
	 * silencing the leader.  It may be none. */
	struct obstacle obstacle;
};

/* A message that may change its receiver's role. */
struct decisive_message {
	uint64_t event; /* the event that delivered it */
	uint8_t type;	/* enum message_type */
	uint8_t sender, receiver;
};

/* It owns nothing, so assignment copies it. */
struct leadership {
	uint32_t cluster;
	unsigned leader; /* 0: none is known */
	uint64_t term;
	bool was_elected; /* false for the leader with which a simulation starts */
	int64_t elected_ms;
	struct leadership_event cause, end;
	/* The cause of each member's latest campaign since that election; index i is S(i). */
	struct leadership_event campaigns[MEMBERS_MAX + 1];
	struct decisive_message message; /* the latest one */
};

/* Starts *l with the present leader of w, which has no recorded election. */
void leadership_init(struct leadership *l, const struct world *w);
/* Reads a TRACE_RECV. */
void leadership_read_receipt(struct leadership *l, const struct trace_record *r);
/* Reads a TRACE_ROLE or TRACE_FAULT, directly after its event. */
void leadership_read(struct leadership *l, const struct world *w, const struct trace_record *r);
/* Returns whether l->leader is alive, and still leads in l->term. */
bool leadership_lasts(const struct leadership *l, const struct world *w);

#endif
