/* What a link, an exported page and a page without answers hand out, and what a reload keeps. */
#include "../suite/assert_text.h"
#include "../suite/seed.h"
#include "home.h"

#include "base/prng.h"
#include "session/exercise/open.h"
#include "session/exercise/without_answers.h"
#include "session/interactive/lesson.h"
#include "session/interactive/session_state.h"
#include "session/player/excerpt.h"
#include "session/player/exercises.h"
#include "session/player/whatif.h"
#include "session/script/password_words.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const char lesson[] = "# A lesson\nput setup L0\n"
			     "#? First?\n#= Secret.\nput a L1 # Secret.\n| OK\n# Secret.\n"
			     "#? Second?\n#= Secret.\nput b L2\nput c L3\n"
			     "#? Third?\n#= Secret.\nput d L4\n";

static struct session *begin(const char *script)
{
	struct session_options options = {.remembers_version = true, .keeps_lessons = true};
	struct buf err = {0};

	config_init(&options.cfg);
	struct session *s = session_new(&options, &err);

	assert_non_null(s);
	assert_true(!script || session_load_text(s, "t.scope", bytes_of(script), &err));
	buf_free(&err);
	return s;
}

static void run_line(struct session *s, const char *line, bool may_fail)
{
	struct buf out = {0}, err = {0};

	if (session_exec(s, bytes_of(line), &out, &err) == SESSION_ERROR && !may_fail)
		fail_msg("%s: %s", line, buf_str(&err));
	buf_free(&out);
	buf_free(&err);
}

static void type(struct session *s, const char *line)
{
	run_line(s, line, false);
}

static struct session *reopen(struct session *from, enum lesson_content content)
{
	struct session *s = begin(NULL);
	struct buf stored = {0}, err = {0};

	lesson_write(from->player, content, &stored);
	if (!lesson_open(s, buf_bytes(&stored), &err))
		fail_msg("%s: %s", stored.p, err.p);
	buf_free(&stored);
	buf_free(&err);
	return s;
}

/* Appends the commands of the current branch as `save` writes them, without the choice of a version,
 * and without the waits, of which it merges those that keys made. */
static void put_saved_commands(struct buf *out, const struct player *p)
{
	struct buf script = {0}, err = {0};
	struct scope scope;

	player_write(p, &script, false);
	assert_true(scope_parse(&scope, "saved", buf_bytes(&script), &err));
	for (size_t i = 0; i < scope.items.n; i++) {
		struct bytes text = scope.items.v[i].text;

		if (scope.items.v[i].kind == ITEM_COMMAND &&
		    !bytes_starts(text, BYTES("set etcd")) && !bytes_starts(text, BYTES("wait")))
			buf_printf(out, "%.*s\n", (int)text.n, text.p);
	}
	scope_free(&scope);
	buf_free(&script);
}

static void put_all_branches(struct buf *out, const struct player *p)
{
	for (size_t i = 0; i < player_branches(p); i++)
		player_write_own(p, i, out);
}

static void assert_same_place(struct session *a, struct session *b, const char *log)
{
	struct buf texts[2] = {0};

	for (int i = 0; i < 2; i++) {
		const struct player *p = (i ? b : a)->player;

		put_saved_commands(&texts[i], p);
		buf_printf(&texts[i], "%zu inputs ahead; run: %d; next: %s",
			   player_end(p).input - player_at(p).input, player_replays_whatif_run(p),
			   player_next_question(p));
	}
	if (strcmp(texts[0].p, texts[1].p) != 0)
		fail_msg("after\n%s\nexpected\n%s\n\nbut got\n%s", log, texts[0].p, texts[1].p);
	buf_free(&texts[0]);
	buf_free(&texts[1]);
}

/* Each typed value is "n" and the number of its line, and each of a lesson begins with L. */
static void assert_no_omitted_value(struct session *sender, struct session *opened, int lines,
				    const char *log)
{
	struct buf saved = {0}, all = {0}, value = {0};

	put_saved_commands(&saved, sender->player);
	put_all_branches(&all, opened->player);
	for (int i = 0; i < lines; i++) {
		buf_clear(&value);
		buf_printf(&value, " n%d\n", i);
		if (strstr(buf_str(&all), value.p) && !strstr(buf_str(&saved), value.p))
			fail_msg("after\n%s\nthe link has%s%s", log, value.p, all.p);
	}
	buf_free(&saved);
	buf_free(&all);
	buf_free(&value);
}

static void check_random_session(uint64_t seed)
{
	static const char *const scripts[] = {NULL, lesson, "put a L1\nput b L2\n"};
	static const char *const with_value[] = {"put k", "put k", "get",
						 "whatif --open=1,1 put k"};
	static const char *const others[] = {"undo",	     "undo",
					     "undo 2",	     "back",
					     "next",	     "next",
					     "goto 1",	     "goto end",
					     "branch main",  "branch b",
					     "branch c",     "new",
					     "back event 2", "whatif --open=1,1"};
	enum { LINES = 12 };
	struct prng prng = {.state = seed};
	struct session *s = begin(scripts[prng_below(&prng, COUNT(scripts))]);
	struct buf log = {0};

	buf_printf(&log, "%s\n", player_title(s->player));
	for (int i = 0; i < LINES; i++) {
		size_t start = log.n;

		if (prng_below(&prng, 5) < 2)
			buf_printf(&log, "%s n%d", with_value[prng_below(&prng, COUNT(with_value))],
				   i);
		else
			buf_puts(&log, others[prng_below(&prng, COUNT(others))]);
		run_line(s, log.p + start, true);
		buf_putc(&log, '\n');
	}
	struct session *link = reopen(s, LESSON_CURRENT),
		       *reloaded = reopen(s, LESSON_ALL_BRANCHES);
	struct session *later_link = reopen(reloaded, LESSON_CURRENT);

	assert_same_place(s, link, log.p);
	assert_same_place(s, reloaded, log.p);
	assert_same_place(s, later_link, log.p);
	assert_no_omitted_value(s, link, LINES, log.p);
	assert_no_omitted_value(s, later_link, LINES, log.p);
	assert_int_equal(player_branches(reloaded->player), player_branches(s->player));
	session_free(s);
	session_free(link);
	session_free(reloaded);
	session_free(later_link);
	buf_free(&log);
}

static void a_link_has_the_commands_that_save_writes(void **)
{
	for (uint32_t i = 0; i < 3; i++)
		check_random_session(test_seed(i));
}

static void slow_a_link_has_the_commands_that_save_writes(void **)
{
	for (uint32_t i = 3; i < 100; i++)
		check_random_session(test_seed(i));
}

static void only_the_storage_keeps_what_was_undone(void **)
{
	struct session *s = begin(NULL);
	struct buf linked = {0}, stored = {0};

	type(s, "put a 1; user add root:pw");
	assert_true(player_excerpt_has(s->player, command_has_password));
	type(s, "undo; put b 2");
	assert_false(player_excerpt_has(s->player, command_has_password));
	struct session *link = reopen(s, LESSON_CURRENT),
		       *reloaded = reopen(s, LESSON_ALL_BRANCHES);

	put_all_branches(&linked, link->player);
	put_all_branches(&stored, reloaded->player);
	assert_string_equal(linked.p, "put a 1\nput b 2\n");
	assert_contains(stored.p, "user add root:pw\n");
	session_free(s);
	session_free(link);
	session_free(reloaded);
	buf_free(&linked);
	buf_free(&stored);
}

static void a_link_from_a_detour_leads_back_to_the_lesson(void **)
{
	struct session *s = begin(lesson);

	type(s, "goto 1; put x 1; put y 1; undo");
	struct session *link = reopen(s, LESSON_CURRENT);

	assert_int_equal(player_branches(link->player), 2);
	assert_true(player_back_to_script(link->player));
	assert_string_equal(player_next_question(link->player), "Second?");
	assert_int_equal(player_steps(link->player), 3);
	session_free(s);
	session_free(link);
}

static void commands_after_a_run_do_not_join_its_last_step(void **)
{
	struct session *s = begin(NULL);

	type(s, "put a 1; whatif --open=1,1 put k v");
	type(s, "goto end; del k");
	struct session *link = reopen(s, LESSON_CURRENT);

	assert_false(player_replays_whatif_run(link->player));
	assert_true(player_back_to_script(link->player));
	assert_true(player_replays_whatif_run(link->player));
	assert_string_equal(player_input_at(link->player, player_end(link->player).input - 1).text,
			    "get k");
	session_free(s);
	session_free(link);
}

static void a_command_after_quit_is_kept(void **)
{
	for (enum lesson_content c = LESSON_ALL_BRANCHES; c <= LESSON_CURRENT; c++) {
		struct session *s = begin("put a 1\nquit\n");
		struct buf commands = {0};

		type(s, "goto end; put b 2");
		struct session *opened = reopen(s, c);

		put_saved_commands(&commands, opened->player);
		assert_string_equal(commands.p, "put a 1\nput b 2\n");
		assert_int_equal(player_at(opened->player).input, player_end(opened->player).input);
		session_free(s);
		session_free(opened);
		buf_free(&commands);
	}
}

static void a_page_without_answers_opens_after_the_set_up(void **)
{
	static const struct {
		const char *typed;
		size_t steps;
	} cases[] = {{"goto 0", 3},	   {"goto 1; say \"Secret.\"; ask Secret?", 3},
		     {"goto 2", 3},	   {"goto 2.3", 3},
		     {"goto end", 3},	   {"goto 2; put x Secret; undo", 3},
		     {"goto end; undo", 2}};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct session *teacher = begin(lesson);
		struct buf all = {0};

		type(teacher, cases[i].typed);
		struct session *s = reopen(teacher, LESSON_WITHOUT_ANSWERS);

		assert_int_equal(player_step_number(s->player), 0);
		assert_string_equal(player_next_question(s->player), "First?");
		assert_int_equal(world_newest_revision(player_world(s->player)), 2);
		assert_int_equal(player_steps(s->player), cases[i].steps);
		assert_int_equal(player_branches(s->player), 1);
		player_write(s->player, &all, false);
		assert_null(strstr(all.p, "Secret"));
		session_free(teacher);
		session_free(s);
		buf_free(&all);
	}
}

static void an_exercise_without_answers_has_no_output_or_comment(void **)
{
	static const char *const cases[][2] = {
	    {"# T\n#! exercise t predict\nput /a 1; put /b '#' # Secret\n| Secret\n#? Q\n"
	     "$ etcdctl get /a\nSecret\n#! goal G\n#!   answer 1\n#! hint Secret\n#= Secret\n",
	     "# T\n#! exercise t predict\nput /a 1\nput /b '#'\n\n#? Q\n"
	     "get /a\n\n#! goal G\n#!   answer 1\n\n\n"},
	    {"# T\n#! exercise t safe\nput /a 'x # y'\n#? Q\n#! setup put /b 1 # Secret\n"
	     "#! rival put /a 'x # z' # Secret\n#! goal G\n#!   undisturbed\n",
	     "# T\n#! exercise t safe\nput /a 'x # y'\n#? Q\n#! setup put /b 1 \n"
	     "#! rival put /a 'x # z' \n#! goal G\n#!   undisturbed\n"},
	    {"# T\n#! exercise t safe\n#? Q\n#! rival get /a; # Secret\n"
	     "#! rival X=#; get /a # Secret\n#! goal G\n#!   probe get /a # Secret -> /a #1\n"
	     "#!   and not probe put /a 'x # -> y'; get /a#b # Secret → *\n",
	     "# T\n#! exercise t safe\n#? Q\n#! rival get /a; \n"
	     "#! rival X=#; get /a \n#! goal G\n#!   probe get /a -> /a #1\n"
	     "#!   and not probe put /a 'x # -> y'; get /a#b → *\n"},
	    {"# T\n#! exercise t make\n#? Q\n#! goal G\n#!   probe put k #fff -> OK\n", NULL},
	    {"# T\n#! exercise t make\nput /a 1\n#? Q\n#! goal G\n#!   response get *\n", NULL}};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct exercise *e = exercise_load("t", bytes_of(cases[i][0]));
		struct buf text = {0};

		assert_string_equal(e->error ? e->error : "", "");
		exercise_put_without_answers(&text, e);
		assert_string_equal(text.p, cases[i][cases[i][1] != NULL]);
		exercise_free(e);
		buf_free(&text);
	}
}

static void assert_same_without_answers(const struct exercise *e)
{
	struct buf text = {0};

	assert_string_equal(e->error ? e->error : "", "");
	exercise_put_without_answers(&text, e);
	struct exercise *bare = exercise_parse("t", buf_bytes(&text), false);

	assert_string_equal(bare->error ? bare->error : "", "");
	assert_string_equal(bare->tasks.v[0].question, e->tasks.v[0].question);
	assert_int_equal(bare->commands.n, e->commands.n);
	for (size_t k = 0; k < e->commands.n; k++)
		assert_true(bytes_eq(bare->commands.v[k].text, e->commands.v[k].text));
	exercise_free(bare);
	buf_free(&text);
}

static void a_comment_after_any_command_is_removed(void **)
{
	static const char *const lines[] = {
	    "rival get /a;# Secret",
	    "rival put /a 1 # it's Secret; put /b 1",
	    "rival get /a; stop if $VALUE = 1 # Secret",
	    "rival etcdctl put /a \"#\" # Secret",
	    "rival txn then 'put /a 1' # \"Secret",
	    "setup X=1 # Secret",
	    "or probe put /a 1 & # Secret -> *",
	    "or probe get /a | grep 1 # Secret -> 1",
	    "or not probe kill S2;\twait 1\t# Secret # Secret -> *"};

	for (size_t i = 0; i < COUNT(lines); i++) {
		struct buf source = {0}, text = {0};

		buf_printf(&source,
			   "# T\n#! exercise t safe\n#? Q\n#! goal G\n#! undisturbed\n#! %s\n",
			   lines[i]);
		struct exercise *e = exercise_load("t", buf_bytes(&source));

		assert_same_without_answers(e);
		exercise_put_without_answers(&text, e);
		assert_null(strstr(text.p, "Secret"));
		exercise_free(e);
		buf_free(&source);
		buf_free(&text);
	}
}

static void every_shipped_exercise_keeps_its_commands_without_answers(void **)
{
	struct session *s = begin(NULL);

	assert_true(catalog_count(&s->exercises) > 0);
	for (size_t i = 0; i < s->exercises.all.n; i++)
		assert_same_without_answers(s->exercises.all.v[i]);
	session_free(s);
}

static void a_line_of_a_value_does_not_become_a_directive(void **)
{
	static const char *const set_ups[] = {"put /s <<EOF\n#!/bin/sh\necho hi\nEOF",
					      "put /s '\n#!/bin/sh\n# A comment\n'",
					      "put /s \"a\n#? b\nc\""};

	for (size_t i = 0; i < COUNT(set_ups); i++) {
		struct buf text = {0};

		buf_printf(&text,
			   "# T\n#! exercise t make\n%s\n#? Q\n#! goal G\n#!   response get *\n",
			   set_ups[i]);
		struct exercise *e = exercise_load("t", buf_bytes(&text));

		assert_same_without_answers(e);
		exercise_free(e);
		buf_free(&text);
	}
}

static void an_undone_line_stays_undone(void **)
{
	static const char *const cases[][2] = {
	    {"demo e4; get /n; put /n 6; put /other oops; undo", "submit"},
	    {"put a 1; put /other oops; undo", "whatif --open=1,1"},
	    {"put a 1; put /other oops; undo; back event 2", "whatif --open=1,1 put k v"}};

	for (size_t i = 0; i < 2 * COUNT(cases); i++) {
		struct session *s = begin(NULL);
		struct buf before = {0}, after = {0};

		type(s, cases[i / 2][0]);
		put_saved_commands(&before, s->player);
		type(s, cases[i / 2][1]);
		assert_int_equal(player_branches(s->player), 3);
		if (i % 2) {
			struct session *reloaded = reopen(s, LESSON_ALL_BRANCHES);

			session_free(s);
			s = reloaded;
		}
		if (!player_leave_counterexample(s->player))
			player_back_to_script(s->player);
		put_saved_commands(&after, s->player);
		assert_string_equal(buf_str(&after), buf_str(&before));
		assert_null(strstr(buf_str(&after), "oops"));
		session_free(s);
		buf_free(&before);
		buf_free(&after);
	}
}

static void a_stored_run_only_drives_the_simulation(void **)
{
	/* The second script is "#? Q\nsave x\n". */
	static const char stored[] = "{\"format\": 2, \"title\": \"t\", \"branches\": ["
				     "{\"script\": \"\"}, {\"script\": \"Iz8gUQpzYXZlIHgK\"}]}";
	struct session *s = begin(NULL);
	struct buf err = {0};

	assert_false(lesson_open(s, bytes_of(stored), &err));
	assert_contains(err.p, "expected a run of commands that act on the cluster");
	session_free(s);
	buf_free(&err);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_link_has_the_commands_that_save_writes),
	    cmocka_unit_test(slow_a_link_has_the_commands_that_save_writes),
	    cmocka_unit_test(only_the_storage_keeps_what_was_undone),
	    cmocka_unit_test(a_link_from_a_detour_leads_back_to_the_lesson),
	    cmocka_unit_test(commands_after_a_run_do_not_join_its_last_step),
	    cmocka_unit_test(a_command_after_quit_is_kept),
	    cmocka_unit_test(a_page_without_answers_opens_after_the_set_up),
	    cmocka_unit_test(an_exercise_without_answers_has_no_output_or_comment),
	    cmocka_unit_test(a_comment_after_any_command_is_removed),
	    cmocka_unit_test(every_shipped_exercise_keeps_its_commands_without_answers),
	    cmocka_unit_test(a_line_of_a_value_does_not_become_a_directive),
	    cmocka_unit_test(an_undone_line_stays_undone),
	    cmocka_unit_test(a_stored_run_only_drives_the_simulation),
	};

	return cmocka_run_group_tests(tests, home_make, home_remove);
}
