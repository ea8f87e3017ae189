/* `etcdscope run`: scripts without a screen, each in a new world. */
#ifndef SESSION_RUN_RUN_H
#define SESSION_RUN_RUN_H

#include "sim/cluster/config.h"
#include "sim/cluster/trace/trace.h"

enum run_mode {
	RUN_PRINT,	/* what the commands print */
	RUN_TRANSCRIPT, /* the whole script again with its `| ` lines */
	RUN_VERIFY,	/* compares with the recorded lines */
	RUN_UPDATE	/* rewrites them */
};

struct catalog;
struct player;
struct command_line;
struct scope;
struct shell;

/* Runs a script's commands instead of the simulated cluster. */
struct run_target {
	void *arg;
	/* Gets the whole script first.  Returns 0, or an exit status with a message in err. */
	int (*prepare)(void *arg, const struct scope *scope, struct buf *err);
	/* Has `prepare` dealt with this command? */
	bool (*skips)(void *arg, struct bytes text);
	/* Runs a command to its end, and leaves its output and exit status in `result`.  `recorded`
	 * has its `| ` lines.  False ends the script with err. */
	bool (*run)(void *arg, const struct command_line *l, struct bytes recorded,
		    struct shell *result, struct buf *err);
};

struct run_options {
	struct config cfg;
	const char *format; /* -w */
	enum run_mode mode;
	const struct run_target *target; /* NULL: the simulator */
	struct catalog *exercises;	 /* may be NULL */
	bool verify_all;		 /* compare explanatory output of other releases too */
	enum trace_level trace; /* TRACE_NONE: no `~ ` lines but those that a file to verify has */
	/* For `show screen` and the panes; NULL: there are no pictures. */
	bool (*picture)(struct player *p, const char *what, int columns, int rows, struct buf *out);
};

enum program_status { PROGRAM_FINE = 0, PROGRAM_FAILED = 1, PROGRAM_USAGE = 2 };

/* Results go to standard output, messages to standard error.  "-" is standard input.  Returns the
 * exit status: 0, 1 (a verification failed, or output cannot be written), 2 (a script error). */
int run_files(const struct run_options *o, char *const *files, size_t n);

#endif
