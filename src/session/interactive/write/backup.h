/* The copy of a recording that is about to be replaced: NAME-1.scope, or the first free number. */
#ifndef SESSION_INTERACTIVE_WRITE_BACKUP_H
#define SESSION_INTERACTIVE_WRITE_BACKUP_H

#include "base/buf.h"
#include "session/interactive/files.h"

/* Zeroed: there is none yet.  The owner frees path. */
struct backup {
	struct buf path;
	struct file_stamp stamp;
	size_t shared;	/* the length in bytes of the prefix that it shares with the recording */
	bool has_edits; /* it has edits by the user, which exist nowhere else */
};

enum backup_result { BACKUP_WRITTEN, BACKUP_SKIPPED, BACKUP_FAILED };

/* Returns true if `whole` has all commands and comments of `part`, in order.  The release line and
 * a `wait` in milliseconds are ignored, because a rewrite may change them. */
bool script_includes(struct bytes whole, struct bytes part);
/* Appends a file's content.  Returns false if it is unreadable or not a regular file. */
bool backup_read(struct buf *text, const char *path);
/* Appends a file's content from an offset on.  Returns false if it cannot be read. */
bool backup_read_from(struct buf *text, const char *path, size_t offset);
/* Makes the backup equal to the file at path, by copying what follows the b->shared bytes.  The
 * caller sets b->shared after backup_write, and lowers it when it changes the file before that
 * offset.  Returns false if it is 0, the backup has the user's edits, or the copy fails; use
 * backup_write then. */
bool backup_catch_up(struct backup *b, const char *path);
/* Writes text to the backup of the file at path, replacing the previous text, and sets b->shared to
 * 0.  `edited` says that the text has edits by the user.  The call is skipped if path is not a
 * regular file, or another recording's backup has the same script.  A backup that has the user's
 * edits is never replaced: the call then fails if `edited` is set, and is skipped otherwise.  A
 * failure leaves a message in err. */
enum backup_result backup_write(struct backup *b, const char *path, struct bytes text, bool edited,
				struct buf *err);

#endif
