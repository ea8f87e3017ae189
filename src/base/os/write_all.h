/* write(2), repeated after short writes and signals. */
#ifndef BASE_OS_WRITE_ALL_H
#define BASE_OS_WRITE_ALL_H

#include "base/bytes.h"

/* Writes all of `text`.  Returns false and sets errno on failure. */
bool write_all_bytes(int fd, struct bytes text);

#endif
