/* What a script cannot do with a shell: look on, copy it in the middle of a command, interrupt. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "modes/sim/digest/digest.h"
#include "shell_help.h"

static void count_notes(void *arg, const struct world *w)
{
	*(size_t *)arg += w->notes.n;
}

/* An observer sees every note before it is forgotten: here w1 created, and its two events. */
static void notes_are_shown_to_an_observer(void **)
{
	struct shell *s = shell_with(3);
	size_t seen = 0;

	s->hooks.notes = count_notes;
	s->hooks.notes_arg = &seen;
	say(s, "watch a --endpoints=S1");
	say(s, "put a 1");
	say(s, "stepping on");
	say(s, "put a 2");
	say(s, "step command");
	assert_int_equal(seen, 3);
	shell_free(s);
}

/* A copy goes on as the original does, also from the middle of a command. */
static void copies(void **)
{
	struct shell *s = shell_with(3);
	struct buf err = {0};

	say(s, "watch a --endpoints=S1");
	say(s, "kill S2 S3");
	say(s, "put x 1 --command-timeout=7s &");
	assert_int_equal(shell_begin(s, BYTES("put a 1"), &err), SHELL_OK);
	for (int i = 0; i < 20; i++)
		shell_step(s);
	assert_true(shell_busy(s));
	struct shell *c = shell_copy(s);
	assert_int_equal(world_hash(c->w), world_hash(s->w));
	while (shell_busy(s))
		shell_step(s);
	while (shell_busy(c))
		shell_step(c);
	assert_string_equal(buf_str(&c->out), buf_str(&s->out));
	/* A watcher at a member without a leader ends after three election timeouts. */
	assert_string_equal(buf_str(&s->out),
			    "Error: context deadline exceeded\n"
			    "w1: canceled: etcdserver: no leader (compact_revision 0)\n");
	struct buf first = {0};
	buf_puts(&first, say(s, "wait 9"));
	shell_free(s);
	assert_string_equal(say(c, "wait 9"), buf_str(&first));
	assert_non_null(strstr(buf_str(&first), "r1: Error: "));
	buf_free(&first);
	buf_free(&err);
	shell_free(c);
}

static void ctrl_c(void **)
{
	struct shell *s = shell_with(3);
	struct buf err = {0};

	say(s, "kill S2 S3");
	shell_begin(s, BYTES("put a 1"), &err);
	for (int i = 0; i < 10; i++)
		shell_step(s);
	shell_interrupt(s);
	while (shell_busy(s))
		shell_step(s);
	assert_int_equal(s->exit_status, 130);
	assert_true(s->w->now_ms < 5000);
	assert_string_equal(say(s, "get a --consistency=s"), "");
	buf_free(&err);
	shell_free(s);
}

/* The real bound takes millions of events, so it is lowered once the load has begun. */
static void a_finite_load_is_not_a_livelock(void **)
{
	enum { EVENTS_BEFORE = 5000, EVENTS_LEFT = 20000 };
	struct shell *s = shell_with(3);
	struct buf err = {0};

	assert_int_equal(shell_begin(s, BYTES("check datascale"), &err), SHELL_OK);
	for (int i = 0; i < EVENTS_BEFORE; i++)
		shell_step(s);
	s->instant_bound = s->instant_events + EVENTS_LEFT;
	while (shell_busy(s))
		shell_step(s);
	assert_true(s->w->events > EVENTS_BEFORE + EVENTS_LEFT);
	assert_non_null(strstr(buf_str(&s->out), "PASS"));
	shell_free(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_finite_load_is_not_a_livelock),
	    cmocka_unit_test(notes_are_shown_to_an_observer),
	    cmocka_unit_test(copies),
	    cmocka_unit_test(ctrl_c),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
