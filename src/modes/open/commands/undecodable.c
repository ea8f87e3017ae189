/* A WAL entry whose request cannot be decoded is skipped, although etcd may have applied it.  A command
 * records which entries its result depends on, and ends with one warning that names the skipped ones.
 */
#include "modes/open/commands/query.h"

enum { ENTRIES_NAMED = 10 };

void query_use_entries(struct query *q, size_t source, uint64_t after, uint64_t last)
{
	struct entry_span *used = &q->used[source];

	if (after >= last)
		return;
	if (!used->last || after < used->after)
		used->after = after;
	if (last > used->last)
		used->last = last;
}

void query_use_replayed(struct query *q, size_t source)
{
	const struct source *s = q->in->sources[source];

	if (s->replayed.n)
		query_use_entries(q, source, s->replayed_after, source_applied(s));
}

/* Appends the first indexes, and returns the number of all. */
static size_t put_indexes(struct buf *out, const log_entries *list, struct entry_span span)
{
	size_t n = 0;

	for (size_t i = log_entries_from(list, span.after + 1);
	     i < list->n && list->v[i].index <= span.last; i++)
		if (list->v[i].undecodable && n++ < ENTRIES_NAMED)
			buf_printf(out, "%s%" PRIu64, n > 1 ? ", " : "", list->v[i].index);
	if (n > ENTRIES_NAMED)
		buf_printf(out, " and %zu more", n - ENTRIES_NAMED);
	return n;
}

static void warn_of_source(struct query *q, size_t source, struct buf *out)
{
	const struct source *s = q->in->sources[source];
	struct buf entries = {0};
	size_t n = put_indexes(&entries, &s->log.kept, q->used[source]);

	if (!n)
		return;
	if (q->in->n > 1) {
		buf_puts(&entries, " of ");
		text_safe(&entries, bytes_of(s->path), false);
	}
	buf_printf(out,
		   "%sWARNING: the result may be incomplete, because WAL %s %s cannot be decoded; "
		   "`entry INDEX` shows the reason\n",
		   out->n && out->p[out->n - 1] != '\n' ? "\n" : "", n == 1 ? "entry" : "entries",
		   entries.p);
	buf_free(&entries);
}

void query_warn_of_undecodable(struct query *q, struct buf *out)
{
	for (size_t i = 0; i < q->in->n; i++) {
		warn_of_source(q, i, out);
		q->used[i] = (struct entry_span){0};
	}
}
