#include "shell/interpreter/help/overview.h"

#include "base/wrap.h"
#include "shell/interpreter/help/real_cluster.h"
#include "shell/interpreter/screen_setting.h"

enum { NAME_COLUMNS = 16 };

static const struct {
	const char *command, *example, *effect; /* listed if `command` is available */
} common[] = {
    {"put", "put /a 1", "write a key; --lease=ID attaches it to a lease"},
    {"get", "get /a", "read a key; try --prefix, --rev=N, --consistency=s"},
    {"del", "del /a", "delete a key"},
    {"txn", "txn", "compare, then write, atomically"},
    {"compaction", "compact 3", "delete the history before revision 3"},
    {"watch", "watch /a", "print every change of a key; `unwatch w1` cancels it"},
    {"drop", "drop w1", "disconnect a watcher; `resume w1` reconnects it"},
    {"lease grant", "lease grant 5", "create a lease; `lease keep-alive ID &` renews it"},
    {"wait", "wait 3", "let three seconds pass"},
    {"kill", "kill S1", "crash a member; `restart S1` restarts it"},
    {"partition", "partition S3", "isolate a member; `heal` repairs the network"},
    {"why", "why", "explain the last error"},
    {"new", "back", "go back one step; `new` starts a new cluster"},
    {"demo", "demo", "list the demos; `demo 1` starts the first"},
    {"save", "save my.scope", "save the session as a script; `record` keeps it up to date"},
};

static const char *group_title(enum command_group group)
{
	static const char *const titles[] = {
	    [GROUP_ETCDCTL] = "etcdctl",	[GROUP_WATCHERS] = "Watchers",
	    [GROUP_ACTORS] = "Clients",		[GROUP_TIME] = "Time",
	    [GROUP_FAULTS] = "Fault injection", [GROUP_LOOKING] = "Inspection and display",
	    [GROUP_SESSION] = "Session",
	};

	return titles[group];
}

void help_overview(struct command_table table, struct buf *out)
{
	buf_puts(out, "Common commands\n");
	for (size_t i = 0; i < sizeof common / sizeof *common; i++)
		if (command_table_offers(table, common[i].command))
			buf_printf(out, "  %-16s %s\n", common[i].example, common[i].effect);
	if (command_mode() == IN_CONNECT)
		buf_puts(out,
			 "  back 60          show what was observed a minute ago; undoes nothing\n"
			 "This is a real cluster: changes need --allow and are permanent.\n");
	buf_puts(out,
		 "More help\n"
		 "  help all         list the other commands\n"
		 "  help COMMAND     show a command's flags and an example\n"
		 "  help TERM        define a term, such as raft; `help words` lists all terms\n"
		 "  help WORDS       search all help, as in `help slow disk`\n"
		 "  help legend      explain the screen's marks; see also `help script`\n");
}

/* ---- help all ---- */

static const char *const first_commands[] = {"put",  "get",  "compaction",
					     "wait", "kill", "partition"};
/* A first word stands for all commands that begin with it. */
static const char rare_commands[] =
    "auth|user|role|check|downgrade|version|etcdutl|endpoint hashkv|member "
    "update|elect|stall|progress|"
    "grpc|grpc-proxy|kube encryption|goto|play|pause|next|timeout|pause-member|resume-member|clock|"
    "bug|deleted|theme|say|ask|branch|trace";

static struct bytes first_word(const struct command_row *row)
{
	return (struct bytes){row->name, strcspn(row->name, " ")};
}

/* The name under which the paragraph of rare commands has it; empty if it is not rare. */
static struct bytes rare_name(const struct command_row *row)
{
	if (choice_index(rare_commands, first_word(row)) >= 0)
		return first_word(row);
	return choice_index(rare_commands, bytes_of(row->name)) >= 0 ? bytes_of(row->name)
								     : BYTES("");
}

static bool is_first(const struct command_row *row)
{
	for (size_t i = 0; i < sizeof first_commands / sizeof *first_commands; i++)
		if (strcmp(row->name, first_commands[i]) == 0)
			return true;
	return false;
}

static void put_row(struct buf *out, const struct command_row *row)
{
	bool has_short_alias =
	    row->alias && bytes_starts(bytes_of(row->name), bytes_of(row->alias));

	buf_printf(out, "  %-*s ", NAME_COLUMNS, has_short_alias ? row->alias : row->name);
	say_wrapped(out, help_row_in_mode(row).summary, NAME_COLUMNS + 3);
}

static void put_first(struct command_table table, struct buf *out)
{
	buf_puts(out, "Start here\n");
	for (size_t k = 0; k < sizeof first_commands / sizeof *first_commands; k++)
		for (size_t i = 0; i < table.n; i++)
			if (strcmp(table.rows[i]->name, first_commands[k]) == 0 &&
			    command_is_listed(table.rows[i]))
				put_row(out, table.rows[i]);
	buf_putc(out, '\n');
}

static void put_group(struct command_table table, enum command_group group, struct buf *out)
{
	bool any = false;

	for (size_t i = 0; i < table.n; i++) {
		const struct command_row *row = table.rows[i];
		if (row->group != group || !command_is_listed(row) || is_first(row) ||
		    rare_name(row).n)
			continue;
		if (!any)
			buf_printf(out, "%s\n", group_title(group));
		any = true;
		put_row(out, row);
	}
	if (any)
		buf_putc(out, '\n');
}

static bool is_first_of_its_name(struct command_table table, size_t at)
{
	for (size_t i = 0; i < at; i++)
		if (command_is_listed(table.rows[i]) &&
		    bytes_eq(rare_name(table.rows[i]), rare_name(table.rows[at])))
			return false;
	return true;
}

static void put_rare(struct command_table table, struct buf *out)
{
	scoped(buf) names = {0};

	for (size_t i = 0; i < table.n; i++) {
		struct bytes name = rare_name(table.rows[i]);

		if (name.n && command_is_listed(table.rows[i]) && is_first_of_its_name(table, i))
			buf_printf(&names, "%s%.*s", names.n ? ", " : "", (int)name.n, name.p);
	}
	if (names.n) {
		buf_puts(out, "Rarely needed; `help NAME` explains each\n  ");
		say_wrapped(out, names.p, 2);
		buf_putc(out, '\n');
	}
}

void help_all(struct command_table table, struct buf *out)
{
	put_first(table, out);
	for (enum command_group group = 0; group < GROUP_KEYS; group++)
		put_group(table, group, out);
	put_rare(table, out);
	buf_puts(out, "Names can be abbreviated. COMMAND & runs a command in the background.\n"
		      "Output can be piped to the built-in head, tail, grep and wc -l.\n"
		      "On the screen, ? lists the keys. etcdscope-commands(7) has the details.\n");
}
