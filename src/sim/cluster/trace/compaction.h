/* Records which rows a compaction removed, since the store cannot tell afterwards. */
#ifndef SIM_TRACE_COMPACTION_H
#define SIM_TRACE_COMPACTION_H

#include "sim/cluster/world.h"

enum { COMPACTION_SAMPLE = 32 };

/* The payload of a TRACE_COMPACTION record; in the world's heap. */
struct compaction_sample {
	int64_t revision, previous_revision; /* of this compaction and of the one before */
	const struct proposal *proposal;     /* says who asked: a client, or a member's compactor */
	uint64_t rows_before, rows_after;    /* the numbers of rows in the whole store */
	size_t n;
	const struct row *rows[]; /* the newest that were at or below `revision`, newest first */
};

/* Samples the rows before a member applies its next entry.  Returns NULL unless the simulation is
 * traced and that entry is a valid compaction. */
struct compaction_sample *observe_before_compaction(struct world *w, const struct member *m);
/* Completes the sample, which must not be NULL, after the entry is applied.  Adds a trace record if
 * the compaction succeeded. */
void observe_compaction(struct world *w, const struct member *m, struct compaction_sample *sample);

#endif
