/* Reading YAML as kubectl does; kube/object/object.h has the function that prints it.
 *
 * kubectl's YAML package is a port of libyaml, so libyaml folds lines and words its errors in the same
 * way.  What a plain word means (YAML 1.1: `no` is false, `010` is 8) is decided here.
 */
#ifndef OBJECT_YAML_H
#define OBJECT_YAML_H

#include "kube/object/tree.h"

/* The first document of a text, for the caller; a null node if it is empty.  NULL: `err` has Go's
 * text, "yaml: line 3: ...".  More than 100 levels, and aliases that stand for more than 4 MB, are
 * refused.  Sets *has_more, unless it is NULL, if unread content follows the document. */
cJSON *yaml_read(struct bytes text, bool *has_more, struct buf *err);
/* The null, truth value or number that a word without quotes stands for; NULL: it is a text. */
cJSON *yaml_resolve(const char *word);
/* Returns true for a date, a date with a time of day, or RFC 3339. */
bool yaml_is_timestamp(const char *s);

#endif
