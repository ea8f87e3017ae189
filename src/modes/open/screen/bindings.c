/* The keys of `open`.  Lowercase letters are left free, so that they can begin a command. */
#include "modes/open/screen/private.h"
#include "tui/screen/keys.h"

static const struct binding bindings[] = {
    {.key = {K_LEFT},
     .where = ON_SCREEN,
     .command = "backward",
     .label = "←",
     .help = "go to the previous revision or log entry",
     .heading = "MOVING IN TIME"},
    {.key = {K_RIGHT},
     .where = ON_SCREEN,
     .command = "forward",
     .label = "→",
     .help = "go to the next revision or log entry"},
    {.key = {K_BACKSPACE},
     .where = ON_SCREEN,
     .command = "backward page",
     .label = "BACKSPACE",
     .help = "same as ←; in text, scroll up a page"},
    {.key = {' '},
     .where = ON_SCREEN,
     .command = "forward page",
     .label = "SPACE",
     .help = "same as →; in text, scroll down a page"},
    {.key = {'<'},
     .where = ON_SCREEN,
     .command = "backward leap",
     .label = "<",
     .help = "go back by 5 % of the history"},
    {.key = {'>'},
     .where = ON_SCREEN,
     .command = "forward leap",
     .label = ">",
     .help = "go forward by 5 % of the history"},
    {.key = {K_HOME},
     .where = ON_SCREEN,
     .command = "backward end",
     .label = "HOME",
     .help = "go to the oldest revision, or top of text"},
    {.key = {K_END},
     .where = ON_SCREEN,
     .command = "forward end",
     .label = "END",
     .help = "go to the newest revision, or end of text"},
    {.key = {'['},
     .where = ON_SCREEN,
     .command = "backward change",
     .label = "[",
     .help = "go to the previous key change or Raft term"},
    {.key = {']'},
     .where = ON_SCREEN,
     .command = "forward change",
     .label = "]",
     .help = "go to next key change (┼ ×) or Raft term"},
    {.key = {'='},
     .where = ON_SCREEN,
     .command = "divergence",
     .label = "=",
     .help = "go to the entry where the logs diverge"},
    {.key = {K_TAB},
     .where = ON_SCREEN,
     .command = "tab next",
     .label = "TAB",
     .help = "go to the next tab (1 to 7 select a tab)",
     .heading = "INSPECTING"},
    {.key = {K_BACK_TAB}, .where = ON_SCREEN, .command = "tab previous"},
    {.key = {K_UP},
     .where = ON_SCREEN,
     .command = "scroll up",
     .label = "↑ ↓",
     .help = "select a line, or scroll"},
    {.key = {K_DOWN}, .where = ON_SCREEN, .command = "scroll down"},
    {.key = {K_PAGE_UP},
     .where = ON_SCREEN,
     .command = "scroll pageup",
     .label = "PGUP PGDN",
     .help = "select or scroll by a page"},
    {.key = {K_PAGE_DOWN}, .where = ON_SCREEN, .command = "scroll pagedown"},
    {.key = {K_ENTER},
     .where = ON_SCREEN,
     .command = "details",
     .label = "ENTER",
     .help = "show the whole value or entry"},
    {.key = {'D'},
     .where = ON_SCREEN,
     .command = "details patch",
     .label = "D",
     .help = "show what this version changed"},
    {.key = {'H'},
     .where = ON_SCREEN,
     .command = "details history",
     .label = "H",
     .help = "show the key's history"},
    {.key = {'U'},
     .where = ON_SCREEN,
     .command = "details undelete",
     .label = "U",
     .help = "show the key's undelete script"},
    {.key = {'W'},
     .where = ON_SCREEN,
     .command = "details write",
     .label = "W",
     .help = "write the undelete script to a file"},
    {.key = {'M'},
     .where = ON_SCREEN,
     .command = "next-store",
     .label = "M",
     .help = "show the next member's store"},
    {.key = {K_ESC},
     .where = ON_SCREEN,
     .command = "stage",
     .label = "ESC",
     .help = "close a page, or clear the filter"},
    {.key = {'q', K_F10},
     .where = ON_SCREEN,
     .command = "close",
     .label = "q",
     .help = "close a page, or quit"},
    {.key = {'?', K_F1}, .where = ON_SCREEN, .command = "keys"},
};
enum { BINDINGS = sizeof bindings / sizeof *bindings };

const char *browser_binding(uint32_t key)
{
	return binding_find(bindings, BINDINGS, key, ON_STAGE);
}

static void put_column(struct buf *out, const char *text, int width)
{
	const struct canvas measure = {.ascii = false};

	buf_printf(out, "  %s%*s", text, width - canvas_width(&measure, bytes_of(text)), "");
}

void browser_put_key_help(struct buf *out)
{
	enum { LABEL_WIDTH = 9, HELP_WIDTH = 42 };

	buf_puts(out, "Press : to type a command (`help` lists them), or / to filter the keys.\n");
	for (const struct binding *b = bindings; b < bindings + BINDINGS; b++) {
		if (b->heading)
			buf_printf(out, "%s\n", b->heading);
		if (!b->help)
			continue;
		put_column(out, b->label, LABEL_WIDTH);
		put_column(out, b->help, HELP_WIDTH);
		buf_printf(out, "  :%s\n", b->command);
	}
	buf_puts(out,
		 "TIMES\n  Times are taken from the renewals of Kubernetes Lease objects. ~ marks "
		 "an\n  estimate. < means before the first renewal, and > means after the last.\n");
}
