/* Reads decimal numbers such as -12.5.  Unlike strtod, it ignores the locale, and rejects
 * exponents, "nan" and "0x10".  For exact 64-bit integers, see base/go/number.h. */
#ifndef BASE_DECIMAL_H
#define BASE_DECIMAL_H

#include "base/bytes.h"

struct decimal {
	double value;  /* never NaN; infinite if the number exceeds the range of a double */
	size_t places; /* the number of digits after the point */
};

/* Reads an optional minus sign, and one or more digits with at most one point.  Returns false if
 * `text` is anything else.  Check the value's range before converting it to an integer. */
bool decimal_read(struct bytes text, struct decimal *out);

/* Returns true if `text` is such a number, of any size, without decimal places. */
bool decimal_is_integer(struct bytes text);

/* Returns true if `text` is such a number, of any size, optionally followed by ms, s, m or h.  An
 * error about such a text should name the valid range, and not only the syntax. */
bool decimal_is_quantity(struct bytes text);

#endif
