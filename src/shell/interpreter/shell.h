/* The command interpreter: a command line goes in, runs over events of the world, and prints.
 *
 * A command is not finished when it begins: it may wait for an answer, for time, for a leader.  So
 * a shell is a value like the world: it can be copied in the middle of a command and goes on from
 * there.  Output is collected in `out`; whoever drives the shell takes it from there.
 */
#ifndef CMD_SHELL_H
#define CMD_SHELL_H

#include "shell/account/account.h"
#include "shell/account/explanation.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/sleepers.h"
#include "shell/output/output_parts.h"
#include "sim/cluster/sim.h"

struct command_row; /* shell/interpreter/table.h */
struct job;	    /* shell/interpreter/job.h: a command under way */
struct checker;	    /* sim/invariants/check.h */
struct violation;
struct scratch; /* shell/interpreter/scratch.h: memory that is used again from command to command */

/* What commands need from layers above them; any may be NULL. */
struct shell_hooks {
	/* A pane or the whole screen as text: what is "screen", "store", "watch", "leases", "path",
	 * "members", "S1" ... False: no such picture. */
	bool (*picture)(void *arg, const char *what, int columns, int rows, struct buf *out);
	void *arg;
	/* Called before the watchers' notes are printed and forgotten (w->notes): an observer that
	 * reads them looks here, since they are gone when shell_step returns. */
	void (*notes)(void *arg, const struct world *w);
	/* A real client's request rN (`grpc`) has its answer; with notes_arg. */
	void (*answered)(void *arg, uint64_t number, const struct response *r);
	/* A timed fault has run, or j->failed.  `output` is what it has printed.  With notes_arg. */
	void (*struck)(void *arg, const struct job *j, struct bytes output);
	void *notes_arg;
	/* The URLs at which `serve` listens, from S1 on; "" until a port is open.  May be NULL. */
	const char *const *served_urls;
	const struct whatif_host *whatif; /* commands/whatif/command.h */
};

/* How far a `step` goes. */
enum step_kind { STEP_EVENT, STEP_REQUEST, STEP_COMMAND, STEP_UNTIL };
struct step_goal {
	enum step_kind kind;
	uint8_t until;	  /* STEP_UNTIL: an enum trace_kind */
	uint32_t events;  /* STEP_EVENT: so many */
	int64_t limit_ms; /* it gives up when the clock gets here */
};

struct shell;

/* `watch KEY -- COMMAND`: what is run at each event of a watcher. */
struct watch_command {
	/* Called when the event has been printed; false: it is not to be called any more. */
	bool (*run)(struct shell *s, struct watch_command *c, const struct watch_note *event);
	uint32_t watcher;
	uint32_t runs; /* in the instant at_ms */
	int64_t at_ms;
	struct bytes line; /* in the world's heap */
};

struct watch_format {
	uint64_t watcher;
	bool is_etcdctl; /* else an event is one line, and the next three fields are unused */
	uint8_t format;	 /* enum print_format */
	bool hex;
	struct response_header real_header; /* of a real cluster's latest response, or zero */
	struct pipe *pipes; /* owned; the watchers of `watch -i` use those of their first one */
	size_t npipes;
};

/* The command that made a call (labels.h). */
struct label {
	uint64_t call;
	uint32_t command; /* its number; a real client's call has it only here */
	const struct command_row *row;
	const char *text; /* without `as NAME`; in the world's heap */
};

struct shell {
	struct world *w;     /* owned */
	struct trace *trace; /* not owned; shared with the world */
	struct shell_hooks hooks;
	const char *format;	   /* -w of the program: "simple", "json", "fields", "table" */
	struct buf out;		   /* what the command under way has printed so far */
	struct output_parts parts; /* of out */
	bool keeps_results;	   /* see results.h */
	struct job *fg;		   /* the command under way; NULL: none */
	/* requests left pending (`&`, stepping, a limit), oldest first.  Copies of the shell share
	 * them: change one only through shell_edit_job. */
	QUEUE(struct job *) bg;
	struct sleepers sleepers; /* what they wait for */
	uint32_t commands;	  /* begun so far; each job has the number of its own */
	uint32_t rejections;	  /* commands that have rejected their arguments */
	uint64_t turns;		  /* jobs that have gone there */
	bool settling;	       /* the command has its reply; the instant is being run to its end */
	bool held;	       /* with `stepping on`: fg is open and waits for `step` */
	bool in_step;	       /* a `step` command drives */
	struct step_goal goal; /* where it stops */
	struct buf late; /* lines of requests answered under another command, not yet in out */
	struct output_parts late_parts;
	uint64_t last_error_call;		  /* for `why`; 0: none */
	struct buf last_error;			  /* the text of the last error */
	const struct command_row *last_error_row; /* of the command that failed */
	uint32_t last_error_command;
	struct error_cause last_error_cause;
	struct explanation explanation;
	/* What awaits an explanation until the instant has settled: the last error, a read's call. */
	bool error_is_unexplained;
	uint64_t unexplained_read;
	struct account account;
	int exit_status;     /* of the last command, as etcdctl's */
	bool is_usage_error; /* it has failed with an error in etcdscope's own words */
	/* by the last command: its status is 5 if that is canceled at once */
	uint32_t started_watch;
	int status_before; /* of the last one that did more than look (show exit) */
	bool looked;	   /* the last one only looked */
	VEC(struct watch_command) on_event;
	/* Watchers that have filters or print as etcdctl does, in order of their numbers. */
	VEC(struct watch_format) watch_formats;
	VEC(struct label) labels; /* in order of their calls */
	struct checker *checker;  /* set check step: owned; NULL: nobody watches */
	bool violated;		  /* a rule was broken; the shell has stopped there once */
	/* bug --continue: a violation is printed once, and neither stops the shell nor fails a script. */
	bool continues_on_violation, violation_printed;
	/* Events since the clock moved or the command began; so many may there be. */
	uint64_t instant_events, instant_bound;
	/* members that have stopped by themselves, as bits, as far as it was said */
	uint16_t ends_told;
	struct scratch *scratch; /* owned, not part of the state */
};

struct shell *shell_new(const struct config *cfg, struct trace *trace);
/* A checkpoint.  Freezes the heap, so both go on independently. */
struct shell *shell_copy(struct shell *s);
/* A copy in which to look ahead: it does not step, checks no invariants and calls no hooks.  It has a trace of
 * its own, which the caller frees after the copy. */
struct shell *shell_copy_for_forecast(struct shell *s);
void shell_free(struct shell *s);

enum shell_result {
	SHELL_OK,	 /* begun; drive it with shell_step while shell_busy */
	SHELL_MALFORMED, /* a script error: unknown command, unknown escape, open quote, missing
			    `end`; nothing changed */
};

/* Begins a command of LAYER_SHELL.  A server's or etcdctl's error is a result and printed. */
void shell_run(struct shell *s, const struct command_line *l);
/* The same, except that a command that rejects its arguments runs nothing, not even the events that
 * are due.  Then it returns false: s->out has the error, and the simulation is unchanged. */
bool shell_try(struct shell *s, const struct command_line *l);
/* shell_run for a text that is not read yet: the line, or the line, the block's lines and `end`,
 * separated by newlines.  SHELL_MALFORMED puts one message into err. */
enum shell_result shell_begin(struct shell *s, struct bytes text, struct buf *err);
/* What the command has printed so far.  Valid until the shell runs again. */
static inline struct output shell_output(const struct shell *s)
{
	return output_of(&s->out, &s->parts);
}
static inline void shell_clear_output(struct shell *s)
{
	buf_clear(&s->out);
	s->parts.n = 0;
}
/* Is the command still under way (or its instant not at rest)? */
bool shell_busy(const struct shell *s);
/* Suspends the command that is running, as `stepping on` would, so that another one can begin. */
static inline void shell_hold(struct shell *s)
{
	s->in_step = s->settling = false;
	s->held = s->fg != NULL;
}
/* Runs one event for the command under way, moving the clock first if its command waits for
 * something and nothing is pending.  With `stepping on` a command that was begun stays open after
 * each event; then shell_busy is false between events and the next `step` goes on. */
void shell_step(struct shell *s);
/* Has the instant had so many events that Ctrl-C should not wait for its end? */
bool shell_instant_is_long(const struct shell *s);
/* Ctrl-C for the command in the foreground. */
void shell_interrupt(struct shell *s);

/* Prints what came in since (late replies as rN:, then the watchers' lines w1, w2, ...) into out.
 * Called at the end of each command by shell_step; callers need it only after stepping events by
 * hand. */
void shell_flush_notes(struct shell *s);
/* Appends the watchers' lines that wait for shell_flush_notes, in their order of arrival, except
 * those that go to a filter.  Stops once out has `most` bytes. */
void shell_put_unprinted_events(const struct shell *s, struct buf *out, struct output_parts *parts,
				size_t most);

/* The latest error, which may be that of a background command.  Valid until the next one. */
struct command_error shell_last_error(const struct shell *s);

/* The rule that was broken; NULL: none, or nobody watches. */
const struct violation *shell_violation(const struct shell *s);
/* At the end: also what holds only then (unless `set check off`).  False: *v says what broke. */
bool shell_check_end(struct shell *s, struct violation *v);

#endif
