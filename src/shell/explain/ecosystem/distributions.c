/* Errors of Talos, OpenShift and kOps. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "Talos waits for etcd",
	.patterns = {"etcd is waiting to join the cluster", "service \"etcd\" to be \"up\"",
		     "service[etcd](Running): Health check failed",
		     "waiting for etcd members to be {consistent|control plane}",
		     "service \"etcd\" not in expected state", "etcd Preparing<~>Running pre state",
		     "waiting for etcd to be healthy: "},
	.unless = ": ok",
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "Talos has not seen a healthy etcd on this node. Common reasons: the cluster is "
		 "not bootstrapped, the image is not pulled yet, or the member cannot join or "
		 "reach a majority.",
	.fix = "Read `talosctl service etcd` and `talosctl logs etcd`. Run `talosctl bootstrap` "
	       "only for a new cluster, on one node.",
    },
    {
	.title = "Talos has no address for etcd",
	.patterns = {"Waiting for etcd spec"},
	.severity = SEVERITY_WARNING,
	.cause = "Talos has not yet derived etcd's settings. If it lasts, usually no node address "
		 "is eligible.",
	.fix = "Compare `talosctl get nodeaddresses` with advertisedSubnets. The Pod and Service "
	       "subnets must not contain the node's address.",
    },
    {
	.title = "the Talos node is bootstrapped already",
	.patterns = {"AlreadyExists<text>etcd data directory is not empty",
		     "bootstrap<text>etcd data directory is not empty"},
	.cause = "The node has etcd data, so it rejects another bootstrap.",
	.fix = "If etcd is unhealthy, read `talosctl logs etcd`. To restore a snapshot, follow "
	       "Talos's disaster recovery guide.",
    },
    {
	.title = "the operator reports unavailable members",
	.patterns = {"EtcdMembersDegraded: <n> of <m> members are available",
		     "etcd cluster has quorum of", "EtcdMembers_UnhealthyMembers",
		     "CheckSafeToScaleCluster",
		     "can't update etcd pod configurations because scaling is currently unsafe",
		     "members are available, <name> {is unhealthy|has not started}"},
	.rank = RANK_WRAPPER,
	.cause = "OpenShift's etcd operator cannot confirm enough healthy members, and holds back "
		 "changes that could cost the quorum. That is normal briefly during an "
		 "installation or upgrade.",
	.commands = {CHECK_STATUS},
	.fix = "If it lasts, check that member's node and its Pod's log in openshift-etcd. Do not "
	       "restart other control plane nodes meanwhile.",
    },
    {
	.title = "an etcd static Pod is not running",
	.patterns = {"StaticPodsDegraded: pod<text>etcd-",
		     "MissingStaticPodControllerDegraded<text>etcd"},
	.rank = RANK_WRAPPER,
	.cause = "An etcd Pod of OpenShift is missing or not ready. That is normal for a short "
		 "time during a rollout.",
	.commands = {CHECK_STATUS},
	.fix = "If it lasts, check the kubelet and `crictl ps -a` on that node.",
    },
    {
	.title = "Talos reports an etcd failure",
	.patterns = {"controller failed<text>\"etcd.",
		     "service[etcd]({Failed|Waiting}): {Failed|Error|Runner}",
		     "task \"etcd\" failed"},
	.rank = RANK_WRAPPER,
	.cause = "Talos could not prepare or query etcd, or etcd exited and is being restarted.",
	.commands = {"talosctl service etcd", "talosctl logs etcd", "talosctl etcd members"},
	.fix = "Read etcd's last lines, and check on a healthy node that the failing node is still "
	       "a member.",
    },
    {
	.title = "Talos holds back the upgrade",
	.patterns = {"error validating etcd for upgrade",
		     "insufficient to maintain quorum if upgrade",
		     "all members must be {healthy|running} to perform an upgrade",
		     "only 1 etcd member found"},
	.cause = "Talos could not confirm that etcd keeps its quorum without this node: a member "
		 "is unhealthy, or there are fewer than three members.",
	.commands = {"talosctl etcd members", "talosctl etcd status"},
	.fix = "Repair the named member first. For a smaller cluster, save a snapshot and follow "
	       "Talos's upgrade guide.",
	.avoid = "--force, which skips this check.",
    },
    {
	.title = "OpenShift's etcd operator is degraded",
	.patterns = {"operator {etcd|openshift-etcd} {Degraded is True|Available is False|is "
		     "degraded|is not available}",
		     "{EtcdMembersController|EtcdEndpoints|ClusterMemberController|"
		     "ClusterMemberRemovalController|BootstrapTeardown|DefragController|"
		     "EtcdCertSignerController}Degraded:",
		     "{Installer|Revision|Script|TargetConfig}ControllerDegraded: <text>etcd-",
		     "{EtcdMembersController|EtcdEndpointsController|ClusterMemberController|"
		     "BootstrapTeardownController|DefragController}<name> reconciliation failed",
		     "giving up getting a cached client", "operator etcd is reporting a failure"},
	.unless = "degraded: false|degraded changed from true to false",
	.rank = RANK_STEP,
	.cause = "A controller of the etcd operator cannot finish its work. That is common during "
		 "an installation, or while a control plane node is down.",
	.commands = {"oc describe clusteroperator etcd", "oc get pods -n openshift-etcd -o wide"},
	.fix = "If it lasts, check the control plane nodes and the condition's message.",
    },
    {
	.title = "etcd-manager lacks healthy members",
	.patterns = {"unable to reach member etcdClusterPeerInfo",
		     "health-check unable to reach member",
		     "insufficient peers {in our gossip|to lift|to expand|to form}",
		     "etcd has unhealthy members", "unable to grpc-ping discovered peer",
		     "unexpected error from peer intercommunications",
		     "no members are actually running"},
	.rank = RANK_WRAPPER,
	.cause = "kOps's etcd-manager cannot reach a peer or its etcd. It makes no changes without "
		 "a majority.",
	.fix = "Check that every control plane instance runs and has its volume, and read "
	       "/var/log/etcd.log there.",
    },
    {
	.title = "etcd-manager finds no cluster",
	.patterns = {"must issue restore-backup command to proceed",
		     "no cluster spec set - must seed new cluster"},
	.cause = "etcd-manager got no member list, or has no cluster specification. The data may "
		 "be intact: etcd-manager also logs this when no member responds.",
	.fix = "Check the volumes, certificates and backup store first. Follow kOps's restore "
	       "guide only if the data is gone.",
    },
    {
	.title = "etcd-manager could not reconcile",
	.patterns = {"unexpected error running etcd cluster reconciliation loop",
		     "unable to attach master volumes", "etcdserver.go<line>error running etcd:"},
	.rank = RANK_STEP,
	.cause = "A step of kOps's etcd-manager failed, and it retries.",
	.fix = "Read the end of the line, and /var/log/etcd.log on each control plane node.",
    },
    {
	.title = "etcd-manager lacks this etcd version",
	.patterns = {"unknown etcd version <version>not found in"},
	.cause = "The etcd-manager image contains only certain versions of etcd.",
	.fix = "Use a version that this kOps release supports.",
    },
    {
	.title = "talosctl's node list does not fit",
	.patterns = {"expected a response with <n> node(s), got",
		     "etcd member ips <list> are not subset of control plane node ips"},
	.cause = "The health check found control plane nodes or addresses that differ from the "
		 "expected ones. etcd may be healthy.",
	.fix = "Compare --control-plane-nodes with `talosctl etcd members`. Look for a stale "
	       "member, or one that advertises another address.",
    },
    {
	.title = "Talos interrupted its wait for etcd",
	.patterns = {"service[etcd](Failed): Condition failed: context canceled"},
	.severity = SEVERITY_WARNING,
	.cause = "The service was stopped before it ran. `talosctl bootstrap` and a shutdown both "
		 "cause this.",
	.fix = "Read the following lines about the service.",
    },
    {
	.title = "Talos cannot bootstrap yet",
	.patterns = {"desc = bootstrap is not available yet", "desc = time is not in sync yet"},
	.cause = "The node is still installing or booting, or has not synchronized its clock.",
	.fix = "Retry. If it lasts, look for installation and NTP errors in `talosctl dmesg`.",
    },
    {
	.title = "the OpenShift member has lost its data",
	.patterns = {"dataDir has been destroyed and must be removed"},
	.severity = SEVERITY_FATAL,
	.cause = "The cluster lists this member as started, but its data directory is gone.",
	.fix = "Check that /var/lib/etcd is mounted. If the data is gone and a majority is "
	       "healthy, follow OpenShift's guide to replacing an unhealthy member.",
    },
    {
	.title = "the OpenShift node is not a member",
	.patterns = {"check operator logs for possible scaling problems"},
	.cause = "The Pod's peer URL is not in the member list: the operator has not added the "
		 "member, the member was removed, or the address changed.",
	.commands = {CHECK_MEMBERS},
	.fix = "Read the log of the Pod in openshift-etcd-operator.",
    },
    {
	.title = "OpenShift's etcd waits for its ports",
	.patterns = {"Waiting for ports 2379, 2380"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The start script waits until the previous etcd has released the ports. It logs "
		 "this at every start.",
	.fix =
	    "If the log stops at this line, find the process that holds the ports with `ss -tlnp`.",
    },
    {
	.title = "k0s keeps its etcd data",
	.patterns = {"already exist, not gonna run join process",
		     "etcd ca certs already exists, not gonna overwrite"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The controller has etcd files from an earlier start, and uses them.",
	.fix = "No action is needed, unless this node should join another cluster.",
    },
    {
	.title = "kOps cannot validate the cluster",
	.patterns = {"Cluster did not {validate|pass validation}",
		     "master not healthy after update", "has not yet joined cluster"},
	.rank = RANK_STEP,
	.cause = "The API is unreachable, or a node or system Pod is not ready. That is normal "
		 "while an instance is replaced.",
	.fix =
	    "If it lasts, read the kops-configuration and kubelet journals on the named machine. "
	    "If the API is down, read /var/log/etcd.log and /var/log/kube-apiserver.log.",
    },
};

const struct error_table errors_distributions = {rows, sizeof rows / sizeof *rows};
