/* Sharing an index never changes what a store holds (etcd/mvcc/index.h): stores that lag, go back and
 * differ are compared with stores that did the same alone.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "base/sum/hash.h"
#include "etcd/mvcc/mvcc.h"

enum { STORES = 5, STEPS = 3000, KEYS = 150 };

/* A store, and the numbers from which its steps were drawn. */
struct life {
	struct mvcc m;
	uint32_t lots[STEPS];
	size_t n;
};

static const char values[2 * ROW_VALUE_INSIDE] = "a value that is short or long";

static void write_key(struct mvcc_txn *t, uint64_t lot)
{
	char key[16];

	snprintf(key, sizeof key, "/k%u", (unsigned)(lot / 16 % KEYS));
	if (lot % 4 == 0)
		mvcc_txn_delete_range(t, (struct key_range){.key = bytes_of(key)});
	else
		mvcc_txn_put(t, bytes_of(key), (struct bytes){values, lot % sizeof values},
			     lot % 7 == 0);
}

static void step(struct mvcc *m, uint32_t lot, struct row_memo *memo)
{
	struct mvcc_txn t;

	if (lot % 701 == 0)
		mvcc_compact(m, m->current_rev - lot % 5, NULL);
	if (lot % 1999 == 0 && mvcc_row_count(m))
		mvcc_corrupt(m, lot % mvcc_row_count(m), BYTES(""));
	mvcc_txn_begin(&t, m, memo);
	for (uint32_t i = 0; i <= lot % 3; i++)
		write_key(&t, hash_mix(lot, i));
	mvcc_txn_end(&t);
	mvcc_txn_free(&t);
}

static void expect_same_key(const struct mvcc *a, const struct mvcc *b, uint64_t i)
{
	struct key_index_view x, y;

	assert_true(mvcc_index_at(a, i, &x));
	assert_true(mvcc_index_at(b, i, &y));
	assert_true(bytes_eq(x.key, y.key) && bytes_eq(row_value(x.latest), row_value(y.latest)));
	assert_int_equal(x.latest->main, y.latest->main);
	assert_int_equal(row_sub(x.latest), row_sub(y.latest));
	assert_int_equal(x.ngenerations, y.ngenerations);
	assert_ptr_equal(mvcc_get(a, x.key, 0), row_is_tombstone(x.latest) ? NULL : x.latest);
}

static void expect_as_alone(const struct life *l)
{
	struct row_list all = {0};
	struct mvcc alone;

	mvcc_init(&alone, heap_new());
	for (size_t i = 0; i < l->n; i++)
		step(&alone, l->lots[i], NULL);
	uint32_t hash[2] = {0};
	assert_int_equal(mvcc_hash(&l->m, 0, &hash[0]), mvcc_hash(&alone, 0, &hash[1]));
	assert_int_equal(hash[0], hash[1]);
	assert_int_equal(mvcc_index_count(&l->m), mvcc_index_count(&alone));
	for (uint64_t i = 0; i < mvcc_index_count(&alone); i++)
		expect_same_key(&l->m, &alone, i);
	mvcc_range(&l->m, (struct key_range){BYTES("\0"), BYTES("\0")}, 0, 0, &all);
	assert_int_equal(all.count, alone.live_keys);
	vec_free(&all.rows);
	heap_free(alone.heap);
}

static void live(uint64_t seed)
{
	struct life *lives = xcalloc(STORES, sizeof *lives);
	struct heap *h = heap_new();
	struct row_memo memo = {0};

	for (size_t i = 0; i < STORES; i++)
		mvcc_init(&lives[i].m, h);
	for (uint64_t round = 0; round < 80; round++) {
		uint64_t lot = hash_mix(seed, round);
		struct life *l = &lives[lot % STORES];
		if (lot / 8 % 4 == 0) {
			heap_freeze(h);
			*l = lives[lot / 64 % STORES];
		}
		for (uint64_t n = lot / 512 % 300; n > 0 && l->n < STEPS; n--, l->n++) {
			bool differs = n == 1 && lot % 13 == 0;
			l->lots[l->n] = (uint32_t)hash_mix(seed, l->n) + differs;
			step(&l->m, l->lots[l->n], &memo);
		}
		if (round % 4 == 0)
			expect_as_alone(&lives[round % STORES]);
	}
	heap_free(h);
	free(lives);
}

static void shared_stores_hold_what_they_would_alone(void **)
{
	for (uint64_t seed = 1; seed <= 12; seed++)
		live(test_seed(seed));
}

/* Bytes a row for so many members, with a checkpoint every so many puts (0: none). */
static size_t bytes_a_row(size_t members, unsigned checkpoints, size_t value)
{
	enum { ROWS = 40000 };
	struct heap *h = heap_new();
	struct row_memo memo = {0};
	struct mvcc m[3];
	struct mvcc_txn t;
	char key[16];

	for (size_t k = 0; k < members; k++)
		mvcc_init(&m[k], h);
	for (unsigned i = 0; i < ROWS; i++) {
		snprintf(key, sizeof key, "/key%07u", i * 7919 % (ROWS / 2));
		for (size_t k = 0; k < members; k++) {
			mvcc_txn_begin(&t, &m[k], members > 1 ? &memo : NULL);
			mvcc_txn_put(&t, bytes_of(key), (struct bytes){values, value}, 0);
			mvcc_txn_end(&t);
			mvcc_txn_free(&t);
		}
		if (checkpoints && i % checkpoints == 0)
			heap_freeze(h);
	}
	size_t bytes = h->used / ROWS - HEAP_RED_ZONE; /* each row is one object */
	heap_free(h);
	return bytes;
}

static void members_and_checkpoints_cost_little(void **)
{
	assert_in_range(bytes_a_row(1, 0, 64), 75, 130);
	assert_in_range(bytes_a_row(3, 0, 64), 75, 165);
	assert_in_range(bytes_a_row(3, 250, 64), 75, 240);
	assert_in_range(bytes_a_row(3, 0, sizeof values), 11, 165); /* the entry keeps the value */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(shared_stores_hold_what_they_would_alone),
	    cmocka_unit_test(members_and_checkpoints_cost_little),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
