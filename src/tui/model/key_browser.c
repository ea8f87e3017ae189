#include "tui/model/key_browser.h"

enum { VALUES_MAX = 1000, VALUE_BYTES_MAX = 16 << 20 };

const struct fetched_value *key_browser_value(const struct key_browser *b, const struct row *listed)
{
	for (size_t i = b->values.n; i-- > 0;) {
		const struct row *known = b->values.v[i].listed;
		if (known->main == listed->main && bytes_eq(row_key(known), row_key(listed)))
			return &b->values.v[i];
	}
	return NULL;
}

static size_t size_of(struct fetched_value value)
{
	return value.row ? row_value(value.row).n : 0;
}

void key_browser_add_value(struct key_browser *b, struct fetched_value value)
{
	while (b->values.n >= VALUES_MAX || b->value_bytes > VALUE_BYTES_MAX) {
		b->value_bytes -= size_of(b->values.v[0]);
		vec_remove(&b->values, 0);
	}
	vec_push(&b->values, value);
	b->value_bytes += size_of(value);
}

void key_browser_free(struct key_browser *b)
{
	vec_free(&b->folds);
	vec_free(&b->shown);
	vec_free(&b->values);
}
