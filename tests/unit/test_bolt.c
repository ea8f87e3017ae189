/* Databases of real members (tests/fixtures), page by page; and what is left of broken ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "datadir/bbolt/bolt.h"

enum { PAGE = 4096, DIGEST = 32 };

static const char *const fixtures[] = {"plain",
				       "history",
				       "history-35",
				       "leases",
				       "kubernetes",
				       "tombstone-at-compact-34",
				       "tombstone-at-compact-35"};

static void read_fixture(struct buf *out, const char *name, const char *ending)
{
	char path[128];

	snprintf(path, sizeof path, "tests/fixtures/%s%s", name, ending);
	assert_int_equal(buf_read_file(out, path), 0);
}

/* How many rows every bucket has, as the descriptions say it, and how many there are. */
static size_t list_buckets(struct buf *out, const struct bolt *b, struct bolt_reach *reach)
{
	struct bolt_walk root, w;
	struct bolt_row bucket, row;
	size_t all = 0;

	for (bolt_walk_root(&root, b, reach); bolt_next(&root, &bucket);) {
		size_t n = 0;
		for (bolt_walk_bucket(&w, b, reach, &bucket); bolt_next(&w, &row); n++)
			assert_true(row.key.n > 0);
		buf_printf(out, "bucket %.*s: %zu entries\n", (int)bucket.key.n, bucket.key.p, n);
		all += n;
	}
	return all;
}

static void test_what_the_descriptions_say(void **)
{
	for (size_t i = 0; i < sizeof fixtures / sizeof *fixtures; i++) {
		struct buf file = {0}, about = {0}, got = {0}, why = {0};
		struct bolt_reach reach = {0};
		struct bolt b;
		char head[96];

		read_fixture(&file, fixtures[i], ".db");
		read_fixture(&about, fixtures[i], ".txt");
		assert_true(bolt_open(&b, buf_bytes(&file), &reach, &why));
		snprintf(head, sizeof head, "page size %zu, %zu pages in file, txid %llu\n",
			 b.page_size, (file.n - DIGEST) / b.page_size, (unsigned long long)b.txid);
		assert_non_null(strstr(buf_str(&about), head));
		list_buckets(&got, &b, &reach);
		assert_int_equal(reach.nfaults, 0);
		for (char *line = strtok(got.p, "\n"); line; line = strtok(NULL, "\n"))
			assert_non_null(strstr(buf_str(&about), line));
		bolt_reach_free(&reach);
		buf_free(&file);
		buf_free(&about);
		buf_free(&got);
	}
}

/* The rows that are left of a database, and the first fault. */
static size_t rows_left(struct bytes file, struct bolt_fault *fault)
{
	struct buf out = {0}, why = {0};
	struct bolt_reach reach = {0};
	struct bolt b;

	assert_true(bolt_open(&b, file, &reach, &why));
	size_t n = list_buckets(&out, &b, &reach);
	*fault = reach.nfaults ? reach.faults[0] : (struct bolt_fault){0};
	bolt_reach_free(&reach);
	buf_free(&out);
	return n;
}

static void test_one_broken_page_costs_its_rows_alone(void **)
{
	struct buf file = {0};
	struct bolt_fault fault;
	size_t some = 0;

	read_fixture(&file, "kubernetes", ".db");
	size_t all = rows_left(buf_bytes(&file), &fault);
	assert_null(fault.what);
	for (size_t page = 2; page < file.n / PAGE; page++) {
		char *flags = file.p + page * PAGE + 8, old = *flags;
		*flags = 64;
		size_t left = rows_left(buf_bytes(&file), &fault);
		assert_int_equal(left < all, fault.what != NULL);
		if (fault.what) {
			assert_int_equal(fault.page, page);
			assert_string_equal(fault.what, "it is neither a branch nor a leaf");
		}
		some += left > 0 && left < all;
		*flags = old;
	}
	assert_true(some > 0);
	buf_free(&file);
}

static void test_the_other_meta_page_is_used(void **)
{
	struct buf file = {0};
	struct bolt_fault fault;

	read_fixture(&file, "history", ".db");
	for (uint64_t page = 0; page < 2; page++) {
		file.p[page * PAGE + 40] ^= 1;
		assert_true(rows_left(buf_bytes(&file), &fault) > 0);
		assert_int_equal(fault.page, page);
		assert_string_equal(fault.what, "its checksum is wrong");
		file.p[page * PAGE + 40] ^= 1;
	}
	buf_free(&file);
}

static void test_any_length_is_read_or_refused(void **)
{
	struct buf file = {0}, why = {0}, out = {0};

	read_fixture(&file, "leases", ".db");
	for (size_t n = 0; n < file.n - DIGEST; n += 61) {
		struct bolt_reach reach = {0};
		char *exact = malloc(n + !n); /* a sanitizer sees who reads behind it */
		struct bolt b;

		memcpy(exact, file.p, n);
		if (bolt_open(&b, (struct bytes){exact, n}, &reach, &why)) {
			list_buckets(&out, &b, &reach);
			assert_true(reach.nfaults > 0);
		} else {
			assert_true(n < 80);
			assert_non_null(strstr(buf_str(&why), "it is truncated"));
		}
		bolt_reach_free(&reach);
		free(exact);
	}
	buf_free(&file);
	buf_free(&why);
	buf_free(&out);
}

static void test_a_tree_that_leads_to_itself_ends(void **)
{
	struct buf file = {0};
	struct bolt_fault fault;
	struct bolt_reach reach = {0};
	struct buf why = {0};
	struct bolt b;

	read_fixture(&file, "history", ".db");
	assert_true(bolt_open(&b, buf_bytes(&file), &reach, &why));
	char *root = file.p + b.root * PAGE;
	root[8] = 1; /* a branch now, whose first child is itself */
	root[10] = 1;
	memcpy(root + 16 + 8, root, 8);
	assert_int_equal(rows_left(buf_bytes(&file), &fault), 0);
	assert_int_equal(fault.page, b.root);
	assert_string_equal(fault.what, "it is referenced more than once");
	bolt_reach_free(&reach);
	buf_free(&file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_what_the_descriptions_say),
	    cmocka_unit_test(test_one_broken_page_costs_its_rows_alone),
	    cmocka_unit_test(test_the_other_meta_page_is_used),
	    cmocka_unit_test(test_any_length_is_read_or_refused),
	    cmocka_unit_test(test_a_tree_that_leads_to_itself_ends),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
