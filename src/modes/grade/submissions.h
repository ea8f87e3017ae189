/* Finds and reads the files that students have handed in. */
#ifndef MODES_GRADE_SUBMISSIONS_H
#define MODES_GRADE_SUBMISSIONS_H

#include "base/buf.h"
#include "base/vec.h"

struct submission_file {
	char *path;
	bool is_named; /* on the command line, so it may be a link or a pipe */
	int error;     /* errno of a directory that cannot be listed; else 0 */
};

struct submission_files {
	VEC(struct submission_file) all;
};

/* Adds a file, or the *.scope files below a directory in byte order; "-" is standard input.  False:
 * errno says why the path cannot be read. */
bool submissions_find(struct submission_files *files, const char *path);
void submissions_free(struct submission_files *files);
/* Appends at most `limit` bytes of the file.  Returns NULL, or the reason why it was not read. */
const char *submission_read(const struct submission_file *file, size_t limit, struct buf *text);

#endif
