/* Errors of RKE and Rancher. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "RKE's etcd hosts are not ready",
	.patterns = {"Failed to bring up Etcd Plane", "failed to check health for etcd host",
		     "failed to get /health for host"},
	.rank = RANK_WRAPPER,
	.cause = "RKE failed while it set up or checked the etcd hosts. If a health check failed, "
		 "blocked ports and certificates of an earlier cluster are common reasons.",
	.commands = {CHECK_STATUS},
	.fix = "Read `docker logs` of etcd, or of the helper container that the line names, on "
	       "each host.",
    },
    {
	.title = "RKE lacks a usable host",
	.patterns = {"Cluster must have at least one etcd plane host",
		     "Failed to set up SSH tunneling for", "Provisioning incomplete, host(s)",
		     "Can't retrieve Docker Info", "Failed to dial ssh using address",
		     "Couldn't clean up etcd node<text>Not able to reach"},
	.cause = "RKE cannot reach Docker on a host, or no node has the etcd role.",
	.fix = "Check the roles, SSH or the node agent, and the user's access to Docker.",
    },
    {
	.title = "RKE's port check failed",
	.patterns = {"is not able to connect to the following ports"},
	.cause = "The listed ports are unreachable: a firewall blocks them, the address is wrong, "
		 "or the container that should listen there has stopped.",
	.fix = "Check `docker ps -a` on the target, and open the ports between the nodes.",
    },
    {
	.title = "RKE would replace every etcd host",
	.patterns = {"Etcd plane nodes are replaced"},
	.cause = "No host of the previous etcd cluster is left in the configuration, so its data "
		 "would be lost.",
	.fix =
	    "Put the old hosts back and replace them one at a time, or follow RKE's restore guide.",
    },
    {
	.title = "RKE's comparison of the hosts' snapshots failed",
	.patterns = {"etcd snapshots are not consistent"},
	.cause = "RKE restores only if the snapshot has the same checksum on every etcd host. The "
		 "snapshot is missing or different on one host, or an etcd-checksum-checker "
		 "container from an earlier run still exists.",
	.fix = "Compare the file in /opt/rke/etcd-snapshots on each host. Give the name without a "
	       "path or .zip. If the files are equal, remove that container.",
    },
    {
	.title = "the snapshot lacks RKE's state file",
	.patterns = {"Unable to find statefile in snapshot",
		     "Could not extract state file from snapshot",
		     "Snapshot will be created without cluster state file"},
	.severity = SEVERITY_WARNING,
	.cause = "cluster.rkestate, which holds the certificates, is not in the snapshot, or the "
		 "snapshot was not found.",
	.fix = "Check the snapshot's name, and keep the cluster's own cluster.rkestate beside "
	       "cluster.yml.",
    },
    {
	.title = "an RKE component is not healthy",
	.patterns = {"Failed to bring up Control Plane", "Failed to verify healthcheck",
		     "[controlPlane] Failed to upgrade Control Plane"},
	.rank = RANK_WRAPPER,
	.cause = "RKE could not start or check a Kubernetes component. kube-apiserver also fails "
		 "when it cannot use etcd.",
	.fix = "Read `docker logs` of the named service and of etcd on that host.",
    },
    {
	.title = "Rancher's embedded cluster is not running",
	.patterns = {"k3s exited with:", "[FATAL] etcd exited", "[INFO] Waiting for k3s to start",
		     "Waiting for server to become available: <text>{127.0.0.1|localhost}:644"},
	.rank = RANK_WRAPPER,
	.cause = "The k3s or etcd inside Rancher's container has stopped or is still starting. The "
		 "line does not say why.",
	.fix = "Read the earlier lines and /var/lib/rancher/k3s.log in the container. Copy that "
	       "volume before any repair.",
    },
    {
	.title = "Rancher waits for a node",
	.patterns = {"waiting for at least one control plane, etcd",
		     "Waiting for etcd{,| and} controlplane",
		     "error applying plan -- check rancher-system-agent",
		     "refreshing etcd restore state", "Waiting to register with Kubernetes",
		     "etcd member removal is currently in progress",
		     "{Failing|failed} {etcd|bootstrap} machine(s)",
		     "waiting for {plan to be applied|viable init node|agent to check in|kubelet "
		     "to update|bootstrap etcd|probes: kube|all etcd machines|cluster agent to "
		     "connect|join url}",
		     "{rkecluster|[planner]}<text>waiting for {etcd|node ref|noderef}"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "A provisioning step has not finished: a role has no node yet, or a node has not "
		 "completed its plan.",
	.fix = "If it lasts, read the journals of rancher-system-agent and of rke2-server or k3s "
	       "on that node. With RKE1, read the log of its rancher-agent container.",
    },
    {
	.title = "Rancher has no etcd machine left",
	.patterns = {"rkecontrolplane was already initialized but no etcd machines exist"},
	.cause = "All etcd machines of an existing cluster are gone, and Rancher does not start an "
		 "empty cluster in its place.",
	.fix = "Keep the snapshots and the server token, and follow Rancher's guide to restoring "
	       "from a snapshot.",
    },
    {
	.title = "an RKE snapshot container failed",
	.patterns = {"Failed to take one-time snapshot", "Failed to run certificate bundle",
		     "failed to run backup server container", "rolling snapshot container failed"},
	.rank = RANK_WRAPPER,
	.cause = "A helper container exited with an error, so the snapshot or certificate bundle "
		 "may be missing.",
	.fix = "Read the container's output in the line or with `docker logs`, and check "
	       "/opt/rke/etcd-snapshots on that host.",
    },
    {
	.title = "RKE cannot copy the snapshot between hosts",
	.patterns = {"Failed to download etcd snapshot from backup server",
		     "from backup server<text>:2379: {connect|getsockopt}: connection refused"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "During a restore etcd is stopped, and a helper container serves the snapshot on "
		 "port 2379. The download from it failed.",
	.fix = "Check that the named host has the snapshot, and read `docker logs "
	       "etcd-Serve-backup` there.",
    },
    {
	.title = "Rancher's probe has no CA file",
	.patterns = {"error loading CA cert for probe",
		     "error while appending ca cert to pool for probe"},
	.rank = RANK_ROOT_CAUSE,
	.severity = SEVERITY_WARNING,
	.cause = "rancher-system-agent cannot read a certificate that is written when the "
		 "component first starts. That is normal during provisioning.",
	.fix = "If it lasts, read the journal of rke2-server or k3s on that node.",
    },
    {
	.title = "a node still uses the etcd machine",
	.patterns = {"was still joined to deleting etcd machine"},
	.severity = SEVERITY_WARNING,
	.cause = "Rancher delays the deletion while another node uses this machine as its server.",
	.fix = "Read the journal of rancher-system-agent on the first machine that the line names.",
    },
};

const struct error_table errors_rancher = {rows, sizeof rows / sizeof *rows};
