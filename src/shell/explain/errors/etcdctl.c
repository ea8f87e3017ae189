/* Errors of the command lines of etcdctl and etcdutl. */
#include "shell/explain/errors.h"

static const struct known_error rows[] = {
    {
	.patterns = {"Failed to defragment etcd member", "Failed to defragment etcd data",
		     "failed to defragment{\"| the storage backend}"},
	.rank = RANK_WRAPPER,
	.cause = "Defragmentation failed, or took longer than the 5 s that etcdctl waits. After a "
		 "timeout it may still be running.",
	.fix = "After a timeout, check that the endpoint responds, and look for \"finished "
	       "defragmenting\" in its log before retrying with --command-timeout=5m. "
	       "Defragmentation needs disk space for a second copy of the database. With "
	       "--data-dir, the member must be stopped.",
	.demos = {10},
    },
    {
	.title = "the ID is not hexadecimal",
	.patterns = {"bad lease ID <text>expecting ID in Hex",
		     "bad member ID <text>expecting ID in Hex"},
	.cause = "The argument is not one hexadecimal ID. It may be a name, have extra characters, "
		 "or be the decimal form from JSON output.",
	.fix = "Copy the ID from the simple or table output.",
    },
    {
	.title = "the ID is empty",
	.patterns = {"ID arg (strconv.ParseUint: parsing \"\": invalid syntax)"},
	.rank = RANK_ROOT_CAUSE,
	.cause = "A script passed an empty ID to etcdctl. In Bitnami's image, the start script did "
		 "not find this member's ID.",
	.fix = "Check the step that looks up the ID. For a member, check that `member list` still "
	       "has it, and keep its data directory.",
    },
    {
	.patterns = {"malformed comparison: <line>", "invalid txn compare request: <line>"},
	.cause = "A line in the first part of the txn is not a comparison.",
	.fix = "Write it as mod(\"key\") = \"0\". An empty line ends each part.",
	.demos = {5},
    },
    {
	.patterns = {"Error: unhealthy cluster", "==> Unhealthy endpoint!"},
	.cause =
	    "At least one endpoint failed `endpoint health`. The cluster may still work: you get "
	    "the same error if etcdctl has the wrong endpoints, certificates or credentials.",
	.fix = "Read the reason for each endpoint in the preceding lines.",
	.demos = {9},
	.unless = "grep -v 'error: unhealthy|grep -q -v 'error: unhealthy",
    },
    {
	.title = "the endpoint is unhealthy",
	.patterns = {"is unhealthy: failed to commit proposal", "is unhealthy: failed to connect"},
	.rank = RANK_WRAPPER,
	.cause = "The endpoint did not complete a linearizable read in time. It is unreachable, "
		 "needs other TLS settings, has no leader, or is slow.",
	.commands = {CHECK_STATUS},
	.fix = "If `endpoint status` responds, check the quorum and disk latency. Otherwise check "
	       "the process, address and certificates. A member that started without a quorum does "
	       "not respond either. Without a quorum, " SEE_NO_LEADER ".",
	.demos = {9},
    },
    {
	.patterns = {"Failed to get the status of endpoint", "Failed to get the hash of endpoint"},
	.rank = RANK_WRAPPER,
	.cause = "The request to this endpoint failed. It is down or unreachable, or needs other "
		 "TLS settings or credentials. A member that started without a quorum does not "
		 "respond either.",
	.fix = "Check its process, address and certificates, and that a majority runs.",
	.demos = {9},
    },
    {
	.patterns = {"no leader endpoint given at"},
	.cause = "`move-leader` must be sent to the leader, which is not among the endpoints.",
	.commands = {CHECK_STATUS "  # IS LEADER"},
	.fix = "Add the leader to --endpoints.",
    },
    {
	.patterns = {"failed to fetch endpoints from etcd cluster member list"},
	.cause = "--cluster first requests the member list. That needs a reachable member and, "
		 "since 3.5, a quorum.",
	.commands = {CHECK_STATUS},
	.fix = "Name the members in --endpoints instead. If that fails too, check the address and "
	       "certificates.",
	.demos = {9},
	.rank = RANK_WRAPPER,
    },
    {
	.title = "etcdctl lacks the flag",
	.patterns = {"unknown flag: --no-sync",
		     "flag provided but not defined: -{write-out|keys-only|peer-urls}",
		     "etcdctl<text>unknown flag: "
		     "--{ca-file|cert-file|key-file|peers|recursive|ttl|username}",
		     "etcdctl<text>flag provided but not defined: -{cacert|endpoints|prefix}"},
	.cause = "In etcdctl, the flag belongs to the other API or to another command. The default "
		 "changed from v2 to v3 in 3.4.",
	.fix = "Set ETCDCTL_API=3 (sudo drops it), and see `etcdctl COMMAND --help`. v3 has "
	       "--endpoints, --cacert, --cert, --key, --user, --prefix and leases.",
    },
    {
	.patterns = {"Error: <command> command needs <arguments>", "Error: bad number of arguments",
		     "snapshot {save expects|status requires exactly|restore requires exactly} one "
		     "argument",
		     "command {requires user name|requires role name|does not accept a|accepts no "
		     "arguments|requires no arguments}",
		     "too many arguments, only accept one", "make-mirror takes one",
		     "lock takes a lock name", "elect takes one election",
		     "no available argument and stdin", "member ID is not provided",
		     "no proposal argument but"},
	.rank = RANK_WRAPPER,
	.cause = "The number of arguments is wrong, so the command did not run.",
	.fix = "See `etcdctl COMMAND --help`. Check for empty variables, stray spaces and "
	       "typographic dashes. Put -- before a value that begins with a dash.",
    },
    {
	.title = "member add needs a name and --peer-urls",
	.patterns = {"member {name|peer urls} not provided",
		     "too many arguments, did you mean --peer-urls",
		     "Provide a name and a single member peerURL"},
	.cause = "The arguments do not fit this API version. v2 took the URL as a second argument.",
	.fix = "Run `ETCDCTL_API=3 etcdctl member add NAME --peer-urls=URL`.",
    },
    {
	.title = "the command does not know the flag",
	.patterns = {"unknown {shorthand |}flag: "},
	.is_universal = true,
	.rank = RANK_WRAPPER,
	.cause =
	    "The flag is misspelt, or belongs to another command or version. In etcdctl, it may be "
	    "a flag of the v2 API: v3 has --endpoints, --cacert, --cert, --key, --user, --prefix "
	    "and leases. In etcd 3.6, `snapshot restore` and its flags belong to etcdutl.",
	.fix = "See the command's --help. Put -- before a value that begins with a dash.",
    },
    {
	.title = "the options exclude each other",
	.patterns = {"cannot be set at the same time, choose one", "is only for `--write-out",
		     "--prefix<~> are mutually exclusive", "unexpected endkey argument with"},
	.cause = "The named options do not work in this combination. Nothing was sent.",
	.fix = "Remove one, or use the output format that the message names.",
    },
    {
	.title = "a certificate flag is empty",
	.patterns = {"empty string is passed to --"},
	.cause =
	    "The flag has no value, often because a variable is unset or a space follows \"=\".",
	.fix = "Give the file's path.",
    },
    {
	.title = "ETCDCTL_API is invalid",
	.patterns = {"etcdctl<text>unsupported API version"},
	.is_generic = true,
	.cause = "etcdctl accepts only 3, and before 3.6 also 2.",
	.fix = "Run `export ETCDCTL_API=3`.",
    },
    {
	.title = "the duration is invalid",
	.patterns = {"time: {missing unit in|invalid} duration", "time: unknown unit"},
	.is_universal = true,
	.rank = RANK_ROOT_CAUSE,
	.cause = "The value is not a Go duration.",
	.fix = "Write it as 500ms, 30s or 1h.",
	.unless = "compactionretention",
    },
    {
	.title = "etcdctl could not read the password",
	.patterns = {"failed to ask password", "given passwords are different",
		     "Error: empty password"},
	.cause = "The prompt needs a terminal. The password must not be empty, and must be typed "
		 "identically both times.",
	.fix = "In a script, use --interactive=false with the password on standard input, or "
	       "ETCDCTL_USER to log in.",
    },
    {
	.title = "the performance check failed",
	.patterns =
	    {"FAIL: {Throughput too low|Slowest request took|Stddev too high|too many errors}"},
	.severity = SEVERITY_WARNING,
	.demos = {31},
	.cause = "The cluster did not sustain the load of `etcdctl check perf`.",
	.fix = "Check disk latency, CPU and the network, including the client's.",
    },
    {
	.title = "a line of the txn is not a request",
	.patterns = {"invalid txn request: "},
	.cause = "The second and third part of a txn take only get, put and del.",
	.fix = "End each part with an empty line.",
    },
    {
	.title = "a value is not a number",
	.patterns = {"strconv.{ParseInt|ParseUint|Atoi}: parsing"},
	.is_universal = true,
	.rank = RANK_WRAPPER,
	.cause = "The quoted text is not a number of the expected base and size. If it is empty, a "
		 "variable or an earlier command gave nothing.",
	.fix = "Correct the value. etcdctl takes revisions and TTLs in decimal, and member and "
	       "lease IDs in hexadecimal.",
    },
    {
	.title = "etcdctl does not accept the value",
	.patterns = {"Error: unsupported output format", "not supported as output format",
		     "bad sort {order|target}", "unknown {consistency flag|load option}",
		     "invalid permission type: "},
	.cause = "The value is not one of those that this option or command takes.",
	.fix = "See `etcdctl COMMAND --help`.",
    },
    {
	.title = "a required flag is missing",
	.patterns = {"required flag(s) \"<~>\" not set"},
	.cause = "The command needs the named flag. Nothing was done.",
	.fix = "Add it; see the command's --help.",
	.is_universal = true,
    },
    {
	.title = "the check's key prefix is in use",
	.patterns = {"has keys. Delete with {'|}etcdctl del"},
	.cause = "`etcdctl check perf` and `check datascale` need an empty prefix. An interrupted "
		 "or running check has left keys under the prefix, or the keys are your own.",
	.fix = "Give it another --prefix. Read the keys before deleting any.",
    },
    {
	.title = "the health check could not list the alarms",
	.patterns = {"Unable to fetch the alarm list"},
	.cause = "The read of `endpoint health` got a response, but its alarm request failed. That "
		 "request needs a commit, so a slow disk or a lost quorum makes it time out. The "
		 "request may also lack credentials.",
	.commands = {CHECK_STATUS},
	.fix = "Run `etcdctl alarm list` with the same flags to see the reason.",
    },
};

const struct error_table errors_etcdctl = {rows, sizeof rows / sizeof *rows};
