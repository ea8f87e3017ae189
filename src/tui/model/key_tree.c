#include "tui/model/key_tree.h"

enum { DEPTH_MAX = 32, FIRST_CAPACITY = 2 };

static struct key_node *new_node(struct heap *heap, struct key_node content)
{
	struct key_node *node = heap_alloc(heap, sizeof *node);

	*node = content;
	node->epoch = heap->epoch;
	return node;
}

static void move_children(struct heap *heap, struct key_node *node, size_t capacity)
{
	struct key_node **children = heap_alloc(heap, capacity * sizeof(struct key_node *));

	for (size_t i = 0; i < capacity; i++)
		children[i] = i < node->nchildren ? node->children[i] : NULL;
	node->children = children;
	node->capacity = capacity;
}

/* Replaces *slot by a copy if an earlier tree may share it. */
static struct key_node *writable(struct heap *heap, struct key_node **slot)
{
	if ((*slot)->epoch != heap->epoch) {
		*slot = new_node(heap, **slot);
		move_children(heap, *slot, (*slot)->nchildren + 1);
	}
	return *slot;
}

/* Sets *at to the index that the child has or would have. */
static bool find_child(const struct key_node *node, struct bytes path, size_t *at)
{
	size_t low = 0, high = node->nchildren;

	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (bytes_cmp(node->children[middle]->path, path) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	*at = low;
	return low < node->nchildren && bytes_eq(node->children[low]->path, path);
}

static void insert_child(struct heap *heap, struct key_node *node, size_t at, struct key_node child)
{
	if (node->nchildren == node->capacity)
		move_children(heap, node, 2 * node->capacity + FIRST_CAPACITY);
	for (size_t i = node->nchildren++; i > at; i--)
		node->children[i] = node->children[i - 1];
	node->children[at] = new_node(heap, child);
}

static void remove_child(struct key_node *node, size_t at)
{
	for (node->nchildren--; at < node->nchildren; at++)
		node->children[at] = node->children[at + 1];
	node->children[at] = NULL;
}

/* Returns the child prefix that holds the key; empty if the key itself is the child. */
static struct bytes child_prefix(struct bytes parent, struct bytes key)
{
	unsigned depth = 0;

	for (size_t i = 1; i < key.n && depth < DEPTH_MAX; i++) {
		if (key.p[i] == '/' && i >= parent.n)
			return (struct bytes){key.p, i + 1};
		depth += key.p[i] == '/';
	}
	return (struct bytes){0};
}

/* Returns the change of the node's count. */
static int apply(struct heap *heap, struct key_node *node, const struct row *row)
{
	struct bytes key = row_key(row), prefix = child_prefix(node->path, key);
	int change = row_is_tombstone(row) ? -1 : 1;
	size_t at;

	if (node->unlisted && bytes_cmp(key, node->resume) >= 0) {
		node->unlisted += change;
		node->count += change;
		return change;
	}
	bool found = find_child(node, prefix.n ? prefix : key, &at);
	if (found ? !prefix.n && change > 0 : change < 0)
		return 0;
	if (!found)
		insert_child(heap, node, at,
			     prefix.n ? (struct key_node){.path = prefix}
				      : (struct key_node){.path = key, .row = row, .count = 1});
	if (prefix.n)
		change = apply(heap, writable(heap, &node->children[at]), row);
	if (prefix.n ? !node->children[at]->count : found)
		remove_child(node, at);
	node->count += change;
	return change;
}

struct key_tree key_tree_new(struct heap *heap, struct bytes prefix, int64_t unlisted)
{
	struct key_node root = {
	    .path = prefix, .count = unlisted, .unlisted = unlisted, .resume = prefix};

	return (struct key_tree){heap, new_node(heap, root)};
}

void key_tree_apply(struct key_tree *t, const struct row *row)
{
	if (row_is_tombstone(row) || row_create(row) == row->main)
		apply(t->heap, writable(t->heap, &t->root), row);
}

const struct key_node *key_tree_find(const struct key_tree *t, struct bytes path)
{
	const struct key_node *node = t->root;

	for (size_t at; !bytes_eq(node->path, path); node = node->children[at]) {
		struct bytes prefix = child_prefix(node->path, path);
		if (!prefix.n || !find_child(node, prefix, &at))
			return NULL;
	}
	return node;
}

static struct key_node *writable_prefix(struct key_tree *t, struct bytes path)
{
	struct key_node *node = writable(t->heap, &t->root);

	for (size_t at; !bytes_eq(node->path, path); node = writable(t->heap, &node->children[at]))
		find_child(node, child_prefix(node->path, path), &at);
	return node;
}

struct key_range key_node_unlisted_range(struct heap *heap, const struct key_node *node)
{
	struct key_range range = key_range_of_prefix(heap, node->path);

	return (struct key_range){node->resume.n ? node->resume : range.key, range.end};
}

struct bytes key_tree_add_page(struct key_tree *t, struct bytes path, const struct row *const *rows,
			       size_t n, bool more)
{
	struct key_node *node = writable_prefix(t, path);
	struct bytes last = more && n ? row_key(rows[n - 1]) : (struct bytes){0},
		     child = child_prefix(path, last);

	while (child.n && n && bytes_starts(row_key(rows[n - 1]), child))
		n--;
	int64_t count = node->count, unlisted = node->unlisted - (int64_t)n;
	node->unlisted = 0;
	for (size_t i = 0; i < n; i++)
		apply(t->heap, node, rows[i]);
	node->count = count;
	node->unlisted = last.n && unlisted > 0 ? unlisted : 0;
	if (last.n)
		node->resume = child.n ? child : key_after(t->heap, last);
	return child;
}

void key_tree_add_prefix(struct key_tree *t, struct bytes path, struct bytes child, int64_t count)
{
	struct key_node *node = writable_prefix(t, path);
	size_t at;

	if (count > 0 && !find_child(node, child, &at))
		insert_child(
		    t->heap, node, at,
		    (struct key_node){
			.path = child, .count = count, .unlisted = count, .resume = child});
	node->unlisted = node->unlisted > count ? node->unlisted - count : 0;
	node->resume = key_range_of_prefix(t->heap, child).end;
}

int64_t key_node_listed(const struct key_node *node)
{
	int64_t n = node->row != NULL;

	for (size_t i = 0; i < node->nchildren; i++)
		n += key_node_listed(node->children[i]);
	return n;
}

struct key_range key_range_of_prefix(struct heap *heap, struct bytes prefix)
{
	size_t n = prefix.n;

	while (n && (unsigned char)prefix.p[n - 1] == UINT8_MAX)
		n--;
	if (!n)
		return (struct key_range){prefix.n ? prefix : BYTES("\0"), BYTES("\0")};
	char *end = heap_dup_bytes(heap, prefix.p, n);
	end[n - 1] = (char)((unsigned char)end[n - 1] + 1);
	return (struct key_range){prefix, {end, n}};
}

struct bytes key_after(struct heap *heap, struct bytes key)
{
	return (struct bytes){heap_dup_bytes(heap, key.p, key.n),
			      key.n + 1}; /* with the final NUL */
}
