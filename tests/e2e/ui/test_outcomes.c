/* Failed writes whose fate is easy to misstate.  The strip, STORY and the store pane are checked against the
 * members' stores, and advice is followed. */
#include "support.h"

#include <stdio.h>

#include "story_advice.h"
#include "strip_claims.h"
#include "tui/model/stations.h"
#include "tui/panes/story/commentary.h"
#include "tui/screen/picture.h"

enum { COLUMNS = 100, ROWS = 30 };

static void play(struct rig *rig, const char *commands)
{
	rig_open_bare(rig, 3);
	rig_type_each(rig, commands);
	rig_draw(rig, COLUMNS, ROWS);
}

static bool story_has(struct rig *rig, const char *text)
{
	struct buf story = {0};

	commentary_put(&rig->s, &story);
	bool has = strstr(buf_str(&story), text) != NULL;

	buf_free(&story);
	return has;
}

static const struct mvcc *leader_store(struct rig *rig)
{
	const struct world *w = player_world(rig->p);

	return &world_member(w, world_counters_member(w))->store;
}

static bool is_stored(struct rig *rig, const char *key)
{
	return mvcc_get(leader_store(rig), bytes_of(key), 0) != NULL;
}

/* Puts that are in flight together pass the first check of the quota. */
static void a_put_over_the_quota_is_shown_as_stored_exactly_if_it_is(void **)
{
	unsigned stored = 0, rejected = 0;

	for (int earlier = 3; earlier < 9; earlier++) {
		for (int is_parallel = 0; is_parallel < 2; is_parallel++) {
			struct rig rig;

			play(&rig, "set quota-backend-bytes 26000; net --delay=100ms");
			for (int i = 0; i < earlier; i++)
				rig_type(&rig, is_parallel ? "put a @repeat(900,x) &"
							   : "put a @repeat(900,x)");
			rig_type(&rig, "put h @repeat(900,x)");
			rig_draw(&rig, COLUMNS, ROWS);
			if (player_shell(rig.p)->exit_status) {
				assert_int_equal(strip_has_reached(&rig.s.strip, "apply"),
						 is_stored(&rig, "h"));
				assert_int_equal(rig_shows(&rig, "applied anyway"),
						 is_stored(&rig, "h"));
				stored += is_stored(&rig, "h");
				rejected += !is_stored(&rig, "h");
			}
			rig_close(&rig);
		}
	}
	assert_true(stored && rejected);
}

static void an_unanswered_write_takes_effect_only_if_the_store_changes(void **)
{
	static const char *const faults[] = {"kill S1 --at=reply", "kill S1 --at=apply"};
	static const char *const writes[] = {"put b 1", "put b 1 --lease=9", "del a",
					     "del z",	"compact 2",	     "compact 99"};

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		for (size_t k = 0; k < sizeof writes / sizeof *writes; k++) {
			struct rig rig;
			char commands[80];

			snprintf(commands, sizeof commands, "put a 1; %s; %s --endpoints=S1",
				 faults[i], writes[k]);
			play(&rig, commands);
			bool says_effect =
			    story_has(&rig, "takes effect") || story_has(&rig, "applied anyway");
			bool says_nothing = story_has(&rig, "changed nothing");

			rig_type(&rig, "wait 3");
			bool has_changed = leader_store(&rig)->current_rev > 2 ||
					   leader_store(&rig)->compact_rev > 0;

			if (says_effect != has_changed || says_nothing == has_changed)
				fail_msg("%s", commands);
			rig_close(&rig);
		}
	}
}

struct effect_claims {
	bool claims, denies;
};

static void read_effect_claims(struct effect_claims *c, struct rig *rig)
{
	struct buf text = {0};

	commentary_put(&rig->s, &text);
	story_put_why(&text, player_mutable_shell(rig->p));
	const char *said = buf_str(&text);

	c->claims = c->claims || strstr(said, "takes effect") || strstr(said, "applied anyway") ||
		    strstr(said, "revision 3, which");
	c->denies = c->denies || strstr(said, "changed nothing");
	buf_free(&text);
}

/* S3's store is sound, so it shows the write's effect once the cluster has recovered. */
static void check_effect_claims(const char *damage, const char *faults, const char *write,
				const char *later)
{
	struct effect_claims said = {0};
	struct rig rig;
	char commands[200];

	snprintf(commands, sizeof commands, "put a 1; %s; %s; %s", damage, faults, write);
	play(&rig, commands);
	read_effect_claims(&said, &rig);
	rig_type_each(&rig, later);
	rig_draw(&rig, COLUMNS, ROWS);
	read_effect_claims(&said, &rig);
	rig_type_each(&rig, "restart S1; restart S3; disk S2 S3 --reset; wait 9");
	const struct world *w = player_world(rig.p);

	assert_int_equal(world_member(w, 3)->applied, world_member(w, 1)->applied);
	if (world_member(w, 3)->store.current_rev > 2 ? said.denies : said.claims)
		fail_msg("%s; %s", commands, later);
	rig_close(&rig);
}

/* A corrupt member decides a transaction differently, and a change of users may be rejected. */
static void no_effect_is_claimed_or_denied_without_evidence(void **)
{
	static const char *const writes[] = {"txn if 'value(\"a\") = \"1\"' then 'put w 1'",
					     "txn if 'value(\"a\") != \"1\"' then 'put w 1'",
					     "user delete nobody"};
	static const struct {
		const char *damage, *faults, *later;
	} cases[] = {
	    {"disk S1 --flip=db", "kill S1 --at=reply", "wait 1"},
	    {"disk S1 --flip=db", "kill S1 --at=apply", "wait 1"},
	    {"disk S2 --flip=db", "kill S1 --at=reply", "wait 1"},
	    {"disk S1 --flip=db", "net --delay=1ms; kill S1 --at=reply", "wait 5"},
	    {"disk S2 --flip=db", "kill S3; kill S1 --at=apply", "wait 5"},
	    {"disk S2 --flip=db", "kill S1 S3; set endpoint S2", "wait 1"},
	    {"disk S1 --flip=db", "disk S2 S3 --delay=6s; kill S1 --at=reply", "wait 5"},
	    {"disk S1 --flip=db", "kill S2 S3", "restart S2; wait 5"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		for (size_t k = 0; k < sizeof writes / sizeof *writes; k++)
			check_effect_claims(cases[i].damage, cases[i].faults, writes[k],
					    cases[i].later);
}

static bool path_has(struct rig *rig, const char *text)
{
	struct buf shown = {0};

	assert_true(screen_picture(rig->p, "path", COLUMNS, 1, &shown));
	bool has = strstr(buf_str(&shown), text) != NULL;

	buf_free(&shown);
	return has;
}

/* Whether the screen has a strip, and `show path` prints its title and its current station. */
static bool show_path_agrees(struct rig *rig)
{
	const struct strip *strip = &rig->s.strip;
	struct buf station = {0};

	if (strip->kind == STRIP_NONE)
		return false;
	station_put(&station, &strip->stations[strip->current]);
	bool agrees = path_has(rig, strip->title) && path_has(rig, buf_str(&station));

	buf_free(&station);
	return agrees;
}

static void show_path_prints_the_strip_of_the_latest_request(void **)
{
	static const char *const sessions[] = {
	    "partition S1; put a 1 --endpoints=S1", "partition S1; get a --endpoints=S1",
	    "pause-member S1; lease grant 5 --endpoints=S1", "lock m &",
	    "partition S1; put a 1 --endpoints=S1 &; wait 6"};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		struct rig rig;

		play(&rig, sessions[i]);
		if (!show_path_agrees(&rig))
			fail_msg("%s", sessions[i]);
		rig_close(&rig);
	}
}

static void the_story_says_once_how_to_undo_the_faults(void **)
{
	static const char *const sessions[] = {
	    "disk S1 --full; lock m &", "net S2 --loss=50; disk S1 --delay=2s; put a 1 &; kill S1",
	    "disk S2 --delay=8s; watch a; partition S1; endpoint health --cluster",
	    "disk S2 --delay=8s; watch a; partition S1; wait 8", "disk S2 --delay=2s; kill S1"};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		struct rig rig;
		struct buf story = {0};

		play(&rig, sessions[i]);
		rig_draw(&rig, 200, 55);
		commentary_put(&rig.s, &story);
		const char *first = strstr(buf_str(&story), "Undo the faults");

		if (!first || strstr(first + 1, "Undo the faults"))
			fail_msg("%s: %s", sessions[i], buf_str(&story));
		buf_free(&story);
		rig_close(&rig);
	}
}

static const char *failed_station(const struct strip *strip)
{
	const struct station *current = &strip->stations[strip->current];

	return current->state == STATION_FAILED ? current->name : "none";
}

static void a_failed_defrag_is_shown_as_executed_exactly_if_the_file_shrank(void **)
{
	static const char *const faults[] = {"cut S2 client --oneway", "kill S2 --at=reply",
					     "cut client S2", "pause-member S2", "kill S2"};
	unsigned executed = 0;

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		struct rig rig;

		play(&rig, "put a @repeat(50000,x); put a 1; compact 3 --physical; wait 1");
		int64_t size = world_member(player_world(rig.p), 2)->file_size;

		rig_type(&rig, faults[i]);
		rig_type(&rig, "defrag --cluster");
		rig_draw(&rig, COLUMNS, ROWS);
		bool has_shrunk = world_member(player_world(rig.p), 2)->file_size < size;

		assert_int_equal(strcmp(failed_station(&rig.s.strip), "reply") == 0, has_shrunk);
		assert_true(story_has(&rig, has_shrunk ? "S1, S2 and S3 were defrag"
						       : "S1 and S3 were defrag"));
		executed += has_shrunk;
		rig_close(&rig);
	}
	assert_int_equal(executed, 2);
}

static void a_request_that_a_member_cannot_finish_fails_there(void **)
{
	static const struct {
		const char *commands, *station;
		unsigned leader;
	} cases[] = {
	    {"kill S2; move-leader S2", "execute", 1},
	    {"set etcd 3.6; kill S2 S3; member list", "execute", 0},
	    {"net --delay=100ms; move-leader S2 &; cut S1 client --oneway; wait 6", "reply", 2}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct strip strip;
		struct rig rig;

		play(&rig, cases[i].commands);
		const struct world *w = player_world(rig.p);

		assert_int_equal(world_leader(w), cases[i].leader);
		strip_of_call(&strip, w, player_shell(rig.p)->account.failures[0]);
		assert_string_equal(failed_station(&strip), cases[i].station);
		rig_close(&rig);
	}
}

static void a_background_command_shows_the_member_that_failed(void **)
{
	static const char *const commands[] = {"defrag", "endpoint status", "endpoint hashkv",
					       "endpoint health"};

	for (unsigned member = 1; member <= 3; member++) {
		for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
			struct rig rig;
			char session[80], down[16], asks[16];

			snprintf(session, sizeof session,
				 "kill S%u; wait 2; %s --cluster &; wait 6", member, commands[i]);
			snprintf(down, sizeof down, "S%u was down", member);
			snprintf(asks, sizeof asks, "asks S%u", member);
			play(&rig, session);
			if (!story_has(&rig, "r1 failed") || !story_has(&rig, down) ||
			    !rig_shows(&rig, asks) || !show_path_agrees(&rig) ||
			    strcmp(failed_station(&rig.s.strip), "client") != 0)
				fail_msg("%s", session);
			rig_close(&rig);
		}
	}
}

/* etcdctl repeats a grant at another member, but the entry may be that of the first try. */
static void only_an_entry_that_came_from_a_follower_is_shown_as_forwarded(void **)
{
	static const char *const sessions[] = {"kill S1 --at=reply; lease grant 5",
					       "kill S1 --at=apply; lease grant 5",
					       "kill S1 --at=commit; lease grant 5",
					       "kill S2 --at=reply; lease grant 5 --endpoints=S2"};

	for (size_t i = 0; i < sizeof sessions / sizeof *sessions; i++) {
		struct rig rig;

		play(&rig, sessions[i]);
		const struct member *m = world_member(player_world(rig.p), 3);
		const struct entry *e = server_entry(m, 2);
		bool is_from_follower =
		    e->payload->member != world_member(player_world(rig.p), 1)->id;

		assert_int_equal(e->term, 1);
		if (strip_has_reached(&rig.s.strip, "forward") != is_from_follower)
			fail_msg("%s", sessions[i]);
		rig_close(&rig);
	}
}

/* The second write waits for the first one's fsync, and meanwhile the leader steps down. */
static void a_former_leader_that_writes_an_entry_has_appended_it(void **)
{
	struct rig rig;

	play(&rig, "kill S2 S3; wait 1.9; disk S1 --delay=4s; put a 1 &; put b 1");
	const struct member *m = world_member(player_world(rig.p), 1);

	assert_int_equal(world_leader(player_world(rig.p)), 0);
	assert_true(bytes_is(server_entry(m, 3)->payload->req->put.key, "b"));
	assert_true(strip_has_reached(&rig.s.strip, "append"));
	assert_true(story_has(&rig, "Entry 3 is not on any disk yet"));
	rig_close(&rig);
}

/* The followers write the first revoke after the second lease has expired, and before the leader's fsync. */
static void a_followers_fsync_of_a_revoke_is_not_the_leaders(void **)
{
	struct rig rig;

	play(&rig, "set leader-send parallel; lease grant 5; wait 500ms; lease grant 5; wait 4; "
		   "net --delay=600ms; disk S1 --delay=900ms; wait 1100ms");
	const struct world *w = player_world(rig.p);

	assert_int_equal(storage_last_index(&world_member(w, 1)->storage), 3);
	assert_int_equal(storage_last_index(&world_member(w, 2)->storage), 4);
	assert_true(path_has(&rig, "expiry"));
	assert_false(path_has(&rig, "fsync√"));
	rig_close(&rig);
}

/* The new leader's log is shorter than the old one's, so no other entry has the write's index yet. */
static void an_entry_after_one_of_a_later_term_is_never_committed(void **)
{
	static const char *const faults[] = {"partition S1", "cut S1 S2; cut S1 S3",
					     "cut S1 S2 --oneway; cut S1 S3 --oneway",
					     "kill S2 S3"};
	unsigned lost = 0;

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		struct rig rig;

		play(&rig, faults[i]);
		rig_type_each(&rig, "put a 1 --endpoints=S1 &; put b 1 --endpoints=S1");
		rig_draw(&rig, COLUMNS, ROWS);
		bool says_lost = story_has(&rig, "Entry 3 of term 1 will never be committed");

		assert_int_equal(story_has(&rig, "may still be committed"), !says_lost);
		rig_type_each(&rig, "heal; restart S2; wait 9");
		assert_int_equal(is_stored(&rig, "b"), !says_lost);
		lost += says_lost;
		rig_close(&rig);
	}
	assert_int_equal(lost, 3);
}

static void a_failed_keep_alive_in_the_background_has_the_strip(void **)
{
	struct rig rig;

	play(&rig,
	     "lease grant 5; partition S3; lease keep-alive --once 1 --endpoints=S3 &; wait 12");
	assert_true(rig_shows(&rig, "no leader"));
	assert_true(path_has(&rig, "×LESSOR"));
	assert_true(show_path_agrees(&rig));
	rig_close(&rig);
}

static void a_request_fails_at_a_member_that_has_not_caught_up(void **)
{
	static const char *const requests[] = {
	    "get a --consistency=s --endpoints=S3", "get a --endpoints=S3",
	    "put a 1 --endpoints=S3", "compact 1 --endpoints=S3", "endpoint status --endpoints=S3"};

	for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
		struct strip strip;
		struct rig rig;

		play(&rig, "kill S3; partition S3; restart S3");
		rig_type(&rig, requests[i]);
		rig_draw(&rig, COLUMNS, ROWS);
		strip_of_call(&strip, player_world(rig.p),
			      player_shell(rig.p)->account.failures[0]);
		assert_string_equal(failed_station(&strip), "S3");
		assert_true(story_has(&rig, "S3 serves no client until it has caught up"));
		assert_false(story_has(&rig, "--consistency"));
		rig_close(&rig);
	}
}

/* A restarted member is handed the entry again, and skips it. */
static void a_restart_does_not_put_an_effect_in_doubt(void **)
{
	struct buf why = {0};
	struct rig rig;

	play(&rig, "kill S1 --at=reply; put a 1; wait 3; restart S1; wait 1");
	story_put_why(&why, player_mutable_shell(rig.p));
	assert_true(is_stored(&rig, "a"));
	assert_non_null(strstr(buf_str(&why), "the write takes effect"));
	buf_free(&why);
	rig_close(&rig);
}

static void every_late_write_is_marked(void **)
{
	struct rig rig;

	play(&rig,
	     "put k a; kill S2 S3; put k b &; put j c &; del k &; wait 6; restart S2; wait 5");
	assert_int_equal(leader_store(&rig)->current_rev, 5);
	assert_true(rig_shows(&rig, "late, after its error ► (3,0)"));
	assert_true(rig_shows(&rig, "late, after its error ► (4,0)"));
	assert_true(rig_shows(&rig, "late, after its error ► (5,0)"));
	assert_true(story_has(&rig, "not the only failed write"));
	rig_close(&rig);
}

static void an_expiry_during_a_lost_write_is_not_taken_for_it(void **)
{
	struct rig rig;

	play(&rig,
	     "lease grant 3; put l x --lease=1; cut client S1 --oneway; put l v --endpoints=S1");
	assert_false(is_stored(&rig, "l"));
	assert_true(story_has(&rig, "expir"));
	assert_false(story_has(&rig, "latest write"));
	rig_close(&rig);
}

static void a_repair_by_a_repeated_message_reaches_its_ack(void **)
{
	struct rig rig;

	play(&rig, "put k a; disk S1 --delay=8s; put k b; disk S1 --reset; get k; wait 5");
	const struct world *w = player_world(rig.p);

	assert_int_equal(world_member(w, 1)->applied, world_member(w, world_leader(w))->applied);
	assert_string_equal(rig.s.strip.title, "REPAIR");
	assert_true(strip_has_reached(&rig.s.strip, "ack"));
	rig_close(&rig);
}

static void a_slow_link_does_not_prolong_the_advice_on_nospace(void **)
{
	struct rig rig;

	play(&rig,
	     "set quota-backend-bytes 600000; put a @repeat(200000,x); put a @repeat(200000,x); "
	     "put a @repeat(200000,x); net S3 --delay=1ms; compact 3 --physical; wait 5; defrag "
	     "--cluster; wait 5; put b 1");
	assert_false(is_stored(&rig, "b"));
	assert_false(story_has(&rig, "defrag"));
	assert_true(story_has(&rig, "`alarm disarm`"));
	rig_type_each(&rig, "alarm disarm; put b 1");
	assert_true(is_stored(&rig, "b"));
	rig_close(&rig);
}

static void the_advice_without_a_leader_names_the_faults(void **)
{
	struct rig rig;

	play(&rig, "disk S2 S3 --delay=6s; put k b; wait 3");
	assert_int_equal(world_leader(player_world(rig.p)), 0);
	assert_true(story_has(&rig, "`disk S2 S3 --reset`"));
	rig_type_each(&rig, "disk S2 S3 --reset; wait leader");
	assert_int_not_equal(world_leader(player_world(rig.p)), 0);
	rig_close(&rig);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_put_over_the_quota_is_shown_as_stored_exactly_if_it_is),
	    cmocka_unit_test(an_unanswered_write_takes_effect_only_if_the_store_changes),
	    cmocka_unit_test(no_effect_is_claimed_or_denied_without_evidence),
	    cmocka_unit_test(the_story_says_once_how_to_undo_the_faults),
	    cmocka_unit_test(show_path_prints_the_strip_of_the_latest_request),
	    cmocka_unit_test(a_failed_defrag_is_shown_as_executed_exactly_if_the_file_shrank),
	    cmocka_unit_test(a_request_that_a_member_cannot_finish_fails_there),
	    cmocka_unit_test(a_background_command_shows_the_member_that_failed),
	    cmocka_unit_test(a_request_fails_at_a_member_that_has_not_caught_up),
	    cmocka_unit_test(a_restart_does_not_put_an_effect_in_doubt),
	    cmocka_unit_test(only_an_entry_that_came_from_a_follower_is_shown_as_forwarded),
	    cmocka_unit_test(a_former_leader_that_writes_an_entry_has_appended_it),
	    cmocka_unit_test(a_followers_fsync_of_a_revoke_is_not_the_leaders),
	    cmocka_unit_test(an_entry_after_one_of_a_later_term_is_never_committed),
	    cmocka_unit_test(a_failed_keep_alive_in_the_background_has_the_strip),
	    cmocka_unit_test(every_late_write_is_marked),
	    cmocka_unit_test(the_advice_without_a_leader_names_the_faults),
	    cmocka_unit_test(an_expiry_during_a_lost_write_is_not_taken_for_it),
	    cmocka_unit_test(a_repair_by_a_repeated_message_reaches_its_ack),
	    cmocka_unit_test(a_slow_link_does_not_prolong_the_advice_on_nospace)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
