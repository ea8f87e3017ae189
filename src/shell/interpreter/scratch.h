/* Memory of a shell that is used again from command to command.  It is no part of the state,
 * so a copy of a shell begins with an empty one. */
#ifndef CMD_SCRATCH_H
#define CMD_SCRATCH_H

#include "base/ids.h"
#include "shell/interpreter/results.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/syntax/parse.h"

struct scratch {
	struct command_line line;
	struct parsed parsed;
	struct job *spare; /* an ended job, to be used for the next */
	struct buf reply;  /* what a request answered under another command prints */
	struct output_parts reply_parts;
	bool to_reply;	    /* print there */
	struct buf message; /* an error text under construction */
	struct bytes
	    to_host;   /* a file of the world that is to become real (session/run/to_host.h) */
	id_list order; /* of watch notes */
	VEC(struct command_result) results; /* see results_take */
	/* Gets the warnings of `diff --script`, for standard error.  Not owned; may be NULL. */
	struct buf *warnings;
};

#endif
