/* The page's C code, compiled natively for the sanitizers.  Each lesson gets one random session,
 * which is stored, reopened in a new process and continued.  The reload must lose no typed command.
 *
 * usage: test_sessions [LESSON.scope...]; with arguments, it prints each action before it runs.
 */
#include <glob.h>
#include <inttypes.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "../../suite/seed.h"
#include "base/die.h"
#include "base/prng.h"
#include "base/sum/hash.h"
#include "host.h"
#include "modes/web/web.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/table.h"

enum { ACTIONS_PER_VISIT = 30, REPEATS_MAX = 6 };

#define PICK(u, array) ((array)[below(u, sizeof(array) / sizeof *(array))])

struct user {
	struct host host;
	struct prng prng;
	struct buf lesson;   /* the text of its file */
	struct buf solution; /* empty: it is no exercise */
};

static char **arguments; /* of the program, from its name on */

static size_t below(struct user *u, size_t n)
{
	return (size_t)prng_below(&u->prng, n);
}

static void announce(const char *action, const char *text)
{
	if (arguments[1])
		fprintf(stderr, "%s %s\n", action, text);
}

/* ---- actions ---- */

static void press_named_button(struct user *u, const char *name)
{
	host_put(bytes_of(name));
	const char *tab = strchr(web_button(), '\t');

	if (!tab || !tab[1])
		return;
	announce("button", name);
	web_press();
	host_update(&u->host);
}

/* Repeated presses reach the end of a list, such as that of the hints. */
static void press_button(struct user *u)
{
	static const char *const names[] = {
	    "next",    "next",	    "next", "answer",  "answer",    "back",	  "event", "play",
	    "type",    "menu",	    "help", "close",   "submit",    "compact",	  "wait",  "kill",
	    "restart", "partition", "heal", "hand-in", "to-lesson", "next-lesson"};
	const char *name = PICK(u, names);

	for (size_t n = 1 + below(u, REPEATS_MAX); n; n--)
		press_named_button(u, name);
}

static void press_named_key(struct user *u, const char *name)
{
	host_put(bytes_of(name));
	if (!web_takes_key())
		return;
	announce("key", name);
	web_key();
	host_wait(&u->host, 500); /* a letter waits for the rest of a word */
}

static void press_key(struct user *u)
{
	static const char *const names[] = {
	    "ArrowUp",	"ArrowDown", "ArrowLeft", "ArrowRight", "Home",	  "End", "PageUp",
	    "PageDown", "Escape",    "Enter",	  "Tab",	"F1",	  "F2",	 "F3",
	    "F4",	"Ctrl-c",    "Ctrl-d",	  "Backspace",	"Delete", " ",	 "é"};
	char character[2] = {(char)('!' + below(u, '~' - '!' + 1))};
	const char *name = below(u, 2) ? character : PICK(u, names);

	for (size_t n = 1 + below(u, 3); n; n--)
		press_named_key(u, name);
}

/* An ordinary command, or the example of any command. */
static const char *choose_line(struct user *u)
{
	static const char *const ordinary[] = {
	    "put a 1",	   "get a",  "del a",	       "watch a", "lease grant 5", "lock m &",
	    "kill leader", "wait 2", "undo",	       "rewind",  "submit 3",	   "why",
	    "# text",	   "txn -i", "set keys pods/", "put 'a"};
	struct command_table table = command_table_registered();
	const char *example = table.rows[below(u, table.n)]->example;

	return example && below(u, 2) ? example : PICK(u, ordinary);
}

static void type_line(struct user *u)
{
	static const char *const endings[] = {"Enter", "Enter", "Enter", "Enter", "Tab", "Escape"};
	const char *line = choose_line(u);

	if (web_line_column() < 0)
		press_named_button(u, "type");
	if (web_line_column() < 0)
		return;
	announce("edit", line);
	host_put(bytes_of(line));
	web_line_edit(strlen(line));
	host_update(&u->host);
	press_named_key(u, PICK(u, endings));
}

/* A solution's first line opens its exercise again. */
static void paste(struct user *u)
{
	struct buf text = {0};

	if (u->solution.n && below(u, 2))
		buf_put_bytes(&text, buf_bytes(&u->solution));
	for (size_t n = below(u, 3); n; n--)
		buf_printf(&text, "%s\n", choose_line(u));
	announce("paste", buf_str(&text));
	host_put(buf_bytes(&text));
	web_paste();
	host_update(&u->host);
	buf_free(&text);
}

static void use_pointer(struct user *u)
{
	int x = (int)below(u, (size_t)u->host.columns);
	int y = (int)below(u, (size_t)u->host.rows);
	size_t kind = below(u, 4);
	char place[32];

	snprintf(place, sizeof place, "%d %d", x, y);
	for (size_t n = 1 + below(u, 2); n; n--) {
		announce(kind < 2 ? "wheel" : "click", place);
		if (kind < 2)
			web_wheel(x, y, (int)kind);
		else
			web_click(x, y);
		host_update(&u->host);
	}
}

static void resize(struct user *u)
{
	static const int sizes[][2] = {{20, 5}, {53, 24}, {53, 36}, {80, 24}, {100, 30}, {140, 42}};
	const int *size = PICK(u, sizes);

	u->host.columns = size[0];
	u->host.rows = size[1];
}

static void change_window(struct user *u)
{
	announce("resize", "and wait");
	resize(u);
	web_motion((int)below(u, 2));
	host_wait(&u->host, 2000);
}

static void open_file(struct user *u)
{
	bool is_solution = u->solution.n && below(u, 2);

	announce("open", is_solution ? "the solution" : "the lesson");
	host_put_named("mine.scope", buf_bytes(is_solution ? &u->solution : &u->lesson));
	web_add_file();
	host_put(BYTES("mine.scope"));
	web_open_file();
	host_update(&u->host);
}

/* The page is reloaded before the paste has ended. */
static void start_long_paste(struct user *u)
{
	press_named_key(u, "Escape");
	announce("paste", "a long wait");
	host_put(BYTES("put a 1\nwait 1000000\n"));
	web_paste();
	for (size_t n = below(u, 5); n; n--)
		web_go_on();
}

static void act(struct user *u)
{
	static void (*const frequent[])(struct user *) = {
	    press_button, press_button, press_button, press_key, press_key,
	    type_line,	  type_line,	use_pointer,  paste,	 change_window};

	if (below(u, 50) == 0)
		open_file(u);
	else
		PICK(u, frequent)(u);
}

/* ---- sessions ---- */

static const char *file_name(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

static void add_demos(void)
{
	struct buf text = {0};
	glob_t found;

	check_that(glob("demos/*.scope", 0, NULL, &found) == 0);
	check_that(glob("demos/*/*.scope", GLOB_APPEND, NULL, &found) == 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		buf_clear(&text);
		check_that(buf_read_file(&text, found.gl_pathv[i]) == 0);
		host_put_named(file_name(found.gl_pathv[i]), buf_bytes(&text));
		web_add_demo();
	}
	globfree(&found);
	buf_free(&text);
}

/* `demo` takes the name of a demo's file, but only the number of an exercise. */
static void open_lesson(struct user *u, const char *path)
{
	const char *file = file_name(path);
	struct buf name = {0};

	if (u->solution.n)
		buf_printf(&name, "e%ld", strtol(file, NULL, 10));
	else
		buf_add(&name, file, strcspn(file, "."));
	host_put(buf_bytes(&name));
	check_that(web_open_demo());
	host_update(&u->host);
	buf_free(&name);
}

/* Runs in a process of its own, and leaves the page's storage in a file. */
static void visit(struct user *u, const char *path, const char *storage)
{
	bool is_reload = buf_read_file(&u->host.storage, storage) == 0 && u->host.storage.n;
	FILE *file = fopen(storage, "w");

	add_demos();
	resize(u);
	announce(is_reload ? "reload" : "start", path);
	host_start(&u->host);
	if (!is_reload)
		open_lesson(u, path);
	for (int i = 0; i < ACTIONS_PER_VISIT; i++)
		act(u);
	if (below(u, 3) == 0)
		start_long_paste(u);
	host_store_work(&u->host);
	check_that(file && fwrite(u->host.storage.p, u->host.storage.n, 1, file) == 1);
	check_that(fclose(file) == 0);
}

static bool visit_succeeds(struct user *u, const char *path, const char *storage)
{
	static const int caught_by_cmocka[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL};
	int status;

	fflush(NULL);
	pid_t child = fork();

	if (child == 0) {
		for (size_t i = 0; i < sizeof caught_by_cmocka / sizeof *caught_by_cmocka; i++)
			signal(caught_by_cmocka[i], SIG_DFL);
		visit(u, path, storage);
		_exit(0); /* a page frees nothing, and the leak check does not scan mapped heaps */
	}
	return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

/* The seed depends on the lesson's name, so that its session can be repeated alone. */
static bool session_succeeds(const char *path)
{
	const char *directory = getenv("TMPDIR");
	struct user u = {0};
	struct buf solution = {0}, storage = {0};
	bool ok = true;

	assert_int_equal(buf_read_file(&u.lesson, path), 0);
	buf_printf(&solution, "demos/exercises/solutions/%s", file_name(path));
	buf_read_file(&u.solution, solution.p);
	buf_printf(&storage, "%s/storage.XXXXXX", directory ? directory : "/tmp");
	assert_int_equal(close(mkstemp(storage.p)), 0);
	for (uint32_t visits = 0; ok && visits < 2; visits++) {
		u.prng.state = test_seed((uint32_t)bytes_hash(bytes_of(file_name(path))) ^ visits);
		ok = visit_succeeds(&u, path, storage.p);
	}
	unlink(storage.p);
	buf_free(&solution);
	buf_free(&storage);
	buf_free(&u.lesson);
	buf_free(&u.solution);
	if (!ok)
		print_error("to repeat this session and list its actions: TEST_SEED=%" PRIu64
			    " %s %s\n",
			    test_seed(0) >> 32, arguments[0], path);
	return ok;
}

static void run_sessions(const char *pattern)
{
	bool ok = true;
	glob_t found;

	assert_int_equal(glob(pattern, 0, NULL, &found), 0);
	for (size_t i = 0; ok && i < found.gl_pathc; i++)
		ok = session_succeeds(found.gl_pathv[i]);
	globfree(&found);
	assert_true(ok);
}

static void exercises(void **)
{
	run_sessions("demos/exercises/*.scope");
}

static void demos(void **)
{
	run_sessions("demos/*.scope");
}

static void incidents(void **)
{
	run_sessions("demos/incidents/*.scope");
}

static void named_lessons(void **)
{
	for (char **path = arguments + 1; *path; path++)
		assert_true(session_succeeds(*path));
}

int main(int argc, char **argv)
{
	const struct CMUnitTest all[] = {cmocka_unit_test(exercises), cmocka_unit_test(demos),
					 cmocka_unit_test(incidents)};
	const struct CMUnitTest named[] = {cmocka_unit_test(named_lessons)};

	arguments = argv;
	if (argc > 1)
		return cmocka_run_group_tests_name("sessions", named, NULL, NULL);
	return cmocka_run_group_tests_name("sessions", all, NULL, NULL);
}
