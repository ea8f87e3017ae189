/* A client does not send a write again that may have reached a member, so no fault makes one put
 * write twice.  Each fault hits the put's member after each number of events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "shell_help.h"

enum { EVENTS_MAX = 24 };

static void type(struct shell *sh, const char *line)
{
	const char *output = say(sh, line);

	if (output[0] == '!')
		fail_msg("%s: %s", line, output);
}

/* The most writes of the key that any member has applied. */
static int64_t writes_of(const struct world *w, struct bytes key)
{
	int64_t most = 0;

	for (unsigned n = 1; n <= w->nmembers; n++) {
		const struct row *row = mvcc_get(&world_member(w, n)->store, key, 0);

		if (row && row->version > most)
			most = row->version;
	}
	return most;
}

static int64_t writes_under(const char *disk, const char *fault, unsigned events)
{
	struct shell *sh = shell_with(3);

	type(sh, disk);
	type(sh, "stepping on");
	type(sh, "put a 1 --endpoints=S2,S1 &");
	for (unsigned i = 0; i < events; i++)
		type(sh, "step");
	type(sh, "stepping off");
	type(sh, fault);
	type(sh, "wait 6");
	int64_t writes = writes_of(sh->w, BYTES("a"));
	shell_free(sh);
	return writes;
}

static void check_fault(const char *disk, const char *fault)
{
	bool is_ever_stored = false;

	for (unsigned events = 0; events <= EVENTS_MAX; events++) {
		int64_t writes = writes_under(disk, fault, events);

		if (writes > 1)
			fail_msg("the put wrote twice: `%s`, %u events, `%s`", disk, events, fault);
		is_ever_stored |= writes == 1;
	}
	assert_true(is_ever_stored);
}

static void no_fault_makes_a_put_write_twice(void **)
{
	static const char *const faults[] = {"member remove S2", "kill S2", "kill S2 --power",
					     "pause S2", "partition S2"};

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		check_fault("disk S2 --delay=0s", faults[i]);
		check_fault("disk S2 --delay=2s", faults[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(no_fault_makes_a_put_write_twice)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
