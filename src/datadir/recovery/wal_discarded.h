/* Finds the entries that a database had applied before --force-new-cluster discarded them.
 *
 * etcd does not sync a commit index by itself, so after a crash the database can be ahead of it.
 * Before 3.5.22, and in 3.6.0, the flag replaces all entries after that index.  The database keeps
 * what it has applied, and skips the new entries up to its own index:
 *
 *     index        8           9            10           11
 *     discarded                put a new    put b new
 *     kept         put a old   remove m2    remove m3    (empty)
 *     applied      put a old   put a new    remove m3    (empty)
 *
 * No file records how many of the discarded entries were applied.  So each number is tried, and the
 * one with the fewest contradictions between WAL and database is kept.  All checks then run as usual.
 */
#ifndef RECOVERY_WAL_DISCARDED_H
#define RECOVERY_WAL_DISCARDED_H

#include "datadir/member/source.h"

/* Reads the source to its end, sets `applied` in s->log.discards, and adds a note for each that is
 * not 0.  It stays 0 unless that removes a contradiction.  Only the first call has an effect. */
void wal_discarded_settle(struct source *s);

#endif
