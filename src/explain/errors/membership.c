/* Errors of adding, removing and identifying members. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("etcdserver: member ID already exist", "membership: ID exists"),
     .cause = "A member has this ID already. The request was repeated, or the log entry was "
	      "applied again after a restart.",
     .commands = {CHECK_MEMBERS},
     .fix = "Check whether the first `member add` succeeded."},
    {.patterns = PATTERNS("etcdserver: Peer URLs already exists", "membership: peerURL exists",
			  "etcdserver: peerURL exists"),
     .cause = "A member already has this peer URL. It is often the old entry of the machine being "
	      "replaced.",
     .commands = {CHECK_MEMBERS},
     .fix = "If the entry is from your own `member add`, start that member. If it belongs to a "
	    "machine that is gone, " SEE_REPLACE ".",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: re-configuration failed due to not enough started members",
			  "not enough started members", "started member will be less than quorum",
			  "the number of started member (<~>) will be less"),
     .cause = "After this change, the started members would not be a majority.",
     .commands = {CHECK_MEMBERS "  # needs a quorum"},
     .fix = "Start the members that were added but never started, then retry. An unstarted entry "
	    "left by a failed join can be removed with `member remove`, while there is a quorum.",
     .avoid = "Disabling --strict-reconfig-check.",
     .demos = {9, 12}},
    {.patterns = PATTERNS("etcdserver: given member URLs are invalid"),
     .cause = "A peer URL is not of the form http://HOST:PORT.",
     .fix = "Give --peer-urls a scheme, a host and a port, without a path."},
    {.patterns = PATTERNS("etcdserver: member not found", "membership: ID not found",
			  "membership: ID removed",
			  "Couldn't find a member in the cluster with an ID", "No such member: "),
     .cause = "No member has this ID. It was already removed, or the ID is mistyped or from "
	      "another cluster.",
     .commands = {CHECK_MEMBERS},
     .fix = "Copy the hexadecimal ID from the member list. After a repeated removal, no action is "
	    "needed.",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: can only promote a learner member"),
     .cause = "The member is already a voter.",
     .commands = {CHECK_MEMBERS "  # IS LEARNER"},
     .fix = "No action is needed.",
     .demos = {12}},
    {.patterns =
	 PATTERNS("etcdserver: can only promote a learner member which is in sync with leader",
		  "can only promote a learner member which is in sync",
		  "rejecting promote learner: learner is not ready"),
     .cause = "The learner has less than 90 % of the leader's log, or was never started. "
	      "Installers retry, so a few such lines during a join are normal.",
     .commands = {CHECK_STATUS "  # RAFT INDEX"},
     .fix = "Start the learner, wait until it has caught up, and promote it again. If it never "
	    "catches up, read its log, and check its peer URL, firewall and certificates.",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: too many learner members in cluster"),
     .cause = "The cluster already has as many learners as it allows (default 1). Another join is "
	      "in progress, or a failed join left its entry in the member list.",
     .commands = {CHECK_MEMBERS "  # IS LEARNER"},
     .fix = "Promote the existing learner first, or wait for the installer to do so. If its "
	    "machine is gone, remove it with `member remove`: a learner has no vote.",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: unhealthy cluster", "rejecting member add request",
			  "rejecting member remove request", "not healthy for reconfigure",
			  "reconfigure breaks active quorum", "rejecting member promote request"),
     .unless = "leadership",
     .cleared_by = "added member",
     .cause = "The membership change could cost the quorum: this member has not been connected to "
	      "enough voters for the last 5 s. Most releases reject `member add` while any voter "
	      "is down or unstarted; 3.5.30 allows it while one voter is down.",
     .commands = {CHECK_STATUS, CHECK_MEMBERS "  # needs a quorum"},
     .fix =
	 "After a start, wait 5 s. Start members that are down, and check the peer connections "
	 "of those that run. A lost member can block `member add` until it is removed: " SEE_REPLACE
	 ".",
     .avoid = "Disabling --strict-reconfig-check.",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: rpc not supported for learner"),
     .cause = "The member is a learner. It serves only serializable reads and status requests.",
     .fix = "Use another member, or promote the learner. Keep learners out of clients' endpoints. "
	    "If a join stays in this state, check that the leader reaches the learner's peer URL.",
     .demos = {12}},
    {.patterns = PATTERNS("etcdserver: bad leader transferee"),
     .cause = "Leadership can move only to a voting member of this cluster.",
     .commands = {CHECK_MEMBERS},
     .fix = "Give the hexadecimal ID of a voter."},
    {.patterns = PATTERNS("etcdserver: request timed out, leader transfer took too long"),
     .cause = "The chosen member did not take over in time. It is down or far behind.",
     .commands = {CHECK_STATUS "  # RAFT INDEX"},
     .fix = "Choose another member, or wait until it has caught up."},
    {.title = "cluster ID mismatch",
     .patterns =
	 PATTERNS("request sent was ignored by remote peer due to cluster ID mismatch",
		  "{<^>|\"}cluster ID mismatch{<$>|\"}", "{request |(|due to }cluster ID mismatch",
		  "{rafthttp|etcd|etcdserver}<text>cluster ID mismatch",
		  "conflicting cluster ID with the target",
		  "request sent was ignored (cluster ID mismatch: {peer|remote}[<~>, local=",
		  "request cluster ID mismatch (got <~> want"),
     .unless = "[pd:|tikv",
     .cause = "Two members belong to different clusters. One of them has an old data directory, "
	      "started empty with --initial-cluster-state=new, had a different --initial-cluster "
	      "or token, or was restored alone. Alternatively, a former member still contacts an "
	      "address that has been reused. Both sides log this line.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint status -w json  # cluster_id, revision",
		  CHECK_COMPARE},
     .fix = "Find out which cluster has your data; both may have some. A member can join the other "
	    "cluster only if you replace it.",
     .avoid = "Assuming that the member that logs the line is the wrong one.",
     .topic = TOPIC_REPLACE,
     .rank = RANK_ROOT_CAUSE,
     .demos = {12}},
    {.title = "--initial-cluster does not match the member list",
     .patterns = PATTERNS("error validating peerURLs"),
     .cause = "A joining member compares its --initial-cluster with the cluster's member list. "
	      "They differ, or a peer's name did not resolve. The end of the line says which.",
     .commands = {CHECK_MEMBERS "  # needs a quorum", CHECK_STORED_MEMBERS},
     .fix = "Run `member add` if this member is not listed, then start with exactly the "
	    "ETCD_INITIAL_CLUSTER that it prints.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.patterns = PATTERNS("member count is unequal",
			  "error validating peerURLs <members>: member count is unequal"),
     .cause = "The joining member's --initial-cluster has more or fewer entries than the cluster's "
	      "member list. `member add` was skipped, or the list has an old entry.",
     .commands = {CHECK_MEMBERS "  # needs a quorum", CHECK_STORED_MEMBERS},
     .fix = "Run `member add` if this member is not listed, then start with exactly the "
	    "ETCD_INITIAL_CLUSTER that it prints. It must name every listed member, unstarted ones "
	    "too. Add one member at a time.",
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.patterns =
	 PATTERNS("the member has been permanently removed from the cluster",
		  "data-dir used by this member must be removed",
		  "rejected Raft message from removed member", "reject message from removed member",
		  "rejected stream from remote peer because it was removed",
		  "rejected the stream from peer <~> since it was removed",
		  "member has been permanently removed{<$>| from the cluster}",
		  "cannot process message from removed member", "etcdserver: server removed"),
     .cause =
	 "A member's ID was removed from the cluster, and cannot be used again. etcd never removes "
	 "a member by itself, so the cause is a person, an operator, a stop hook or "
	 "--force-new-cluster. HTTP 403 from a proxy between the peers gives the same message.",
     .commands = {CHECK_MEMBERS, CHECK_COMPARE},
     .fix = "If the ID is still listed, check HTTP_PROXY and NO_PROXY. Otherwise stop the removed "
	    "member, and keep its data. It can rejoin only as a new member.",
     .topic = TOPIC_REPLACE,
     .rank = RANK_ROOT_CAUSE,
     .demos = {12}},
    {.patterns = PATTERNS("could not retrieve cluster information from the given URLs",
			  "cannot fetch cluster info from peer urls",
			  "failed to get raft cluster member(s)"),
     .cause = "etcd got no member list from any peer in --initial-cluster. A member needs the list "
	      "to join with --initial-cluster-state=existing.",
     .fix = "Start the others, or correct the peer URLs, firewall or certificates. Use state "
	    "\"new\" only for a cluster that has never run.",
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.title = "member <id> has already been bootstrapped",
     .patterns = PATTERNS("member <~> has already been bootstrapped"),
     .cause = "The member has an empty data directory and --initial-cluster-state=new, but the "
	      "cluster knows that it has run before.",
     .fix = "Check --data-dir and that the volume is mounted. If the data is lost, " KEEP_FILES,
     .avoid = "Only changing --initial-cluster-state to \"existing\": the member can panic.",
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.patterns = PATTERNS("PeerURLs: no match found for existing member",
			  "unmatched member while checking PeerURLs"),
     .cause = "The peer URLs in --initial-cluster differ from those in the cluster's member list, "
	      "or a name in them does not resolve from here.",
     .commands = {CHECK_MEMBERS "  # needs a quorum", CHECK_STORED_MEMBERS},
     .fix = "Use the listed URLs, or correct them with `member update`, which needs a quorum. If "
	    "the line says \"failed to resolve\", repair DNS: the names of stopped members must "
	    "resolve too.",
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.title = "the members disagree about the member list",
     .patterns =
	 PATTERNS("failed to find remote peer in cluster", "failed to find member <id> in cluster",
		  "failed to find local node <id>"),
     .cleared_by = "became active",
     .cause =
	 "A member does not know the peer that contacts it. That is normal while a member starts "
	 "or stops, and just after `member add`. If it persists, the member lists differ. If the "
	 "remote ID is this member's own ID, another member's peer URL points to this member.",
     .commands = {CHECK_STATUS "  # ID"},
     .fix = "A joining member needs --initial-cluster-state=existing. Compare the ID that each "
	    "member reports with the member list, and check its --data-dir and --initial-cluster, "
	    "and what the peer URLs resolve to.",
     .severity = SEVERITY_WARNING,
     .demos = {12}},
    {.title = "this server is not a member of the etcd cluster",
     .patterns = PATTERNS("this server is <a>not a member of the etcd cluster"),
     .cause =
	 "This k3s or RKE2 node's name and address are not in etcd's member list. Usually its IP "
	 "address has changed or it picked another interface. It may also have been removed.",
     .fix =
	 "Give the node its old address again (--node-ip). Otherwise back up the data directory, "
	 "and update the entry's peer URL with `member update`, which needs a quorum."},
    {.patterns = PATTERNS("duplicate node name found, please use a unique name"),
     .cause = "etcd's member list already has this k3s or RKE2 node name, usually from an earlier "
	      "installation.",
     .fix = "Use another --node-name. If the old node is gone, " SEE_REPLACE
	    " before you delete its Node."},
    {.title = "an alert reports missing members",
     .patterns = PATTERNS("etcdInsufficientMembers", "etcdMembersDown",
			  "etcd cluster <name>: insufficient members",
			  "etcd cluster <name>: members are down"),
     .cause =
	 "Prometheus sees too few members. They are down, or only their metrics cannot be scraped.",
     .commands = {CHECK_STATUS},
     .fix = "Start the missing members. If all respond, correct the scrape target or "
	    "--listen-metrics-urls.",
     .demos = {9}},
    {.title = "the stored member list is inconsistent",
     .patterns = PATTERNS(
	 "failed to update; member unknown", "nodeToMember should never fail",
	 "failed to nodeToMember",
	 "{\"|panic: |<^>|membership/<file>}failed to {delete a member from|delete member "
	 "from|save member to} {store|backend}",
	 "delete member should never fail", "create raftAttributes should never fail",
	 "unexpected removal of unknown remote peer", "error updating attributes of unknown member",
	 "unexpected removal of unknown peer",
	 "{\"|panic: |<^>|membership/<file>}failed to find local ID",
	 "raftAttributes key doesn't exist",
	 "{create removedMember|update raftAttributes} should never fail",
	 "members in v2store doesn't match v3store", "failed to update raftAttributes",
	 "couldn't read members{|_removed} from backend"),
     .cause = "The log and the stored member list disagree. It happens after a restore or "
	      "--force-new-cluster, and through bugs, such as one before 3.6.4.",
     .commands = {"etcdscope open DATA_DIR member list", CHECK_COMPARE},
     .fix = "Copy the data directory, and try the newest patch release. A restore needs this "
	    "version's etcdutl, the member's name and URLs, and a new --initial-cluster-token, or "
	    "old members can reach the restored one.",
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL},
    {.title = "a member was added but has not started",
     .patterns = PATTERNS("UnstartedEtcdMember found"),
     .cause = "The member list has an entry whose process has never joined.",
     .commands = {CHECK_MEMBERS},
     .fix = "Start that member, or read its log.",
     .severity = SEVERITY_WARNING},
    {.title = "a membership change failed",
     .patterns =
	 PATTERNS("error {adding|removing|updating|promoting} member",
		  "failed to {add|remove|update|promote} a member",
		  "Validation on configuration change failed", "an error trying to remove member"),
     .unless = "group|team|channel|project|organi|pool",
     .cause = "The change was rejected or did not commit. It needs a quorum.",
     .commands = {CHECK_STATUS},
     .fix = "Check the quorum and the member list before retrying.",
     .rank = RANK_STEP,
     .demos = {12}},
    {.title = "two members have the same name",
     .patterns = PATTERNS("two member with same name found", "two members with the given name"),
     .cause = "A name occurs twice in the member list.",
     .fix = "Give each member its own --name.",
     .severity = SEVERITY_FATAL},
    {.title = "the last voter was removed",
     .patterns = PATTERNS("removed all voters"),
     .cause = "A membership change in the log would leave Raft without a voter.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Keep the data directory. `etcdscope open DATA_DIR snapshot save rescued.db` writes "
	    "its data to a new snapshot. Before a restore, read `etcdscope why rescue-data`.",
     .severity = SEVERITY_FATAL},
    {.title = "the member has another ID than its peers expect",
     .patterns = PATTERNS("ignored streaming request; ID mismatch",
			  "rejected Raft message to mismatch member",
			  "streaming request ignored (ID mismatch{| got <~> want}"),
     .cause = "Two entries of the member list may point to this process, or it has taken over "
	      "another member's address. It may also be running on an old data directory, or on "
	      "that of another member.",
     .commands = {CHECK_STATUS},
     .fix = "Compare its ID with the member list, and check its --data-dir and peer URL.",
     .demos = {12}},
};

const struct error_table errors_membership = {rows, sizeof rows / sizeof *rows, CHECK_MEMBERS};
