/* kubectl's JSONPath: .items[*].metadata.name, ..image, [0], [-1:], ['key'], [?(@.type=="Ready")]. */
#ifndef PRINTERS_JSONPATH_H
#define PRINTERS_JSONPATH_H

#include "base/vec.h"
#include "kube/object/tree.h"

typedef VEC(const cJSON *) jsonpath_nodes;

/* Replaces `found` by the nodes that a path selects; its braces and first dot are optional.  On an
 * error returns false, with the reason in `err`. */
bool jsonpath_find(jsonpath_nodes *found, struct bytes path, const cJSON *tree, struct buf *err);
/* Appends a template, filled from `tree`: text with {PATH}, {"text"} and {range PATH}...{end}. With
 * a NULL tree it only checks the template.  On an error returns false, with the reason in `err`. */
bool jsonpath_put(struct buf *out, const char *template, const cJSON *tree, struct buf *err);

#endif
