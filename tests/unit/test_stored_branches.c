/* The page's stored session keeps every branch after corrections in the middle of a script, and in a
 * run of whatif. */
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
static void a_branch_keeps_a_command_that_its_parent_has_lost(void **)
{
	struct session *typed = begin_at_terminal(), *opened = begin_at_terminal();
	struct buf stored = {0}, err = {0};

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

static void the_empty_branch_of_undo_is_kept(void **)
{
	struct session *typed = begin_at_terminal(), *opened = begin_at_terminal();
	struct buf stored = {0}, err = {0};

	type(typed, "put a 1; put a 2; put a 3; undo; undo");
	lesson_write(session_player(typed), LESSON_ALL_BRANCHES, &stored);
	assert_true(lesson_open(opened, buf_bytes(&stored), &err));
	assert_string_equal(player_branch_name(session_player(opened)), "b");
	assert_branch(opened, "b", "put a 1\n");
	type(opened, "continue");
	assert_string_equal(player_command_text(session_player(opened)), "put a 2");
	session_free(typed);
	session_free(opened);
	buf_free(&stored);
	buf_free(&err);
}

static void put_commands_so_far(struct buf *out, const struct player *p)
{
	for (size_t i = 0; i < player_inputs_begun(p); i++)
		if (player_input_at(p, i).text)
			buf_printf(out, "%s\n", player_input_at(p, i).text);
}

static void assert_reopens_in_place(struct session *typed, enum lesson_content content)
{
	struct session *opened = begin_at_terminal();
	struct buf stored = {0}, err = {0}, before = {0}, after = {0};

	lesson_write(session_player(typed), content, &stored);
	assert_true(lesson_open(opened, buf_bytes(&stored), &err));
	put_commands_so_far(&before, session_player(typed));
	put_commands_so_far(&after, session_player(opened));
	assert_string_equal(buf_str(&after), buf_str(&before));
	session_free(opened);
	buf_free(&stored);
	buf_free(&err);
	buf_free(&before);
	buf_free(&after);
}

static void places_in_a_run_of_whatif_are_kept(void **)
{
	static const char *const lines[] = {"whatif --open=1,1 put k v",
					    "goto 2",
					    "goto 3",
					    "goto 4",
					    "get a",
					    "goto 2",
					    "put z 1",
					    "branch b; goto 3",
					    "restart S1",
					    "whatif --open=1,1 put j v",
					    "goto 6",
					    "get j",
					    "goto 2",
					    "goto 1",
					    "branch b; goto 1",
					    "put y 1"};
	struct session *s = begin_at_terminal();

	type(s, "put a old");
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		type(s, lines[i]);
		assert_reopens_in_place(s, LESSON_ALL_BRANCHES);
		assert_reopens_in_place(s, LESSON_CURRENT);
	}
	session_free(s);
}

static void narration_keeps_its_place_in_a_run_of_whatif(void **)
{
	struct session *typed = begin_at_terminal(), *opened = begin_at_terminal();
	struct buf stored = {0}, err = {0}, script = {0};

	type(typed, "put a 1; whatif --open=1,1 put k v");
	type(typed, "goto 2; say 'Sent.'; goto 3; say Waited.");
	lesson_write(session_player(typed), LESSON_ALL_BRANCHES, &stored);
	assert_true(lesson_open(opened, buf_bytes(&stored), &err));
	player_write(session_player(opened), &script, false);
	assert_contains(buf_str(&script), "put k v\n# Sent.\n");
	assert_contains(buf_str(&script), "wait 6\n# Waited.\n");
	session_free(typed);
	session_free(opened);
	buf_free(&stored);
	buf_free(&err);
	buf_free(&script);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_branch_keeps_a_command_that_its_parent_has_lost),
	    cmocka_unit_test(the_empty_branch_of_undo_is_kept),
	    cmocka_unit_test(places_in_a_run_of_whatif_are_kept),
	    cmocka_unit_test(narration_keeps_its_place_in_a_run_of_whatif),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
