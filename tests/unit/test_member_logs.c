/* The members' logs: copies, and their memory.  conformance/logs checks their text. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/memory/collector.h"
#include "shell_help.h"

static void a_copy_has_a_log_of_its_own(void **)
{
	struct shell *s = shell_with(3);

	say(s, "kill S1");
	struct shell *copy = shell_copy(s);
	uint64_t count = s->w->logs.count;

	say(copy, "wait 3");
	assert_int_equal(s->w->logs.count, count);
	say(s, "wait 3");
	assert_non_null(strstr(say(s, "show logs"), "S2 became leader at term 2"));
	assert_string_equal(say(s, "show logs"), say(copy, "show logs"));
	shell_free(copy);
	shell_free(s);
}

static size_t live_bytes(const struct shell *s)
{
	collector_run();
	return s->w->heap->used;
}

/* S3 campaigns alone, and logs several lines a second.  Both measurements are at the end of a list. */
static void memory_is_bounded(void **)
{
	struct shell *s = shell_with(3);
	const struct member_log *log = &s->w->logs.of[2];
	size_t bytes[2];

	say(s, "kill S1 S2");
	for (int i = 0; i < 2; i++) {
		uint64_t lines = (i ? 12 : 3) * LOG_LIST_LINES - 20;

		while (log->count < lines)
			say(s, "wait 1");
		bytes[i] = live_bytes(s);
	}
	assert_int_equal(member_log_dropped(log), 10 * LOG_LIST_LINES);
	assert_in_range(bytes[1], LOG_LIST_LINES * sizeof(struct log_line), bytes[0] * 11 / 10);
	assert_non_null(strstr(say(s, "show logs"), "note: the first 10000 lines of S3's log"));
	shell_free(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_copy_has_a_log_of_its_own),
	    cmocka_unit_test(memory_is_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
