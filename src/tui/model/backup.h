/* What the newest backup lacks, or what a restore has lost. */
#ifndef TUI_MODEL_BACKUP_H
#define TUI_MODEL_BACKUP_H

#include "sim/cluster/world.h"

enum { BACKUP_ROWS_MAX = 8 };

/* Owns nothing; valid until the world changes. */
struct backup_gap {
	bool restored;	  /* the cluster started from it, and no newer backup exists */
	const char *file; /* if not restored */
	int64_t revision; /* the last one that it holds */
	int64_t newer;	  /* revisions written after it */
	/* The last row of each key that changed after it, newest first, without the keys that
	 * Kubernetes writes all the time. */
	const struct row *rows[BACKUP_ROWS_MAX];
	int nrows;
	bool more_rows;
};

bool backup_exists(const struct world *w);
/* Compares the backup with `store`, or with the stores that the restore replaced.  Returns
 * backup_exists. */
bool backup_gap_read(struct backup_gap *b, const struct world *w, const struct mvcc *store);

#endif
