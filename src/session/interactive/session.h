/* What a person at the keyboard has and a script has not: a journal, settings, demos, recordings.
 *
 * The screen and the REPL hand every typed line to session_exec and draw what the player shows.
 */
#ifndef SESSION_SESSION_H
#define SESSION_SESSION_H

#include "session/interactive/report.h"
#include "session/player/player.h"

struct session;

struct session_options {
	struct config cfg;
	const char *format; /* -w of the program; NULL: simple */
	const char *theme;  /* --theme, which must outlive the session; may be NULL */
	bool informer;	    /* a restored journal begins with `informer /registry/pods/` */
	/* shell_hooks.picture, called with the player; may be NULL. */
	bool (*picture)(void *player, const char *what, int columns, int rows, struct buf *out);
	shell_drawer *draw_shell; /* for the probes of exercises; may be NULL */
	bool remembers_version;	 /* a user is at a terminal: use and save the chosen etcd version */
	unsigned chosen_version; /* from a restored journal; 0: none */
	bool keeps_lessons;	 /* session_keep_lessons */
	bool restore;		 /* --restore: bring a journal back */
	const char *journal_name; /* which; NULL: the newest */
	bool offer;		  /* say at the start that there is something to restore */
	bool journal;		  /* write one */
};

/* Never NULL.  What goes wrong on the way (no journal can be written, nothing to restore) leaves a
 * session that can be used, and one message in err.  What was restored session_notice says.  Free
 * with session_free, which ends the journal in good order. */
struct session *session_new(const struct session_options *o, struct buf *err);
void session_free(struct session *s);
/* The same, but the journal stays for --restore: the terminal has vanished, or somebody killed the
 * program. */
void session_abandon(struct session *s);
/* Returns the operand of `exit` if that is not 0, or else `status`. */
int session_exit_status(const struct session *s, int status);
/* Like session_free, after session_tell_kept unless the commands were only piped.  Returns the program's
 * exit status: that of `exit`, or else `status`, 2 for a pipe's rejected command or failed restore, or 1 for
 * work that could not be written. */
int session_finish(struct session *s, bool is_piped, int status);
struct player *session_player(struct session *s);
/* Restarts free play with this etcd version and saves the choice; err gets any failure to save it.
 * Returns false, and does nothing, once something has been typed or loaded. */
bool session_choose_version(struct session *s, unsigned version, struct buf *err);

/* Did it begin with the commands of a journal, all of them or some? */
bool session_was_restored(const struct session *s);
/* Was a restore asked for that found no journal, or stopped at an error? */
bool session_restore_failed(const struct session *s);

/* Before a session ends in good order: what was typed, and is not saved yet, goes into a file,
 * and a message says where. */
void session_tell_kept(struct session *s);

enum session_result {
	SESSION_OK, /* err may hold a message all the same, such as a journal that can no longer be
		       written */
	SESSION_ERROR,	/* err holds one message; nothing changed */
	SESSION_MORE,	/* the command reads more lines: hand them over (session_exec collects) */
	SESSION_SCREEN, /* a command of the screen (focus, zoom, theme ...): done if there is one */
	SESSION_QUIT
};

/* Runs one typed line to its end.  Output of the command goes to out, a message to err. */
enum session_result session_exec(struct session *s, struct bytes line, struct buf *out,
				 struct buf *err);
/* After a line has returned SESSION_ERROR, returns the error within its `err`.  The warnings of the
 * line's earlier commands precede it. */
const char *session_error(const struct session *s, const struct buf *err);
/* Runs the command that a key or click is bound to.  Unlike a typed line it never becomes part of
 * an unfinished block. */
enum session_result session_exec_binding(struct session *s, const char *command, struct buf *out,
					 struct buf *err);
/* The `out` of the last such call, with its parts.  Valid until either changes. */
struct output session_output(const struct session *s, const struct buf *out);
/* The end of that output which no step shows: what was printed since a command last moved the player.
 * With a host it is the whole output. */
struct output session_output_after_steps(const struct session *s, const struct buf *out);
/* Appends the advice for an error of the last command: the note with which `following` begins, or else
 * the cause that `why` gives.  `following` is the output after the error, and loses that note. */
void session_put_advice(struct session *s, struct output *following, struct buf *advice);
/* The messages of the screen's current action, up to its last line so far.  They are in the report
 * instead of `err` and the notice.  It is empty for a single typed command, and without a screen.
 * Valid until the next line. */
const struct report *session_report(const struct session *s);
/* Adds the message of a screen command to the report.  Returns false, and does nothing, if no line of such
 * an action is running. */
bool session_add_to_report(struct session *s, enum report_kind kind, const char *message);
/* Brings journal and recording up to date after the caller has moved the player itself.  Appends
 * pending warnings to `warnings`. */
void session_sync(struct session *s, struct buf *warnings);
/* Sets a function to call after each command of a typed line.  A sourced file counts as one command.
 * `undo` also calls it with is_undo, while the branch still has the undone commands. */
void session_after_command(struct session *s, void (*notify)(void *arg, bool is_undo), void *arg);
/* From now on a command typed in a lesson begins a branch of free play: the lesson's text is shown,
 * and would speak of another state. */
void session_keep_lessons(struct session *s);
struct last_filters {
	struct buf text;   /* as they were typed */
	bool are_deferred; /* they have not been applied to the command's output */
};
/* For a front end that narrates: *filters gets those of a line's last command.  They are deferred if the
 * line is one move or load.  NULL ends this. */
void session_defer_filters(struct session *s, struct last_filters *filters);
/* From now on a screen is there, which shows lessons: `set quiz on` and its like are for it, and no
 * part of a world. */
void session_set_screen(struct session *s, struct app *screen);
/* Lines that a command reads (lines.c): what is asked for, with how it ends, as a prompt; "": none
 * are read. */
const char *session_asks(const struct session *s);
/* Returns true if that is a password which must stay off the screen and out of the history.  Only a
 * session with a host keeps passwords secret; the simulator saves them, and its prompt says so. */
bool session_asks_secret(const struct session *s);
/* The lines that an unfinished command has so far, with newlines between them; empty if there is none,
 * or if it reads a secret.  Valid until the next line is given. */
struct bytes session_unfinished_lines(const struct session *s);
/* Text that is pasted at once, before its lines are handed over: without prompts' answers, and with
 * what its commands read.  False: nothing of it may run, and err says what cannot be understood, or
 * that all its lines were skipped. */
bool session_paste(struct session *s, struct bytes text, struct buf *out, struct buf *err);
/* Returns whether the latest paste has ended at a shell's `exit`.  The caller must then drop its
 * remaining lines. */
bool session_paste_has_exited(const struct session *s);
/* The input has ended (Ctrl-D): the command runs if its lines may end so, else SESSION_ERROR. */
enum session_result session_end_block(struct session *s, struct buf *out, struct buf *err);
/* Was the last line refused because it is no single command that can be read, such as a shell's
 * `test -f x || exit 1`?  What follows in the same text may hang on it. */
bool session_misread(const struct session *s);
/* Whether the last line's message says what Ctrl-C has left undone. */
bool session_told_of_interrupt(const struct session *s);
/* The lines come from a file or a program: answers of a page among them are passed over.
 * The caller must take the result's lines from gather_reread before any new ones. */
struct gathered *session_is_piped(struct session *s);
/* Call it after the last line.  If they were piped, it tells the transcript's note. */
void session_end_input(const struct session *s);
/* Gives up the command and its lines (Ctrl-C, ESC). */
void session_cancel_block(struct session *s);

/* Loads a script file, or a demo by number or name, ready to be stepped through.  What was typed
 * before is kept in a file: err says in which, though it is no failure. */
bool session_load_file(struct session *s, const char *path, struct buf *err);
bool session_load_demo(struct session *s, const char *which, struct buf *err);
/* The same for an exercise, by name or number.  The other two also take exercises: a file, or "e14". */
bool session_load_exercise(struct session *s, const char *which, struct buf *err);
/* The same for a lesson of course.def, such as "2" or "e4".  If it opens, the session follows the course. */
bool session_load_in_course(struct session *s, const char *id, struct buf *err);
/* Appends what has changed in the open exercise since the last call, as `note:` lines.  For a newly
 * opened exercise, that is its task, its state and any verdict.  Unless there is a screen, each
 * command does so itself. */
void session_put_notes(struct session *s, struct buf *out);

/* The user's demos and the program's, in order. */
struct demo {
	int number;
	int incident; /* its number on the second shelf, in place of `number`; 0: it is no incident */
	char title[64];	  /* "Write path" */
	char name[64];	  /* that selects it: the title of a `# Demo N:` line, or the file's name */
	char summary[96]; /* "put, commit, apply, reply, watch" */
	size_t steps;
	bool own; /* the user's, not the program's */
	char path[512];
	const struct exercise *exercise; /* in the menu; NULL for a demo or an incident */
	int unit;	/* of the course, from 1, in the menu's copy for it; else 0 */
	bool is_solved; /* in the course, a demo is solved once it has been played */
};
size_t session_demos(struct session *s, const struct demo **list);
/* The demos, the exercises, and then the course.  The list is valid until the next command. */
size_t session_menu(struct session *s, const struct demo **list);
/* Counts the scripts and demos that have taken the player's place. */
unsigned session_loads(const struct session *s);
/* Returns true if the last of them came from `reload`. */
bool session_has_reloaded(const struct session *s);

struct export_request {
	const char *form;  /* "txt", "ans", "svg", "cast", or a worksheet's */
	bool whole;	   /* the timeline of all that has happened, instead of the screen */
	bool animated;	   /* an SVG of the way from the start to here */
	int columns, rows; /* 0: those of the screen */
	const char *theme; /* used if there is no screen; NULL: dark */
	const struct player *lesson; /* whose script a worksheet shows */
};

/* The function that draws for `export FILE`.  Returns false if there is no such picture. */
typedef bool session_export(void *arg, const struct export_request *request, struct buf *out);
void session_on_export(struct session *s, session_export *draw, void *arg);

/* What is to be said, not printed, after the last line or at the start: "saved 4 commands to FILE",
 * "restored 4 commands of the session journal-123; stopped before `CMD`, which never ended"; "".
 * Until the next line. */
const char *session_notice(const struct session *s);
/* True if the session should have a journal, which cannot be written. */
bool session_lacks_journal(const struct session *s);
/* The file that `record` named; NULL: nothing is being recorded. */
const char *session_recording(const struct session *s);
/* Is there a recording that was not saved? (`q` asks once then) */
bool session_unsaved(const struct session *s);

/* What the person has chosen for good, such as "theme"; NULL: nothing.  Setting it writes the
 * settings file. */
const char *session_setting(const struct session *s, const char *name);
bool session_set_setting(struct session *s, const char *name, const char *value, struct buf *err);

#endif
