/* The screen of `etcdscope serve`, with a client that is a few bytes on a socket. */
#include "pty.h"

#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DOWN "\033[B"
#define LEFT "\033[D"

/* HTTP/2's greeting, the headers of a call with the user agent "app", and `put a 1`. */
static const char put[] = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
			  "\0\0\64\1\4\0\0\0\1\x83\x86\1\1x\4\24/etcdserverpb.KV/Put"
			  "\17\20\20application/grpc\17\53\3app"
			  "\0\0\13\0\1\0\0\0\1\0\0\0\0\6\12\1a\22\0011";

static struct seen *serve(void)
{
	struct seen *s = start(80, 24, (const char *const[]){"serve", "--listen=0", NULL});

	wait_for(s, "serv");
	if (strstr(buf_str(&s->raw), "built without")) {
		stop(s);
		puts("the program was built without the libraries of `serve`");
		skip();
	}
	wait_until_shown(s, "Secrets");
	return s;
}

static int send_put(struct seen *s)
{
	const char *port = strstr(screen_text(s), "127.0.0.1:") + strlen("127.0.0.1:");
	struct sockaddr_in to = {.sin_family = AF_INET,
				 .sin_port = htons((uint16_t)strtol(port, NULL, 10)),
				 .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	assert_int_equal(connect(fd, (struct sockaddr *)&to, sizeof to), 0);
	assert_int_equal(write(fd, put, sizeof put - 1), sizeof put - 1);
	return fd;
}

static void a_request_waits_and_is_stepped_through(void **)
{
	struct seen *s = serve();

	press(s, " ");
	int client = send_put(s);
	wait_until_shown(s, "1 client waits: c1-app (Put, ");
	press(s, DOWN DOWN);
	assert_shows(s, "put a 1");
	assert_shows(s, "STORE of S1  revision 1");
	press(s, " ");
	wait_until_shown(s, "STORE of S1  revision 2");
	press(s, ":show clients\r");
	assert_shows(s, "USER AGENT");
	close(client);
	stop(s);
}

static void the_past_is_a_pause_and_leaving_asks(void **)
{
	struct seen *s = serve();
	int client = send_put(s);

	wait_until_shown(s, "STORE of S1  revision 2");
	press(s, LEFT);
	assert_shows(s, "Looking back");
	assert_shows(s, "STORE of S1  revision 1");
	press(s, " ");
	press(s, "get a --print-value-only\r"); /* g alone would go to the start */
	assert_shows(s, "! 1");
	press(s, "\033");
	press(s, "q");
	assert_shows(s, "q again");
	type(s, "q");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	close(client);
	stop(s);
}

static void errors_of_a_paste_are_shown_without_arguments(void **)
{
	struct seen *s = serve();

	press(s, ":\033[200~user add bob:hunter2 --bogus\nput a 1\n\033[201~");
	assert_shows(s, "`user add`: ");
	assert_false(shows(s, "hunter2"));
	press(s, "\033[200~put d 1 --lease=1234\nput e 1\n\033[201~");
	assert_shows(s, "`put`: Error: etcdserver: requested lease not found");
	stop(s);
}

/* Curses may write a word in parts, so this searches for one letter that only the passwords have. */
static void a_masked_password_is_never_drawn(void **)
{
	static const char *const dialogs[][3] = {
	    {":user add kim\r", "oneΩ\r", "oneΩ\r"},
	    {":user add kim\r", "oneΩ\r", "oneΩ\r"},
	    {":user passwd kim\r", "oneΩ\r", "twoΩ\r"},
	    {":etcdctl user passwd kim | cat\r", "twoΩ\r", "twoΩ\r"},
	};
	struct seen *s = serve();

	for (size_t i = 0; i < sizeof dialogs / sizeof *dialogs; i++) {
		press(s, dialogs[i][0]);
		press(s, dialogs[i][1]);
		assert_shows(s, "password, again:");
		press(s, dialogs[i][2]);
		press(s, "\033");
	}
	press(s, ":user list\r");
	assert_shows(s, "kim");
	assert_null(strstr(buf_str(&s->raw), "Ω"));
	press(s, "Ω");
	assert_non_null(strstr(buf_str(&s->raw), "Ω"));
	stop(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_request_waits_and_is_stepped_through),
	    cmocka_unit_test(the_past_is_a_pause_and_leaving_asks),
	    cmocka_unit_test(errors_of_a_paste_are_shown_without_arguments),
	    cmocka_unit_test(a_masked_password_is_never_drawn),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
