/* The views of the `show` command. */
#ifndef COMMANDS_SIMULATOR_SHOW_H
#define COMMANDS_SIMULATOR_SHOW_H

#include "base/buf.h"

/* Appends one line for each view: its name, spaces, and its summary. */
void show_put_views(struct buf *out);
/* Appends the names for completion, one a line. */
void show_put_view_names(struct buf *out);
/* Returns true if the word names no view, and cannot name a member or an endpoint of any cluster. */
bool show_view_is_unknown(struct bytes name);
/* Returns true if the view's text may change between releases.  The other views print state in a
 * stable format. */
bool show_view_is_explanatory(struct bytes name);
/* Returns true if the view shows the session, whose title, steps and narration `run` does not
 * have. */
bool show_view_pictures_session(struct bytes name);

#endif
