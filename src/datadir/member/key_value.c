/* The table of messages (etcd/api/schema.h) would copy each value; the index reads a million rows and
 * wants none of them.
 *
 *     row key    main (8 bytes, big end first) '_' sub (8 bytes) and, for a deletion, 't'
 *     row value  1 key  2 create_revision  3 mod_revision  4 version  5 value  6 lease
 */
#include "datadir/member/key_value.h"

uint64_t read_be64(const char *p)
{
	uint64_t v;

	memcpy(&v, p, sizeof v);
	return __builtin_bswap64(v);
}

bool revision_read(struct bytes b, struct revision *rev)
{
	if (b.n < REVISION_BYTES || b.n > REVISION_BYTES + 1 || b.p[8] != '_' ||
	    (b.n > REVISION_BYTES && b.p[REVISION_BYTES] != 't'))
		return false;
	*rev = (struct revision){(int64_t)read_be64(b.p), (int64_t)read_be64(b.p + 9)};
	/* No store gets further, and sums of revisions cannot overflow. */
	return rev->main >= 0 && rev->main < INT64_MAX / 2 && rev->sub >= 0 &&
	       rev->sub <= UINT32_MAX;
}

void revision_write(char out[REVISION_BYTES], struct revision rev)
{
	for (int i = 0; i < 8; i++) {
		out[i] = (char)(rev.main >> (56 - 8 * i));
		out[9 + i] = (char)(rev.sub >> (56 - 8 * i));
	}
	out[8] = '_';
}

/* etcd writes the fields in order, each with a tag of one byte, and leaves out those that are 0. */
static inline uint64_t take_number(struct bytes *in, char tag)
{
	enum { VARINT_MAX = 10 };
	uint64_t v = 0;

	if (!in->n || in->p[0] != tag)
		return 0;
#pragma GCC unroll 10
	for (size_t i = 1; i <= VARINT_MAX; i++) {
		if (i == in->n)
			break;
		v |= (uint64_t)(in->p[i] & 0x7f) << 7 * (i - 1);
		if (!(in->p[i] & 0x80)) {
			*in = bytes_from(*in, i + 1);
			return v;
		}
	}
	return 0;
}

static inline struct bytes take_bytes(struct bytes *in, char tag)
{
	struct bytes rest = *in;
	uint64_t n = take_number(&rest, tag);

	if (n > rest.n)
		return BYTES("");
	*in = bytes_from(rest, (size_t)n);
	return (struct bytes){rest.p, (size_t)n};
}

const char *key_value_read(struct key_value *kv, struct bytes row_key, struct bytes row_value)
{
	struct bytes in = row_value;

	if (!revision_read(row_key, &kv->rev))
		return "its key is not a revision";
	kv->deleted = row_key.n > REVISION_BYTES;
	kv->key = take_bytes(&in, 1 << 3 | 2);
	kv->create = (int64_t)take_number(&in, 2 << 3);
	int64_t mod = (int64_t)take_number(&in, 3 << 3);
	kv->version = (int64_t)take_number(&in, 4 << 3);
	kv->value = take_bytes(&in, 5 << 3 | 2);
	kv->lease = (int64_t)take_number(&in, 6 << 3);
	kv->inherits_lease = false;
	if (in.n || (row_value.n && !kv->key.n))
		return "its value is not a KeyValue";
	/* Pages have no checksum, but a put says its revision twice. */
	if (kv->key.n && !kv->deleted && (mod != kv->rev.main || kv->create > mod))
		return "its revision does not match its KeyValue";
	return NULL;
}

struct row_head key_value_head(const struct key_value *kv)
{
	return (struct row_head){.main = kv->rev.main,
				 .sub = (uint32_t)kv->rev.sub,
				 .create = kv->create,
				 .version = (uint32_t)kv->version,
				 .lease = kv->lease,
				 .tombstone = kv->deleted};
}

const struct row *key_value_row(const struct key_value *kv, struct heap *h)
{
	struct row_head head = key_value_head(kv);

	return row_copy(h, &head, kv->key, kv->value);
}
