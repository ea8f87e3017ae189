/* A script read from a descriptor, an item at a time: ten million lines take no more memory than
 * the longest. */
#ifndef SCRIPT_READER_H
#define SCRIPT_READER_H

#include "session/script/scope.h"
#include "session/script/script_status.h"
#include "session/script/transcript_note.h"
#include "session/script/unclosed.h"

struct reader {
	const char *name;	      /* for messages */
	int fd;			      /* not owned */
	struct transcript_note *note; /* is told of comments; not owned, and may be NULL */
	struct script_status *status; /* is told of recorded output; likewise */
	char *buf;
	size_t start;	/* of the item handed out last */
	size_t at, end; /* unread bytes */
	size_t cap;
	size_t line; /* number of the line that was cut last */
	struct unclosed_lines unclosed;
	struct quotations quotations;
	bool begun, eof, has_command;
	struct buf release;   /* that a file names (release.h); known after reader_find_question */
	bool has_old_default; /* migrate.h; likewise */
};

void reader_init(struct reader *r, const char *name, int fd);
void reader_free(struct reader *r);

/* Call it before reader_next.  1: the script has a question; 0: it has none, or is a pipe, which cannot be
 * read ahead; -1: *err says why it cannot be read. */
int reader_find_question(struct reader *r, struct buf *err);
/* The next question or command; recorded lines, narration, answers and blank lines are passed over.
 * it->text is valid until the next call.  1: an item; 0: the end; -1: *err has "NAME:LINE: ...". */
int reader_next(struct reader *r, struct scope_item *it, struct buf *err);

/* The bytes after the last item that are at hand; valid like its text. */
struct bytes reader_following(const struct reader *r);
/* Is a whole line at hand, so that reader_next need not wait for one? */
bool reader_has_line(const struct reader *r);

#endif
