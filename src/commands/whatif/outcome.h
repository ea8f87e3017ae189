/* Evaluates the end of a run: the commands' responses and effects, and the state of watchers, locks
 * and leases. */
#ifndef COMMANDS_WHATIF_OUTCOME_H
#define COMMANDS_WHATIF_OUTCOME_H

#include "commands/whatif/observer.h"

enum command_kind {
	COMMAND_REQUEST, /* ends with a response */
	COMMAND_STREAM,	 /* runs until it gives up, as `lease keep-alive` does */
	COMMAND_WAIT
};

enum watch_trouble {
	WATCHERS_COMPLETE,
	WATCHER_IS_BEHIND, /* its events have no gap, but the newest have not arrived */
	WATCHER_MISSES,
	WATCHER_GETS_MORE,
	WATCHER_CANCELED
};

/* The outcome of one command.  Pointers point into the world's heap, or to constants. */
struct command_outcome {
	struct facts facts;
	enum whatif_response response;
	enum whatif_effect effect;
	bool is_in_log;	     /* its entry is still in a member's log, and not committed */
	bool is_pending;     /* that entry can still be committed */
	bool is_dropped;     /* its write is never committed, nor is it without a fault */
	bool is_stale;	     /* a read that lacks a change which was applied before it began */
	bool reads_a_change; /* a read of a key whose newest change a member may lack */
	/* The name of the lock that it holds at the end; p is NULL if it holds none. */
	struct bytes held;
	/* The lease of a key that it wrote or was to write, if that lease has ended; else 0. */
	int64_t ended_lease;
	int64_t former_lease; /* the lease that such a key had at the start; 0: none */
};

/* A `lock` or `elect` that was running at the start. */
struct contender {
	uint32_t command;
	uint64_t number;    /* the N of its name rN; 0: it has none */
	const char *client; /* NULL: it has no name */
	const char *kind;   /* "the lock" or "the leadership" */
	struct bytes lock;  /* the name of the lock or election */
	bool is_new;	    /* it holds in the run without a fault, but did not at the start */
};

/* The contenders that hold a lock, in the order of their commands. */
enum { HOLDERS_NAMED = 2 };
struct holders {
	size_t n;
	struct contender named[HOLDERS_NAMED]; /* the first ones */
	/* `loser` is the first contender that holds only without the fault, and `winner` the first
	 * that holds only with it.  Their `command` is 0 if there is none. */
	struct contender loser, winner;
};

struct outcome {
	struct command_outcome of[WHATIF_COMMANDS_MAX];
	struct cluster_facts cluster;
	/* When each lease that outlasts the run will expire, in ms since the start; -1 for the
	 * others. */
	int64_t lease_due_ms[FOLLOWED_LEASES];
	unsigned leader; /* the leader's number at the end; 0: none */
	struct holders holders;
	bool has_late_waiter;	/* the key before a contender's is gone, and it does not know yet */
	bool has_late_response; /* a command that ends without a fault is still waiting */
	enum watch_trouble trouble;
	uint32_t watcher;     /* the number of the watcher that has the trouble */
	bool has_watched;     /* a watcher was to get an event */
	const char *violated; /* the name of an invariant; NULL: none */
};

/* What the runs of a search have in common. */
struct comparison {
	size_t ncommands;
	enum command_kind kind[WHATIF_COMMANDS_MAX];
	const struct command_row *row[WHATIF_COMMANDS_MAX];
	bool second_has_choice; /* the second command may use more than one member */
	const struct observer *start;
	const char *lock; /* "the lock", if there are contenders; else NULL */
	/* the member that all of several contenders use; 0: there is none */
	unsigned shared_member;
	bool shows_holders;	       /* all cells name the holders; known after the last run */
	VEC(struct contender) holders; /* the holders in the run without a fault */
	id_list troubled;	       /* the watchers that have a trouble even without a fault */
	enum watch_trouble first_trouble; /* the trouble of troubled.v[0] */
	/* A lease that expires between the two commands without a fault; 0: none does.  If the
	 * second command names such a lease, it is that one. */
	int64_t expired_lease;
	const struct outcome *baseline; /* the run without a fault; NULL for that run itself */
};

/* Returns the outcome, once the observer has finished its run. */
struct outcome outcome_at_end(const struct observer *o, const struct comparison *c);
/* Like outcome_at_end, for the run without a fault, which completes *c and becomes c->baseline. */
void outcome_of_baseline(struct outcome *out, const struct observer *o, struct comparison *c);

/* Returns true if a client still awaits an event or a response, so that the run should continue. */
static inline bool outcome_is_unsettled(const struct outcome *o)
{
	return o->trouble == WATCHER_IS_BEHIND || o->has_late_waiter || o->has_late_response;
}

/* Returns true if the holders differ from those of the run without a fault. */
static inline bool outcome_has_other_holders(const struct outcome *o)
{
	return o->holders.loser.command || o->holders.winner.command;
}

/* Whether one of whatif's own commands holds a lock.  o->holders has only the others. */
static inline bool outcome_has_own_holder(const struct outcome *o)
{
	return o->of[WHATIF_FIRST].held.p || o->of[WHATIF_SECOND].held.p;
}

/* Whether it matters to a run who holds the locks that others had asked for before it. */
static inline bool outcome_concerns_holders(const struct outcome *o, const struct comparison *c)
{
	return c->lock && (c->kind[WHATIF_FIRST] == COMMAND_WAIT || c->row[WHATIF_FIRST]->holds ||
			   outcome_has_other_holders(o));
}

/* Returns when a followed lease has ended or is due, in ms since the start; -1 if it lives. */
static inline int64_t outcome_lease_end_ms(const struct outcome *o, size_t lease)
{
	return o->cluster.lease_end_ms[lease] >= 0 ? o->cluster.lease_end_ms[lease]
						   : o->lease_due_ms[lease];
}

/* Whether the command is a keep-alive that was told that its lease does not exist. */
bool outcome_lease_is_gone(const struct facts *f);
/* Returns the index of a call's entry in a member's log, above `after`; 0 if it has none. */
uint64_t outcome_find_entry(const struct member *m, uint64_t call, uint64_t after);

#endif
