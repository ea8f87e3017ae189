/* Every option of the program, in the order of --help. */
#include <stdio.h>

#include "etcd/api/version.h"
#include "kube/components/control.h"
#include "modes/cli/cli.h"
#include "modes/serve/limits.h"

#define MEMBER(field) (((struct arguments *)0)->field)
#define AT(field) .offset = offsetof(struct arguments, field), .size = sizeof MEMBER(field)
/* These do not compile if the field has another type. */
#define FLAG(field) .kind = _Generic(MEMBER(field), bool: OPTION_FLAG), AT(field)
#define SWITCH(field)                                                                              \
	.kind = _Generic(MEMBER(field), bool: OPTION_SWITCH), .value = "BOOL",                     \
	.is_optional = true, AT(field)
#define TEXT(field) .kind = _Generic(MEMBER(field), const char *: OPTION_TEXT), AT(field)
#define DURATION(field)                                                                            \
	.kind = _Generic(MEMBER(field), int64_t: OPTION_DURATION), .value = "DURATION", AT(field)
#define NUMBER(field, maximum) .kind = OPTION_NUMBER, .most = (maximum), AT(field)
#define CUSTOM(function) .kind = OPTION_CUSTOM, .set = (function)

enum {
	RUN = MODE_BIT(MODE_RUN),
	OPEN = MODE_BIT(MODE_OPEN),
	SERVE = MODE_BIT(MODE_SERVE),
	CONNECT = MODE_BIT(MODE_CONNECT),
	REAL_RUN = MODE_BIT(MODE_REAL_RUN),
	CTL = MODE_BIT(MODE_CTL),
	SIM = MODE_BIT(MODE_SIM),
	THEME = MODE_BIT(MODE_THEME),
	INTERACTIVE = MODE_BIT(MODE_SCREEN) | MODE_BIT(MODE_DEMO) | MODE_BIT(MODE_REPL),
	REAL = CONNECT | REAL_RUN,
	/* The releases accept these two groups also in modes that make no use of them. */
	CLUSTER = INTERACTIVE | RUN | OPEN | SERVE | THEME,
	DISPLAY = CLUSTER | REAL,
	ALL = MODE_BIT(MODE_COUNT) - 1
};

enum { SIM_COUNT_MAX = 1000000000 }; /* of seconds and of events */

static bool set_config(struct arguments *a, const char *name, const char *value)
{
	scoped(buf) ignored = {0};

	return config_set(&a->common.run.cfg, name, value, &ignored);
}

static bool set_members(struct arguments *a, const char *value, struct buf *)
{
	return set_config(a, "members", value);
}

static bool set_seed(struct arguments *a, const char *value, struct buf *)
{
	struct config *cfg = &a->common.run.cfg;

	cfg->is_seed_pinned = false; /* the last --seed counts */
	bool ok = set_config(a, "seed", value);

	cfg->is_seed_pinned = a->mode == MODE_RUN || a->mode == MODE_SERVE;
	return ok;
}

static bool set_check(struct arguments *a, const char *value, struct buf *)
{
	return set_config(a, "check", value);
}

static bool set_etcd(struct arguments *a, const char *value, struct buf *)
{
	config_pin_version(&a->common.run.cfg, etcd_version_named(value));
	return true;
}

static bool set_restore(struct arguments *a, const char *journal, struct buf *)
{
	a->common.journal = journal;
	return a->common.restore = true;
}

static void suggest_themes(struct buf *out)
{
	buf_puts(out, "auto|dark|light|contrast|mono|page");
}

static bool set_run_mode(struct run_options *o, enum run_mode mode, struct buf *err)
{
	static const char *const names[] = {
	    [RUN_TRANSCRIPT] = "transcript", [RUN_VERIFY] = "verify", [RUN_UPDATE] = "update"};

	if (o->mode != RUN_PRINT && o->mode != mode) {
		buf_printf(err, "--%s and --%s are mutually exclusive", names[o->mode],
			   names[mode]);
		return false;
	}
	o->mode = mode;
	return true;
}

static bool set_transcript(struct arguments *a, const char *, struct buf *err)
{
	return set_run_mode(&a->common.run, RUN_TRANSCRIPT, err);
}

static bool set_verify(struct arguments *a, const char *all, struct buf *err)
{
	a->common.run.verify_all = all != NULL;
	return set_run_mode(&a->common.run, RUN_VERIFY, err);
}

static bool set_update(struct arguments *a, const char *, struct buf *err)
{
	return set_run_mode(&a->common.run, RUN_UPDATE, err);
}

static bool set_grade(struct arguments *a, const char *format, struct buf *)
{
	a->common.grade = format ? format : "text";
	return true;
}

static bool set_trace(struct arguments *a, const char *level, struct buf *)
{
	a->common.run.trace = level ? (enum trace_level)trace_level_of(level) : TRACE_STORY;
	return true;
}

static bool add_wal_directory(struct arguments *a, const char *path, struct buf *)
{
	if (a->open.nwal_directories < SOURCES_MAX)
		a->open.wal_directories[a->open.nwal_directories] = path;
	a->open.nwal_directories++;
	return true;
}

static bool add_assigned(struct arguments *a, const char *list, struct buf *err)
{
	if (a->common.nassigned == ASSIGNED_LISTS_MAX) {
		buf_printf(err, "too many --assigned options: expected at most %d",
			   ASSIGNED_LISTS_MAX);
		return false;
	}
	a->common.assigned[a->common.nassigned++] = list;
	return true;
}

static bool add_endpoints(struct arguments *a, const char *urls, struct buf *err)
{
	char *all = a->connect.endpoints;
	size_t used = strlen(all), room = sizeof a->connect.endpoints - used;

	if ((size_t)snprintf(all + used, room, "%s%s", used ? "," : "", urls) >= room)
		buf_printf(err, "--endpoints is too long: expected at most %d URLs", MEMBERS_MAX);
	return !err->n;
}

static bool set_allowed_hosts(struct arguments *a, const char *names, struct buf *)
{
	a->serve.allow_host = names;
	return !strpbrk(names, ":/* ");
}

static bool set_clock(struct arguments *a, const char *kind, struct buf *)
{
	a->serve.has_manual_clock = strcmp(kind, "manual") == 0;
	return true;
}

static bool set_access(struct arguments *a, const char *level, struct buf *)
{
	a->connect.allow = strcmp(level, "admin") == 0 ? ACCESS_ADMIN : ACCESS_WRITE;
	return true;
}

static bool set_seeds(struct arguments *a, const char *range, struct buf *)
{
	return sim_parse_seeds(range, &a->sim);
}

static bool set_faults(struct arguments *a, const char *list, struct buf *err)
{
	if (sim_parse_faults(list, &a->sim.seed.classes))
		return true;
	buf_printf(err,
		   "invalid value --faults=%s: expected on, off, or a comma-separated list of ",
		   list);
	sim_put_fault_classes(err, ", ");
	return false;
}

static void suggest_faults(struct buf *out)
{
	sim_put_fault_classes(out, "|");
}

static bool set_sim_check(struct arguments *a, const char *when, struct buf *)
{
	a->sim.seed.check = strcmp(when, "step") == 0;
	return true;
}

static bool add_bug(struct arguments *a, const char *name, struct buf *)
{
	int bug = bug_find(name);

	if (bug >= 0)
		a->sim.seed.bugs |= 1u << bug;
	return bug >= 0;
}

static void suggest_bugs(struct buf *out)
{
	for (enum bug bug = 0; bug < BUG_COUNT; bug++)
		buf_printf(out, "%s%s", bug ? "|" : "", bug_row(bug)->name);
}

/* clang-format off */
const struct option_row option_table[] = {
    {.name = "members", .modes = CLUSTER, .value = "N", CUSTOM(set_members),
     .initial = "3", .expected = "a number from 1 to 9", .example = "5",
     .help = "set the cluster size, 1 to 9",
     .details = "A built-in demo keeps its own size, and says so; the option then applies to `new`."},
    {.name = "seed", .modes = CLUSTER, .value = "N", CUSTOM(set_seed),
     .expected = "a number from 0 to 9223372036854775807", .example = "2",
     .help = "set the random seed (default 1)",
     .details = "For `run` and `serve`, it overrides any seed that a script names. An exercise keeps its own."},
    {.name = "check", .modes = CLUSTER & ~THEME, .value = "WHEN", CUSTOM(set_check),
     .choices = "off|step",
     .help = "set when to check invariants",
     .choices_help = "step (after each event, the default) or off",
     .details = "A violation stops `run` with exit status 1; a pipe and `source` continue, and end with that status."},
    {.name = "theme", .modes = DISPLAY, .value = "NAME", TEXT(common.theme),
     .suggest = suggest_themes,
     .help = "use a theme: auto, dark, light, contrast, mono, page, or a path such as ./mine.json"},
    {.name = "color", .modes = DISPLAY, .value = "DEPTH", TEXT(common.color),
     .choices = "16|256|true|never",
     .help = "set the colour depth",
     .details = "The default comes from NO_COLOR, COLORTERM and the terminal type. True colour "
		"is used only if the theme at the start has #rrggbb colours, and needs a "
		"direct-colour terminfo entry (Debian: ncurses-term)."},
    {.name = "ascii", .modes = DISPLAY, FLAG(common.ascii),
     .help = "draw with ASCII characters only",
     .details = "This option is implied if the locale does not use UTF-8. In the C locale, "
		"non-ASCII text that you type is still displayed."},
    {.name = "motion", .modes = DISPLAY, .value = "WHEN", TEXT(common.motion),
     .choices = "auto|on|off",
     .help = "animate the events of a step",
     .details = "With auto, animation is turned off if the terminal cannot keep up. This option "
		"overrides `set motion`."},
    {.name = "plain", .modes = DISPLAY & ~(OPEN | SERVE | CONNECT), FLAG(common.plain),
     .help = "print plain text, for screen readers and pipes",
     .details = "This option is implied if standard input or output is not a terminal, or if TERM "
		"is dumb."},
    {.name = "restore", .modes = INTERACTIVE, .value = "NAME", .is_optional = true,
     CUSTOM(set_restore),
     .help = "recover the last session after a crash or hangup, or the session of the named "
	     "journal"},
    {.name = "help", .letter = 'h', .modes = ALL, FLAG(help),
     .help = "print help; the modes open, serve, connect, ctl, sim and why each have their own"},
    {.name = "version", .letter = 'V', .modes = ALL, FLAG(version),
     .help = "print the program's version, and the etcd version that scripts use by default"},

    {.name = "check", .modes = THEME, FLAG(check_theme),
     .help = "report the theme's contrast"},

    {.name = "transcript", .modes = RUN | REAL_RUN, CUSTOM(set_transcript),
     .help = "print the script with its output",
     .details = "Output lines begin with `|`."},
    {.name = "trace", .modes = RUN, .value = "LEVEL", .is_optional = true,
     CUSTOM(set_trace), .choices = "story|raft|all",
     .help = "also print internal events",
     .choices_help = "story (the default), raft (more detail) or all",
     .details = "These lines begin with `~`."},
    {.name = "verify", .modes = RUN | REAL_RUN, .value = "all", .is_optional = true,
     CUSTOM(set_verify), .choices = "all", .expected = "--verify or --verify=all",
     .help = "compare scripts, or a directory of them, with their recorded output. Explanatory "
	     "text is ignored if another version of etcdscope recorded the script; --verify=all "
	     "compares that text too",
     .details = "Differences are printed as a unified diff, followed by `N passed, N failed`. Here and "
		"with --update, a directory stands for all *.scope files below it, except hidden ones. "
		"Symbolic links to directories are skipped, with a note."},
    {.name = "etcd", .modes = RUN, .value = "VERSION", CUSTOM(set_etcd), .choices = ETCD_VERSION_NAMES,
     .help = "simulate this etcd version, whichever the scripts name",
     .details = "With --verify, it tests one suite of recordings on another version. An exercise keeps "
		"its own version. It cannot be combined with --update, --transcript or --grade."},
    {.name = "update", .modes = RUN | REAL_RUN, CUSTOM(set_update),
     .help = "write each script's output into the script file",
     .details = "Comments and empty lines are kept. The file must be writable, and is replaced "
		"atomically. A rejected command gets a warning when its error is first recorded."},
    {.name = "grade", .modes = RUN, .value = "FORMAT", .is_optional = true, CUSTOM(set_grade),
     .choices = "text|csv|json|gradebook",
     .help = "grade solutions of exercises, in files or directories",
     .choices_help = "see `man etcdscope-exercises`",
     .details = "The format is text (the default), csv, json or gradebook."},
    {.name = "exercises", .modes = RUN, .value = "DIRECTORY", TEXT(common.exercises), .is_only_in_manual = true,
     .help = "also take exercises from DIRECTORY"},
    {.name = "assigned", .modes = RUN, .value = "EXERCISES", CUSTOM(add_assigned), .is_only_in_manual = true,
     .help = "grade only these exercises, as in swap,4,e8"},
    {.name = "bom", .modes = RUN, FLAG(common.bom), .is_only_in_manual = true,
     .help = "begin a CSV with a byte order mark, for Excel"},
    {.name = "ids", .modes = RUN, FLAG(common.student_ids), .is_only_in_manual = true,
     .help = "end a gradebook's rows with the ID from Canvas or Moodle"},
    {.name = "write-out", .letter = 'w', .modes = RUN | REAL_RUN | OPEN, .value = "FORMAT",
     TEXT(common.run.format), .choices = "simple|json|fields|table",
     .help = "set the default output format"},
    {.name = "endpoints", .modes = RUN, .value = "URLS", CUSTOM(add_endpoints),
     .help = "run a script on a real cluster; see `etcdscope connect --help`"},

    {.name = "encryption-provider-config", .modes = OPEN, .in_command = true, .value = "FILE",
     TEXT(open.encryption_config),
     .help = "decrypt Secrets with the keys in FILE"},
    {.name = "wal-dir", .modes = OPEN, .in_command = true, .value = "DIRECTORY", CUSTOM(add_wal_directory),
     .help = "read the WAL from DIRECTORY; repeat for each PATH, in the same order",
     .details = "The path must be an unpacked data directory, or an unpacked backup that the WAL "
		"continues; for a backup, DIRECTORY may be the whole data directory. A WAL is "
		"rejected if the files show that it belongs to another cluster. It is also rejected if the backup is newer than the WAL's commit index and does not confirm the uncommitted entries."},
    {.name = "plain", .modes = OPEN, FLAG(common.plain),
     .help = "show a prompt instead of the full-screen browser"},

    {.name = "etcd", .modes = SERVE, .value = "VERSION", CUSTOM(set_etcd), .choices = ETCD_VERSION_NAMES,
     .help = "simulate this etcd version, whichever the script names",
     .details = "The recording names this version too."},
    {.name = "clock", .modes = SERVE, .value = "KIND", CUSTOM(set_clock), .choices = "real|manual",
     .help = "choose what advances the cluster's clock",
     .choices_help = "real (real time, the default) or manual (only commands, such as `wait`)"},
    {.name = "listen", .modes = SERVE, .value = "ADDRESSES", TEXT(serve.listen),
     .help = "listen on these HOST:PORT addresses, one per member; port 0 selects a free port "
	     "(default 127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379, or free "
	     "ports with COMMAND)",
     .details = "An address has the form 127.0.0.1:2379, [::1]:2379 or 2379. A member without an "
		"address gets a free port. Built-in commands print these addresses, but their --endpoints takes names such as S1."},
    {.name = "record", .modes = SERVE, .value = "FILE", TEXT(serve.record),
     .help = "record the session as a script for `etcdscope run`",
     .details = "The file must not exist, unless you are continuing a recording."},
    {.name = "control", .modes = SERVE, .value = "PATH", TEXT(serve.control),
     .help = "accept commands from `etcdscope ctl` on this Unix socket",
     .details = "The socket has mode 0600. A stale socket from a killed server is replaced; any "
		"other file at the path is an error."},
    {.name = "cert", .modes = SERVE, .value = "FILE", TEXT(serve.cert),
     .help = "use TLS with this certificate, in PEM format",
     .details = "If you replace the certificate and the key, new connections use the new files."},
    {.name = "key", .modes = SERVE, .value = "FILE", TEXT(serve.key),
     .help = "use this private key for --cert",
     .details = "An encrypted key is read only at the start, with a prompt for its pass phrase."},
    {.name = "ca", .modes = SERVE, .value = "FILE", TEXT(serve.ca),
     .help = "require client certificates signed by this root or intermediate CA",
     .details = "If authentication is enabled, the certificate's last common name is the etcd user name."},
    {.name = "insecure-listen", .modes = SERVE, FLAG(serve.insecure),
     .help = "allow a non-loopback address even without --ca",
     .details = "Anyone who can connect to that address can read and write all data."},
    {.name = "allow-host", .modes = SERVE, .value = "NAMES", CUSTOM(set_allowed_hosts),
     .expected = "host names without ports, separated by commas",
     .help = "also accept these names in the HTTP Host header"},
    {.name = "auth-token-ttl", .modes = SERVE, .value = "SECONDS", NUMBER(serve.token_ttl_ms, INT32_MAX),
     .unit = 1000, .initial = "300",
     .help = "expire an authentication token that has not been used for this long"},
    {.name = "max-memory", .modes = SERVE, .value = "MIB", NUMBER(serve.max_memory, SIZE_MAX / MIB),
     .unit = MIB, .initial = "2048",
     .help = "reject requests while the process uses more than this many MiB of memory"},
    {.name = "lease-ids", .modes = SERVE, .value = "KIND", TEXT(serve.lease_ids), .choices = "counter|member",
     .help = "choose the lease IDs",
     .choices_help = "member (63 bits, as in etcd; the default) or counter (1, 2, 3)",
     .details = "It applies after the script, which may also choose with `set lease-ids`."},
    {.name = "kube-nodes", .modes = SERVE, .value = "N", NUMBER(serve.kube_nodes, KUBE_NODES_MAX),
     .help = "simulate 1 to 100 Kubernetes nodes that run the Pods of a real control plane"},
    {.name = "plain", .modes = SERVE, FLAG(common.plain),
     .help = "print a line per request and event instead of the full-screen view"},

    {.name = "control", .modes = CTL, .value = "PATH", TEXT(ctl.path),
     .variable = "ETCDSCOPE_CONTROL",
     .help = "connect to this socket (default $ETCDSCOPE_CONTROL)"},
    {.name = "write-out", .letter = 'w', .modes = CTL, .value = "FORMAT", TEXT(ctl.format),
     .choices = "simple|json", .initial = "simple",
     .help = "set the output format",
     .details = "The JSON object has the fields status, output, error, leader, revision and "
		"members. Each member has a name, a url and a port, which is open, closed, or "
		"silent (connections stay open but get no response)."},
    {.name = "wait", .modes = CTL, DURATION(ctl.wait_ms), .allows_zero = true,
     .help = "wait up to this long, for example 10s, for the server to start"},

    {.name = "endpoints", .modes = REAL, .value = "URLS", CUSTOM(add_endpoints),
     .variable = "ETCDCTL_ENDPOINTS",
     .help = "connect to these members; there is no default",
     .details = "Give at most nine, separated by commas or in several options, each as [http://|https://]HOST:PORT or unix[s]://PATH. An "
		"endpoint without a scheme uses https if any TLS option is given, and http "
		"otherwise."},
    {.name = "cluster", .modes = REAL, SWITCH(connect.discover),
     .help = "also connect to the first client URL that each other member advertises",
     .details = "A URL is skipped if its scheme differs from that of the given endpoints, or if it names a Unix socket."},
    {.name = "allow", .modes = REAL, .value = "LEVEL", CUSTOM(set_access), .choices = "write|admin",
     .help = "allow changes",
     .choices_help = "write (keys and leases) or admin (all commands)"},
    {.name = "cacert", .modes = REAL, .value = "FILE", TEXT(connect.cacert), .variable = "ETCDCTL_CACERT",
     .help = "verify the members' certificates with this CA"},
    {.name = "cert", .modes = REAL, .value = "FILE", TEXT(connect.cert), .variable = "ETCDCTL_CERT",
     .help = "present this client certificate"},
    {.name = "key", .modes = REAL, .value = "FILE", TEXT(connect.key), .variable = "ETCDCTL_KEY",
     .help = "use this private key for --cert"},
    {.name = "insecure-skip-tls-verify", .modes = REAL, SWITCH(connect.skip_verify),
     .variable = "ETCDCTL_INSECURE_SKIP_TLS_VERIFY",
     .help = "do not verify the members' certificates"},
    {.name = "insecure-transport", .modes = REAL, SWITCH(connect.insecure_transport), .initial = "true",
     .variable = "ETCDCTL_INSECURE_TRANSPORT",
     .help = "if false, use https for endpoints without a scheme"},
    {.name = "user", .modes = REAL, .value = "NAME", TEXT(connect.user), .variable = "ETCDCTL_USER",
     .help = "log in as this user; NAME:PASSWORD is also accepted",
     .details = "The login is repeated when the token expires. Without a password, the program "
		"prompts for one if standard input is a terminal."},
    {.name = "password", .modes = REAL, .value = "PASSWORD", TEXT(connect.password),
     .variable = "ETCDCTL_PASSWORD",
     .help = "use this password for --user"},
    {.name = "dial-timeout", .modes = REAL, DURATION(connect.dial_timeout_ms), .initial = "5s",
     .variable = "ETCDCTL_DIAL_TIMEOUT",
     .help = "wait up to this long for each member's first response",
     .details = "The same timeout applies when `watch` waits for etcd to create the watcher."},
    {.name = "command-timeout", .modes = REAL, DURATION(connect.command_timeout_ms),
     .variable = "ETCDCTL_COMMAND_TIMEOUT",
     .help = "set the timeout of etcdctl commands (default 5s)"},
    {.name = "show-secrets", .modes = REAL, SWITCH(connect.show_secrets),
     .help = "do not hide Kubernetes Secrets"},
    {.name = "hide-values", .modes = CONNECT, SWITCH(connect.hide_values),
     .help = "hide all values, for sharing the screen (connect only)",
     .details = "This includes the output of `get`. What you type is still visible."},
    {.name = "prefix", .modes = CONNECT, .value = "PREFIX", TEXT(connect.prefix),
     .help = "observe only the keys that have this prefix (connect only)",
     .details = "Only the last --prefix counts. Commands that you enter can still access keys outside it."},
    {.name = "rev", .modes = CONNECT, .value = "N", NUMBER(connect.revision, INT64_MAX),
     .help = "load the keys as of revision N, and all later changes (connect only)",
     .details = "To send these changes, a member must read its entire history since that revision."},
    {.name = "plain", .modes = CONNECT, FLAG(common.plain),
     .help = "print a line per event instead of the full-screen view"},

    {.name = "seeds", .modes = SIM, .value = "A..B", CUSTOM(set_seeds), .initial = "1..1000",
     .expected = "a number, or a range A..B with 0 <= A <= B < 2^64-1", .example = "7..9",
     .help = "run these seeds"},
    {.name = "time", .modes = SIM, .value = "SECONDS", NUMBER(sim.seconds, SIM_COUNT_MAX),
     .help = "start no more simulations after this much real time"},
    {.name = "members", .modes = SIM, .value = "N", NUMBER(sim.seed.members, MEMBERS_MAX),
     .help = "set the cluster size, 1 to 9 (default random, usually 3)"},
    {.name = "events", .modes = SIM, .value = "N", NUMBER(sim.seed.events, SIM_COUNT_MAX),
     .initial = "1000",
     .help = "set the number of events per simulation"},
    {.name = "faults", .modes = SIM, .value = "LIST", CUSTOM(set_faults), .initial = "on",
     .suggest = suggest_faults,
     .help = "inject all kinds of fault (on), none (off), or a comma-separated list of kill, "
	     "power, partition, cut, net, disk, pause, clock, timeout and members"},
    {.name = "check", .modes = SIM, .value = "WHEN", CUSTOM(set_sim_check),
     .choices = "step|off", .initial = "step",
     .help = "set when to check invariants",
     .choices_help = "step (after each event), or off to detect only crashes of etcdscope"},
    {.name = "jobs", .modes = SIM, .value = "N", NUMBER(sim.cores, CORES_MAX),
     .help = "run this many processes (default one per processor)"},
    {.name = "bug", .modes = SIM, .value = "NAME", CUSTOM(add_bug), .suggest = suggest_bugs,
     .help = "inject a known bug; to list the bugs, start etcdscope and type `bug`"},
    {.name = "list", .modes = SIM, FLAG(sim.counts),
     .help = "print how often each operation, fault and response occurred"},
    {.name = "out", .modes = SIM, .value = "FILE", TEXT(sim.out),
     .help = "save a failing simulation to FILE (default an unused sim-SEED[-N].scope)"},
    {0},
};
/* clang-format on */
