/* Pictures of a simulation that has no player, such as the copy in which an exercise's probe runs. */
#ifndef TUI_SCREEN_SHELL_PICTURE_H
#define TUI_SCREEN_SHELL_PICTURE_H

#include "base/buf.h"

/* screen_picture for shell_hooks.picture, with the shell itself as arg.  The trace is empty. */
bool shell_picture(void *shell, const char *what, int columns, int rows, struct buf *out);

#endif
