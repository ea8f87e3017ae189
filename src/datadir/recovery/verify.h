/* Checks what bbolt and etcd check when a member starts or a snapshot is restored.
 *
 * Reading a source already checks pages, rows and WAL records.  This adds the rules that matter only
 * to etcd itself.  Every fault of the files is a damage note of the source.
 */
#ifndef RECOVERY_VERIFY_H
#define RECOVERY_VERIFY_H

#include "datadir/member/source.h"

/* Reads the source to its end and checks it, once.  Call it before database_replay, which replaces
 * the database that is to be checked. */
void verify_source(struct source *s);

/* Sets s->is_removed, with a note, if the witness, a member of the same cluster, has recorded its removal. */
void verify_not_removed(struct source *s, struct source *witness);

/* The part of verify_source that concerns the database alone. */
void verify_database(struct backend *b);
/* The part that compares keys and values with the WAL.  Both must be otherwise intact. */
void verify_keys(struct source *s);
/* Returns the number of faults that verify_keys would find, and reports none. */
size_t verify_count_contradictions(struct source *s);

/* Appends a warning line for each state of the image that a restore keeps, and that makes the
 * restored cluster reject requests. */
void verify_usable(const struct store_image *image, struct buf *warnings);

#endif
