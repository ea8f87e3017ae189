/* Errors of the v2 API, which etcd 3.6 removed. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "the v2 watch is too far behind",
	.patterns = {"The event in requested index is outdated and cleared",
		     "EtcdEventIndexCleared", "the requested history has been cleared"},
	.severity = SEVERITY_WARNING,
	.cause = "The v2 store keeps only the last 1,000 events of all keys.",
	.fix = "Read the key again, and watch from X-Etcd-Index + 1.",
    },
    {
	.title = "the condition of a v2 write is false",
	.patterns = {"101: Compare failed", "105: Key already exists", "EtcdCompareFailed",
		     "EtcdAlreadyExist", "\"errorCode\":101,<~>Compare failed",
		     "\"errorCode\":105,<~>Key already exists"},
	.cause = "The key exists already, or its value or index differs from what the request "
		 "required. Nothing was written.",
	.fix = "Read the key again, and decide whether to retry.",
    },
    {
	.title = "the v2 key is of the other kind",
	.patterns = {"102: Not a file", "104: Not a directory", "108: Directory not empty",
		     "\"errorCode\":{102|104},<~>Not a "},
	.cause = "The v2 store distinguishes directories from keys. The requested operation does "
		 "not apply to what is stored at this path.",
	.fix = "Inspect it with `ETCDCTL_API=2 etcdctl ls -p`.",
    },
    {
	.title = "the v2 request is not authorised",
	.patterns = {"Insufficient credentials{<$>|)|\"}",
		     "The request requires user authentication", "auth: invalid access for",
		     "auth: incorrect password for user", "malformed basic auth encoding",
		     "auth: user <~> does not have the <~> role"},
	.cause = "In etcd, v2 authentication is enabled, and the request has a wrong password or "
		 "no user with this permission. v2 and v3 have separate users.",
	.fix = "Give the credentials of a v2 user whose role covers the key.",
	.unless = "aws|kubectl",
    },
    {
	.title = "a v2 request failed in the server",
	.patterns = {"Raft Internal Error", "got unexpected response error", "v2 response error",
		     "/v2/keys/<key> request failed", "etcdhttp: unexpected error",
		     "Standby Internal Error", "{301: |\"message\":\"}During Leader Election"},
	.rank = RANK_WRAPPER,
	.commands = {CHECK_STATUS},
	.cause = "The member could not complete a v2 request, usually because it has no leader or "
		 "timed out.",
	.fix = "Check the quorum and disk latency. To retry a write safely, give every attempt the "
	       "same prevIndex, including the first.",
    },
    {
	.title = "the v2 proxy cannot reach a member",
	.patterns =
	    {"zero endpoints currently available", "unable to get response from <n> endpoint",
	     "proxy<text>failed to direct request to",
	     "proxy<~>: marked endpoint <url> unavailable",
	     "proxy: {etcdserver: |}could not retrieve cluster information from the given urls"},
	.commands = {CHECK_STATUS},
	.cause = "This etcd runs as a v2 proxy. It knows no member, or its request to a member's "
		 "advertised URL failed or was canceled.",
	.fix = "If it persists, check that the members are running. Then check their "
	       "--advertise-client-urls and the proxy's member list.",
    },
    {
	.title = "a v2 request got a server error",
	.patterns = {"etcd member <url> has no leader", "etcd member <url> returns server error"},
	.demos = {9},
	.commands = {CHECK_STATUS},
	.cause = "The member responded with HTTP 5xx. The v2 client reports every status 500 or "
		 "503 as \"no leader\". Usually the quorum is lost, but a timeout or a rejected "
		 "membership change looks the same.",
	.fix = "Check that all members, including newly added ones, are running, and read this "
	       "member's log.",
    },
    {
	.title = "the v2 request is malformed",
	.patterns = {"Root is read only", "in POST form is not a number",
		     "is Required in POST form", "Invalid POST form",
		     "{Value provided|TTL must be provided} on refresh",
		     "\"errorCode\":{107|200|201|202|203|209|210|211|212},<fields>\"index\":"},
	.cause = "The v2 API rejected a parameter, or a write to the root directory.",
	.fix = "Correct the field that the message names. Give a key, and URL-encode values.",
    },
    {
	.title = "the server sent an unexpected HTTP response",
	.patterns = {"unexpected status code {404|400|405}", "client: response body is empty",
		     "client: too many redirects"},
	.cause = "The response is not what the client expects. For an etcd v2 client, the URL may "
		 "lead to another port, a proxy or another version. The v2 API is disabled by "
		 "default since 3.4.",
	.fix = "Check the URL and the versions. With etcdctl, set ETCDCTL_API=3.",
	.is_universal = true,
	.rank = RANK_STEP,
    },
    {
	.title = "the member runs as a proxy",
	.patterns = {"discovery cluster <~>full, falling back to proxy",
		     "already initialized as proxy before"},
	.severity = SEVERITY_WARNING,
	.cause = "The discovery token already had all its members, or the data directory belongs "
		 "to a proxy, so this etcd only forwards requests.",
	.fix = "To make it a member, run `member add` and start it with a new data directory, "
	       "without --discovery.",
    },
    {
	.title = "etcd 0.x cannot reach a peer",
	.patterns = {"warning: heartbeat time{d|} out",
		     "{fail|failed} {joining|to join} cluster via",
		     "Unable to join the cluster using any of the peers",
		     "cannot connect to {previous|existing} cluster", "fail checking join version",
		     "Cannot join the cluster via given", "fail getting leader from cluster",
		     "fail {syncing|connecting} {cluster|to cluster}",
		     "fail {joining|checking} cluster", "Discovery failed and no available peer",
		     "Attempt to join via <url> failed", "transporter.{ae|vr}.",
		     "[{ae|vote|ss}] Error: nil response", "No available peers in backup list"},
	.rank = RANK_WRAPPER,
	.cause = "This is etcd 0.4 or older. A peer is down, unreachable at its advertised "
		 "address, or slow.",
	.fix = "Check the peers and their -peer-addr. This version is long out of support.",
    },
    {
	.title = "the v2 watch was dropped",
	.patterns = {"watcher is cleared due to etcd recovery"},
	.severity = SEVERITY_WARNING,
	.cause = "The member replaced its v2 store with a snapshot, which ends its watches.",
	.fix = "Read the key again, and start a new watch.",
    },
    {
	.title = "the v2 user or role is missing, or exists already",
	.patterns = {"auth: {User|Role} <~> {does not exist|already exists}",
		     "auth: Granting duplicate", "auth: already {enabled|disabled}"},
	.cause = "The change does not fit the v2 API's users and roles, which are separate from "
		 "those of v3.",
	.fix = "List them with ETCDCTL_API=2, or use v3 throughout.",
    },
};

const struct error_table errors_v2 = {rows, sizeof rows / sizeof *rows};
