/* Tells which commands a move back has undone.  The screen needs no such text, because its CLIENT pane
 * shows the commands that remain. */
#ifndef MODES_REPL_PLAIN_UNDONE_H
#define MODES_REPL_PLAIN_UNDONE_H

#include "tui/screen/plain_words.h"

/* Appends a line for each undone command, newest first, and without any password.  Before the move,
 * `inputs_begun` inputs of the current branch had begun. */
void plain_tell_undone(struct plain *t, size_t inputs_begun);

#endif
