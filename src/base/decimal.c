#include "base/decimal.h"

/* Later places are ignored, so that the divisor stays finite. */
enum { PLACES_MAX = 100 };

bool decimal_read(struct bytes text, struct decimal *out)
{
	bool negative = bytes_starts(text, BYTES("-")), has_point = false;
	double digits = 0, divisor = 1;
	size_t places = 0;

	for (size_t i = negative; i < text.n; i++) {
		char c = text.p[i];

		if (c == '.' && !has_point) {
			has_point = true;
			continue;
		}
		if (c < '0' || c > '9')
			return false;
		places += has_point;
		if (places > PLACES_MAX)
			continue;
		digits = digits * 10 + (c - '0');
		divisor *= has_point ? 10 : 1;
	}
	*out = (struct decimal){(negative ? -digits : digits) / divisor, places};
	return text.n > (size_t)negative + has_point;
}

bool decimal_is_integer(struct bytes text)
{
	struct decimal d;

	return decimal_read(text, &d) && !d.places;
}

bool decimal_is_quantity(struct bytes text)
{
	static const char *const units[] = {"", "ms", "s", "m", "h"};
	struct decimal ignored;

	for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
		size_t n = strlen(units[i]);

		if (text.n > n && memcmp(text.p + text.n - n, units[i], n) == 0 &&
		    decimal_read((struct bytes){text.p, text.n - n}, &ignored))
			return true;
	}
	return false;
}
