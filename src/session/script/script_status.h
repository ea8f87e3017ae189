/* The exit status of a script, or of piped lines.
 *
 * It is the operand of `exit`, if that is not 0.  Otherwise it is 2 if etcdscope has rejected a command,
 * unless `||` handles the error or the recording expects it.  An error in the words of etcd, etcdctl or
 * kubectl is ordinary output.
 */
#ifndef SESSION_SCRIPT_SCRIPT_STATUS_H
#define SESSION_SCRIPT_SCRIPT_STATUS_H

#include "shell/interpreter/syntax/command_line.h"
#include "shell/output/output_parts.h"

enum { SCRIPT_STATUS_REJECTED = 2 };

struct line_reader;

/* Part of a line reader; starts zeroed. */
struct script_status {
	int last;	   /* $? */
	int exit;	   /* as `exit` has set it */
	size_t rejections; /* all that count, including those of the last line */
	size_t in_line;
	bool is_error_piped; /* a filter has read the error of the last rejection */
};

/* Returns true if the command is `exit` or `quit` with operands other than one status or $?. */
bool script_status_is_invalid_exit(const struct command_line *l);
/* Returns the status that `exit` or `quit` names, or -1 if its operands are invalid.  `last` is $?. */
int script_status_exit_operand(const struct command_line *l, int last);
/* Returns true if a command with this exit status and output was rejected by etcdscope. */
bool script_status_is_rejection(int status, bool is_usage_error, struct output printed);
/* Returns true if a rejection of the command that line_reader_next returned last would not count.
 * `recorded` is the recorded output of its line. */
bool script_status_excuses(const struct line_reader *r, struct bytes recorded);
/* Returns true for an `exit` or `quit` that takes the previous command's status.  `follows_in_line` says
 * that it is not the first command of its line. */
bool script_status_takes_last(const struct command_line *l, bool follows_in_line);
/* Call it after each command that line_reader_next has returned, with its exit status and its output.
 * `is_usage_error` counts even if a filter has removed the error from the output. */
void script_status_ran(struct line_reader *r, int status, bool is_usage_error,
		       struct output printed);
/* Returns true if `||` follows the command that line_reader_next returned last, directly or after `&&`. */
bool script_status_is_handled(const struct line_reader *r);
/* Returns true if that is `|| true`, so that the command's status is 0 in any case. */
bool script_status_is_ignored(const struct line_reader *r);
/* Call it with the recorded output of the last line, or with each line of that. */
void script_status_recorded(struct script_status *s, struct bytes recorded);
/* Returns the exit status so far. */
int script_status_of(const struct script_status *s);

#endif
