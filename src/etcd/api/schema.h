/* One table of etcd's messages (etcdserverpb/rpc.proto, raft_internal.proto, mvccpb, authpb): each
 * field is one row, and everything that has to be done with a message is a walk over its rows.
 *
 *     its length, its protobuf, and back           codec.c
 *     JSON and `-w fields`, as etcdctl has them    print/
 *     a digest                                     modes/sim/digest/api.c
 *
 * A row says where in the C struct the field lies, so a new message is a struct and its rows.
 */
#ifndef API_SCHEMA_H
#define API_SCHEMA_H

#include "etcd/api/pb.h"
#include "etcd/api/request.h"
#include "base/buf.h"
#include "base/heap.h"

enum field_type {
	FIELD_BOOL,    /* bool */
	FIELD_ENUM,    /* an enum */
	FIELD_U32,     /* uint32_t */
	FIELD_I64,     /* int64_t */
	FIELD_U64,     /* uint64_t */
	FIELD_BYTES,   /* struct bytes */
	FIELD_STRING,  /* struct bytes that hold text */
	FIELD_TEXT,    /* const char *; NULL is empty */
	FIELD_MESSAGE, /* a struct, whose rows are `message` */
};

enum field_form {
	FIELD_ONE,    /* absent if it is zero or empty */
	FIELD_ALWAYS, /* there although it may be zero */
	FIELD_JOINED, /* a list of URLs in etcd's message; here one FIELD_TEXT, with commas */
	FIELD_MANY,   /* a pointer to the first value, and a size_t at `count` */
	FIELD_LINK,   /* a pointer to one struct; NULL: absent */
};

/* What a number identifies; a cluster id is printed like a member's. */
enum field_id { ID_NONE, ID_MEMBER, ID_LEASE };

struct field {
	const char *name; /* etcd's own, which is also that of JSON */
	const char *json; /* its name in JSON since 3.5; NULL: the same */
	uint16_t number;  /* 0: the end of the rows */
	uint8_t type, form;
	uint8_t width;	/* bytes of its value in the struct */
	uint8_t values; /* of an enum: how many it has */
	uint8_t base;	/* of an enum: what is 0 on the wire */
	uint8_t id;	/* enum field_id */
	uint16_t at;	/* offset in the struct */
	uint16_t count; /* of FIELD_MANY: offset of the number of values */
	uint16_t only;	/* not 0: there only if the struct's kind is only - 1 */
	const struct schema *message;
	const char *label;	  /* in `-w fields`, where a message gives it to all its fields;
				     NULL: not shown there */
	const char *const *names; /* of an enum's values, in `-w fields` */
};

struct schema {
	const char *name;
	const struct field *fields;
	size_t size;	/* of the C struct */
	uint16_t entry; /* of a request: the field of an entry of the log that holds it; 0: none */
	/* Rows with `only` depend on an enum at this offset.  That is another field's, or (a
	 * `oneof` to which Go gives a name) says which of the rows is there, and comes first. */
	size_t kind;
	const char *oneof;
	/* For a struct that is laid out otherwise: it is shown as one that has the rows' form, and
	 * made from it.  The heap is for what `make` points to. */
	void (*show)(void *view, const void *from);
	void (*make)(struct heap *h, const void *view, void *to);
};

/* A row; a table of them ends with {0}:  ROW(3, "lease", I64, struct put_request, lease) */
#define ROW(field_number, field_name, kind, struct_type, member, ...)                              \
	{                                                                                          \
		.number = (field_number), .name = (field_name), .type = FIELD_##kind,              \
		.width = sizeof(((struct_type *)0)->member), .at = offsetof(struct_type, member),  \
		__VA_ARGS__                                                                        \
	}
#define SCHEMA(schema_name, rows, struct_type, ...)                                                \
	{                                                                                          \
		.name = (schema_name), .fields = (rows), .size = sizeof(struct_type), __VA_ARGS__  \
	}

/* What a client sends, and what it is answered.  The struct is a struct request or response. */
const struct schema *schema_request(enum request_kind kind);
const struct schema *schema_response(enum request_kind kind);
/* Parts that have a life of their own. */
extern const struct schema schema_header;     /* struct response_header */
extern const struct schema schema_row;	      /* const struct row *: mvccpb.KeyValue */
extern const struct schema schema_event;      /* struct event */
extern const struct schema schema_alarm;      /* struct alarm */
extern const struct schema schema_permission; /* struct permission */
extern const struct schema schema_member;     /* struct member_info */
/* One message of RangeStream: a struct response of a range, as its only field. */
extern const struct schema schema_range_chunk;

/* For walks over the rows.  How many values a field has, 0 if it is absent; value i; and what it
 * is, by its type. */
size_t field_count(const struct schema *s, const struct field *f, const void *from);
const void *field_value(const struct field *f, const void *from, size_t i);
uint64_t field_number(const struct field *f, const void *value);
/* `i` is that of field_value; it selects the URL of a FIELD_JOINED. */
struct bytes field_bytes(const struct field *f, const void *value, size_t i);

/* Appends a FIELD_JOINED as a JSON array of strings. */
void member_urls_put_json(struct buf *out, const char *urls);

/* Room for the view of a struct that is laid out otherwise. */
struct schema_view {
	alignas(8) char room[160];
};
/* The struct as its rows see it. */
const void *schema_show(const struct schema *s, const void *from, struct schema_view *view);

/* The protobuf of a message: its length, and itself. */
size_t schema_size(const struct schema *s, const void *from);
void schema_encode(struct buf *out, const struct schema *s, const void *from);
/* Appends a message as the field `number` of another. */
void schema_put_field(struct buf *out, unsigned number, const struct schema *s, const void *from);
/* Reads a message into a struct, zeroed but for the kind of a request or response.  Bytes point
 * into `in`; the rest of what it points to is made in the heap, and not much longer than `in` is.
 * A text that is absent is "", other fields stay zero; those that no row has are passed over.
 * False: it is damaged; why says where and how.
 */
bool schema_decode(const struct schema *s, struct bytes in, void *to, struct heap *h,
		   struct buf *why);
/* Decodes like schema_decode.  Returns PB_END on success, PB_SHORT if the message is truncated, and
 * otherwise PB_MALFORMED. */
enum pb_result schema_read(const struct schema *s, struct bytes in, void *to, struct heap *h,
			   struct buf *why);

/* What an entry of the log says of its request (InternalRaftRequest). */
struct entry_header {
	uint64_t id; /* unique in the cluster */
	struct bytes user;
	uint64_t auth_revision; /* counts only if somebody has logged in */
};
/* Reads an entry as request_encode, or a real etcd, has written it; as schema_decode otherwise.
 * Entries of the old API are refused: they are a struct old_request. */
bool request_decode(struct bytes in, struct request *r, struct entry_header *header, struct heap *h,
		    struct buf *why);

/* A request of the API before v3, which members of 3.4 and 3.5 use among themselves. */
struct old_request {
	uint64_t id;
	const char *method, *path, *value;
	const char *no_text;
	uint64_t zero; /* the rest of its fields */
};
extern const struct schema schema_old_request;

#endif
