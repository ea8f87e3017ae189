/* The internal state and steps of the search for schedules (search.h). */
#ifndef SESSION_EXERCISE_SEARCH_STATE_H
#define SESSION_EXERCISE_SEARCH_STATE_H

#include "session/exercise/search.h"

/* A schedule up to some point. */
struct run {
	struct shell *sh; /* owned */
	struct judge judge;
	struct program_memory program, rival;
	size_t line;	      /* index of the program's next line */
	size_t turns;	      /* lines that the rival has run */
	size_t starts;	      /* the number of times that the program has started */
	size_t requests;      /* the number of requests that the program has made */
	struct bytes request; /* the next request, expanded; in the world's heap */
	bool has_fault;
	int64_t late_due_ms; /* when the delayed write arrives; 0: none is on its way */
	unsigned lagging;    /* the follower that lags; 0: none */
	bool read_lagging;   /* it has served a read */
	const struct move *moves;
};

enum next_action {
	CHOOSE_ORDER, /* branch on whether the next request or the next rival line comes first */
	SEND_REQUEST,
	INJECT_FAULTS /* try each fault on the request; then send it without one */
};

struct frame {
	enum next_action action;
	struct run run;
	/* INJECT_FAULTS: the same run with the request in flight, and the fault that was tried last. */
	struct run stepped;
	struct injected_fault fault;
	unsigned asked_member;
};

enum search_pass { PASS_ORDERS, PASS_CONTENTION, PASS_FAULTS };

struct search {
	const struct exercise *exercise;
	unsigned etcd_version; /* of the attempt */
	struct command_line lines[PROGRAM_LINES_MAX];
	struct heap *arena; /* holds the texts of `lines` */
	size_t nlines;
	struct trace *trace; /* NULL unless a condition reads it */
	size_t set_up;	     /* the index of this pass's set-up */
	struct run start;
	VEC(struct frame) stack;
	enum search_pass pass;
	uint64_t events;
	int64_t longest_ms; /* the duration of the longest schedule without a fault */
	size_t fewest_requests, fewest_turns; /* the size of the best counterexample so far */
	struct buf text;		      /* scratch space for one command */
	struct search_result result;
};

/* --- search_run.c: the moves of one run */

/* Ends the search with VERDICT_REJECTED and this message. */
void search_reject(struct search *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Leaves the rest of a run to a later step.  The search then owns its shell. */
void search_push(struct search *s, enum next_action action, struct run run);
/* Returns a copy of the run with its own shell, which the caller owns. */
struct run search_copy_run(const struct run *r);
/* Runs a command to its end, and records no move. */
void search_run_command(struct search *s, struct run *r, struct bytes command);
/* Records a move of the schedule.  The copy is shallow, so its texts must be in the world's heap or constant. */
void search_add_move(struct run *r, struct move move);
/* Returns true if the program has finished, or has started too often. */
bool search_has_ended(const struct search *s, const struct run *r);
/* Executes assignments and jumps, up to the next request or the end of the program. */
void search_find_request(struct search *s, struct run *r);
/* Returns the first request that the program's next command would send, or NULL if it sends
 * none.  It and the next two functions need search_find_request first.  The heap owns the result. */
const struct request *search_peek_request(struct search *s, struct run *r);
/* Returns true if that request goes through the log, as a txn with a write in either branch does. */
bool search_writes_next(struct search *s, struct run *r);
/* Addresses the next request to S(member), as a real client may. */
void search_route_request(struct search *s, struct run *r, unsigned member);
/* Continues the program after its request has ended, or has been given up, and records the
 * move with `fault`, which is zeroed if there was none.  A failed request restarts the program. */
void search_end_request(struct search *s, struct run *r, struct injected_fault fault);
/* Runs the rival's next line.  After its last line, the rival begins again. */
void search_run_rival_line(struct search *s, struct run *r);

/* --- search_faults.c.  A function that gets a run or a frame by value owns it, and pushes what is
 * left to do. */

/* Sends the next request without a new fault.  A lagging follower serves it if it can. */
void search_send_request(struct search *s, struct run r);
/* Tries the next fault on the frame's request; after the last one, sends the request without. */
void search_inject_faults(struct search *s, struct frame f);
/* Pushes a copy of the run in which a follower lags from now on, if there is a follower. */
void search_start_lag(struct search *s, const struct run *r);
/* If the next request writes, pushes the copies of the run in which a follower forwards it, and it
 * times out. */
void search_forward_write(struct search *s, struct run *r);
/* Lets the delayed write arrive. */
void search_deliver_late(struct search *s, struct run r);

/* --- search_verdict.c */

/* Judges and counts a run whose program has ended, and keeps the smallest counterexample.  The
 * caller still frees the run's shell. */
void search_end_schedule(struct search *s, struct run *r);

#endif
