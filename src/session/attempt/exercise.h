/* An exercise, as read from its file.  etcdscope-exercises(7) defines the format.
 *
 *   # A stale read                        title
 *   #! exercise stale make                name and kind
 *   put /color red                        set-up
 *   #? Make a read return red.            task
 *   #! allow get, faults
 *   #! goal A later read returns red.     a check ...
 *   #!   response put * -> OK *           ... and its conditions
 *   #!   then response get * -> * red *
 */
#ifndef SESSION_ATTEMPT_EXERCISE_H
#define SESSION_ATTEMPT_EXERCISE_H

#include "base/buf.h"
#include "base/heap.h"
#include "base/vec.h"

enum exercise_kind { EXERCISE_PREDICT, EXERCISE_MAKE, EXERCISE_REPAIR, EXERCISE_SAFE };
/* "predict", "make", "repair", "safe" */
extern const char *const exercise_kind_names[];

/* Limits count work and not time, so that a verdict is the same on every machine. */
enum {
	GOALS_MAX = 32,
	SET_UPS_MAX = 8,
	CONDITIONS_MAX = 256,
	PROGRAM_LINES_MAX = 20,
	PROGRAM_STARTS_MAX = 8,
	/* A command that is left in its middle counts once for each event that has run. */
	ATTEMPT_COMMANDS_MAX = 10000,
	/* The total size of the words of an attempt, or of one schedule. */
	EXPANDED_BYTES_MAX = 1 << 20,
	RUN_EVENTS_MAX = 200000 /* the events of one set-up, attempt, schedule or probe */
};

/* The variable that counts the lines which the rival has run. */
#define TURNS_VARIABLE "TURNS"

/* Elements first to first + n - 1 of one of the exercise's arrays. */
struct index_range {
	size_t first, n;
};

struct exercise_command {
	struct bytes text;
	size_t line;
};

/* One start of a safe exercise: the commands before the task, and those of one `setup` line. */
struct exercise_set_up {
	struct index_range commands;
	/* That line's assignments, for the rival and the conditions. */
	const struct variable *variables;
};

enum condition_kind {
	CONDITION_RESPONSE,
	CONDITION_TRACE,
	CONDITION_PROBE,
	CONDITION_UNDISTURBED,
	CONDITION_ANSWER
};

/* How a condition joins the one before it.  The first of a check has LINK_OR. */
enum condition_link { LINK_OR, LINK_AND, LINK_THEN };

struct exercise_condition {
	enum condition_kind kind;
	enum condition_link link;
	/* `not` applies to it together with the LINK_THEN conditions that follow it. */
	bool negated;
	struct bytes subject;	     /* pattern of a command, a trace line or the answer */
	struct bytes output;	     /* pattern of the command's output */
	struct index_range commands; /* a probe's commands */
	bool only_reads;	     /* a probe of `get` commands without --rev */
	struct exercise_command source;
};

enum check_kind { CHECK_GOAL, CHECK_NEVER, CHECK_TIP };

struct exercise_check {
	enum check_kind kind;
	const char *text;
	struct index_range conditions;
	size_t line;
};

/* A prediction has one task for each goal; the other kinds have one task, without commands. */
struct exercise_task {
	const char *question;
	const char *answer; /* shown afterwards; "" if there is none */
	struct index_range commands;
	size_t line;
};

/* A shell_hooks.picture that takes the shell as its argument. */
typedef bool shell_drawer(void *shell, const char *what, int columns, int rows, struct buf *out);

/* All texts are owned by the exercise, and safe to show in a terminal. */
struct exercise {
	const char *path;
	struct bytes source;
	struct bytes solution; /* the reference solution's lines; empty: there is none */
	const char *error;     /* "PATH:LINE: what is wrong"; NULL if the exercise is valid */
	const char *title, *name;
	enum exercise_kind kind;
	int number; /* a built-in exercise's number; else 0 */
	int demo;   /* the number of the demo that teaches its subject; 0: none */
	int par;    /* the target number of commands; -1: none */
	/* It is the copy in a journal, a page or a link, which nobody can correct. */
	bool is_stored;
	bool has_faults, reads_trace;
	bool counts_turns; /* a condition uses $TURNS, so the rival may run any number of lines */
	struct index_range set_up; /* the commands of set_ups.v[0], which the student sees */
	VEC(struct exercise_set_up) set_ups; /* at least one */
	VEC(struct exercise_command) commands;
	VEC(struct exercise_task) tasks;
	VEC(struct index_range) rivals; /* the commands of each rival line */
	VEC(struct bytes) allowed;
	VEC(struct exercise_condition) conditions;
	VEC(struct exercise_check) goals, nevers, tips;
	VEC(const char *) hints;
	struct heap *arena;
	shell_drawer *draw; /* for probes such as `show S1`; set by the catalog */
};

/* Returns true if a script has a `#! exercise` line, even in the wrong place. */
bool exercise_is_text(struct bytes text);
/* Returns the number of that line, from 1; 0 if there is none. */
size_t exercise_heading_line(struct bytes text);
/* Parses an exercise's file, and copies the arguments.  Never returns NULL: an invalid exercise has
 * `error` set, and still has a name and a title.  Free the result with exercise_free. */
struct exercise *exercise_parse(const char *path, struct bytes text, bool is_stored);
void exercise_free(struct exercise *e);
/* Marks the exercise as invalid, unless it is already.  Returns false. */
bool exercise_fail(struct exercise *e, size_t line, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Like exercise_fail, for an author's slip that does not keep the exercise from running, such as a
 * pattern that cannot match.  A stored copy stays valid, and the result is then true. */
#define exercise_slip(e, ...) ((e)->is_stored ? true : exercise_fail(e, __VA_ARGS__))

#endif
