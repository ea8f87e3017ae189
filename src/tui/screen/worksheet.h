/* A lesson on paper: static HTML with the panes as inline SVG.
 *
 * The worksheet shows the panes before each question's step; the answer key shows them after it.
 */
#ifndef SCREEN_WORKSHEET_H
#define SCREEN_WORKSHEET_H

#include "session/player/player.h"

/* True for the export forms "worksheet" and "answer key". */
bool worksheet_is_form(const char *form);
/* Appends such a document for the whole script of p, which does not move.  Returns false if it was
 * interrupted; what was appended is then incomplete. */
bool worksheet_write(const struct player *p, const char *form, struct buf *out);

#endif
