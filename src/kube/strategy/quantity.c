#include "kube/strategy/quantity.h"

#include <ctype.h>
#include <stdckdint.h>

#include "base/go/number.h"

enum { NANO = -9, EXA = 18, LARGEST_EXPONENT = 100 };

static const char decimal_suffixes[] = "num kMGTPE", binary_suffixes[] = "KMGTPE";

static bool read_suffix(const char *suffix, struct quantity *q)
{
	const char *decimal = strchr(decimal_suffixes, *suffix),
		   *binary = strchr(binary_suffixes, *suffix);
	int64_t exponent;

	if (!*suffix)
		return true;
	if (decimal && !suffix[1]) {
		q->scale += NANO + 3 * (int)(decimal - decimal_suffixes);
		return true;
	}
	if (binary && strcmp(suffix + 1, "i") == 0) {
		q->format = QUANTITY_BINARY;
		if (ckd_mul(&q->value, q->value, INT64_C(1024) << 10 * (binary - binary_suffixes)))
			*q = (struct quantity){INT64_MAX, 0, QUANTITY_BINARY};
		return true;
	}
	if (tolower(*suffix) != 'e' || !go_parse_int(bytes_of(suffix + 1), 10, &exponent, NULL) ||
	    exponent > LARGEST_EXPONENT || exponent < -LARGEST_EXPONENT)
		return false;
	q->format = QUANTITY_EXPONENT;
	q->scale += (int)exponent;
	return true;
}

const char *quantity_parse(const char *text, struct quantity *q)
{
	const char *p = text + (*text == '-' || *text == '+');
	bool fraction = false;

	*q = (struct quantity){0};
	for (; isdigit((unsigned char)*p) || (*p == '.' && !fraction); p++) {
		if (*p == '.') {
			fraction = true;
		} else if (q->value < INT64_MAX / 10) {
			q->value = q->value * 10 + (*p - '0');
			q->scale -= fraction;
		} else {
			q->scale += !fraction;
		}
	}
	const char *end = p + strspn(p, "eEinumkKMGTP");
	end += *end == '-' || *end == '+';
	if (!*text || end[strspn(end, "0123456789")])
		return "quantities must match the regular expression "
		       "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
	if (!read_suffix(p, q))
		return "unable to parse quantity's suffix";
	for (; q->scale < NANO; q->scale++)
		q->value = q->value / 10 + (q->value % 10 != 0);
	if (*text == '-')
		q->value = -q->value;
	return NULL;
}

void quantity_put(struct buf *out, struct quantity q)
{
	int kibis = 0;

	if (!q.value) {
		buf_putc(out, '0');
		return;
	}
	for (; q.value % 10 == 0 && (q.scale < 0 || q.format != QUANTITY_BINARY); q.scale++)
		q.value /= 10;
	for (; q.format == QUANTITY_BINARY && q.scale == 0 && q.value % 1024 == 0; kibis++)
		q.value /= 1024;
	buf_put_i64(out, q.value);
	for (; q.scale % 3; q.scale--)
		buf_putc(out, '0');
	if (kibis)
		buf_printf(out, "%ci", binary_suffixes[kibis - 1]);
	else if (q.scale && (q.format == QUANTITY_EXPONENT || q.scale > EXA || q.scale < NANO))
		buf_printf(out, "e%d", q.scale);
	else if (q.scale)
		buf_putc(out, decimal_suffixes[(q.scale - NANO) / 3]);
}

double quantity_amount(const char *text)
{
	struct quantity q;

	if (quantity_parse(text, &q))
		return 0;
	double nanos = (double)q.value;
	for (int i = NANO; i < q.scale; i++)
		nanos *= 10;
	return nanos / 1e9;
}
