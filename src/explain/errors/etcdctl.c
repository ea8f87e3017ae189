/* Errors of the command lines of etcdctl and etcdutl. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("Failed to defragment etcd member", "Failed to defragment etcd data",
			  "failed to defragment{\"| the storage backend}"),
     .cause = "Defragmentation failed, or took longer than the 5 s that etcdctl waits. After a "
	      "timeout it may still be running.",
     .fix = "After a timeout, check that the endpoint responds, and look for \"finished "
	    "defragmenting\" in its log before retrying with --command-timeout=5m. Defragmentation "
	    "needs disk space for a second copy of the database. With --data-dir, the member must "
	    "be stopped.",
     .rank = RANK_WRAPPER,
     .demos = {10}},
    {.title = "the ID is not hexadecimal",
     .patterns = PATTERNS("bad lease ID <text>expecting ID in Hex",
			  "bad member ID <text>expecting ID in Hex"),
     .cause = "The argument is not one hexadecimal ID. It may be a name, have extra characters, or "
	      "be the decimal form from JSON output.",
     .fix = "Copy the ID from the simple or table output."},
    {.title = "the ID is empty",
     .patterns = PATTERNS("ID arg (strconv.ParseUint: parsing \"\": invalid syntax)"),
     .cause = "A script passed an empty ID to etcdctl. In Bitnami's image, the start script did "
	      "not find this member's ID.",
     .fix = "Check the step that looks up the ID. For a member, check that `member list` still has "
	    "it, and keep its data directory.",
     .rank = RANK_ROOT_CAUSE},
    {.title = "a line of the txn is malformed",
     .patterns = PATTERNS("malformed comparison: <line>", "invalid txn compare request: <line>",
			  "invalid txn request: "),
     .cause = "The first part of a txn takes comparisons, and the other two take get, put and del.",
     .fix = "Write a comparison as mod(\"key\") = \"0\". An empty line ends each part.",
     .demos = {5}},
    {.patterns = PATTERNS("Error: unhealthy cluster", "==> Unhealthy endpoint!"),
     .unless = "grep -v 'error: unhealthy|grep -q -v 'error: unhealthy",
     .cause = "At least one endpoint failed `endpoint health`. The cluster may still work: you get "
	      "the same error if etcdctl has the wrong endpoints, certificates or credentials.",
     .fix = "Read the reason for each endpoint in the preceding lines.",
     .demos = {9}},
    {.title = "the endpoint is unhealthy",
     .patterns =
	 PATTERNS("is unhealthy: failed to commit proposal", "is unhealthy: failed to connect",
		  "is unhealthy: failed to commit proposal: context deadline exceeded"),
     .cause = "The endpoint did not complete a linearizable read in time. It is unreachable, needs "
	      "other TLS settings, has no leader, or is slow.",
     .commands = {CHECK_STATUS},
     .fix = "If `endpoint status` responds, check the quorum and disk latency. Otherwise check the "
	    "process, address and certificates. A member that started without a quorum does not "
	    "respond either. Without a quorum, " SEE_NO_LEADER ".",
     .rank = RANK_WRAPPER,
     .is_neutral = true,
     .demos = {9}},
    {.patterns =
	 PATTERNS("Failed to get the status of endpoint", "Failed to get the hash of endpoint"),
     .cause =
	 "The request to this endpoint failed. It is down or unreachable, or needs other TLS "
	 "settings or credentials. A member that started without a quorum does not respond either.",
     .fix = "Check its process, address and certificates, and that a majority runs.",
     .rank = RANK_WRAPPER,
     .is_neutral = true,
     .demos = {9}},
    {.patterns = PATTERNS("no leader endpoint given at"),
     .cause = "`move-leader` must be sent to the leader, which is not among the endpoints.",
     .commands = {CHECK_STATUS "  # IS LEADER"},
     .fix = "Add the leader to --endpoints."},
    {.patterns = PATTERNS("failed to fetch endpoints from etcd cluster member list"),
     .cause = "--cluster first requests the member list. That needs a reachable member and, since "
	      "3.5, a quorum.",
     .commands = {CHECK_STATUS},
     .fix = "Name the members in --endpoints instead. If that fails too, check the address and "
	    "certificates.",
     .rank = RANK_WRAPPER,
     .demos = {9}},
    {.title = "etcdctl lacks the flag",
     .patterns = PATTERNS(
	 "unknown flag: --no-sync",
	 "flag provided but not defined: -{write-out|keys-only|peer-urls}",
	 "etcdctl<text>unknown flag: --{ca-file|cert-file|key-file|peers|recursive|ttl|username}",
	 "etcdctl<text>flag provided but not defined: -{cacert|endpoints|prefix}"),
     .cause = "In etcdctl, the flag belongs to the other API or to another command. The default "
	      "changed from v2 to v3 in 3.4.",
     .fix = "Set ETCDCTL_API=3 (sudo drops it), and see `etcdctl COMMAND --help`. v3 has "
	    "--endpoints, --cacert, --cert, --key, --user, --prefix and leases."},
    {.title = "Error: <command> command needs <arguments>",
     .patterns = PATTERNS(
	 "Error: <command> command needs <arguments>", "Error: bad number of arguments",
	 "snapshot {save expects|status requires exactly|restore requires exactly} one argument",
	 "command {requires user name|requires role name|does not accept a|accepts no "
	 "arguments|requires no arguments}",
	 "too many arguments, only accept one", "make-mirror takes one", "lock takes a lock name",
	 "elect takes one election", "no available argument and stdin", "member ID is not provided",
	 "no proposal argument but"),
     .cause = "The number of arguments is wrong, so the command did not run.",
     .fix = "See `etcdctl COMMAND --help`. Check for empty variables, stray spaces and typographic "
	    "dashes. Put -- before a value that begins with a dash.",
     .rank = RANK_WRAPPER},
    {.title = "member add needs a name and --peer-urls",
     .patterns = PATTERNS("member {name|peer urls} not provided",
			  "too many arguments, did you mean --peer-urls",
			  "Provide a name and a single member peerURL"),
     .cause = "The arguments do not fit this API version. v2 took the URL as a second argument.",
     .fix = "Run `ETCDCTL_API=3 etcdctl member add NAME --peer-urls=URL`."},
    {.title = "the command does not know the flag",
     .patterns = PATTERNS("unknown {shorthand |}flag: "),
     .cause =
	 "The flag is misspelt, or belongs to another command or version. In etcdctl, it may be a "
	 "flag of the v2 API: v3 has --endpoints, --cacert, --cert, --key, --user, --prefix and "
	 "leases. In etcd 3.6, `snapshot restore` and its flags belong to etcdutl.",
     .fix = "See the command's --help. Put -- before a value that begins with a dash.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "etcdctl does not accept the options",
     .patterns = PATTERNS("cannot be set at the same time, choose one", "is only for `--write-out",
			  "--prefix<~> are mutually exclusive", "unexpected endkey argument with",
			  "Error: unsupported output format", "not supported as output format",
			  "bad sort {order|target}", "unknown {consistency flag|load option}",
			  "invalid permission type: ", "empty string is passed to --"),
     .cause = "A value is empty or not one that the option takes, or two options exclude each "
	      "other. Nothing was sent.",
     .fix = "See `etcdctl COMMAND --help`. Check for unset variables, and for a space after an "
	    "equals sign."},
    {.title = "ETCDCTL_API is invalid",
     .patterns = PATTERNS("etcdctl<text>unsupported API version"),
     .cause = "etcdctl accepts only 3, and before 3.6 also 2.",
     .fix = "Run `export ETCDCTL_API=3`.",
     .is_generic = true},
    {.title = "the duration is invalid",
     .patterns = PATTERNS("time: {missing unit in|invalid} duration", "time: unknown unit"),
     .unless = "compactionretention",
     .cause = "The value is not a Go duration.",
     .fix = "Write it as 500ms, 30s or 1h.",
     .rank = RANK_ROOT_CAUSE,
     .is_universal = true},
    {.title = "etcdctl could not read the password",
     .patterns = PATTERNS("failed to ask password", "given passwords are different",
			  "Error: empty password"),
     .cause = "The prompt needs a terminal. The password must not be empty, and must be typed "
	      "identically both times.",
     .fix = "In a script, use --interactive=false with the password on standard input, or "
	    "ETCDCTL_USER to log in."},
    {.title = "the performance check failed",
     .patterns = PATTERNS(
	 "FAIL: {Throughput too low|Slowest request took|Stddev too high|too many errors}"),
     .cause = "The cluster did not sustain the load of `etcdctl check perf`.",
     .fix = "Check disk latency, CPU and the network, including the client's.",
     .severity = SEVERITY_WARNING,
     .demos = {31}},
    {.title = "a value is not a number",
     .patterns = PATTERNS("strconv.{ParseInt|ParseUint|Atoi}: parsing"),
     .cause = "The quoted text is not a number of the expected base and size. If it is empty, a "
	      "variable or an earlier command gave nothing.",
     .fix = "Correct the value. etcdctl takes revisions and TTLs in decimal, and member and lease "
	    "IDs in hexadecimal.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "a required flag is missing",
     .patterns = PATTERNS("required flag(s) \"<~>\" not set"),
     .cause = "The command needs the named flag. Nothing was done.",
     .fix = "Add it; see the command's --help.",
     .is_universal = true},
    {.title = "the check's key prefix is in use",
     .patterns = PATTERNS("has keys. Delete with {'|}etcdctl del"),
     .cause = "`etcdctl check perf` and `check datascale` need an empty prefix. An interrupted or "
	      "running check has left keys under the prefix, or the keys are your own.",
     .fix = "Give it another --prefix. Read the keys before deleting any."},
    {.title = "the health check could not list the alarms",
     .patterns = PATTERNS("Unable to fetch the alarm list"),
     .cause = "The read of `endpoint health` got a response, but its alarm request failed. That "
	      "request needs a commit, so a slow disk or a lost quorum makes it time out. The "
	      "request may also lack credentials.",
     .commands = {CHECK_STATUS},
     .fix = "Run `etcdctl alarm list` with the same flags to see the reason."},
};

const struct error_table errors_etcdctl = {rows, sizeof rows / sizeof *rows, "etcdctl version"};
