/* The garbage collector.  The stack is not a root here, so what survives is exact. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "base/memory/collector.h"
#include "base/prng.h"
#include "etcd/mvcc/compaction_hash.h"

enum { ROOTS = 64 };

struct fixture {
	struct heap *heap;
	void *roots[ROOTS];
	struct pvec vector;
	struct mvcc stores[2];
	struct compaction_hash hash;
};

static int set_up(void **state)
{
	struct fixture *f = *state = xcalloc(1, sizeof *f);

	f->heap = heap_new_collected();
	collector_stress(1);
	collector_run(); /* from here on new memory is zeroed */
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	heap_free(f->heap);
	free(f);
	return 0;
}

static size_t live_bytes(const struct fixture *f)
{
	collector_run();
	return f->heap->used;
}

static void a_pointer_to_the_last_byte_keeps_exactly_that_object(void **state)
{
	static const size_t sizes[] = {8, 64, 72, 504, 512, 520, 40000, 5 << 20};
	struct fixture *f = *state;

	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		heap_alloc(f->heap, 8);
		f->roots[0] = (char *)heap_alloc(f->heap, sizes[i]) + sizes[i] - 1;
		heap_alloc(f->heap, 8);
		assert_int_equal(live_bytes(f), heap_footprint(sizes[i]));
	}
}

static void blocks_and_arenas_are_roots_until_freed(void **state)
{
	struct fixture *f = *state;
	struct heap *arena = heap_new();
	VEC(void *) list = {0};

	*(void **)heap_alloc(arena, sizeof(void *)) = heap_alloc(f->heap, 16);
	for (int i = 0; i < 1000; i++)
		vec_push(&list, heap_alloc(f->heap, 8));
	assert_int_equal(live_bytes(f), heap_footprint(16) + 1000 * heap_footprint(8));
	vec_free(&list);
	assert_int_equal(live_bytes(f), heap_footprint(16));
	heap_free(arena);
	assert_int_equal(live_bytes(f), 0);
}

static void a_weak_pointer_is_cleared_when_its_target_dies(void **state)
{
	struct fixture *f = *state;
	char **words = f->roots[0] = heap_alloc_as(f->heap, 3 * sizeof *words, HEAP_TWO_WEAK);

	words[0] = f->roots[1] = heap_dup(f->heap, "held", 4);
	words[1] = heap_dup(f->heap, "weak", 4);
	words[2] = heap_dup(f->heap, "strong", 6);
	collector_run();
	assert_string_equal(words[0], "held");
	assert_null(words[1]);
	assert_string_equal(words[2], "strong");
}

static void bytes_keep_nothing_alive_and_garbage_is_overwritten(void **state)
{
	struct fixture *f = *state;
	char *garbage = memset(heap_alloc(f->heap, 800), 'x', 800);

	f->roots[0] = heap_dup_bytes(f->heap, (const char *)&garbage, sizeof garbage);
	assert_in_range(live_bytes(f), 8, heap_footprint(16));
	ASAN_UNPOISON_MEMORY_REGION(garbage, 800);
	assert_int_not_equal(garbage[799], 'x');
}

struct node {
	struct node *next;
	size_t n;
	unsigned char bytes[]; /* n times the low byte of n */
};

static void assert_intact(const struct node *list)
{
	for (; list; list = list->next)
		for (size_t i = 0; i < list->n; i++)
			assert_int_equal(list->bytes[i], list->n & 0xff);
}

static void random_lists_stay_intact_while_holes_are_reused(void **state)
{
	struct fixture *f = *state;
	struct prng g = {test_seed(1)};

	for (int i = 1; i <= 20000; i++) {
		size_t n = (size_t)prng_below(&g, (uint64_t)1 << prng_below(&g, 13));
		struct node *node = heap_alloc(f->heap, sizeof *node + n);
		*node = (struct node){i % 8 ? f->roots[prng_below(&g, ROOTS)] : NULL, n};
		memset(node->bytes, (int)(n & 0xff), n);
		f->roots[prng_below(&g, ROOTS)] = node;
		if (i % 200)
			continue;
		assert_in_range(live_bytes(f), 1, 1 << 20);
		for (size_t k = 0; k < ROOTS; k++)
			assert_intact(f->roots[k]);
	}
}

static void lists_stay_intact_while_empty_blocks_are_freed(void **state)
{
	collector_stress(0);
	random_lists_stay_intact_while_holes_are_reused(state);
}

static void a_collection_finishes_the_sweep_of_the_one_before(void **state)
{
	struct fixture *f = *state;
	void **parent = f->roots[0] = heap_alloc(f->heap, 8);

	collector_stress(0);
	*parent = heap_alloc(f->heap, 16);
	assert_int_equal(live_bytes(f), heap_footprint(8) + heap_footprint(16));
	*parent = NULL;
	assert_int_equal(live_bytes(f), heap_footprint(8));
}

static void a_long_string_takes_the_place_of_a_dead_one_of_its_size(void **state)
{
	static const char value[1100] = "value";
	struct fixture *f = *state;

	collector_stress(0);
	f->roots[0] = heap_dup_bytes(f->heap, value, sizeof value);
	const char *dead = heap_dup_bytes(f->heap, value, sizeof value);
	f->roots[1] = heap_dup_bytes(f->heap, value, sizeof value);
	collector_run();
	assert_ptr_not_equal(heap_alloc(f->heap, 8), dead);
	assert_ptr_equal(heap_dup_bytes(f->heap, value, sizeof value), dead);
	assert_memory_equal(f->roots[1], value, sizeof value);
}

static void a_vector_releases_its_dropped_front(void **state)
{
	enum { WINDOW = 100 };
	struct fixture *f = *state;

	for (uint64_t i = 0; i < 40000; i++) {
		pvec_push(&f->vector, f->heap, heap_dup(f->heap, &i, sizeof i));
		if (i >= WINDOW)
			pvec_drop_front(&f->vector, i - WINDOW);
	}
	assert_in_range(live_bytes(f), 1, 1000 * heap_footprint(8));
	for (uint64_t i = f->vector.first; i < f->vector.end; i++)
		assert_memory_equal(pvec_get(&f->vector, i), &i, sizeof i);
}

/* ---- stores ---- */

static void write_key(struct mvcc *m, struct bytes key, bool deletes)
{
	struct mvcc_txn t;

	mvcc_txn_begin(&t, m, NULL);
	if (deletes)
		mvcc_txn_delete_range(&t, (struct key_range){.key = key});
	else
		mvcc_txn_put(&t, key, BYTES("value"), 0);
	mvcc_txn_end(&t);
	mvcc_txn_free(&t);
}

static void compacted_rows_are_freed_although_an_old_copy_exists(void **state)
{
	struct fixture *f = *state;
	struct mvcc *now = &f->stores[0], *old = &f->stores[1];

	mvcc_init(now, f->heap);
	write_key(now, BYTES("k"), false);
	heap_freeze(f->heap);
	*old = *now;
	for (int i = 1; i <= 50000; i++) {
		write_key(now, BYTES("k"), false);
		if (i % 100 == 0)
			mvcc_compact(now, now->current_rev, NULL);
	}
	assert_in_range(live_bytes(f), 1, 200000);
	assert_int_equal(mvcc_get(now, BYTES("k"), 0)->version, 50001);
	write_key(old, BYTES("k"), false);
	assert_int_equal(mvcc_get(old, BYTES("k"), 0)->version, 2);
}

static void a_kept_tombstone_still_knows_its_generation(void **state)
{
	struct fixture *f = *state;
	struct mvcc *m = &f->stores[0];
	struct key_index_view view;

	mvcc_init(m, f->heap);
	m->keep_tombstone_at_compact = true;
	write_key(m, BYTES("k"), false);
	for (int i = 0; i < 4 * PVEC_WIDTH; i++)
		write_key(m, BYTES("other"), false);
	write_key(m, BYTES("k"), true);
	mvcc_compact(m, m->current_rev, NULL);
	for (int i = 0; i < PVEC_WIDTH; i++)
		write_key(m, BYTES("other"), false);
	collector_run();
	assert_true(mvcc_index_seek(m, BYTES("k"), &view));
	assert_int_equal(view.generations[0].created, 2);
}

static void a_deferred_hash_is_that_of_the_store_before_its_compaction(void **state)
{
	struct fixture *f = *state;
	struct mvcc *m = &f->stores[0];
	uint32_t expected;

	mvcc_init(m, f->heap);
	for (char key = 1; key < 100; key++)
		write_key(m, (struct bytes){&key, 1}, false);
	mvcc_compact(m, m->current_rev, NULL);
	write_key(m, BYTES("a"), false);
	assert_int_equal(mvcc_hash(m, m->current_rev, &expected), ERR_NONE);
	assert_true(compaction_hash_take(&f->hash, m, m->current_rev));
	assert_non_null(f->hash.store);
	for (char key = 1; key < 100; key++) {
		mvcc_compact(m, m->current_rev, NULL);
		write_key(m, (struct bytes){&key, 1}, key % 2);
	}
	collector_run();
	assert_int_equal(compaction_hash_value(&f->hash), expected);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    TEST(a_pointer_to_the_last_byte_keeps_exactly_that_object),
	    TEST(blocks_and_arenas_are_roots_until_freed),
	    TEST(a_weak_pointer_is_cleared_when_its_target_dies),
	    TEST(bytes_keep_nothing_alive_and_garbage_is_overwritten),
	    TEST(random_lists_stay_intact_while_holes_are_reused),
	    TEST(lists_stay_intact_while_empty_blocks_are_freed),
	    TEST(a_collection_finishes_the_sweep_of_the_one_before),
	    TEST(a_long_string_takes_the_place_of_a_dead_one_of_its_size),
	    TEST(a_vector_releases_its_dropped_front),
	    TEST(compacted_rows_are_freed_although_an_old_copy_exists),
	    TEST(a_kept_tombstone_still_knows_its_generation),
	    TEST(a_deferred_hash_is_that_of_the_store_before_its_compaction),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
