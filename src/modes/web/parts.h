/* The page's side of its terminal (tui/terminal/tty.h) and of its line editor (tui/editor/line.h). */
#ifndef WEB_PARTS_H
#define WEB_PARTS_H

#include "base/buf.h"
#include "tui/editor/line.h"
#include "tui/terminal/tty.h"

void tty_page_resize(struct tty *t, int columns, int rows);
/* These two add to the keys that tty_key returns.  x and y are the cell of a click or the wheel. */
void tty_page_add_key(struct tty *t, uint32_t key, int x, int y);
void tty_page_add_paste(struct tty *t, struct bytes text);
/* Returns how many keys wait, and sets *first if there is one. */
size_t tty_page_keys(const struct tty *t, uint32_t *first);
void tty_page_drop_keys(struct tty *t);

/* The text under edit, and the cursor in bytes. */
const char *line_page_text(struct line *l);
size_t line_page_cursor(const struct line *l);
void line_page_edit(struct line *l, const char *text, size_t cursor);
bool line_page_is_pasting(const struct line *l);
/* As line_history_add, for a line that the browser has already stored. */
void line_page_remember(struct line *l, const char *text);

#endif
