/* The text of an exercise in a page that `export --no-answers` writes. */
#ifndef SESSION_EXERCISE_WITHOUT_ANSWERS_H
#define SESSION_EXERCISE_WITHOUT_ANSWERS_H

#include "session/attempt/exercise.h"

/* Appends a valid exercise's source without its hints, answers, comments and recorded output. */
void exercise_put_without_answers(struct buf *out, const struct exercise *e);

#endif
