/* The subject of a demo or command, which decides which pane gets the rows of a small screen. */
#ifndef TUI_MODEL_SUBJECT_H
#define TUI_MODEL_SUBJECT_H

#include "shell/interpreter/table.h"

struct player;

/* "auto", "store", "raft", "watch", "lease", "disk" or "latency". */
const char *subject_name(enum subject subject);
/* SUBJECT_AUTO for an unknown name. */
enum subject subject_named(struct bytes name);

/* SUBJECT_AUTO if the command has none, or row is NULL. */
enum subject subject_of_row(const struct command_row *row);
/* That of the newest command that has one; else SUBJECT_RAFT. */
enum subject subject_of_newest_command(const struct player *p);

/* The value of the last `set keys`: parts of key names, separated by commas.  Empty if there was
 * none, or it was "all".  Valid until the player changes. */
struct bytes subject_keys(const struct player *p);
/* The position, from 1, of the first of those parts that the key contains; 0 if there is none. */
int subject_names_key(struct bytes keys, struct bytes key);

#endif
