/* The text of a script as the program reads it: UTF-8 with \n (base/text_form.h), and without the margin
 * that a copy from a manual or a web page has. */
#ifndef SESSION_SCRIPT_SCRIPT_FILE_H
#define SESSION_SCRIPT_SCRIPT_FILE_H

#include "base/text_form.h"

/* The widest margin and the longest text, in bytes, that are unindented.  A longer text keeps its
 * indentation, so that it can be read as a stream. */
enum { SCRIPT_MARGIN_MAX = 64, SCRIPT_INDENTED_MAX = 256 << 10 };

struct script_form {
	struct text_form text;
	char margin[SCRIPT_MARGIN_MAX + 1];
};

/* Removes the indentation that all lines after the first have in common, in place.  A text that is valid
 * with it stays as it is, unless it is a recording that names its release: the spaces may belong to a
 * quoted value or to a transcript's table. */
void script_unindent(struct buf *text);
/* Converts the contents of a file in place, and returns the form that they had. */
struct script_form script_decode(struct buf *file);
/* Appends a text in that form, but without the margin if it has grown too long for one. */
void script_encode(struct buf *out, struct bytes text, const struct script_form *form);
/* Reads a script into an empty buffer.  Returns 0, or -1 with errno (see text_read_error). */
int script_read_file(struct buf *text, const char *path);
/* Appends the message for a script that cannot be read.  `text` is what was read; the message names
 * its first invalid line. */
void script_put_read_error(struct buf *err, const char *path, int error, struct bytes text);

#endif
