/* The allow-list of requests, and what counts as a secret. */
#ifndef CONNECT_ACCESS_H
#define CONNECT_ACCESS_H

#include "etcd/grpc/rpc.h"
#include "modes/connect/options.h"

/* Returns ACCESS_NEVER for a request that is not on the list. */
enum access access_needed(const struct request *request);
/* The same for any gRPC call.  `request` is NULL if the method's messages are not requests. */
enum access access_needed_for_call(const struct rpc_method *method, const struct request *request);
/* Appends "WHAT needs --allow=write; nothing was sent". */
void access_put_refusal(struct buf *out, const char *what, enum access needed);
/* Does a key, command line or encoded message name a Kubernetes Secret, under any storage prefix? */
bool mentions_secret(struct bytes text);
/* Must this key's value be kept off the screen? */
bool hides_value(const struct connect_options *o, struct bytes key);
/* Returns a copy of a put, in the heap, whose value is "(hidden, 541 B, mod 77)".  The size is left
 * out unless the row has its value. */
const struct row *mask_row(struct heap *heap, const struct row *row, bool has_value);

#endif
