/* Log lines about latency, elections and the peer network. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.patterns = {"apply request took too long", "apply entries took too long",
		     "\"msg\":\"trace[<id>\"duration\"",
		     "avoid queries with large range/delete range",
		     "took too long (<~>) to execute", "traceutil<text>trace[",
		     "\" took too long (",
		     "trace[<~>] {'|linearizable|range|put|transaction|compact}<step>(duration: "},
	.severity = SEVERITY_WARNING,
	.cause = "A request took longer than the warning threshold (default 100 ms). A few such "
		 "lines are normal. Many such lines indicate a slow disk, too little CPU, large "
		 "reads, slow peers or a missing leader.",
	.inspect = "Metrics etcd_disk_wal_fsync_duration_seconds and "
		   "etcd_disk_backend_commit_duration_seconds; the request in the line.",
	.fix = "If nearby lines report \"slow fdatasync\" or late heartbeats, give etcd a faster "
	       "disk and enough CPU. If the response is large, read in pages. If the result is an "
	       "error, or the time was spent in \"agreement among raft nodes\", check the leader "
	       "and the peer network. \"authenticate\" is slow by design: reuse tokens.",
	.demos = {31},
    },
    {
	.patterns = {"failed to send out heartbeat on time", "server is likely overloaded",
		     "leader is overloaded likely from slow disk"},
	.severity = SEVERITY_WARNING,
	.cause = "The leader sent heartbeats late: it waited for its disk, lacked CPU, or its "
		 "machine was paused. Occasional short delays do no harm; after an election "
		 "timeout, followers elect another leader.",
	.inspect = "Metric etcd_disk_wal_fsync_duration_seconds: the 99th percentile should be "
		   "below 10 ms.",
	.fix = "Give etcd a fast, dedicated disk and enough CPU. Raise the heartbeat interval and "
	       "election timeout only for a slow network, and on all members.",
	.demos = {31, 8},
    },
    {
	.patterns = {"slow fdatasync", "sync duration of <time>, expected less than",
		     "etcdHighFsyncDurations", "etcdHighCommitDurations"},
	.severity = SEVERITY_WARNING,
	.cause =
	    "Syncing to disk is slow. Every write and the leader's heartbeats wait for the sync.",
	.commands = {"iostat -x 1"},
	.fix = "Put the data directory on a local SSD without other load.",
	.avoid = "--unsafe-no-fsync: it can lose acknowledged writes.",
	.demos = {31, 1},
    },
    {
	.patterns = {"waiting for ReadIndex response took too long",
		     "timed out waiting for read index response",
		     "ignored out-of-date read index response", "timed out sending read state",
		     "failed to get read index from Raft"},
	.severity = SEVERITY_WARNING,
	.cause = "A linearizable read needs the leader to confirm its commit index with a "
		 "majority, and the confirmation is late. A member's disk or CPU is slow, the "
		 "network is slow, or there is no leader.",
	.commands = {CHECK_STATUS},
	.fix = "If there is a leader, check disk latency and CPU on the members, then the peer "
	       "latency. Otherwise " SEE_NO_LEADER ".",
	.demos = {7},
    },
    {
	.patterns = {"<id> is starting a new election at term", "became candidate at term",
		     "became pre-candidate at term", "sent {MsgVote|MsgPreVote|vote} request to",
		     "received {MsgVoteResp|MsgPreVoteResp|vote} rejection"},
	.severity = SEVERITY_WARNING,
	.cleared_by = "elected leader",
	.cause = "The member heard from no leader for an election timeout. That is normal at "
		 "start-up and after a leader fails. Repeated elections mean that the member "
		 "cannot reach a majority, or that leaders stall.",
	.commands = {CHECK_STATUS},
	.fix = "If it repeats, check that the other members run and are reachable, and check the "
	       "leader's disk. If the member asks unexpected members for votes, its data directory "
	       "holds an old member list. If no leader is elected, " SEE_NO_LEADER ".",
	.demos = {8},
	.unless = OTHER_RAFT_USERS,
    },
    {
	.patterns = {"raft.node: <id> lost leader <id> at term", "etcdHighNumberOfLeaderChanges"},
	.severity = SEVERITY_WARNING,
	.cause = "The member no longer has a leader. The leader stopped, stalled or transferred "
		 "its leadership; this member was cut off from the leader; or another member "
		 "forced an election.",
	.inspect = "Metric etcd_server_leader_changes_seen_total.",
	.fix = "A single occurrence is normal when a member restarts. If it is frequent, check the "
	       "old leader's disk latency and the peer network.",
	.demos = {8},
	.cleared_by = "elected leader",
    },
    {
	.patterns = {"stepped down to follower since quorum is not active"},
	.cause = "The leader heard from no majority for an election timeout, so it stepped down. "
		 "The others are down or unreachable, or stalled on their disks.",
	.commands = {CHECK_STATUS},
	.fix = "Start the missing members. If all run, check the peer network and disk latency.",
	.demos = {20},
	.procedure = PROCEDURE_RESCUE,
	.cleared_by = "elected leader",
	.unless = OTHER_RAFT_USERS,
    },
    {
	.title = "a vote request is ignored",
	.patterns = {"ignored Msg<vote> from <id>lease is not expired"},
	.severity = SEVERITY_WARNING,
	.cause = "Another member asked for a vote while this one still hears from the leader. The "
		 "member that asked is not receiving heartbeats.",
	.fix = "If it repeats, check the connection from the leader to that member.",
	.demos = {20},
    },
    {
	.patterns = {"publish error: etcdserver: request timed out",
		     "failed to publish local member to cluster through raft",
		     "etcdserver: publish error: context deadline exceeded",
		     "{etcdserver:|etcd:|etcd[<~>]:} publish error:"},
	.cleared_by = "elected leader",
	.cause = "The member has started but cannot commit its first entry. Usually it has no "
		 "leader, because a majority is not running or not connected. A very slow disk has "
		 "the same effect.",
	.inspect = "The other members' logs.",
	.fix = "Start the other members. If they are running, check peer URLs, firewall and "
	       "certificates. A member that should run alone may be waiting for peers in its "
	       "stored member list, which overrides --initial-cluster. To see that list, run "
	       "`etcdscope open DATA_DIR member list`.",
	.avoid = "Deleting data directories.",
	.demos = {9},
	.procedure = PROCEDURE_RESCUE,
	.unless = "server stopped|request cancel",
    },
    {
	.patterns = {"serving /health false", "/health error", "\"msg\":\"Health check error\"",
		     "{\"health\":\"false\"", "{\"health\": \"false\"",
		     "[-]{linearizable_read|serializable_read} failed", "\"Health request error\""},
	.rank = RANK_WRAPPER,
	.cause = "The health check failed: the member has no leader, a read timed out (a slow "
		 "disk, or a defragmentation), or an alarm is active.",
	.commands = {CHECK_STATUS "  # ERRORS"},
	.fix = "Fix the reason in the line. If the line gives no reason, check the quorum, then "
	       "disk latency. Restarting the member rarely helps.",
	.demos = {9},
    },
    {
	.patterns = {"etcdHighNumberOfFailedGRPCRequests"},
	.severity = SEVERITY_WARNING,
	.cause = "Many gRPC requests end with an error status. Before 3.4.16, a watch that its "
		 "client canceled counted as a failed request.",
	.fix = "Check the alert's grpc_method. If it is not Watch, read the members' logs.",
    },
    {
	.title = "an alert reports slow or failed requests",
	.patterns = {"etcdGRPCRequestsSlow", "etcdMemberCommunicationSlow",
		     "etcdHighNumberOfFailedProposals"},
	.severity = SEVERITY_WARNING,
	.cause = "Requests or peer messages are slow, or time out.",
	.fix = "Check disk latency, CPU, the peer network and the number of leader changes.",
	.demos = {31},
    },
    {
	.title = "a health check failed",
	.patterns = {"member <id> is unhealthy", "member <id> is unreachable",
		     "cluster may be unhealthy", "etcd cluster is unhealthy",
		     "UnhealthyEtcdMember found", "failed to check the health of member",
		     "failed to report healthy", "cluster is {degraded|unhealthy}",
		     "member <~> is unreachable: no available published client urls"},
	.rank = RANK_WRAPPER,
	.commands = {CHECK_STATUS},
	.cause = "A member is down, unreachable, without a leader or under an alarm, or the "
		 "checker has a wrong address or certificate.",
	.fix = "Check each member, and read the log of any member that does not respond.",
	.unless = "ceph|elastic|redis|mongo|kafka|rabbit",
    },
    {
	.title = "leadership was not handed over",
	.patterns = {"leadership transfer failed", "failed to transfer leadership"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.commands = {CHECK_STATUS},
	.cause = "A stopping leader could not transfer its leadership to a follower. The other "
		 "members must elect a leader after a timeout.",
	.fix = "Stop members one at a time, and only while all others are healthy.",
    },
    {
	.title = "an expired lease was not revoked",
	.patterns = {"\"failed to revoke lease\"", "etcdserver: failed to revoke",
		     "Ignore the lease revoking request",
		     "Failed to check current member's leadership"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.commands = {CHECK_STATUS},
	.cause =
	    "Revoking a lease needs a leader and a commit. Its keys stay until a retry succeeds.",
	.fix = "If it repeats, check the quorum and disk latency.",
    },
    {
	.title = "the cluster version was not updated",
	.patterns = {"failed to update cluster version", "error updating cluster version"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.commands = {CHECK_STATUS},
	.cause = "The leader's proposal of the cluster version did not commit. It is retried.",
	.fix = "If it repeats, check the quorum and disk latency.",
    },
    {
	.title = "the Raft loop is blocked",
	.patterns = {"A tick missed to fire. Node blocks too long"},
	.severity = SEVERITY_WARNING,
	.cause =
	    "The member's Raft loop has not run for many ticks, usually for lack of CPU or memory.",
	.fix = "Check CPU throttling, swapping and disk latency.",
    },
    {
	.title = "the member cannot stand for election",
	.patterns = {"cannot campaign at term", "is unpromotable and can not campaign"},
	.severity = SEVERITY_WARNING,
	.cause = "The member has membership changes left to apply, or is not a voter.",
	.fix = "Wait until it has caught up. If it persists, check the member list and the disk.",
	.cleared_by = "elected leader",
    },
    {
	.title = "a vote request was rejected",
	.patterns = {"] rejected {MsgVote|MsgPreVote|vote} from"},
	.severity = SEVERITY_HARMLESS,
	.demos = {8},
	.cleared_by = "elected leader",
	.cause =
	    "This member has already voted in that term, or its log is newer than the candidate's.",
	.fix = "No action is needed if a leader is then elected. Otherwise check the peer network "
	       "in both directions.",
    },
    {
	.title = "the member is not ready yet",
	.patterns = {"timed out waiting for the ready notification",
		     "Server took too long to start"},
	.is_generic = true,
	.demos = {9},
	.commands = {CHECK_STATUS},
	.cause = "The member has not joined a quorum within the time allowed.",
	.fix = "Start the other members, and read this member's log.",
    },
    {
	.title = "the member discards its membership",
	.patterns = {"forcing restart {of |}member", "discarding <~>uncommitted WAL entries"},
	.severity = SEVERITY_WARNING,
	.cause = "--force-new-cluster removes all other members from this data directory and drops "
		 "uncommitted entries. At a normal restart, k3s and RKE2 apply this flag to a "
		 "temporary copy in etcd-tmp.",
	.fix = "If the line follows \"Starting temporary etcd\", no action is needed. If you "
	       "forced a new cluster yourself, remove the flag before the next start, and do not "
	       "start the old members on their old data.",
    },
    {
	.title = "etcd logged a request's duration",
	.patterns = {"\"request stats\"<fields>time spent", "\"msg\":\"request stats\""},
	.cause = "etcd logs this for a request above its warning threshold (default 300 ms), and "
		 "for every request at debug level. An embedded etcd that is configured without "
		 "that threshold warns about every request.",
	.fix = "Read \"time spent\". No action is needed if it is a few milliseconds, or if the "
	       "request is a defragmentation. For many slow requests, check disk latency, CPU, "
	       "response sizes and the leader.",
	.severity = SEVERITY_WARNING,
	.demos = {31},
    },
};

const struct error_table errors_cluster = {rows, sizeof rows / sizeof *rows};
