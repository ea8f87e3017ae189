/* echo, printf and cat <<EOF in front of a bar: the bytes that bash would hand to etcdctl. */
#include "shell/paste/private.h"
#include "shell/interpreter/syntax/own_shell.h"

/* Appends the character or the escape at *i to the input, and moves behind it. */
static bool put_next(struct reading *r, struct bytes w, size_t *i, bool echo)
{
	size_t n = 1;

	if (w.p[*i] == '\\')
		n = pasted_escape(r, bytes_from(w, *i), echo, &r->input);
	else
		buf_putc(&r->input, w.p[*i]);
	*i += n;
	return n > 0;
}

static bool take_echo(struct reading *r)
{
	static const char *const options[] = {"-n", "-e", "-E", "-ne", "-en", "-nE", "-En", NULL};
	bool newline = true, escapes = false;
	size_t i = 1;

	for (; i < r->words.n && pasted_is_one_of(pasted_word(r, i), options); i++) {
		newline = newline && !pasted_has_any(pasted_word(r, i), "n");
		if (pasted_has_any(pasted_word(r, i), "eE"))
			escapes = pasted_has_any(pasted_word(r, i), "e");
	}
	for (; i < r->words.n; i++) {
		struct bytes w = pasted_word(r, i);
		if (!escapes)
			buf_put_bytes(&r->input, w);
		for (size_t k = 0; escapes && k < w.n;)
			if (!put_next(r, w, &k, true))
				return false;
		if (i + 1 < r->words.n)
			buf_putc(&r->input, ' ');
	}
	buf_puts(&r->input, newline ? "\n" : "");
	return true;
}

/* Goes through the format once; *next is the argument that %s takes. */
static bool put_format(struct reading *r, struct bytes format, size_t *next)
{
	for (size_t i = 0; i < format.n;) {
		if (format.p[i] != '%') {
			if (!put_next(r, format, &i, false))
				return false;
			continue;
		}
		char c = i + 1 < format.n ? format.p[i + 1] : ' ';
		if (c == '%')
			buf_putc(&r->input, c);
		else if (c != 's')
			return pasted_refuse(r, "printf %%%c is not supported: expected %%s", c);
		else if (*next < r->words.n)
			buf_put_bytes(&r->input, pasted_word(r, (*next)++));
		i += 2;
	}
	return true;
}

/* printf uses its format again while arguments are left. */
static bool take_printf(struct reading *r)
{
	size_t format = r->words.n > 1 && bytes_is(pasted_word(r, 1), "--") ? 2 : 1;
	size_t next = format + 1, before;

	if (format == r->words.n)
		return pasted_refuse(r, "printf needs a format");
	do {
		before = next;
		if (!put_format(r, pasted_word(r, format), &next))
			return false;
	} while (next > before && next < r->words.n);
	return true;
}

bool pasted_take_source(struct reading *r)
{
	struct bytes name = pasted_word(r, 0);
	bool echo = bytes_is(name, "echo"), prints = echo || bytes_is(name, "printf");

	if (!prints && (r->words.n > 1 || !r->has_input))
		return pasted_refuse(r, "cannot run the host program %.*s%s", (int)name.n, name.p,
				     bytes_starts(r->s, BYTES("| kubectl"))
					 ? ": kubectl reads a file with -f FILE"
					 : own_shell_pointer());
	if (r->s.n < 2 || r->s.p[0] != '|' || r->s.p[1] == '|')
		return pasted_refuse(r, "%.*s is supported only in a pipe to etcdctl or kubectl",
				     (int)name.n, name.p);
	pasted_skip_bar(r);
	r->has_input = true;
	if (!prints)
		return true;
	buf_clear(&r->input);
	return echo ? take_echo(r) : take_printf(r);
}
