/* etcdutl, the tool for files: finds the subcommand and parses its flags.  Each subcommand's row is
 * in the file of the etcdctl command whose work it took over.
 */
#include "commands/etcdctl/rows.h"
#include "etcd/api/version.h"
#include "shell/interpreter/nested.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/help/help.h"

static const struct command_row *const subcommands[] = {&etcdutl_defrag, &etcdutl_hashkv,
							&etcdutl_snapshot_restore,
							&etcdutl_snapshot_status, &etcdutl_version};

enum { SUBCOMMANDS = sizeof subcommands / sizeof *subcommands };

/* How many words spell the name, each possibly abbreviated; 0 if they do not. */
static size_t match_name(const char *name, const struct bytes *words, size_t n)
{
	for (size_t used = 0; used < n; used++) {
		struct bytes part = {name, strcspn(name, " ")};
		if (!words[used].n || !bytes_starts(part, words[used]))
			break;
		if (!name[part.n])
			return used + 1;
		name += part.n + 1;
	}
	return 0;
}

static void put_subcommands(struct buf *out)
{
	for (size_t i = 0; i < SUBCOMMANDS; i++) {
		const struct command_row *row = subcommands[i];
		buf_printf(out, "  %-17s %s", row->name, row->summary);
		if (row->since)
			buf_printf(out, " (since %s)", etcd_release(row->since)->name);
		buf_putc(out, '\n');
	}
}

/* Parses a subcommand's flags; the only global one is --write-out. */
static bool parse(struct parsed *p, const struct command_row *row, const struct bytes *words,
		  size_t n, struct buf *err)
{
	buf_clear(err);
	if (!parse_flags(p, row, words, n, err))
		return false;
	for (size_t i = 0; i < GLOBAL_COUNT && !err->n; i++)
		if (i != GLOBAL_WRITE_OUT && p->global[i].set)
			buf_printf(err, "unknown flag: --%s", global_flags[i].name);
	return !err->n;
}

static void run_subcommand(struct shell *s, struct job *j, const struct command_row *row,
			   const struct parsed *line, size_t name_words)
{
	scoped(parsed) p = {.etcd_version = line->etcd_version};

	if (row->since > p.etcd_version) {
		command_fail(s, j, STATUS_ERROR, "unknown command \"%s\" for \"etcdutl\"",
			     row->name);
		command_hint_version(s, "etcdutl ", row->name, row->since);
	} else if (!parse(&p, row, line->args.v, line->args.n, &s->scratch->message)) {
		command_fail_flags(s, j, &p);
	} else if (p.help) {
		help_put_command(command_out(s), row, "etcdutl ", p.etcd_version);
	} else {
		for (size_t i = 0; i < name_words && p.args.n; i++)
			vec_remove(&p.args, 0);
		j->row = row;
		row->run(s, j, &p);
	}
}

static void no_subcommand(struct shell *s, struct job *j, const struct bytes *words, size_t n)
{
	if (match_name("snapshot save", words, n)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "In order to download snapshot use: `etcdctl snapshot save ...`");
	} else if (!n || match_name("help", words, n) || match_name("snapshot", words, n)) {
		size_t from = command_out(s)->n;

		help_put_command(command_out(s), &cmd_etcdutl, "", s->w->cfg.etcd_version);
		command_mark(s, from, OUTPUT_HELP);
	} else if (bytes_is(words[0], "backup") || bytes_is(words[0], "migrate") ||
		   bytes_is(words[0], "completion")) {
		command_fail(
		    s, j, STATUS_ERROR,
		    "etcdutl %.*s is not simulated: `etcdutl help` lists the commands that are",
		    (int)words[0].n, words[0].p);
	} else {
		command_fail(s, j, STATUS_ERROR, "unknown command \"%.*s\" for \"etcdutl\"",
			     (int)words[0].n, words[0].p);
	}
}

static void etcdutl_run(struct shell *s, struct job *j, const struct parsed *p)
{
	const struct bytes *words = p->args.v;
	size_t n = p->args.n, width;

	command_end(j);
	while ((width = flag_width(NULL, words, n)) > 0) {
		words += width;
		n -= width;
	}
	bool has_etcdutl = etcd_has(p->etcd_version, ETCDUTL_EXISTS);
	if (!has_etcdutl && n && !match_name("hashkv", words, n) && !match_name("help", words, n)) {
		nested_run(s, j, nested_line(s, p->args.v, p->args.n), CAUSE_NONE);
		return;
	}
	for (size_t i = 0; i < SUBCOMMANDS; i++) {
		size_t name_words = match_name(subcommands[i]->name, words, n);
		if (name_words) {
			run_subcommand(s, j, subcommands[i], p, name_words);
			return;
		}
	}
	no_subcommand(s, j, words, n);
}

const struct command_row cmd_etcdutl = {
    .name = "etcdutl",
    .shortest = sizeof "etcdu" - 1,
    .group = GROUP_ETCDCTL,
    .usage = "etcdutl <subcommand> [options]",
    .summary = "Inspects and restores snapshot files, and defragments data directories",
    .example = "etcdutl snapshot status s.db -w table",
    .cost = "No log entry: the command works offline.",
    .versions = "etcd 3.4 does not include etcdutl, so with that version the simulator runs the "
		"equivalent etcdctl command. The hashkv subcommand is new in 3.6.",
    .arguments = "snapshot|hashkv|defrag|version status|restore @snapshot",
    .table = put_subcommands,
    .is_program = true,
    .runs_alone = true,
    .run = etcdutl_run,
};
