/* Each container beside a plain array that does the same slowly, under random changes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "etcd/api/range_tree.h"
#include "base/agenda.h"
#include "base/sum/hash.h"
#include "base/queue.h"

enum { IDS = 200, ROUNDS = 20000 };

static uint64_t draw(uint64_t round, uint64_t which, uint64_t below)
{
	return hash_mix(hash_mix(test_seed(round), which), round) % below;
}

static void an_agenda_knows_what_is_first(void **)
{
	struct agenda a = {0}, copy;
	int64_t plain[IDS] = {0}; /* 0: not there */

	for (uint64_t i = 0; i < ROUNDS; i++) {
		uint64_t id = i % 3 ? draw(i, 0, IDS) : agenda_first(&a).id;
		plain[id] = draw(i, 1, 3) ? 1 + (int64_t)draw(i, 2, 50) : 0;
		if (plain[id])
			agenda_set(&a, id, plain[id]);
		else
			agenda_remove(&a, id);
		struct agenda_item first = {.at = INT64_MAX};
		for (uint64_t k = 0; k < IDS; k++)
			if (plain[k] && plain[k] < first.at)
				first = (struct agenda_item){plain[k], k};
		assert_int_equal(agenda_first(&a).at, first.at);
		assert_int_equal(agenda_first(&a).id, first.id);
		if (i % 1000 == 0) {
			agenda_copy(&copy, &a);
			agenda_free(&a);
			a = copy;
		}
	}
	agenda_free(&a);
}

static void a_queue_keeps_its_order(void **)
{
	QUEUE(uint64_t) q = {0};
	uint64_t plain[IDS];
	size_t n = 0;

	for (uint64_t i = 0; i < ROUNDS; i++) {
		size_t at = draw(i, 0, n + 1);
		if (at < n && draw(i, 1, IDS - 1) < n) {
			queue_remove(&q, at);
			memmove(plain + at, plain + at + 1, (--n - at) * sizeof i);
		} else if (n < IDS) {
			queue_insert(&q, at, i);
			memmove(plain + at + 1, plain + at, (n++ - at) * sizeof i);
			plain[at] = i;
		}
		assert_int_equal(q.n, n);
		assert_memory_equal(q.v, plain, n * sizeof i);
	}
	queue_free(&q);
}

static void a_reader_learns_that_it_has_missed_ids(void **)
{
	struct latest_ids l = {0};
	id_list got = {0};
	uint64_t read = 0, late = 0;

	for (uint64_t i = 0; i < LATEST_IDS; i++)
		latest_add(&l, 9 - i % 2);
	assert_true(latest_read(&l, &read, &got));
	assert_true(got.n == 2 && got.v[0] == 8 && got.v[1] == 9);
	latest_add(&l, 1);
	assert_false(latest_read(&l, &late, &got));
	assert_true(latest_read(&l, &read, &got) && got.n == 1);
	vec_free(&got);
}

struct ranges {
	struct range_tree tree;
	struct key_range plain[IDS]; /* without a key: not there */
};

static struct bytes letter(uint64_t i)
{
	return (struct bytes){&"\0abcdefghijklmnopqrstuvwxyz"[i], 1};
}

static void expect_matches(const struct ranges *r, struct bytes key)
{
	id_list got = {0};
	size_t n = 0;

	range_tree_match(&r->tree, key, &got);
	ids_sort(&got);
	for (uint64_t id = 0; id < IDS; id++)
		if (r->plain[id].key.n && key_range_has(r->plain[id], key))
			assert_true(n < got.n && got.v[n++] == id);
	assert_int_equal(n, got.n);
	vec_free(&got);
}

static void a_tree_and_its_past_find_their_ranges(void **)
{
	struct heap *h = heap_new();
	struct ranges now = {0}, past = now;

	for (uint64_t i = 0; i < ROUNDS; i++) {
		uint64_t id = draw(i, 0, IDS);
		struct key_range *r = &now.plain[id];
		if (r->key.n) {
			range_tree_remove(&now.tree, h, r->key, id);
			*r = (struct key_range){0};
		} else {
			*r = (struct key_range){letter(draw(i, 1, 27)),
						i % 2 ? letter(draw(i, 2, 27)) : BYTES("")};
			range_tree_set(&now.tree, h, (struct range_item){.range = *r, .id = id});
		}
		expect_matches(i % 2 ? &now : &past, letter(draw(i, 3, 27)));
		if (i % 100 == 0) {
			heap_freeze(h);
			past = now;
		}
	}
	heap_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(an_agenda_knows_what_is_first),
	    cmocka_unit_test(a_queue_keeps_its_order),
	    cmocka_unit_test(a_reader_learns_that_it_has_missed_ids),
	    cmocka_unit_test(a_tree_and_its_past_find_their_ranges),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
