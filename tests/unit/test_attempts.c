/* Whatever GOALS calls solved is handed in and passes, however the student has moved through time. */
#include "../suite/assert_text.h"

#include <glob.h>
#include <stdlib.h>
#include <unistd.h>

#include "../suite/seed.h"
#include "base/prng.h"
#include "home.h"
#include "session/exercise/grade.h"
#include "session/interactive/exercises.h"
#include "session/interactive/lesson.h"
#include "session/interactive/session_state.h"
#include "session/player/exercises.h"
#include "session/player/lessons.h"
#include "tui/screen/shell_picture.h"
#include "tui/screen/stops.h"

struct student {
	struct session *s;
	struct buf actions; /* for the message of a failure */
	size_t hand_ins;
};

static struct session *begin(bool restore)
{
	struct session_options o = {.restore = restore,
				    .journal = true,
				    .keeps_lessons = true,
				    .remembers_version = true,
				    .draw_shell = shell_picture};
	struct buf ignored = {0};

	config_init(&o.cfg);
	struct session *s = session_new(&o, &ignored);

	buf_free(&ignored);
	return s;
}

static void forget_solution(const struct exercise *e)
{
	char path[200];

	snprintf(path, sizeof path, "%s/.local/share/etcdscope/solutions/%s.scope", home, e->name);
	unlink(path);
}

static void exec(struct session *s, struct bytes line)
{
	struct buf out = {0}, err = {0};

	session_exec(s, line, &out, &err);
	buf_free(&out);
	buf_free(&err);
}

static void check_hand_in(struct student *t)
{
	struct buf command = {0}, file = {0};

	buf_printf(&command, "save --solutions --force %s/in.scope", home);
	const char *path = strrchr(command.p, ' ') + 1;

	unlink(path);
	exec(t->s, buf_bytes(&command));
	buf_read_file(&file, path);
	struct grade g = grade_submission(&t->s->exercises, buf_bytes(&file), GRADE_FULLY);

	if (g.verdict != VERDICT_PASS || session_lacks_solution(t->s))
		fail_msg("solved, but %s, after:\n%s", buf_str(&g.message), t->actions.p);
	t->hand_ins++;
	grade_free(&g);
	buf_free(&command);
	buf_free(&file);
}

/* No earlier solution may stand in for the present one. */
static void after(struct student *t, struct bytes action)
{
	struct buf ignored = {0};

	buf_printf(&t->actions, "%.*s\n", (int)action.n, action.p);
	session_sync(t->s, &ignored);
	if (player_has_solved(t->s->player))
		check_hand_in(t);
	else if (player_exercise(t->s->player))
		forget_solution(player_exercise(t->s->player));
	buf_free(&ignored);
}

static void type(struct student *t, struct bytes line)
{
	exec(t->s, line);
	after(t, line);
}

static void open_attempt(struct student *t, const char *name)
{
	struct buf command = {0};

	t->s = begin(false);
	buf_clear(&t->actions);
	buf_printf(&command, "exercise %s", name);
	type(t, buf_bytes(&command));
	buf_free(&command);
}

static void end_attempt(struct student *t)
{
	char path[200];

	snprintf(path, sizeof path, "%s/.local/state/etcdscope/unfinished/%s.scope", home,
		 player_exercise(t->s->player)->name);
	unlink(path);
	forget_solution(player_exercise(t->s->player));
	session_free(t->s);
	buf_free(&t->actions);
}

/* As in the page, but only the attempt survives. */
static void reload(struct student *t)
{
	struct buf lesson = {0}, err = {0};

	lesson_write(t->s->player, LESSON_ALL_BRANCHES, &lesson);
	forget_solution(player_exercise(t->s->player));
	session_free(t->s);
	t->s = begin(false);
	assert_true(lesson_open(t->s, buf_bytes(&lesson), &err));
	session_keep_opened_solution(t->s, false);
	after(t, BYTES("(reload)"));
	buf_free(&lesson);
	buf_free(&err);
}

static void crash_and_restore(struct student *t)
{
	forget_solution(player_exercise(t->s->player));
	session_abandon(t->s);
	t->s = begin(true);
	assert_false(session_restore_failed(t->s));
	after(t, BYTES("(restore)"));
}

static void press_up(struct student *t, uint64_t times)
{
	while (times-- && player_step_number(t->s->player) && stop_previous(t->s->player))
		after(t, BYTES("(up)"));
}

/* Most of these leave the solution intact. */
static void digress(struct student *t, struct prng *g, struct bytes line, bool may_reload)
{
	switch (prng_below(g, 9)) {
	case 0:
		press_up(t, 1 + prng_below(g, 3));
		break;
	case 1:
		press_up(t, 2);
		type(t, BYTES("next"));
		break;
	case 2:
		type(t, prng_below(g, 2) ? BYTES("back") : BYTES("undo"));
		type(t, line);
		break;
	case 3:
		type(t, BYTES("step"));
		break;
	case 4:
		(may_reload ? reload : crash_and_restore)(t);
		break;
	case 5:
		type(t, BYTES("wait 1"));
		press_up(t, 1);
		break;
	}
}

typedef void script_player(struct student *t, const char *name, struct bytes lines, void *arg);

static void for_each_script(const char *pattern, script_player *play, void *arg)
{
	glob_t files;

	assert_int_equal(glob(pattern, 0, NULL, &files), 0);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		struct student t = {0};
		struct buf text = {0};
		char name[64];

		assert_int_equal(buf_read_file(&text, files.gl_pathv[i]), 0);
		const char *start = strstr(text.p, "exercise ");

		assert_int_equal(sscanf(start, "exercise %63s", name), 1);
		play(&t, name, bytes_of(start + strcspn(start, "\n") + 1), arg);
		buf_free(&text);
	}
	globfree(&files);
}

/* After the digressions, the solution is typed once more from the start, so every attempt ends solved. */
static void play_randomly(struct student *t, const char *name, struct bytes lines, void *prng)
{
	bool may_reload = prng_below(prng, 2);
	struct bytes line;

	open_attempt(t, name);
	for (struct bytes rest = lines; scope_next_line(&rest, &line);) {
		type(t, line);
		if (!session_asks(t->s)[0])
			digress(t, prng, line, may_reload);
	}
	type(t, BYTES("goto start"));
	while (scope_next_line(&lines, &line))
		type(t, line);
	if (attempt_takes_program(player_attempt(t->s->player)))
		type(t, BYTES("submit"));
	digress(t, prng, BYTES(""), may_reload);
	if (!t->hand_ins)
		fail_msg("never solved:\n%s", t->actions.p);
	end_attempt(t);
}

static void slow_a_solved_attempt_is_handed_in(void **)
{
	struct prng g = {test_seed(1)};

	for_each_script("demos/exercises/solutions/*.scope", play_randomly, &g);
}

static void a_timeout_that_is_left_in_its_middle_does_not_lose_the_solution(void **)
{
	struct student t = {0};

	open_attempt(&t, "stale-read");
	type(&t, BYTES("partition S3; put /color blue; get /color --endpoints=S3"));
	press_up(&t, 1);
	type(&t, BYTES("get /color --endpoints=S3 --consistency=s"));
	assert_true(player_commands(t.s->player) > 200);
	reload(&t);
	assert_int_equal(t.hand_ins, 2);
	end_attempt(&t);
}

static bool is_unfinished(struct session *s)
{
	return player_shell(s->player)->held || sim_pending(player_world(s->player));
}

/* Runs a command to its end in steps, most of them single. */
static void step_through(struct student *t, struct bytes line, struct prng *g)
{
	enum { SINGLE_STEPS_MAX = 400 };

	if (!player_world(t->s->player)->cfg.stepping)
		type(t, BYTES("stepping on"));
	type(t, line);
	for (uint64_t n = prng_below(g, SINGLE_STEPS_MAX); n && is_unfinished(t->s); n--)
		exec(t->s, BYTES("step"));
	if (player_shell(t->s->player)->held && prng_below(g, 2))
		type(t, BYTES("step request"));
	if (is_unfinished(t->s))
		type(t, BYTES("step command"));
	if (prng_below(g, 2))
		type(t, BYTES("stepping off"));
}

/* Appends what GOALS shows and what the grader says of the saved attempt, which it then ends. */
static void put_verdicts(struct buf *out, struct student *t)
{
	const struct attempt *a = player_attempt(t->s->player);
	struct buf script = {0};

	after(t, BYTES("(end)"));
	player_write_so_far(t->s->player, &script, false);
	struct grade g = grade_submission(&t->s->exercises, buf_bytes(&script), GRADE_FULLY);

	buf_printf(out, "state %d, goals %x, %zu commands, %s; verdict %d, %s", a->state,
		   a->goals_met, a->commands, a->message ? a->message->text : "", g.verdict,
		   buf_str(&g.message));
	grade_free(&g);
	buf_free(&script);
	end_attempt(t);
}

/* With `g`, the commands run in random steps. */
static void play(struct buf *verdicts, const char *name, struct bytes lines, struct prng *g)
{
	struct student t = {0};

	open_attempt(&t, name);
	for (struct bytes line; scope_next_line(&lines, &line);)
		if (g && attempt_lets_time_pass(player_attempt(t.s->player)))
			step_through(&t, line, g);
		else
			exec(t.s, line);
	put_verdicts(verdicts, &t);
}

/* Drops, repeats and postpones some commands, and adds waits. */
static void put_varied(struct buf *out, struct bytes lines, struct prng *g)
{
	struct buf last = {0};

	for (struct bytes line; scope_next_line(&lines, &line);) {
		uint64_t choice = prng_below(g, 10);

		for (int n = choice == 0 ? 0 : choice == 1 ? 2 : 1; n > 0; n--)
			buf_printf(choice == 2 ? &last : out, "%.*s\n", (int)line.n, line.p);
		if (choice > 6)
			buf_printf(out, "wait %dms\n", 1 + (int)prng_below(g, 6000));
	}
	buf_put_bytes(out, buf_bytes(&last));
	buf_free(&last);
}

static void compare_with_stepped(const char *name, struct bytes lines, struct prng *g)
{
	struct buf whole = {0}, stepped = {0};

	play(&whole, name, lines, NULL);
	play(&stepped, name, lines, g);
	if (strcmp(whole.p, stepped.p) != 0)
		fail_msg("exercise %s\n%swithout steps: %s\nwith steps: %s", name, lines.p, whole.p,
			 stepped.p);
	buf_free(&whole);
	buf_free(&stepped);
}

/* Predictions and programs have no steps. */
static void compare_variants(struct student *t, const char *name, struct bytes lines, void *prng)
{
	struct buf varied = {0};

	open_attempt(t, name);
	bool can_step = attempt_lets_time_pass(player_attempt(t->s->player));

	end_attempt(t);
	if (!can_step || bytes_find(lines, BYTES("step")))
		return;
	compare_with_stepped(name, lines, prng);
	put_varied(&varied, lines, prng);
	compare_with_stepped(name, bytes_of(buf_str(&varied)), prng);
	buf_free(&varied);
}

static void slow_stepping_changes_no_verdict(void **)
{
	struct prng g = {test_seed(1)};

	for_each_script("demos/exercises/solutions/*.scope", compare_variants, &g);
	for_each_script("tests/golden/exercises/attempts/*.scope", compare_variants, &g);
}

/* Two members lead from about 1 s to 2 s after the partition. */
static void a_command_is_judged_where_it_ends_or_is_cut_short(void **)
{
	static const struct {
		const char *commands;
		int64_t step_until_ms;
		const char *then;
		bool is_solved, passes;
	} cases[] = {
	    {"stepping on; wait 5", 4000, "step command", false, false},
	    {"stepping on; wait 5", 1500, "stepping on; step command", false, false},
	    {"stepping on; wait 5", 4000, "stepping off", false, false},
	    {"stepping on; wait 5", 1500, "stepping off", true, true},
	    {"stepping on; wait 5", 1500, "heal; wait 5; step command", true, true},
	    /* Release 1.0.20 stored such solutions. */
	    {"stepping on; wait 5", 1500, "", false, true},
	    {"", 4000, "", true, true},
	    {"step 1000", 0, "", true, true},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct student t = {0};
		struct buf script = {0};

		open_attempt(&t, "two-leaders");
		type(&t, BYTES("partition S1"));
		type(&t, bytes_of(cases[i].commands));
		while (player_world(t.s->player)->now_ms < cases[i].step_until_ms)
			exec(t.s, BYTES("step"));
		type(&t, bytes_of(cases[i].then));
		player_write_so_far(t.s->player, &script, false);
		struct grade g = grade_submission(&t.s->exercises, buf_bytes(&script), GRADE_FULLY);

		if (player_has_solved(t.s->player) != cases[i].is_solved ||
		    (g.verdict == VERDICT_PASS) != cases[i].passes)
			fail_msg("case %zu has the verdict %d", i, g.verdict);
		grade_free(&g);
		buf_free(&script);
		end_attempt(&t);
	}
}

/* Appends the lesson of the page that `export` writes. */
static void put_exported(struct buf *out, struct session *s)
{
	lesson_write(s->player,
		     player_has_attempt(s->player, false) ? LESSON_LOADED_SCRIPT : LESSON_CURRENT,
		     out);
}

static void a_reload_does_not_change_an_exported_page(void **)
{
	static const char worked[] =
	    "# Worked\nexercise stale-read\n# Isolate S3.\npartition S3\n\n"
	    "put /color blue\n";
	static const char *const files[] = {worked, "exercise stale-read\n"};
	static const char *const typed[] = {"",
					    "goto end",
					    "goto end; kill S2; kill S1",
					    "goto end; kill S2; back",
					    "next; kill S2; goto end",
					    "goto end; kill S2; back; kill S1"};

	for (size_t i = 0; i < 2 * sizeof typed / sizeof *typed; i++) {
		struct student t = {.s = begin(false)};
		struct buf before = {0}, later = {0}, commands = {0};

		assert_true(session_load_text(t.s, "w.scope", bytes_of(files[i % 2]), &commands));
		type(&t, bytes_of(typed[i / 2]));
		put_exported(&before, t.s);
		reload(&t);
		reload(&t);
		put_exported(&later, t.s);
		assert_string_equal(later.p, before.p);
		struct session *page = begin(false);

		assert_true(lesson_open(page, buf_bytes(&later), &commands));
		assert_false(player_has_attempt(page->player, false));
		for (size_t k = 0; k < player_branches(page->player); k++)
			player_write_own(page->player, k, &commands);
		assert_null(strstr(commands.p, "kill"));
		assert_int_equal(strstr(commands.p, "put /color blue") != NULL, i % 2 == 0);
		session_free(page);
		buf_free(&before);
		buf_free(&later);
		buf_free(&commands);
		end_attempt(&t);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(slow_a_solved_attempt_is_handed_in),
	    cmocka_unit_test(a_timeout_that_is_left_in_its_middle_does_not_lose_the_solution),
	    cmocka_unit_test(slow_stepping_changes_no_verdict),
	    cmocka_unit_test(a_command_is_judged_where_it_ends_or_is_cut_short),
	    cmocka_unit_test(a_reload_does_not_change_an_exported_page),
	};

	return cmocka_run_group_tests(tests, home_make, home_remove);
}
