/* Where a person's files are (the XDG base directories) and where the program's are. */
#ifndef SESSION_FILES_H
#define SESSION_FILES_H

#include <stdint.h>
#include <sys/stat.h>

#include "base/buf.h"

/* Appends "$XDG_CONFIG_HOME/etcdscope", "$XDG_STATE_HOME/etcdscope", "$XDG_DATA_HOME/etcdscope", or
 * what stands for them under $HOME.  False: neither variable is set. */
bool files_config(struct buf *out);
bool files_state(struct buf *out);
bool files_data(struct buf *out);
/* Appends the path of the lines typed before, and makes its folder.  False: as above. */
bool files_history(struct buf *out);
/* The root of the tree that the running program was built in; false: it was not run from one. */
bool files_build_tree(struct buf *out);

/* Appends the path as it is called from every folder; a file that is not there keeps its name. */
void files_absolute(struct buf *out, const char *path);

/* Appends the paths that begin with prefix, sorted, one on each line; a directory ends with /.  Hidden
 * files need a prefix with their dot, and names that would need quotes are omitted. */
void files_put_matching(struct bytes prefix, struct buf *out);

/* Whether the path exists and is not a directory.  A pipe or a device counts as a file. */
bool files_is_file(const char *path);
/* Whether the path names a directory, or a symbolic link to one. */
bool files_is_directory(const char *path);
/* Ends the message for a script that does not exist; "" if the host has no advice. */
extern const char files_advice_if_missing[];

/* When the file was last written. */
struct timespec files_written(const struct stat *st);
/* Is a later than b? */
bool files_later(struct timespec a, struct timespec b);

/* Changes whenever a file is written or replaced. */
struct file_stamp {
	int64_t size; /* in bytes; -1: there is no such file */
	uint64_t inode;
	struct timespec written;
};
struct file_stamp files_stamp(const char *path);
bool files_unchanged(const char *path, struct file_stamp then);

/* Makes a folder and those above it.  0, or -1 with errno. */
int files_make_folder(const char *path);

#endif
