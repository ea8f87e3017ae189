/* Log lines about latency, elections and the peer network. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns =
	 PATTERNS("apply request took too long",
		  "{read-only range |}request \"<request>\" with result \"<result>\" took too long",
		  "apply entries took too long{| [<~> entries]}",
		  "\"msg\":\"trace[<id>\"duration\"", "avoid queries with large range/delete range",
		  "took too long (<~>) to execute", "traceutil<text>trace[", "\" took too long (",
		  "trace[<~>] {'|linearizable|range|put|transaction|compact}<step>(duration: "),
     .cause = "A request took longer than the warning threshold (default 100 ms). A few such lines "
	      "are normal. Many such lines indicate a slow disk, too little CPU, large reads, slow "
	      "peers or a missing leader.",
     .commands = {CHECK_DISK},
     .fix = "If nearby lines report \"slow fdatasync\" or late heartbeats, give etcd a faster disk "
	    "and enough CPU. If the response is large, read in pages. If the result is an error, "
	    "or the time was spent in \"agreement among raft nodes\", check the leader and the "
	    "peer network. \"authenticate\" is slow by design: reuse tokens.",
     .severity = SEVERITY_WARNING,
     .demos = {31}},
    {.patterns =
	 PATTERNS("failed to send out heartbeat on time",
		  "failed to send out heartbeat on time (exceeded the <~> timeout for{| <~>, to}",
		  "leader failed to send out heartbeat on time; took too long",
		  "server is likely overloaded", "leader is overloaded likely from slow disk"),
     .cause = "The leader sent heartbeats late: it waited for its disk, lacked CPU, or its machine "
	      "was paused. Occasional short delays do no harm; after an election timeout, "
	      "followers elect another leader.",
     .commands = {CHECK_DISK},
     .fix = "Give etcd a fast, dedicated disk and enough CPU. Raise the heartbeat interval and "
	    "election timeout only for a slow network, and on all members.",
     .severity = SEVERITY_WARNING,
     .demos = {31, 8}},
    {.patterns = PATTERNS("slow fdatasync", "sync duration of <time>, expected less than",
			  "etcdHighFsyncDurations", "etcdHighCommitDurations"),
     .cause = "Syncing to disk is slow. Every write and the leader's heartbeats wait for the sync.",
     .commands = {"iostat -x 1"},
     .fix = "Put the data directory on a local SSD without other load.",
     .avoid = "--unsafe-no-fsync: it can lose acknowledged writes.",
     .severity = SEVERITY_WARNING,
     .demos = {31, 1}},
    {.title = "waiting for ReadIndex response took too long",
     .patterns = PATTERNS("waiting for ReadIndex response took too long{|, retrying}",
			  "timed out waiting for read index response",
			  "ignored out-of-date read index response", "timed out sending read state",
			  "failed to get read index from Raft"),
     .cause = "A linearizable read needs the leader to confirm its commit index with a majority, "
	      "and the confirmation is late. A member's disk or CPU is slow, the network is slow, "
	      "or there is no leader.",
     .commands = {CHECK_STATUS},
     .fix = "If there is a leader, check disk latency and CPU on the members, then the peer "
	    "latency. Otherwise " SEE_NO_LEADER ".",
     .severity = SEVERITY_WARNING,
     .demos = {7}},
    {.patterns =
	 PATTERNS("<id> is starting a new election at term", "became candidate at term",
		  "became pre-candidate at term", "sent {MsgVote|MsgPreVote|vote} request to",
		  "received {MsgVoteResp|MsgPreVoteResp|vote} rejection"),
     .unless = OTHER_RAFT_USERS,
     .cleared_by = "elected leader",
     .cause = "The member heard from no leader for an election timeout. That is normal at start-up "
	      "and after a leader fails. Repeated elections mean that the member cannot reach a "
	      "majority, or that leaders stall. " MAY_HAVE_SPLIT,
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix = "If it repeats, check that the other members run and are reachable, and check the "
	    "leader's disk. If the member asks unexpected members for votes, its data directory "
	    "holds an old member list. If no leader is elected, " SEE_NO_LEADER ".",
     .severity = SEVERITY_WARNING,
     .demos = {8}},
    {.patterns =
	 PATTERNS("raft.node: <id> lost leader <id> at term", "etcdHighNumberOfLeaderChanges"),
     .cleared_by = "elected leader",
     .cause = "The member no longer has a leader. The leader stopped, stalled or transferred its "
	      "leadership; this member was cut off from the leader; or another member forced an "
	      "election.",
     .commands = {"curl -s A/metrics | grep etcd_server_leader_changes_seen_total"},
     .fix = "A single occurrence is normal when a member restarts. If it is frequent, check the "
	    "old leader's disk latency and the peer network.",
     .severity = SEVERITY_WARNING,
     .demos = {8}},
    {.patterns = PATTERNS("stepped down to follower since quorum is not active"),
     .unless = OTHER_RAFT_USERS,
     .cleared_by = "elected leader",
     .cause = "The leader heard from no majority for an election timeout, so it stepped down. The "
	      "others are down or unreachable, or stalled on their disks. " MAY_HAVE_SPLIT,
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix = "Start the missing members. If all run, check the peer network and disk latency.",
     .topic = TOPIC_RESCUE,
     .demos = {20}},
    {.title = "a vote request is ignored",
     .patterns = PATTERNS("ignored Msg<vote> from <id>lease is not expired"),
     .cause = "Another member asked for a vote while this one still hears from the leader. The "
	      "member that asked is not receiving heartbeats.",
     .fix = "If it repeats, check the connection from the leader to that member.",
     .severity = SEVERITY_WARNING,
     .demos = {20}},
    {.patterns = PATTERNS("publish error: etcdserver: request timed out",
			  "failed to publish local member to cluster through raft",
			  "etcdserver: publish error: context deadline exceeded",
			  "{etcdserver:|etcd:|etcd[<~>]:} publish error:"),
     .unless = "server stopped|request cancel",
     .cleared_by = "elected leader",
     .cause = "The member has started but cannot commit its first entry. Usually it has no leader, "
	      "because a majority is not running or not connected. A very slow disk has the same "
	      "effect. " MAY_HAVE_SPLIT,
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix = "Start the other members. If they are running, check peer URLs, firewall and "
	    "certificates. A member that should run alone may be waiting for peers in its stored "
	    "member list, which overrides --initial-cluster. To see that list, run `etcdscope open "
	    "DATA_DIR member list`.",
     .avoid = "Deleting data directories.",
     .topic = TOPIC_RESCUE,
     .demos = {9}},
    {.patterns =
	 PATTERNS("serving /health false", "/health error", "\"msg\":\"Health check error\"",
		  "{\"health\":\"false\"", "{\"health\": \"false\"",
		  "[-]{linearizable_read|serializable_read} failed", "\"Health request error\""),
     .cause = "The health check failed: the member has no leader, a read timed out (a slow disk, "
	      "or a defragmentation), or an alarm is active.",
     .commands = {CHECK_STATUS "  # ERRORS"},
     .fix = "Fix the reason in the line. If the line gives no reason, check the quorum, then disk "
	    "latency. Restarting the member rarely helps.",
     .rank = RANK_WRAPPER,
     .demos = {9}},
    {.patterns = PATTERNS("etcdHighNumberOfFailedGRPCRequests"),
     .cause = "Many gRPC requests end with an error status. Before 3.4.16, a watch that its client "
	      "canceled counted as a failed request.",
     .fix = "Check the alert's grpc_method. If it is not Watch, read the members' logs.",
     .severity = SEVERITY_WARNING},
    {.title = "an alert reports slow or failed requests",
     .patterns = PATTERNS(
	 "etcdGRPCRequestsSlow", "etcdMemberCommunicationSlow", "etcdHighNumberOfFailedProposals",
	 "99th percentile {fsync|fync|commit} durations", "etcd disk metrics exceeded known"),
     .cause = "Requests or peer messages are slow, or time out.",
     .commands = {CHECK_DISK},
     .fix = "Check disk latency, CPU, the peer network and the number of leader changes.",
     .severity = SEVERITY_WARNING,
     .demos = {31}},
    {.title = "a health check failed",
     .patterns = PATTERNS("member <id> is unhealthy", "member <id> is unreachable",
			  "cluster may be unhealthy", "etcd cluster is unhealthy",
			  "UnhealthyEtcdMember found", "failed to check the health of member",
			  "failed to report healthy", "cluster is {degraded|unhealthy}",
			  "member <~> is unreachable: no available published client urls"),
     .unless = "ceph|elastic|redis|mongo|kafka|rabbit",
     .cause = "A member is down, unreachable, without a leader or under an alarm, or the checker "
	      "has a wrong address or certificate.",
     .commands = {CHECK_STATUS},
     .fix = "Check each member, and read the log of any member that does not respond.",
     .rank = RANK_WRAPPER},
    {.title = "leadership was not handed over",
     .patterns = PATTERNS("leadership transfer failed", "failed to transfer leadership"),
     .cause = "A stopping leader could not transfer its leadership to a follower. The other "
	      "members must elect a leader after a timeout.",
     .commands = {CHECK_STATUS},
     .fix = "Stop members one at a time, and only while all others are healthy.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "an expired lease was not revoked",
     .patterns = PATTERNS("\"failed to revoke lease\"", "etcdserver: failed to revoke",
			  "Ignore the lease revoking request",
			  "Failed to check current member's leadership"),
     .cause = "Revoking a lease needs a leader and a commit. Its keys stay until a retry succeeds.",
     .commands = {CHECK_STATUS},
     .fix = "If it repeats, check the quorum and disk latency.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "the cluster version was not updated",
     .patterns = PATTERNS("failed to update cluster version", "error updating cluster version"),
     .cause = "The leader's proposal of the cluster version did not commit. It is retried.",
     .commands = {CHECK_STATUS},
     .fix = "If it repeats, check the quorum and disk latency.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "the Raft loop is blocked",
     .patterns = PATTERNS("A tick missed to fire. Node blocks too long"),
     .cause =
	 "The member's Raft loop has not run for many ticks, usually for lack of CPU or memory.",
     .commands = {CHECK_DISK},
     .fix = "Check CPU throttling, swapping and disk latency.",
     .severity = SEVERITY_WARNING},
    {.title = "the member cannot stand for election",
     .patterns = PATTERNS("cannot campaign at term", "is unpromotable and can not campaign"),
     .cleared_by = "elected leader",
     .cause = "The member has membership changes left to apply, or is not a voter.",
     .fix = "Wait until it has caught up. If it persists, check the member list and the disk.",
     .severity = SEVERITY_WARNING},
    {.title = "a vote request was rejected",
     .patterns = PATTERNS("] rejected {MsgVote|MsgPreVote|vote} from"),
     .cleared_by = "elected leader",
     .cause =
	 "This member has already voted in that term, or its log is newer than the candidate's.",
     .fix = "No action is needed if a leader is then elected. Otherwise check the peer network in "
	    "both directions.",
     .severity = SEVERITY_HARMLESS,
     .demos = {8}},
    {.title = "the member is not ready yet",
     .patterns =
	 PATTERNS("timed out waiting for the ready notification", "Server took too long to start"),
     .cause = "The member has not joined a quorum within the time allowed.",
     .commands = {CHECK_STATUS},
     .fix = "Start the other members, and read this member's log.",
     .is_generic = true,
     .demos = {9}},
    {.title = "the member discards its membership",
     .patterns = PATTERNS("forcing restart {of |}member", "discarding <~>uncommitted WAL entries"),
     .cause = "--force-new-cluster removes all other members from this data directory and drops "
	      "uncommitted entries. At a normal restart, k3s and RKE2 apply this flag to a "
	      "temporary copy in etcd-tmp.",
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix = "If the line follows \"Starting temporary etcd\", no action is needed. If you forced a "
	    "new cluster yourself, remove the flag before the next start, and do not start the old "
	    "members on their old data. Keep that data: it may be newer.",
     .severity = SEVERITY_WARNING},
    {.title = "etcd logged a request's duration",
     .patterns = PATTERNS("\"request stats\"<fields>time spent", "\"msg\":\"request stats\""),
     .cause = "etcd logs this for a request above its warning threshold (default 300 ms), and for "
	      "every request at debug level. An embedded etcd that is configured without that "
	      "threshold warns about every request.",
     .commands = {CHECK_DISK},
     .fix = "Read \"time spent\". No action is needed if it is a few milliseconds, or if the "
	    "request is a defragmentation. For many slow requests, check disk latency, CPU, "
	    "response sizes and the leader.",
     .severity = SEVERITY_WARNING,
     .demos = {31}},
};

const struct error_table errors_cluster = {rows, sizeof rows / sizeof *rows, CHECK_STATUS};
