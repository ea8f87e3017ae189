/* Pictures of a simulation that has no player, such as the copy in which an exercise's probe runs. */
#ifndef TUI_SCREEN_SHELL_PICTURE_H
#define TUI_SCREEN_SHELL_PICTURE_H

#include "base/buf.h"

/* Appends the picture `what` of a struct shell, drawn with an empty trace.  It implements
 * shell_hooks.picture, and returns the result of screen_picture. */
bool shell_picture(void *shell, const char *what, int columns, int rows, struct buf *out);

#endif
