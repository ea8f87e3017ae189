/* --selector and --field-selector.  etcd knows neither: a list reads the whole range, and what does
 * not match is dropped afterwards. */
#ifndef KUBECTL_FILTER_H
#define KUBECTL_FILTER_H

#include "commands/kubectl/kubectl.h"

/* Parsed selectors.  They are in scratch memory, and valid until the run next waits. */
struct filter {
	cJSON *labels; /* a LabelSelector */
	cJSON *fields; /* a list of {path, value, equal} */
};

/* Parses both flags into *f.  If one is invalid, returns false with the API server's message in
 * `err`. */
bool filter_read(struct kubectl *k, const struct resource *resource, struct filter *f,
		 struct buf *err);
/* Returns true if the object matches both selectors. */
bool filter_passes(const struct filter *f, const cJSON *object);

#endif
