/* The search for the command that made a revision, across narration, new clusters and restores. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/memory/collector.h"
#include "session/player/origin.h"
#include "session/player/player.h"

static struct player *run_script(const char *text)
{
	struct config cfg;
	struct scope script;
	struct buf err = {};

	config_init(&cfg);
	struct player *p = player_new(&cfg);

	assert_true(scope_parse(&script, "test.scope", bytes_of(text), &err));
	assert_true(player_load(p, &script, &err));
	scope_free(&script);
	assert_true(player_seek(p, player_end(p)));
	return p;
}

static size_t origin_of(const struct player *p, uint64_t revision)
{
	return player_find_origin(p, (struct origin_query){ORIGIN_REVISION, revision},
				  player_inputs_begun(p));
}

static void assert_origin(const struct player *p, uint64_t revision, const char *command)
{
	size_t i = origin_of(p, revision);

	assert_true(i != NO_INPUT);
	assert_string_equal(player_input_at(p, i).text, command);
}

static void each_revision_leads_to_its_put(void **)
{
	enum { PUTS = 40 };
	struct buf text = {};

	buf_puts(&text, "put old 1\nput old 2\nput old 3\nnew\n");
	for (int revision = 2; revision < PUTS; revision++)
		buf_printf(&text, "%sput k %d\n%s", revision % 3 ? "" : "# Text.\n#? Why?\n",
			   revision, revision % 4 ? "" : "get k\n");
	struct player *p = run_script(buf_str(&text));

	for (unsigned revision = 2; revision < PUTS; revision++) {
		buf_clear(&text);
		buf_printf(&text, "put k %u", revision);
		assert_origin(p, revision, buf_str(&text));
	}
	player_free(p);
	buf_free(&text);
}

static void a_revision_that_was_used_twice_has_no_origin(void **)
{
	struct player *p =
	    run_script("new --members=1\nput k 2\nsnapshot save b.db\nput k 3\nput k 4\n"
		       "get k\nkill S1\ndisk S1 --wipe\n"
		       "etcdutl snapshot restore b.db --name=S1 "
		       "--initial-cluster=S1=http://127.0.0.1:2380 "
		       "--initial-advertise-peer-urls=http://127.0.0.1:2380\n"
		       "start S1\nwait 2\nput again 3\nput again 4\nput again 5\nget k\n");

	assert_true(origin_of(p, 3) == NO_INPUT);
	assert_true(origin_of(p, 4) == NO_INPUT);
	assert_origin(p, 5, "put again 5");
	player_free(p);
}

int main(int, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_revision_leads_to_its_put),
	    cmocka_unit_test(a_revision_that_was_used_twice_has_no_origin),
	};

	collector_start(argv);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
