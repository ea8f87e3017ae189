/* The manual's labelled pictures of the five panes. */
#ifndef TOOLS_PANE_PICTURES_H
#define TOOLS_PANE_PICTURES_H

#include "base/buf.h"

/* Appends the picture of the pane whose title begins with that word, such as "CLIENT".  Its rows keep
 * the screen's margin of one column.  Aborts if the screen no longer shows something that has a label. */
void pane_picture_put(struct buf *out, struct bytes title);

#endif
