/* Runs command lines in a copy of a shell, and collects facts from the trace about the commands
 * that whatif examines. */
#ifndef COMMANDS_WHATIF_OBSERVER_H
#define COMMANDS_WHATIF_OBSERVER_H

#include "commands/whatif/whatif.h"

enum { FOLLOWED_LEASES = 3, SECOND_MS = 1000 };
enum { TTL_MAX_S = 60 }; /* the longest TTL whose expiry the runs wait for */

/* Rounds ms up to a multiple of 1000. */
static inline int64_t whole_seconds_ms(int64_t ms)
{
	return (ms + SECOND_MS - 1) / SECOND_MS * SECOND_MS;
}

/* What was observed of one command.  Times are virtual ms since the observation began.  Pointers
 * point into the world's heap. */
struct facts {
	uint32_t command; /* its number in the shell; 0: it has not begun */
	bool ended, failed, is_rejected;
	/* For `lock` and `elect`: it has sent a request; it has been the holder. */
	bool has_session, has_held;
	int64_t begin_ms, ended_ms;
	int64_t begin_revision; /* the highest revision of any member when it began */
	uint64_t ended_event;
	const struct response *response; /* its last response; may be NULL */
	size_t calls;			 /* how many of its calls have reached a member */
	const struct request *request;	 /* the latest of those; may be NULL */
	uint64_t call;			 /* the call ID of that request */
	unsigned first_member;		 /* the first member that the call reached */
	size_t writes; /* how many of the calls are writes, not counting a lock's own */
	const struct request *write; /* the latest of those; may be NULL */
	uint64_t write_call;
	/* That write's progress at its latest apply; zeroed before the first. */
	struct call_progress progress;
	struct trace_record reply; /* its last reply; `member` is 0 if there was none */
};

static inline bool write_is_applied(const struct facts *f)
{
	return stage_is_passed(&f->progress, STAGE_APPLY);
}

struct cluster_facts {
	/* The first election won after the fault; `member` is 0 if there was none. */
	struct trace_record election;
	/* When each followed lease was revoked, in ms since the start; -1 if it was not. */
	int64_t lease_end_ms[FOLLOWED_LEASES];
	uint64_t lease_end_event[FOLLOWED_LEASES];
	uint64_t repair_event; /* the last event before the repair; set by the caller */
};

struct followed_lease {
	int64_t id;
	/* whatif's output reports the end of this lease.  False for the lease of a `lock` or
	 * `elect` when the examined command is `wait`: the output names the holder instead. */
	bool is_shown;
	bool outlasts_runs; /* nobody renews it, but its TTL is above TTL_MAX_S */
};

/* What all copies of an observer share. */
struct observation {
	struct trace *trace; /* owned */
	int64_t start_ms, start_revision;
	uint32_t start_command; /* the number of the last command before the start */
	uint64_t start_index;	/* the highest log index applied at the start */
	struct followed_lease leases[FOLLOWED_LEASES];
	size_t nleases;
	uint64_t events; /* how many events all copies together have run */
};

struct observer {
	struct observation *shared;
	struct shell *sh; /* owned */
	struct facts facts[WHATIF_COMMANDS_MAX];
	struct cluster_facts cluster;
	/* Element i counts the events after start_revision that watcher i + 1 has received. */
	VEC(uint64_t) received;
	/* The first TRACE_STORY record of the last line that ran; `member` is 0 if there was
	 * none. */
	struct trace_record first;
};

/* Returns an observer with a copy of `from`, and initialises *shared.  Free each observer with
 * whatif_observer_free, and shared->trace after the last one. */
struct observer observer_new(struct observation *shared, struct shell *from);
/* Returns an observer with its own copy of the shell, and the same o->shared. */
struct observer observer_copy(struct observer *o);
void whatif_observer_free(struct observer *o);

/* Runs valid command lines, each to its end.  Each line ends with a newline. */
void observer_run(struct observer *o, struct bytes lines);
/* Like observer_run, but the first line that begins with `command` is observed in facts[index]. */
void observer_run_command(struct observer *o, struct bytes lines, size_t index,
			  struct bytes command);
/* Runs a `wait` command of that length. */
void observer_wait(struct observer *o, int64_t ms);
/* Returns true if the copies have used up their common budget of events, and so run no more. */
bool observer_is_exhausted(const struct observer *o);

static inline int64_t observer_elapsed_ms(const struct observer *o)
{
	return o->sh->w->now_ms - o->shared->start_ms;
}

#endif
