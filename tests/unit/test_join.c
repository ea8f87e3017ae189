/* Members that join late, clients that list a learner or a member without a leader, and what STORY and `why` say of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "base/split.h"
#include "commands/why/story/narrative.h"
#include "shell_help.h"

#define ADD(n) "member add S" #n " --peer-urls=http://127.0.0.1:" #n "2380"
#define SECOND_VOTER ADD(2) "; start S2"
#define BESIDE_DEAD_VOTER ADD(4) "; kill S3; start S4"

struct session {
	struct shell *shell;
	struct trace *trace;
	struct buf printed; /* by the commands of the latest type_each */
};

/* Runs commands that are separated by "; ". */
static const char *type_each(struct session *s, const char *commands)
{
	struct bytes rest = bytes_of(commands);
	struct buf line = {};

	buf_clear(&s->printed);
	for (struct bytes command; bytes_split(&rest, ';', &command);) {
		buf_clear(&line);
		buf_put_bytes(&line, command);
		const char *output = say(s->shell, line.p + (line.p[0] == ' '));

		if (output[0] == '!')
			fail_msg("%s: %s", line.p, output);
		buf_puts(&s->printed, output);
	}
	buf_free(&line);
	return buf_str(&s->printed);
}

static struct session begin(const char *version, uint32_t members)
{
	struct session s = {.trace = trace_new(TRACE_STORY)};
	struct config cfg;
	struct buf err = {};

	config_init(&cfg);
	cfg.members = members;
	assert_true(config_set(&cfg, "etcd", version, &err));
	s.shell = shell_new(&cfg, s.trace);
	s.shell->w->numbering = true;
	return s;
}

static void end(struct session *s)
{
	shell_free(s->shell);
	trace_free(s->trace);
	buf_free(&s->printed);
}

/* ---- the time of a join ---- */

/* The times are those of real etcd 3.5.16 and 3.4.23, from the start until the member served clients.  A late
 * join ends with an election, whose timeout is random there, so it may differ by one election timeout. */
static void a_member_serves_as_late_as_in_real_etcd(void **)
{
	static const struct {
		const char *version;
		uint32_t members;
		const char *commands;
		unsigned member;
		int64_t least_ms, most_ms;
	} rows[] = {
	    {"3.5", 1, SECOND_VOTER, 2, 7200, 10100},
	    {"3.6", 1, SECOND_VOTER, 2, 7200, 10100},
	    {"3.4", 1, SECOND_VOTER, 2, 0, 200},
	    {"3.5", 2, ADD(3) "; start S3", 3, 0, 200},
	    {"3.5", 1, ADD(2) " --learner; start S2", 2, 0, 200},
	    {"3.5", 3, BESIDE_DEAD_VOTER, 4, 15300, 15700},
	    {"3.5", 3, BESIDE_DEAD_VOTER "; wait 3; restart S3", 4, 4100, 4100},
	    {"3.5", 3, "kill S2 S3; disk S3 --wipe; restart S3 --initial-cluster-state=existing", 3,
	     7400, 7400},
	};

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct session s = begin(rows[i].version, rows[i].members);
		int64_t slack_ms = rows[i].least_ms ? 1000 : 0;

		type_each(&s, rows[i].commands);
		const struct world *w = s.shell->w;

		while (!world_member(w, rows[i].member)->was_ready && w->now_ms < 30000)
			type_each(&s, "wait 0.1");
		assert_in_range(w->now_ms, rows[i].least_ms - slack_ms, rows[i].most_ms + slack_ms);
		end(&s);
	}
}

/* ---- explanations ---- */

/* The texts are parts of the commands' output, followed by STORY, `why`, `why leader` and `why S2`. */
struct explained {
	const char *version;
	uint32_t members;
	const char *commands;
	const char *told, *untold; /* each may be NULL */
};

static bool is_explained(const struct explained *e)
{
	struct session s = begin(e->version, e->members);
	struct buf text = {};

	buf_puts(&text, type_each(&s, e->commands));
	narrative_put(&text, s.shell, &(struct narrative_display){});
	narrative_put_outlook(&text, s.shell, false);
	buf_puts(&text, type_each(&s, "why; why leader; why S2"));
	bool is_right =
	    (!e->told || strstr(text.p, e->told)) && !(e->untold && strstr(text.p, e->untold));

	if (!is_right)
		print_message("etcd %s, %s:\n%s\n", e->version, e->commands, text.p);
	buf_free(&text);
	end(&s);
	return is_right;
}

static void expect_explained(const struct explained *cases, size_t count)
{
	unsigned wrong = 0;

	for (size_t i = 0; i < count; i++)
		wrong += !is_explained(&cases[i]);
	assert_int_equal(wrong, 0);
}

static void a_join_is_named_while_it_lasts_and_for_each_request_that_it_overlaps(void **)
{
	static const struct explained cases[] = {
	    {"3.6", 1, SECOND_VOTER, "S2 is still joining, for up to 7 s", "`wait 3`"},
	    {"3.6", 1, SECOND_VOTER, "Another `member add` needs `wait 14`", "S2 is a follower"},
	    {"3.4", 1, SECOND_VOTER, NULL, "join"},
	    {"3.6", 2, ADD(3) "; start S3", NULL, "join"},
	    {"3.5", 1, SECOND_VOTER "; " ADD(3), "not enough started members", NULL},
	    {"3.6", 1, SECOND_VOTER "; show quorum", "up 1\n", NULL},
	    {"3.6", 1, SECOND_VOTER "; put a 1", "(S2 still joining)", "`wait 3`"},
	    {"3.6", 1, SECOND_VOTER "; get a --endpoints=S2", "S2 was still joining", NULL},
	    {"3.6", 1, SECOND_VOTER "; wait 2.1; get a", "S2 was still joining until 7 s", NULL},
	    {"3.6", 1, SECOND_VOTER "; wait 10", "S2 joined at 7 s", "is still joining"},
	    {"3.6", 1, SECOND_VOTER "; wait 10; kill S2; get a", NULL, "join"},
	    {"3.6", 1, SECOND_VOTER "; " ADD(3), "S2 was still joining", "`wait 6`"},
	    {"3.6", 1, SECOND_VOTER "; kill S2; put a 1", "`restart S2`", "can succeed"},
	    {"3.6", 1, SECOND_VOTER "; wait 1; kill S2; restart S2", "for up to 7 s", NULL},
	    {"3.6", 1, SECOND_VOTER "; wait 10; kill S2; restart S2", NULL, "is still joining"},
	    {"3.6", 1, SECOND_VOTER "; pause-member S2",
	     "Next: Undo the faults with `resume S2`. `wait 10`", "up to"},
	    /* A learner helps only if the other voters had a quorum. */
	    {"3.6", 1, SECOND_VOTER, "--learner", NULL},
	    {"3.6", 3, BESIDE_DEAD_VOTER, "--learner", NULL},
	    {"3.6", 3, ADD(4) "; kill S2 S3; start S4", "S4 is still joining", "--learner"},
	};

	expect_explained(cases, sizeof cases / sizeof *cases);
}

#define INFORMER "informer /a --endpoints=S1,S2,S3; "
#define LEARNER ADD(4) " --learner; start S4; wait 1; "

/* Real etcdctl gave these results for `watch` and `put`.  Those of 3.6 follow its source. */
static void a_client_finds_an_endpoint_that_serves_it(void **)
{
	static const struct explained cases[] = {
	    {"3.6", 3, INFORMER "kill S2 S3; wait 10; restart S2 S3; wait 15; put /a 1",
	     "w1: PUT /a 1", NULL},
	    {"3.4", 3, INFORMER "partition S1; wait 20; put /a 1", "w1: PUT /a 1", NULL},
	    {"3.6", 3, INFORMER "kill S2 S3; wait 10", "without a leader, so it lists again",
	     "compacted"},
	    {"3.6", 3, INFORMER "kill S2 S3; wait 10", "`restart S2 S3`", "`resume w1`"},
	    {"3.6", 3, INFORMER "kill S2 S3; wait 10", "w1 is waiting for its new list",
	     "hears nothing"},
	    {"3.6", 3, "watch /a --endpoints=S1,S2,S3; kill S2 S3; wait 10", "`resume w1`",
	     "lists again"},
	    {"3.5", 3, LEARNER "watch a --endpoints=S4,S1; put a 1", "w1: PUT a 1", NULL},
	    {"3.4", 3, LEARNER "watch a --endpoints=S4,S2; kill S2; put a 1; restart S2; wait 5",
	     "w1: PUT a 1", NULL},
	    {"3.5", 3,
	     LEARNER "watch a --endpoints=S4,S2; kill S2; member promote S4; wait 1; put a 1",
	     "w1: PUT a 1", NULL},
	    {"3.6", 3, LEARNER "watch a --endpoints=S4,S1; why w1", "not supported for learner",
	     NULL},
	    {"3.6", 3, LEARNER "informer a --endpoints=S4,S1; why w1", "on S1", NULL},
	    {"3.5", 3, LEARNER "put a 1 --endpoints=S4,S1", "OK\n", "not supported for learner"},
	    {"3.6", 3, LEARNER "del a --endpoints=S4,S1", NULL, "not supported for learner"},
	    {"3.4", 3, LEARNER "put a 1 --endpoints=S4,S1", "not supported for learner", NULL},
	    {"3.5", 3, LEARNER "put a 1 --endpoints=S4", "not supported for learner", NULL},
	    {"3.6", 3,
	     "put a 1 "
	     "--endpoints=:2379,http://:22379,0.0.0.0:32379,LOCALHOST:2379,http://localhost:2379/",
	     "OK\n", "unknown endpoint"},
	    {"3.6", 3, "put a 1 --endpoints=localhost:2379/", "unknown endpoint", NULL},
	};

	expect_explained(cases, sizeof cases / sizeof *cases);
}

#define ROOT_ROLE "role add root; role grant-permission root read only-this; "

static void the_root_role_of_3_6_lists_all_keys(void **)
{
	static const struct explained cases[] = {
	    {"3.6", 3, ROOT_ROLE "role get root",
	     "KV Read:\n\t[, <open ended>\nKV Write:\n\t[, <open ended>\n", "\tonly-this"},
	    {"3.5", 3, ROOT_ROLE "role get root", "KV Read:\n\tonly-this\nKV Write:\n",
	     "open ended"},
	};

	expect_explained(cases, sizeof cases / sizeof *cases);
}

#define EARLIER_FAULT "went down. That was not its first fault: "

static void why_leader_names_what_preceded_an_exit(void **)
{
	static const struct explained cases[] = {
	    {"3.6", 3, "partition S1; wait 0.9; kill S1; wait 1", EARLIER_FAULT "S1 was cut off",
	     NULL},
	    {"3.6", 3, "pause-member S1; wait 0.9; kill S1", EARLIER_FAULT "S1 was paused", NULL},
	    {"3.6", 3, "disk S1 --delay=3s; put a 1 &; wait 0.5; kill S1; wait 2",
	     EARLIER_FAULT "S1 was waiting for an fsync", NULL},
	    {"3.6", 3, "partition S1; heal; wait 1; kill S1; wait 2", "went down", EARLIER_FAULT},
	    {"3.6", 3, "partition S3; kill S1", "went down", EARLIER_FAULT},
	    {"3.6", 3, "kill S2 S3; kill S1", "went down", EARLIER_FAULT},
	    {"3.6", 3, "kill S1 S2 S3; restart S1 --force-new-cluster", NULL, "2 of 3"},
	    {"3.6", 3, "kill S1 S2 S3; restart S1", "2 of 3", NULL},
	};

	expect_explained(cases, sizeof cases / sizeof *cases);
}

/* ---- advice ---- */

/* Types the commands that the text quotes between `from` and the end of that sentence. */
static void follow_quotes(struct session *s, const char *from)
{
	struct buf commands = {};
	struct bytes sentence = {from, strcspn(from, ".\n")}, part;

	while (bytes_split(&sentence, '`', &part) && bytes_split(&sentence, '`', &part))
		buf_printf(&commands, "%s%.*s", commands.n ? "; " : "", (int)part.n, part.p);
	assert_true(commands.n > 0);
	type_each(s, buf_str(&commands));
	buf_free(&commands);
}

/* Types a command, and if it fails, what `why` or its own error advises.  That must suffice. */
static void reach(struct session *s, const char *command)
{
	if (!strstr(type_each(s, command), "Error: "))
		return;
	const char *advice = strstr(s->printed.p, "type `");

	advice = advice ? advice : strstr(type_each(s, "why"), "Next: ");
	if (!advice)
		fail_msg("after `%s`: %s", command, s->printed.p);
	follow_quotes(s, advice);
	if (strstr(type_each(s, command), "Error: "))
		fail_msg("`%s` fails again: %s", command, s->printed.p);
}

static void advice_grows_a_restored_member_to_three(void **)
{
	static const char *const versions[] = {"3.5", "3.6"};
	static const char *const detours[] = {"wait 0", "put b 1", "wait 6.9", "wait 7", "wait 9"};

	for (size_t v = 0; v < sizeof versions / sizeof *versions; v++)
		for (size_t i = 0; i < sizeof detours / sizeof *detours; i++) {
			struct session s = begin(versions[v], 3);

			type_each(
			    &s,
			    "put a 1; snapshot save b.db; kill S1 S2 S3; "
			    "etcdutl snapshot restore b.db --data-dir r; start S1 --data-dir r");
			reach(&s, ADD(2));
			reach(&s, "start S2");
			reach(&s, detours[i]);
			reach(&s, ADD(3));
			reach(&s, "start S3");
			reach(&s, "endpoint health --endpoints=S1,S2,S3");
			assert_string_equal(type_each(&s, "get a --endpoints=S3; show quorum"),
					    "a\n1\nvoters 3 majority 2 may fail 1 up 3\n");
			end(&s);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_member_serves_as_late_as_in_real_etcd),
	    cmocka_unit_test(a_join_is_named_while_it_lasts_and_for_each_request_that_it_overlaps),
	    cmocka_unit_test(a_client_finds_an_endpoint_that_serves_it),
	    cmocka_unit_test(the_root_role_of_3_6_lists_all_keys),
	    cmocka_unit_test(why_leader_names_what_preceded_an_exit),
	    cmocka_unit_test(advice_grows_a_restored_member_to_three),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
