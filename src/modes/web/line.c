/* The line editor of a page is its input field: here is the field's text, and the keys that it lacks. */
#include <stdlib.h>
#include <string.h>

#include "base/die.h"
#include "base/text.h"
#include "base/vec.h"
#include "modes/web/outbox.h"
#include "modes/web/parts.h"
#include "tui/editor/paste.h"

enum { CTRL_D = 4, BACKSPACE = 127 };

struct line {
	struct line_calls calls;
	struct buf text;
	size_t cursor; /* in bytes */
	struct buf candidates;
	struct paste paste;
	VEC(char *) history;
	size_t recalled;	  /* lines back from the end of the history; 0: none */
	struct buf draft;	  /* the text before the first of them */
	wchar_t wide[LINE_LIMIT]; /* what line_look hands out */
};

struct line *line_open(const struct line_calls *calls, const struct termios *)
{
	struct line *l = xcalloc(1, sizeof *l);

	l->calls = *calls;
	return l;
}

void line_close(struct line *l)
{
	buf_free(&l->text);
	buf_free(&l->candidates);
	buf_free(&l->draft);
	paste_drop(&l->paste);
	for (size_t i = 0; i < l->history.n; i++)
		free(l->history.v[i]);
	vec_free(&l->history);
	free(l);
}

void line_page_edit(struct line *l, const char *text, size_t cursor)
{
	struct buf copy = {0};

	buf_puts(&copy, text);
	buf_free(&l->text);
	l->text = copy;
	l->cursor = cursor < copy.n ? cursor : copy.n;
	buf_clear(&l->candidates);
}

void line_set(struct line *l, const char *text)
{
	line_page_edit(l, text, strlen(text));
}

const char *line_page_text(struct line *l)
{
	return buf_str(&l->text);
}

size_t line_page_cursor(const struct line *l)
{
	return l->cursor;
}

struct line_view line_look(struct line *l)
{
	struct line_view v = {
	    .prompt = L"", .text = l->wide, .candidates = buf_str(&l->candidates)};
	uint32_t code = 0;

	for (size_t i = 0; i < l->text.n && v.length < LINE_LIMIT; v.length++) {
		int n = utf8_decode(l->text.p + i, l->text.n - i, &code);
		v.cursor += i < l->cursor;
		l->wide[v.length] = n > 0 ? (wchar_t)code : L'?';
		i += n > 0 ? (size_t)n : 1;
	}
	return v;
}

/* Replaces the bytes from `start` to the cursor. */
static void replace(struct line *l, size_t start, struct bytes text)
{
	scoped(buf) line = {0};

	buf_add(&line, buf_str(&l->text), start);
	buf_put_bytes(&line, text);
	buf_puts(&line, buf_str(&l->text) + l->cursor);
	line_page_edit(l, buf_str(&line), start + text.n);
}

static void insert(struct line *l, const wchar_t *text)
{
	scoped(buf) bytes = {0};
	char utf8[4];

	for (; text && *text; text++)
		buf_add(&bytes, utf8, (size_t)utf8_encode(utf8, (uint32_t)*text));
	replace(l, l->cursor, buf_bytes(&bytes));
}

static void delete_backward(struct line *l)
{
	size_t start = l->cursor;

	while (start && (l->text.p[--start] & 0xc0) == 0x80)
		;
	replace(l, start, BYTES(""));
}

static void complete(struct line *l)
{
	size_t start = l->cursor, count;

	buf_clear(&l->candidates);
	l->calls.complete(l->calls.arg, buf_bytes(&l->text), l->cursor, &start, &l->candidates);
	const char *lines = buf_str(&l->candidates);
	size_t shared = text_shared_start(lines, &count);
	if (!count || start > l->cursor)
		return;
	bool is_open = shared && strchr("/=", lines[shared - 1]);
	bool grows =
	    shared > l->cursor - start || strncmp(lines, buf_str(&l->text) + start, shared) != 0;
	if (grows || count == 1) /* else they are listed */
		replace(l, start, (struct bytes){lines, shared});
	if (count == 1 && !is_open && buf_str(&l->text)[l->cursor] != ' ')
		insert(l, L" ");
}

/* ---- history ---- */

void line_history_load(struct line *, const char *)
{
}

void line_page_remember(struct line *l, const char *text)
{
	for (size_t i = l->history.n; i-- > 0;)
		if (strcmp(l->history.v[i], text) == 0) {
			free(l->history.v[i]);
			vec_remove(&l->history, i);
		}
	vec_push(&l->history, xstrdup(text));
}

void line_history_add(struct line *l, const char *text)
{
	if (!text[0] || text[0] == ' ')
		return;
	line_page_remember(l, text);
	outbox_add(OUTBOX_HISTORY, "", bytes_of(text));
}

static void recall(struct line *l, size_t lines_back)
{
	if (!l->recalled) {
		buf_clear(&l->draft);
		buf_put_bytes(&l->draft, buf_bytes(&l->text));
	}
	l->recalled = lines_back;
	line_set(l, lines_back ? l->history.v[l->history.n - lines_back] : buf_str(&l->draft));
}

/* ---- keys ---- */

static enum line_result take_key(struct line *l, wchar_t c)
{
	if (c == L'\n')
		return LINE_READ;
	if (c == LINE_CANCEL)
		return LINE_CANCELLED;
	if (c == CTRL_D && !l->text.n)
		return LINE_ENDED;
	if (c == L'\t')
		complete(l);
	else if (c == LINE_UP && l->recalled < l->history.n)
		recall(l, l->recalled + 1);
	else if (c == LINE_DOWN && l->recalled)
		recall(l, l->recalled - 1);
	else if (c == BACKSPACE)
		delete_backward(l);
	else if (c == LINE_PASTE)
		insert(l, paste_take_piece(&l->paste, line_look(l).length));
	else if (line_is_text(c))
		insert(l, (const wchar_t[]){c, 0});
	return LINE_PENDING;
}

enum line_result line_read(struct line *l, struct buf *out)
{
	enum line_result result = LINE_PENDING;
	wchar_t c;

	while (result == LINE_PENDING && l->calls.key(l->calls.arg, &c))
		result = take_key(l, c);
	if (result == LINE_PENDING)
		return result;
	buf_put_bytes(out, buf_bytes(&l->text));
	line_set(l, "");
	l->recalled = 0;
	return result;
}

bool line_wants_escape(struct line *)
{
	return false;
}

bool line_paste(struct line *l, const wchar_t *text, size_t n, struct buf *why)
{
	return paste_begin(&l->paste, &l->calls, text, n, line_look(l).length, why);
}

wchar_t line_pasted_key(struct line *l)
{
	return paste_next_key(&l->paste);
}

void line_drop_pasted(struct line *l)
{
	paste_drop(&l->paste);
}

bool line_page_is_pasting(const struct line *l)
{
	return l->paste.rest_at < l->paste.nrest;
}
