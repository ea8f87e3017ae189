/* whatif in random states, for random commands and pairs of them:
 *
 *   1. It leaves the simulation unchanged.
 *   2. Each run's script, typed into a copy of the shell, gives the response and the effect of its cell.
 *   3. No run loses an acknowledged write or violates an invariant.
 *   4. Each run equals the cell of its row in some column, or the run without a fault.
 *   5. What the stories and the conclusion say about a write or a watcher is true of the replay.
 *
 * The replay is judged as a user would judge it, from the output and with a `get`.
 *
 * usage: test_whatif [STATES]
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "commands/whatif/script.h"
#include "modes/sim/digest/digest.h"
#include "random_commands.h"
#include "shell/interpreter/results.h"
#include "shell_help.h"

enum { STATE_COMMANDS_MAX = 12, REPLAYS = 25 };

static unsigned long states = 15;

/* A write stores the value "fresh" in the key "probe", which no random command uses. */
static const char *const commands[][WHATIF_COMMANDS_MAX] = {
    {"put probe fresh"},
    {"put probe fresh --endpoints=S2"},
    {"put probe fresh --command-timeout=1s"},
    {"txn if 'version(\"probe\") = \"0\"' then 'put probe fresh' 'put a 1'"},
    {"txn if 'version(\"probe\") = \"9\"' then 'put probe fresh'"},
    {"get a"},
    {"get a --consistency=s --endpoints=S1"},
    {"lease keep-alive 1 --once"},
    {"lock m get a"},
    {"lock m -- put probe fresh"},
    {"defrag"},
    {"wait 2"},
    {"put probe fresh", "get probe"},
    {"put a 2", "put probe fresh"},
    {"wait 20"}};

struct trial {
	struct prng prng;
	struct shell *sh;
	struct buf log;
	size_t errors_stored, errors_lost;
};

static void expect(const struct trial *t, bool holds, const char *what, const struct buf *script)
{
	if (!holds)
		fail_msg("%s\n--- state\n%s--- run\n%s", what, buf_str(&t->log), buf_str(script));
}

static void begin_state(struct trial *t)
{
	static const uint32_t sizes[] = {1, 2, 3, 3, 3, 5};
	struct config cfg;
	struct buf line = {0};

	config_init(&cfg);
	cfg.members = sizes[prng_below(&t->prng, sizeof sizes / sizeof *sizes)];
	cfg.check = CHECK_STEP;
	t->sh = shell_new(&cfg, NULL);
	buf_clear(&t->log);
	buf_printf(&t->log, "new --members=%u --check=step\n", cfg.members);
	for (uint64_t n = prng_below(&t->prng, STATE_COMMANDS_MAX); n > 0; n--) {
		buf_clear(&line);
		random_command(&t->prng, &line);
		say(t->sh, buf_str(&line));
		buf_printf(&t->log, "%s\n", buf_str(&line));
	}
	buf_free(&line);
}

static bool is_command(const char *line, const struct whatif_command *c)
{
	return c->text.n &&
	       (strcmp(line, buf_str(&c->text)) == 0 || strcmp(line, buf_str(&c->background)) == 0);
}

/* Types the script, and returns what became of one of the commands. */
static enum whatif_response replay(struct shell *sh, struct buf *script,
				   const struct whatif_command *command)
{
	enum whatif_response response = WHATIF_WAITING;
	uint32_t number = 0;
	bool has_failed = false;

	sh->keeps_results = true;
	for (char *line = script->p, *end; (end = strchr(line, '\n')); line = end + 1) {
		const struct command_result *results;

		*end = 0;
		number = !number && is_command(line, command) ? sh->commands + 1 : number;
		assert_int_not_equal(say(sh, line)[0], '!');
		*end = '\n';
		for (size_t i = 0, n = results_take(sh, &results); i < n; i++) {
			if (results[i].command != number)
				continue;
			has_failed |= results[i].exit_status ||
				      bytes_starts(results[i].output, BYTES("Error: "));
			if (results[i].ended)
				response = has_failed ? WHATIF_ERROR : WHATIF_OK;
		}
	}
	return response;
}

static bool any_member_has_probe(const struct world *w)
{
	for (unsigned n = 1; n <= w->nmembers; n++)
		if (mvcc_get(&world_member(w, n)->store, BYTES("probe"), 0))
			return true;
	return false;
}

static bool says(const struct buf *text, const char *words)
{
	return strstr(buf_str(text), words) != NULL;
}

/* Of a run with one command. */
static bool story_is_true(const struct buf *story, enum whatif_response response, bool is_stored)
{
	bool says_lost = says(story, "is never committed") || says(story, "still not committed") ||
			 says(story, "the store lacks");
	bool is_unknown = is_stored && response == WHATIF_ERROR;

	return says(story, "unknown to the client") == is_unknown && !(says_lost && is_stored);
}

static void check_replay(struct trial *t, const struct whatif *w, const struct whatif_run *run)
{
	struct shell *sh = shell_copy(t->sh);
	struct buf script = {0};
	size_t last = whatif_has_second(w) ? WHATIF_SECOND : WHATIF_FIRST;
	enum whatif_effect effect =
	    run->effect[strstr(buf_str(&w->commands[last].text), "fresh") ? last : WHATIF_FIRST];

	whatif_put_script(&script, w, run);
	enum whatif_response response = replay(sh, &script, &w->commands[last]);
	expect(t, response == run->response[last] || w->moments.v[0].is_time,
	       "the response differs", &script);
	expect(t, any_member_has_probe(sh->w) == (effect == WHATIF_STORED), "the effect differs",
	       &script);
	expect(t,
	       whatif_has_second(w) ||
		   story_is_true(&run->story, response, any_member_has_probe(sh->w)),
	       buf_str(&run->story), &script);
	t->errors_stored += response == WHATIF_ERROR && effect == WHATIF_STORED;
	t->errors_lost += response == WHATIF_ERROR && effect == WHATIF_LOST;
	buf_free(&script);
	shell_free(sh);
}

static bool is_in_table(const struct whatif *w, const struct whatif_run *run)
{
	size_t row = w->rows.n - 1;

	while (w->rows.v[row].moment > run->moment)
		row--;
	for (size_t column = 0; column < w->columns.n; column++)
		if (bytes_eq(buf_bytes(&whatif_cell(w, row, column)->text), buf_bytes(&run->text)))
			return true;
	return run->is_unchanged && w->unchanged.n;
}

static void check_table(struct trial *t, const struct whatif *w)
{
	struct buf script = {0};

	for (size_t i = 0; i < w->runs.n; i++) {
		buf_clear(&script);
		whatif_put_script(&script, w, &w->runs.v[i]);
		expect(t, w->runs.v[i].tone != TONE_VIOLATION, buf_str(&w->runs.v[i].story),
		       &script);
		expect(t, is_in_table(w, &w->runs.v[i]), "the table lacks a run", &script);
	}
	for (size_t row = 0; row < w->rows.n; row++)
		for (size_t column = 0; column < w->columns.n; column++)
			check_replay(t, w, whatif_cell(w, row, column));
	for (size_t i = 0; i < REPLAYS; i++)
		check_replay(t, w, &w->runs.v[prng_below(&t->prng, w->runs.n)]);
	buf_free(&script);
}

static void check_states(unsigned long count)
{
	struct trial t = {0};
	struct buf err = {0};
	unsigned long tables = 0;

	for (unsigned long seed = 1; seed <= count; seed++) {
		t.prng = (struct prng){test_seed(seed)};
		begin_state(&t);
		uint64_t hash = world_hash(t.sh->w);
		const char *const *texts = commands[seed % (sizeof commands / sizeof *commands)];
		struct whatif_query query = {bytes_of(texts[0]), bytes_of(texts[1] ? texts[1] : ""),
					     false};
		buf_clear(&err);
		struct whatif *w = whatif_new(t.sh, query, &(struct whatif_waiter){0}, &err);
		expect(&t, world_hash(t.sh->w) == hash, "the simulation has changed", &err);
		expect(&t, (w == NULL) == (err.n > 0), "expected a table or an error", &err);
		if (w)
			check_table(&t, w);
		tables += w != NULL;
		whatif_free(w);
		shell_free(t.sh);
	}
	if (test_seed_is_default())
		assert_true(2 * tables > count && t.errors_stored && t.errors_lost);
	buf_free(&t.log);
	buf_free(&err);
}

static void test_runs_of_a_put_replay_to_their_cells(void **)
{
	check_states(2);
}

static void slow_runs_replay_to_their_cells(void **)
{
	check_states(states);
}

static int64_t count_events(const char *output)
{
	int64_t n = 0;

	for (const char *at = output; (at = strstr(at, "w1: ")); at++)
		n += bytes_starts(bytes_of(at), BYTES("w1: PUT")) ||
		     bytes_starts(bytes_of(at), BYTES("w1: DELETE"));
	return n;
}

/* Replays a run in which only the watched key changes.  Returns the events that the watcher
 * printed, less the revisions that the members made. */
static int64_t surplus_events(struct shell *from, const struct whatif *w,
			      const struct whatif_run *run)
{
	struct shell *sh = shell_copy(from);
	struct buf script = {0};
	int64_t events = 0, start = world_member(from->w, 1)->store.current_rev, newest = start;

	whatif_put_script(&script, w, run);
	for (char *line = script.p, *end; (end = strchr(line, '\n')); line = end + 1) {
		*end = 0;
		events += count_events(say(sh, line));
	}
	for (unsigned n = 1; n <= sh->w->nmembers; n++)
		if (world_member(sh->w, n)->store.current_rev > newest)
			newest = world_member(sh->w, n)->store.current_rev;
	buf_free(&script);
	shell_free(sh);
	return events - (newest - start);
}

/* Returns whether the conclusion vouches for the watcher. */
static bool check_watcher(uint32_t members, bool has_had_event, const char *first)
{
	struct shell *sh = shell_with(members);
	struct whatif_query query = {.first = bytes_of(first), .second = BYTES("")};
	struct buf err = {0};

	say(sh, has_had_event ? "watch a" : "put a 1");
	say(sh, has_had_event ? "put a 1" : "watch a");
	struct whatif *w = whatif_new(sh, query, &(struct whatif_waiter){0}, &err);
	assert_non_null(w);
	bool vouches = says(&w->conclusion, "watchers get each change once");
	for (size_t i = 0; i < w->runs.n; i++) {
		const struct buf *story = &w->runs.v[i].story;
		int64_t surplus = surplus_events(sh, w, &w->runs.v[i]);
		bool says_fewer = says(story, "has a gap") || says(story, "has not yet received");

		if ((vouches && surplus) || (says_fewer && surplus >= 0) ||
		    says(story, "more events") != (surplus > 0))
			fail_msg("%s: %+d events, but: %s %s", first, (int)surplus, buf_str(story),
				 buf_str(&w->conclusion));
	}
	whatif_free(w);
	shell_free(sh);
	return vouches;
}

static void test_claims_about_a_watcher_are_true(void **)
{
	assert_true(check_watcher(1, true, "put a 2"));
	/* A watch that resumes before its first event also gets the put of 1. */
	assert_false(check_watcher(1, false, "put a 2"));
	/* An isolated member cancels this watcher. */
	assert_false(check_watcher(3, true, "put a 2"));
	check_watcher(1, false, "del a");
}

/* A compacted store no longer shows which changes the watcher was to get. */
static void test_a_compaction_does_not_put_a_watcher_in_the_wrong(void **)
{
	struct shell *sh = shell_with(3);
	struct whatif_query query = {.first = BYTES("wait 1"), .second = BYTES("compact 3")};
	struct buf err = {0};

	say(sh, "watch a");
	say(sh, "net client --delay=10ms");
	say(sh, "put a 1 &");
	say(sh, "put a 2 &");
	struct whatif *w = whatif_new(sh, query, &(struct whatif_waiter){0}, &err);

	assert_non_null(w);
	assert_non_null(strstr(say(sh, "wait 1"), "w1: PUT a 2"));
	assert_false(says(&w->conclusion, "w1 lacks events"));
	whatif_free(w);
	shell_free(sh);
}

static void test_an_interrupt_stops_it(void **)
{
	struct shell *sh = shell_with(3);
	volatile sig_atomic_t interrupt = 1;
	struct buf err = {0};

	assert_null(whatif_new(sh, (struct whatif_query){.first = BYTES("put k v")},
			       &(struct whatif_waiter){.interrupt = &interrupt}, &err));
	assert_string_equal(buf_str(&err), "whatif was interrupted");
	buf_free(&err);
	shell_free(sh);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_runs_of_a_put_replay_to_their_cells),
	    cmocka_unit_test(slow_runs_replay_to_their_cells),
	    cmocka_unit_test(test_claims_about_a_watcher_are_true),
	    cmocka_unit_test(test_a_compaction_does_not_put_a_watcher_in_the_wrong),
	    cmocka_unit_test(test_an_interrupt_stops_it)};

	states = argc > 1 ? strtoul(argv[1], NULL, 10) : states;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
