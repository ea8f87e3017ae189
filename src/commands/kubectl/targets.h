/* Resolves arguments such as `pods`, `pod a b`, `pod/a svc/b`, `pods,svc -l app=web` or `-f FILE`
 * to objects (Kubernetes: cli-runtime/pkg/resource, Builder). */
#ifndef KUBECTL_TARGETS_H
#define KUBECTL_TARGETS_H

#include "commands/kubectl/kubectl.h"

/* Collects the targets that the first n arguments and the flags name.  With `all`, a type alone
 * means all its objects.  Returns false if the run has stopped. */
bool targets_read(struct kubectl *k, size_t n, bool all);
/* Requests the current target by name, then runs `next`.  If its namespace does not exist either,
 * k->reply is the namespace's 404. */
void targets_get(struct kubectl *k, kubectl_step *next);
/* A visit for kubectl_each: fetches the current target, and collects a target for each of its
 * objects. */
kubectl_step targets_fetch;
/* Runs targets_read, then targets_fetch for each target, then `then`. */
void targets_find(struct kubectl *k, size_t n, kubectl_step *then);
/* Collects a target for all objects of a kind in a namespace, for a verb's own use. */
void targets_collect_kind(struct kubectl *k, const char *kind, const char *ns);
/* A visit: lists the current target, ignoring selectors, and collects its objects. */
kubectl_step targets_list;
/* Collects the items of k->reply, or stops the run if it is a failure. */
kubectl_step targets_take_list;
/* Returns the number of arguments before the first KEY=VALUE or KEY-. Stops the run if a name
 * follows those; `of_what` names the pairs in that error. */
size_t targets_before_pairs(struct kubectl *k, const char *of_what);

/* Watches the current target until `is_met` returns true for its object, which is NULL if it does
 * not exist.  Records a timeout error at k->deadline_ms. */
void targets_await(struct kubectl *k, bool (*is_met)(struct kubectl *k, const cJSON *object));
/* A condition for targets_await: returns true if the object is NULL, or is a new one with the same
 * name. */
bool targets_is_gone(struct kubectl *k, const cJSON *object);
/* Sets k->deadline_ms from a duration flag, or from fallback_ms if it is absent.  A duration of 0
 * means no deadline. */
void targets_set_deadline(struct kubectl *k, const char *flag, int64_t fallback_ms);

/* Returns the resource's group and version as messages have them: "apps/v1", "/v1". */
const char *targets_group_version(struct kubectl *k, const struct resource *r);

#endif
