/* Quiz and notes: the question first, without the numbers that would tell; then the
 * step with its answer.  Notes show the answer and what comes next. */
#include "pty.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const demo5[] = {"demo", "5", NULL};

static void a_step_has_two_halves(void **)
{
	struct seen *s = start(80, 24, demo5);

	sync_screen(s);
	press(s, "   Q");
	assert_shows(s, "step 3 of 7");
	assert_shows(s, "QUIZ  clock");
	press(s, " ");
	assert_shows(s, "step 4 of 7");
	assert_shows(s, "CLIENT B ");
	assert_shows(s, "\n > as B txn if mod(…/web-1) = 2 then put …/web-1 new,red else get "
			"…/web-1\n   ?\n");
	assert_false(shows(s, "header.revision"));
	assert_shows(s, "[3 txn  ] ?\n");
	assert_shows(s, "LEADER   revision ?");
	assert_shows(s, "STORE of S1  revision ?");
	assert_false(shows(s, "►REPLY"));
	assert_shows(s,
		     "? B's txn compares with 2 as well. What will the log index and revision be?");
	assert_false(shows(s, "= Log index 4 and revision 3"));
	press(s, "=");
	assert_shows(s, "= Log index 4 and revision 3");
	press(s, "=");
	press(s, " ");
	assert_shows(s, "step 4 of 7");
	assert_shows(s, "revision 3    [1 empty] [2 put  ] [3 txn  ] [4 txn  ]");
	assert_shows(s, "= Log index 4 and revision 3, because B's entry changes nothing.");
	assert_shows(s, "\n The log index is 4, but"); /* what has happened goes
									  before the question */
	press(s, " ");
	assert_shows(s, "step 5 of 7");
	press(s, "\033[D"); /* left: this step has not run */
	assert_shows(s, "step 4 of 7");
	assert_shows(s, "[4 txn  ]\n");
	press(s, "\033[D");
	assert_shows(s, "step 3 of 7");
	press(s, " :set quiz off\r");
	assert_false(shows(s, "QUIZ"));
	assert_shows(s, "[3 txn  ]\n");
	press(s, " ");
	assert_shows(s, "step 4 of 7");
	stop(s);
}

/* Of several commands the last one is what the client pane is about; a step may have none. */
static void it_names_the_command(void **)
{
	static const char *const demo17[] = {"demo", "17", NULL};
	struct seen *s = start(80, 24, demo17);

	sync_screen(s);
	press(s, "  Q ");
	assert_shows(s, "step 3 of 9");
	assert_shows(s, "CLIENT node-b ");
	assert_shows(s, "\n > as node-b put /data/x from-b");
	stop(s);
	s = start(80, 24, demo5);
	sync_screen(s);
	press(s, "    Q ");
	assert_shows(s, "no command in this step");
	stop(s);
}

static void notes_show_what_comes(void **)
{
	struct seen *s = start(80, 30, demo5);

	sync_screen(s);
	press(s, "   ");
	assert_false(shows(s, "= Log index 4"));
	press(s, "O");
	assert_shows(s, "? B's txn compares with 2");
	assert_shows(s, "\n = Log index 4 and revision 3, because B's entry changes nothing.\n");
	assert_shows(s, "\n > as B txn if 'mod(");
	press(s, ":set notes off\r");
	assert_false(shows(s, "= Log index 4"));
	press(s, ":set notes perhaps\r");
	assert_shows(s, "for notes: expected on|off");
	press(s, ":set trace ladder\r");
	assert_shows(s, "TRACE rows ");
	stop(s);
}

static void pgdn_can_step_everywhere(void **)
{
	struct seen *s = start(80, 24, demo5);

	sync_screen(s);
	press(s, "2\033[6~");
	assert_shows(s, "step 0 of 7");
	press(s, "\033\033\033:set pgdn step\r\0332\033[6~\033[6~\033[5~");
	assert_shows(s, "step 1 of 7");
	stop(s);
}

static void notes_omit_a_password(void **)
{
	struct seen *s = start(80, 30, demo5);

	sync_screen(s);
	press(s, ":user add kim\rhunter2\rhunter2\r");
	press(s, "set notes on\rback\r");
	assert_shows(s, "\n > user add kim");
	assert_false(shows(s, "hunter2"));
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_step_has_two_halves),	cmocka_unit_test(it_names_the_command),
	    cmocka_unit_test(notes_show_what_comes),	cmocka_unit_test(notes_omit_a_password),
	    cmocka_unit_test(pgdn_can_step_everywhere),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
