/* Recognises the keys and values that a transcript shows below a command such as `get`.  They come
 * from another cluster, so the simulation's output may lack them, and they can look like commands. */
#ifndef SESSION_SCRIPT_ECHO_H
#define SESSION_SCRIPT_ECHO_H

#include "shell/interpreter/syntax/command_line.h"

/* Starts zeroed, and then expects nothing. */
struct echo {
	struct buf key; /* the expected key or prefix */
	bool has_key, is_range, has_values;
	bool hides_commands; /* a key or value is skipped even if it is a valid command */
	bool is_foreign;     /* a key or value has come that the simulation lacks */
	bool expects_key;    /* the next line is the key of a watcher's event */
	bool expects_value;  /* the next line is a value */
};

void echo_free(struct echo *e);
/* Expects the keys that a command prints, if any.  `has_prompt` says that the command followed a
 * prompt; a line that looks like a command may then be one of its keys or values. */
void echo_expect(struct echo *e, const struct command_line *l, bool has_prompt);
/* Reports a line that may be output.  After PUT or DELETE, the next one becomes the expected key. */
void echo_follow_event(struct echo *e, struct bytes line, bool may_begin_event);
/* Returns true if the line is one of the expected keys.  In a range only single words count, and in
 * a range without a prefix a command counts only after foreign output, or if the simulation printed
 * it too (is_answer). */
bool echo_is_key(const struct echo *e, struct bytes line, bool is_answer);

#endif
