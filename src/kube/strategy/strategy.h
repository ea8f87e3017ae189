/* What kube-apiserver does to an object on its way to etcd, as far as that depends on the object
 * alone.  In the server's order: decode, patch, default, track the fields' managers, validate.
 *
 * These are pure functions over trees.  What needs a clock, chance or other objects (uids, addresses,
 * admission) belongs to the API server itself.
 */
#ifndef STRATEGY_STRATEGY_H
#define STRATEGY_STRATEGY_H

#include "kube/object/shape.h"

/* Reads a person's object, or a patch for one, as Go reads JSON into the structs of its kind:
 * quantities get their canonical form, and unknown fields move out, their paths to the list `unknown`.
 * False: a value has the wrong type, and `err` has Go's text. */
bool strategy_decode(cJSON *object, const struct shape *kind, bool is_patch, cJSON *unknown,
		     struct buf *err);

/* Applies a strategic merge patch: null removes, maps merge, and so do lists that have a merge key. */
void strategy_patch(cJSON *object, const cJSON *patch);
/* Applies a JSON merge patch: the same, but it has no directives, and replaces every list. */
void strategy_merge(cJSON *object, const cJSON *patch);
/* The patch that gives `current` all that `modified` has, and takes away what only `original` (which
 * may be NULL) has; the caller frees it.  NULL: `err` names an element without its merge key. */
cJSON *strategy_diff(const cJSON *original, const cJSON *modified, const cJSON *current,
		     struct buf *err);

/* Fills in the fields that were left out. */
void strategy_default(cJSON *object);

/* Notes in metadata.managedFields that `manager` wrote what differs from `old` (NULL: a new object). */
void strategy_track_fields(cJSON *object, const cJSON *old, const char *manager,
			   const char *subresource, int64_t now_us);

/* `old` is NULL for a new object.  False: 422, and `message` gets `Deployment.apps "web" is invalid: ...`. */
bool strategy_validate(const cJSON *object, const cJSON *old, struct buf *message);

/* Appends a line "Warning: ..." for each thing that is allowed in the object and seldom meant. */
void strategy_put_warnings(struct buf *out, const cJSON *object, bool is_new);
/* Where its kind has the spec of a pod, if it has one. */
const char *strategy_pod_spec_path(const cJSON *object);

/* Appends the pod-template-hash of a defaulted template; `collision_count` may be NULL. */
void strategy_template_hash(struct buf *out, const cJSON *template, const cJSON *collision_count);

/* The object's kind, or "" for a custom resource, whose kind may have the name of a built-in one. */
const char *strategy_builtin_kind(const cJSON *object);

#endif
