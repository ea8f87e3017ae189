/* The flags that signal handlers set for the event loop. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/os/signals.h"

enum { RESIZES = 200, CHECKS_PER_WAIT = 10000 };

/* Checks the flag in a tight loop while a child sends one SIGWINCH, so that the signal often
 * interrupts a check.  Returns how many checks reported it. */
static int count_reports_of_one_resize(void)
{
	pid_t child = fork();
	int reports = 0;

	assert_true(child >= 0);
	if (child == 0)
		_exit(kill(getppid(), SIGWINCH));
	while (waitpid(child, NULL, WNOHANG) == 0)
		for (int i = 0; i < CHECKS_PER_WAIT; i++)
			reports += signals_resized();
	return reports + signals_resized();
}

static void each_resize_is_reported_once(void **)
{
	int reported_once = 0;

	signals_begin(true);
	for (int i = 0; i < RESIZES; i++)
		reported_once += count_reports_of_one_resize() == 1;
	signals_end();
	assert_int_equal(reported_once, RESIZES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_resize_is_reported_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
