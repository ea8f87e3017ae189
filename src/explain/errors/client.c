/* Errors of the client library and etcdctl. */
#include "explain/errors.h"

#define SESSION_LOST                                                                               \
	.title = "the program lost its session",                                                   \
	.cause =                                                                                   \
	    "The program's lease is no longer renewed. Usually it expired, because etcd was slow " \
	    "or unreachable or the program stalled. Closing the client or revoking the lease has " \
	    "the same effect.",                                                                    \
	.commands = {CHECK_STATUS},                                                                \
	.fix = "Read etcd's log at that time, and check its disk latency.", .rank = RANK_WRAPPER,  \
	.demos = {6, 31}

static const struct known_error rows[] = {
    {.title = "the message exceeds a gRPC limit",
     .patterns = PATTERNS("trying to send message larger than max", "grpc: message too large (",
			  "received message larger than max"),
     .cause =
	 "The message is larger than the sender or receiver allows, which is the second number. "
	 "etcd's Go client, which kube-apiserver uses too, sends at most 2 MiB by default.",
     .fix = "Write smaller values, or read in pages. etcd's limit is --max-request-bytes; a client "
	    "has its own.",
     .avoid = "Raising only the client's limit: the server's limit is lower.",
     .is_universal = true},
    {.patterns = PATTERNS("received message larger than max (<size> vs. 4194304)",
			  "gRPC message exceeds maximum size 4194304"),
     .cause = "The message exceeds gRPC's default receive limit of 4 MiB. With etcd, it is usually "
	      "a range or watch response to a client, or a request to a proxy.",
     .fix = "Read the range in pages, or raise the client's receive limit. The JSON gateway of "
	    "older releases has this limit itself.",
     .is_universal = true},
    {.patterns = PATTERNS("etcdclient: no available endpoints", "client: no endpoints available",
			  "--etcd-servers must be specified",
			  "at least one Endpoint <word> required in client config"),
     .cause = "The client has no endpoint: none was configured, or it replaced its list with an "
	      "empty one from the cluster.",
     .fix = "Configure the endpoints, for example with kube-apiserver's --etcd-servers. If they "
	    "are set, check the members' --advertise-client-urls."},
    {.patterns = PATTERNS("etcdclient: no cluster members have a revision higher than the "
			  "previously received revision"),
     .cause = "The client has seen a newer revision than any member has now. The cluster was "
	      "restored from a backup, or the reachable members lag.",
     .fix = "After a restore, restart the client. Otherwise wait.",
     .demos = {7, 22}},
    {.title = "the gRPC connection closed",
     .patterns =
	 PATTERNS("code = Unavailable desc = transport is closing",
		  "code = Unavailable desc = error reading from server",
		  "error reading from server: EOF", "code = Unavailable desc = connection closed"),
     .unless = "loopywriter|failed to write status|grpc stream",
     .cause = "The connection closed while the request was in flight: the server stopped or "
	      "crashed, a proxy cut it, or the TLS settings differ. A write may have succeeded.",
     .commands = {CHECK_HEALTH},
     .fix = "Read the server's log. If every request fails, check the scheme and any "
	    "proxy. " SAFE_RETRY,
     .is_universal = true,
     .demos = {19}},
    {.patterns = PATTERNS("grpc: the client connection is closing"),
     .cause = "The program closed its gRPC client while a request was in flight, or used it "
	      "afterwards. That often follows a shutdown or an earlier error.",
     .fix = "Look for an earlier error in its log. If it repeats, restart the program; its code "
	    "must close the client last.",
     .is_universal = true},
    {.title = "the request was canceled",
     .patterns = PATTERNS("code = Canceled desc = context canceled", "context {canceled|cancelled}",
			  "net/http: request canceled"),
     .unless = "grpc stream|client.timeout exceeded",
     .cause = "The caller canceled the request or connection attempt, as it does after its own "
	      "timeout or when it stops.",
     .fix =
	 "No action is needed if the client works. Otherwise find out from its log why it gave up.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING,
     .is_universal = true},
    {.title = "the client cannot connect",
     .patterns = PATTERNS(
	 "all SubConns are in TransientFailure", "addrConn.createTransport failed to connect",
	 "grpc: timed out when dialing", "addrConn.resetTransport failed",
	 "grpc: Conn.resetTransport failed", "etcd connection failed", "UNAVAILABLE: io exception",
	 "grpc: the connection is unavailable", "failed to connect to all addresses",
	 "there is no {address|connection} available", "Failed to dial <address>please retry",
	 "while waiting for connections to become ready",
	 "transport: authentication handshake failed"),
     .unless = "context canceled|operation was canceled",
     .cause = "The gRPC client has no connection. Common reasons are a wrong address, a server "
	      "that is down, and TLS settings that do not match.",
     .commands = {CHECK_HEALTH},
     .fix = "Check the endpoint, its scheme and the certificates. An etcd member logs \"rejected "
	    "connection\" for TLS failures. With \"authentication handshake failed\", the TCP "
	    "connection succeeded. A timeout in the handshake can also mean that the member is "
	    "overloaded, or that it started without a quorum.",
     .rank = RANK_WRAPPER,
     .is_universal = true,
     .is_neutral = true},
    {.patterns = PATTERNS("connection closed before server preface received",
			  "connection error: connection closed", "error reading server preface",
			  "balancer error: connection closed"),
     .cause = "The other side accepted the connection but sent no gRPC greeting. Usually the "
	      "client uses http on an https port or lacks a certificate. Otherwise a proxy has no "
	      "working backend, or the server is starting or stopping.",
     .fix = "For a TLS port, use https:// with --cacert, --cert and --key. Otherwise check the "
	    "server's log and any proxy.",
     .is_universal = true},
    {.patterns = PATTERNS("keepalive ping failed to receive ACK within timeout"),
     .cause = "The connection is open, but the member does not respond: it is frozen, or the "
	      "network drops packets. A write may still succeed.",
     .fix = "Use another member, and check the unresponsive member's process and disk. " SAFE_RETRY,
     .is_universal = true,
     .demos = {19}},
    {.patterns = PATTERNS("too_many_pings"),
     .cause = "The client sends keepalive pings more often than --grpc-keepalive-min-time (5 s), "
	      "or without an open stream, so the server closes the connection.",
     .fix =
	 "Set the client's keepalive interval to 10 s or more, and disable pings without streams.",
     .is_universal = true},
    {.patterns = PATTERNS("lease keepalive response queue is full"),
     .cause = "The program does not read the channel that KeepAlive returns. The lease is still "
	      "renewed.",
     .fix = "Drain the channel. When the channel closes, the lease is lost.",
     .severity = SEVERITY_WARNING,
     .demos = {6}},
    {.patterns = PATTERNS("election: no leader"),
     .cause =
	 "No candidate has won this election yet. This is your program's election, not Raft's.",
     .fix = "Wait for a leader, or call Campaign.",
     .demos = {6}},
    {.patterns = PATTERNS("election: not leader"),
     .cause = "The program is no longer the election's leader, usually because its lease expired.",
     .fix = "Stop the leader's work at once, then campaign again.",
     .demos = {6, 17}},
    {.patterns = PATTERNS("mutex: Locked by another session"),
     .cause = "The lock is held, and TryLock does not wait.",
     .commands = {"etcdctl get LOCK --prefix"},
     .fix = "Retry later, or use Lock.",
     .demos = {17}},
    {.patterns = PATTERNS("mutex: session is expired"),
     .cause = "The session's lease expired or was revoked while the program waited for the lock. "
	      "Its keep-alives did not reach etcd, or none were sent. A lock request without a "
	      "lease gets a 60 s lease that nobody renews.",
     .fix = "Lock again with a new lease, and keep that lease alive while waiting.",
     .demos = {17}},
    {.patterns = PATTERNS("failed to dial endpoint <endpoint> with maintenance client"),
     .cause = "The client could not connect to this member. kubeadm checks all listed members "
	      "before it adds a control plane node.",
     .commands = {CHECK_HEALTH, CHECK_MEMBERS},
     .fix = "Try that endpoint with etcdctl from the same machine: check the process, firewall and "
	    "certificates. If its machine is gone, " SEE_REPLACE ".",
     .rank = RANK_WRAPPER,
     .demos = {12}},
    {.patterns =
	 PATTERNS("retrying of unary invoker failed", "streamer failed to create ClientStream",
		  "retry_interceptor: getToken failed", "retry failed to fetch new auth token"),
     .cause = "The client library logs each failed attempt.",
     .fix = "Fix the reason in the \"error\" field. Despite the wording, not every request is "
	    "retried.",
     .rank = RANK_STEP,
     .is_neutral = true},
    {.patterns =
	 PATTERNS("Error: context deadline exceeded", "etcdserver: context deadline exceeded",
		  "Error: rpc error: code = DeadlineExceeded desc = stream terminated by "
		  "RST_STREAM with error code: CANCEL",
		  "retrying of unary invoker failed<text>code = DeadlineExceeded desc = {context "
		  "deadline exceeded|stream terminated by RST_STREAM with error code: CANCEL}"),
     .cause =
	 "No response arrived before the client's timeout (etcdctl: 5 s). If the server is etcd, "
	 "it is unreachable, has no leader, is slow, or needs TLS settings that were not given.",
     .commands = {CHECK_STATUS "  # with --user, needs a quorum", CHECK_LEADER},
     .fix = "Check the endpoint, then the scheme and certificates, then the quorum. Without a "
	    "quorum, " SEE_NO_LEADER
	    ". If only defrag, compact or a large read fails, raise --command-timeout. " SAFE_RETRY,
     .is_universal = true,
     .demos = {9, 19}},
    {.patterns = PATTERNS("context deadline exceeded"),
     .cause = "A request or connection attempt timed out. If it went to etcd, the member is "
	      "unreachable, has no leader, or is slow.",
     .commands = {CHECK_STATUS},
     .fix = "Check the endpoint and certificates, then the quorum and disk latency. Without a "
	    "quorum, " SEE_NO_LEADER ". " SAFE_RETRY,
     .rank = RANK_WRAPPER,
     .is_universal = true,
     .demos = {9, 19}},
    {.patterns = PATTERNS("watch is canceled by the server", "watch was canceled (<reason>)"),
     .cause = "The server ended the watch.",
     .fix = "Fix the reason in parentheses. A program must list again and start a new watch.",
     .rank = RANK_WRAPPER,
     .demos = {4}},
    {.patterns = PATTERNS(
	 "client: etcd cluster is unavailable or misconfigured",
	 "All the given peers are not reachable", "etcd cluster is unavailable or misconfigured",
	 "cannot sync with the cluster using", "Cannot reach servers after <n> time"),
     .is_neutral = true,
     .cause = "The v2 client reports every failed request in this way, even if the cluster is "
	      "healthy. Each \"error #\" gives one endpoint's reason.",
     .fix = "Start from those reasons. \"exceeded header timeout\" usually means a member without "
	    "a quorum or a dropped connection, and \"EOF\" usually means that http was used on an "
	    "https port. If no reason is given, check the endpoints, TLS settings and quorum.",
     .rank = RANK_WRAPPER},
    {.title = "Patroni cannot list the members",
     .patterns = PATTERNS("Failed to get list of machines from", "No more machines in the cluster",
			  "Could not get the list of servers, maybe you provided"),
     .cause = "Patroni or python-etcd got no usable response. The member may be down, unreachable, "
	      "slow or without a quorum. It may also have different TLS settings, or not serve the "
	      "API in the URL.",
     .commands = {CHECK_STATUS},
     .fix = "Check the members, the scheme and their --advertise-client-urls. For a 404, use "
	    "Patroni's etcd3 section, and set enable-grpc-gateway in etcd's configuration file.",
     .rank = RANK_WRAPPER},
    {SESSION_LOST,
     .patterns = PATTERNS("keepalive channel closed", "session expired; possible network partition",
			  "fail to retry keepAliveOnce", "connection lost detected, shuting down",
			  "etcdclient: leases keep alive halted",
			  "{disconnected from|disconnect with} etcd<text>exit")},
    {SESSION_LOST, .patterns = PATTERNS("{lease|session} {lost|expired|is expired|has expired}"),
     .unless = "ssh|aws|s3 |dhcp|pam_|logind|keepalived|coordination.k8s|release|/creds/",
     .is_generic = true},
    {.title = "the client cannot reach etcd",
     .patterns = PATTERNS("failed to create etcd client", "failed to connect to etcd",
			  "error connecting to etcd", "unable to connect to etcd",
			  "could not connect to etcd", "cannot connect to etcd",
			  "error creating etcd client", "init with etcd failed"),
     .cause = "The program got no working connection: etcd is down, not up yet or without a "
	      "quorum, or the endpoint, TLS settings or credentials are wrong.",
     .commands = {CHECK_STATUS},
     .fix = "Try the same endpoint and certificates with etcdctl from the program's machine. In a "
	    "container, localhost is the container itself.",
     .rank = RANK_WRAPPER},
    {.title = "the client could not refresh its endpoints",
     .patterns = PATTERNS("Auto sync endpoints failed"),
     .cause =
	 "The periodic request for the member list failed. The client keeps its current endpoints.",
     .commands = {CHECK_STATUS, CHECK_MEMBERS "  # needs a quorum"},
     .fix = "Check the quorum, and that the client can reach the members' advertised URLs.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "a lease could not be renewed",
     .patterns = PATTERNS("error occurred during lease keep alive"),
     .cause = "The keepalive stream failed. The client retries until the lease expires.",
     .fix = "Check the connection and the quorum.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING,
     .demos = {6}},
    {.title = "the wait for a lock ended early",
     .patterns =
	 PATTERNS("lost watcher waiting for delete", "elect: {observer lost|session expired}",
		  "lock lost on init", "Error: session expired"),
     .cause =
	 "The watch or lease behind a lock or election ended. The program does not hold the lock.",
     .fix = "Create a new session and try again.",
     .demos = {17}},
    {.title = "a lease request failed",
     .patterns = PATTERNS("failed to {grant|revoke} lease ("),
     .cause = "etcdctl could not grant or revoke the lease.",
     .fix = "Fix the reason in parentheses.",
     .rank = RANK_STEP},
};

const struct error_table errors_client = {rows, sizeof rows / sizeof *rows, CHECK_STATUS};
