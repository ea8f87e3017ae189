/* The language of a safe exercise's programs.  It adds to the simulator's commands:
 *
 *   X=$MOD                    assignments; responses set $REV, $TXN, $KEY, $VALUE and others
 *   put /n $((VALUE+1))       expansion in every word, after the line has been split into words
 *   retry if $TXN = FAILURE   jumps: to the start (retry) or to the end (stop)
 */
#ifndef SESSION_ATTEMPT_PROGRAM_H
#define SESSION_ATTEMPT_PROGRAM_H

#include "etcd/api/request.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

/* An immutable list in a world's heap; NULL is the empty one. */
struct variable {
	struct bytes name, value;
	const struct variable *next;
};

/* A running program's memory.  It may be copied by assignment. */
struct program_memory {
	const struct variable *variables;
	size_t expanded;   /* bytes of all words so far; past EXPANDED_BYTES_MAX they are cut */
	struct buf *unset; /* gets the name of the first unset variable that is used; may be NULL */
};

enum program_effect {
	PROGRAM_CONTINUES, /* after an assignment, or a jump whose condition is false */
	PROGRAM_RETRIES,
	PROGRAM_STOPS,
	PROGRAM_SENDS /* a command for the cluster */
};

/* Returns true if a command may be a line of a program.  If not, err says why. */
bool program_check(const struct command_line *l, struct buf *err);
/* Returns true if the command is `retry` or `stop`. */
bool program_is_jump(const struct command_line *l);

/* Executes a line that program_check has accepted.  For PROGRAM_SENDS, appends the command with its
 * variables expanded. */
enum program_effect program_execute(struct program_memory *m, struct heap *heap,
				    const struct command_line *l, struct buf *command);
/* Sets the variables that a successful response defines. */
void program_take_response(struct program_memory *m, struct heap *heap, const struct response *r);
/* Sets a variable to n in decimal.  The name and the value are copied into the heap. */
void program_set_number(struct program_memory *m, struct heap *heap, const char *name, int64_t n);
/* Appends a text with its variables and sums expanded. */
void program_expand(struct buf *out, const struct variable *variables, struct bytes text);
/* Expands like program_expand, but leaves unchanged what needs a variable outside the list. */
void program_expand_known(struct buf *out, const struct variable *variables, struct bytes text);
/* Returns true if a text can be expanded with a set-up's variables alone.  If not, err says why. */
bool program_check_text(const struct variable *variables, struct bytes text, struct buf *err);
/* Finds the first use of a variable that is not in the list, and that neither a response nor any of
 * the lines sets.  Returns its line, from 1, and puts it into the empty `name`; 0 if there is none. */
size_t program_find_unset(const struct variable *variables, const struct bytes *lines, size_t n,
			  struct buf *name);
/* Checks a student's program like program_find_unset, with an empty list.  Returns the line and
 * appends a message, or returns 0. */
size_t program_find_unknown(const struct bytes *lines, size_t n, struct buf *message);
/* Returns a variable's value, which is empty if it is unset. */
struct bytes program_variable(const struct program_memory *m, struct bytes name);

#endif
