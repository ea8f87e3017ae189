/* Errors of kubectl, kubelets and controllers, which reach etcd only through kube-apiserver. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the annotations are too long",
	.patterns = {"metadata.annotations: Too long: m<text> 262144 bytes"},
	.cause = "The annotations exceed 256 KiB, which is a limit of kube-apiserver, not of etcd. "
		 "Usually `kubectl apply` has put a copy of the object into an annotation.",
	.fix = "Use `kubectl apply --server-side`, or shorten the large annotation.",
    },
    {
	.patterns =
	    {"the object has been modified; please apply your changes to the latest version"},
	.severity = SEVERITY_WARNING,
	.cause = "Another client changed the object after it was read. The write is rejected so "
		 "that no update is lost.",
	.commands = {"kubectl get KIND NAME -o yaml --show-managed-fields"},
	.fix = "Read the object again and retry. Controllers do so automatically; occasional "
	       "conflicts are normal.",
	.avoid = "Forcing the write by omitting resourceVersion.",
	.demos = {14, 5},
    },
    {
	.title = "failed to renew lease <name>",
	.patterns = {"leaderelection lost", "leader election lost", "failed to renew lease <~>/",
		     "server.go:<~>] lost master", "\"Failed to renew lease\"<text>lock="},
	.unless = "vault|dhcp|/creds/",
	.rank = RANK_WRAPPER,
	.cause = "A Kubernetes controller gave up its leadership. It could not renew its Lease in "
		 "time, or was shutting down.",
	.commands = {CHECK_STATUS},
	.fix = "Read the controller's preceding error. For a timeout, check kube-apiserver, etcd's "
	       "disk latency and the controller's CPU at that time.",
	.avoid = "Disabling leader election with several replicas.",
	.demos = {15, 17},
    },
    {
	.title = "the kubelet cannot report its Node",
	.patterns = {"Error updating node status, will retry", "Unable to update node status",
		     "Unable to register node<name> with API server",
		     "Kubelet stopped posting node status", "failed to update node lease",
		     "Failed to update lease<text>kube-node-lease",
		     "failed to ensure node lease exists", "attempts to update node lease",
		     "Failed to ensure lease exists, will retry<text>kube-node-lease"},
	.rank = RANK_WRAPPER,
	.cause = "The Node or its Lease was not written. By default, after 40 to 50 s without a "
		 "heartbeat the Node is NotReady, and 5 minutes later its Pods are evicted.",
	.commands = {"kubectl get nodes"},
	.fix = "If one node is affected, check that the node and its kubelet are running and can "
	       "reach kube-apiserver. If all nodes are affected, check kube-apiserver and etcd.",
	.demos = {24},
    },
    {
	.title = "a heartbeat Lease was not written",
	.patterns = {"Failed to ensure lease exists, will retry", "attempts to update lease",
		     "\"Failed to update lease\" err=", "failed to update lease, error:"},
	.unless = "\"kube-system\" not found|kube-node-lease",
	.rank = RANK_WRAPPER,
	.cause = "A kubelet or kube-apiserver could not write its own Lease object, and retries. "
		 "If a kubelet keeps failing, its Node becomes NotReady.",
	.commands = {"kubectl get --raw '/readyz?verbose'"},
	.fix =
	    "If it repeats, check the connection to kube-apiserver, and that etcd accepts writes.",
	.demos = {24},
    },
    {
	.patterns = {"error retrieving resource lock",
		     "error initially creating leader election record",
		     "leaderelection.go<line>Failed to {release lock|update lease}",
		     "error retrieving lease lock", "Failed to update lock{:| optimi}"},
	.unless = "falling back to slow path",
	.rank = RANK_WRAPPER,
	.cause = "A controller cannot read or write its Lease object. By default a leader gives up "
		 "after 10 s.",
	.fix =
	    "Fix the reason at the end of the line. For a timeout, check kube-apiserver and etcd.",
	.demos = {15},
    },
    {
	.title = "a watch ended at once",
	.patterns = {"very short watch"},
	.severity = SEVERITY_WARNING,
	.cause = "The watch closed within a second without an event, as when kube-apiserver "
		 "restarts or refills its cache.",
	.fix = "Clients list again. If it repeats, read kube-apiserver's log and check any proxy "
	       "between the client and kube-apiserver.",
    },
    {
	.title = "kube-apiserver refuses connections",
	.patterns =
	    {"The connection to the server <address> was refused",
	     "{:6443|:6444|:16443}: {connect|getsockopt}: connection refused",
	     "port=6443): Max retries exceeded<text>Connection refused",
	     "{:443|:8443|:8080}/{api/v1/namespaces|api/v1/nodes|api/v1/pods|apis/"
	     "|api?timeout}<path>{:443|:8443|:8080}: {connect|getsockopt}: connection refused",
	     "resourceVersion=<text>{:443|:8443|:8080}: {connect|getsockopt}: connection refused"},
	.rank = RANK_ROOT_CAUSE,
	.cause =
	    "kube-apiserver or its load balancer is not listening, or the client has the wrong "
	    "address. etcd may be the cause, because kube-apiserver does not start without it.",
	.commands = {"kubectl config view --minify", "crictl ps -a"},
	.fix = "Check the address. On the control plane node, read kube-apiserver's log, or the "
	       "kubelet's log if there is no kube-apiserver container.",
	.demos = {16},
    },
    {
	.title = "kube-apiserver is not serving the request",
	.patterns = {"the server is currently unable to handle the request", "apiserver not ready",
		     "has prevented the request from succeeding", "apiserver is shutting down",
		     ".go:<~> {GET|PUT|POST|PATCH|DELETE} /api<path>s) {500|503|504}",
		     "\"HTTP\" verb=<text>resp={500|503|504}", "apiserver panic'd on"},
	.unless = "[-]etcd",
	.rank = RANK_WRAPPER,
	.cause = "kube-apiserver, an aggregated API server such as metrics-server, or a proxy "
		 "returned a server error. The line does not show whether etcd is involved.",
	.commands = {"kubectl get --raw '/readyz?verbose'", "kubectl get apiservices"},
	.fix = "If one API group fails, check its server. If all groups fail, read the logs of "
	       "kube-apiserver and etcd.",
    },
    {
	.title = "a request to kube-apiserver failed",
	.patterns = {"couldn't get current server API group list", "Kubernetes cluster unreachable",
		     "reflector.go<line>{Failed to list|Failed to watch|ended with}",
		     "Failed to get status for pod", "Failed creating a mirror pod",
		     "Server rejected event",
		     "{:6443|:6444}/<path>{deadline exceeded|Client.Timeout|TLS handshake "
		     "timeout|: EOF|connection reset}",
		     "{timed out waiting for cache to be synced|unable to sync caches for}",
		     "unable to decode an event from the watch stream",
		     "error querying kubernetes version",
		     "Unable to determine api-server readiness",
		     "{/api/v1/namespaces|/api/v1/nodes|/api/v1/pods|/apis/}<path>{: EOF|: "
		     "unexpected EOF|TLS handshake timeout|504 Gateway Timeout}",
		     "Unable to connect to the server: "
		     "{dial|EOF|net/"
		     "http|x509|tls|context|read|unexpected|http|remote|Service|Forbidden|Bad}",
		     "Unable to write event<text>may retry"},
	.rank = RANK_WRAPPER,
	.cause = "A Kubernetes client's request failed. That alone does not show whether etcd is "
		 "involved.",
	.commands = {"kubectl get --raw '/readyz?verbose'"},
	.fix = "If the check lists etcd as failed, examine etcd. If it passes, examine this "
	       "client's address and permissions. If the check gets no response, look at the load "
	       "balancer and kube-apiserver's log.",
	.demos = {16},
    },
    {
	.title = "the kubelet does not find its Node",
	.patterns = {"kubelet.go<line>node \"<name>\" not found", "failed to get node info: node",
		     "nodes have not yet been read at least once",
		     "\"Error getting node\" err=<text>not found"},
	.rank = RANK_WRAPPER,
	.cause = "The kubelet has not received its Node object: kube-apiserver is unavailable, or "
		 "the node is not registered under this name.",
	.commands = {"crictl ps -a"},
	.fix = "On a control plane node, read the logs of etcd and kube-apiserver. Otherwise look "
	       "for the kubelet's registration error.",
    },
    {
	.title = "Kubernetes denies the request",
	.patterns = {"is forbidden: User \"<name>\" cannot"},
	.is_universal = true,
	.cause = "kube-apiserver's authorization rejected this user; etcd's permissions are not "
		 "involved. It also happens briefly while kube-apiserver starts.",
	.fix = "If it lasts, check the user's role bindings. If all role bindings have "
	       "disappeared, check whether etcd started with an empty data directory.",
    },
    {
	.title = "the resource type is not installed",
	.patterns = {"the server could not find the requested resource (",
		     "no matches for kind \""},
	.unless = "pods/log",
	.is_universal = true,
	.cause =
	    "kube-apiserver does not serve this kind in this version: its CRD is not installed "
	    "yet, or the version was removed. For a built-in kind, check the server's address.",
	.commands = {"kubectl api-resources"},
	.fix = "Install the operator's CRDs first, or use a served version.",
    },
    {
	.title = "the controller is not the leader",
	.patterns = {"leaderelection.go<line>failed to acquire lease",
		     "lock is held by <name> and has not yet expired"},
	.severity = SEVERITY_WARNING,
	.cause = "Another replica holds the Lease, which is normal for a standby, or the request "
		 "for the Lease failed.",
	.fix = "If no replica leads, look for request errors in the lines before.",
	.demos = {15},
    },
    {
	.title = "an admission webhook failed",
	.patterns = {"failed calling {webhook|admission webhook} \""},
	.unless = "etcdserver:",
	.rank = RANK_ROOT_CAUSE,
	.cause = "kube-apiserver's call of the named webhook failed. Unless the line says "
		 "\"failing open\", the write was rejected before it reached etcd.",
	.fix = "Check the webhook's Pods, Service and certificate.",
    },
    {
	.title = "Kubernetes rejects the credentials",
	.patterns = {"You must be logged in to the server", "Unable to authenticate the request",
		     "the server has asked for the client to provide credentials"},
	.rank = RANK_WRAPPER,
	.cause =
	    "kube-apiserver got no token or certificate that it could verify. The credential may "
	    "be missing, expired or from another cluster, or kube-apiserver failed to look it up.",
	.fix = "Read the reason in kube-apiserver's log, and check the certificates' dates.",
    },
    {
	.title = "kubectl has no configuration",
	.patterns = {"The connection to the server localhost:8080 was refused",
		     "API group list: Get <quote>http://localhost:8080/<text>connection refused"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "kubectl tries localhost:8080 when it finds no kubeconfig. Only old clusters "
		 "serve that port.",
	.commands = {"kubectl config view --minify"},
	.fix = "Set KUBECONFIG. If the address is right, read the logs of kube-apiserver and etcd.",
    },
    {
	.title = "Kubernetes requests are throttled",
	.patterns = {"due to client-side throttling", "Throttling request took",
		     "the server has received too many requests"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "The client's rate limiter delayed the request, or kube-apiserver rejected it "
		 "with status 429 because it is overloaded or still filling a cache.",
	.fix = "A short client-side delay needs no action. For repeated 429s, read "
	       "kube-apiserver's log and check etcd's latency.",
    },
    {
	.title = "the Kubernetes client ran out of time",
	.patterns = {"rate limiter Wait returned an error<text>{context deadline exceeded|would "
		     "exceed context deadline|context canceled}"},
	.cause =
	    "The deadline passed, or the operation was canceled, before this request was sent. "
	    "Usually earlier attempts used up the time, and the rate limit is not the cause.",
	.fix = "Look for the earlier errors, or for what the program was waiting for.",
    },
    {
	.title = "the component's old health port is closed",
	.patterns = {"Unhealthy Get <url>{:10251|:10252}: connect: connection refused"},
	.rank = RANK_ROOT_CAUSE,
	.severity = SEVERITY_WARNING,
	.cause = "The deprecated `kubectl get componentstatuses` probes ports that the scheduler "
		 "and controller manager no longer open by default. This is not about etcd.",
	.fix = "Check their Pods instead.",
    },
    {
	.title = "the Kubernetes object does not exist",
	.patterns =
	    {"{pods|services|endpoints|configmaps|statefulsets.apps} \"<~>etcd<~>\" not found"},
	.rank = RANK_WRAPPER,
	.cause = "There is no such object in this namespace. k3s, RKE, Talos and clusters with an "
		 "external etcd have no etcd Pods.",
	.fix = "Check the name and namespace. A static Pod is listed only once its kubelet reaches "
	       "kube-apiserver; check `crictl ps -a` on the node.",
    },
    {
	.title = "the manifest is invalid",
	.patterns = {"error validating data:", "strict decoding error",
		     "is invalid: {spec|metadata}.",
		     "{: Required value|: Invalid value: |: Unsupported value: }"},
	.unless = "failed to download openapi|must be specified for an update",
	.rank = RANK_WRAPPER,
	.is_generic = true,
	.cause = "The manifest or configuration does not fit its schema. The line names the field "
		 "or position.",
	.fix = "Correct it for the installed version of the program or CRD.",
    },
    {
	.title = "a Kubernetes ResourceQuota is used up",
	.patterns = {"is forbidden: exceeded quota:"},
	.rank = RANK_ROOT_CAUSE,
	.is_universal = true,
	.cause = "The request exceeds a ResourceQuota. This is not etcd's space quota.",
	.commands = {"kubectl describe resourcequota -n NAMESPACE"},
	.fix = "Request less, or raise that quota.",
    },
};

const struct error_table errors_api_clients = {rows, sizeof rows / sizeof *rows};
