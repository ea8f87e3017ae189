/* An ordered set of keys and key ranges, which finds those that contain a given key (etcd: pkg/adt,
 * IntervalTree).
 *
 * A weight-balanced tree (Hirai and Yamamoto, "Balancing weight-balanced trees", 2011) in which each
 * node knows the range below it that ends last.  It is persistent: copying the struct after
 * heap_freeze() copies the tree (base/heap.h).  A zeroed struct is an empty tree.
 */
#ifndef API_RANGE_TREE_H
#define API_RANGE_TREE_H

#include "etcd/api/kv.h"
#include "base/heap.h"
#include "base/ids.h"

/* An item is identified by its range's first key and its ID.  The keys' bytes must live as long as
 * the tree. */
struct range_item {
	struct key_range range;
	uint64_t id;
	const void *value;
};

struct range_tree {
	struct range_node *root;
};

size_t range_tree_count(const struct range_tree *t);
/* Returns the item at index i, in order of key and ID. i must be below the count. */
const struct range_item *range_tree_at(const struct range_tree *t, size_t i);
/* Returns the item with the lowest ID among those that begin at `key`, or NULL if there is none. */
const struct range_item *range_tree_find(const struct range_tree *t, struct bytes key);
/* Appends the ids of the items whose range holds the key. */
void range_tree_match(const struct range_tree *t, struct bytes key, id_list *out);
/* Adds the item.  If one with the same first key and ID exists, only its value is replaced. */
void range_tree_set(struct range_tree *t, struct heap *h, struct range_item item);
/* Removes the item if it is there. */
void range_tree_remove(struct range_tree *t, struct heap *h, struct bytes key, uint64_t id);

#endif
