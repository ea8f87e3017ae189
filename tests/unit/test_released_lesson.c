/* The web page stores a student's work as the JSON of lesson_write.  A release's JSON must still open. */
#include "../suite/assert_text.h"

#include <cjson/cJSON.h>

#include "base/text_form.h"
#include "session/interactive/lesson.h"
#include "session/player/exercises.h"
#include "session/script/migrate.h"

static struct session *open_lesson(struct bytes json)
{
	struct session_options options = {0};
	struct buf err = {0};

	config_init(&options.cfg);
	struct session *s = session_new(&options, &err);

	assert_true(lesson_open(s, json, &err));
	assert_string_equal(buf_str(&err), "");
	buf_free(&err);
	return s;
}

/* Release 50bf0d9f wrote the file after a successful `submit` in the exercise counter. */
static void a_submitted_program_is_still_solved(void **)
{
	struct buf json = {0};

	assert_int_equal(text_read_file(&json, "tests/golden/released/50bf0d9f/submitted.json"), 0);
	struct session *s = open_lesson(buf_bytes(&json));

	assert_true(player_has_solved(session_player(s)));
	session_free(s);
	buf_free(&json);
}

static void assert_typed_values(struct session *s)
{
	struct buf out = {0}, err = {0};

	assert_int_equal(session_exec(s, BYTES("get '' --prefix"), &out, &err), SESSION_OK);
	assert_string_equal(buf_str(&out), "last\nL&\nquote\n\xe2\x80\x94"
					   "anon\nshell\nit's $(x)\nversion\n>=1.2\n");
	buf_free(&out);
	buf_free(&err);
}

/* Both branches of what release 744d4d2b stored have words and filters that are now rejected. */
static void rejected_lines_are_migrated_once(void **)
{
	struct buf file = {0}, again = {0};

	assert_int_equal(
	    text_read_file(&file, "tests/golden/released/744d4d2b/words/page-storage.json"), 0);
	cJSON *storage = cJSON_Parse(file.p);
	cJSON *tab =
	    cJSON_Parse(cJSON_GetObjectItem(storage, "sessionStorage")->child->valuestring);
	char *work = cJSON_PrintUnformatted(cJSON_GetObjectItem(tab, "work"));
	struct session *old = open_lesson(bytes_of(work));

	lesson_write(session_player(old), LESSON_ALL_BRANCHES, &again);
	assert_typed_values(old);
	struct session *current = open_lesson(buf_bytes(&again));

	assert_typed_values(current);
	/* The script is `put k >x`. */
	assert_false(lesson_open(current,
				 BYTES("{\"format\": 2, \"title\": \"t\", \"branches\": "
				       "[{\"script\": \"cHV0IGsgPngK\"}]}"),
				 &file));
	session_free(current);
	session_free(old);
	cJSON_free(work);
	cJSON_Delete(tab);
	cJSON_Delete(storage);
	buf_free(&again);
	buf_free(&file);
}

/* Release 55b0a0c3 exported this lesson with keys such as a|b, which a file may no longer have. */
static void doubtful_keys_are_quoted(void **)
{
	struct buf json = {0}, out = {0}, err = {0};

	assert_int_equal(text_read_file(&json, "tests/golden/released/55b0a0c3/doubtful/page.json"),
			 0);
	struct session *s = open_lesson(buf_bytes(&json));

	assert_int_equal(session_exec(s, BYTES("get '' --prefix"), &out, &err), SESSION_OK);
	assert_string_equal(buf_str(&out),
			    "backslash\nab\ncontainer\n1\njerry\n1\nlast\n1\nlines\n1\n2\n"
			    "pair\n1\nsaid\nx\ntyped|kept\n1\n");
	session_free(s);
	buf_free(&json);
	buf_free(&out);
	buf_free(&err);
}

/* Release 40329507 exported this exercise, whose set-up has `put a 1 && put b 1 &`. */
static void a_set_up_that_a_shell_runs_differently_still_opens(void **)
{
	scoped(buf) json = {0}, out = {0}, err = {0};

	assert_int_equal(text_read_file(&json, "tests/golden/released/40329507/shell/page.json"),
			 0);
	struct session *s = open_lesson(buf_bytes(&json));

	assert_int_equal(session_exec(s, BYTES("del a d"), &out, &err), SESSION_OK);
	assert_true(bytes_starts(buf_bytes(&out), BYTES("3\n")));
	session_free(s);
}

static void text_for_a_real_cluster_is_not_migrated(void **)
{
	struct buf text = {0};

	buf_puts(&text, "del /a >log\n# recorded by etcdscope 1.0.20\n");
	command_set_mode(IN_CONNECT);
	assert_false(migrate_file(&text));
	command_set_mode(IN_SIMULATOR);
	assert_true(migrate_file(&text));
	buf_free(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_submitted_program_is_still_solved),
	    cmocka_unit_test(rejected_lines_are_migrated_once),
	    cmocka_unit_test(doubtful_keys_are_quoted),
	    cmocka_unit_test(a_set_up_that_a_shell_runs_differently_still_opens),
	    cmocka_unit_test(text_for_a_real_cluster_is_not_migrated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
