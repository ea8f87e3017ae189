/* A set-up's requests have no numbers, except under `source` and in a pipe.  There a name such as r2 may
 * mean another request than under `etcdscope run FILE`, and is then rejected. */
#ifndef SESSION_SCRIPT_REQUEST_NAMES_H
#define SESSION_SCRIPT_REQUEST_NAMES_H

#include "shell/interpreter/syntax/command_line.h"
#include "sim/cluster/world.h"

#define REQUEST_NAMES_IN_SET_UP                                                                    \
	"the requests before the first `#?` have no names such as r1: start the client with `as "  \
	"NAME` and use that name, or begin the script with an empty `#?`"

/* Starts zeroed, except that a caller who knows of a later question may set is_in_set_up. */
struct request_names {
	bool is_in_set_up;
	bool has_question;
	bool are_used;	/* some command has had such a name */
	uint64_t shift; /* how many numbers the set-up of this cluster has taken */
};

/* Call it at each question of a script whose set-up takes numbers. */
void request_names_ask(struct request_names *n, const struct world *w);
/* Call it before each command.  Returns false, with the cause in `err`, if the script must stop. */
bool request_names_check(struct request_names *n, const struct command_line *l, struct buf *err);
/* Does the same for a pipe into the prompt, whose author may have read the numbers that it prints.  A
 * name is accepted if `run` would have no such request yet, so the latest request's always is. */
[[nodiscard]] bool request_names_check_piped(struct request_names *n, const struct command_line *l,
					     const struct world *w, struct buf *err);

#endif
