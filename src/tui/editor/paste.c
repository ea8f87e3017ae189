#include "tui/editor/paste.h"

#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "base/text.h"

void paste_drop(struct paste *p)
{
	free(p->rest);
	p->rest = NULL;
	p->nrest = p->rest_at = 0;
	p->unused_piece = false;
}

/* The newline of any system, or a blank for what cannot stand in a line.  A tab stays: it may be part of a value. */
static size_t normalise(wchar_t *out, const wchar_t *text, size_t n)
{
	size_t used = 0;

	for (size_t i = 0; i < n; i++) {
		if (text[i] == L'\n' && i > 0 && text[i - 1] == L'\r')
			continue;
		bool newline = text[i] == L'\n' || text[i] == L'\r';
		out[used++] = newline					  ? L'\n'
			      : line_is_text(text[i]) || text[i] == L'\t' ? text[i]
									  : L' ';
	}
	return used;
}

static size_t line_length(const wchar_t *text, size_t n)
{
	const wchar_t *end = wmemchr(text, L'\n', n);

	return end ? (size_t)(end - text) : n;
}

/* Characters of the longest pasted line; the first line is appended to `before` characters that are
 * there. */
static size_t longest(const wchar_t *text, size_t n, size_t before)
{
	size_t most = 0;

	for (size_t at = 0; at < n; before = 0) {
		size_t length = line_length(text + at, n - at);
		if (before + length > most)
			most = before + length;
		at += length + 1;
	}
	return most;
}

/* Asks the caller what is to be typed for a text of several lines. */
static bool ask(const struct line_calls *calls, wchar_t **text, size_t *n, struct buf *why)
{
	struct buf pasted = {0}, typed = {0};
	char utf8[4];

	if (!calls->pasted || !wmemchr(*text, L'\n', *n))
		return true;
	for (size_t i = 0; i < *n; i++)
		buf_add(&pasted, utf8, (size_t)utf8_encode(utf8, (uint32_t)(*text)[i]));
	bool ok = calls->pasted(calls->arg, buf_bytes(&pasted), &typed, why);
	if (ok) {
		*text = xrealloc(*text, (typed.n + 1) * sizeof **text);
		*n = 0;
		for (size_t i = 0; i < typed.n;) {
			uint32_t code = (unsigned char)typed.p[i];
			int used = utf8_decode(typed.p + i, typed.n - i, &code);
			(*text)[(*n)++] = (wchar_t)code;
			i += used > 0 ? (size_t)used : 1;
		}
	}
	buf_free(&pasted);
	buf_free(&typed);
	return ok;
}

bool paste_begin(struct paste *p, const struct line_calls *calls, const wchar_t *text, size_t n,
		 size_t typed, struct buf *why)
{
	if (n > LINE_PASTE_MAX) {
		buf_printf(why, "pasted text has more than %d characters: use source FILE",
			   LINE_PASTE_MAX);
		return false;
	}
	wchar_t *copy = xmalloc((n + 1) * sizeof *copy);
	size_t used = normalise(copy, text, n);
	if (!ask(calls, &copy, &used, why)) {
		free(copy);
		return false;
	}
	size_t most = longest(copy, used, typed);
	if (most > LINE_LIMIT) {
		buf_printf(why,
			   "pasted line has %zu characters and the limit is %d: use source FILE",
			   most, LINE_LIMIT);
		free(copy);
		return false;
	}
	paste_drop(p);
	p->rest = copy;
	p->nrest = used;
	return true;
}

wchar_t paste_next_key(struct paste *p)
{
	if (p->unused_piece) { /* another key was waiting for a second one and took it */
		p->unused_piece = false;
		return LINE_PASTE;
	}
	if (p->rest_at == p->nrest) {
		paste_drop(p);
		return 0;
	}
	const wchar_t *rest = p->rest + p->rest_at;
	size_t n = line_length(rest, p->nrest - p->rest_at);
	if (n == 0) {
		p->rest_at++;
		return L'\n';
	}
	wmemcpy(p->piece, rest, n);
	p->piece[n] = 0;
	p->rest_at += n;
	p->unused_piece = true;
	return LINE_PASTE;
}

const wchar_t *paste_take_piece(struct paste *p, size_t typed)
{
	p->unused_piece = false;
	if (typed + wcslen(p->piece) <= LINE_LIMIT)
		return p->piece;
	paste_drop(p);
	return NULL;
}
