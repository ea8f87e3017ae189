/* `etcdscope run --grade`: grades files and directories of submissions. */
#ifndef MODES_GRADE_GRADE_H
#define MODES_GRADE_GRADE_H

#include "session/exercise/catalog.h"

struct grade_options {
	const char *format;	     /* "text", "csv", "json" or "gradebook" */
	const char *const *assigned; /* lists of exercises, by name or number, with commas */
	size_t nassigned;	     /* 0: all count */
	bool has_bom;		     /* the report begins with a byte order mark */
	bool has_ids;		     /* a gradebook ends with a column of student IDs */
};

/* Prints a record for each solution, or a gradebook.  Returns the exit status: 0 if all pass, 1 if any
 * does not, and 2, with a message, if nothing could be graded. */
int grade_paths(struct catalog *exercises, struct grade_options options, char *const *paths,
		size_t n);

#endif
