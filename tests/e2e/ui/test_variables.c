/* A command that fails while variables of etcdctl are exported names them, and `unset`. */
#include "pty.h"

#define NOTE "note: exported variables apply until"

static void the_screen_names_the_variable_of_a_rejected_command(void **)
{
	struct seen *s = start(80, 24, NULL);

	sync_screen(s);
	press(s, ":export ETCDCTL_ENDPOINTS=https://10.0.0.11:2379\rput a 1\r");
	assert_shows(s, NOTE " `unset ETCDCTL_ENDPOINTS`");
	press(s, "unset ETCDCTL_ENDPOINTS\rput a 1\r");
	assert_shows(s, "Entry 2 was committed");
	press(s, "export ETCDCTL_ENDPOINTS=S2\rget a --rev=9\r");
	assert_shows(s, "future revision");
	assert_lacks(screen_text(s), NOTE);
	stop(s);
}

static void the_prompt_prints_the_usage_hint_too(void **)
{
	struct seen *s = start(100, 24, (const char *const[]){"repl", NULL});

	wait_for(s, "S1> ");
	type(s, "export ETCDCTL_ENDPOINTS=S2\rget a --prefx\r");
	wait_until_shown(s, "Did you mean --prefix?");
	assert_shows(s, NOTE " `unset ETCDCTL_ENDPOINTS`");
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_screen_names_the_variable_of_a_rejected_command),
	    cmocka_unit_test(the_prompt_prints_the_usage_hint_too),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
