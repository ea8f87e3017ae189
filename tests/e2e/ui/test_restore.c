/* --restore brings back the session that was killed.
 *
 * usage: test_restore [SESSIONS]
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "pty.h"

#define LEFT "\033OD"
#define RIGHT "\033OC"
#define UP "\033OA"
#define DOWN "\033OB"
#define END "\033OF"
#define F3 "\033OR"
#define PICK(prng, list) (list)[prng_below(prng, sizeof(list) / sizeof *(list))]

static unsigned long sessions = 12;
static const char *const restore[] = {"--restore", NULL};

static void shell(const char *command)
{
	assert_int_equal(system(command), 0);
}

static int clean_up(void **)
{
	return chdir(state_dir) || system("rm -rf etcdscope before after && mkdir before after");
}

/* Types a command and returns to the main view. */
static void command(struct seen *s, const char *line)
{
	type(s, ":");
	type(s, line);
	press(s, "\r");
	press(s, ":leave\r0");
}

static void act_at_random(struct seen *s, struct prng *prng)
{
	static const char *const keys[] = {" ",
					   " ",
					   RIGHT,
					   RIGHT,
					   LEFT,
					   LEFT,
					   LEFT,
					   UP,
					   DOWN,
					   "[",
					   "]",
					   "r0",
					   "g0",
					   END,
					   F3,
					   ("B" UP "\r"),
					   ("B" DOWN "\r"),
					   "Q"};
	static const char *const commands[] = {"put a 1",
					       "put b 2",
					       "del a",
					       "get a",
					       "lease grant 2",
					       "watch a",
					       "kill S1",
					       "restart S1",
					       "partition S2",
					       "heal",
					       "wait 1",
					       "put c 3 &",
					       "stepping on",
					       "stepping off",
					       "step",
					       "back",
					       "continue",
					       "goto 2",
					       "goto 3.999",
					       "branch main",
					       "branch b",
					       "new",
					       "demo 2",
					       "show counters",
					       "pit",
					       "&",
					       "user add al\r\r",
					       "echo pw | etcdctl user add bob --interactive=false",
					       "put",
					       "set view S2",
					       "record r.scope --force",
					       "save s.scope --force"};

	if (prng_below(prng, 3))
		press(s, PICK(prng, keys));
	else
		command(s, PICK(prng, commands));
}

/* Saves all branches, and the list of branches with the position in each. */
static void save_state(struct seen *s, const char *directory)
{
	char text[64];

	snprintf(text, sizeof text, "save %s/all.scope --all", directory);
	command(s, text);
	press(s, ":branch\r");
	assert_shows(s, "main: ");
	snprintf(text, sizeof text, "%s/branches.txt", directory);
	FILE *file = fopen(text, "w");
	assert_non_null(file);
	fputs(screen_text(s), file);
	fclose(file);
}

static bool restores_equal(uint64_t seed)
{
	enum { ACTIONS = 40 };
	static const char *const starts[][3] = {
	    {NULL}, {"demo", "1"}, {"demo", "3"}, {"--members=5"}};
	struct prng prng = {test_seed(seed)};
	const char *env[] = {"ETCDSCOPE_MOTION", prng_below(&prng, 2) ? "on" : "off", NULL};
	struct seen *s = start_as("xterm-256color", 80, 24, PICK(&prng, starts), env);

	sync_screen(s);
	for (int i = 0; i < ACTIONS; i++)
		act_at_random(s, &prng);
	command(s, "set quiz off");
	save_state(s, "before");
	stop(s);
	if (prng_below(&prng, 2)) { /* the journal of a restored session must do as well */
		s = start(80, 24, restore);
		sync_screen(s);
		stop(s);
	}
	s = start(80, 24, restore);
	sync_screen(s);
	save_state(s, "after");
	stop(s);
	return system("test -s before/all.scope && diff -r before after") == 0;
}

static void random_sessions_restore_equal(void **state)
{
	unsigned long different = 0;

	for (unsigned long seed = 1; seed <= sessions; seed++) {
		assert_int_equal(clean_up(state), 0);
		if (restores_equal(seed))
			continue;
		print_error("seed %lu differs\n", seed);
		different++;
	}
	print_message("%lu of %lu sessions restored equal\n", sessions - different, sessions);
	assert_int_equal(different, 0);
}

/* A restore reads each script's file to report changes.  A FIFO in its place holds it there. */
static void an_interrupted_restore_loses_nothing(void **)
{
	shell("echo 'put a 1' >lesson.scope");
	struct seen *s = start(80, 24, (const char *[]){"lesson.scope", NULL});
	sync_screen(s);
	command(s, "put b 2");
	save_state(s, "before");
	stop(s);
	shell("mv lesson.scope moved.scope && mkfifo lesson.scope");
	s = start(80, 24, restore);
	FILE *fifo = fopen("lesson.scope", "w");
	assert_non_null(fifo);
	stop(s);
	fclose(fifo);
	shell("mv moved.scope lesson.scope");
	s = start(80, 24, restore);
	sync_screen(s);
	save_state(s, "after");
	stop(s);
	shell("diff -r before after && test $(ls etcdscope | grep -c journal) = 1");
}

static void a_step_that_was_stopped_restores_equal(void **)
{
	shell("printf 'put a 1\\nwait 1000000000\\nput b 2\\n' >long.scope");
	struct seen *s = start(80, 24, (const char *[]){"long.scope", NULL});
	sync_screen(s);
	type(s, "  ");
	wait_until_shown(s, "Ctrl-C stops");
	kill(s->pid, SIGINT);
	press(s, " ");
	save_state(s, "before");
	stop(s);
	s = start(80, 24, restore);
	sync_screen(s);
	save_state(s, "after");
	stop(s);
	shell("diff -r before after");
}

static void the_header_marks_a_session_without_journal(void **)
{
	static const char *const no_arguments[] = {NULL};
	struct seen *s = start(80, 24, no_arguments);

	command(s, "put a 1");
	assert_false(shows(s, "NO JOURNAL"));
	stop(s);
	shell("rm -r etcdscope && touch etcdscope"); /* in place of the journal's directory */
	s = start(80, 24, no_arguments);
	command(s, "put a 1");
	command(s, "put b 2");
	assert_shows(s, "NO JOURNAL");
	stop(s);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_sessions_restore_equal),
	    cmocka_unit_test_setup(an_interrupted_restore_loses_nothing, clean_up),
	    cmocka_unit_test_setup(a_step_that_was_stopped_restores_equal, clean_up),
	    cmocka_unit_test_setup(the_header_marks_a_session_without_journal, clean_up),
	};

	if (argc > 1)
		sessions = strtoul(argv[1], NULL, 10);
	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
