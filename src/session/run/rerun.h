/* A script run again, line by line, with new recorded lines in the place of the old ones: what
 * --transcript prints,
 * --verify compares and --update writes. */
#ifndef SESSION_RUN_RERUN_H
#define SESSION_RUN_RERUN_H

#include "session/run/run.h"
#include "session/run/sink.h"

enum rerun_result {
	RERUN_SAME,
	RERUN_DIFFERS, /* out has the diff (RUN_VERIFY); err may have warnings (RUN_UPDATE) */
	RERUN_BROKEN,  /* a script error, in err */
	RERUN_VIOLATED /* what etcd promises was broken, in err */
};

/* The text of a file is given; its new text (RUN_TRANSCRIPT, RUN_UPDATE) or the diff and notes (RUN_VERIFY)
 * goes to out.  If flow is not NULL, out is handed to it and emptied after each command.
 * *status gets the script's own exit status (script_status.h). */
enum rerun_result rerun(const struct run_options *o, const char *name, struct bytes text,
			struct buf *out, struct sink *flow, int *status, struct buf *err);

#endif
