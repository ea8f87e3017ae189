/* What a session saves replays.  For seeded random sessions of the screen and of the REPL:
 *
 *   1. A command that does not become part of the history leaves the simulation unchanged.
 *   2. Going back and forward again gives the same state and the same screen.
 *   3. The saved script verifies, breaks no invariant and never reaches the event limit.
 *   4. The recording, and the script of the restored session, equal the saved script.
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

#include "modes/sim/digest/digest.h"
#include "random_commands.h"
#include "session/interactive/session.h"
#include "session/script/release.h"
#include "session/run/rerun.h"
#include "tui/screen/picture.h"

#define PICK(prng, list) (list)[prng_below(prng, sizeof(list) / sizeof *(list))]

enum { ACTIONS = 50 };

static unsigned long sessions = 30, first_seed = 1;
static char home[] = "/tmp/recordingsXXXXXX";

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

static void type(struct trial *t, const char *line)
{
	struct buf out = {0}, err = {0};

	buf_printf(&t->log, "%s\n", line);
	if (session_exec(t->session, bytes_of(line), &out, &err) == SESSION_MORE)
		session_cancel_block(t->session);
	buf_free(&out);
	buf_free(&err);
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

	type(t, line);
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
	struct run_options o = {
	    .format = "simple", .mode = RUN_VERIFY, .verify_all = true, .picture = screen_picture};
	struct buf diff = {0}, err = {0};

	config_init(&o.cfg);
	o.cfg.check = CHECK_STEP;
	if (rerun(&o, "saved", buf_bytes(script), &diff, NULL, &err) != RERUN_SAME ||
	    strstr(buf_str(script), "no time has passed"))
		buf_printf(&t->failure, "the saved script fails: %s\n%s%s", buf_str(&err),
			   buf_str(&diff), buf_str(script));
	buf_free(&diff);
	buf_free(&err);
}

static void check_script(struct trial *t)
{
	struct buf saved = {0}, recorded = {0}, restored = {0};

	put_script(t, &saved);
	verify(t, &saved);
	session_abandon(t->session);
	buf_read_file(&recorded, "recording.scope");
	expect_equal(t, "the recording", &saved, &recorded);
	t->options.restore = true;
	begin(t);
	put_script(t, &restored);
	expect_equal(t, "the script of the restored session", &saved, &restored);
	buf_free(&saved);
	buf_free(&recorded);
	buf_free(&restored);
}

static bool holds_for(uint64_t seed, void (*generate)(struct prng *, struct buf *))
{
	struct trial t = {.prng = {seed}, .generate = generate};
	bool screen = prng_below(&t.prng, 2);

	t.options = (struct session_options){.journal = true,
					     .picture = screen_picture_hook,
					     .keeps_lessons = screen,
					     .remembers_version = screen};
	config_init(&t.options.cfg);
	t.options.cfg.check = CHECK_STEP;
	begin(&t);
	start(&t);
	if (generate == random_recovery_commands)
		type(&t, "snapshot save s.db");
	for (int i = 0; i < ACTIONS && !t.failure.n; i++)
		act(&t);
	if (!t.failure.n)
		check_script(&t);
	session_free(t.session);
	unlink("recording.scope");
	unlink("recording-1.scope");
	bool holds = !t.failure.n;
	if (!holds)
		printf("=== seed %llu, %s\n%s=== %s", (unsigned long long)seed,
		       screen ? "screen" : "REPL", buf_str(&t.log), t.failure.p);
	buf_free(&t.log);
	buf_free(&t.failure);
	return holds;
}

static void check_sessions(void (*generate)(struct prng *, struct buf *))
{
	unsigned long failed = 0;

	for (unsigned long seed = first_seed; seed < first_seed + sessions; seed++)
		failed += !holds_for(seed, generate);
	print_message("%lu of %lu sessions have all properties\n", sessions - failed, sessions);
	assert_int_equal(failed, 0);
}

static void random_sessions_replay(void **state)
{
	(void)state;
	check_sessions(random_command);
}

static void sessions_with_quotas_and_restores_replay(void **state)
{
	(void)state;
	check_sessions(random_recovery_commands);
}

/* The trace no longer holds the record in which S1 stepped down before it was killed. */
static void roles_are_drawn_the_same_without_older_records(void **state)
{
	(void)state;
	assert_true(holds_for(23079, random_command));
}

/* The timeline has a word for no member, and no line for the clients.  The sanitizers check this. */
static void a_word_without_a_line_is_left_out(void **state)
{
	(void)state;
	assert_true(holds_for(2000192, random_command));
}

static int make_home(void **state)
{
	(void)state;
	unsetenv("XDG_STATE_HOME");
	unsetenv("XDG_CONFIG_HOME");
	unsetenv("XDG_DATA_HOME");
	return !mkdtemp(home) || chdir(home) || setenv("HOME", home, 1);
}

static int remove_home(void **state)
{
	char command[64];

	(void)state;
	snprintf(command, sizeof command, "rm -rf %s", home);
	return system(command);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_sessions_replay),
	    cmocka_unit_test(sessions_with_quotas_and_restores_replay),
	    cmocka_unit_test(roles_are_drawn_the_same_without_older_records),
	    cmocka_unit_test(a_word_without_a_line_is_left_out)};

	if (argc > 1)
		sessions = strtoul(argv[1], NULL, 10);
	if (argc > 2)
		first_seed = strtoul(argv[2], NULL, 10);
	return cmocka_run_group_tests(tests, make_home, remove_home);
}
