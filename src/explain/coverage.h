/* How much of a log line's message the matches account for.
 *
 *     {"level":"warn","msg":"failed to revoke lease","error":"auth: invalid auth token"}
 *                            '---- unexplained ---'           '------ matched ------'
 *
 * Only words count.  Times, levels, addresses, numbers and other fields of the line do not.
 */
#ifndef SHELL_EXPLAIN_COVERAGE_H
#define SHELL_EXPLAIN_COVERAGE_H

#include "base/buf.h"
#include "explain/patterns.h"

/* Appends the parts of a plain line's message that have words outside all matches, with " ... "
 * between them.  Nothing: the whole message is matched.
 * Returns whether some of them follow the match at the offset `best`, and so may be its reason. */
bool coverage_put_rest(struct buf *out, struct bytes line, const match_list *matches, size_t best);

#endif
