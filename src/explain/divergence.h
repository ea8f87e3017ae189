/* The members of a real cluster whose stores have diverged, as groups that hold the same data. */
#ifndef EXPLAIN_DIVERGENCE_H
#define EXPLAIN_DIVERGENCE_H

#include "base/buf.h"

enum { DIVERGENCE_MEMBERS_MAX = 9 };

/* Begins zeroed. */
struct divergence {
	struct diverged_member {
		const char *name; /* not owned */
		int64_t revision;
		int64_t group; /* any number that only the members of a group share */
	} members[DIVERGENCE_MEMBERS_MAX];
	size_t n;
};

/* Keeps the members of a group together, and a group that was added with a higher revision first. */
void divergence_add(struct divergence *d, struct diverged_member member);
/* Appends "m1 at revision 18; m2, m3 at 12".  Names are not escaped. */
void divergence_put_groups(struct buf *out, const struct divergence *d);
/* Appends sentences that say whose writes a replacement may lose.  Names are not escaped. */
void divergence_put_risk(struct buf *out, const struct divergence *d);

#endif
