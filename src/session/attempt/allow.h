/* Which commands an exercise allows. */
#ifndef SESSION_ATTEMPT_ALLOW_H
#define SESSION_ATTEMPT_ALLOW_H

#include "session/attempt/exercise.h"
#include "shell/interpreter/syntax/command_line.h"

struct shell;

enum permission_to_run {
	RUN_DENIED,
	RUN_FREE,   /* always allowed, and not counted towards par */
	RUN_COUNTED /* it matches an `allow` pattern */
};

/* Returns whether the exercise allows a command (l->row must be set), including any command nested
 * in it.  With RUN_DENIED, `err` says what is allowed instead. */
enum permission_to_run allow_check(const struct exercise *e, const struct shell *sh,
				   const struct command_line *l, struct buf *err);
/* Returns true if the command only inspects the cluster, or changes how it is displayed. */
bool allow_only_looks(const struct command_line *l);
/* Appends the allowed commands, such as "get, put /color blue, kill, restart, wait, step". */
void allow_put_list(struct buf *out, const struct exercise *e);

#endif
