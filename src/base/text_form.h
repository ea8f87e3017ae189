/* Reads text files, and converts between their encodings and the internal one, which is UTF-8 with
 * LF.  A file may have a byte order mark, CR LF line endings, or UTF-16. */
#ifndef BASE_TEXT_FORM_H
#define BASE_TEXT_FORM_H

#include "base/buf.h"

enum text_code { TEXT_UTF8, TEXT_UTF16LE, TEXT_UTF16BE };

struct text_form {
	enum text_code code;
	bool mark; /* the file begins with a byte order mark */
	bool crlf;
};

/* Detects the encoding of a file's content, stores it in *form, and appends the text in the
 * internal encoding.  Returns false, and appends nothing, if no conversion is needed. */
bool text_take_over(struct buf *out, struct bytes file, struct text_form *form);
/* Returns true if these first bytes of a file indicate UTF-16. */
bool text_is_utf16(struct bytes begin);
/* The largest script or other text file, in bytes. */
enum { TEXT_FILE_MAX = 1000 << 20 };
/* Returns true if `fd` is a regular file of more than TEXT_FILE_MAX bytes. */
bool text_file_is_too_large(int fd);
/* Appends the rest of `fd` unconverted.  Returns 0, or -1 with errno, which is EFBIG past
 * TEXT_FILE_MAX bytes. */
int text_read_raw(struct buf *file, int fd);
/* Appends a file's text in the internal encoding.  Returns 0 or -1, as text_read_raw does. */
int text_read_file(struct buf *text, const char *path);
/* Returns the message for an errno of text_read_raw or text_read_file.  For EFBIG it names the
 * limit. */
const char *text_read_error(int error);
/* Appends `text`, converted from the internal encoding to that of `form`. */
void text_give_back(struct buf *out, struct bytes text, const struct text_form *form);
/* Replaces each CR LF with LF, in place.  Returns the new length. */
size_t text_drop_cr(char *p, size_t n);

#endif
