/* Log lines that look alarming and need no action. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the client could not cancel a watch",
	.patterns = {"failed to send watch cancel request"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The Go client canceled a watch whose stream was already closed, often during "
		 "shutdown. The server ends a stream's watches with the stream.",
	.fix = "No action is needed.",
    },
    {
	.title = "a client closed its connection",
	.patterns = {"failed to receive watch request from gRPC stream",
		     "failed to receive lease keepalive request from gRPC stream",
		     "failed to send <kind> response to gRPC stream",
		     "Server.processUnaryRPC failed to write", "loopyWriter.run returning",
		     "http2Server.HandleStreams failed to read frame",
		     "{loopyWriter.run returning|failed to write status|gRPC "
		     "stream}<text>transport is closing",
		     "loopyWriter exiting with error",
		     "HandleStreams failed to {read frame|receive the preface}<text>{connection "
		     "reset by peer|use of closed network connection|EOF}",
		     "failed to {receive|send} <~> gRPC stream<text>connection reset by peer"},
	.severity = SEVERITY_HARMLESS,
	.rank = RANK_WRAPPER,
	.cause = "A client closed its stream or connection, often after its own timeout.",
	.fix = "No action is needed while clients work. If they time out, look for slow requests "
	       "or a missing leader in the nearby lines.",
	.demos = {4},
	.unless = "failed to unmarshal|error while marshaling|resourceexhausted",
    },
    {
	.title = "a connection closed during the TLS handshake",
	.patterns = {"rejected connection from <address> (error \"EOF\"",
		     "rejected connection<fields>\"error\":\"EOF\"",
		     "rejected connection<fields>connection reset by peer",
		     "rejected connection<fields>use of closed network connection",
		     "rejected connection<fields>{error=EOF|\"error\": \"EOF\"}",
		     "TLS handshake error from <~>: EOF"},
	.severity = SEVERITY_HARMLESS,
	.rank = RANK_WRAPPER,
	.cause = "The other side closed the connection during the TLS handshake. It may be a TCP "
		 "health check, a client that gave up or timed out, or a client that rejects this "
		 "certificate without saying so.",
	.fix = "No action is needed, unless the address is that of a client or member that fails. "
	       "In that case, read the log of that client or member.",
    },
    {
	.title = "unknown file in the data directory",
	.patterns = {"found invalid file<name> under data {dir|directory}",
		     "skipped unexpected non snapshot file", "found unexpected non-snap file",
		     "ignored file <name>in wal"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd ignores a file in its data directory that it does not know.",
	.fix = "No action is needed. A .broken file is left from an earlier repair.",
    },
    {
	.title = "the setting is deprecated",
	.patterns = {"Deprecated '--<flag>' flag is set",
		     "is deprecated in <version> and will be decommission{|ed}",
		     "ignoring ServerName for user-provided CA",
		     "Allowed{CN|Hostname} is deprecated", "Deprecated '--<~>' flag"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The setting still works, but a later version removes it. etcd prints some of "
		 "these warnings for its own defaults.",
	.fix = "If you set it, replace it before the next upgrade. It does not cause a failure.",
    },
    {
	.patterns = {"Running http and grpc server on single port"},
	.severity = SEVERITY_HARMLESS,
	.cause = "HTTP and gRPC share the client port, which is the default. With TLS and heavy "
		 "reads, that can delay watch events.",
	.fix = "For a heavily loaded cluster, move HTTP to --listen-client-http-urls (recent 3.4 "
	       "and 3.5 releases), unless HTTP clients such as Patroni use the advertised port.",
    },
    {
	.title = "unrecognized environment variable",
	.patterns = {"unrecognized environment variable{<$>|<name>ETCD_|<name>ETCDCTL_}"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The variable begins with ETCD_ or ETCDCTL_ but matches no flag of this version. "
		 "Start scripts set such variables, and Kubernetes sets them if a Service is named "
		 "etcd. ETCD_UNSUPPORTED_ARCH works despite the warning. etcdctl 3.6 ignores "
		 "ETCDCTL_API: it has only the v3 API.",
	.fix = "Check its spelling if you meant it as a setting.",
    },
    {
	.patterns = {"simple token is not cryptographically signed"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd logs this at every start with the default --auth-token=simple.",
	.fix = "If you use password authentication in production, configure JWT tokens.",
    },
    {
	.patterns = {"serving insecure client requests on", "serving client traffic insecurely"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The client URL is http, so traffic is not encrypted.",
	.fix = "Use TLS unless only trusted clients can reach the address.",
    },
    {
	.title = "a default name or data directory is used",
	.patterns = {"'data-dir' was empty; using default", "no data-dir provided, using default",
		     "it isn't recommended to use default name"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd uses a default name or data directory. The directory is relative to the "
		 "working directory.",
	.fix = "Set --name and --data-dir for a permanent installation.",
    },
    {
	.patterns = {"already initialized as member before", "server has been already initialized",
		     "etcd<text>server has already been initialized"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "The data directory exists, so etcd restarts from it and ignores the --initial- flags.",
	.fix = "No action is needed for a restart. If you meant to form or join another cluster, "
	       "this is why the flags have no effect: use a new --data-dir, and keep the old one.",
    },
    {
	.title = "received <name> signal, shutting down",
	.patterns = {"received signal; shutting down",
		     "received {terminated|interrupt} signal, shutting down"},
	.severity = SEVERITY_HARMLESS,
	.cause = "Another process told the program to stop. It did not crash.",
	.fix = "If that was unexpected, check systemd or the kubelet. Look for a failed liveness "
	       "probe, or a cgroup driver that differs from the container runtime's.",
    },
    {
	.title = "Raft reconciles the members' logs",
	.patterns = {"found conflict at index <index> [existing term", "rejected MsgApp [logterm",
		     "received MsgAppResp(<rejected>lastindex", "message with higher term from",
		     "message with lower term from", "received msgApp rejection("},
	.severity = SEVERITY_HARMLESS,
	.cause = "Raft is reconciling terms and logs after an election or restart. Only "
		 "uncommitted entries are replaced.",
	.fix = "No action is needed after a single election. If it keeps repeating, check disk "
	       "latency and the peer network.",
	.demos = {8},
    },
    {
	.title = "systemd was not notified",
	.patterns = {"forgot to set Type=notify in systemd service file",
		     "failed to notify systemd for readiness"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd could not tell systemd that it is ready.",
	.fix = "Set Type=notify if systemd starts etcd directly. In a container, ignore it.",
    },
    {
	.title = "the storage version is not known yet",
	.patterns = {"failed to update storage version<fields>missing",
		     "cannot detect storage schema version",
		     "{schema|storage} version<text>missing {confstate|term} information",
		     "Failed to detect storage schema version"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The database lacks a field from which etcd 3.6 derives its storage version, as "
		 "on a new member or with data from an older release. A running member retries.",
	.fix = "No action is needed if the message stops appearing. If it keeps repeating, upgrade "
	       "to the newest patch release.",
	.unless = "error: cannot detect",
    },
    {
	.title = "the quota exceeds the suggested maximum",
	.patterns = {"{\"|<^>|quota.go<line>}quota exceeds the maximum value",
		     "backend quota <~> exceeds maximum"},
	.severity = SEVERITY_HARMLESS,
	.cause = "--quota-backend-bytes is above the suggested maximum of 8 GiB. etcd uses the "
		 "value anyway.",
	.fix = "Expect longer start-up, defragmentation and snapshot transfers.",
    },
    {
	.title = "a flag overrides an environment variable",
	.patterns = {"but unused: shadowed by corresponding flag"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "The option is set twice, and the flag wins. Since 3.4, that stops etcd from starting.",
	.fix = "Remove one of the two before upgrading.",
    },
    {
	.title = "a listener of etcd was closed",
	.patterns = {"accept tcp <address>:23<port>use of closed network connection"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "This is normal when etcd is told to stop. If etcd exits on its own with this "
		 "message, it failed to serve that port. One reason is --cipher-suites without a "
		 "suite that HTTP/2 requires.",
	.fix = "If the stop was unexpected, read the lines around it. With --cipher-suites, "
	       "include TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256.",
	.unless = "grpc server due to error",
    },
    {
	.title = "the member is shutting down",
	.patterns =
	    {"stopped publish because server is stopped",
	     "aborting publish because server is stopped", "server has stopped; skipping GoAttach",
	     "{in|}secure grpc server due to error", "skipped leadership transfer",
	     "serving from embedded etcd failed<text>Server closed",
	     "stopped publish because server is stopping", "server has stopped (skipping",
	     "aborting cluster version update", "canceled sending merged snapshot",
	     "\"clos{ing|ed} etcd server\"", "failed to process Raft message<text>raft: stopped",
	     "grpc server due to error<text>use of closed network connection",
	     "{leadership transfer failed|failed to transfer leadership}<text>unhealthy cluster",
	     "interrupted due to stop signal"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd is closing its listeners and background tasks. This is a result of the "
		 "shutdown, not its cause.",
	.fix = "If the stop was unexpected, read the lines around it: a start-up error is logged "
	       "after the listeners are closed.",
    },
    {
	.title = "a peer stream was replaced or closed",
	.patterns = {"closed TCP streaming connection with remote peer",
		     "closed an existing TCP streaming connection",
		     "closed the TCP streaming connection with peer",
		     "stopped TCP streaming connection with remote peer"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_HARMLESS,
	.cause = "A peer reconnected or was removed, or this member is stopping.",
	.fix = "No action is needed unless it repeats. If it does, check the peer network.",
    },
    {
	.title = "a setting is ignored",
	.patterns = {"auto TLS since certs given", "discovery token <is>ignored since",
		     "flag is no longer supported - ignoring"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The setting has no effect: given certificates or existing data take precedence, "
		 "or it is obsolete.",
	.fix = "Remove it from the configuration.",
    },
    {
	.title = "the member was already removed",
	.patterns = {"skipped removing already removed member",
		     "skipped attributes update of removed member"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The log has an entry for a member that is gone, as when it is replayed after a "
		 "restart.",
	.fix = "No action is needed.",
    },
    {
	.title = "the request limit is unusually high",
	.patterns = {"exceeded recommended request limit",
		     "MaxRequestBytes <~> exceeds maximum recommended size"},
	.severity = SEVERITY_HARMLESS,
	.cause = "--max-request-bytes is above 10 MiB. etcd uses the value anyway.",
	.fix = "Keep values small: a large request delays all others.",
    },
    {
	.title = "the keepalive interval was raised",
	.patterns = {"Adjusting keepalive ping interval to minimum period"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "The configured gRPC ping interval is below gRPC's minimum, which is used instead.",
	.fix = "No action is needed.",
    },
    {
	.title = "etcd cannot detect its default address",
	.patterns = {"failed to detect default host<text>{not supported|could not find default}",
		     "failed to detect default host"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd found no default route, or cannot look for one on this system.",
	.fix = "Set the advertise URLs if other machines must reach it.",
    },
    {
	.title = "file descriptors are not monitored",
	.patterns = {"cannot get FD{Usage|Limit} on", "cannot monitor file descriptor usage"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd could not count its file descriptors, which works only on Linux with a "
		 "readable /proc.",
	.fix = "No action is needed.",
    },
    {
	.title = "a leftover snapshot file is deleted",
	.patterns = {"found orphaned {.snap.db|defragmentation} file"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "The file is from an earlier transfer or defragmentation, and is no longer needed.",
	.fix = "No action is needed.",
    },
    {
	.title = "a peer connected",
	.patterns = {"established {a |}TCP streaming connection with"},
	.severity = SEVERITY_HARMLESS,
	.cause = "A stream to another member is open. Some versions log this as a warning.",
	.fix = "No action is needed unless it repeats. If it does, check the peer network.",
    },
    {
	.title = "no Raft snapshot was found",
	.patterns = {"No snapshot found. Recovering WAL from scratch"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The member replays its whole WAL, as it does until its first Raft snapshot.",
	.fix = "No action is needed if it starts. If \"wal: file not found\" follows, its .snap "
	       "files are missing or unreadable.",
    },
    {
	.title = "an idle token expired",
	.patterns = {"{auth: |<^>}deleting token <~> for user", "deleted a simple token"},
	.severity = SEVERITY_HARMLESS,
	.cause = "etcd drops a simple token after --auth-token-ttl without use.",
	.fix = "No action is needed. Many such lines mean that a client logs in for each request.",
    },
    {
	.title = "the client canceled a connection attempt",
	.patterns = {"dial tcp<address>: operation was canceled",
		     "authentication handshake failed: context canceled",
		     "createTransport failed to connect<text>{error reading server preface|write "
		     "client preface|handshake failed|Err: write tcp}<text>use of closed network "
		     "connection"},
	.severity = SEVERITY_HARMLESS,
	.is_universal = true,
	.cause = "The client abandoned a connection attempt: the client was closed, another "
		 "attempt succeeded first, or the address did not respond in time.",
	.fix = "No action is needed while requests succeed. If it repeats for one address, check "
	       "that a member runs there, and remove former members from the client's endpoints.",
	.unless = "prober|health check for peer|reach the peer",
    },
    {
	.title = "the compaction was already done",
	.patterns =
	    {"failed to apply request<text>compaction:<text>required revision has been compacted"},
	.severity = SEVERITY_HARMLESS,
	.cause = "A compaction was requested twice, or replayed from the WAL after a restart.",
	.fix = "No action is needed.",
    },
    {
	.title = "the leader changed",
	.patterns = {"raft.node: <~> changed leader from"},
	.severity = SEVERITY_HARMLESS,
	.demos = {8},
	.cause = "Another member won an election or was handed leadership.",
	.fix = "If it is frequent, check disk latency and the peer network.",
    },
    {
	.title = "the root role was missing at `auth enable`",
	.patterns = {"auth: root user does not have root role"},
	.severity = SEVERITY_HARMLESS,
	.cause = "`etcdctl auth enable` gets this error, creates the role, and tries again.",
	.fix = "With another client, grant the role root to the user root first.",
    },
    {
	.title = "a client stopped waiting at the v2 proxy",
	.patterns = {"proxy<text>closed request prematurely"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The client closed its request before the response, as when it ends a watch.",
	.fix = "No action is needed while clients work.",
    },
    {
	.title = "an interrupted compaction continues",
	.patterns = {"resume scheduled compaction", "previous compaction was interrupted"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The member stopped during a compaction, and finishes it now.",
	.fix = "No action is needed.",
    },
    {
	.title = "the alarm was cleared",
	.patterns = {"{etcdserver<text>|<^>|\"msg\":\"}alarm disarmed"},
	.severity = SEVERITY_HARMLESS,
	.cause = "Someone ran `alarm disarm`.",
	.fix = "No action is needed unless the alarm returns.",
    },
    {
	.title = "a setting was replaced by a safe value",
	.patterns = {"adjusting watch progress notify interval", "use default bcrypt{ |-}cost"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The configured value is out of range, so etcd uses its minimum or default.",
	.fix = "Correct the setting.",
    },
    {
	.title = "gRPC metrics were not registered",
	.patterns = {"failed to register grpc metrics<text>{already exists|duplicate metrics "
		     "collector registration}"},
	.cause = "The process already has these metrics, as when it runs several gRPC servers. "
		 "Requests are not affected, but some may not be counted.",
	.fix = "No action is needed.",
	.severity = SEVERITY_HARMLESS,
    },
};

const struct error_table errors_harmless = {rows, sizeof rows / sizeof *rows};
