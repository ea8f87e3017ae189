/* replace_file leaves no temporary file when a signal ends the program. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/os/replace.h"

static volatile sig_atomic_t ending_signal;

static void raise_ending_signal(int)
{
	raise(ending_signal);
}

/* The limit on the file's size raises SIGXFSZ, and so the signal, while the temporary file is written. */
static void replace_until_signal(const char *path, int number)
{
	struct buf err = {0};

	ending_signal = number;
	signal(number, SIG_DFL);
	signal(SIGXFSZ, raise_ending_signal);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){.rlim_cur = 0, .rlim_max = 0});
	replace_file(path, BYTES("text"), &err);
	_exit(0);
}

static void a_signal_leaves_no_temporary_file(void **)
{
	static const int signals[] = {SIGHUP, SIGINT, SIGTERM};

	for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
		struct buf directory = {0}, path = {0};
		int status;

		buf_printf(&directory, "%s/replace.XXXXXX",
			   getenv("TMPDIR") ? getenv("TMPDIR") : "/tmp");
		assert_non_null(mkdtemp(directory.p));
		buf_printf(&path, "%s/file", directory.p);
		pid_t child = fork();

		if (child == 0)
			replace_until_signal(path.p, signals[i]);
		assert_int_equal(waitpid(child, &status, 0), child);
		assert_true(WIFSIGNALED(status));
		assert_int_equal(WTERMSIG(status), signals[i]);
		assert_int_equal(rmdir(directory.p), 0); /* it is empty */
		buf_free(&directory);
		buf_free(&path);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_signal_leaves_no_temporary_file)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
