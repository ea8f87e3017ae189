/* What `verify` concludes about a source that verify_source has checked. */
#ifndef INSPECT_VERDICT_H
#define INSPECT_VERDICT_H

#include "datadir/member/source.h"

/* Appends what was checked, whether it starts, whether it restores, and the next steps: as lines, or
 * as members of a JSON object. */
void verdict_put(struct buf *out, const struct source *s, bool json);
/* Did it pass every check? */
bool verdict_is_ok(const struct source *s);
/* The JSON field `damaged`: did it fail a check?  A missing WAL alone does not count. */
bool verdict_is_damaged(const struct source *s);
/* The result for a verified source in a few words; static text. */
const char *verdict_summary(const struct source *s);

#endif
