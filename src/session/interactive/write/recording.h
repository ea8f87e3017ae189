/* `record FILE`: a script that follows the present branch.
 *
 * New commands are appended as they end, so a killed session leaves a complete file.  Any other
 * change (another branch, another script, a command inserted before the end) replaces the file,
 * after a backup if it would lose something.  Steps back share one backup, but a load or a switch
 * to an older branch gets a new one.  Lines that the user has written get a copy of their own
 * (session_replace_file).
 */
#ifndef SESSION_INTERACTIVE_WRITE_RECORDING_H
#define SESSION_INTERACTIVE_WRITE_RECORDING_H

#include "session/interactive/files.h"
#include "session/interactive/session.h"
#include "session/interactive/write/backup.h"

struct session_recording {
	struct buf path; /* empty: nothing is being recorded */
	/* Copies of the session's and the player's state at the last write.  If the state has changed
	 * since, the file must be written again, because appending cannot bring it up to date. */
	char branch[24];
	size_t branches;
	unsigned loads, chosen_version;
	uint64_t interrupts, rewrites;
	/* The numbers of the player's inputs and commands that the file holds. */
	size_t inputs, commands;
	/* The file's stamp after the last write, which detects edits by other programs. */
	struct file_stamp stamp;
	bool appended; /* text was appended since it was last written as a whole */
	bool failed;   /* a write has failed; the next attempt is made when the recording ends */
	/* The user has been warned that the file contains a password. */
	bool has_password;
	struct backup backup;
	enum backup_kind next_backup; /* BACKUP_UNDONE while the file follows an `undo` */
};

/* Frees the paths in r.  It does not write the file or reset the other fields. */
void recording_free(struct session_recording *r);
/* Ends any current recording, and starts one in `path`.  On failure returns false, with a message
 * in `err`.  The earlier recording has then ended, unless it could not be completed. */
bool session_begin_recording(struct session *s, const char *path, struct buf *err);
/* At a terminal, warns if the present branch, which was written to `path`, has commands that are undone
 * or lacks steps of its script. */
void session_warn_of_difference(struct session *s, const char *path);
/* Completes the file and ends the recording, if there is one.  On failure returns false, with a
 * message in `err`, and the recording continues. */
bool session_end_recording(struct session *s, struct buf *err);
/* Rewrites the recording, if there is one, after the session has been restored from its journal;
 * nothing is written during the restore.  A file with lines that the session lacks is left alone.
 * In that case, or if the write fails, it ends the recording and returns false, with a message in
 * `err`. */
bool session_resume_recording(struct session *s, struct buf *err);
/* Copies a recording of typed lines to a new backup, before a script replaces the history.  On
 * failure returns false, with a message in `err`. */
bool session_copy_recording(struct session *s, struct buf *err);
/* Appends a line that player_annotate has just kept, unless the file must be rewritten anyway. */
void session_record_annotation(struct session *s, struct bytes line);
/* Writes what is new.  A failure becomes a warning of the session. */
void session_update_recording(struct session *s);

#endif
