/* Fills a catalog with exercises from the program and from directories. */
#ifndef SESSION_INTERACTIVE_EXERCISE_FILES_H
#define SESSION_INTERACTIVE_EXERCISE_FILES_H

#include "session/exercise/catalog.h"

/* Adds the built-in exercises, in the order of their numbers. */
void exercises_add_builtin(struct catalog *c);
/* Adds the exercises among a directory's *.scope files, valid or not, in the order of their names.
 * An empty `err` gets the reason if the directory or one of these files cannot be read. */
void exercises_add_directory(struct catalog *c, const char *path, struct buf *err);
/* Adds the built-in exercises, and then those in the user's demo directory. */
void exercises_add_all(struct catalog *c);
/* Appends the names of the built-in and the user's exercises, one a line, for completion. */
void exercises_put_names(struct buf *out);

#endif
