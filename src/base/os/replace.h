/* A file on the host is replaced whole or not at all: the new text goes to a temporary file beside
 * it, which is then renamed. */
#ifndef BASE_OS_REPLACE_H
#define BASE_OS_REPLACE_H

#include "base/buf.h"

/* False: *err gets one message that names the file and the reason; the old file is as it was. */
bool replace_file(const char *path, struct bytes text, struct buf *err);

/* Appends to an existing file, without syncing it.  False: err says why, and the file is cut back to
 * its old length. */
bool append_file(const char *path, struct bytes text, struct buf *err);
/* Removes `suffix` from the end of a file.  Returns false, and changes nothing, if the file does not end with
 * it or cannot be truncated. */
bool remove_file_suffix(const char *path, struct bytes suffix);

#endif
