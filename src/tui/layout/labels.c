#include "tui/layout/labels.h"

#include <inttypes.h>

#include "shell/glossary/legend.h"

struct bytes key_prefix(struct bytes key)
{
	size_t n = key.n ? key.n - 1 : 0;

	while (n && key.p[n - 1] != '/')
		n--;
	return (struct bytes){key.p, n};
}

struct bytes key_last_part(struct bytes key)
{
	size_t n = key_prefix(key).n;

	return bytes_from(key, n);
}

void put_lease_id(struct buf *out, int64_t id)
{
	if (!id)
		buf_putc(out, '-');
	else if ((uint64_t)id <= 0xffffff)
		buf_printf(out, "%" PRIx64, (uint64_t)id);
	else
		buf_printf(out, MARK_OMITTED "%04" PRIx64, (uint64_t)id & 0xffff);
}

int decimal_digits(uint64_t number)
{
	int n = 1;

	for (; number >= 10; number /= 10)
		n++;
	return n;
}

const char *arrow_up(const struct canvas *c)
{
	return c->ascii ? "^" : "▲";
}
