/* One script under way: its world, and what its commands print. */
#ifndef SESSION_RUN_RUNNER_H
#define SESSION_RUN_RUNNER_H

#include "commands/whatif/command.h"
#include "session/run/explanatory.h"
#include "session/script/line_reader.h"
#include "session/script/request_names.h"
#include "session/script/stage.h"
#include "session/run/run.h"
#include "session/script/scope.h"
#include "session/run/progress.h"

struct player;

struct runner {
	struct stage stage;
	const struct run_target *target;
	struct line_reader reader;
	struct request_names names;
	struct trace *trace;
	bool (*picture)(struct player *p, const char *what, int columns, int rows, struct buf *out);
	struct progress_report progress;
	uint64_t lines; /* that have run */
	bool want_trace;
	uint64_t traced;       /* number of the next trace record to print */
	uint32_t worlds;       /* stage.worlds when it was counted */
	struct buf trace_text; /* `~ ` lines of the command that ran last */
	/* The trace that was recorded for the next command, if the caller has one.  While its first
 * `agreed` bytes are the whole trace so far, trace_text stays empty. */
	struct bytes expected;
	size_t agreed;
	struct player *player; /* after `set history on`: has taken over the stage's shell */
	/* A replica (replica.h) repeats the commands when it is asked for, unless they were too
	 * many. */
	struct player *screen; /* owned; NULL until then */
	struct buf unrepeated; /* each command's length and text */
	bool screen_is_lost;
	struct whatif_host whatif_host;
	struct whatif *whatif; /* owned; the table of the previous line; may be NULL */
	bool numbering;	       /* as given to runner_init */
	struct buf output;     /* of the last line, unless the shell has all of it */
	struct output_parts parts;
	explanation_ranges explanations; /* in `output`; empty for a single command */
	struct buf warnings;		 /* about the commands of the last line, one per line */
	int status;			 /* of the last command */
	bool was_rejected;		 /* a command of the last line has rejected its arguments */
	bool has_checked;		 /* the last line has run `check` */
	bool violated;			 /* a rule was broken: the script ends here */
};

/* The runner must stay where it is: its shells point to it.  name: of the script; "-" is standard
 * input. */
void runner_init(struct runner *r, const struct run_options *o, const char *name, bool numbering,
		 bool want_trace);
void runner_free(struct runner *r);

/* Call it before runner_question if the script may be a pipe.  Returns false, with the cause in `err`, if
 * its set-up has named a request. */
bool runner_check_set_up(struct runner *r, struct buf *err);
void runner_question(struct runner *r);
/* Runs the commands of an item to their end; `following` is for line_reader_read.
 * False: a script error, which err names. */
bool runner_command(struct runner *r, const struct scope_item *it, struct bytes following,
		    struct buf *err);
/* The script is over.  False: a rule was broken; *err names it. */
bool runner_end(struct runner *r, struct buf *err);
/* What it printed; valid until the next command. */
struct output runner_output(const struct runner *r);
/* Its `~ ` lines. */
struct bytes runner_trace(const struct runner *r);
/* The attempt at the exercise that the script has opened, if any. */
const struct attempt *runner_attempt(const struct runner *r);

#endif
