/* Migrates text that a release before 1.0.21 stored, so that its lines keep their meaning:
 *
 *   put k >=1.2                        put k '>=1.2'
 *   watch k | wc -l                    watch k
 *   watch k | head -1                  watch k
 *   get k >/dev/null | wc -l           get k >/dev/null
 *   get k | grep '['                   get k | grep -F '['
 *   timeout 5 etcdctl get k            etcdctl get k
 *   quit now                           quit
 *   get k | grep v; exit               get k | grep v; quit
 *   wait 1 2s                          wait 12s
 *   why no leader; put a 1             why no leader
 *   say S1's log; watch S2's           say "S1's log; watch S2's"
 *   txn then put a 1; put b 2          txn then put a 1 || true; put b 2
 *   new  (below a word of output)      new;
 *
 * No line is added or removed, so stored positions stay valid.  Text for a real cluster is never changed.
 */
#ifndef SESSION_SCRIPT_MIGRATE_H
#define SESSION_SCRIPT_MIGRATE_H

#include "base/buf.h"

/* Rewrites a script, or one command, in place.  Returns true if it has changed. */
bool migrate_lines(struct buf *text);
/* Does so only if the text of a file shows that such a release stored it.  A write that lacks its recorded
 * output was added later, and stays as it is. */
bool migrate_file(struct buf *text);
/* Does so unless a stored solution names a later release. */
void migrate_solution(struct buf *text);

#endif
