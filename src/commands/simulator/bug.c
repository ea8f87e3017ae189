/* bug: known ways to get etcd and Raft wrong, to switch on and see (etcd/api/bug.h has the table). */
#include <string.h>

#include "base/wrap.h"
#include "etcd/api/bug.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/rules.h"

enum { BUG_OFF, BUG_RESET, BUG_CONTINUE, BUG_FLAGS };

static const struct flag_row bug_flags[BUG_FLAGS] = {
    [BUG_OFF] = {.name = "off",
		 .type = FLAG_BOOL,
		 .help = "disable the bug, or all bugs if none is named"},
    [BUG_RESET] = {.name = "reset", .type = FLAG_BOOL, .help = "the same as --off"},
    [BUG_CONTINUE] = {.name = "continue",
		      .type = FLAG_BOOL,
		      .help =
			  "keep running after an invariant is violated, to show the consequences"},
};

static void put_bug(struct buf *out, enum bug b, const char *state)
{
	const struct bug_row *row = bug_row(b);
	size_t start = out->n;

	buf_printf(out, "  %-22s %s", row->name, state);
	int indent = (int)(out->n - start);

	say_wrapped(out, row->what, (size_t)indent);
	buf_printf(out, "%*sviolates: %s\n", indent, "", row->rule);
	if (row->issue)
		buf_printf(out, "%*setcd issue %u, releases %s\n", indent, "", row->issue,
			   row->releases);
}

static void list(const struct shell *s, struct buf *out)
{
	for (int b = 0; b < BUG_COUNT; b++)
		put_bug(out, (enum bug)b, bug_on(s->w->cfg.bugs, (enum bug)b) ? "on  " : "off ");
}

static void put_table(struct buf *out)
{
	for (int b = 0; b < BUG_COUNT; b++)
		put_bug(out, (enum bug)b, "");
}

static int need_bug(struct shell *s, struct job *j, struct bytes name)
{
	int b = bug_find(command_keep(s, name).p);

	if (b < 0)
		command_fail(s, j, STATUS_BAD_ARGS, "unknown bug \"%.*s\": `bug` lists the bugs",
			     (int)name.n, name.p);
	return b;
}

static void change(struct shell *s, uint32_t bugs)
{
	struct config cfg = s->w->cfg;

	cfg.bugs = bugs;
	sim_configure(s->w, &cfg);
	if (rules_may_begin(s))
		rules_begin(s);
}

static void bug_run(struct shell *s, struct job *j, const struct parsed *p)
{
	bool off = flag_bool(p, BUG_OFF) || flag_bool(p, BUG_RESET);
	uint32_t bugs = s->w->cfg.bugs;

	if (!command_arguments(s, j, p, 0, 1))
		return;
	if (!off && p->args.n == 0) {
		list(s, command_out(s));
		command_end(j);
		return;
	}
	int b = p->args.n ? need_bug(s, j, p->args.v[0]) : BUG_COUNT;
	if (b < 0)
		return;
	if (b == BUG_COUNT)
		bugs = 0;
	else
		bugs = off ? bugs & ~(1u << b) : bugs | 1u << b;
	s->continues_on_violation |= flag_bool(p, BUG_CONTINUE);
	change(s, bugs);
	command_end(j);
}

const struct command_row cmd_bug = {
    .name = "bug",
    .group = GROUP_FAULTS,
    .usage = "bug [name] [--off] [--continue]",
    .summary = "Injects a known implementation bug",
    .description =
	"Without a name, the command lists the bugs, each with the invariant that it violates.",
    .example = "bug watch-from-last-seen",
    .arguments = "@bug",
    .flags = bug_flags,
    .nflags = BUG_FLAGS,
    .table = put_table,
    .run = bug_run,
};
