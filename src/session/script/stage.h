/* Driving a shell through a script: what a shell alone cannot do, since it replaces the shell.
 *
 * `new` begins a fresh world, settings that shape a world from its start may be set until its first
 * command, and clients' requests take numbers from the first question on.  
 */
#ifndef SCRIPT_STAGE_H
#define SCRIPT_STAGE_H

#include "shell/interpreter/shell.h"
#include "session/attempt/attempt.h"
#include "session/script/rows.h"

struct catalog;

struct stage {
	struct shell *sh;    /* owned */
	struct trace *trace; /* not owned */
	struct config base;  /* what `new` begins with */
	const char *format;  /* -w of the program */
	struct shell_hooks hooks;
	uint32_t worlds; /* `new` and settings that began a world so far */
	bool fresh;	 /* nothing but settings has run in this world */
	bool numbering;
	struct catalog *catalog; /* not owned; NULL: there are no exercises */
	struct attempt attempt;
};

enum stage_result {
	STAGE_BEGUN,	 /* step it with stage_step while shell_busy */
	STAGE_DONE,	 /* nothing is left to do */
	STAGE_REJECTED,	 /* only from stage_try: see shell_try */
	STAGE_MALFORMED, /* a script error; err holds "what is wrong: what would be right" */
};

/* A fresh world in the start state. */
void stage_init(struct stage *d, const struct config *cfg, struct trace *trace, bool numbering);
void stage_free(struct stage *d);
/* Begins a new world, without an exercise. */
void stage_replace_world(struct stage *d, const struct config *cfg);

/* Is it a line for stage_begin: empty, or of LAYER_SHELL or LAYER_STAGE? */
bool stage_runs(const struct command_line *l);
enum stage_result stage_begin(struct stage *d, const struct command_line *l, struct buf *err);
/* The same, but a command that rejects its arguments changes nothing. */
enum stage_result stage_try(struct stage *d, const struct command_line *l, struct buf *err);
/* Runs one event of the command that has begun. */
static inline void stage_step(struct stage *d)
{
	if (d->attempt.exercise)
		attempt_step(&d->attempt, d->sh);
	else
		shell_step(d->sh);
}
/* Would stage_begin take this `new ...`?  Nothing is done. */
bool stage_check_new(const struct stage *d, const struct command_line *l, struct buf *err);
/* Is it a line that a script may have?  Else err says what is wrong with it. */
bool stage_check(const struct stage *d, const struct command_line *l, struct buf *err);
/* A `#?` line was passed. */
void stage_question(struct stage *d);
/* The ring holds nothing but what comes after record number n. */
void stage_reset_trace(struct trace *t, uint64_t n);

#endif
