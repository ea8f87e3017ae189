/* Errors of kube-apiserver about its storage. */
#include "shell/explain/errors.h"

/* Signs that the undecodable bytes are a request's or a webhook's, not a stored object's. */
#define OF_A_REQUEST                                                                               \
	"badrequest|cannot be handled as|error when|error decoding from json|patch "               \
	"object|calling webhook|admission webhook|conversion webhook"

static const struct known_error rows[] = {
    {
	.patterns = {"Too large resource version"},
	.cause = "The client has seen a newer revision than this kube-apiserver. Its watch cache "
		 "lags, or etcd was restored from a backup.",
	.fix = "Clients retry. If it lasts, restart the client that logs it. After a restore, "
	       "restart kube-apiserver, controllers and kubelets.",
	.demos = {35, 29},
    },
    {
	.patterns = {"too old resource version",
		     "The resourceVersion for the provided <request> is too old"},
	.severity = SEVERITY_WARNING,
	.cause = "The requested changes are no longer kept. Informers list again and continue. It "
		 "is normal for this to happen occasionally.",
	.fix = "Your own program must list, then watch from the list's resourceVersion.",
	.demos = {25, 4},
    },
    {
	.patterns = {"watch chan error: etcdserver: mvcc: required revision has been compacted"},
	.severity = SEVERITY_WARNING,
	.cause =
	    "kube-apiserver resumed a watch at a compacted revision. It lists again and continues.",
	.fix = "No action is needed if it is rare.",
	.demos = {25, 4},
    },
    {
	.patterns = {"Unable to create storage backend", "error creating storage factory",
		     "error creating leases:", "error in initializing storage factory"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_FATAL,
	.cause = "kube-apiserver could not set up its etcd client at start-up, and exits. A "
		 "timeout means that etcd is down, unreachable or rejects the certificates.",
	.fix = "Start etcd, or correct --etcd-servers, --etcd-cafile, --etcd-certfile and "
	       "--etcd-keyfile.",
	.demos = {16},
    },
    {
	.patterns = {"apiserver received an error that is not an metav1.Status",
		     "apiserver received an error that is not <a>Status"},
	.rank = RANK_STEP,
	.cause = "kube-apiserver passes on an internal error. It may come from etcd, a kubelet or "
		 "a client that went away.",
	.fix = "Fix the error that follows in the line.",
    },
    {
	.title = "kube-apiserver's etcd check failed",
	.patterns = {"[-]etcd<check> failed", "healthz check failed: etcd",
		     "error getting data from etcd", "etcd client connection not yet established",
		     "etcd<checks> check failed: {readyz|healthz|livez}",
		     "{healthz|readyz|livez} check etcd failed", "etcd failed: reason withheld",
		     "etcd-{0|1|2} Unhealthy"},
	.rank = RANK_WRAPPER,
	.cause = "kube-apiserver's health check of etcd failed: etcd is down, slow or unreachable, "
		 "or rejects its certificate.",
	.commands = {CHECK_STATUS},
	.fix = "If the members respond and have a leader, check --etcd-servers and the "
	       "certificates; kube-apiserver's log has the reason. Otherwise repair etcd.",
	.demos = {16},
    },
    {
	.title = "the object cannot be decrypted",
	.patterns =
	    {"identity transformer tried to read encrypted data", "unable to transform key",
	     "no matching key was found for the provided", "invalid padding on input",
	     "failed to decrypt DEK", "output array was not large enough for encryption",
	     "transformer.go<line>failed to decrypt data",
	     "does not match any of the supported transformers",
	     "{Internal error occurred: |transform<text>|err=\"}no matching prefix found",
	     "Internal error occurred: {invalid PKCS7 data|cipher: message authentication failed}"},
	.cause = "The object is encrypted at rest, and kube-apiserver cannot decrypt it. Usually "
		 "its key is missing or different, or the KMS plugin is down.",
	.fix =
	    "Compare the EncryptionConfiguration of all control plane nodes, put back the key that "
	    "wrote the object, and restart kube-apiserver. With KMS, check the plugin first.",
	.avoid = "Deleting the objects from etcd.",
	.demos = {27},
    },
    {
	.title = "the object is probably encrypted",
	.patterns = {"{failed to list *|metav1.Status|current and previous objects}<text>illegal "
		     "base64 data at input byte 3",
		     "Error from server{| (InternalError)}: {|Internal error occurred: }illegal "
		     "base64 data at input byte 3"},
	.unless = OF_A_REQUEST
	"|byte 30|byte 31|byte 32|byte 33|byte 34|byte 35|byte 36|byte 37|byte 38|byte 39",
	.rank = RANK_ROOT_CAUSE,
	.cause = "An older kube-apiserver reports this error when it reads a value that starts "
		 "with \"k8s:enc:\" and has no encryption configuration for the resource.",
	.commands = {"etcdctl get KEY --print-value-only | head -c 40"},
	.fix = "If the value starts with that prefix, give every kube-apiserver the original "
	       "EncryptionConfiguration. Otherwise the value is corrupt.",
	.avoid = "Deleting the objects from etcd.",
	.demos = {27},
    },
    {
	.patterns = {"storage is (re)initializing"},
	.cause = "kube-apiserver is refilling its watch cache for this resource, as after a start "
		 "or an etcd outage.",
	.commands = {CHECK_STATUS},
	.fix = "Retry. If it lasts, look for \"unexpected ListAndWatch error\" in kube-apiserver's "
	       "log: etcd, a conversion webhook or one unreadable object can block the cache.",
	.demos = {29, 16},
    },
    {
	.patterns = {"The provided continue parameter is too old"},
	.cause = "The revision of a paginated list was compacted before the last page was read "
		 "(after 5 to 10 minutes).",
	.fix = "Start the list again, and read it faster.",
	.demos = {25, 3},
    },
    {
	.title = "the object is too large",
	.patterns = {"Request entity too large: limit is 3145728",
		     "Too long: m<text> 1048576 bytes",
		     "the server responded with the status code 413"},
	.cause = "kube-apiserver accepts requests up to 3 MiB, and ConfigMaps and Secrets up to 1 "
		 "MiB. A proxy may have a lower limit.",
	.fix = "Split the data, or store it elsewhere. Raising etcd's limit does not help.",
    },
    {
	.title = "a storage request was slow in kube-apiserver",
	.patterns = {"Trace[<id>]: <call> etcd3\"",
		     "Trace[<id>{Txn call completed|Txn call failed|Transaction committed|Object "
		     "stored in database|Listing from storage done}"},
	.severity = SEVERITY_WARNING,
	.cause = "The request was slow enough to be traced (usually over 500 ms). The time may "
		 "have been spent in etcd, or in admission, encryption or decoding.",
	.inspect = "Metric etcd_disk_wal_fsync_duration_seconds.",
	.fix = "Find the longest step of the trace. For a transaction, check etcd's quorum and "
	       "disk latency. For a list, check its size.",
	.demos = {31},
    },
    {
	.patterns = {"Precondition failed: UID in precondition"},
	.unless = "timed out|timeout|deadline",
	.severity = SEVERITY_HARMLESS,
	.cause = "The object was deleted, and perhaps recreated, while a client was updating it.",
	.fix = "The controller reads it again. Investigate only if the error repeats, or if the "
	       "line has another error.",
	.demos = {14},
    },
    {
	.title = "a request timed out in kube-apiserver",
	.patterns =
	    {"the server was unable to return a response in the time allotted",
	     "Timeout: request did not complete within", "post-timeout activity",
	     "timeout or abort while handling", "apiserver was unable to write a <kind> response",
	     "operation against<resource> could not be completed at this time",
	     "because serving request timed out",
	     "resource quota {evaluates timeout|evaluation timed out}",
	     "{status.go|writers.go|wrap.go|runtime.go|apiserver}<text>http: Handler timeout"},
	.rank = RANK_WRAPPER,
	.cause = "The request timed out, or its client gave up. Possible causes are a slow etcd, "
		 "webhook or aggregated API, and an overloaded kube-apiserver. A write may still "
		 "have succeeded.",
	.commands = {CHECK_STATUS},
	.fix = "Find what is slow in kube-apiserver's log. To retry an update safely, give every "
	       "attempt the same resourceVersion.",
	.demos = {16, 19},
    },
    {
	.title = "the watch cache lost its watch",
	.patterns = {"unexpected ListAndWatch error", "Terminating all watchers from cacher",
		     "{watcher.go<line>|] }watch chan error",
		     "failed to prepare current and previous objects"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "kube-apiserver's list or watch of one resource ended or failed, and clients must "
		 "watch again. That is normal when a CRD changes.",
	.commands = {CHECK_STATUS},
	.fix = "If it repeats for all resources, check etcd. If only one resource is affected, "
	       "check its conversion webhook and stored objects.",
    },
    {
	.title = "a stored object cannot be decoded",
	.patterns =
	    {"Error from server{| (InternalError)}: {|Internal error occurred: }{couldn't get "
	     "version/kind|proto: wrong wireType|proto: illegal wireType|proto: <~>: illegal "
	     "tag|illegal base64}",
	     "failed to list *<kind>{proto: wrong wireType|proto: illegal wireType|illegal tag}",
	     "provided data does not appear to be a protobuf message",
	     "StorageError: corrupt object<text>not decodable",
	     "{failed to list *|metav1.Status}<text>illegal base64 data",
	     "{failed to list *|metav1.Status}<text>couldn't get version/kind",
	     "current and previous objects: {illegal base64|proto: |couldn't get version}",
	     "current and previous objects: unexpected EOF"},
	.unless = OF_A_REQUEST,
	.rank = RANK_ROOT_CAUSE,
	.cause = "kube-apiserver cannot parse an object. If the request was a read, a value in "
		 "etcd is corrupt or in another format. One such value makes the whole list fail, "
		 "and kubectl cannot delete that object.",
	.fix = "If many objects fail, check kube-apiserver's version and encryption settings. "
	       "Otherwise remove the corrupt object.",
	.procedure = PROCEDURE_REPAIR,
    },
    {
	.title = "a stored object cannot be converted",
	.patterns = {"request to convert CR from an invalid group/version",
		     "conversion webhook for <kind> failed", "must appear in spec.versions"},
	.cause = "Objects may be stored in an API version that the CRD no longer lists, or whose "
		 "conversion webhook does not work. etcd is not at fault.",
	.fix = "Repair the webhook, or add the version to the CRD again. Migrate the stored "
	       "objects before removing a version.",
    },
    {
	.title = "kube-apiserver did not finish starting",
	.patterns = {"PostStartHook \"<name>\" failed",
		     "Unable to perform initial {IP|service nodePort|Kubernetes service}",
		     "run.go<line>\"command failed\" err=\"context deadline exceeded\"",
		     "Unable to perform initial <what> allocation check: unable to refresh the",
		     "unable to initialize clusterroles", "[-]poststarthook/<name> failed",
		     "poststarthook/<name> check failed: "},
	.unless = "[-]etcd",
	.rank = RANK_WRAPPER,
	.cause = "A start-up task has failed or not finished. A failing poststarthook check is "
		 "normal in the first seconds. Most tasks need etcd.",
	.commands = {CHECK_STATUS},
	.fix = "Look for connection errors earlier in kube-apiserver's log, and check etcd.",
	.demos = {16},
    },
    {
	.title = "kube-apiserver has no old endpoint to remove",
	.patterns = {"endpoints from kubernetes service: {StorageError: key not found|no master "
		     "IPs were listed|no API server IP addresses were listed}"},
	.severity = SEVERITY_HARMLESS,
	.cause = "At start-up kube-apiserver removes its own address from the kubernetes Service. "
		 "Its entry had expired, or no other server is listed.",
	.fix = "No action is needed.",
    },
    {
	.title = "kube-apiserver removed its old endpoint",
	.patterns = {"Found stale data, removed previous endpoints on kubernetes service"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "At start-up kube-apiserver removes its own address from the kubernetes Service. It "
	    "logs this after an unclean exit, and always with --endpoint-reconciler-type=none.",
	.fix = "If the restart was unexpected, read the end of the previous run's log.",
    },
    {
	.title = "kube-apiserver starts on an empty etcd",
	.patterns =
	    {"Failed to ensure lease exists, will retry<text>namespaces \"kube-system\" not found",
	     "while syncing ConfigMap<text>namespaces \"kube-system\" not found"},
	.severity = SEVERITY_WARNING,
	.cause = "The kube-system namespace does not exist yet, as at a new cluster's first start.",
	.fix = "If the cluster is not new, stop kube-apiserver, and check --etcd-servers, "
	       "--etcd-prefix and etcd's data directory.",
    },
    {
	.title = "a background request of kube-apiserver failed",
	.patterns = {"unable to sync kubernetes service", "endpoints from kubernetes service:",
		     "unable to refresh the {service IP block|port allocations|port block}",
		     "Failed to update storage count metric",
		     "Failed to check if RequestWatchProgress is supported",
		     "failed checking etcd version",
		     "metrics.go<line>Failed to get storage metrics",
		     "Failed to get storage db size"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "A background task of kube-apiserver failed. It uses etcd, directly or through "
		 "the server's own API.",
	.commands = {CHECK_STATUS},
	.fix = "If it repeats, check every endpoint of --etcd-servers.",
    },
    {
	.title = "etcd is too old for consistent cached reads",
	.patterns = {"RequestWatchProgress feature is not supported"},
	.severity = SEVERITY_WARNING,
	.cause = "The endpoint reports a version before 3.4.31 or 3.5.13, so kube-apiserver sends "
		 "consistent lists to it instead of using the cache.",
	.fix = "Requests still work. Upgrade etcd, or kine, to reduce its load.",
    },
    {
	.title = "a watcher is too slow",
	.patterns = {"Fast watcher, slow processing",
		     "Forcing <kind>watcher close due to unresponsiveness"},
	.severity = SEVERITY_WARNING,
	.cause = "Events arrive faster than kube-apiserver or its client processes them.",
	.fix = "If it repeats, find the resource that changes so often, and check the CPU usage of "
	       "kube-apiserver and the client.",
    },
    {
	.title = "the watch cache differs from etcd",
	.patterns = {"Cache consistency check failed"},
	.cause = "kube-apiserver's cache and etcd hold different objects at the same revision, as "
		 "can happen after a restore.",
	.commands = {"etcdctl --endpoints=A,B,C endpoint hashkv --rev=REVISION"},
	.fix = "Compare the members' hashes. If they agree, restart kube-apiserver.",
    },
    {
	.title = "the object's key does not exist",
	.patterns = {"StorageError: key not found"},
	.severity = SEVERITY_WARNING,
	.cause = "etcd responded, but has no such key. The object was deleted, has expired or was "
		 "never created.",
	.fix = "If it should exist, check --etcd-prefix and whether etcd was restored or started "
	       "empty.",
    },
    {
	.title = "kube-apiserver cannot estimate object sizes",
	.patterns = {"\"Error getting keys\" err=\"empty key"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "A bug in kube-apiserver 1.34's size statistics logs this. Requests are not affected.",
	.fix = "No action is needed. Upgrade to a later patch release.",
    },
    {
	.title = "a Kubernetes operation was slow",
	.patterns = {"Trace[<id>(total time: "},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "kube-apiserver and its clients trace operations that take long. \"Reflector\" "
		 "and \"DeltaFIFO\" traces come from a client.",
	.fix = "Find the longest step in the lines that follow. If it is a storage step, check "
	       "etcd's latency.",
    },
    {
	.title = "the gRPC client reports its addresses",
	.patterns = {"ccResolverWrapper: sending {update|new addresses} to cc", "parsed scheme: \"",
		     "ClientConn switching balancer to", "clientv3/balancer: pin \""},
	.severity = SEVERITY_HARMLESS,
	.is_universal = true,
	.cause = "A gRPC client logs this when it opens a connection. It shows neither success nor "
		 "failure.",
	.fix = "No action is needed.",
    },
    {
	.title = "the encryption configuration is not usable",
	.patterns = {"error {while parsing|opening|decoding} encryption provider config",
		     "[-]kms-provider<~> failed"},
	.rank = RANK_WRAPPER,
	.cause = "kube-apiserver cannot load its EncryptionConfiguration, or its KMS plugin is "
		 "unhealthy.",
	.fix = "Check the file, its mount in the Pod and the plugin. Keep every key that stored "
	       "objects may use.",
    },
    {
	.title = "Kubernetes no longer supports etcd2",
	.patterns = {"etcd2 is no longer a supported storage backend"},
	.severity = SEVERITY_FATAL,
	.cause =
	    "Kubernetes 1.13 removed the v2 storage backend. The v3 API does not show v2 data.",
	.fix = "Migrate the data with the older Kubernetes version first, as its upgrade notes "
	       "describe.",
    },
    {
	.title = "the list of API servers changed",
	.patterns = {"Resetting endpoints for master service"},
	.severity = SEVERITY_HARMLESS,
	.cause = "kube-apiserver updates the addresses of the kubernetes Service. That is normal "
		 "when a server starts or stops.",
	.fix = "If it repeats without restarts, check etcd's latency and each server's "
	       "--advertise-address.",
    },
    {
	.title = "the etcd2 backend stores JSON",
	.patterns = {"storage type \"etcd2\" does not support media type"},
	.severity = SEVERITY_HARMLESS,
	.cause =
	    "An old kube-apiserver uses the v2 API, which cannot hold protobuf, so it writes JSON.",
	.fix = "No action is needed for this line.",
    },
};

const struct error_table errors_kubernetes = {rows, sizeof rows / sizeof *rows};
