/* Escapes users' text for HTML and SVG. */
#ifndef OUTPUT_HTML_H
#define OUTPUT_HTML_H

#include "base/buf.h"
#include "base/bytes.h"

/* Appends text as the content of an element (not of an attribute).  Newlines stay; other control
 * characters and invalid UTF-8 are made visible, as by text_safe. */
void html_put_text(struct buf *out, struct bytes text);

#endif
