/* The page's stored session keeps every branch after corrections in the middle of a script. */
#include "../suite/assert_text.h"

#include "session/interactive/lesson.h"
#include "session/interactive/session_state.h"

static struct session *begin_at_terminal(void)
{
	struct session_options options = {.remembers_version = true, .keeps_lessons = true};
	struct buf err = {0};

	config_init(&options.cfg);
	struct session *s = session_new(&options, &err);

	assert_non_null(s);
	buf_free(&err);
	return s;
}

static void type(struct session *s, const char *line)
{
	struct buf out = {0}, err = {0};

	assert_int_equal(session_exec(s, bytes_of(line), &out, &err), SESSION_OK);
	buf_free(&out);
	buf_free(&err);
}

static void assert_branch(struct session *s, const char *name, const char *expected)
{
	struct buf script = {0};

	assert_true(player_switch(session_player(s), name));
	player_write(session_player(s), &script, false);
	assert_string_equal(buf_str(&script), expected);
	buf_free(&script);
}

/* Branch b leaves main after `put x 1`, which main then loses to branch c. */
static void a_branch_keeps_a_command_that_its_parent_has_lost(void **state)
{
	struct session *typed = begin_at_terminal(), *opened = begin_at_terminal();
	struct buf stored = {0}, err = {0};

	(void)state;
	assert_true(session_load_text(typed, "two", BYTES("put a 1\nput b 1\n"), &err));
	type(typed, "goto 1; put x 1");
	type(typed, "# After x.");
	type(typed, "put y 1; undo; put w 1; undo 2; put z 1");
	lesson_write(session_player(typed), LESSON_ALL_BRANCHES, &stored);
	assert_true(lesson_open(opened, buf_bytes(&stored), &err));
	assert_string_equal(player_next_text(session_player(opened)), "put b 1");
	assert_branch(opened, "main", "put a 1\nput z 1\nput b 1\n");
	assert_branch(opened, "b", "put a 1\nput x 1\n# After x.\nput y 1\n");
	assert_branch(opened, "c", "put a 1\nput x 1\n# After x.\nput w 1\n");
	session_free(typed);
	session_free(opened);
	buf_free(&stored);
	buf_free(&err);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_branch_keeps_a_command_that_its_parent_has_lost),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
