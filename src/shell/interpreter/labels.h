/* Records which command made each call.  The simulation knows only requests; the client pane and
 * `why` find the typed words here. */
#ifndef CMD_LABELS_H
#define CMD_LABELS_H

#include "shell/interpreter/job.h"

/* A label keeps about this many bytes of its command, and "..." for the rest. */
enum { LABEL_MAX = 256 };

/* Labels the world's newest call with the job's text, if that has one. */
void label_add(struct shell *s, struct job *j, uint64_t call);
/* Returns the call's label, valid until the next call is made, or NULL if no command made it. */
const struct label *label_of(const struct shell *s, const struct call *c);

#endif
