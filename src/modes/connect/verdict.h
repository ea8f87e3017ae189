/* What `why` says about the header's verdict. */
#ifndef CONNECT_VERDICT_H
#define CONNECT_VERDICT_H

#include "tui/model/observation.h"

/* Appends the verdict with its cause and fix.  Returns false, and appends nothing, if the cluster is
 * healthy and all given endpoints respond. */
bool verdict_explain(const struct observation *o, struct buf *out);

#endif
