#include "modes/sim/options.h"

#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/os/message.h"

static const char *const usage =
    "usage: etcdscope sim [--seeds=A..B] [--time=SECONDS] [--members=N] [--events=N]\n"
    "                     [--faults=on|off|NAME,NAME...] [--check=step|off]\n"
    "                     [--jobs=N] [--bug=NAME] [--out=FILE] [--list] [--help]";

static bool number(const char *s, uint64_t *v, const char **end)
{
	char *e;

	errno = 0;
	*v = strtoull(s, &e, 10);
	*end = e;
	return e != s && *s != '-' && errno == 0;
}

static bool whole_number(const char *s, uint64_t least, uint64_t most, uint64_t *v)
{
	const char *end;

	return number(s, v, &end) && *end == '\0' && *v >= least && *v <= most;
}

static bool count(const char *s, uint32_t most, uint32_t *v)
{
	uint64_t n;

	if (!whole_number(s, 1, most, &n))
		return false;
	*v = (uint32_t)n;
	return true;
}

static bool seeds(const char *s, struct sim_run *j)
{
	const char *end;

	if (!number(s, &j->first, &end))
		return false;
	j->last = j->first;
	return *end == '\0' || (strncmp(end, "..", 2) == 0 &&
				whole_number(end + 2, j->first, UINT64_MAX - 1, &j->last));
}

static bool choice(const char *s, const char *yes, const char *no, bool *v)
{
	*v = strcmp(s, yes) == 0;
	return *v || strcmp(s, no) == 0;
}

static int class_named(const char *s, size_t n)
{
	for (int c = 1; c < CLASSES; c++) {
		const char *name = fault_class_name((enum fault_class)c);
		if (strlen(name) == n && memcmp(name, s, n) == 0)
			return c;
	}
	return -1;
}

/* on, off, or names with commas between them. */
static bool faults(const char *s, unsigned *classes)
{
	bool all;

	*classes = 0;
	if (choice(s, "on", "off", &all))
		return *classes = all ? CLASSES_ALL : 0, true;
	for (;;) {
		size_t n = strcspn(s, ",");
		int c = class_named(s, n);
		if (c < 0)
			return false;
		*classes |= 1u << c;
		if (!s[n])
			return true;
		s += n + 1;
	}
}

static bool bug(const char *s, uint32_t *bugs)
{
	int b = bug_find(s);

	if (b >= 0)
		*bugs |= 1u << b;
	return b >= 0;
}

enum { COUNT_MAX = 1000000000 }; /* of seconds and of events */
enum { SEEDS = 256, TIME, MEMBERS, EVENTS, FAULTS, CHECK, JOBS, BUG, OUT, COUNTS };

static const struct option table[] = {
    {"seeds", required_argument, NULL, SEEDS},
    {"time", required_argument, NULL, TIME},
    {"members", required_argument, NULL, MEMBERS},
    {"events", required_argument, NULL, EVENTS},
    {"faults", required_argument, NULL, FAULTS},
    {"check", required_argument, NULL, CHECK},
    {"jobs", required_argument, NULL, JOBS},
    {"bug", required_argument, NULL, BUG},
    {"out", required_argument, NULL, OUT},
    {"list", no_argument, NULL, COUNTS},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

/* False: the value of the option is none for it. */
static bool take(int option, const char *value, struct sim_run *j)
{
	switch (option) {
	case SEEDS:
		return seeds(value, j);
	case FAULTS:
		return faults(value, &j->seed.classes);
	case CHECK:
		return choice(value, "step", "off", &j->seed.check);
	case BUG:
		return bug(value, &j->seed.bugs);
	case OUT:
		return *(j->out = value) != '\0';
	case COUNTS:
		return j->counts = true;
	case TIME:
		return count(value, COUNT_MAX, &j->seconds);
	case MEMBERS:
		return count(value, MEMBERS_MAX, &j->seed.members);
	case EVENTS:
		return whole_number(value, 1, COUNT_MAX, &j->seed.events);
	case JOBS:
		return count(value, CORES_MAX, &j->cores);
	default:
		return false; /* there is no such option, or its value is missing */
	}
}

static void put_classes(struct buf *out)
{
	for (int c = 1; c < CLASSES; c++)
		buf_printf(out, "%s%s", c > 1 ? ", " : "", fault_class_name((enum fault_class)c));
}

static void help(void)
{
	struct buf names = {0};

	put_classes(&names);
	printf("%s\n\n"
	       "Run one simulation per seed, with a random cluster, random client requests and\n"
	       "random faults, and check etcd's invariants after every event. A failing\n"
	       "simulation is minimised and saved as a script that reproduces the failure.\n\n"
	       "  --seeds=A..B    run these seeds (default 1..1000)\n"
	       "  --time=SECONDS  start no more simulations after this much real time\n"
	       "  --members=N     set the cluster size, 1 to %d (default random, usually 3)\n"
	       "  --events=N      set the number of events per simulation (default 1000)\n"
	       "  --faults=LIST   inject only these comma-separated fault types (default all):\n"
	       "        %s\n"
	       "  --check=off     do not check invariants; detect only crashes of etcdscope\n"
	       "  --jobs=N        run this many processes (default one per processor)\n"
	       "  --bug=NAME      inject a known bug; to list the bugs, start etcdscope and\n"
	       "                  type `bug`\n"
	       "  --list          print how often each operation, fault and response occurred\n"
	       "  --out=FILE      save a failing simulation to FILE (default sim-SEED.scope)\n",
	       usage, MEMBERS_MAX, buf_str(&names));
	buf_free(&names);
}

/* 0: the option takes no count. */
static unsigned maximum_of(int option)
{
	switch (option) {
	case TIME:
	case EVENTS:
		return COUNT_MAX;
	case MEMBERS:
		return MEMBERS_MAX;
	case JOBS:
		return CORES_MAX;
	default:
		return 0;
	}
}

static void complain(int option, const char *arg)
{
	struct buf text = {0};

	buf_printf(&text, "sim: invalid argument: %s\n", arg);
	if (option == FAULTS) {
		buf_puts(&text, "--faults takes on, off, or a comma-separated list of: ");
		put_classes(&text);
	} else if (option == BUG) {
		buf_puts(&text, "--bug takes one of");
		for (int b = 0; b < BUG_COUNT; b++)
			buf_printf(&text, " %s", bug_row((enum bug)b)->name);
	} else if (option == SEEDS) {
		buf_puts(&text,
			 "--seeds takes a non-negative integer, or a range A..B with A <= B");
	} else if (maximum_of(option)) {
		buf_printf(&text, "--%s takes a number from 1 to %u", table[option - SEEDS].name,
			   maximum_of(option));
	} else {
		buf_puts(&text, usage);
	}
	message_printf("%s", buf_str(&text));
	buf_free(&text);
}

enum options_result options_read(int argc, char **argv, struct sim_run *j)
{
	long cores = sysconf(_SC_NPROCESSORS_ONLN);
	int option, at = 1;

	*j = (struct sim_run){.first = 1,
			      .last = 1000,
			      .seed = {.events = 1000, .classes = CLASSES_ALL, .check = true}};
	j->cores = cores < 1 ? 1 : cores > CORES_MAX ? CORES_MAX : (unsigned)cores;
	opterr = 0;
	for (; (option = getopt_long(argc, argv, "+:h", table, NULL)) != -1; at = optind) {
		if (option == 'h')
			return help(), OPTIONS_HELP;
		if (!take(option, optarg, j))
			return complain(option, argv[at]), OPTIONS_WRONG;
	}
	return optind < argc ? (complain(0, argv[optind]), OPTIONS_WRONG) : OPTIONS_READ;
}
