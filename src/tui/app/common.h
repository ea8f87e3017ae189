/* What the simulator's screen and that of `open` both need. */
#ifndef UI_COMMON_H
#define UI_COMMON_H

#include "tui/terminal/tty.h"
#include "tui/editor/line.h"

/* Appends characters of the line editor, made safe. */
void ui_put_wide(struct buf *out, const wchar_t *text, size_t n);
/* Connects the editor to the user's history file. */
void ui_load_history(struct line *line);
/* Loads the theme of the option, else of $ETCDSCOPE_THEME, else of the settings; each may be NULL.
 * False: err says why it is `auto` instead. */
bool ui_load_theme(struct theme *t, const char *option, const char *setting, struct buf *err);
/* What to ask of the terminal for --color and for the theme that ui_load_theme will load. */
struct tty_colors ui_colors(const char *depth, const char *theme_option, const char *theme_setting);

#endif
