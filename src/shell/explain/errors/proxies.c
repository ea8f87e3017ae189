/* Errors of the JSON gateway, the gRPC proxy and the TCP gateway. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the text is not valid JSON",
	.patterns = {"invalid character <~> looking for beginning of",
		     "unexpected end of JSON input"},
	.is_universal = true,
	.rank = RANK_WRAPPER,
	.cause = "The program expected JSON and got something else, such as an error page, an "
		 "empty or binary value, or a request whose quotes the shell removed.",
	.fix = "Look at the raw text. Check the URL, any proxy, and the quoting.",
    },
    {
	.title = "the host name is not allowed",
	.patterns = {"to prevent DNS rebinding attacks",
		     "etcd received your request, but the Host header"},
	.cause = "The request's Host header is not in --host-whitelist.",
	.fix = "Add the name, or use TLS.",
    },
    {
	.title = "the JSON gateway cannot reach its own member",
	.patterns = {"grpc gateway failed to dial", "registerGateway failed"},
	.rank = RANK_WRAPPER,
	.cause = "The gateway connects to the member's client port with the server certificate, "
		 "and that failed.",
	.fix = "Check the listen address, and that the certificate has clientAuth.",
    },
    {
	.title = "the gateway cannot reach an endpoint",
	.patterns = {"deactivated endpoint", "failed to activate endpoint"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause =
	    "`etcd gateway` could not connect to a member. It uses the others and retries later.",
	.fix = "Start that member, or correct --endpoints.",
    },
    {
	.title = "the proxy's certificate has a common name",
	.patterns = {"cert has non empty Common Name"},
	.severity = SEVERITY_FATAL,
	.cause = "etcd would take the proxy's common name as the user of all its clients.",
	.fix = "Give grpc-proxy a client certificate without a common name.",
    },
    {
	.title = "a watcher of the proxy is too slow",
	.patterns = {"failed to put a watch response on the watcher's proxy stream"},
	.cause = "The client did not read its events in time, so grpc-proxy cancels its stream.",
	.fix = "Read events promptly, and resume the watch after the last revision seen.",
    },
    {
	.title = "a proxy cannot reach its backend",
	.patterns = {"upstream connect error or disconnect/reset before headers",
		     "no healthy upstream"},
	.is_universal = true,
	.cause =
	    "Envoy, as in an Istio sidecar, has no working connection to the server behind it.",
	.fix = "Check that the server is ready. Declare etcd's ports as TCP, or exclude them from "
	       "the mesh.",
    },
    {
	.title = "a JSON field has the wrong type",
	.patterns = {"json: cannot unmarshal <~> into Go",
		     "unknown value <~> for enum etcdserverpb"},
	.is_universal = true,
	.rank = RANK_WRAPPER,
	.cause = "The JSON does not have the shape that the reader expects. \"cannot unmarshal "
		 "number\" often comes from the text \"404 page not found\".",
	.fix = "Look at the raw JSON. etcd's gateway takes keys and values as base64 strings.",
    },
    {
	.title = "the server does not have this path",
	.patterns = {"404 page not found", "\"code\":5,{| }\"message\":\"Not Found\""},
	.is_universal = true,
	.rank = RANK_STEP,
	.cause =
	    "An HTTP server responded, but serves nothing at this path. In etcd, /v2 is disabled "
	    "by default since 3.4, and the JSON gateway was at /v3alpha or /v3beta before 3.4.",
	.fix = "Check the port and the path. `curl URL/version` shows etcd's version.",
    },
};

const struct error_table errors_proxies = {rows, sizeof rows / sizeof *rows};
