/* A file on the host that holds a store's values, and so perhaps secrets. */
#ifndef BASE_OS_NEW_FILE_H
#define BASE_OS_NEW_FILE_H

#include "base/buf.h"

/* Writes a file that only its owner may read; it never replaces one.  False: err names the file and
 * the reason, and nothing is left behind. */
bool new_file(const char *path, struct bytes content, struct buf *err);

#endif
