/* What the reader of a file should know: damage with its place, and what is not shown. */
#ifndef DATADIR_NOTES_H
#define DATADIR_NOTES_H

#include "base/buf.h"

/* Begins zeroed; free with buf_free(&notes.text). */
struct notes {
	struct buf text;    /* a note a line, safe for a terminal; it only grows */
	uint64_t damage;    /* how many of the lines tell of damage */
	uint64_t obstacles; /* how many of those only keep the member from starting */
};

/* Both leave out a line that is there already. */
void notes_add(struct notes *n, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* After twenty places one line says that there are more. */
void notes_damage(struct notes *n, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* As notes_damage, for a fault that makes no data unreadable or wrong. */
void notes_obstacle(struct notes *n, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* Removes the notes that were added since `before` was copied from n. */
void notes_roll_back(struct notes *n, const struct notes *before);

#endif
