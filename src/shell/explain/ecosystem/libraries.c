/* Errors of the Java, Python and other client libraries, and of the JSON gateway. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the client's connection is refused",
	.patterns = {"[Errno 111] Connection refused", "ConnectException<text>Connection refused",
		     "ECONNREFUSED", "ConnectionRefusedError", "actively refused it",
		     "Connection refused (os error", "(111: Connection refused)",
		     "error, connection refused", "etcd: connection refused",
		     "finishConnect(..) failed: Connection refused",
		     "{SocketException|Errno::}<text>Connection refused",
		     "Failed to connect to remote host: Connection refused",
		     "[Errno 61] Connection refused", ".lua:<line>: connection refused",
		     "\"error_msg\":\"connection refused",
		     "{telnet|nc|ncat}: <text>Connection refused",
		     "error(111, 'Connection refused')",
		     "ssh: rejected: connect failed (Connection refused)"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "No connection can be made to this address: the server is down, or listens only "
		 "on another address such as 127.0.0.1.",
	.fix =
	    "Start the server, or correct the address. etcd listens on its --listen-client-urls.",
    },
    {
	.title = "the client library timed out",
	.patterns = {"ReadTimeoutError", "Read timed out", "ConnectTimeoutError",
		     "DEADLINE_EXCEEDED", "etcd connection timeout", "ConnectionTimeoutError",
		     "Client.Timeout exceeded", "_request_uri(): <url>: timeout",
		     "code = DeadlineExceeded", "SocketTimeoutException",
		     "concurrent.TimeoutException", "socket.timeout: timed out", "ETIMEDOUT",
		     "\"error_msg\":\"timeout\"", "handshake operation timed out",
		     "urlopen error timed out", "[Errno 110] Connection timed out",
		     "(110: Connection timed out)"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "No response arrived in time. If the server is etcd, the member is unreachable, "
		 "has no leader or is slow, or a watch was idle.",
	.commands = {CHECK_STATUS},
	.fix = "Check the address in the line. For etcd, run the check from the client's "
	       "host. " SAFE_RETRY,
    },
    {
	.title = "the client's connection failed or was closed",
	.patterns =
	    {"Connection broken: ",
	     "RemoteDisconnected",
	     "Connection aborted",
	     "ConnectionResetError",
	     "Socket closed",
	     "Network closed for unknown reason",
	     "transport is closing",
	     "ConnectionFailedError",
	     "Connection to etcd failed",
	     "ECONNRESET",
	     "ClosedChannelException",
	     "Max retries exceeded with url",
	     "{IOException|SocketException}: {Broken pipe|Connection reset|An existing connection}",
	     "BrokenPipeError",
	     "socket hang up",
	     "IncompleteRead(",
	     "BadStatusLine",
	     "InvalidChunkLength",
	     "Stream removed",
	     "h2 protocol error"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "Possible reasons: the server is down or unreachable; the client, the server or a "
		 "proxy closed the connection; or the TLS settings differ.",
	.fix = "If it never works, check the address, scheme and certificates. Otherwise read the "
	       "server's log at that time. " SAFE_RETRY,
    },
    {
	.title = "the client library cannot resolve the name",
	.patterns = {"UnknownHostException", "Unable to resolve host", "DNS resolution failed",
		     "getaddrinfo ENOTFOUND", "failed to resolve host",
		     "host or service not provided, or not known", "could not be resolved (",
		     "getaddrinfo {EAI_AGAIN|failed|returns an empty list}", "Name resolution fail",
		     "failed to lookup address information", "UnresolvedAddressException",
		     "failed to parse domain", "Unable to resolve endpoint",
		     "nslookup: can't resolve", "server can't find <name>: NXDOMAIN",
		     "no resolver defined to resolve", "{nc|ping|wget}: bad address"},
	.unless = "sudo: unable",
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The host name does not resolve: the name is wrong, or DNS does not work for this "
		 "client.",
	.fix = "Check the name with `getent hosts` where the client runs. Some libraries expect a "
	       "host name without a scheme.",
    },
    {
	.title = "the gRPC resolver found no address",
	.patterns = {"produced zero addresses"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The target's name has no address in DNS or in the service registry.",
	.fix = "Check the name. If services register in etcd, list the keys under the service's "
	       "prefix.",
    },
    {
	.title = "Java libraries conflict",
	.patterns = {"NoSuchMethodError<text>io.grpc", "NoClassDefFoundError<text>grpc",
		     "AbstractMethodError<text>grpc", "ClassNotFoundException: io.grpc",
		     "NoSuchMethodError<text>com.google.", "NoSuchMethodError<text>io.netty",
		     "NoClassDefFoundError<text>jetcd",
		     "{NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError}<text>{vertx|"
		     "netty|failsafe|protobuf}"},
	.is_universal = true,
	.cause = "The class path lacks a library, or has another version of gRPC, Netty, Guava or "
		 "protobuf than the client was built with.",
	.fix =
	    "Inspect `mvn dependency:tree`, and align these libraries with the client's versions.",
    },
    {
	.title = "Python's protobuf package is too new",
	.patterns = {"Descriptors cannot <not>be created directly"},
	.is_universal = true,
	.cause =
	    "A package, such as python-etcd3, has generated code that protobuf 4 and later reject.",
	.fix = "Use a client with regenerated code, or pin protobuf to 3.20.",
    },
    {
	.title = "the Go client does not compile",
	.patterns = {"undefined: resolver.BuildOption", "undefined: resolver.ResolveNowOption",
		     "undefined: balancer.PickOptions",
		     "does not contain package google.golang.org/grpc/naming",
		     "module declares its path as: go.etcd.io/"},
	.cause = "A dependency, typically the etcd client before 3.5, uses old gRPC interfaces or "
		 "an old module path.",
	.fix = "Import go.etcd.io/etcd/client/v3, version 3.5 or later.",
    },
    {
	.title = "the JSON gateway is not at this path",
	.patterns = {"gRPC gateway is not enabled", "/v3<path>404 page not found",
		     "Etcd3Exception: Not Found",
		     "etcd3.Unknown<text>{404 page not found|Not Found}",
		     "failed to {watch|read} <~>response code: 404"},
	.unless = "/v2/",
	.is_generic = true,
	.cause = "The server has no such path. The port is not etcd's client port, the gateway is "
		 "disabled, or this etcd version uses another prefix: /v3alpha in 3.2, /v3beta in "
		 "3.3, /v3 since 3.4.",
	.fix = "Match the prefix to the version. In a configuration file, set enable-grpc-gateway: "
	       "true.",
    },
    {
	.title = "the text is not base64",
	.patterns = {"illegal base64 data at input byte"},
	.is_universal = true,
	.cause = "A field is not valid base64. It may be a key or value for etcd's JSON gateway, "
		 "or a certificate in a Secret or kubeconfig.",
	.fix = "Encode it with `printf %s TEXT | base64`.",
    },
    {
	.title = "gRPC for Java failed internally",
	.patterns = {"INTERNAL: Panic! This is a bug!"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "The client's channel threw an exception, usually because gRPC, Netty or Guava "
		 "versions conflict. etcd did not panic.",
	.fix = "Read the \"Caused by\" lines, and align the versions in `mvn dependency:tree`.",
    },
    {
	.title = "the client's call timed out",
	.patterns = {"StatusRuntimeException: DEADLINE_EXCEEDED", "StatusCode.DEADLINE_EXCEEDED",
		     "panic: context deadline exceeded",
		     "Error: {4 DEADLINE_EXCEEDED|Deadline Exceeded}",
		     "StatusCode=<quote>DeadlineExceeded", "exceeded header timeout"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "The program's deadline passed. If the call went to etcd, the member is "
		 "unreachable, has no leader, or is slow.",
	.commands = {CHECK_STATUS},
	.fix = "Check the endpoint and certificates, then the quorum. " SAFE_RETRY,
    },
    {
	.title = "the gRPC channel is not connected",
	.patterns = {"StatusCode{.|=|=\"}UNAVAILABLE", "{Exception:|Error: 14} UNAVAILABLE",
		     "GRPC{ConnectFailed|Unavailable}Error",
		     "Service was not ready: transport error", "tonic::transport::Error",
		     "Error {starting gRPC call|connecting to subchannel}",
		     "grpc: the connection is closing", "details = \"{Connect Failed|OS Error}",
		     "message: <~>transport error", "{status|code}: Unavailable, message:",
		     "GRPC::Unavailable", "UNAVAILABLE: No connection established",
		     "Execution prevented because the circuit breaker is open"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The client has no working connection, or the server cannot serve now. The "
		 "details or the inner exception say why.",
	.fix = "If the server is etcd, try the same endpoint and certificates with `etcdctl "
	       "endpoint health` from the client's host.",
    },
    {
	.title = "a gRPC call ended with an exception",
	.patterns = {"StatusRuntimeException: {UNKNOWN|INTERNAL|CANCELLED}",
		     "of RPC that terminated with", "Exception while executing runnable io.grpc"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The library reports only that the call failed.",
	.fix = "Give the \"Caused by\" or \"details\" lines that follow to `etcdscope why`.",
    },
    {
	.title = "the response is not gRPC",
	.patterns = {"Response protocol downgraded to HTTP/1",
		     "unable to establish HTTP/2 connection", "Failed parsing HTTP/2",
		     "ALPN<text>{not been properly configured|negotiation failed}",
		     "Could not find TLS ALPN provider", "UNIMPLEMENTED: HTTP status code",
		     "Bad gRPC response"},
	.is_universal = true,
	.cause = "gRPC needs HTTP/2 and a gRPC server. A proxy, the wrong scheme or port, or a TLS "
		 "library without ALPN can prevent such a connection.",
	.fix = "Connect directly to the client port, with the scheme that it serves.",
    },
    {
	.title = "Java cannot read the private key",
	.patterns = {"does not contain valid private key", "could not find a PKCS #8 private key"},
	.is_universal = true,
	.cause = "Netty expects a PKCS #8 key (\"BEGIN PRIVATE KEY\"). The file has another "
		 "format, as from cfssl and kubeadm, or is not the key.",
	.fix = "Convert a copy with `openssl pkcs8 -topk8 -nocrypt`.",
    },
    {
	.title = "the client library's TLS handshake failed",
	.patterns = {"SSLHandshakeException", "The SSL connection could not be established",
		     "Handshake failed with fatal error SSL_ERROR", "Ssl handshake failed",
		     "SSLError("},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "TLS failed on this connection. The inner exception or the server's log has the "
		 "reason.",
	.fix = "Check the scheme, CA, client certificate and host name. etcd logs \"rejected "
	       "connection\".",
    },
    {
	.title = "etcd rejected the watch",
	.patterns = {"etcd server failed to create watch id"},
	.rank = RANK_WRAPPER,
	.cause = "etcd did not create the watch. Common reasons are an expired token, a missing "
		 "permission and an empty key range.",
	.fix = "Check the range and the user's role, and authenticate again.",
    },
    {
	.title = "the watch saw no event in time",
	.patterns = {"WatchTimedOut", "Watch timed out"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "The client's own timeout passed. Usually the key just did not change.",
	.fix = "Watch again from the last revision seen.",
    },
    {
	.title = "the lock was not acquired",
	.patterns = {"EtcdLockFailedError", "Failed to acquire a lock on", "EtcdLockExpired"},
	.is_generic = true,
	.cause = "Another client holds the lock, or this client's lock has expired.",
	.fix = "Retry with a delay. Do not continue the protected work without the lock.",
    },
    {
	.title = "the client was closed",
	.patterns = {"Cannot invoke RPC{ on closed channel|: Channel closed}",
		     "Channel {shutdown|shutdownNow} invoked", "ClosedClientException",
		     "The client was already closed",
		     "RejectedExecutionException: event executor terminated"},
	.is_universal = true,
	.cause = "The client was closed before or during the call. That is normal while the "
		 "program shuts down.",
	.fix = "Share one client, and close it after its watches and leases.",
    },
    {
	.title = "the client library is not installed",
	.patterns = {"No module named <quote>etcd", "Cannot find module 'etcd",
		     "module 'resty.etcd' not found"},
	.cause = "The interpreter that runs the program does not find the package.",
	.fix = "Install it for that interpreter. In Python, the module etcd comes from the package "
	       "python-etcd (v2 API), and the module etcd3 from the package etcd3.",
    },
    {
	.title = "the certificate lacks the host name",
	.patterns = {"No subject alternative {names|DNS name}",
		     "CertificateException: No name matching", "ERR_TLS_CERT_ALTNAME_INVALID",
		     "is not in peer certificate", "certificate host mismatch",
		     "upstream SSL certificate does not match", "hostname '<name>' doesn't match"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The name or address that the client verifies is not in the server's certificate.",
	.commands = {"openssl x509 -in CERTIFICATE -noout -text"},
	.fix = "Connect with a listed name, or reissue the certificate. jetcd may need the name in "
	       "authority().",
    },
    {
	.title = "python-etcd got an unexpected response",
	.patterns = {"EtcdException<text>{Bad response|Server response was not valid JSON}"},
	.rank = RANK_WRAPPER,
	.cause = "The response did not come from etcd's v2 API. Status 404 means that this API is "
		 "disabled, which is the default since 3.4.",
	.fix = "For 404, use a v3 client (etcd3 in Patroni). Otherwise check the scheme, the port "
	       "and any proxy.",
    },
    {
	.title = "python-etcd3 lacks a TLS file",
	.patterns = {"to use a secure channel ca_cert is required"},
	.cause = "A client certificate needs both cert_cert and cert_key.",
	.fix = "Pass both, together with ca_cert.",
    },
    {
	.title = "the Python module lacks the name",
	.patterns = {"module 'etcd<version>' has no attribute"},
	.cause = "The name is misspelt or belongs to another package. Several packages install a "
		 "module of this name, and a local etcd.py or etcd3.py hides all of them.",
	.fix =
	    "Print the module's __file__, and keep only the package that the code was written for.",
    },
    {
	.title = "the client cannot open a file",
	.patterns = {"PermissionError{(13|: [Errno 13]}", "FileNotFoundError{(2|: [Errno 2]}",
		     "IOError({2|13},", "java.io.FileNotFoundException",
		     "ENOENT: no such file or directory"},
	.is_universal = true,
	.cause = "A file or program is missing, or access was denied. If it happens while "
		 "connecting, suspect a certificate or key.",
	.fix = "Check the configured paths and their parent directories as the user that runs the "
	       "client.",
    },
    {
	.title = "python-etcd3 does not fit tenacity",
	.patterns = {"required positional argument: 'delay_since_first_attempt'"},
	.cause = "The lock of python-etcd3 0.12 uses a callback signature that newer tenacity "
		 "versions have dropped.",
	.fix = "Pin an older tenacity, or use a maintained client.",
    },
    {
	.title = "gRPC for Java finds no provider",
	.patterns = {"{cannot|Could not} find a NameResolver", "Could not find policy '",
		     "No functional channel service provider found"},
	.is_universal = true,
	.cause = "A gRPC plugin is not registered. Often a merged JAR has lost META-INF/services "
		 "entries, or the target's scheme is wrong.",
	.fix = "Merge the service files when shading, and check the target and the gRPC versions.",
    },
    {
	.title = "the Java client was not closed",
	.patterns = {"ManagedChannel<text>{was not shutdown properly|allocation site|without being "
		     "shut down}"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "A gRPC channel was garbage-collected while it was open.",
	.fix = "Share one client, and close it.",
    },
    {
	.title = "the client's event loop is blocked",
	.patterns = {"vert.x-eventloop<text>has been blocked for",
		     "VertxException: Thread blocked"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "A Vert.x thread was blocked or paused. With jetcd, this happens when a watch "
		 "callback waits for a request.",
	.fix = "Find the call in the stack trace, and move it to another thread.",
    },
    {
	.title = "a Rust build script failed",
	.patterns = {"failed to run custom build command for `etcd", "Could not find `protoc`"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "etcd's client crates need the protobuf compiler to build.",
	.fix = "Read the script's stderr. If it names protoc, install protoc, or set PROTOC.",
    },
    {
	.title = "the response is a 404 page",
	.patterns = {"invalid character 'p' after top-level value"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The client most likely parsed \"404 page not found\" as JSON. etcd sends that "
		 "for a disabled API, or on the peer port.",
	.fix = "Check the URL. For etcd, check whether the client needs the v2 API, which is off "
	       "by default since 3.4.",
    },
    {
	.title = "a tool does not find the file",
	.patterns = {"{for reading,|.crt|.pem|.key} No such file or directory"},
	.rank = RANK_WRAPPER,
	.is_generic = true,
	.cause = "The named path does not exist where the command runs.",
	.fix = "Check the path. Installers keep etcd's files in different places; etcd's command "
	       "line shows them.",
    },
};

const struct error_table errors_libraries = {rows, sizeof rows / sizeof *rows};
