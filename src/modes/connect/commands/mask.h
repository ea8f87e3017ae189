/* --hide-values for the responses to typed commands.  Masked copies are in the heap. */
#ifndef CONNECT_MASK_H
#define CONNECT_MASK_H

#include "etcd/api/request.h"

void mask_response(struct heap *heap, struct response *response);
const struct event *mask_events(struct heap *heap, const struct event *events, size_t n);

#endif
