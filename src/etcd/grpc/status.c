/* Errors as gRPC tells them: a code and a text. */
#include "etcd/grpc/rpc.h"

/* An error that is not listed has the code Unknown. */
static const enum rpc_code codes[ERR_COUNT] = {
    [ERR_CANCELED] = RPC_CANCELED,
    [ERR_DEADLINE] = RPC_DEADLINE_EXCEEDED,
    [ERR_DEADLINE_EXCEEDED] = RPC_DEADLINE_EXCEEDED,
    [ERR_EMPTY_KEY] = RPC_INVALID_ARGUMENT,
    [ERR_KEY_NOT_FOUND] = RPC_INVALID_ARGUMENT,
    [ERR_VALUE_PROVIDED] = RPC_INVALID_ARGUMENT,
    [ERR_LEASE_PROVIDED] = RPC_INVALID_ARGUMENT,
    [ERR_TOO_MANY_OPS] = RPC_INVALID_ARGUMENT,
    [ERR_DUPLICATE_KEY] = RPC_INVALID_ARGUMENT,
    [ERR_REQUEST_TOO_LARGE] = RPC_INVALID_ARGUMENT,
    [ERR_BAD_URLS] = RPC_INVALID_ARGUMENT,
    [ERR_DOWNGRADE_FORMAT] = RPC_INVALID_ARGUMENT,
    [ERR_DOWNGRADE_TARGET] = RPC_INVALID_ARGUMENT,
    [ERR_USER_EMPTY] = RPC_INVALID_ARGUMENT,
    [ERR_ROLE_EMPTY] = RPC_INVALID_ARGUMENT,
    [ERR_AUTH_FAILED] = RPC_INVALID_ARGUMENT,
    [ERR_AUTH_OLD_REVISION] = RPC_INVALID_ARGUMENT,
    [ERR_INVALID_AUTH_MGMT] = RPC_INVALID_ARGUMENT,
    [ERR_WATCH_NO_USER] = RPC_INVALID_ARGUMENT,
    [ERR_LEASE_NOT_FOUND] = RPC_NOT_FOUND,
    [ERR_MEMBER_NOT_FOUND] = RPC_NOT_FOUND,
    [ERR_PERMISSION_DENIED] = RPC_PERMISSION_DENIED,
    [ERR_WATCH_DENIED] = RPC_PERMISSION_DENIED,
    [ERR_NO_SPACE] = RPC_RESOURCE_EXHAUSTED,
    [ERR_TOO_MANY_REQUESTS] = RPC_RESOURCE_EXHAUSTED,
    [ERR_MESSAGE_TOO_LARGE] = RPC_RESOURCE_EXHAUSTED,
    [ERR_LEASE_EXISTS] = RPC_FAILED_PRECONDITION,
    [ERR_NOT_LEADER] = RPC_FAILED_PRECONDITION,
    [ERR_DOWNGRADE_IN_PROGRESS] = RPC_FAILED_PRECONDITION,
    [ERR_NOT_ENOUGH_STARTED] = RPC_FAILED_PRECONDITION,
    [ERR_MEMBER_EXISTS] = RPC_FAILED_PRECONDITION,
    [ERR_PEER_URL_EXISTS] = RPC_FAILED_PRECONDITION,
    [ERR_LEARNER_NOT_READY] = RPC_FAILED_PRECONDITION,
    [ERR_NOT_LEARNER] = RPC_FAILED_PRECONDITION,
    [ERR_TOO_MANY_LEARNERS] = RPC_FAILED_PRECONDITION,
    [ERR_BAD_TRANSFEREE] = RPC_FAILED_PRECONDITION,
    [ERR_NO_ROOT_USER] = RPC_FAILED_PRECONDITION,
    [ERR_NO_ROOT_ROLE] = RPC_FAILED_PRECONDITION,
    [ERR_USER_EXISTS] = RPC_FAILED_PRECONDITION,
    [ERR_USER_NOT_FOUND] = RPC_FAILED_PRECONDITION,
    [ERR_ROLE_EXISTS] = RPC_FAILED_PRECONDITION,
    [ERR_ROLE_NOT_FOUND] = RPC_FAILED_PRECONDITION,
    [ERR_ROLE_NOT_GRANTED] = RPC_FAILED_PRECONDITION,
    [ERR_PERMISSION_NOT_GRANTED] = RPC_FAILED_PRECONDITION,
    [ERR_AUTH_NOT_ENABLED] = RPC_FAILED_PRECONDITION,
    [ERR_CORRUPT] = RPC_DATA_LOSS,
    [ERR_COMPACTED] = RPC_OUT_OF_RANGE,
    [ERR_FUTURE_REV] = RPC_OUT_OF_RANGE,
    [ERR_LEASE_TTL_TOO_LARGE] = RPC_OUT_OF_RANGE,
    [ERR_STREAM_SORTED] = RPC_UNIMPLEMENTED,
    [ERR_STREAM_FILTERED] = RPC_UNIMPLEMENTED,
    [ERR_NO_LEADER] = RPC_UNAVAILABLE,
    [ERR_LEADER_CHANGED] = RPC_UNAVAILABLE,
    [ERR_STOPPED] = RPC_UNAVAILABLE,
    [ERR_TIMEOUT] = RPC_UNAVAILABLE,
    [ERR_TIMEOUT_LEADER_FAIL] = RPC_UNAVAILABLE,
    [ERR_TIMEOUT_CONN_LOST] = RPC_UNAVAILABLE,
    [ERR_UNHEALTHY] = RPC_UNAVAILABLE,
    [ERR_LEARNER_RPC] = RPC_UNAVAILABLE,
    [ERR_UNAVAILABLE_34] = RPC_UNAVAILABLE,
    [ERR_UNAVAILABLE_35] = RPC_UNAVAILABLE,
};

static enum rpc_code code_of(enum error e)
{
	return e != ERR_NONE && codes[e] == RPC_OK ? RPC_UNKNOWN : codes[e];
}

/* Some of our texts begin with what Go's client puts before an error that it does not know. */
struct rpc_status rpc_status_of(enum error e)
{
	static const char mark[] = " desc = ";
	const char *text = error_text(e), *own = strstr(text, mark);

	return (struct rpc_status){code_of(e), own ? own + strlen(mark) : text};
}

void rpc_put_status_text(struct buf *out, const char *text)
{
	for (; *text; text++) {
		unsigned char c = (unsigned char)*text;
		if (c < 0x20 || c > 0x7e || c == '%')
			buf_printf(out, "%%%02X", c);
		else
			buf_putc(out, *text);
	}
}

const char *rpc_code_name(enum rpc_code code)
{
	static const char *const names[RPC_CODES] = {"OK",
						     "Canceled",
						     "Unknown",
						     "InvalidArgument",
						     "DeadlineExceeded",
						     "NotFound",
						     "AlreadyExists",
						     "PermissionDenied",
						     "ResourceExhausted",
						     "FailedPrecondition",
						     "Aborted",
						     "OutOfRange",
						     "Unimplemented",
						     "Internal",
						     "Unavailable",
						     "DataLoss",
						     "Unauthenticated"};

	return names[code];
}
