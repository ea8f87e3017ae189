/* `why leader` and `why S3`: in random sessions of faults, each sentence agrees with the trace.
 * The seeds and the checks are frozen: see tests/README.md. */
#include "support.h"

#include <stdlib.h>

#include "election_claims.h"

enum { SESSIONS = 120, COMMANDS = 16 };

struct run {
	struct shell *shell;
	struct trace *trace;
	struct election_facts facts;
	struct buf typed; /* the session so far, for a failure's message */
};

static void run_begin(struct run *run)
{
	struct config cfg;

	config_init(&cfg);
	*run = (struct run){.trace = trace_new(TRACE_STORY)};
	run->shell = shell_new(&cfg, run->trace);
}

static void run_end(struct run *run)
{
	election_facts_free(&run->facts);
	shell_free(run->shell);
	trace_free(run->trace);
	buf_free(&run->typed);
}

/* Returns the output, which is valid until the next command. */
static const char *execute(struct run *run, const char *command)
{
	struct buf err = {0};

	if (shell_begin(run->shell, bytes_of(command), &err) != SHELL_OK)
		fail_msg("%s: %s", command, buf_str(&err));
	election_facts_read(&run->facts, run->shell->w);
	while (shell_busy(run->shell)) {
		shell_step(run->shell);
		election_facts_read(&run->facts, run->shell->w);
	}
	buf_free(&err);
	return buf_str(&run->shell->out);
}

static void type(struct run *run, const char *command)
{
	buf_printf(&run->typed, "%s; ", command);
	execute(run, command);
}

/* Begins a run, and types the commands, which end with NULL. */
static void run_session(struct run *run, const char *const *commands)
{
	run_begin(run);
	for (; *commands; commands++)
		type(run, *commands);
}

/* Returns whether the answer is right.  If it is not, and should be, it prints why. */
static bool is_answered_right(struct run *run, const char *question, bool should_be)
{
	const char *answer = execute(run, question);
	struct buf problems = {0};

	assert_true(*answer);
	election_claims_check(&run->facts, run->shell->w, answer, &problems);
	bool is_right = !problems.n;

	if (should_be && !is_right)
		print_message("%s%s\n%s%s\n", buf_str(&run->typed), question, answer, problems.p);
	buf_free(&problems);
	return is_right;
}

/* ---- random sessions ---- */

/* $m is a member, $l the leader if there is one, and $n the number of the next member. */
static const char *const templates[] = {
    "wait 0.1",
    "wait 0.5",
    "wait 1.1",
    "wait 1.1",
    "wait 2",
    "wait 2",
    "wait 4",
    "wait 4",
    "put a 1 --endpoints=$m &",
    "put a 1 &",
    "kill $l",
    "kill $m",
    "kill $l --power",
    "kill $l --term",
    "kill $m --at=commit",
    "restart $m",
    "restart $m",
    "restart $m",
    "pause $l",
    "pause $m",
    "resume $m",
    "resume $m",
    "partition $l",
    "partition $m",
    "partition S1,S2",
    "cut $m $m",
    "cut $m $m --oneway",
    "heal",
    "heal",
    "heal",
    "disk $l --delay=2s",
    "disk $m --delay=300ms",
    "disk $m --delay=3s",
    "disk $m --full",
    "disk $m --reset",
    "net $m --delay=100ms",
    "net $m --delay=1200ms",
    "net $m --loss=70%",
    "net --reset",
    "clock $m --skew=3x",
    "timeout $m",
    "move-leader $m",
    "member remove $m",
    "member add S$n --peer-urls=http://127.0.0.1:$n2380",
    "member add S$n --learner --peer-urls=http://127.0.0.1:$n2380",
    "start $m",
};

static void put_random_command(struct buf *out, struct prng *prng, const struct world *w)
{
	const char *template = templates[prng_below(prng, sizeof templates / sizeof *templates)];

	for (const char *p = template; *p; p++) {
		if (*p != '$')
			buf_putc(out, *p);
		else if (*++p == 'n')
			buf_printf(out, "%u", w->nmembers + 1);
		else if (*p == 'l' && world_leader(w))
			buf_printf(out, "S%u", world_leader(w));
		else
			buf_printf(out, "S%u", 1 + (unsigned)prng_below(prng, w->nmembers));
	}
}

static void choose_settings(struct run *run, struct prng *prng)
{
	static const char *const settings[] = {"set members 5",	      "set etcd 3.6",
					       "set pre-vote off",    "set check-quorum off",
					       "set election random", "set members 1"};

	for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
		if (prng_below(prng, i + 2) == 0)
			type(run, settings[i]);
}

/* Returns the number of wrong answers.  It counts the kind of each cause that it has checked. */
static unsigned check_session(uint64_t seed, unsigned *causes)
{
	struct prng prng = {seed};
	struct buf command = {0};
	unsigned wrong = 0;
	struct run run;

	run_begin(&run);
	choose_settings(&run, &prng);
	for (int i = 0; i < COMMANDS && !wrong; i++) {
		wrong += !is_answered_right(&run, "why leader", true);
		causes[run.shell->account.leadership.cause.kind]++;
		for (unsigned m = 1; m <= run.shell->w->nmembers; m++) {
			buf_clear(&command);
			buf_printf(&command, "why S%u", m);
			wrong += !is_answered_right(&run, command.p, true);
		}
		buf_clear(&command);
		put_random_command(&command, &prng, run.shell->w);
		type(&run, command.p);
	}
	run_end(&run);
	buf_free(&command);
	return wrong;
}

static void every_answer_agrees_with_the_trace(void **)
{
	unsigned wrong = 0, causes[LEADERSHIP_TIMEOUT + 1] = {0};

	for (unsigned long n = 1; n <= SESSIONS; n++)
		wrong += check_session(n, causes);
	assert_int_equal(wrong, 0);
	for (int kind = LEADERSHIP_EXIT; kind <= LEADERSHIP_TIMEOUT; kind++)
		assert_int_not_equal(causes[kind], 0);
}

/* ---- the checks themselves ---- */

static void the_checks_reject_a_wrong_cause(void **)
{
	const struct obstacle cut = {.kind = OBSTACLE_LINK_CUT, .from = 1, .address = 2};
	const struct obstacle paused = {.kind = OBSTACLE_PAUSED, .address = 1};
	const struct leadership_event wrong_causes[] = {
	    {.kind = LEADERSHIP_NO_EVENT},
	    {.kind = LEADERSHIP_EXIT, .member = 1},
	    {.kind = LEADERSHIP_LOST_QUORUM, .member = 1, .ms = 2000},
	    {.kind = LEADERSHIP_HIGHER_TERM, .member = 1, .peer = 2, .ms = 1000, .term = 2},
	    {.kind = LEADERSHIP_TRANSFER, .member = 2, .peer = 1, .ms = 1000},
	    {.kind = LEADERSHIP_TIMEOUT, .member = 3, .peer = 1, .ms = 1000},
	    {.kind = LEADERSHIP_TIMEOUT, .member = 2, .peer = 3, .ms = 1000},
	    {.kind = LEADERSHIP_TIMEOUT, .member = 2, .peer = 1, .ms = 900, .obstacle = cut},
	    {.kind = LEADERSHIP_TIMEOUT, .member = 2, .peer = 1, .ms = 1000, .obstacle = paused},
	    {.kind = LEADERSHIP_TIMEOUT, .member = 2, .peer = 1, .ms = 1000, .deposed = 1},
	};
	struct run run;

	run_begin(&run);
	type(&run, "partition S1");
	type(&run, "wait 3");
	type(&run, "heal");
	type(&run, "pause S1");
	assert_true(is_answered_right(&run, "why leader", true));
	for (size_t i = 0; i < sizeof wrong_causes / sizeof *wrong_causes; i++) {
		run.shell->account.leadership.cause = wrong_causes[i];
		assert_false(is_answered_right(&run, "why leader", false));
	}
	run_end(&run);
}

/* ---- a member's state ---- */

static void a_member_is_held_by_a_short_fsync(void **)
{
	static const char *const cases[][5] = {
	    {"disk S3 --delay=300ms", "put a 1"},
	    {"set etcd 3.6", "disk S3 --delay=20ms", "put a 1"},
	    {"disk S2 S3 --delay=300ms", "put a 1 &", "wait 0.1"},
	    {"move-leader S3", "disk S3 --delay=300ms", "put a 1 --endpoints=S3 &", "wait 0.1"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct run run;

		run_session(&run, cases[i]);
		assert_contains(execute(&run, "why S3"), "S3 is waiting for an fsync.");
		type(&run, "wait 2");
		assert_null(strstr(execute(&run, "why S3"), "fsync"));
		run_end(&run);
	}
}

static void sending_heartbeats_needs_no_fsync(void **)
{
	static const char *const commands[] = {"disk S1 --delay=5ms", "stepping on",
					       "step until tick", NULL};
	struct run run;

	run_session(&run, commands);
	assert_true(world_member(run.shell->w, 1)->cycle.busy);
	assert_null(strstr(execute(&run, "why S1"), "fsync"));
	run_end(&run);
}

static void the_faults_of_members_that_a_restore_left_out_are_not_in_force(void **)
{
	static const char *const faults[] = {"disk S2 --wipe", "disk S2 --full",
					     "disk S2 --delay=1s", "clock S2 --skew=2x"};

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		struct run run;

		run_begin(&run);
		type(&run, "snapshot save backup.db");
		type(&run, "kill S1 S2 S3");
		type(&run, faults[i]);
		assert_contains(execute(&run, "why leader"), faults[i]);
		type(&run, "etcdutl snapshot restore backup.db --name=S1 "
			   "--initial-cluster=S1=http://127.0.0.1:12380 "
			   "--initial-advertise-peer-urls=http://127.0.0.1:12380");
		type(&run, "start S1");
		type(&run, "wait 2");
		assert_contains(execute(&run, "why leader"), "S1 is the leader");
		assert_null(strstr(execute(&run, "why leader"), "In force"));
		type(&run, "kill S1");
		type(&run, "put a 1");
		assert_null(strstr(execute(&run, "why"), "S2"));
		assert_contains(execute(&run, "why"), "`restart S1`");
		run_end(&run);
	}
}

static void a_member_is_shutting_down_until_it_exits(void **)
{
	static const char *const cases[][4] = {
	    {"kill --term S1 S2 S3"},
	    {"set etcd 3.6", "partition S1", "kill --term S1"},
	    {"wait 6", "member remove S1"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct run run;

		run_session(&run, cases[i]);
		assert_contains(execute(&run, "why S1"), "S1 is shutting down.");
		type(&run, "wait 8");
		assert_null(world_member(run.shell->w, 1)->raft);
		assert_null(strstr(execute(&run, "why S1"), "shutting down"));
		run_end(&run);
	}
}

static void a_fault_names_the_member_that_had_the_role(void **)
{
	static const struct {
		const char *commands[4], *faults;
	} cases[] = {
	    {{"partition leader", "wait 3"}, "`partition S1`"},
	    {{"kill leader", "wait leader", "kill leader --power"}, "`kill S1`, `kill S2 --power`"},
	    {{"set etcd 3.6", "move-leader S2", "cut leader follower"}, "`cut S2 S1`"},
	    {{"partition leader,follower S3"}, "`partition S1,S2 S3`"},
	    {{"partition leader|follower"}, "`partition S1|S2`"},
	    {{"kill\t\"leader\""}, "`kill S1`"},
	    {{"wait 6", "member add leader --peer-urls=http://127.0.0.1:42380", "partition leader"},
	     "`partition S4`"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct run run;

		run_session(&run, cases[i].commands);
		assert_contains(execute(&run, "why leader"), cases[i].faults);
		run_end(&run);
	}
}

static void a_members_state_includes_its_store_and_alarms(void **)
{
	struct run run;

	run_begin(&run);
	type(&run, "put k a");
	type(&run, "disk S3 --flip=db");
	assert_contains(execute(&run, "why S3"), "entry 2.\nA fault has corrupted its store.\n");
	assert_null(strstr(execute(&run, "why S2"), "corrupted"));
	type(&run, "set quota-backend-bytes 20000");
	type(&run, "put k b");
	assert_contains(execute(&run, "why S1"), "\nAlarm NOSPACE is set.\n");
	type(&run, "alarm disarm");
	assert_null(strstr(execute(&run, "why S1"), "Alarm"));
	run_end(&run);
}

/* ---- time travel ---- */

static void put_answer(struct buf *out, struct rig *rig)
{
	struct command_line line = {0};
	struct buf err = {0};

	assert_true(command_line_read(&line, BYTES("why leader"), &err));
	assert_int_equal(player_line(rig->p, &line, out, &err), SHELL_OK);
	command_line_free(&line);
	buf_free(&err);
}

static void an_answer_is_the_same_after_going_back(void **)
{
	static const char *const commands[] = {
	    "partition S1", "wait 1.5",	  "kill S2", "heal",
	    "wait 4",	    "restart S2", "wait 1",  "kill leader --term"};
	enum { COUNT = sizeof commands / sizeof *commands };
	struct player_position positions[COUNT];
	struct buf answers[COUNT] = {0};
	struct rig rig;

	rig_open_bare(&rig, 3);
	for (size_t i = 0; i < COUNT; i++) {
		rig_type(&rig, commands[i]);
		positions[i] = player_at(rig.p);
		put_answer(&answers[i], &rig);
	}
	assert_contains(buf_str(&answers[COUNT - 1]), "asked it to take over");
	for (size_t i = COUNT; i-- > 0;) {
		struct buf again = {0};

		assert_true(player_seek(rig.p, positions[i]));
		put_answer(&again, &rig);
		assert_string_equal(buf_str(&again), buf_str(&answers[i]));
		buf_free(&again);
		buf_free(&answers[i]);
	}
	rig_close(&rig);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_answer_agrees_with_the_trace),
	    cmocka_unit_test(the_checks_reject_a_wrong_cause),
	    cmocka_unit_test(a_member_is_held_by_a_short_fsync),
	    cmocka_unit_test(sending_heartbeats_needs_no_fsync),
	    cmocka_unit_test(the_faults_of_members_that_a_restore_left_out_are_not_in_force),
	    cmocka_unit_test(a_member_is_shutting_down_until_it_exits),
	    cmocka_unit_test(a_fault_names_the_member_that_had_the_role),
	    cmocka_unit_test(a_members_state_includes_its_store_and_alarms),
	    cmocka_unit_test(an_answer_is_the_same_after_going_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
