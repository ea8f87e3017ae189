/* Runs commands in a copy of a shell, and collects from the trace what becomes of whatif's own. */
#ifndef COMMANDS_WHATIF_OBSERVER_H
#define COMMANDS_WHATIF_OBSERVER_H

#include "commands/whatif/whatif.h"

enum { FOLLOWED_LEASES = 3, SECOND_MS = 1000 };
enum { TTL_MAX_S = 60 }; /* of a lease whose end the runs wait for */

static inline int64_t whole_seconds_ms(int64_t ms)
{
	return (ms + SECOND_MS - 1) / SECOND_MS * SECOND_MS;
}

/* Of one command.  Times are virtual ms since the start.  Pointers lead into the world's heap. */
struct facts {
	uint32_t command; /* its number in the shell; 0: it has not begun */
	bool ended, failed, is_rejected;
	bool has_session, has_held; /* of `lock` and `elect` */
	int64_t begin_ms, ended_ms;
	int64_t begin_revision; /* the highest that any member had */
	uint64_t ended_event;
	const struct response *response; /* its last; may be NULL */
	size_t calls;			 /* that have reached a member */
	const struct request *request;	 /* the latest of those; may be NULL */
	uint64_t call;			 /* of that request */
	unsigned first_member;		 /* that the call reached */
	size_t writes;			 /* among the calls, without those of a lock itself */
	const struct request *write;	 /* the latest of those; may be NULL */
	uint64_t write_call;
	struct call_progress progress; /* of that write, as of its latest apply; else all 0 */
	struct trace_record reply;     /* its last; `member` is 0 if there was none */
};

static inline bool write_is_applied(const struct facts *f)
{
	return stage_is_passed(&f->progress, STAGE_APPLY);
}

struct cluster_facts {
	struct trace_record election;	       /* the first after the fault; member 0: none */
	int64_t lease_end_ms[FOLLOWED_LEASES]; /* -1: it has not ended */
	uint64_t lease_end_event[FOLLOWED_LEASES];
	uint64_t repair_event; /* the last event before the repair; set by the caller */
};

struct followed_lease {
	int64_t id;
	bool is_shown;	    /* a cell names a lock's holder instead of the leases of its sessions */
	bool outlasts_runs; /* nobody renews it, but its TTL is above TTL_MAX_S */
};

/* What all copies of an observer share. */
struct observation {
	struct trace *trace; /* owned */
	int64_t start_ms, start_revision;
	uint32_t start_command; /* the number of the last one before the start */
	uint64_t start_index;	/* the highest that any member had applied */
	struct followed_lease leases[FOLLOWED_LEASES];
	size_t nleases;
	uint64_t events; /* of all copies */
};

struct observer {
	struct observation *shared;
	struct shell *sh; /* owned */
	struct facts facts[WHATIF_COMMANDS_MAX];
	struct cluster_facts cluster;
	/* By watcher, from w1: the events after start_revision that it has received. */
	VEC(uint64_t) received;
	struct trace_record first; /* the last event's first printable record; member 0: none */
};

/* Sets *shared too.  Free its trace after the last observer. */
struct observer observer_new(struct observation *shared, struct shell *from);
struct observer observer_copy(struct observer *o);
void whatif_observer_free(struct observer *o);

/* Runs valid command lines, each to its end.  Each line ends with a newline. */
void observer_run(struct observer *o, struct bytes lines);
/* The same, and the first line that begins with `command` is observed in facts[index]. */
void observer_run_command(struct observer *o, struct bytes lines, size_t index,
			  struct bytes command);
void observer_wait(struct observer *o, int64_t ms);
/* Whether the copies have together run so many events that they run no more. */
bool observer_is_exhausted(const struct observer *o);

static inline int64_t observer_elapsed_ms(const struct observer *o)
{
	return o->sh->w->now_ms - o->shared->start_ms;
}

#endif
