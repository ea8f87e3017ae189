/* Replays runs of whatif's tables, and checks each phrase of their cells, stories and conclusions against the members'
 * state and the clients' output (whatif_claims.h).  A phrase without a check fails. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "whatif_claims.h"

struct table_case {
	uint32_t members;
	const char *set_up, *first, *second;
	/* What the case is for: words of its conclusion, or of one of its stories. */
	const char *shows;
};

static bool is_shown(const struct whatif *w, const struct whatif_run *run)
{
	for (size_t cell = 0; cell < w->rows.n * w->columns.n; cell++)
		if (whatif_cell(w, cell / w->columns.n, cell % w->columns.n) == run)
			return true;
	return false;
}

/* Without its first sentence, which names the fault and its moment. */
static const char *course_of(const struct whatif_run *run)
{
	return strchr(run->story.p, '.');
}

static bool has_new_story(const struct whatif *w, const struct whatif_run *run)
{
	for (const struct whatif_run *earlier = w->runs.v; earlier < run; earlier++)
		if (strcmp(course_of(earlier), course_of(run)) == 0 &&
		    strcmp(earlier->text.p, run->text.p) == 0)
			return false;
	return true;
}

/* Replays the runs that the table shows, and the first with each other story. */
static void check_runs(struct replayed_table *t)
{
	for (const struct whatif_run *run = t->w->runs.v; run < t->w->runs.v + t->w->runs.n;
	     run++) {
		if (!is_shown(t->w, run) && !has_new_story(t->w, run))
			continue;
		struct replay *r = replay_run(t->start, t->w, run);

		vec_push(&t->replays, r);
		claim_check_run(t, r, run);
	}
}

static bool shows(const struct whatif *w, const char *words)
{
	for (size_t i = 0; i < w->runs.n; i++)
		if (strstr(w->runs.v[i].story.p, words))
			return true;
	return strstr(w->conclusion.p, words) != NULL;
}

static void check_table(const struct table_case *c)
{
	struct replay *start = replay_set_up(c->members, c->set_up);
	struct whatif_query query = {.first = bytes_of(c->first), .second = bytes_of(c->second)};
	struct buf err = {0};
	struct whatif *w = whatif_new(start->sh, query, &(struct whatif_waiter){0}, &err);

	assert_string_equal(buf_str(&err), "");
	struct replayed_table t = {.w = w, .start = start, .baseline = replay_run(start, w, NULL)};

	check_runs(&t);
	claim_check_conclusion(&t);
	if (!shows(w, c->shows))
		fail_msg("whatif %s; %s does not say \"%s\": %s", c->first, c->second, c->shows,
			 w->conclusion.p);
	for (size_t i = 0; i < t.replays.n; i++)
		replay_free(t.replays.v[i]);
	vec_free(&t.replays);
	replay_free(t.baseline);
	replay_free(start);
	whatif_free(w);
	buf_free(&err);
}

static void check_tables(const struct table_case *cases)
{
	for (; cases->first; cases++)
		check_table(cases);
}

#define IF_ABSENT "txn if 'version(\"k\") = \"0\"' then "
/* Another client deletes "k" while a fault holds the command back. */
#define LATE_DELETE "put k 1\nnet client S3 --delay=200ms\ndel k --endpoints=S3 &\n"
#define SHORT_LOCK "lock m --ttl=2"

static void writes_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "", "put k 1", "", "without that entry"},
	    {1, "", "put k 1", "", "an error does not tell whether"},
	    {1, "", "put k 1 --lease=1", "", "gets the error"},
	    {2, "kill S2\n", "put k 1", "", "may take effect later"},
	    {1, "lease grant 2\nput k 1 --lease=1\n", "del k", "",
	     "never committed. By the end, lease 1"},
	    {1, "set check step\nbug reply-before-fsync\n", "put k 1", "",
	     "the store lacks the write"},
	    {0}};

	check_tables(cases);
}

static void slow_writes_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {5, "", "put k 1", "", "in flight to S2, S3, S4 and S5"},
	    {3, "", "put k 1 --endpoints=S2", "", "unknown to the client"},
	    {3, "kill S3\n", "put k 1", "", "The delayed request"},
	    {3, "", IF_ABSENT "'put k 1'", "", "every OK was stored"},
	    {3, LATE_DELETE, "txn if 'version(\"k\") = \"1\"' then 'del k' --endpoints=S2", "",
	     "no write was lost after an OK"},
	    /* The entry stays in the log of S1, beyond the end of the new leader's. */
	    {3, "partition S1\nput a 1 &\n", "put k 1", "", "never committed"},
	    {0}};

	check_tables(cases);
}

static void reads_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "put k 1234567890123456\n", "get k", "", "not an error says 123456... of rev 2"},
	    {1, "", "get k", "", "says no key"},
	    {1, "", IF_ABSENT "'get k'", "", "a fault can make the command fail"},
	    {3, "put k 1\n", "wait 1", "get k --endpoints=S3", "the get can fail, but it never"},
	    {3, "put k 1\npartition S3\nput k 2\n", "wait 1",
	     "get k --consistency=s --endpoints=S3", "can return a stale value"},
	    {0}};

	check_tables(cases);
}

static void slow_reads_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, LATE_DELETE, IF_ABSENT "'get k' --endpoints=S2", "", "depends on the fault"},
	    {3, "put k 1\n", "put k 2", "get k", "the get never returns a stale value"},
	    {3, "put k 1\n", "put k 2", "get k --consistency=s", "it avoids the isolated member"},
	    {3, "put k 1\nput k2 1\n", "put k 2", "get k --prefix --consistency=s --endpoints=S2",
	     "2 keys at rev 3 (stale) after the put returned OK"},
	    {0}};

	check_tables(cases);
}

static void second_writes_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "put k 1\n", "put k 2", "compact 3", "the store lacks the second write"},
	    {1, "", "put k 1", "put k 1", "at most one of the two"},
	    {1, "", "put k 1", "get k", "the second command never succeeds."},
	    {1, "", "member add S2 --peer-urls=http://127.0.0.1:22380", "put k 1",
	     "never succeeds, even without a fault"},
	    {0}};

	check_tables(cases);
}

static void slow_second_writes_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "", "put k 1", "put k 1", "a retry can write twice"},
	    {3, "", IF_ABSENT "'put k 1'", IF_ABSENT "'put k 1'", "FAILURE can mean"},
	    {3, "", "role add r", "role delete r", "the store lacks the second write"},
	    {3, "", "lease grant 60", "lease revoke 1", "the store lacks the second write"},
	    {3, "user add u:p\n", "user delete u", "user get u", "but can succeed with one"},
	    {3, "lease grant 60\nput k 1 --lease=1\n", "lease revoke 1", "put k 2 --endpoints=S2",
	     "second write is never committed. By the end, lease 1"},
	    {3, "", "put k 1", "put k 2", "it avoids the isolated member"},
	    {3, "", "put k 1 --endpoints=S1", "put k 1 --endpoints=S1",
	     "only after the first returned OK"},
	    {0}};

	check_tables(cases);
}

static void leases_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "lease grant 2\n", "lease keep-alive 1", "", "a fault can end lease 1"},
	    {1, "", "lease keep-alive 1", "", "the lease does not exist"},
	    {3, "lease grant 2\n", "wait 1", "lease keep-alive 1", "second command gives up"},
	    {1, "", "lease grant 3", "put k 1 --lease=1", "comes too late"},
	    {1, "lease grant 3\n", "put k 1 --lease=1", "get k", "comes too late"},
	    {1, "lease grant 5\nlease grant 3\nput z 1 --lease=2\n", "put k 1 --lease=1", "get k",
	     "comes too late"},
	    {1, "lease grant 3\n", "put k 1", "put k 1",
	     "stored. Even without a fault, lease 1 expires"},
	    {3, "lease grant 5\n", "lease timetolive 1", "", "the response no lease"},
	    {1, "lease grant 2\nlease grant 3\nlease keep-alive 2 &\n", "wait 1", "",
	     "can end late"},
	    {1, "lease grant 100\n", "lease keep-alive 1 --once", "", "lease 1 stays alive"},
	    {3, "lease grant 5\nwait 3\n", "lease keep-alive 1 --once", "", "can end earlier"},
	    {1, "lease grant 61\nwait 59\n", "wait 3", "", "outlasts this run"},
	    {0}};

	check_tables(cases);
}

static void locks_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {1, "lock m --ttl=100 &\n", "lock n --ttl=2", "", "r1 holds the lock \"m\""},
	    {1, SHORT_LOCK " &\n", "elect e 1", "", "can get the leadership and then lose it"},
	    {1, "", SHORT_LOCK " put k 1", "", "every OK was stored"},
	    {1, "lock m --ttl=100 &\n", "wait 1", "",
	     "r1 holds the lock \"m\" in the end, whatever"},
	    {1, "lock m &\ndel m/1\n", "wait 1", "", "nobody holds the lock in the end, whatever"},
	    {1, "lock m --ttl=100 &\nnet client --delay=100ms\ndel m/1 &\n", "wait 1", "",
	     "the fault decides"},
	    {1, "lease grant 50\n" SHORT_LOCK " &\n", "lock m lease keep-alive 1", "",
	     "and the client can get it"},
	    {1, "lease grant 100\nlock m --ttl=100 lease keep-alive 1 &\nlock m &\n", "wait 1", "",
	     "r2 holds"},
	    {3, SHORT_LOCK " --endpoints=S2 &\n" SHORT_LOCK " --endpoints=S3 &\ncut client S2\n",
	     "wait 1", "", "r2 can end up without"},
	    {3, "", "wait 1", SHORT_LOCK, "the second command holds the lock"},
	    {0}};

	check_tables(cases);
}

static void slow_locks_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, SHORT_LOCK " &\n" SHORT_LOCK " &\n", "wait 1", "", "All contenders use S1"},
	    {3, SHORT_LOCK " --endpoints=S2 &\n" SHORT_LOCK " --endpoints=S3 &\n", "wait 1", "",
	     "r2 can get it. Cells show only the end"},
	    {2, SHORT_LOCK " &\n" SHORT_LOCK " &\n", SHORT_LOCK " --endpoints=S2", "",
	     "r1 can lose"},
	    {3,
	     "as alice " SHORT_LOCK
	     " &\nlock n --ttl=2 &\nelect averylongelection 1 --endpoints=S2 &\n",
	     "wait 1", "", "(2 of 3 holders)"},
	    {0}};

	check_tables(cases);
}

static void watchers_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {1, "watch k\n", "put k 1", "", "watchers get each change once"},
	    {1, "watch k\ndrop w1\n", "put k 1", "", "w1 lacks events"},
	    {1, "bug watch-from-last-seen --continue\nwatch k\n", "put k 1", "", "more events"},
	    {1, "bug watch-too-early --continue\nwatch k --rev=9\n", "put k 1", "",
	     "w1 gets extra events even"},
	    {1, "lease grant 2\nput k 1 --lease=1\nwatch k\ndrop w1\nlease keep-alive 1 &\n",
	     "wait 1", "", "not yet received"},
	    {3, "watch k --endpoints=S3\npartition S3\n", "get k", "", "w1 is canceled even"},
	    {0}};

	check_tables(cases);
}

static void slow_watchers_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "put k 1\nwatch k --endpoints=S2\n", "del k", "", "w1 is canceled"},
	    {3,
	     "bug watch-after-snapshot --continue\nset snapshot-count 1\nset "
	     "snapshot-catchup-entries 1\n"
	     "watcher k --endpoints=S3 --require-leader=false\nlease grant 61\nnet client S1 "
	     "--delay=100ms\n"
	     "put k 1 &\nput k 2 &\nput k 3 &\n",
	     "wait 1", "put k 4 --lease=1", "w1 has a gap"},
	    {0}};

	check_tables(cases);
}

static void elections_are_told_truly(void **)
{
	static const struct table_case cases[] = {
	    {3, "", "wait 1", "", "a fault can change the leader"},
	    {2, "kill S2\n", "wait 1", "", "no fault changes the leader"},
	    {2, "", "move-leader S2", "", "wins term 3"},
	    {0}};

	check_tables(cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(writes_are_told_truly),
					   cmocka_unit_test(slow_writes_are_told_truly),
					   cmocka_unit_test(reads_are_told_truly),
					   cmocka_unit_test(slow_reads_are_told_truly),
					   cmocka_unit_test(second_writes_are_told_truly),
					   cmocka_unit_test(slow_second_writes_are_told_truly),
					   cmocka_unit_test(leases_are_told_truly),
					   cmocka_unit_test(locks_are_told_truly),
					   cmocka_unit_test(slow_locks_are_told_truly),
					   cmocka_unit_test(watchers_are_told_truly),
					   cmocka_unit_test(slow_watchers_are_told_truly),
					   cmocka_unit_test(elections_are_told_truly)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
