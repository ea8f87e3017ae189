/* `record FILE`: a script that follows the present branch.
 *
 * New commands are appended as they end, so a killed session leaves a complete file.  A new branch
 * replaces the end of the file.  Any other change (an older branch, another script, a command
 * inserted before the end) replaces all of it.  Both come after a backup if they would lose
 * something.  A recording has at most one backup file.
 */
#ifndef SESSION_INTERACTIVE_WRITE_RECORDING_H
#define SESSION_INTERACTIVE_WRITE_RECORDING_H

#include "session/interactive/files.h"
#include "session/interactive/session.h"
#include "session/interactive/write/backup.h"

struct session_recording {
	struct buf path; /* empty: nothing is being recorded */
	/* What the file holds: */
	char branch[24];
	unsigned loads, chosen_version;
	uint64_t interrupts, rewrites;
	size_t inputs, commands;
	struct file_stamp stamp;
	bool appended; /* text was appended since it was last written as a whole */
	bool failed;   /* a write has failed; the next attempt is made when the recording ends */
	bool has_password;
	struct backup backup;
};

void recording_free(struct session_recording *r);
/* On failure these three return false, with a message in `err`.  A recording that cannot be ended
 * continues. */
bool session_begin_recording(struct session *s, const char *path, struct buf *err);
bool session_end_recording(struct session *s, struct buf *err);
/* Rewrites the recording after a restore, during which nothing is written.  If the file has lines
 * that the session lacks, it is left alone and the recording ends. */
bool session_resume_recording(struct session *s, struct buf *err);
/* Copies a recording of typed commands to its backup, before a script replaces the history.  On
 * failure returns false, with a message in `err`. */
bool session_copy_recording(struct session *s, struct buf *err);
/* Appends a line that player_annotate has just kept, unless the file must be rewritten anyway. */
void session_record_annotation(struct session *s, struct bytes line);
/* Writes what is new.  A failure becomes a warning of the session. */
void session_update_recording(struct session *s);

#endif
