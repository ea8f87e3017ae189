/* The table of messages: bytes that a real etcd has written, and every row both ways. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "../suite/assert_text.h"
#include "../suite/seed.h"
#include "etcd/api/schema.h"
#include "etcd/grpc/rpc.h"
#include "base/prng.h"
#include "etcd/server/database.h"

struct world_of_bytes {
	struct heap *heap;
	struct buf out, why;
};

static struct world_of_bytes begin(void)
{
	return (struct world_of_bytes){.heap = heap_new()};
}

static void end(struct world_of_bytes *w)
{
	heap_free(w->heap);
	buf_free(&w->out);
	buf_free(&w->why);
}

static void encode(struct world_of_bytes *w, const struct schema *s, const void *from)
{
	buf_clear(&w->out);
	schema_encode(&w->out, s, from);
	assert_int_equal(w->out.n, schema_size(s, from));
}

/* ---- known bytes ---- */

static void a_row_is_etcds(void **)
{
	static const char put[] = "\x0a\x01\x61\x10\x02\x18\x02\x20\x01\x2a\x02hi";
	struct world_of_bytes w = begin();
	const struct row *r;

	assert_true(schema_decode(&schema_row, BYTES(put), &r, w.heap, &w.why));
	assert_true(bytes_is(row_key(r), "a") && bytes_is(row_value(r), "hi"));
	assert_true(row_create(r) == 2 && r->main == 2 && r->version == 1 && !row_is_tombstone(r));
	encode(&w, &schema_row, &r);
	assert_true(bytes_eq(buf_bytes(&w.out), BYTES(put)));
	assert_true(schema_decode(&schema_row, BYTES("\x0a\x01\x61"), &r, w.heap, &w.why));
	assert_true(row_is_tombstone(r));
	end(&w);
}

/* The entry of a put of a real log: field 4 is the put, 100 the header. */
static void an_entry_is_etcds(void **)
{
	static const char entry[] = "\x22\x07\x0a\x01\x61\x12\x02hi\xa2\x06\x03\x08\x81\x22";
	struct world_of_bytes w = begin();
	struct entry_header header;
	struct request r;

	assert_true(request_decode(BYTES(entry), &r, &header, w.heap, &w.why));
	assert_int_equal(r.kind, REQ_PUT);
	assert_true(bytes_is(r.put.key, "a") && bytes_is(r.put.value, "hi"));
	assert_int_equal(header.id, 0x1101);
	request_encode(&w.out, &r, header.id, header.auth_revision);
	assert_true(bytes_eq(buf_bytes(&w.out), BYTES(entry)));
	end(&w);
}

/* A user of a real database, whose options are empty and there. */
static void a_user_is_etcds(void **)
{
	static const char row[] = "\x0a\x01u\x12\x04hash\x1a\x01r\x1a\x02r2\x22\x00";
	struct world_of_bytes w = begin();
	struct auth_user u = {0};

	assert_true(schema_decode(&schema_user, BYTES(row), &u, w.heap, &w.why));
	assert_true(bytes_is(u.name, "u") && u.nroles == 2 && bytes_is(u.roles[1], "r2"));
	assert_false(u.no_password);
	encode(&w, &schema_user, &u);
	assert_true(bytes_eq(buf_bytes(&w.out), BYTES(row)));
	end(&w);
}

/* ---- what is damaged, or new ---- */

static void refused(const struct schema *s, struct bytes in, const char *why)
{
	struct world_of_bytes w = begin();
	struct request r = {0};

	assert_false(schema_decode(s, in, &r, w.heap, &w.why));
	assert_string_equal(buf_str(&w.why), why);
	end(&w);
}

static void grpc_reports_only_a_truncated_message_as_eof(void **)
{
	const struct schema *txn = schema_request(REQ_TXN);
	struct world_of_bytes w = begin();
	struct request r;

	assert_false(rpc_decode(txn, BYTES("\x12\x03\x12\x01\x18"), &r, w.heap, &w.why));
	assert_contains(buf_str(&w.why), "unexpected EOF");
	buf_clear(&w.why);
	assert_false(rpc_decode(txn, BYTES("\x03"), &r, w.heap, &w.why));
	assert_contains(buf_str(&w.why), "no field has this form");
	end(&w);
}

static void what_is_damaged_is_refused(void **)
{
	const struct schema *put = schema_request(REQ_PUT), *txn = schema_request(REQ_TXN);

	refused(put, BYTES("\x0a\x05\x61"), "PutRequest.key: it ends too early");
	refused(put, BYTES("\x18"), "PutRequest.lease: it ends too early");
	refused(put, BYTES("\x08\x01"), "PutRequest.key: a number where a length belongs");
	refused(put, BYTES("\x1a\x01\x61"), "PutRequest.lease: a length where a number belongs");
	refused(put, BYTES("\x03"), "PutRequest: no field has this form");
	refused(schema_request(REQ_RANGE), BYTES("\x28\x07"),
		"RangeRequest.sort_order: it has no value 7");
	refused(txn, BYTES("\x12\x00"), "RequestOp: none of its fields is there");
	refused(schema_request(REQ_MEMBER_ADD), BYTES("\x0a\x01\0"),
		"MemberAddRequest.peerURLs: a text with a zero byte");
}

static void messages_lie_only_so_deep_inside_each_other(void **)
{
	struct buf in = {0}, outer = {0};

	for (int i = 0; i < 200; i++) { /* a transaction whose only operation is a transaction */
		for (int k = 0; k < 2; k++) {
			size_t n = in.n;
			buf_clear(&outer);
			buf_putc(&outer, k ? 0x12 : 0x22);
			for (; n >= 0x80; n >>= 7)
				buf_putc(&outer, (char)(n | 0x80));
			buf_putc(&outer, (char)n);
			buf_put_bytes(&outer, buf_bytes(&in));
			struct buf swap = in;
			in = outer;
			outer = swap;
		}
	}
	refused(schema_request(REQ_TXN), buf_bytes(&in),
		"TxnRequest: more than 100 messages inside each other");
	buf_free(&in);
	buf_free(&outer);
}

/* A newer etcd's: numbers, bytes, and what has eight or four of them. */
static void what_no_row_has_is_passed_over(void **)
{
	struct world_of_bytes w = begin();
	struct request r = {0};

	assert_true(schema_decode(schema_request(REQ_PUT),
				  BYTES("\x38\x05\x0a\x01k\x42\x02zz\x49"
					"12345678"
					"\x55"
					"1234\x18\x07"),
				  &r, w.heap, &w.why));
	assert_true(bytes_is(r.put.key, "k"));
	assert_int_equal(r.put.lease, 7);
	end(&w);
}

/* Its operand may come first. */
static void a_comparison_takes_the_operand_of_its_target(void **)
{
	struct world_of_bytes w = begin();
	struct request r = {0};

	assert_true(schema_decode(schema_request(REQ_TXN),
				  BYTES("\x0a\x06\x30\x09\x20\x05\x10\x02"), &r, w.heap, &w.why));
	assert_int_equal(r.txn.ncompares, 1);
	assert_int_equal(r.txn.compares->target, COMPARE_MOD);
	assert_int_equal(r.txn.compares->number, 9);
	end(&w);
}

/* ---- a new message is a struct and its rows ---- */

struct watch_create {
	struct key_range range;
	int64_t start;
	const enum { NO_PUT, NO_DELETE } * filters;
	size_t nfilters;
};

static const struct field watch_create_fields[] = {
    ROW(1, "key", BYTES, struct watch_create, range.key),
    ROW(2, "range_end", BYTES, struct watch_create, range.end),
    ROW(3, "start_revision", I64, struct watch_create, start),
    ROW(5, "filters", ENUM, struct watch_create, filters, .values = 2, .form = FIELD_MANY,
	.count = offsetof(struct watch_create, nfilters)),
    {0},
};
static const struct schema watch_create =
    SCHEMA("WatchCreateRequest", watch_create_fields, struct watch_create);

/* Go's clients pack the numbers of a list into one field, others do not. */
static void numbers_of_a_list_come_packed_or_one_by_one(void **)
{
	static const char packed[] = "\x0a\x01k\x18\x05\x2a\x03\x01\x00\x01";
	static const char single[] = "\x0a\x01k\x18\x05\x28\x01\x28\x00\x28\x01";
	struct world_of_bytes w = begin();
	struct watch_create c = {0};

	assert_true(schema_decode(&watch_create, BYTES(packed), &c, w.heap, &w.why));
	assert_int_equal(c.nfilters, 3);
	assert_int_equal(c.filters[0], NO_DELETE);
	assert_int_equal(c.filters[1], NO_PUT);
	encode(&w, &watch_create, &c);
	assert_true(bytes_eq(buf_bytes(&w.out), BYTES(single)));
	assert_true(schema_decode(&watch_create, BYTES(single), &c, w.heap, &w.why));
	assert_int_equal(c.nfilters, 3);
	assert_false(schema_decode(&watch_create, BYTES("\x2a\x02\x01\x81"), &c, w.heap, &w.why));
	assert_string_equal(buf_str(&w.why), "WatchCreateRequest.filters: it ends too early");
	end(&w);
}

/* ---- every row ---- */

struct chance {
	struct prng prng;
	struct heap *heap;
	int depth;
};

static void fill(struct chance *c, const struct schema *s, void *to);

static void fill_value(struct chance *c, const struct field *f, char *to)
{
	uint64_t bits = prng_next(&c->prng);
	uint64_t v = bits >> prng_below(&c->prng, 64);
	struct bytes text = {heap_dup(c->heap, "\xff text <of> \"any\" sort", 22),
			     (size_t)prng_below(&c->prng, 22)};

	if (f == &schema_row.fields[0] && !text.n) /* a key is never empty: see must_be_there */
		text.n = 1;
	if (f->type == FIELD_BOOL)
		*(bool *)to = v & 1;
	else if (f->type == FIELD_ENUM)
		*(uint32_t *)(void *)to = (uint32_t)(v % f->values) + f->base;
	else if (f->type == FIELD_U32)
		*(uint32_t *)(void *)to = (uint32_t)v;
	else if (f->type < FIELD_BYTES)
		*(uint64_t *)(void *)to = v;
	else if (f->type < FIELD_TEXT)
		*(struct bytes *)(void *)to = text;
	else if (f->type == FIELD_TEXT)
		*(const char **)(void *)to = heap_dup(c->heap, text.p, text.n);
	else
		fill(c, f->message, to);
}

static void fill_field(struct chance *c, const struct field *f, char *to)
{
	size_t size = f->type == FIELD_MESSAGE ? f->message->size
		      : f->type == FIELD_TEXT  ? sizeof(char *)
					       : sizeof(struct bytes);
	size_t n = f->form == FIELD_MANY ? 1 + (size_t)prng_below(&c->prng, 3) : 1;

	if (f->form < FIELD_MANY) {
		fill_value(c, f, to + f->at);
		return;
	}
	char *values = memset(heap_alloc(c->heap, n * size), 0, n * size);
	for (size_t i = 0; i < n; i++)
		fill_value(c, f, values + i * size);
	memcpy(to + f->at, &values, sizeof values);
	if (f->form == FIELD_MANY)
		memcpy(to + f->count, &n, sizeof n);
}

/* One of several, by chance; not a transaction in a transaction in a transaction. */
static void fill_one(struct chance *c, const struct schema *s, char *to)
{
	const struct field *f = &s->fields[prng_below(&c->prng, c->depth < 4 ? 4 : 3)];
	uint32_t kind = f->only - 1u;

	memcpy(to + s->kind, &kind, sizeof kind);
	fill_field(c, f, to);
}

/* No row is without key and revision: an empty one would not be written at all. */
static bool must_be_there(const struct schema *s, const struct field *f)
{
	return s == &schema_row && (f->number == 1 || f->number == 3);
}

static void fill(struct chance *c, const struct schema *s, void *to)
{
	struct schema_view view = {0};
	char *fields = s->make ? view.room : to;
	uint32_t kind;

	c->depth++;
	for (const struct field *f = s->fields; f->number && !s->oneof; f++) {
		memcpy(&kind, fields + s->kind, sizeof kind);
		if (f->only ? f->only == kind + 1
			    : must_be_there(s, f) || prng_below(&c->prng, 3) > 0)
			fill_field(c, f, fields);
	}
	if (s->oneof)
		fill_one(c, s, to);
	c->depth--;
	if (s->make)
		s->make(c->heap, &view, to);
}

/* What is written, read and written again is the same.  kind: what a request or response begins
 * with. */
static void goes_round(struct chance *c, const struct schema *s, enum request_kind kind,
		       struct world_of_bytes *w)
{
	struct schema_view made = {0}, read = {0};
	struct buf first = {0};

	static_assert(sizeof made >= sizeof(struct request) &&
			  sizeof made >= sizeof(struct response),
		      "room for any message");
	memcpy(&made, &kind, sizeof kind);
	memcpy(&read, &kind, sizeof kind);
	fill(c, s, &made);
	encode(w, s, &made);
	buf_put_bytes(&first, buf_bytes(&w->out));
	if (!schema_decode(s, buf_bytes(&first), &read, c->heap, &w->why))
		fail_msg("%s", buf_str(&w->why));
	encode(w, s, &read);
	if (!bytes_eq(buf_bytes(&first), buf_bytes(&w->out)))
		fail_msg("%s has changed", s->name);
	buf_free(&first);
}

static void every_message_goes_round(void **)
{
	struct world_of_bytes w = begin();
	struct chance c = {.prng = {test_seed(1)}, .heap = w.heap};

	for (int i = 0; i < 200; i++) {
		for (enum request_kind k = REQ_RANGE; k < REQ_KIND_COUNT; k++) {
			goes_round(&c, schema_request(k), k, &w);
			goes_round(&c, schema_response(k), k, &w);
		}
		goes_round(&c, &schema_event, REQ_RANGE, &w);
		goes_round(&c, &schema_old_request, REQ_RANGE, &w);
		goes_round(&c, &schema_role, REQ_RANGE, &w);
		goes_round(&c, &schema_user, REQ_RANGE, &w);
		goes_round(&c, &schema_lease, REQ_RANGE, &w);
	}
	end(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_row_is_etcds),
	    cmocka_unit_test(an_entry_is_etcds),
	    cmocka_unit_test(a_user_is_etcds),
	    cmocka_unit_test(what_is_damaged_is_refused),
	    cmocka_unit_test(grpc_reports_only_a_truncated_message_as_eof),
	    cmocka_unit_test(messages_lie_only_so_deep_inside_each_other),
	    cmocka_unit_test(what_no_row_has_is_passed_over),
	    cmocka_unit_test(a_comparison_takes_the_operand_of_its_target),
	    cmocka_unit_test(numbers_of_a_list_come_packed_or_one_by_one),
	    cmocka_unit_test(every_message_goes_round),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
