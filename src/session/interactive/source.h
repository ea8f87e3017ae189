/* `source FILE` runs a script's commands in the session.  At a terminal it pauses before a command
 * that replaces a file, and the next line of input is the answer. */
#ifndef SESSION_INTERACTIVE_SOURCE_H
#define SESSION_INTERACTIVE_SOURCE_H

#include "session/interactive/session.h"
#include "session/script/line_reader.h"

/* Returns the prompt of a paused script, owned by the session, or NULL if none is paused. */
const char *sourced_question(const struct session *s);
/* Runs the pending command if the answer is "y" or "yes", or else skips it; then resumes the
 * script.  Returns SESSION_OK, or SESSION_ERROR with a message in `err`. */
enum session_result sourced_answer(struct session *s, struct bytes answer, struct buf *out,
				   struct buf *err);
/* Drops the rest of the script, if there is one. */
void sourced_drop(struct session *s);
/* Calls script_status_ran for the reader's command, which has printed `printed`.
 * The output of `source` is left out, because the file has its own reader.  Returns the command's
 * result, but SESSION_OK for an error that `||` handles, unless Ctrl-C has caused it. */
enum session_result sourced_note_status(struct session *s, struct line_reader *r,
					enum session_result result, struct output printed);

#endif
