/* Opens an exercise on a stage: a new cluster with the default settings, the set-up, and an attempt. */
#ifndef SESSION_EXERCISE_OPEN_H
#define SESSION_EXERCISE_OPEN_H

#include "session/script/stage.h"

/* Returns a new exercise like exercise_parse, but also marks it invalid if a command of a set-up, a
 * rival or a probe is rejected. */
struct exercise *exercise_load(const char *path, struct bytes text);
/* Returns the exercise of a stored copy, in which slips are accepted (exercise_slip).  Its commands are
 * not tried, because they may need the etcd version of the attempt that was stored with it. */
struct exercise *exercise_load_stored(const char *path, struct bytes text);
/* Replaces the stage's cluster, runs the first set-up and begins an attempt.  The exercise must be
 * valid, and outlive the stage and its copies.  An etcd version in the set-up overrides `version`. */
void exercise_open(struct stage *d, const struct exercise *e, unsigned version);
/* Opens the exercise like exercise_open, with the set-up at this index. */
void exercise_open_set_up(struct stage *d, const struct exercise *e, size_t set_up,
			  unsigned version);
/* Returns false, with a message, unless the line has the form `exercise NAME [--etcd=VERSION]`. */
bool exercise_check_arguments(const struct command_line *l, struct buf *err);
/* Appends such a line, with its newline. */
void exercise_put_command(struct buf *out, const struct exercise *e, unsigned version);
/* Returns the version that such a line names, or else the stage's default, ignoring `run --etcd`. */
unsigned exercise_version(const struct stage *d, const struct command_line *l);
/* Returns the valid exercise that a line `exercise NAME` or `exercise NUMBER` names; NULL, with a message, if there is none. */
const struct exercise *exercise_named_by(struct catalog *c, const struct command_line *l,
					 struct buf *err);

#endif
