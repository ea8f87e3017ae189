#include "shell/output/name.h"

#include "base/text.h"

static bool is_plain(struct bytes name)
{
	for (size_t i = 0, n; i < name.n; i += n) {
		uint32_t code;

		n = (size_t)utf8_decode(name.p + i, name.n - i, &code);
		if (!n || code <= ' ' || text_is_unsafe(code))
			return false;
	}
	return name.n > 0 && name.p[0] != '"';
}

void print_name(struct buf *out, struct bytes name)
{
	if (is_plain(name))
		buf_put_bytes(out, name);
	else
		text_word(out, name);
}
