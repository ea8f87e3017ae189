/* Checks that STORY tells what became of the clients and leases during a command.  The expected results
 * come from the clients' output, the members' logs and the trace, never from the shell's account. */
#ifndef TESTS_UI_RESULT_CLAIMS_H
#define TESTS_UI_RESULT_CLAIMS_H

#include "story_claims.h"
#include "support.h"

/* How many results of each kind were checked. */
struct result_counts {
	unsigned failures, keep_alives, holders, cancellations, expiries, unapplied_expiries, times;
};

/* Compares the last picture of `rig`, and the answer of `why`, with the facts of the last command.  Appends
 * a line to `problems` for each result that is missing or misstated, and adds to `counts`. */
void results_check(struct rig *rig, const struct step_facts *facts, struct result_counts *counts,
		   struct buf *problems);

#endif
