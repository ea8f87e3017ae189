/* `get KEY | auger decode` and `get KEY -o yaml`: the answer of a range as Kubernetes' objects.
 *
 * auger sees only the value, which has no resourceVersion.  -o shows the key's mod revision there, so
 * its text is that of `kubectl get -o yaml --show-managed-fields`.
 */
#ifndef CMD_DECODED_H
#define CMD_DECODED_H

#include "etcd/api/request.h"
#include "base/buf.h"
#include "shell/interpreter/syntax/words.h"

/* Appends a document for each key; in a range of keys YAML has the key as a comment.  False: the one
 * key that was asked for holds no object or a damaged one, and `err` says so. */
bool decoded_put(struct buf *out, const struct range_response *r, bool is_range,
		 const struct pipe *filter, struct buf *err);

#endif
