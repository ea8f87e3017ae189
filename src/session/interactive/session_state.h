/* Inside a session; only the files of this folder know it. */
#ifndef SESSION_SESSION_STATE_H
#define SESSION_SESSION_STATE_H

#include "session/exercise/catalog.h"
#include "session/script/gather.h"
#include "session/script/line_reader.h"
#include "session/script/request_names.h"
#include "session/interactive/demos.h"
#include "session/interactive/journal/left_journal.h"
#include "session/interactive/paste_progress.h"
#include "session/interactive/session.h"
#include "session/player/lessons.h"
#include "session/interactive/settings.h"
#include "session/interactive/write/recording.h"

/* A file that the session wrote or opened, as it was then. */
struct own_file {
	char *path; /* absolute; owned */
	struct file_stamp stamp;
	bool is_hand_in;  /* only a hand-in may replace it, and that replaces no other file */
	bool is_authored; /* it may have lines that a user has written, and that no copy has */
};

struct session {
	struct player *player;
	const struct session_host *host; /* NULL: no real clients are served */
	struct journal *journal;
	bool keeps_work;    /* a journal was asked for, whether or not it can be written */
	bool journal_stays; /* it has what could not be written elsewhere */
	/* If a load could not keep the work, 1 plus its number of commands; a second load discards it. */
	size_t work_at_risk;
	struct settings settings;
	struct demo_list demos;
	bool looked_for_demos;
	size_t warned_bytes; /* the length of a line's messages before its latest command */
	struct catalog exercises;
	struct demo_list menu; /* see session_menu; empty: it is to be made again */
	struct attempt noted;  /* as the notes so far describe it */
	const struct search_result
	    *noted_verdict;  /* at the last notes, or NULL; never dereferenced */
	bool is_solved;	     /* as session_keep_solution last saw it */
	bool lacks_solution; /* see session_lacks_solution */
	struct {
		unsigned loads; /* as session_keep_unfinished last saw them */
		bool has_failed;
		struct file_stamp stamp; /* of the file, when the open program last equalled it */
		VEC(const struct exercise *) pasted; /* whose programs a paste is about to type */
	} unfinished;
	struct {
		size_t position; /* of the loaded lesson, from 1; 0: it is not in the course */
		bool is_followed;
	} course;
	struct demo loaded;		  /* the heading of the script that was loaded last */
	bool resets_stepping;		  /* as the player and the journal have it */
	bool informer, remembers_version; /* see session_options */
	unsigned chosen_version;	  /* for free play; 0: none */
	unsigned members;		  /* of a cluster whose script names no number */
	session_export *export;		  /* NULL: nobody draws */
	void *export_arg;
	void (*after_command)(void *arg, bool is_undo); /* may be NULL */
	void *after_command_arg;
	const char *theme; /* see session_options */
	bool opening;	   /* the player has the start of a script that is not in the journal yet */
	bool restored, restore_failed; /* see session_was_restored, session_restore_failed */
	bool restoring;		       /* what a journal holds is run again */
	struct bytes script_then; /* of the script that is loaded now, while restoring; n 0: its
				     file is read */
	bool executing;		  /* session_exec has written the command down already */
	bool was_rejected;     /* that command has printed an error instead of becoming an input */
	struct gathered lines; /* of a command that is not finished */
	struct line_reader reader;	   /* of typed and pasted lines */
	struct request_names piped_names;  /* of piped lines that follow no loaded script */
	struct variables script_variables; /* see session_keep_script_variables */
	struct paste_progress paste;
	bool joined;			   /* restored from a journal without `branches` */
	bool told_of_interrupt;		   /* see session_told_of_interrupt */
	struct last_filters *last_filters; /* see session_defer_filters */
	bool sourcing;			   /* the command comes from a script, through `source` */
	unsigned loads;			   /* see session_loads */
	struct buf open_file;	   /* the absolute path that `reload` reads; empty: there is none */
	bool has_reloaded;	   /* see session_has_reloaded */
	const char *undo_obstacle; /* why the last typed line cannot be undone; NULL: it can */
	bool has_violation;	   /* see session_report_failures */
	int script_exit; /* the status of the last script that failed; piped input ends with it */
	bool
	    has_new_variables; /* a script's have been set or unset since the prompt's line was read */
	bool has_annotations; /* session_annotate has kept a line since the last load */
	struct app *screen;   /* for the handlers of LAYER_SCREEN; NULL: there is none */
	struct buf notice;
	struct report report;
	size_t bytes_after_steps; /* printed since a command last moved the player */
	bool is_reporting;	  /* a line is running whose messages go to the report */
	VEC(struct own_file) own_files;
	struct session_recording recording;
	struct buf warning;	 /* for the next message; see session_sync */
	struct sourced *sourced; /* owned: the script that `source` runs; NULL: none */
	char *format;		 /* owned: -w */
				 /* Where the journal believes the player to be. */
	char seen_branch[24];
	struct player_position seen;
};

/* Replays a journal to its end, and describes the result in the notice.  Returns false if a command could
 * not run or a position was missing. */
bool session_bring_back(struct session *s, const struct left_journal *l);
/* The settings that a journal begins with become the session's.  False: one of them cannot, and the
 * notice says so. */
bool session_take_settings(struct session_options *o, const struct left_journal *l,
			   struct buf *notice);
/* Writes the typed commands and text to files, before another script replaces them.  `told` says how to return
 * to them.  If no file can be written, it either says that they are discarded, or the result is false with
 * a message in `err`; the script must then not be loaded. */
bool session_keep_typed(struct session *s, struct buf *told, struct buf *err);
/* Puts a script in the place of what the player shows; name is its title if the text says none. */
bool session_load_text(struct session *s, const char *name, struct bytes text, struct buf *err);
/* Like session_load_exercise, with this etcd version unless the set-up names one. */
bool session_load_exercise_on(struct session *s, const char *which, unsigned version,
			      struct buf *err);
/* The present branch with its outputs, as a script. */
bool session_write_branch(struct session *s, const char *path, struct buf *err);
/* own_files.c: a file that the session wrote or opened may be written over while it is unchanged;
 * another is refused, with what to type for it, unless it is empty. */
void session_owns(struct session *s, const char *path);
void session_owns_hand_in(struct session *s, const char *path);
/* For a script that the user has opened or edited.  It stays authored until it has been copied. */
void session_owns_authored(struct session *s, const char *path);
bool session_is_authored(const struct session *s, const char *path);
/* Returns false, with an error, if the write would replace a file that is not this session's own, or
 * would exchange a hand-in file and a script. */
bool session_may_write(const struct session *s, const char *path, bool is_hand_in, struct buf *err);
/* Like replace_file, but first copies an authored file that has lines which the text lacks, and warns
 * where the copy is.  If the copy fails, nothing is written. */
bool session_replace_file(struct session *s, const char *path, struct bytes text, struct buf *err);
/* Returns true if one of those files now contains exactly this text, which must not be empty. */
bool session_has_file_with(const struct session *s, struct bytes text);
void session_free_own_files(struct session *s);
/* Appends "interrupted: ", after which the caller says what was left undone.  Returns err. */
struct buf *session_interruption(struct session *s, struct buf *err);
/* The buffer to which one more warning is appended. */
struct buf *session_warning(struct session *s);
/* Warns of the player's new failures (failures.h), and counts them for the exit status.  The screen and
 * a restore discard them. */
void session_report_failures(struct session *s);
/* Moves a message to the report, if is_reporting is set.  `l` is the command to quote, or NULL. */
void session_move_to_report(struct session *s, enum report_kind kind, const struct command_line *l,
			    struct buf *message);
/* Parses and runs one command in the language of scripts, with the lines of its block. */
enum session_result session_run(struct session *s, struct bytes text, struct buf *out,
				struct buf *err);
enum session_result session_run_parsed(struct session *s, const struct command_line *l,
				       struct buf *out, struct buf *err);
/* The kind under which an error of this command is reported. */
enum report_kind session_error_kind(const struct command_line *l);
/* Whether the command that ran last has succeeded, for && and ||. */
bool session_succeeded(const struct session *s);
/* Keeps a `#`, `#?` or `#=` line in the journal, the recording and every script that is saved.  Returns
 * false if it is dropped, as a release line is, and every line with a host. */
bool session_annotate(struct session *s, struct bytes line);
/* Calls player_remove_annotation, records that in the journal, and names the line in `out` unless that is NULL. */
bool session_remove_annotation(struct session *s, struct buf *out);
/* Keeps each line of a text after `mark`, which begins with `#`. */
void session_annotate_lines(struct session *s, const char *mark, struct bytes text);
/* The journal knows where the player stands now. */
void session_remember_place(struct session *s);
/* Tells the journal where the player stands, if keys have moved it. */
void session_write_place(struct session *s);
/* Calls player_drop_later_commands, and records that in the journal. */
void session_drop_later_commands(struct session *s);
/* Writes down a command that has run already, here. */
void session_note(struct session *s, struct bytes command);
/* Writes down the step of time that a key is about to make. */
void session_note_step(struct session *s, struct bytes command);

/* A script has been loaded: the journal gets its name and its text. */
void session_wrote_load(struct session *s, const char *path, struct bytes text, struct buf *err);

/* exercise_inputs.c: `exercise NAME`, and `submit` and the edits in a safe exercise. */
bool session_open_exercise(struct session *s, const struct typed *t);
bool session_submit_program(struct session *s, const struct typed *t);
bool session_edit_program(struct session *s, const struct typed *t);
/* Whether the line is an invalid edit; t->err then says why.  Ask before the line reaches the journal
 * and the player, which would first leave a running command. */
bool session_refuses_edit(const struct session *s, const struct typed *t);
/* If the line edits the program, returns to that from a counterexample or a branch of one, so that it is
 * read as a program's line.  The result is true if it has moved. */
bool session_return_for_edit(struct session *s, struct bytes line);

/* variables.c: journals the variables that the prompt's last line has changed. */
void session_journal_variables(struct session *s);
/* Copies the variables to the prompt, and journals them. */
void session_set_variables(struct session *s, const struct variables *from);
/* Takes back the ETCDCTL_ variables that a script has given the prompt.  Call it after a successful `new`. */
void session_end_script_variables(struct session *s);
/* Does the same for a script that has been loaded, and keeps a copy of the variables with which it ends. */
void session_keep_script_variables(struct session *s, const struct variables *final);
/* Moves those to the prompt if the player is at that script's end.  Call it before using the prompt's. */
void session_inherit_variables(struct session *s);

/* start.c */
#define JOURNAL_START_VERSION "start-etcd"
#define JOURNAL_RESET_STEPPING "reset-stepping"
#define JOURNAL_KEEP_UNPLAYED "keep-unplayed"
/* Returns true if the running line comes from a terminal, and not from a pipe, a script or a journal. */
static inline bool session_is_typed_at_terminal(const struct session *s)
{
	return s->remembers_version && !s->restoring && !s->sourcing;
}
/* Calls player_keep_unplayed, and records that in the journal. */
void session_keep_unplayed(struct session *s, bool on);
/* Before a command for which it matters, turns that on at a terminal, and off in a pipe. */
void session_choose_unplayed(struct session *s, const struct command_line *l);
/* Calls player_reset_stepping, and records a change in the journal. */
void session_reset_stepping(struct session *s, bool on);
/* The etcd version of a new session at a terminal: the saved choice, or else the default. */
unsigned session_start_version(const struct session *s);
/* Runs the lines with which free play starts, on a player without history. */
void session_set_up(struct session *s);
/* Decides whether the command inherits a `stepping on` that the user did not type, and whether
 * `stepping` leaves a lesson.  Returns true if the caller must run STEPPING_OFF first. */
bool session_choose_stepping(struct session *s, const struct command_line *l);
/* True if the line is a user's first `set etcd X`, which has then restarted free play. */
bool session_takes_version(struct session *s, const struct command_line *l, struct buf *err);
/* True if the line is the `set etcd X` with which free play has begun, and no typed command precedes it. */
bool session_repeats_version(const struct session *s, const struct command_line *l);
/* Some commands have other defaults at a terminal than in a pipe or a journal: `new` has the chosen etcd
 * version, and `back` counts the commands that were added to a script.  For such a command, appends a form
 * that means the same everywhere, and returns true. */
bool session_make_explicit(const struct session *s, const struct command_line *l, struct buf *text);

#endif
