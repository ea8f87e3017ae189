/* The four panes against the engine: titles, the marked row, counts, stations. */
#include "../../suite/seed.h"
#include "pty.h"
#include "support.h"

#include <inttypes.h>
#include <stdio.h>

#include "tui/model/lease_life.h"
#include "tui/screen/plain_facts.h"

enum { LINE = 160 };

__attribute__((format(printf, 2, 3))) static void run(struct rig *r, const char *fmt, ...)
{
	char line[LINE];
	va_list args;

	va_start(args, fmt);
	vsnprintf(line, sizeof line, fmt, args);
	va_end(args);
	rig_type(r, line);
}

/* Returns the row of the pane, title included, that has the text. */
__attribute__((format(printf, 3, 4))) static int expect(struct rig *r, enum pane_number pane,
							const char *fmt, ...)
{
	char text[LINE];
	va_list args;

	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	for (int y = r->s.l.title[pane]; y < r->s.l.body[pane].y + r->s.l.body[pane].h; y++)
		if (strstr(rig_row(r, y), text))
			return y;
	fprintf(stderr, "%s", buf_str(&r->picture));
	fail_msg("pane %d lacks \"%s\"", pane, text);
	return -1;
}

static int column_of(struct rig *r, int y, const char *text)
{
	const char *row = rig_row(r, y), *at = strstr(row, text);

	assert_non_null(at);
	return text_columns((struct bytes){row, (size_t)(at - row)});
}

static void expect_titles(struct rig *r)
{
	static const char *const titles[] = {"─ CLIENT", "─ MEMBERS", "─ WATCH and LEASES",
					     "─ MVCC STORE"};
	const char *at = buf_str(&r->picture);

	for (size_t i = 0; at && i < sizeof titles / sizeof *titles; i++)
		at = strstr(at, titles[i]);
	if (!at)
		fail_msg("%s", buf_str(&r->picture));
}

static void expect_marked(struct rig *r, const struct row *row)
{
	struct buf name = {0};

	buf_printf(&name, "(%" PRId64 ",%u)", row->main, row_sub(row));
	if (r->s.touch.rows->kind != TOUCH_WRITTEN && r->s.l.body[PANE_STORE].h > 1) {
		int y = expect(r, PANE_STORE, "► %s", name.p);

		assert_int_equal(canvas_at(&r->c, column_of(r, y, "► (") + 2, y)->style,
				 STYLE_ACCENT_TEXT);
	}
	expect(r, PANE_STORE, "%.*s {", (int)key_last_part(row_key(row)).n,
	       key_last_part(row_key(row)).p);
	buf_free(&name);
}

/* The keys that are drawn and those that are named or counted are all keys of the index. */
static void expect_key_count(struct rig *r, const struct mvcc *store)
{
	struct rect body = r->s.l.body[PANE_STORE];
	uint64_t shown = 0;

	for (int y = body.y; y < body.y + body.h; y++) {
		const char *row = rig_row(r, y), *named = strstr(row, " … /");

		shown += strstr(row, " {") != NULL;
		for (; named; named = strstr(named + 1, ", /"))
			shown++;
	}
	if (shown != mvcc_index_count(store) && !r->s.touch.removed)
		expect(r, PANE_STORE, " %" PRIu64 " more", mvcc_index_count(store) - shown);
}

static void members_says_how_far_one_is_behind(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "partition S3; put a 1; put a 2; put a 3");
	rig_draw(&r, 120, 40);
	expect(&r, PANE_MEMBERS, "rev 1, 3 behind");
	rig_close(&r);
}

static void a_cache_counts_stale_and_missing_keys_separately(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	for (int i = 1; i <= 6; i++)
		run(&r, "put /a/%d old", i);
	rig_type_each(&r, "informer /a/; drop w1; put /a/1 new; put /a/7 new; put /a/8 new");
	r.v.subject = SUBJECT_WATCH;
	rig_draw(&r, 80, 24);
	expect(&r, PANE_WATCH, "1 stale, 2 missing");
	rig_close(&r);
}

static void four_titles_at_every_size(void **)
{
	static const int sizes[][2] = {{80, 24},  {100, 30}, {120, 35},
				       {120, 40}, {200, 55}, {44, 40}};

	for (unsigned members = 1; members <= 9; members += 2) {
		struct rig r;
		rig_open(&r, members);
		run(&r, members == 3 ? "kube on" : "put /a 1");
		run(&r, members == 3 ? "kubectl get leases -A" : "get /a");
		for (r.v.subject = SUBJECT_AUTO; r.v.subject <= SUBJECT_LEASE; r.v.subject++)
			for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
				rig_draw(&r, sizes[i][0], sizes[i][1]);
				expect_titles(&r);
			}
		rig_close(&r);
	}
}

static void entry_revision_and_event_share_a_column(void **)
{
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 8, 0);
	for (int columns = 80; columns <= 220; columns++) {
		rig_draw(&r, columns, 42);
		int entry = column_of(&r, expect(&r, PANE_MEMBERS, "[6 revoke"), "6 revoke");
		assert_int_equal(column_of(&r, r.s.l.title[PANE_WATCH], "rev 3"), entry);
		assert_int_equal(column_of(&r, expect(&r, PANE_WATCH, "[DELETE"), "[DELETE") + 1,
				 entry);
	}
	rig_close(&r);
}

/* Each answer follows from the demo's commands and etcd's documented behaviour. */
static const struct {
	int demo;
	size_t step;
	const char *question;
	enum pane_number pane;
	const char *answer;
} exam[] = {
    {2, 3, "Which row does --rev=2 read?", PANE_STORE, "► (2,0)"},
    {2, 3, "Which revision is in that response's header?", PANE_CLIENT, "header.revision 3"},
    {2, 4, "What does a delete write?", PANE_STORE, "tombstone"},
    {2, 7, "Which generations does the key have?", PANE_STORE, "{2 3 4t} {5}"},
    {2, 8, "Which row does a txn's second put get?", PANE_STORE, "► (6,1)"},
    {3, 6, "Does the tombstone survive?", PANE_STORE, "removed × (4,0)"},
    {3, 6, "Why does (5,0) stay?", PANE_STORE, "kept: newest up to 5 ► (5,0)"},
    {3, 8, "Why does the read fail?", PANE_STORE, "4 is below compacted 5"},
    {4, 6, "How many events has w1 missed?", PANE_WATCH, "CUT, 3 behind"},
    {4, 6, "What does the informer believe?", PANE_WATCH, "stale"},
    {4, 7, "Where do the events come from?", PANE_STORE, "replay to w1 ► ("},
    {4, 10, "Why is the watch canceled?", PANE_WATCH, "8 is below compacted 9"},
    {5, 4, "Why does B's txn fail?", PANE_STORE, "mod is 3, not 2: else"},
    {5, 4, "What had B read?", PANE_STORE, "B read mod 2"},
    {5, 4, "Does it take a log entry?", PANE_MEMBERS, "[4 txn"},
    {6, 5, "Which key is attached to lease 1?", PANE_WATCH, "/leader"},
    {6, 6, "Does a keep-alive go through Raft?", PANE_WATCH, "renewed at 3 s, no log entry"},
    {6, 7, "When will lease 1 expire?", PANE_WATCH, "ends at 8 s"},
    {6, 8, "What deleted the key?", PANE_WATCH, "removed by entry 6"},
    {17, 8, "Who believes that it has the lock?", PANE_WATCH, "still acts as the holder"},
    {21, 2, "How much time was left before the failover?", PANE_WATCH, "reset from 200 s"},
    {7, 2, "What does a follower ask the leader?", PANE_MEMBERS, "ReadIndex?"},
    {7, 5, "Why is the value stale?", PANE_STORE, "of S3  revision 2"},
};

static void panes_answer_exam_questions(void **)
{
	for (size_t i = 0; i < sizeof exam / sizeof *exam; i++) {
		struct rig r;
		rig_open_demo(&r, exam[i].demo);
		player_goto(r.p, exam[i].step, 0);
		rig_draw(&r, 80, 24);
		expect(&r, exam[i].pane, "%s", exam[i].answer);
		rig_draw(&r, 120, 40);
		expect(&r, exam[i].pane, "%s", exam[i].answer);
		rig_close(&r);
	}
}

static void what_the_story_names_is_in_a_pane(void **)
{
	static const char *const names[] = {"web-1",   "web-2", "web-3",     "w1", "w2", "lease 1",
					    "lease 2", "(2,0)", "tombstone", "v1", "v2", "n1"};

	for (int demo = 1; demo <= 8; demo++) {
		struct rig r;
		rig_open_demo(&r, demo);
		while (player_step(r.p)) {
			const char *screen = rig_draw(&r, 80, 24), *story = strstr(screen, "STORY");
			struct bytes panes = {screen, (size_t)(story - screen)};

			for (size_t i = 0; i < sizeof names / sizeof *names; i++)
				if (strstr(player_narration(r.p), names[i]) &&
				    !bytes_find(panes, bytes_of(names[i])))
					fail_msg("%d.%zu lacks %s", demo, player_step_number(r.p),
						 names[i]);
		}
		rig_close(&r);
	}
}

/* Runs one command at a member; returns the row that must be marked, or NULL. */
static const struct row *run_random_command(struct rig *r, struct prng *g, unsigned member)
{
	const struct mvcc *store = &world_member(player_world(r->p), member)->store;
	int64_t before = store->current_rev,
		oldest = store->compact_rev > 1 ? store->compact_rev : 1;
	int64_t revision = oldest + (int64_t)prng_below(g, (uint64_t)(before - oldest + 1));
	uint64_t choice = prng_below(g, 10);
	char key[32];

	snprintf(key, sizeof key, "/registry/pods/k%" PRIu64, prng_below(g, 6));
	if (choice < 3) {
		run(r, "get %s --rev=%" PRId64 " --endpoints=S%u", key, revision, member);
		return mvcc_get(store, bytes_of(key), revision);
	}
	if (choice == 3)
		run(r, "compact %" PRId64 " --endpoints=S%u", revision, member);
	else if (choice == 4)
		run(r, "del %s --endpoints=S%u", key, member);
	else if (choice == 5)
		run(r, "txn --endpoints=S%u if 'mod(\"%s\") < \"%" PRId64 "\"' then 'put %s t'",
		    member, key, revision, key);
	else
		run(r, "put %s v --endpoints=S%u", key, member);
	if (store->current_rev > before)
		return mvcc_row(store, mvcc_row_count(store) - 1);
	return choice == 5 ? mvcc_get(store, bytes_of(key), 0) : NULL;
}

static void random_sessions_match_the_store(void **)
{
	for (uint64_t seed = 1; seed <= 20; seed++) {
		struct prng g = {test_seed(seed)};
		struct rig r;
		rig_open(&r, 3);
		for (int i = 0; i < 60; i++) {
			unsigned member = 1 + (unsigned)prng_below(&g, 3);
			const struct row *marked = run_random_command(&r, &g, member);
			const struct mvcc *store = &world_member(player_world(r.p), member)->store;

			r.v.subject = (enum subject)prng_below(&g, SUBJECT_LEASE + 1);
			int rows = 24 + (int)prng_below(&g, 20);

			rig_draw(&r, 80 + (int)prng_below(&g, 60), rows);
			expect_titles(&r);
			expect(&r, PANE_STORE, "of S%u  revision %" PRId64 " ", member,
			       store->current_rev);
			expect_key_count(&r, store);
			if (marked)
				expect_marked(&r, marked);
		}
		rig_close(&r);
	}
}

/* The line's past is reconstructed.  It must show what the leader's lessor had at the time. */
static void random_lease_lines_match_the_lessor(void **)
{
	enum { SECONDS = 16 };

	for (uint64_t seed = 1; seed <= 20; seed++) {
		struct prng g = {test_seed(seed)};
		int64_t left[SECONDS];
		struct lease_life life;
		struct rig r;

		rig_open_bare(&r, 3);
		run(&r, "lease grant 30");
		for (int t = 0; t < SECONDS; t++) {
			const struct world *w = player_world(r.p);
			uint64_t choice = prng_below(&g, 5);

			if (choice == 0)
				run(&r, "lease keep-alive 1 --once");
			else if (choice == 1)
				run(&r, "move-leader S%u", world_leader(w) % 3 + 1);
			left[t] =
			    lease_left_ms(lessor_find(&world_member(w, world_leader(w))->lessor, 1),
					  t * INT64_C(1000));
			run(&r, "wait %" PRId64 "ms", (t + 1) * INT64_C(1000) - w->now_ms);
		}
		lease_life_read(&life, r.p, 1);
		for (int t = 0; t < SECONDS; t++)
			assert_int_equal(lease_life_seconds_at(&life, t * INT64_C(1000)),
					 left[t] / 1000);
		rig_close(&r);
	}
}

/* After a restore, entries 2 to 4 are no longer the puts that made revisions 2 to 4. */
static void a_restore_clears_the_revision_ruler(void **)
{
	struct rig r;

	rig_open_demo(&r, 22);
	player_goto(r.p, 3, 0);
	rig_draw(&r, 120, 40);
	expect(&r, PANE_WATCH, "rev 4");
	player_goto(r.p, 5, 0);
	rig_draw(&r, 120, 40);
	assert_null(strstr(rig_row(&r, r.s.l.title[PANE_WATCH]), "rev "));
	rig_close(&r);
}

static void a_timeout_is_not_a_message_from_a_dead_member(void **)
{
	struct rig r;

	rig_open_demo(&r, 8);
	player_goto(r.p, 7, 0);
	rig_draw(&r, 120, 40);
	int y = expect(&r, PANE_MEMBERS, "│ client timeout");

	assert_null(strstr(rig_row(&r, y), "◄"));
	rig_close(&r);
}

/* The sanitizers check the arithmetic on the revision before the step. */
static void a_question_marks_no_revision_as_new(void **)
{
	static const int demos[] = {2, 13};

	for (size_t d = 0; d < sizeof demos / sizeof *demos; d++) {
		struct rig r;

		rig_open_demo(&r, demos[d]);
		player_goto(r.p, 2, 0);
		r.v.asks = r.v.quiz = true;
		for (int zoom = 0; zoom < 2; zoom++) {
			r.v.zoom = zoom;
			r.v.focus = zoom ? PANE_STORE : PANE_STAGE;
			rig_draw(&r, 200, 55);
			assert_false(rig_shows(&r, "new, by entry"));
		}
		rig_close(&r);
	}
}

static void a_failed_revoke_draws_no_lease(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	run(&r, "lease revoke 7");
	rig_draw(&r, 80, 24);
	assert_contains(rig_row(&r, r.s.l.title[PANE_WATCH]), "WATCH and LEASES none");
	rig_close(&r);
}

static void the_subject_stays_visible_among_a_thousand(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	for (unsigned i = 1; i <= 1000; i++) {
		run(&r, "watch /k%u", i);
		run(&r, "lease grant 60");
		run(&r, "put /k%u v --lease=%x", i, i);
	}
	run(&r, "get /k7");
	rig_draw(&r, 80, 24);
	expect(&r, PANE_STORE, "► (8,0)");
	assert_contains(rig_row(&r, r.s.l.title[PANE_STORE]), "… 999 more");
	run(&r, "drop w500");
	rig_draw(&r, 80, 24);
	expect(&r, PANE_WATCH, "w500 /k500 CUT");
	run(&r, "lease revoke 9");
	rig_draw(&r, 80, 24);
	assert_int_equal(expect(&r, PANE_WATCH, "× /k9"), expect(&r, PANE_WATCH, "REVOKED"));
	rig_draw(&r, 100, 30);
	expect(&r, PANE_WATCH, "… w1, w2, ");
	rig_close(&r);
}

static void down_moves_along_the_strip(void **)
{
	static const struct {
		const char *demo, *keys, *stations[7];
	} paths[] = {
	    {"2", "  ", {"►ReadIndex", "►REPLY"}},
	    {"3", "     ", {"►CLIENT", "►Raft", "►bbolt"}},
	    {"4", "      ", {"►UNSYNCED", "►SYNCED"}},
	    {"4", "         ", {"×COMPACTED", "►SYNCED"}},
	    {"6", "       ", {"►EXPIRY", "►REVOKE", "►DELETE", "►WATCH"}},
	};

	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
		struct seen *s = start(80, 24, (const char *const[]){"demo", paths[i].demo, NULL});

		sync_screen(s);
		press(s, paths[i].keys);
		for (const char *const *station = paths[i].stations; *station; station++) {
			for (int n = 0; n < 20 && !shows(s, *station); n++)
				press(s, "j");
			assert_shows(s, *station);
		}
		stop(s);
	}
}

static void plain_mode_states_the_same_facts(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *text;
	} facts[] = {
	    {2, 3, "(2,0) /registry/pods/default/web-1 = v1, create 2, version 1: read"},
	    {3, 6, "tombstone: removed"},
	    {4, 6, "CUT, 3 behind; cache: web-1, web-2"},
	    {5, 4, "mod is 3, not 2: else"},
	    {6, 8, "EXPIRED at 8 s, key /election/leader; revoke: entry 6"},
	    {13, 4, "Watch events sent by etcd"},
	    {13, 4, ") /registry/pods/default/web-"},
	};

	for (size_t i = 0; i < sizeof facts / sizeof *facts; i++) {
		struct rig r;
		rig_open_demo(&r, facts[i].demo);
		player_goto(r.p, facts[i].step, 0);
		plain_put_facts(&r.picture, r.p);
		assert_true(rig_shows(&r, facts[i].text));
		rig_close(&r);
	}
}

static void demos_draw_what_happened(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *text;
	} cases[] = {
	    {4, 9, "[10 compact]"},
	    {4, 10, "listed by w1 ► "},
	    {6, 4, "node-b ────────────── lease 2"},
	    {8, 2, "dies at send"},
	    {35, 1, "pod/late created"},
	    {35, 5, "error."},
	    {35, 6, "LOST: Pod late, Pod new"},
	    {8, 4, "put …/web-1 v2: waiting for S1"},
	    {13, 5, "/registry/deployments/  synced  [PUT"},
	    {13, 5, "3 Pods web"},
	    {21, 5, "202──102"}, /* at 500 s and 600 s; it ends at 702 s */
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;
		rig_open_demo(&r, cases[i].demo);
		player_goto(r.p, cases[i].step, 0);
		if (!strstr(rig_draw(&r, 80, 24), cases[i].text))
			fail_msg("no \"%s\" in\n%s", cases[i].text, buf_str(&r.picture));
		rig_close(&r);
	}
}

static void demos_draw_nothing_that_did_not_happen(void **)
{
	static const struct {
		int demo;
		size_t step;
		const char *text;
	} cases[] = {
	    {3, 12, "header.revision"},	     /* a DefragmentResponse has no header */
	    {31, 3, "►WATCH◄"},		     /* nobody watches the newest write */
	    {35, 6, "a direct etcd client"}, /* it created the restored objects */
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;
		rig_open_demo(&r, cases[i].demo);
		assert_true(player_goto(r.p, cases[i].step, 0));
		assert_null(strstr(rig_draw(&r, 80, 24), cases[i].text));
		rig_close(&r);
	}
}

static void a_deposed_leader_does_not_end_the_lease_line(void **)
{
	struct rig r;

	rig_open(&r, 3);
	run(&r, "new --etcd=3.4"); /* later versions propose no revoke */
	run(&r, "lease grant 5");
	run(&r, "disk S1 --delay=8s");
	run(&r, "put a 1 &");
	run(&r, "wait 2");
	rig_draw(&r, 80, 24);
	expect(&r, PANE_WATCH, "new leader");
	run(&r, "wait 4");
	rig_draw(&r, 200, 55);
	expect(&r, PANE_WATCH, "S1 proposes the revoke; ends at 7 s, as S2 counts");
	assert_false(rig_shows(&r, "EXPIRED"));
	rig_close(&r);
}

static void defrag_shows_both_file_sizes(void **)
{
	struct rig r;

	rig_open_bare(&r, 1);
	for (int i = 0; i < 200; i++)
		run(&r, "put a %0100d", i);
	run(&r, "compact 201");
	int64_t before = world_member(player_world(r.p), 1)->file_size;
	run(&r, "defrag");
	int64_t after = world_member(player_world(r.p), 1)->file_size;
	assert_true(after < before);
	rig_draw(&r, 80, 24);
	expect(&r, PANE_STORE, "%" PRId64 " kB  %" PRId64 " kB before defrag", (after + 500) / 1000,
	       (before + 500) / 1000);
	rig_close(&r);
}

static void a_revoke_shows_the_key_that_survives(void **)
{
	struct rig r;

	rig_open(&r, 3);
	run(&r, "lease grant 10");
	run(&r, "put a 1 --lease=1");
	run(&r, "put b 1 --lease=1");
	run(&r, "put a 2");
	run(&r, "lease revoke 1");
	rig_draw(&r, 80, 24);
	expect(&r, PANE_STORE, "a {2 4}");
	expect(&r, PANE_STORE, "b {3 5t}");
	expect(&r, PANE_WATCH, "REVOKED");
	rig_close(&r);
}

static void a_late_response_is_in_etcdctls_words(void **)
{
	struct rig r;

	rig_open(&r, 3);
	run(&r, "lease grant 10");
	run(&r, "disk S1 --delay=100ms");
	run(&r, "disk S2 --delay=100ms");
	run(&r, "lease revoke 1 &");
	run(&r, "wait 1");
	rig_draw(&r, 80, 24);
	expect(&r, PANE_CLIENT, "lease 0000000000000001 revoked");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(four_titles_at_every_size),
	    cmocka_unit_test(entry_revision_and_event_share_a_column),
	    cmocka_unit_test(panes_answer_exam_questions),
	    cmocka_unit_test(what_the_story_names_is_in_a_pane),
	    cmocka_unit_test(random_sessions_match_the_store),
	    cmocka_unit_test(random_lease_lines_match_the_lessor),
	    cmocka_unit_test(members_says_how_far_one_is_behind),
	    cmocka_unit_test(a_cache_counts_stale_and_missing_keys_separately),
	    cmocka_unit_test(a_restore_clears_the_revision_ruler),
	    cmocka_unit_test(a_timeout_is_not_a_message_from_a_dead_member),
	    cmocka_unit_test(a_failed_revoke_draws_no_lease),
	    cmocka_unit_test(a_question_marks_no_revision_as_new),
	    cmocka_unit_test(the_subject_stays_visible_among_a_thousand),
	    cmocka_unit_test(demos_draw_what_happened),
	    cmocka_unit_test(demos_draw_nothing_that_did_not_happen),
	    cmocka_unit_test(a_deposed_leader_does_not_end_the_lease_line),
	    cmocka_unit_test(defrag_shows_both_file_sizes),
	    cmocka_unit_test(a_revoke_shows_the_key_that_survives),
	    cmocka_unit_test(a_late_response_is_in_etcdctls_words),
	    cmocka_unit_test(down_moves_along_the_strip),
	    cmocka_unit_test(plain_mode_states_the_same_facts),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
