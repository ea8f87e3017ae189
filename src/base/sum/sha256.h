/* libmd's SHA-256, with the processor's SHA instructions for long inputs.  libmd does not use them,
 * and would take four times as long over a snapshot. */
#ifndef BASE_SUM_SHA256_H
#define BASE_SUM_SHA256_H

#include <sha2.h>

#include "base/bytes.h"

/* Does what SHA256Update does. */
void sha256_update(SHA2_CTX *sha, struct bytes data);

#endif
