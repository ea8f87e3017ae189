/* Seeded properties of --after, and of `drop` for a message. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "modes/sim/digest/digest.h"
#include "random_commands.h"
#include "shell_help.h"
#include "sim/invariants/check.h"

enum { SESSIONS = 100, COMMANDS = 20, DROP_SESSIONS = 40, DROP_STEPS = 300 };

#define PICK(prng, list) (list)[prng_below(prng, sizeof(list) / sizeof *(list))]

[[gnu::format(printf, 2, 3)]] static const char *sayf(struct shell *s, const char *format, ...)
{
	scoped(buf) line = {0};
	va_list args;

	va_start(args, format);
	buf_vprintf(&line, format, args);
	va_end(args);
	return say(s, line.p);
}

static struct shell *random_session(struct prng *prng)
{
	struct shell *s = shell_with(3);

	for (int i = 0; i < COMMANDS; i++) {
		scoped(buf) line = {0};

		random_command(prng, &line);
		say(s, line.p);
	}
	say(s, "stepping off");
	say(s, "wait 0");
	return s;
}

/* Returns false if both forms are rejected. */
static bool check_equivalence(struct shell *timed, struct shell *plain, const char *fault,
			      int after_ms, int later_ms)
{
	uint32_t rejections = timed->rejections;

	sayf(timed, "%s --after=%dms", fault, after_ms);
	sayf(timed, "wait %dms", after_ms + later_ms);

	sim_take_number(plain->w); /* the timed fault has one */
	sayf(plain, "wait %dms", after_ms);
	say(plain, fault);
	if (later_ms)
		sayf(plain, "wait %dms", later_ms);

	assert_int_equal(timed->rejections, plain->rejections);
	if (timed->rejections > rejections)
		return false;
	if (world_hash(timed->w) != world_hash(plain->w))
		fail_msg("`%s --after=%dms` differs %d ms later", fault, after_ms, later_ms);
	return true;
}

static void a_timed_fault_equals_a_wait_and_the_fault(void **)
{
	static const char *const faults[] = {"kill leader",
					     "kill S2 --power",
					     "kill leader --term",
					     "kill S1 --at=send",
					     "restart S1",
					     "restart S2",
					     "pause follower",
					     "pause leader",
					     "resume S3",
					     "partition leader",
					     "partition S1 | S2",
					     "cut S1 S2 --oneway",
					     "cut client leader",
					     "heal",
					     "kill r1",
					     "pause w1"};
	static const int times_ms[] = {1, 20, 100, 500, 1000, 1234, 5000};
	int struck = 0;

	for (uint64_t n = 1; n <= SESSIONS; n++) {
		struct prng prng = {test_seed(n)};
		struct shell *timed = random_session(&prng), *plain = shell_copy(timed);
		const char *fault = PICK(&prng, faults);
		int after_ms = PICK(&prng, times_ms);
		int later_ms = n % 2 ? PICK(&prng, times_ms) : 0;

		struck += check_equivalence(timed, plain, fault, after_ms, later_ms);
		shell_free(timed);
		shell_free(plain);
	}
	if (test_seed_is_default())
		assert_in_range(struck, SESSIONS / 3, SESSIONS - 1);
}

/* Returns how many messages were dropped. */
static int run_with_drops(struct shell *s, struct prng *prng)
{
	static const char *const commands[] = {"put a 1 &",
					       "put b 2 --endpoints=S2 &",
					       "get a --endpoints=S3 &",
					       "del a &",
					       "timeout S3",
					       "step 5",
					       "step until send",
					       "step until send",
					       "step until send",
					       "step until recv"};
	int dropped = 0;

	say(s, "stepping on");
	for (int i = 0; i < DROP_STEPS; i++) {
		say(s, PICK(prng, commands));
		unsigned from = 1 + (unsigned)prng_below(prng, 3);
		unsigned to = 1 + (from + (unsigned)prng_below(prng, 2)) % 3;

		sayf(s, "drop S%u S%u", from, to);
		dropped += s->exit_status == 0;
	}
	say(s, "stepping off");
	return dropped;
}

static void random_drops_break_no_invariant(void **)
{
	int dropped = 0;

	for (uint64_t n = 1; n <= DROP_SESSIONS; n++) {
		struct prng prng = {test_seed(n)};
		struct shell *s = shell_with(3);
		struct violation v;

		say(s, "set check step");
		assert_non_null(s->checker);
		say(s, "watch a --endpoints=S3");
		say(s, n % 2 ? "net --delay=1-30ms" : "net --reset");
		dropped += run_with_drops(s, &prng);
		say(s, "wait 10");
		assert_true(strncmp(say(s, "put z 1"), "OK\n", 3) == 0);
		if (!shell_check_end(s, &v))
			fail_msg("session %d: %s: %s", (int)n, v.rule, v.text);
		shell_free(s);
	}
	assert_true(dropped > 10 * DROP_SESSIONS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_timed_fault_equals_a_wait_and_the_fault),
	    cmocka_unit_test(random_drops_break_no_invariant),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
