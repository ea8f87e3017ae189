#include "shell/interpreter/help/pages.h"

#include "base/split.h"
#include "base/wrap.h"
#include "shell/interpreter/table.h"

static const char about_scripts[] =
    "A script is a text file of commands and their output:\n\n"
    "  # text        narration\n"
    "  #? text       a question for the audience; it starts a demo step\n"
    "  #= text       the answer to the question\n"
    "  put a 1       a command, as it is typed\n"
    "  | OK          a line that the command printed\n"
    "  ~ text        an internal event, as recorded by --trace\n\n"
    "`save FILE` writes this session as a script; `record FILE` keeps it up to date.\n"
    "`source FILE` runs a script, and `demo FILE` steps through one.\n"
    "`etcdscope run --verify FILE` checks the output against the recorded output.\n"
    "`etcdscope run --update FILE` records the output in FILE.\n"
    "For the full format, see: man 5 etcdscope-script\n"
    "Or, from the source tree: man ./man/etcdscope-script.5\n";

static const char about_shell[] =
    "A line may use these parts of a shell's syntax:\n\n"
    "  A; B   A && B   A || B   run commands in turn, or on a condition\n"
    "  A &                      run a command in the background\n"
    "  sleep 3                  advance the virtual clock, as `wait 3` does\n"
    "  NAME=VALUE   $NAME       set and use a variable\n"
    "  echo V | etcdctl put K   give a command its input\n"
    "  A | grep PATTERN         select lines, with -E -F -v -i -c -o -A -B -C\n"
    "  A | head   tail   wc -l  keep the first or last lines, or count them\n"
    "  A >/dev/null   A 2>&1    discard the output, or filter the errors too\n\n"
    "Quote a value that looks like such syntax: put k '>=1.2'\n"
    "For all rules and filters, see: man 5 etcdscope-script\n";

static const char about_serve[] =
    "`etcdscope serve` lets real clients connect, and adds these commands:\n\n"
    "  show clients | endpoints | activity   list connections, ports or events\n"
    "  show endpoints MEMBER                 print one URL, as of S2 or leader\n"
    "  follow CLIENT | PREFIX | off          show only one client or key prefix\n"
    "  cut CLIENT [MEMBER]                   disconnect a client until `heal`\n\n"
    "A test, or your own shell, can get a private cluster and send it commands:\n\n"
    "  etcdscope serve -- sh -c 'etcdscope ctl kill leader'\n\n"
    "More: etcdscope serve --help, man etcdscope-serve\n";

const struct help_page help_pages[] = {
    {{"script", "scripts", "format", "scope"},
     "The format of scripts, with narration, questions and answers",
     about_scripts},
    {{"shell", "sleep", "echo", "pipe", "filter", "grep", "head", "tail", "wc", "hexdump"},
     "The parts of a shell's syntax that a line may use",
     about_shell},
    {{"serve", "ctl"}, "Lets real clients connect to the simulated cluster", about_serve},
    {},
};

/* At a prompt `man` is `help`, which cannot start a pager. */
static bool put_manual_contents(struct buf *out, struct bytes name)
{
	scoped(buf) manual = {0}, headings = {0};

	word_list_put_matching("@manual", name, &manual);
	for (struct bytes rest = buf_bytes(&manual), line; bytes_split(&rest, '\n', &line);) {
		if (!bytes_eq(bytes_take(&line, '\t'), name))
			continue;
		bytes_take(&line, '\t');
		buf_puts(&headings, headings.n ? "; " : "");
		buf_put_bytes(&headings, bytes_take(&line, '\t'));
	}
	if (!headings.n)
		return false;
	buf_printf(out, "To read this page of the manual, type in a shell: man %.*s\n", (int)name.n,
		   name.p);
	buf_printf(out, "Or, from the source tree: man ./man/%.*s.?\n", (int)name.n, name.p);
	buf_puts(out, "Contents: ");
	say_wrapped(out, headings.p, strlen("Contents: "));
	return true;
}

bool help_put_page(struct buf *out, struct bytes topic)
{
	for (const struct help_page *page = help_pages; page->text; page++) {
		for (const char *const *name = page->topics; *name; name++) {
			if (bytes_is(topic, *name)) {
				buf_puts(out, page->text);
				return true;
			}
		}
	}
	return put_manual_contents(out, topic);
}
