/* One change of a store as text, as JSON, and as a script for a real etcdctl.  All functions append. */
#ifndef HISTORY_CHANGE_H
#define HISTORY_CHANGE_H

#include "commands/history/store.h"

/* "12", or "~12" for an estimate. */
void change_put_revision(struct buf *out, const struct change_head *head);
/* `lead` and "WAL entry 19"; nothing for a change that the store itself has. */
void change_put_origin(struct buf *out, const char *lead, const struct change_head *head);
/* "put KEY VALUE" or "del KEY", with the value shortened; no newline. */
void change_put_command(struct buf *out, const struct store *s, const struct change *c);
/* The value alone, as one short word. */
void change_put_short_value(struct buf *out, const struct store *s, const struct change *c);
/* "  # was VALUE at REVISION" */
void change_put_old_value(struct buf *out, const struct store *s, const struct change *c);
/* The whole value in lines that are safe for a terminal; YAML if it is an object of Kubernetes. */
void change_put_value(struct buf *out, const struct store *s, const struct change *c);
/* A unified diff of two such values.  Either change may be NULL. */
void change_put_patch(struct buf *out, const struct store *old_store, const struct change *old,
		      const struct store *new_store, const struct change *new);

/* A JSON object (shell/output/report.h) with the stored bytes; null if c is NULL. */
void change_report(struct buf *out, const char *name, const struct store *s,
		   const struct change *c);
/* The members that date a revision, if it has a date. */
void change_report_date(struct buf *out, const struct dates *dates, int64_t revision);
/* The members that mark a change from the WAL, if it is one. */
void change_report_origin(struct buf *out, const struct change_head *head);

/* The first lines of a shell script, whose arguments go to etcdctl.  They warn of damage. */
void change_begin_script(struct buf *out, const struct store *s, const char *purpose);
/* Appends a comment line of that script if the key had a lease. */
void change_put_lease_comment(struct buf *out, const struct key_value *kv);
/* Appends a line for `etcdctl txn` that deletes a key, or puts it without a lease.  With
 * `ignore_lease` the key must exist, and keeps the lease that it has. */
void change_put_request(struct buf *out, const struct key_value *kv, bool ignore_lease);

#endif
