/* Draws the counterexample to a student's program: the failing order of requests, with a column for
 * each client. */
#ifndef TUI_PANES_EXERCISE_SCHEDULE_TABLE_H
#define TUI_PANES_EXERCISE_SCHEDULE_TABLE_H

#include "tui/layout/scene.h"

/* Returns the screen rows of the whole table, including its heading and result. */
int schedule_table_rows(const struct search_result *result);
/* Draws the table in r, and highlights the rows of that step of the counterexample.  It scrolls to
 * them if r is too low. */
void draw_schedule_table(struct canvas *c, struct rect r, const struct search_result *result,
			 size_t step);

#endif
