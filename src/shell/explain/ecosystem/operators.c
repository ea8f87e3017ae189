/* Errors of Cluster API, etcd operators and Helm charts. */
#include "shell/explain/errors.h"

#define FAILED_TO "{failed to|fail to|unable to|could not|couldn't|cannot|can't|can not}"

static const struct known_error rows[] = {
    {
	.title = "Cluster API cannot confirm etcd's health",
	.patterns =
	    {"pass etcd health check", "Etcd{Member|Cluster}{InspectionFailed|Unhealthy}",
	     "Etcd{Member|Cluster}Healthy condition is {false|unknown}",
	     "Failed to connect to the etcd pod on",
	     "could not establish a connection to {any etcd node|the etcd leader|etcd members}",
	     "are reporting {etcd member errors|unknown etcd member status}",
	     "Waiting for control plane to pass preflight checks<text>etcd",
	     "{Failed to|unable to} <~>hosting the etcd"},
	.rank = RANK_WRAPPER,
	.cause = "The control plane controller found an unhealthy member, or cannot reach it "
		 "through kube-apiserver's port forwarding. Until that is resolved, the controller "
		 "does not scale or upgrade the cluster.",
	.commands = {"clusterctl describe cluster NAME --show-conditions all"},
	.fix = "Check that Machine's Node and etcd Pod in the workload cluster.",
    },
    {
	.title = "the members do not match the machines",
	.patterns = {"etcd member <name>does not have a corresponding machine",
		     "hosted on this Machine is not included",
		     "control plane {nodes|machines}, but <n> etcd members",
		     "Etcd members do not match Machines", "Missing etcd member",
		     "etcd leader is reported as <text>find a corresponding Node"},
	.unless = "missing etcd member id|missing etcd member name|missing etcd member dir",
	.cause = "etcd lists a member without a machine, or the reverse. A join or removal is in "
		 "progress or was interrupted.",
	.commands = {CHECK_MEMBERS},
	.fix =
	    "Compare the member list with the control plane Nodes, and read the controller's log.",
    },
    {
	.title = "the program reports a lost quorum",
	.patterns = {"failed to reconcile: lost quorum", "all etcd pods are dead",
		     "Majority is down<text>etcd",
		     "etcd {quorum lost|quorum is lost|has lost quorum|lost quorum}",
		     "No backup exist for a disaster recovery"},
	.cause = "The program sees fewer than a majority of the members. They are down, or it "
		 "cannot reach them.",
	.commands = {CHECK_STATUS},
	.fix = "Keep all data and backups, and try to bring the members back. Follow the program's "
	       "restore guide only if they cannot return.",
	.demos = {9},
    },
    {
	.title = "a controller could not reconcile",
	.patterns =
	    {"failed to reconcile", "Reconciler error", "skip reconciliation: running (",
	     "failed to update members:", "ignore failed cluster",
	     "cluster failed to {setup|be created}", "error syncing '<name>': handler",
	     "error syncing key (", "{cluster failed|sync failed}: <text>etcd",
	     FAILED_TO
	     " {create|get|update|deploy|delete} etcd {pod|statefulset|service|cluster resource}",
	     "{failed to create|error creating} etcd cluster"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause =
	    "A controller could not bring its resource to the desired state, or waits for Pods.",
	.fix = "Read the end of the line, and the events and logs of the resource's Pods.",
    },
    {
	.title = "Bitnami's start script cannot join the cluster",
	.patterns = {"Cluster not healthy, not adding self to cluster", "Cluster not responding!",
		     "Disaster recovery is disabled, the cluster {will try|cannot be}",
		     "Failed to add self to cluster", "There are no enough active endpoints"},
	.severity = SEVERITY_WARNING,
	.cause = "The Pod expects a running cluster. Too few members pass the script's health "
		 "check, or they did not add this Pod as a member.",
	.commands = {CHECK_STATUS},
	.fix = "If the other members are healthy, check this Pod's DNS, certificates and root "
	       "password. Otherwise read their logs. Keep the volumes; initialClusterState=new is "
	       "only for a cluster that has never run.",
    },
    {
	.title = "the headless Service lacks addresses",
	.patterns = {"Headless service domain does not have an IP per initial member"},
	.severity = SEVERITY_FATAL,
	.cause = "DNS does not return one address for each member: a Pod is not scheduled, or the "
		 "cluster domain is wrong.",
	.fix = "Check for Pending Pods, the chart's clusterDomain, and cluster DNS.",
    },
    {
	.title = "Bitnami's start script finds no snapshot",
	.patterns = {"There was no snapshot to restore"},
	.severity = SEVERITY_FATAL,
	.cause = "A restore is configured, or disaster recovery has begun, but the snapshot volume "
		 "lacks the file.",
	.fix = "Check the volume and the file name. Copy the data volumes first: disaster recovery "
	       "deletes the data directory once it finds a snapshot.",
    },
    {
	.title = "Bitnami's image needs a password",
	.patterns = {"The ETCD_ROOT_PASSWORD environment variable is empty"},
	.severity = SEVERITY_FATAL,
	.cause =
	    "The image does not start until authentication is configured or explicitly disabled.",
	.fix = "Set ETCD_ROOT_PASSWORD.",
    },
    {
	.title = "the start script lacks its member file",
	.patterns = {"{/member_id|/new_member_envs|/member_removal.log}: No such file",
		     "Member ID wasn't properly stored", "/member_id': No such file"},
	.rank = RANK_ROOT_CAUSE,
	.cause =
	    "The chart's start script expects a file that it writes when the Pod joins or leaves. "
	    "That step did not finish, or the data comes from a restore or another chart version.",
	.commands = {CHECK_MEMBERS},
	.fix = "Check whether the Pod is in the member list, and read the chart's upgrade notes. "
	       "Keep the volumes.",
    },
    {
	.title = "Bitnami's script finds a stale member",
	.patterns = {"The remote {member|cluster} ID is different from the local"},
	.cause = "The Pod's data belongs to a removed member or another cluster. The script "
		 "deletes that data and joins again.",
	.commands = {CHECK_MEMBERS},
	.fix =
	    "Check that the running cluster has the data you expect before restarting other Pods.",
    },
    {
	.title = "a Helm operation failed",
	.patterns = {"{pre-upgrade|post-install|pre-install} hooks failed",
		     "{Error:|Helm} {UPGRADE|INSTALLATION} FAILED:"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause =
	    "Helm could not render or apply the chart, or its hooks or Pods did not become ready.",
	.fix = "Read the end of the line, the hook Pod's log and the chart's upgrade notes. Keep "
	       "the volumes.",
    },
    {
	.title = "the StatefulSet field cannot change",
	.patterns = {"updates to statefulset spec for fields other than"},
	.is_universal = true,
	.cause = "The update changes an immutable field, such as the selector or the volume claim "
		 "template.",
	.fix = "Keep the old value, or follow the chart's upgrade notes.",
    },
    {
	.title = "Bitnami's upgrade hook cannot list the members",
	.patterns = {"Unable to list members, are all members healthy"},
	.cause = "The pre-upgrade Job cannot query etcd: no cluster runs yet, it has no quorum, or "
		 "the Job's credentials or network access do not work.",
	.commands = {CHECK_MEMBERS},
	.fix = "Check the Pods and the root password. Tools that apply rendered manifests run this "
	       "Job on a first installation too.",
    },
    {
	.title = "the chart needs the current password",
	.patterns = {"You must provide your current passwords when upgrading"},
	.cause = "The chart would generate a new password, which the stored data would not accept.",
	.fix = "Pass the password from the existing Secret, as the message shows.",
    },
};

const struct error_table errors_operators = {rows, sizeof rows / sizeof *rows};
