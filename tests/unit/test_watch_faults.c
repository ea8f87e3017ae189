/* Properties of watches in random sessions of writes and faults, on each version of etcd. */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "shell_help.h"
#include "sim/cluster/client/obstacle.h"

enum { SESSIONS = 120, ACTIONS = 16, WATCHERS_MAX = 8 };

#define PICK(s, ...)                                                                               \
	((const char *[]){                                                                         \
	    __VA_ARGS__})[any(s, sizeof(const char *[]){__VA_ARGS__} / sizeof(char *))]

struct session {
	struct shell *shell;
	struct prng random;
	struct buf transcript;
	struct buf printed[WATCHERS_MAX]; /* the lines of w1, w2, ..., without their names */
};

static unsigned any(struct session *s, unsigned n)
{
	return (unsigned)prng_below(&s->random, n);
}

static void run(struct session *s, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* The command may fail, as many do under faults. */
static void run(struct session *s, const char *format, ...)
{
	char command[80];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(command, sizeof command, format, arguments);
	va_end(arguments);
	const char *output = say(s->shell, command);

	buf_printf(&s->transcript, "> %s\n%s", command, output);
	for (const char *line = output, *end; (end = strchr(line, '\n')); line = end + 1)
		if (line[0] == 'w' && line[1] >= '1' && line[1] < '1' + WATCHERS_MAX &&
		    line[2] == ':')
			buf_put_bytes(&s->printed[line[1] - '1'],
				      (struct bytes){line + 4, (size_t)(end - line) - 3});
}

/* Checks the property, which returns false if it is violated, in SESSIONS new sessions. */
static void check_sessions(bool (*holds)(struct session *))
{
	static const char *const versions[] = {"3.4", "3.5", "3.6", "3.7"};

	for (uint64_t n = 0; n < SESSIONS; n++) {
		struct session s = {.shell = shell_with(3), .random = {test_seed(n)}};

		run(&s, "set etcd %s", versions[n % (sizeof versions / sizeof *versions)]);
		if (!holds(&s))
			fail_msg("the property is violated:\n%s", buf_str(&s.transcript));
		buf_free(&s.transcript);
		for (size_t i = 0; i < WATCHERS_MAX; i++)
			buf_free(&s.printed[i]);
		shell_free(s.shell);
	}
}

static void write_or_wait(struct session *s)
{
	const struct world *w = s->shell->w;
	int64_t revision = world_member(w, world_counters_member(w))->store.current_rev;

	if (any(s, 6) == 0)
		run(s, "compact %" PRId64, revision - any(s, 2));
	else
		run(s, "%s",
		    PICK(s, "put k v", "put k v", "del k", "put other v", "wait 1.3", "wait 2.5",
			 "wait 6", "wait 17"));
}

/* Ends all faults, waits for the longest backoff of a client, and makes the last writes.  There are
 * enough of them to reach the start of a watch with --rev=5. */
static void repair_and_write(struct session *s)
{
	run(s, "heal");
	for (unsigned i = 1; i <= 3; i++) {
		run(s, "resume-member S%u", i);
		run(s, "restart S%u", i);
	}
	run(s, "wait 125");
	for (int i = 0; i < 4; i++)
		run(s, "put k last");
}

static bool has_last_write(const struct session *s, uint32_t watcher)
{
	return strstr(buf_str(&s->printed[watcher - 1]), "PUT k last") != NULL;
}

static bool is_canceled(const struct session *s, uint32_t watcher)
{
	return world_watch(s->shell->w, watcher)->state == WATCH_IS_CANCELED;
}

/* Applies a fault or a repair that leaves S1 running and reachable for clients. */
static void disturb_peers(struct session *s)
{
	unsigned choice = any(s, 8);

	if (choice < 4) {
		run(s, "%s S%u", PICK(s, "move-leader", "partition"), 1 + any(s, 3));
	} else if (choice < 6) {
		run(s, "%s S%u", PICK(s, "kill", "restart", "restart"), 2 + any(s, 2));
	} else if (choice < 7) {
		run(s, "heal");
	} else {
		const char *flag = PICK(s, "", "--off");

		run(s, "stall w1 %s", flag);
		run(s, "stall w2 %s", flag);
	}
}

static bool prints_as_with_its_endpoint(struct session *s)
{
	const char *command = PICK(s, "watch k", "watch k --rev=1", "watch k --rev=5",
				   "watcher k --require-leader=false");

	for (unsigned writes = any(s, 3); writes > 0; writes--)
		run(s, "put k v");
	run(s, "%s", command);
	run(s, "%s --endpoints=S1", command);
	for (int i = 0; i < ACTIONS; i++)
		(any(s, 2) ? write_or_wait : disturb_peers)(s);
	run(s, "stall w1 --off");
	run(s, "stall w2 --off");
	repair_and_write(s);
	return bytes_eq(buf_bytes(&s->printed[0]), buf_bytes(&s->printed[1])) &&
	       (has_last_write(s, 1) || is_canceled(s, 1));
}

/* A real client knows nothing about the leader, so `--endpoints=S1` is the oracle while S1 runs. */
static void a_watch_stays_on_its_running_member(void **)
{
	check_sessions(prints_as_with_its_endpoint);
}

static void disturb_any_member(struct session *s)
{
	if (any(s, 10) == 0)
		run(s, "heal");
	else
		run(s, "%s S%u",
		    PICK(s, "move-leader", "partition", "cut client", "kill", "kill --power",
			 "kill --term", "pause-member", "resume-member", "restart", "restart"),
		    1 + any(s, 3));
}

/* Whether `why` gives the all-clear, although an open watch lacks the latest write of its key. */
static bool hides_a_wait(struct session *s, uint32_t watchers)
{
	const struct world *w = s->shell->w;
	const struct row *row = mvcc_get(&most_applied_member(w)->store, BYTES("k"), 0);

	for (uint32_t i = 1; row && i <= watchers; i++)
		if (!is_canceled(s, i) && world_watch(w, i)->seen < row->main)
			return strstr(say(s->shell, "why"), "nothing is held up") != NULL;
	return false;
}

static bool catches_up_or_is_canceled(struct session *s)
{
	static const char *const commands[] = {
	    "informer k",
	    "watch k",
	    "watcher k --require-leader=false",
	    "watch k --endpoints=P1",
	    "watch k --endpoints=S1,S2,S3",
	    "watcher k --require-leader=false --endpoints=S1,S2"};
	enum { WATCHERS = sizeof commands / sizeof *commands };

	run(s, "grpc-proxy start");
	for (size_t i = 0; i < WATCHERS; i++)
		run(s, "%s", commands[i]);
	for (int i = 0; i < ACTIONS; i++) {
		(any(s, 2) ? write_or_wait : disturb_any_member)(s);
		if (hides_a_wait(s, WATCHERS))
			return false;
	}
	repair_and_write(s);
	for (uint32_t watcher = 1; watcher <= WATCHERS; watcher++)
		if (!has_last_write(s, watcher) && !is_canceled(s, watcher))
			return false;
	return has_last_write(s, 1); /* an informer never gives up */
}

static void no_watch_hangs_after_a_repair(void **)
{
	check_sessions(catches_up_or_is_canceled);
}

/* Returns what `why` prints after the commands, which end with NULL.  The shell owns the text. */
static const char *why_after(struct shell *shell, const char *const *commands)
{
	while (*commands)
		say(shell, *commands++);
	return say(shell, "why");
}

static const char *const watches_of_k[] = {"watch k/1", "informer k/", "watch k/1 --endpoints=P1",
					   "elect k --listen &"};

/* Checks that `why` prints the text for each kind of watch, and never the excluded one. */
static void check_why(const char *const *faults, const char *text, const char *excluded)
{
	for (size_t i = 0; i < sizeof watches_of_k / sizeof *watches_of_k; i++) {
		struct shell *shell = shell_with(3);

		say(shell, "grpc-proxy start");
		say(shell, "put k/1 a");
		say(shell, watches_of_k[i]);
		const char *output = why_after(shell, faults);

		if (!strstr(output, text) || strstr(output, excluded))
			fail_msg("%s:\n%s", watches_of_k[i], output);
		shell_free(shell);
	}
}

static void why_names_a_wait_for_a_compacted_delete(void **)
{
	check_why((const char *[]){"partition S1", "wait 1.3", "del k/1", "compact 3", NULL},
		  "S1, which lags at revision 2", "nothing is held up");
}

static void why_names_a_delayed_event(void **)
{
	check_why(
	    (const char *[]){"net client S1 --delay=9s", "del k/1 --endpoints=S2", "wait 1", NULL},
	    "the link from S1 delays", "nothing is held up");
}

static void why_promises_no_timeout_on_a_lossy_link(void **)
{
	check_why(
	    (const char *[]){"net client S1 --loss=100%", "del k/1 --endpoints=S2", "wait 1", NULL},
	    "is losing packets", "times out in");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_watch_stays_on_its_running_member),
	    cmocka_unit_test(no_watch_hangs_after_a_repair),
	    cmocka_unit_test(why_names_a_wait_for_a_compacted_delete),
	    cmocka_unit_test(why_names_a_delayed_event),
	    cmocka_unit_test(why_promises_no_timeout_on_a_lossy_link),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
