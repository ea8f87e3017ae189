/* CLIENT shows a value whole, cuts it with a mark, or leaves its command out.  It never alters one. */
#include "support.h"

#include <stdio.h>

#include "../../suite/seed.h"
#include "base/prng.h"
#include "tui/panes/condense.h"

/* Each value has these marks around a text that looks like a key, an error or an event. */
#define BEGIN "<"
#define END ">"

static const char *const lookalikes[] = {"/srv/app/v2",
					 "x /srv/app/current",
					 "a=/srv/app/b",
					 "Error: etcdserver: mvcc: x",
					 "w1: DELETE /srv/app/a (mod 3)",
					 "a (create 2 mod 2)",
					 "{\"k\":\"/srv/app/x\"}",
					 "a → b; \"c\""};

enum { LOOKALIKES = sizeof lookalikes / sizeof *lookalikes };

/* The last lookalike, as a watch event quotes it. */
static const char quoted[] = "a → b; \\\"c\\\"";

static void load(struct rig *r, const char *text)
{
	struct scope script = {0};
	struct buf err = {0};

	rig_open_bare(r, 3);
	assert_true(scope_parse(&script, "values.scope", bytes_of(text), &err));
	assert_true(player_load(r->p, &script, &err));
	player_goto(r->p, 1, 0);
	scope_free(&script);
	buf_free(&err);
}

/* Appends row y of CLIENT without its spaces. */
static void put_client_row(struct buf *out, struct rig *r, int y)
{
	struct rect body = r->s.l.body[PANE_CLIENT];

	for (int x = body.x; x < body.x + body.w; x++) {
		char utf8[4];
		uint32_t code = canvas_at(&r->c, r->s.l.origin[PANE_CLIENT] + x, body.y + y)->code;

		if (code != ' ')
			buf_add(out, utf8, (size_t)utf8_encode(utf8, code));
	}
}

/* Appends the rows of CLIENT, without spaces and newlines, since a value may be wrapped. */
static void put_client(struct buf *out, struct rig *r, int columns, int rows)
{
	rig_draw(r, columns, rows);
	for (int y = 0; y < r->s.l.body[PANE_CLIENT].h; y++)
		put_client_row(out, r, y);
}

/* Does the text begin with a whole value, or with the start of one and the mark of a cut? */
static bool begins_with_value(const char *text, size_t *whole)
{
	for (size_t i = 0; i <= LOOKALIKES; i++) {
		const char *shown = text, *value = i < LOOKALIKES ? lookalikes[i] : quoted;

		while (*value && (*value == ' ' || *value == *shown))
			shown += *value++ != ' ';
		*whole += !*value && *shown == *END;
		if ((!*value && *shown == *END) || !strncmp(shown, "..", 2) ||
		    !strncmp(shown, "…", strlen("…")))
			return true;
	}
	return false;
}

static void put_random_step(struct buf *script, struct prng *g)
{
	buf_puts(script, "watch /srv --prefix --prev-kv\n#? What is stored?\n");
	for (uint64_t n = 1 + prng_below(g, 7); n > 0; n--) {
		const char *value = lookalikes[prng_below(g, LOOKALIKES)];
		int key = 'a' + (int)prng_below(g, 3);

		buf_printf(script, "put /srv/app/%c '" BEGIN "%s" END "'\n", key, value);
		if (prng_below(g, 2))
			buf_printf(script, "get /srv/app/%c\n", key);
		if (!prng_below(g, 4))
			buf_puts(script, "get /srv --prefix\n");
	}
}

static void values_are_whole_or_marked(void **)
{
	struct prng g = {test_seed(55)};
	size_t whole = 0;

	for (int i = 0; i < 60; i++) {
		struct buf script = {0}, pane = {0};
		struct rig r;

		put_random_step(&script, &g);
		load(&r, script.p);
		int rows = 20 + (int)prng_below(&g, 20);

		put_client(&pane, &r, 50 + (int)prng_below(&g, 70), rows);
		for (const char *at = buf_str(&pane); (at = strchr(at, *BEGIN));)
			if (!begins_with_value(++at, &whole))
				fail_msg("%s%s", script.p, buf_str(&r.picture));
		rig_close(&r);
		buf_free(&script);
		buf_free(&pane);
	}
	if (test_seed_is_default())
		assert_true(whole > 60);
}

static void client_has(const char *script, const char *text)
{
	struct buf pane = {0};
	struct rig r;

	load(&r, script);
	put_client(&pane, &r, 80, 24);
	if (!strstr(buf_str(&pane), text))
		fail_msg("no %s in\n%s", text, buf_str(&r.picture));
	rig_close(&r);
	buf_free(&pane);
}

static void a_path_as_a_value_keeps_its_prefix(void **)
{
	client_has("#? q\nput /srv/app/current /srv/app/v2\nput /srv/app/next /srv/app/v3\n"
		   "put /srv/app/old /srv/app/v1\nget /srv/app/current\nget /srv/app/next\n",
		   "current→/srv/app/v2");
}

static void a_value_that_occurs_in_the_command_is_kept(void **)
{
	client_has("put /routes/a /\nput /routes/b /auth\n#? q\nput a 1\nput b 1\nput c 1\n"
		   "put d 1\nget /routes --prefix\nput w 1\n",
		   "/routes/a//routes/b/auth");
}

static void only_the_keys_of_a_command_are_shortened(void **)
{
	static const char *const cases[][2] = {
	    {"put /srv/app/a /srv/app/b", "put a /srv/app/b"},
	    {"as x put --lease 7 /srv/app/a '/srv/app/\"b\"'",
	     "as x put --lease 7 a '/srv/app/\"b\"'"},
	    {"txn if 'value(\"/srv/a\") = \"/srv/b\"' then 'put /srv/a /srv/c'",
	     "txn if value(a) = /srv/b then put a /srv/c"},
	    {"txn\nmod(\"/srv/a\") > \"0\"\n\nput /srv/a /srv/c\nend",
	     "txn  mod(a) > 0  put a /srv/c  end"}};
	struct buf line = {0};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		condense_command(&line, bytes_of(cases[i][0]), 1);
		assert_string_equal(buf_str(&line), cases[i][1]);
	}
	buf_free(&line);
}

/* Otherwise what such a command causes would seem to follow from the one before it. */
static void signals_and_timeouts_stay_among_the_earlier_commands(void **)
{
	static const char *const commands[] = {"interrupt r1", "terminate r1", "timeout S2",
					       "kill r1"};

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		struct rig rig;
		char typed[40];

		rig_open_bare(&rig, 3);
		rig_type_each(&rig, "lock m &; lock m &; put a 1");
		rig_type(&rig, commands[i]);
		rig_type(&rig, "get a");
		rig_draw(&rig, 200, 55);
		snprintf(typed, sizeof typed, "> %s", commands[i]);
		if (!rig_shows(&rig, typed))
			fail_msg("CLIENT lacks %s", commands[i]);
		rig_close(&rig);
	}
}

static void a_long_command_continues_before_its_reply(void **)
{
	struct rig r;

	rig_open_demo(&r, 6);
	player_goto(r.p, 2, 0);
	assert_contains(rig_draw(&r, 80, 24), "leader' → SUCCESS  OK\n");
	player_goto(r.p, 4, 0);
	assert_contains(rig_draw(&r, 80, 24), " → FAILURE  node-a\n");
	player_goto(r.p, 9, 0);
	assert_contains(rig_draw(&r, 80, 24), " > …; as node-b txn if");
	assert_contains(buf_str(&r.picture), " → SUCCESS  OK\n");
	rig_close(&r);
}

static void an_event_has_letters_beyond_ascii(void **)
{
	client_has("put é 'José M'\n#? q\nwatch é --rev=2\n", "w1:PUT\"é\"\"JoséM\"");
	client_has("put k я\ndel k\n#? q\nwatch k --rev=3 --prev-kv\n", "prev\"я\")");
}

static void an_event_keeps_other_escapes(void **)
{
	static const char *const typed_and_shown[][2] = {
	    {"\"é\\x1b\\n\\xff\\xc2\\x9b\\xe2\\x80\\xae\"", "k\"é\\x1b\\n\\xff\\u009b\\u202e\""},
	    {"'\\xc3\\xa9'", "k\\xc3\\xa9("},
	    {"'a\"\\xc3\\xa9\"'", "ka\"\\xc3\\xa9\"("},
	    {"'\"\\xc3\\xa9\"'", "k\"\\\"\\\\xc3\\\\xa9\\\"\""},
	    {"'`a`'", "k`a`("}};
	char script[128];

	for (size_t i = 0; i < sizeof typed_and_shown / sizeof *typed_and_shown; i++) {
		snprintf(script, sizeof script, "put k %s\n#? q\nwatch k --rev=2\n",
			 typed_and_shown[i][0]);
		client_has(script, typed_and_shown[i][1]);
	}
	client_has("put k 'w1: PUT k \"\\xc3\\xa9\"'\n#? q\nget k\n", "kw1:PUTk\"\\xc3\\xa9\"");
}

/* The padding moves the end of what the screen reads through each byte of a letter's escapes. */
static void a_long_event_has_letters_up_to_the_mark_of_its_cut(void **)
{
	for (int padding = 1; padding <= 16; padding++) {
		struct buf commands = {0}, pane = {0};
		struct rig r;

		buf_printf(&commands,
			   "put k%0*d @repeat(2000,𝑥); watch k --prefix --rev=2; put b 1", padding,
			   0);
		rig_open_bare(&r, 3);
		rig_type_each(&r, commands.p);
		put_client(&pane, &r, 200, 55);
		assert_contains(buf_str(&pane), "𝑥𝑥𝑥…");
		rig_close(&r);
		buf_free(&commands);
		buf_free(&pane);
	}
}

static void the_prompts_of_txn_leave_room_for_its_result(void **)
{
	static const struct {
		const char *command, *result;
	} cases[] = {
	    {"txn -i\nversion(\"c\") = \"1\"\n\nput c 1\n\nput d 1\n\nend", "FAILURE"},
	    {"txn -i\nversion(\"c\") = \"0\"\n\nput c 1\n\n\nend", "SUCCESS"},
	    {"txn --interactive &\n\nput c 1\n\n\nend", "SUCCESS"},
	    {"txn -i\n\nfetch c\n\n\nend", "Error:"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf pane = {0};
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type(&r, "set etcd 3.6");
		rig_type(&r, cases[i].command);
		put_client(&pane, &r, 80, 24);
		assert_contains(pane.p, cases[i].result);
		assert_lacks(pane.p, "compares:");
		assert_contains(buf_str(&player_shell(r.p)->out), "compares:\nsuccess requests");
		rig_close(&r);
		buf_free(&pane);
	}
	client_has("#? q\nput a compares:\nget a\n", "getaacompares:");
}

/* The other request is pending, or responds before or after the get. */
static void a_value_shares_no_row_with_another_request(void **)
{
	static const char *const steps[] = {
	    "partition S3; put b 1 --endpoints=S3 &; get a",
	    "partition S3; put b 1 --endpoints=S3 &; get a | tail -1",
	    "partition S3; put b 1 --endpoints=S3 &; txn if 'mod(\"a\") > \"0\"' then 'get a'",
	    "pause-member S3; get a --endpoints=S3 &; put b 1 --endpoints=S3 &; resume-member S3",
	    "pause-member S3; put b 1 --endpoints=S3 &; get a --endpoints=S3 &; resume-member S3",
	    "net --delay=50ms; put b 1 &; wait 0.01; get a &; wait 1",
	};
	size_t values = 0;

	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type(&r, "put a VALUE");
		rig_type_each(&r, steps[i]);
		for (int columns = 50; columns <= 110; columns += 30) {
			rig_draw(&r, columns, 24);
			struct rect body = r.s.l.body[PANE_CLIENT];

			for (int y = body.y; y < body.y + body.h; y++)
				if (strstr(rig_row(&r, y), "VALUE")) {
					assert_lacks(strstr(rig_row(&r, y), "VALUE"), "put b");
					assert_lacks(rig_row(&r, y), ": OK");
					values++;
				}
		}
		rig_close(&r);
	}
	assert_true(values > 0);
}

/* Each request below shows at most one of these, and no background command contains one. */
static const char *const signs_of_a_request[] = {"VALUE", "Z/", "keepalived", "waiting", "Error:"};

static int count_in(const char *text, const char *part)
{
	int n = 0;

	for (; (text = strstr(text, part)); text++)
		n++;
	return n;
}

/* Each command has a key of its own, and S3 is paused. */
static void put_background_commands(struct buf *script, struct prng *g)
{
	static const char *const commands[][2] = {
	    {"watch ", " --rev=2 --endpoints=S3 &"},
	    {"watch ", " --rev=2 --endpoints=S3 | cat &"},
	    {"get ", " --endpoints=S3 &"},
	    {"get ", " --endpoints=S3 | tail -1 &"},
	    {"put ", "x 1 --endpoints=S3 &"},
	    {"lock ", "Z --endpoints=S3 &"},
	    {"elect eZ -l --endpoints=S3 --dial-timeout=", "s &"},
	    {"lease keep-alive --once --endpoints=S3 ", " &"}};

	for (uint64_t n = 2 + prng_below(g, 3); n > 0; n--) {
		const char *const *command =
		    commands[prng_below(g, sizeof commands / sizeof *commands)];

		buf_printf(script, "%s%d%s\n", command[0], (int)n, command[1]);
	}
}

/* A packed row may have several commands, each followed by an arrow and its own reply.  Returns the
 * number of requests in CLIENT. */
static int assert_one_request_a_row(struct rig *r, const char *script)
{
	int total = 0;

	for (int y = 0; y < r->s.l.body[PANE_CLIENT].h; y++) {
		struct buf row = {0};

		put_client_row(&row, r, y);
		for (char *reply = row.p, *next; reply; reply = next) {
			int requests = 0;

			if ((next = strstr(reply, "→")))
				*next++ = 0;
			for (size_t i = 0;
			     i < sizeof signs_of_a_request / sizeof *signs_of_a_request; i++)
				requests += count_in(reply, signs_of_a_request[i]);
			if (requests > 1 || count_in(reply, "&:") > 1)
				fail_msg("%s%s", script, buf_str(&r->picture));
			total += requests;
		}
		buf_free(&row);
	}
	return total;
}

static void no_row_joins_the_output_of_two_commands(void **)
{
	static const char *const endings[] = {"",
					      "resume-member S3\n",
					      "get 1\n",
					      "elect eZ a &\n",
					      "resume-member S3\nelect eZ a &\n",
					      "wait 6\n"};
	static const int sizes[][2] = {{50, 20}, {80, 24}, {100, 30}, {200, 55}};
	struct prng g = {test_seed(56)};
	int requests = 0;

	for (int i = 0; i < 24; i++) {
		struct buf script = {0};
		struct rig r;

		buf_puts(&script, i % 2 ? "#?\n" : "");
		for (int key = 1; key <= 4; key++)
			buf_printf(&script, "lease grant 60\nput %d VALUE\n", key);
		buf_puts(&script,
			 i % 2 ? "#? Who responds?\npause-member S3\n" : "pause-member S3\n");
		put_background_commands(&script, &g);
		buf_puts(&script, endings[prng_below(&g, sizeof endings / sizeof *endings)]);
		load(&r, script.p);
		player_seek(r.p, player_end(r.p));
		for (size_t k = 0; k < sizeof sizes / sizeof *sizes; k++) {
			rig_draw(&r, sizes[k][0], sizes[k][1]);
			requests += assert_one_request_a_row(&r, script.p);
		}
		rig_close(&r);
		buf_free(&script);
	}
	assert_true(requests > 0);
}

static void a_candidate_and_an_observer_both_show_the_leader(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "elect e -l &; elect e a &");
	assert_contains(rig_draw(&r, 80, 24),
			" > elect e a &\n   e/2  a\n   elect e -l &: e/2  a\n");
	rig_close(&r);
}

static void each_command_of_a_watch_has_its_own_row(void **)
{
	static const char *const cases[][2] = {
	    {"watch a -- get a; watch a -- get a; put a 1", "   OK\n   get a: a  1 … more"},
	    {"watch a -- put b 2 --endpoints=S3; pause-member S3; put a 1", "   OK\n   put b 2 "},
	    {"lease grant 3; put a 1 --lease=1; watch a -- put b 2; wait 5",
	     "(mod 3)\n   put b 2: OK\n"}};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, cases[i][0]);
		assert_contains(rig_draw(&r, 80, 40), cases[i][1]);
		rig_close(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_long_command_continues_before_its_reply),
	    cmocka_unit_test(values_are_whole_or_marked),
	    cmocka_unit_test(a_value_shares_no_row_with_another_request),
	    cmocka_unit_test(no_row_joins_the_output_of_two_commands),
	    cmocka_unit_test(a_candidate_and_an_observer_both_show_the_leader),
	    cmocka_unit_test(each_command_of_a_watch_has_its_own_row),
	    cmocka_unit_test(a_path_as_a_value_keeps_its_prefix),
	    cmocka_unit_test(the_prompts_of_txn_leave_room_for_its_result),
	    cmocka_unit_test(a_value_that_occurs_in_the_command_is_kept),
	    cmocka_unit_test(only_the_keys_of_a_command_are_shortened),
	    cmocka_unit_test(signals_and_timeouts_stay_among_the_earlier_commands),
	    cmocka_unit_test(an_event_has_letters_beyond_ascii),
	    cmocka_unit_test(an_event_keeps_other_escapes),
	    cmocka_unit_test(a_long_event_has_letters_up_to_the_mark_of_its_cut),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
