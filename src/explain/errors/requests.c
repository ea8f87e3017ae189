/* Errors that a member returns for a key-value, lease or watch request. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("etcdserver: key is not provided", "Error: key required"),
     .cause = "The key is empty, often because a shell variable was not set.",
     .fix = "Give a key. `get \"\" --prefix` reads all keys.",
     .avoid = "Testing with `del \"\" --prefix`: it deletes every key."},
    {.patterns = PATTERNS("etcdserver: key not found"),
     .cause = "The key does not exist. etcd returns this for `put --ignore-value` and `put "
	      "--ignore-lease`. Some programs also report this error when a get returns nothing.",
     .commands = {"etcdctl get KEY -w fields"},
     .fix = "Check the key's name and prefix. If they are right, create it with a plain put. Keys "
	    "of the v2 API are not visible in v3.",
     .needs_context = true},
    {.title = "the put has a value or lease that it ignores",
     .patterns = PATTERNS("etcdserver: value is provided", "etcdserver: lease is provided"),
     .cause =
	 "The request sets ignore_value and has a value, or sets ignore_lease and has a lease.",
     .fix = "Remove one of the two."},
    {.patterns = PATTERNS("etcdserver: invalid sort option"),
     .cause = "The range request has an unknown sort order or sort target.",
     .fix = "Use the constants of the client library."},
    {.patterns = PATTERNS("etcdserver: too many operations in txn request"),
     .cause = "The compares or one branch of the transaction exceed --max-txn-ops (default 128).",
     .fix = "Split the transaction, or raise --max-txn-ops on every member.",
     .avoid = "Splitting writes that must be atomic."},
    {.patterns = PATTERNS("etcdserver: duplicate key given in txn request"),
     .cause = "One branch of the transaction writes a key twice. All its writes share one "
	      "revision, so a key can change only once.",
     .fix = "Keep only the last write of that key."},
    {.patterns = PATTERNS("etcdserver: mvcc: required revision has been compacted",
			  "mvcc: required revision has been compacted", "RevisionCompactedError",
			  "CompactedException", "required revision has been compacted"),
     .unless = "hash kv|fetch hash|hash-kv|hash of peer|get hashkv",
     .cause = "The requested revision is older than the last compaction. That history is deleted, "
	      "but current values are kept. Occasional lines are normal for clients that list "
	      "again by themselves, as Kubernetes does.",
     .commands = {"etcdctl get KEY -w fields  # the current revision"},
     .fix = "Read the range again, then watch from that response's revision + 1. If `compact` "
	    "returned the error, the store is already compacted. If the error is frequent, keep "
	    "history longer.",
     .avoid = "Resuming a watch at the compact revision: it silently skips changes.",
     .demos = {3, 4}},
    {.patterns = PATTERNS("etcdserver: mvcc: required revision is a future revision",
			  "mvcc: required revision is a future revision", "<^>future revision<$>"),
     .unless = "hash kv|fetch hash|hash-kv|hash of peer|get hashkv",
     .cause = "The store has not reached the requested revision. The number is wrong or from "
	      "another cluster, the member lags or has restarted empty, or a restore has moved the "
	      "revision back. If the "
	      "members' revisions remain different, their data has diverged.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w json  # revision", CHECK_COMPARE},
     .fix = "Request revision 0 (the newest); the Raft index is not a revision. After a restore, "
	    "restart clients that remember revisions. A restore that raises the revision prevents "
	    "this: see `etcdscope why restore-snapshot`.",
     .demos = {3, 22}},
    {.patterns = PATTERNS("etcdserver: mvcc: database space exceeded", "etcdserver: no space",
			  "mvcc: database space exceeded", "database space exceeded"),
     .cause = "One member's database reached its quota (default 2 GiB), whatever the free disk "
	      "space. The NOSPACE alarm rejects puts and lease grants until it is disarmed: "
	      "deleting keys, defragmenting or a higher quota does not clear it.",
     .commands = {"etcdctl alarm list", CHECK_STATUS "  # DB SIZE",
		  "etcdscope open DATA_DIR show numbers  # what fills it"},
     .fix = "Reclaim space. To prevent a recurrence, set --auto-compaction-retention (off by "
	    "default; Kubernetes compacts by itself), find the client that writes so much, or "
	    "raise --quota-backend-bytes.",
     .avoid = "Only disarming the alarm: it returns at the next write.",
     .topic = TOPIC_RECLAIM,
     .rank = RANK_ROOT_CAUSE,
     .demos = {10, 28}},
    {.patterns = PATTERNS("etcdserver: requested lease not found",
			  "failed to revoke <lease>lease not found", "lease <id> already expired",
			  "lease <id> is expired or revoked", "requested lease not found",
			  "{granted with |}TTL(0s), remaining(-1s)",
			  "{err is |\"error\":\"|desc = }lease not found"),
     .cause = "No lease has this ID: it expired, was revoked or never existed. Its keys are "
	      "deleted too.",
     .commands = {"etcdctl lease timetolive ID --keys"},
     .fix = "Grant a new lease and write the keys again. A program that held a lock with the old "
	    "lease must stop its work first. If the lease expired despite keepalives, look for a "
	    "stall of etcd or the client. If a revoke returned the error, no action is needed.",
     .demos = {6, 17}},
    {.title = "a keep-alive has ended",
     .patterns = PATTERNS("lease <~> expired or revoked"),
     .cause =
	 "Either the lease expired or was revoked, and its keys are deleted. Or etcdctl got no "
	 "response in time, because of a wrong endpoint, the network or a lost quorum, and the "
	 "lease and its keys may still exist.",
     .commands = {CHECK_HEALTH, "etcdctl lease timetolive ID --keys  # needs a quorum"},
     .fix = "A program that holds a lock with the lease must stop its work. Restore the connection "
	    "or the quorum. If the lease still has time, run `etcdctl lease keep-alive ID` again. "
	    "Only if it has expired, grant a new lease and write the keys again.",
     .demos = {6, 17}},
    {.title = "an expired lease is not revoked",
     .patterns = PATTERNS("granted with TTL(<~>), remaining(-<~>s)", "remaining(-<~>s)"),
     .unless = "ttl(0s)",
     .cause = "The lease has expired, but the leader's request to revoke it has not been applied, "
	      "so its keys remain. A second or two is normal.",
     .commands = {"etcdctl alarm list", CHECK_STATUS},
     .fix = "If an alarm is active, pass its name to `why`. Otherwise pass the leader's log, which "
	    "says why the revoke fails. etcd retries it by itself."},
    {.patterns = PATTERNS("etcdserver: lease already exists", "lease already exists"),
     .cause = "A grant named a lease ID that is in use. A client chose that ID, or a restarted "
	      "member replayed a grant that it had already applied.",
     .fix = "In a client, request ID 0, so that etcd chooses one. During a member's start, no "
	    "action is needed."},
    {.patterns = PATTERNS("etcdserver: too large lease TTL", "too large lease TTL"),
     .cause = "The TTL exceeds 9,000,000,000 seconds. It was probably given in milliseconds or "
	      "nanoseconds.",
     .fix = "Give the TTL in seconds."},
    {.patterns = PATTERNS("etcdserver: watch canceled"),
     .cause = "The client closed the watch stream or its connection.",
     .fix = "No action is needed if the client stopped or opened a new watch.",
     .severity = SEVERITY_HARMLESS,
     .demos = {4}},
    {.patterns = PATTERNS("etcdserver: request is too large"),
     .cause = "The request exceeds --max-request-bytes (default 1.5 MiB). In Kubernetes, one "
	      "object is too large.",
     .fix = "Make the value or transaction smaller, or split it. Otherwise raise the limit on "
	    "every member.",
     .avoid = "A much higher limit: every member must replicate and apply each large request."},
    {.patterns = PATTERNS("received message larger than max (<size> vs. 2097152)"),
     .cause = "The gRPC server rejects a message above --max-request-bytes plus 512 KiB.",
     .fix = "Write smaller values."},
    {.patterns = PATTERNS("etcdserver: too many requests"),
     .cause =
	 "The member has more than 5,000 committed entries to apply, and rejects new proposals.",
     .commands = {CHECK_DISK},
     .fix = "Retry with backoff. Then find the slow disk or the expensive requests.",
     .demos = {31}},
    {.patterns =
	 PATTERNS(NO_LEADER, "health false; no leader", "health error; no leader", "RAFT NO LEADER",
		  "no leader at term <term>; dropping", "etcdNoLeader",
		  "no leader endpoint available", "etcd<text>desc = no leader",
		  "<^>{|etcd }{lost quorum|quorum lost|no quorum|quorum loss|loss of quorum}<$>"),
     .unless = OTHER_RAFT_USERS,
     .cleared_by = "elected leader",
     .cause = "The member knows no leader: an election is in progress, or it cannot reach a "
	      "majority. " MAY_HAVE_SPLIT,
     .commands = {CHECK_STATUS, CHECK_LEADER, CHECK_COMPARE},
     .fix = "If it lasts only seconds, retry. Otherwise start the missing members, including any "
	    "just added. If all run, check the peer network, certificates and disk latency.",
     .avoid = "--force-new-cluster while a majority can still return.",
     .topic = TOPIC_RESCUE,
     .demos = {8, 9}},
    {.patterns = PATTERNS("etcdserver: not leader"),
     .cause = "Only the leader can serve this request, for example a leadership transfer or a "
	      "promotion. This member is not the leader, or is no longer the leader.",
     .commands = {CHECK_STATUS "  # IS LEADER"},
     .fix = "Send the request to the leader."},
    {.patterns = PATTERNS("etcdserver: leader changed"),
     .cause =
	 "The cluster elected a new leader while a read was waiting. The read changed nothing.",
     .commands = {CHECK_DISK},
     .fix = "Retry. Frequent leader changes usually mean a slow disk or an unreliable network.",
     .demos = {7, 8}},
    {.patterns = PATTERNS("etcdserver: not capable"),
     .cause = "The member has not enabled this API, because the cluster version is not decided yet "
	      "or is below 3.0.",
     .fix = "Retry. If it persists, check that there is a leader and that all members run and are "
	    "upgraded."},
    {.patterns = PATTERNS("etcdserver: server stopped", "raft: stopped"),
     .unless = "failed to process raft message",
     .cause = "The member is shutting down, or was just removed from the cluster.",
     .commands = {CHECK_HEALTH},
     .fix = "Use another member. If the stop was unexpected, read the member's log. " SAFE_RETRY,
     .demos = {19}},
    {.patterns = PATTERNS("etcdserver: request timed out"),
     .cause =
	 "The request did not finish in time (at most 5 s plus two election timeouts). A disk "
	 "is slow, a member lacks CPU, the network is slow, or there is no quorum. " MAY_HAVE_SPLIT
	 " A write may still succeed later.",
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix = "If some requests succeed, check disk latency and CPU. If all fail, " SEE_NO_LEADER
	    ". " SAFE_RETRY,
     .avoid = "Only raising timeouts.",
     .demos = {9, 19}},
    {.patterns = PATTERNS("etcdserver: request timed out, possibly due to previous leader failure"),
     .cause = "The request timed out around a leader election, so its outcome is unknown. The old "
	      "leader stopped, stalled or was cut off, or the cluster has just started.",
     .commands = {CHECK_DISK},
     .fix = "If the error is frequent, check disk latency and the peer network. " SAFE_RETRY,
     .demos = {8, 19}},
    {.patterns = PATTERNS("etcdserver: request timed out, possibly due to connection lost"),
     .cause =
	 "The request timed out, and the member was not connected to the leader or a majority for "
	 "the whole duration of the request. The others are down, restarting or "
	 "unreachable. " MAY_HAVE_SPLIT,
     .commands = {CHECK_STATUS, CHECK_COMPARE},
     .fix =
	 "Check that the other members run, then the peer URLs, firewall (port 2380) and "
	 "certificates. If the other members are permanently lost, " SEE_NO_LEADER ". " SAFE_RETRY,
     .demos = {20}},
    {.patterns =
	 PATTERNS("etcdserver: request timed out, waiting for the applied index took too long",
		  "waiting for node to catch up its applied index"),
     .cause = "Before it serves a lease request, the leader waits up to 1 s for its store to catch "
	      "up. The store did not catch up in that time.",
     .commands = {CHECK_DISK},
     .fix = "Retry. If it persists, look for a slow disk or very large reads."},
    {.patterns = PATTERNS("etcdserver: request canceled", "etcdserver: request cancelled"),
     .cause = "The request was canceled before it finished. Either its client canceled it, or it "
	      "was the member's own request and the member is stopping.",
     .fix = "In a member's log, the earlier lines say why it stops, for example that it was "
	    "removed from the cluster. " SAFE_RETRY,
     .demos = {19}},
    {.patterns = PATTERNS("raft proposal dropped"),
     .cause = "Raft rejected the proposal: the member has no leader or was removed, or leadership "
	      "is being transferred.",
     .commands = {CHECK_STATUS},
     .fix = "Retry after a second. If it persists, check the quorum."},
    {.patterns = PATTERNS("code = Unknown desc = context deadline exceeded"),
     .cause = "The request timed out in the server. If that is etcd, it is slow or has no leader.",
     .commands = {CHECK_STATUS},
     .fix = "Check the quorum, then disk latency. Without a quorum, " SEE_NO_LEADER ". " SAFE_RETRY,
     .is_universal = true,
     .demos = {9, 16}},
    {.title = "a committed request was rejected",
     .patterns = PATTERNS("failed to apply request"),
     .cause = "Applying the request returned an error, which goes to its client.",
     .fix = "Read the error at the end of the line, and find the client by the request's key.",
     .rank = RANK_STEP,
     .severity = SEVERITY_WARNING},
    {.title = "the member no longer manages leases",
     .patterns =
	 PATTERNS("not a primary lessor", "Ignore the checkpoint request because current member",
		  "Current member isn't a leader"),
     .cause = "Only the leader renews leases, and leadership has just changed.",
     .fix = "Retry."},
    {.title = "the watch request is invalid",
     .patterns =
	 PATTERNS("mvcc: watcher {range is empty|does not exist}", "mvcc: duplicate watch ID"),
     .cause = "The range's end is not greater than its key, or the watch ID is unknown or in use "
	      "on this stream.",
     .fix = "Correct the range, and let etcd choose watch IDs."},
    {.title = "a read-only transaction was aborted",
     .patterns = PATTERNS("unexpected error during readonly txn", "rangeKeys: context cancelled"),
     .cause = "A read stopped early, usually because its client canceled it or timed out. Nothing "
	      "was written.",
     .fix = "If it is frequent, look for large reads and short client timeouts.",
     .severity = SEVERITY_WARNING},
    {.title = "a watch or lease stream failed",
     .patterns = PATTERNS("{watch|keepalive} {request from|response to} gRPC stream"),
     .cause = "The member could not read from or write to a client's stream, and ends it.",
     .fix = "Read that client's log. It must open a new stream.",
     .rank = RANK_STEP,
     .severity = SEVERITY_WARNING},
};

const struct error_table errors_requests = {rows, sizeof rows / sizeof *rows, CHECK_STATUS};
