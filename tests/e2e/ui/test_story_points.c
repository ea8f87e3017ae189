/* STORY and `why` make the point of a typed command, within the pane at 80x24. */
#include "support.h"

#include "commands/why/why.h"
#include "story_advice.h"
#include "tui/panes/story/commentary.h"

struct point {
	const char *commands, *told;
	const char *untold; /* by STORY and by `why`; may be NULL */
};

static void expect_points(const struct point *points, size_t count)
{
	for (const struct point *p = points; p < points + count; p++) {
		struct buf text = {0};
		struct rig rig;

		rig_open_bare(&rig, 3);
		rig_type_each(&rig, p->commands);
		rig_draw(&rig, 80, 24);
		commentary_put(&rig.s, &text);
		bool is_told = strstr(buf_str(&text), p->told) != NULL;

		story_put_why(&text, player_mutable_shell(rig.p));
		if (!is_told || (p->untold && strstr(text.p, p->untold)))
			fail_msg("%s:\n%s", p->commands, text.p);
		assert_lacks(buf_str(&rig.picture), "(5 z)");
		rig_close(&rig);
		buf_free(&text);
	}
}

#define WATCH "put a 1; watch a; "
#define LEASE "lease grant 5; put a 1 --lease=1; "

static void etcd_is_blamed_only_for_its_own_bugs(void **)
{
	static const struct point points[] = {
	    {WATCH "partition S1; wait 8", "w1", "etcd bug"},
	    {WATCH "cut client S1; partition S1; wait 30", "w1", "real etcdctl"},
	    {"watch a; put a 1; partition S1; wait 1.3; del a --endpoints=S2; compact 3 "
	     "--endpoints=S2; wait 8",
	     "which had no leader", "3.4"},
	    {WATCH "move-leader S3", "S3", "own fault"},
	    {WATCH "kill S1 --term", "w1 resumed on S2", NULL},
	    {WATCH "move-leader S2; wait 1; kill S1", "this etcd bug", NULL},
	    {WATCH "kill S1; wait 3", "this etcd bug", NULL},
	    {WATCH "kill S1; restart S1; wait 3", "this etcd bug", NULL},
	    {WATCH "kill S1 S2 S3; wait 9; restart S1 S2 S3; wait 3", "S2 from revision 2", NULL},
	    {"set etcd 3.4; " WATCH "drop w1; del a; compact 3; resume w1", "w1 missed a delete",
	     NULL},
	    {"set etcd 3.4; put a 1; del a; compact 3; watch a --rev=3", "w1 missed a delete",
	     NULL},
	    {"set etcd 3.4; put a 1; del a; compact 3; watch a --rev=3; put a 2",
	     "w1 got the event", "missed"},
	    {"set etcd 3.4; put a 1; del a; compact 3; watch a; kill S1; wait 3", "w1 resumed",
	     "missed"},
	    {"set etcd 3.4; put a 1; del a; compact 3; watch a --rev=3; kill S1; wait 3",
	     "w1 resumed", "w1 missed"},
	    {"set etcd 3.4; put a 1; del a; compact 3; watch a --rev=3; put a 2; drop w1; del a; "
	     "compact 5; "
	     "resume w1",
	     "w1 missed a delete", NULL},
	    {"set etcd 3.5; put a 1; del a; compact 3; watch a --rev=3", "w1 got 1 event",
	     "missed"},
	};

	expect_points(points, sizeof points / sizeof *points);
}

static void a_change_that_did_not_come_is_explained(void **)
{
	static const struct point points[] = {
	    {LEASE "lease keep-alive 1 &; wait 20", "restarted the TTL of lease 1", "stays"},
	    {LEASE "lease keep-alive 1 &; kill S1; wait 20", "TTL of lease 1", NULL},
	    {"lock m &; lock m &; wait 30", "leases 1 and 2, which have not expired", "stays"},
	    {LEASE "lease keep-alive 1 &; cut client S1; wait 3", "r3 is waiting", "restarted"},
	    {LEASE "kill S1 S2 S3; wait 20", "no lease can expire", "stays"},
	    {LEASE "kill S2 S3; wait 20", "no lease can expire", NULL},
	    {LEASE "pause-member S1; kill S2; wait 20", "no lease can expire", "stays"},
	    {LEASE "kill S1", "no lease can expire", NULL},
	    {LEASE "kill S2", "S2 went down", "can expire"},
	    {LEASE "lease grant 50; kill S1 S2 S3; wait 20", "no lease can expire", NULL},
	    {LEASE "lease keep-alive 1 &; kill S1; wait 12; kill S2; wait 12",
	     "lease 1 still exists", NULL},
	    {WATCH "stall w1; kill S1; wait 8; wait 1", "is stalled and has not noticed",
	     "hears nothing"},
	    {WATCH "kill S1", "S1 went down. w1 has no connection", NULL},
	    {WATCH "kill S2", "S2 went down", "w1"},
	    {WATCH "drop w1; wait 5", "w1 is disconnected", "stays"},
	    {"watch a --endpoints=S2; kill S2; wait 5", "w1 has no connection. S2 is down",
	     "stays"},
	};

	expect_points(points, sizeof points / sizeof *points);
}

static void a_result_is_told_in_the_users_terms(void **)
{
	static const struct point points[] = {
	    {"put a 1; del a", "deletes \"a\" by writing a tombstone", NULL},
	    {"del a", "no such key", NULL},
	    {"put a 1; put a 2; get a --rev=2", "at the past revision 2", NULL},
	    {"put a 1; get a --rev=2", "at revision 2", "past"},
	    {"put a 1; kill S1; get a", "Earlier, S2 became the leader", NULL},
	    {"set etcd 3.6; kill S2 S3; put a 2; restart S2; put a 3",
	     "Earlier, S1 became the leader", NULL},
	    {"set etcd 3.6; kill S2 S3; put a 2; restart S2; del a",
	     "committed after all, before this request", NULL},
	    {"kill S2 S3; put a 1; restart S2; get a", "committed after all", NULL},
	    {"kill S2 S3; put /config/a 1; restart S2; get /config/a", "committed after all", NULL},
	    {"set etcd 3.6; kill S2 S3; put a 1; restart S2; put b 1", "committed after all", NULL},
	    {"partition S1; wait 1.5; endpoint status --cluster",
	     "it leads in term 1. S2 reports that it leads in term 2", NULL},
	    {"move-leader S2", "S2 became the leader", "Earlier"},
	    {LEASE "lease keep-alive 1 &", "until `interrupt r3`", NULL},
	    {LEASE "lease keep-alive 1 --once", "renewed lease 1", "interrupt"},
	    {"kill S1; restart S1; endpoint status", "that S2 leads", "term 1"},
	    {"get \"\" --prefix --keys-only", "The store is empty", "written"},
	    {"set etcd 3.4; put a 1; del a; compact 3; get \"\" --from-key", "The store is empty",
	     "written"},
	    {"put a 1; get b --from-key", "no key from \"b\" on", "written"},
	};

	expect_points(points, sizeof points / sizeof *points);
}

static void story_and_why_agree_on_whether_a_lease_can_expire(void **)
{
	static const char sentence[] = "Without a running leader, no lease can expire.";
	static const struct {
		const char *commands;
		bool has_running_leader;
	} cases[] = {{LEASE "pause S1; kill S2; wait 20", false},
		     {LEASE "lease keep-alive 1 &; pause S1", false},
		     {LEASE "kill S1", false},
		     {LEASE "kill S2 S3; wait 20", false},
		     {LEASE "pause S1; wait 3", true},
		     {LEASE "pause S2", true}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf story = {0}, why = {0};
		struct rig rig;

		rig_open_bare(&rig, 3);
		rig_type_each(&rig, cases[i].commands);
		rig_draw(&rig, 80, 24);
		commentary_put(&rig.s, &story);
		why_put_lease_state(&why, player_shell(rig.p), 1);
		assert_int_equal(!strstr(story.p, sentence), cases[i].has_running_leader);
		assert_int_equal(!strstr(why.p, sentence), cases[i].has_running_leader);
		rig_close(&rig);
		buf_free(&story);
		buf_free(&why);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(etcd_is_blamed_only_for_its_own_bugs),
	    cmocka_unit_test(a_change_that_did_not_come_is_explained),
	    cmocka_unit_test(a_result_is_told_in_the_users_terms),
	    cmocka_unit_test(story_and_why_agree_on_whether_a_lease_can_expire),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
