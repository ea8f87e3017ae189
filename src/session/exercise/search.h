/* Runs a safe exercise's program in every schedule.
 *
 * A schedule is one order of the program's requests and the rival's lines, with at most one fault.
 * Most faults end with the request that they hit (commands/whatif/injection.h).  Two outlast it: a write
 * that times out and arrives at any later point, and a follower that lags until the end, and may carry
 * the first write that it misses.
 * Each set-up is searched without faults.  If the conditions count the rival's turns, one schedule
 * follows in which the rival precedes each write, for one more turn than the program has lines
 * that write.  Then the first set-up is searched with faults.
 * The search is depth first.  It copies the simulation wherever schedules part, so their common
 * beginning runs once.
 */
#ifndef SESSION_EXERCISE_SEARCH_H
#define SESSION_EXERCISE_SEARCH_H

#include "session/attempt/attempt.h"
#include "session/exercise/schedule.h"

enum { SCHEDULES_MAX = 36000, SEARCH_EVENTS_MAX = 18000000 };

enum verdict { VERDICT_PASS, VERDICT_FAIL, VERDICT_REJECTED };

struct search_result {
	enum verdict verdict;
	uint64_t schedules, failures;
	struct buf message; /* why it failed or was rejected */
	struct bytes program[PROGRAM_LINES_MAX];
	size_t nlines;
	/* The rest describes the first failing schedule with the fewest requests, and then turns. */
	uint32_t goals_met; /* bit i is set if goal i is met; all are after a pass */
	const struct exercise_check *violated; /* a `never` or a goal; NULL: it started too often */
	const struct exercise_check *tip;      /* NULL: none holds */
	struct buf counterexample;	       /* a script */
	schedule_rows rows;		       /* the schedule as a table */
	size_t set_up;			       /* its index in the exercise */
	size_t line;		 /* the program's line that `message` blames, from 1; 0: none */
	struct buf wrong_result; /* the text of explain_wrong_result */
	struct buf conditions;	 /* the text of explain_checks */
};

struct search;

/* Begins a search for the attempt's program, in a simulation of its own.  Free it with search_free. */
struct search *search_new(const struct attempt *a);
void search_free(struct search *s);
/* Does a small part of the work, such as one request.  Returns false once the result is complete. */
bool search_step(struct search *s);
/* Returns the result so far; it belongs to the search. */
const struct search_result *search_result(const struct search *s);
/* Runs a whole search and returns it.  Free it with search_free. */
struct search *search_all(const struct attempt *a);

#endif
