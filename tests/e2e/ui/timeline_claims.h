/* Checks a drawn timeline against the trace, for the properties that tui/diagrams/sequence.h states. */
#ifndef TESTS_UI_TIMELINE_CLAIMS_H
#define TESTS_UI_TIMELINE_CLAIMS_H

#include "drawn_timeline.h"

/* Returns true, and appends a description with the picture, if the timeline breaks a property.  A read
 * needs the acks of `confirmers` members; 0 if the size of the quorum is not known. */
bool timeline_find_fault(const struct timeline *t, unsigned confirmers, struct buf *description);

#endif
