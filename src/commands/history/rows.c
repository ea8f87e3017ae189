/* The commands on the store that the panes show.  They read it directly and send no request. */
#include "commands/history/rows.h"

#include <inttypes.h>

#include "commands/history/history.h"
#include "shell/interpreter/keep.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/screen_setting.h"

/* A script is usually redirected to a file, where a comment is not seen. */
static void put_hint(const struct history_call *call)
{
	const struct buf *hint = call->message;
	const char *end = hint->p[hint->n - 1] == '\n' ? "" : "\n";

	buf_printf(call->out, "# %s%s", hint->p, end);
	if (call->warnings && flag_named(call->p, "script").number)
		buf_printf(call->warnings, "%s%s", hint->p, end);
}

static void run(struct shell *s, struct job *j, const struct parsed *p,
		bool (*list)(const struct history_call *call))
{
	struct flag_value w = flag_named(p, "write-out");
	enum print_format format = print_format_of(w.set ? w.text : bytes_of(s->format));
	unsigned shown = world_view(s->w);
	struct store store =
	    store_of_mvcc(&world_member(s->w, shown ? shown : 1)->store, s->w->cfg.etcd_version);
	scoped(buf) message = {0};
	struct history_call call = {.store = &store,
				    .shell = s,
				    .p = p,
				    .json = format == FORMAT_JSON,
				    .out = command_out(s),
				    .message = &message,
				    .warnings = s->scratch->warnings};

	store.observed = command_mode() == IN_CONNECT;
	call.recorded = !store.observed;
	if (w.set && format != FORMAT_SIMPLE && format != FORMAT_JSON) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "unsupported output format: %s has -w simple and -w json",
			     p->row->name);
	} else if (!list(&call)) {
		command_fail_own(s, j, STATUS_ERROR, "%s", buf_str(&message));
	} else {
		if (message.n && !call.json)
			put_hint(&call);
		command_end(j);
	}
}

/* The store does not say why a key was deleted, but the account may. */
static void note_lease_end(struct shell *s, struct bytes key)
{
	unsigned shown = world_view(s->w);
	const struct mvcc *store = &world_member(s->w, shown ? shown : 1)->store;
	const struct row *last = store_index_find(&store->index, key);
	const struct row *tombstone = last ? row_at(last, store->current_rev) : NULL;
	const struct row *before =
	    tombstone && row_is_tombstone(tombstone) ? mvcc_row_before(store, tombstone) : NULL;
	const struct lease_change *revoke =
	    before && row_lease(before)
		? lease_history_end(&s->account.leases, row_lease(before), tombstone->main).revoke
		: NULL;

	if (revoke)
		command_note(s, "revision %" PRId64 " deleted the key because lease %" PRIx64 " %s",
			     tombstone->main, (uint64_t)revoke->lease,
			     revoke->client ? "was revoked" : "expired");
}

static void run_history(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!command_arguments(s, j, p, 0, 1))
		return;
	run(s, j, p, history_list_changes);
	if (p->args.n && !j->failed && !j->npipes && !flag_named(p, "write-out").set &&
	    strcmp(s->format, "simple") == 0)
		note_lease_end(s, p->args.v[0]);
}

static void run_deleted(struct shell *s, struct job *j, const struct parsed *p)
{
	if (command_arguments(s, j, p, 0, 1))
		run(s, j, p, history_list_deletions);
}

static bool diff_to_newest(const struct history_call *call)
{
	return history_diff_revisions(call, call->store->revision);
}

static void run_diff(struct shell *s, struct job *j, const struct parsed *p)
{
	if (command_arguments(s, j, p, 1, 3))
		run(s, j, p, diff_to_newest);
}

/* clang-format off */
#define PATCH_FLAG {.name = "patch", .shorthand = 'p', .type = FLAG_BOOL, .help = "show the lines that changed in each value"}
#define FORMAT_FLAG {.name = "write-out", .shorthand = 'w', .type = FLAG_STRING, .help = "set the output format", .values = "simple|json"}
#define SINCE_FLAG {.name = "since", .type = FLAG_STRING, .help = "list only changes from this revision or time onward"}
/* clang-format on */

static const struct flag_row history_flags[] = {PREFIX_FLAG,	 PATCH_FLAG,  SINCE_FLAG,
						SELECTION_FLAGS, FORMAT_FLAG, KEEP_FLAG};
static const struct flag_row deleted_flags[] = {PREFIX_FLAG, SINCE_FLAG, SELECTION_FLAGS,
						FORMAT_FLAG, KEEP_FLAG};
static const struct flag_row diff_flags[] = {
    PREFIX_FLAG,
    PATCH_FLAG,
    {.name = "script", .type = FLAG_BOOL, .help = "print a script that applies the differences"},
    SELECTION_FLAGS,
    FORMAT_FLAG,
    KEEP_FLAG,
};

const struct command_row cmd_key_history = {
    .name = "history",
    .group = GROUP_LOOKING,
    .modes = IN_ANY_MODE,
    .usage = "history [key] [options]",
    .summary = "Lists the changes of a key, or of several keys",
    .example = "history /registry/deployments/default/web --patch",
    .arguments = "@key",
    .flags = history_flags,
    .nflags = sizeof history_flags / sizeof *history_flags,
    .run = run_history,
};

const struct command_row cmd_deleted = {
    .name = "deleted",
    .shortest = NO_ABBREVIATION,
    .group = GROUP_LOOKING,
    .modes = IN_ANY_MODE,
    .usage = "deleted [key] [options]",
    .summary = "Lists deleted keys with their last values",
    .example = "deleted /registry/secrets/ --prefix",
    .arguments = "@key",
    .flags = deleted_flags,
    .nflags = sizeof deleted_flags / sizeof *deleted_flags,
    .run = run_deleted,
};

const struct command_row cmd_diff = {
    .name = "diff",
    .shortest = NO_ABBREVIATION,
    .group = GROUP_LOOKING,
    .modes = IN_ANY_MODE,
    .usage = "diff <from> [to] [key] [options]",
    .summary = "Lists the keys that differ between two revisions",
    .example = "diff start end /registry/pods/ --prefix",
    .range = "revisions of 1 or more",
    .flags = diff_flags,
    .nflags = sizeof diff_flags / sizeof *diff_flags,
    .run = run_diff,
};
