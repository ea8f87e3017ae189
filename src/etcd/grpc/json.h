/* The JSON gateway's mapping between JSON and protobuf, driven by the table of fields.
 *
 *     {"key":"YQ==","rangeEnd":"Yg==","limit":"7","sort_order":"DESCEND"}
 *
 * Like etcd's gateway it converts whole messages, so everything after it is the gRPC path.
 */
#ifndef RPC_JSON_H
#define RPC_JSON_H

#include "etcd/grpc/rpc.h"

enum http_status {
	HTTP_OK = 200,
	HTTP_BAD_REQUEST = 400,
	HTTP_UNAUTHORIZED = 401,
	HTTP_FORBIDDEN = 403,
	HTTP_NOT_FOUND = 404,
	HTTP_METHOD_NOT_ALLOWED = 405,
	HTTP_REQUEST_TIMEOUT = 408,
	HTTP_PRECONDITION_FAILED = 412,
	HTTP_UNSUPPORTED_TYPE = 415,
	HTTP_TOO_MANY_REQUESTS = 429,
	HTTP_HEADERS_TOO_LARGE = 431,
	HTTP_INTERNAL_ERROR = 500,
	HTTP_NOT_IMPLEMENTED = 501,
	HTTP_UNAVAILABLE = 503,
	HTTP_GATEWAY_TIMEOUT = 504
};

/* json_read.c */

/* Finds where an object ends in text that arrives in pieces.  Starts zeroed. */
struct json_scanner {
	size_t at;    /* bytes scanned */
	size_t depth; /* the number of open braces; 0: only white space so far */
	bool in_string, escaped;
};

/* Returns the length of the first object and resets the scanner, or 0 if more text is needed; the
 * next call continues in the same, longer text.  Text that starts no object is returned whole. */
size_t json_scan(struct json_scanner *s, struct bytes text);
/* Appends the protobuf of a JSON object.  Returns false with the reason in `why` if it is invalid. */
bool json_to_protobuf(struct buf *out, const struct schema *s, struct bytes json, unsigned version,
		      struct buf *why);

/* json_write.c */

/* Appends a message that schema_encode or rpc_encode_response wrote, as a JSON object. */
void json_put_message(struct buf *out, const struct schema *s, struct bytes message);
/* Appends an encoded response of the method as JSON.  For a streaming method that is one line,
 * {"result":...}. */
void json_put_response(struct buf *out, const struct rpc_method *m, struct bytes message);
/* These append the JSON with which that version's gateway reports an error of a unary or a
 * streaming call. */
void json_put_error(struct buf *out, struct rpc_status status, unsigned version);
void json_put_stream_error(struct buf *out, struct rpc_status status, unsigned version);
enum http_status http_status_of(enum rpc_code code, unsigned version);
/* Returns the reason phrase, such as "Not Found". */
const char *http_status_text(enum http_status status);

static inline const char *json_field_name(const struct field *f)
{
	return f->json ? f->json : f->name;
}

/* Returns the name of an enum field's value, without the padding that some have for `-w fields`. */
static inline const char *json_enum_name(const struct field *f, uint64_t value)
{
	return f->names[value] + (f->names[value][0] == ' ');
}

static inline bool json_field_is_list(const struct field *f)
{
	return f->form == FIELD_MANY || f->form == FIELD_JOINED;
}

#endif
