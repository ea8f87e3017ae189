#include "shell/output/print.h"

enum print_format print_format_of(struct bytes name)
{
	static const char *const names[] = {
	    [FORMAT_SIMPLE] = "simple", [FORMAT_JSON] = "json",		[FORMAT_FIELDS] = "fields",
	    [FORMAT_TABLE] = "table",	[FORMAT_PROTOBUF] = "protobuf",
	};

	for (size_t i = 0; i < FORMAT_UNKNOWN; i++)
		if (bytes_is(name, names[i]))
			return (enum print_format)i;
	return FORMAT_UNKNOWN;
}

/* The bytes as they came over the wire, and no newline (etcd: printer.go, pbPrinter).  Of a struct
 * of the client library only the header has a marshaler. */
static void print_protobuf(struct buf *out, const struct response *r)
{
	if (print_is_flat(r))
		schema_encode(out, &schema_header, &r->header);
	else
		schema_encode(out, schema_response(r->kind), r);
}

bool print_response(struct buf *out, const struct response *r, const struct request *req,
		    const struct print_options *o)
{
	switch (o->flags.format) {
	case FORMAT_SIMPLE:
		print_simple(out, r, req, o);
		return true;
	case FORMAT_JSON:
		print_json(out, r, o);
		return true;
	case FORMAT_FIELDS:
		return print_fields(out, r, o);
	case FORMAT_TABLE:
		if (r->kind != REQ_MEMBER_LIST)
			return false;
		print_member_table(out, table_style_of(o->version), r);
		return true;
	case FORMAT_PROTOBUF:
		print_protobuf(out, r);
		return true;
	default:
		return false;
	}
}
