/* Quoted strings of the Go language, and its other forms of bytes, as etcdctl reads and prints
 * them. */
#ifndef PRINT_GO_QUOTE_H
#define PRINT_GO_QUOTE_H

#include "base/buf.h"

/* %q: the string in double quotes, with Go's escapes. */
void go_quote(struct buf *out, struct bytes s);
/* %q of a byte: 'f'. */
void go_quote_char(struct buf *out, unsigned char c);
/* strconv.Unquote of a double-quoted or backquoted literal at the beginning of s, appended to out;
 * *used gets the literal's length.  False: no such literal, or one with a bad escape (then *used is
 * not 0). */
bool go_unquote(struct bytes s, size_t *used, struct buf *out);
/* Standard base64 with padding, as encoding/json writes []byte. */
void go_put_base64(struct buf *out, struct bytes s);
/* Appends what base64 stands for; line breaks are skipped.  False: *wrong (may be NULL) gets the
 * place that Go's "illegal base64 data at input byte" names. */
bool go_read_base64(struct buf *out, struct bytes s, size_t *wrong);
/* A string of encoding/json: quoted, with <, > and & as \u003c and so on. */
void go_put_json_string(struct buf *out, struct bytes s);
/* Returns the offset of the first \u without four hex digits, or json.n.  cJSON reads it as NUL. */
size_t go_find_bad_json_escape(struct bytes json);
/* etcdctl's --hex: \x2f\x72... */
void go_put_hex_bytes(struct buf *out, struct bytes s);

#endif
