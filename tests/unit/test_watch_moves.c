/* A watch without endpoints follows the leader, which a real watch does not.  That must not change
 * what it prints.
 *
 * Each random session has two equal watchers.  w1 has no endpoints.  w2 is on S3, which never leads and
 * is never cut off, so it behaves like a real watch.  Only a partition may make w1 differ: as a real
 * watch on the cut-off member would, it may end with "no leader", or list again if it is an informer.
 */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "../suite/seed.h"
#include "etcd/api/version.h"
#include "shell_help.h"

enum { SESSIONS = 200, ACTIONS = 16 };

#define NO_LEADER "canceled: etcdserver: no leader (compact_revision 0)\n"

struct session {
	struct shell *shell;
	struct prng random;
	struct buf transcript;
	struct buf printed[2]; /* the lines of w1 and w2, without their names */
	const char *login;     /* the flag that commands need; "" until authentication is enabled */
	bool is_informer, is_stalled, is_partitioned, was_partitioned;
};

static unsigned any(struct session *s, unsigned n)
{
	return (unsigned)prng_below(&s->random, n);
}

static void run(struct session *s, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void run(struct session *s, const char *format, ...)
{
	char command[80];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(command, sizeof command, format, arguments);
	va_end(arguments);
	const char *output = say(s->shell, command);

	buf_printf(&s->transcript, "> %s\n%s", command, output);
	if (output[0] == '!' || strstr(output, "Error"))
		fail_msg("a command failed:\n%s", buf_str(&s->transcript));
	for (const char *line = output, *end; (end = strchr(line, '\n')); line = end + 1)
		if (strncmp(line, "w1: ", 4) == 0 || strncmp(line, "w2: ", 4) == 0)
			buf_put_bytes(&s->printed[line[1] - '1'],
				      (struct bytes){line + 4, (size_t)(end - line) - 3});
}

/* A moved watch can miss a delete at the compacted revision on etcd 3.4, as the manual states. */
static void write_key(struct session *s)
{
	unsigned kind = any(s, 5);

	if (kind == 0 && s->shell->w->cfg.etcd_version != ETCD_3_4)
		run(s, "del k %s", s->login);
	else
		run(s, "put %s v %s", kind < 2 ? "k" : "other", s->login);
}

static void compact(struct session *s)
{
	const struct mvcc *store = &world_member(s->shell->w, 3)->store;
	int64_t revision = store->current_rev - any(s, 2);

	if (revision > 0 && revision > store->compact_rev)
		run(s, "compact %" PRId64 " %s", revision, s->login);
}

static void toggle_stall(struct session *s)
{
	for (uint32_t number = 1; number <= 2; number++)
		if (world_watch(s->shell->w, number)->state != WATCH_IS_CANCELED)
			run(s, "stall w%" PRIu32 " %s", number, s->is_stalled ? "--off" : "");
	s->is_stalled = !s->is_stalled;
}

static void heal(struct session *s)
{
	run(s, "heal");
	run(s, "wait 3");
	s->is_partitioned = false;
}

/* Only S1 is cut off, because S2 then wins the election.  The pauses end before S1 steps down, before
 * it cancels its watches, and after both. */
static void change_leader(struct session *s)
{
	static const char *const pauses[] = {"1.5", "2.5", "6"};
	unsigned leader = world_leader(s->shell->w);

	assert_in_range(leader, 1, 2);
	if (s->is_partitioned) {
		heal(s);
	} else if (leader == 1 && any(s, 3) == 0) {
		run(s, "partition S1");
		run(s, "wait %s", pauses[any(s, 3)]);
		s->is_partitioned = s->was_partitioned = true;
	} else {
		run(s, "move-leader S%u %s", 3 - leader, s->login);
	}
}

/* An informer has no user, so it could not list again. */
static void enable_authentication(struct session *s)
{
	if (*s->login || s->is_informer)
		return;
	run(s, "user add root:p");
	run(s, "auth enable");
	s->login = "--user=root:p";
}

static void act(struct session *s)
{
	unsigned choice = any(s, 20);

	if (choice < 8)
		write_key(s);
	else if (choice < 11)
		compact(s);
	else if (choice < 13)
		toggle_stall(s);
	else if (choice < 14)
		run(s, "wait 2");
	else if (choice < 15)
		enable_authentication(s);
	else
		change_leader(s);
}

static void start_watchers(struct session *s)
{
	static const char *const commands[] = {"informer k", "watch k", "watch k --rev=1",
					       "watch k --rev=5",
					       "watcher k --require-leader=false"};
	unsigned kind = any(s, sizeof commands / sizeof *commands);

	for (unsigned writes = any(s, 3); writes > 0; writes--)
		write_key(s);
	s->is_informer = kind == 0;
	run(s, "%s", commands[kind]);
	run(s, "%s --endpoints=S3", commands[kind]);
}

/* The last write comes after all faults, so a watcher that hangs lacks it. */
static void finish(struct session *s)
{
	if (s->is_partitioned)
		heal(s);
	if (s->is_stalled)
		toggle_stall(s);
	for (int i = 0; i < 4; i++) /* up to the start of --rev=5 */
		run(s, "put k last %s", s->login);
}

static bool ends_with(const struct buf *text, const char *end)
{
	return text->n >= strlen(end) && strcmp(buf_str(text) + text->n - strlen(end), end) == 0;
}

static bool has_real_result(const struct session *s)
{
	const struct buf *own = &s->printed[0], *real = &s->printed[1];
	const char *last_writes = strstr(buf_str(real), "PUT k last");

	if (!last_writes)
		return false;
	if (bytes_eq(buf_bytes(own), buf_bytes(real)))
		return true;
	if (!s->was_partitioned)
		return false;
	if (s->is_informer)
		return world_watch(s->shell->w, 1)->nlists > 1 && ends_with(own, last_writes);
	return ends_with(own, NO_LEADER) &&
	       bytes_starts(buf_bytes(real), (struct bytes){own->p, own->n - strlen(NO_LEADER)});
}

static void check_session(const char *version, uint64_t seed)
{
	struct session s = {.shell = shell_with(3), .random = {seed}, .login = ""};

	run(&s, "set etcd %s", version);
	start_watchers(&s);
	for (int i = 0; i < ACTIONS; i++)
		act(&s);
	finish(&s);
	if (!has_real_result(&s))
		fail_msg("w1 differs from w2:\n%s", buf_str(&s.transcript));
	buf_free(&s.transcript);
	buf_free(&s.printed[0]);
	buf_free(&s.printed[1]);
	shell_free(s.shell);
}

static void a_leader_change_does_not_change_a_watch(void **state)
{
	static const char *const versions[] = {"3.4", "3.5", "3.6"};

	(void)state;
	for (uint64_t n = 0; n < 3 * (uint64_t)SESSIONS; n++)
		check_session(versions[n % 3], test_seed(n));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_leader_change_does_not_change_a_watch),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
