/* Messages in and out of a stream's bytes.  The texts for bad input are those of etcd 3.4.23. */
#include "base/go/number.h"
#include "etcd/api/pb.h"
#include "etcd/grpc/rpc.h"

bool rpc_parse_timeout(struct bytes text, int64_t *ms)
{
	enum { DIGITS_MAX = 8 };
	static const struct {
		char letter;
		uint64_t times, per;
	} units[] = {{'H', 3600000, 1}, {'M', 60000, 1}, {'S', 1000, 1},
		     {'m', 1, 1},	{'u', 1, 1000},	 {'n', 1, 1000000}};
	uint64_t count;

	if (!text.n)
		return false;
	text.n--;
	if (text.n > DIGITS_MAX || !go_parse_uint(text, 10, &count, NULL))
		return false;
	for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
		if (units[i].letter == text.p[text.n]) {
			*ms = (int64_t)((count * units[i].times + units[i].per - 1) / units[i].per);
			return true;
		}
	}
	return false;
}

enum rpc_code rpc_frame_read(struct bytes in, size_t most, struct bytes *message, struct buf *why)
{
	const unsigned char *p = (const unsigned char *)in.p;

	*message = (struct bytes){0};
	if (in.n < RPC_PREFIX)
		return RPC_OK;
	size_t n = (size_t)p[1] << 24 | (size_t)p[2] << 16 | (size_t)p[3] << 8 | p[4];
	if (n > most) {
		buf_printf(why, "grpc: received message larger than max (%zu vs. %zu)", n, most);
		return RPC_RESOURCE_EXHAUSTED;
	}
	if (p[0] > RPC_COMPRESSED)
		buf_printf(why, "grpc: received unexpected payload format %d", p[0]);
	else if (n <= in.n - RPC_PREFIX)
		*message = (struct bytes){in.p + RPC_PREFIX, n};
	return p[0] > RPC_COMPRESSED ? RPC_INTERNAL : RPC_OK;
}

void rpc_frame_put(struct buf *out, struct bytes message)
{
	size_t n = message.n;
	char prefix[RPC_PREFIX] = {0, (char)(n >> 24), (char)(n >> 16), (char)(n >> 8), (char)n};

	buf_add(out, prefix, sizeof prefix);
	buf_put_bytes(out, message);
}

bool rpc_decode(const struct schema *s, struct bytes in, void *to, struct heap *h, struct buf *why)
{
	struct buf what = {0};

	memset(to, 0, s->size);
	enum pb_result result = schema_read(s, in, to, h, &what);

	if (result == PB_END)
		return true;
	buf_printf(why, "grpc: error unmarshalling request: %s",
		   result == PB_SHORT ? "unexpected EOF" : buf_str(&what));
	buf_free(&what);
	return false;
}

/* ---- peer URLs: a list on the wire, one text with commas in a member ---- */

enum { ADD_URLS = 1, UPDATE_URLS = 2, MEMBER_URLS = 3 };

static const char *joined_urls(struct bytes in, unsigned field, struct heap *h)
{
	scoped(buf) all = {0};
	struct pb_field f;

	while (pb_next(&in, &f) == PB_FIELD) {
		if (f.number != field || f.wire != 2)
			continue;
		if (all.n)
			buf_putc(&all, ',');
		buf_put_bytes(&all, f.bytes);
	}
	return heap_dup(h, buf_str(&all), all.n);
}

bool rpc_decode_request(enum request_kind kind, struct bytes in, struct request *r, struct heap *h,
			struct buf *why)
{
	if (!rpc_decode(schema_request(kind), in, r, h, why))
		return false;
	if (kind != REQ_ALARM_LIST) /* an alarm's action is its kind */
		r->kind = kind;
	if (kind == REQ_MEMBER_ADD || kind == REQ_MEMBER_UPDATE)
		r->member.peer_url =
		    joined_urls(in, kind == REQ_MEMBER_ADD ? ADD_URLS : UPDATE_URLS, h);
	return true;
}

static void put_member(struct buf *out, unsigned field, struct member_info m)
{
	const char *urls = m.peer_url;
	scoped(buf) one = {0};

	m.peer_url = "";
	schema_encode(&one, &schema_member, &m);
	while (*urls) {
		size_t n = strcspn(urls, ",");
		pb_put_bytes(&one, MEMBER_URLS, (struct bytes){urls, n});
		urls += n + (urls[n] == ',');
	}
	pb_put_bytes(out, field, buf_bytes(&one));
}

void rpc_encode_response(struct buf *out, const struct response *r)
{
	unsigned field = 1;

	if (r->kind == REQ_DEFRAGMENT) /* etcd sends not even a header */
		return;
	if (r->kind < REQ_MEMBER_LIST || r->kind > REQ_MEMBER_PROMOTE) {
		schema_encode(out, schema_response(r->kind), r);
		return;
	}
	schema_put_field(out, field++, &schema_header, &r->header);
	if (r->kind == REQ_MEMBER_ADD)
		put_member(out, field++, *r->member_list.added);
	for (size_t i = 0; i < r->member_list.n; i++)
		put_member(out, field, r->member_list.members[i]);
}
