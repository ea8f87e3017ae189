/* On each member's line, the timeline has the order of the trace.  The check reads the drawn cells, and
 * learns the trace record of a label as a click on it would. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "../../suite/seed.h"
#include "../../unit/random_commands.h"
#include "support.h"
#include "tui/diagrams/sequence.h"
#include "tui/panes/parts.h"
#include "tui/screen/screen.h"

enum { GLYPH_RIGHT_HEAD = 0x25ba, GLYPH_LEFT_HEAD = 0x25c4, GLYPH_SHAFT = 0x2500 };
enum { GLYPH_LINE = 0x2502, GLYPH_LEADER_LINE = 0x2551, GLYPH_DEAD_LINE = 0xb7 };

static const struct size {
	int columns, rows;
} sizes[] = {{80, 24}, {100, 30}, {132, 43}, {200, 55}};

enum sight_kind : uint8_t { SIGHT_WORD, SIGHT_ARRIVAL, SIGHT_REPLY };

/* Something that is drawn on a member's line. */
struct sight {
	enum sight_kind kind;
	unsigned member;
	uint64_t record;
	int y;
};

struct timeline {
	struct rig *rig;
	const struct trace *trace;
	struct spots spots;
	unsigned members;
	int line_x[LANES_MAX];
	VEC(struct sight) sights;
};

/* --- the trace */

static bool is_same_message(const struct trace_msg *a, const struct trace_msg *b)
{
	return a->type == b->type && a->term == b->term && a->index == b->index &&
	       a->commit == b->commit && a->first == b->first && a->last == b->last &&
	       a->reject == b->reject && a->has_context == b->has_context;
}

/* Returns the record of the message's arrival, or 0 if it was lost, delayed or is in flight.  Equal
 * messages end in the order in which they were sent. */
static uint64_t arrival_of(const struct trace *t, uint64_t send)
{
	const struct trace_record *sent = trace_get(t, send);
	int ahead = 0;

	for (uint64_t i = t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);
		bool is_out = r->member == sent->member && r->peer == sent->peer;
		bool is_in = r->member == sent->peer && r->peer == sent->member;
		bool sends = r->kind == TRACE_SEND && is_out && i <= send;
		bool ends = (r->kind == TRACE_LOST && is_out) || (r->kind == TRACE_RECV && is_in);

		if (!(sends || ends) || !is_same_message(&r->msg, &sent->msg))
			continue;
		ahead = sends ? ahead + 1 : max_int(ahead - 1, 0);
		if (i > send && !ahead)
			return r->kind == TRACE_RECV && r->ms == sent->ms ? i : 0;
	}
	return 0;
}

/* A broadcast has one label.  Returns the nearest record that sends its like to that member, or 0. */
static uint64_t copy_for(const struct trace *t, uint64_t labelled, unsigned member)
{
	const struct trace_record *model = trace_get(t, labelled);

	for (uint64_t distance = 0; distance < t->end - t->first; distance++) {
		const uint64_t sides[] = {labelled + distance, labelled - distance};

		for (size_t k = 0; k < 2; k++) {
			if (sides[k] < t->first || sides[k] >= t->end)
				continue;
			const struct trace_record *r = trace_get(t, sides[k]);

			if (r->kind == TRACE_SEND && r->member == model->member &&
			    r->peer == member && r->msg.type == model->msg.type)
				return sides[k];
		}
	}
	return 0;
}

/* --- the cells */

static uint32_t glyph_at(const struct timeline *t, int x, int y)
{
	return canvas_at(&t->rig->c, x, y)->code;
}

/* Follows an arrow from its sender's line, and notes each head. */
static void read_arrow(struct timeline *t, uint64_t send, int y)
{
	const struct trace_record *sent = trace_get(t->trace, send);
	int direction = sent->peer > sent->member ? 1 : -1;
	uint32_t head = direction > 0 ? GLYPH_RIGHT_HEAD : GLYPH_LEFT_HEAD;

	for (int to = sent->member + direction; to >= 1 && to <= (int)t->members; to += direction) {
		int x = t->line_x[to];
		uint32_t line = glyph_at(t, x, y);
		uint64_t copy = glyph_at(t, x - direction, y) == head
				    ? copy_for(t->trace, send, (unsigned)to)
				    : 0;
		uint64_t arrival = copy ? arrival_of(t->trace, copy) : 0;

		if (arrival)
			vec_push(&t->sights,
				 ((struct sight){SIGHT_ARRIVAL, (unsigned)to, arrival, y}));
		if (line == GLYPH_LINE || line == GLYPH_LEADER_LINE ||
		    (line == GLYPH_DEAD_LINE && glyph_at(t, x + direction, y) != GLYPH_SHAFT))
			return;
	}
}

/* Returns true if the row has an arrow's head just right of the clients' line. */
static bool reaches_clients(const struct timeline *t, int y)
{
	return glyph_at(t, t->line_x[0] + 1, y) == GLYPH_LEFT_HEAD;
}

static void read_label(struct timeline *t, uint64_t record, struct rect at)
{
	const struct trace_record *r = trace_get(t->trace, record);
	struct sight sight = {SIGHT_WORD, r->member, record, at.y};
	bool involves_client = r->kind == TRACE_REQUEST || r->kind == TRACE_REPLY ||
			       r->kind == TRACE_EVENT || r->kind == TRACE_WATCH;

	if (r->kind == TRACE_SEND) {
		read_arrow(t, record, at.y);
		return;
	}
	if (!r->member)
		return;
	if (involves_client && reaches_clients(t, at.y))
		sight.kind = SIGHT_REPLY;
	else if (involves_client &&
		 glyph_at(t, t->line_x[r->member] - 1, at.y) == GLYPH_RIGHT_HEAD &&
		 at.x != t->line_x[0] + 2)
		sight.kind = SIGHT_ARRIVAL;
	else if (involves_client)
		return; /* a word on the clients' line */
	vec_push(&t->sights, sight);
}

static void read_sights(struct timeline *t)
{
	t->sights.n = 0;
	for (size_t i = 0; i < t->spots.v.n; i++) {
		const struct spot *spot = &t->spots.v.v[i];

		if (bytes_starts(bytes_of(spot->command), BYTES("moment ")))
			read_label(t, strtoull(strrchr(spot->command, ' '), nullptr, 10), spot->r);
	}
}

/* Draws the screen, and reads its timeline. */
static struct timeline timeline_of(struct rig *r, struct size size)
{
	struct timeline t = {.rig = r, .trace = player_trace(r->p)};
	struct sequence q;

	canvas_reset(&r->c, size.columns, size.rows);
	scene_init(&r->s, r->p, &r->v, nullptr);
	r->s.spots = &t.spots;
	scene_draw(&r->s, &r->c);
	r->s.spots = nullptr;
	if (!r->s.l.part[PART_SEQUENCE].h)
		return t;
	members_read_sequence(&r->s, &q);
	t.members = q.members;
	for (unsigned lane = 0; lane <= q.members; lane++)
		t.line_x[lane] = r->s.l.origin[PANE_MEMBERS] + sequence_x(&q, lane);
	sequence_free(&q);
	read_sights(&t);
	return t;
}

static void timeline_free(struct timeline *t)
{
	spots_free(&t->spots);
	vec_free(&t->sights);
}

/* --- the property */

static bool is_false_order(const struct sight *earlier, const struct sight *later)
{
	bool needs_own_row = earlier->kind == SIGHT_WORD && later->kind == SIGHT_ARRIVAL;

	return earlier->member == later->member && earlier->record < later->record &&
	       later->y < earlier->y + needs_own_row;
}

/* Returns true, with a description, if two things on a line are not in the order of the trace. */
static bool find_false_order(const struct timeline *t, struct buf *description)
{
	const struct sight *end = t->sights.v + t->sights.n;

	for (const struct sight *a = t->sights.v; a != end; a++)
		for (const struct sight *b = t->sights.v; b != end; b++) {
			if (!is_false_order(a, b))
				continue;
			buf_printf(description, "row %d has ", a->y);
			trace_print(description, trace_get(t->trace, a->record));
			buf_printf(description, ", and row %d the later ", b->y);
			trace_print(description, trace_get(t->trace, b->record));
			buf_putc(description, '\n');
			canvas_print(&t->rig->c, description);
			return true;
		}
	return false;
}

/* Returns the number of arrivals that it has checked. */
static int assert_true_order(struct rig *r, const char *context)
{
	int arrivals = 0;

	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		struct timeline t = timeline_of(r, sizes[i]);
		struct buf description = {0};

		if (find_false_order(&t, &description)) {
			print_error("%s\n", context);
			fail_msg("step %zu: %s", player_step_number(r->p), buf_str(&description));
		}
		for (size_t k = 0; k < t.sights.n; k++)
			arrivals += t.sights.v[k].kind == SIGHT_ARRIVAL;
		timeline_free(&t);
	}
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
			arrivals += assert_true_order(&r, found.gl_pathv[i]);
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
		arrivals += assert_true_order(&r, buf_str(&session));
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
		struct timeline t = timeline_of(&r, sizes[1]);

		assert_false(find_false_order(&t, &description));
		swap_rows(&t, row_with(&r, pairs[i][0]), row_with(&r, pairs[i][1]));
		read_sights(&t);
		assert_true(find_false_order(&t, &description));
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
		for (int y = row_with(&r, "─ B get ─"); y < r.c.rows; y++) {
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

/* A read's acks leave one delay after its heartbeat.  The last `wait` makes the read an earlier step,
 * of which the timeline omits the acks that it takes for surplus. */
static void a_later_heartbeat_hides_no_ack_that_a_reply_needs(void **)
{
	static const struct {
		unsigned members;
		const char *ack_time, *lines[5];
	} cases[] = {
	    {3, "0.01 s", {"net --delay=10ms", "as A get a &", "wait 5ms", "get a --endpoints=S2"}},
	    {5, "0.01 s", {"net --delay=10ms", "as A get a &", "wait 5ms", "get a --endpoints=S2"}},
	    {3, "0.15 s", {"net --delay=150ms", "get a"}}}; /* a periodic heartbeat follows */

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
