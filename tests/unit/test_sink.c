/* Results go out whole, whoever reads them; Ctrl-C ends a write that nobody takes. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/os/signals.h"
#include "session/run/sink.h"

enum { MUCH = 300000 }; /* more than a pipe holds */

static void put_much(struct sink *s)
{
	for (int i = 0; i < MUCH / 10; i++)
		sink_put(s, BYTES("123456789\n"));
}

/* Whoever shares a pipe can have told it not to wait. */
static void a_pipe_that_does_not_block(void **)
{
	struct sink s;
	int fd[2];
	char bytes[4096];
	ssize_t n, all = 0;

	assert_int_equal(pipe(fd), 0);
	pid_t child = fork();
	if (child == 0) {
		close(fd[0]);
		fcntl(fd[1], F_SETFL, O_NONBLOCK);
		sink_init(&s, fd[1]);
		put_much(&s);
		_exit(sink_end(&s));
	}
	close(fd[1]);
	usleep(50000); /* until it is full */
	while ((n = read(fd[0], bytes, sizeof bytes)) > 0)
		all += n;
	assert_int_equal(all, MUCH);
	int status;
	waitpid(child, &status, 0);
	assert_int_equal(status, 0);
	close(fd[0]);
}

static void signals_end_a_write(void **)
{
	static const int sigs[] = {SIGINT, SIGTERM, SIGHUP};

	for (size_t i = 0; i < sizeof sigs / sizeof *sigs; i++) {
		struct sink s;
		int fd[2], status;
		assert_int_equal(pipe(fd), 0);
		pid_t child = fork();
		if (child == 0) {
			signals_begin(false);
			sink_init(&s, fd[1]);
			put_much(&s);
			_exit(sink_end(&s));
		}
		/* The first write exceeds the pipe's capacity, so the child blocks in it. */
		assert_int_equal(read(fd[0], &(char){0}, 1), 1);
		usleep(100000);
		kill(child, sigs[i]);
		waitpid(child, &status, 0);
		assert_true(WIFEXITED(status));
		assert_int_equal(WEXITSTATUS(status), EINTR);
		close(fd[0]);
		close(fd[1]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_pipe_that_does_not_block),
	    cmocka_unit_test(signals_end_a_write),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
