/* A clock for revisions.  etcd stores no time, but each kubelet renews a Lease object every ten
 * seconds and writes its own time into it.  Revisions between two renewals get an estimate.
 */
#ifndef DATADIR_DATES_H
#define DATADIR_DATES_H

#include "base/buf.h"
#include "base/vec.h"

struct renewal {
	int64_t revision, us; /* microseconds since 1970 */
};

/* Begins zeroed; free with vec_free(&dates.renewals). */
struct dates {
	VEC(struct renewal) renewals;
};

enum date_kind { DATE_NONE, DATE_EXACT, DATE_ESTIMATED, DATE_BEFORE, DATE_AFTER };
struct date {
	enum date_kind kind;
	int64_t us;
};

/* In order of revision. */
void dates_add(struct dates *d, struct renewal r);
/* Drops the fewest renewals so that time never runs backward: a node's clock may be wrong. */
void dates_settle(struct dates *d);

struct date dates_of(const struct dates *d, int64_t revision);
/* The last revision that is not dated later than us; 0: all are. */
int64_t dates_revision_at(const struct dates *d, int64_t us);

/* "2026-01-01T12:00:03Z" */
void date_put_time(struct buf *out, int64_t us);
/* The same behind "~", "<" or ">" unless it is exact; nothing for DATE_NONE. */
void date_put(struct buf *out, struct date date);
/* Reads an RFC 3339 time, which may lack the seconds, as the last microsecond of its second. */
bool date_read(const char *text, int64_t *us);

#endif
