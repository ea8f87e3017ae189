/* The form of encoding/json over etcd's protobuf structs (etcd: printer_json.go): bytes in base64,
 * zero fields left out, numbers exact. */
#include <inttypes.h>

#include "etcd/api/schema.h"
#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "shell/output/print.h"

struct json_form {
	bool tags;    /* names come from Go's struct tags */
	bool hex_ids; /* cluster and member IDs are hexadecimal strings, also if they are 0 */
};

static bool is_hex_id(const struct field *f, struct json_form form)
{
	return form.hex_ids && f->id == ID_MEMBER;
}

static void put_message(struct buf *out, const struct schema *s, const void *from,
			struct json_form form);

static void put_value(struct buf *out, const struct field *f, const void *value, size_t i,
		      struct json_form form)
{
	switch (f->type) {
	case FIELD_BOOL:
		buf_puts(out, field_number(f, value) ? "true" : "false");
		break;
	case FIELD_U64:
		if (is_hex_id(f, form))
			buf_printf(out, "\"%" PRIx64 "\"", field_number(f, value));
		else
			buf_put_u64(out, field_number(f, value));
		break;
	case FIELD_BYTES:
		buf_putc(out, '"');
		go_put_base64(out, field_bytes(f, value, i));
		buf_putc(out, '"');
		break;
	case FIELD_STRING:
	case FIELD_TEXT:
		go_put_json_string(out, field_bytes(f, value, i));
		break;
	case FIELD_MESSAGE:
		put_message(out, f->message, value, form);
		break;
	default:
		buf_put_i64(out, (int64_t)field_number(f, value));
	}
}

/* With a comma before every field but the first of an object. */
static void put_fields(struct buf *out, const struct schema *s, const void *from,
		       struct json_form form)
{
	struct schema_view view;

	from = schema_show(s, from, &view);
	for (const struct field *f = s->fields; f->number; f++) {
		size_t n = is_hex_id(f, form) ? 1 : field_count(s, f, from);
		bool list = f->form == FIELD_MANY || f->form == FIELD_JOINED;
		if (!n)
			continue;
		buf_puts(out, out->p[out->n - 1] == '{' ? "\"" : ",\"");
		buf_puts(out, form.tags && f->json ? f->json : f->name);
		buf_puts(out, list ? "\":[" : "\":");
		for (size_t i = 0; i < n; i++) {
			if (i)
				buf_putc(out, ',');
			put_value(out, f, field_value(f, from, i), i, form);
		}
		if (list)
			buf_putc(out, ']');
	}
}

static void put_message(struct buf *out, const struct schema *s, const void *from,
			struct json_form form)
{
	buf_putc(out, '{');
	if (s->oneof)
		buf_printf(out, "\"%s\":{", s->oneof);
	put_fields(out, s, from, form);
	buf_puts(out, s->oneof ? "}}" : "}");
}

void print_message_json(struct buf *out, const struct schema *s, const void *from)
{
	put_message(out, s, from, (struct json_form){0});
}

static void put_leases(struct buf *out, const struct response *r)
{
	buf_puts(out, ",\"leases\":[");
	for (size_t i = 0; i < r->leases.n; i++)
		buf_printf(out, "%s{\"id\":%" PRId64 "}", i ? "," : "", r->leases.ids[i]);
	buf_putc(out, ']');
}

static void put_time_to_live(struct buf *out, const struct response *r)
{
	buf_printf(out,
		   ",\"id\":%" PRId64 ",\"ttl\":%" PRId64 ",\"granted-ttl\":%" PRId64 ",\"keys\":",
		   r->time_to_live.id, r->time_to_live.ttl, r->time_to_live.granted_ttl);
	for (size_t i = 0; i < r->time_to_live.nkeys; i++) {
		buf_puts(out, i ? ",\"" : "[\"");
		go_put_base64(out, r->time_to_live.keys[i]);
		buf_putc(out, '"');
	}
	buf_puts(out, r->time_to_live.nkeys ? "]" : "null");
}

/* Answers about leases, which the client library hands on in structs of its own: the header's
 * fields stand among theirs, and nothing is left out. */
static void put_lease(struct buf *out, const struct response *r)
{
	buf_putc(out, '{');
	put_fields(out, &schema_header, &r->header, (struct json_form){0});
	if (r->kind == REQ_LEASE_LEASES)
		put_leases(out, r);
	else if (r->kind == REQ_LEASE_TIME_TO_LIVE)
		put_time_to_live(out, r);
	else
		buf_printf(out, ",\"ID\":%" PRId64 ",\"TTL\":%" PRId64 "%s", r->grant.id,
			   r->grant.ttl, r->kind == REQ_LEASE_GRANT ? ",\"Error\":\"\"" : "");
	buf_putc(out, '}');
}

bool print_is_flat(const struct response *r)
{
	return r->kind == REQ_LEASE_GRANT || r->kind == REQ_LEASE_KEEP_ALIVE ||
	       r->kind == REQ_LEASE_TIME_TO_LIVE || r->kind == REQ_LEASE_LEASES;
}

/* ["http://..."], of the one URL that a member has here. */
static void put_urls(struct buf *out, const char *name, const char *url)
{
	buf_printf(out, ",\"%s\":", name);
	if (url && *url)
		member_urls_put_json(out, url);
	else
		buf_puts(out, "null");
}

/* member list --hex, which 3.5's client writes by hand: ids are text, the term is hexadecimal
 * without quotes, and one name is spelled otherwise (printer_json.go). */
static void put_members_hex(struct buf *out, const struct response *r, unsigned version)
{
	const struct response_header *h = &r->header;

	buf_printf(out,
		   "{\"header\":{\"cluster_id\":\"%" PRIx64 "\",\"member_id\":\"%" PRIx64
		   "\",\"raft_term\":%" PRIx64 "}",
		   h->cluster_id, h->member_id, h->raft_term);
	for (size_t i = 0; i < r->member_list.n; i++) {
		const struct member_info *m = &r->member_list.members[i];
		buf_printf(out, "%s{\"ID\":\"%" PRIx64 "\",\"name\":\"%s\"",
			   i ? "," : ",\"members\":[", m->id, m->name);
		put_urls(out, "peerURLs", m->peer_url);
		put_urls(out,
			 etcd_has(version, ETCDCTL_HEX_SPELLS_CLIENT_URLS) ? "clientURLs"
									   : "clientURLS",
			 m->client_url);
		buf_putc(out, '}');
	}
	buf_puts(out, r->member_list.n ? "]}" : "}");
}

void print_json(struct buf *out, const struct response *r, const struct print_options *o)
{
	bool has_members = r->kind == REQ_MEMBER_LIST || r->kind == REQ_MEMBER_ADD ||
			   r->kind == REQ_MEMBER_REMOVE || r->kind == REQ_MEMBER_UPDATE ||
			   r->kind == REQ_MEMBER_PROMOTE;
	struct json_form form = {.tags = etcd_has(o->version, ETCDCTL_JSON_TAGS),
				 .hex_ids = o->flags.hex && has_members &&
					    etcd_has(o->version, ETCDCTL_HEX_KEEPS_JSON_FORM)};

	if (print_is_flat(r))
		put_lease(out, r);
	else if (r->kind == REQ_MEMBER_LIST && o->flags.hex && form.tags && !form.hex_ids)
		put_members_hex(out, r, o->version);
	else
		put_message(out, schema_response(r->kind), r, form);
	buf_putc(out, '\n');
}
