/* Errors of the v2 API, which etcd 3.6 removed. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "the v2 watch has ended",
     .patterns = PATTERNS("The event in requested index is outdated and cleared",
			  "EtcdEventIndexCleared", "the requested history has been cleared",
			  "watcher is cleared due to etcd recovery"),
     .cause = "The v2 store keeps only its last 1,000 events, and ends its watches when a snapshot "
	      "replaces it.",
     .fix = "Read the key again, and watch from X-Etcd-Index + 1.",
     .severity = SEVERITY_WARNING},
    {.title = "the v2 API rejected the request",
     .patterns = PATTERNS(
	 "101: Compare failed", "105: Key already exists", "EtcdCompareFailed", "EtcdAlreadyExist",
	 "\"errorCode\":101,<~>Compare failed", "\"errorCode\":105,<~>Key already exists",
	 "102: Not a file", "104: Not a directory", "108: Directory not empty",
	 "\"errorCode\":{102|104},<~>Not a ", "Root is read only", "in POST form is not a number",
	 "is Required in POST form", "Invalid POST form",
	 "{Value provided|TTL must be provided} on refresh",
	 "\"errorCode\":{107|200|201|202|203|209|210|211|212},<fields>\"index\":",
	 "auth: {User|Role} <~> {does not exist|already exists}", "auth: Granting duplicate",
	 "auth: already {enabled|disabled}", "100: Key not found", "EtcdKeyNotFound",
	 "Key not found (/", "\"errorCode\":100,<~>Key not found"),
     .cause = "The request does not fit the v2 store: a key, user or role is missing or exists "
	      "already, a condition is false, or a parameter is invalid. The v2 store is separate "
	      "from the v3 store. Nothing was written.",
     .fix = "Check the name, and which API wrote the key. `ETCDCTL_API=2 etcdctl ls -p` lists the "
	    "v2 keys."},
    {.title = "the v2 request is not authorised",
     .patterns =
	 PATTERNS("Insufficient credentials{<$>|)|\"}", "The request requires user authentication",
		  "auth: invalid access for", "auth: incorrect password for user",
		  "malformed basic auth encoding", "auth: user <~> does not have the <~> role"),
     .unless = "aws|kubectl",
     .cause = "In etcd, v2 authentication is enabled, and the request has a wrong password or no "
	      "user with this permission. v2 and v3 have separate users.",
     .fix = "Give the credentials of a v2 user whose role covers the key."},
    {.title = "a v2 request failed in the server",
     .patterns =
	 PATTERNS("Raft Internal Error", "got unexpected response error", "v2 response error",
		  "/v2/keys/<key> request failed", "etcdhttp: unexpected error",
		  "Standby Internal Error", "{301: |\"message\":\"}During Leader Election"),
     .cause = "The member could not complete a v2 request, usually because it has no leader or "
	      "timed out.",
     .commands = {CHECK_STATUS},
     .fix = "Check the quorum and disk latency. To retry a write safely, give every attempt the "
	    "same prevIndex, including the first.",
     .rank = RANK_WRAPPER},
    {.title = "the v2 proxy cannot reach a member",
     .patterns = PATTERNS(
	 "zero endpoints currently available", "unable to get response from <n> endpoint",
	 "proxy<text>failed to direct request to", "proxy<~>: marked endpoint <url> unavailable",
	 "proxy: {etcdserver: |}could not retrieve cluster information from the given urls"),
     .cause = "This etcd runs as a v2 proxy. It knows no member, or its request to a member's "
	      "advertised URL failed or was canceled.",
     .commands = {CHECK_STATUS},
     .fix = "If it persists, check that the members are running. Then check their "
	    "--advertise-client-urls and the proxy's member list."},
    {.title = "a v2 request got a server error",
     .patterns =
	 PATTERNS("etcd member <url> has no leader", "etcd member <url> returns server error"),
     .cause = "The member responded with HTTP 5xx. The v2 client reports every status 500 or 503 "
	      "as \"no leader\". Usually the quorum is lost, but a timeout or a rejected "
	      "membership change looks the same.",
     .commands = {CHECK_STATUS},
     .fix = "Check that all members, including newly added ones, are running, and read this "
	    "member's log.",
     .demos = {9}},
    {.title = "the server sent an unexpected HTTP response",
     .patterns = PATTERNS("unexpected status code {404|400|405}", "client: response body is empty",
			  "client: too many redirects"),
     .cause =
	 "The response is not what the client expects. For an etcd v2 client, the URL may lead to "
	 "another port, a proxy or another version. The v2 API is disabled by default since 3.4.",
     .fix = "Check the URL and the versions. With etcdctl, set ETCDCTL_API=3.",
     .rank = RANK_STEP,
     .is_universal = true},
    {.title = "the member runs as a proxy",
     .patterns = PATTERNS("discovery cluster <~>full, falling back to proxy",
			  "already initialized as proxy before"),
     .cause = "The discovery token already had all its members, or the data directory belongs to a "
	      "proxy, so this etcd only forwards requests.",
     .fix = "To make it a member, run `member add` and start it with a new data directory, without "
	    "--discovery.",
     .severity = SEVERITY_WARNING},
    {.title = "etcd 0.x cannot reach a peer",
     .patterns =
	 PATTERNS("warning: heartbeat time{d|} out", "{fail|failed} {joining|to join} cluster via",
		  "Unable to join the cluster using any of the peers",
		  "cannot connect to {previous|existing} cluster", "fail checking join version",
		  "Cannot join the cluster via given", "fail getting leader from cluster",
		  "fail {syncing|connecting} {cluster|to cluster}",
		  "fail {joining|checking} cluster", "Discovery failed and no available peer",
		  "Attempt to join via <url> failed", "transporter.{ae|vr}.",
		  "[{ae|vote|ss}] Error: nil response", "No available peers in backup list"),
     .cause = "This is etcd 0.4 or older. A peer is down, unreachable at its advertised address, "
	      "or slow.",
     .fix = "Check the peers and their -peer-addr. This version is long out of support.",
     .rank = RANK_WRAPPER},
};

const struct error_table errors_v2 = {rows, sizeof rows / sizeof *rows, "curl -s A/version"};
