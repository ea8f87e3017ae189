/* The course on the screen: its order, D, and the progress that a later session finds. */
#include "pty.h"

#include "../../suite/assert_text.h"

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
	press(s, "\033");
	press(s, "D");
	assert_shows(s, "Demo 3 Compaction");
	press(s, "d");
	assert_shows(s, "2 of 25 done");
	assert_shows(s, " 2√ Revisions");
	assert_shows(s, ">  3  Compaction");
	press(s, "2\rD"); /* a number does not leave the course */
	assert_shows(s, "Exercise 1");
	stop(s);
	s = start(80, 24, (const char *const[]){"demo", "course", NULL});
	sync_screen(s);
	assert_shows(s, "Exercise 1");
	press(s, "3\r3\r4\r1\r4\rd");
	assert_shows(s, "3 of 25 done");
	stop(s);
}

static void another_lesson_does_not_end_the_course(void **state)
{
	struct seen *s = start(80, 24, NULL);

	(void)state;
	sync_screen(s);
	press(s, " ");
	assert_shows(s, "Writes: Demo 1 ");
	press(s, ":demo 20\rdemo 5\r");
	assert_shows(s, "Transactions: Demo 5 ");
	press(s, "demos next\r");
	assert_shows(s, "Exercise 3 ");
	stop(s);
}

static void without_the_course_demos_follow_by_number(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "5", NULL});

	(void)state;
	sync_screen(s);
	press(s, "D");
	assert_shows(s, "etcdscope  Demo 6 ");
	stop(s);
}

static void space_starts_the_course_during_the_opening_animation(void **state)
{
	static const char *const motion[] = {"ETCDSCOPE_MOTION", "on", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, NULL, motion);

	(void)state;
	while (!shows(s, "A write is committed"))
		assert_true(pump(s, PATIENCE_MS));
	press(s, " ");
	assert_shows(s, "Writes: Demo 1 ");
	stop(s);
}

static void a_final_whatif_table_names_the_key_for_the_next_lesson(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "8", NULL});

	(void)state;
	sync_screen(s);
	press(s, "Gend\r");
	assert_shows(s, "WHAT IF");
	assert_shows(s, "D next lesson");
	press(s, "D");
	assert_shows(s, "Demo 9 ");
	stop(s);
}

static void a_whatif_table_keeps_the_header_of_its_lesson(void **state)
{
	struct seen *s = start(80, 24, NULL);

	(void)state;
	sync_screen(s);
	press(s, " :demo 8\rgoto end\r");
	assert_shows(s, "Failures: Demo 8 Leader crash   step 11 of 11");
	assert_shows(s, "a fault hits `put /registry/pods/default/web-1 v3` and lasts 6 s");
	assert_shows(s, "whether the write took effect");
	assert_lacks(screen_text(s), "etcd 3.4");
	stop(s);
}

static void a_solved_prediction_ticks_every_answer(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "e1", NULL});

	(void)state;
	sync_screen(s);
	press(s, "3\r3\r4\r1\r4\r");
	assert_shows(s, "√ A put of an unchanged value");
	assert_shows(s, "√ The version of a recreated key");
	assert_shows(s, "5 of 5 answers are right.");
	stop(s);
}

static void the_first_help_page_says_how_to_look_up_a_term(void **state)
{
	struct seen *s = start(80, 24, NULL);

	(void)state;
	sync_screen(s);
	press(s, "?");
	assert_shows(s, "`help TERM`");
	stop(s);
}

static void scrolling_stops_when_the_end_of_a_text_is_visible(void **state)
{
	struct seen *s = start(80, 24, (const char *const[]){"demo", "1", NULL});

	(void)state;
	sync_screen(s);
	press(s, ":help quorum\r");
	assert_shows(s, "A quorum is");
	press(s, " jj");
	assert_shows(s, "A quorum is");
	press(s, "\033");
	press(s, ":show limits\r");
	assert_shows(s, "more: PgDn");
	press(s, "\033OF"); /* End */
	assert_lacks(screen_text(s), "more: PgDn");
	press(s, "k");
	assert_shows(s, "more: PgDn");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(space_starts_the_course_during_the_opening_animation),
	    cmocka_unit_test(another_lesson_does_not_end_the_course),
	    cmocka_unit_test(the_course_mixes_demos_and_exercises),
	    cmocka_unit_test(without_the_course_demos_follow_by_number),
	    cmocka_unit_test(a_final_whatif_table_names_the_key_for_the_next_lesson),
	    cmocka_unit_test(a_whatif_table_keeps_the_header_of_its_lesson),
	    cmocka_unit_test(a_solved_prediction_ticks_every_answer),
	    cmocka_unit_test(the_first_help_page_says_how_to_look_up_a_term),
	    cmocka_unit_test(scrolling_stops_when_the_end_of_a_text_is_visible),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
