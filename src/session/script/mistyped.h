/* Tells a mistyped command from the prose and the pasted values of a transcript, which are skipped. */
#ifndef SESSION_SCRIPT_MISTYPED_H
#define SESSION_SCRIPT_MISTYPED_H

#include "base/bytes.h"

enum mistyped {
	MISTYPED_NO,
	MISTYPED_COMMAND, /* "parition S1", "lease grnat 5" */
	MISTYPED_BLOCK	  /* "tnx": the lines below it were not meant as commands */
};

/* Returns MISTYPED_NO unless the line has an unknown command that a correction of its name would
 * turn into one with valid arguments, or into one that opens a block.  A line of plain words whose
 * first letter would have to change is a sentence: "but it is".  A common program, such as wget, is
 * not mistyped either. */
enum mistyped line_is_mistyped(struct bytes line);

/* Returns true if the line is a valid command but for an open quote or here-document: put b "x */
bool line_is_unfinished_command(struct bytes line);

/* Returns true if the line runs only common programs such as wget, after a prompt or sudo or
 * not. */
bool line_is_other_program(struct bytes line);

/* Returns true if the line has a shell's prompt and one command whose name a host has too, such as kill. */
bool line_may_be_for_host(struct bytes line);

/* Returns true if the line is a shell's command for etcdctl, and not a sentence about one. */
bool line_is_etcdctl_command(struct bytes line);
/* Returns true if the line begins with a command that has valid arguments, and is not a sentence. */
bool line_is_command(struct bytes line);

#endif
