/* The arguments that only `etcdscope open` has: PATH... [COMMAND [ARGUMENT...]] and two flags. */
#ifndef OPEN_ARGUMENTS_H
#define OPEN_ARGUMENTS_H

#include "modes/open/commands/inspect.h"

struct open_arguments {
	const char *encryption_config; /* NULL: none */
	const char *wal_directories[SOURCES_MAX];
	size_t nwal_directories; /* also counts those that did not fit */
};

/* After the first path, the command begins at a word that names a command and no file. */
bool open_starts_command(const char *word);
/* Returns how many of the n > 0 words are paths, and appends the others to `command` as one line. */
size_t open_split_words(char *const *words, size_t n, struct buf *command);
/* Loads the keys and opens the paths; the first --wal-dir belongs to the first path, and so on.
 * False: why says what is wrong. */
bool open_load_files(struct inspector *in, const struct open_arguments *arguments,
		     char *const *paths, size_t npaths, struct buf *why);

#endif
