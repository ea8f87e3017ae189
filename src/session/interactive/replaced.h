/* Copies of a student's files that are about to be replaced, in $XDG_DATA_HOME/etcdscope/replaced. */
#ifndef SESSION_INTERACTIVE_REPLACED_H
#define SESSION_INTERACTIVE_REPLACED_H

#include "base/buf.h"

/* Writes the text to the first free NAME.N.scope there, and puts that path into the empty `path`.
 * Returns false if it cannot be written. */
bool replaced_keep(const char *name, struct bytes text, struct buf *path);

#endif
