/* Recovery procedures for a real cluster.  tests/live/why runs their commands as printed. */
#ifndef SHELL_EXPLAIN_PROCEDURE_H
#define SHELL_EXPLAIN_PROCEDURE_H

#include "base/buf.h"

enum procedure {
	PROCEDURE_NONE,
	PROCEDURE_RECLAIM,   /* compact, defragment, disarm */
	PROCEDURE_REPLACE,   /* replace a member */
	PROCEDURE_RECONCILE, /* choose one member's data, and replace or restore */
	PROCEDURE_RESCUE,    /* make a new cluster from one member's data */
	PROCEDURE_RESTORE,   /* make a new cluster from a snapshot */
	PROCEDURE_REPAIR,    /* repair or delete a corrupt Kubernetes object */
	PROCEDURE_COPY,	     /* copy the keys to a new cluster, without the users */
	PROCEDURE_COUNT
};

/* The word that `etcdscope why` takes for it, such as "replace-member"; static text. */
const char *procedure_name(enum procedure procedure);
/* PROCEDURE_NONE: no procedure has that name. */
enum procedure procedure_find(struct bytes name);
/* Appends its heading and numbered steps. */
void procedure_print(struct buf *out, enum procedure procedure);

#endif
