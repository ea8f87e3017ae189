/* Typing errors: a flag, a number, a command's arguments; and members that did not start. */
#include "base/mistakes.h"
#include "shell/interpreter/table.h"
#include "commands/why/why.h"
#include "commands/etcdctl/rows.h"

/* "unknown flag: --prefx": the nearest one that exists, and who has it. */
static void put_flag(struct buf *out, struct bytes text)
{
	struct bytes name = {text.p + strlen("unknown flag: --"),
			     text.n - strlen("unknown flag: --")};
	const struct command_row *owner = NULL;
	const struct flag_row *best = NULL;
	size_t closest = SIZE_MAX;

	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *r = command_at(i);
		for (size_t k = 0; k < r->nflags; k++) {
			size_t d = mistakes_between(name, bytes_of(r->flags[k].name));
			if (d >= closest || !mistakes_are_few(name, d))
				continue;
			closest = d;
			best = &r->flags[k];
			owner = r;
		}
	}
	if (best && closest == 0 && (best->removed || owner->removed) && !best->since)
		buf_printf(out, "%s has --%s, but since 3.6 only etcdutl accepts it.", owner->name,
			   best->name);
	else if (best && closest == 0 && best->since)
		buf_printf(out, "etcdctl has --%s from 3.%u on (new --etcd=3.%u).", best->name,
			   best->since % 10, best->since % 10);
	else if (best && closest == 0)
		buf_printf(out, "%s has --%s, but this command does not.", owner->name, best->name);
	else if (best)
		buf_printf(out, "The most similar flag is --%s, which belongs to %s.", best->name,
			   owner->name);
	else
		buf_puts(out, "etcdctl has no such flag.");
	buf_puts(out, " `help COMMAND` lists the flags of a command.");
}

/* A process that does not start from its disk. */
static void put_refusal(struct buf *out, const char *text)
{
	if (strstr(text, "crc mismatch"))
		buf_puts(out, "A WAL record fails its checksum. etcd repairs only a torn last "
			      "record, because any other record may have been acknowledged. If the "
			      "other members are a healthy majority, replace this one with `member "
			      "remove`, then `member add`.");
	else if (strstr(text, "bootstrapped"))
		buf_puts(out, "The data directory is empty, but the cluster knows that this member "
			      "has run before. The member has lost entries that it acknowledged. "
			      "Replace it with `member remove`, then `member add`. In the "
			      "simulator, --initial-cluster-state=existing shows what happens if "
			      "it rejoins under its old ID.");
	else if (strstr(text, "removed all voters"))
		buf_puts(out, "In its own log this member is a learner, so removing the other "
			      "members would leave "
			      "no voter. Use --force-new-cluster on a voting member.");
	else if (strstr(text, "own log does not list"))
		buf_puts(out, "This member stopped before it received the log entry that adds it. "
			      "Use --force-new-cluster on a member that has the cluster's data.");
	else if (strstr(text, "cluster info"))
		buf_puts(out, "The data directory is empty, and no peer is reachable to supply the "
			      "cluster's membership.");
}

void why_typed(struct buf *out, const struct command_error *e)
{
	const struct command_row *row = e->row;
	struct bytes error = e->text;
	size_t before = out->n;

	if (bytes_is(error, "interrupted") && row == &cmd_lease_keep_alive)
		buf_puts(out,
			 "`lease keep-alive ID &` renews in the background; --once renews once. "
			 "In the foreground it never ends, so it was interrupted.");
	else if (bytes_is(error, "interrupted"))
		buf_puts(out, "The command was still waiting when it was interrupted.");
	else if (bytes_find(error, BYTES("refuses to start")))
		put_refusal(out, error.p);
	else if (bytes_starts(error, BYTES("unknown flag: --")) && !(row && command_is_own(row)))
		put_flag(out, error);
	else if (bytes_find(error, BYTES("ParseInt")))
		buf_puts(out, "A number was expected. Lease IDs are hexadecimal, without 0x; "
			      "revisions and TTLs are decimal.");
	else if (bytes_starts(error, BYTES("URL ")) || bytes_starts(error, BYTES("parse \"")))
		buf_puts(out, "A peer URL has a scheme, a host and a port, and no path, as in "
			      "http://127.0.0.1:42380. Nothing was sent.");
	if (out->n > before)
		return;
	if (e->call) {
		buf_puts(out, "The client reported this after its last request.");
		return;
	}
	buf_puts(out, "Nothing was sent to the cluster.");
	if (bytes_find(error, BYTES("no such file or directory")))
		buf_puts(out, " The path does not exist; `show files` lists the simulated files.");
	else if (row && !command_is_own(row))
		buf_printf(out, " Usage: %s", row->usage);
}
