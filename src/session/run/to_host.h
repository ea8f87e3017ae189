/* Writes the host's file for `snapshot save FILE --to-host`.
 *
 * The command itself does no I/O, since time travel runs it again.  The code that entered the line
 * calls this function with a shell on which it has ended.
 */
#ifndef SESSION_RUN_TO_HOST_H
#define SESSION_RUN_TO_HOST_H

#include "shell/interpreter/shell.h"

/* Writes the snapshot after such a command, and does nothing after any other.  It never replaces a
 * file, but accepts an identical one, so that a script can run twice.  On failure returns false,
 * with the reason in `err`.  `note` gets the name of a new file if a filter may hide it in the
 * output. */
bool to_host_write(const struct shell *sh, const struct command_line *l, struct buf *note,
		   struct buf *err);

#endif
