/* start: the process of a member runs for the first time: one that was added, with nothing on its
 * disk, or one whose data directory was made by restoring a snapshot. */
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"
#include "sim/cluster/files.h"
#include "commands/faults/arguments.h"

enum { START_DATA_DIR, START_FLAGS };

static const struct flag_row flags[START_FLAGS] = {
    [START_DATA_DIR] =
	{.name = "data-dir",
	 .type = FLAG_STRING,
	 .values = "@dir",
	 .help = "use this data directory, created by `etcdutl snapshot restore` (default: "
		 "the newest unused directory restored for this member)"},
};

/* ---- a restored one ---- */

static unsigned number_of(const char *name)
{
	for (unsigned n = 1; n <= MEMBERS_MAX; n++)
		if (strcmp(name, member_name(n)) == 0)
			return n;
	return 0;
}

static const struct data_dir *named_dir(struct shell *s, struct job *j, unsigned m,
					struct bytes name)
{
	const struct data_dir *d = world_dir(s->w, name);
	unsigned own = d ? number_of(d->member_name) : 0;

	if (!d) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "unknown data directory \"%.*s\": create one with `etcdutl snapshot restore`; "
		    "`show files` lists them",
		    (int)name.n, name.p);
	} else if (d->unfinished) {
		command_fail(
		    s, j, STATUS_BAD_ARGS,
		    "%s has no WAL, because its restore failed: restore into another directory",
		    d->name);
	} else if (d->cluster) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "a member has already started from %s: `restart` starts that member "
			     "again; any other needs `member add`, or its own restore if "
			     "--initial-cluster listed it",
			     d->name);
	} else if (own && own != m) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "%s was restored for S%u, not for S%u: restore again with --name=S%u",
			     d->name, own, m, m);
	}
	return j->failed ? NULL : d;
}

/* Returns a running member of an older cluster that d's member would take for its peer, because
 * their IDs are equal; 0 if there is none. */
static unsigned old_peer(const struct world *w, const struct data_dir *d)
{
	uint32_t cluster = world_cluster_of_dir(w, d); /* 0: d begins a new one */

	for (unsigned n = 1; n <= w->nmembers; n++) {
		const struct member *old = world_member(w, n);

		if (old->raft && (!cluster || old->cluster != cluster) &&
		    old->cluster_id == d->origin->cluster_id && old->id != d->id &&
		    membership_find(&d->origin->membership, old->id))
			return n;
	}
	return 0;
}

static void start_restored(struct shell *s, struct job *j, unsigned m, const struct data_dir *d)
{
	unsigned old = old_peer(s->w, d);

	j->acted = true; /* a failure stays in the history, since stored positions count it */
	if (old)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "S%u still runs in the old cluster, which has the same ID, so a real "
			     "S%u would panic or lose the restored data: stop all old members "
			     "first, or restore with a new --initial-cluster-token",
			     old, m);
	else
		sim_start_from(s->w, m, d);
}

/* A process that has ended can be another one's place. */
static bool has_ended(const struct world *w, unsigned m)
{
	if (m > w->nmembers)
		return true;
	enum member_condition c = world_member(w, m)->condition;
	return c == MEMBER_DOWN || c == MEMBER_REMOVED || c == MEMBER_ABSENT ||
	       c == MEMBER_UNSTARTED;
}

/* ---- one that was added ---- */

static bool may_start(struct shell *s, struct job *j, unsigned m)
{
	const struct member *member = world_member(s->w, m);

	if (member->condition != MEMBER_DOWN)
		return member->condition == MEMBER_UNSTARTED ||
		       command_reject_member_state(s, j, m);
	if (world_is_replaced(s->w, member))
		return command_refuse(
		    s, j,
		    "S%u is not in the restored cluster: restore it too and give --data-dir if "
		    "--initial-cluster listed it, or else use `member add`; `restart S%u` starts "
		    "it %s",
		    m, m, member->disk.empty ? "without data" : "in the old cluster");
	if (member->disk.empty)
		return command_refuse(
		    s, j,
		    "S%u has an empty disk: restore a snapshot and give --data-dir, "
		    "or type `restart S%u` to start it without data",
		    m, m);
	return command_refuse(s, j,
			      "S%u is down: `restart S%u` uses its own data, and "
			      "`start S%u --data-dir=DIR` uses a restored snapshot",
			      m, m, m);
}

static void start_added(struct shell *s, struct job *j, unsigned m)
{
	if (!may_start(s, j, m) || sim_start(s->w, m))
		return;
	bool was_removed = world_member(s->w, m)->disk.left_over == LEFT_BY_REMOVAL;

	j->acted = true;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "S%u still has the %s data: type `disk S%u --wipe` first", m,
		     was_removed ? "removed member's" : "old cluster's", m);
}

/* Returns the newest directory that was restored with this --name, and can be started; NULL if none was. */
static const struct data_dir *dir_restored_as(const struct world *w, struct bytes name)
{
	for (size_t i = w->dirs.n; i-- > 0;) {
		const struct data_dir *d = &w->dirs.v[i];

		if (!d->cluster && !d->unfinished && bytes_is(name, d->member_name))
			return d;
	}
	return NULL;
}

/* Returns the member whose peer URL d has, or else the first one whose process has ended, or else S1. */
static unsigned place_for(const struct world *w, const struct data_dir *d)
{
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (strcmp(d->peer_url, member_peer_url(m)) == 0)
			return m;
	for (unsigned m = 1; m <= w->nmembers; m++)
		if (has_ended(w, m))
			return m;
	return 1;
}

static unsigned reject_restored_name(struct shell *s, struct job *j, const struct data_dir *d)
{
	unsigned m = place_for(s->w, d);

	return command_refuse(
	    s, j,
	    "%s is the name of a restored member, and `start` expects the machine "
	    "on which it runs: %stype `start S%u --data-dir=%s`",
	    d->member_name, has_ended(s->w, m) ? "" : "stop the old members, and ", m, d->name);
}

/* A member of the cluster, or one for which a snapshot was restored.  0: the job has failed. */
static unsigned read_member(struct shell *s, struct job *j, struct bytes name)
{
	unsigned m = command_member(s->w, name);

	for (unsigned n = 1; n <= MEMBERS_MAX && !m; n++) {
		if (!bytes_is(name, member_name(n)))
			continue;
		return world_unused_dir(s->w, n) ? n : command_reject_non_member(s, j, n);
	}
	if (m)
		return m;
	const struct data_dir *d = dir_restored_as(s->w, name);

	return d ? reject_restored_name(s, j, d) : command_need_member(s, j, name);
}

static void start_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name = flag_text(p, START_DATA_DIR);
	const struct data_dir *d;

	if (!command_arguments(s, j, p, 1, 1))
		return;
	unsigned m = read_member(s, j, p->args.v[0]);
	if (!m)
		return;
	if (!has_ended(s->w, m)) {
		may_start(s, j, m);
		return;
	}
	d = name.n ? named_dir(s, j, m, name) : world_unused_dir(s->w, m);
	if (j->failed)
		return;
	if (d)
		start_restored(s, j, m, d);
	else
		start_added(s, j, m);
	command_end(j);
}

const struct command_row cmd_start = {
    .name = "start",
    .group = GROUP_FAULTS,
    .usage = "start [--data-dir=DIR] <member>",
    .summary = "Starts a member for the first time",
    .description =
	"Use it after `member add` or `etcdutl snapshot restore`. For a member that has run "
	"before, use `restart`.",
    .example = "start S4",
    .arguments = "@member",
    .flags = flags,
    .nflags = START_FLAGS,
    .run = start_run,
};

/* ---- in random schedules ---- */

/* On a machine from which a member was removed somebody has to clear up first. */
static bool start(struct world *w, struct action *a)
{
	const char *why;

	a->flag = a->member <= w->nmembers && world_member(w, a->member)->disk.left_over;
	if (a->flag)
		sim_disk(w, a->member, &(struct disk_change){.wipe = true}, &why);
	sim_start(w, a->member);
	return true;
}

static void print_start(struct buf *out, const struct action *a)
{
	if (a->flag)
		buf_printf(out, "disk S%u --wipe\n", a->member);
	buf_printf(out, "start S%u\n", a->member);
}

const struct fault fault_start = {.strike = start, .print = print_start};
