/* What stands in a page for the terminal, the line editor and the files; the interfaces are
 * tui/terminal/tty.h, tui/editor/line.h and base/os/replace.h, and here is what the page does with them. */
#ifndef WEB_PARTS_H
#define WEB_PARTS_H

#include "base/buf.h"
#include "tui/editor/line.h"
#include "tui/terminal/tty.h"

void tty_page_resize(struct tty *t, int columns, int rows);
/* Where the next K_CLICK, K_WHEEL_UP or K_WHEEL_DOWN is. */
void tty_page_point(struct tty *t, int x, int y);

const char *line_page_text(struct line *l);
/* The text as a person has it, the cursor behind so many bytes. */
void line_page_edit(struct line *l, const char *text, size_t cursor);
/* False: nothing to add or to list. */
bool line_page_complete(struct line *l);

/* Adds a copy of a script to the list of builtin_demo. */
void files_page_add_demo(const char *name, struct bytes text);
/* Adds a copy of an exercise's solution to those of solutions_read. */
void files_page_add_solution(const char *name, struct bytes text);
/* The page that the program runs in. */
void files_page_set(struct bytes page);
/* The oldest file that was written and not taken yet; its name is "" if there is none. */
const char *files_page_name(void);
struct bytes files_page_text(void);
void files_page_next(void);

#endif
