/* The forms of names in Kubernetes, and its sentences for those that do not fit
 * (Kubernetes: apimachinery/pkg/util/validation). */
#ifndef STRATEGY_NAMES_H
#define STRATEGY_NAMES_H

#include "kube/strategy/causes.h"

enum name_form {
	NAME_SUBDOMAIN, /* most objects */
	NAME_LABEL,	/* of DNS: namespaces, containers */
	NAME_SERVICE,	/* the same, with a letter first */
	NAME_QUALIFIED, /* keys of labels: example.com/tier */
	NAME_LABEL_VALUE,
	NAME_DATA_KEY, /* of a ConfigMap or Secret */
	NAME_PORT,
	NAME_SEGMENT, /* anything that can be a part of a path */
};

/* Appends a sentence for each fault, with `between` between them.  False: there is none. */
bool name_put_faults(struct buf *out, enum name_form form, const char *name, const char *between);
/* Each adds a cause for each fault. */
void must_be_name(const struct spot *s, enum name_form form, const char *name);
void must_be_labels(const struct spot *map);
/* A number or a name. */
void must_be_port(const struct spot *s);
void must_be_protocol(const struct spot *s);

/* Whether a Deployment's annotation of this name is copied to its ReplicaSet, and back by a rollback.
 * Those of the controller and of `kubectl apply` are not.  False for NULL. */
bool name_is_copied_annotation(const char *name);

#endif
