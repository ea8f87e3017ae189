/* Reads the entries of a tar or zip archive, or the content of a compressed file, with libarchive.
 * Every checksum of the data is verified. */
#ifndef RECOVERY_ARCHIVE_H
#define RECOVERY_ARCHIVE_H

#include "datadir/recovery/spool.h"

struct archive_visitor {
	/* Takes the mapping over.  The name is "" if the file is only compressed. */
	void (*visit)(void *arg, const char *name, struct mapping content);
	/* Gets the symbolic and hard links, which have no content.  May be NULL. */
	void (*link)(void *arg, const char *name, const char *target);
	void *arg;
};

/* Copies each entry of a file for which file_is_packed holds to the spool.  False: spool->err has
 * the reason, and the entries that were visited may be corrupt. */
bool archive_extract(const struct mapping *packed, struct spool *spool,
		     struct archive_visitor visitor);

#endif
