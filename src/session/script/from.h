/* Starts a cluster with the data of a real member: `new --from=FILE`, and `open`. */
#ifndef SCRIPT_FROM_H
#define SCRIPT_FROM_H

#include "shell/interpreter/shell.h"

/* The loaded file's name on the simulated disk, as in `snapshot status db`. */
#define FROM_NAME "db"

/* The values of --from and --sha256.  `path` is empty if no file was given. */
struct from {
	struct bytes path;
	struct bytes sha256; /* in hexadecimal; empty: any content is accepted */
};

/* Stores the value if `name` is "from" or "sha256".  Returns false for any other name. */
bool from_set(struct from *f, struct bytes name, struct bytes value);
/* Returns false, with the reason in `why`, if the database does not exist or --sha256 lacks
 * --from. */
bool from_check(const struct from *f, struct buf *why);
/* Verifies the file's SHA-256, if one was given.  Returns false, with the reason in `why`, if it
 * differs or the file is unreadable. */
bool from_is_meant(const struct from *f, struct buf *why);
/* Loads the database into a simulation that has just begun, and appends notes for the user, one a
 * line.  On failure returns false with the reason in `why`, and the simulation is unchanged. */
bool from_fill(struct shell *sh, struct bytes path, struct buf *notes, struct buf *why);

/* Returns true if the line is a `new --from=FILE`. */
bool from_is_in(struct bytes line);
/* Appends a command line for a recording.  A `new --from=FILE` without --sha256 gets that flag, so
 * that it replays only with the same file. */
void from_record(struct buf *out, struct bytes line);

/* For a `new` in the file `script` whose --from is missing in the working directory but exists
 * beside the script, appends the line with that absolute path and returns true.  Returns false for
 * any other line. */
bool from_beside_script(struct buf *out, const struct command_line *l, const char *script);

#endif
