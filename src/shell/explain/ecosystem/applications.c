/* Errors of programs that keep their state in etcd. */
#include "shell/explain/errors.h"

#define FAILED_TO "{failed to|fail to|unable to|could not|couldn't|cannot|can't|can not}"

static const struct known_error rows[] = {
    {
	.title = "APISIX's request to etcd failed",
	.patterns = {"all etcd nodes are unavailable", "etcd cluster needs at least 50%",
		     "none of the configured etcd works well", "request etcd endpoint <url> error",
		     "update endpoint: <url> to unhealthy", "no healthy etcd endpoint available",
		     "v3.lua:<line>request_chunk(): <url>Retrying"},
	.rank = RANK_WRAPPER,
	.cause =
	    "At least one configured etcd host gave no usable response. If no host responds, a "
	    "running APISIX keeps its last configuration, and a new APISIX instance cannot start.",
	.commands = {CHECK_STATUS},
	.fix = "Request /version of each host from APISIX's machine, and check the scheme and "
	       "certificates.",
    },
    {
	.title = "APISIX could not read or watch its configuration",
	.patterns = {"watchdir err", "got malformed <kind> message: <text>from etcd",
		     "config_etcd.lua<line>{failed to|err: }",
		     "failed to load the configuration: <reason>etcd",
		     "failed to fetch data from etcd<text>{etcd key: |.lua|apisix}",
		     "config_etcd.lua<line>failed to fetch data from etcd",
		     "failed to get latest revision, res:"},
	.rank = RANK_WRAPPER,
	.cause = "A request to etcd failed, or APISIX did not handle the response. APISIX retries. "
		 "It misses configuration changes only if the line repeats.",
	.commands = {CHECK_STATUS},
	.fix = "Check the reason in the line, the etcd prefix, credentials and TLS settings, and "
	       "that the "
	       "gateway is enabled.",
    },
    {
	.title = "etcd is too old for the program",
	.patterns = {"etcd cluster version <version> is less than the required",
		     "only supports external etcd version", "etcd3 is required: etcd2 is running"},
	.cause = "The version that etcd reports is below the program's minimum.",
	.commands = {CHECK_STATUS},
	.fix =
	    "If the members' versions are too old, upgrade one minor version at a time. Otherwise "
	    "start all members: a new cluster reports version 3.0 until all of them have started.",
    },
    {
	.title = "flannel cannot read its network configuration",
	.patterns = {"Couldn't fetch network config", "Failed to retrieve network config",
		     "flannel config not found in etcd"},
	.unless = "network configuration",
	.rank = RANK_WRAPPER,
	.cause =
	    "flannel could not fetch or parse PREFIX/config (default prefix /coreos.com/network). "
	    "Old versions of flannel use the v2 API, and new versions use v3.",
	.fix = "Read the key with flannel's endpoints, certificates and API version. Write it only "
	       "if it is missing.",
    },
    {
	.title = "Calico cannot reach its datastore",
	.patterns = {"Hit error connecting to datastore", "error accessing the Calico datastore",
		     "Failed to initialize Calico datastore",
		     "Unable to access datastore to query node configuration",
		     "Failed to create Calico API client", "error getting ClusterInformation",
		     "Failed to read global datastore 'Ready' flag",
		     "felix<text>Failed to {read|load|get} config",
		     "Failed to perform list of current data during resync",
		     "Failed to verify datastore",
		     "{calico|felix|typha}<text>Failed to connect to datastore"},
	.rank = RANK_WRAPPER,
	.cause = "Calico's datastore, etcd or the Kubernetes API, is not configured, not "
		 "initialized or does not respond.",
	.fix = "Check DATASTORE_TYPE. For etcdv3, try ETCD_ENDPOINTS with Calico's certificates. "
	       "For kubernetes, check Calico's token and its access to kube-apiserver.",
    },
    {
	.title = "APISIX rejects a stored item",
	.patterns = {"failed to check item data of [", "invalid item data of ["},
	.cause = "The item does not fit this APISIX version's schema, so it is skipped.",
	.fix = "Correct the named item. If the key is only a directory such as /apisix/routes/, "
	       "check what wrote a value there.",
    },
    {
	.title = "the JSON gateway needs a password",
	.patterns = {"\"client-cert-auth\" cannot be used with gRPC-gateway"},
	.cause = "With authentication enabled, the gateway rejects a client certificate that has a "
		 "common name.",
	.fix = "Configure a user and password, and use a certificate without a common name.",
    },
    {
	.title = "flannel cannot use its subnet lease",
	.patterns = {"Error {renewing|acquiring} lease (trying", "Failed to create SubnetManager",
		     "watch.go<line>Watch subnets:", "Lease has been revoked. Shutting down daemon",
		     "could not watch leases", "Subnet watch failed",
		     "Error registering network: failed to acquire lease"},
	.rank = RANK_WRAPPER,
	.cause = "flannel could not read or write its subnets in etcd or the Kubernetes API, or "
		 "its subnet key was deleted or has expired.",
	.fix = "With --kube-subnet-mgr, check access to kube-apiserver and the Node's podCIDR. "
	       "Otherwise check flannel's etcd endpoints and its keys under PREFIX/subnets.",
    },
    {
	.title = "Cilium cannot use its kvstore",
	.patterns =
	    {"quorum check failed <n> times in a row",
	     "since last heartbeat update has been received",
	     "Unable to list keys before starting watcher", "Error observed on etcd connection",
	     "not able to connect to any etcd endpoints",
	     "timed out while waiting for etcd session", "Unable to {setup|connect to} kvstore",
	     "Unable to establish etcd connection to remote cluster",
	     "Waiting for initial connection to be established", "KVStore: Failure",
	     "waiting for lock, forcefully unlocking", "Forcefully unlocking local kvstore lock",
	     "unable to renew etcd <~>session", "Unable to {unlock|acquire} kvstore lock"},
	.rank = RANK_WRAPPER,
	.cause =
	    "Cilium is still connecting to the local or a remote etcd. Alternatively, its requests "
	    "to that etcd fail or are slow, or its heartbeat key is not being updated.",
	.commands = {"cilium-dbg status --verbose"},
	.fix = "Check the address, certificates and quorum of that etcd. Also check that "
	       "cilium-operator or clustermesh-apiserver is running.",
    },
    {
	.title = "the client reached another cluster",
	.patterns = {"etcd cluster ID has changed", "EtcdClusterIdChanged",
		     "The UUID of the cluster changed"},
	.severity = SEVERITY_WARNING,
	.cause = "The endpoint now belongs to another cluster: etcd was recreated or restored, or "
		 "the address serves several clusters.",
	.commands = {CHECK_STATUS},
	.fix = "The client must read everything again. With Cilium's clustermesh-apiserver that is "
	       "normal after a restart.",
    },
    {
	.title = "Milvus lost its etcd session",
	.patterns = {"confirm the lease is expired", "keepAlive channel close caused by etcd",
		     "fail to keepAliveOnce", "fail to get the session key from the etcd",
		     "the session is expired without activing closing", "register on etcd error",
		     "Session {get etcd key error|Txn failed}"},
	.rank = RANK_WRAPPER,
	.cause = "A component cannot write or confirm the lease or key of its session. It exits if "
		 "the lease has expired.",
	.commands = {CHECK_STATUS},
	.fix = "Check etcd's disk latency and the component's CPU at that time. Give etcd its own "
	       "SSD.",
    },
    {
	.title = "Milvus's old session still exists",
	.patterns = {"CompareAndSwap error for compare is false for key",
		     "CompareAndSwap failed for session key"},
	.cause = "The session key is held by another instance, or by the previous run until its "
		 "lease expires.",
	.fix = "Check whether another instance runs; otherwise wait for the session TTL. Do not "
	       "change etcd.rootPath of an installation that has data.",
    },
    {
	.title = "a Milvus component is not available",
	.patterns = {"find no available {rootcoord|datacoord|querycoord|indexcoord|mixcoord}",
		     "{Node|Coord|Proxy} starts error\"]",
		     "Fail connecting to server on <address>19530",
		     "{coord|querynode|datanode}<~> is not serving",
		     "coord[nodeID: <~> is not serving", "Milvus Proxy is not ready yet",
		     "StateCode={Abnormal|Initializing}"},
	.rank = RANK_WRAPPER,
	.cause = "The component is starting, has stopped or is unreachable. The line does not show "
		 "whether etcd is involved.",
	.fix = "Check its address, and read the first error in its log. The component needs etcd, "
	       "object storage and the message queue.",
    },
    {
	.title = "the program's etcd requests are slow",
	.patterns = {"Slow etcd operation", "{kv gets|txn runs} too slow",
		     "Etcd transaction took too long"},
	.severity = SEVERITY_WARNING,
	.cause = "The program measured a slow request. Common reasons are etcd's disk, a large "
		 "request, or a client short of CPU.",
	.commands = {CHECK_STATUS},
	.fix = "Look for \"slow fdatasync\" and \"took too long\" in etcd's log at that time.",
	.demos = {31},
    },
    {
	.title = "Vault cannot use its storage",
	.patterns = {"Error initializing {storage|backend} of type etcd",
		     "core: {barrier init check failed|failed to acquire lock|error checking "
		     "health|leadership lost|failed to read seal configuration}",
		     "storage migration check error"},
	.rank = RANK_WRAPPER,
	.cause = "Vault could not set up or use its storage backend, or lost its lock in that "
		 "backend. The backend is not necessarily etcd.",
	.fix = "If the backend is etcd, check its quorum. Then check the address, etcd_api and TLS "
	       "settings in Vault's storage stanza.",
    },
    {
	.title = "the program finds no such key",
	.patterns = {"Key not found in store", "error calling getv: key does not exist",
		     "key not found: /registry"},
	.severity = SEVERITY_WARNING,
	.is_universal = true,
	.cause = "The program found nothing under this key or prefix. That is normal for an "
		 "optional key.",
	.fix = "If it should exist, check the prefix and the API that wrote it: etcd's v2 and v3 "
	       "keys are separate.",
    },
    {
	.title = "the registered service does not respond",
	.patterns = {"make sure rpc service <name> is alread"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "go-zero could not connect to the service. If the target starts with discov:// or "
		 "etcd://, the service is not registered in etcd, or its registered address is "
		 "unreachable.",
	.commands = {"etcdctl get --prefix SERVICE_KEY"},
	.fix = "Start the service, and check the address that it registers.",
    },
    {
	.title = "an idle watch timed out in a proxy",
	.patterns = {"upstream timed out<text>while reading upstream<text>/v3/watch"},
	.severity = SEVERITY_WARNING,
	.cause = "nginx ended a watch on which nothing arrived within its read timeout. The client "
		 "watches again.",
	.fix = "If changes still arrive, no action is needed.",
    },
    {
	.title = "the embedded etcd did not become ready",
	.patterns = {"ErrCancelStartEtcd", "etcd start canceled", "ErrStartEtcd",
		     "start embed<~> etcd {timeout|fail}", FAILED_TO " start embed<~> etcd"},
	.rank = RANK_WRAPPER,
	.cause = "The program's built-in member failed to start, or did not reach a majority "
		 "before the program gave up.",
	.commands = {CHECK_STATUS},
	.fix = "Read the etcd lines before this one. If they show repeated elections, start the "
	       "other members and check the peer port.",
    },
    {
	.title = "the endpoint is not PD",
	.patterns = {"unknown service pdpb.PD"},
	.cause = "TiDB's PD uses the same port as etcd. Another server, usually a plain etcd, "
		 "responded on that port.",
	.fix = "Correct the address, or move one of the two servers to other ports.",
    },
    {
	.title = "a TiDB component's etcd request failed",
	.patterns = {"[PD:etcd:Err", "CDC:Err{PDEtcdAPIError|Etcd|LeaseExpired|CaptureSuicide}"},
	.rank = RANK_STEP,
	.cause =
	    "An operation on the etcd inside PD failed. The error code identifies the operation.",
	.commands = {CHECK_STATUS},
	.fix = "For a TLS or URL code, check the configuration. Otherwise check PD's quorum, disk "
	       "latency and log.",
    },
    {
	.title = "fleet cannot use etcd",
	.patterns = {"Monitor timed out before successful heartbeat",
		     "Engine leadership {acquisition failed|lost}",
		     "Unable to get result for <request>_coreos.com",
		     "Unable to determine cluster engine version",
		     "Failed getting response from http<~>{:4001|:2379}",
		     "Failed fetching {Units|Machines|schedule} from Registry"},
	.rank = RANK_WRAPPER,
	.cause = "fleet's requests to etcd fail or exceed its etcd_request_timeout.",
	.commands = {CHECK_STATUS},
	.fix = "Check that etcd runs and has a quorum, then check its latency.",
    },
    {
	.title = "APISIX reloads its configuration",
	.patterns = {"will read the configuration again via readdir",
		     "compacted, need to fully reload"},
	.severity = SEVERITY_WARNING,
	.cause = "The watch cannot continue from its revision, usually because etcd has compacted "
		 "it, so APISIX reads all keys again.",
	.fix = "No action is needed if it is rare.",
	.demos = {4},
    },
    {
	.title = "the timestamp service is late",
	.patterns = {"clock offset is huge, check network latency and clock skew",
		     "failed to update tso"},
	.rank = RANK_WRAPPER,
	.severity = SEVERITY_WARNING,
	.cause = "Milvus or PD did not advance its timestamp in time: saving it to etcd failed or "
		 "was slow, the host was paused, or the clock jumped.",
	.commands = {CHECK_STATUS},
	.fix = "Check etcd's disk latency, and the host's load and clock.",
    },
    {
	.title = "flannel's configuration key is missing",
	.patterns = {"network config: 100: Key not found"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "etcd responded, but its v2 store has no PREFIX/config. Keys written with the v3 "
		 "API are not visible there.",
	.fix = "Compare --etcd-prefix with the key. Write it with the v2 API, or use a flannel "
	       "that speaks v3.",
    },
    {
	.title = "stolon has no state of a keeper",
	.patterns = {"no keeper info available"},
	.severity = SEVERITY_WARNING,
	.cause = "The keeper's entry is missing from the store. The keeper is down, or could not "
		 "write in time.",
	.fix = "Read that keeper's log, and check the store's latency.",
    },
    {
	.title = "Cilium lacks the remote cluster's configuration",
	.patterns = {"remote cluster configuration required but not found"},
	.cause = "Cilium has not read the configuration from the remote cluster's etcd. Some "
		 "releases say this when that etcd is unreachable.",
	.commands = {"cilium-dbg status --verbose"},
	.fix = "Check the connection to the remote clustermesh-apiserver, and the cluster's name.",
    },
    {
	.title = "the program has no etcd backend here",
	.patterns = {"{unsupported|unknown} <~>{type|backend}: etcd"},
	.unless = "etcd2|etcdserver|etcdcluster|etcd.",
	.cause = "This feature or build of the program does not know etcd as a backend. No request "
		 "was sent for it.",
	.fix = "Check the backend's name, and whether this release supports etcd or needs a module "
	       "for it.",
    },
};

const struct error_table errors_applications = {rows, sizeof rows / sizeof *rows};
