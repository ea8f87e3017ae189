/* Every command of a session, written down before it runs, so that a crash or a killed terminal
 * loses nothing.
 *
 * A text file, one line a record, appended with one write each:
 *
 *   etcdscope journal 1
 *   w 1.0.21               the next records follow this release's rules; the last such line names
 *                          the writer.  Releases before 1.0.21 wrote none
 *   = members 5            a setting of the session's start
 *   * branches             what is typed in a lesson begins a branch
 *   = reset-stepping branch  until `off`, see player_reset_stepping
 *   = keep-unplayed on     until `off`, a command after an undo keeps a script's unplayed steps
 *   @ main 12 0            the player stands here: branch, inputs, events
 *   > txn                  a command begins ...
 *   + mod("a") = "1"       ... and has more lines
 *   .                      it has ended
 *   > wait 1000            a command begins ...
 *   % 345                  ... and was interrupted after so many events
 *   .
 *   ^ main 12 345          so was input 12 of a script that was loaded
 *   ^ main 12 0            the set-up of a script was stopped before input 12
 *   > wait 100ms           a command begins ...
 *   ~                      ... that a key made, at the end of free play
 *   .
 *   > pit a                a command begins ...
 *   !                      ... and is not run again: it was rejected, or is a move or a whatif that
 *                          was stopped
 *   u                      the move before it was a typed `undo` (player_drop_later_commands)
 *   #? Which revision?     a line of narration or a question, as a script has it
 *   -                      a typed `undo` deleted the last such line (player_remove_annotation)
 *   $ K set "a"            a shell variable was set; `export` if exported, `$ K` alone if unset
 *   $ K set "a" inherited  the same, but the value is from a script
 *   < /home/x/y.scope      a script was loaded ...
 *   | put a 1              ... and this was its text, a line each
 *   \ put b 2              ... the last of them without a newline
 *   .                      ... and the text is whole
 *   > demo 3               the text of a demo stands there too, before its `.`
 *
 * A reader reports a line with an unknown mark as damaged, and rejects an unknown setting.  A journal is
 * locked as long as its session runs.
 */
#ifndef SESSION_JOURNAL_JOURNAL_H
#define SESSION_JOURNAL_JOURNAL_H

#include "base/vec.h"
#include "session/player/player.h"
#include "shell/paste/variables.h"

struct journal;

/* Begins a journal in the state folder.  NULL: *err says why; the session goes on without. */
struct journal *journal_open(struct buf *err);
/* False: there is none, or it lacks records; a crash would lose something. */
bool journal_works(const struct journal *j);
/* Writes any missing records, and waits for the disk.  Returns journal_works, which is false if that has failed. */
bool journal_sync(struct journal *j);
/* Syncs the journal, and appends to a message what --restore would recover from it, if anything. */
void journal_put_recovery(struct journal *j, struct buf *message);
/* While the journal at old_path is being restored this one has only a part of it, so it takes a name
 * that --restore does not consider. */
void journal_hide(struct journal *j, const char *old_path);
/* Gives it its name back.  replaced_path, unless NULL, is removed in the same atomic step. */
void journal_publish(struct journal *j, const char *replaced_path, struct buf *err);
/* Ends it.  keep: the file stays, for --restore, if it holds anything. */
void journal_close(struct journal *j, bool keep);

/* The first of these that cannot write leaves a message.  So does journal_end when it resumes. */
void journal_setting(struct journal *j, const char *name, const char *value, struct buf *err);
void journal_release(struct journal *j, const char *version, struct buf *err);
void journal_branches(struct journal *j, struct buf *err);
void journal_undo(struct journal *j, struct buf *err);
/* line begins with `#`, or is the record `-`.  It has no newline. */
void journal_annotation(struct journal *j, struct bytes line, struct buf *err);
void journal_position(struct journal *j, const char *branch, struct player_position at,
		      struct buf *err);
void journal_begin(struct journal *j, struct bytes text, struct buf *err);
/* Records a variable's new state, which may be unset. */
void journal_variable(struct journal *j, struct bytes name, const struct shell_variable *v,
		      struct buf *err);
/* The command that has begun was made by a key. */
void journal_untyped(struct journal *j, struct buf *err);
/* branch NULL: the command that has begun; else an input of a script. */
void journal_interrupt(struct journal *j, const char *branch, struct player_position at,
		       struct buf *err);
void journal_load(struct journal *j, const char *path, struct buf *err);
/* The text of the script or demo that the last record loads. */
void journal_script(struct journal *j, struct bytes text, struct buf *err);
/* refused: a restore does not run it again. */
void journal_end(struct journal *j, bool refused, struct buf *err);

#define JOURNAL_EXPORTED "export"
#define JOURNAL_INHERITED " inherited"
#define JOURNAL_FIRST_LINE "etcdscope journal 1"

#endif
