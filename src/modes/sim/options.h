/* The options of `etcdscope sim`. */
#ifndef EXPLORE_OPTIONS_H
#define EXPLORE_OPTIONS_H

#include "modes/sim/seed.h"

enum { CORES_MAX = 64 };

struct sim_run {
	uint64_t first, last;
	uint32_t seconds; /* 0: no limit */
	uint32_t cores;	  /* 0: one per processor */
	bool counts;
	const char *out; /* the script that is written; NULL: sim-SEED.scope */
	struct seed_options seed;
};

/* Reads "N" or "A..B" into j->first and j->last.  False: it is neither. */
bool sim_parse_seeds(const char *s, struct sim_run *j);
/* Reads "on", "off" or comma-separated names as bits of enum fault_class.  False: a name is unknown. */
bool sim_parse_faults(const char *s, unsigned *classes);
/* Appends the names that sim_parse_faults accepts. */
void sim_put_fault_classes(struct buf *out, const char *separator);

#endif
