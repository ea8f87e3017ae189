/* Invalid flags and configuration files of the server. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS(
	 "--advertise-client-urls is required when --listen-client-urls is set explicitly",
	 "advertise-client-urls is required{| when -listen-client-urls is set explicitly}",
	 "advertise client URLs are not set", "this etcd process must advertise accessible"),
     .cause = "etcd does not know which address to advertise to clients.",
     .fix = "Add --advertise-client-urls with an address that clients can reach.",
     .severity = SEVERITY_FATAL},
    {.patterns = PATTERNS("expected IP in URL for binding"),
     .cause = "A listen URL has a host name or no host, as from an unset variable. It needs an IP "
	      "address.",
     .fix = "Use an IP address in --listen-peer-urls and --listen-client-urls. The advertise flags "
	    "accept names.",
     .severity = SEVERITY_FATAL},
    {.title = "invalid URL",
     .patterns = PATTERNS("URL scheme must be http, https, unix, or unixs",
			  "URL address does not have the form \"host:port\"",
			  "URL must not contain a path", "no valid URLs given",
			  "-urls <value>must be <~>\"host:port\"", "unexpected empty host (",
			  "URL scheme must be http or https", "for flag -<~>urls: parse",
			  "unexpected error setting up <~>-urls", "Invalid CORS origin"),
     .cause = "A URL in the configuration is malformed, often because of an unset variable or "
	      "literal quotes.",
     .fix = "Write it as http://HOST:PORT, with commas and no spaces between URLs. IPv6 addresses "
	    "need brackets, and many releases need the NAME:PORT form for Unix sockets too.",
     .severity = SEVERITY_FATAL},
    {.title = "an option is set twice",
     .patterns = PATTERNS("conflicting environment variable <name>is shadowed by corresponding "
			  "command-line flag{| (either unset environment variable or disable flag}",
			  "conflicting environment variable"),
     .cause = "The program found an option both as an environment variable and as a flag. Since "
	      "3.4, that is an error.",
     .commands = {"env | grep ETCD"},
     .fix = "Remove one of the two. Variables also come from a systemd EnvironmentFile or the "
	    "container image. etcdctl 3.6.0 reports this even if no flag is given, so upgrade that "
	    "version.",
     .severity = SEVERITY_FATAL},
    {.title = "--election-timeout or --heartbeat-interval is out of range",
     .patterns = PATTERNS(
	 "--election-timeout[<time>] should be at least as 5 times as --heartbeat-interval",
	 "--election-timeout[<time>] is too long",
	 "--{heartbeat-interval|election-timeout} must be >0",
	 "election tick must be greater than heartbeat tick"),
     .cause = "The election timeout must be between five heartbeat intervals and 50 s.",
     .fix = "Use about ten heartbeat intervals, with the same values on all members.",
     .severity = SEVERITY_FATAL,
     .demos = {8}},
    {.patterns = PATTERNS("multiple discovery or bootstrap flags are set",
			  "discovery URL should not be set when joining"),
     .cause = "Only one of --initial-cluster, --discovery and --discovery-srv may be set.",
     .fix = "Remove the others, including their ETCD_ variables.",
     .severity = SEVERITY_FATAL},
    {.patterns = PATTERNS("error verifying flags", "failed to verify flags",
			  "invalid value \"<value>\" for ETCD_"),
     .cause = "A flag or the configuration file is invalid.",
     .fix = "Correct what the rest of the line names; `etcd --help` lists the flags.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_neutral = true},
    {.title = "the configuration file is malformed",
     .patterns =
	 PATTERNS("error converting YAML to JSON", "error unmarshaling JSON<text>Go struct field",
		  "cannot unmarshal <~> into Go <~>{embed.|etcdmain.|configYAML}"),
     .cause = "The file is not valid YAML, or a field has the wrong type. etcd's --config-file "
	      "does not take ETCD_NAME=value lines.",
     .fix = "Correct the named line or field. etcd takes URL lists as one comma-separated string.",
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a flag has an invalid value",
     .patterns =
	 PATTERNS("invalid value \"<value>\" for flag <flag>parse error", "invalid boolean value",
		  "flag needs an argument", "' is not a valid flag", "unexpected clusterState",
		  "error parsing CompactionRetention", "unknown auto-compaction-mode",
		  "undefined auto-compaction-mode", "unsupported compaction mode",
		  "bad flag syntax", "panic: {unknown|unrecognized} level",
		  "invalid value \"<~>\" for flag -", "-time must be >0 (set to",
		  "selfSignedCertValidity is invalid", "tracing sampling rate must be"),
     .unless = "url scheme must|url address does|url must not|urls: parse",
     .cause = "A value is missing or has the wrong form, or a word is not a flag. Stray spaces, "
	      "quotes and backslashes in a unit file are common reasons.",
     .fix = "Write each option as --flag=value. etcd takes sizes as plain bytes, heartbeat and "
	    "election times as plain milliseconds, and durations in units up to hours (24h). Its "
	    "log levels are debug, info, warn and error.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "an ETCD_ variable has an invalid value",
     .patterns = PATTERNS("invalid value \"<value>\" for ETCD_<~>: {parse error|strconv.|time: }"),
     .cause = "etcd reads ETCD_X as the flag --x, and this value does not fit that flag. The "
	      "variable may be meant for something else: ETCD_VERSION is read as --version.",
     .commands = {"env | grep ETCD_"},
     .fix = "Unset or rename the variable, or correct its value: sizes are plain bytes, and "
	    "heartbeat and election times are plain milliseconds. Variables also come from a "
	    "systemd EnvironmentFile or the container image.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL},
    {.title = "the logging settings are invalid",
     .patterns = PATTERNS("--logger=capnslog {is removed|supports only}",
			  "unknown {log-output|logger option}", "multi logoutput for",
			  "log rotation config:", "--log-outputs requires a single",
			  "'--log-output' and '--log-outputs'", "can't find journal (",
			  "running with systemd/journal but other"),
     .cause = "This version does not accept the logger or its output. 3.4 needs --logger=zap to "
	      "write a file; 3.5 has only zap.",
     .fix = "Use --logger=zap and --log-outputs=stderr, or a file name.",
     .severity = SEVERITY_FATAL},
    {.title = "two settings do not fit together",
     .patterns =
	 PATTERNS("cannot bind both --client-listen-urls", "--enable-v2 and --v2-deprecation",
		  "lease-checkpoint-persist requires", "LeaseCheckpointPersist requires",
		  "both --discovery-token and --discovery-endpoints",
		  "cannot set --experimental-<flag> at the same time",
		  "cannot specify both flags: --<flag> at the same time"),
     .cause = "One of the named settings needs or excludes the other.",
     .fix = "Change one of the two settings. Check both the flags and the ETCD_ variables.",
     .severity = SEVERITY_FATAL},
    {.title = "the configuration file overrides all flags",
     .patterns = PATTERNS(
	 "other configuration command line flags and environment variables will be ignored"),
     .cause = "With --config-file, etcd ignores flags and ETCD_ variables.",
     .fix = "Put every setting in the file.",
     .severity = SEVERITY_HARMLESS},
    {.title = "the advertised URL is malformed",
     .patterns = PATTERNS("advertise-{peer|client}-urls \"<url>\" is deprecated ("),
     .cause = "The URL lacks a host or port. etcd 3.3 only warns; later versions do not start.",
     .fix = "Write it as http://HOST:PORT, with an address that others can reach.",
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_WARNING},
    {.title = "lease checkpoints are not persisted",
     .patterns = PATTERNS("checkpointing is enabled without persistence"),
     .cause = "A lease's remaining TTL survives a leader change, but may be reset by a restart.",
     .fix = "Enable the setting that the line names on all members.",
     .severity = SEVERITY_WARNING},
};

const struct error_table errors_flags = {rows, sizeof rows / sizeof *rows,
					 "systemctl cat etcd  # or the Pod's manifest"};
