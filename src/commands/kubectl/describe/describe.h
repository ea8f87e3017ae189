/* Formats the output of `kubectl describe` (Kubernetes: kubectl/pkg/describe).
 *
 * No key of etcd holds a description.  It is put together from the object and from lists of others:
 * its Events, a Node's Pods, a Service's EndpointSlices.
 */
#ifndef DESCRIBE_DESCRIBE_H
#define DESCRIBE_DESCRIBE_H

#include "kube/object/tree.h"

/* Returns the other kinds that a description of this kind needs, separated by spaces. */
const char *describe_needs(const char *kind);
/* Appends the object's description.  `others` maps each of those kinds to a list of objects; if it
 * has no "Event", that section is omitted. */
void describe_put(struct buf *out, const cJSON *object, const cJSON *others, int64_t now_us);
/* Appends a pod template as `rollout history --revision` shows it, with its tabs not expanded. */
void describe_put_template(struct buf *out, const cJSON *template);

#endif
