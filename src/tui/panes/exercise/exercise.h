/* The parts of the screen that an exercise changes: GOALS replaces STORY, and CLIENT lists a program. */
#ifndef TUI_PANES_EXERCISE_EXERCISE_H
#define TUI_PANES_EXERCISE_EXERCISE_H

#include "tui/layout/scene.h"

extern const struct pane goals_pane;
/* Sets in w the heights that GOALS claims, as PART_STORY, in a pane of that width.  In free play it
 * also becomes w->subject, unless the view has a subject. */
void goals_measure(const struct scene *s, int columns, struct layout_wants *w);

/* Returns the screen rows that CLIENT needs for the student's program and any counterexample, or 0
 * if it shows its transcript instead. */
int program_listing_rows(const struct scene *s);
/* Returns the screen rows of the counterexample alone, or 0 if none is shown. */
int program_listing_least_rows(const struct scene *s);
/* Draws the student's program in r, with the counterexample if one is shown. */
void draw_program_listing(const struct scene *s, struct canvas *c, struct rect r);

#endif
