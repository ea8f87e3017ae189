/* A member's metrics, with etcd's names, types and buckets, for `show metrics` and for the /metrics of
 * `serve`.  A metric that the simulation does not measure is absent, never zero. */
#ifndef SHELL_OUTPUT_METRICS_H
#define SHELL_OUTPUT_METRICS_H

#include "base/buf.h"
#include "sim/cluster/world.h"

/* Returns NULL if the member would respond to a request for /metrics; else a static reason, such as
 * "is paused". */
const char *metrics_why_unavailable(const struct member *m);
/* Appends the metrics of a running member, in Prometheus's text format. */
void metrics_put_page(struct buf *out, const struct world *w, const struct member *m);
/* Appends the series that have no labels, with a column for each member, in blocks of at most 80
 * columns.  The row `up` is 0 for a member whose metrics are unavailable. */
void metrics_put_table(struct buf *out, const struct world *w);

#endif
