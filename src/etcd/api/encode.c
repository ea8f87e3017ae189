/* Requests as etcd writes them into its log (etcdserverpb: raft_internal.proto).
 *
 *     100 header {1 id, 2 user, 3 auth revision}   and one of
 *     3 range   4 put   5 delete range   6 txn   7 compaction   8 lease grant   9 lease revoke
 *     10 alarm   11 lease checkpoint   1000... authentication, users and roles
 *
 * A member's name and the cluster's version are bare requests of the old API in 3.4
 * (etcdserver.proto, Request), of which every field is written.
 */
#include "etcd/api/schema.h"

#include "base/go/quote.h"
#include "base/split.h"
#include "etcd/api/pb.h"

enum { HEADER = 100 };

static const struct field header_fields[] = {
    ROW(1, "ID", U64, struct entry_header, id),
    ROW(2, "username", STRING, struct entry_header, user),
    ROW(3, "auth_revision", U64, struct entry_header, auth_revision),
    {0},
};
static const struct schema header_schema =
    SCHEMA("RequestHeader", header_fields, struct entry_header);

static size_t message_size(unsigned number, const struct schema *s, const void *from)
{
	size_t n = schema_size(s, from);

	return pb_varint_size((uint64_t)number << 3) + pb_varint_size(n) + n;
}

/* Each write is measured twice, so the usual header, of an id alone, is known beforehand. */
size_t request_size(const struct request *r)
{
	enum { USUAL_HEADER = 14 };
	struct entry_header longest = {.id = UINT64_MAX, .user = r->user};
	const struct schema *s = schema_request(r->kind);
	size_t n = r->user.n ? message_size(HEADER, &header_schema, &longest) : USUAL_HEADER;

	return n + (s->entry ? message_size(s->entry, s, r) : 0);
}

void member_urls_put_json(struct buf *out, const char *urls)
{
	buf_putc(out, '[');
	for (struct bytes rest = bytes_of(urls), url; bytes_split(&rest, ',', &url);) {
		buf_puts(out, url.p == urls ? "" : ",");
		go_put_json_string(out, url);
	}
	buf_putc(out, ']');
}

/* What members tell each other of themselves. */
static void put_publish(struct buf *out, const struct request *r, uint64_t id)
{
	struct buf path = {0}, value = {0};

	if (r->kind == REQ_PUBLISH) {
		buf_printf(&path, "/0/members/%llx/attributes", (unsigned long long)r->member.id);
		buf_printf(&value, "{\"name\":\"%s\",\"clientURLs\":[\"%s\"]}", r->member.name,
			   r->member.client_url);
	} else {
		buf_puts(&path, "/0/version");
		buf_printf(&value, "%llu.%llu.0", (unsigned long long)r->member.id / 10,
			   (unsigned long long)r->member.id % 10);
	}
	schema_encode(
	    out, &schema_old_request,
	    &(struct old_request){
		.id = id, .method = "PUT", .path = buf_str(&path), .value = buf_str(&value)});
	buf_free(&path);
	buf_free(&value);
}

void request_encode(struct buf *out, const struct request *r, uint64_t id, uint64_t auth_revision)
{
	struct entry_header h = {id, r->user, r->user.n ? auth_revision : 0};
	const struct schema *s = schema_request(r->kind);

	if (r->kind == REQ_PUBLISH || r->kind == REQ_CLUSTER_VERSION) {
		put_publish(out, r, id);
		return;
	}
	if (s->entry && s->entry < HEADER)
		schema_put_field(out, s->entry, s, r);
	schema_put_field(out, HEADER, &header_schema, &h);
	if (s->entry > HEADER)
		schema_put_field(out, s->entry, s, r);
}

static enum request_kind kind_of(uint64_t number)
{
	enum request_kind kind = REQ_RANGE;

	while (kind < REQ_KIND_COUNT && schema_request(kind)->entry != number)
		kind++;
	return kind;
}

/* Finds the header and the request of an entry, and which one it is; what is wrong, or NULL. */
static const char *take_apart(struct bytes in, enum request_kind *kind, struct bytes *header,
			      struct bytes *request)
{
	enum pb_result got;
	struct pb_field f;

	*kind = REQ_KIND_COUNT;
	while ((got = pb_next(&in, &f)) == PB_FIELD) {
		enum request_kind k = kind_of(f.number);
		if (f.number != HEADER && k == REQ_KIND_COUNT)
			continue;
		if (f.wire != 2)
			return "no request of the API v3";
		*(f.number == HEADER ? header : request) = f.bytes;
		*kind = f.number == HEADER ? *kind : k;
	}
	if (got != PB_END)
		return got == PB_SHORT ? "the entry ends too early" : "no entry has this form";
	return *kind == REQ_KIND_COUNT ? "no request that is known" : NULL;
}

bool request_decode(struct bytes in, struct request *r, struct entry_header *header, struct heap *h,
		    struct buf *why)
{
	struct bytes head = {0}, body = {0};

	*r = (struct request){0};
	*header = (struct entry_header){0};
	const char *wrong = take_apart(in, &r->kind, &head, &body);
	if (wrong) {
		buf_puts(why, wrong);
		return false;
	}
	if (!schema_decode(&header_schema, head, header, h, why))
		return false;
	r->user = header->user;
	return schema_decode(schema_request(r->kind), body, r, h, why);
}
