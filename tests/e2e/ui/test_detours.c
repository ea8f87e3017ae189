/* The files that are written of commands which were typed in a lesson: each command is a step. */
#include "pty.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/split.h"

#define LESSON "# Title\n#? One?\n# The lesson's text.\nput a 1\n"
#define STEPPED_LESSON "#? One?\nstepping on\nput a 1\n"

static int clean_up(void **)
{
	return chdir(state_dir) || system("rm -rf ./*");
}

static struct seen *start_recording(const char *lesson, const char *keys)
{
	assert_int_equal(clean_up(NULL), 0);
	create_file("lesson.scope", lesson);
	struct seen *s = start(100, 30, (const char *const[]){"demo", "lesson.scope", NULL});

	sync_screen(s);
	press(s, ":record r.scope\r");
	for (const char *line = keys; *line; line = strchr(line, '\r') + 1) {
		char *one = strndup(line, strcspn(line, "\r") + 1);

		press(s, one);
		free(one);
	}
	return s;
}

/* Output, the etcd version and the release's line are not compared. */
static void assert_script(const char *path, const char *expected)
{
	struct buf file = {0}, lines = {0};
	struct bytes line;

	assert_int_equal(buf_read_file(&file, path), 0);
	for (struct bytes rest = buf_bytes(&file); bytes_split(&rest, '\n', &line);)
		if (line.n && line.p[0] != '|' && !bytes_starts(line, BYTES("# recorded by")) &&
		    !bytes_is(line, "set etcd 3.6"))
			buf_printf(&lines, "%.*s\n", (int)line.n, line.p);
	assert_string_equal(buf_str(&lines), expected);
	buf_free(&file);
	buf_free(&lines);
}

/* Checks the running recording, `save`, and `save` after a crash. */
static void check_files(const char *lesson, const char *keys, const char *expected)
{
	struct seen *s = start_recording(lesson, keys);

	assert_script("r.scope", expected);
	press(s, "save s.scope\r");
	assert_script("s.scope", expected);
	stop(s);
	s = start(100, 30, (const char *const[]){"--restore", NULL});
	sync_screen(s);
	press(s, ":save restored.scope\r");
	assert_script("restored.scope", expected);
	stop(s);
}

static void each_command_gets_a_bare_question(void **)
{
	check_files(LESSON, "goto 1\rput x 1\rdel x\rkill S1\r",
		    LESSON "#?\nput x 1\n#?\ndel x\n#?\nkill S1\n");
}

static void typed_narration_is_in_the_step_of_the_next_command(void **)
{
	check_files(LESSON, "goto 1\r# a\rput x 1\r# b\r# c\rdel x\rget x\r# d\r",
		    LESSON "#?\n# a\nput x 1\n#?\n# b\n# c\ndel x\n#?\nget x\n# d\n");
	/* The second `record` writes the release's line after the narration. */
	check_files(LESSON, "goto 1\rput x 1\r# a\rrecord r.scope\rdel x\r",
		    LESSON "#?\nput x 1\n#?\n# a\ndel x\n");
}

static void a_typed_question_groups_the_commands_after_it(void **)
{
	check_files(LESSON, "goto 1\rput x 1\r#? Gone?\rdel x\r# a\rget x\rget a\r",
		    LESSON "#?\nput x 1\n#? Gone?\ndel x\n# a\nget x\nget a\n");
	check_files(LESSON "#? Two?\nget a\n", "goto 1\r#? Why?\rgoto 2\rput x 1\rdel x\r",
		    LESSON "#? Why?\n#? Two?\nget a\n#?\nput x 1\n#?\ndel x\n");
}

static void no_command_becomes_set_up(void **)
{
	check_files("#? One?\nput a 1\n", "# a\rput x 1\rdel x\r", "#?\n# a\nput x 1\n#?\ndel x\n");
	check_files("put s 1\n#? One?\nput a 1\n", "put x 1\rdel x\r",
		    "put s 1\n#?\nput x 1\n#?\ndel x\n");
}

static void an_added_stepping_off_is_no_step(void **)
{
	check_files(STEPPED_LESSON, "goto 1\r# a\rget a\rstepping on\rstepping off\rget b\r",
		    STEPPED_LESSON
		    "#?\n# a\nstepping off\nget a\n#?\nstepping on\n#?\nstepping off\n#?\nget b\n");
}

static void free_play_gets_no_questions(void **)
{
	check_files("put a 1\n", "goto 1\rput x 1\rdel x\r", "put a 1\nput x 1\ndel x\n");
	check_files(LESSON, "goto 1\rnew --etcd=3.5\rput x 1\rdel x\r",
		    "new --etcd=3.5\nput x 1\ndel x\n");
}

static void a_run_of_whatif_leaves_no_backup(void **)
{
	struct seen *s = start_recording(LESSON, "goto 1\rput x 1\rwhatif --open=1,1\r");

	assert_shows(s, "replays this run");
	assert_int_not_equal(access("r-1.scope", F_OK), 0);
	stop(s);
}

static void the_kept_file_has_the_steps(void **)
{
	struct seen *s = start_recording(LESSON, "record off\rgoto 1\rput x 1\rdel x\r");

	type(s, "quit\r");
	assert_int_equal(ended(s), 0);
	stop(s);
	assert_script("etcdscope/work-1.scope", LESSON "#?\nput x 1\n#?\ndel x\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_command_gets_a_bare_question),
	    cmocka_unit_test(typed_narration_is_in_the_step_of_the_next_command),
	    cmocka_unit_test(a_typed_question_groups_the_commands_after_it),
	    cmocka_unit_test(no_command_becomes_set_up),
	    cmocka_unit_test(an_added_stepping_off_is_no_step),
	    cmocka_unit_test(free_play_gets_no_questions),
	    cmocka_unit_test(a_run_of_whatif_leaves_no_backup),
	    cmocka_unit_test(the_kept_file_has_the_steps),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
