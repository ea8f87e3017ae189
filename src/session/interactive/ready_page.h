/* Finds the web page's template that `make web` builds: the program in WebAssembly, in one file,
 * without a lesson. */
#ifndef SESSION_READY_PAGE_H
#define SESSION_READY_PAGE_H

#include "base/buf.h"

/* Reads the template into `out`.  Returns false if it is missing or of another version; `err` then
 * says how to get it. */
bool ready_page(struct buf *out, struct buf *err);

#endif
