/* `kubectl get` and `describe` without an API server, on objects that the caller of
 * kubectl_run supplies in kubectl.offline. */
#ifndef KUBECTL_OFFLINE_H
#define KUBECTL_OFFLINE_H

#include "commands/kubectl/kubectl.h"

struct kubectl_offline {
	/* Appends the objects of a get or list to the array `found`, in order of key.  Returns
	 * false if some cannot be read, and names them in `err`. */
	bool (*find)(void *arg, const struct kube_request *r, cJSON *found, struct buf *err);
	void *arg;
	int64_t now_us; /* the current time for ages, in microseconds since 1970 */
};

/* Sets k->reply for k->request.  Stops the run unless that is a get or a list. */
void offline_respond(struct kubectl *k);
/* Fills k->custom from the supplied CustomResourceDefinitions. */
void offline_discover(struct kubectl *k);

#endif
