/* Log lines that look alarming and need no action. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "the client could not cancel a watch",
     .patterns = PATTERNS("failed to send watch cancel request"),
     .cause = "The Go client canceled a watch whose stream was already closed, often during "
	      "shutdown. The server ends a stream's watches with the stream.",
     .fix = "No action is needed.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a client closed its connection",
     .patterns = PATTERNS(
	 "failed to receive watch request from gRPC stream",
	 "failed to receive lease keepalive request from gRPC stream",
	 "failed to send <kind> response to gRPC stream", "Server.processUnaryRPC failed to write",
	 "loopyWriter.run returning", "http2Server.HandleStreams failed to read frame",
	 "{loopyWriter.run returning|failed to write status|gRPC stream}<text>transport is closing",
	 "loopyWriter exiting with error",
	 "HandleStreams failed to {read frame|receive the preface}<text>{connection reset by "
	 "peer|use of closed network connection|EOF}",
	 "failed to {receive|send} <~> gRPC stream<text>connection reset by peer"),
     .unless = "failed to unmarshal|error while marshaling|resourceexhausted",
     .cause = "A client closed its stream or connection, often after its own timeout.",
     .fix = "No action is needed while clients work. If they time out, look for slow requests or a "
	    "missing leader in the nearby lines.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_HARMLESS,
     .demos = {4}},
    {.title = "a connection closed during the TLS handshake",
     .patterns = PATTERNS("rejected connection from <address> (error \"EOF\"",
			  "rejected connection<fields>\"error\":\"EOF\"",
			  "rejected connection<fields>connection reset by peer",
			  "rejected connection<fields>use of closed network connection",
			  "rejected connection<fields>{error=EOF|\"error\": \"EOF\"}",
			  "TLS handshake error from <~>: EOF"),
     .cause = "The other side closed the connection during the TLS handshake. It may be a TCP "
	      "health check, a client that gave up or timed out, or a client that rejects this "
	      "certificate without saying so.",
     .fix = "No action is needed, unless the address is that of a client or member that fails. In "
	    "that case, read the log of that client or member.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_HARMLESS},
    {.title = "unknown file in the data directory",
     .patterns = PATTERNS("found invalid file<name> under data {dir|directory}",
			  "skipped unexpected non snapshot file", "found unexpected non-snap file",
			  "ignored file <name>in wal"),
     .cause = "etcd ignores a file in its data directory that it does not know.",
     .fix = "No action is needed. A .broken file is left from an earlier repair.",
     .severity = SEVERITY_HARMLESS},
    {.title = "the setting is deprecated",
     .patterns = PATTERNS(
	 "Deprecated '--<flag>' flag is set{|; use '<~>' flag instead}",
	 "is deprecated in <version> and will be decommission{|ed}",
	 "ignoring ServerName for user-provided CA{| for backwards compatibility is deprecated}",
	 "Allowed{CN|Hostname} is deprecated", "Deprecated '--<~>' flag"),
     .cause = "The setting still works, but a later version removes it. etcd prints some of these "
	      "warnings for its own defaults.",
     .fix = "If you set it, replace it before the next upgrade. It does not cause a failure.",
     .severity = SEVERITY_HARMLESS},
    {.title = "Running http and grpc server on single port",
     .patterns = PATTERNS(
	 "Running http and grpc server on single port{|. This is not recommended for production}"),
     .cause = "HTTP and gRPC share the client port, which is the default. With TLS and heavy "
	      "reads, that can delay watch events.",
     .fix = "For a heavily loaded cluster, move HTTP to --listen-client-http-urls (recent 3.4 and "
	    "3.5 releases), unless HTTP clients such as Patroni use the advertised port.",
     .severity = SEVERITY_HARMLESS},
    {.title = "unrecognized environment variable",
     .patterns = PATTERNS("unrecognized environment variable{<$>|<name>ETCD_|<name>ETCDCTL_}"),
     .cause = "The variable begins with ETCD_ or ETCDCTL_ but matches no flag of this version. "
	      "Start scripts set such variables, and Kubernetes sets them if a Service is named "
	      "etcd. ETCD_UNSUPPORTED_ARCH works despite the warning. etcdctl 3.6 ignores "
	      "ETCDCTL_API: it has only the v3 API.",
     .fix = "Check its spelling if you meant it as a setting.",
     .severity = SEVERITY_HARMLESS},
    {.patterns = PATTERNS("simple token is not cryptographically signed"),
     .cause = "etcd logs this at every start with the default --auth-token=simple.",
     .fix = "If you use password authentication in production, configure JWT tokens.",
     .severity = SEVERITY_HARMLESS},
    {.patterns =
	 PATTERNS("serving insecure client requests on", "serving client traffic insecurely"),
     .cause = "The client URL is http, so traffic is not encrypted.",
     .fix = "Use TLS unless only trusted clients can reach the address.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a default name or data directory is used",
     .patterns = PATTERNS(
	 "'data-dir' was empty; using default", "no data-dir provided, using default{| data-dir}",
	 "it isn't recommended to use default name{|, please set a value for --name}"),
     .cause = "etcd uses a default name or data directory. The directory is relative to the "
	      "working directory.",
     .fix = "Set --name and --data-dir for a permanent installation.",
     .severity = SEVERITY_HARMLESS},
    {.patterns =
	 PATTERNS("already initialized as member before", "server has been already initialized",
		  "etcd<text>server has already been initialized"),
     .cause =
	 "The data directory exists, so etcd restarts from it and ignores the --initial- flags.",
     .fix = "No action is needed for a restart. If you meant to form or join another cluster, this "
	    "is why the flags have no effect: use a new --data-dir, and keep the old one.",
     .severity = SEVERITY_HARMLESS},
    {.title = "received <name> signal, shutting down",
     .patterns = PATTERNS("received signal; shutting down",
			  "received {terminated|interrupt} signal, shutting down"),
     .cause = "Another process told the program to stop. It did not crash.",
     .fix = "If that was unexpected, check systemd or the kubelet. Look for a failed liveness "
	    "probe, or a cgroup driver that differs from the container runtime's.",
     .severity = SEVERITY_HARMLESS},
    {.title = "Raft reconciles the members' logs",
     .patterns =
	 PATTERNS("found conflict at index <index> [existing term", "rejected MsgApp [logterm",
		  "received MsgAppResp(<rejected>lastindex", "message with higher term from",
		  "message with lower term from", "received msgApp rejection("),
     .cause = "Raft is reconciling terms and logs after an election or restart. Only uncommitted "
	      "entries are replaced.",
     .fix = "No action is needed after a single election. If it keeps repeating, check disk "
	    "latency and the peer network.",
     .severity = SEVERITY_HARMLESS,
     .demos = {8}},
    {.title = "the storage version is not known yet",
     .patterns = PATTERNS("failed to update storage version<fields>missing",
			  "cannot detect storage schema version",
			  "{schema|storage} version<text>missing {confstate|term} information",
			  "Failed to detect storage schema version"),
     .unless = "error: cannot detect",
     .cause = "The database lacks a field from which etcd 3.6 derives its storage version, as on a "
	      "new member or with data from an older release. A running member retries.",
     .fix = "No action is needed if the message stops appearing. If it keeps repeating, upgrade to "
	    "the newest patch release.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a limit exceeds the suggested maximum",
     .patterns = PATTERNS("{\"|<^>|quota.go<line>}quota exceeds the maximum value",
			  "backend quota <~> exceeds maximum", "exceeded recommended request limit",
			  "MaxRequestBytes <~> exceeds maximum recommended size"),
     .cause = "--quota-backend-bytes is above 8 GiB, or --max-request-bytes above 10 MiB. etcd "
	      "uses the value anyway.",
     .fix = "No action is needed if the members have enough memory and fast disks.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a flag overrides an environment variable",
     .patterns = PATTERNS("but unused: shadowed by corresponding flag"),
     .cause =
	 "The option is set twice, and the flag wins. Since 3.4, that stops etcd from starting.",
     .fix = "Remove one of the two before upgrading.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a listener of etcd was closed",
     .patterns = PATTERNS("accept tcp <address>:23<port>use of closed network connection"),
     .unless = "grpc server due to error",
     .cause = "This is normal when etcd is told to stop. If etcd exits on its own with this "
	      "message, it failed to serve that port. One reason is --cipher-suites without a "
	      "suite that HTTP/2 requires.",
     .fix = "If the stop was unexpected, read the lines around it. With --cipher-suites, include "
	    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "the member is shutting down",
     .patterns = PATTERNS(
	 "stopped publish because server is stopped", "aborting publish because server is stopped",
	 "server has stopped; skipping GoAttach",
	 "{|stopping |stopped }{in|}secure grpc server due to error", "skipped leadership transfer",
	 "serving from embedded etcd failed<text>Server closed",
	 "stopped publish because server is stopping", "server has stopped (skipping",
	 "aborting cluster version update", "canceled sending merged snapshot",
	 "\"clos{ing|ed} etcd server\"", "failed to process Raft message<text>raft: stopped",
	 "grpc server due to error<text>use of closed network connection",
	 "{leadership transfer failed|failed to transfer leadership}<text>unhealthy cluster",
	 "interrupted due to stop signal"),
     .cause = "etcd is closing its listeners and background tasks. This is a result of the "
	      "shutdown, not its cause.",
     .fix = "If the stop was unexpected, read the lines around it: a start-up error is logged "
	    "after the listeners are closed.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_HARMLESS},
    {.title = "a peer stream was replaced or closed",
     .patterns = PATTERNS("closed TCP streaming connection with remote peer",
			  "closed an existing TCP streaming connection",
			  "closed the TCP streaming connection with peer",
			  "stopped TCP streaming connection with remote peer"),
     .cause = "A peer reconnected or was removed, or this member is stopping.",
     .fix = "No action is needed unless it repeats. If it does, check the peer network.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_HARMLESS},
    {.title = "a setting is ignored",
     .patterns = PATTERNS("auto TLS since certs given", "discovery token <is>ignored since",
			  "flag is no longer supported - ignoring"),
     .cause = "The setting has no effect: given certificates or existing data take precedence, or "
	      "it is obsolete.",
     .fix = "Remove it from the configuration.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a setting was replaced by a safe value",
     .patterns =
	 PATTERNS("Adjusting keepalive ping interval to minimum period",
		  "adjusting watch progress notify interval", "use default bcrypt{ |-}cost"),
     .cause = "The configured gRPC ping interval is below gRPC's minimum, which is used instead.",
     .fix = "No action is needed.",
     .severity = SEVERITY_HARMLESS},
    {.title = "an optional feature is not available",
     .patterns = PATTERNS("failed to detect default host<text>{not supported|not supported "
			  "on|could not find default route}",
			  "failed to detect default host", "cannot get FD{Usage|Limit} on",
			  "cannot monitor file descriptor usage",
			  "forgot to set Type=notify in systemd service file",
			  "failed to notify systemd for readiness",
			  "failed to register grpc metrics<text>{already exists|duplicate metrics "
			  "collector registration}"),
     .cause = "etcd could not detect its address, count its file descriptors, notify systemd or "
	      "register its metrics. Requests are not affected.",
     .fix = "No action is needed, unless systemd waits for the notification: then check "
	    "Type=notify in the unit.",
     .severity = SEVERITY_HARMLESS},
    {.title = "routine work of a member",
     .patterns = PATTERNS(
	 "found orphaned {.snap.db|defragmentation} file",
	 "No snapshot found. Recovering WAL from scratch",
	 "{auth: |<^>}deleting token <~> for user", "deleted a simple token",
	 "failed to apply request<text>compaction:<text>required revision has been compacted",
	 "resume scheduled compaction", "previous compaction was interrupted",
	 "skipped removing already removed member", "skipped attributes update of removed member",
	 "{etcdserver<text>|<^>|\"msg\":\"}alarm disarmed"),
     .cause = "The member reports routine work: it cleans up a file, token or alarm, replays its "
	      "log, or continues a compaction.",
     .fix = "No action is needed.",
     .severity = SEVERITY_HARMLESS},
    {.title = "the client canceled a connection attempt",
     .patterns = PATTERNS(
	 "dial tcp<address>: operation was canceled",
	 "authentication handshake failed: context canceled",
	 "createTransport failed to connect<text>{error reading server preface|write client "
	 "preface|handshake failed|Err: write tcp}<text>use of closed network connection"),
     .unless = "prober|health check for peer|reach the peer",
     .cause = "The client abandoned a connection attempt: the client was closed, another attempt "
	      "succeeded first, or the address did not respond in time.",
     .fix = "No action is needed while requests succeed. If it repeats for one address, check that "
	    "a member runs there, and remove former members from the client's endpoints.",
     .severity = SEVERITY_HARMLESS,
     .is_universal = true},
    {.title = "the members connected, or the leader changed",
     .patterns = PATTERNS("raft.node: <~> changed leader from",
			  "established {a |}TCP streaming connection with"),
     .cause = "A stream to a peer is open, or another member leads now.",
     .fix = "No action is needed, unless it happens often.",
     .severity = SEVERITY_HARMLESS,
     .demos = {8}},
    {.title = "the root role was missing at `auth enable`",
     .patterns = PATTERNS("auth: root user does not have root role"),
     .cause = "`etcdctl auth enable` gets this error, creates the role, and tries again.",
     .fix = "With another client, grant the role root to the user root first.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a client stopped waiting at the v2 proxy",
     .patterns = PATTERNS("proxy<text>closed request prematurely"),
     .cause = "The client closed its request before the response, as when it ends a watch.",
     .fix = "No action is needed while clients work.",
     .severity = SEVERITY_HARMLESS},
};

const struct error_table errors_harmless = {rows, sizeof rows / sizeof *rows, CHECK_HEALTH};
