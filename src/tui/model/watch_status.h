/* A watcher's state in the current step. */
#ifndef TUI_MODEL_WATCH_STATUS_H
#define TUI_MODEL_WATCH_STATUS_H

#include "session/player/view.h"
#include "shell/account/watch_phase.h"

/* Returns the start revision that etcd rejected as compacted, if the watcher is still canceled or
 * that happened in the current step.  Otherwise it returns 0. */
int64_t watch_rejected_revision(struct player *p, const struct watch_client *k);
/* Appends the keys that it watches, not escaped: "a", "a*" for a prefix, "[a, c)", "from a" or "all keys". */
void watch_put_range(struct buf *out, const struct watch_client *k);
/* Returns true if the watcher's range is exactly the keys that begin with its key. */
bool watch_is_of_prefix(const struct watch_client *k);
struct kube_cache_view;
/* Returns true, and fills *cache, if the watcher feeds a watch cache of a Kubernetes API server. */
bool watch_feeds_cache(const struct world *w, uint32_t watcher, struct kube_cache_view *cache);

#endif
