/* The lines that `user add` and `user passwd` read in a transcript.
 *
 * Passwords are taken verbatim, but a terminal does not echo them, so a transcript often lacks them.
 * After a command with a prompt or etcdctl, a line with etcdctl and the same prompt, if any, is therefore
 * the next command.
 * In each function, `text` is a command with its lines so far.
 */
#ifndef SESSION_SCRIPT_PASSWORD_LINES_H
#define SESSION_SCRIPT_PASSWORD_LINES_H

#include "base/buf.h"
#include "session/script/extent.h"

/* Returns whether the command expects a password, and `line` is the next command instead. */
bool password_ends_before(const struct extent *e, struct bytes text, struct bytes line);
/* Returns whether the command has a prompt or etcdctl, and lacks a line of its password. */
bool password_is_missing(struct bytes text);
/* Appends an empty line for each missing one, so that the command can be saved and read again. */
void password_pad(struct buf *text);

struct password_doubts {
	size_t commands;  /* the number of lines that begin with a shell's prompt or etcdctl */
	bool are_prompts; /* the lines are etcdctl's two prompts for the password */
};

/* Returns what the lines that the command takes as its password look like instead. */
struct password_doubts password_doubts_of(struct bytes text);

#endif
