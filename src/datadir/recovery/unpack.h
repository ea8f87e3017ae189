/* Opens a path in any form in which people have it: plain, compressed, in an archive, or as a pipe. */
#ifndef RECOVERY_UNPACK_H
#define RECOVERY_UNPACK_H

#include "datadir/member/source.h"

typedef VEC(struct source *) source_list;

/* Fills an empty list with a source for each member and each snapshot in the path; "-" is standard
 * input, and ARCHIVE:NAME is one source of an archive.  The caller owns them, also after a failure.  False: why says what is wrong.
 * Otherwise why gets a line for each further database of an archive that cannot be read at all. */
bool unpack_sources(source_list *sources, const char *path, struct buf *why);
/* Appends the path of each source, after a newline. */
void unpack_put_names(struct buf *out, const source_list *sources);

#endif
