/* Errors of Patroni. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.title = "Patroni cannot use its DCS",
	.patterns = {"Error communicating with DCS", "Etcd is not responding properly",
		     "RetryFailedError<text>Exceeded retry deadline", "watchprefix failed",
		     "failed to update leader lock", "Failed to keepalive/grant lease",
		     "KVCache.run", "Can not get cluster from dcs",
		     "{update_leader|acquire_leader} timeout", "patroni.dcs.etcd<version>Error",
		     "INFO{:|]| -} waiting on etcd", "ERROR{:|]| -} {get_cluster|refresh_lease}"},
	.unless = "get_cluster_|get_clusters",
	.rank = RANK_WRAPPER,
	.cause =
	    "A request to Patroni's configuration store (etcd, or another such as the Kubernetes "
	    "API) failed. If the failure lasts longer than retry_timeout, the primary is demoted.",
	.commands = {CHECK_STATUS},
	.fix = "Check the server that Patroni is configured to use. For etcd, check the quorum and "
	       "disk latency, and list all members in Patroni's hosts.",
    },
    {
	.title = "python-etcd's request to a member failed",
	.patterns = {"Machines cache is empty", "Reconnection allowed, looking for another server",
		     "Request to server http<url> failed"},
	.rank = RANK_WRAPPER,
	.cause = "The library, which Patroni also uses, got no usable response from a member. It "
		 "tries the other members that it knows, then gives up.",
	.commands = {CHECK_STATUS},
	.fix = "Run the check from the client's host. The members' advertised client URLs must be "
	       "reachable from there too.",
    },
    {
	.title = "Patroni cannot confirm the leader key",
	.patterns = {"self because failed to update leader lock", "DCS is not accessible"},
	.cause = "Patroni could not read or update the key in its configuration store. A primary "
		 "then becomes read-only, to prevent two primaries. A replica remains a replica.",
	.commands = {CHECK_STATUS},
	.fix = "Restore that store's quorum or the connection; Patroni then elects a primary. "
	       "Consider failsafe_mode. Do not promote PostgreSQL by hand.",
    },
    {
	.title = "Patroni saw an older Raft term",
	.patterns = {"Connected to Etcd node with term", "StaleEtcdNode"},
	.severity = SEVERITY_WARNING,
	.cause = "The member reported a lower term than Patroni has seen, so Patroni tries another "
		 "member.",
	.commands = {CHECK_STATUS},
	.fix =
	    "If it persists, compare the members' terms. After a restore of etcd, restart Patroni.",
    },
    {
	.title = "Patroni sees cluster version 3.0",
	.patterns = {"Detected Etcd version 3.0.0 is lower than"},
	.severity = SEVERITY_WARNING,
	.cause = "A new cluster reports version 3.0 until the leader has learned every member's "
		 "version.",
	.commands = {CHECK_STATUS},
	.fix = "Start all members, then restart Patroni.",
    },
    {
	.title = "Patroni has no usable DCS",
	.patterns = {"Can not find suitable configuration of distributed configuration store",
		     "Neither srv, hosts, host nor url are defined"},
	.severity = SEVERITY_FATAL,
	.cause =
	    "No configuration with a DCS section was found, or its Python module is not installed.",
	.fix = "Give patronictl the file with -c, and check its etcd3 section. If etcd3 is not "
	       "listed as available, install patroni[etcd3].",
    },
    {
	.title = "Patroni's lease has expired",
	.patterns = {"Our lease disappeared from Etcd",
		     "I am the leader but not owner of the lease"},
	.cause = "Patroni's keys are not attached to a lease that it holds: Patroni restarted, or "
		 "could not renew the lease within ttl. It requests a new lease.",
	.commands = {CHECK_STATUS},
	.fix = "If it repeats, check etcd's latency, and whether Patroni's host was paused.",
    },
    {
	.title = "Patroni cannot log in to etcd",
	.patterns = {"Etcd3 authentication failed",
		     "Username or password not set, authentication is not possible"},
	.rank = RANK_WRAPPER,
	.cause = "Patroni's login failed: its credentials are missing or wrong, or etcd did not "
		 "respond.",
	.fix = "Check username and password in the etcd3 section.",
    },
    {
	.title = "the PostgreSQL data belongs to another cluster",
	.patterns = {"system ID mismatch, node <name> belongs to a different cluster"},
	.severity = SEVERITY_FATAL,
	.cause = "The initialize key of this scope holds a system identifier that differs from "
		 "that of the local PostgreSQL data. etcd is not at fault.",
	.commands = {"pg_controldata PGDATA", "patronictl list"},
	.fix = "Check the scope and data_dir. Find out which data is correct before removing "
	       "anything.",
    },
    {
	.title = "Patroni waits for a primary",
	.patterns = {"waiting for leader to bootstrap"},
	.severity = SEVERITY_WARNING,
	.cause = "This node has no data and no primary to copy. Another node is initializing, the "
		 "scope has an earlier cluster's initialize key, or this node may not bootstrap "
		 "(nofailover, or no bootstrap section).",
	.commands = {"patronictl list"},
	.fix = "Start the node that has the data. For a new cluster, check those settings, and use "
	       "a new scope.",
    },
    {
	.title = "Patroni cannot reach PostgreSQL",
	.patterns = {"Retry got exception: <quote>connection problems",
		     "PostgresConnectionException"},
	.cause = "The connection to the local PostgreSQL failed. This is not about etcd.",
	.fix = "Read PostgreSQL's log.",
    },
    {
	.title = "Patroni's loop ran late",
	.patterns = {"Loop time exceeded, rescheduling immediately"},
	.severity = SEVERITY_WARNING,
	.cause = "One cycle took longer than loop_wait: the configuration store, PostgreSQL or the "
		 "host was slow.",
	.commands = {CHECK_STATUS},
	.fix = "Look for timeouts in the lines before it.",
    },
    {
	.title = "Patroni cannot import its etcd module",
	.patterns = {"Failed to import patroni.dcs.etcd"},
	.severity = SEVERITY_WARNING,
	.cause = "A Python package that Patroni needs for etcd is missing. That matters only if "
		 "etcd is its configuration store.",
	.fix = "Install patroni[etcd3] for the interpreter that runs Patroni.",
    },
    {
	.title = "Patroni runs in failsafe mode",
	.patterns = {"continue to run as a leader because failsafe mode is enabled"},
	.severity = SEVERITY_WARNING,
	.cause = "The configuration store is unavailable. The primary stays writable while all "
		 "other Patroni members respond.",
	.commands = {CHECK_STATUS},
	.fix = "Repair the store. There is no failover until then.",
    },
    {
	.title = "Patroni does not hold the leader lock",
	.patterns = {"do not have the lock and i was a leader", "Could not take out TTL lock",
		     "because i am not the healthiest node"},
	.severity = SEVERITY_WARNING,
	.cause = "The lock has expired or belongs to another node, or this node is not eligible to "
		 "take it, for example because it lags. There may be no leader at all.",
	.commands = {"patronictl list"},
	.fix = "If that was unexpected, read the earlier lines for store errors, replication lag "
	       "or a gap in the timestamps.",
    },
    {
	.title = "Patroni cannot reach another node",
	.patterns = {"Request failed to <name>: GET <url>/patroni"},
	.rank = RANK_ROOT_CAUSE,
	.severity = SEVERITY_WARNING,
	.cause = "The request went to another Patroni node's REST API, not to etcd.",
	.fix = "Check that node and its restapi.connect_address.",
    },
    {
	.title = "Patroni could not initialize PostgreSQL",
	.patterns = {"Failed to bootstrap cluster'",
		     "removing initialize key after failed attempt to bootstrap"},
	.rank = RANK_WRAPPER,
	.cause = "initdb, the bootstrap method or PostgreSQL's first start failed.",
	.fix = "Read the lines before this one, and PostgreSQL's log.",
    },
    {
	.title = "Patroni's cluster has no leader",
	.patterns = {"Lock owner: None; I am"},
	.severity = SEVERITY_WARNING,
	.cause =
	    "Nobody holds the leader key. That is normal at the first start and during a failover.",
	.fix = "Read the next line, which says why this node does or does not take the key.",
    },
    {
	.title = "Patroni skips another store's module",
	.patterns = {"Failed to import patroni.dcs.{consul|zookeeper|exhibitor|kubernetes|raft}"},
	.severity = SEVERITY_HARMLESS,
	.cause = "The Python package for that configuration store is not installed.",
	.fix = "No action is needed if Patroni uses etcd.",
    },
    {
	.title = "an entry of the host list is empty",
	.patterns = {"Failed to get list of machines from {http|https}://:"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "Patroni tried an address without a host. A trailing comma in hosts produces one.",
	.fix = "Correct hosts in the etcd3 or etcd section.",
    },
};

const struct error_table errors_patroni = {rows, sizeof rows / sizeof *rows};
