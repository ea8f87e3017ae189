/* Errors of k3s and RKE2. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "k3s or RKE2 cannot query its local etcd",
	.patterns = {"Failed to check local etcd status for learner management",
		     "Failed to get recorded learner progress",
		     "Failed to get etcd members for learner management",
		     "Failed to test etcd connection", "Failed to get apiserver address from etcd",
		     "Failed to test temporary data store connection",
		     "Failed to test data store connection",
		     "failed to reset api addresses key in etcd",
		     "Failed to {set etcd role label|report and disarm etcd alarms}",
		     "failed to check etcd status for snapshot", "etcd member has status errors",
		     "failed to reconcile with local datastore: context deadline"},
	.rank = RANK_WRAPPER,
	.cause = "The server's check of its datastore failed. Usually the member has not started, "
		 "has no quorum, or is slow.",
	.commands = {CHECK_STATUS},
	.fix = "Read etcd's own log lines. If they show repeated elections, start a majority of "
	       "the servers, and check port 2380 between them.",
    },
    {
	.title = "k3s or RKE2 waits for etcd",
	.patterns = {"Waiting for etcd server to become available",
		     "waiting for probes: <names>etcd", "Pod for etcd not synced",
		     "Container for etcd not found"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "The server has not found etcd ready: etcd has not started, has no quorum or "
		 "fails its probe. That is normal for a short time after a start.",
	.fix = "If it lasts, read etcd's log. If RKE2 has no etcd container, read the logs of the "
	       "kubelet and containerd.",
	.demos = {9},
    },
    {
	.title = "k3s or RKE2 waits for its container runtime",
	.patterns = {"Waiting for {container runtime|agent} to become ready before joining etcd",
		     "Waiting for {cri connection|containerd startup}"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "The node's agent or containerd is not ready. That is normal for a short time "
		 "after a start.",
	.fix = "If it lasts, read agent/containerd/containerd.log in the data directory, and the "
	       "earlier journal.",
    },
    {
	.title = "the k3s or RKE2 server is not ready",
	.patterns = {"Waiting to retrieve <kind> configuration; server is not ready",
		     "Waiting for API server to become available", "runtime core not ready",
		     "Waiting for control-plane node <name>startup",
		     "Waiting for apiserver addresses",
		     "Failed to get apiserver addresses from supervisor",
		     "Polling for API server readiness", "Pod for kube-apiserver not synced",
		     "Sending HTTP<version> 503 response to <address>: starting",
		     "waiting for runtime core to become available",
		     "Waiting for cloud-controller-manager privileges",
		     "servers addresses are not yet set", "apiserver addresses not yet set"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "The server waits for kube-apiserver or its own node. That is normal for a short "
		 "time after a start.",
	.fix = "If it lasts, find the first error of etcd, kube-apiserver or the kubelet. For k3s, "
	       "look in the journal. For RKE2, look in /var/log/pods and agent/logs.",
    },
    {
	.title = "k3s or RKE2 failed to start",
	.patterns = {"starting kubernetes: preparing server", "start managed database:",
		     "failed to bootstrap cluster data", "Failed to reconcile with temporary etcd",
		     "creating storage endpoint:", "failed to migrate content from sqlite to etcd"},
	.rank = RANK_STEP,
	.severity = SEVERITY_FATAL,
	.cause = "The server stopped while it prepared its datastore and certificates. The reason "
		 "is the last part of the line.",
	.fix =
	    "Read the journal before this line. Copy server/db and server/token before any reset.",
    },
    {
	.title = "a request to a k3s, RKE2 or Rancher server failed",
	.patterns = {"failed to get CA certs", "failed to validate server token",
		     "Failed to connect to proxy<text>{v1-k3s|v1-rke2|:9345|:6443}",
		     "error dialing load balancer servers", "Remotedialer proxy error",
		     "Failed to get MemberList from server", "token CA hash does not match"},
	.rank = RANK_WRAPPER,
	.cause = "The server (port 6443, or 9345 for RKE2's supervisor) was unreachable, closed "
		 "the connection or rejected the request. 127.0.0.1:6444 is a local proxy for it.",
	.fix = "Check the server URL, the token and any load balancer, and that the other server "
	       "is running.",
    },
    {
	.title = "the servers' settings differ",
	.patterns = {"critical configuration value mismatch"},
	.severity = SEVERITY_FATAL,
	.cause = "Settings such as the cluster CIDR and secrets encryption must be the same on all "
		 "k3s or RKE2 servers.",
	.fix = "Compare the configuration with that of the first server.",
    },
    {
	.title = "the server token does not fit the data",
	.patterns = {"bootstrap data <~>already found and encrypted with <~>different token"},
	.severity = SEVERITY_FATAL,
	.cause = "k3s and RKE2 encrypt their certificates in the datastore with the server token. "
		 "The given token differs from the one that encrypted them.",
	.fix = "Give --token the original cluster's token, from server/token on one of its servers "
	       "or from a backup.",
    },
    {
	.title = "local certificates differ from the datastore's",
	.patterns = {"newer than datastore and could cause {a |}cluster outage"},
	.severity = SEVERITY_FATAL,
	.cause = "The named files on this k3s or RKE2 server differ from the datastore's copies, "
		 "and are newer.",
	.fix = "Check that the server uses the right datastore. Then move the files aside and keep "
	       "them: a newer encryption configuration may hold the only copy of a key. The next "
	       "start uses the datastore's copies.",
    },
    {
	.title = "the bootstrap data is stored already",
	.patterns = {"bootstrap key already exists"},
	.severity = SEVERITY_HARMLESS,
	.cause = "k3s or RKE2 found its certificates in the datastore, as on every start after the "
		 "first.",
	.fix = "No action is needed.",
    },
    {
	.title = "the bootstrap data is not usable",
	.patterns = {"found multiple bootstrap keys in storage", "Bootstrap key is locked",
		     "no bootstrap data found in datastore"},
	.cause = "k3s and RKE2 expect exactly one complete key under /bootstrap. Another server is "
		 "still writing it, the first start was interrupted, or the token or datastore is "
		 "wrong.",
	.fix = "Start one server first, and give all servers the original token.",
    },
    {
	.title = "the cluster was reset",
	.patterns = {"cluster membership has been reset, restart without",
		     "cluster-reset was successfully performed",
		     "cluster membership was previously reset",
		     "restart without --cluster-reset flag"},
	.severity = SEVERITY_WARNING,
	.cause = "--cluster-reset has made this server the only member, now or in an earlier run. "
		 "The file server/db/reset-flag blocks a second reset until a normal start.",
	.fix = "Start it without the flag, and check its data. Then rejoin the other servers as "
	       "the k3s or RKE2 restore guide describes.",
    },
    {
	.title = "the reset flags do not fit",
	.patterns = {"cannot perform cluster-reset while server URL is set",
		     "--cluster-reset required with --cluster-reset-restore-path",
		     "does not exist, please pass --token to complete the restoration"},
	.severity = SEVERITY_FATAL,
	.cause = "A restore needs --cluster-reset, the original token, and no server URL.",
	.fix = "Correct the flags and config.yaml as the message says.",
    },
    {
	.title = "the server was removed from etcd",
	.patterns = {"tombstone file has been detected",
		     "this node has been removed from the cluster<~>restart"},
	.cause = "The member was removed, as happens when its Node is deleted. It cannot rejoin "
		 "with its old data, which some versions move aside on restart.",
	.fix = "Check that the other servers are healthy, then rejoin it as the k3s or RKE2 "
	       "documentation describes.",
    },
    {
	.title = "the learner is not promoted",
	.patterns = {"Learner <name> stalled at RaftAppliedIndex",
		     "Removed learner <name> from etcd cluster",
		     "not yet been promoted from learner"},
	.severity = SEVERITY_WARNING,
	.cause = "A joining member is still a learner, which is normal briefly. k3s and RKE2 "
		 "remove a learner that makes no progress.",
	.commands = {CHECK_MEMBERS},
	.fix = "Read the learner's log, and check ports 2379 and 2380 in both directions.",
    },
    {
	.title = "the embedded etcd is not running",
	.patterns = {"etcd datastore disabled", "etcd datastore is not started"},
	.cause = "The server uses SQLite or an external database, its etcd has not started yet, or "
		 "the data directory given is wrong.",
	.fix = "Look for server/db/etcd/member in the data directory. If it is there, read the "
	       "server's log. If the server uses another database, back it up with that database's "
	       "own tools.",
    },
    {
	.title = "a Kubernetes component exited",
	.patterns = {"{kubelet|apiserver|controller-manager|scheduler|containerd} exited: "},
	.rank = RANK_STEP,
	.cause = "The named component stopped. The reason follows, or is in the lines before.",
	.fix = "Give the journal to `etcdscope why`. RKE2 keeps the kubelet's log in agent/logs.",
    },
    {
	.title = "the datastore flags do not fit",
	.patterns = {"cannot use --disable-etcd with", "--server is required with --disable-etcd"},
	.severity = SEVERITY_FATAL,
	.cause = "A server without etcd must join a server that runs etcd. It cannot use an "
		 "external datastore or reset the cluster.",
	.fix = "Correct the flags and config.yaml.",
    },
    {
	.title = "the command skips a setting",
	.patterns = {"Unknown flag <name> found in config.yaml, skipping"},
	.severity = SEVERITY_WARNING,
	.cause = "This subcommand has no such flag. etcd-snapshot prints this message for ordinary "
		 "server settings.",
	.fix = "If the server itself logs it, check the spelling.",
    },
    {
	.title = "the reset finds no load balancer file",
	.patterns = {"remove <path>-load-balancer.json: no such file or directory"},
	.rank = RANK_ROOT_CAUSE,
	.severity = SEVERITY_HARMLESS,
	.cause = "--cluster-reset deletes cached server addresses, and there were none.",
	.fix = "No action is needed.",
    },
    {
	.title = "nm-cloud-setup is not installed",
	.patterns = {"Failed to get unit file state for nm-cloud-setup.service: No such file"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The units of k3s and RKE2 check that this service is not enabled. It is absent, "
		 "so the check passes.",
	.fix = "No action is needed. If the start fails, read the later lines.",
    },
    {
	.title = "the joining server got no member list",
	.patterns = {"joining etcd cluster: etcdclient: no available endpoints"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "The server that this node is joining returned no etcd addresses, for example "
		 "because it does not run the embedded etcd.",
	.fix = "Check that the first server was started with cluster-init and is ready.",
    },
};

const struct error_table errors_k3s = {rows, sizeof rows / sizeof *rows};
