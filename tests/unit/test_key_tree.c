/* The tree of a real cluster's keys, against a store that has them all. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "etcd/mvcc/mvcc.h"
#include "tui/model/key_tree.h"

enum { ROUNDS = 60, STEPS = 200, KEY_MAX = 6, PAGE = 3 };

static unsigned next_random(uint64_t *state, unsigned below)
{
	*state = *state * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)(*state >> 33) % below;
}

/* Returns the row of a random put or delete; NULL if the key to delete did not exist. */
static const struct row *write_random(struct mvcc *store, uint64_t *random)
{
	static const char letters[] = "/.0a\xff";
	char text[KEY_MAX];
	struct bytes key = {text, 1 + next_random(random, KEY_MAX)};
	struct mvcc_txn txn;

	for (size_t i = 0; i < key.n; i++)
		text[i] = letters[next_random(random, i % 2 ? 2 : sizeof letters - 1)];
	mvcc_txn_begin(&txn, store, NULL);
	if (next_random(random, 3))
		mvcc_txn_put(&txn, key, BYTES("v"), 0);
	else
		mvcc_txn_delete_range(&txn, (struct key_range){.key = key});
	const struct row *row = txn.changes.n ? txn.changes.v[0] : NULL;
	mvcc_txn_end(&txn);
	mvcc_txn_free(&txn);
	return row;
}

static int64_t count_prefix(const struct mvcc *store, struct bytes prefix, int64_t revision)
{
	struct row_list list = {0};

	mvcc_range(store, key_range_of_prefix(store->heap, prefix), revision, 1, &list);
	vec_free(&list.rows);
	return list.count;
}

static void list_page(struct key_tree *tree, const struct mvcc *store, const struct key_node *node)
{
	struct bytes path = node->path;
	struct row_list list = {0};

	mvcc_range(store, key_node_unlisted_range(tree->heap, node), 0, PAGE, &list);
	struct bytes child =
	    key_tree_add_page(tree, path, list.rows.v, list.rows.n, list.count > PAGE);
	if (child.n)
		key_tree_add_prefix(tree, path, child, count_prefix(store, child, 0));
	vec_free(&list.rows);
}

/* Checks every count, and returns a prefix that is not fully listed, if there is one. */
static const struct key_node *check(const struct key_node *node, const struct mvcc *store,
				    int64_t revision)
{
	const struct key_node *unlisted = node->unlisted ? node : NULL;
	int64_t sum = node->unlisted;

	if (node->row) {
		assert_non_null(mvcc_get(store, node->path, revision));
		return NULL;
	}
	for (size_t i = 0; i < node->nchildren; i++) {
		const struct key_node *below = check(node->children[i], store, revision);
		assert_true(!i ||
			    bytes_cmp(node->children[i - 1]->path, node->children[i]->path) < 0);
		assert_true(node->children[i]->count > 0);
		sum += node->children[i]->count;
		unlisted = below && i % 2 == 0 ? below : (unlisted ? unlisted : below);
	}
	assert_int_equal(node->count, sum);
	assert_int_equal(node->count, count_prefix(store, node->path, revision));
	return unlisted;
}

static void run_round(uint64_t random)
{
	struct heap *heap = heap_new();
	struct mvcc store;
	const struct key_node *unlisted;

	mvcc_init(&store, heap);
	for (int i = 0; i < STEPS; i++)
		write_random(&store, &random);
	struct key_tree tree = key_tree_new(heap, BYTES(""), store.live_keys), earlier = tree;
	int64_t earlier_revision = store.current_rev;
	heap_freeze(heap);
	for (int i = 0; i < STEPS; i++) {
		const struct row *row = write_random(&store, &random);
		if (row)
			key_tree_apply(&tree, row);
		if ((unlisted = check(tree.root, &store, 0)) && !next_random(&random, 5))
			list_page(&tree, &store, unlisted);
		if (next_random(&random, 20))
			continue;
		check(earlier.root, &store, earlier_revision);
		earlier = tree;
		earlier_revision = store.current_rev;
		heap_freeze(heap);
	}
	while ((unlisted = check(tree.root, &store, 0)))
		list_page(&tree, &store, unlisted);
	assert_int_equal(key_node_listed(tree.root), store.live_keys);
	heap_free(heap);
}

static void counts_are_right_while_keys_change_and_are_listed(void **)
{
	for (uint64_t seed = 1; seed <= ROUNDS; seed++)
		run_round(test_seed(seed));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(counts_are_right_while_keys_change_and_are_listed)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
