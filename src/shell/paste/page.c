/* What a page has besides its commands: prompts, answers, and the signs of a word processor. */
#include <ctype.h>

#include "base/blanks.h"
#include "base/text.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/paste/private.h"

enum { LONGEST = 80 }; /* bytes of a prompt */

/* --- prompts */

/* Allowed in front of $ # % or >: nothing, S1, root@host:~, [root@host ~], bash-5.2, PS C:\. */
static bool is_prompt(struct bytes s, char sign)
{
	bool shell = sign == '$' || sign == '#' || sign == '%';

	if (pasted_has_any(s, "'\""))
		return false;
	if (s.n == 0)
		return sign == '$' || sign == '%';
	if (sign == '>')
		return (s.n >= 2 && s.p[0] == 'S' && isdigit((unsigned char)s.p[1]) && s.n <= 3) ||
		       bytes_starts(s, BYTES("PS ")) || (s.n >= 2 && s.p[1] == ':');
	if (!shell)
		return false;
	if (s.p[0] == '[')
		return memchr(s.p, ']', s.n) != NULL;
	if (memchr(s.p, ' ', s.n) && !memchr(s.p, '@', s.n) && !(s.n <= 2 && s.p[0] == '/'))
		return false;
	return memchr(s.p, '@', s.n) || s.p[0] == '~' || s.p[0] == '/' ||
	       bytes_starts(s, BYTES("bash-")) || bytes_starts(s, BYTES("sh-"));
}

/* A prompt that is known by its form, whatever follows. */
static size_t usual_prompt(struct bytes line)
{
	size_t from = 0;

	while (from < line.n && line.p[from] == ' ')
		from++;
	if (from == line.n || strchr("abcdefghijklmnopqrtuvwxyz|", line.p[from])) {
		struct bytes word = {line.p + from, 0};
		while (from + word.n < line.n && line.p[from + word.n] != ' ')
			word.n++;
		if (!memchr(word.p, '@', word.n) && !bytes_starts(word, BYTES("bash-")))
			return 0; /* nearly every line */
	}
	for (size_t i = from; i + 1 < line.n && i < LONGEST && line.p[i] != '\n'; i++) {
		if (!strchr("$#%>", line.p[i]) || (line.p[i + 1] != ' ' && line.p[i] != '>'))
			continue;
		if (!is_prompt((struct bytes){line.p + from, i - from}, line.p[i]))
			return 0;
		for (i++; i < line.n && line.p[i] == ' ';)
			i++;
		return i;
	}
	return 0;
}

/* Can this stand in front of etcdctl as a prompt?  `ls # etcdctl ...` is a comment. */
static bool may_be_prompt(struct bytes s)
{
	struct bytes rest = s, first = pasted_next_word(&rest);

	while (bytes_ends(s, BYTES(" ")))
		s.n--;
	bool sign = bytes_ends(s, BYTES("$")) || bytes_ends(s, BYTES("%")) ||
		    bytes_ends(s, BYTES("❯")) || bytes_find(s, BYTES("➜"));
	if (bytes_ends(s, BYTES("#")) || bytes_ends(s, BYTES(">")))
		sign =
		    !bytes_is(s, "#") && (!pasted_has_any(s, " ") || pasted_has_any(first, ":@["));
	return sign && !pasted_is_etcdctl(first) && !pasted_names_command(first);
}

size_t pasted_quotation_mark(struct bytes line)
{
	struct bytes rest = without_leading_blanks(line);

	if (!bytes_starts(rest, BYTES("> ")))
		return 0;
	return line.n - without_leading_blanks(bytes_from(rest, 1)).n;
}

/* `> put a 1`, as opposed to `> /dev/null`, `> Note` or `> watch what's next` */
static size_t bare_prompt(struct bytes line)
{
	size_t length = pasted_quotation_mark(line);

	if (!length)
		return 0;
	struct bytes command = pasted_line_start(bytes_from(line, length));
	bool is_indented = line.p[0] != '>';

	if (is_indented && pasted_is_shells(bytes_from(line, length)))
		return 0; /* a quotation within a list */
	const struct command_row *row = command_row_of(command);
	struct bytes first = pasted_next_word(&command);

	return (row && row->group != GROUP_KEYS) || bytes_is(first, "sleep") ||
		       bytes_is(first, "#") || pasted_is_assignment(first)
		   ? length
		   : 0;
}

bool pasted_has_bare_prompt(struct bytes line)
{
	size_t n = bare_prompt(line);

	return n && !pasted_is_shells(bytes_from(line, n));
}

size_t pasted_prompt(struct bytes line)
{
	size_t n = usual_prompt(line);

	if (!n)
		n = bare_prompt(line);
	if (n ||
	    !pasted_has_any((struct bytes){line.p, line.n < LONGEST ? line.n : LONGEST},
			    "$#%>\xe2") ||
	    line.p[0] == '#')
		return n;
	/* People give their prompts any form: such a one is known by the etcdctl behind it. */
	for (size_t i = 1; i < line.n && i < LONGEST && !strchr("\n'\";&|=", line.p[i - 1]); i++) {
		struct bytes rest = {line.p + i, line.n - i};
		bool begins = line.p[i - 1] == ' ' || bytes_starts(rest, BYTES("etcdctl "));
		if (begins && line.p[i] != ' ' && may_be_prompt((struct bytes){line.p, i}) &&
		    pasted_is_shells(rest))
			return i;
	}
	return 0;
}

size_t pasted_second_prompt(struct bytes line)
{
	if (bytes_starts(line, BYTES("> ")))
		return 2;
	return bytes_is(line, ">") || bytes_starts(line, BYTES(">\n"));
}

struct bytes pasted_without_page(struct bytes text, struct buf *room)
{
	size_t prompt = pasted_prompt(text);

	if (bytes_starts(text, BYTES("```")) && !pasted_has_any(text, " \n"))
		return BYTES("");
	text = bytes_from(text, prompt);
	if (!bytes_find(text, BYTES("\n>")))
		return text;
	for (size_t i = 0; i < text.n; i++) {
		buf_putc(room, text.p[i]);
		if (text.p[i] != '\n')
			continue;
		size_t n = pasted_second_prompt(bytes_from(text, i + 1));
		if (!n || !(prompt || (i && text.p[i - 1] == '\\')))
			return text; /* a shell prompts for every line: these signs are text */
		i += n;
	}
	return buf_bytes(room);
}

bool pasted_is_own(struct bytes text)
{
	size_t prompt = pasted_prompt(text);

	return pasted_beginning(bytes_from(text, prompt)) == OWN;
}

/* --- answers */

void pasted_answered(struct pasted *p, struct bytes output)
{
	buf_clear(&p->answer);
	if (p->fronted)
		buf_put_bytes(&p->answer, output);
}

bool pasted_is_answer(struct pasted *p, struct bytes line)
{
	struct bytes rest = buf_bytes(&p->answer);

	while (rest.n) {
		const char *nl = memchr(rest.p, '\n', rest.n);
		size_t n = nl ? (size_t)(nl - rest.p) : rest.n;
		bool same = bytes_eq((struct bytes){rest.p, n}, line);
		n += nl != NULL;
		rest = bytes_from(rest, n);
		if (!same)
			continue;
		memmove(p->answer.p, rest.p, rest.n);
		p->answer.n = rest.n;
		return true;
	}
	return false;
}

void pasted_ran_plain(struct pasted *p)
{
	p->fronted = p->prompted = false;
	p->answer.n = 0;
}

bool pasted_is_prose(struct bytes line)
{
	struct command_line l = {0};
	scoped(buf) ignored = {0};
	struct bytes rest = line, first = pasted_next_word(&rest);

	if (pasted_prompt(line) || !pasted_is_own(line) || pasted_has_any(line, "\n") ||
	    bytes_find(line, BYTES("&&")) || bytes_find(line, BYTES("||")) ||
	    bytes_find(line, BYTES("etcdctl ")) || bytes_is(first, "sleep") ||
	    shell_opens_block(line))
		return false;
	bool command =
	    (command_line_read(&l, line, &ignored) && !(l.row && l.row->group == GROUP_KEYS)) ||
	    (pasted_names_command(first) && pasted_has_any(rest, "'\"|@"));
	command_line_free(&l);
	return !command;
}

/* Tables, JSON, keys, numbers, ids, addresses, and sentences such as "Error: ...". */
static bool looks_like_output(struct bytes line)
{
	struct bytes first = pasted_next_word(&line);

	if (bytes_is(first, "lease"))
		return pasted_next_word(&line).n == 16;
	return first.n && (strchr("+{\"/", first.p[0]) || isupper((unsigned char)first.p[0]) ||
			   isdigit((unsigned char)first.p[0]) || pasted_has_any(first, ",:"));
}

bool pasted_only_looks_compound(struct bytes line)
{
	return pasted_beginning(line) == COMPOUND && !pasted_has_any(line, ";&|\n") &&
	       !bytes_find(line, BYTES("etcdctl "));
}

bool pasted_is_foreign_answer(const struct pasted *p, struct bytes line)
{
	if (!p->fronted || (p->is_program && pasted_is_assignment(line)))
		return false;
	return bytes_starts(line, BYTES("etcdctl version: ")) ||
	       (p->prompted && pasted_only_looks_compound(line)) ||
	       ((p->prompted || looks_like_output(line)) && pasted_is_prose(line));
}

/* --- signs of a word processor */

void pasted_lookalikes(struct bytes text, struct buf *out)
{
	static const char dash[] = "a dash", quote_name[] = "a quote", blank[] = "a space";
	static const struct {
		uint32_t from, to;
		const char *name;
	} signs[] = {{0xa0, 0xa0, blank},	   {0x2000, 0x200b, blank}, {0x2010, 0x2015, dash},
		     {0x2018, 0x201f, quote_name}, {0x202f, 0x202f, blank}, {0x2212, 0x2212, dash},
		     {0x3000, 0x3000, blank},	   {0xfeff, 0xfeff, blank}};
	bool ascii = true, start = true;

	for (size_t i = 0; i < text.n && ascii; i++)
		ascii = (unsigned char)text.p[i] < 0x80;
	for (size_t i = 0; i < text.n && !ascii;) {
		uint32_t code = (unsigned char)text.p[i];
		int n = code < 0x80 ? 1 : utf8_decode(text.p + i, text.n - i, &code);
		if (code == '"' || code == '\'')
			n = (int)words_quoted_length(bytes_from(text, i));
		for (size_t k = 0; code >= 0x80 && k < sizeof signs / sizeof *signs; k++) {
			if (code < signs[k].from || code > signs[k].to ||
			    (!start && signs[k].name != blank)) /* 10–20 is a text */
				continue;
			buf_puts(out, out->n ? ". " : "");
			buf_printf(out,
				   "The line has a character that only looks like %s (%.*s, "
				   "U+%04X); etcdctl treats it as text. %s",
				   signs[k].name, n, text.p + i, (unsigned)code,
				   signs[k].name == dash    ? "An option begins with --."
				   : signs[k].name == blank ? "Type an ordinary space."
							    : "Type \" or '.");
			return;
		}
		start = strchr(" \t\n", text.p[i]) != NULL;
		i += n > 0 ? (size_t)n : 1;
	}
}

bool pasted_is_host_watch(struct bytes line)
{
	size_t prompt = pasted_prompt(line);
	struct bytes rest = {line.p + prompt, line.n - prompt}, w;

	if (!prompt || !bytes_is(pasted_next_word(&rest), "watch"))
		return false;
	do /* its options, with their numbers */
		w = pasted_next_word(&rest);
	while (w.n && strchr("-0123456789", w.p[0]) && !bytes_is(w, "--"));
	size_t quote = w.n && strchr("'\"", w.p[0]);

	rest = (struct bytes){w.p + quote, w.n - quote + rest.n};
	return pasted_is_etcdctl(pasted_raw_word(rest)) && pasted_calls_etcdctl(rest);
}
