/* Follows the lines of a paste as they are typed, so that its last line can end with the transcript's
 * note.  Which of the lines that session_paste has left out are real output is known only then. */
#ifndef SESSION_INTERACTIVE_PASTE_PROGRESS_H
#define SESSION_INTERACTIVE_PASTE_PROGRESS_H

#include "base/vec.h"
#include "session/script/line_reader.h"

/* The first line of a command, or a line that is not typed. */
struct paste_mark {
	size_t line;	      /* its number in the pasted text */
	size_t at;	      /* its byte offset in paste_progress.typed */
	struct bytes skipped; /* the line, in `text`; empty for a command */
};

/* Zeroed: no paste is being typed. */
struct paste_progress {
	struct buf text, typed; /* as it was pasted, and as it is typed */
	VEC(struct paste_mark) marks;
	/* The index of the next mark, and the offset of the next line in `typed`. */
	size_t next_mark, at;
	bool is_abandoned; /* another line has come in the place of its next one */
	bool has_exited;   /* it has ended at a shell's `exit`; the other fields are zero */
};

/* Forgets the paste, and leaves it zeroed. */
void paste_forget(struct paste_progress *p);
/* Advances past a line; call it before each line runs.  Returns true if more lines of a paste
 * follow. */
bool paste_take_line(struct paste_progress *p, struct line_reader *reader, struct bytes line);
/* Returns whether the line that has just quit is a shell's `exit` in the paste: it has a prompt, or
 * more lines follow it.  Such a line ends the paste, and not the session. */
bool paste_is_at_shell_exit(const struct paste_progress *p, const struct line_reader *reader);
/* Ends the paste at that line, and appends the note to err. */
void paste_exit(struct paste_progress *p, const struct line_reader *reader, struct buf *err);
/* Call it after each complete command.  After the paste's last one, it appends the note to err. */
void paste_end_command(struct paste_progress *p, struct line_reader *reader, struct buf *err);

#endif
