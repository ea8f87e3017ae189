/* Causes that the engine records when a request or a connection ends, so that they need not be
 * inferred from an error text. */
#ifndef SIM_TRACE_CAUSE_H
#define SIM_TRACE_CAUSE_H

#include <stdint.h>

/* What ended a call.  The last three give the client the same gRPC error. */
enum call_ending {
	ENDED_BY_RESPONSE,
	ENDED_BY_DEADLINE,  /* the client's own timeout */
	ENDED_BY_INTERRUPT, /* the client canceled it */
	ENDED_BY_EXIT,	    /* the server's process exited, which closed the connection */
	ENDED_BY_CUT,	    /* the client closed a connection whose link had carried nothing */
	/* The client closed a connection to a paused process or a host without power. */
	ENDED_BY_SILENCE
};

enum obstacle_kind : uint8_t {
	OBSTACLE_NONE,
	OBSTACLE_CLIENT_PAUSED, /* the client cannot send the request, or read the response */
	/* The process at `address`: */
	OBSTACLE_DOWN,
	OBSTACLE_POWERED_OFF,
	OBSTACLE_NOT_STARTED,
	OBSTACLE_REMOVED,
	OBSTACLE_PAUSED,
	OBSTACLE_JOINING,   /* waits for its peers (sim/cluster/join.h) */
	OBSTACLE_DISK,	    /* waits for an fsync */
	OBSTACLE_NO_LEADER, /* knows no leader, although it reaches a quorum */
	OBSTACLE_NO_QUORUM, /* reaches too few voters */
	OBSTACLE_CLUSTER_ID, /* reaches too few voters, because its peers belong to another cluster */
	OBSTACLE_NEW_TERM,   /* has entered a new term since it got the request */
	OBSTACLE_BEHIND,     /* has yet to apply entries that its leader has committed */
	OBSTACLE_PUBLISH,    /* has yet to apply its publish entry */
	OBSTACLE_STARTING,   /* is not ready, and nothing else holds it */
	OBSTACLE_ENDPOINT,   /* is not a member, and has the request */
	OBSTACLE_TRANSFER,   /* dropped a forwarded proposal while it transferred its leadership */
	OBSTACLE_NOT_LEADER, /* dropped one, because it neither leads nor knows a leader */
	OBSTACLE_DROPPED,    /* dropped one for another reason */
	/* The link from `from` to `address`; 0 is the client: */
	OBSTACLE_LINK_CUT,
	OBSTACLE_LINK_LOSSY,
	OBSTACLE_LINK_SLOW,
	OBSTACLE_LINK_DROP,  /* lost a forwarded proposal, because of `drop` */
	OBSTACLE_LINK_RESEND /* works now, but TCP has yet to resend a packet that it lost */
};

/* What has become of the proposal that a follower forwarded for a write. */
enum forward_state : uint8_t { FORWARD_NONE, FORWARD_PENDING, FORWARD_RECEIVED, FORWARD_LOST };

/* The first thing on a request's path that keeps it from completing. */
struct obstacle {
	enum obstacle_kind kind;
	uint8_t address, from;
	enum forward_state forward; /* of a proposal that `from` forwarded to `address` */
	/* The client's member, if it is not ready; else 0.  `kind` is then what holds that member. */
	uint8_t starting;
	/* The remaining fields are for OBSTACLE_NO_QUORUM. */
	uint8_t voters; /* how many the cluster has */
	uint8_t others; /* how many of them respond, not counting the member at `address` */
	uint16_t down, paused, cut_off, slow; /* those that do not respond; bit i is S(i) */
	uint16_t joining; /* those of `down` that have started, but not joined */
};

#endif
