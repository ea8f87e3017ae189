/* The normal forms of values that several commands take (value_normalizer in table.h). */
#ifndef SHELL_INTERPRETER_NORMAL_FORM_H
#define SHELL_INTERPRETER_NORMAL_FORM_H

#include "shell/interpreter/table.h"

/* Hexadecimal, in lower case and without leading zeros. */
value_normalizer normal_lease_id;
/* A decimal integer without a plus sign or leading zeros. */
value_normalizer normal_integer;
/* A keyword whose letter case does not matter, in capitals. */
value_normalizer normal_capitals;

/* Appends number / scale without trailing zeros.  `number` is not negative, and `scale` is a power of
 * ten. */
void normal_put_fraction(struct buf *out, int64_t number, int64_t scale);
/* Appends the parts of a list in byte order, or in its reverse.  `list` must not point into out. */
void normal_put_sorted(struct buf *out, struct bytes list, char separator, bool descending);

#endif
