/* Finds the writes that the newest backup lacks, or that a restore has lost. */
#ifndef TUI_MODEL_BACKUP_H
#define TUI_MODEL_BACKUP_H

#include "sim/cluster/world.h"

enum { BACKUP_ROWS_MAX = 8 };

/* Owns nothing; valid until the world changes. */
struct backup_gap {
	bool restored;	  /* the member's cluster started from a backup, and has no newer one */
	const char *file; /* the backup's name; NULL if `restored` is set */
	const struct mvcc *store; /* what the backup holds */
	int64_t revision;	  /* the backup's last revision */
	int64_t newer;		  /* the number of revisions written after it */
	/* The last row of each key that changed after it, newest first, without the keys that
	 * Kubernetes writes all the time. */
	const struct row *rows[BACKUP_ROWS_MAX];
	int nrows;
	bool more_rows; /* the list may be incomplete */
};

/* Returns true if the simulation has a saved snapshot file. */
bool backup_exists(const struct world *w);
/* Fills b by comparing the backup with m's store or, if m was restored, with the stores that the
 * restore replaced.  Returns false, and leaves b unchanged, if no backup concerns m. */
bool backup_gap_read(struct backup_gap *b, const struct world *w, const struct member *m);

#endif
