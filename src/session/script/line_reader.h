/* Turns the lines of a script or a prompt into parsed commands.  Every mode reads through it, so a
 * text means the same in all of them; what a mode forbids, it checks on the parsed command.
 *
 *   line_reader_at(&r, number);
 *   if (!line_reader_read(&r, line, following, is_program, &err)) ...
 *   while ((command = line_reader_next(&r, succeeded)))
 *           succeeded = run(command, &output);
 *   line_reader_printed(&r, output);
 *   if (the line was rejected && !line_reader_excuse(&r, line, following, &err)) ...
 *
 * A line is a command with its continuations and its block (extent.h).  After the last one, the caller
 * tells r.note.
 */
#ifndef SESSION_SCRIPT_LINE_READER_H
#define SESSION_SCRIPT_LINE_READER_H

#include "session/script/echo.h"
#include "session/script/script_status.h"
#include "session/script/transcript_note.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/paste.h"

struct shell;

/* The bytes that @repeat and variables may add to a script. */
enum { SCRIPT_EXPANSION_MAX = 1000 << 20 };

/* Starts zeroed.  The caller may set the first three fields, and those of `commands` that say so. */
struct line_reader {
	const char *path; /* the script's path, for `new --from`; NULL: it has none */
	/* A person types the lines, and must be told of each that is not a command. */
	bool is_typed;
	bool has_own_commands; /* the caller parses them, so `command` may lack its row */

	struct command_line command; /* the one that line_reader_next returned last */
	size_t count;		     /* commands in the line, whatever their conditions */
	bool is_plain;		     /* it is one command without shell syntax */
	bool is_misread; /* it was rejected, and the lines after it must not run either */
	bool has_quit;	 /* it has returned `quit`: the script ends */
	/* It was rejected only because its `exit` would pass on the status of a filter. */
	bool has_filtered_exit;
	struct transcript_note note;
	struct script_status status;

	struct pasted pasted;
	struct echo echo;
	struct pasted_commands commands; /* unless the line is plain */
	struct buf relocated, closed;	 /* a command, and a line, as they were rewritten */
	size_t line, next;
	size_t key_line, doubtful_line; /* the last word that may be a key, and a key or value */
	uint64_t repeated;		/* bytes that @repeat has added */
	bool is_output, has_commands;
	/* A lenient release (release.h) stored the script, so its containers are only noted. */
	bool ignores_hosts;
	bool is_filtered;    /* the command that line_reader_next returned last has a filter */
	bool follows_answer; /* the previous line repeated a line of the output */
	bool was_fronted, was_prompted; /* the fields of `pasted` before the line */
	/* Some line of the script is fronted (shell/paste/paste.h), or has a prompt. */
	bool has_fronted, has_prompts;
	bool has_looked_ahead; /* line_reader_look_ahead has run */
	bool has_shell_ahead;  /* it has found a line with etcdctl */
};

void line_reader_free(struct line_reader *r);

/* Makes the reader accept what the release that stored the script accepted.  An empty version means this
 * release. */
void line_reader_set_release(struct line_reader *r, struct bytes version);
/* Does the same for a script that some release has accepted and stored, such as that of a journal. */
void line_reader_trust(struct line_reader *r);

/* Sets the number, from 1, of the line that is read or skipped next. */
void line_reader_at(struct line_reader *r, size_t line);
/* Searches the rest of the script for prompts, once.  Before a shell's first prompt, too, `> ` marks a
 * quotation.  line_reader_read calls it when it needs to. */
void line_reader_look_ahead(struct line_reader *r, struct bytes following);
/* Parses a line, which must outlive its commands.  An assignment and pasted output have none.
 * `following` is the rest of the script, as far as it is known.  `is_program` says that the line
 * belongs to the program of a safe exercise.  Returns false, with the reason in `err`, if none of
 * its commands may run. */
bool line_reader_read(struct line_reader *r, struct bytes line, struct bytes following,
		      bool is_program, struct buf *err);
/* Returns the line's next command whose condition holds, valid until the next call, or NULL if none
 * is left.  `succeeded` is the result of the previous one. */
const struct command_line *line_reader_next(struct line_reader *r, bool succeeded);
/* Returns the next command whatever its condition, or NULL, for a caller that checks the commands
 * before any runs. */
const struct command_line *line_reader_next_any(struct line_reader *r);
/* Call it before running the command that line_reader_next returned, with the shell that would run it.
 * Returns false, with a message in `err`, if another member would respond for the command's container or
 * host (container.h). */
bool line_reader_check_host(const struct line_reader *r, const struct shell *sh, struct buf *err);
/* Returns false if line_reader_check_host accepts the command in every state of the shell. */
bool line_reader_needs_host_check(const struct line_reader *r);
/* Records the output of a line's commands, which a transcript may repeat below the line. */
void line_reader_printed(struct line_reader *r, struct bytes output);
/* Skips the line and returns true if it is pasted output; otherwise it must be read.  This is for a
 * prompt that must know before it asks for further lines. */
bool line_reader_skip_output(struct line_reader *r, struct bytes line);
/* Skips like line_reader_skip_output, but only a line that the last command printed, or a key or
 * value that it asked for. */
bool line_reader_skip_expected(struct line_reader *r, struct bytes line);
/* Skips like line_reader_skip_output, but only if both this line and the previous one repeat the
 * last command's output. */
bool line_reader_skip_answer(struct line_reader *r, struct bytes line);
/* For a line that was not skipped: returns false, with a message in `err`, if it is one word that may be
 * output, but would change the state.  line_reader_read calls it. */
bool line_reader_check_doubt(const struct line_reader *r, struct bytes line, struct buf *err);
/* Call it when the line that was read last is rejected, by the reader or by the mode.  Returns true
 * if the script may continue with the next line; `err` is then cleared, and the note lists the
 * line.  That holds only for a transcript, and not for a mistyped or unfinished command
 * (mistyped.h). */
bool line_reader_excuse(struct line_reader *r, struct bytes line, struct bytes following,
			struct buf *err);

/* Returns true if command i is a one-line txn that `;` and a write follow.  Such a line is rejected. */
bool line_splits_txn(const struct pasted_commands *c, size_t i);
/* Returns the first ; && or || in the text after `why` that a command follows, or nothing.  Such a line is
 * rejected too. */
struct bytes line_separator_after_why(struct bytes line);

/* These return true if the next command's condition needs the previous exit status, or if reading
 * `line` needs the previous output.  They are for a caller that reads ahead. */
bool line_reader_needs_status(const struct line_reader *r);
bool line_reader_needs_output(const struct line_reader *r, struct bytes line);

#endif
