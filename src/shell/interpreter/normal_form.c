#include "shell/interpreter/normal_form.h"

#include <inttypes.h>

#include "base/go/number.h"
#include "base/split.h"
#include "base/vec.h"

bool normal_lease_id(struct buf *out, struct bytes value)
{
	int64_t id;

	if (!go_parse_int(value, 16, &id, NULL))
		return false;
	buf_printf(out, "%s%" PRIx64, id < 0 ? "-" : "", id < 0 ? -(uint64_t)id : (uint64_t)id);
	return true;
}

bool normal_integer(struct buf *out, struct bytes value)
{
	int64_t number;

	if (!go_parse_int(value, 10, &number, NULL))
		return false;
	buf_put_i64(out, number);
	return true;
}

bool normal_capitals(struct buf *out, struct bytes value)
{
	for (const char *c = value.p; c < value.p + value.n; c++)
		buf_putc(out, (char)(*c >= 'a' && *c <= 'z' ? *c - 'a' + 'A' : *c));
	return true;
}

void normal_put_fraction(struct buf *out, int64_t number, int64_t scale)
{
	buf_printf(out, "%" PRId64 "%s", number / scale, number % scale ? "." : "");
	while (number %= scale) {
		scale /= 10;
		buf_putc(out, (char)('0' + number / scale));
	}
}

static int by_bytes(const void *a, const void *b)
{
	return bytes_cmp(*(const struct bytes *)a, *(const struct bytes *)b);
}

void normal_put_sorted(struct buf *out, struct bytes list, char separator, bool descending)
{
	VEC(struct bytes) parts = {0};

	for (struct bytes part; bytes_split(&list, separator, &part);)
		vec_push(&parts, part);
	if (parts.n)
		qsort(parts.v, parts.n, sizeof *parts.v, by_bytes);
	for (size_t i = 0; i < parts.n; i++) {
		buf_add(out, &separator, i > 0);
		buf_put_bytes(out, parts.v[descending ? parts.n - 1 - i : i]);
	}
	vec_free(&parts);
}
