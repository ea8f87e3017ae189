/* -o go-template: the part of Go's text/template that people use with kubectl.
 *
 *   {{range $k, $v := .data}}{{$k}}={{$v | base64decode}}{{"\n"}}{{end}}
 */
#ifndef PRINTERS_GO_TEMPLATE_H
#define PRINTERS_GO_TEMPLATE_H

#include "kube/object/tree.h"

/* Appends the template, filled from a tree; with a NULL tree it only checks the template.  Returns
 * false, with the reason in `err`, if it is invalid or not simulated. */
bool go_template_put(struct buf *out, const char *template, const cJSON *tree, struct buf *err);

/* Returns true if the template function `name` is supported; otherwise appends the reason to `err`,
 * which must be empty. */
bool go_template_has(struct bytes name, struct buf *err);
/* Calls a template function, and returns a result that the caller frees, or NULL for no value.  The
 * call has failed if `err` is not empty (go_functions.c). */
cJSON *go_template_call(struct bytes name, const cJSON *arguments, struct buf *err);
/* Returns true if `if` would accept the value: it is true, a nonzero integer, or a string, list or
 * map that is not empty. */
bool go_template_is_true(const cJSON *value);

#endif
