/* Reads text files, and converts between their encodings and the internal one, which is UTF-8 with
 * LF.  A file is UTF-8, or UTF-16 if its byte order mark says so, and its lines may end in CR LF. */
#ifndef BASE_TEXT_FORM_H
#define BASE_TEXT_FORM_H

#include "base/buf.h"

enum text_code { TEXT_UTF8, TEXT_UTF16LE, TEXT_UTF16BE };

struct text_form {
	enum text_code code;
	size_t mark_length; /* of the byte order mark, in bytes; 0: there is none */
	bool crlf;
};

/* Returns the encoding that the first bytes of a file declare.  `crlf` is false. */
struct text_form text_form_of(struct bytes begin);
/* Converts a file's content to the internal encoding, in place, and returns the form that it had.
 * Invalid input stays invalid, so that text_invalid_line finds it. */
struct text_form text_decode(struct buf *file);
/* Appends `text`, converted from the internal encoding to that of `form`. */
void text_give_back(struct buf *out, struct bytes text, const struct text_form *form);
/* Returns the number of the first line that has a NUL or invalid UTF-8, or 0 if none has. */
size_t text_invalid_line(struct bytes text);
/* Replaces each CR LF with LF, in place.  Returns the new length. */
size_t text_drop_cr(char *p, size_t n);

/* The largest script or other text file, in bytes. */
enum { TEXT_FILE_MAX = 1000 << 20 };
/* Returns true if `fd` is a regular file of more than TEXT_FILE_MAX bytes. */
bool text_file_is_too_large(int fd);
/* Appends the rest of `fd` unconverted.  Returns 0, or -1 with errno, which is EFBIG past
 * TEXT_FILE_MAX bytes. */
int text_read_raw(struct buf *file, int fd);
/* Reads a file into an empty buffer, in the internal encoding.  Returns 0, or -1 with errno as
 * text_read_raw does.  With EILSEQ the file is no valid text, but `text` has all of it. */
int text_read_file(struct buf *text, const char *path);
/* Returns the message for an errno of text_read_raw or text_read_file. */
const char *text_read_error(int error);

/* The host (base/text_file.c) and the web page (modes/web/files.c) each define these two. */

/* Appends a file's content unconverted.  Returns 0 or -1, as text_read_raw does. */
int text_read_path(struct buf *file, const char *path);
/* Appends `text` in another encoding.  What cannot be converted becomes bytes 0xff. */
void text_convert(struct buf *out, enum text_code to, struct bytes text, enum text_code from);

#endif
