/* `help WORDS`: every entry's line works, and no entry has an answer. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/split.h"
#include "base/stems.h"
#include "session/interactive/builtin.h"
#include "session/interactive/session.h"
#include "shell/glossary/glossary.h"
#include "shell/interpreter/help/search.h"

static struct session *begin(void)
{
	struct session_options options = {0};
	scoped(buf) ignored = {0};

	config_init(&options.cfg);
	return session_new(&options, &ignored);
}

/* Returns true if the text has the words of the title in their order, however it is wrapped. */
static bool has_words(struct bytes text, struct bytes title)
{
	struct bytes wanted = stems_next_word(&title);

	for (struct bytes word; wanted.n && (word = stems_next_word(&text)).n;)
		if (word.n == wanted.n && stems_begins(word, wanted))
			wanted = stems_next_word(&title);
	return !wanted.n;
}

static bool shows_entry(struct session *s, const struct help_entry *e, struct bytes out)
{
	struct bytes argument = buf_bytes(&e->argument), title = buf_bytes(&e->title);
	const struct word *term = word_find(argument);

	if (strcmp(e->command, "demo") == 0)
		return has_words(bytes_of(player_title(session_player(s))),
				 bytes_take(&title, ':'));
	if (strcmp(e->command, "why") == 0)
		return bytes_starts(out, argument);
	if (bytes_starts(out, BYTES("Type one")) || bytes_starts(out, BYTES("unknown")))
		return false;
	if (e->row || strcmp(e->command, "man") == 0 || bytes_starts(argument, BYTES("set ")))
		return has_words(out, title);
	return !term || !bytes_is(argument, term->names[0]) ||
	       has_words(out, bytes_of(term->meaning));
}

static void slow_each_line_shows_its_entry(void **)
{
	scoped(help_entries) entries = {0};
	struct session *s = begin();
	size_t failures = 0;

	help_entries_collect(&entries, command_table_registered());
	for (size_t i = 0; i < entries.all.n; i++) {
		const struct help_entry *e = &entries.all.v[i];
		scoped(buf) line = {0}, out = {0}, err = {0};

		help_put_line(&line, e, false);
		if (session_exec(s, buf_bytes(&line), &out, &err) == SESSION_OK &&
		    shows_entry(s, e, buf_bytes(&out)))
			continue;
		print_error("`%s` printed: %.100s%s\n", line.p, buf_str(&out), buf_str(&err));
		failures++;
		session_cancel_block(s);
	}
	session_free(s);
	assert_true(entries.all.n > 900);
	assert_int_equal(failures, 0);
}

static bool is_secret(struct bytes line)
{
	return bytes_starts(line, BYTES("#= ")) || bytes_starts(line, BYTES("#! hint ")) ||
	       bytes_starts(line, BYTES("#! tip "));
}

static void no_answer_is_searched(void **)
{
	enum { TELLING_BYTES = 60 }; /* narration may repeat a shorter answer */
	scoped(buf) searched = {0};
	size_t checked = 0;

	word_list_put_matching("@lesson", BYTES(""), &searched);
	assert_non_null(strstr(searched.p, "Raft paper, Figure 8"));
	for (size_t i = 0; builtin_demo(i); i++) {
		struct bytes text = {builtin_demo(i)->text, builtin_demo(i)->length};

		for (struct bytes line; bytes_split(&text, '\n', &line);) {
			if (!is_secret(line) || line.n < TELLING_BYTES)
				continue;
			checked++;
			if (bytes_find(buf_bytes(&searched), bytes_from(line, strlen("#= "))))
				fail_msg("the search reads: %.*s", (int)line.n, line.p);
		}
	}
	assert_true(checked > 100);
}

static void forms_of_a_word_match(void **)
{
	static const struct {
		const char *typed, *word;
		enum stem_match match;
	} cases[] = {
	    {"leases", "Lease", STEM_SAME},    {"stopped", "stop", STEM_SAME},
	    {"retries", "retry", STEM_SAME},   {"compaction", "compacted", STEM_SAME},
	    {"watch", "watcher", STEM_PREFIX}, {"log", "login", STEM_DIFFERENT},
	    {"3.5", "3.6", STEM_DIFFERENT},    {"100", "1000", STEM_DIFFERENT},
	};
	struct bytes text = BYTES("--one_way 3.5. a.b");

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(
		    stem_compare(stem_of_word(bytes_of(cases[i].typed)), bytes_of(cases[i].word)),
		    cases[i].match);
	for (struct bytes words = BYTES("one way 3.5 a b"), word; bytes_split(&words, ' ', &word);)
		assert_true(bytes_eq(stems_next_word(&text), word));
	assert_int_equal(stems_next_word(&text).n, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(slow_each_line_shows_its_entry),
	    cmocka_unit_test(no_answer_is_searched),
	    cmocka_unit_test(forms_of_a_word_match),
	};

	setenv("XDG_DATA_HOME", "/nonexistent", 1); /* without the user's own demos */
	return cmocka_run_group_tests(tests, NULL, NULL);
}
