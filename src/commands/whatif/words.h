/* Names simulation events for the row labels of a whatif table. */
#ifndef COMMANDS_WHATIF_WORDS_H
#define COMMANDS_WHATIF_WORDS_H

#include "commands/whatif/observer.h"

/* Sets the label, brief, member and action of a moment from its event's first record, which may be
 * empty.  `f` has the facts of the first command up to that event. */
void words_name_event(struct whatif_moment *m, const struct trace_record *r, const struct facts *f);

#endif
