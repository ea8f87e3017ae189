/* Errors of sockets, DNS and HTTP, in the words of Go and curl. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("listen tcp <address>: bind: address already in use",
			  "Port 2379 is in use", "Port 2380 is in use",
			  "bind: address already in use", "Only one usage of each socket address"),
     .cause = "Another socket has this port. For etcd, the usual reasons are another running "
	      "instance, or listen URLs that overlap, for example 0.0.0.0 and 127.0.0.1.",
     .commands = {"ss -ltnp"},
     .fix = "Find out which process has the port. It is often a packaged etcd service or an "
	    "earlier installation. Stop it if nothing needs it, or choose other ports.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.patterns =
	 PATTERNS("bind: cannot assign requested address", "bind: can't assign requested address",
		  "requested address is not valid in its context"),
     .cause =
	 "No network interface has the listen address. The address belongs to another machine, has "
	 "changed, or is a public or host address that a VM or container does not own.",
     .commands = {"ip addr"},
     .fix = "Listen on a local address. Put the public address only in the advertise flags. If it "
	    "fails only at boot, start after the network is up.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "the client port refuses connections",
     .patterns = PATTERNS(":2379: {connect: |getsockopt: |}connection refused",
			  "port 2379<~>: Connection refused", ":2379; Connection refused",
			  ":2379: connectex: No connection could be made"),
     .cause = "The connection to the client port was refused: etcd is not running or not up yet, "
	      "or listens on another address. A firewall, or a Service without ready pods, can "
	      "also refuse connections.",
     .commands = {"ss -ltnp  # on that machine"},
     .fix = "If etcd is down, its log says why. If the address is not the intended one, set the "
	    "client's endpoints: 127.0.0.1 is the default, and in a container it is the container "
	    "itself. Otherwise check --listen-client-urls. Also check --advertise-client-urls, "
	    "because some clients switch to those URLs.",
     .rank = RANK_ROOT_CAUSE,
     .demos = {9}},
    {.patterns = PATTERNS("dial tcp <address>: connection refused",
			  "{connect|getsockopt}: connection refused", "curl: (7) ",
			  "connectex: No connection could be made", "desc = connection refused"),
     .unless = "exceeded header timeout|has no leader|error #0: eof|error #1: eof",
     .cause = "The connection failed. Usually nothing listens on this address and port; a "
	      "firewall, or a Service without ready pods, can also refuse connections.",
     .fix = "Start the server that should listen there, or correct the address. etcd's ports are "
	    "2379 (clients) and 2380 (peers); 6443 is kube-apiserver. A v2 etcdctl also tries "
	    "4001, where a refusal is normal.",
     .is_universal = true},
    {.title = "the address is unreachable",
     .patterns = PATTERNS(
	 "dial tcp <address>: i/o timeout", "no route to host", "network is unreachable",
	 "connect: connection timed out", "getsockopt: {connection|operation} timed out",
	 "connect: {operation timed out|host is down}", "connectex: A connection attempt failed",
	 "dial tcp: i/o timeout", "request canceled while waiting for connection",
	 "dial tcp <~>: connection timed out"),
     .cause =
	 "No connection was made. A firewall blocks the port, the machine is down or overloaded, "
	 "the address is wrong or outdated, or the route or pod network is broken.",
     .commands = {"nc -vz ADDRESS PORT"},
     .fix = "Test the port from the same machine or pod. Then start the machine, correct the "
	    "address, or open the port.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true,
     .demos = {20}},
    {.title = "the host name was not resolved",
     .patterns = PATTERNS("lookup <name>: no such host", "lookup <name>: server misbehaving",
			  "dial tcp: lookup <name>: i/o timeout",
			  "dial tcp: lookup <name>read udp <address>read: connection refused",
			  "failed to resolve URL Host", "failed resolving host",
			  "lookup <name>: No address associated with hostname",
			  "Temporary failure in name resolution", "Name or service not known",
			  "Could not resolve host", ": no such host",
			  "name resolver error: produced zero addresses",
			  "lookup <name> on <~>:53: {read|dial|write} udp<text>{i/o "
			  "timeout|connection refused|network is unreachable|no route to host}",
			  "no answer from DNS server", "lookup <~>: Try again"),
     .unless = "dns srv records|lookup _etcd-|does not match any of dnsnames",
     .cause = "The name is wrong, lacks its domain or is not published yet, or the DNS server "
	      "failed. A timeout or a refused connection points to the DNS server. \"server "
	      "misbehaving\" can mean a wrong name or a failed server.",
     .commands = {"getent hosts NAME"},
     .fix = "Correct the name or the resolver. An etcd client may have taken the name from a "
	    "member's --advertise-client-urls. In Kubernetes, the pod must exist, and its headless "
	    "Service needs publishNotReadyAddresses: true.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the other side did not respond in time",
     .patterns = PATTERNS("read tcp <address>: i/o timeout", "write tcp <address>: i/o timeout",
			  "TLS handshake timeout", "{read|write}: connection timed out",
			  "timeout awaiting response headers", "curl: (28) ",
			  "Client.Timeout exceeded while"),
     .cause = "The other side is overloaded or down, or the network drops packets. An etcd member "
	      "without a quorum also leaves requests unanswered.",
     .fix = "Check the other side's log and load, then firewalls, packet loss and the MTU.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "an open connection was closed",
     .patterns = PATTERNS("read: connection reset by peer", "write: connection reset by peer",
			  "write: broken pipe", "connection reset by peer",
			  "forcibly closed by the remote host", "Empty reply from server",
			  "{Get|Post|Put} {\"|}http<url>: {unexpected |}EOF",
			  "{desc =|error #0:|error #1:|error #2:|handshake failed:|could not "
			  "connect:} {unexpected |}EOF",
			  "transport connection broken", "server closed idle connection",
			  "SSL_ERROR_SYSCALL", "broken pipe", "software caused connection abort"),
     .unless = "prober detected",
     .cause = "The other side, or a proxy in between, closed the connection.",
     .fix = "Read the other side's log: a server may have restarted or rejected the TLS handshake, "
	    "or a client may have timed out. If it always fails, check that both sides use the "
	    "same scheme.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "this side had closed the connection",
     .patterns = PATTERNS("use of closed network connection", "http: Server closed",
			  "mux: {listener|server} closed", "grpc: the server has been stopped",
			  "read/write on closed pipe"),
     .cause = "The process used a socket or pipe that it had already closed, as during a shutdown "
	      "or after a timeout.",
     .fix = "If the close was unexpected, read the preceding lines.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING,
     .is_universal = true},
    {.title = "no local address for the connection",
     .patterns =
	 PATTERNS("connect: {cannot|can't} assign requested address",
		  "address family not supported", "dial tcp <~>: cannot assign requested address"),
     .cause = "The machine has no free source port, or no address of this family, as for ::1 "
	      "without IPv6.",
     .fix = "For an IPv6 address or localhost, use an IPv4 address, and check that the server "
	    "listens there. With many open connections, reuse one client.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the Unix socket does not exist",
     .patterns = PATTERNS("dial unix <path>no such file or directory"),
     .cause = "No server has created this socket.",
     .fix = "Start the server that owns it, or correct the path or the scheme.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the endpoint is malformed",
     .patterns = PATTERNS("too many colons in address", "missing port in address",
			  "first path segment in URL cannot contain colon",
			  "unsupported protocol scheme", "dial tcp<text>unknown port",
			  "lookup tcp/<~>:", "invalid port \"<~>\" after host",
			  "invalid character \"<~>\" in host name", "dial tcp: missing address",
			  "no Host in request URL", "missing protocol scheme", "invalid URL escape",
			  "invalid control character in URL"),
     .unless = "for flag -",
     .cause = "The address is not in the form that this program expects.",
     .fix = "Check for quotes, spaces and a list given as one address. Some clients need "
	    "http://HOST:PORT, others HOST:PORT. IPv6 addresses need brackets.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the server or a proxy ended the stream",
     .patterns =
	 PATTERNS("RST_STREAM", "received prior goaway", "server sent GOAWAY",
		  "the connection is draining", "http2: client connection lost",
		  "stream error: stream ID", "server closed the stream without sending trailers"),
     .unless = "grpc stream",
     .cause = "The HTTP/2 stream was reset or closed: one side canceled it or is stopping, a proxy "
	      "timed it out, or the network failed.",
     .fix = "Reconnect, and resume watches after the last revision seen. " SAFE_RETRY,
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "the endpoint does not speak gRPC",
     .patterns =
	 PATTERNS("unexpected HTTP status code received from server", "http2: frame too large",
		  "Trying to connect an http1.x server", "First received frame was not SETTINGS",
		  "{unexpected content-type|missing HTTP content-type}", "bogus greeting",
		  "error reading server preface: http2: frame too large"),
     .cause = "The other side did not respond in gRPC. It is an HTTP server or client, a TLS port "
	      "addressed without TLS, or a proxy that sent its own error (502 to 504: its backend "
	      "failed).",
     .fix = "Use the client port with the right scheme. Proxies must pass TCP or HTTP/2 through.",
     .is_universal = true},
    {.title = "an HTTP proxy is in the way",
     .patterns = PATTERNS(
	 "proxyconnect tcp", "failed to do connect handshake",
	 "proxyconnect tcp: dial tcp<address>{connection refused|i/o timeout|no such host}"),
     .cause = "HTTP_PROXY or HTTPS_PROXY sends the connection through a proxy, and that failed.",
     .fix = "For etcd, add the members' addresses to NO_PROXY. If the target needs the proxy, "
	    "check the proxy's address and state.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the data ended early",
     .patterns = PATTERNS("unexpected EOF", "{Error:|etcdmain:|\"error\":\"|err:|err=}{ |}EOF"),
     .unless = "while looking for",
     .cause =
	 "A connection or file ended before a whole message was read. The line does not say why.",
     .fix = "For a connection, read the other side's log and compare the TLS settings. If etcd "
	    "does not start, run `etcdscope open DATA_DIR verify`.",
     .rank = RANK_STEP,
     .is_universal = true},
    {.title = "a network operation timed out",
     .patterns = PATTERNS("i/o timeout"),
     .cause = "A connection attempt, read or write did not finish before its deadline. The line "
	      "does not say which.",
     .fix = "Check that the other side runs and is reachable, then its load.",
     .rank = RANK_STEP,
     .is_universal = true},
    {.title = "the kernel rejects the address",
     .patterns = PATTERNS("{connect|bind}: invalid argument"),
     .cause = "The address cannot be used as written. Typical causes are a link-local IPv6 address "
	      "(fe80::) without its interface, and a socket path that is too long.",
     .fix = "Use a routable address, or a shorter path. If it is intermittent, look for a "
	    "neighbour table overflow in `dmesg`.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "the kernel has no room for another connection",
     .patterns = PATTERNS("no buffer space available", "lacked sufficient buffer space"),
     .cause = "Socket memory, source ports or the neighbour table are used up.",
     .fix = "Read the kernel log, and look for a client that leaks connections.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
};

const struct error_table errors_network = {rows, sizeof rows / sizeof *rows,
					   "curl -v A/version  # from the same machine"};
