/* Turns a stored object into one that a cluster accepts again, and keeps. */
#ifndef OBJECT_REVIVE_H
#define OBJECT_REVIVE_H

#include "kube/object/tree.h"

#define CLAIM_POLICY "spec.persistentVolumeClaimRetentionPolicy."
#define RECLAIM_POLICY "spec.persistentVolumeReclaimPolicy"

/* Sets the reclaim policy of a PersistentVolume, or both claim policies of a StatefulSet, to Retain. */
void revive_retain(cJSON *object);
/* Does what the API server does on reading: CRDs and APIServices, which are stored as v1beta1,
 * become v1, a new claim gets its phase, and a claim template its kind.  Other defaults are not applied. */
void revive_served_version(cJSON *object);
/* Removes what the server assigns, so that `kubectl create` can create the object. */
void revive_manifest(cJSON *object);

#endif
