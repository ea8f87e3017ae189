/* Prepares the process, reads the command line and runs the mode that it names. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/memory/collector.h"
#include "base/os/charset.h"
#include "base/os/message.h"
#include "base/os/program.h"
#include "etcd/api/version.h"
#include "modes/cli/cli.h"
#include "modes/commands.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/syntax/own_shell.h"
#include "tui/app/ui.h"

/* A standard descriptor that is closed would be the number of the next file that is opened: results
 * would land in the journal.  What is put there instead cannot be read or written, so that whoever
 * tries is told; only messages go nowhere. */
static void fill_descriptors(void)
{
	static const int mode[] = {O_WRONLY, O_RDONLY, O_WRONLY};

	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		if (fcntl(fd, F_GETFD) < 0 && errno == EBADF && open("/dev/null", mode[fd]) != fd)
			_exit(PROGRAM_FAILED);
}

/* Standard output may be closed or full; that is found out here at the latest. */
static int finish(int status)
{
	errno = 0;
	bool written = fflush(stdout) == 0 && !ferror(stdout);

	if (written)
		return status;
	message_printf("standard output cannot be written%s%s", errno ? ": " : "",
		       errno ? strerror(errno) : "");
	return PROGRAM_FAILED;
}

static int print_help(const struct arguments *a)
{
	struct buf text = {0};

	if (a->topic[0])
		command_help_in((struct help_request){.table = command_table_registered(),
						      .topic = bytes_of(a->topic),
						      .version = ETCD_NEWEST,
						      .is_from_shell = true},
				&text);
	else
		mode_put_help(&text, a->mode);
	fputs(buf_str(&text), stdout);
	buf_free(&text);
	return PROGRAM_FINE;
}

/* Returns the exit status, and may leave a message in err. */
static int run(int argc, char **argv, struct buf *err)
{
	struct arguments a;

	if (!arguments_parse(&a, argc, argv, err))
		return PROGRAM_USAGE;
	const struct mode_row *mode = &mode_table[a.mode];
	if (!a.help && !a.version && mode->check && !mode->check(&a, err))
		return PROGRAM_USAGE;
	if (a.common.theme && !ui_theme_known(a.common.theme, err))
		return PROGRAM_USAGE;
	if (a.help)
		return print_help(&a);
	if (a.version) {
		printf("etcdscope " PROGRAM_VERSION " (etcd %s)\n",
		       etcd_release(ETCD_DEFAULT)->server);
		return PROGRAM_FINE;
	}
	if (a.mode != MODE_OPEN && a.mode != MODE_CONNECT && a.mode != MODE_REAL_RUN)
		own_shell_offer();
	return mode->run(&a, err);
}

/* ETCDSCOPE_COLLECT_EVERY is for tests (base/memory/README.md). */
static void start_collector(char **argv)
{
	const char *every = getenv("ETCDSCOPE_COLLECT_EVERY");

	collector_start(argv);
	if (every)
		collector_stress((unsigned)strtoul(every, NULL, 10));
}

int main(int argc, char **argv)
{
	struct buf err = {0};

	start_collector(argv);
	fill_descriptors();
	signal(SIGXFSZ, SIG_IGN); /* the write fails instead, as on a full disk */
	charset_begin();
	commands_register();
	int status = run(argc, argv, &err);
	if (err.n)
		message_printf("%s", buf_str(&err));
	buf_free(&err);
	return finish(status);
}
