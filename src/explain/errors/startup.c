/* Configuration errors that stop etcd from starting. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("couldn't find local name <name> in the initial cluster configuration"),
     .cause = "--name does not occur in --initial-cluster, or in the list from discovery. Without "
	      "the flag, the name is \"default\".",
     .fix = "Use the same name in both.",
     .severity = SEVERITY_FATAL},
    {.title = "the member's own peer URL could not be matched",
     .patterns = PATTERNS("failed to resolve <url> to match --initial-cluster"),
     .cause = "etcd resolves the host names in --initial-advertise-peer-urls and --initial-cluster "
	      "to compare them. A name did not resolve in time, or the addresses differ.",
     .commands = {"getent hosts NAME"},
     .fix = "Give both flags the same URL, and make its name resolve on this machine. In "
	    "Kubernetes, the headless Service needs publishNotReadyAddresses: true.",
     .severity = SEVERITY_FATAL},
    {.title = "--initial-advertise-peer-urls does not match --initial-cluster",
     .patterns =
	 PATTERNS("--initial-cluster has <url> but missing from --initial-advertise-peer-urls",
		  "--initial-advertise-peer-urls has <url> but missing from --initial-cluster",
		  "--initial-cluster must include", "forgot to set --initial-",
		  "--discovery flag is not set", "if you want to use discovery service, please set",
		  "different advertised URLs in the cluster{| and advertised peer URLs list}",
		  "advertise URLs of <name> do not match{| in --initial-advertise-peer-urls <urls> "
		  "and --initial-cluster}"),
     .cause = "The member's own peer URL in --initial-cluster does not match "
	      "--initial-advertise-peer-urls.",
     .fix = "Give both flags the same URL, at which the other members reach this one. Both flags "
	    "default to localhost. `snapshot restore` also needs both flags.",
     .severity = SEVERITY_FATAL},
    {.patterns =
	 PATTERNS("initial cluster <members> has duplicate url", "member exists with identical ID",
		  "not allowed to join the cluster with existing URL"),
     .cause = "Two members are configured with the same peer URL.",
     .fix = "Give each member its own address or port.",
     .severity = SEVERITY_FATAL},
    {.patterns = PATTERNS("etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH",
			  "unsupported platform without ETCD_UNSUPPORTED_ARCH<~> set",
			  "refusing to run etcd on unsupported architecture"),
     .cause = "This etcd version does not support the processor architecture.",
     .commands = {"etcd --version"},
     .fix = "Use a version that supports it (3.5 for arm64), or set ETCD_UNSUPPORTED_ARCH to the "
	    "architecture.",
     .severity = SEVERITY_FATAL},
    {.title = "the discovery token cannot be used",
     .patterns = PATTERNS(
	 "discovery: cluster is full", "has previously registered with discovery service",
	 "discovery: found duplicate", "discovery: size key not found",
	 "discovery token was already used", "member has been registered with discovery service",
	 "do not reuse discovery token", "member with duplicated name has",
	 "discovery: {token not found|size key is bad}",
	 "could not find valid cluster configuration", "do not reuse the discovery token",
	 "discovery cluster <members> has duplicate url", "was used, but failed to bootstrap",
	 "generate a new discovery token"),
     .cause = "A discovery token bootstraps one cluster, once. This token is already used or "
	      "unknown, two members have the same name or URL, or a registered member lost its "
	      "data directory. \"failed to bootstrap\" also follows a network error.",
     .fix = "Read the preceding lines, and check --name and --data-dir. For a new cluster, create "
	    "a new token. To join a running cluster, use `member add` without --discovery.",
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.patterns = PATTERNS(
	 "error querying DNS SRV records", "cannot find local etcd member <name> in SRV records",
	 "resolve during SRV discovery",
	 "dns lookup errors:", "from DNS for <name> has scheme mismatch", "lookup _etcd-"),
     .cause = "An SRV record of --discovery-srv is missing, or does not match this member's peer "
	      "URL. etcd asks for both the plain and the TLS record. One of them is enough, except "
	      "in 3.4.0 to 3.4.3, which fail without the TLS record.",
     .fix = "If discovery fails, publish _etcd-server._tcp (TLS: _etcd-server-ssl._tcp) for every "
	    "member, and _etcd-client._tcp for clients. If you run 3.4.0 to 3.4.3, upgrade."},
    {.title = "etcd could not start",
     .patterns = PATTERNS(
	 "failed to start etcd", "cannot access data directory", "\"discovery failed\"",
	 "etcd<text>discovery failed",
	 "cannot {write to|access} {member|WAL|data} directory:", "failed to list data directory",
	 "creating peer listener failed", "etcdmain<text>\"{failed to start|listener failed}\"",
	 "etcdserver<text>\"bootstrap failed\"", "checkInitialHashKV failed"),
     .unless = "failed to start etcd.service|systemd[",
     .cause = "etcd could not start. \"discovery failed\" is its message for most start-up errors, "
	      "with or without discovery.",
     .fix = "Fix the reason at the end of the line or in its \"error\" field.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_neutral = true},
    {.title = "etcd.service timed out",
     .patterns = PATTERNS("etcd.service: start operation timed out",
			  "Job for etcd.service failed because a timeout was exceeded",
			  "etcd.service: Failed with result 'timeout'"),
     .cause = "etcd did not report to systemd in time that it is ready. Usually it waits for a "
	      "quorum; it may also be loading a large database. \"result 'timeout'\" can also "
	      "follow a slow stop.",
     .commands = {"journalctl -u etcd | etcdscope why"},
     .fix =
	 "Start the other members at the same time. If they are running, read this member's log.",
     .demos = {9}},
    {.title = "etcd.service failed or exited",
     .patterns =
	 PATTERNS("etcd.service: main process exited", "etcd.service failed",
		  "etcd.service: Failed with result",
		  "etcd.service<text>start request repeated too quickly{|, refusing to start}",
		  "start request repeated too quickly for etcd",
		  "etcd.service<text>entered failed state", "systemd[1]: Failed to start etcd"),
     .cause = "The unit failed to start, or etcd exited. This line does not say why.",
     .commands = {"journalctl -u etcd | etcdscope why"},
     .fix = "Read etcd's own log. If that log is empty, run the unit's command by hand, as the "
	    "unit's user.",
     .rank = RANK_WRAPPER},
    {.title = "systemd could not run etcd",
     .patterns = PATTERNS("Failed at step <step> spawning", "status=203/EXEC", "status=200/CHDIR",
			  "status=217/USER", "Failed to load environment files"),
     .cause = "etcd never ran: the binary, directory, user or environment file in its unit is "
	      "missing or unusable.",
     .commands = {"systemctl cat etcd"},
     .fix = "Correct the unit, and check the binary's mode, architecture and SELinux label.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_generic = true},
    {.title = "a backup or restore job failed",
     .patterns = PATTERNS("Failed to restore etcd snapshot", "failed to <verb> etcd snapshot",
			  "Failed to run etcd restore container"),
     .cause = "A step of a snapshot job failed. It may concern etcd, the file, or the storage that "
	      "holds it.",
     .commands = {"etcdscope open FILE verify"},
     .fix = "Read the rest of the line and the job's log. After a failed restore, keep the old "
	    "data directories.",
     .rank = RANK_WRAPPER},
    {.title = "authentication is disabled",
     .patterns = PATTERNS("environment variable ALLOW_NONE_AUTHENTICATION=yes"),
     .cause = "Bitnami's image starts etcd without a root password.",
     .fix = "Set ETCD_ROOT_PASSWORD unless only trusted clients can reach it.",
     .severity = SEVERITY_WARNING},
    {.title = "the initial cluster cannot be determined",
     .patterns =
	 PATTERNS("error setting up initial cluster", "initial cluster unset and no discovery URL"),
     .cause = "etcd could not build the first member list from --initial-cluster or DNS.",
     .fix = "Write --initial-cluster as NAME=http://HOST:2380, with commas between members, or "
	    "check the SRV records.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL},
    {.title = "the data directory is a proxy's too",
     .patterns = PATTERNS("both member and proxy directories exist"),
     .cause = "The directory was used both by a member and by a v2 proxy.",
     .fix = "To run a member, move the proxy subdirectory aside. Keep the member subdirectory.",
     .severity = SEVERITY_FATAL},
    {.title = "--data-dir is probably one level too deep",
     .patterns =
	 PATTERNS("found invalid file/dir snap under data dir",
		  "found invalid file under data directory<fields>\"filename\":{| }\"snap\""),
     .cause = "etcd keeps its data in DATA_DIR/member, and ignores this snap directory beside it. "
	      "It may have started empty, as a new cluster.",
     .commands = {"ls -l DATA_DIR/snap DATA_DIR/member/snap"},
     .fix = "If keys are missing, stop the member so that nothing restarts it, and move "
	    "DATA_DIR/member aside. If --data-dir ends in /member, set it to the parent. Otherwise "
	    "move snap and wal into a new DATA_DIR/member.",
     .avoid = "Deleting either copy."},
    {.title = "the data directory contains another one",
     .patterns =
	 PATTERNS("found invalid file/dir <~>.etcd under data dir",
		  "found invalid file under data directory<fields>\"filename\":{| }\"<~>.etcd\""),
     .cause = "etcd ignores this directory. NAME.etcd is the default name of a data directory, "
	      "also for `snapshot restore`.",
     .commands = {"etcdscope open DATA_DIR/NAME.etcd status"},
     .fix = "If it holds the data that you expect, stop the member and set --data-dir to it.",
     .avoid = "Deleting either copy.",
     .severity = SEVERITY_WARNING},
    {.title = "the discovery service cannot be used",
     .patterns =
	 PATTERNS("failed to get from discovery server", "error while waiting for peers",
		  "discovery: too many retries", "discovery: bad discovery endpoint",
		  "discovery: cluster status check", "failed to join discovery cluster",
		  "discovery: {error #|during|invalid URL}", "discovery: <text>error connecting to",
		  "failed to {check cluster status|register members itself}"),
     .cause = "The new member got no usable response from its --discovery URL.",
     .fix = "Check the URL from this machine, or list the members in --initial-cluster instead.",
     .rank = RANK_WRAPPER},
    {.title = "the binary is for another platform",
     .patterns = PATTERNS("exec format error", "cannot execute binary file"),
     .cause = "The binary or image was built for another processor or operating system, or is "
	      "truncated.",
     .fix = "Install the build that matches `uname -sm`.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "the program was not found",
     .patterns = PATTERNS(
	 "etcdctl: command not found", "etcd: command not found", "etcdutl: command not found",
	 "etcdctl: not found", "exec: \"etcd<name>executable file not found",
	 "Unit etcd.service <could>not <be>found", "{etcd|etcdctl}' is not recognized as",
	 "command not found: etcd", "Command 'etcd{|ctl|utl}' not found"),
     .cause = "The program is not in PATH (sudo has its own PATH), or the program or its unit is "
	      "not installed. kubeadm and RKE2 run etcd in a container; k3s embeds it.",
     .fix = "Run the command in etcd's container, or install etcd's release and add it to PATH."},
    {.title = "systemd restarts etcd",
     .patterns = PATTERNS("etcd.service<text>Scheduled restart job",
			  "etcd.service<text>hold<dash>off time over",
			  "etcd.service<text>scheduling restart"),
     .cause = "etcd exited, and its unit has a Restart= setting.",
     .fix = "Run `journalctl -u etcd` and read etcd's last lines before this one.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "etcd was killed",
     .patterns = PATTERNS("etcd.service<text>code=killed, status=9",
			  "etcd.service: Failed with result 'oom-kill'"),
     .cause = "etcd got SIGKILL: from the kernel for lack of memory, from systemd after a stop "
	      "timeout, or from a user.",
     .commands = {"dmesg  # the OOM killer"},
     .fix = "Look for the OOM killer in `dmesg`, and check the memory limit."},
    {.title = "the token settings are invalid",
     .patterns = PATTERNS("auth: invalid auth options", "failed to create token provider",
			  "auth: invalid auth signature method",
			  "auth: {missing key data|public and private keys don't match|token "
			  "signing attempted|unknown token type}",
			  "problem loading JWT options", "invalid token {specific |}option",
			  "failed to {read|parse} {public|private} key (<path>) for jwt",
			  "unknown token specific option"),
     .cause = "--auth-token is malformed, or its key files cannot be used.",
     .fix = "Use simple, or jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256.",
     .severity = SEVERITY_FATAL},
    {.title = "the architecture is unsupported",
     .patterns = PATTERNS("unsupported architecture <name>since ETCD_UNSUPPORTED_ARCH is set",
			  "running etcd on unsupported architecture"),
     .cause = "etcd runs on an architecture that this version is not tested on.",
     .fix = "Prefer a 64-bit system and a version that supports it (arm64: 3.5).",
     .severity = SEVERITY_WARNING},
    {.title = "the data directory cannot be listed",
     .patterns = PATTERNS("error listing data dir"),
     .cause = "etcd could not read the directory. The message omits the reason, which is usually "
	      "that the directory has the wrong owner.",
     .commands = {"ls -ldn DATA_DIR"},
     .fix = "Check that it is a directory, and run `chown -R USER DATA_DIR`.",
     .severity = SEVERITY_FATAL},
};

const struct error_table errors_startup = {rows, sizeof rows / sizeof *rows,
					   "journalctl -u etcd | etcdscope why"};
