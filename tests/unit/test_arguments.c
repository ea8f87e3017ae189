/* The program's command line.  The first tests try every row of the table in every mode. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "modes/cli/cli.h"

enum { WORDS_MAX = 16 };

struct parsed {
	bool ok;
	struct arguments a;
	char *argv[WORDS_MAX];
	char text[512], error[512];
};

/* Parses a line whose words are separated by spaces. */
__attribute__((format(printf, 2, 3))) static bool parse(struct parsed *p, const char *format, ...)
{
	struct buf err = {0};
	int argc = 0;
	va_list ap;

	strcpy(p->text, "etcdscope ");
	va_start(ap, format);
	vsnprintf(p->text + strlen(p->text), sizeof p->text - strlen(p->text), format, ap);
	va_end(ap);
	for (char *word = strtok(p->text, " "); word; word = strtok(NULL, " "))
		p->argv[argc++] = word;
	p->argv[argc] = NULL;
	p->ok = arguments_parse(&p->a, argc, p->argv, &err);
	snprintf(p->error, sizeof p->error, "%s", buf_str(&err));
	buf_free(&err);
	return p->ok;
}

static const char *words_of(enum mode mode)
{
	if (mode == MODE_REAL_RUN)
		return "run --endpoints=first";
	return mode == MODE_SCREEN ? "" : mode_table[mode].name;
}

/* Returns a valid value that is not the default, in static storage. */
static const char *example_of(const struct option_row *row, enum mode mode)
{
	static char example[64];
	struct buf values = {0};

	if (row->example)
		return row->example;
	if (row->kind == OPTION_NUMBER || row->kind == OPTION_DURATION)
		return row->kind == OPTION_NUMBER ? "2" : "2s";
	if (row->kind == OPTION_SWITCH)
		return row->initial && strcmp(row->initial, "true") == 0 ? "false" : "true";
	if (strcmp(row->name, "check") == 0)
		return "off";
	option_put_values(&values, row);
	const char *last = strrchr(buf_str(&values), '|');
	/* A mode's name is the value most likely to be mistaken for something else. */
	snprintf(example, sizeof example, "%s",
		 last		    ? last + 1
		 : values.n	    ? buf_str(&values)
		 : mode == MODE_SIM ? "serve"
				    : "sim");
	buf_free(&values);
	return example;
}

/* Replaces pointers into the parsed text by a checksum of the word, so that results compare. */
static struct arguments comparable(const struct parsed *p)
{
	struct arguments a;

	memcpy(&a, &p->a, sizeof a);
	a.common.words = NULL;
	for (char *at = (char *)&a; at < (char *)(&a + 1); at += sizeof(uintptr_t)) {
		uintptr_t word, sum = 1;
		memcpy(&word, at, sizeof word);
		if (word - (uintptr_t)p->text >= sizeof p->text)
			continue;
		for (const char *c = p->text + (word - (uintptr_t)p->text); *c; c++)
			sum = sum * 31 + (unsigned char)*c;
		memcpy(at, &sum, sizeof sum);
	}
	return a;
}

static bool same(const struct parsed *p, const struct parsed *q)
{
	struct arguments a = comparable(p), b = comparable(q);

	return p->ok && q->ok && memcmp((char *)&a, (char *)&b, sizeof a) == 0;
}

static void expect_spelling(const struct parsed *want, enum mode mode, const char *option)
{
	struct parsed got;

	parse(&got, "%s %s", words_of(mode), option);
	if (!same(&got, want))
		fail_msg("%s %s: %s", words_of(mode), option, got.error);
	/* The value of the later --endpoints wins. */
	if (mode == MODE_REAL_RUN && strstr(option, "--endpoints"))
		return;
	parse(&got, "%s %s", option, words_of(mode));
	if (!same(&got, want))
		fail_msg("%s %s: %s", option, words_of(mode), got.error);
}

static void try_option(const struct option_row *row, enum mode mode)
{
	const char *value = row->value ? example_of(row, mode) : "";
	struct parsed without, want;
	char option[128];

	snprintf(option, sizeof option, "--%s%s%s", row->name, row->value ? "=" : "", value);
	assert_true(parse(&without, "%s", words_of(mode)));
	if (!parse(&want, "%s %s", words_of(mode), option) || same(&want, &without))
		fail_msg("%s %s has no effect: %s", words_of(mode), option, want.error);
	assert_int_equal(want.a.common.nwords, 0);
	if (mode != MODE_RUN || strcmp(row->name, "endpoints") != 0)
		assert_int_equal(want.a.mode, mode);
	expect_spelling(&want, mode, option);
	if (!row->is_optional) {
		snprintf(option, sizeof option, "--%s %s", row->name, value);
		expect_spelling(&want, mode, option);
	}
	for (int space = 0; row->letter && space <= 1; space++) {
		snprintf(option, sizeof option, "-%c%*s%s", row->letter, space, "", value);
		expect_spelling(&want, mode, option);
	}
}

static void every_option_works_in_every_spelling_and_place(void **)
{
	for (enum mode mode = 0; mode < MODE_COUNT; mode++)
		for (const struct option_row *row = option_table; row->name; row++)
			if (option_is_in(row, mode))
				try_option(row, mode);
}

static int count_meanings(enum mode mode, const char *name)
{
	int n = 0;

	for (const struct option_row *row = option_table; row->name; row++)
		n += option_is_in(row, mode) && strcmp(row->name, name) == 0;
	return n;
}

static void options_of_other_modes_are_rejected(void **)
{
	struct parsed p;

	for (enum mode mode = 0; mode < MODE_COUNT; mode++)
		for (const struct option_row *row = option_table; row->name; row++) {
			assert_in_range(count_meanings(mode, row->name), 0, 1);
			if (count_meanings(mode, row->name))
				continue;
			assert_false(parse(&p, "--%s=x %s", row->name, words_of(mode)));
			assert_non_null(strstr(p.error, "is not an option of"));
		}
}

static void expect_words(const char *line, enum mode mode, const char *words)
{
	struct buf got = {0};
	struct parsed p;

	assert_true(parse(&p, "%s", line));
	assert_int_equal(p.a.mode, mode);
	for (size_t i = 0; i < p.a.common.nwords; i++)
		buf_printf(&got, "%s%s", i ? " " : "", p.a.common.words[i]);
	assert_string_equal(buf_str(&got), words);
	buf_free(&got);
}

static void options_end_where_the_mode_says(void **)
{
	expect_words("run a --verify - b", MODE_RUN, "a - b");
	expect_words("run -- --verify --endpoints=x", MODE_RUN, "--verify --endpoints=x");
	expect_words("-- run --verify", MODE_RUN, "--verify");
	expect_words("run serve", MODE_RUN, "serve");
	expect_words("--check theme run", MODE_THEME, "run");
	expect_words("ctl -w json get a -w table", MODE_CTL, "get a -w table");
	expect_words("why --plain --help", MODE_WHY, "--plain --help");
	expect_words("why -- -h", MODE_WHY, "-- -h");
	expect_words("open a --plain get k --wal-dir w -w json -- --wal-dir", MODE_OPEN,
		     "a get k -w json -- --wal-dir");
}

static void errors_say_what_is_expected(void **)
{
	static const char *const cases[][2] = {
	    {"serve --recrd=x",
	     "unknown option --recrd: did you mean --record? see `etcdscope serve --help`"},
	    {"serve --record --plain", "--record requires a value: --record=FILE"},
	    {"serve --record -- true", "--record requires a value: --record=FILE"},
	    {"serve --control -- a.scope", "--control requires a value: --control=PATH"},
	    {"serve --record=", "--record requires a value: --record=FILE"},
	    {"serve --kube-nodes=101",
	     "invalid value --kube-nodes=101: expected a number from 1 to 100"},
	    {"run --cacert x y",
	     "--cacert is not an option of run: it applies to connect, run --endpoints"},
	    {"connect --cluster=maybe", "invalid value --cluster=maybe: expected true or false"},
	    {"connect --dial-timeout=0s",
	     "invalid value --dial-timeout=0s: expected a duration such as 5s"},
	    {"run --veri x",
	     "unknown option --veri: did you mean --verify? see `etcdscope --help`"},
	    {"sim --seed=5", "--seed is not an option of sim: it applies to demo, repl, run, open, "
			     "serve, theme; did you mean --seeds?"},
	    {"run --check=end x", "invalid value --check=end: expected off or step"},
	    {"-hx", "unknown option -x: see `etcdscope --help`"},
	};
	struct parsed p;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_false(parse(&p, "%s", cases[i][0]));
		assert_string_equal(p.error, cases[i][1]);
	}
}

static void the_environment_gives_defaults_to_connect_but_not_to_run(void **)
{
	struct parsed p;

	setenv("ETCDCTL_DIAL_TIMEOUT", "7s", 1);
	assert_true(parse(&p, "connect"));
	assert_int_equal(p.a.connect.dial_timeout_ms, 7000);
	assert_true(parse(&p, "run --endpoints=x"));
	assert_int_equal(p.a.connect.dial_timeout_ms, 5000);
	setenv("ETCDCTL_DIAL_TIMEOUT", "soon", 1);
	assert_true(parse(&p, "connect --dial-timeout=2s"));
	assert_int_equal(p.a.connect.dial_timeout_ms, 2000);
	assert_false(parse(&p, "connect"));
	assert_non_null(strstr(p.error, "$ETCDCTL_DIAL_TIMEOUT"));
	unsetenv("ETCDCTL_DIAL_TIMEOUT");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_option_works_in_every_spelling_and_place),
	    cmocka_unit_test(options_of_other_modes_are_rejected),
	    cmocka_unit_test(options_end_where_the_mode_says),
	    cmocka_unit_test(errors_say_what_is_expected),
	    cmocka_unit_test(the_environment_gives_defaults_to_connect_but_not_to_run),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
