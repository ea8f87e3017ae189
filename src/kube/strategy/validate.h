/* The rules of each kind.  `old` is the stored object, or NULL for a new one. */
#ifndef STRATEGY_VALIDATE_H
#define STRATEGY_VALIDATE_H

#include "kube/strategy/names.h"

/* validate_pod.c */
void validate_pod_spec(const struct spot *spec);
void validate_pod(const struct spot *pod, const cJSON *old);

/* validate_workload.c */
void validate_deployment(const struct spot *deployment, const cJSON *old);
void validate_stateful_set(const struct spot *set, const cJSON *old);
/* A ReplicaSet or DaemonSet. */
void validate_set(const struct spot *set, const cJSON *old);
void validate_cron_job(const struct spot *cron, const cJSON *old);
void validate_job(const struct spot *job, const cJSON *old);
/* A PodDisruptionBudget. */
void validate_budget(const struct spot *budget, const cJSON *old);

#endif
