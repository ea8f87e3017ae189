/* Prints a range response as Kubernetes objects, for `get KEY | auger decode` and `get KEY -o
 * yaml`.
 *
 * auger sees only the value, which has no resourceVersion.  -o shows the key's mod revision there, so
 * its text is that of `kubectl get -o yaml --show-managed-fields`.
 */
#ifndef CMD_DECODED_H
#define CMD_DECODED_H

#include "etcd/api/request.h"
#include "base/buf.h"
#include "shell/interpreter/syntax/words.h"

/* Appends a YAML or JSON document for each key; with `is_range`, YAML has the key as a comment.
 * Returns false, with the reason in `err`, if a single key was requested and holds no valid
 * object. */
bool decoded_put(struct buf *out, const struct range_response *r, bool is_range,
		 const struct pipe *filter, struct buf *err);

#endif
