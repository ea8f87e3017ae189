/* Templates ("forms") for the output of `kubectl describe`.  Their tabs are aligned afterwards.
 *
 *   "Node:\t{spec.nodeName|<none>}\n"         the value at a path, or else a text
 *   "Reason:\t{?status.reason}\n"             without the value the line is left out
 *   "Start Time:\t{status.startTime:date}\n"  through one of the filters in sheet.c
 */
#ifndef DESCRIBE_SHEET_H
#define DESCRIBE_SHEET_H

#include "kube/object/tree.h"

struct sheet {
	struct buf *out;
	const cJSON *object, *others;
	int64_t now_us;
};

#define SHEET_NAME "Name:\t{metadata.name}\nNamespace:\t{?metadata.namespace}\n"
#define SHEET_LABELS                                                                               \
	"Labels:\t{metadata.labels:pairs|<none>}\nAnnotations:\t{metadata.annotations:notes|<"     \
	"none>}\n"
#define SHEET_CREATED "CreationTimestamp:\t{metadata.creationTimestamp:date}\n"

/* These append a form, filled from `node` or from the sheet's object. */
void sheet_fill(const struct sheet *s, const cJSON *node, const char *form);
void sheet_put(const struct sheet *s, const char *form);
/* Appends `heading` and a form for each element of a list, or `none` if it has no elements. */
void sheet_list(const struct sheet *s, const cJSON *list, const char *heading, const char *form,
		const char *none);
/* Appends `text`, with `indent` after each of its newlines. */
void sheet_put_indented(struct buf *out, const char *text, const char *indent);
/* Appends a line "KEY:\tVALUE" for each entry of a map, under a heading if there are any. */
void sheet_map(const struct sheet *s, const cJSON *map, const char *heading, const char *indent);
/* Returns a copy of a list, sorted by the text at its elements' path `key`.  The caller frees
 * it. */
cJSON *sheet_sorted(const cJSON *list, const char *key);
/* Returns true if `other` is in the same namespace as the sheet's object. */
bool sheet_is_near(const struct sheet *s, const cJSON *other);

#endif
