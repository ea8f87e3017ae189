/* Checks the stages of a write's strip against the members' logs and disks. */
#ifndef TESTS_UI_STRIP_CLAIMS_H
#define TESTS_UI_STRIP_CLAIMS_H

#include "tui/model/strip.h"

/* A station by the name that the user reads; NULL if the strip has none. */
const struct station *strip_station(const struct strip *s, const char *name);
/* Whether it is passed or current. */
bool strip_has_reached(const struct strip *s, const char *name);
bool strip_has_failed_at(const struct strip *s, const char *name);

/* What the members have shown of a call's entry so far.  Set `call`, and zero the rest. */
struct entry_facts {
	uint64_t call;
	uint64_t index, term; /* of the entry that was seen last; 0: none was */
	bool is_repeated;     /* retries have given the call several entries */
	unsigned author;      /* the leader that appended it; 0: not seen */
	unsigned disks;	      /* bit i: S(i) has had it on disk */
	bool is_appended, is_synced_by_leader, is_replicated, is_committed, is_applied;
	bool is_logged; /* it has been in a log, perhaps only in memory */
};

/* Adds what the members show now. */
void entry_facts_read(struct entry_facts *f, const struct world *w);

/* Each returns a static description of the first false stage, or NULL. */
/* A stage that is shown as reached but has not happened.  The facts were read after every event. */
const char *strip_overstates(const struct strip *s, const struct entry_facts *f,
			     const struct world *w);
/* A stage that has happened but is shown as failed or ahead.  No event of this instant is left. */
const char *strip_understates(const struct strip *s, const struct entry_facts *f,
			      const struct world *w);
/* The strip must fail exactly if the call has. */
const char *strip_misstates_outcome(const struct strip *s, const struct call *c);
/* Also, after a compaction, the removal of rows must agree with the log and the stores. */
const char *strip_misstates_compaction(const struct strip *s, const struct entry_facts *f,
				       const struct world *w);

#endif
