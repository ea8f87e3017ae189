/* Errors of the container runtimes, kubelets and service managers that run etcd and its clients. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the image cannot be pulled",
	.patterns =
	    {"failed to pull image", "ImagePullBackOff", "ErrImagePull", "Back-off pulling image",
	     "manifest for <image> not found", "pull access denied", "no matching manifest for",
	     "Can't pull Docker image", "Error pulling image", "failed to pull and unpack image",
	     "Get "
	     "<quote>https://{registry-1.docker.io|k8s.gcr.io|registry.k8s.io|quay.io|gcr.io}/"
	     "v<path>{timeout|connection refused|while waiting for connection}",
	     "failed to resolve reference \""},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The runtime could not fetch the image: the tag does not exist for this platform, "
		 "the registry is unreachable or needs credentials, or the disk is full.",
	.fix = "Check the image name, and pull it by hand on that node.",
    },
    {
	.title = "the Pod has no volume",
	.patterns = {"unbound immediate PersistentVolumeClaims", "volume node affinity conflict",
		     "pod has unbound PersistentVolumeClaims",
		     "no persistent volumes available for this claim",
		     "didn't find available persistent volumes"},
	.is_universal = true,
	.cause =
	    "The Pod cannot be scheduled, because its claim has no volume that a node can use.",
	.fix = "Check `kubectl describe pvc` and the StorageClass. Do not delete a claim that "
	       "holds data.",
    },
    {
	.title = "a probe of the Pod failed",
	.patterns = {"Liveness probe failed", "Readiness probe failed", "Startup probe failed",
		     "failed liveness probe", "\"Probe failed\" probeType", "failed startup probe",
		     "{Liveness|Readiness} probe errored",
		     "probe failed: Get <url>:2381/<text>{context deadline exceeded|Client.Timeout "
		     "exceeded while awaiting headers}"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "The container did not pass its health check, or the probe could not run. An etcd "
		 "member fails the check while it starts, has no leader, is slow or has an alarm. "
		 "Status 404 means that the probe's path is wrong.",
	.commands = {"kubectl describe pod POD"},
	.fix = "Read the container's log at that time. If it shows no problem, check the probe's "
	       "path, port, scheme and timeout.",
    },
    {
	.title = "the Pod's volume cannot be mounted",
	.patterns = {"MountVolume.<step> failed for volume",
		     "Unable to {attach or mount|mount} volumes", "Multi-Attach error",
		     "AttachVolume.Attach failed"},
	.rank = RANK_WRAPPER,
	.is_universal = true,
	.cause = "The kubelet could not attach or mount a disk, Secret, ConfigMap or host path. It "
		 "retries.",
	.commands = {"kubectl describe pod POD"},
	.fix = "Check that the named volume exists and is not attached elsewhere.",
    },
    {
	.title = "the Secret does not exist",
	.patterns = {"{secret|secrets} \"<name>\" not found"},
	.is_generic = true,
	.cause = "The named Secret is not in this namespace.",
	.fix = "Check the name and namespace, and the job or step that should create it.",
    },
    {
	.title = "a container exited",
	.patterns = {"CrashLoopBackOff", "etcd<name> exited with code {1|2}",
		     "reached <~>backoff limit", "BackoffLimitExceeded",
		     "Exited ({1|2|137|255}) <text>etcd", "etcd<~> 0/{1|2} {Error|Init:Error}",
		     "container not found (\"etcd\")", "restarting failed container"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The container exited or was killed. The reason is in the log of that run.",
	.commands = {"kubectl logs --previous POD",
		     "crictl ps -a  # on the node, if the API is down"},
	.fix = "Give that log to `etcdscope why`. If kube-apiserver and etcd both restart, start "
	       "with etcd.",
    },
    {
	.title = "the container ran out of memory",
	.patterns = {"OOMKilled"},
	.unless = "\"oomkilled\": "
		  "false|\"oomkilled\":false|oomkilled:false|oomkilled=false|oomkilled: false",
	.is_universal = true,
	.cause = "The kernel killed the container at its memory limit, or because the node ran out "
		 "of memory.",
	.fix = "Compare the container's memory usage with its limit and the node's memory. etcd's "
	       "memory grows with the database, large range requests and watchers.",
    },
    {
	.title = "Docker's health check of etcd fails",
	.patterns = {"container <~>etcd<~> is unhealthy",
		     "dependency failed to start: container <~>etcd"},
	.rank = RANK_WRAPPER,
	.cause = "etcd has exited or is not ready, or the check itself cannot run: current images "
		 "have no shell or curl.",
	.commands = {"docker logs CONTAINER", "docker inspect CONTAINER  # State.Health"},
	.fix = "Read etcd's log and the check's output.",
    },
    {
	.title = "the image lacks the command",
	.patterns = {"exec: \"{sh|bash|/bin/sh|/bin/bash|curl|tar}\": {executable file not "
		     "found|stat /bin}"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The program is not installed in the image. The etcd project's current images "
		 "have no shell, curl or tar.",
	.fix = "In an etcd container, run etcdctl directly, and use a volume to exchange files.",
    },
    {
	.title = "the container runtime reports a failure",
	.patterns = {"Error response from daemon", "OCI runtime {create|exec} failed",
		     "{CreateContainer|CreateContainerConfig|RunContainer|CreatePodSandbox}Error",
		     "Failed to {create|start} [<name>] container", "Error syncing pod",
		     "Failed to create pod sandbox", "Cannot connect to the Docker daemon",
		     "from runtime service failed"},
	.unless = "crashloopbackoff",
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The runtime or the kubelet could not create, start or use the container.",
	.fix = "Read the end of the line, and the runtime's journal on that node.",
    },
    {
	.title = "the container's name or port is taken",
	.patterns = {"container name <name> is already in use",
		     "is in use: container already exists", "port is already allocated",
		     "{failed to bind host port|Error starting userland proxy|Ports are not "
		     "available}<text>address already in use"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "Another container or process has this name or host port.",
	.commands = {"docker ps -a"},
	.fix = "Use another name or port. Before removing the other container, check where its "
	       "data is.",
    },
    {
	.title = "the static Pod manifest is invalid",
	.patterns = {"process manifest file<text>etcd", "etcd.yaml: couldn't parse as pod"},
	.cause = "The kubelet cannot read or parse the named file in its manifests directory.",
	.fix = "If it is etcd's manifest, correct it. Move any other file, such as a backup, out "
	       "of that directory.",
    },
    {
	.title = "a service has stopped",
	.patterns = {".service{: Main process exited|: Failed with result| failed|: Scheduled "
		     "restart|: Start request repeated| entered failed|: Unit entered failed| has "
		     "failed|: start operation timed out|: Control process exited}",
		     "systemd<~>: {Failed to start|Dependency failed for} ",
		     "Failed to start {Kubernetes API Server|Lightweight Kubernetes|Rancher "
		     "Kubernetes Engine|Flanneld}",
		     "Active: {failed|activating (auto-restart)} (Result",
		     "Service snap.<~> is not running", "Unable to {start|restart} service ",
		     "(code=exited, status={1|2}", "microk8s is not running"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "The service exited or did not become ready. The reason is in its own log lines.",
	.commands = {"journalctl -u SERVICE -n 200 | etcdscope why"},
	.fix = "Read the last error before this line.",
    },
    {
	.title = "systemd has not read the changed unit",
	.patterns = {"changed on disk. Run 'systemctl daemon-reload'"},
	.severity = SEVERITY_WARNING,
	.is_generic = true,
	.cause = "The unit file was edited, and systemd still uses the old one.",
	.fix = "Run `systemctl daemon-reload`, and restart one member at a time.",
    },
    {
	.title = "the unit file is invalid",
	.patterns = {"has a bad unit file setting",
		     ".service:<line>{Missing '='|Unknown lvalue|Unknown key name|Assignment "
		     "outside of section}",
		     "Ignoring invalid environment assignment"},
	.is_universal = true,
	.cause = "systemd rejects or ignores a line of the unit or its environment file. A setting "
		 "is misspelt or too new for this systemd, or a continuation line is broken.",
	.commands = {"systemd-analyze verify UNIT"},
	.fix = "Correct the line, and run `systemctl daemon-reload`.",
    },
    {
	.title = "the package is not available",
	.patterns = {"{No package|Unable to locate package|No match for argument:|Unable to find a "
		     "match:} etcd",
		     "Package 'etcd' has no installation candidate", "No package matching 'etcd"},
	.cause = "The enabled repositories have no package of this name.",
	.fix = "On current Debian and Ubuntu install etcd-server and etcd-client. Elsewhere use "
	       "etcd's release archive.",
    },
    {
	.title = "the Pod cannot be scheduled",
	.patterns = {"nodes are available: "},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "No node meets the Pod's requirements. The line counts the nodes by reason.",
	.fix = "Compare those reasons with the Pod's requests, tolerations and anti-affinity, "
	       "which may need one node per member.",
    },
    {
	.title = "the Pod's sandbox was recreated",
	.patterns = {"Pod sandbox changed, it will be killed and re-created"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause =
	    "The kubelet restarts the Pod, as is normal after a reboot or a failed network set-up.",
	.fix = "If control plane Pods restart in this way every few minutes, compare SystemdCgroup "
	       "in containerd's configuration with the kubelet's cgroupDriver.",
    },
    {
	.title = "a lifecycle hook failed",
	.patterns = {"FailedPreStopHook", "FailedPostStartHook", "PreStop hook failed"},
	.rank = RANK_STEP,
	.is_generic = true,
	.cause = "The container's hook command failed. Some etcd charts remove the member in a "
		 "preStop hook.",
	.fix = "Read the event's message. For etcd, check whether the member is still listed.",
    },
    {
	.title = "a wait timed out in Kubernetes tooling",
	.patterns = {"timed out waiting for the condition"},
	.rank = RANK_STEP,
	.is_universal = true,
	.cause = "kubeadm, kubectl, Helm or a controller gave up waiting for something to become "
		 "ready. The text before this message names the step.",
	.fix = "Read the events and logs of what it waited for.",
    },
    {
	.title = "the Pod was evicted",
	.patterns = {"The node was low on resource: "},
	.is_universal = true,
	.cause = "The kubelet stopped the Pod because the node lacked memory or disk space.",
	.fix = "Free the named resource on the node, and check the Pod's resource requests.",
    },
    {
	.title = "a security policy rejects the Pod",
	.patterns =
	    {"unable to validate against any {security context constraint|pod security policy}",
	     "is forbidden: violates PodSecurity", "container has runAsNonRoot and image"},
	.is_universal = true,
	.cause = "The Pod's user, volumes or privileges are not allowed in this namespace.",
	.fix = "Adjust the chart's security context to the policy.",
    },
    {
	.title = "systemd has no usable etcd unit",
	.patterns = {"etcd<~>.service {does not exist|is masked|not loaded}"},
	.cause = "The unit is not installed, or is masked. kubeadm and most distributions run etcd "
		 "as a Pod or inside their own service.",
	.fix = "Check `systemctl list-unit-files` and `crictl ps -a`.",
    },
    {
	.title = "SELinux denied etcd access",
	.patterns = {"avc: denied<text>comm=\"etcd\""},
	.unless = "permissive=1",
	.cause = "The policy does not allow this access, usually because a directory has the wrong "
		 "label.",
	.fix = "Check `ls -Z`. Relabel the directory, or mount it into the container with :Z.",
    },
    {
	.title = "etcd is blocked in the kernel",
	.patterns = {"task etcd:<pid> blocked for more than"},
	.cause =
	    "A thread has been blocked in the kernel for the time shown, usually for the disk.",
	.fix = "Check the disk or storage network, and the rest of `dmesg`.",
    },
    {
	.title = "a script lacks a variable",
	.patterns = {": unbound variable"},
	.is_generic = true,
	.cause = "The script uses a variable that is not set.",
	.fix = "Set the named variable. With a Helm chart, check that you use the image that the "
	       "chart was released with.",
    },
    {
	.title = "the etcd binary is missing",
	.patterns = {"etcd must be in your PATH",
		     "fork/exec <path>/etcd: no such file or directory",
		     "No such file or directory: {b|}'<~>/bin/etcd'"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "The program tries to run etcd, but there is no etcd binary at that path.",
	.fix = "Install etcd and add it to PATH. For envtest, set KUBEBUILDER_ASSETS.",
    },
    {
	.title = "the service is still starting",
	.patterns = {"Active: activating (start) since"},
	.rank = RANK_STEP,
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "The service has not reported that it is ready. etcd reports that only once a "
		 "majority of its members are connected.",
	.commands = {"journalctl -u SERVICE -n 200 | etcdscope why"},
	.fix = "Read the service's log. If the service is etcd and the log shows repeated "
	       "elections, start the other members.",
    },
    {
	.title = "the Pod's network was not set up",
	.patterns = {"NetworkPlugin cni failed to", "failed to {setup|destroy} network for sandbox",
		     "cni {plugin not initialized|config uninitialized}"},
	.unless = "etcdserver|etcd cluster|:2379|x509|clusterinformation",
	.is_universal = true,
	.cause = "The network plugin is not installed or did not complete the request. Some "
		 "plugins depend on etcd or kube-apiserver.",
	.fix = "Read the log of the plugin's agent on that node.",
    },
    {
	.title = "the etcd Pod is not ready",
	.patterns = {"etcd<~> 0/{1|2} {Pending|Running|ContainerCreating|Init:0}",
		     "container \"etcd\" in pod <name> is waiting to start",
		     "containers with unready status: [etcd", "pod etcd-<text> is not ready"},
	.rank = RANK_STEP,
	.severity = SEVERITY_WARNING,
	.cause = "The Pod waits for a node, volume, image or init container, or runs and fails its "
		 "readiness probe.",
	.commands = {"kubectl describe pod POD", "kubectl logs POD"},
	.fix = "Give the Pod's events or log to `etcdscope why`.",
    },
    {
	.title = "the disruption budget blocks the eviction",
	.patterns = {"would violate the pod's disruption budget"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "The budget allows no further Pod to be down: others are not ready, or there are "
		 "too few replicas.",
	.commands = {"kubectl get pdb -A"},
	.fix = "Make the other Pods ready first. For etcd, the budget protects the quorum.",
    },
    {
	.title = "the etcd user does not exist",
	.patterns = {"missing required user etcd",
		     "{chown|install|chgrp}: invalid {user|group}<name>etcd",
		     "{user: unknown user|failed to look up user} etcd"},
	.cause = "The host has no user or group named etcd.",
	.fix = "Create it as a system account.",
    },
    {
	.title = "the container takes a flag for its command",
	.patterns = {"exec: <~>\"-<flag>executable file not found",
		     "Container command '-<flag>' not found"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The first argument is run as the program: the image has no entrypoint, or the "
		 "command replaces it.",
	.fix = "Put the program, such as /usr/local/bin/etcd, before the flags.",
    },
};

const struct error_table errors_containers = {rows, sizeof rows / sizeof *rows};
