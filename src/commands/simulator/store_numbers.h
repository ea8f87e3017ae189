/* `show numbers` for the store of a simulated member (shell/output/numbers.h). */
#ifndef PLAY_STORE_NUMBERS_H
#define PLAY_STORE_NUMBERS_H

#include "base/buf.h"
#include "etcd/mvcc/mvcc.h"

/* Appends keys and bytes by prefix, the largest values and the keys that were written most often,
 * at most `top` of each.  Bytes are those of keys and values.  Time grows as n log n with the rows.
 */
void store_numbers_put(struct buf *out, const struct mvcc *store, size_t top);
/* Appends those statistics as one JSON object, without a limit on the lists. */
void store_numbers_put_json(struct buf *out, const struct mvcc *store);

#endif
