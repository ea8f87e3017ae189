/* The course on the screen: its order, D, and the progress that a later session finds. */
#include "pty.h"

static void the_course_mixes_demos_and_exercises(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){NULL});

	(void)state;
	sync_screen(s);
	press(s, "d");
	assert_shows(s, "►Course◄");
	assert_shows(s, "0 of 25 done");
	press(s, "\rGend\r");
	assert_shows(s, "D next lesson");
	press(s, "DGend\r ");
	assert_shows(s, "D starts the next exercise: Count the revisions");
	press(s, "D");
	assert_shows(s, "Exercise 1");
	press(s, "D");
	assert_shows(s, "Demo 3 Compaction");
	press(s, "d");
	assert_shows(s, "2 of 25 done");
	assert_shows(s, " 2√ Revisions");
	assert_shows(s, ">  3  Compaction");
	press(s, "2\rD"); /* a number opens the demo outside the course */
	assert_shows(s, "Demo 3 Compaction");
	press(s, ":demo course\r");
	assert_shows(s, "Exercise 1");
	stop(s);
	s = start(80, 24, (const char *const[]){"demo", "course", NULL});
	sync_screen(s);
	assert_shows(s, "Exercise 1");
	press(s, " 3\r 3\r 4\r 1\r 4\rd");
	assert_shows(s, "3 of 25 done");
	stop(s);
}

static void d_leaves_the_course_with_another_lesson(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "course", NULL});

	(void)state;
	sync_screen(s);
	press(s, ":demo 5\rdemos next\r");
	assert_shows(s, "Demo 6 ");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_course_mixes_demos_and_exercises),
	    cmocka_unit_test(d_leaves_the_course_with_another_lesson),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
