/* Which lines belong to a command.  Scripts and prompts ask after every line; the total time is
 * linear in the length of the command.
 *
 * A command is a head and an optional block.  The head continues after a final backslash, and while
 * shell syntax is open (shell/paste/end.h), unless its first line is prose (open_line.h).  The block is
 * the input of txn, watch -i and others.
 */
#ifndef SESSION_SCRIPT_EXTENT_H
#define SESSION_SCRIPT_EXTENT_H

#include "session/script/open_line.h"
#include "shell/interpreter/table.h"
#include "shell/paste/end.h"

enum extent_stage {
	EXTENT_JOINED,	 /* in the lines that backslashes join */
	EXTENT_SHELL,	 /* in shell syntax */
	EXTENT_BLOCK,	 /* after the head */
	EXTENT_UNDECIDED /* see extent_begin */
};

/* Start with all zeros, or with extent_begin. */
struct extent {
	enum extent_stage stage;
	enum shell_block block;	   /* BLOCK_NONE until the head is complete */
	enum open_line first_line; /* if shell syntax is open there */
	size_t head, seen;	   /* bytes in the head, and bytes examined */
	size_t blank_lines;	   /* in a transaction */
	bool is_plain;		   /* the head needs no reading as shell syntax (pasted_is_plain) */
	bool in_last_part;	   /* after etcdctl's heading "failure requests" */
	bool has_end;		   /* the `end` of a watch -i has been found ahead (open_watch.h) */
	bool only_continued;	   /* a final backslash is ignored if no command line follows */
	struct pasted_scan scan;
};

/* Returns the state for a script's command: `kubectl apply -f NAME` has a block if a manifest
 * follows.  EXTENT_UNDECIDED: only comments follow so far; if that is all, there is no block. */
struct extent extent_begin(struct bytes line, struct bytes following);
/* Returns true if the command needs another line.  text is all its lines so far, without a final
 * newline; it may move between calls. */
bool extent_wants_more(struct extent *e, struct bytes text);
/* Returns true if the next line, which is not blank or a comment, shows that the first one was
 * prose. */
bool extent_proves_prose(const struct extent *e, struct bytes next);
/* Returns true if the end of the input completes the command, as it does a transcript of `txn
 * -i`. */
bool extent_may_end(const struct extent *e);
/* Returns the static error message for a command that needs another line and gets none. */
const char *extent_error(const struct extent *e);

#endif
