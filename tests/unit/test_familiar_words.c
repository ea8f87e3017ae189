/* The shell understands words that people know from etcd's flags, the Raft paper and Unix shells. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/assert_text.h"
#include "session/player/player.h"
#include "shell/interpreter/command.h"
#include "shell_help.h"

static void expect_printed(const char *name, const char *given, const char *printed)
{
	struct buf text = {0};
	struct config cfg;

	config_init(&cfg);
	assert_true(config_set(&cfg, name, strcmp(printed, "on") == 0 ? "off" : "on", &text));
	if (!config_set(&cfg, name, given, &text))
		fail_msg("%s", text.p);
	config_get(&cfg, name, &text);
	assert_string_equal(text.p, printed);
	buf_free(&text);
}

static void every_switch_accepts_the_values_of_etcds_flags(void **)
{
	static const char *const on[] = {"on", "1", "t", "T", "true", "TRUE", "True"};
	static const char *const off[] = {"off", "0", "f", "F", "false", "FALSE", "False"};
	struct buf err = {0};
	struct config cfg;
	size_t switches = 0;

	config_init(&cfg);
	for (size_t i = 0; i < config_nsettings(); i++) {
		const struct setting *s = config_setting(i);

		if (!s->values || strcmp(s->values, "on|off") != 0)
			continue;
		for (size_t k = 0; k < sizeof on / sizeof *on; k++) {
			expect_printed(s->name, on[k], "on");
			expect_printed(s->name, off[k], "off");
		}
		assert_false(config_set(&cfg, s->name, "yes", &err));
		switches++;
	}
	assert_true(switches >= 6);
	buf_free(&err);
}

static void new_and_set_accept_true_and_false(void **)
{
	struct buf err = {0};
	struct config cfg;

	config_init(&cfg);
	struct player *p = player_new(&cfg);

	assert_int_equal(player_type(p, BYTES("new --pre-vote=false"), &err), SHELL_OK);
	assert_int_equal(player_type(p, BYTES("set lease-checkpoint true"), &err), SHELL_OK);
	assert_false(player_world(p)->cfg.pre_vote);
	assert_true(player_world(p)->cfg.lease_checkpoint);
	player_free(p);
	buf_free(&err);
}

static void help_knows_the_names_of_the_raft_paper(void **)
{
	static const struct {
		const char *paper, *entry;
	} commands[] = {
	    {"help RequestVote", "help words election"}, {"help InstallSnapshot", "help MsgSnap"},
	    {"help currentTerm", "help term"},		 {"help votedFor", "help hard state"},
	    {"help commitIndex", "help commit"},	 {"help lastApplied", "help applied"},
	    {"help nextIndex", "help match index"},	 {"help matchIndex", "help match index"},
	};
	struct shell *s = shell_with(3);
	struct buf entry = {0};

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		buf_clear(&entry);
		buf_puts(&entry, say(s, commands[i].entry));
		assert_string_equal(say(s, commands[i].paper), entry.p);
		assert_int_equal(s->exit_status, 0);
	}
	buf_free(&entry);
	shell_free(s);
}

static void a_job_number_leads_to_the_names_of_jobs(void **)
{
	static const char *const commands[] = {"kill %1", "kill %1 %2", "kill %%", "kill S1 %1",
					       "pause-member %1"};
	struct shell *s = shell_with(3);

	say(s, "lease grant 9");
	say(s, "lease keep-alive 1 &");
	say(s, "watch a &");
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		assert_contains(say(s, commands[i]), "as in `kill r2` or `unwatch w1`");
		assert_int_equal(s->exit_status, STATUS_BAD_ARGS);
	}
	shell_free(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_switch_accepts_the_values_of_etcds_flags),
	    cmocka_unit_test(new_and_set_accept_true_and_false),
	    cmocka_unit_test(help_knows_the_names_of_the_raft_paper),
	    cmocka_unit_test(a_job_number_leads_to_the_names_of_jobs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
