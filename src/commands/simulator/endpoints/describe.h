/* Endpoints as text, for `show P1` and the panes.  All functions append; keys and values are escaped. */
#ifndef SIMULATOR_ENDPOINTS_DESCRIBE_H
#define SIMULATOR_ENDPOINTS_DESCRIBE_H

#include "sim/endpoints/kine/kine.h"
#include "sim/endpoints/proxy/proxy.h"

/* Appends the output of `show` for an endpoint, which must exist. */
void describe_endpoint(struct buf *out, const struct world *w, unsigned address);

/* The rest print no newline. */

/* Returns "proxy", "etcd for Events" or "kine". */
const char *endpoint_role(const struct world *w, unsigned address);
/* Appends the endpoint's counters, such as "last id 5  polled 5". */
void describe_counters(struct buf *out, const struct world *w, unsigned address);
/* Appends an entry of a proxy's cache: "/a = 1 at rev 2". */
void describe_cached(struct buf *out, struct cached_range entry);
/* Appends a proxy's shared watch: "w1 w2 w3: one watch of /a at S1". */
void describe_shared_watch(struct buf *out, const struct world *w, const struct shared_watch *s);
/* Appends a value for a table's cell: a Kubernetes object as its summary, and a long value
 * shortened. */
void describe_value(struct buf *out, struct bytes value);

#endif
