/* Renaming the keys and values of a session changes only those words on the screen.
 * Usage: test_renaming [SESSIONS] */
#include "support.h"

#include <stdio.h>
#include <stdlib.h>

#include "../../suite/seed.h"

enum { COMMANDS = 10, NAMES = 3 };

static unsigned long sessions = 20;

/* Both sets have the same lengths and order, but only in the first does one name begin with another. */
static const char *const names[2][NAMES] = {{"Q", "QQ", "Z"}, {"J", "XJ", "Y"}};

/* $0 to $2 are the names, and $? is a random one.  $1 is no key, because prefixes of keys do matter. */
static const char *const templates[] = {"put $0 $?",
					"put $0 $?",
					"put $2 $?",
					"put $0 $? &",
					"get $0",
					"del $0",
					"watch $0",
					"watch $2 -- put $0 $?",
					"txn then 'put $0 $?'",
					"lock m -- put $0 $?",
					"kill S2 S3",
					"restart S2",
					"stepping on",
					"step 3",
					"wait 3"};

struct twins {
	struct rig rigs[2];
	struct buf typed; /* the first one's session, for a failure's message */
};

static void open_twins(struct twins *t)
{
	t->typed = (struct buf){0};
	rig_open_bare(&t->rigs[0], 3);
	rig_open_bare(&t->rigs[1], 3);
}

static void close_twins(struct twins *t)
{
	rig_close(&t->rigs[0]);
	rig_close(&t->rigs[1]);
	buf_free(&t->typed);
}

/* Types a command, and draws the screen with `#` for each letter of a name. */
static void type_renamed(struct rig *r, const char *template, const char *const *set)
{
	struct command_line line = {0};
	struct buf command = {0}, out = {0};

	for (const char *p = template; *p; p++)
		if (*p == '$')
			buf_puts(&command, set[*++p - '0']);
		else
			buf_putc(&command, *p);
	assert_true(command_line_read(&line, buf_bytes(&command), &out));
	assert_int_equal(player_line(r->p, &line, &out, &out), SHELL_OK);
	rig_draw(r, 100, 30);
	for (char *p = r->picture.p; (p = strpbrk(p, "QZJXY"));)
		*p = '#';
	command_line_free(&line);
	buf_free(&command);
	buf_free(&out);
}

static void type_and_compare(struct twins *t, const char *template)
{
	buf_printf(&t->typed, "%s; ", template);
	type_renamed(&t->rigs[0], template, names[0]);
	type_renamed(&t->rigs[1], template, names[1]);
	if (strcmp(t->rigs[0].picture.p, t->rigs[1].picture.p) == 0)
		return;
	printf("%s\n%s\n", t->rigs[0].picture.p, t->rigs[1].picture.p);
	fail_msg("the screens differ after %s", t->typed.p);
}

static void a_command_is_not_taken_for_one_that_contains_its_text(void **)
{
	static const char *const cases[][5] = {
	    {"put $0 $0", "watch $2 -- put $0 $1"},
	    {"kill S2 S3", "stepping on", "put $0 $0", "put $0 $1"},
	    {"kill S2 S3", "put $0 $0 &", "put $0 $1"}};
	struct twins t;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		open_twins(&t);
		for (const char *const *command = cases[i]; *command; command++)
			type_and_compare(&t, *command);
		close_twins(&t);
	}
}

static void random_sessions_differ_only_in_their_names(void **)
{
	struct buf template = {0};
	struct twins t;

	for (unsigned long seed = 1; seed <= sessions; seed++) {
		struct prng prng = {test_seed(seed)};

		open_twins(&t);
		for (int i = 0; i < COMMANDS; i++) {
			buf_clear(&template);
			buf_puts(
			    &template,
			    templates[prng_below(&prng, sizeof templates / sizeof *templates)]);
			for (char *p = template.p; (p = strchr(p, '?'));)
				*p = (char)('0' + prng_below(&prng, NAMES));
			type_and_compare(&t, template.p);
		}
		close_twins(&t);
	}
	buf_free(&template);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_command_is_not_taken_for_one_that_contains_its_text),
	    cmocka_unit_test(random_sessions_differ_only_in_their_names)};

	sessions = argc > 1 ? strtoul(argv[1], NULL, 10) : sessions;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
