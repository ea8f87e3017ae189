/* The exercise format and the rules of grading, as etcdscope-exercises(7) states them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/assert_text.h"
#include "commands/simulator/rows.h"
#include "session/interactive/exercise_files.h"
#include "session/exercise/grade.h"
#include "session/exercise/open.h"
#include "session/attempt/pattern.h"
#include "session/exercise/pattern_check.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/spelling.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static void patterns_match_words(void **)
{
	static const struct {
		const char *pattern, *text;
		bool matches;
	} cases[] = {
	    {"", " \n", true},
	    {"", "a", false},
	    {"*", "", true},
	    {"a * c", "a c", true},
	    {"a * c", "a c b\nc", true},
	    {"a * c", "a c b", false},
	    {"* a b * a c", "a a b a b a c", true},
	    {"a*", "a b", false},
	    {"S[23] w?", "S2 w1", true},
	    {"S[23]", "S1", false},
	    {">=15", "15.000", true},
	    {">=15", "14.999", false},
	    {">=15", "inf", false},
	    {">=0", "-1", false},
	    {"$ANSWER", "*", true},
	    {"$ANSWER", "3", false},
	};

	for (size_t i = 0; i < COUNT(cases); i++)
		if (pattern_matches(bytes_of(cases[i].pattern), bytes_of(cases[i].text),
				    BYTES("*")) != cases[i].matches)
			fail_msg("\"%s\" on \"%s\"", cases[i].pattern, cases[i].text);
}

#define MAKE "# T\n#! exercise t make\n"
#define GOAL "#! goal G\n#!   probe get /a -> /a 1\n"

static void a_mistake_is_reported_with_its_line(void **)
{
	static const char *const cases[][2] = {
	    {"\n#! exercise t make\n#? Q\n" GOAL, "t:1: missing title"},
	    {"# T\n#! exercise ../t make\n", "t:2: invalid name"},
	    {"# T\n#! exercise t build\n", "t:2: invalid kind"},
	    {MAKE "frobnicate\n#? Q\n" GOAL, "t:3: unknown command"},
	    {MAKE "kill S9\n#? Q\n" GOAL, "t:3: Error: unknown member"},
	    {MAKE "save x\n#? Q\n" GOAL, "t:3: save is not allowed here"},
	    {MAKE "wait 100000\n#? Q\n" GOAL, "t:3: the set-up is too long"},
	    {MAKE "put /a 1\n", "t:3: missing task"},
	    {MAKE "#? Q\n", "t:3: this task has no goal"},
	    {MAKE "#? Q\nput /a 1\n" GOAL, "t:4: a command after the task"},
	    {MAKE "#? Q\n#! gaol G\n", "t:4: unknown keyword \"gaol\""},
	    {MAKE "#? Q\n#! goal G\n#! hint H\n", "t:4: missing condition"},
	    {MAKE "#? Q\n#!   probe get /a ->\n", "t:4: a condition must follow"},
	    {MAKE "#? Q\n#! allow get, gte\n" GOAL, "t:4: unknown command \"gte\""},
	    {MAKE "#? Q\n#! par two\n" GOAL, "t:4: invalid number"},
	    {MAKE "#? Q\n#! rival put /a 1\n" GOAL, "t:4: rival is not allowed in a make"},
	    {MAKE "#? Q\n#! goal G\n#!   probe get /a\n", "t:5: incomplete probe"},
	    {MAKE "#? Q\n#! goal G\n#!   probe get /a --revv=1 ->\n", "t:5: unknown flag"},
	    {MAKE "#? Q\n#! goal G\n#!   and trace *\n", "t:5: the first condition"},
	    {MAKE "#? Q\n#! goal G\n#!   undisturbed\n", "t:5: undisturbed stands alone"},
	    {MAKE "#? Q\n" GOAL "#!   trace *\n", "t:6: expected `then`, `and` or `or`"},
	    {MAKE "#? Q\n" GOAL "#!   then trace *\n", "t:6: `then` orders only"},
	    {MAKE "#? Q\n" GOAL "#? R\n", "t:6: a second task"},
	    {"# T\n#! exercise t predict\n#? Q\nput /a 1\n#? R\n" GOAL,
	     "t:3: this task has no goal"},
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct exercise *e = exercise_load("t", bytes_of(cases[i][0]));
		assert_contains(e->error ? e->error : "no error", cases[i][1]);
		exercise_free(e);
	}
}

static struct exercise *load_with_line(const char *line)
{
	struct buf text = {0};

	buf_printf(&text, MAKE "put /b «don’t»\n#? Q\n" GOAL "#! %s\n#! %s\n",
		   bytes_starts(bytes_of(line), BYTES("allow")) ? "par 1" : "never N", line);
	struct exercise *e = exercise_load("t", buf_bytes(&text));

	buf_free(&text);
	return e;
}

static void a_stored_copy_keeps_its_slips(void **)
{
	static const char *const slips[] = {"allow gte",
					    "response put /a",
					    "response put * ->OK",
					    "response put * # why",
					    "probe get /a -> “a”",
					    "trace S1 aply *",
					    "response wait >10",
					    "response put * or response del *",
					    "trace * lease expire *",
					    "probe get -> *"};
	struct buf text = {0};

	for (size_t i = 0; i < COUNT(slips); i++) {
		buf_clear(&text);
		buf_printf(&text, MAKE "#? Q\n" GOAL "#! %s\n#! %s\n", i ? "tip T" : "par 1",
			   slips[i]);
		struct exercise *file = exercise_load("t", buf_bytes(&text));
		struct exercise *copy = exercise_load_stored("t", buf_bytes(&text));

		assert_non_null(file->error);
		assert_contains(file->error, "t:7: ");
		assert_null(copy->error);
		assert_int_equal(copy->conditions.n, i ? 2 : 1);
		exercise_free(file);
		exercise_free(copy);
	}
	buf_free(&text);
}

static void operators_are_checked_by_the_kind_of_exercise(void **)
{
	static const char *const cases[][2] = {
	    {"safe\n#! setup N=1\n#? Q\n#! goal G\n#! probe get /a -> /a >=$N\n", NULL},
	    {"safe\n#! setup N=1\n#? Q\n#! goal G\n#! trace S1 commit $N\n", NULL},
	    {"safe\n#! setup N=1\n#? Q\n#! goal G\n#! probe get /a -> /a <$N\n", "t:6: \"<$N\""},
	    {"safe\n#? Q\n#! goal G\n#! probe get /a -> /a 1 or undisturbed\n", "t:5: \"or\""},
	    {"predict\n#? Q\n#! goal G\n#! probe get /a -> /a >=$ANSWER\n", "t:5: \">=$ANSWER\""},
	    {"predict\n#? Q\n#! goal G\n#! probe get /a -> /a 1 and answer no\n", "t:5: \"and\""},
	    {"predict\n#? Q\n#! goal G\n#! answer >5\n", NULL},
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct buf text = {0};

		buf_printf(&text, "# T\n#! exercise t %s", cases[i][0]);
		struct exercise *e = exercise_load("t", buf_bytes(&text));

		assert_contains(e->error ? e->error : "valid", cases[i][1] ? cases[i][1] : "valid");
		assert_true(!e->error == !cases[i][1]);
		exercise_free(e);
		buf_free(&text);
	}
}

static void a_pattern_that_cannot_match_is_rejected(void **)
{
	static const char *const cases[][2] = {
	    {"response del --prefix /", "arguments before flags"},
	    {"response del --prefix *", "expected `del * --prefix *`"},
	    {"response as A put -> OK", "expected `put *`"},
	    {"response put /a", "expected `put /a *`"},
	    {"response put /a* --lease=* -> OK", "expected `put /a* * --lease=*`"},
	    {"response put /a --lease=* *", "expected `put /a * --lease=* *`"},
	    {"allow put /a", "expected `put /a *`"},
	    {"response kill", "expected `kill *`"},
	    {"response kill --power", "expected `kill * --power`"},
	    {"response partition", "expected `partition *`"},
	    {"response cut S1", "expected `cut S1 *`"},
	    {"response disk S1", "expected `disk S1 *`"},
	    {"response clock S?", "expected `clock S? *`"},
	    {"response watch --prefix *", "expected `watch * --prefix *`"},
	    {"response elect e", "expected `elect e *`"},
	    {"response role grant-permission r read --prefix", "so few arguments"},
	    {"response heal S1", "expected `heal`"},
	    {"response get /a --rev 2", "\"--rev\" can never match"},
	    {"response get * --prefx *", "\"--prefx\" can never match"},
	    {"response get * --prefix=true", "\"--prefix=true\" can never match"},
	    {"response member * --lerner *", "can never match"},
	    {"response get a --rev=0x1", "\"--rev=0x1\" can never match: expected --rev=1"},
	    {"response get a --limit=010", "expected --limit=8"},
	    {"response get a --rev=+2", "expected --rev=2"},
	    {"response get a --rev=>=2", "is only text here"},
	    {"response get a --rev=1 --limit=1 --rev=2", "each flag once"},
	    {"response get a --command-timeout=5", "can never match"},
	    {"response get * --consistency=serializable *", "with a valid value"},
	    {"response kill S1 --at=lunch", "with a valid value"},
	    {"response get a --order=ASC", "with a valid value"},
	    {"response get a --consistency=\"s\"", "with a valid value"},
	    {"response put * --lease=0x1 *", "with a valid value"},
	    {"response lease grant 5s", "expected `lease grant <ttl>"},
	    {"response lease revoke one * -> *", "with these arguments"},
	    {"response compaction 2 3", "with these arguments"},
	    {"response del a b c", "with these arguments"},
	    {"allow lease grant 1.5", "with these arguments"},
	    {"trace S? aply *", "\"aply\" can never match: expected one of request append"},
	    {"trace S1 tick", "\"tick\" can never match"},
	    {"trace apply *", "expected one of client S1"},
	    {"trace 0.001 S1 apply *", "\"0.001\" can never match"},
	    {"response put a 1; get a", "one command"},
	    {"allow get * && put *", "one command"},
	    {"response watch -i", "expected --interactive"},
	    {"response get a --help", "can never match"},
	    {"response etcdctl get *", "unknown command"},
	    {"response comp 3", "unknown command"},
	    {"response history *", "acts on the cluster"},
	    {"allow get * --rev=0x1", "expected --rev=1"},
	    {"probe get /a -> /a 1 # no", "no comment"},
	    {"trace S1 apply * # no", "no comment"},
	    {"response get /a -w json", "\"-w\" can never match"},
	    {"response get /a --print-value-only", "no output format"},
	    {"response get /a | head", "no filter"},
	    {"response del /a => 1", "\"=>\" can never match"},
	    {"response del /a # no", "no comment"},
	    {"response lock m put /a 1 # no", "no comment"},
	    {"response del /a -> 1 # no", "no comment"},
	    {"allow del /a # no", "no comment"},
	    {"response watch k --rev 2", "can never match"},
	    {"response txn if *", "clauses"},
	    {"response lease grnt *", "unknown command"},
	    {"response put /a \"x y\"", "without quotes"},
	    {"response put /a 1->OK", "an arrow is part of a word"},
	    {"response put * →OK", "an arrow is part of a word"},
	    {"response del / –prefix", "typographic"},
	    {"response put /a\xc2\xa0"
	     "1",
	     "typographic"},
	    {"probe get /a -w fields -> * “Version” : 1 *", "typographic"},
	    {"probe get /a —prefix -> *", "typographic"},
	    {"trace S1\xc2\xa0"
	     "apply *",
	     "typographic"},
	    {"allow get, del --prefix /", "arguments before flags"},
	    {"allow get * --rev 2", "can never match"},
	    {"allow lease", "unknown command"},
	    {"allow put “/a” *", "typographic"},
	    {"response wait >10", "\">10\" is only text here: expected the only comparison"},
	    {"response wait >= 10", "or \\ before a literal word"},
	    {"response wait >=10s", "such as >=10"},
	    {"response net --delay=>=50ms", "such as >=10"},
	    {"allow wait <=5", "such as >=10"},
	    {"probe get /a -> /a <5", "such as >=10"},
	    {"probe get /a -> /a !=1", "such as >=10"},
	    {"probe get /a -> /a !$X", "such as >=10"},
	    {"probe get /a -> /a >=$X", "such as >=10"},
	    {"response del * -> =0", "such as >=10"},
	    {"trace S? commit > 2", "such as >=10"},
	    {"response put * or response del *",
	     "\"or\" is only text here: expected each condition"},
	    {"response put * -> OK then response as A get *", "or \\ before a literal word"},
	    {"response put * -> OK and not probe get /a -> /a 1", "a `#!` line of its own"},
	    {"response put * or response * -> Error: *", "a `#!` line of its own"},
	    {"probe get /a or probe get /b -> /a 1", "a `#!` line of its own"},
	    {"probe get /a -> and trace S1 fault *", "a `#!` line of its own"},
	    {"trace * fault * or trace client fault *", "a `#!` line of its own"},
	    {"trace * lease expire *",
	     "expected `lease ID granted|renewed ttl N` or `lease ID expired|revoked` or `lease "
	     "lessor promoted`; put \\ before"},
	    {"trace * lease expired *", "`lease ID expired|revoked`"},
	    {"trace * lease * expire *", "`lease ID expired|revoked`"},
	    {"trace S? lease revoke *", "`lease ID expired|revoked`"},
	    {"trace S? lease 0000000000000001 expired", "`lease ID expired|revoked`"},
	    {"trace S? apply * put /a", "`apply N ... revision N`"},
	    {"trace S? append put *", "`append N term N ...`"},
	    {"trace S? role Leader *", "candidate|leader term N`"},
	    {"trace S? role leader", "candidate|leader term N`"},
	    {"trace S? event w1 put *", "PUT|DELETE"},
	    {"trace S? event PUT *", "PUT|DELETE"},
	    {"trace S? watch w1 cancelled *", "created|canceled"},
	    {"trace S? watch w1 stalled", "created|canceled"},
	    {"trace S1 send heartbeat *", "MsgTYPE"},
	    {"trace S1 recv * to S2", "from SN"},
	    {"trace S1 fsync", "`fsync N`"},
	    {"trace S1 commit index *", "`commit N`"},
	    {"trace S1 truncate 2", "`truncate N term N`"},
	    {"probe get /a /b /c --prefix --from-key -> *", "cannot be set at the same time"},
	    {"probe get /a --endpoints=S3 --consistency=serializable -> *", "unknown consistency"},
	    {"probe put /b 1; get -> *", "needs one argument"},
	    {"probe lease timetolive one -> *", "bad lease ID"},
	    {"probe show countrs -> *", "unknown view \"countrs\""},
	    {"probe wait soon; get /a -> *", "wait needs a duration"},
	};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct exercise *e = load_with_line(cases[i][0]);

		assert_contains(e->error ? e->error : cases[i][0], "t:8: ");
		assert_contains(e->error, cases[i][1]);
		exercise_free(e);
	}
}

static void an_unusual_pattern_that_can_match_is_accepted(void **)
{
	static const char *const lines[] = {
	    "response del * --prefix *",
	    "response put /a \\=>",
	    "response get /a -> /a x \\# y",
	    "probe put /a 'x # y'; get /a -> /a x # y",
	    "probe get /a -> /a x \\# y",
	    "response get a --command-timeout=0.5s --order=ascend --rev=-1",
	    "response check perf --load=small",
	    "response put a *",
	    "response put a two words --lease=694d",
	    "response del a b \\c",
	    "response compaction >=2",
	    "response lease grant -1",
	    "response move-leader S5",
	    "response member add m4 --peer-urls=http://a:2380",
	    "response snapshot restore b.db --name=m4",
	    "trace * put /x *",
	    "trace client reply *",
	    "trace K1 log *",
	    "trace P[12] re* *",
	    "response put a x; y",
	    "response defrag --data-dir=x",
	    "response member list --consistency=s",
	    "allow get, submit, hint",
	    "response put /color #fff",
	    "response get \"\" --prefix --limit=[1-9]* --[d-q]*",
	    "response member * --learner *",
	    "response watch --interactive",
	    "response put /a --ignore-value",
	    "response put /a --ignore-*",
	    "response elect e --listen",
	    "response put /a --endpoints=S1 *",
	    "response watch --endpoints=* *",
	    "response net --delay=*",
	    "response net *loss*",
	    "response net \\--loss=1%",
	    "allow disk S1 *delay*",
	    "response progress",
	    "response heal *",
	    "allow kill, cut, watch",
	    "response partition S1 | S2 S3",
	    "response lock m put * --lease=*",
	    "response kubectl get pods -n a --all-namespaces",
	    "response user add a --interactive=false",
	    "response put a –>",
	    "response put a x->y -> *",
	    "response put a \\--x",
	    "response put a \\“x” -> OK",
	    "response put a {\"x\":1}",
	    "probe get /b -> /b «don’t»",
	    "allow put, compact, lease *, as A get",
	    "probe get /v -> /v request and response",
	    "probe get /v -> * request and response *",
	    "probe get /v -> /v done, wait",
	    "probe txn if 'version(\"/a\") > \"1\"' then 'get /a' -> SUCCESS *",
	    "probe get /v -> /v this \\or response del *",
	    "probe put /v '>5'; get /v -> /v \\>5",
	    "probe endpoint health -> * took = 0s",
	    "response put /v >=1.2.0",
	    "response put /v <none>",
	    "response wait >=0.5",
	    "probe get /a --endpoints=S4 -> /a 1",
	    "probe get /a --endpoints S4 -> /a 1",
	    "probe put /a 1 --lease=5 -> OK",
	    "probe get /a --rev=99 -> /a 1",
	    "probe show S4 -> *",
	    "probe show P1 -> *",
	    "probe show leader -> *",
	    "probe show watchers -> *",
	    "probe show kube -> *",
	    "trace * lease revoke *",
	    "trace * \\lease revision *",
	    "trace * fault reply * lost",
	    "trace S? lease * expire*",
	    "trace S? commit >=2",
	};

	for (size_t i = 0; i < COUNT(lines); i++) {
		struct exercise *e = load_with_line(lines[i]);

		assert_string_equal(e->error ? e->error : "", "");
		exercise_free(e);
	}
}

/* Each command's example is valid, so its spelling is a pattern that can match. */
static void the_spelling_of_each_example_has_enough_arguments(void **)
{
	struct config cfg;

	config_init(&cfg);
	struct shell *sh = shell_new(&cfg, NULL);

	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *row = command_at(i);
		struct command_line l = {0};
		struct buf err = {0};

		if (row->layer != LAYER_SHELL || row == &cmd_grpc) /* no exercise allows grpc */
			continue;
		assert_true(command_line_peek(&l, bytes_of(row->example)));
		if (!l.client.n &&
		    !pattern_check_command(spelling_of(sh, &l)->forms[SPELLING_TYPED], false, &err))
			assert_string_equal(err.p, "");
		command_line_free(&l);
		buf_free(&err);
	}
	shell_free(sh);
}

struct grading {
	const char *submission;
	enum verdict verdict;
	const char *message; /* a part of it */
};

/* Grades against the built-in exercises, and against `exercise` unless that is NULL. */
static void check_gradings(const char *exercise, const struct grading *cases, size_t n)
{
	struct catalog c = {.fill = exercises_add_builtin};

	if (exercise)
		assert_null(catalog_add(&c, exercise_load("t", bytes_of(exercise)))->error);
	for (size_t i = 0; i < n; i++) {
		struct grade g = grade_submission(&c, bytes_of(cases[i].submission), GRADE_FULLY);
		if (g.verdict != cases[i].verdict)
			fail_msg("verdict %d (%s) for:\n%s", g.verdict, buf_str(&g.message),
				 cases[i].submission);
		assert_contains(buf_str(&g.message), cases[i].message ? cases[i].message : "");
		grade_free(&g);
	}
	catalog_free(&c);
}

#define STALE "exercise stale-read\npartition S3\nput /color blue\n"

static void every_spelling_of_a_solution_passes(void **)
{
	static const struct grading cases[] = {
	    {STALE "g /color --consistency s --endpoints localhost:32379 -w json", VERDICT_PASS,
	     ""},
	    {STALE "etcdctl --hex --endpoints=S3 get /color --consistency=s | head -0",
	     VERDICT_PASS, ""},
	    {STALE "get /color --endpoints=S3 --consistency=s --print-value-only &", VERDICT_PASS,
	     ""},
	    {STALE "K=/color\nexport ETCDCTL_ENDPOINTS=S3\nget $K --consistency=s", VERDICT_PASS,
	     ""},
	    {STALE "stepping on\nget /color --endpoints=S3 --consistency=s -w fields\nstep request",
	     VERDICT_PASS, ""},
	    {"\xef\xbb\xbf# mine\r\nexercise two-leaders\r\n| x\r\nshow S1; why\r\npartition "
	     "leader && "
	     "sleep 1\r\n",
	     VERDICT_PASS, ""},
	    {"exercise swap\ntxn\n\nput /primary db2\nput /standby db1\n\n\nend\nbug 'after the "
	     "verdict",
	     VERDICT_PASS, ""},
	    {"exercise counter\nget /n; M=$MOD\ntxn\nmod(\"/n\") = \"${M}\"\n\nput /n "
	     "$(($VALUE+1))\n\n\n"
	     "end\nretry if $TXN != SUCCESS # again\nsubmit",
	     VERDICT_PASS, ""},
	};

	check_gradings(NULL, cases, COUNT(cases));
}

static void no_spelling_evades_a_rule(void **)
{
	static const struct grading cases[] = {
	    {STALE "etcdctl get --rev 0x2 /color -w json", VERDICT_FAIL, "A read with --rev"},
	    {"exercise stale-read\nput '/color blue' x\nget /color", VERDICT_REJECTED,
	     "not allowed"},
	    {"exercise stale-read\nV=red\nput /color $V", VERDICT_REJECTED, "`put /color red`"},
	    {"exercise stale-read\nas X put /color blue", VERDICT_REJECTED, "not allowed"},
	    {"exercise catch-up\nwatch /jobs/a -- put /jobs/a x", VERDICT_REJECTED, "not allowed"},
	    {"exercise catch-up\nwatch -i\nwatch /a -- put /a x\nend", VERDICT_REJECTED,
	     "not allowed"},
	    {"exercise lost-quorum\nrestart 8211f1d0f64f3269", VERDICT_FAIL, "are destroyed"},
	    {"exercise figure-8\nrestart --force-new-cluster=1 S1", VERDICT_REJECTED,
	     "not allowed"},
	    {"exercise swap\nnew", VERDICT_REJECTED, "not allowed"},
	    {"exercise swap\nput /primary x\nback", VERDICT_FAIL, "A reader could see"},
	    {"exercise swap\nget /primary\nback", VERDICT_REJECTED, "not allowed"},
	    {"exercise revisions\nsubmit '*'", VERDICT_FAIL, "3. Every put"},
	    {"exercise revisions\nget /a", VERDICT_REJECTED, "expected submit WORD"},
	    {"exercise counter\nwait 1", VERDICT_REJECTED, "not allowed"},
	    {"exercise counter\nget /n &", VERDICT_REJECTED, "& and filters"},
	    {"exercise counter\nget /n && get /n", VERDICT_REJECTED, "&& and ||"},
	    {"exercise counter\nput /n $((VALUE*2))", VERDICT_REJECTED, "invalid expansion"},
	    {"exercise counter\nretry if a = a", VERDICT_FAIL, "started 8 times"},
	    {"put /a 1", VERDICT_REJECTED, "the first command"},
	    {"txn then 'put /primary db2' 'put /standby db1'\nexercise swap", VERDICT_FAIL,
	     "Not met"},
	    {"exercise nothing", VERDICT_REJECTED, "unknown exercise"},
	    {"exercise swap\nput 'a", VERDICT_REJECTED, "quote"},
	    {"# nothing", VERDICT_REJECTED, "no command"},
	};

	check_gradings(NULL, cases, COUNT(cases));
}

static void some_commands_are_denied_whatever_allow_says(void **)
{
	static const struct grading cases[] = {
	    {"exercise t\nlock l -- put /a 1", VERDICT_PASS, ""},
	    {"exercise t\nset quota-backend-bytes 1", VERDICT_REJECTED, "not allowed"},
	    {"exercise t\nbug read-unconfirmed", VERDICT_REJECTED, "not allowed"},
	    {"exercise t\nsave x.scope", VERDICT_REJECTED, "not allowed"},
	    {"exercise t\nsnapshot save x.db --to-host", VERDICT_REJECTED, "not allowed"},
	    {"exercise t\nkubectl apply -f README.md", VERDICT_REJECTED, "not allowed"},
	};

	check_gradings(MAKE "#? Q\n#! allow *\n" GOAL, cases, COUNT(cases));
}

static void a_pattern_matches_the_undoing_of_a_full_disk(void **)
{
	static const struct grading cases[] = {
	    {"exercise t\ndisk S1 --full\ndisk S1 --full=0", VERDICT_PASS, ""},
	    {"exercise t\ndisk S1 --full", VERDICT_FAIL, "Not met: G"},
	};

	check_gradings(MAKE "#? Q\n#! allow disk\n#! goal G\n#! response disk S1 --full=false\n",
		       cases, COUNT(cases));
}

/* The goal is (a then b) or (c and not (d then d)). */
static void then_binds_before_not_and_or(void **)
{
	static const struct grading cases[] = {
	    {"exercise t\nget a\nget x\nget b", VERDICT_PASS, ""},
	    {"exercise t\nget b\nget a", VERDICT_FAIL, "Not met: G"},
	    {"exercise t\nget d\nget c", VERDICT_PASS, ""},
	    {"exercise t\nget d\nget d\nget c", VERDICT_FAIL, "Not met: G"},
	    {"exercise t\nget d\nget d\nget a\nget b", VERDICT_PASS, ""},
	};

	check_gradings(MAKE
		       "#? Q\n#! allow get\n#! goal G\n#! response get a\n#! then response get b\n"
		       "#! or response get c\n#! and not response get d\n#! then response get d\n",
		       cases, COUNT(cases));
}

static void check_repeated(const char *start, const char *line, size_t times, const char *message)
{
	struct buf text = {0};

	buf_puts(&text, start);
	while (times--)
		buf_puts(&text, line);
	check_gradings(NULL, &(struct grading){text.p, VERDICT_REJECTED, message}, 1);
	buf_free(&text);
}

static void work_is_limited(void **)
{
	check_repeated("exercise swap\n", "# comment\n", 27000, "256 KiB");
	check_repeated("exercise two-leaders\n", "step\n", 10001, "10,000 commands");
	check_repeated("exercise counter\n", "remove all\n", 201, "too many edits");
	check_repeated("exercise swap\n", "wait 100000000\n", 1, "200,000 events");
	check_repeated("exercise swap\nget", " @repeat(60000000,x)", 10000, "1 MiB");
	check_repeated("exercise swap\nN=60000000\nget", " @repeat($N,x)", 10000, "too large");
	check_repeated("exercise swap\nA=xxxx\n", "A=$A$A\n", 100, "too long");
	check_repeated("exercise counter\nA=xxxx\n", "A=$A$A$A$A\n", 15, "1 MiB");
	check_repeated("exercise counter\n", "get /n\n", 21, "at most 20 lines");
}

static void take_last_message(void *message, const struct grade *g)
{
	buf_clear(message);
	buf_put_bytes(message, buf_bytes(&g->message));
}

static void the_commands_of_a_file_are_limited(void **)
{
	struct catalog c = {.fill = exercises_add_builtin};
	struct buf text = {0}, message = {0};

	for (int i = 0; i < 21000; i++)
		buf_puts(&text, i % 7000 ? "step\n" : "exercise two-leaders\n");
	grade_each_solution(&c, buf_bytes(&text),
			    (struct grade_visitor){.take = take_last_message, .arg = &message});
	assert_contains(message.p, "at most 20,000");
	catalog_free(&c);
	buf_free(&text);
	buf_free(&message);
}

/* A leader drops writes while it hands over, and a probe sees a put before its response. */
static void a_never_is_judged_at_the_end_of_the_instant(void **)
{
	static const struct grading cases[] = {
	    {"exercise t\nstepping on\nmove-leader S2\nstep\nstep\nstep\nstep command\nput /a 1",
	     VERDICT_PASS, ""},
	    {"exercise t\nstepping on\nkill S1\nstepping off\nwait 5\nput /a 1", VERDICT_FAIL,
	     "No leader"},
	    {"exercise t\nstepping on\nput /a 1 --prev-kv\nstep", VERDICT_FAIL, "Not met"},
	    {"exercise t\nstepping on\nput /a 1 --prev-kv\nstep command", VERDICT_FAIL, "No flag"},
	};

	check_gradings(MAKE "#? Q\n#! allow put, move-leader, kill\n" GOAL "#! never No leader\n"
			    "#! probe put /p x --command-timeout=500ms -> Error: *\n"
			    "#! never No flag\n#! response put * --prev-kv\n",
		       cases, COUNT(cases));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(patterns_match_words),
	    cmocka_unit_test(a_mistake_is_reported_with_its_line),
	    cmocka_unit_test(every_spelling_of_a_solution_passes),
	    cmocka_unit_test(no_spelling_evades_a_rule),
	    cmocka_unit_test(some_commands_are_denied_whatever_allow_says),
	    cmocka_unit_test(a_pattern_matches_the_undoing_of_a_full_disk),
	    cmocka_unit_test(then_binds_before_not_and_or),
	    cmocka_unit_test(work_is_limited),
	    cmocka_unit_test(the_commands_of_a_file_are_limited),
	    cmocka_unit_test(a_pattern_that_cannot_match_is_rejected),
	    cmocka_unit_test(a_stored_copy_keeps_its_slips),
	    cmocka_unit_test(operators_are_checked_by_the_kind_of_exercise),
	    cmocka_unit_test(an_unusual_pattern_that_can_match_is_accepted),
	    cmocka_unit_test(the_spelling_of_each_example_has_enough_arguments),
	    cmocka_unit_test(a_never_is_judged_at_the_end_of_the_instant),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
