/* The keys of a real cluster, grouped by the prefixes that end in a slash.  A prefix knows how many
 * keys it has before they are listed:
 *
 *     /app/        1002 keys
 *       mode
 *       users/      900 keys, none listed
 *       ...         101 more keys, from "/app/users0" on
 *
 * The tree is persistent: after heap_freeze, a change leaves the old root as it was. */
#ifndef TUI_MODEL_KEY_TREE_H
#define TUI_MODEL_KEY_TREE_H

#include "etcd/api/kv.h"

struct key_node {
	struct bytes path;
	const struct row *row; /* a version of the key, perhaps not the newest; NULL: a prefix */
	int64_t count;	       /* of keys, listed or not */
	int64_t unlisted; /* keys from `resume` on, which no child has; 0: it is fully listed */
	struct bytes resume;
	struct key_node **children; /* in order of path */
	size_t nchildren, capacity;
	uint32_t epoch;
};

struct key_tree {
	struct heap *heap; /* holds the nodes */
	struct key_node *root;
};

/* Returns a tree that has `unlisted` keys under the prefix, which must outlive it. */
struct key_tree key_tree_new(struct heap *heap, struct bytes prefix, int64_t unlisted);
/* Adds the key that a put has created, or removes the key of a tombstone.  Keeps the row. */
void key_tree_apply(struct key_tree *t, const struct row *row);
/* Returns the prefix with this path; NULL if the tree has none. */
const struct key_node *key_tree_find(const struct key_tree *t, struct bytes path);
/* Returns the range of a prefix's unlisted keys. */
struct key_range key_node_unlisted_range(struct heap *heap, const struct key_node *node);
/* Records the first n unlisted keys of a prefix that the tree has, and keeps the rows.  If there are
 * more and the last one lies in a child prefix, that child is left unlisted and returned: count its
 * keys for key_tree_add_prefix.  Otherwise the result is empty. */
struct bytes key_tree_add_page(struct key_tree *t, struct bytes path, const struct row *const *rows,
			       size_t n, bool more);
/* Records that the next `count` unlisted keys of a prefix are those of its child prefix. */
void key_tree_add_prefix(struct key_tree *t, struct bytes path, struct bytes child, int64_t count);
/* Returns the number of keys at or under a node whose names are known. */
int64_t key_node_listed(const struct key_node *node);
/* Returns the range of the keys that start with a prefix; its end is in the heap. */
struct key_range key_range_of_prefix(struct heap *heap, struct bytes prefix);
/* Returns the smallest key greater than `key`, in the heap. */
struct bytes key_after(struct heap *heap, struct bytes key);

#endif
