/* Where this program lies, and what belongs to it. */
#ifndef BASE_OS_PROGRAM_H
#define BASE_OS_PROGRAM_H

#include "base/buf.h"

#define PROGRAM_VERSION "1.0.25"

/* Appends the path of the running program's file.  False: the system does not say (only Linux is
 * asked); then demos and themes are found where they were installed. */
bool program_path(struct buf *out);
/* The folder that `make install` fills: demos, themes, the page of `export FILE.html`. */
const char *program_data(void);

/* Bytes of memory that the process holds now; 0: the system does not say. */
size_t program_memory(void);

#endif
