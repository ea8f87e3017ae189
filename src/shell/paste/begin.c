/* How a command begins: its first words decide by which rules the rest is read. */
#include "base/blanks.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"

static const char *const sources[] = {"echo", "printf", "cat", NULL};
/* Words of a shell that decide whether or how other commands run. */
static const char *const compounds[] = {"if", "for",	"while", "until", "case", "function",
					"{",  "select", "!",	 "alias", NULL};

bool pasted_names_command(struct bytes w)
{
	scoped(buf) ignored = {0};
	size_t used;
	const struct command_row *row = command_find(&w, 1, &used, &ignored);

	return row && row->group != GROUP_KEYS; /* common words, in output and prompts too */
}

bool pasted_is_full_name(struct bytes w)
{
	const struct command_row *row = w.n > 2 ? command_named(w) : NULL;

	return pasted_is_etcdctl(w) || (w.n && command_is_group(w)) ||
	       (row && row->group != GROUP_KEYS);
}

bool pasted_takes_text(struct bytes command)
{
	const struct command_row *row = command_row_of(command);

	return row && row->takes_text;
}

/* export, unset and set; `export plan.txt` and `set quiz on` are the program's own. */
static enum beginning setting(struct bytes w, struct bytes next)
{
	bool name = next.n && pasted_name(next) == next.n;

	if (bytes_is(w, "set") && next.n > 1 && strchr("-+", next.p[0]) &&
	    strchr("aeEoux", next.p[1]))
		return COMPOUND;
	if (bytes_is(w, "set")) /* as Windows has it */
		return pasted_is_assignment(next) && bytes_starts(next, BYTES("ETCDCTL_"))
			   ? VARIABLES
			   : OWN;
	return pasted_is_assignment(next) || (name && (bytes_is(w, "unset") || next.p[0] < 'a'))
		   ? VARIABLES
		   : OWN;
}

/* `timeout S2` and `k S1` are the program's own, `timeout 5 etcdctl ...` is not. */
static bool starts_another(struct bytes w, struct bytes rest)
{
	if (!pasted_is_starter(w))
		return false;
	for (struct bytes next = pasted_next_word(&rest); next.n; next = pasted_next_word(&rest))
		if (pasted_is_etcdctl(next) || bytes_find(next, BYTES("etcdctl ")))
			return true;
	return !pasted_names_command(w);
}

enum beginning pasted_beginning(struct bytes s)
{
	struct bytes w = pasted_next_word(&s);
	bool variables = pasted_is_assignment(w);

	while (pasted_is_assignment(w))
		w = pasted_next_word(&s);
	if (!w.n || w.p[0] == '#')
		return variables ? VARIABLES : OWN;
	if (bytes_is(w, "export") || bytes_is(w, "unset") || bytes_is(w, "set"))
		return setting(w, pasted_next_word(&s));
	if (bytes_starts(w, BYTES("$env:")))
		return VARIABLES;
	if (pasted_is_etcdctl(w) || (w.n > 1 && w.p[0] == '$'))
		return FRONTED;
	if (bytes_is(w, "select") &&
	    !bytes_find(pasted_line_start(s), BYTES(" in "))) /* select members 2 */
		return OWN;
	if (w.p[0] == '(' || bytes_find(w, BYTES("()")) || bytes_starts(s, BYTES(" () {")) ||
	    pasted_is_one_of(w, compounds))
		return COMPOUND;
	if (starts_another(w, s))
		return STARTER;
	return pasted_is_one_of(w, sources) ? SOURCE : OWN;
}

/* `etcdctl put`, and not what programs print: "etcdctl version: 3.4.23", "/usr/bin/etcdctl". */
bool pasted_calls_etcdctl(struct bytes s)
{
	for (struct bytes w = pasted_next_word(&s); w.n; w = pasted_next_word(&s)) {
		if (!pasted_is_etcdctl(w))
			continue;
		struct bytes next = pasted_next_word(&s);
		return next.n > 1 && next.p[next.n - 1] != ':' &&
		       (next.p[0] == '-' || (next.p[0] >= 'a' && next.p[0] <= 'z'));
	}
	return false;
}

bool pasted_is_shells(struct bytes line)
{
	struct bytes rest = line, first = pasted_next_word(&rest);

	switch (pasted_beginning(line)) {
	case FRONTED:
		return pasted_calls_etcdctl(line);
	case STARTER:
		return bytes_is(first, "sudo") || pasted_calls_etcdctl(line);
	case SOURCE:
		return bytes_find(line, BYTES("| etcdctl ")) != NULL;
	case VARIABLES:
		return bytes_is(first, "export") || bytes_starts(first, BYTES("ETCDCTL_"));
	default:
		return false;
	}
}

/* A recorded request of a real client: the signs of a shell are data in it. */
static bool is_recorded(struct bytes first, struct bytes text)
{
	for (int i = 0, words = bytes_is(first, "as") ? 3 : 0; i < words; i++)
		first = pasted_next_word(&text);
	return bytes_is(first, "grpc");
}

/* The position of the next sign of a shell or newline, from n on; text.n if there is none. */
static size_t skip_plain(struct bytes text, size_t n)
{
	/* 0xe2 is the first byte of the arrows that prompts have, and with the others of lookalikes. */
	static const bool signs[256] = {[0] = 1,    ['\''] = 1, ['"'] = 1, ['\\'] = 1, [';'] = 1,
					['&'] = 1,  ['<'] = 1,	['>'] = 1, ['$'] = 1,  ['#'] = 1,
					['%'] = 1,  ['|'] = 1,	['`'] = 1, [0xc2] = 1, [0xe2] = 1,
					[0xe3] = 1, [0xef] = 1, ['\n'] = 1};

	while (n < text.n && !signs[(unsigned char)text.p[n]])
		n++;
	return n;
}

bool pasted_is_plain(struct bytes text)
{
	static const char *const others[] = {"etcdctl", "etcdutl", "export", "unset",
					     "sleep",	"true",	   "kube",   NULL};
	size_t n = 0;

	while (n < text.n && ((text.p[n] >= 'a' && text.p[n] <= 'z') || text.p[n] == '-'))
		n++;
	struct bytes first = {text.p, n};
	if (bytes_is(first, "set") && pasted_beginning(text) != OWN)
		return false;
	if (bytes_is(first, "why")) {
		struct bytes rest = without_leading_blanks(bytes_from(text, n));

		return words_why_length(rest) == rest.n;
	}
	if (is_recorded(first, text))
		return true;
	if (n == 0 || (n < text.n && text.p[n] != ' ') || pasted_is_one_of(first, others) ||
	    pasted_is_starter(first) || pasted_is_one_of(first, sources) ||
	    pasted_is_one_of(first, compounds))
		return false;
	n = skip_plain(text, n);
	const struct command_row *row =
	    n < text.n && text.p[n] == '|' ? command_row_of(first) : NULL;

	if (row && row->takes_text && row->layer == LAYER_SCREEN) /* the bar is part of its text */
		return false;
	while (n < text.n && text.p[n] == '|' && text.p[n - 1] == ' ')
		n = skip_plain(text, n + 1);
	if (n < text.n && text.p[n] != '\n')
		return false;
	return !bytes_starts(first, BYTES("t")) || !pasted_has_heading(bytes_from(text, n));
}
