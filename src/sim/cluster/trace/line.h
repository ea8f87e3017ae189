/* The destination of a printed trace record.  Each function either appends to a text, or compares
 * with a recorded line and sets `differs`.  One description of each record thus serves both, and
 * `run --verify` formats nothing while the records agree. */
#ifndef SIM_TRACE_LINE_H
#define SIM_TRACE_LINE_H

#include "base/text.h"

struct trace_line {
	struct buf *text;     /* the output; when comparing, scratch space that is kept empty */
	const char *at, *end; /* what is left of the recording; NULL: the line is printed */
	bool differs;
};

/* Appends or compares n bytes.  It is always inline, so that a literal costs only a move or a
 * comparison. */
static inline __attribute__((always_inline)) void put_bytes(struct trace_line *l, const char *p,
							    size_t n)
{
	if (!l->at)
		buf_add_short(l->text, p, n);
	else if ((size_t)(l->end - l->at) >= n && memcmp(l->at, p, n) == 0)
		l->at += n;
	else
		l->differs = true;
}

#define put_text(l, text) put_bytes(l, text, strlen(text))

/* Appends or compares a short string whose length the compiler does not know. */
static inline void put_name(struct trace_line *l, const char *name)
{
	const char *at = l->at;

	if (!at) {
		buf_puts(l->text, name);
		return;
	}
	for (; *name && at < l->end && *at == *name; name++)
		at++;
	l->differs |= *name != 0;
	l->at = at;
}

/* When comparing, compares what was appended directly to l->text, and clears that.  Call it after
 * each such append. */
static inline void put_printed(struct trace_line *l)
{
	if (!l->at)
		return;
	put_bytes(l, buf_str(l->text), l->text->n);
	buf_clear(l->text);
}

#define put_format(l, ...) (buf_printf((l)->text, __VA_ARGS__), put_printed(l))
#define put_word(l, word) (text_word((l)->text, word), put_printed(l))

/* Appends or compares a number.  A comparison reads digits only until they reach n; the next
 * comparison detects any further ones. */
static inline void put_number(struct trace_line *l, uint64_t n)
{
	const char *at = l->at;
	uint64_t read = 0;

	if (!at || n > UINT32_MAX) {
		buf_put_u64(l->text, n);
		put_printed(l);
		return;
	}
	while (at < l->end && (unsigned char)(*at - '0') < 10) {
		read = 10 * read + (unsigned char)(*at++ - '0');
		if (read - 1 >= n - 1) /* or a leading 0 */
			break;
	}
	l->differs |= read != n;
	l->at = at;
}

static inline __attribute__((always_inline)) void put_n(struct trace_line *l, const char *before,
							uint64_t n)
{
	put_text(l, before);
	if (n < 10)
		put_bytes(l, &"0123456789"[n], 1);
	else
		put_number(l, n);
}

#endif
