/* Opens an exercise on a stage: a new cluster with the default settings, the set-up, and an attempt. */
#ifndef SESSION_EXERCISE_OPEN_H
#define SESSION_EXERCISE_OPEN_H

#include "session/script/stage.h"

/* Like exercise_parse, but a set-up that cannot run also makes the exercise invalid. */
struct exercise *exercise_load(const char *path, struct bytes text);
/* Replaces the stage's cluster.  The exercise must be valid, and outlive the stage and its copies. */
void exercise_open(struct stage *d, const struct exercise *e);
/* The same with another of its set-ups. */
void exercise_open_set_up(struct stage *d, const struct exercise *e, size_t set_up);
/* Returns the valid exercise that a line `exercise NAME` or `exercise NUMBER` names; NULL, with a message, if there is none. */
const struct exercise *exercise_named_by(struct catalog *c, const struct command_line *l,
					 struct buf *err);

#endif
