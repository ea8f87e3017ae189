/* `etcdscope ctl`: the client of the control socket (control.h). */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/text.h"
#include "etcd/grpc/words.h"
#include "modes/serve/control/control.h"

enum {
	CTL_UNREACHABLE = 69, /* EX_UNAVAILABLE; no command has this status */
	RETRY_MS = 20
};

/* The caller's shell has expanded the argument, so the line reader must find nothing to expand.  Single
 * quotes mean the same in a line with a shell's quoting, as after `sudo etcdctl`. */
static void put_argument(struct buf *out, const char *argument)
{
	struct buf word = {0};
	bool is_text = utf8_valid(bytes_of(argument));

	rpc_put_word(&word, bytes_of(argument));
	bool is_plain = *word.p != '"';
	buf_free(&word);
	buf_puts(out, is_plain ? "" : "'");
	for (const unsigned char *c = (const unsigned char *)argument; *c; c++)
		if (*c == '\'')
			buf_puts(out, "'\"'\"'");
		else if (*c >= 0x80 ? is_text : *c >= ' ' || *c == '\n' || *c == '\t')
			buf_putc(out, (char)*c);
		else
			buf_printf(out, "'\"\\x%02x\"'", *c);
	buf_puts(out, is_plain ? "" : "'");
}

/* A shell's quoting, which the word etcdctl selects, has no escapes for other bytes. */
static void put_command(struct buf *out, char **words, int n)
{
	if (n == 1) {
		buf_puts(out, words[0]);
		return;
	}
	for (int i = strcmp(words[0], "etcdctl") == 0; i < n; i++) {
		put_argument(out, words[i]);
		buf_puts(out, i + 1 < n ? " " : "");
	}
}

static int connect_within(const char *path, int64_t ms)
{
	int fd;

	for (; (fd = control_connect(path)) < 0 && ms > 0 &&
	       (errno == ENOENT || errno == ECONNREFUSED);
	     ms -= RETRY_MS)
		poll(NULL, 0, RETRY_MS);
	return fd;
}

static bool round_trip(int fd, struct bytes request, struct buf *response)
{
	while (request.n) {
		ssize_t n = write(fd, request.p, request.n);
		if (n < 0)
			return false;
		request = bytes_from(request, (size_t)n);
	}
	return shutdown(fd, SHUT_WR) == 0 && buf_read_fd(response, fd) == 0;
}

static void print(FILE *file, struct bytes text)
{
	scoped(buf) shown = {0};

	if (isatty(fileno(file)))
		text_safe(&shown, text, true);
	else
		buf_put_bytes(&shown, text);
	fwrite(buf_str(&shown), 1, shown.n, file);
}

/* Returns the command's status, or -1 if the response is incomplete. */
static int print_response(const struct buf *response)
{
	char *at;
	int status = (int)strtol(buf_str(response), &at, 10);
	size_t length = strtoul(at, &at, 10);

	if (*at++ != '\n')
		return -1;
	size_t left = (size_t)(response->p + response->n - at);
	if (length > left)
		return -1;
	print(stdout, (struct bytes){at, length});
	print(stderr, (struct bytes){at + length, left - length});
	return status;
}

int ctl_send(const struct ctl_options *o, char **words, int n)
{
	scoped(buf) request = {0}, response = {0};
	int fd = connect_within(o->path, o->wait_ms);

	if (fd < 0) {
		message_printf("cannot connect to %s (%s): start `etcdscope serve --control=%s`",
			       o->path, strerror(errno), o->path);
		return CTL_UNREACHABLE;
	}
	signal(SIGPIPE, SIG_IGN);
	buf_printf(&request, "%s\n", o->format);
	put_command(&request, words, n);
	int status =
	    round_trip(fd, buf_bytes(&request), &response) ? print_response(&response) : -1;
	if (status < 0)
		message_printf(
		    "the server ended without a response: the command may or may not have run");
	close(fd);
	return status < 0 ? CTL_UNREACHABLE : status;
}
