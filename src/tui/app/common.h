/* Helpers for the theme and the line editor, shared by the simulator's screen and that of
 * `open`. */
#ifndef UI_COMMON_H
#define UI_COMMON_H

#include "tui/terminal/tty.h"
#include "tui/editor/line.h"

/* Appends n wide characters as UTF-8, and escapes those that are unsafe for a terminal. */
void ui_put_wide(struct buf *out, const wchar_t *text, size_t n);
/* Connects the editor to the user's history file. */
void ui_load_history(struct line *line);
/* Loads the theme named by `option`, else by $ETCDSCOPE_THEME, else by `setting`; each may be NULL.
 * On failure it loads `auto`, appends the reason to err, and returns false. */
bool ui_load_theme(struct theme *t, const char *option, const char *setting, struct buf *err);
/* Returns the colours to request from the terminal.  `depth` is the value of --color, and the other
 * arguments choose the theme as in ui_load_theme. */
struct tty_colors ui_colors(const char *depth, const char *theme_option, const char *theme_setting);

#endif
