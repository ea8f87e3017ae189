/* Names the etcd version in a script, so that its results do not depend on the default.
 *
 *   # A title                          # A title
 *   put a 1                            set etcd 3.6
 *   new --members=5                    put a 1
 *   exercise swap                      new --etcd=3.6 --members=5
 *                                      exercise swap --etcd=3.6
 *
 * A version that the script already names stays.
 */
#ifndef SESSION_SCRIPT_NAMING_H
#define SESSION_SCRIPT_NAMING_H

#include "session/script/scope.h"

struct command_line;

/* Returns the X of `set etcd X`; 0 for any other line. */
unsigned version_set_by(const struct command_line *l);
/* Returns true if the line is a `new` or an `exercise NAME` without --etcd. */
bool command_lacks_version(const struct command_line *l);
/* Returns true if the script has commands, and begins to use its first cluster before any `set etcd`. */
bool script_lacks_version(const struct scope *s);

/* Adds --etcd to each `new` and `exercise` without it, in place.  It adds no line. */
void name_version_in_commands(struct buf *script, unsigned version);
/* Does the same, and adds `set etcd` before the first command or question if script_lacks_version.  Returns
 * true if the script has changed. */
bool name_version(struct buf *script, unsigned version);

#endif
