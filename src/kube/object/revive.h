/* Turns a stored object into one that a cluster accepts again, and keeps. */
#ifndef OBJECT_REVIVE_H
#define OBJECT_REVIVE_H

#include "kube/object/tree.h"

#define CLAIM_POLICY "spec.persistentVolumeClaimRetentionPolicy."
#define RECLAIM_POLICY "spec.persistentVolumeReclaimPolicy"

/* Appends a stored value without what its deletion has added.  object_decode must accept the value. */
void revive_value(struct buf *out, struct bytes value);
/* The same, but it removes the ownerReferences instead. */
void revive_without_owners(struct buf *out, struct bytes value);
/* Sets the reclaim policy of a PersistentVolume, or both claim policies of a StatefulSet, to Retain. */
void revive_retain(cJSON *object);
/* Appends a stored value with that change.  object_decode must accept the value. */
void revive_retained(struct buf *out, struct bytes value);
/* Does what the API server does on reading: CRDs and APIServices, which are stored as v1beta1,
 * become v1, a new claim gets its phase, and a claim template its kind.  Other defaults are not applied. */
void revive_served_version(cJSON *object);
/* Removes what the server assigns, so that `kubectl apply` can create the object. */
void revive_manifest(cJSON *object);

#endif
