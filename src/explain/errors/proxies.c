/* Errors of the JSON gateway, the gRPC proxy and the TCP gateway. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "the text is not valid JSON",
     .patterns =
	 PATTERNS("invalid character <~> looking for beginning of", "unexpected end of JSON input"),
     .cause = "The program expected JSON and got something else, such as an error page, an empty "
	      "or binary value, or a request whose quotes the shell removed.",
     .fix = "Look at the raw text. Check the URL, any proxy, and the quoting.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "the host name is not allowed",
     .patterns = PATTERNS("to prevent DNS rebinding attacks",
			  "etcd received your request, but the Host header"),
     .cause = "The request's Host header is not in --host-whitelist.",
     .fix = "Add the name, or use TLS."},
    {.title = "the JSON gateway cannot reach its own member",
     .patterns = PATTERNS("grpc gateway failed to dial", "registerGateway failed"),
     .cause = "The gateway connects to the member's client port with the server certificate, and "
	      "that failed.",
     .fix = "Check the listen address, and that the certificate has clientAuth.",
     .rank = RANK_WRAPPER},
    {.title = "the gateway cannot reach an endpoint",
     .patterns = PATTERNS("deactivated endpoint", "failed to activate endpoint"),
     .cause = "`etcd gateway` could not connect to a member. It uses the others and retries later.",
     .fix = "Start that member, or correct --endpoints.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "the proxy's certificate has a common name",
     .patterns = PATTERNS("cert has non empty Common Name"),
     .cause = "etcd would take the proxy's common name as the user of all its clients.",
     .fix = "Give grpc-proxy a client certificate without a common name.",
     .severity = SEVERITY_FATAL},
    {.title = "a watcher of the proxy is too slow",
     .patterns = PATTERNS("failed to put a watch response on the watcher's proxy stream"),
     .cause = "The client did not read its events in time, so grpc-proxy cancels its stream.",
     .fix = "Read events promptly, and resume the watch after the last revision seen."},
    {.title = "a proxy cannot reach its backend",
     .patterns = PATTERNS("upstream connect error or disconnect/reset before headers",
			  "no healthy upstream"),
     .cause = "Envoy, as in an Istio sidecar, has no working connection to the server behind it.",
     .fix = "Check that the server is ready. Declare etcd's ports as TCP, or exclude them from the "
	    "mesh.",
     .is_universal = true},
    {.title = "a JSON field has the wrong type",
     .patterns =
	 PATTERNS("json: cannot unmarshal <~> into Go", "unknown value <~> for enum etcdserverpb"),
     .cause = "The JSON does not have the shape that the reader expects. \"cannot unmarshal "
	      "number\" often comes from the text \"404 page not found\".",
     .fix = "Look at the raw JSON. etcd's gateway takes keys and values as base64 strings.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "the server does not have this path",
     .patterns = PATTERNS("404 page not found", "\"code\":5,{| }\"message\":\"Not Found\""),
     .cause = "An HTTP server responded, but serves nothing at this path. In etcd, /v2 is disabled "
	      "by default since 3.4, and the JSON gateway was at /v3alpha or /v3beta before 3.4.",
     .fix = "Check the port and the path. `curl URL/version` shows etcd's version.",
     .rank = RANK_STEP,
     .is_universal = true},
};

const struct error_table errors_proxies = {rows, sizeof rows / sizeof *rows,
					   "curl -v A/version  # from the same machine"};
