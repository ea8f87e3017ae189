/* A session: what is typed is kept, comes back after a crash, and can be written down and run
 * again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include <dirent.h>
#include <glob.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../suite/assert_text.h"
#include "../suite/seed.h"
#include "base/os/replace.h"
#include "base/prng.h"
#include "modes/sim/digest/digest.h"
#include "session/player/clock.h"
#include "session/run/rerun.h"
#include "session/interactive/demos.h"
#include "session/interactive/journal/left_journal.h"
#include "base/split.h"
#include "home.h"
#include "session/interactive/lesson.h"
#include "session/interactive/session_state.h"
#include "session/script/release.h"
#include "session/interactive/settings.h"
#include "tui/screen/export.h"

static struct session *begin(bool restore, struct buf *err)
{
	struct session_options o = {.restore = restore, .journal = true};

	config_init(&o.cfg);
	return session_new(&o, err);
}

static struct session *begin_quietly(void)
{
	struct buf err = {0};
	struct session *s = begin(false, &err);

	assert_string_equal(buf_str(&err), "");
	buf_free(&err);
	return s;
}

/* Types a line; *out is what it printed, and its message if it has one. */
static enum session_result exec(struct session *s, const char *line, struct buf *out)
{
	struct buf err = {0};

	buf_clear(out);
	enum session_result result = session_exec(s, bytes_of(line), out, &err);
	buf_put_bytes(out, buf_bytes(&err));
	buf_free(&err);
	return result;
}

static void assert_exec(struct session *s, const char *line, const char *want)
{
	struct buf out = {0};

	assert_int_equal(exec(s, line, &out), SESSION_OK);
	assert_string_equal(buf_str(&out), want);
	buf_free(&out);
}

static void slow_every_command_takes_help(void **)
{
	static const char *const tails[] = {"--help", "1 --help", "1 get --help"};
	static const char *const places[] = {"get /a", "exercise counter; get /n", "demo 8; next"};
	struct buf out = {0}, line = {0};

	for (size_t place = 0; place < sizeof places / sizeof *places; place++)
		for (size_t i = 0; i < command_count(); i++) {
			struct session_options o = {0};

			config_init(&o.cfg);
			struct session *s = session_new(&o, &out);
			assert_int_equal(exec(s, places[place], &out), SESSION_OK);
			for (size_t k = 0; k < sizeof tails / sizeof *tails; k++) {
				buf_clear(&line);
				buf_printf(&line, "%s %s", command_at(i)->name, tails[k]);
				enum session_result result = exec(s, line.p, &out);
				if (!out.n &&
				    (result == SESSION_ERROR || (!k && result != SESSION_SCREEN)))
					fail_msg("`%s` prints nothing", line.p);
			}
			session_free(s);
		}
	buf_free(&out);
	buf_free(&line);
}

static size_t journals(void)
{
	DIR *d = opendir(".local/state/etcdscope");
	size_t n = 0;

	for (struct dirent *e; d && (e = readdir(d));)
		n += strncmp(e->d_name, "journal-", 8) == 0;
	if (d)
		closedir(d);
	return n;
}

static void write_file(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	fputs(text, f);
	fclose(f);
}

/* The notice, as a pattern. */
static void assert_notice(struct session *s, const char *pattern)
{
	if (fnmatch(pattern, session_notice(s), 0) != 0)
		fail_msg("the notice is: %s", session_notice(s));
}

static uint64_t hash_of(struct session *s)
{
	return world_hash(player_world(session_player(s)));
}

/* --- */

static void lines_give_output_messages_and_questions(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	assert_exec(s, "put a 1", "OK\n");
	assert_int_equal(exec(s, "pit a", &out), SESSION_ERROR);
	assert_true(out.n > 0);
	assert_int_equal(exec(s, "txn", &out), SESSION_MORE);
	assert_int_equal(exec(s, "", &out), SESSION_MORE);
	assert_int_equal(exec(s, "put b 2", &out), SESSION_MORE);
	assert_int_equal(exec(s, "", &out), SESSION_MORE);
	assert_int_equal(exec(s, "end", &out), SESSION_OK);
	assert_string_equal(buf_str(&out), "SUCCESS\n\nOK\n");
	assert_int_equal(exec(s, "txn", &out), SESSION_MORE);
	session_cancel_block(s);
	assert_exec(s, "get b", "b\n2\n");
	assert_int_equal(exec(s, "# a comment", &out), SESSION_OK);
	assert_int_equal(exec(s, "focus store", &out), SESSION_SCREEN);
	assert_int_equal(exec(s, "quit", &out), SESSION_QUIT);
	buf_free(&out);
	session_free(s);
}

static void a_good_end_leaves_no_journal(void **)
{
	struct session *s = begin_quietly(), *other = begin_quietly();

	assert_int_equal(journals(), 2); /* one for each running session */
	assert_exec(s, "put a 1", "OK\n");
	session_free(s);
	assert_int_equal(journals(), 1);
	session_free(other);
	assert_int_equal(journals(), 0);
}

/* A process that is killed while a command runs. */
static void die_in_a_wait(void)
{
	struct buf out = {0};
	struct session *s = begin_quietly();

	exec(s, "put a 1", &out);
	exec(s, "put a 2", &out);
	player_back(session_player(s)); /* as a key does it: not a command */
	exec(s, "put a other", &out);
	exec(s, "txn", &out);
	exec(s, "", &out);
	exec(s, "put b 3", &out);
	exec(s, "", &out);
	exec(s, "end", &out);
	exec(s, "wait 100000000", &out);
	_exit(0);
}

static void a_crash_is_brought_back_up_to_the_command_that_never_ended(void **)
{
	struct buf err = {0}, out = {0};
	pid_t child = fork();

	if (child == 0) {
		alarm(1);
		die_in_a_wait();
	}
	waitpid(child, NULL, 0);
	assert_int_equal(journals(), 1);
	struct session *s = begin(true, &err);
	assert_string_equal(buf_str(&err), "");
	assert_notice(s, "restored 4 commands of the session journal-*; "
			 "stopped before `wait 100000000`, which never ended");
	assert_string_equal(player_branch_name(session_player(s)), "b");
	assert_exec(s, "get a", "a\nother\n");
	assert_exec(s, "get b", "b\n3\n");
	assert_exec(s, "branch main", "");
	assert_exec(s, "goto 2", "");
	assert_exec(s, "get a", "a\n2\n");
	assert_int_equal(journals(), 1); /* the old one has been taken over */
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_clear(&err);
	s = begin(true, &err);
	assert_non_null(strstr(buf_str(&err), "nothing to restore"));
	assert_int_equal(exec(s, "put a 1", &out), SESSION_OK);
	session_free(s);
	buf_free(&err);
	buf_free(&out);
}

static void a_session_that_was_abandoned_can_be_restored(void **)
{
	struct buf err = {0};
	struct session *s = begin_quietly();

	assert_exec(s, "put a 1", "OK\n");
	uint64_t hash = hash_of(s);
	session_abandon(s);
	s = begin(true, &err);
	assert_string_equal(buf_str(&err), "");
	assert_notice(s, "restored 1 command of the session journal-*");
	assert_int_equal(hash_of(s), hash);
	session_free(s);
	buf_free(&err);
}

/* A key lets time go on in free play: that is a command, too. */
static void steps_of_time_are_restored(void **)
{
	struct buf err = {0};
	struct session *s = begin_quietly();

	assert_exec(s, "put a 1", "OK\n");
	assert_true(player_step(session_player(s)));
	assert_true(player_step(session_player(s)));
	uint64_t hash = hash_of(s);
	session_abandon(s);
	s = begin(true, &err);
	assert_notice(s, "restored 3 commands *");
	assert_int_equal(hash_of(s), hash);
	session_free(s);
	buf_free(&err);
}

/* What was typed into a demo is there again, and the rest of the demo ahead. */
static void a_demo_with_commands_typed_into_it_is_restored(void **)
{
	struct buf err = {0};
	struct session *s = begin_quietly();

	assert_exec(s, "demo 1", "");
	player_step(session_player(s));
	player_step(session_player(s));
	assert_exec(s, "kill S3", "");
	assert_exec(s, "why",
		    "There is no error from the cluster to explain, and nothing is held up.\n"
		    "In force: `kill S3`.\n");
	uint64_t hash = hash_of(s);
	size_t end = player_end(session_player(s)).input;
	session_abandon(s);
	s = begin(true, &err);
	assert_int_equal(hash_of(s), hash);
	assert_int_equal(player_step_number(session_player(s)), 2);
	assert_int_equal(player_end(session_player(s)).input, end);
	assert_string_equal(player_branch_name(session_player(s)), "main");
	session_free(s);
	buf_free(&err);
}

static void a_journal_of_a_running_session_is_left_alone(void **)
{
	struct buf err = {0};
	struct session *running = begin_quietly(), *s;

	assert_exec(running, "put a 1", "OK\n");
	s = begin(true, &err);
	assert_non_null(strstr(buf_str(&err), "nothing to restore"));
	session_free(s);
	session_free(running);
	buf_free(&err);
}

static void without_a_journal_there_is_one_message(void **)
{
	struct buf err = {0}, out = {0};
	char full[200];

	setenv("XDG_STATE_HOME", "/proc/nowhere", 1);
	struct session *s = begin(false, &err);
	assert_non_null(strstr(buf_str(&err), "cannot be written"));
	assert_null(strchr(buf_str(&err), '\n'));
	assert_exec(s, "put a 1", "OK\n");
	/* An unwritable folder for save: a message, and the session goes on. */
	snprintf(full, sizeof full, "save /proc/nowhere/x");
	assert_int_equal(exec(s, full, &out), SESSION_ERROR);
	assert_non_null(strstr(buf_str(&out), "/proc/nowhere/x cannot be written"));
	assert_int_equal(exec(s, "save /dev/full", &out), SESSION_ERROR);
	assert_exec(s, "get a", "a\n1\n");
	session_free(s);
	unsetenv("XDG_STATE_HOME");
	buf_free(&err);
	buf_free(&out);
}

static void assert_verifies(const char *file)
{
	struct run_options o = {.format = "simple", .mode = RUN_VERIFY};
	struct buf text = {0}, out = {0}, err = {0};

	config_init(&o.cfg);
	assert_int_equal(buf_read_file(&text, file), 0);
	assert_int_equal(rerun(&o, file, buf_bytes(&text), &out, NULL, &(int){0}, &err),
			 RERUN_SAME);
	assert_string_equal(buf_str(&out), "");
	assert_string_equal(buf_str(&err), "");
	buf_free(&text);
	buf_free(&out);
	buf_free(&err);
}

static void what_is_saved_runs_to_the_same_bytes(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0}, text = {0};

	exec(s, "new --members=5 --seed=7", &out);
	exec(s, "watch a", &out);
	exec(s, "put a \"x\\x1b[1m\"", &out);
	exec(s, "put a 2", &out);
	exec(s, "back", &out);
	exec(s, "get a -w json", &out);
	assert_exec(s, "save one.scope --all", "");
	assert_verifies("one.scope");
	assert_verifies("one-main.scope");
	assert_int_equal(buf_read_file(&text, "one.scope"), 0);
	assert_non_null(strstr(buf_str(&text), "new --etcd=3.6 --members=5 --seed=7\n"));
	assert_null(strstr(buf_str(&text), "back"));
	session_free(s);
	buf_free(&out);
	buf_free(&text);
}

static void files_of_others_are_not_written_over(void **)
{
	static const char *const commands[] = {"save", "record", "export"};
	struct session *s = begin_quietly();
	struct buf out = {0}, text = {0}, err = {0};
	char line[60];

	assert_exec(s, "put a 1", "OK\n");
	for (size_t i = 0; i < 3; i++) {
		write_file("plan.scope", "my notes\n");
		snprintf(line, sizeof line, "%s plan.scope", commands[i]);
		assert_int_equal(exec(s, line, &out), SESSION_ERROR);
		assert_string_equal(buf_str(&out),
				    "plan.scope already exists: add --force to replace it");
		buf_clear(&text);
		buf_read_file(&text, "plan.scope");
		assert_string_equal(buf_str(&text), "my notes\n");
	}
	assert_exec(s, "save plan.scope --force", "");
	assert_exec(s, "save plan.scope", ""); /* it is its own now */
	session_free(s);
	s = begin_quietly();
	assert_true(session_load_file(s, "plan.scope", &err));
	assert_exec(s, "save plan.scope", ""); /* what it has opened, it may save */
	session_free(s);
	unlink("plan.scope");
	buf_free(&out);
	buf_free(&text);
	buf_free(&err);
}

static void a_recording_is_written_as_it_goes(void **)
{
	struct session *s = begin_quietly();
	struct buf text = {0};

	player_set_up(session_player(s), BYTES("set etcd 3.6"), &text); /* which is not counted */
	assert_exec(s, "put a 1", "OK\n");
	assert_null(session_recording(s));
	assert_exec(s, "record r.scope", "");
	assert_notice(s, "recording to r.scope: *");
	assert_string_equal(session_recording(s), "r.scope");
	assert_false(session_unsaved(s));
	assert_exec(s, "show counters",
		    "t 0.000 term 1 leader S1 log 2 committed 2 applied 2 revision 2 events 0\n");
	assert_false(session_unsaved(s));
	assert_exec(s, "put a 2", "OK\n");
	assert_string_equal(session_notice(s), "");
	assert_int_equal(buf_read_file(&text, "r.scope"), 0);
	assert_non_null(strstr(buf_str(&text), "put a 2\n| OK\n"));
	buf_clear(&text);
	assert_exec(s, "save s.scope", "");
	assert_notice(s, "saved 2 commands to s.scope");
	assert_false(session_unsaved(s));
	assert_exec(s, "record", "");
	assert_notice(s, "recorded 2 commands in r.scope");
	assert_null(session_recording(s));
	assert_false(session_unsaved(s));
	assert_int_equal(buf_read_file(&text, "r.scope"), 0);
	assert_string_equal(buf_str(&text),
			    "set etcd 3.6\nput a 1\n| OK\nput a 2\n| OK\n" RELEASE_LINE "\n");
	session_free(s);
	buf_free(&text);
}

static void a_script_can_be_sourced_and_loaded(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0}, err = {0};
	FILE *f = fopen("s.scope", "w");

	fputs("# Demo 9: Title - one, two\n#? why\nput a 1\n| OK\nput b 2\n", f);
	fclose(f);
	assert_exec(s, "source s.scope", "OK\nOK\n");
	assert_int_equal(exec(s, "source nowhere", &out), SESSION_ERROR);
	assert_true(session_load_file(s, "s.scope", &err));
	assert_string_equal(player_title(session_player(s)), "Demo 9 Title");
	assert_int_equal(player_steps(session_player(s)), 1);
	assert_exec(s, "get a", "");
	f = fopen("bad.scope", "w");
	fputs("put a 1\ntxn\n", f);
	fclose(f);
	assert_int_equal(exec(s, "source bad.scope", &out), SESSION_ERROR);
	assert_string_equal(
	    buf_str(&out),
	    "bad.scope:2: the command is not finished: expected a line `end` after the block");
	session_free(s);
	buf_free(&out);
	buf_free(&err);
}

/* What fn says on standard error. */
static void heard(void (*fn)(struct session *s), struct session *s, struct buf *text)
{
	int was = dup(STDERR_FILENO);

	assert_non_null(freopen("stderr.txt", "w", stderr));
	fn(s);
	fflush(stderr);
	dup2(was, STDERR_FILENO);
	close(was);
	assert_int_equal(buf_read_file(text, "stderr.txt"), 0);
}

static void a_recording_that_cannot_be_written_leaves_the_journal(void **)
{
	struct session *s = begin_quietly();
	struct buf text = {0}, err = {0};

	mkdir("d", 0700);
	assert_exec(s, "record d/x.scope", "");
	assert_exec(s, "put a 1; put a 2", "OK\nOK\n");
	uint64_t hash = hash_of(s);
	assert_int_equal(system("rm -r d"), 0);
	heard(session_free, s, &text);
	assert_non_null(strstr(buf_str(&text), "d/x.scope cannot be written"));
	assert_non_null(strstr(buf_str(&text), ".local/state/etcdscope/journal-"));
	assert_int_equal(journals(), 1);
	s = begin(true, &err);
	assert_notice(s, "restored 3 commands of the session journal-*; nothing is being recorded: "
			 "*/d/x.scope cannot be written*");
	assert_int_equal(hash_of(s), hash);
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&text);
	buf_free(&err);
}

static void files_are_found_from_another_folder(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0}, want = {0};

	write_file("lesson.scope", "put b 2\n");
	assert_true(session_load_file(s, "lesson.scope", &err));
	assert_true(player_step(session_player(s)));
	assert_exec(s, "record rec.scope", "");
	assert_exec(s, "put a 1", "OK\n");
	uint64_t hash = hash_of(s);
	session_abandon(s);
	mkdir("elsewhere", 0700);
	assert_int_equal(chdir("elsewhere"), 0);
	s = begin(true, &err);
	assert_int_equal(chdir(home), 0);
	assert_string_equal(buf_str(&err), "");
	assert_notice(s, "restored 2 commands of the session journal-*[0-9]");
	assert_int_equal(hash_of(s), hash);
	buf_printf(&want, "%s/rec.scope", home);
	assert_string_equal(session_recording(s), buf_str(&want));
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
	buf_free(&want);
}

/* What was sourced is in the journal itself, so the file may change or go. */
static void a_file_that_was_sourced_is_not_needed_again(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0};

	write_file("x.scope", "put a 1\ntxn\n\nput b 2\n\nend\n");
	assert_exec(s, "source x.scope", "OK\nSUCCESS\n\nOK\n");
	assert_exec(s, "put c 3", "OK\n");
	uint64_t hash = hash_of(s);
	session_abandon(s);
	write_file("x.scope", "put a other\n");
	s = begin(true, &err);
	assert_notice(s, "restored 3 commands of the session journal-*[0-9]");
	assert_int_equal(hash_of(s), hash);
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
}

/* Takes the lines that begin so out of the one journal there is, as released versions wrote it. */
static void without_lines(const char *marks)
{
	char command[200];

	snprintf(command, sizeof command,
		 "f=$(echo .local/state/etcdscope/journal-*); sed '/^[%s] /d' $f >cut && mv cut $f",
		 marks);
	assert_int_equal(system(command), 0);
}

static void what_cannot_be_restored_is_said_and_kept(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0}, out = {0};

	assert_exec(s, "put a 1", "OK\n");
	assert_int_equal(exec(s, "pit a", &out), SESSION_ERROR);
	assert_int_equal(exec(s, "branch nowhere", &out), SESSION_ERROR); /* refused then, too */
	write_file("gone.scope", "put b 2\n");
	assert_true(session_load_file(s, "gone.scope", &err));
	assert_exec(s, "put c 3", "OK\n");
	session_abandon(s);
	without_lines("|");
	unlink("gone.scope");
	s = begin(true, &err);
	assert_notice(s, "restored 1 command of the session journal-*, whose journal is kept; "
			 "first of 2 errors: "
			 "cannot run `demo */gone.scope`: *cannot be read*");
	assert_exec(s, "get c", "");
	session_free(s);
	assert_int_equal(journals(), 1);
	write_file("gone.scope", "put b 2\n");
	s = begin(true, &err);
	assert_notice(s, "restored 2 commands of the session journal-*; */gone.scope was modified "
			 "after that session and may differ");
	assert_exec(s, "get c", "c\n3\n");
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
	buf_free(&out);
}

static void a_changed_demo_is_reported_however_it_was_named(void **)
{
	static const char *const cases[][2] = {{"my.scope", "demo my.scope "},
					       {"my own.scope", "demo 'my own.scope'"},
					       {"course", "demo course"}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct session *s = begin_quietly();
		struct buf err = {0};

		write_file(cases[i][0], "put a 1\n");
		assert_exec(s, cases[i][1], "");
		session_abandon(s);
		write_file(cases[i][0], "put a 2\n");
		s = begin(true, &err);
		assert_notice(s, "* has changed, *now it is `put a 2`");
		session_free(s);
		unlink(cases[i][0]);
		buf_free(&err);
	}
}

static void assert_reload(struct session *s, enum session_result result, const char *pattern)
{
	scoped(buf) out = {0};

	assert_int_equal(exec(s, "reload", &out), result);
	if (fnmatch(pattern, buf_str(&out), 0) != 0)
		fail_msg("reload printed: %s", buf_str(&out));
}

static void reload_returns_to_the_step(void **)
{
	struct session *s = begin_quietly();
	scoped(buf) err = {0};

	session_keep_lessons(s);
	assert_reload(s, SESSION_ERROR, "no file is open*");
	write_file("edited.scope", "#? A\nput a 1\n#? B\nput a 2\n#? C\nput a 3\n");
	assert_exec(s, "demo edited.scope; goto 2", "");
	write_file("edited.scope", "#? A\nput a 1\n#? B\nput a 20\n#? C\nput a 3\n");
	assert_reload(s, SESSION_OK, "Reloaded edited.scope at step 2 of 3");
	assert_exec(s, "get a", "a\n20\n");
	assert_exec(s, "put b 1", "OK\n"); /* in a branch of free play */
	assert_reload(s, SESSION_OK, "* at step 2 of 3. Your 2 commands are kept*");

	uint64_t before = hash_of(s);
	write_file("edited.scope", "#? A\nnonesuch\n");
	assert_reload(s, SESSION_ERROR, "*edited.scope:2: *");
	assert_true(hash_of(s) == before);
	write_file("edited.scope", "#? A\nput a 7\n");
	assert_reload(s, SESSION_OK, "Reloaded edited.scope at step 1 of 1");

	before = hash_of(s);
	session_abandon(s);
	write_file("edited.scope", "#? A\nput a 8\n");
	s = begin(true, &err);
	assert_true(hash_of(s) == before);
	assert_notice(s, "* the session journal-*/edited.scope has changed, * `put a 8`");
	assert_null(strstr(session_notice(s), "put a 1")); /* of the earlier loads */
	assert_reload(s, SESSION_OK, "Reloaded edited.scope at step 1 of 1");
	assert_exec(s, "new", "");
	assert_reload(s, SESSION_ERROR, "no file is open*");
	session_free(s);
	unlink("edited.scope");
}

static void a_typed_demo_takes_no_step(void **)
{
	static const char *const lines[] = {"demo 8 3", "demo i1 3", "demo e1 3", "demo a.scope 3"};
	struct session *s = begin_quietly();
	scoped(buf) out = {0};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		assert_int_equal(exec(s, lines[i], &out), SESSION_ERROR);
		assert_non_null(strstr(buf_str(&out), "type `goto 3`"));
	}
	assert_int_equal(exec(s, "demo i1 end", &out), SESSION_ERROR);
	assert_int_equal(exec(s, "demo incident 3", &out), SESSION_OK);
	session_free(s);
}

static void a_lesson_opened_by_title_is_restored(void **)
{
	static const char *const lines[] = {"demo rejoining follower", "demo swap values",
					    "demo leases"};
	scoped(buf) out = {0};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		struct session *s = begin_quietly();

		assert_int_equal(exec(s, lines[i], &out), SESSION_OK);
		assert_int_equal(exec(s, "get a", &out), SESSION_OK);
		uint64_t before = hash_of(s);

		session_abandon(s);
		s = begin(true, &out);
		assert_true(hash_of(s) == before);
		assert_notice(s, "restored 2 commands of the session journal-*[0-9]");
		session_free(s);
	}
}

static void a_script_comes_back_as_it_was(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0};

	write_file("lesson.scope", "put a 1\nput c 1");
	assert_true(session_load_file(s, "lesson.scope", &err));
	assert_true(player_seek(session_player(s), (struct player_position){2, 0}));
	assert_exec(s, "put b 2", "OK\n");
	uint64_t then = hash_of(s);
	session_abandon(s);
	write_file("lesson.scope", "put a 999\nput c 1\n");
	s = begin(true, &err);
	assert_notice(s,
		      "restored 1 command of the session journal-*; */lesson.scope has changed, so "
		      "the journal's copy is used: line 1 was `put a 1`, now it is `put a 999`");
	assert_true(hash_of(s) == then);
	assert_exec(s, "get a", "a\n1\n");
	session_abandon(s); /* what was restored can be restored again */
	unlink("lesson.scope");
	write_file(".local/state/etcdscope/journal-cut",
		   "etcdscope journal 1\n< no.scope\n| put a 1\n");
	assert_int_equal(system("touch -t 210001010000 .local/state/etcdscope/journal-cut"), 0);
	s = begin(true, &err); /* a text that is not whole is not run */
	assert_notice(s,
		      "restored 0 commands of the session journal-cut, *no.scope*cannot be read*");
	session_free(s);
	unlink(".local/state/etcdscope/journal-cut");
	s = begin(true, &err);
	assert_notice(s, "*/lesson.scope is missing, so the journal's copy is used");
	assert_exec(s, "get a", "a\n1\n");
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
}

/* Journals as a power cut leaves them lie beside one that holds two commands. */
static void an_empty_journal_hides_no_other(void **)
{
	static const char *const empty[] = {"", "etcdscope jour", "etcdscope journal 1\n= seed 7\n",
					    "etcdscope journal 1\n> pit a\n!\n", "no journal\n"};
	struct session *s = begin_quietly();
	struct buf err = {0};
	char name[100];

	assert_exec(s, "put a 1", "OK\n");
	assert_exec(s, "put b 2", "OK\n");
	session_abandon(s);
	for (size_t i = 0; i < sizeof empty / sizeof *empty; i++) {
		snprintf(name, sizeof name, ".local/state/etcdscope/journal-x%zu", i);
		write_file(name, empty[i]);
	}
	mkdir(".local/state/etcdscope/journal-folder", 0700);
	s = begin(true, &err);
	assert_string_equal(buf_str(&err), "");
	assert_notice(s, "restored 2 commands of the session journal-*[0-9]");
	assert_exec(s, "get b", "b\n2\n");
	session_free(s);
	s = begin(true, &err);
	assert_non_null(strstr(buf_str(&err), "nothing to restore"));
	session_free(s);
	assert_int_equal(system("rm -r .local/state/etcdscope/journal-*"), 0);
	buf_free(&err);
}

static void sessions_that_broke_off_are_offered(void **)
{
	struct session_options o = {.offer = true, .journal = true};
	struct buf err = {0};
	struct session *s;

	config_init(&o.cfg);
	write_file(".local/state/etcdscope/journal-old", "etcdscope journal 1\n> put a 1\n.\n");
	assert_int_equal(system("touch -t 202001010000 .local/state/etcdscope/journal-old"), 0);
	s = begin_quietly();
	assert_exec(s, "put b 1", "OK\n");
	assert_exec(s, "put b 2", "OK\n");
	session_abandon(s);
	s = session_new(&o, &err);
	assert_string_equal(
	    buf_str(&err),
	    "A session was interrupted after 2 commands: `etcdscope --restore` recovers it\nOther "
	    "sessions, for `etcdscope --restore=NAME`: journal-old (1 typed command)");
	assert_exec(s, "get b", "");
	session_free(s);
	buf_clear(&err);
	session_free(session_new(&o, &err));
	assert_string_equal(buf_str(&err), ""); /* they are reported once, and stay */
	o.restore = true;
	o.journal_name = "journal-odd";
	buf_clear(&err);
	session_free(session_new(&o, &err));
	assert_non_null(strstr(buf_str(&err),
			       "cannot restore journal-odd: no such journal; available: journal-"));
	assert_non_null(strstr(buf_str(&err), ", journal-old"));
	o.journal_name = "journal-old";
	buf_clear(&err);
	s = session_new(&o, &err);
	assert_string_equal(buf_str(&err), "");
	assert_notice(s, "restored 1 command of the session journal-old");
	assert_exec(s, "get a", "a\n1\n");
	session_free(s);
	s = begin(true, &err);
	assert_exec(s, "get b", "b\n2\n");
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
}

static volatile sig_atomic_t flag;

static void an_interrupted_command_is_restored_and_saved(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0}, out = {0};

	player_interrupt_on(session_player(s), &flag);
	assert_exec(s, "put a 1", "OK\n");
	flag = 1;
	exec(s, "wait 100000000", &out);
	flag = 0;
	exec(s, "kill S1 S2", &out);
	flag = 1;
	exec(s, "get a", &out);
	assert_int_equal(flag, 0);
	assert_exec(s, "restart S1 S2", "");
	assert_exec(s, "wait 3s", "");
	uint64_t hash = hash_of(s);
	assert_exec(s, "save i.scope", "");
	assert_verifies("i.scope");
	session_abandon(s);
	s = begin(true, &err);
	assert_string_equal(buf_str(&err), "");
	assert_int_equal(hash_of(s), hash);
	assert_true(player_world(session_player(s))->now_ms < 60000);
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
	buf_free(&out);
}

/* The rest of a script runs by a key, not by a command. */
static void an_interrupted_line_of_a_script_is_restored(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0};

	player_interrupt_on(session_player(s), &flag);
	write_file("long.scope", "#? one\nwait 100000000\n#? two\nput b 2\n");
	assert_true(session_load_file(s, "long.scope", &err));
	flag = 1;
	player_step(session_player(s));
	assert_int_equal(flag, 0);
	assert_exec(s, "put a 1", "OK\n");
	player_step(session_player(s));
	assert_exec(s, "get b", "b\n2\n");
	uint64_t hash = hash_of(s);
	session_abandon(s);
	s = begin(true, &err);
	assert_string_equal(buf_str(&err), "");
	assert_int_equal(hash_of(s), hash);
	assert_true(player_world(session_player(s))->now_ms < 60000);
	session_free(s);
	assert_int_equal(journals(), 0);
	buf_free(&err);
}

static void an_interrupt_shortens_a_recorded_wait(void **)
{
	struct session *s = begin_quietly();
	struct buf err = {0}, before = {0}, after = {0};

	player_interrupt_on(session_player(s), &flag);
	write_file("wait.scope", "wait 600\n");
	assert_true(session_load_file(s, "wait.scope", &err));
	assert_exec(s, "record stopped.scope", "");
	assert_int_equal(buf_read_file(&before, "stopped.scope"), 0);
	flag = 1;
	player_step(session_player(s));
	session_sync(s, &err);
	assert_int_equal(buf_read_file(&after, "stopped.scope"), 0);
	session_free(s);
	assert_contains(buf_str(&before), "wait 600\n");
	assert_lacks(buf_str(&after), "wait 600\n");
	assert_contains(buf_str(&after), "wait ");
	buf_free(&err);
	buf_free(&before);
	buf_free(&after);
}

/* Types each line of text, with Ctrl-C pending if it starts with ^. */
static void type_lines(struct session *s, const char *text)
{
	struct bytes rest = bytes_of(text + (*text == '^')), line;
	struct buf ignored = {0};

	flag = *text == '^';
	while (scope_next_line(&rest, &line))
		session_exec(s, line, &ignored, &ignored);
	flag = 0;
	buf_free(&ignored);
}

/* The last command shows the position, and whether the commands after it have run. */
static void save_all(struct session *s, const char *directory)
{
	char line[60];

	assert_int_equal(mkdir(directory, 0700), 0);
	snprintf(line, sizeof line, "put last $K\nsave %s/a.scope --all", directory);
	type_lines(s, line);
}

static void slow_interrupted_random_sessions_restore_equal(void **)
{
	enum { SESSIONS = 40, LINES = 10 };
	static const char *const texts[] = {"put a $K",
					    "K=\"x y\"",
					    "K=b; export K",
					    "unset K",
					    "&",
					    "put a \\ # c",
					    "user add al\n\n\n",
					    "user add bo\n| x\n| x",
					    "echo pw | etcdctl user add cy --interactive=false",
					    "demo steps.scope",
					    "^demo steps.scope",
					    "^goto end",
					    "^continue",
					    "continue",
					    "^back 3",
					    "back",
					    "^wait 5",
					    "^put b 1"};
	struct buf err = {0};

	write_file("steps.scope", "put a 1\nput a 2\n#? one\nput b 1\nput b 2\n#? two\nwait 2\n"
				  "put c 1\n#? three\nput d 1\nput d 2\n");
	for (uint64_t seed = 1; seed <= SESSIONS; seed++) {
		struct prng prng = {test_seed(seed)};
		struct session *s = begin_quietly();
		player_interrupt_on(session_player(s), &flag);
		for (int i = 0; i < LINES; i++)
			type_lines(s, texts[prng_below(&prng, sizeof texts / sizeof *texts)]);
		assert_int_equal(system("cat .local/state/etcdscope/journal-* >killed"), 0);
		save_all(s, "before");
		session_free(s);
		assert_int_equal(rename("killed", ".local/state/etcdscope/journal-1"), 0);
		if (seed % 2) /* the journal of a restored session must do as well */
			session_abandon(begin(true, &err));
		s = begin(true, &err);
		assert_false(session_restore_failed(s));
		save_all(s, "after");
		session_free(s);
		if (system("test -s before/a.scope && diff -r before after && rm -r before after"))
			fail_msg("seed %d differs", (int)seed);
	}
	assert_int_equal(system("rm -f .local/state/etcdscope/work-*"), 0);
	buf_free(&err);
}

static void a_file_that_was_edited_needs_force(void **)
{
	static const char *const commands[] = {"save e.scope", "export e.scope", "record e.scope"};
	struct session *s = begin_quietly();
	struct buf out = {0};

	assert_exec(s, "put a 1", "OK\n");
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		assert_exec(s, "save e.scope --force", "");
		assert_int_equal(system("echo '# mine' >>e.scope"), 0);
		assert_int_equal(exec(s, commands[i], &out), SESSION_ERROR);
		assert_non_null(strstr(buf_str(&out), "e.scope was changed outside this session"));
		assert_int_equal(system("grep -q mine e.scope"), 0);
	}
	assert_exec(s, "record e.scope --force", "");
	assert_exec(s, "put b 1", "OK\n");
	assert_exec(s, "save e.scope", ""); /* what it appends is no edit */
	assert_exec(s, "put c 1", "OK\n");
	assert_int_equal(system("sed 's/put a 1/put a 9/' e.scope >same && mv same e.scope"), 0);
	exec(s, "put d 1", &out);
	assert_int_equal(system("grep -q 'put a 9' e-1.scope"), 0);
	session_free(s);
	buf_free(&out);
}

static void a_recording_warns_of_a_password_at_once(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	assert_exec(s, "record users.scope", "");
	assert_int_equal(exec(s, "user add bo:pw", &out), SESSION_OK);
	session_free(s);
	assert_contains(buf_str(&out), "users.scope contains a password");
	buf_free(&out);
}

static void saving_to_the_recording_is_not_an_edit(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0}, err = {0};

	exec(s, "record same.scope", &out);
	exec(s, "put a 1", &out);
	exec(s, "save same.scope", &out);
	exec(s, "back", &out);
	session_exec(s, BYTES("put c 1"), &out, &err);
	assert_non_null(strstr(buf_str(&err), "now follows this branch"));
	session_free(s);
	buf_free(&out);
	buf_free(&err);
}

static void an_interrupted_export_writes_nothing(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	player_interrupt_on(session_player(s), &flag);
	session_on_export(s, screen_export, session_player(s));
	type_lines(s, "put a 1\nput a 2");
	uint64_t hash = hash_of(s);
	flag = 1;
	assert_int_equal(exec(s, "export x.cast", &out), SESSION_ERROR);
	assert_string_equal(buf_str(&out), "interrupted: x.cast was not written");
	assert_int_equal(access("x.cast", F_OK), -1);
	assert_int_equal(hash_of(s), hash);
	session_free(s);
	buf_free(&out);
}

static void a_deleted_journal_is_reported(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	assert_int_equal(system("rm .local/state/etcdscope/journal-*"), 0);
	assert_int_equal(exec(s, "put a 1", &out), SESSION_OK);
	assert_non_null(strstr(buf_str(&out), "was deleted"));
	assert_exec(s, "put a 2", "OK\n");
	session_free(s);
	buf_free(&out);
}

static rlim_t size_of_only_journal(void)
{
	glob_t found;
	struct stat st;

	assert_int_equal(glob(".local/state/etcdscope/journal-*", 0, NULL, &found), 0);
	assert_int_equal(found.gl_pathc, 1);
	assert_int_equal(stat(found.gl_pathv[0], &st), 0);
	globfree(&found);
	return (rlim_t)st.st_size;
}

/* The limit cuts each record of the second command at every byte. */
static void the_journal_resumes_after_a_full_disk(void **)
{
	struct rlimit usual;
	struct buf out = {0};

	assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
	signal(SIGXFSZ, SIG_IGN);
	for (rlim_t room = 0; room < strlen("> put b 2\n.\n"); room++) {
		struct session *s = begin_quietly();

		assert_exec(s, "put a 1", "OK\n");
		setrlimit(RLIMIT_FSIZE,
			  &(struct rlimit){size_of_only_journal() + room, usual.rlim_max});
		exec(s, "put b 2", &out);
		exec(s, "put c 3", &out);
		setrlimit(RLIMIT_FSIZE, &usual);
		assert_true(session_lacks_journal(s));
		exec(s, "put d 4", &out);
		assert_contains(buf_str(&out), "is complete again");
		assert_false(session_lacks_journal(s));
		assert_exec(s, "put e 5", "OK\n");
		session_abandon(s);

		s = begin(true, &out);
		assert_exec(s, "get a z --print-value-only", "1\n2\n3\n4\n5\n");
		assert_false(session_restore_failed(s));
		session_free(s);
	}
	buf_free(&out);
}

static void the_temporary_file_of_another_process_stays(void **)
{
	struct buf name = {0}, err = {0};

	buf_printf(&name, "t.txt.tmp-%ld", (long)getpid());
	write_file(name.p, "other");
	assert_true(replace_file("t.txt", BYTES("new"), &err));
	assert_int_equal(unlink(name.p), 0);
	buf_free(&name);
}

static void a_demo_describes_itself(void **)
{
	struct demo d = {0};

	demos_describe(
	    &d, BYTES("# Demo 12: Write path - put, commit - apply\nx\n#? a\nput a b\n#? b\n"));
	assert_int_equal(d.number, 12);
	assert_string_equal(d.title, "Write path");
	assert_string_equal(d.summary, "put, commit - apply");
	assert_int_equal(d.steps, 2);
}

static void demos_are_found_by_number_and_name(void **)
{
	struct session *s = begin_quietly();
	const struct demo *list;
	struct buf err = {0};
	size_t n = session_demos(s, &list);

	assert_true(n >= 8);
	assert_true(session_load_demo(s, "3", &err));
	assert_true(session_load_demo(s, list[1].title, &err));
	assert_non_null(strstr(player_title(session_player(s)), "Demo 2 "));
	assert_false(session_load_demo(s, "999", &err));
	assert_non_null(strstr(buf_str(&err), "unknown demo 999"));
	session_free(s);
	buf_free(&err);
}

static void ones_own_demos_hide_no_others(void **)
{
	struct session *s = begin_quietly();
	const struct demo *list;
	struct buf err = {0};
	size_t before = session_demos(s, &list);

	session_free(s);
	assert_int_equal(system("mkdir -p .local/share/etcdscope/demos"), 0);
	write_file(".local/share/etcdscope/demos/77-prices.scope", "# Demo 77: Prices\nput a 1\n");
	write_file(".local/share/etcdscope/demos/mine.scope", "# Demo 3: Mine\nput a 1\n");
	s = begin_quietly();
	assert_int_equal(session_demos(s, &list), before + 2);
	assert_true(session_load_demo(s, "3", &err));
	assert_string_equal(player_title(session_player(s)), "Demo 3 Compaction");
	assert_true(session_load_demo(s, "mine", &err));
	assert_string_equal(player_title(session_player(s)), "Demo 3 Mine");
	assert_true(session_load_demo(s, "77", &err));
	assert_string_equal(player_title(session_player(s)), "Demo 77 Prices");
	session_free(s);
	assert_int_equal(system("rm -r .local/share"), 0);
	buf_free(&err);
}

/* A demo takes the place of what was typed: that goes into a file first, a branch each. */
static void what_was_typed_survives_a_demo(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0}, err = {0}, file = {0};

	assert_int_equal(system("rm -f .local/state/etcdscope/work-*"), 0); /* of other tests */
	assert_true(session_load_demo(s, "1", &err));
	assert_string_equal(buf_str(&err), "");
	session_free(s);
	s = begin_quietly();
	assert_exec(s, "put keep 1", "OK\n");
	assert_exec(s, "put keep 2", "OK\n");
	assert_exec(s, "back", "");
	assert_exec(s, "put other 3", "OK\n");
	assert_int_equal(exec(s, "demo 999", &out), SESSION_ERROR); /* nothing is loaded */
	assert_int_equal(access(".local/state/etcdscope/work-1.scope", F_OK), -1);
	assert_int_equal(exec(s, "demo 2", &out), SESSION_OK);
	assert_non_null(
	    strstr(buf_str(&out),
		   "Your 2 commands are kept: to return to them, type `new`, then `source "));
	assert_int_equal(buf_read_file(&file, ".local/state/etcdscope/work-1-main.scope"), 0);
	assert_string_equal(buf_str(&file),
			    "set etcd 3.6\nput keep 1\n| OK\nput keep 2\n| OK\n" RELEASE_LINE "\n");
	buf_clear(&file);
	assert_int_equal(buf_read_file(&file, ".local/state/etcdscope/work-1.scope"), 0);
	assert_string_equal(buf_str(&file),
			    "set etcd 3.6\nput keep 1\n| OK\nput other 3\n| OK\n" RELEASE_LINE
			    "\n");
	assert_int_equal(exec(s, "demo 3", &out), SESSION_OK); /* nothing was typed since */
	assert_string_equal(buf_str(&out), "");
	assert_exec(s, "new", "");
	assert_int_equal(exec(s, "source .local/state/etcdscope/work-1-main.scope", &out),
			 SESSION_OK);
	assert_exec(s, "get keep", "keep\n2\n");
	session_abandon(s);
	struct session *again = begin(true, &err); /* what is restored was kept then */
	assert_exec(again, "get keep", "keep\n2\n");
	assert_int_equal(access(".local/state/etcdscope/work-2.scope", F_OK), -1);
	session_free(again);
	buf_free(&out);
	buf_free(&err);
	buf_free(&file);
}

/* Types a paste as the editor does.  *messages gets those of all its lines. */
static void paste(struct session *s, const char *text, struct buf *messages)
{
	struct buf typed = {0}, out = {0}, err = {0};

	buf_clear(messages);
	assert_true(session_paste(s, bytes_of(text), &typed, messages));
	for (struct bytes rest = buf_bytes(&typed), line; bytes_split(&rest, '\n', &line);) {
		buf_clear(&out);
		buf_clear(&err);
		session_exec(s, line, &out, &err);
		buf_put_bytes(messages, buf_bytes(&err));
	}
	buf_free(&typed);
	buf_free(&out);
	buf_free(&err);
}

static void a_paste_ends_with_the_note_of_its_transcript(void **)
{
	struct session *s = begin_quietly();
	struct buf said = {0};

	paste(s, "$ etcdctl put a 1\nOK\n$ etcdctl get a\na\n1\n", &said);
	assert_string_equal(buf_str(&said), "");
	paste(s, "Try:\n$ etcdctl get b\nb\ndel a\nput c 3\nOK\nDisconnect S1\n", &said);
	assert_string_equal(buf_str(&said), "pasted text: note: skipped lines 1 (`Try:`), 3-4, 7; "
					    "ran line 5, which has no prompt");
	assert_exec(s, "get a", "a\n1\n");
	paste(s, "$ etcdctl watch -i\nwatch z\n$ etcdctl put a 2\nOK\n", &said);
	assert_exec(s, "get a", "a\n2\n");
	paste(s, "put a 3\n   | OK\n   #? And now?\n   txn\n\n   put a 4\n   end\n   | SUCCESS\n",
	      &said);
	assert_string_equal(buf_str(&said), "");
	assert_exec(s, "get a", "a\n4\n");
	paste(s, "$ git pull\n# etcdctl del a\n> del a\n$ etcdctl put b 1\n", &said);
	assert_string_equal(buf_str(&said), "pasted text: note: skipped lines 1-3 (`$ git pull`)");
	assert_exec(s, "get a", "a\n4\n");
	buf_clear(&said);
	assert_false(
	    session_paste(s, BYTES("$ etcd --quota-backend-bytes=9\n"), &(struct buf){0}, &said));
	assert_string_equal(buf_str(&said),
			    "pasted text: note: skipped line 1 (`$ etcd --quota-backend-bytes=9`)");
	assert_exec(s, "get a", "a\n4\n");
	session_free(s);
	buf_free(&said);
}

static void a_txn_with_operands_is_refused_at_once_only_if_typed(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	assert_int_equal(exec(s, "txn put a 1 put b 2", &out), SESSION_ERROR);
	assert_non_null(strstr(buf_str(&out), "txn if "));
	assert_int_equal(exec(s, "etcdctl txn 'value(\"k\") = \"1\"' 'put k 2'", &out),
			 SESSION_ERROR);
	assert_int_equal(exec(s, "txn -w json", &out), SESSION_MORE);
	session_cancel_block(s);
	paste(s, "txn x\n\nput a 1\n\n\n", &out);
	assert_exec(s, "get a", "");
	session_is_piped(s);
	assert_int_equal(exec(s, "txn x", &out), SESSION_MORE);
	session_free(s);
	buf_free(&out);
}

static void wrong_answers_get_no_notice(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	exec(s, "exercise revisions", &out);
	exec(s, "submit 99", &out);
	assert_int_equal(exec(s, "exercise swap", &out), SESSION_OK);
	assert_null(strstr(buf_str(&out), "kept"));
	exec(s, "get /primary", &out);
	assert_int_equal(exec(s, "exercise revisions", &out), SESSION_OK);
	assert_non_null(strstr(buf_str(&out), "Your 1 command is kept"));
	session_free(s);
	buf_free(&out);
}

/* Whether a new session that opens the lesson of `from` has solved its exercise. */
static bool reopens_solved(struct session *from)
{
	struct session *s = begin_quietly();
	struct buf lesson = {0}, err = {0};

	lesson_write(session_player(from), LESSON_ALL_BRANCHES, &lesson);
	assert_true(lesson_open(s, buf_bytes(&lesson), &err));
	bool is_solved = player_has_solved(session_player(s));

	session_free(s);
	buf_free(&lesson);
	buf_free(&err);
	return is_solved;
}

static void a_solved_program_returns_solved(void **)
{
	struct session *s = begin_quietly();
	struct buf out = {0};

	session_keep_lessons(s);
	exec(s, "exercise counter", &out);
	exec(s, "get /n", &out);
	exec(s, "txn if 'mod(\"/n\") = \"$MOD\"' then 'put /n $((VALUE+1))'", &out);
	exec(s, "retry if $TXN = FAILURE", &out);
	assert_false(reopens_solved(s));
	exec(s, "submit", &out);
	assert_true(reopens_solved(s));
	session_abandon(s);
	s = begin(true, &out);
	assert_true(player_has_solved(session_player(s)));
	session_free(s);
	buf_free(&out);
}

static void two_sessions_keep_each_others_settings(void **)
{
	struct session *a = begin_quietly(), *b = begin_quietly();
	struct buf err = {0};

	assert_true(session_set_setting(a, "theme", "light", &err));
	assert_true(session_set_setting(b, "layout", "wide", &err));
	session_free(a);
	session_free(b);
	a = begin_quietly();
	assert_string_equal(session_setting(a, "theme"), "light");
	assert_string_equal(session_setting(a, "layout"), "wide");
	session_free(a);
	write_file(".config/etcdscope/settings.json", ""); /* after a power cut */
	a = begin_quietly();
	assert_true(session_set_setting(a, "theme", "dark", &err));
	session_free(a);
	unlink(".config/etcdscope/settings.json");
	buf_free(&err);
}

static void settings_are_kept_and_mistakes_named(void **)
{
	struct session *s = begin_quietly();
	struct settings bad = {0};
	struct buf err = {0}, want = {0};

	assert_null(session_setting(s, "theme"));
	assert_true(session_set_setting(s, "theme", "light \"x\"", &err));
	session_free(s);
	s = begin_quietly();
	assert_string_equal(session_setting(s, "theme"), "light \"x\"");
	session_free(s);
	FILE *f = fopen(".config/etcdscope/settings.json", "w");
	fputs("{\n  \"theme\": \"dark\",\n  \"layout\": 3\n}\n", f);
	fclose(f);
	assert_false(settings_load(&bad, &err));
	buf_printf(&want,
		   "%s/.config/etcdscope/settings.json:3: the value of \"layout\" is not a string: "
		   "put it in double quotes",
		   home);
	assert_string_equal(buf_str(&err), buf_str(&want));
	settings_free(&bad);

	/* What was not understood is not written over; the new choice counts for this run. */
	buf_clear(&err);
	s = begin(false, &err);
	buf_clear(&err);
	assert_false(session_set_setting(s, "theme", "light", &err));
	assert_string_equal(buf_str(&err), buf_str(&want));
	assert_string_equal(session_setting(s, "theme"), "light");
	session_free(s);
	buf_clear(&err);
	assert_int_equal(buf_read_file(&err, ".config/etcdscope/settings.json"), 0);
	assert_string_equal(buf_str(&err), "{\n  \"theme\": \"dark\",\n  \"layout\": 3\n}\n");
	f = fopen(".config/etcdscope/settings.json", "w");
	fputs("{\n  \"theme\": \"dark\"\n  \"layout\": \"x\"\n}\n", f);
	fclose(f);
	buf_clear(&err);
	assert_false(settings_load(&bad, &err));
	assert_non_null(strstr(buf_str(&err), "settings.json:3: invalid JSON"));
	settings_free(&bad);
	unlink(".config/etcdscope/settings.json");
	buf_free(&err);
	buf_free(&want);
}

static struct session *begin_at_terminal(void)
{
	struct session_options o = {
	    .journal = true, .remembers_version = true, .keeps_lessons = true};
	struct buf err = {0};

	config_init(&o.cfg);
	struct session *s = session_new(&o, &err);
	buf_free(&err);
	return s;
}

static void type_all(struct session *s, const char *lines)
{
	struct bytes rest = bytes_of(lines), line;
	struct buf ignored = {0};

	while (scope_next_line(&rest, &line))
		session_exec(s, line, &ignored, &ignored);
	buf_free(&ignored);
}

static void assert_script(struct session *s, const char *want)
{
	struct buf script = {0};

	player_write_all(session_player(s), &script);
	assert_string_equal(buf_str(&script), want);
	buf_free(&script);
}

static void a_sourced_script_runs_on_the_version_of_the_prompt(void **)
{
	struct session *s = begin_at_terminal();
	write_file("a.scope", "put a 1\n");
	type_all(s, "source a.scope\nnew\n");
	assert_script(s, "set etcd 3.6\nput a 1\n| OK\nnew --etcd=3.6\n");
	session_free(s);
}

static void a_failed_command_is_saved_and_a_rejected_one_is_not(void **)
{
	struct buf script = {0};

	struct session *s = begin_quietly();
	type_all(s, "put a 1\nkill S2\ndisk S2 --flip\nkill S9\nrestart S2\nkill S9 && put b 1\n");
	player_write_all(session_player(s), &script);
	assert_int_equal(
	    fnmatch("set etcd 3.6\nput a 1\n| OK\nkill S2\ndisk S2 --flip\nrestart S2\n"
		    "| Error: *walpb: crc mismatch*",
		    buf_str(&script), 0),
	    0);
	assert_int_equal(player_commands(session_player(s)), 4);
	buf_free(&script);
	session_free(s);
}

static void a_demo_can_be_written_by_playing_it(void **)
{
	struct session *s = begin_at_terminal();
	type_all(s, "# Two puts\nput a 1 &\nask Which revision?\n#= 3\nput a 2 &\nsay It is 3.\n");
	assert_script(s, "# Two puts\nset etcd 3.6\n#?\nput a 1 &\n| r1: OK\n"
			 "#? Which revision?\n#= 3\nput a 2 &\n| r2: OK\n# It is 3.\n");
	session_free(s);
}

static void waits_made_by_keys_are_merged(void **)
{
	struct session *s = begin_quietly();
	while (player_world(session_player(s))->now_ms < 300)
		player_step(session_player(s));
	type_all(s, "wait 5ms\nwait 5ms\n");
	assert_script(s, "set etcd 3.6\nwait 300ms\nwait 5ms\nwait 5ms\n");
	session_free(s);
}

static void a_long_run_of_the_clock_is_saved_whole(void **)
{
	struct session *s = begin_quietly();
	struct player *p = session_player(s);

	while (player_world(p)->now_ms < 661500) {
		assert_true(player_clock(p) || player_clock_start(p));
		player_clock_run(p, 661500);
	}
	player_clock_stop(p);
	assert_script(s, "set etcd 3.6\nwait 661500ms\n");
	session_free(s);
}

static void a_demo_that_was_only_viewed_is_not_offered(void **)
{
	struct buf offer = {0};

	assert_int_equal(system("rm -f .local/state/etcdscope/journal-*"), 0);
	struct session *s = begin_quietly();
	type_all(s, "demo 1\ncontinue\n");
	session_abandon(s);
	journal_offer(&offer);
	assert_string_equal(buf_str(&offer), "");
	assert_int_equal(system("rm .local/state/etcdscope/journal-*"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_sourced_script_runs_on_the_version_of_the_prompt),
	    cmocka_unit_test(a_failed_command_is_saved_and_a_rejected_one_is_not),
	    cmocka_unit_test(a_demo_can_be_written_by_playing_it),
	    cmocka_unit_test(waits_made_by_keys_are_merged),
	    cmocka_unit_test(a_long_run_of_the_clock_is_saved_whole),
	    cmocka_unit_test(a_demo_that_was_only_viewed_is_not_offered),
	    cmocka_unit_test(lines_give_output_messages_and_questions),
	    cmocka_unit_test(a_good_end_leaves_no_journal),
	    cmocka_unit_test(a_crash_is_brought_back_up_to_the_command_that_never_ended),
	    cmocka_unit_test(a_session_that_was_abandoned_can_be_restored),
	    cmocka_unit_test(steps_of_time_are_restored),
	    cmocka_unit_test(a_demo_with_commands_typed_into_it_is_restored),
	    cmocka_unit_test(a_journal_of_a_running_session_is_left_alone),
	    cmocka_unit_test(without_a_journal_there_is_one_message),
	    cmocka_unit_test(what_is_saved_runs_to_the_same_bytes),
	    cmocka_unit_test(files_of_others_are_not_written_over),
	    cmocka_unit_test(a_recording_is_written_as_it_goes),
	    cmocka_unit_test(a_script_can_be_sourced_and_loaded),
	    cmocka_unit_test(a_recording_that_cannot_be_written_leaves_the_journal),
	    cmocka_unit_test(files_are_found_from_another_folder),
	    cmocka_unit_test(a_file_that_was_sourced_is_not_needed_again),
	    cmocka_unit_test(what_cannot_be_restored_is_said_and_kept),
	    cmocka_unit_test(reload_returns_to_the_step),
	    cmocka_unit_test(a_typed_demo_takes_no_step),
	    cmocka_unit_test(a_lesson_opened_by_title_is_restored),
	    cmocka_unit_test(a_script_comes_back_as_it_was),
	    cmocka_unit_test(a_changed_demo_is_reported_however_it_was_named),
	    cmocka_unit_test(an_empty_journal_hides_no_other),
	    cmocka_unit_test(sessions_that_broke_off_are_offered),
	    cmocka_unit_test(an_interrupted_command_is_restored_and_saved),
	    cmocka_unit_test(an_interrupted_line_of_a_script_is_restored),
	    cmocka_unit_test(an_interrupt_shortens_a_recorded_wait),
	    cmocka_unit_test(slow_interrupted_random_sessions_restore_equal),
	    cmocka_unit_test(a_file_that_was_edited_needs_force),
	    cmocka_unit_test(a_recording_warns_of_a_password_at_once),
	    cmocka_unit_test(saving_to_the_recording_is_not_an_edit),
	    cmocka_unit_test(an_interrupted_export_writes_nothing),
	    cmocka_unit_test(a_deleted_journal_is_reported),
	    cmocka_unit_test(the_journal_resumes_after_a_full_disk),
	    cmocka_unit_test(the_temporary_file_of_another_process_stays),
	    cmocka_unit_test(slow_every_command_takes_help),
	    cmocka_unit_test(a_demo_describes_itself),
	    cmocka_unit_test(demos_are_found_by_number_and_name),
	    cmocka_unit_test(ones_own_demos_hide_no_others),
	    cmocka_unit_test(what_was_typed_survives_a_demo),
	    cmocka_unit_test(a_paste_ends_with_the_note_of_its_transcript),
	    cmocka_unit_test(a_txn_with_operands_is_refused_at_once_only_if_typed),
	    cmocka_unit_test(wrong_answers_get_no_notice),
	    cmocka_unit_test(a_solved_program_returns_solved),
	    cmocka_unit_test(two_sessions_keep_each_others_settings),
	    cmocka_unit_test(settings_are_kept_and_mistakes_named),
	};

	return cmocka_run_group_tests_name("session", tests, home_enter, home_remove);
}
