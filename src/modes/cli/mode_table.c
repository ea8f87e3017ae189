/* The program's modes, and the rules for their operands and combinations of options. */
#include <unistd.h>

#include "base/mistakes.h"
#include "modes/cli/cli.h"
#include "session/interactive/files.h"
#include "shell/interpreter/screen_setting.h"

static bool invalid(struct buf *err, const char *text)
{
	buf_puts(err, text);
	return false;
}

/* In `--restore journal-N` the name would be taken for a script. */
static bool check_journal_name(const struct options *o, struct buf *err)
{
	for (size_t i = 0; o->restore && !o->journal && i < o->nwords; i++) {
		const char *slash = strrchr(o->words[i], '/'),
			   *name = slash ? slash + 1 : o->words[i];
		if (!bytes_starts(bytes_of(name), BYTES("journal-")) || !name[strlen("journal-")] ||
		    name[strspn(name, "journal-0123456789")])
			continue;
		buf_printf(err,
			   "--restore takes the journal's name after `=`: etcdscope --restore=%s",
			   name);
		return false;
	}
	return true;
}

/* A first word that names no file may be a mistyped mode. */
static bool check_mode_name(const char *word, struct buf *err)
{
	if (access(word, F_OK) == 0)
		return true;
	if (strcmp(word, "record") == 0)
		return invalid(err, "record is neither a mode nor a file: " HOW_TO_RECORD);
	if (choice_index("verify|update|grade", bytes_of(word)) >= 0) {
		buf_printf(err, "%s is an option of run: etcdscope run --%s FILE...", word, word);
		return false;
	}
	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT; m++) {
		const char *name = mode_table[m].name;
		size_t mistakes = mistakes_between(bytes_of(word), bytes_of(name));
		if (!mistakes || !mistakes_are_few(bytes_of(word), mistakes))
			continue;
		buf_printf(
		    err, "%s is neither a mode nor a file: did you mean %s? see `etcdscope --help`",
		    word, name);
		return false;
	}
	return true;
}

static bool check_screen(const struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;

	if (!check_journal_name(o, err) || (o->nwords && !check_mode_name(o->words[0], err)))
		return false;
	return o->nwords <= 1 ||
	       invalid(err, "expected one script; to run several: etcdscope run FILE...");
}

static bool check_demo(const struct arguments *a, struct buf *err)
{
	return check_journal_name(&a->common, err) &&
	       (a->common.nwords <= 1 ||
		invalid(
		    err,
		    "demo takes one number, name or file, and then a step: etcdscope demo 8 3"));
}

static bool check_repl(const struct arguments *a, struct buf *err)
{
	return check_journal_name(&a->common, err) &&
	       (a->common.nwords <= 1 ||
		invalid(err, "repl continues one script; to run several: etcdscope run FILE..."));
}

/* A script that --update has written must pass --verify without options. */
static bool check_update(const struct run_options *o, struct buf *err)
{
	struct config usual;

	config_init(&usual);
	if (o->cfg.members != usual.members || o->cfg.is_seed_pinned)
		return invalid(err, "--update does not record --members or --seed: begin the "
				    "script with a line such as `new --members=5 --seed=2`");
	if (o->cfg.check == CHECK_OFF)
		return invalid(
		    err, "--update does not record --check: begin the script with `set check off`");
	if (o->trace > TRACE_STORY)
		return invalid(err, "--update does not record the level of --trace: use --trace "
				    "alone, and begin the script with `trace raft` or `trace all`");
	return strcmp(o->format, "simple") == 0 ||
	       invalid(err, "--update does not record -w: begin the script with a line such as "
			    "`export ETCDCTL_WRITE_OUT=json`");
}

static bool check_run(const struct arguments *a, struct buf *err)
{
	const struct options *o = &a->common;

	if (o->grade && (o->run.mode != RUN_PRINT || o->run.trace != TRACE_NONE))
		return invalid(err, "--grade cannot be combined with --verify, --update, "
				    "--transcript or --trace");
	if (o->run.cfg.pinned_version &&
	    (o->grade || o->run.mode == RUN_UPDATE || o->run.mode == RUN_TRANSCRIPT))
		return invalid(err,
			       "--etcd cannot be combined with --update, --transcript or "
			       "--grade: name the version in the script, as in `set etcd 3.5`");
	if (o->nassigned && !o->grade)
		return invalid(err, "--assigned requires --grade");
	if (o->bom &&
	    (!o->grade || (strcmp(o->grade, "csv") != 0 && strcmp(o->grade, "gradebook") != 0)))
		return invalid(err, "--bom requires --grade=csv or --grade=gradebook");
	if (o->student_ids && (!o->grade || strcmp(o->grade, "gradebook") != 0))
		return invalid(err, "--ids requires --grade=gradebook");
	if (o->grade && o->nwords == 0)
		return invalid(
		    err, "--grade requires files or directories: etcdscope run --grade PATH...");
	if (o->nwords == 0)
		return invalid(
		    err, "run requires a script: etcdscope run FILE... (- for standard input)");
	for (size_t i = 0; i < o->nwords; i++)
		if (o->run.mode == RUN_UPDATE && strcmp(o->words[i], "-") == 0)
			return invalid(err,
				       "--update cannot write to standard input: name the file");
	return o->run.mode != RUN_UPDATE || check_update(&o->run, err);
}

static bool check_open(const struct arguments *a, struct buf *err)
{
	return a->common.nwords > 0 || invalid(err, "open needs a snapshot, a database, a WAL or "
						    "data directories: etcdscope open PATH...");
}

static bool check_serve(const struct arguments *a, struct buf *err)
{
	const struct serve_options *o = &a->serve;

	if (!o->cert != !o->key || (o->ca && !o->cert))
		return invalid(err,
			       "TLS needs both --cert=FILE and --key=FILE, and --ca needs TLS");
	if (o->command && (!o->command[0] || !o->command[0][0]))
		return invalid(err, "expected a command after --: etcdscope serve -- sh test.sh");
	return a->common.nwords <= 1 ||
	       invalid(err, "serve takes one script or recording, and a command only after --: "
			    "etcdscope serve [SCRIPT] [-- COMMAND...]");
}

static bool check_credentials(const struct connect_options *o, struct buf *err)
{
	if (!o->cert != !o->key)
		return invalid(err, "a client certificate needs both --cert=FILE and --key=FILE");
	return !o->password || o->user || invalid(err, "--password needs --user=NAME");
}

static bool check_connect(const struct arguments *a, struct buf *err)
{
	if (!*a->connect.endpoints || a->common.nwords)
		return invalid(err, "connect needs --endpoints=URL, and takes no script: see "
				    "`etcdscope connect --help`");
	return check_credentials(&a->connect, err);
}

static bool check_real_run(const struct arguments *a, struct buf *err)
{
	if (!*a->connect.endpoints)
		return invalid(err, "--endpoints requires a value: --endpoints=URLS");
	if (a->common.nwords && files_is_directory(a->common.words[0])) {
		buf_printf(err, "%s is a directory: run --endpoints takes one script",
			   a->common.words[0]);
		return false;
	}
	return check_credentials(&a->connect, err) && check_run(a, err);
}

static bool check_ctl(const struct arguments *a, struct buf *err)
{
	if (!a->ctl.path)
		return invalid(err, "ctl: no control socket: give --control=PATH before the "
				    "command, or set ETCDSCOPE_CONTROL");
	return a->common.nwords > 0 ||
	       invalid(err, "ctl: expected a command, such as: kill leader");
}

static bool check_sim(const struct arguments *a, struct buf *err)
{
	if (a->common.nwords)
		buf_printf(err, "invalid argument %s: sim takes only options, such as --seeds=A..B",
			   a->common.words[0]);
	return a->common.nwords == 0;
}

static bool check_theme(const struct arguments *a, struct buf *err)
{
	if (!a->check_theme)
		return invalid(err, "theme requires --check: etcdscope theme --check NAME");
	return a->common.nwords == 1 ||
	       invalid(err, "expected one theme: etcdscope theme --check NAME");
}

const struct mode_row mode_table[MODE_COUNT] = {
    [MODE_SCREEN] = {.operands = "[SCRIPT]",
		     .summary = "visualise a simulated etcd cluster",
		     .check = check_screen,
		     .run = start_screen},
    [MODE_DEMO] = {.name = "demo",
		   .operands = "[LESSON [STEP]]",
		   .summary = "step through a demo (default 1)",
		   .check = check_demo,
		   .run = start_demo},
    [MODE_REPL] = {.name = "repl",
		   .operands = "[SCRIPT]",
		   .summary = "type commands at a plain prompt",
		   .check = check_repl,
		   .run = start_repl},
    [MODE_RUN] = {.name = "run",
		  .operands = "FILE...",
		  .summary = "run scripts (- for standard input)",
		  .check = check_run,
		  .run = start_run},
    [MODE_OPEN] =
	{.name = "open",
	 .operands = "PATH... [COMMAND]",
	 .summary = "read real backups or data directories",
	 .page = "etcdscope-open",
	 .introduction =
	     "Reads a real etcd's files, and never writes to them. A PATH is a snapshot, a\n"
	     "database, a data directory, a WAL, an archive of these, or - for standard input.\n"
	     "Without a COMMAND, it shows a full-screen browser or reads commands from a pipe.\n\n"
	     "examples:\n"
	     "  etcdscope open backup.db help          list the commands\n"
	     "  etcdscope open backup.db verify        check that the backup can be restored\n"
	     "  etcdscope open mon.db tue.db diff      list the keys that differ\n"
	     "  etcdscope open backup.db kubectl get pods -A\n"
	     "  etcdscope open /var/lib/etcd undelete -n shop -o yaml\n",
	 .footer = "Exit status: 0 success, 1 an error of etcd, a wrong SHA-256 or a failed\n"
		   "`verify`, 2 unreadable path or rejected command.\n",
	 .options_end = OPTIONS_END_AT_COMMAND,
	 .check = check_open,
	 .run = start_open},
    [MODE_SERVE] =
	{.name = "serve",
	 .operands = "[SCRIPT] [-- COMMAND...]",
	 .summary = "serve the cluster to real etcd clients",
	 .page = "etcdscope-serve",
	 .introduction =
	     "Serve etcd's gRPC API, JSON gateway and /metrics from the simulated cluster.\n"
	     "SCRIPT runs before clients are accepted. To continue a recorded session, give\n"
	     "the recording as SCRIPT.\n\n"
	     "COMMAND gets a private cluster, and serve exits with its status. In COMMAND,\n"
	     "etcdctl reaches the members, and `etcdscope ctl` runs any command of etcdscope:\n\n"
	     "  etcdscope serve -- bash --norc\n"
	     "  etcdscope serve --etcd=3.6 --clock=manual -- sh -e test.sh\n\n"
	     "Your ETCDCTL_ variables are removed, and ETCDCTL_ENDPOINTS is set. Delete any\n"
	     "--endpoints flag from etcdctl's commands; do not unset the variable.\n"
	     "This is not a sandbox: ssh, kubectl, systemctl and rm act for real. A script or\n"
	     "~/.bashrc that exports ETCDCTL_ENDPOINTS reaches the cluster that it names.\n",
	 .footer =
	     "With neither COMMAND nor a terminal, serve prints the members' URLs, and reads\n"
	     "commands from standard input until it receives SIGTERM, SIGINT or `quit`.\n",
	 .options_end = OPTIONS_END_AT_PROGRAM,
	 .check = check_serve,
	 .run = start_serve},
    [MODE_CONNECT] =
	{.name = "connect",
	 .required = "--endpoints=URLS",
	 .summary = "observe a real cluster",
	 .page = "etcdscope-connect",
	 .introduction =
	     "Observe a real etcd cluster, or run a script on it. Both modes are read-only\n"
	     "unless --allow is given.\n",
	 .footer = "Without a terminal, connect reads commands from standard input.\n",
	 .check = check_connect,
	 .run = start_connect},
    [MODE_REAL_RUN] = {.name = "run",
		       .required = "--endpoints=URLS",
		       .operands = "FILE",
		       .summary = "run a script on a real cluster",
		       .page = "etcdscope-connect",
		       .check = check_real_run,
		       .run = start_real_run},
    [MODE_CTL] =
	{.name = "ctl",
	 .operands = "COMMAND...",
	 .summary = "send a command to `etcdscope serve`",
	 .page = "etcdscope-serve",
	 .introduction =
	     "Send one command to the `etcdscope serve` that started this shell or test, or to\n"
	     "one with --control=PATH. When the command has taken effect, ctl prints the\n"
	     "output and exits with the command's status.\n"
	     "If COMMAND is a single argument, it is parsed as a whole command line.\n"
	     "ctl ignores the ETCDCTL_ variables: give flags, such as --endpoints=S2, instead.\n",
	 .footer =
	     "Commands to try: `show endpoints leader`, `show locks`, `kill leader`, `wait 5`,\n"
	     "`cut c1` (disconnects client c1), `heal` (repairs the network), `quit`.\n",
	 .options_end = OPTIONS_END_AT_OPERAND,
	 .check = check_ctl,
	 .run = start_ctl},
    [MODE_SIM] =
	{.name = "sim",
	 .summary = "check invariants under random faults",
	 .page = "etcdscope-sim",
	 .introduction =
	     "Run one simulation per seed, with a random cluster, random client requests and\n"
	     "random faults, and check etcd's invariants after every event. A failing\n"
	     "simulation is minimised and saved as a script that reproduces the failure.\n",
	 .footer = "Exit status: 0 no failure was found, 1 a simulation failed, 2 usage error.\n",
	 .check = check_sim,
	 .run = start_sim},
    [MODE_THEME] = {.name = "theme",
		    .required = "--check",
		    .operands = "NAME",
		    .summary = "check the contrast of a theme",
		    .check = check_theme,
		    .run = start_theme},
    [MODE_WHY] =
	{.name = "why",
	 .operands = "['TEXT'|FILE...]",
	 .summary = "explain a real cluster's error or log",
	 .page = "etcdscope-why",
	 .introduction =
	     "Explains a real cluster's errors: the cause, what to check and a related demo.\n"
	     "It gives a fix only if it has matched the whole message.\n"
	     "In the suggested commands, A, B and C stand for the members' client URLs.\n"
	     "A log may be encoded in UTF-16, compressed (gzip, xz, zstd, bzip2), or stored\n"
	     "in a tar or zip archive.\n\n"
	     "examples:\n"
	     "  etcdscope why 'TEXT'              explain an error or a log line\n"
	     "  etcdscope why replace-member      show the risks of a repair\n"
	     "  etcdscope why FILE...             explain logs; list fatal errors first\n"
	     "  kubectl logs POD | etcdscope why  explain a log from standard input\n",
	 .footer = "Exit status: 0 an error was explained, 1 the input was not recognised or is\n"
		   "unrelated to etcd, 2 usage error or unreadable input.\n",
	 .options_end = OPTIONS_END_AT_TEXT,
	 .run = start_why},
};
