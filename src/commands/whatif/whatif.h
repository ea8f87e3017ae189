/* Every outcome of a command, or of two in a row, under a single fault.
 *
 * A *run* is the command with one fault at one of its moments.  The fault lasts equally long in all
 * runs.  The *table* has a row for each moment and a column for each fault, with equal neighbouring
 * rows and equal columns merged.
 *
 * The runs use copies of the shell, and the result holds only numbers and texts.  The texts are safe for
 * a terminal, except the commands and the scripts.
 */
#ifndef COMMANDS_WHATIF_WHATIF_H
#define COMMANDS_WHATIF_WHATIF_H

#include <signal.h>

#include "commands/whatif/injection.h"

enum { WHATIF_RUNS_MAX = 5000, WHATIF_EVENTS_MAX = 20000000, WHATIF_COMMAND_BYTES_MAX = 16384 };
/* The fault hits the first command.  The second starts while the fault lasts. */
enum { WHATIF_FIRST, WHATIF_SECOND, WHATIF_COMMANDS_MAX };

enum whatif_response { WHATIF_OK, WHATIF_ERROR, WHATIF_WAITING };
/* WHATIF_NO_EFFECT: there was nothing to write. */
enum whatif_effect { WHATIF_NO_EFFECT, WHATIF_STORED, WHATIF_LOST };
enum whatif_tone {
	TONE_EXPECTED,	/* as without a fault */
	TONE_FAILED,	/* the client was told so, and nothing happened */
	TONE_SURPRISE,	/* allowed, but not what the response suggests */
	TONE_VIOLATION, /* an invariant is violated, or an acknowledged write is lost */
};

struct whatif_command {
	struct buf text;       /* empty: there is no such command */
	struct buf background; /* the same with `&` */
};

/* A point of the first command at which a fault is injected. */
struct whatif_moment {
	uint64_t events;     /* how many events of the command have run */
	int64_t ms;	     /* virtual time since it began */
	unsigned member;     /* the member at which the event happens; 0: none */
	struct buf label;    /* "S1 sends MsgApp 3", "2 s" */
	struct buf action;   /* what `member` does: "sends MsgApp 3"; empty if member is 0 */
	struct buf brief;    /* "send 3"; empty for an event that rows need not list */
	struct buf script;   /* the command lines that run up to this moment */
	bool is_time;	     /* a whole second of a `wait` */
	bool in_background;  /* the script has the command with `&` */
	bool is_catching_up; /* the command waits at a member that has just started */
	uint16_t unaffected; /* bit i: a fault of S(i) does the same here as one event earlier */
};

struct whatif_run {
	size_t moment;
	struct injected_fault fault;
	enum whatif_response response[WHATIF_COMMANDS_MAX];
	enum whatif_effect effect[WHATIF_COMMANDS_MAX];
	enum whatif_tone tone;
	int64_t fault_ms;  /* the time from the fault to its repair */
	int64_t settle_ms; /* the time after the repair; longer while a client reconnects */
	bool is_unchanged; /* its cell is that of the run without a fault */
	struct buf text;   /* the text of its cell: "error, stored" */
	struct buf story;  /* what happened in the run, in a few sentences */
	struct buf key;	   /* the text that decides its cell's number (numbering.h) */
	/* The byte range in `text` of the first command's "stored" or "lost", if its response
	 * suggests the opposite; else an empty range. */
	size_t surprise_begin, surprise_end;
};

struct whatif_row {
	size_t moment;	   /* the first of the moments that it merges */
	struct buf name;   /* for --open: "3", "3.1", "30s" (numbering.h) */
	struct buf label;  /* "S1 sends MsgApp 3", "0 s to 5 s" */
	struct buf detail; /* its other events: "append 3, fsync 3" */
};

enum { WHATIF_HEADER_LINES = 3, WHATIF_COLUMNS_MAX = 4 * MEMBERS_MAX + 1 };

struct whatif_column {
	size_t fault;  /* the first of the faults that it merges */
	size_t number; /* for --open */
	/* "the leader", "kill S1", "or power off"; the last may be empty */
	struct buf header[WHATIF_HEADER_LINES];
};

typedef VEC(size_t) whatif_index_list;

struct whatif {
	struct whatif_command commands[WHATIF_COMMANDS_MAX];
	struct buf subject;   /* what the cells show */
	struct buf unchanged; /* a sentence about the columns that are left out; may be empty */
	/* A sentence that holds for all runs, and perhaps one on their limits. */
	struct buf conclusion;
	struct buf key;	   /* the key that the first command writes, as typed; may be empty */
	struct buf repair; /* `cut` commands that restore the user's own cuts after `heal` */
	int64_t fault_ms;  /* how long each fault lasts */
	int64_t second_ms; /* the time from the fault to the start of the second command */
	bool is_past;	   /* set by the caller: it began before the last command */
	bool is_sampled;   /* a `wait` with only about ten moments, evenly spaced */
	VEC(struct whatif_moment) moments;
	VEC(struct injected_fault) faults; /* the same at each moment */
	VEC(struct whatif_run) runs;	   /* by moment, and then by fault */
	VEC(struct whatif_row) rows;
	VEC(struct whatif_column) columns;
	/* The moment of each row number and the fault of each column number, from 1.  Not all are shown. */
	whatif_index_list numbered_moments, numbered_faults;
};

/* The commands to examine.  They must have no filter and no `&`. */
struct whatif_query {
	struct bytes first;
	struct bytes second;	 /* empty: none */
	bool needs_every_moment; /* a `wait` is sampled only if it is too large otherwise */
};

/* Lets the caller show progress and interrupt the search.  Any member may be NULL. */
struct whatif_waiter {
	const volatile sig_atomic_t *interrupt; /* stops the runs when it is set */
	void (*show)(void *arg, bool first);	/* is called after each run */
	void *arg;
};

/* Whether whatif takes the command: it sends requests to etcd, or advances the clock. */
bool whatif_takes(const struct command_row *row);
/* Runs the commands under every fault.  `from` must not be busy, and stays as it is.  Returns NULL after
 * an error, which is appended to err.  Free the result with whatif_free. */
struct whatif *whatif_new(struct shell *from, struct whatif_query query,
			  const struct whatif_waiter *waiter, struct buf *err);
void whatif_free(struct whatif *w);

static inline void whatif_moment_free(struct whatif_moment *m)
{
	buf_free(&m->label);
	buf_free(&m->action);
	buf_free(&m->brief);
	buf_free(&m->script);
}

static inline bool whatif_has_second(const struct whatif *w)
{
	return w->commands[WHATIF_SECOND].text.n > 0;
}

/* Whether the moment is that of row 0, before the request arrives. */
static inline bool whatif_is_before_request(const struct whatif_moment *m)
{
	return !m->is_time && !m->events;
}

static inline const struct whatif_run *whatif_run_at(const struct whatif *w, size_t moment,
						     size_t fault)
{
	return &w->runs.v[moment * w->faults.n + fault];
}

/* Returns the run that a cell shows; row and column are indexes of w->rows and w->columns. */
static inline const struct whatif_run *whatif_cell(const struct whatif *w, size_t row,
						   size_t column)
{
	return whatif_run_at(w, w->rows.v[row].moment, w->columns.v[column].fault);
}

#endif
