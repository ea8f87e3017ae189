/* The timeline has the order of the trace, and draws no effect without its cause (timeline_claims.h). */
#include <glob.h>
#include <stdio.h>
#include <string.h>

#include "../../suite/seed.h"
#include "../../unit/random_commands.h"
#include "timeline_claims.h"

static const struct size {
	int columns, rows;
} sizes[] = {{80, 24}, {100, 30}, {120, 36}, {140, 44}, {200, 55}};

/* Frees the timeline, and returns the number of its arrivals. */
static int assert_true_timeline(struct timeline t, unsigned confirmers, const char *context)
{
	scoped(buf) description = {0};
	int arrivals = 0;

	if (timeline_find_fault(&t, confirmers, &description)) {
		fprintf(stderr, "%s\nstep %zu: %s", context, player_step_number(t.rig->p),
			buf_str(&description));
		fail();
	}
	for (size_t k = 0; k < t.sights.n; k++)
		arrivals += t.sights.v[k].kind == SIGHT_ARRIVAL;
	timeline_free(&t);
	return arrivals;
}

/* The size that is drawn in ASCII changes with the step. */
static int assert_true_screens(struct rig *r, unsigned confirmers, const char *context)
{
	enum { SIZES = sizeof sizes / sizeof *sizes };
	int arrivals = 0;

	for (size_t i = 0; i < SIZES; i++) {
		r->c.ascii = player_step_number(r->p) % SIZES == i;
		arrivals += assert_true_timeline(
		    timeline_of_screen(r, sizes[i].columns, sizes[i].rows), confirmers, context);
	}
	r->c.ascii = false;
	return arrivals;
}

static void check_lessons(const char *pattern)
{
	glob_t found;
	int arrivals = 0;

	assert_int_equal(glob(pattern, GLOB_BRACE, nullptr, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct buf script = {0};
		struct rig r;

		assert_int_equal(buf_read_file(&script, found.gl_pathv[i]), 0);
		rig_open_script(&r, buf_str(&script));
		for (size_t step = 0; step <= player_steps(r.p); step++) {
			player_goto(r.p, step, 0);
			arrivals += assert_true_screens(&r, 0, found.gl_pathv[i]);
		}
		rig_close(&r);
		buf_free(&script);
	}
	assert_true(arrivals > 100);
	globfree(&found);
}

static void the_demos_of_raft_have_the_true_order(void **)
{
	check_lessons("demos/0[178]-*.scope");
}

static void slow_all_lessons_have_the_true_order(void **)
{
	check_lessons("demos/*.scope");
	check_lessons("demos/incidents/*.scope");
}

/* Every second session has a network delay. */
static int check_session(uint64_t number, unsigned members, unsigned leader)
{
	enum { COMMANDS = 8 };
	struct buf session = {0}, line = {0}, ignored = {0};
	struct prng prng = {test_seed(number)};
	struct rig r;
	int arrivals = 0;

	buf_printf(&session, "new --members=%u --etcd=3.6; watch a; move-leader S%u; %sput a 1",
		   members, leader, number % 2 ? "net S2 --delay=20ms; " : "");
	rig_open_bare(&r, members);
	rig_type_each(&r, buf_str(&session));
	for (int i = 0; i < COMMANDS; i++) {
		arrivals += assert_true_screens(&r, 0, buf_str(&session));
		buf_clear(&line);
		random_command(&prng, &line);
		buf_printf(&session, "; %s", buf_str(&line));
		player_type(r.p, buf_bytes(&line), &ignored);
	}
	rig_close(&r);
	buf_free(&session);
	buf_free(&line);
	buf_free(&ignored);
	return arrivals;
}

/* In each round, each member of a cluster of 3 and of 5 leads one session. */
static void check_rounds(uint64_t first, uint64_t end)
{
	int arrivals = 0;

	for (uint64_t round = first; round < end; round++)
		for (unsigned members = 3; members <= 5; members += 2)
			for (unsigned leader = 1; leader <= members; leader++)
				arrivals += check_session(101 * round + 10 * members + leader,
							  members, leader);
	assert_true(arrivals > 100);
}

static void random_commands_have_the_true_order(void **)
{
	check_rounds(0, 1);
}

static void slow_more_random_commands_have_the_true_order(void **)
{
	check_rounds(1, 10);
}

/* Each # stands for a member.  None of these changes the size of the quorum. */
static void put_fault_or_request(struct buf *line, struct prng *prng, unsigned members)
{
	static const char *const templates[] = {"put k a",
						"put k b --endpoints=S#",
						"put k c --endpoints=S# &",
						"get k",
						"get k --endpoints=S#",
						"get k --endpoints=S# &",
						"as A lock m --ttl=3 &",
						"as B lock m --ttl=3 --endpoints=S# &",
						"pause A",
						"resume A",
						"kill B",
						"kill S#",
						"kill S# --at=apply",
						"kill S# --at=fsync",
						"restart S#",
						"restart S#",
						"pause-member S#",
						"resume-member S#",
						"resume-member S#",
						"partition S#",
						"heal",
						"move-leader S#",
						"timeout S#",
						"net S# --delay=#0ms",
						"net client --delay=30ms",
						"wait #0ms",
						"wait #"};

	for (const char *at = templates[prng_below(prng, sizeof templates / sizeof *templates)];
	     *at; at++)
		buf_putc(line, *at == '#' ? (char)('1' + prng_below(prng, members)) : *at);
}

/* The last command is also checked event by event, and the whole session under the key t. */
static int check_faulty_session(uint64_t number)
{
	enum { COMMANDS = 10, EVENTS = 40 };
	static const char *const networks[] = {"watch k", "net --delay=20ms",
					       "net --delay=5-150ms"};
	unsigned members = number % 2 ? 5 : 3, confirmers = members / 2;
	scoped(buf) session = {0}, line = {0}, ignored = {0};
	struct prng prng = {test_seed(number)};
	struct player_position last = {0};
	struct rig r;
	int arrivals = 0;

	buf_printf(&session, "new --members=%u; %s", members, networks[number % 3]);
	rig_open_bare(&r, members);
	rig_type_each(&r, buf_str(&session));
	for (int i = 0; i < COMMANDS; i++) {
		buf_clear(&line);
		put_fault_or_request(&line, &prng, members);
		buf_printf(&session, "; %s", buf_str(&line));
		last = player_at(r.p);
		player_type(r.p, buf_bytes(&line), &ignored);
		arrivals += assert_true_screens(&r, confirmers, buf_str(&session));
	}
	assert_true_timeline(timeline_of_trace(&r, 120), confirmers, buf_str(&session));
	player_seek(r.p, last);
	for (int i = 0; i < EVENTS && player_step_event(r.p); i++)
		assert_true_timeline(
		    timeline_of_screen(&r, sizes[i % 3].columns, sizes[i % 3].rows), confirmers,
		    buf_str(&session));
	rig_close(&r);
	return arrivals;
}

static void check_faulty_sessions(uint64_t first, uint64_t end)
{
	int arrivals = 0;

	for (uint64_t number = first; number < end; number++)
		arrivals += check_faulty_session(number);
	assert_true(arrivals > 100);
}

static void crashes_pauses_and_delays_leave_it_true(void **)
{
	check_faulty_sessions(0, 6);
}

static void slow_more_crashes_pauses_and_delays_leave_it_true(void **)
{
	check_faulty_sessions(6, 96);
}

static void pictures_show_what_happened(void **)
{
	static const struct {
		const char *commands;
		struct size size;
		const char *shown[3], *absent;
	} cases[] = {
	    {"kill S1 --at=apply; put k a",
	     {120, 36},
	     {"║─────── commit 2 ─", "│ connection lost"},
	     "·─"},
	    {"net --delay=100ms; get k",
	     {120, 36},
	     {"0.2 s │", "─ ack +100ms ─", "─ reply ─"},
	     "…║"},
	    {"kill S3; net --delay=20ms; put k v",
	     {120, 36},
	     {"─ MsgApp 2 +20ms ─", "─×·"},
	     "─ MsgApp 2 ─"},
	    {"partition S3; put k a --endpoints=S3 &; wait 1.5; heal; wait 2",
	     {120, 60},
	     {"▒  ◄ forward ╌│", "─…│"},
	     "─ forward +3s ──────│"},
	    {"pause-member S3; put k a", {80, 24}, {"─ OK ─", "┊"}, nullptr},
	    {"get k --endpoints=S2", {80, 24}, {"─ reply ─", "║…─ ReadIndex 1 "}, nullptr}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i].commands);
		assert_true_screens(&r, 1, cases[i].commands);
		const char *picture = rig_draw(&r, cases[i].size.columns, cases[i].size.rows);

		for (size_t k = 0; k < 3 && cases[i].shown[k]; k++)
			assert_contains(picture, cases[i].shown[k]);
		assert_false(cases[i].absent && rig_shows(&r, cases[i].absent));
		rig_close(&r);
	}
}

static void swap_rows(struct timeline *t, int a, int b)
{
	struct canvas *c = &t->rig->c;

	for (int x = 0; x < c->columns; x++) {
		struct cell kept = c->cells[a * c->columns + x];

		c->cells[a * c->columns + x] = c->cells[b * c->columns + x];
		c->cells[b * c->columns + x] = kept;
	}
	for (size_t i = 0; i < t->spots.v.n; i++) {
		int *y = &t->spots.v.v[i].r.y;

		*y = *y == a ? b : *y == b ? a : *y;
	}
}

static int row_with(struct rig *r, const char *text)
{
	for (int y = 0; y < r->c.rows; y++)
		if (strstr(rig_row(r, y), text))
			return y;
	fail_msg("no row has \"%s\":\n%s", text, buf_str(&r->picture));
	return 0;
}

static void swapping_two_rows_is_found(void **)
{
	static const char *const pairs[][2] = {{"─ put ─", "─ ack 2 ─"},
					       {"─ MsgApp 2 ─", "─ commit 2 ─"},
					       {"─ OK ─", "─ w1 PUT ─"},
					       {"─ OK ─", "┼──────── ack 2 ─"}};
	struct buf description = {0};
	struct rig r;

	rig_open_demo_at(&r, 1, 10);
	rig_draw(&r, sizes[1].columns, sizes[1].rows);
	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		struct timeline t = timeline_of_screen(&r, sizes[1].columns, sizes[1].rows);

		assert_false(timeline_find_fault(&t, 0, &description));
		swap_rows(&t, row_with(&r, pairs[i][0]), row_with(&r, pairs[i][1]));
		timeline_read(&t);
		assert_true(timeline_find_fault(&t, 0, &description));
		timeline_free(&t);
	}
	buf_free(&description);
	rig_close(&r);
}

static void the_next_step_moves_nothing_that_has_arrived(void **)
{
	static const char *const labels[] = {"─ put ─", "─ MsgApp 2 ─", "apply 2: rev 2", "─ OK ─",
					     "─ w1 PUT ─"};

	for (size_t i = 1; i < sizeof sizes / sizeof *sizes; i++) {
		struct rig before, after;

		rig_open_demo_at(&before, 1, 9);
		rig_open_demo_at(&after, 1, 10);
		rig_draw(&before, sizes[i].columns, sizes[i].rows);
		rig_draw(&after, sizes[i].columns, sizes[i].rows);
		for (size_t k = 0; k < sizeof labels / sizeof *labels; k++)
			assert_int_equal(row_with(&before, labels[k]), row_with(&after, labels[k]));
		rig_close(&before);
		rig_close(&after);
	}
}

static void the_late_ack_gives_way_before_the_followers_apply(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "put a 1 --endpoints=S2");
	assert_contains(rig_draw(&r, 132, 43), "─ commit 2 ─");
	assert_contains(rig_draw(&r, 132, 43), "│ commit 2, apply");
	rig_close(&r);
}

static void a_follower_does_not_commit_before_it_appends(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 7, 8);
	assert_contains(rig_draw(&r, 200, 55), "│ append 3");
	assert_false(rig_shows(&r, "│ commit 3"));
	rig_close(&r);
}

/* A waiter that gets a lock reads twice in one instant, and the second read begins before the first one's last ack. */
static void each_read_has_the_ack_that_confirms_it(void **)
{
	for (unsigned members = 3; members <= 5; members += 2) {
		struct rig r;
		unsigned acks = 0, replies = 0;

		rig_open_bare(&r, members);
		rig_type(&r, "as A lock m --ttl=5 &");
		rig_type(&r, "as B lock m --ttl=5 &");
		rig_type(&r, "kill A");
		rig_type(&r, "wait 6");
		rig_draw(&r, 200, 55);
		for (int y = row_with(&r, "─ get ─"); y < r.c.rows; y++) {
			acks = strstr(rig_row(&r, y), "─ heartbeat ─") ? 0 : acks;
			acks += strstr(rig_row(&r, y), "─ ack ─") != nullptr;
			if (!strstr(rig_row(&r, y), "─ reply ─"))
				continue;
			replies++;
			if (acks < members / 2)
				fail_msg("row %d lacks an ack:\n%s", y, buf_str(&r.picture));
		}
		assert_true(replies > 0);
		rig_close(&r);
	}
}

static void overlapping_reads_have_an_ack_each(void **)
{
	static const char *const lines[] = {"net --delay=10ms",
					    "as A get a &",
					    "as B get a &",
					    "wait 5ms",
					    "as C get a --endpoints=S2 &",
					    "wait 1"};
	struct rig r;
	unsigned heartbeats = 0, acks = 0;

	rig_open_bare(&r, 3);
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		rig_type(&r, lines[i]);
	rig_draw(&r, 200, 120);
	for (int y = 0; y < r.c.rows; y++) {
		heartbeats += strstr(rig_row(&r, y), "─ heartbeat +10ms ─") != nullptr;
		acks += strstr(rig_row(&r, y), "─ ack +10ms ─") != nullptr;
	}
	assert_int_equal(heartbeats, 3);
	assert_int_equal(acks, 2 * heartbeats);
	rig_close(&r);
}

/* A read's acks arrive two delays after its request.  The last `wait` makes the read an earlier step,
 * of which the timeline omits the acks that it takes for surplus. */
static void a_later_heartbeat_hides_no_ack_that_a_reply_needs(void **)
{
	static const struct {
		unsigned members;
		const char *ack_time, *lines[5];
	} cases[] = {
	    {3, "0.02 s", {"net --delay=10ms", "as A get a &", "wait 5ms", "get a --endpoints=S2"}},
	    {5, "0.02 s", {"net --delay=10ms", "as A get a &", "wait 5ms", "get a --endpoints=S2"}},
	    {3, "0.3 s", {"net --delay=150ms", "get a"}}}; /* a periodic heartbeat follows */

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, cases[i].members);
		for (const char *const *line = cases[i].lines; *line; line++)
			rig_type(&r, *line);
		rig_type(&r, "wait 3");
		rig_draw(&r, 200, 120);
		assert_contains(rig_row(&r, row_with(&r, "─ ack +")), cases[i].ack_time);
		rig_close(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_demos_of_raft_have_the_true_order),
	    cmocka_unit_test(slow_all_lessons_have_the_true_order),
	    cmocka_unit_test(random_commands_have_the_true_order),
	    cmocka_unit_test(slow_more_random_commands_have_the_true_order),
	    cmocka_unit_test(crashes_pauses_and_delays_leave_it_true),
	    cmocka_unit_test(slow_more_crashes_pauses_and_delays_leave_it_true),
	    cmocka_unit_test(pictures_show_what_happened),
	    cmocka_unit_test(swapping_two_rows_is_found),
	    cmocka_unit_test(the_next_step_moves_nothing_that_has_arrived),
	    cmocka_unit_test(the_late_ack_gives_way_before_the_followers_apply),
	    cmocka_unit_test(a_follower_does_not_commit_before_it_appends),
	    cmocka_unit_test(each_read_has_the_ack_that_confirms_it),
	    cmocka_unit_test(overlapping_reads_have_an_ack_each),
	    cmocka_unit_test(a_later_heartbeat_hides_no_ack_that_a_reply_needs),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
