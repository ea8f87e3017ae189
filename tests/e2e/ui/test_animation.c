/* The frames of animations, without a terminal or a clock. */
#include "support.h"

#include <ctype.h>

#include "tui/screen/animation.h"
#include "tui/screen/screen.h"

/* Where a text was drawn in the frames of one animation. */
struct sightings {
	int frames;
	int first_x, first_y, last_x, last_y;
	int places; /* how often it moved */
};

static bool begin(struct animation *a, struct rig *r, const struct animation_start *start,
		  int columns, int rows)
{
	rig_draw(r, columns, rows);
	return animation_begin(a, r->p, start, &r->s, &r->c, &r->v);
}

static void draw(struct animation *a, struct rig *r)
{
	animation_draw(a, r->p, NULL, &r->c);
	buf_clear(&r->picture);
	canvas_print(&r->c, &r->picture);
}

/* Looks for a text in that style. */
static void look_for(struct sightings *s, struct rig *r, const char *text, enum style style)
{
	for (int y = 0; y < r->c.rows; y++)
		for (const char *row = rig_row(r, y), *at = row; (at = strstr(at, text)) != NULL;
		     at++) {
			int x = text_columns((struct bytes){row, (size_t)(at - row)});

			if (canvas_at(&r->c, x, y)->style != style)
				continue;
			if (!s->frames++)
				s->first_x = x, s->first_y = y;
			s->places += x != s->last_x || y != s->last_y;
			s->last_x = x, s->last_y = y;
			return;
		}
}

static struct sightings watch_command(struct rig *r, const char *command, int columns, int rows,
				      const char *text, enum style style)
{
	struct animation_start start = animation_start_here(r->p);
	struct sightings s = {0};
	struct animation a;

	rig_type(r, command);
	assert_true(begin(&a, r, &start, columns, rows));
	do {
		draw(&a, r);
		look_for(&s, r, text, style);
	} while (animation_advance(&a));
	return s;
}

static const int sizes[][2] = {{80, 24}, {120, 40}, {200, 55}};
enum { SIZES = sizeof sizes / sizeof *sizes };

static void a_message_travels_and_its_response_comes_back(void **)
{
	for (int i = 0; i < SIZES; i++) {
		struct rig r;

		rig_open_bare(&r, 2);
		struct sightings out = watch_command(&r, "put a 1", sizes[i][0], sizes[i][1],
						     " MsgApp 2 ", STYLE_ACCENT);
		struct sightings back =
		    watch_command(&r, "put a 2", sizes[i][0], sizes[i][1], " ack 3 ", STYLE_ACCENT);
		assert_true(out.places > 3 && out.last_x > out.first_x);
		assert_true(back.places > 3 && back.last_x < back.first_x);
		rig_close(&r);
	}
}

static void story_tells_the_outcome_only_at_the_end(void **)
{
	struct animation a;
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 7, 0);
	struct animation_start start = animation_start_here(r.p);
	player_step(r.p);
	assert_true(begin(&a, &r, &start, 120, 40));
	do {
		draw(&a, &r);
		assert_true(rig_shows(&r, player_question(r.p)));
		assert_false(rig_shows(&r, "Lease 1 expired"));
	} while (animation_advance(&a));
	rig_draw(&r, 120, 40);
	assert_true(rig_shows(&r, "Lease 1 expired"));
	rig_close(&r);
}

static void a_lost_message_stops_at_the_wall(void **)
{
	struct rig r;

	rig_open_bare(&r, 2);
	rig_type(&r, "partition S2");
	assert_true(watch_command(&r, "put a 1 &", 200, 55, " MsgApp 2 ", STYLE_ACCENT).places > 1);
	assert_non_null(strstr(rig_draw(&r, 200, 55), "×▒"));
	rig_close(&r);
}

/* Begins the animation of a demo's step. */
static void begin_step(struct animation *a, struct rig *r, int demo, size_t step, const int size[2])
{
	rig_open_demo(r, demo);
	player_goto(r->p, step - 1, step > 1 ? 0 : UINT64_MAX);
	struct animation_start start = animation_start_here(r->p);

	player_step(r->p);
	assert_true(begin(a, r, &start, size[0], size[1]));
}

static void an_entry_commits_after_its_ack_has_arrived(void **)
{
	for (int i = 0; i < SIZES; i++) {
		struct animation a;
		struct rig r;

		begin_step(&a, &r, 1, 6, sizes[i]);
		draw(&a, &r);
		assert_true(rig_shows(&r, "step 6 of") && rig_shows(&r, "╌"));
		assert_false(rig_shows(&r, "[2 put"));
		animation_end(&a);
		assert_non_null(strstr(rig_draw(&r, sizes[i][0], sizes[i][1]), "[2 put"));
		rig_close(&r);
	}
}

static void a_replay_moves_its_events_one_by_one(void **)
{
	static const char *const caches[] = {"missing", "web-3  v1"};
	int64_t moved[4] = {0}, n = 0;
	struct animation a;
	struct rig r;

	begin_step(&a, &r, 4, 7, sizes[1]);
	do {
		draw(&a, &r);
		if (a.moving.beat.kind != BEAT_EVENT)
			continue;
		if (!n || moved[n - 1] != a.moving.beat.revision)
			moved[n++] = a.moving.beat.revision;
		assert_true(n <= 3);
		assert_contains(r.picture.p, caches[0]);
		assert_contains(r.picture.p, "w1 gets a past event");
		assert_int_equal(rig_shows(&r, "│ web-1  v2"), n > 1);
	} while (animation_advance(&a));
	assert_memory_equal(moved, ((int64_t[]){4, 5, 6, 0}), sizeof moved);
	assert_contains(rig_draw(&r, 120, 40), caches[1]);
	rig_close(&r);
}

static void the_lease_is_refilled_when_the_keep_alive_has_arrived(void **)
{
	for (int i = 0; i < SIZES; i++) {
		struct sightings s = {0};
		struct animation a;
		struct rig r;

		begin_step(&a, &r, 6, 6, sizes[i]);
		do {
			int before = s.frames;

			draw(&a, &r);
			look_for(&s, &r, "keep-alive", STYLE_ACCENT);
			assert_true(s.frames == before || rig_shows(&r, "2 of 5 s"));
		} while (animation_advance(&a));
		assert_true(s.last_x > s.first_x);
		assert_non_null(strstr(rig_draw(&r, sizes[i][0], sizes[i][1]), "5 of 5 s"));
		rig_close(&r);
	}
}

static void a_write_that_prepares_the_subject_takes_under_a_second(void **)
{
	for (int i = 0; i < SIZES; i++) {
		struct animation a;
		struct rig r;

		begin_step(&a, &r, 3, 2, sizes[i]);
		assert_true(a.frames.list.n * FRAME_MS < 1000);
		animation_end(&a);
		rig_close(&r);
	}
}

/* The simulation has not received a message that is still on its way. */
static void check_causes(const struct animation *a)
{
	const struct moment *moments = a->moving.sequence.m.list.v;

	for (size_t i = 0; i < a->moving.ntokens; i++) {
		const struct moment *m = &moments[a->moving.tokens[i].moment];

		if (a->moving.tokens[i].percent < 100 && !m->lost && m->other != NO_MOMENT &&
		    moments[m->other].record < player_trace(a->p)->end)
			fail_msg("%s has arrived in step %zu, but still moves", m->text,
				 player_step_number(a->p));
	}
}

static const char *text_of(const struct canvas *c)
{
	static struct buf text;

	canvas_print(c, &text);
	return buf_str(&text);
}

/* A letter or digit that has the same place before and after a move is there during it too, unless it
 * has the style of what moves. */
static void check_nothing_covered(const struct canvas *frames, size_t n)
{
	size_t cells = (size_t)frames->columns * (size_t)frames->rows;

	for (size_t at = 0; n > 2 && at < cells; at++) {
		struct cell first = frames[0].cells[at], last = frames[n - 1].cells[at];

		if (first.code > 127 || !isalnum((int)first.code) || first.code != last.code ||
		    first.style != last.style || first.style == STYLE_ACCENT ||
		    first.style == STYLE_ACCENT_TEXT || first.style == STYLE_CHANGED)
			continue;
		for (size_t i = 1; i + 1 < n; i++)
			if (frames[i].cells[at].code != first.code)
				fail_msg("%c in row %zu is covered:\n%s", (char)first.code,
					 at / (size_t)frames->columns, text_of(&frames[i]));
	}
}

/* Returns the number of frames. */
static size_t check_step(struct rig *r, const struct animation_start *start, int columns, int rows)
{
	struct buf still = {0};
	struct animation a;
	struct canvas move[FRAMES_MAX] = {0}; /* frames in which the simulation stands still */
	size_t frames = 0, nmove = 0;

	buf_puts(&still, rig_draw(r, columns, rows));
	struct layout layout = r->s.l;
	for (bool more = begin(&a, r, start, columns, rows); more; more = animation_advance(&a)) {
		if (!a.panes_are_current) {
			check_nothing_covered(move, nmove);
			nmove = 0;
		}
		animation_draw(&a, r->p, NULL, &r->c);
		canvas_copy(&move[nmove++], &r->c);
		check_causes(&a);
		assert_memory_equal(a.moving.layout.title, layout.title, sizeof layout.title);
		frames++;
	}
	assert_string_equal(rig_draw(r, columns, rows), buf_str(&still));
	check_nothing_covered(move, nmove);
	for (size_t i = 0; i < FRAMES_MAX; i++)
		canvas_free(&move[i]);
	buf_free(&still);
	return frames;
}

static void animations_keep_causes_first_cover_nothing_and_end_in_their_steps(void **)
{
	for (int demo = 1; demo <= 11; demo++) {
		struct rig r;
		size_t frames = 0;

		rig_open_demo(&r, demo);
		for (struct animation_start start = animation_start_here(r.p); player_step(r.p);
		     start = animation_start_here(r.p))
			frames +=
			    check_step(&r, &start, sizes[demo % SIZES][0], sizes[demo % SIZES][1]);
		assert_true(frames > 50);
		rig_close(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_message_travels_and_its_response_comes_back),
	    cmocka_unit_test(story_tells_the_outcome_only_at_the_end),
	    cmocka_unit_test(a_lost_message_stops_at_the_wall),
	    cmocka_unit_test(a_replay_moves_its_events_one_by_one),
	    cmocka_unit_test(an_entry_commits_after_its_ack_has_arrived),
	    cmocka_unit_test(a_write_that_prepares_the_subject_takes_under_a_second),
	    cmocka_unit_test(the_lease_is_refilled_when_the_keep_alive_has_arrived),
	    cmocka_unit_test(animations_keep_causes_first_cover_nothing_and_end_in_their_steps),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
