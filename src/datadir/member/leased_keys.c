#include "datadir/member/leased_keys.h"

#include "base/text.h"

enum leased_key_fate leased_keys_decide(struct leased_keys *l, struct bytes key,
					bool destination_has_lease)
{
	if (destination_has_lease)
		return LEASED_KEY_KEEPS_LEASE;
	if (l->requested) {
		l->permanent++;
		return LEASED_KEY_PERMANENT;
	}
	names_add(&l->left_out, key, bytes_hash(key));
	return LEASED_KEY_LEFT_OUT;
}

void leased_keys_report(const struct leased_keys *l, const char *how_to_ask, struct buf *out)
{
	enum { KEYS_NAMED = 10 };
	size_t count = leased_keys_left_out(l);

	if (!count)
		return;
	buf_printf(out,
		   "keys with a lease, such as locks and Events, left out because they would "
		   "never expire: %zu (",
		   count);
	for (uint32_t i = 0; i < count && i < KEYS_NAMED; i++) {
		buf_puts(out, i ? " " : "");
		text_word(out, names_at(&l->left_out, i));
	}
	buf_printf(out, "%s); %s\n", count > KEYS_NAMED ? " ..." : "", how_to_ask);
}

void leased_keys_report_permanent(size_t count, struct buf *out)
{
	if (count)
		buf_printf(out, "restored keys that had a lease, and will now never expire: %zu\n",
			   count);
}

void leased_keys_put_comments(const struct leased_keys *l, struct buf *out)
{
	for (uint32_t i = 0; i < leased_keys_left_out(l); i++) {
		buf_puts(out, i ? "# " : "\n# ");
		buf_puts(out, "Left out, because it had a lease: ");
		text_quote(out, names_at(&l->left_out, i));
		buf_putc(out, '\n');
	}
}

void leased_keys_free(struct leased_keys *l)
{
	names_free(&l->left_out);
}
