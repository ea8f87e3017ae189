#include "shell/interpreter/help/overview.h"

#include "shell/explain/say.h"
#include "shell/interpreter/help/real_cluster.h"

enum { NAME_COLUMNS = 22 };

static const struct {
	const char *command, *example, *effect; /* listed if `command` is available */
} common[] = {
    {"put", "put /a 1", "write a key; --lease=ID attaches it to a lease"},
    {"get", "get /a", "read a key; try --prefix, --rev=N, --consistency=s"},
    {"del", "del /a", "delete a key"},
    {"txn", "txn", "compare, then write, atomically"},
    {"compaction", "compact 3", "delete the history before revision 3"},
    {"watch", "watch /a", "print every change of a key"},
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

static bool is_available(struct command_table table, const char *name)
{
	for (size_t i = 0; i < table.n; i++)
		if (strcmp(table.rows[i]->name, name) == 0)
			return command_is_available(table.rows[i]);
	return false;
}

void help_overview(struct command_table table, struct buf *out)
{
	buf_puts(out, "Common commands\n");
	for (size_t i = 0; i < sizeof common / sizeof *common; i++)
		if (is_available(table, common[i].command))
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
		 "  help script      describe the script format\n");
}

static enum command_group listed_group(const struct command_row *row)
{
	return row->without_screen ? GROUP_TIME : row->group;
}

static void put_group(struct command_table table, enum command_group group, struct buf *out)
{
	bool any = false;

	for (size_t i = 0; i < table.n; i++) {
		const struct command_row *row = table.rows[i];
		if (listed_group(row) != group || !command_is_listed(row))
			continue;
		if (!any)
			buf_printf(out, "%s\n", group_title(group));
		any = true;
		buf_printf(out, "  %-*s ", NAME_COLUMNS, row->name);
		say_wrapped(out, help_row_in_mode(row).summary, NAME_COLUMNS + 3);
	}
	if (any)
		buf_putc(out, '\n');
}

void help_all(struct command_table table, struct buf *out)
{
	for (enum command_group group = 0; group < GROUP_KEYS; group++)
		put_group(table, group, out);
	buf_puts(out,
		 "Names can be abbreviated. COMMAND & runs a command in the background.\n"
		 "Output can be piped to the built-in head, tail, grep and wc -l.\n"
		 "On the screen, ? lists the keys. etcdscope-commands(7) has the rare commands.\n");
}
