/* Errors of upgrades, downgrades and version mismatches. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("membership: too many learner members in cluster"),
     .cause = "The member list has, or would have, more learners than allowed (default 1). If 3.6 "
	      "fails to start with this error, voters are still recorded as learners, because "
	      "3.5.1 to 3.5.19 did not write promotions to the database.",
     .commands = {"etcdscope open DATA_DIR member list"},
     .fix = "If `member add` returned the error, promote the existing learner first. If it "
	    "followed an upgrade, start 3.5 again on this member, upgrade every member to 3.5.26 "
	    "or later, and only then to 3.6.",
     .demos = {12}},
    {.patterns = PATTERNS("flag provided but not defined"),
     .cause = "The program does not know the flag: it is misspelt, or belongs to another version. "
	      "etcd 3.4 removed --ca-file and --peer-ca-file; 3.6 removed --enable-v2 and the v2 "
	      "proxy's flags; 3.7 removes the --experimental- flags.",
     .commands = {"etcd --version"},
     .fix = "Remove the flag, or use its name from --help. For etcdctl, set ETCDCTL_API=3. If the "
	    "name contains a space, write it as --flag=value.",
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "this etcd version lacks the flag",
     .patterns = PATTERNS("flag provided but not defined: -enable-v2{<$>| }",
			  "etcd<text>flag provided but not defined: -experimental-",
			  "flag provided but not defined: "
			  "-experimental-{initial-corrupt-check|corrupt-check-time|compact-hash-"
			  "check|watch-progress-notify|enable-lease-checkpoint|enable-v2v3}"),
     .cause = "etcd 3.6 removed --enable-v2, and 3.7 removes the --experimental- flags. An older "
	      "version may not have the flag yet.",
     .commands = {"etcd --version"},
     .fix = "Remove the flag, or use its name from `etcd --help`.",
     .severity = SEVERITY_FATAL},
    {.title = "the command has moved to etcdutl",
     .patterns = PATTERNS("etcdctl<text>unknown flag: --data-dir",
			  "Deprecated: Use `etcdutl{| <~>` instead}",
			  "unknown flag: --skip-hash-check", "Use `etcdutl"),
     .cause = "Commands that work on files have moved to etcdutl. In etcdctl 3.5 they still work, "
	      "with a warning; 3.6 lacks them. Other commands, such as `snapshot save`, never had "
	      "these flags.",
     .fix = "Use `etcdutl snapshot restore`, `etcdutl snapshot status` or `etcdutl defrag`.",
     .demos = {22}},
    {.title = "detected disallowed v2 WAL",
     .patterns = PATTERNS("detected disallowed v2 WAL{| for stage}"),
     .cause = "The WAL has a v2 request after the last Raft snapshot, and 3.6 cannot replay it. "
	      "etcdutl's check of the v2 store misses this in older releases.",
     .fix = "Back up the data directory and start 3.5 again, without --enable-v2. Upgrade after it "
	    "has taken a new Raft snapshot; a small --snapshot-count makes that happen sooner.",
     .severity = SEVERITY_FATAL},
    {.patterns = PATTERNS("detected disallowed custom content in v2store",
			  "detected disallowed custom content in v2store for stage",
			  "illegal v2store content", "detected custom content in v2store"),
     .cause = "The v2 store still holds keys, users or roles, which 3.6 does not support.",
     .commands = {"etcdutl check v2store --data-dir=DATA_DIR  # since 3.5.18"},
     .fix = "Start 3.5 again. Back up the data directory and migrate the v2 keys before upgrading.",
     .severity = SEVERITY_FATAL},
    {.patterns = PATTERNS(
	 "cluster cannot be downgraded",
	 "cluster cannot be downgraded (current version: <~> is lower than determined cluster "
	 "version",
	 "invalid downgrade; server version is lower than determined cluster version",
	 "invalid downgrade; server version is not allowed to join",
	 "failed to validate schema<text>is not supported", "cannot create migration plan"),
     .cause = "This etcd binary is older than the version of the cluster or its data.",
     .commands = {"etcd --version"},
     .fix = "Start the newer version again. To go back, follow etcd's downgrade procedure or "
	    "restore a backup from before the upgrade. Before a restore, read `etcdscope why "
	    "restore-snapshot`.",
     .severity = SEVERITY_FATAL,
     .demos = {22}},
    {.patterns = PATTERNS("incompatible with current running cluster"),
     .cause = "The joining member's version is outside the range that the cluster accepts, or it "
	      "could not get any peer's version.",
     .commands = {CHECK_STATUS "  # VERSION"},
     .fix = "Join with the cluster's minor version. Upgrade one minor version at a time. If the "
	    "versions match, look for connection errors in the preceding lines.",
     .severity = SEVERITY_FATAL},
    {.patterns =
	 PATTERNS("local etcd version <version> is not up-to-date",
		  "member <~> has a higher version", "leader found higher-versioned member"),
     .cause = "Members run different versions, as during a rolling upgrade.",
     .fix = "Finish the upgrade on all members.",
     .severity = SEVERITY_HARMLESS},
    {.title = "the downgrade request does not apply",
     .patterns = PATTERNS("etcdserver: cluster version not found during downgrade",
			  "etcdserver: wrong downgrade target version format",
			  "etcdserver: cluster has a downgrade job in progress",
			  "etcdserver: no inflight downgrade job"),
     .cause = "The target is not a version such as 3.5, the cluster has not agreed on its version "
	      "yet, or a downgrade is (or is not) in progress.",
     .fix = "Do what the message says. Without a cluster version, retry once there is a leader."},
    {.patterns = PATTERNS("etcdserver: invalid downgrade target version",
			  "Cannot downgrade from <~> to downgrade-target"),
     .cause = "The target must be exactly one minor version below the cluster's.",
     .commands = {CHECK_STATUS "  # VERSION"},
     .fix = "Downgrade one minor version at a time."},
    {.patterns = PATTERNS("etcdserver: unknown method", "unknown service etcdserverpb",
			  "unknown method <name> for service etcdserverpb",
			  "unknown service v3{lock|election}pb"),
     .cause = "The server does not implement the request. The port is etcd's peer port, or the "
	      "server is "
	      "older than the client, or is not etcd.",
     .fix = "Use the client port (default 2379), and a client that matches the server's version."},
    {.patterns = PATTERNS("etcdclient: old cluster version"),
     .cause = "The client is configured to reject old servers, and this one is too old.",
     .fix = "Upgrade the cluster."},
    {.patterns = PATTERNS("No help topic for '<word>'"),
     .cause = "The program lacks the command. If the program is etcdctl, it is using the v2 API or "
	      "is too old, or a stray word was taken for the command.",
     .fix = "Run `export ETCDCTL_API=3`, or install a current etcdctl."},
    {.patterns = PATTERNS("unknown command \"<word>\" for \"etcdctl\"",
			  "unknown command \"<word>\" for \"etcdutl\""),
     .cause = "The program has no such command. ls, mk, set, rm, backup and cluster-health belong "
	      "to etcdctl's v2 API; etcdutl works only on files.",
     .fix = "Use get --prefix --keys-only, put, del and endpoint health. The v3 API does not show "
	    "keys written with v2. If the word is a URL or a flag, check for stray spaces and "
	    "typographic dashes.",
     .demos = {2}},
    {.title = "the server has no v2 API",
     .patterns = PATTERNS("client: response is invalid json. The endpoint is probably not valid "
			  "etcd cluster endpoint",
			  "/v2: EtcdException(<text>404 page not found"),
     .cause = "The response did not come from the v2 API. That API is disabled by default since "
	      "3.4 and removed in 3.6, or the URL leads to the peer port or a proxy.",
     .fix = "Check the URL, and use a v3 client (Patroni: the etcd3 section)."},
    {.title = "the members' versions are incompatible",
     .patterns = PATTERNS(
	 "server version incompatibility", "cluster version of remote member is not compatible",
	 "rafthttp<text>failed to check version compatibility", "request version incompatibility",
	 "{remote|local} version is too low", "server version incompatible",
	 "the running cluster version(<~>) is {lower|higher}"),
     .cause = "A peer runs a version that this member does not accept.",
     .commands = {CHECK_STATUS},
     .fix = "Upgrade or downgrade all members by one minor version before taking the next step."},
    {.title = "the v2 API is enabled or holds keys",
     .patterns = PATTERNS("detected custom v2store content", "Flag `enable-v2` is deprecated",
			  "`experimental-enable-v2v3` is deprecated"),
     .cause = "The v2 API is enabled or has stored keys. 3.5 is the last version that serves them.",
     .fix = "Move those clients and keys to the v3 API before upgrading.",
     .severity = SEVERITY_WARNING},
    {.title = "the WAL has entries of the newer version",
     .patterns = PATTERNS("cannot downgrade storage"),
     .cause = "The storage cannot be downgraded while entries after the last Raft snapshot need "
	      "the newer version.",
     .fix = "During an enabled downgrade, the member retries by itself. Otherwise start the newer "
	    "version, save a snapshot, and run `etcdctl downgrade enable VERSION`."},
    {.title = "the feature gate is unknown",
     .patterns = PATTERNS("unrecognized feature gate"),
     .cause = "This version of the program has no feature gate of that name.",
     .fix = "Use a name from its --help.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "the data directory has a format that this version cannot read",
     .patterns = PATTERNS("unknown wal version in data dir"),
     .cause =
	 "etcd 2.0 found files in the directory that it does not recognise, such as lost+found.",
     .fix = "Give etcd a subdirectory of its own, and keep the existing files.",
     .severity = SEVERITY_FATAL},
    {.title = "etcd repairs its stored member list",
     .patterns = PATTERNS("Removing zombie member from v3store", "Syncing member in v3store"),
     .cause = "The database's member list differs from the one in use. Recent 3.5 releases correct "
	      "it, because 3.6 relies on it.",
     .fix = "Let every member run this release before upgrading to 3.6.",
     .severity = SEVERITY_HARMLESS},
    {.title = "a downgrade is in progress",
     .patterns = PATTERNS("remotes server has mismatching etcd version",
			  "The server is ready to downgrade"),
     .cause = "A downgrade is enabled, and a member still runs the newer version.",
     .fix = "Restart the members with the target version, one at a time, or cancel the downgrade.",
     .severity = SEVERITY_WARNING},
    {.title = "the storage version cannot be used or changed",
     .patterns = PATTERNS("failed to update storage version",
			  "bootstrap.go<line>Failed to validate schema"),
     .cause = "etcd 3.6 and later check the database's storage version, and migrate it to the "
	      "cluster's version.",
     .fix = "Compare the versions of the binary and the cluster. Move one minor version at a time.",
     .rank = RANK_STEP},
    {.title = "a member is in the database but not in the Raft snapshot",
     .patterns = PATTERNS("member only in v3store but missing in v2store"),
     .cause = "That is normal at a start of 3.6, if the member was added after the last Raft "
	      "snapshot. Otherwise it is a former member, which 3.5 ignores but 3.6 counts.",
     .commands = {CHECK_DATA_DIR "  # a note names each former member"},
     .fix = "Only for a former member: run 3.5.26 or later on every member before 3.6.",
     .severity = SEVERITY_WARNING},
};

const struct error_table errors_upgrade = {rows, sizeof rows / sizeof *rows, "etcd --version"};
