/* The one note that ends a transcript.  It lists the lines that were skipped and are not the real output,
 * and, if some command has a prompt, the lines without one that ran.  It also names doubtful passwords, 
 * characters that only look like ASCII, an unknown lease and a shell's `exit`.  Its memory is bounded: lines beyond the first ranges
 * are only counted. */
#ifndef SESSION_SCRIPT_TRANSCRIPT_NOTE_H
#define SESSION_SCRIPT_TRANSCRIPT_NOTE_H

#include "base/buf.h"

enum { LINE_RANGES_MAX = 50 };

struct line_range {
	size_t first, last;
};

struct line_list {
	struct line_range ranges[LINE_RANGES_MAX];
	size_t nranges;
	size_t lines, unlisted; /* the numbers of all lines, and of those that are in no range */
};

/* Adds a line that comes after all those in the list. */
void line_list_add(struct line_list *l, size_t line);

enum line_prompt { PROMPT_NONE, PROMPT_BARE /* `> ` */, PROMPT_SHELL };

/* Starts zeroed.  Lines are reported in ascending order. */
struct transcript_note {
	struct line_list skipped, unprompted;
	struct line_list
	    bare; /* lines that ran after `> `, which a shell's prompt then puts in doubt */
	struct buf example; /* the beginning of the first skipped line, quoted */
	size_t running;	    /* an unprompted line that may still be rejected; 0: none */
	bool has_prompts, has_shell_prompts;
	struct buf output; /* the latest command's output */
	size_t matched;	   /* bytes of it, up to the last line that the transcript has repeated */

	/* The line reader sets the remaining fields itself. */
	struct line_list without_password;    /* commands that lacked a line of their password */
	struct line_list command_as_password; /* commands whose password looks like a command */
	struct line_list prompts_as_password; /* commands whose password is etcdctl's prompts */
	struct line_list ignored_hosts;	      /* only the first; see container_chooses_member */
	size_t lost_commands; /* the number of password lines that look like commands */
	struct buf lookalike; /* the warning about the first line with one (pasted_lookalikes) */
	struct line_list lookalikes;
	int64_t lease;	   /* the first ID that was used but never granted; 0: none */
	size_t lease_line; /* the line that used it */
	size_t exit_line;  /* the line whose `exit` ended the transcript; 0: none */
};

/* Frees it, and leaves it zeroed. */
void transcript_note_free(struct transcript_note *n);

/* Reports that the commands of a line begin. */
void transcript_note_run(struct transcript_note *n, size_t line, enum line_prompt prompt);
/* Takes that report back, if it was the latest, and any note on the line's container. */
void transcript_note_reject(struct transcript_note *n, size_t line);
/* Reports what they have printed; the text is copied. */
void transcript_note_output(struct transcript_note *n, struct bytes output);
/* Reports skipped text that begins at this line.  It is left out if it repeats the output, apart from
 * blanks around it, or is a fence of Markdown. */
void transcript_note_skip(struct transcript_note *n, size_t line, struct bytes text);
/* Reports a line that runs.  It is listed if a character only looks like a dash, a quote or a space. */
void transcript_note_lookalikes(struct transcript_note *n, size_t line, struct bytes text);
/* Reports a comment, without its #.  It is listed as skipped if the # may be root's prompt. */
void transcript_note_comment(struct transcript_note *n, size_t line, struct bytes text);

/* Appends "NAME: note: ...", after a semicolon unless out is empty; nothing if there is no line to list.
 * name may be NULL. */
void transcript_note_put(struct buf *out, const struct transcript_note *n, const char *name);
/* Prints that note on standard error, if there is one. */
void transcript_note_tell(const struct transcript_note *n, const char *name);

#endif
