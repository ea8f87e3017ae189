/* The subject of a demo or command, which decides which pane gets the rows of a small screen. */
#ifndef TUI_MODEL_SUBJECT_H
#define TUI_MODEL_SUBJECT_H

#include "shell/interpreter/table.h"

struct player;

/* Returns "auto", "store", "raft", "watch", "lease", "disk" or "latency". */
const char *subject_name(enum subject subject);
/* Returns the subject with that name, or SUBJECT_AUTO if there is none. */
enum subject subject_named(struct bytes name);

/* Returns the subject of a command's definition; a fault defaults to SUBJECT_RAFT.  Returns
 * SUBJECT_AUTO if the command has none, or row is NULL. */
enum subject subject_of_row(const struct command_row *row);
/* Returns the subject of the newest command that has one, or SUBJECT_RAFT if no recent one has. */
enum subject subject_of_newest_command(const struct player *p);

/* Returns the value of the last `set keys`: substrings of keys, separated by commas.  It is empty
 * if there was none, or it was "all".  It is valid until the player changes. */
struct bytes subject_keys(const struct player *p);
/* Returns the position, from 1, of the first substring in the list `keys` that `key` contains, or 0
 * if it contains none. */
int subject_names_key(struct bytes keys, struct bytes key);

#endif
