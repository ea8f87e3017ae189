/* Decides which files of the host a script may write.  Scripts are untrusted.
 *
 * 1. A script that is run or loaded (`run`, `etcdscope FILE`, `demo`) replaces nothing.  It cannot
 *    contain commands of LAYER_SESSION (stage_check), and --to-host only creates *.db files.
 * 2. A sourced script can contain them.  It never replaces a hidden file, or one outside the working
 *    directory, unless etcdscope wrote its present content.  It creates a hidden file only with an
 *    extension of ours, so never a shell's start-up file.  source.c asks before any replacement.
 */
#ifndef SESSION_INTERACTIVE_WRITE_POLICY_H
#define SESSION_INTERACTIVE_WRITE_POLICY_H

#include "session/interactive/session.h"

/* Returns true if rule 2 allows writing `path`.  Otherwise `err` says why not. */
bool script_may_write(const char *path, struct buf *err);
/* Notes that the session has just written this file.  If rule 2 protects the file and the session
 * keeps a journal, it also saves a digest of the content for later sessions, and ignores a failure
 * to do so. */
void session_wrote_file(struct session *s, const char *path);
/* Returns the export format that a file's extension names, such as "txt", or NULL if it is
 * unknown. */
const char *export_format_of(const char *path);

#endif
