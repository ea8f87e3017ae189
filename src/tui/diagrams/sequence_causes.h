/* Finds what the sequence diagram cannot draw with its cause.
 *
 *      effect                    needs
 *      a leader's commit         the acks of its index
 *      a new leader              its votes
 *      a ReadIndex response      the awaited acks since its request
 *      a read's reply            the ReadIndex response, or those acks
 *      a write's reply           the leader's commit
 */
#ifndef TUI_DIAGRAMS_SEQUENCE_CAUSES_H
#define TUI_DIAGRAMS_SEQUENCE_CAUSES_H

#include "tui/diagrams/sequence.h"

/* Marks the effects in the current step's rows of which a cause is not shown, and every arrow that has
 * left its sender above a change of its line.  q's rows must have been chosen. */
void sequence_mark_omissions(struct sequence *q, const struct trace *trace);

#endif
