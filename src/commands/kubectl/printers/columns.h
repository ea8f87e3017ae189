/* The columns of `kubectl get` for each kind, and what they say about an object
 * (Kubernetes: pkg/printers/internalversion). */
#ifndef PRINTERS_COLUMNS_H
#define PRINTERS_COLUMNS_H

#include "kube/object/tree.h"

/* Both append cells to the current line of a table (commands/kubectl/printers/table.h).  `name` is
 * the text for the column NAME. */
void columns_put_headers(struct buf *rows, const char *kind, bool wide);
void columns_put_cells(struct buf *rows, const cJSON *object, const char *name, bool wide,
		       int64_t now_us);

/* Appends the cell of --show-labels: "app=web,tier=front". */
void columns_put_labels(struct buf *rows, const cJSON *object);

#endif
