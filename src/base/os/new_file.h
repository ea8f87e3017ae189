/* Creates private files on the host, for data that may contain secrets. */
#ifndef BASE_OS_NEW_FILE_H
#define BASE_OS_NEW_FILE_H

#include "base/buf.h"

/* Creates a file that only its owner may read; it never replaces one.  On failure it returns false,
 * appends the path and the reason to `err`, and leaves no partial file. */
bool new_file(const char *path, struct bytes content, struct buf *err);

#endif
