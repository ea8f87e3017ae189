/* Sentences about members that join late (sim/cluster/join.h).  Each ends with a space. */
#ifndef COMMANDS_WHY_JOIN_H
#define COMMANDS_WHY_JOIN_H

#include "shell/interpreter/shell.h"

/* Appends that m is still joining, for how long, and why.  Requires member_is_joining. */
void why_put_joining(struct buf *out, const struct world *w, const struct member *m);
/* The same for each member that is joining.  Returns false if there is none. */
bool why_put_joins(struct buf *out, const struct world *w);
/* Appends the joins that a failed call overlapped, unless its obstacle names them. */
void why_put_overlapped_joins(struct buf *out, const struct world *w, const struct call *c);
/* Appends that a learner would have avoided the outage, if a new voter is joining and the others had a quorum
 * before it was added. */
void why_put_learner_hint(struct buf *out, const struct world *w);

/* Returns the longest time that a join may still take, in ms; 0 if nobody is joining. */
int64_t why_join_left_ms(const struct world *w);
/* Returns the time, in ms, until every member that has joined late counts for a change of the membership;
 * 0 if they all do. */
int64_t why_join_settles_ms(const struct world *w);

#endif
