/* Recognizes files by their first bytes. */
#ifndef DATADIR_FILE_FORMAT_H
#define DATADIR_FILE_FORMAT_H

#include "base/bytes.h"

#define GZIP_MAGIC "\x1f\x8b"
#define ZIP_MAGIC "PK\3\4"

/* A format other than etcd's own in which backups are found. */
struct file_format {
	const char *name, *advice;
	const char *magic;
	size_t offset; /* of the magic */
};

/* NULL: it is none of these. */
const struct file_format *file_format_of(struct bytes file);
/* Is it an archive, or compressed? */
bool file_is_packed(struct bytes file);
bool file_is_database(struct bytes file);
/* Has each LF become CR LF, as it does on the way through a terminal?  The file must not be empty. */
bool file_has_only_crlf(struct bytes file);

#endif
