/* Migrates text that an earlier release stored, so that its lines keep their meaning.
 *
 * Up to 1.0.23, a file could have doubtful syntax.  Only a line that is now rejected is rewritten:
 *
 *   get a|b                            get 'a|b'
 *   say It dies; watch k               say "It dies"; watch k
 *   put k a\b >/dev/null               etcdctl put k a\b >/dev/null
 *   get k | grep v; exit               get k | grep v; quit
 *
 * Up to 1.0.20, these lines had another meaning too.  Some of them are valid today:
 *
 *   put k >=1.2                        put k '>=1.2'
 *   watch k | wc -l                    watch k
 *   watch k | head -1                  watch k
 *   get k >/dev/null | wc -l           get k >/dev/null
 *   get k | grep '['                   get k | grep -F '['
 *   timeout 5 etcdctl get k            etcdctl get k
 *   quit now                           quit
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
#include "etcd/api/version.h"

/* The default of scripts, exercises and `serve` up to 1.0.24. */
enum { ETCD_OLD_DEFAULT = ETCD_3_4 };
#define SET_OLD_DEFAULT "set etcd 3.4"

/* Rewrites a script or one command, which etcdscope has stored for itself, in place.  `is_old` says that a
 * release before 1.0.21 did; otherwise valid lines stay as they are. */
void migrate_lines(struct buf *text, bool is_old);
/* Rewrites a file if its text shows that such a release stored it, and returns true if it has changed.  A
 * write that lacks its recorded output was added later, and stays as it is. */
bool migrate_file(struct buf *text);
/* Returns true if the text shows that a release up to 1.0.24 stored it.  Its reader must then start the first
 * cluster on ETCD_OLD_DEFAULT, without a `set etcd` in the text, which would shift the line numbers. */
bool script_has_old_default(struct bytes text);
/* In such a text, names that version for the later clusters (naming.h). */
void migrate_version(struct buf *text);
/* Rewrites a stored solution, which is old unless it names a later release. */
void migrate_solution(struct buf *text);

#endif
