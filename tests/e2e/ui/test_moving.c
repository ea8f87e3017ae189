/* SPACE after the arrow keys, at every step of the first demos; and clicks on the key bar's arrows. */
#include "frame.h"
#include "pty.h"
#include "session/player/whatif.h"
#include "tui/screen/stops.h"

#define UP "\033OA"
#define DOWN "\033OB"
#define RIGHT "\033OC"
#define LEFT "\033OD"

struct walk {
	struct seen *screen;
	struct rig lesson; /* supplies the texts, and the number of stops */
	bool quiz;
};

static void assert_step(struct walk *w, size_t step)
{
	assert_shows(w->screen, text_format("step %zu of %zu", step, player_steps(w->lesson.p)).s);
}

/* Only the end of a step has its answer, or else the next question.  A table is checked only by its title. */
static void assert_end_of(struct walk *w, size_t step)
{
	struct player *p = w->lesson.p;

	player_goto(p, step, 0);
	assert_step(w, step);
	if (player_whatif(p))
		assert_shows(w->screen, "WHAT IF");
	else if (w->quiz)
		assert_shows(w->screen, text_format("= %.40s", player_answer(p)).s);
	else if (step < player_steps(p))
		assert_shows(w->screen, text_format("? %.40s", player_next_question(p)).s);
}

static void ask_if_quiz(struct walk *w, size_t step)
{
	if (!w->quiz)
		return;
	player_goto(w->lesson.p, step, 0);
	press(w->screen, " ");
	assert_step(w, step);
	assert_shows(w->screen, text_format("? %.40s", player_question(w->lesson.p)).s);
	assert_shows(w->screen, "SPACE step and answer");
}

static void assert_space_follows(struct walk *w, size_t step)
{
	assert_end_of(w, step);
	if (step == player_steps(w->lesson.p))
		return;
	ask_if_quiz(w, step + 1);
	press(w->screen, " ");
	assert_end_of(w, step + 1);
}

static void assert_space_finishes(struct walk *w, size_t step)
{
	assert_step(w, step);
	assert_shows(w->screen, "SPACE next  ");
	press(w->screen, " ");
	assert_space_follows(w, step);
}

static void go_to(struct walk *w, size_t step)
{
	press(w->screen, text_format("G%zu\r", step).s);
}

static int count_stops(struct player *p, size_t step)
{
	int stops = 1;

	player_goto(p, step - 1, 0);
	while (stop_next(p) && player_is_inside_step(p))
		stops++;
	return stops;
}

/* A table takes the arrow, but leaves its letter. */
static const char *down_key_after(struct walk *w, size_t step)
{
	player_goto(w->lesson.p, step, 0);
	return player_whatif(w->lesson.p) ? "j" : DOWN;
}

static void check_step(struct walk *w, size_t step)
{
	int stops = count_stops(w->lesson.p, step);
	const char *down = down_key_after(w, step - 1);

	go_to(w, step - 1);
	ask_if_quiz(w, step);
	for (int i = 0; i < stops; i++)
		type(w->screen, down);
	sync_screen(w->screen);
	assert_space_follows(w, step);
	if (stops == 1)
		return;
	go_to(w, step - 1);
	press(w->screen, down);
	assert_space_finishes(w, step);
	go_to(w, step);
	press(w->screen, "k"); /* as UP, which a table would take */
	assert_space_finishes(w, step);
}

static void check_return_to_step(struct walk *w, size_t step)
{
	go_to(w, step);
	press(w->screen, down_key_after(w, step));
	press(w->screen, "k");
	assert_space_follows(w, step);
}

static void check_demo(int number, bool quiz)
{
	struct walk w = {.quiz = quiz};

	w.screen = start(100, 40, (const char *const[]){"demo", text_format("%d", number).s, NULL});
	rig_open_demo(&w.lesson, number);
	sync_screen(w.screen);
	press(w.screen, quiz ? "Q" : "");
	for (size_t step = 1; step <= player_steps(w.lesson.p); step++) {
		check_step(&w, step);
		if (step > 1)
			check_return_to_step(&w, step - 1);
	}
	rig_close(&w.lesson);
	stop(w.screen);
}

/* Its step 5 has no command. */
static void space_follows_the_arrows_in_demo_5(void **)
{
	check_demo(5, true);
}

static void slow_space_follows_the_arrows_at_every_step(void **)
{
	for (int number = 1; number <= 8; number++) {
		check_demo(number, false);
		check_demo(number, true);
	}
}

static void keys_move_on_after_the_last_command_of_a_step(void **)
{
	static const char *const keys[] = {"] ", "]l", "G4.1\r ", "G4.1\r\r"};
	struct seen *s = start(80, 24, (const char *const[]){"demo", "1", NULL});

	sync_screen(s);
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		press(s, "G3\r");
		press(s, keys[i]);
		assert_shows(s, "step 5 of 10");
	}
	stop(s);
}

/* No command follows, so playing moves without a delay. */
static void playing_moves_on_after_the_last_command_of_a_step(void **)
{
	struct buf path = {0};

	buf_printf(&path, "%s/lesson.scope", state_dir);
	create_file(path.p, "#? First?\nput a 1\n\n#? Second?\n# It has no command.\n");
	struct seen *s = start(80, 24, (const char *const[]){"demo", path.p, NULL});

	sync_screen(s);
	press(s, "]");
	assert_shows(s, "step 1 of 2");
	press(s, "a");
	assert_shows(s, "step 2 of 2");
	stop(s);
	buf_free(&path);
}

/* Each label is the rest of the hint, from one arrow on. */
static void check_arrows(const char *option, const char *const labels[4])
{
	static const char *const keys[] = {LEFT, UP, RIGHT, DOWN};
	struct seen *s = start(100, 30, (const char *const[]){"demo", "8", option, NULL});

	sync_screen(s);
	press(s, "G11\r" RIGHT);
	for (size_t i = 0; i < 4; i++) {
		struct buf expected = {0};

		press(s, keys[i]);
		buf_puts(&expected, screen_text(s));
		press(s, keys[(i + 2) % 4]);
		assert_string_not_equal(screen_text(s), buf_str(&expected));
		click_on(s, labels[i]);
		assert_string_equal(screen_text(s), buf_str(&expected));
		buf_free(&expected);
	}
	stop(s);
}

static void a_click_on_an_arrow_presses_it(void **)
{
	check_arrows(NULL, (const char *const[]){"← ↑ → ↓ ch", "↑ → ↓ ch", "→ ↓ ch", "↓ ch"});
	check_arrows("--ascii",
		     (const char *const[]){"- ^ -> v ch", "^ -> v ch", "> v ch", "v ch"});
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(space_follows_the_arrows_in_demo_5),
	    cmocka_unit_test(slow_space_follows_the_arrows_at_every_step),
	    cmocka_unit_test(keys_move_on_after_the_last_command_of_a_step),
	    cmocka_unit_test(playing_moves_on_after_the_last_command_of_a_step),
	    cmocka_unit_test(a_click_on_an_arrow_presses_it),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
