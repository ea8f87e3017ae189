/* Grades one submission.  Its text is untrusted: it reaches no host file, and its work is limited. */
#ifndef SESSION_EXERCISE_GRADE_H
#define SESSION_EXERCISE_GRADE_H

#include "session/exercise/catalog.h"
#include "session/exercise/search.h"

enum { SUBMISSION_BYTES_MAX = 256 << 10, SOLUTIONS_MAX = 64 };

struct grade {
	const struct exercise *exercise; /* NULL: the submission names none */
	enum verdict verdict;
	/* Each is -1 where it does not apply. */
	int64_t goals_met, commands, schedules, line;
	struct buf message;	   /* empty after a pass; it may quote any bytes */
	struct buf counterexample; /* empty: none */
	struct buf unknown_name;   /* the name of an exercise that the catalog lacks */
	struct buf script; /* the commands that have run, one on a line; empty after a rejection */
};

enum grade_depth {
	GRADE_FULLY,
	GRADE_WITHOUT_SEARCH /* a safe program passes if its lines are allowed */
};

/* Grades the first solution in the bytes of a file.  Free the result with grade_free. */
struct grade grade_submission(struct catalog *exercises, struct bytes file, enum grade_depth depth);

typedef VEC(const struct exercise *) exercise_list;

struct grade_visitor {
	void (*take)(void *arg, const struct grade *g); /* the grade is valid during the call */
	void *arg;
	const exercise_list *assigned; /* only their programs are searched; NULL or empty: all */
};

/* Grades each solution in a file, from one `exercise` command to the next.  A file without any gets
 * one rejection. */
void grade_each_solution(struct catalog *exercises, struct bytes file,
			 struct grade_visitor visitor);
/* Returns true if `e` is in the list, or the list is NULL or empty.  A NULL exercise counts as
 * assigned, since it may be a misspelt assigned one. */
bool exercise_is_assigned(const exercise_list *assigned, const struct exercise *e);
bool exercise_list_has(const exercise_list *list, const struct exercise *e);
/* Returns the grade of a file that could not be read. */
struct grade grade_unread(const char *reason);
void grade_free(struct grade *g);

#endif
