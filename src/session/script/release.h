/* The line of a recording that names the release that made it: "# recorded by etcdscope 0.2.0".
 *
 * It may be anywhere in the file.  It is not narration.
 */
#ifndef SESSION_SCRIPT_RELEASE_H
#define SESSION_SCRIPT_RELEASE_H

#include "base/buf.h"
#include "base/os/program.h"

#define RELEASE_PREFIX "# recorded by etcdscope "
#define RELEASE_LINE RELEASE_PREFIX PROGRAM_VERSION
/* The first line of a file of `save --solutions`.  Since 1.0.21, the line that names the release follows it. */
#define SOLUTIONS_HEADING "# Solutions of exercises, for `etcdscope run --grade`"

/* Returns true if a line, without its newline, names a release. */
bool release_is_line(struct bytes line);
/* Returns the version in a line that names a release; it points into the line. */
struct bytes release_version(struct bytes line);
/* Returns true if a version such as 0.10.1 is later than the other.  An empty one is not. */
bool release_is_after(struct bytes version, struct bytes other);
/* Returns the version in the text's last release line, or nothing if it has none. */
struct bytes release_of(struct bytes text);
/* Returns true for the versions up to 1.0.23.  They accepted doubtful syntax in files (migrate.h), and a
 * container during a fault in recordings and demos (container.h).  An empty version is not lenient. */
bool release_is_lenient(struct bytes version);
/* Returns true for the versions up to 1.0.24.  Their scripts ran on etcd 3.4 unless they named a version, and
 * could have lines that a shell runs differently.  An empty version is none of them. */
bool release_is_up_to_1_0_24(struct bytes version);
/* Returns true if the text's last release line names 1.0.20 or earlier, and `if_unnamed` if it has none. */
bool release_is_old(struct bytes text, bool if_unnamed);
/* Removes all release lines from a script and appends this program's. */
void release_stamp(struct buf *script);

#endif
