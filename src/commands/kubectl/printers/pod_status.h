/* Computes the columns READY, STATUS and RESTARTS of a pod from the states of its containers. */
#ifndef PRINTERS_POD_STATUS_H
#define PRINTERS_POD_STATUS_H

#include "kube/object/tree.h"

struct pod_restarts {
	int64_t count;
	/* When a container last terminated, in microseconds since 1970; 0: unknown. */
	int64_t last_us;
};

struct pod_status {
	int ready, containers;
	char text[80]; /* Running, Init:1/2, CrashLoopBackOff */
	struct pod_restarts restarts;
};

struct pod_status pod_status_of(const cJSON *pod);
/* Returns true if the pod's phase is Succeeded or Failed. */
bool pod_status_is_final(const cJSON *pod);

#endif
