/* history and deleted: what has happened to keys, written as etcdctl's commands. */
#include "commands/history/history.h"

#include <inttypes.h>

#include "commands/history/change.h"
#include "shell/output/report.h"

/* Revision, time and command. */
static void put_line_start(struct buf *out, const struct store *s, const struct change *c)
{
	struct change_head head = s->ops->head(s, c);
	struct date date = dates_of(s->dates, head.rev.main);
	scoped(buf) revision = {0};

	change_put_revision(&revision, &head);
	buf_printf(out, "%8s  %s", revision.p, date.kind == DATE_EXACT ? " " : "");
	date_put(out, date);
	buf_puts(out, date.kind ? "  " : "");
	change_put_command(out, s, c);
}

static void put_change(const struct history_call *call, const struct change *c)
{
	const struct store *s = call->store;
	struct change_head head = s->ops->head(s, c);

	if (call->json) {
		change_report(call->out, NULL, s, c);
		return;
	}
	put_line_start(call->out, s, c);
	change_put_origin(call->out, "  # ", &head);
	buf_putc(call->out, '\n');
	if (flag_named(call->p, "patch").number)
		change_put_patch(call->out, s, s->ops->before(s, c), s, c);
}

static void put_deletion(const struct history_call *call, const struct change *c)
{
	const struct store *s = call->store;
	const struct change *old = s->ops->before(s, c);
	struct change_head head = s->ops->head(s, c);
	struct buf *out = call->out;

	if (call->json) {
		report_open(out, NULL, '{');
		report_bytes(out, "key", head.key);
		report_int(out, "revision", head.rev.main);
		change_report_date(out, s->dates, head.rev.main);
		change_report_origin(out, &head);
		report_bool(out, "exists_again", store_has_key(s, head.key));
		change_report(out, "last", s, old);
		buf_putc(out, '}');
		return;
	}
	put_line_start(out, s, c);
	if (old)
		change_put_old_value(out, s, old);
	else
		buf_puts(out, s->observed ? "  # its value was not observed"
					  : "  # its value is compacted");
	change_put_origin(out, "; deleted in ", &head);
	buf_puts(out, store_has_key(s, head.key) ? "; exists again\n" : "\n");
	if (old && call->p->args.n && !flag_named(call->p, "prefix").number)
		change_put_value(out, s, old);
}

static void explain_empty(const struct history_call *call, bool deletions)
{
	if (call->store->observed)
		buf_printf(call->message, "no such %s was observed",
			   deletions ? "deletion" : "change");
	else
		buf_puts(call->message, deletions ? "the store has no such deletion"
						  : "the store has no change of such a key");
	if (call->store->compacted > 0 && !call->store->observed)
		buf_printf(call->message, " (the past before revision %" PRId64 " is compacted)",
			   call->store->compacted);
	if (call->p->args.n && !flag_named(call->p, "prefix").number)
		buf_puts(call->message, PREFIX_HINT);
}

static bool list(const struct history_call *call, bool deletions)
{
	const struct store *s = call->store;
	struct selection selection = selection_read(call->shell, call->p, 0);
	struct flag_value since = flag_named(call->p, "since");
	struct change_cursor cursor = {0};
	bool found = false;

	if (!selection_check(&selection, s, NULL, call->message))
		return false;
	if (since.set && !store_parse_since(s, since.text, &cursor.from, call->message))
		return false;
	if (call->json)
		buf_printf(call->out, "{\"revision\":%" PRId64 ",\"%s\":%" PRId64 ",\"%s\":[",
			   s->revision, s->observed ? "observed_from" : "compact_revision",
			   s->compacted, deletions ? "deleted" : "changes");
	while (history_proceeds(call)) {
		const struct change *c = s->ops->next(s, &cursor);
		if (!c)
			break;
		struct change_head head = s->ops->head(s, c);
		if ((deletions && !head.deleted) || !selection_has(&selection, head.key) ||
		    !selection_has_value(&selection, s, c))
			continue;
		(deletions ? put_deletion : put_change)(call, c);
		found = true;
	}
	buf_puts(call->out, call->json ? "]}\n" : "");
	if (!found)
		explain_empty(call, deletions);
	return true;
}

bool history_list_changes(const struct history_call *call)
{
	return list(call, false);
}

bool history_list_deletions(const struct history_call *call)
{
	return list(call, true);
}
