/* Two spellings of one command get one verdict, as etcdscope-exercises(7) states. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/assert_text.h"
#include "session/exercise/grade.h"
#include "session/exercise/open.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

struct spelled {
	const char *pattern, *commands;
	bool matches;
};

static enum verdict verdict_of(const char *exercise, const char *commands)
{
	struct catalog c = {0};
	struct buf submission = {0};
	const struct exercise *e = catalog_add(&c, exercise_load("t", bytes_of(exercise)));

	assert_string_equal(e->error ? e->error : "", "");
	buf_printf(&submission, "exercise t\n%s\n", commands);
	struct grade g = grade_submission(&c, buf_bytes(&submission), GRADE_FULLY);
	enum verdict verdict = g.verdict;

	grade_free(&g);
	buf_free(&submission);
	catalog_free(&c);
	return verdict;
}

#define START "# T\n#! exercise t make\nset etcd 3.6\nput /a 1\nlease grant 60\n#? Q\n"

/* Tries each pattern as a goal and as a never. */
static void check(const struct spelled *cases, size_t n)
{
	struct buf goal = {0}, never = {0}, commands = {0};

	for (const struct spelled *c = cases; c < cases + n; c++) {
		buf_printf(&goal, START "#! allow *\n#! goal G\n#! response %s\n", c->pattern);
		buf_printf(&never,
			   START "#! allow *\n#! goal G\n#! response version\n#! never N\n"
				 "#! response %s\n",
			   c->pattern);
		buf_printf(&commands, "%s\nversion", c->commands);
		if (verdict_of(goal.p, c->commands) != (c->matches ? VERDICT_PASS : VERDICT_FAIL) ||
		    verdict_of(never.p, commands.p) != (c->matches ? VERDICT_FAIL : VERDICT_PASS))
			fail_msg("`%s` on `%s`", c->pattern, c->commands);
		buf_clear(&goal);
		buf_clear(&never);
		buf_clear(&commands);
	}
	buf_free(&goal);
	buf_free(&never);
	buf_free(&commands);
}

static void a_value_matches_in_any_spelling(void **)
{
	static const struct spelled cases[] = {
	    {"lease revoke 1", "lease revoke 0000000000000001", true},
	    {"lease revoke 0000000000000001", "lease revoke 1", true},
	    {"lease revoke 1", "lease revoke 0000000000000010", false},
	    {"lease timetolive 0a *", "lease timetolive A --keys", true},
	    {"lease keep-alive 1 --once", "lease keep-alive --once 01", true},
	    {"as A lease revoke 01", "as A lease revoke 001", true},
	    {"as A lease revoke 1", "as a lease revoke 1", false},
	    {"put * --lease=1", "put /b 1 --lease 0000000000000001", true},
	    {"put * --lease=0000000000000001", "put /b 1 --lease=1", true},
	    {"put /b 1 *", "put /b 01 --lease=1", false},
	    {"lease grant 10", "lease grant +010", true},
	    {"lease grant 010", "lease grant 8", false},
	    {"compaction 2", "compact 02", true},
	    {"get * --command-timeout=60s", "get /a --command-timeout=1m", true},
	    {"* --command-timeout=60s *", "get /a --command-timeout=60000ms", true},
	    {"get * --command-timeout=60s", "get /a --command-timeout=60ms", false},
	    {"get * --order=DESCEND --sort-by=key", "get /a --sort-by=KEY --order=descend", true},
	    {"get * --order=DESCEND", "get /a --order=ascend", false},
	    {"kill s1", "kill S1", true},
	    {"kill s1", "kill leader", true},
	    {"kill s1", "kill S2", false},
	    {"get * --endpoints=s2,s3", "get /a --endpoints=S2,S3", true},
	    {"put s1 *", "put S1 x", false},
	};

	check(cases, COUNT(cases));
}

static void a_quantity_matches_in_any_unit(void **)
{
	static const struct spelled cases[] = {
	    {"wait >=10", "wait 20s", true},
	    {"wait >=10", "wait 1m", true},
	    {"wait >=10", "wait 20 s", true},
	    {"wait >=90", "wait 1m 30s", true},
	    {"wait >=10", "sleep 10", true},
	    {"wait >=10", "wait 9999ms", false},
	    {"wait >=3", "wait", true},
	    {"wait >=0", "wait quiet", false},
	    {"wait 50ms", "wait 0.050", true},
	    {"net * --delay=50", "net S1 --delay=0.05s", true},
	    {"net --delay=20-80ms", "net --delay=20ms-0.08s", true},
	    {"net --delay=80ms", "net --delay=20-80ms", false},
	    {"disk S1 --delay=1s", "disk S1 --delay=1000-1000", true},
	    {"clock S1 --skew=+10%", "clock S1 --skew=10%", true},
	    {"clock S1 --skew=10%", "clock S1 --skew=1.1x", true},
	    {"clock * --skew=-*", "clock S1 --skew=0.5x", true},
	    {"clock * --skew=+*", "clock S1 --skew=1x", false},
	    {"clock S1 --skew=10%", "clock S1 --skew=-10%", false},
	    {"net --duplicate=5 --loss=1% --reorder=2%", "net --loss=1 --duplicate=5% --reorder=02",
	     true},
	};

	check(cases, COUNT(cases));
}

static void the_members_of_a_fault_match_in_any_order(void **)
{
	static const struct spelled cases[] = {
	    {"kill S2 S3", "kill S3 S2", true},
	    {"kill S3 S2", "kill S2 S3", true},
	    {"kill S2 S3", "kill S3,s2", true},
	    {"kill S1 S2 S3 --power", "kill --power S2,leader S3", true},
	    {"kill S2,S3", "kill S3 S2", true},
	    {"restart S2,S3", "kill S2 S3\nrestart S2 S3", true},
	    {"kill S2 S3", "kill S3 S1", false},
	    {"resume-member S2 S3", "pause-member S2 S3\nresume S3 S2", true},
	    {"cut S1 S2", "cut S2 S1", true},
	    {"cut client S1", "cut S1 client --oneway=false", true},
	    {"cut S1 S2 *", "cut S2 S1 --oneway", false},
	    {"net S1 S2 *", "net S2 S1 --loss=5", true},
	    {"net S1 S2 *", "net S2 S1 --loss=5 --oneway", false},
	    {"partition S2 S3", "partition S3 S2", true},
	    {"partition S1,S2 S3", "partition S3 leader,S2", true},
	    {"partition S1,S2 S3", "partition S1 S2,S3", false},
	    {"partition S1,S2", "partition S1 S2", false},
	    {"partition S1 S2", "partition S2,S1", false},
	    {"partition S1 S2 S3", "partition S3 S1,S2", false},
	    {"partition * S1 S2 S3 *", "partition S1 | S2 S3", false},
	    {"put a b", "put b a", false},
	};

	check(cases, COUNT(cases));
}

#define HOLDER "as A lease keep-alive 1 &\n"

static void a_client_matches_by_name_and_by_number(void **)
{
	static const struct spelled cases[] = {
	    {"kill r1", HOLDER "kill A", true},
	    {"kill A", HOLDER "kill r1", true},
	    {"interrupt r*", HOLDER "interrupt A", true},
	    {"terminate A", HOLDER "terminate r1", true},
	    {"kill A", HOLDER "as B lease keep-alive 1 &\nkill r2", false},
	    {"drop w1", "as A watch /a\ndrop A", true},
	    {"drop A", "as A watch /a\ndrop w1", true},
	    {"drop mine", "watcher /a --name=mine\ndrop w1", true},
	    {"kill S1", "watcher /a --name=leader\nkill leader", true},
	    {"kill S2", "as S2 lease keep-alive 1 &\nkill r1", false},
	};

	check(cases, COUNT(cases));
}

static void the_typed_spelling_still_matches(void **)
{
	static const struct spelled cases[] = {
	    {"* --command-timeout=60s *", "get /a --command-timeout=60s", true},
	    {"wait *s", "wait 20s", true},
	    {"wait", "wait", true},
	    {"lease revoke 0*", "lease revoke 01", true},
	    {"kill S2 S1 S3", "kill S2 S1 S3", true},
	    {"kill S3 * S1", "kill S3 S2 S1", true},
	    {"kill leader", "kill leader", true},
	    {"partition S1 | S2 S3", "partition S1 | S2 S3", true},
	    {"partition * S2 *", "partition S1,S2 S3", true},
	};

	check(cases, COUNT(cases));
}

static void allow_takes_any_spelling(void **)
{
	static const struct spelled cases[] = {
	    {"lease revoke 1", "lease revoke 0000000000000001", true},
	    {"lease revoke 01", "lease revoke 1", true},
	    {"lease revoke 1", "lease revoke 2", false},
	    {"cut S1 S2", "cut S2 S1", true},
	    {"as A *, kill A", HOLDER "kill r1", true},
	    {"pause-member, resume-member", "pause-member S2\nresume S2", true},
	    {"as output put", "as output put /a 2", true},
	    {"as * put", "as 'a b' put /a 2", true},
	    {"partition S1 S2", "partition S2,S1", false},
	};
	struct buf exercise = {0}, commands = {0};

	for (const struct spelled *c = cases; c < cases + COUNT(cases); c++) {
		buf_clear(&exercise);
		buf_clear(&commands);
		buf_printf(&exercise,
			   START "#! allow version, %s\n#! goal G\n#! response version\n",
			   c->pattern);
		buf_printf(&commands, "%s\nversion", c->commands);
		if (verdict_of(exercise.p, commands.p) !=
		    (c->matches ? VERDICT_PASS : VERDICT_REJECTED))
			fail_msg("`allow %s` on `%s`", c->pattern, c->commands);
	}
	buf_free(&exercise);
	buf_free(&commands);
}

static void a_variable_of_the_set_up_matches_in_any_spelling(void **)
{
	assert_int_equal(
	    verdict_of("# T\n#! exercise t safe\n#! setup lease grant 60; ID=01\n#? Q\n"
		       "#! allow lease *\n#! goal G\n#! response lease revoke $ID\n",
		       "lease revoke 0000000000000001\nsubmit"),
	    VERDICT_PASS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_value_matches_in_any_spelling),
	    cmocka_unit_test(a_quantity_matches_in_any_unit),
	    cmocka_unit_test(the_members_of_a_fault_match_in_any_order),
	    cmocka_unit_test(a_client_matches_by_name_and_by_number),
	    cmocka_unit_test(the_typed_spelling_still_matches),
	    cmocka_unit_test(allow_takes_any_spelling),
	    cmocka_unit_test(a_variable_of_the_set_up_matches_in_any_spelling),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
