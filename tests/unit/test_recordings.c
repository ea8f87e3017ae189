/* What a session saves replays.  For seeded random sessions of the screen and of the REPL:
 *
 *   1. A command that does not become part of the history leaves the simulation unchanged, and one
 *      that is refused also leaves the history and the position unchanged.
 *   2. Going back and forward again gives the same state and the same screen.
 *   3. The saved script verifies, breaks no invariant and never reaches the event limit.
 *   4. The recording, and the script of the restored session, equal the saved script.
 *
 * The commands are random, or the examples of the command table, so that every command is covered.
 *
 * usage: test_recordings [SESSIONS [FIRST_SEED]]
 * A session that fails prints its lines.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include <stdlib.h>
#include <unistd.h>

#include "../suite/seed.h"
#include "modes/sim/digest/digest.h"
#include "home.h"
#include "random_commands.h"
#include "session/interactive/builtin.h"
#include "session/interactive/exercise_files.h"
#include "session/interactive/session.h"
#include "session/script/release.h"
#include "session/script/scope.h"
#include "session/run/rerun.h"
#include "tui/screen/picture.h"
#include "tui/screen/shell_picture.h"

#define PICK(prng, list) (list)[prng_below(prng, sizeof(list) / sizeof *(list))]

enum { ACTIONS = 50, EXAMPLES = 20 }; /* in one session */
enum { EXAMPLE_EVENTS = 500 }; /* after which an example, such as `check perf`, is interrupted */

static unsigned long sessions = 6, first_seed = 1;

struct trial {
	struct prng prng;
	void (*generate)(struct prng *prng, struct buf *lines);
	struct session_options options;
	struct session *session;
	struct player *player;
	struct buf log;	    /* what was typed and pressed */
	struct buf failure; /* empty: all properties hold so far */
};

static void begin(struct trial *t)
{
	struct buf err = {0};

	t->session = session_new(&t->options, &err);
	t->player = session_player(t->session);
	buf_put_bytes(&t->failure, buf_bytes(&err));
	buf_free(&err);
}

static enum session_result type_bytes(struct trial *t, struct bytes line)
{
	struct buf out = {0}, err = {0};

	buf_printf(&t->log, "%.*s\n", (int)line.n, line.p);
	enum session_result result = session_exec(t->session, line, &out, &err);
	buf_free(&out);
	buf_free(&err);
	return result;
}

static enum session_result type(struct trial *t, const char *line)
{
	enum session_result result = type_bytes(t, bytes_of(line));

	if (result == SESSION_MORE)
		session_cancel_block(t->session);
	return result;
}

static void expect_equal(struct trial *t, const char *what, const struct buf *a,
			 const struct buf *b)
{
	if (!bytes_eq(buf_bytes(a), buf_bytes(b)))
		buf_printf(&t->failure, "%s differs:\n%s--- and ---\n%s", what, buf_str(a),
			   buf_str(b));
}

/* --- actions */

static void type_command(struct trial *t, const char *line)
{
	uint64_t hash = world_hash(player_world(t->player));
	size_t inputs = player_end(t->player).input, branches = player_branches(t->player);
	struct player_position at = player_at(t->player);
	const struct command_row *row = command_row_of(bytes_of(line));
	unsigned loads = session_loads(t->session);
	/* `source` keeps the commands before the one that fails, so its error is not a refusal. */
	bool is_source = row && strcmp(row->name, "source") == 0;
	bool is_refused = type(t, line) == SESSION_ERROR && !is_source;
	struct player_position now = player_at(t->player);

	if (row && row->layer == LAYER_PLAYER) /* a jump that fails stops on its way */
		return;
	if (session_loads(t->session) != loads) /* a lesson replaces the history */
		return;
	if (is_refused && (branches != player_branches(t->player) || at.input != now.input ||
			   at.event != now.event))
		buf_puts(&t->failure, "the last line was refused, but has moved the session\n");
	if (inputs == player_end(t->player).input && branches == player_branches(t->player) &&
	    hash != world_hash(player_world(t->player)))
		buf_puts(&t->failure, "the last line is not in the history, but had an effect\n");
}

static void type_commands(struct trial *t)
{
	struct buf lines = {0};
	char *rest;

	t->generate(&t->prng, &lines);
	for (char *line = strtok_r(lines.p, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		type_command(t, line);
	buf_free(&lines);
}

static void type_new_cluster(struct trial *t)
{
	struct buf line = {0};

	random_new_cluster(&t->prng, &line);
	type(t, buf_str(&line));
	buf_free(&line);
}

static void type_session_command(struct trial *t)
{
	static const char *const lines[] = {
	    "back",	"back",	      "back",		"back event", "back event 3", "continue",
	    "continue", "goto 2",     "goto end",	"goto start", "branch b",     "branch main",
	    "# a note", "say 'look'", "ask 'and now?'", "#= Yes.",    "back command"};

	type(t, PICK(&t->prng, lines));
}

/* Moves the player directly, as the keys of the screen do. */
static void press_key(struct trial *t)
{
	static const struct {
		const char *name;
		bool (*move)(struct player *);
	} keys[] = {{"next", player_step},
		    {"next", player_step},
		    {"next", player_step},
		    {"next event", player_step_event},
		    {"previous", player_back},
		    {"previous event", player_back_event},
		    {"lesson", player_back_to_script}};
	size_t i = prng_below(&t->prng, sizeof keys / sizeof *keys);
	struct buf ignored = {0};

	for (uint64_t n = 1 + prng_below(&t->prng, 3); n > 0; n--) {
		buf_printf(&t->log, "%s\n", keys[i].name);
		keys[i].move(t->player);
		session_sync(t->session, &ignored);
	}
	buf_free(&ignored);
}

static void put_state(struct player *p, struct buf *out)
{
	buf_printf(out, "state %llx\n", (unsigned long long)world_hash(player_world(p)));
	screen_picture(p, "screen", 100, 30, out);
}

static void go_back_and_forward(struct trial *t)
{
	struct player_position here = player_at(t->player);
	struct buf before = {0}, after = {0};
	size_t step = prng_below(&t->prng, player_step_number(t->player) + 1);

	buf_printf(&t->log, "# goto %zu.0, and back here\n", step);
	put_state(t->player, &before);
	player_goto(t->player, step, UINT64_MAX);
	player_seek(t->player, here);
	put_state(t->player, &after);
	expect_equal(t, "after going back and forward, the screen", &before, &after);
	buf_free(&before);
	buf_free(&after);
}

static void act(struct trial *t)
{
	uint64_t percent = prng_below(&t->prng, 100);

	if (percent < 80)
		type_commands(t);
	else if (percent < 90)
		type_session_command(t);
	else if (percent < 94)
		go_back_and_forward(t);
	else if (percent < 99 && t->options.keeps_lessons)
		press_key(t);
	else if (percent == 99)
		type_new_cluster(t);
}

static void start(struct trial *t)
{
	static const char *const demos[] = {"demo 1", "demo 2", "demo 3", "demo 4",  "demo 5",
					    "demo 6", "demo 8", "demo 9", "demo 12", "demo 14"};
	uint64_t percent = prng_below(&t->prng, 100);

	if (percent < 35)
		type(t, PICK(&t->prng, demos));
	else if (percent < 75)
		type_new_cluster(t);
	else if (percent < 78)
		type(t, "new --store=kine");
	if (percent >= 72 && percent < 82)
		type(t, "kube on");
	type(t, "record recording.scope --force");
	while (percent < 35 && prng_below(&t->prng, 3))
		type(t, prng_below(&t->prng, 3) ? "continue" : "back");
}

/* --- the saved script */

static void put_script(struct trial *t, struct buf *out)
{
	player_write_all(t->player, out);
	release_stamp(out);
}

static void verify(struct trial *t, const struct buf *script)
{
	struct catalog exercises = {.fill = exercises_add_builtin, .draw = shell_picture};
	struct run_options o = {.exercises = &exercises,
				.format = "simple",
				.mode = RUN_VERIFY,
				.verify_all = true,
				.picture = screen_picture};
	struct buf diff = {0}, err = {0};

	config_init(&o.cfg);
	o.cfg.check = CHECK_STEP;
	if (rerun(&o, "saved", buf_bytes(script), &diff, NULL, &(int){0}, &err) != RERUN_SAME ||
	    strstr(buf_str(script), "no time has passed"))
		buf_printf(&t->failure, "the saved script fails: %s\n%s%s", buf_str(&err),
			   buf_str(&diff), buf_str(script));
	catalog_free(&exercises);
	buf_free(&diff);
	buf_free(&err);
}

static void check_script(struct trial *t)
{
	struct buf saved = {0}, recorded = {0}, restored = {0};

	put_script(t, &saved);
	verify(t, &saved);
	char *recording =
	    session_recording(t->session) ? xstrdup(session_recording(t->session)) : NULL;
	session_abandon(t->session);
	if (recording) {
		buf_read_file(&recorded, recording);
		expect_equal(t, "the recording", &saved, &recorded);
		unlink(recording);
		free(recording);
	}
	t->options.restore = true;
	begin(t);
	put_script(t, &restored);
	expect_equal(t, "the script of the restored session", &saved, &restored);
	buf_free(&saved);
	buf_free(&recorded);
	buf_free(&restored);
}

static void begin_trial(struct trial *t)
{
	bool screen = prng_below(&t->prng, 2);
	char state[100];

	/* An earlier session's unfinished program would return with its exercise. */
	snprintf(state, sizeof state, "%s/stateXXXXXX", home);
	assert_non_null(mkdtemp(state));
	setenv("XDG_STATE_HOME", state, 1);
	t->options = (struct session_options){.journal = true,
					      .picture = screen_picture_hook,
					      .draw_shell = shell_picture,
					      .keeps_lessons = screen,
					      .remembers_version = screen};
	config_init(&t->options.cfg);
	t->options.cfg.check = CHECK_STEP;
	begin(t);
}

/* Checks the saved script, and frees the trial.  Returns whether all properties hold. */
static bool end_trial(struct trial *t, uint64_t seed)
{
	if (!t->failure.n)
		check_script(t);
	session_free(t->session);
	unlink("recording.scope");
	unlink("recording-1.scope");
	bool holds = !t->failure.n;
	if (!holds)
		printf("=== seed %llu, %s\n%s=== %s", (unsigned long long)seed,
		       t->options.keeps_lessons ? "screen" : "REPL", buf_str(&t->log),
		       t->failure.p);
	buf_free(&t->log);
	buf_free(&t->failure);
	return holds;
}

/* --- random commands */

static bool holds_for(uint64_t seed, void (*generate)(struct prng *, struct buf *))
{
	struct trial t = {.prng = {seed}, .generate = generate};

	begin_trial(&t);
	start(&t);
	if (generate != random_command)
		type(&t, "snapshot save s.db");
	for (int i = 0; i < ACTIONS && !t.failure.n; i++)
		act(&t);
	if (!t.failure.n && !session_recording(t.session))
		buf_puts(&t.failure, "the recording has ended\n");
	return end_trial(&t, seed);
}

static void check_sessions(void (*generate)(struct prng *, struct buf *))
{
	unsigned long failed = 0;

	for (unsigned long seed = first_seed; seed < first_seed + sessions; seed++)
		failed += !holds_for(test_seed(seed), generate);
	print_message("%lu of %lu sessions have all properties\n", sessions - failed, sessions);
	assert_int_equal(failed, 0);
}

static void random_sessions_replay(void **)
{
	check_sessions(random_command);
}

static void sessions_with_quotas_and_restores_replay(void **)
{
	check_sessions(random_recovery_commands);
}

static void slow_sessions_with_commands_of_any_kind_replay(void **)
{
	check_sessions(random_commands_of_any_kind);
}

/* The trace no longer holds the record in which S1 stepped down before it was killed. */
static void roles_are_drawn_the_same_without_older_records(void **)
{
	assert_true(holds_for(23079, random_command));
}

/* The timeline has a word for no member, and no line for the clients.  The sanitizers check this. */
static void a_word_without_a_line_is_left_out(void **)
{
	assert_true(holds_for(2000192, random_command));
}

/* --- the examples of the command table */

/* Where the examples are typed: after an exercise's reference solution, or after all of it but the
 * last command. */
struct situation {
	const struct builtin *solution; /* NULL: free play */
	bool is_solved;
};

static void enter(struct trial *t, struct situation where)
{
	struct buf ignored = {0};
	struct scope script;

	if (!where.solution) {
		type(t, "put /a 1");
		return;
	}
	struct bytes text = {where.solution->text, where.solution->length}, line;

	assert_true(scope_parse(&script, where.solution->name, text, &ignored));
	if (!where.is_solved)
		text.n = (size_t)(script.items.v[script.items.n - 1].text.p - text.p);
	while (scope_next_line(&text, &line))
		type_bytes(t, line);
	if (where.is_solved && !player_has_solved(t->player))
		type(t, "submit");
	if (player_has_solved(t->player) != where.is_solved)
		buf_puts(&t->failure, "these lines do not lead to the situation\n");
	scope_free(&script);
}

static struct situation situation_in(const char *file, bool is_solved)
{
	assert_non_null(builtin_solution(file));
	return (struct situation){builtin_solution(file), is_solved};
}

/* Steps back into the latest command that has several events, if there is one. */
static void enter_command(struct trial *t)
{
	for (int i = 0; i < 10 && !player_at(t->player).event; i++)
		type(t, "back event");
}

/* Types the examples from *row on, until one leaves the lesson or the session is long enough. */
static bool holds_for_examples(uint64_t seed, struct situation where, size_t *row, bool inside)
{
	struct trial t = {.prng = {seed}};

	begin_trial(&t);
	enter(&t, where);
	const struct exercise *exercise = player_exercise(t.player);
	unsigned loads = session_loads(t.session);

	for (int i = 0; i < EXAMPLES && *row < command_count() && !t.failure.n; i++) {
		if (player_exercise(t.player) != exercise || session_loads(t.session) != loads)
			break;
		if (inside)
			enter_command(&t);
		player_interrupt_typed(t.player, EXAMPLE_EVENTS);
		type_command(&t, command_at((*row)++)->example);
		player_interrupt_typed(t.player, UINT64_MAX);
	}
	if (!t.failure.n)
		press_key(&t);
	return end_trial(&t, seed);
}

static void check_examples(struct situation where, bool inside)
{
	uint64_t seed = test_seed(first_seed);
	unsigned failed = 0;

	for (size_t row = 0, before = SIZE_MAX; row < command_count() && row != before; seed++) {
		before = row;
		failed += !holds_for_examples(seed, where, &row, inside);
	}
	assert_int_equal(failed, 0);
}

static void examples_replay_inside_a_command(void **)
{
	check_examples((struct situation){0}, true);
}

static void examples_replay_inside_a_command_of_an_exercise(void **)
{
	check_examples(situation_in("25-lost-update.scope", false), true);
}

static void examples_replay_inside_a_line_of_a_program(void **)
{
	check_examples(situation_in("04-counter.scope", false), true);
}

static void slow_examples_replay_in_each_kind_of_exercise(void **)
{
	static const char *const kinds[] = {"01-revisions.scope", "17-lost-write.scope",
					    "22-replace-leader.scope", "04-counter.scope"};

	check_examples((struct situation){0}, false);
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		check_examples(situation_in(kinds[i], false), true);
		check_examples(situation_in(kinds[i], true), true);
		check_examples(situation_in(kinds[i], true), false);
	}
}

/* --- runs of whatif */

/* The saved script verifies only if the exercise allows every line of the run.  Returns whether the run
 * has opened. */
static bool opens_run(struct situation where, const char *whatif)
{
	struct trial t = {.prng = {test_seed(first_seed)}};

	begin_trial(&t);
	enter(&t, where);
	size_t branches = player_branches(t.player);
	type_command(&t, whatif);
	bool has_opened = player_branches(t.player) > branches;
	type(&t, "goto end");
	assert_true(end_trial(&t, test_seed(first_seed)));
	return has_opened;
}

static void a_run_opens_only_if_the_exercise_allows_its_lines(void **)
{
	assert_false(opens_run(situation_in("25-lost-update.scope", true), "whatif --open=1,1"));
	assert_true(
	    opens_run(situation_in("25-lost-update.scope", true), "whatif --open=1,1 get /n"));
	assert_false(opens_run(situation_in("04-counter.scope", true), "whatif --open=1,1 get /n"));
}

static void slow_runs_replay_in_every_solved_exercise(void **)
{
	size_t opened = 0;

	for (size_t i = 0; i < builtin_nsolutions; i++)
		opened +=
		    opens_run((struct situation){&builtin_solutions[i], true}, "whatif --open=1,1");
	assert_int_not_equal(opened, 0);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_sessions_replay),
	    cmocka_unit_test(sessions_with_quotas_and_restores_replay),
	    cmocka_unit_test(slow_sessions_with_commands_of_any_kind_replay),
	    cmocka_unit_test(roles_are_drawn_the_same_without_older_records),
	    cmocka_unit_test(a_word_without_a_line_is_left_out),
	    cmocka_unit_test(examples_replay_inside_a_command),
	    cmocka_unit_test(examples_replay_inside_a_command_of_an_exercise),
	    cmocka_unit_test(examples_replay_inside_a_line_of_a_program),
	    cmocka_unit_test(slow_examples_replay_in_each_kind_of_exercise),
	    cmocka_unit_test(a_run_opens_only_if_the_exercise_allows_its_lines),
	    cmocka_unit_test(slow_runs_replay_in_every_solved_exercise)};

	if (argc > 1)
		sessions = strtoul(argv[1], NULL, 10);
	if (argc > 2)
		first_seed = strtoul(argv[2], NULL, 10);
	return cmocka_run_group_tests(tests, home_enter, home_remove);
}
