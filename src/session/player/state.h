/* Inside a player; only the files of this folder know it. */
#ifndef SESSION_PLAYER_STATE_H
#define SESSION_PLAYER_STATE_H

#include "session/player/failures.h"
#include "session/player/lessons.h"
#include "session/player/history.h"
#include "session/player/whatif.h"

/* Texts that looking functions hand out. */
struct looks {
	struct buf question, narration, answer, next_answer, next_commands, title, exercise_title,
	    end;
};

enum { COUNTED_EVENTS = 10000 }; /* see stopped.counted */

/* A command that was interrupted, and is still to be written as commands of a script. */
struct stopped {
	bool is;
	bool counted; /* too long to repeat event by event: it is written with `step N` */
	bool had_job; /* it was still running in the foreground */
	size_t input;
	uint64_t request; /* rN of the command; 0: none */
	uint32_t watcher;
};

/* What a shell keeps of its last error, for `why`. */
struct kept_error {
	struct buf text; /* empty: none */
	uint64_t call;
	const struct command_row *row;
	uint32_t command;
	struct explanation explanation;
};

/* The hints of an exercise that the user has asked for. */
struct hints {
	const struct exercise *exercise;
	size_t shown, seen;	     /* see struct player_hint */
	const struct branch *branch; /* with `at`: where the latest one was asked for */
	struct player_position at;
};

struct player {
	/* Of the last typed line, if that is no input.  The shell knows only what the history holds. */
	struct kept_error line_error;
	int rejected_status; /* of a line that was rejected at this position, for `show exit`; or 0 */
	struct output_parts line_parts; /* see player_line_parts */
	int line_status;     /* exit status of the last typed command, even if it was rejected */
	bool is_usage_error; /* likewise, from its shell */
	struct config cfg;
	struct stage stage;
	struct trace *trace; /* owned */
	struct recent recent;
	VEC(struct branch *) branches;
	struct branch *b; /* the present one */
	size_t forks;	  /* calls of player_fork */
	size_t nsteps;	  /* of the script */
	char *name;	  /* of the script, for messages; NULL: none was loaded */

	struct player_position at;
	enum clock_state clock;
	bool under_way;		  /* the input at `at` has begun and not ended */
	struct command_line line; /* the input that was begun last */
	uint64_t work;		  /* inputs begun and events since the start of the branch */

	uint64_t next_point; /* work at which a checkpoint may be due */
	uint64_t next_passing,
	    goal_work; /* on a way back: the next checkpoint in passing, and the end of the way */

	size_t memory_limit; /* bytes for the checkpoints of a branch */
	bool numbering;	     /* as the first world began */

	bool (*rest)(void *arg); /* NULL: it never rests */
	void *rest_arg;
	bool may_rest; /* in the way that begins now */
	bool resting;
	struct player_position way_to;	  /* where it goes on to */
	bool (*resume)(struct player *p); /* continues a search that rests; NULL: a command does */

	void (*show)(void *arg, bool first); /* NULL: nobody watches long ways */
	void *show_arg;
	bool may_show;	       /* the way that begins now */
	int batches;	       /* see player_batch_progress */
	uint64_t shown_events; /* of that way or batch */

	volatile sig_atomic_t *interrupt;
	uint64_t interrupts;
	bool keeps_lessons, keeps_unplayed, resets_stepping;
	bool reuses_empty_branches; /* see player_reuse_empty_branches */
	bool requires_keep;	    /* see player_require_keep */
	bool left_inside;	    /* the branch for the next command has been begun already */
	uint64_t stop_typed;	    /* what is typed next is interrupted after so many events */
	struct player_position stop_set_up; /* {0, 0}: none */
	struct buf opening; /* annotations made before the first command of free play */
	uint64_t rewrites;  /* see player_rewrites */
	struct stopped stopped;
	bool aside; /* runs ahead to learn the outputs (`save`); rolled back afterwards */
	void (*told_interrupt)(void *arg, bool typed, struct player_position at);
	void *told_interrupt_arg;
	void (*told)(void *arg, struct bytes command);
	void *told_arg;
	void (*leave)(void *arg);
	void *leave_arg;
	void (*discarded)(void *arg); /* see player_on_discard */
	void *discarded_arg;
	struct looks *looks;
	VEC(struct submission *) submissions; /* owned; oldest first */
	struct hints hints;
	struct player_failures failures;
	struct player_whatif whatif;
	bool begins_script_line;
	bool has_had_typed;	/* false: no input is typed, so none need be inspected */
	struct player *replica; /* owned; NULL until a script pictures itself (replica.h) */
	size_t replica_inputs;	/* that it has repeated; 0 after a jump */
};

/* Whether the branch is a script that tells one particular run: a lesson, a counterexample or a cell
 * of whatif. */
static inline bool player_is_narrated(const struct player *p)
{
	return p->b->script && (!p->numbering || p->b->submission || p->b->is_whatif_run);
}

/* Returns true if the written script has a question before the present position. */
bool player_has_asked(const struct player *p);
/* Returns the lines of player_annotate at the present position; NULL or empty if there are none. */
const struct buf *player_annotations_here(const struct player *p);
/* Returns the offset of the first `#?` line among such lines, or their length if they have none. */
size_t annotations_first_question(struct bytes lines);
/* Returns true if such lines, which may be NULL, include a question. */
bool annotations_have_question(const struct buf *lines);
/* Returns true if the line is `show exit`, and would report the status of a line that is no input. */
bool player_shows_rejected_status(const struct player *p, const struct command_line *l);
/* Returns true if a typed line must draw the pictures that it would draw in the saved script. */
bool player_draws_as_script(const struct player *p, const struct command_line *l);
/* The trace has gone on. */
void player_read_trace(struct player *p);
/* The numbers of the world now. */
struct player_mark player_look(const struct player *p);
struct member_roles player_roles_now(const struct player *p);
/* The input whose mark holds for a position: its step's first one, or a later one that began a
 * world; NULL: none, since the position lies before the first step. */
const struct input *player_marked(const struct player *p, struct player_position at);
/* The first step whose records the ring shall hold at a position. */
size_t player_traced_from(const struct player *p, struct player_position at);
/* Begins the next input if none is under way, and runs one event of it.  False: the branch is at
 * its end. */
bool player_advance(struct player *p);
/* The input at `at` has been begun, in the world of that number; ends it if the shell has nothing
 * left to do. */
void player_enter(struct player *p, bool shell_began, uint32_t world);
/* Goes on to a position that is not behind. */
void player_run_to(struct player *p, struct player_position target);
/* Goes anywhere in the present branch; afresh: nothing of what is there now can be used (another
 * branch). */
void player_jump(struct player *p, struct player_position target, bool afresh);
/* A new world in the start state, as the player's past begins; the old one goes. */
void player_begin_world(struct player *p, bool numbering);
/* rewind.c: where back or goto as a line of a script leads, into in->rewind_to; p->line has
 * been read.  False: nowhere, and err says why. */
bool player_find_rewind(const struct player *p, struct input *in, struct buf *err);
/* Before an event of an input: interrupts it if Ctrl-C has come. */
void player_consider_interrupt(struct player *p, struct input *in);
/* interrupt.c: writes an input that was interrupted as what it has been. */
void player_write_interrupt(struct player *p);
/* failures.c: call it when a command has run to its end for the first time. */
void player_note_result(struct player *p, const struct input *in);
/* Counts a line of the loaded script as rejected, unless it is excused or has run before. */
void player_note_rejection(struct player *p, const struct input *in, struct bytes error);
/* Keeps a checkpoint of the present position. */
void player_save_point(struct player *p, bool passing);
/* The first position that one can go back to: behind the set-up. */
struct player_position player_floor(const struct player *p);

#endif
