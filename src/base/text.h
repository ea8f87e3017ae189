/* Bytes that come from outside, made printable.
 *
 * Nothing that a value contains may act on a terminal: every byte below 0x20 but tab and newline,
 * 0x7f, the C1 controls and invalid UTF-8 appear as \xHH; text that is
 * invisible or changes the direction of writing appears as \u202e or \U000e0001, in Go's form.
 */
#ifndef BASE_TEXT_H
#define BASE_TEXT_H

#include <stdint.h>

#include "base/buf.h"

/* How many bytes the lines of a text have in common at their start, whole characters; *count: how
 * many lines there are. */
size_t text_shared_start(const char *lines, size_t *count);

/* One character of UTF-8 at s (n > 0 bytes left): its length and code point, or 0 if invalid. */
int utf8_decode(const char *s, size_t n, uint32_t *code);
enum { UTF8_REPLACEMENT = 0xfffd }; /* stands for bytes that are no character */
int utf8_encode(char out[4], uint32_t code);
bool utf8_valid(struct bytes s);

/* Is the character one that must not reach a terminal as it is? */
bool text_is_unsafe(uint32_t code);

/* Columns that a code point takes on a terminal: 0 for a combining mark, 2 for a wide one.  Does
 * not depend on the locale, so that a screen is the same everywhere. */
int text_width(uint32_t code);

/* Appends s made safe.  keep_lines: tab and newline stay (output of a command); else they too are
 * escaped (one cell of a pane). */
void text_safe(struct buf *out, struct bytes s, bool keep_lines);

/* Appends a double-quoted C string, as etcdscope-script(5) describes it: \" \\ \n \t \r, and \xHH
 * for every other byte outside 0x20..0x7e. */
void text_quote(struct buf *out, struct bytes s);
/* Appends one word of a line; in quotes only if it could be misread without. */
void text_word(struct buf *out, struct bytes s);

/* Returns the longest prefix of s that has at most `most` bytes and splits no character. */
struct bytes text_prefix(struct bytes s, size_t most);

/* Columns of a safe text. */
int text_columns(struct bytes s);

/* "0.000 s" */
void put_seconds(struct buf *out, int64_t ms);
/* The same without trailing zeros: "5.1 s". */
void time_put_clock(struct buf *out, int64_t ms);
/* The line of a text, from 1 on, in which p stands. */
size_t line_at(const char *text, const char *p);

#endif
