/* The payload of an entry is one of three messages:
 *
 *     ConfChange            2 type  3 member  4 the member as JSON
 *     a request of API v2   1 id  2 method  3 path  4 value: members publish their names with it
 *     InternalRaftRequest   etcd/api/schema.c
 */
#include "datadir/member/entry_text.h"

#include <inttypes.h>
#include <stdio.h>

#include "etcd/api/pb.h"
#include "etcd/api/schema.h"
#include "base/text.h"
#include "datadir/member/members.h"
#include "kube/object/object.h"
#include "etcd/api/request_name.h"

enum { SHORT_VALUE = 48 };
enum { CLUSTER_VERSION_SET = 1300, MEMBER_ATTRIBUTES_SET, DOWNGRADE_INFO_SET };

struct writer {
	struct buf *out;
	bool whole;
	struct buf objects; /* follows the line */
};

bool entry_is_v2(struct bytes payload)
{
	return payload.n && payload.p[0] == 1 << 3 && pb_find(payload, 2).bytes.n;
}

/* etcd 3.6 publishes with API v3: 1 the member, 2 {1 name, 2 client URLs}. */
static bool read_attributes(struct bytes payload, struct member_info *m, struct heap *h)
{
	static const struct field fields[] = {
	    ROW(1, "name", TEXT, struct member_info, name),
	    ROW(2, "client_urls", TEXT, struct member_info, client_url, .form = FIELD_JOINED),
	    {0}};
	static const struct schema attributes = SCHEMA("Attributes", fields, struct member_info);
	struct bytes request = pb_find(payload, MEMBER_ATTRIBUTES_SET).bytes;
	scoped(buf) ignored = {0};

	*m = (struct member_info){.id = pb_find(request, 1).value, .peer_url = ""};
	bool is_valid = schema_decode(&attributes, pb_find(request, 2).bytes, m, h, &ignored);
	return is_valid && m->name[0];
}

bool entry_names_member(uint64_t type, struct bytes payload, struct member_info *m, struct heap *h)
{
	const struct bytes before = BYTES("/0/members/"), behind = BYTES("/attributes");
	char hex[20];
	struct bytes id = {hex, 0};

	if (type) {
		id.n = (size_t)snprintf(hex, sizeof hex, "%" PRIx64, pb_find(payload, 3).value);
	} else if (entry_is_v2(payload)) {
		struct bytes path = pb_find(payload, 3).bytes;
		if (bytes_starts(path, before) && path.n > before.n + behind.n)
			id = (struct bytes){path.p + before.n, path.n - before.n - behind.n};
	} else {
		return read_attributes(payload, m, h);
	}
	return id.n && member_read(m, id, pb_find(payload, 4).bytes, h) && m->name[0];
}

uint32_t entry_cluster_version(uint64_t type, struct bytes payload)
{
	if (type)
		return 0;
	if (!entry_is_v2(payload))
		return cluster_version_read(
		    pb_find(pb_find(payload, CLUSTER_VERSION_SET).bytes, 1).bytes);
	return bytes_is(pb_find(payload, 3).bytes, "/0/version")
		   ? cluster_version_read(pb_find(payload, 4).bytes)
		   : 0;
}

static bool is_outside_store(struct bytes payload)
{
	enum { V2 = 2 }; /* a wrapped request of API v2, or the method of a bare one */

	return pb_find(payload, V2).number || pb_find(payload, CLUSTER_VERSION_SET).number ||
	       pb_find(payload, MEMBER_ATTRIBUTES_SET).number ||
	       pb_find(payload, DOWNGRADE_INFO_SET).number;
}

bool entry_is_undecodable(uint64_t type, struct bytes payload, struct heap *h)
{
	struct entry_header header;
	scoped(buf) ignored = {0};
	struct request r;
	bool rejected = !type && payload.n && !request_decode(payload, &r, &header, h, &ignored);

	return rejected && !is_outside_store(payload);
}

void word_put_readable(struct buf *out, struct bytes word)
{
	bool has_letters = false, is_plain = true;
	uint32_t code;

	for (size_t i = 0, n; is_plain && i < word.n; i += n) {
		n = (size_t)utf8_decode(word.p + i, word.n - i, &code);
		is_plain = n && code >= ' ' && code != '"' && code != '\\' && !text_is_unsafe(code);
		has_letters = has_letters || n > 1;
	}
	if (is_plain && has_letters)
		buf_printf(out, "\"%.*s\"", (int)word.n, word.p);
	else
		text_word(out, word);
}

void value_put_short(struct buf *out, struct bytes value)
{
	if (object_head(value).form != OBJECT_NONE) {
		buf_putc(out, '<');
		object_put_summary(out, value);
		buf_putc(out, '>');
	} else if (value.n <= SHORT_VALUE) {
		word_put_readable(out, value);
	} else {
		text_quote(out, (struct bytes){value.p, SHORT_VALUE / 2});
		buf_printf(out, "...<%zu bytes>", value.n);
	}
}

static void put_word(struct buf *out, struct bytes word)
{
	if (!word.n)
		return;
	buf_putc(out, ' ');
	word_put_readable(out, word);
}

static void put_value(struct writer *w, struct bytes value)
{
	buf_putc(w->out, ' ');
	if (w->whole && !object_put_value(&w->objects, value, 0))
		word_put_readable(w->out, value);
	else
		value_put_short(w->out, value);
}

static void put_range(struct buf *out, struct key_range r)
{
	size_t n = r.key.n;

	put_word(out, r.key);
	if (key_range_is_from_key(r))
		buf_puts(out, " --from-key");
	else if (n && r.end.n == n && memcmp(r.key.p, r.end.p, n - 1) == 0 &&
		 r.end.p[n - 1] == (char)(r.key.p[n - 1] + 1))
		buf_puts(out, " --prefix");
	else
		put_word(out, r.end);
}

static void put_put(struct writer *w, const struct put_request *p)
{
	put_word(w->out, p->key);
	if (p->ignore_value)
		buf_puts(w->out, " --ignore-value");
	else
		put_value(w, p->value);
	if (p->lease)
		buf_printf(w->out, " --lease=%" PRIx64, (uint64_t)p->lease);
	if (p->ignore_lease)
		buf_puts(w->out, " --ignore-lease");
}

static void put_compare(struct writer *w, const struct compare *c)
{
	static const char *const targets[] = {"version", "create", "mod", "value", "lease"};
	static const char *const results[] = {"=", ">", "<", "!="};

	buf_printf(w->out, "%s(", targets[c->target]);
	word_put_readable(w->out, c->range.key);
	put_word(w->out, c->range.end);
	buf_printf(w->out, ") %s", results[c->result]);
	if (c->target == COMPARE_VALUE)
		put_value(w, c->value);
	else
		buf_printf(w->out, " %" PRId64, c->number);
}

static void put_request(struct writer *w, const struct request *r);

static void put_branch(struct writer *w, const char *word, const struct request *ops, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		bool nested = ops[i].kind == REQ_TXN;
		buf_printf(w->out, "%s %s", i ? ";" : word, nested ? "(" : "");
		put_request(w, &ops[i]);
		buf_puts(w->out, nested ? ")" : "");
	}
}

static void put_txn(struct writer *w, const struct txn_request *t)
{
	for (size_t i = 0; i < t->ncompares; i++) {
		buf_puts(w->out, i ? " and " : " if ");
		put_compare(w, &t->compares[i]);
	}
	put_branch(w, " then", t->success, t->nsuccess);
	put_branch(w, " else", t->failure, t->nfailure);
}

static void put_auth(struct buf *out, const struct request *r)
{
	static const char *const permissions[] = {" read", " write", " readwrite"};

	put_word(out, r->auth.user);
	put_word(out, r->auth.role);
	if (r->kind == REQ_ROLE_GRANT_PERMISSION)
		buf_puts(out, permissions[r->auth.permission.kind]);
	put_range(out, r->auth.permission.range);
}

static const char *command_name(enum request_kind kind)
{
	const char *name =
	    kind == REQ_ALARM_ACTIVATE ? "alarm activate" : request_command_name(kind);

	return name ? name : schema_request(kind)->name;
}

static void put_request(struct writer *w, const struct request *r)
{
	struct buf *out = w->out;

	buf_puts(out, command_name(r->kind));
	if (r->kind == REQ_RANGE || r->kind == REQ_DELETE_RANGE)
		put_range(out, r->kind == REQ_RANGE ? r->range.range : r->del.range);
	else if (r->kind == REQ_PUT)
		put_put(w, &r->put);
	else if (r->kind == REQ_TXN)
		put_txn(w, &r->txn);
	else if (r->kind == REQ_COMPACTION)
		buf_printf(out, " %" PRId64 "%s", r->compaction.revision,
			   r->compaction.physical ? " --physical" : "");
	else if (r->kind == REQ_LEASE_GRANT)
		buf_printf(out, " %" PRId64 " (id %" PRIx64 ")", r->grant.ttl,
			   (uint64_t)r->grant.id);
	else if (r->kind == REQ_LEASE_REVOKE)
		buf_printf(out, " %" PRIx64, (uint64_t)r->revoke.id);
	else if (r->kind == REQ_ALARM_ACTIVATE || r->kind == REQ_ALARM_DEACTIVATE)
		buf_printf(out, " %s of %" PRIx64, alarm_names[r->alarm.kind], r->alarm.member_id);
	else if (request_is_auth(r))
		put_auth(out, r);
}

static void put_conf_change(struct buf *out, struct bytes payload, struct heap *h)
{
	static const char *const changes[] = {"add", "remove", "update", "add --learner"};
	struct bytes json = pb_find(payload, 4).bytes;
	bool promotes = json.n && bytes_find(json, BYTES("\"isPromote\":true"));
	struct member_info m;

	buf_printf(out, "member %s %" PRIx64,
		   promotes ? "promote" : changes[pb_find(payload, 2).value % 4],
		   pb_find(payload, 3).value);
	if (member_read(&m, BYTES("0"), json, h)) {
		put_word(out, bytes_of(m.name));
		put_word(out, bytes_of(m.peer_url));
	}
}

static void put_v2(struct writer *w, struct bytes payload, struct heap *h)
{
	struct bytes path = pb_find(payload, 3).bytes, value = pb_find(payload, 4).bytes;
	struct member_info m;

	if (entry_names_member(0, payload, &m, h)) {
		buf_printf(w->out, "publish %" PRIx64, m.id);
		put_word(w->out, bytes_of(m.name));
		put_word(w->out, bytes_of(m.client_url));
	} else if (bytes_is(path, "/0/version")) {
		buf_puts(w->out, "cluster version");
		put_word(w->out, value);
	} else {
		buf_puts(w->out, "v2");
		put_word(w->out, pb_find(payload, 2).bytes);
		put_word(w->out, path);
		if (value.n && !bytes_starts(path, BYTES("/2/"))) /* there lie its users */
			put_value(w, value);
	}
}

/* What members of 3.5 and later may tell each other.  False: it is none of that. */
static bool put_cluster_request(struct buf *out, struct bytes payload)
{
	struct pb_field f;

	if ((f = pb_find(payload, CLUSTER_VERSION_SET)).number) {
		buf_puts(out, "cluster version");
		put_word(out, pb_find(f.bytes, 1).bytes);
	} else if ((f = pb_find(payload, MEMBER_ATTRIBUTES_SET)).number) {
		buf_printf(out, "publish %" PRIx64, pb_find(f.bytes, 1).value);
		put_word(out, pb_find(pb_find(f.bytes, 2).bytes, 1).bytes);
		put_word(out, pb_find(pb_find(f.bytes, 2).bytes, 2).bytes);
	} else if ((f = pb_find(payload, DOWNGRADE_INFO_SET)).number) {
		buf_puts(out, pb_find(f.bytes, 1).value ? "downgrade enable" : "downgrade cancel");
		put_word(out, pb_find(f.bytes, 2).bytes);
	}
	return f.number != 0;
}

static void put_v3(struct writer *w, struct bytes payload, struct heap *h)
{
	struct entry_header header;
	scoped(buf) why = {0};
	struct request r;

	if (request_decode(payload, &r, &header, h, &why)) {
		put_request(w, &r);
		if (header.user.n) {
			buf_puts(w->out, " --user");
			put_word(w->out, header.user);
		}
	} else if (!put_cluster_request(w->out, payload)) {
		buf_printf(w->out, "(cannot decode %zu bytes: %s)", payload.n, buf_str(&why));
	}
}

void entry_put_text(struct buf *out, uint64_t type, struct bytes payload, bool whole)
{
	struct writer w = {.out = out, .whole = whole};
	struct heap *h = heap_new();

	if (type == 1)
		put_conf_change(out, payload, h);
	else if (type)
		buf_puts(out, "(a joint-consensus membership change)");
	else if (!payload.n)
		buf_puts(out, "(empty entry of a new leader)");
	else if (entry_is_v2(payload))
		put_v2(&w, payload, h);
	else
		put_v3(&w, payload, h);
	if (w.objects.n) {
		buf_putc(out, '\n');
		text_safe(out, (struct bytes){w.objects.p, w.objects.n - 1}, true);
	}
	buf_free(&w.objects);
	heap_free(h);
}
