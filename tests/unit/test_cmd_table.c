/* The table of commands: names and their short forms, flags, help, completion and hints. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "shell/interpreter/syntax/parse.h"
#include "shell_help.h"
#include "shell/interpreter/screen_setting.h"
#include "tui/screen/keys.h"
#include "shell/paste/paste.h"

static size_t split(const char *line, struct bytes *words)
{
	size_t n = 0;

	for (const char *p = line; *p && n < 8;) {
		size_t len = strcspn(p, " ");
		words[n++] = (struct bytes){p, len};
		p += len + (p[len] == ' ');
	}
	return n;
}

/* The name that a line's words find, or "! message". */
static const char *found(struct buf *out, const char *line)
{
	struct bytes words[8];
	size_t n = split(line, words), used;

	buf_clear(out);
	struct buf err = {0};
	const struct command_row *row = command_find(words, n, &used, &err);
	if (row)
		buf_printf(out, "%s %zu", row->name, used);
	else
		buf_printf(out, "! %s", buf_str(&err));
	buf_free(&err);
	return buf_str(out);
}

static void names_and_short_names(void **)
{
	static const char *const pairs[][2] = {
	    {"put", "put 1"},
	    {"p", "put 1"},
	    {"compact", "compaction 1"},
	    {"compac", "compaction 1"},
	    {"lease grant", "lease grant 2"},
	    {"lease g 60", "lease grant 2"},
	    {"le rev 1", "lease revoke 2"},
	    {"lease t", "lease timetolive 2"},
	    {"w", "watch 1"},
	    {"watcher", "watcher 1"},
	    {"wai", "wait 1"},
	    {"en st", "endpoint status 2"},
	    {"endpoint ha", "endpoint hashkv 2"},
	    {"t", "txn 1"},
	    {"mov", "move-leader 1"},
	    {"step", "step 1"},
	    {"stepp", "stepping 1"},
	    {"exit", "quit 1"},
	    {"part", "partition 1"},
	};
	struct buf out = {0};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
		assert_string_equal(found(&out, pairs[i][0]), pairs[i][1]);
	buf_free(&out);
}

/* etcdctl has make-mirror, member, migrate and move-leader; defrag and del; endpoint and elect. */
static void ambiguous_and_unknown_names(void **)
{
	static const char *const lines[][2] = {
	    {"m", "ambiguous"},
	    {"de", "ambiguous"},
	    {"e", "ambiguous"},
	    {"pit", "did you mean put?"},
	    {"sliip", "unknown command \"sliip\""},
	    {"lease", "needs a subcommand: expected grant, "},
	    {"lease x", "unknown command \"lease x\": expected grant, "},
	    {"endpoint h", "health, hashkv"},
	    {"make-mirror a", "is not simulated"},
	    {"snapshot x", "save, status, restore"},
	    {"qitu", "unknown command"},
	    {"hlep", "did you mean help?"},
	    {"foo", "\"foo\": `help` lists"}, /* two of three letters are wrong in goto */
	    {"partiton", "did you mean partition?"},
	    {"unlock", "`interrupt r1`"},
	    {"unpartition", "`heal`"},
	    {"status", "`show members`"},
	    {"slow S3", "`net S3 --delay=50ms`, `disk S3 --delay=20ms` or `stall w1`"},
	    {"slow w2", "`disk S1 --delay=20ms` or `stall w2`"},
	    {"revive S2", "`restart S2`"},
	    {"log", "`show S1`"},
	    {"load", "`demo FILE`"},
	    {"PUT", "did you mean put?"},
	    {"grant", "did you mean lease grant?"},
	    {"terminat3", "`help` lists"}, /* a hidden command is not suggested */
	};
	struct buf out = {0};

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		const char *got = found(&out, lines[i][0]);
		assert_memory_equal(got, "! ", 2);
		assert_non_null(strstr(got, lines[i][1]));
	}
	buf_free(&out);
}

static const struct command_row *row_of(const char *line)
{
	struct bytes words[8];
	size_t n = split(line, words), used;
	struct buf err = {0};
	const struct command_row *row = command_find(words, n, &used, &err);

	buf_free(&err);
	assert_non_null(row);
	return row;
}

/* "[arg][arg] --flag=number" of what was set, or pflag's text. */
static const char *parsed(struct buf *out, const char *line)
{
	struct bytes words[8];
	size_t n = split(line, words);
	struct parsed p = {0};
	struct buf err = {0};
	const struct command_row *row = row_of(line);

	buf_clear(out);
	if (parse_flags(&p, row, words + 1, n - 1, &err)) {
		for (size_t i = 0; i < p.args.n; i++)
			buf_printf(out, "[%.*s]", (int)p.args.v[i].n, p.args.v[i].p);
		for (size_t i = 0; i < row->nflags; i++)
			if (p.own[i].set)
				buf_printf(out, " %s=%.*s", row->flags[i].name,
					   (int)p.own[i].text.n, p.own[i].text.p);
		for (size_t i = 0; i < GLOBAL_COUNT; i++)
			if (p.global[i].set)
				buf_printf(out, " %s=%.*s", global_flags[i].name,
					   (int)p.global[i].text.n, p.global[i].text.p);
	} else {
		buf_put_bytes(out, buf_bytes(&err));
	}
	buf_free(&err);
	parsed_free(&p);
	return buf_str(out);
}

static void flags(void **)
{
	static const char *const pairs[][2] = {
	    {"get k --rev=3", "[k] rev=3"},
	    {"get --rev 3 k", "[k] rev=3"},
	    {"get k -w json", "[k] write-out=json"},
	    {"get k -wjson", "[k] write-out=json"},
	    {"get k -w=json", "[k] write-out=json"},
	    {"get k --prefix", "[k] prefix=true"},
	    {"get k --prefix=false", "[k] prefix=false"},
	    {"get k --prefix false", "[k][false] prefix=true"},
	    {"get -- --rev=2 -x", "[--rev=2][-x]"},
	    {"get - k", "[-][k]"},
	    {"get k --rev=2 --rev=5", "[k] rev=5"},
	    {"get k --foo", "unknown flag: --foo"},
	    {"get k --foo=1", "unknown flag: --foo"},
	    {"get k -x", "unknown shorthand flag: 'x' in -x"},
	    {"get k -xw", "unknown shorthand flag: 'x' in -xw"},
	    {"txn -iw", "flag needs an argument: 'w' in -w"},
	    {"txn -iw json", " interactive=true write-out=json"},
	    {"get k --rev", "flag needs an argument: --rev"},
	    {"get k --=3", "bad flag syntax: --=3"},
	    {"get k ---rev", "bad flag syntax: ---rev"},
	    {"get k --command-timeout=5", "invalid argument \"5\" for \"--command-timeout\" flag: "
					  "time: missing unit in duration \"5\""},
	    {"txn -i=x", "invalid argument \"x\" for \"-i, --interactive\" flag: "
			 "strconv.ParseBool: parsing \"x\": invalid syntax"},
	    {"kill S1 --endpoints=S2", "unknown flag: --endpoints"},
	};
	struct buf out = {0};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
		assert_string_equal(parsed(&out, pairs[i][0]), pairs[i][1]);
	buf_free(&out);
}

/* Every row can be found by its name, explains itself, and its example begins with it. */
/* Replaces each line break, with the indentation after it, by one space. */
static void unwrap(struct buf *text)
{
	struct buf joined = {0};

	for (const char *c = buf_str(text); *c; c += *c == '\n' ? 1 + strspn(c + 1, " ") : 1)
		buf_putc(&joined, *c == '\n' ? ' ' : *c);
	buf_free(text);
	*text = joined;
}

static void every_row_is_complete(void **)
{
	assert_int_equal(global_flag_count(), GLOBAL_COUNT);
	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *r = command_at(i);
		struct buf help = {0};

		assert_ptr_equal(row_of(r->name), r);
		assert_true(strncmp(r->usage, r->name, strlen(r->name)) == 0);
		assert_ptr_equal(row_of(r->example), r->removed ? row_of("etcdutl") : r);
		assert_true(r->nflags <= OWN_FLAGS_MAX);
		assert_int_equal(r->run != NULL, r->layer != LAYER_QUIT);
		for (size_t k = 0; k < r->nflags; k++)
			assert_true(r->flags[k].name && r->flags[k].help);
		command_help(bytes_of(r->name), &help, 35);
		assert_non_null(strstr(buf_str(&help), r->example));
		unwrap(&help);
		assert_non_null(strstr(buf_str(&help), r->summary));
		buf_free(&help);
	}
}

/* Examples work on a cluster in the start state (or say so with etcd's own words). */
static void examples_run(void **)
{
	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *r = command_at(i);
		struct shell *s = shell_with(3);
		const char *got = say(s, r->example);

		if (r->layer == LAYER_SHELL)
			assert_true(got[0] != '!');
		else
			assert_non_null(strstr(got, "does not act on a cluster"));
		assert_null(strstr(got, "unknown flag"));
		assert_null(strstr(got, ": expected `"));
		shell_free(s);
	}
}

static const char *complete(struct buf *out, struct shell *s, const char *line)
{
	size_t start;

	buf_clear(out);
	command_complete(s, bytes_of(line), strlen(line), &start, out);
	assert_true(start <= strlen(line));
	return buf_str(out);
}

static void completion(void **)
{
	struct shell *s = shell_with(3);
	struct buf out = {0};

	say(s, "put /registry/a 1");
	say(s, "put /registry/b 1");
	say(s, "put '/registry/with space' 1");
	say(s, "lease grant 60");
	say(s, "watch /registry/a");
	assert_string_equal(complete(&out, s, "ge"), "get\n");
	assert_string_equal(complete(&out, s, "lease t"), "timetolive\n");
	assert_string_equal(complete(&out, s, "get /reg"), "/registry/a\n/registry/b\n");
	assert_string_equal(complete(&out, s, "get /registry/b"), "/registry/b\n");
	assert_string_equal(complete(&out, s, "kill "), "S1\nS2\nS3\nleader\nfollower\n");
	say(s, "as c1-worker grpc S1 -- get a");
	say(s, "as c1-worker grpc S1 -- watch b");
	assert_string_equal(complete(&out, s, "cut c"), "client\nc1-worker\n");
	assert_string_equal(complete(&out, s, "follow c"), "c1-worker\n");
	say(s, "unwatch w2");
	assert_string_equal(complete(&out, s, "kill S1 S2"), "S2\n");
	assert_string_equal(complete(&out, s, "lease revoke "), "1\n");
	assert_string_equal(complete(&out, s, "unwatch "), "w1\n");
	assert_string_equal(complete(&out, s, "get a --pri"), "--print-value-only\n");
	assert_string_equal(complete(&out, s, "get a -w "), "simple\njson\nfields\ntable\n");
	assert_string_equal(complete(&out, s, "get a --write-out=j"), "--write-out=json\n");
	assert_string_equal(complete(&out, s, "put a b --endpoints=S"),
			    "--endpoints=S1\n--endpoints=S2\n--endpoints=S3\n");
	assert_string_equal(complete(&out, s, "set leader-s"), "leader-send\n");
	assert_string_equal(complete(&out, s, "as node-a pu"), "put\n");
	assert_string_equal(complete(&out, s, "focus "),
			    "client\nmembers\nwatch\nleases\nstore\nstory\ntrace\nstage\n");
	assert_string_equal(complete(&out, s, "demo 29"), "29\n");
	assert_string_equal(complete(&out, s, "demo i15"), "i15\n");
	assert_string_equal(complete(&out, s, "demo cou"), "course\n");
	assert_string_equal(complete(&out, s, "zoom t"), "trace\n");
	assert_string_equal(complete(&out, s, "show st"), "store\nstory\n");
	assert_string_equal(complete(&out, s, "show S"), "S1\nS2\nS3\n");
	assert_string_equal(complete(&out, s, "show metrics S"), "S1\nS2\nS3\n");
	assert_string_equal(complete(&out, s, "show locks S"), "");
	assert_string_equal(complete(&out, s, "nonsense x"), "");
	assert_string_equal(complete(&out, s, "termi"), "");
	assert_string_equal(complete(&out, s, "partition S1,S"), "S1,S1\nS1,S2\nS1,S3\n");
	assert_string_equal(complete(&out, s, "get a --endpoints=S1,l"), "--endpoints=S1,leader\n");
	assert_string_equal(complete(&out, s, "etcdctl lease gr"), "grant\n");
	assert_string_equal(complete(&out, s, "./etcdctl --endpoints S1 -w json pu"), "put\n");
	assert_string_equal(complete(&out, s, "etcdctl --endp"), "--endpoints=\n");
	assert_string_equal(complete(&out, s, "new --memb"), "--members=\n");
	assert_string_equal(complete(&out, s, "new --store="), "--store=etcd\n--store=kine\n");
	assert_string_equal(complete(&out, s, "help quor"), "quorum\n");
	assert_string_equal(complete(&out, s, "help lease gr"), "grant\n");
	assert_string_equal(complete(&out, s, "set theme da"), "dark\n");
	assert_string_equal(complete(&out, s, "source tests/unit/test_cmd_tab"),
			    "tests/unit/test_cmd_table.c\n");
	assert_string_equal(complete(&out, s, "save theme"), "themes/\n");
	say(s, "lock m &");
	assert_string_equal(complete(&out, s, "interrupt "), "r6\n");
	say(s, "as holder lock n &");
	say(s, "as hearer watch n");
	say(s, "as half lock o &");
	say(s, "as half lock o &");
	assert_string_equal(complete(&out, s, "kill h"), "holder\n");
	assert_string_equal(complete(&out, s, "pause h"), "holder\nhearer\n");
	assert_string_equal(complete(&out, s, "resume h"), "hearer\nholder\n");
	assert_string_equal(complete(&out, s, "interrupt h"), "holder\n");
	assert_string_equal(complete(&out, s, "terminate h"), "holder\n");
	assert_string_equal(complete(&out, s, "drop h"), "hearer\n");
	assert_string_equal(complete(&out, s, "why h"), "hearer\nholder\n");
	shell_free(s);
	buf_free(&out);
}

/* If `values` lists only words, such as "on|off", the first of them must be offered. */
static void complete_setting(struct shell *s, const char *name, const char *values)
{
	static const char *const formats[][2] = {{"set ", " "}, {"new --", "="}};
	struct buf line = {0}, out = {0};

	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
		buf_clear(&line);
		buf_printf(&line, "%s%s%s", formats[i][0], name, formats[i][1]);
		complete(&out, s, line.p);
		if (!values)
			assert_string_equal(buf_str(&out), "");
		else if (strchr(values, '|') && !strstr(values, ".."))
			assert_true(bytes_find(buf_bytes(&out),
					       (struct bytes){values, strcspn(values, "|")}));
		buf_puts(&line, "pods/");
		assert_string_equal(complete(&out, s, line.p), "");
	}
	buf_free(&line);
	buf_free(&out);
}

static void completion_after_every_setting(void **)
{
	struct shell *s = shell_with(3);

	for (const struct screen_setting *row = screen_settings; row->name; row++)
		complete_setting(s, row->name, row->offered ? row->offered : row->values);
	for (size_t i = 0; i < config_nlisted(); i++)
		complete_setting(s, config_setting(i)->name, config_setting(i)->values);
	shell_free(s);
}

/* Only migrated recordings of `serve` need this setting. */
static void fault_model_is_accepted_but_not_shown(void **)
{
	static const char *const completed[] = {"set ", "new --", "help fa"};
	static const char *const typed[] = {"set", "help set", "help migrated", "set fault-mode"};
	struct shell *s = shell_with(3);
	struct buf out = {0};

	say(s, "set fault-model simple");
	assert_true(s->w->cfg.simple_faults);
	for (size_t i = 0; i < sizeof completed / sizeof *completed; i++)
		assert_null(strstr(complete(&out, s, completed[i]), "fault-model"));
	for (size_t i = 0; i < sizeof typed / sizeof *typed; i++)
		assert_null(strstr(say(s, typed[i]), "fault-model"));
	shell_free(s);
	buf_free(&out);
}

static void hints(void **)
{
	static const char *const pairs[][2] = {
	    {"put", " [options] <key> <value>"},
	    {"put ", "[options] <key> <value>"},
	    {"put a", " <value>"},
	    {"put a ", "<value>"},
	    {"put a b", ""},
	    {"zz", ""},
	    {"", ""},
	    {"lease grant ", "<ttl>"},
	    {"kill ", "[--power | --term] [--at=POINT] <member>... | kill <rN | client>"},
	    {"kill S", " <member>..."},
	    {"kill S1 S2", " <member>..."},
	    {"cut S1", " <end> [--oneway]"},
	    {"cut S1 S2", " [--oneway]"},
	};

	for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		struct buf out = {0};
		command_hint(bytes_of(pairs[i][0]), &out);
		assert_string_equal(buf_str(&out), pairs[i][1]);
		buf_free(&out);
	}
}

static void every_key_action_can_be_typed(void **)
{
	for (size_t i = 0; i < key_count(); i++) {
		if (!key_table[i].command)
			continue;
		struct bytes command = bytes_of(key_table[i].command);
		assert_true(pasted_is_own(command));
		assert_non_null(command_row_of(command));
		/* Prose such as "go to" would pass as an abbreviation. */
		assert_true(bytes_starts(command, bytes_of(command_row_of(command)->name)));
	}
	for (const struct screen_setting *s = screen_settings; s->name; s++)
		if (s->command)
			assert_int_equal(row_of(s->command)->layer, LAYER_SCREEN);
}

static void a_mode_hides_the_commands_of_others(void **)
{
	struct shell *s = shell_with(3);
	struct buf out = {0};

	command_set_mode(IN_CONNECT);
	assert_non_null(strstr(say(s, "k S1"), "kill is not available"));
	assert_string_equal(complete(&out, s, "kil"), "");
	assert_string_equal(complete(&out, s, "them"), "theme\n");
	command_help(BYTES(""), &out, 35);
	assert_null(strstr(buf_str(&out), "partition"));
	command_set_mode(IN_SIMULATOR);
	buf_free(&out);
	shell_free(s);
}

static void settings_take_the_durations_that_wait_takes(void **)
{
	struct shell *s = shell_with(3);

	assert_string_equal(say(s, "set watch-progress-notify-interval 1.5s"), "");
	assert_string_equal(say(s, "set watch-progress-notify-interval"), "1s500ms\n");
	shell_free(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(names_and_short_names),
	    cmocka_unit_test(ambiguous_and_unknown_names),
	    cmocka_unit_test(flags),
	    cmocka_unit_test(every_row_is_complete),
	    cmocka_unit_test(examples_run),
	    cmocka_unit_test(completion),
	    cmocka_unit_test(completion_after_every_setting),
	    cmocka_unit_test(fault_model_is_accepted_but_not_shown),
	    cmocka_unit_test(hints),
	    cmocka_unit_test(settings_take_the_durations_that_wait_takes),
	    cmocka_unit_test(every_key_action_can_be_typed),
	    cmocka_unit_test(a_mode_hides_the_commands_of_others),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
