/* Why a member's process refuses to start. */
#ifndef SERVER_REFUSAL_H
#define SERVER_REFUSAL_H

enum start_refusal {
	REFUSAL_NONE,
	REFUSAL_CORRUPT_WAL,
	/* Its data directory is empty, and: */
	REFUSAL_BOOTSTRAPPED, /* a peer knows that it has run before */
	REFUSAL_NO_PEER,
	REFUSAL_UNKNOWN_TO_PEER,
	/* With --force-new-cluster: */
	REFUSAL_LEARNER,
	REFUSAL_NOT_IN_OWN_LOG,
	REFUSAL_COUNT
};

#endif
