/* The wire format of etcd's gRPC API: methods, message framing, status codes, and the encoding of
 * requests and responses (through etcd/api/schema.h).  This module does no I/O. */
#ifndef RPC_RPC_H
#define RPC_RPC_H

#include "etcd/api/schema.h"

/* gRPC's status codes.  A Go client decides by the code whether it tries again. */
enum rpc_code {
	RPC_OK = 0,
	RPC_CANCELED = 1,
	RPC_UNKNOWN = 2,
	RPC_INVALID_ARGUMENT = 3,
	RPC_DEADLINE_EXCEEDED = 4,
	RPC_NOT_FOUND = 5,
	RPC_PERMISSION_DENIED = 7,
	RPC_RESOURCE_EXHAUSTED = 8,
	RPC_FAILED_PRECONDITION = 9,
	RPC_OUT_OF_RANGE = 11,
	RPC_UNIMPLEMENTED = 12,
	RPC_INTERNAL = 13,
	RPC_UNAVAILABLE = 14,
	RPC_DATA_LOSS = 15,
	RPC_UNAUTHENTICATED = 16,
	RPC_CODES
};

struct rpc_status {
	enum rpc_code code;
	const char *text;
};

/* Returns the gRPC status that etcd sends for an error (etcd: api/v3rpc/rpctypes/error.go).  Its
 * text is static. */
struct rpc_status rpc_status_of(enum error e);
/* Returns the code's name, such as "OutOfRange". */
const char *rpc_code_name(enum rpc_code code);
/* Appends `text`, percent-encoded for the grpc-message header. */
void rpc_put_status_text(struct buf *out, const char *text);

/* How a method is served.  RPC_UNARY is one request to a member, and its response. */
enum rpc_service {
	RPC_UNARY,
	RPC_KEEP_ALIVE,
	RPC_SNAPSHOT,
	RPC_RANGE_STREAM,
	RPC_WATCH,
	RPC_HEALTH_CHECK,
	RPC_HEALTH_WATCH,
	/* This and the rest: lock and election protocols that a member runs for a client. */
	RPC_LOCK,
	RPC_UNLOCK,
	RPC_CAMPAIGN,
	RPC_PROCLAIM,
	RPC_LEADER,
	RPC_OBSERVE,
	RPC_RESIGN
};

enum { RPC_METHODS_MAX = 56, RPC_ROUTES = 2 };

struct rpc_method {
	const char *path;		/* "/etcdserverpb.KV/Put" */
	const char *routes[RPC_ROUTES]; /* paths in the JSON gateway, after "/v3/" */
	enum rpc_service service;
	enum request_kind kind; /* valid only for the services before RPC_WATCH */
	unsigned since; /* the first etcd version with the method, such as 35; 0: all have it */
};
extern const struct rpc_method rpc_methods[];
extern const size_t rpc_method_count;

/* Returns the method with this path.  If that etcd version has none, returns NULL and appends
 * gRPC's error message to `why`. */
const struct rpc_method *rpc_method_at(struct bytes path, unsigned etcd_version, struct buf *why);
/* Returns the method of a gateway route such as "kv/put", or NULL if that version has none. */
const struct rpc_method *rpc_method_at_route(struct bytes route, unsigned etcd_version);
/* Returns the last part of the method's path, such as "Put". */
const char *rpc_method_name(const struct rpc_method *m);
bool rpc_streams_requests(const struct rpc_method *m);
bool rpc_streams_responses(const struct rpc_method *m);
/* Reads a grpc-timeout such as "500m", rounded up.  Returns false if it is malformed. */
bool rpc_parse_timeout(struct bytes text, int64_t *ms);

/* A message follows a flag byte (0 or RPC_COMPRESSED) and its length, four bytes, big-endian. */
enum { RPC_PREFIX = 5, RPC_COMPRESSED = 1 };
/* Points *message at the first message in `in`, without its prefix; message->p is NULL if it is
 * incomplete.  `most` is the largest allowed message, in bytes.  Any result but RPC_OK ends the
 * stream, and its text is appended to `why`. */
enum rpc_code rpc_frame_read(struct bytes in, size_t most, struct bytes *message, struct buf *why);
/* Appends an uncompressed message with its prefix. */
void rpc_frame_put(struct buf *out, struct bytes message);

/* Both zero the destination and decode a protobuf message into it, as schema_decode does.  If it is
 * malformed, they return false and append gRPC's text for RPC_INTERNAL to `why`. */
bool rpc_decode(const struct schema *s, struct bytes in, void *to, struct heap *h, struct buf *why);
bool rpc_decode_request(enum request_kind kind, struct bytes in, struct request *r, struct heap *h,
			struct buf *why);
/* Appends the protobuf encoding of a successful response. */
void rpc_encode_response(struct buf *out, const struct response *r);

#endif
