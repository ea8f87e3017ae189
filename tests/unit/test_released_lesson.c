/* The web page stores a student's work as the JSON of lesson_write.  A release's JSON must still open. */
#include "../suite/assert_text.h"

#include "base/text_form.h"
#include "session/interactive/lesson.h"
#include "session/player/exercises.h"

/* Release 50bf0d9f wrote the file after a successful `submit` in the exercise counter. */
static void a_submitted_program_is_still_solved(void **state)
{
	struct session_options options = {0};
	struct buf json = {0}, err = {0};

	(void)state;
	assert_int_equal(text_read_file(&json, "tests/golden/released/50bf0d9f/submitted.json"), 0);
	config_init(&options.cfg);
	struct session *s = session_new(&options, &err);

	assert_true(lesson_open(s, buf_bytes(&json), &err));
	assert_string_equal(buf_str(&err), "");
	assert_true(player_has_solved(session_player(s)));
	session_free(s);
	buf_free(&json);
	buf_free(&err);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_submitted_program_is_still_solved),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
