/* The account of a command: its requests, how they ended and why, and what happened in the cluster
 * while it ran.
 *
 * The shell builds it from the trace, one event at a time, and it is copied with the shell.  So it
 * is the same after stepping back, and it outlives the trace records and calls that it came from.
 * STORY, `why` and --plain read it.  Commands that only look, lines that were rejected, and a
 * `step` that continues an unfinished command do not replace it.
 */
#ifndef SHELL_ACCOUNT_ACCOUNT_H
#define SHELL_ACCOUNT_ACCOUNT_H

#include "shell/account/active_faults.h"
#include "shell/account/error_cause.h"
#include "shell/account/leadership.h"
#include "shell/account/lease_history.h"
#include "shell/account/vote_round.h"
#include "sim/cluster/world.h"

struct command_row;

/* The comments name the kind of an effect's trace record. */
enum effect_kind {
	EFFECT_COMMIT,	    /* TRACE_APPLY, by the first member to apply the entry */
	EFFECT_OWN_COMMIT,  /* the same, for a request of this command */
	EFFECT_LATE_COMMIT, /* the same, for a request whose client had given up */
	EFFECT_CATCH_UP,    /* TRACE_APPLY of an entry that was committed before this command */
	EFFECT_SNAPSHOT,    /* TRACE_APPLY of the leader's snapshot */
	EFFECT_TRUNCATION,  /* TRACE_TRUNCATE */
	EFFECT_COMPACTION,  /* TRACE_COMPACTION, by the first member */
	EFFECT_ELECTION,    /* TRACE_ROLE of a new leader */
	EFFECT_STEP_DOWN,   /* TRACE_ROLE of a leader that has become a follower */
	EFFECT_NO_CAMPAIGN, /* TRACE_NO_CAMPAIGN */
	EFFECT_EXIT,	    /* TRACE_FAULT that ends a member's process */
	EFFECT_START,	    /* TRACE_FAULT that starts one */
	EFFECT_LINKS,	    /* TRACE_FAULT that cuts or repairs links */
	EFFECT_OTHER_FAULT, /* any other TRACE_FAULT */
	EFFECT_RENEWAL,	    /* TRACE_LEASE */

	EFFECT_WATCH_RESUME, /* TRACE_WATCH of a watcher that has connected again */

	EFFECT_WATCH_CANCEL, /* TRACE_WATCH */
	EFFECT_KIND_COUNT
};

struct effect {
	uint64_t count;
	uint16_t members;	  /* bit i: it happened at S(i) */
	struct trace_record last; /* valid if count > 0 */
};

enum { NAMED_WATCHERS = 3, ACCOUNT_FAILURES = 8 };
enum { ACCOUNT_REQUESTS = 2 * MEMBERS_MAX }; /* `endpoint health` asks each member twice */

/* The events that the user's watchers received. */
struct deliveries {
	/* how many in all, and how many were replayed from the store */
	uint64_t events, replayed;
	int64_t first_revision, last_revision;
	uint32_t watchers[NAMED_WATCHERS];
	size_t nwatchers;
	bool more_watchers; /* more watchers received events than `watchers` holds */
};

/* An error as its command printed it, and what it is about. */
struct command_error {
	struct bytes text;	/* NUL-terminated; empty: there is none */
	struct bytes explained; /* explanation.h's `cause`; p is NULL until it is written */
	bool is_outage;		/* the faults in force may have caused it; set with `explained` */
	const struct command_row *row;
	uint32_t command;
	uint64_t call; /* the ID of the command's last call; 0: it made none */
	struct error_cause cause;
};

/* A command as the shell begins it. */
struct command_start {
	uint32_t number; /* struct call's `command` */
	const struct command_row *row;
	bool observes;	     /* it is `elect --listen`, which does not campaign */
	uint32_t watcher;    /* the watcher that it starts or names; 0: none */
	uint64_t signaled;   /* the command (rN) to which it sends a signal; 0: none */
	const char *program; /* the client of requests that an API server makes for it; or NULL */
};

enum client_result_kind {
	CLIENT_FINISHED,	 /* a background command has ended without an error */
	CLIENT_FAILED,		 /* it has ended with one */
	CLIENT_STOPPED_RENEWING, /* `lease keep-alive` has ended, because it takes its lease for gone */
	CLIENT_GOT_LOCK,	 /* `lock` or `elect` has stopped waiting, and acts as the holder */
	CLIENT_RAN_UNLOCKED,	 /* `lock` has started its command although its key was gone */
	CLIENT_STRUCK,		 /* a timed fault has taken effect */
	CLIENT_CANCELED		 /* a watcher was canceled */
};

/* What became of a watcher, or of an earlier command in the background, while a command ran.  It is
 * immutable, and lives in the world's heap. */
struct client_result {
	const struct client_result *previous; /* the next older result; NULL: none */
	enum client_result_kind kind;
	int64_t ms;	 /* virtual time */
	uint64_t number; /* the N of its name, rN or wN */
	/* The remaining fields are zero for a watcher. */
	uint32_t command; /* the background command's number in the shell */
	const struct command_row *row;
	const char *client; /* its client's name; NULL: it has none */
	int64_t lost_lease; /* the lease that it could no longer renew; 0: none */
	const char *fault;  /* CLIENT_STRUCK: its command, with members for roles */
	uint64_t call;	    /* CLIENT_FAILED: the request that its error is about; 0: none */
};

/* What has happened since the latest command began. */
struct command_account {
	struct command_start start; /* row is NULL before the first command */
	/* Its position among the commands that made requests, from 1; 0 if it has made none. */
	uint64_t ordinal;
	int64_t start_ms, start_revision;
	uint64_t start_event, start_index; /* start_index: the highest entry applied anywhere */
	unsigned start_leader;
	/* The number and the start event of the latest `step` that has continued the command, or else
	 * of the command itself. */
	uint32_t step_number;
	uint64_t step_event;
	/* Its finished requests, in the world's heap: the first two, and then the latest.  The
	 * keep-alives of a lock's session are left out. */
	const struct call *requests[ACCOUNT_REQUESTS];
	size_t nrequests;
	/* One of its requests changed a key at an endpoint.  K1 and E1 cause no EFFECT_OWN_COMMIT. */
	bool wrote_to_endpoint;
	/* The last numbered request of an earlier command that ended during this one; NULL if none
	 * did. */
	const struct call *background;
	/* A failed write whose forwarded proposal was lost during this command; NULL if none was. */
	const struct call *lost_write;
	struct command_error error;	     /* its text is in the world's heap */
	const struct client_result *results; /* newest first */
	struct deliveries deliveries;
	struct vote_round votes;
	struct effect effects[EFFECT_KIND_COUNT];
};

/* The lease of a `lock` or `elect` that failed because its session ended.  Immutable; in the world's heap. */
struct lost_session {
	const struct lost_session *previous;
	int64_t lease;
};

/* The latest command's account, and what is kept of earlier ones.  It owns nothing, so assignment
 * copies it. */
struct account {
	struct command_account command;
	/* What explanations need of earlier commands. */
	/* The requests that ended with an error, newest first, in the world's heap.  Each has its progress at
	 * that time, or at its late commit. */
	const struct call *failures[ACCOUNT_FAILURES];
	struct active_faults faults;
	struct leadership leadership;
	struct lease_history leases;
	const struct lost_session *lost_sessions; /* newest first */
	struct trace_record compaction; /* the latest EFFECT_COMPACTION; .compaction NULL: none */
	/* The memory of command.requests[0], which the next command may overwrite. */
	struct call *first_request;
	uint32_t first_request_epoch;
	/* The reader's position. */
	uint64_t next_record, commands_with_requests;
	uint32_t cluster;
	/* The first apply of that cluster's newest entry; .apply.index is 0 if there is none. */
	struct trace_record newest_commit;
};

/* Makes *a an empty account, which will read the trace of w from its present end. */
void account_init(struct account *a, const struct world *w);
/* What the account needs of the world before a command changes it. */
struct account_mark {
	int64_t revision;
	unsigned leader;
};
struct account_mark account_mark(const struct world *w);
/* Resets a->command for a new command.  `before` is the account_mark from before it ran.  The trace
 * records that it has made so far must still be unread. */
void account_begin(struct account *a, const struct world *w, struct command_start start,
		   struct account_mark before);
/* Reads the new trace records.  Call it after each event, while the world still has the calls that
 * they name. */
void account_read(struct account *a, const struct world *w);

/* Adds a copy of `result`, dated now, to the command's results. */
void account_add_result(struct account *a, const struct world *w, struct client_result result);

/* Returns true if a `step` has continued the command. */
static inline bool account_is_continued(const struct account *a)
{
	return a->command.step_number != a->command.start.number;
}
/* Returns the latest record of that effect during the command; NULL if there was none. */
const struct trace_record *account_effect(const struct account *a, enum effect_kind kind);
/* Returns the command's oldest open request; NULL if it has none. */
const struct call *account_open_request(const struct account *a, const struct world *w);
/* Returns the request that decides the command's outcome: its open one, else the last that failed
 * if the command did, else its last.  NULL if it made none. */
const struct call *account_request(const struct account *a, const struct world *w);
/* Returns the last request by which `lock` or `elect` asked for a key older than its own; NULL:
 * none. */
const struct call *account_lock_check(const struct account *a);
/* Returns the kept copy of the failed call with that ID; NULL if the call did not fail, or
 * ACCOUNT_FAILURES others have failed since. */
const struct call *account_failure(const struct account *a, uint64_t call);
/* Returns the latest keep-alive of a lease that a member rejected for the lack of credentials or of a
 * permission; NULL if none is kept.  `command` is the one that sent it, or 0 for any. */
const struct call *account_denied_keep_alive(const struct account *a, int64_t lease,
					     uint32_t command);
/* Returns the first result of that kind in the list that begins at `from`; NULL if there is none. */
const struct client_result *client_result_find(const struct client_result *from,
					       enum client_result_kind kind);
/* Returns the request whose error ended a background command.  Returns NULL if it is forgotten, or if the
 * command failed for another reason, such as a lost lease. */
const struct call *account_failure_of(const struct account *a, const struct client_result *failed);
/* Returns that request for the last background command that failed during this command, or NULL. */
const struct call *account_background_failure(const struct account *a);
/* Returns the ended client that last renewed a lease.  Returns NULL if no such client was ended, or if the
 * lease has been renewed or granted again since then. */
const struct ended_client *account_last_renewer(const struct account *a, int64_t lease);

#endif
