/* A streaming JSON writer for the program's own reports. cJSON would hold a million keys in memory,
 * and its numbers cannot represent 64-bit integers.
 *
 * Each function appends one field, after a comma if one is needed.  If `name` is NULL, it appends
 * an element of an array.
 */
#ifndef PRINT_REPORT_H
#define PRINT_REPORT_H

#include "base/buf.h"

/* Opens an object or an array: `bracket` is '{' or '['. The caller closes it. */
void report_open(struct buf *out, const char *name, char bracket);
void report_int(struct buf *out, const char *name, int64_t v);
void report_uint(struct buf *out, const char *name, uint64_t v);
void report_bool(struct buf *out, const char *name, bool v);
/* Appends an ID as a hexadecimal string, because jq would round the number. */
void report_id(struct buf *out, const char *name, uint64_t id);
/* Appends a string, or null if `text` is NULL. */
void report_text(struct buf *out, const char *name, const char *text);
/* Appends a string if the bytes are UTF-8 without NUL; otherwise their base64, as the field
 * NAME_base64. */
void report_bytes(struct buf *out, const char *name, struct bytes b);

/* Appends a cluster member's name, such as "S1", or null for 0. */
void report_member(struct buf *out, const char *name, unsigned number);

#endif
