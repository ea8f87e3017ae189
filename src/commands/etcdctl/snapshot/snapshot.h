/* What the commands about snapshots share. */
#ifndef ETCDCTL_SNAPSHOT_SNAPSHOT_H
#define ETCDCTL_SNAPSHOT_SNAPSHOT_H

#include "shell/interpreter/command.h"
#include "shell/interpreter/scratch.h"
#include "etcd/server/database.h"

/* Since 3.5 etcdctl says that etcdutl is to be used. */
void snapshot_deprecated(struct shell *s, const struct parsed *p);
/* Reads -w into the job and returns the database that the first argument names; NULL if the job has failed. */
const struct store_image *snapshot_open(struct shell *s, struct job *j, const struct parsed *p);
/* The answer of `snapshot status`. */
void snapshot_print_status(struct buf *out, const struct database_status *d, enum print_format f,
			   unsigned etcd_version);

#endif
