#include "modes/open/commands/query.h"

#include "shell/interpreter/pipes.h"
#include "datadir/member/database.h"
#include "base/go/number.h"
#include "datadir/recovery/membership.h"
#include "datadir/recovery/verify.h"

enum { PIECE = 64 << 10 };

bool query_refuse(struct query *q, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	buf_vprintf(q->message, fmt, ap);
	va_end(ap);
	q->result = INSPECT_REFUSED;
	return false;
}

/* ---- output ---- */

/* The last character stays, since shell/output/report.h looks at it. */
static void hand_over(struct query *q)
{
	size_t n = q->out->n - 1;
	char last = q->out->p[n];

	q->stopped = !q->output.put(q->output.arg, (struct bytes){q->out->p, n});
	buf_clear(q->out);
	buf_putc(q->out, last);
}

static void hand_over_filtered(struct query *q, bool ends)
{
	pipes_filter(q->out, &q->shell->parts, 0, q->job.pipes, q->job.npipes, ends);
	q->in->last_kind = output_part_at(shell_output(q->shell), q->out->n - 1).kind;
	q->stopped = !q->output.put(q->output.arg, buf_bytes(q->out));
	shell_clear_output(q->shell);
}

/* Filters copy the input that they keep, so a piece must be at least as large. */
static size_t piece_size(const struct query *q)
{
	size_t size = PIECE;

	for (size_t i = 0; i < q->job.npipes; i++)
		size += q->job.pipes[i].unread.n;
	return size;
}

bool query_goes_on(struct query *q)
{
	const struct pipe *first = &q->job.pipes[query_decodes(q)];

	if (q->stopped || q->out->n < piece_size(q))
		return !q->stopped;
	if (q->job.npipes == query_decodes(q)) {
		hand_over(q);
	} else if (q->out->p[q->out->n - 1] == '\n') {
		hand_over_filtered(q, false);
		q->stopped |= first->kind == PIPE_HEAD && first->lines == first->count;
	}
	return !q->stopped;
}

void query_flush(struct query *q)
{
	hand_over_filtered(q, q->result == INSPECT_OK);
	pipes_free(q->job.pipes, q->job.npipes);
	buf_free(q->out);
}

/* ---- what a command needs ---- */

static bool need_store(struct query *q, struct source *s)
{
	scoped(buf) why = {0};

	if (s->has_store)
		return true;
	verify_source(s);
	if (!database_replay(s, source_commit(s), &why))
		query_refuse(q,
			     "%s has no database, and the WAL cannot rebuild it: %s; `log` shows "
			     "its entries",
			     s->path, buf_str(&why));
	return s->has_store;
}

static bool need_log(struct query *q)
{
	for (size_t i = 0; i < q->in->n; i++)
		if (source_has_log(q->in->sources[i]))
			return true;
	return query_refuse(q, "%s has no log: open a member's data directory", q->source->path);
}

/* A large database without a SHA-256 is checked only by the commands that read its keys. */
static bool is_checked_whole(const struct source *s)
{
	return s->backend.digest || s->backend.file.bytes.n <= 16 << 20;
}

bool query_prepare(struct query *q, enum needs needs)
{
	if (needs == NEEDS_LOG && !need_log(q))
		return false;
	if ((needs == NEEDS_DATABASE || needs == NEEDS_INDEX) && !need_store(q, q->source))
		return false;
	if (needs == NEEDS_INDEX || (needs == NEEDS_DATABASE && is_checked_whole(q->source)))
		source_finish(q->source);
	while ((needs == NEEDS_LOG || needs == NEEDS_ALL) && inspector_step(q->in))
		;
	if (needs == NEEDS_DATABASE || needs == NEEDS_INDEX)
		query_use_replayed(q, q->in->shown);
	for (size_t i = 0; needs == NEEDS_ALL && i < q->in->n; i++)
		query_use_replayed(q, i);
	q->store = inspector_store(q->in, q->in->shown);
	return true;
}

bool query_read_store(struct query *q, size_t source)
{
	source_finish(q->in->sources[source]);
	if (!need_store(q, q->in->sources[source]))
		return false;
	query_use_replayed(q, source);
	return true;
}

struct store query_store_with_wal(struct query *q, size_t source)
{
	struct store store = inspector_store_with_wal(q->in, source);

	query_use_entries(q, source, 0, membership_commit(q->in->sources[source]));
	return store;
}

/* ---- arguments ---- */

struct flag_value query_flag(const struct query *q, const char *name)
{
	return flag_named(&q->p, name);
}

bool query_number(struct query *q, struct bytes word, int64_t *n)
{
	return (go_parse_int(word, 10, n, NULL) && *n >= 0 && *n < INT64_MAX / 2) ||
	       query_refuse(
		   q, "invalid value \"%.*s\": expected an integer from 0 to 2^62-2, as in: %s",
		   (int)word.n, word.p, q->p.row->example);
}

bool query_revision(struct query *q, struct bytes word, int64_t *rev)
{
	if (!store_parse_revision(&q->store, word, rev, q->message))
		q->result = INSPECT_REFUSED;
	return q->result == INSPECT_OK;
}

bool query_check_selection(struct query *q, const struct selection *selection)
{
	if (selection_check(selection, &q->store, NULL, q->message))
		return true;
	q->result = INSPECT_REFUSED;
	return false;
}

struct response query_response(const struct query *q, enum request_kind kind)
{
	const struct disk_log *log = &q->source->log;

	return (struct response){.kind = kind,
				 .header = {.cluster_id = log->cluster,
					    .member_id = log->member,
					    .revision = q->index->revision,
					    .raft_term = log->state.term
							     ? log->state.term
							     : q->source->backend.image.term}};
}

void query_report_log(struct query *q, const struct source *s)
{
	const struct disk_log *l = &s->log;
	struct buf *out = q->out;

	if (!source_has_log(s))
		return;
	report_text(out, "name", source_member_name(s, l->member));
	report_id(out, "member_id", l->member);
	report_id(out, "cluster_id", l->cluster);
	report_uint(out, "term", l->state.term);
	report_id(out, "vote", l->state.vote);
	report_uint(out, "commit", l->state.commit);
	report_uint(out, "first_index", l->kept.n ? l->kept.v[0].index : 0);
	report_uint(out, "last_index", disk_log_last(l));
	report_uint(out, "snapshot_index", l->snapshot_index);
	report_uint(out, "replaced_entries", l->lost.n);
	report_open(out, "votes", '[');
	for (size_t i = 0; i < l->votes.n; i++) {
		report_open(out, NULL, '{');
		report_uint(out, "term", l->votes.v[i].term);
		report_id(out, "vote", l->votes.v[i].vote);
		buf_putc(out, '}');
	}
	buf_putc(out, ']');
}
