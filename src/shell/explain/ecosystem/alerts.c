/* Descriptions of Prometheus alerts, and errors of scraping etcd. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "an alert reports slow disk writes",
	.patterns = {"99th percentile {fsync|fync|commit} durations",
		     "etcd disk metrics exceeded known"},
	.severity = SEVERITY_WARNING,
	.cause =
	    "The member's disk syncs exceed the alert's threshold. Writes wait for these syncs.",
	.fix = "Give etcd a fast, dedicated disk, and look for other writers on it.",
	.demos = {31},
    },
    {
	.title = "an alert reports slow or failed requests",
	.patterns = {"gRPC requests to <method> are {taking|slow}",
		     "99th percentile of gRPC requests is",
		     "member communication with <id> is {taking|slow}",
		     "proposal failures within the last",
		     "% of requests for <method> failed on etcd"},
	.severity = SEVERITY_WARNING,
	.is_generic = true,
	.cause = "Requests or peer messages are slow or fail. A slow Defragment is expected, and "
		 "before 3.4.16 a canceled Watch counted as failed.",
	.commands = {CHECK_STATUS},
	.fix = "If another gRPC method is affected, check disk latency, CPU and the peer network.",
    },
    {
	.title = "an alert reports leader trouble",
	.patterns = {"leader changes within the last",
		     "etcd cluster <name>: member <name> has no leader",
		     "Detected leader change increase of"},
	.is_generic = true,
	.cause = "The member has no leader, or leaders change often. Common reasons are slow "
		 "disks, a lossy network and members that are down.",
	.commands = {CHECK_STATUS},
	.fix = "Check that a majority of the members is running, then check disk latency and the "
	       "peer network.",
    },
    {
	.title = "an alert reports the database size",
	.patterns = {"database size exceeds the defined quota",
		     "Predicting running out of disk space<text>etcd",
		     "etcd cluster database {is running full|growing very fast}"},
	.severity = SEVERITY_WARNING,
	.cause = "The database is close to its quota, or growing towards it. At the quota etcd "
		 "rejects writes.",
	.commands = {CHECK_STATUS},
	.fix =
	    "Compare dbSize with dbSizeInUse (-w json). If dbSize is much larger, defragment. "
	    "Otherwise check compaction, and find what grows with `etcdscope open` on a snapshot.",
    },
    {
	.title = "etcd's metrics cannot be read",
	.patterns = {"{:2379|:2381|:4001}/metrics<text>{connection refused|connection reset|: "
		     "EOF|deadline exceeded}",
		     "% of the <job>etcd<service> targets<text>are down",
		     "could not connect to any of the following URLs<text>:2379/metrics"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "The member is down, or does not serve metrics at this address. kubeadm serves "
		 "them on 127.0.0.1:2381, and on port 2379 only with a client certificate.",
	.commands = {CHECK_STATUS},
	.fix = "If the member responds, compare the target's address and scheme with "
	       "--listen-metrics-urls, and check the firewall.",
    },
};

const struct error_table errors_alerts = {rows, sizeof rows / sizeof *rows};
