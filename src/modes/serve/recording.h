/* The script of a served session, written as it grows.
 *
 * Lines gather in memory, and the loop flushes them before any answer leaves: whatever a client was
 * told is in the file, also if the program is killed.  Waits that follow each other become one line.
 * Without --record the file has no name, and `save` copies it.
 *
 * The file is the only copy.  If someone edits it in place, the edited text becomes the beginning of
 * the recording, and earlier marks no longer name a position in it.
 */
#ifndef SERVE_RECORDING_H
#define SERVE_RECORDING_H

#include <time.h>

#include "base/buf.h"
#include "session/script/served.h"

/* A place in a recording. */
struct recording_mark {
	int64_t offset;	   /* in bytes, as if the file had never been edited */
	int64_t waited_ms; /* that no line tells yet */
};

struct recording {
	int fd;	    /* -1: none yet */
	char *path; /* NULL: the file has no name */
	struct recording_mark end;
	struct buf unwritten;
	int error;		  /* errno of the last flush; 0: it went well */
	struct timespec modified; /* the file's time after our last write */
	int64_t edited_at;	  /* the offset at which the latest edit ends; 0: there was none */
	int64_t edited_growth;	  /* the bytes that edits have added; may be negative */
};

/* Begins an empty file without a name, in the folder of the path `near` (NULL: of temporary files).
 * Here and below, false: err names the file and the reason. */
bool recording_open(struct recording *r, const char *near, struct buf *err);
void recording_close(struct recording *r);
/* Deletes the file at r->path, which must be set.  The recording continues without a name. */
void recording_remove(struct recording *r);

/* Adds whole lines; a last newline is added if it is missing. */
void recording_add(struct recording *r, struct bytes lines);
/* Adds "# TEXT"; the text must be one line. */
void recording_comment(struct recording *r, const char *text);
void recording_wait(struct recording *r, int64_t ms);
/* False: r->error says why; what could not be written is kept for the next time. */
bool recording_flush(struct recording *r);
/* Returns false if the file has been edited since the mark was made. */
bool recording_can_cut(const struct recording *r, struct recording_mark at);
/* Forgets what was added behind the mark, which recording_can_cut must accept. */
void recording_cut(struct recording *r, struct recording_mark at);

/* Replaces a file by all that there is so far, with mode 0600.  follow: the recording goes on in
 * that file, and locks it against a second server. */
bool recording_copy(struct recording *r, const char *path, bool follow, struct buf *err);
/* Appends all that there is so far.  False: errno says why it cannot be written or read. */
bool recording_read(struct recording *r, struct buf *out);
/* Is that the file which is being written? */
bool recording_is_at(const struct recording *r, const char *path);

/* Returns true if someone else has written to the file since our last write or the last call.  The
 * recording then continues after the file's last line. */
bool recording_accept_edit(struct recording *r);
/* Returns true if the file has been deleted, or r->path now names another file.  A file that has only
 * been renamed is still ours.  r->path must be set. */
bool recording_is_replaced(const struct recording *r);

#endif
