/* The table of the differences between the simulated etcd versions, for `help` and the manual. */
#ifndef HELP_VERSION_TABLE_H
#define HELP_VERSION_TABLE_H

#include "base/buf.h"

/* Appends the table, in lines of at most 73 columns.  The commands must have been registered. */
void version_table_put(struct buf *out);

#endif
