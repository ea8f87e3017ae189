/* Errors of kubeadm and of Ansible installers such as Kubespray. */
#include "shell/explain/errors.h"

#define FAILED_TO "{failed to|fail to|unable to|could not|couldn't|cannot|can't|can not}"

static const struct known_error rows[] = {
    {
	.patterns = {"/var/lib/etcd is not empty", "DirAvailable-<path>etcd<path> is not empty"},
	.cause = "kubeadm requires an empty data directory. This directory holds an earlier "
		 "member's data, or only lost+found on a new volume.",
	.commands = {"etcdscope open /var/lib/etcd"},
	.fix = "Find out what it holds. If no member uses it, move it aside and keep it.",
    },
    {
	.title = "the program's etcd health check failed",
	.patterns = {"error execution phase check-etcd", "etcd cluster is not healthy",
		     "timeout waiting for etcd cluster to be available",
		     "error syncing endpoints with etc", "Failed to sync etcd endpoints",
		     "etcd pod \"<name>\" is not ready", "[etcd] Attempt timed out",
		     "[etcd] Attempt failed with error"},
	.rank = RANK_WRAPPER,
	.cause = "The program could not confirm that etcd is healthy. A listed member may be down "
		 "or unreachable, or its certificates may not match.",
	.commands = {CHECK_STATUS},
	.fix = "Check each listed member from this node, and read the log of any member that does "
	       "not respond.",
	.demos = {12},
    },
    {
	.title = "kubeadm finds no etcd endpoints",
	.patterns = {"could not retrieve the list of etcd endpoints",
		     "is missing the \"kubeadm.kubernetes.io/etcd.advertise-client-urls\""},
	.cause = "kubeadm reads the endpoints from an annotation of the etcd Pods. It could not "
		 "list the Pods, or found no annotation.",
	.fix = "Check the Pods with component=etcd in kube-system. An external etcd must be named "
	       "in the kubeadm-config ConfigMap.",
    },
    {
	.title = "a step of kubeadm's upgrade failed",
	.patterns = {"fatal error when trying to upgrade the etcd cluster",
		     "static Pod hash for component etcd",
		     "fatal error upgrading local etcd cluster", "[upgrade/etcd] Failed to",
		     "fatal error rolling back local etcd", "couldn't recover etcd database",
		     "failed to retrieve the current etcd version",
		     "couldn't upgrade control plane"},
	.rank = RANK_WRAPPER,
	.cause = "kubeadm could not query or replace a control plane component. If it had changed "
		 "a manifest, it tries to roll back.",
	.commands = {CHECK_STATUS},
	.fix = "Read the logs of the kubelet and of the component that the output names. Keep the "
	       "backups in /etc/kubernetes/tmp.",
    },
    {
	.title = "the node has static Pod manifests already",
	.patterns = {"manifests/etcd.yaml already exists",
		     "ERROR FileAvailable--etc-kubernetes-manifests"},
	.cause = "kubeadm has run on this node before.",
	.fix = "Check whether the node belongs to a cluster. Save a snapshot before any `kubeadm "
	       "reset`, which deletes the member's data.",
    },
    {
	.title = "kubeadm chose another etcd version",
	.patterns = {"could not find officially supported version of etcd",
		     "the desired etcd version<text>Skipping etcd upgrade"},
	.severity = SEVERITY_HARMLESS,
	.cause = "kubeadm has no newer etcd version listed for this Kubernetes version. It uses "
		 "the nearest one, or keeps the installed one.",
	.fix = "No action is needed.",
    },
    {
	.title = "kubeadm cannot check the external etcd",
	.patterns = {"ExternalEtcdVersion]", "couldn't parse external etcd version"},
	.rank = RANK_WRAPPER,
	.cause = "An endpoint's /version gave no usable response, or a version that kubeadm does "
		 "not accept.",
	.commands = {"curl --cacert CA --cert CERTIFICATE --key KEY https://HOST:2379/version"},
	.fix =
	    "Check the scheme, port and certificate files under etcd.external, and any HTTP proxy.",
    },
    {
	.title = "kubeadm cannot use a certificate",
	.patterns =
	    {"ExternalEtcdClientCertificates]", "couldn't load external etcd's",
	     "failure loading {etcd|certificate for etcd|key for etcd|apiserver-etcd-client}",
	     "error execution phase certs/{etcd|apiserver-etcd}",
	     "certificate {etcd/|apiserver-etcd-client}<name> {is invalid|not signed by}",
	     "{etcd-ca|external-etcd}<text>does not include the required certificate",
	     "failed to load existing certificate <~>etcd", "!MISSING! {etcd|apiserver-etcd}",
	     "[ERROR FileExisting--etc-kubernetes-pki-etcd"},
	.rank = RANK_WRAPPER,
	.cause = "A certificate or key for etcd is missing on this node, has expired, or does not "
		 "fit the CA or the node's names. kubeadm does not manage the certificates of an "
		 "external etcd.",
	.fix = "Check the named file. Every control plane node needs the same etcd CA, but its own "
	       "server and peer certificates.",
    },
    {
	.title = "the control plane did not start in time",
	.patterns = {"error execution phase wait-control-plane",
		     "couldn't initialize a Kubernetes cluster",
		     "[kubelet-check] Initial timeout of", "The API server is not healthy after",
		     "kube-apiserver is not healthy after", "apiserver process never appeared",
		     "apiserver healthz never reported healthy", "Bootstrap failed to complete",
		     "error while checking pod status: timed out",
		     "It seems like the kubelet isn't running or healthy",
		     "The kubelet is not healthy after",
		     "[kubelet-check] The HTTP call equal to <url>connection refused",
		     "{failed|error} waiting for <~>Kubernetes API"},
	.rank = RANK_WRAPPER,
	.cause = "The installer did not see a healthy kubelet or kube-apiserver in time. The line "
		 "does not show whether etcd is involved.",
	.commands = {"journalctl -u kubelet", "crictl ps -a"},
	.fix = "If there are no containers, read the kubelet's log. If containers exit, read their "
	       "logs, starting with etcd's. If all are running, check the control plane address "
	       "and its load balancer.",
    },
    {
	.title = "the installer's etcd health check failed",
	.patterns = {"FAILED<text>Check if etcd cluster is healthy",
		     "FAILED!<text>etcdctl<text>health", "FAILED - RETRYING<text>etcd<text>health",
		     "Failed to exec command<text>etcdctl<text>health",
		     "FAILED - RETRYING<text>wait for etcd"},
	.rank = RANK_WRAPPER,
	.cause = "The check failed; a few retries are normal while members start. Either etcd is "
		 "unhealthy, or the check has the wrong address, certificates or etcdctl.",
	.commands = {CHECK_STATUS},
	.fix = "Read the task's stderr, then `journalctl -u etcd` on each etcd host. Check ports "
	       "2379 and 2380.",
    },
    {
	.title = "an Ansible task failed",
	.patterns = {"]: FAILED! =>", "FAILED - RETRYING:", "failed: [<host>] (item=",
		     "The conditional check '<text>' failed", "failed: [<~>] => "},
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "Ansible stopped at a task, or is retrying it. The reason is in the result's msg "
		 "and stderr fields.",
	.fix = "Read those fields (-vvv shows more). If the task starts or queries etcd, read "
	       "`journalctl -u etcd` on that host.",
    },
    {
	.title = "an Ansible variable is undefined",
	.patterns = {"includes an option with an undefined variable", "AnsibleUndefinedVariable",
		     "{dict object|HostVarsVars object}' has no attribute"},
	.is_universal = true,
	.cause = "The playbook uses a variable, group, host fact or result that is not defined.",
	.fix = "Find out where the missing value should come from: the inventory, a skipped task, "
	       "or a host that was unreachable or left out by --limit.",
    },
    {
	.title = "the playbook lacks a certificate file",
	.patterns = {"{FAILED!|failed: [}<text>{/ssl/etcd|/etcd/ssl}<text>{Cannot stat|file not "
		     "found|Could not find or access}",
		     "{file not found: |Could not find or access '|Source }/etc/ssl/etcd/"},
	.cause = "A certificate that the task copies was not generated, or is not on this host.",
	.fix = "Compare the files on the first etcd host with the inventory's host names, and "
	       "check the earlier certificate tasks.",
    },
    {
	.title = "a phase of kubeadm failed",
	.patterns = {"error execution phase ", "[upgrade/<~>] FATAL",
		     "[preflight] Some fatal errors occurred",
		     "[ERROR {ControlPlaneNodesReady|CreateJob|APIServerHealth|CRI}]",
		     "failed to {init|join} node with kubeadm",
		     "kubeadm {init|join|upgrade} {failed|error}", "failed to apply state kubeadm"},
	.rank = RANK_STEP,
	.cause = "kubeadm stopped at a phase or check. The reason follows in this line or the next "
		 "ones.",
	.fix = "Give those lines to `etcdscope why`; --v=5 shows more.",
    },
    {
	.title = "a control plane port is in use",
	.patterns = {"ERROR Port-{6443|102}<port>is in use"},
	.cause = "Another process listens on that port: a component of an earlier kubeadm run, "
		 "another Kubernetes distribution or a load balancer.",
	.commands = {"ss -tlnp"},
	.fix = "Check whether the node belongs to a cluster. Save a snapshot before any `kubeadm "
	       "reset`, which deletes the member's data.",
    },
    {
	.title = "kubeadm reset may leave the member listed",
	.patterns = {"[reset] No kubeadm config, using etcd pod spec",
		     "[reset] No etcd config found"},
	.severity = SEVERITY_WARNING,
	.cause = "kubeadm has no cluster configuration or finds no local etcd, so it does not "
		 "remove a member from the cluster.",
	.commands = {CHECK_MEMBERS},
	.fix = "If this node was a member, check the member list on another control plane node.",
    },
    {
	.title = "kubeadm waits for the control plane",
	.patterns = {"waiting for the control plane to become ready",
		     "Waiting for the kubelet to boot up the control plane"},
	.rank = RANK_STEP,
	.severity = SEVERITY_HARMLESS,
	.cause = "kubeadm waits for the kubelet to start etcd and kube-apiserver. That normally "
		 "takes under a minute once the images have been pulled.",
	.commands = {"journalctl -u kubelet", "crictl ps -a"},
	.fix = "If it lasts, read the log of the first container that exits.",
    },
    {
	.title = "the cluster has no shared endpoint",
	.patterns = {"doesn't have a stable controlPlaneEndpoint"},
	.cause = "kubeadm adds control plane nodes only if controlPlaneEndpoint is set. No etcd "
		 "member was added.",
	.fix = "Follow kubeadm's guide to highly available clusters.",
    },
    {
	.title = "Ansible cannot reach the host",
	.patterns = {"]: UNREACHABLE! =>"},
	.rank = RANK_ROOT_CAUSE,
	.is_generic = true,
	.cause = "Ansible's connection to the host failed, so the task did not run there.",
	.fix = "Check SSH access with the inventory's address and user.",
    },
    {
	.title = "Kubespray needs an odd number of etcd hosts",
	.patterns = {"etcd<~>length is not divisibleby 2"},
	.unless = "evaluated_to\": true",
	.cause = "The etcd group is empty or has an even number of hosts. An even number of hosts "
		 "tolerates no more failures than the odd number below it.",
	.fix = "List 1, 3 or 5 hosts. To replace a member, follow Kubespray's guide to adding and "
	       "removing nodes.",
    },
    {
	.title = "a hook of the etcd charm failed",
	.patterns = {"etcd/<unit>hook failed:", "unit.etcd/<~>Hook error"},
	.rank = RANK_STEP,
	.cause = "Juju could not complete the named step on this unit.",
	.fix = "Read the traceback in `juju debug-log` for that unit.",
    },
    {
	.title = "etcd could not be installed",
	.patterns = {"error {downloading|installing} <~>etcd",
		     "dpkg: error processing package etcd",
		     FAILED_TO " {download|install} {etcd|the etcd}"},
	.unless = "snapshot|backup|cert|chart|operator",
	.rank = RANK_STEP,
	.cause = "Fetching or installing etcd failed. A package's installation can also fail "
		 "because the service does not start.",
	.fix = "Read the lines before this one. Check the version, the architecture and access to "
	       "the download site.",
    },
};

const struct error_table errors_installers = {rows, sizeof rows / sizeof *rows};
