/* What a player remembers: inputs, branches of them, and checkpoints.
 *
 * A branch is a list of inputs from the start.  Branches that part share their inputs up to there,
 * and so what is known of them: an input is always reached through the same ones before it, and the
 * world is deterministic, so its output, its events and the numbers before it are the same however
 * often it runs.
 */
#ifndef SESSION_PLAYER_HISTORY_H
#define SESSION_PLAYER_HISTORY_H

#include "session/script/stage.h"
#include "session/player/player.h"
#include "session/player/roles.h"
#include "base/table_size.h"
#include "session/script/scope.h"

struct input {
	enum item_kind kind;
	bool typed;	  /* at the prompt; else a line of a script */
	bool restored;	  /* a line of a stored lesson that may once have been typed */
	bool setup;	  /* begins no step */
	bool by_key;	  /* a step of time that a key made */
	bool implied;	  /* the `stepping on` that holds a command which was left in its middle */
	bool begun, done; /* what follows is known from then on */
	bool new_world;	  /* it began one: its mark is that one's start */
	bool rewinds;	  /* back or goto of a script: the world is that before input rewind_to */
	bool free_play;	  /* it ends a script: requests take numbers from here on */
	bool is_excused;  /* see struct scope_item */
	uint32_t refs;	  /* branches that hold it */
	uint32_t command_at; /* in its text, behind `as NAME`; known with its row */
	uint32_t rewind_to;
	uint32_t line; /* in its script */
	char *text, *output;
	struct buf *annotations; /* script lines that follow it (annotate.c); owned; may be NULL */
	const struct command_row *row; /* known once it has begun; NULL: none */
	struct command_facts *facts;   /* owned; NULL until input_facts asks */
	struct output_part *parts;     /* of the output; owned */
	size_t ntext, noutput;
	uint64_t work;		   /* done from the start of the branch until it began */
	uint64_t events;	   /* shell_step was called so often until its end */
	uint64_t next_number;	   /* the next request's rN after it; known once it is done */
	uint64_t stop_at;	   /* interrupted after so many; UINT64_MAX: never */
	struct player_mark mark;   /* before it */
	struct member_roles roles; /* likewise */
	uint32_t nparts;
	/* Of a command that is done.  No counter of the marks falls between commands of one epoch. */
	uint32_t epoch;
	struct text_size recorded_size; /* see player_recorded_size */
};

/* An estimate of what a world keeps alive: a range of log indexes, and the bytes of each. */
struct footprint {
	uint64_t first_entry, end_entry, entry_bytes;
	uint64_t copy_bytes; /* what it shares with no other checkpoint */
};

struct checkpoint {
	struct player_position at;
	uint64_t work;
	/* Where the trace stood: a world does not hold it. */
	uint64_t ntrace, trace_event;
	int64_t trace_ms;
	enum trace_level level;
	bool under_way; /* in the middle of its input */
	bool passing;	/* made on the way back, thrown away when there are too many */
	uint32_t refs;
	struct footprint footprint;
	struct stage stage;
	struct recent recent;
};

/* The search for a safe exercise's program, which was submitted before an input of a branch. */
struct submission {
	struct search *search; /* owned */
	const struct exercise *exercise;
	const struct branch *branch;
	size_t input;
	bool is_running;
};
void submission_free(struct submission *s);

struct branch {
	char name[24];
	bool script;	    /* its steps are those of the script that was loaded; else free play */
	bool is_whatif_run; /* with `script`: its last steps replay a cell of whatif */
	bool began_empty;   /* by player_begin_empty_branch */
	bool is_kept;	    /* see player_keep_branch */
	char parent[24];    /* "" for main */
	size_t from_step;   /* where it left its parent */
	size_t from_input;
	VEC(struct input *) inputs;
	VEC(size_t) starts;		 /* index of the input at which step 1, 2, ... begins */
	VEC(struct checkpoint *) points; /* by position; the first is the start */
	struct player_position left_at;	 /* when it was left for another branch */
	/* Not owned: it is this submission's counterexample, or has left that.  NULL: neither. */
	const struct submission *submission;
};

struct input *input_new(enum item_kind kind, struct bytes text, size_t line);
struct bytes input_text(const struct input *in);
/* Returns true if it is the `quit` or `exit` that ends a script. */
bool input_quits(const struct input *in);
/* Returns true unless it is set-up, or was loaded from a script. */
bool input_is_addition(const struct input *in);
/* Returns true if it is a line of the loaded file, and nobody has typed it. */
bool input_is_loaded(const struct input *in);
void input_set_text(struct input *in, struct bytes text);
/* Parses the command on the first call.  The input owns the result; NULL: it is no command. */
const struct command_facts *input_facts(struct input *in);
/* Keeps what was found when its text was read into l. */
void input_was_read(struct input *in, const struct command_line *l);

/* A branch without inputs. */
struct branch *branch_new(const char *name);
void branch_free(struct branch *b);
/* The same inputs and checkpoints up to a position between two inputs. */
struct branch *branch_fork(const struct branch *b, const char *name, struct player_position at);
/* Takes over the input, which becomes number i; what followed comes after it, in the steps that it
 * was in. */
void branch_insert(struct branch *b, size_t i, struct input *in, bool begins_step);
/* Removes the inputs in [first, end), and the checkpoints that depend on them.  None may begin a step. */
void branch_remove(struct branch *b, size_t first, size_t end);
/* Returns true if input i of b is also input i of the other branch. */
bool branch_shares_input(const struct branch *b, const struct branch *other, size_t i);
/* Removes the last input, which no other branch has, and the checkpoints behind its beginning. */
void branch_remove_last(struct branch *b);
/* Forgets the checkpoints behind the beginning of input i. */
void branch_drop_points(struct branch *b, size_t i);
/* Input i and what follows are as if they had never run; none of them is in another branch. */
void branch_forget(struct branch *b, size_t i);
/* Returns true if an input in [first, end) is a command. */
bool branch_has_command(const struct branch *b, size_t first, size_t end);
/* The first input that has not begun. */
size_t branch_fresh(const struct branch *b);
/* The step that a position lies in (0: before the first): it began before, or there is an event of
 * it. */
size_t branch_step(const struct branch *b, struct player_position at);
/* Where step k begins (1 ..), and where it ends. */
struct player_position branch_step_begin(const struct branch *b, size_t k);
struct player_position branch_step_end(const struct branch *b, size_t k);

/* Index of the last checkpoint at or before a position. */
size_t branch_point(const struct branch *b, struct player_position at);
/* Takes over the checkpoint; its position must not have one yet. */
void branch_add_point(struct branch *b, struct checkpoint *c);
void checkpoint_drop(struct checkpoint *c);

/* budget.c */
/* The weighted number of what a checkpoint copies: watchers, cached and leased keys, leases and jobs. */
uint64_t things_copied(const struct shell *sh);
struct footprint footprint_of(const struct shell *sh);
/* Drops checkpoints until those that are not near the position hold at most `budget` bytes. */
void branch_fit_budget(struct branch *b, struct player_position at, size_t budget);

#endif
