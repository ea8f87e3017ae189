/* Exercises on the screen: finding them, GOALS, undo, hints, counterexamples and progress. */
#include <signal.h>

#include "pty.h"

#define LEFT "\033OD"
#define END "\033OF"
#define COMPARE_AND_SWAP "txn if 'mod(\"/n\") = \"$MOD\"' then 'put /n $((VALUE+1))'\r"

static struct seen *start_with(const char *first, const char *second)
{
	struct seen *s = start(80, 24, (const char *const[]){first, second, NULL});

	sync_screen(s);
	return s;
}

static void goals_follow_commands_and_undo(void **)
{
	struct seen *s = start_with("demo", "e14");

	assert_shows(s, "? Change /color to blue.");
	assert_shows(s, "> put /color red");
	assert_shows(s, "Allowed: get, put /color blue");
	press(s, ":del /color\r");
	assert_shows(s, "`del /color` is not allowed");
	press(s, "\025partition S3\rput /color blue\r");
	assert_shows(s, "√ The put of blue is acknowledged.");
	assert_shows(s, "· A read that starts later returns red.");
	assert_shows(s, "revision 3, which");
	press(s, "get /color --rev=2\r");
	assert_shows(s, "! A read with --rev asks for an old value");
	press(s, LEFT);
	assert_false(shows(s, "! A read with --rev"));
	assert_shows(s, "GOALS 1 of 2");
	press(s, "=");
	assert_shows(s, "Hint 1 of 2");
	press(s, "get /color --endpoints=S3 --consistency=s\r");
	assert_shows(s, "GOALS solved");
	press(s, "d");
	assert_shows(s, "14 √ A stale read");
	press(s, "qD");
	assert_shows(s, "Exercise 15");
	stop(s);
}

/* The grader rejects so large a value. */
static void goals_says_that_a_solution_is_not_kept(void **)
{
	struct seen *s = start_with("demo", "e15");

	press(s, "put a @repeat(1100000,x)\rpartition S1\rwait 1\r");
	assert_shows(s, "GOALS solved, not kept");
	press(s, ":back 3\r");
	press(s, "partition S1\rwait 1\r");
	assert_shows(s, "GOALS solved");
	assert_false(shows(s, "not kept"));
	stop(s);
}

static void space_names_the_keys_after_a_failure(void **)
{
	struct seen *s = start_with("demo", "e1");

	press(s, "9\r9\r9\r9\r9\r ");
	assert_shows(s, "! Not solved. r starts again; D opens the next lesson.");
	press(s, "r");
	assert_shows(s, "GOALS question 1 of 5");
	stop(s);

	s = start_with("demo", "e3");
	press(s, "put /primary db2\r ");
	assert_shows(s, "! This attempt has failed. ← steps back; `rewind` starts again.");
	stop(s);
}

static void the_menu_opens_a_prediction(void **)
{
	struct seen *s = start_with(NULL, NULL);

	assert_shows(s, "exercises");
	press(s, "d\t\t\t\r");
	assert_shows(s, "GOALS question 1 of 5");
	press(s, "3\r");
	assert_shows(s, "√ Right: 3.");
	press(s, " 4\r");
	assert_shows(s, "× Not 4, but 3.");
	assert_shows(s, "> del /b");
	press(s, "\033");
	press(s, "r");
	assert_shows(s, "GOALS question 1 of 5");
	press(s, " 2\r"); /* a new answer, not the earlier one again */
	assert_shows(s, "× Not 2, but 3.");
	assert_true(s->cursor_visible);
	press(s, "1\r 1\rsubmit 1\r1\r");
	assert_false(s->cursor_visible);
	assert_shows(s, "D next lesson");
	stop(s);
}

/* SPACE fills in "submit ". */
static void a_request_for_help_is_no_answer(void **)
{
	static const char *const requests[] = {" hint\r",     " =\r", " Hint!\r", " why\r",
					       " help put\r", " ?\r", " hint?\r", "why?\r"};

	for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
		struct seen *s = start_with("demo", "e1");

		press(s, requests[i]);
		press(s, "\033");
		press(s, ":\0253\r");
		assert_shows(s, "√ Right: 3.");
		assert_shows(s, "GOALS question 2 of 5");
		stop(s);
	}
}

static void a_word_is_rejected_where_the_answer_is_a_number(void **)
{
	static const char *const words[] = {"hlep", "skip", "idk", "submit 'S3'", "$", "idk;"};
	struct seen *s = start_with("demo", "e1");

	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		press(s, words[i]);
		press(s, "\r");
		assert_shows(s, "expected a number");
		assert_shows(s, "GOALS question 1 of 5");
		assert_false(shows(s, "Every put"));
	}
	press(s, "Three\r");
	assert_shows(s, "GOALS question 2 of 5");
	press(s, "four.\r");
	assert_shows(s, "× Not four");
	stop(s);
}

static void a_variable_can_hold_the_number(void **)
{
	static const char *const answers[] = {"$N", "submit $N", "submit \"${N}\""};

	for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
		struct seen *s = start_with("demo", "e1");

		press(s, "export N=3\r");
		press(s, answers[i]);
		press(s, "\r");
		assert_shows(s, "GOALS question 2 of 5");
		assert_false(shows(s, "× Not"));
		stop(s);
	}
}

static void undo_is_no_answer_but_back_is(void **)
{
	struct seen *s = start_with("demo", "e16");

	press(s, "4\r");
	press(s, " back\r");
	assert_shows(s, "× Not back, but S3.");
	press(s, " undo\r");
	assert_shows(s, "GOALS question 2 of 4");
	stop(s);
}

static void a_listed_answer_is_no_request_for_help(void **)
{
	struct buf path = {0};

	buf_printf(&path, "%s/words.scope", state_dir);
	create_file(path.p, "# Words\n#! exercise words predict\n#? Which word?\nput a 1\n"
			    "#! goal The word is right.\n#!   answer undo\n");
	struct seen *s = start_with("demo", path.p);

	press(s, " undo\r");
	assert_shows(s, "GOALS solved");
	stop(s);
	buf_free(&path);
}

static void a_lease_of_zero_meets_no_goal(void **)
{
	struct seen *s = start_with("demo", "e26");

	press(s, "put /services/web up --lease=0\r");
	assert_shows(s, "GOALS 0 of 2");
	press(s, "lease grant 5\rput /services/web up --lease=01\r");
	assert_shows(s, "GOALS 1 of 2");
	stop(s);
}

static void a_counterexample_is_stepped_through(void **)
{
	struct seen *s = start_with("demo", "e4");

	press(s, ":get /n\rput /n $((VALUE+1))\r");
	assert_shows(s, "2  put /n $((VALUE+1))");
	assert_shows(s, "Write a program that adds 1 to /n.");
	press(s, "submit\r");
	assert_shows(s, "fails in 3 of 6 schedules");
	assert_shows(s, "/n {2}");
	press(s, "  ");
	assert_shows(s, "│ put /n 6 → OK");
	assert_shows(s, "`get /n` prints /n 6, expected /n 7");
	press(s, ":edit 2\r");
	assert_shows(s, "> edit 2 put /n $((VALUE+1))");
	press(s, "\025edit 2 " COMPARE_AND_SWAP "retry if $TXN = FAILURE\rsubmit\r");
	assert_shows(s, "Holds in all 25 schedules");
	stop(s);
}

/* The first letter of `remove` is also the key that starts again. */
static void typing_is_input_before_and_after_a_counterexample(void **)
{
	struct seen *s = start_with("demo", "e19");

	assert_shows(s, "= hint");
	press(s, "get /n\rput /n 7\rsubmit\r");
	assert_false(s->cursor_visible);
	press(s, "=");
	assert_shows(s, "Hint 1 of");
	press(s, "r");
	assert_true(s->cursor_visible);
	press(s, "remove 2\r");
	assert_shows(s, "1  get /n");
	assert_false(shows(s, "2  put /n 7"));
	stop(s);
}

static void an_exercise_has_the_clock(void **)
{
	struct seen *s = start_with("demo", "e14");

	assert_shows(s, "ESC a clock");
	press(s, "partition S3\r\033");
	press(s, "a:");
	wait_until(s, shown_number(s, "clock ") > 0);
	press(s, "put /color blue\r");
	press(s, "get /color --endpoints=S3 --consistency=s");
	press(s, "\r");
	assert_shows(s, "GOALS solved");
	assert_false(s->cursor_visible);
	stop(s);
}

static void an_unfinished_program_comes_back(void **)
{
	struct seen *s = start_with("demo", "e13");

	press(s, ":get /lock\rinsert 1 get /report\r");
	type(s, "quit\r");
	ended(s);
	stop(s);
	s = start_with("demo", "e13");
	assert_shows(s, "2  get /lock");
	press(s, "\033");
	press(s, "r");
	assert_shows(s, "r again removes your whole program");
	assert_shows(s, "2  get /lock");
	press(s, "r");
	assert_false(shows(s, "2  get /lock"));
	press(s, LEFT);
	assert_shows(s, "2  get /lock");
	kill(s->pid, SIGKILL);
	ended(s);
	stop(s);
	s = start_with("--restore", NULL);
	assert_shows(s, "2  get /lock");
	assert_false(shows(s, "3  get /report"));
	stop(s);
}

static void the_next_exercise_follows_the_menu(void **)
{
	struct seen *s = start_with("demo", "e3");

	press(s, "\033");
	press(s, "D");
	assert_shows(s, "Exercise 25");
	press(s, "\033");
	press(s, "D");
	assert_shows(s, "Exercise 4 ");
	stop(s);
}

static void a_demo_offers_its_exercise(void **)
{
	struct seen *s = start_with("demo", "3");

	assert_false(shows(s, "`exercise "));
	press(s, END);
	assert_shows(s, "`exercise 2`");
	stop(s);
}

static void the_journal_restores_an_attempt(void **)
{
	struct seen *s = start_with("demo", "e20");

	press(s, ":get /n\r" COMPARE_AND_SWAP);
	kill(s->pid, SIGKILL);
	ended(s);
	stop(s);
	s = start_with("--restore", NULL);
	assert_shows(s, "Exercise 20");
	assert_shows(s, "2  txn if 'mod(\"/n\") = \"$MOD\"'");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(goals_follow_commands_and_undo),
	    cmocka_unit_test(goals_says_that_a_solution_is_not_kept),
	    cmocka_unit_test(space_names_the_keys_after_a_failure),
	    cmocka_unit_test(the_menu_opens_a_prediction),
	    cmocka_unit_test(a_request_for_help_is_no_answer),
	    cmocka_unit_test(a_word_is_rejected_where_the_answer_is_a_number),
	    cmocka_unit_test(a_variable_can_hold_the_number),
	    cmocka_unit_test(undo_is_no_answer_but_back_is),
	    cmocka_unit_test(a_listed_answer_is_no_request_for_help),
	    cmocka_unit_test(a_lease_of_zero_meets_no_goal),
	    cmocka_unit_test(a_counterexample_is_stepped_through),
	    cmocka_unit_test(typing_is_input_before_and_after_a_counterexample),
	    cmocka_unit_test(an_exercise_has_the_clock),
	    cmocka_unit_test(an_unfinished_program_comes_back),
	    cmocka_unit_test(the_next_exercise_follows_the_menu),
	    cmocka_unit_test(a_demo_offers_its_exercise),
	    cmocka_unit_test(the_journal_restores_an_attempt),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
