/* Asks the terminal for its background colour, and measures the link to it.
 *
 * A write to a pseudo-terminal or to ssh returns long before the bytes are drawn, and the baud rate
 * of either says nothing.  The terminal's response to a query (DA1) that follows the first frame
 * tells when that frame arrived.  A terminal that does not respond counts as dark and fast.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/monotonic.h"
#include "base/os/signals.h"
#include "tui/terminal/curses_private.h"

#define ASK_BACKGROUND "\033]11;?\033\\"
#define ASK_IDENTITY "\033[c"

enum { BACKGROUND_WAIT_MS = 100, REST_WAIT_MS = 500, BYTE_WAIT_MS = 20, END_WAIT_MS = 1000 };
enum { SLOW_FRAME_MS = 1000 };

static void ask(const char *query)
{
	(void)!write(STDOUT_FILENO, query, strlen(query));
}

/* The response is "11;rgb:R/G/B", with one to four hexadecimal digits for each component. */
static bool names_light_color(const char *response)
{
	static const double weights[] = {0.299, 0.587, 0.114};
	char digits[3][5];
	double luma = 0;

	if (sscanf(response, "11;rgb:%4[0-9a-fA-F]/%4[0-9a-fA-F]/%4[0-9a-fA-F]", digits[0],
		   digits[1], digits[2]) != 3)
		return false;
	for (int i = 0; i < 3; i++)
		luma += weights[i] * (double)strtoul(digits[i], NULL, 16) /
			((1 << 4 * strlen(digits[i])) - 1);
	return luma > 0.5;
}

void query_read_response(char *text, size_t size)
{
	size_t n = 0;
	int code;

	timeout(REST_WAIT_MS);
	for (code = getch(); code != ERR && code != '\a' && code != '\033'; code = getch())
		if (n + 1 < size)
			text[n++] = (char)code;
	text[n] = 0;
	timeout(BYTE_WAIT_MS);
	if (code == '\033')
		getch();
}

/* Reads the response if it is the next input.  Any other input stays unread. */
static bool reports_light_background(void)
{
	char response[64];

	timeout(BACKGROUND_WAIT_MS);
	int first = getch(), second = first == '\033' ? getch() : ERR;
	if (second == ']') {
		query_read_response(response, sizeof response);
		return names_light_color(response);
	}
	if (second != ERR)
		ungetch(second);
	if (first != ERR)
		ungetch(first);
	return false;
}

const char *curses_capability(const char *name)
{
	const char *s = tigetstr(name);

	return s && s != (const char *)-1 && *s ? s : NULL;
}

void query_begin(struct tty *t, bool has_alternate_screen)
{
	/* Consoles without an alternate screen may print the first query as text. */
	bool wants_background =
	    t->depth != DEPTH_MONO && !getenv("COLORFGBG") && has_alternate_screen;

	bool is_ansi = strcmp(curses_capability("cup"), "\033[%i%p1%d;%p2%dH") == 0;

	/* A key that was typed ahead may end the program before the response comes. */
	if (!is_ansi || signals_wait(0) != NEWS_NONE)
		return;
	ask(wants_background ? ASK_BACKGROUND ASK_IDENTITY : ASK_IDENTITY);
	t->link.state = LINK_GREETED;
	/* The auto theme reads this variable, which only some terminals set themselves. */
	if (wants_background && reports_light_background())
		setenv("COLORFGBG", "0;15", 1);
}

static void measure_when_ready(struct link *link)
{
	if (link->state != LINK_RESPONDS || !link->first_frame_ms)
		return;
	ask(ASK_IDENTITY);
	link->state = LINK_MEASURING;
}

void query_note_frame(struct tty *t)
{
	if (!t->link.first_frame_ms)
		t->link.first_frame_ms = monotonic_ms();
	measure_when_ready(&t->link);
}

void query_note_wait(struct tty *t)
{
	if (t->link.state == LINK_MEASURING &&
	    monotonic_ms() - t->link.first_frame_ms > SLOW_FRAME_MS)
		t->link.is_slow = true;
}

void query_note_identity(struct tty *t)
{
	if (t->link.state == LINK_GREETED)
		t->link.state = LINK_RESPONDS;
	else if (t->link.state == LINK_MEASURING)
		t->link.state = LINK_DONE;
	measure_when_ready(&t->link);
}

void query_end(struct tty *t)
{
	int code = 0;

	timeout(END_WAIT_MS);
	while (t->link.state == LINK_MEASURING && code != ERR && code != 'c')
		code = getch();
	t->link.state = LINK_DONE;
}

bool tty_is_slow(const struct tty *t)
{
	return t->link.is_slow;
}
