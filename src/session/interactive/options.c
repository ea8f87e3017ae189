#include "session/interactive/options.h"

#include <getopt.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mistakes.h"
#include "shell/interpreter/screen_setting.h"

const char options_help[] =
    "usage: etcdscope [OPTIONS] [SCRIPT]     visualise a simulated etcd cluster\n"
    "       etcdscope demo [N|NAME|FILE]     step through a demo\n"
    "       etcdscope repl                   type commands at a plain prompt\n"
    "       etcdscope run FILE...            run scripts (- for standard input)\n"
    "       etcdscope open PATH... [COMMAND] read real backups or data directories\n"
    "       etcdscope serve [SCRIPT]         serve the cluster to real etcd clients\n"
    "       etcdscope connect --endpoints=URL  observe a real cluster\n"
    "       etcdscope ctl COMMAND            send a command to `etcdscope serve`\n"
    "       etcdscope sim [--seeds=A..B]     check invariants under random faults\n"
    "       etcdscope theme --check NAME     check the contrast of a theme\n"
    "       etcdscope why ['TEXT'|FILE]      explain a real cluster's error or log\n\n"
    "options:\n"
    "  --members=N          set the cluster size, 1 to 9 (default 3)\n"
    "  --seed=N             set the random seed (default 1)\n"
    "  --theme=NAME         use a theme: auto, dark, light, contrast, mono, page,\n"
    "                       or a path such as ./mine.json\n"
    "  --color=DEPTH        set the colour depth: 16, 256, true or never\n"
    "  --check=WHEN         set when invariants are checked: off, step (after each\n"
    "                       event) or end (when the script ends); the default is\n"
    "                       end for `run` and step for other modes\n"
    "  --ascii              draw with ASCII characters only\n"
    "  --motion=WHEN        animate the events of a step: auto, on or off\n"
    "  --plain              print plain text, for screen readers and pipes\n"
    "  --restore[=NAME]     recover the last session after a crash or hangup\n"
    "  -h, --help           print this help; the modes open, serve, connect, ctl,\n"
    "                       sim and why each have their own --help\n"
    "  -V, --version        print the version\n\n"
    "options of run:\n"
    "  --transcript         print the script with its output\n"
    "  --trace[=LEVEL]      also print internal events; the levels, from least to\n"
    "                       most detailed, are: story (default), raft or all\n"
    "  --verify[=all]       compare each script's output with its recorded output.\n"
    "                       Help and other explanatory text is ignored if another\n"
    "                       version of etcdscope recorded the script; --verify=all\n"
    "                       compares that text too\n"
    "  --endpoints=URL      run a script on a real cluster; see connect --help\n"
    "  --update             write each script's output into the script file\n"
    "  -w, --write-out=FORMAT  set the default format: simple, json, fields or table\n"
    "                       (`etcdscope open` also accepts this option)\n\n"
    "In the full-screen view, press ? to list the keyboard shortcuts.\n"
    "At any prompt, type `help` to list the commands.\n"
    "To export a picture: printf 'goto 5\\nexport x.svg\\n' | etcdscope demo 8\n"
    "Exit status: 0 success, 1 failed verification, 2 usage or script error.\n";

enum {
	OPT_THEME = 256,
	OPT_COLOR,
	OPT_ASCII,
	OPT_MOTION,
	OPT_PLAIN,
	OPT_RESTORE,
	OPT_SEED,
	OPT_MEMBERS,
	OPT_CHECK,
	OPT_TRANSCRIPT,
	OPT_TRACE,
	OPT_VERIFY,
	OPT_UPDATE
};

static const struct option table[] = {
    {"theme", required_argument, NULL, OPT_THEME},
    {"color", required_argument, NULL, OPT_COLOR},
    {"ascii", no_argument, NULL, OPT_ASCII},
    {"plain", no_argument, NULL, OPT_PLAIN},
    {"restore", optional_argument, NULL, OPT_RESTORE},
    {"seed", required_argument, NULL, OPT_SEED},
    {"members", required_argument, NULL, OPT_MEMBERS},
    {"m", required_argument, NULL, OPT_MEMBERS}, /* was short for it before --motion came */
    {"motion", required_argument, NULL, OPT_MOTION},
    {"check", optional_argument, NULL, OPT_CHECK},
    {"transcript", no_argument, NULL, OPT_TRANSCRIPT},
    {"trace", optional_argument, NULL, OPT_TRACE},
    {"verify", optional_argument, NULL, OPT_VERIFY},
    {"update", no_argument, NULL, OPT_UPDATE},
    {"write-out", required_argument, NULL, 'w'},
    {"help", no_argument, NULL, 'h'},
    {"version", no_argument, NULL, 'V'},
    {NULL, 0, NULL, 0},
};

/* What was given, for the rules about what goes with what. */
struct given {
	bool check; /* --check alone */
	bool check_when, run_only, output_mode;
	bool format;	       /* -w */
	const char *mode_name; /* --transcript, --verify, --update: the one given */
};

static bool one_of(const char *value, const char *const *values)
{
	for (; *values; values++)
		if (strcmp(value, *values) == 0)
			return true;
	return false;
}

static bool output_mode(struct options *o, struct given *g, enum run_mode mode, const char *name,
			struct buf *err)
{
	if (g->mode_name && o->run.mode != mode) {
		buf_printf(err, "%s and %s are mutually exclusive", g->mode_name, name);
		return false;
	}
	o->run.mode = mode;
	g->mode_name = name;
	g->run_only = true;
	return true;
}

static bool set_trace(struct options *o, struct given *g, const char *level, struct buf *err)
{
	int l = level ? trace_level_of(level) : TRACE_STORY;

	if (l < 0) {
		buf_printf(err, "invalid value --trace=%s: expected story, raft or all", level);
		return false;
	}
	o->run.trace = (enum trace_level)l;
	g->run_only = true;
	return true;
}

static bool set_format(struct options *o, struct given *g, const char *format, struct buf *err)
{
	static const char *const formats[] = {"simple", "json", "fields", "table", NULL};

	if (!one_of(format, formats)) {
		buf_printf(err, "invalid format -w %s: expected simple, json, fields or table",
			   format);
		return false;
	}
	o->run.format = format;
	g->format = true;
	return true;
}

/* --check of theme has no value; that of the others says when. */
static bool set_check(struct options *o, struct given *g, const char *when, struct buf *err)
{
	struct buf ignored = {0};

	if (!when)
		return g->check = true;
	g->check_when = true;
	bool ok = config_set(&o->run.cfg, "check", when, &ignored);
	if (!ok)
		buf_printf(err, "invalid value --check=%s: expected off, step or end", when);
	buf_free(&ignored);
	return ok;
}

static bool set_number(struct options *o, const char *name, const char *value, const char *expected,
		       struct buf *err)
{
	struct buf ignored = {0};
	bool ok = config_set(&o->run.cfg, name, value, &ignored);

	if (!ok)
		buf_printf(err, "invalid value --%s=%s: expected %s", name, value, expected);
	buf_free(&ignored);
	return ok;
}

static bool set_color(struct options *o, const char *color, struct buf *err)
{
	static const char *const colors[] = {"16", "256", "true", "never", NULL};

	o->color = color;
	if (one_of(color, colors))
		return true;
	buf_printf(err, "invalid value --color=%s: expected 16, 256, true or never", color);
	return false;
}

static bool set_motion(struct options *o, const char *when, struct buf *err)
{
	o->motion = when;
	return screen_setting_takes(screen_setting(BYTES("motion")), bytes_of(when), err);
}

/* The option that was meant, with few letters wrong; NULL: none. */
static const char *nearest(struct bytes word)
{
	const char *best = NULL;
	size_t closest = SIZE_MAX;

	for (const struct option *t = table; t->name; t++) {
		size_t d = mistakes_between(word, bytes_of(t->name));
		if (d < closest && mistakes_are_few(word, d)) {
			closest = d;
			best = t->name;
		}
	}
	return best;
}

static bool refuse(char **argv, int c, struct buf *err)
{
	const char *word = argv[optind - 1];
	int n = (int)strcspn(word, "="); /* without its value */

	if (c == ':') {
		buf_printf(err, "%s requires a value: %s%s", word, word,
			   word[1] == '-' ? "=VALUE" : " FORMAT");
	} else if (optopt && optopt < 256) {
		buf_printf(err, "unknown option -%c: see `etcdscope --help`", optopt);
	} else if (optopt) {
		buf_printf(err, "%.*s takes no value", n, word);
	} else {
		const char *guess = n > 2 && strncmp(word, "--", 2) == 0
					? nearest((struct bytes){word + 2, (size_t)n - 2})
					: NULL;
		buf_printf(err, "unknown option %.*s: ", n, word);
		if (guess)
			buf_printf(err, "did you mean --%s? ", guess);
		buf_puts(err, "see `etcdscope --help`");
	}
	return false;
}

static bool wrong(struct buf *err, const char *text)
{
	buf_puts(err, text);
	return false;
}

static bool take(struct options *o, struct given *g, int c, char **argv, struct buf *err)
{
	switch (c) {
	case OPT_THEME:
		o->theme = optarg;
		return true;
	case OPT_COLOR:
		return set_color(o, optarg, err);
	case OPT_MOTION:
		return set_motion(o, optarg, err);
	case OPT_ASCII:
		return o->ascii = true;
	case OPT_PLAIN:
		return o->plain = true;
	case OPT_RESTORE:
		o->journal = optarg;
		return o->restore = true;
	case OPT_SEED:
		return set_number(o, "seed", optarg, "a non-negative integer", err);
	case OPT_MEMBERS:
		return set_number(o, "members", optarg, "a number from 1 to 9", err);
	case OPT_CHECK:
		return set_check(o, g, optarg, err);
	case OPT_TRANSCRIPT:
		return output_mode(o, g, RUN_TRANSCRIPT, "--transcript", err);
	case OPT_TRACE:
		return set_trace(o, g, optarg, err);
	case OPT_VERIFY:
		if (optarg && strcmp(optarg, "all") != 0)
			return wrong(
			    err, "invalid value for --verify: expected --verify or --verify=all");
		o->run.verify_all = optarg != NULL;
		return output_mode(o, g, RUN_VERIFY, "--verify", err);
	case OPT_UPDATE:
		return output_mode(o, g, RUN_UPDATE, "--update", err);
	case 'w':
		return set_format(o, g, optarg, err);
	case 'h':
		o->mode = MODE_HELP;
		return true;
	case 'V':
		o->mode = MODE_VERSION;
		return true;
	default:
		return refuse(argv, c, err);
	}
}

/* The first word is a mode's name or a script's. */
static void choose_mode(struct options *o)
{
	static const struct {
		const char *word;
		enum mode mode;
	} modes[] = {{"demo", MODE_DEMO},
		     {"repl", MODE_REPL},
		     {"run", MODE_RUN},
		     {"theme", MODE_THEME},
		     {"open", MODE_OPEN}};

	if (o->mode != MODE_SCREEN || o->nwords == 0)
		return;
	for (size_t i = 0; i < sizeof modes / sizeof *modes; i++)
		if (strcmp(o->words[0], modes[i].word) == 0) {
			o->mode = modes[i].mode;
			o->words++;
			o->nwords--;
			return;
		}
}

static bool check_run(const struct options *o, struct buf *err)
{
	if (o->nwords == 0)
		return wrong(err,
			     "run requires a script: etcdscope run FILE... (- for standard input)");
	for (size_t i = 0; i < o->nwords; i++)
		if (o->run.mode == RUN_UPDATE && strcmp(o->words[i], "-") == 0)
			return wrong(err, "--update cannot write to standard input: name the file");
	return true;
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
	static const char *const names[] = {"demo",    "repl", "run", "open",  "serve",
					    "connect", "ctl",  "sim", "theme", "why"};

	if (access(word, F_OK) == 0)
		return true;
	if (strcmp(word, "help") == 0)
		return wrong(err, "unknown mode help: use `etcdscope --help`");
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		size_t mistakes = mistakes_between(bytes_of(word), bytes_of(names[i]));
		if (!mistakes || !mistakes_are_few(bytes_of(word), mistakes))
			continue;
		buf_printf(
		    err, "%s is neither a mode nor a file: did you mean %s? see `etcdscope --help`",
		    word, names[i]);
		return false;
	}
	return true;
}

static bool check_words(const struct options *o, const struct given *g, struct buf *err)
{
	if ((g->run_only && o->mode != MODE_RUN) ||
	    (g->format && o->mode != MODE_RUN && o->mode != MODE_OPEN))
		return wrong(err, "--transcript, --trace, --verify, --update and -w are options of "
				  "run: etcdscope run FILE...");
	if (g->check != (o->mode == MODE_THEME))
		return wrong(err, g->check
				      ? "--check requires a value (off, step or end), except in: "
					"etcdscope theme --check NAME"
				      : "theme requires --check: etcdscope theme --check NAME");
	if (o->restore && (o->mode == MODE_RUN || o->mode == MODE_THEME || o->mode == MODE_OPEN))
		return wrong(err, "--restore requires an interactive mode: etcdscope --restore, or "
				  "etcdscope --restore repl");
	switch (o->mode) {
	case MODE_RUN:
		return check_run(o, err);
	case MODE_THEME:
		return o->nwords == 1 ||
		       wrong(err, "expected one theme: etcdscope theme --check NAME");
	case MODE_OPEN:
		return o->nwords > 0 || wrong(err, "open needs a snapshot, a database, a WAL or "
						   "data directories: etcdscope open PATH...");
	case MODE_REPL:
		return o->nwords == 0 ||
		       wrong(err, "repl takes no script: etcdscope run FILE runs one");
	case MODE_DEMO:
		return o->nwords <= 1 ||
		       wrong(err, "demo takes one number, name or file: etcdscope demo 1");
	default:
		if (o->nwords && strcmp(o->words[0], "sim") == 0)
			return wrong(err,
				     "sim must be the first argument: etcdscope sim --seeds=A..B");
		if (o->nwords && strcmp(o->words[0], "why") == 0)
			return wrong(err, "why must be the first argument: etcdscope why 'TEXT'");
		if (o->nwords && !check_mode_name(o->words[0], err))
			return false;
		return o->nwords <= 1 ||
		       wrong(err, "expected one script; to run several: etcdscope run FILE...");
	}
}

bool options_parse(struct options *o, int argc, char **argv, struct buf *err)
{
	struct given g = {0};
	int c;

	*o = (struct options){.run.format = "simple"};
	config_init(&o->run.cfg);
	opterr = 0;
	while ((c = getopt_long(argc, argv, ":w:hV", table, NULL)) != -1)
		if (!take(o, &g, c, argv, err))
			return false;
	o->words = argv + optind;
	o->nwords = (size_t)(argc - optind);
	choose_mode(o);
	/* Watching each event makes a put half as long again; nobody waits for it at a prompt. */
	if (!g.check_when)
		o->run.cfg.check = o->mode == MODE_RUN ? CHECK_END : CHECK_STEP;
	if (o->mode == MODE_HELP || o->mode == MODE_VERSION)
		return true;
	return check_journal_name(o, err) && check_words(o, &g, err);
}
