/* A key prefix that is added to requests and removed from responses (etcd: client/v3/namespace).
 * Each function returns a copy in the heap, or its argument if the prefix is empty. */
#ifndef PROXY_NAMESPACE_H
#define PROXY_NAMESPACE_H

#include "etcd/api/request.h"

struct key_namespace {
	struct heap *heap;
	struct bytes prefix;
};

/* These add the prefix to all keys.  An open range end becomes the end of the prefix. */
struct key_range namespace_range(struct key_namespace ns, struct key_range range);
const struct request *namespace_request(struct key_namespace ns, const struct request *req);
/* These remove the prefix from all keys.  A NULL row yields NULL. */
const struct row *namespace_strip_row(struct key_namespace ns, const struct row *row);
const struct response *namespace_strip_response(struct key_namespace ns, const struct response *r);

#endif
