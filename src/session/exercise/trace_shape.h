/* The shapes of the trace lines whose details are fixed, such as `lease ID expired|revoked`. */
#ifndef SESSION_EXERCISE_TRACE_SHAPE_H
#define SESSION_EXERCISE_TRACE_SHAPE_H

#include "base/buf.h"

/* Returns false if the pattern of a trace line names a kind that has shapes, but fits none.  `shapes`
 * then lists them. */
bool trace_shape_fits(struct bytes pattern, struct buf *shapes);

#endif
