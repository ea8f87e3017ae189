/* What STORY and the panes say about particular ends of watchers, leases and locks.
 * test_story.c checks the same properties in random sessions. */
#include "support.h"

#include "tui/panes/story/commentary.h"

struct result_case {
	const char *commands; /* separated by semicolons */
	const char *expected[3], *forbidden;
};

enum source { FROM_STORY, FROM_WHY, FROM_SCREEN };

static void write_why(struct buf *out, struct rig *rig)
{
	rig_type(rig, "why");
	buf_put_bytes(out, player_output(rig->p));
}

static void check_case(const struct result_case *c, enum source source)
{
	struct buf text = {0};
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type_each(&rig, c->commands);
	rig_draw(&rig, 100, source == FROM_STORY ? 30 : 50);
	if (source == FROM_STORY)
		commentary_put(&rig.s, &text);
	else if (source == FROM_WHY)
		write_why(&text, &rig);
	else
		buf_puts(&text, buf_str(&rig.picture));
	for (size_t i = 0; i < 3 && c->expected[i]; i++)
		assert_contains(buf_str(&text), c->expected[i]);
	if (c->forbidden)
		assert_lacks(buf_str(&text), c->forbidden);
	buf_free(&text);
	rig_close(&rig);
}

/* The list ends with a case that has no commands. */
static void check_cases(const struct result_case *cases, enum source source)
{
	for (; cases->commands; cases++)
		check_case(cases, source);
}

#define LEASED_KEY "lease grant 5; put a 1 --lease=1; "
#define ALMOST_EXPIRED LEASED_KEY "wait 4.5; "
#define LATE_REPLY "wait 6; net client S2 --delay=1s; put a 1 --endpoints=S2 &; wait 1.5; "
#define WATCH_S3 "watch a --endpoints=S3; "
#define LOCK_PASSES "lock m --ttl=5 --endpoints=S3 &; lock m --endpoints=S2 &; partition S3; wait 7"

static void results_come_before_their_causes(void **)
{
	static const struct result_case cases[] = {
	    {LOCK_PASSES,
	     {"Lease 1 expired at 5 s. The lock m passes to r2 (lease 2). r1 failed."},
	     NULL},
	    {"lock m --ttl=3 &; lock m &; lock n --ttl=3 &; lock n &; kill r1; kill r3; wait 5",
	     {"Leases 1 and 3 expired", "passes to r4", "r2 got the lock"},
	     NULL},
	    {LATE_REPLY "member add S4 --peer-urls=http://127.0.0.1:42380; wait 1",
	     {"r1 finished", "(2 of 3)"},
	     NULL},
	    {LATE_REPLY "member remove S3; wait 1", {"r1 finished", "(2 of 3)"}, NULL},
	    {"elect e a &; elect e b &; interrupt r1",
	     {"r1 finished. The election e passes to r2"},
	     NULL},
	    {WATCH_S3 WATCH_S3 WATCH_S3 WATCH_S3 "partition S3; wait 9",
	     {"4 watchers were canceled. "},
	     NULL},
	    {WATCH_S3 WATCH_S3 "partition S3; wait 9",
	     {"w1 and w2 were canceled. w2 was on S3", "`resume w2`"},
	     "w1 was on"},
	    {WATCH_S3 "partition S3; wait 9; heal; resume w1",
	     {"After `wait 3`, `resume w1`"},
	     NULL},
	    {WATCH_S3 "partition S3; wait 9; resume w1",
	     {"After `heal` and `wait 3`, `resume w1`"},
	     NULL},
	    {"partition S3; wait 9; " WATCH_S3, {"After `heal` and `wait 3`, `resume w1`"}, NULL},
	    {LEASED_KEY "lease grant 5; lease grant 5; lease grant 5; wait 7",
	     {"4 leases expired. ", "deletes \"a\""},
	     "had no keys"},
	    {WATCH_S3 "partition S3; put a 1 --endpoints=S3", {"w1 was canceled."}, NULL},
	    {LEASED_KEY "lease keep-alive 1 &; lease revoke 1; wait 3",
	     {"r3 stopped renewing lease 1. Lease 1 was revoked by etcdctl at 0 s."},
	     NULL},
	    {"kill S2; defrag --cluster &; wait 9", {"r1 failed. ", "S2 was down"}, "finished"},
	    {LEASED_KEY "del a; wait 6", {"had no keys by then"}, "Only a put"},
	    {"elect e a &; elect e b &; elect e -l &", {"r3 observes the election"}, "--limit"},
	    {WATCH_S3 "kill S3; put a 1; restart S3; wait 3",
	     {"from revision 1", "resumes one revision early"},
	     NULL},
	    {"watch a; put a 1; kill S1; wait 3", {"from revision 3"}, "early"},
	    {"watch a; kill S1; wait 3", {"from revision 1", "resumes one revision early"}, NULL},
	    {0}};

	check_cases(cases, FROM_STORY);
}

#define GIVEN_UP "lease grant 8; put a 1 --lease=1; lease keep-alive 1 &; kill S2 S3; wait 15"

static void a_wait_tells_what_holds_a_background_command(void **)
{
	static const struct result_case cases[] = {
	    {"lease grant 8; lease keep-alive 1 --endpoints=S3 &; partition S3; wait 5",
	     {"r2 is waiting", "S3 is cut off"},
	     NULL},
	    {"lease grant 9; lease keep-alive 1 --endpoints=S2 &; pause S2; wait 4",
	     {"r2 is waiting", "S2 is paused"},
	     NULL},
	    {"kill S3; partition S1; put a 1 &; wait 0.5",
	     {"r1 is waiting", "(S3 down, link to S2 cut)"},
	     NULL},
	    {"lease grant 8; lease keep-alive 1 &; kill S3; wait 5",
	     {"Keep-alives restarted the TTL of lease 1"},
	     "waiting"},
	    {0}};

	check_cases(cases, FROM_STORY);
}

static void an_abandoned_lease_needs_a_new_keep_alive(void **)
{
	static const struct result_case cases[] = {
	    {GIVEN_UP, {"needs a new `lease keep-alive 1 &`"}, NULL},
	    {GIVEN_UP "; restart S2; wait 3", {"needs a new `lease keep-alive 1 &`"}, NULL},
	    {GIVEN_UP "; restart S2; wait 3; lease keep-alive 1 &",
	     {"nothing is held up"},
	     "gave up"},
	    {GIVEN_UP "; restart S2; wait 20", {"expired"}, "needs a new"},
	    {"lock m --ttl=8 &; kill S2 S3; wait 15", {"gave up"}, "needs a new"},
	    {0}};

	check_cases(cases, FROM_WHY);
}

static void an_expiry_is_drawn_in_a_store_that_has_it(void **)
{
	static const struct result_case cases[] = {
	    {LEASED_KEY WATCH_S3 "partition S3; wait 9", {"STORE of S1  revision 3"}, NULL},
	    {WATCH_S3 LOCK_PASSES, {"STORE of S1  revision 4"}, NULL},
	    {ALMOST_EXPIRED "partition S3; put b 1 --endpoints=S3",
	     {"STORE of S1  revision 3"},
	     NULL},
	    {LEASED_KEY "partition S3; wait 9; get a --endpoints=S3 --consistency=s",
	     {"STORE of S3  revision 2"},
	     NULL},
	    {0}};

	check_cases(cases, FROM_SCREEN);
}

static void an_expiry_is_told_as_a_write(void **)
{
	static const struct result_case cases[] = {
	    {ALMOST_EXPIRED "kill S2 S3; wait 1",
	     {"its key remains", "An expiry is a write", "S2 down"},
	     NULL},
	    {ALMOST_EXPIRED "pause S2 S3; wait 9",
	     {"expired on S1 at 5 s, but its key remains"},
	     NULL},
	    {ALMOST_EXPIRED "disk S2 S3 --delay=400ms; wait 0.6",
	     {"its key remains", "S2 slow"},
	     NULL},
	    {ALMOST_EXPIRED "partition S1; wait 3",
	     {"lives on: its revoke was not committed"},
	     NULL},
	    {ALMOST_EXPIRED "kill S1 --at=append; wait 0.5; wait 3",
	     {"Lease 1 expired"},
	     "remains"},
	    {"lease grant 5; " ALMOST_EXPIRED "kill S2 S3; wait 1",
	     {"2 leases expired, but"},
	     NULL},
	    {0}};

	check_cases(cases, FROM_STORY);
}

static void the_panes_agree_with_story(void **)
{
	static const struct result_case cases[] = {
	    {ALMOST_EXPIRED "kill S1 --at=commit; wait 3",
	     {"EXPIRED at 5 s", "expiry√", "expired at 5 s"},
	     "REVOKED"},
	    {ALMOST_EXPIRED "kill S1 --at=apply; wait 1", {"EXPIRED at 5 s", "►DELETE◄"}, NULL},
	    {ALMOST_EXPIRED "kill S1 --at=apply; wait 4; get a", {"deleted with its lease"}, NULL},
	    {ALMOST_EXPIRED "kill S2 S3; wait 5; restart S2; wait 4",
	     {"EXPIRED at 5 s", "expired at 5 s"},
	     "REVOKED"},
	    {ALMOST_EXPIRED "partition S1; wait 9",
	     {"EXPIRED at 11.5 s", "expired at 11.5 s"},
	     NULL},
	    {"lock m --ttl=5 &; kill r1; wait 1.5", {"4 of 5 s", "has 4 s left"}, "3 s"},
	    {ALMOST_EXPIRED "kill S2 S3; wait 9", {"EXPIRED at 5 s", "expired on S1 at 5 s"}, NULL},
	    {LEASED_KEY "wait 4.5", {"1 of 5 s"}, NULL},
	    {"elect e a &; elect e -l &", {"OBSERVE"}, "put key"},
	    {WATCH_S3 "partition S3; wait 9; put a 1", {"missed"}, "not yet"},
	    {0}};

	check_cases(cases, FROM_SCREEN);
}

#define TWO_LEASES LEASED_KEY "lease grant 6; put b 1 --lease=2; "

static void story_tells_only_news_and_tells_it_once(void **)
{
	static const struct result_case cases[] = {
	    {"kill S1 --at=apply; put a 1", {"S1 exited"}, "went down"},
	    {"kill S1 --at=apply; put a 1", {"and revision 2"}, "latest write"},
	    {"kill S1 --at=reply; put a 1 &", {"S1 exited", "revision 2"}, "went down"},
	    {"kill S2 --at=fsync; put a 1", {"S2 went down"}, NULL},
	    {ALMOST_EXPIRED
	     "partition S1; wait 3; lease keep-alive 1 &; heal; wait 9; move-leader S1; "
	     "partition S1; put x 1 --endpoints=S1; heal; wait 1",
	     {"S1 replaced"},
	     "expired"},
	    {"partition S1; put a 1 --endpoints=S1; kill S1 --at=commit; heal; wait 3",
	     {"S1 went down"},
	     "replaced"},
	    {"kube on; lease grant 5; wait 20", {"Lease 3 expired"}, "Lease 1"},
	    {"kube on; wait 20", {"The store went"}, "expired"},
	    {"kube on; lease grant 5; wait 4.5; kill S2 S3; wait 1",
	     {"Lease 3 expired on S1"},
	     NULL},
	    {TWO_LEASES "lease grant 5; lease grant 5; lease grant 60; wait 7",
	     {"4 leases expired. "},
	     NULL},
	    {0}};

	check_cases(cases, FROM_STORY);
}

static void a_larger_pane_gets_more_causes(void **)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type_each(&rig, LOCK_PASSES);
	assert_contains(rig_draw(&rig, 80, 24), "passes to r2");
	assert_lacks(buf_str(&rig.picture), "(5 z)");
	struct buf small = {0}, large = {0};

	commentary_put(&rig.s, &small);
	rig_draw(&rig, 200, 55);
	commentary_put(&rig.s, &large);
	assert_true(small.n < large.n);
	assert_contains(large.p, "S3 was cut off from every other voter");
	assert_contains(large.p, "deletes \"m/1\"");
	buf_free(&small);
	buf_free(&large);
	rig_close(&rig);
}

static void story_names_space_only_if_the_key_bar_does(void **)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type(&rig, "kill S1");
	assert_contains(rig_draw(&rig, 100, 30), "`wait leader` advances");
	rig.v.at_present = true;
	rig.v.next_happening = "election";
	assert_contains(rig_draw(&rig, 100, 30), "SPACE advances");
	assert_lacks(buf_str(&rig.picture), "`wait");
	rig_close(&rig);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(results_come_before_their_causes),
	    cmocka_unit_test(a_wait_tells_what_holds_a_background_command),
	    cmocka_unit_test(an_abandoned_lease_needs_a_new_keep_alive),
	    cmocka_unit_test(an_expiry_is_drawn_in_a_store_that_has_it),
	    cmocka_unit_test(an_expiry_is_told_as_a_write),
	    cmocka_unit_test(the_panes_agree_with_story),
	    cmocka_unit_test(story_tells_only_news_and_tells_it_once),
	    cmocka_unit_test(a_larger_pane_gets_more_causes),
	    cmocka_unit_test(story_names_space_only_if_the_key_bar_does)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
