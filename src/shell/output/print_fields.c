/* One field a line (etcd: printer_fields.go). */
#include <inttypes.h>

#include "base/go/number.h"
#include "etcd/api/schema.h"
#include "base/go/quote.h"
#include "etcd/api/version.h"
#include "shell/output/print.h"

static void put_value(struct buf *out, const struct field *f, const void *value, size_t i,
		      const struct print_options *o)
{
	if (f->type >= FIELD_BYTES) {
		go_quote(out, field_bytes(f, value, i));
		return;
	}
	uint64_t v = field_number(f, value);
	bool hex = o->flags.hex && etcd_has(o->version, ETCDCTL_FIELDS_HEX_IDS);
	if (hex && f->id == ID_MEMBER)
		buf_printf(out, "%" PRIx64, v);
	else if (hex && f->id == ID_LEASE)
		go_put_hex16(out, (int64_t)v);
	else if (f->type == FIELD_BOOL)
		buf_puts(out, v ? "true" : "false");
	else if (f->names)
		buf_puts(out, f->names[v]);
	else if (f->type == FIELD_U64)
		buf_put_u64(out, v);
	else
		buf_put_i64(out, (int64_t)v);
}

/* A single field is there even if it is zero, a message is not. */
static size_t count(const struct schema *s, const struct field *f, const void *from,
		    const struct print_options *o)
{
	bool single = f->form <= FIELD_ALWAYS && f->type != FIELD_MESSAGE;

	if (s == &schema_header && f->at == offsetof(struct response_header, revision) &&
	    etcd_has(o->version, ETCDCTL_FIELDS_OMIT_REVISION_0))
		return field_count(s, f, from);
	return single || f->message == &schema_header ? 1 : field_count(s, f, from);
}

/* prefix: of each name. */
static void put_message(struct buf *out, const struct schema *s, const void *from,
			const char *prefix, const struct print_options *o)
{
	for (const struct field *f = s->fields; f->number; f++)
		for (size_t i = 0, n = f->label ? count(s, f, from, o) : 0; i < n; i++) {
			const void *value = field_value(f, from, i);
			if (f->type == FIELD_MESSAGE) {
				print_message_fields(out, f->message, value, f->label, o);
				continue;
			}
			buf_putc(out, '"');
			buf_puts(out, prefix);
			buf_puts(out, f->label);
			buf_puts(out, "\" : ");
			put_value(out, f, value, i, o);
			buf_putc(out, '\n');
		}
}

void print_message_fields(struct buf *out, const struct schema *s, const void *from,
			  const char *prefix, const struct print_options *o)
{
	struct schema_view view;

	put_message(out, s, schema_show(s, from, &view), prefix, o);
	if (s == &schema_member || s == &schema_alarm)
		buf_putc(out, '\n');
}

static void put_roles(struct buf *out, const struct response *r)
{
	buf_puts(out, "\"Roles\" :");
	for (size_t i = 0; i < r->auth.n; i++) {
		buf_putc(out, ' ');
		go_quote(out, r->auth.names[i]);
	}
	buf_putc(out, '\n');
}

static bool has_fields(enum request_kind kind)
{
	switch (kind) {
	case REQ_COMPACTION:
	case REQ_STATUS:
	case REQ_HASH_KV:
	case REQ_DEFRAGMENT:
	case REQ_SNAPSHOT:
	case REQ_MEMBER_ADD:
	case REQ_MEMBER_REMOVE:
	case REQ_MEMBER_UPDATE:
	case REQ_MEMBER_PROMOTE:
	case REQ_MOVE_LEADER:
	case REQ_DOWNGRADE:
	case REQ_AUTH_STATUS:
	case REQ_USER_GET:
	case REQ_USER_LIST:
		return false;
	default:
		return true;
	}
}

bool print_fields(struct buf *out, const struct response *r, const struct print_options *o)
{
	if (!has_fields(r->kind))
		return false;
	print_message_fields(out, schema_response(r->kind), r, "", o);
	if (r->kind == REQ_ROLE_LIST)
		put_roles(out, r);
	return true;
}
