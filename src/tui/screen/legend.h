/* Draws the legend, for the help, the worksheet and the web page. */
#ifndef SCREEN_LEGEND_H
#define SCREEN_LEGEND_H

#include "shell/glossary/legend.h"
#include "tui/canvas/canvas.h"

enum { LEGEND_COLUMNS = LEGEND_SAMPLE_COLUMNS + LEGEND_TEXT_COLUMNS };

/* Returns the style in which the entry's sample is drawn; STYLE_NORMAL if it names none. */
enum style legend_style(const struct legend_entry *entry);
/* Draws one entry in each row of r, from entry `first` on. */
void legend_draw(struct canvas *c, int first, struct rect r);

#endif
