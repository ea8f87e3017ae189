/* `snapshot save FILE --to-host`: a file of the world's own disk becomes a real one.
 *
 * The command itself does no output, since going back in time runs it again.  Whoever has entered
 * the line calls this function once it has ended.
 */
#ifndef SESSION_RUN_TO_HOST_H
#define SESSION_RUN_TO_HOST_H

#include "shell/interpreter/shell.h"

/* Does nothing after any other line.  It never replaces a file, but takes an equal one for written,
 * so that a script can run twice.  False: err says why there is no file.  note gets the name of a
 * new file if a filter may hide it in the output. */
bool to_host_write(const struct shell *sh, const struct command_line *l, struct buf *note,
		   struct buf *err);

#endif
