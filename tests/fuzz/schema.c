/* Any bytes at all are one of etcd's messages, or are refused with a word why.  What was read takes
 * memory in proportion, can be printed, and is the same when it has been written and read again. */
#include "etcd/api/schema.h"
#include "base/die.h"
#include "shell/output/print.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { ROOM_PER_BYTE = 64 + HEAP_RED_ZONE, ROOM = 4096 };

static bool read_one(const struct schema *s, enum request_kind kind, struct bytes in,
		     struct schema_view *to, struct heap *h)
{
	struct buf why = {0};
	size_t before = h->used;

	*to = (struct schema_view){0};
	memcpy(to, &kind, sizeof kind);
	bool good = schema_decode(s, in, to, h, &why);
	check_that(good == (why.n == 0));
	check_that(h->used - before <= in.n * ROOM_PER_BYTE + ROOM);
	buf_free(&why);
	return good;
}

static void read_again(const struct schema *s, enum request_kind kind, struct schema_view *first,
		       struct heap *h)
{
	struct buf out = {0}, again = {0};
	struct schema_view second;

	schema_encode(&out, s, first);
	check_that(out.n == schema_size(s, first));
	check_that(read_one(s, kind, buf_bytes(&out), &second, h));
	schema_encode(&again, s, &second);
	check_that(bytes_eq(buf_bytes(&out), buf_bytes(&again)));
	buf_clear(&out);
	print_message_json(&out, s, first);
	print_message_fields(&out, s, first, "", &(struct print_options){0});
	buf_free(&out);
	buf_free(&again);
}

static void read_entry(struct bytes in, struct heap *h)
{
	struct entry_header header;
	struct buf why = {0}, out = {0};
	struct request r;

	if (request_decode(in, &r, &header, h, &why)) {
		request_encode(&out, &r, header.id, header.auth_revision);
		check_that(request_decode(buf_bytes(&out), &r, &header, h, &why));
	}
	buf_free(&why);
	buf_free(&out);
}

/* The first byte says which message it is. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct heap *h = heap_new();
	unsigned which = size ? data[0] : 0;
	struct bytes in = {(const char *)data + (size > 0), size - (size > 0)};
	enum request_kind kind = which % REQ_KIND_COUNT;
	const struct schema *s = which < 128 ? schema_request(kind) : schema_response(kind);
	struct schema_view m;

	if (which == 255)
		read_entry(in, h);
	else if (read_one(s, kind, in, &m, h))
		read_again(s, kind, &m, h);
	heap_free(h);
	return 0;
}
