/* Formats one put or deletion of a store as text, as JSON, or as a script for a real etcdctl. */
#ifndef HISTORY_CHANGE_H
#define HISTORY_CHANGE_H

#include "commands/history/store.h"

/* Appends the revision: "12", or "~12" for an estimate. */
void change_put_revision(struct buf *out, const struct change_head *head);
/* Appends `lead` and "WAL entry 19" for a change that is only in the WAL, and nothing for
 * others. */
void change_put_origin(struct buf *out, const char *lead, const struct change_head *head);
/* Appends "put KEY VALUE" or "del KEY", with the value shortened and no newline. */
void change_put_command(struct buf *out, const struct store *s, const struct change *c);
/* Appends only the value, as one short word. */
void change_put_short_value(struct buf *out, const struct store *s, const struct change *c);
/* Appends "  # was VALUE at REVISION", with the value and revision of `c`. */
void change_put_old_value(struct buf *out, const struct store *s, const struct change *c);
/* Appends the whole value in lines that are safe for a terminal; a Kubernetes object becomes
 * YAML. */
void change_put_value(struct buf *out, const struct store *s, const struct change *c);
/* Appends a unified diff of two such values.  A NULL change or a deletion counts as empty. */
void change_put_patch(struct buf *out, const struct store *old_store, const struct change *old,
		      const struct store *new_store, const struct change *new);

/* Appends the change with its stored bytes as the JSON field `name` (shell/output/report.h), or
 * null if `c` is NULL. */
void change_report(struct buf *out, const char *name, const struct store *s,
		   const struct change *c);
/* Appends the JSON fields "time" and "time_is", if the revision has a date. */
void change_report_date(struct buf *out, const struct dates *dates, int64_t revision);
/* Appends "wal_entry" and related JSON fields, if the change is only in the WAL. */
void change_report_origin(struct buf *out, const struct change_head *head);

/* Appends the preamble of a shell script whose arguments go to etcdctl.  It has a warning if the
 * store is corrupt. */
void change_begin_script(struct buf *out, const struct store *s, const char *purpose);
/* Appends lines that end such a script, with etcdctl's error and status 1, if a read times out. */
void change_put_connection_test(struct buf *out);
/* Appends a comment line of that script if the key had a lease. */
void change_put_lease_comment(struct buf *out, const struct key_value *kv);
/* Appends a line for `etcdctl txn` that deletes a key, or puts it without a lease.  With
 * `ignore_lease` the key must exist, and keeps the lease that it has. */
void change_put_request(struct buf *out, const struct key_value *kv, bool ignore_lease);

#endif
