/* Which lines of a user's script count as kept when `save` merges waits and adds bare questions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "session/interactive/write/inclusion.h"

static bool keeps(const char *saved, const char *file)
{
	return script_includes_authored(bytes_of(saved), bytes_of(file));
}

static void merged_waits_are_kept(void **)
{
	assert_true(keeps("put a 1\nwait 300ms\n", "put a 1\nwait 100ms\nwait 200ms\n"));
	assert_true(keeps("wait 3500ms\nget a\n", "wait 1\nwait 2\nwait 500ms\nget a\n"));
	assert_true(keeps("wait 400ms\n", "wait 300ms\n")); /* a key has added to it */
}

static void a_shorter_or_moved_wait_is_lost(void **)
{
	assert_false(keeps("wait 200ms\n", "wait 100ms\nwait 200ms\n"));
	assert_false(keeps("wait 300ms\nget a\n", "wait 100ms\nget a\nwait 200ms\n"));
	assert_false(keeps("wait 6\n", "wait 5\n"));
	assert_false(keeps("wait 1000ms\n", "wait 1  # two items\n"));
}

static void a_bare_question_counts_only_if_it_is_authored(void **)
{
	assert_true(script_includes(BYTES("put a 1\n"), BYTES("#?\nput a 1\n")));
	assert_false(script_includes(BYTES("put a 1\n"), BYTES("#? Why?\nput a 1\n")));
	assert_false(keeps("put a 1\n", "#?\nput a 1\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(merged_waits_are_kept),
	    cmocka_unit_test(a_shorter_or_moved_wait_is_lost),
	    cmocka_unit_test(a_bare_question_counts_only_if_it_is_authored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
