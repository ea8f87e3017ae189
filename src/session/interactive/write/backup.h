/* The copy of a script that is about to be replaced: NAME-1.scope, or the first free number. */
#ifndef SESSION_INTERACTIVE_WRITE_BACKUP_H
#define SESSION_INTERACTIVE_WRITE_BACKUP_H

#include "base/buf.h"
#include "session/interactive/files.h"

/* A copy that has what `undo` took back ends in .scope.bak, so that `run --verify DIR` leaves it out. */
enum backup_kind : uint8_t { BACKUP_SCRIPT, BACKUP_UNDONE };

/* The copy that a recording replaces at each step back.  Zeroed: there is none yet. */
struct backup {
	struct buf path;
	struct file_stamp stamp;
	enum backup_kind kind;
};

enum backup_result { BACKUP_WRITTEN, BACKUP_SKIPPED, BACKUP_FAILED };

/* Returns false if path is no regular file, or only a name for a file descriptor. */
bool backup_is_possible(const char *path);
/* Appends a file's content.  Returns false if it is unreadable or not a regular file. */
bool backup_read(struct buf *text, const char *path);
/* Writes text to the backup of the file at path.  It replaces the previous text, unless that copy is of
 * another kind, or someone has changed it.  The call is skipped if no backup is possible, or another
 * copy has the same script.  A failure leaves a message in err. */
enum backup_result backup_write(struct backup *b, enum backup_kind kind, const char *path,
				struct bytes text, struct buf *err);
/* Frees and zeroes b.  Its file stays, and the next backup_write takes a new number. */
void backup_release(struct backup *b);
/* Writes text to a new copy of the file at path, and sets `copy` to its name.  On failure returns
 * false, with a message in err. */
bool backup_write_new(struct buf *copy, enum backup_kind kind, const char *path, struct bytes text,
		      struct buf *err);

#endif
