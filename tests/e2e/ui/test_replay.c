/* A saved session replays with the picture that its author saw.
 *
 * Steps are compared going forward, as they were typed.  Going back, WATCH gives up its blank rows,
 * and it does so in free play too.  No session types `layout`, which is a preference and is not
 * recorded. */
#include "support.h"

#include <glob.h>
#include <stdio.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "session/player/lessons.h"
#include "session/script/release.h"
#include "tui/panes/story/commentary.h"

enum { SESSIONS = 8, STEPS_MAX = 64, COMMANDS = 14 };

/* ---- pictures ---- */

struct screenshot {
	struct buf text;       /* for the message of a failure */
	struct buf cells;      /* of the strip and panes 1 to 4, with their styles and places */
	struct buf commentary; /* of STORY, without advice on keys */
	bool ends_stepping;
};

static void put_cells(struct buf *out, struct canvas *c, struct rect r)
{
	buf_add(out, &r, sizeof r);
	for (int y = r.y; y < r.y + r.h; y++)
		for (int x = r.x; x < r.x + r.w; x++) {
			const struct cell *cell = canvas_at(c, x, y);
			uint32_t fields[] = {cell->code, cell->style, cell->attr};

			buf_add(out, fields, sizeof fields);
		}
}

static struct screenshot capture(struct rig *r, struct rect size)
{
	struct screenshot shot = {.ends_stepping = player_has_finished_stepping(r->p)};
	const struct layout *l = &r->s.l;

	buf_puts(&shot.text, rig_draw(r, size.w, size.h));
	put_cells(&shot.cells, &r->c, (struct rect){0, l->path, size.w, l->path >= 0});
	for (enum pane_number pane = PANE_CLIENT; pane <= PANE_STORE; pane++)
		put_cells(&shot.cells, &r->c, layout_pane_area(l, pane));
	r->v.live = false;
	commentary_put(&r->s, &shot.commentary);
	r->v.live = true;
	return shot;
}

static void discard(struct screenshot *shot)
{
	buf_free(&shot->text);
	buf_free(&shot->cells);
	buf_free(&shot->commentary);
}

/* ---- sessions ---- */

/* What the author types before each command. */
enum annotation { NOTHING, NARRATION, QUESTIONS };

struct rehearsal {
	struct rig r;
	struct rect size;
	enum annotation annotation;
	struct screenshot steps[STEPS_MAX];
	size_t nsteps;
};

static void begin_rehearsal(struct rehearsal *t, struct rect size, enum annotation annotation)
{
	struct buf err = {0};

	*t = (struct rehearsal){.size = size, .annotation = annotation};
	rig_open_bare(&t->r, 3);
	assert_int_equal(player_set_up(t->r.p, BYTES("set etcd 3.6"), &err), SHELL_OK);
	buf_free(&err);
}

static void type_step(struct rehearsal *t, const char *command)
{
	if (t->annotation == QUESTIONS)
		player_annotate(t->r.p, BYTES("#? What happens?"));
	if (t->annotation != NOTHING)
		player_annotate(t->r.p, BYTES("# This happens."));
	rig_type(&t->r, command);
	assert_true(t->nsteps < STEPS_MAX);
	t->steps[t->nsteps++] = capture(&t->r, t->size);
	assert_int_equal(player_step_number(t->r.p), t->nsteps);
}

static void type_stepped_put(struct rehearsal *t)
{
	type_step(t, "stepping on");
	type_step(t, "put k stepped");
	while (!player_has_finished_stepping(t->r.p))
		type_step(t, "step 4");
	type_step(t, "stepping off");
}

static void compare_step(struct rehearsal *t, struct rig *replay, struct screenshot *typed)
{
	struct screenshot shot = capture(replay, t->size);
	/* With questions, the author chooses which events a step covers, and STORY omits the outlook. */
	bool asks = t->annotation == QUESTIONS;
	bool has_same_panes = bytes_eq(buf_bytes(&typed->cells), buf_bytes(&shot.cells));

	if (!has_same_panes && !(asks && typed->ends_stepping)) {
		fprintf(stderr, "%s%s%s", replay->text.p, typed->text.p, shot.text.p);
		fail_msg("step %zu differs", player_step_number(replay->p));
	}
	if (!asks)
		assert_string_equal(buf_str(&typed->commentary), buf_str(&shot.commentary));
	discard(&shot);
}

/* Saves the session, compares each step of the script with it, and frees it. */
static void compare_with_replay(struct rehearsal *t)
{
	struct buf script = {0};
	struct rig replay;

	player_write_all(t->r.p, &script);
	buf_puts(&script, RELEASE_LINE "\n");
	rig_open_script(&replay, buf_str(&script));
	assert_int_equal(player_steps(replay.p), t->nsteps);
	for (size_t i = 0; i < t->nsteps; i++) {
		assert_true(player_step(replay.p));
		compare_step(t, &replay, &t->steps[i]);
		discard(&t->steps[i]);
	}
	rig_close(&replay);
	rig_close(&t->r);
	buf_free(&script);
}

static const char *random_command(struct prng *prng, const struct world *w)
{
	static const char *const commands[] = {"put k a",
					       "put k2 b",
					       "put k3 c --endpoints=S2",
					       "put k d &",
					       "del k",
					       "get k",
					       "get k --prefix",
					       "get k --rev=2",
					       "watch k",
					       "watch k --prefix",
					       "lease grant 5",
					       "put k4 e --lease=1",
					       "compact 2",
					       "as A lock job --ttl=5 &",
					       "as B get k",
					       "wait 3",
					       "wait 6",
					       "partition S1",
					       "heal",
					       "member list -w table"};

	if (prng_below(prng, 8) == 0)
		return world_member(w, 1)->condition == MEMBER_DOWN ? "restart S1" : "kill S1";
	return commands[prng_below(prng, sizeof commands / sizeof *commands)];
}

static const struct rect small = {.w = 80, .h = 24}, framed = {.w = 100, .h = 30},
			 large = {.w = 200, .h = 55};

static void check_session(unsigned number, struct rect size, enum annotation annotation)
{
	struct rehearsal t;
	struct prng prng = {test_seed(number)};

	begin_rehearsal(&t, size, annotation);
	if (number % 4 == 0)
		type_stepped_put(&t);
	for (int i = 0; i < COMMANDS; i++)
		type_step(&t, random_command(&prng, player_world(t.r.p)));
	compare_with_replay(&t);
}

static void random_sessions_replay_as_typed(void **)
{
	for (unsigned number = 1; number <= SESSIONS; number++)
		for (enum annotation annotation = NOTHING; annotation <= QUESTIONS; annotation++) {
			check_session(number, small, annotation);
			check_session(number, number % 3 ? framed : large, annotation);
		}
}

/* The trace begins again at every 32nd step, unless a stepped command crosses it. */
static void a_late_stepped_command_replays_whole(void **)
{
	struct rehearsal t;

	begin_rehearsal(&t, framed, NARRATION);
	while (t.nsteps < 28)
		type_step(&t, "put k a");
	type_stepped_put(&t);
	compare_with_replay(&t);
}

static void later_commands_move_no_pane_of_kubernetes(void **)
{
	struct rehearsal t;

	begin_rehearsal(&t, small, NOTHING);
	type_step(&t, "kube on");
	type_step(&t, "watch k");
	type_step(&t, "kubectl create deployment web --image=web:1");
	type_step(&t, "kill S1");
	compare_with_replay(&t);
}

/* ---- continued recordings ---- */

/* Unlike rig_type, this marks the command as the user's. */
static void type_at_prompt(struct rig *r, const char *command)
{
	struct command_line line = {0};
	struct buf out = {0};

	assert_true(command_line_read(&line, bytes_of(command), &out));
	assert_int_equal(player_line(r->p, &line, &out, &out), SHELL_OK);
	command_line_free(&line);
	buf_free(&out);
}

static void assert_same_client(struct rig *a, struct rig *b, struct rect size)
{
	struct buf a_cells = {0}, b_cells = {0};

	rig_draw(a, size.w, size.h);
	rig_draw(b, size.w, size.h);
	put_cells(&a_cells, &a->c, layout_pane_area(&a->s.l, PANE_CLIENT));
	put_cells(&b_cells, &b->c, layout_pane_area(&b->s.l, PANE_CLIENT));
	if (!bytes_eq(buf_bytes(&a_cells), buf_bytes(&b_cells))) {
		fprintf(stderr, "%s%s", a->picture.p, b->picture.p);
		fail_msg("CLIENT differs after %s", player_command_text(a->p));
	}
	buf_free(&a_cells);
	buf_free(&b_cells);
}

static void check_continuation(unsigned number, struct rect size)
{
	struct prng prng = {test_seed(number)};
	struct rig typed, continued;

	rig_open_bare(&typed, 3);
	rig_type_each(&typed, "set etcd 3.6; put k 1");
	rig_open_script(&continued, "set etcd 3.6\nput k 1\n" RELEASE_LINE "\n");
	player_keep_lessons(continued.p, true);
	player_goto(continued.p, player_steps(continued.p), 0);
	for (int i = 0; i < COMMANDS; i++) {
		const char *command =
		    i ? random_command(&prng, player_world(typed.p)) : "get k -w json";

		type_at_prompt(&typed, command);
		type_at_prompt(&continued, command);
		assert_true(player_continues_script(continued.p));
		assert_same_client(&typed, &continued, size);
	}
	rig_close(&typed);
	rig_close(&continued);
}

static void client_shows_an_added_command_as_in_free_play(void **)
{
	for (unsigned number = 1; number <= SESSIONS; number++) {
		check_continuation(number, small);
		check_continuation(number, number % 3 ? framed : large);
	}
}

/* ---- commands that are typed in a lesson ---- */

/* Stops at the end of a random step, or inside the next one. */
static void open_random_lesson(struct rig *r, struct prng *prng)
{
	struct buf text = {0};
	glob_t found;

	assert_int_equal(glob("demos/*.scope", 0, NULL, &found), 0);
	assert_int_equal(glob("demos/incidents/*.scope", GLOB_APPEND, NULL, &found), 0);
	assert_int_equal(buf_read_file(&text, found.gl_pathv[prng_below(prng, found.gl_pathc)]), 0);
	rig_open_script(r, text.p);
	player_keep_lessons(r->p, true);
	player_reset_stepping(r->p, true);
	player_goto(r->p, prng_below(prng, player_steps(r->p) + 1), 0);
	while (prng_below(prng, 2))
		player_step_event(r->p);
	globfree(&found);
	buf_free(&text);
}

/* A lesson has its own layout, so the panes are not compared. */
static void put_step(struct buf *out, struct rig *r, const char *narration)
{
	buf_printf(out, "step %zu: %s\n# %s\n", player_step_number(r->p), player_command_text(r->p),
		   narration);
	buf_put_bytes(out, player_output(r->p));
}

/* Appends each step to `steps`.  A lesson's cluster may reject a command, which then makes none. */
static void type_detour(struct rig *r, struct prng *prng, struct buf *steps)
{
	for (int i = 0; i < COMMANDS / 2; i++) {
		size_t before = player_typed(r->p);
		bool is_narrated = before && prng_below(prng, 4) == 0;

		if (is_narrated)
			player_annotate(r->p, BYTES("# This happens."));
		type_at_prompt(r,
			       is_narrated ? "wait 1" : random_command(prng, player_world(r->p)));
		if (player_typed(r->p) > before)
			put_step(steps, r, is_narrated ? "This happens." : "");
	}
}

static void check_detour(unsigned number)
{
	struct prng prng = {test_seed(number)};
	struct buf script = {0}, typed_steps = {0}, replayed_steps = {0};
	struct rig typed, replay;

	open_random_lesson(&typed, &prng);
	size_t last_of_lesson = player_step_number(typed.p);

	type_detour(&typed, &prng, &typed_steps);
	player_write_all(typed.p, &script);
	buf_puts(&script, RELEASE_LINE "\n");
	rig_open_script(&replay, script.p);
	player_goto(replay.p, last_of_lesson, 0);
	while (player_step_number(replay.p) < player_steps(replay.p)) {
		assert_true(player_step(replay.p));
		put_step(&replayed_steps, &replay, player_narration(replay.p));
	}
	assert_string_equal(buf_str(&typed_steps), buf_str(&replayed_steps));
	rig_close(&typed);
	rig_close(&replay);
	buf_free(&script);
	buf_free(&typed_steps);
	buf_free(&replayed_steps);
}

static void random_detours_replay_step_by_step(void **)
{
	for (unsigned number = 1; number <= 4 * SESSIONS; number++)
		check_detour(number);
}

static void a_replayed_detour_has_generated_commentary(void **)
{
	struct buf script = {0};
	struct rig r;

	rig_open_demo(&r, 2);
	player_keep_lessons(r.p, true);
	size_t last_of_lesson = player_steps(r.p);

	player_goto(r.p, last_of_lesson, 0);
	type_at_prompt(&r, "put x 1");
	type_at_prompt(&r, "del x");
	player_write_all(r.p, &script);
	rig_close(&r);
	rig_open_script(&r, script.p);
	player_goto(r.p, last_of_lesson + 1, 0);
	assert_contains(rig_draw(&r, large.w, large.h), "became revision 7");
	player_step(r.p);
	assert_contains(rig_draw(&r, large.w, large.h), "became revision 8");
	rig_close(&r);
	buf_free(&script);
}

/* ---- single scripts ---- */

static void open_at(struct rig *r, const char *script, size_t step, struct rect size)
{
	rig_open_script(r, script);
	player_goto(r->p, step, 0);
	rig_draw(r, size.w, size.h);
}

/* The fixed layout of these commands is about the watch, and has no strip for the election. */
static bool shows_election(const char *beginning)
{
	struct buf script = {0};
	struct rig r;

	buf_printf(&script, "%s\n#?\nwatch k\nput k a\nkill S1\n#? Who wins?\nwait 3\n", beginning);
	open_at(&r, buf_str(&script), 2, framed);
	bool shows = rig_shows(&r, "ELECTION");

	rig_close(&r);
	buf_free(&script);
	return shows;
}

static void a_number_or_a_named_layout_fixes_the_layout(void **)
{
	assert_true(shows_election("# A crash"));
	assert_true(shows_election("# Demo of a crash: three members"));
	assert_true(shows_election("# Demo 3 members"));
	assert_true(shows_election("put a 1\n# Demo 3: Later"));
	assert_false(shows_election("# Demo 40: A crash"));
	assert_false(shows_election("# Demo 0: A crash"));
	assert_false(shows_election("# Incident 40: A crash - of the leader"));
	assert_false(shows_election("new --seed=5\n# Demo 40: A crash"));
	assert_false(shows_election("set layout auto"));
	assert_false(shows_election("layout watch"));
}

static void story_does_not_repeat_a_title(void **)
{
	static const char *const titles[] = {"Demo 2b: Leases", "Demo 4:"};

	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++) {
		struct buf script = {0};
		struct rig r;

		buf_printf(&script, "# %s\n# They expire.\n#? When?\nput k a\n", titles[i]);
		open_at(&r, script.p, 0, small);
		assert_contains(rig_row(&r, r.s.l.body[PANE_STORY].y), "They expire.");
		assert_false(rig_shows(&r, titles[i]));
		rig_close(&r);
		buf_free(&script);
	}
}

static void story_keeps_a_sentence_that_begins_like_a_title(void **)
{
	struct rig r;

	open_at(&r, "# Demo of a lease.\n# It expires.\n#? When?\nput k a\n", 0, small);
	assert_contains(rig_row(&r, r.s.l.body[PANE_STORY].y), "Demo of a lease.");
	rig_close(&r);
}

static void the_outlook_answers_no_question(void **)
{
	static const char outlook[] = "cannot commit";
	struct rig r;

	open_at(&r, "partition S1\nput k a\n", 1, large);
	assert_contains(r.picture.p, outlook);
	rig_close(&r);
	open_at(&r, "#?\npartition S1\n#? Does it succeed?\nput k a\n", 1, large);
	assert_false(rig_shows(&r, outlook));
	rig_close(&r);
}

static void story_keeps_a_long_first_command(void **)
{
	char script[400];
	struct rig r;

	snprintf(script, sizeof script, "put k %0300d\n", 1);
	open_at(&r, script, 0, small);
	assert_contains(r.picture.p, "SPACE runs step 1 of 1: put k");
	rig_close(&r);
}

static void a_framed_screen_has_room_for_an_authors_step(void **)
{
	struct rig r;

	open_at(&r, "#?\n# One.\n# Two.\n# Three.\nput k a\nget k\nget k2\n#? Next?\ndel k\n", 1,
		framed);
	assert_contains(r.picture.p, "Three.");
	assert_contains(r.picture.p, "? Next?");
	assert_contains(r.picture.p, "> put k a");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_sessions_replay_as_typed),
	    cmocka_unit_test(a_late_stepped_command_replays_whole),
	    cmocka_unit_test(later_commands_move_no_pane_of_kubernetes),
	    cmocka_unit_test(client_shows_an_added_command_as_in_free_play),
	    cmocka_unit_test(random_detours_replay_step_by_step),
	    cmocka_unit_test(a_replayed_detour_has_generated_commentary),
	    cmocka_unit_test(a_number_or_a_named_layout_fixes_the_layout),
	    cmocka_unit_test(story_does_not_repeat_a_title),
	    cmocka_unit_test(story_keeps_a_sentence_that_begins_like_a_title),
	    cmocka_unit_test(the_outlook_answers_no_question),
	    cmocka_unit_test(story_keeps_a_long_first_command),
	    cmocka_unit_test(a_framed_screen_has_room_for_an_authors_step),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
