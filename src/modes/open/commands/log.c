/* log, wal and replay: the write-ahead log by index, record by record, and applied. */
#include "datadir/member/database.h"
#include "datadir/member/entry_text.h"
#include "modes/open/commands/entry.h"
#include "modes/open/commands/query.h"
#include "datadir/recovery/verify.h"
#include "datadir/recovery/wal_discarded.h"

/* widths: of each member's column. */
static void begin_log(struct query *q, int widths[SOURCES_MAX])
{
	enum { NARROWEST = sizeof "overwritten" - 1 };
	scoped(buf) name = {0};

	buf_puts(q->out, q->json ? "{\"members\":[" : "   index  term  ");
	for (size_t i = 0; i < q->in->n; i++) {
		buf_clear(&name);
		inspector_put_name(&name, q->in, i);
		int columns = text_columns(buf_bytes(&name));
		widths[i] = columns > NARROWEST ? columns : NARROWEST;
		if (q->json)
			report_text(q->out, NULL, name.p);
		else
			buf_printf(q->out, "%s%*s ", name.p, widths[i] - columns, "");
	}
	buf_puts(q->out, q->json ? "],\"entries\":[" : "request\n");
}

static bool may_write(const struct request *r, size_t n, struct bytes key)
{
	for (; n--; r++)
		if ((r->kind == REQ_PUT && bytes_eq(r->put.key, key)) ||
		    (r->kind == REQ_DELETE_RANGE && key_range_has(r->del.range, key)) ||
		    (r->kind == REQ_TXN && (may_write(r->txn.success, r->txn.nsuccess, key) ||
					    may_write(r->txn.failure, r->txn.nfailure, key))))
			return true;
	return false;
}

static bool entry_writes(struct query *q, struct disk_log *log, const struct log_entry *e,
			 struct bytes key)
{
	struct entry_header header;
	struct request r;

	return disk_log_request(log, e, &r, &header, q->heap) && may_write(&r, 1, key);
}

static bool some_entry_writes(struct query *q, uint64_t index, struct bytes key)
{
	heap_clear(q->heap);
	for (size_t i = 0; i < q->in->n; i++) {
		struct disk_log *log = &q->in->sources[i]->log;
		const struct log_entry *kept = log_entries_at(&log->kept, index);
		if (!kept)
			continue;
		const struct log_entry *applied = disk_log_as_applied(log, kept);
		if (entry_writes(q, log, kept, key) ||
		    (applied != kept && entry_writes(q, log, applied, key)))
			return true;
	}
	return false;
}

static void run_log(struct query *q)
{
	int64_t from = 1, to = INT64_MAX;
	struct flag_value key = query_flag(q, "for");
	int widths[SOURCES_MAX];

	if ((q->p.args.n > 0 && !query_number(q, q->p.args.v[0], &from)) ||
	    (q->p.args.n > 1 && !query_number(q, q->p.args.v[1], &to)))
		return;
	for (size_t i = 0; key.set && i < q->in->n; i++) {
		query_use_entries(q, i, from ? (uint64_t)from - 1 : 0, (uint64_t)to);
		if (q->in->sources[i]->log.discards.n)
			wal_discarded_settle(q->in->sources[i]);
	}
	begin_log(q, widths);
	for (uint64_t i = entries_next(q->in, (uint64_t)from);
	     i && i <= (uint64_t)to && query_goes_on(q); i = entries_next(q->in, i + 1)) {
		if (key.set && !some_entry_writes(q, i, key.text))
			continue;
		if (q->json)
			entries_report(q->out, q->in, i);
		else
			entries_put_lines(q->out, q->in, i, widths);
	}
	buf_puts(q->out, q->json ? "]}\n" : "");
}

/* ---- wal ---- */

static const struct record_form {
	const char *name, *fields[3]; /* NULL: the field is not shown */
	bool is_id[3];
} forms[] = {
    [RECORD_METADATA] = {.name = "metadata", .fields = {"node", "cluster"}, .is_id = {true, true}},
    [RECORD_ENTRY] = {.name = "entry", .fields = {NULL, "term", "index"}},
    [RECORD_STATE] = {.name = "state",
		      .fields = {"term", "vote", "commit"},
		      .is_id = {false, true}},
    [RECORD_CRC] = {.name = "crc"},
    [RECORD_SNAPSHOT] = {.name = "snapshot", .fields = {"index", "term"}},
};

static void put_record(struct buf *out, const struct log_record *r, struct log_fields f)
{
	const struct record_form *form = &forms[r->type];

	buf_printf(out, "  @%" PRIu32 " %s", r->at, form->name);
	for (size_t i = 0; i < 3; i++)
		if (form->fields[i])
			buf_printf(out, form->is_id[i] ? " %s=%" PRIx64 : " %s=%" PRIu64,
				   form->fields[i], f.number[i]);
	if (r->type == RECORD_ENTRY) {
		buf_putc(out, ' ');
		entry_put_text(out, f.number[0], f.payload, false);
	}
	buf_putc(out, '\n');
}

static void report_record(struct buf *out, const struct log_record *r, struct log_fields f)
{
	const struct record_form *form = &forms[r->type];
	scoped(buf) text = {0};

	report_open(out, NULL, '{');
	report_uint(out, "offset", r->at);
	report_text(out, "type", form->name);
	for (size_t i = 0; i < 3; i++)
		if (form->fields[i])
			(form->is_id[i] ? report_id : report_uint)(out, form->fields[i],
								   f.number[i]);
	if (r->type == RECORD_ENTRY) {
		entry_put_text(&text, f.number[0], f.payload, false);
		report_text(out, "request", buf_str(&text));
	}
	buf_putc(out, '}');
}

static void run_wal(struct query *q)
{
	struct disk_log *l = &q->source->log;

	buf_puts(q->out, q->json ? "{\"segments\":[" : "");
	for (size_t k = 0, i = 0; k < l->segments.n; k++) {
		const struct log_segment *s = &l->segments.v[k];
		if (q->json) {
			report_open(q->out, NULL, '{');
			report_text(q->out, "name", s->name);
			report_open(q->out, "records", '[');
		} else {
			buf_printf(q->out, "segment %s (%zu bytes)\n", s->name, s->file.bytes.n);
		}
		for (; i < l->records.n && l->records.v[i].segment == k && query_goes_on(q); i++)
			(q->json ? report_record : put_record)(q->out, &l->records.v[i],
							       disk_log_fields(l, i));
		buf_printf(q->out, q->json ? "],\"end\":%zu}" : "  end of records at byte %zu\n",
			   s->end);
	}
	buf_puts(q->out, q->json ? "]}\n" : "");
}

/* ---- replay ---- */

static void run_replay(struct query *q)
{
	int64_t last = (int64_t)source_commit(q->source);

	if (q->p.args.n && !query_number(q, q->p.args.v[0], &last))
		return;
	verify_source(q->source);
	inspector_invalidate(q->in, q->in->shown);
	if (!database_replay(q->source, (uint64_t)last, q->message)) {
		query_refuse(q, ": nothing was replayed");
		return;
	}
	query_use_replayed(q, q->in->shown);
	q->source->replay_is_chosen = q->p.args.n > 0;
	q->in->revision = 0;
	buf_printf(q->out,
		   q->json ? "{\"applied\":%" PRId64 ",\"revision\":%" PRId64 "}\n"
			   : "applied up to entry %" PRId64 ": revision %" PRId64 "\n",
		   last, q->index->revision);
	if ((uint64_t)last > source_commit(q->source))
		buf_printf(q->message, "entries after %" PRIu64 " may never have been committed",
			   source_commit(q->source));
}

static const struct flag_row log_flags[] = {
    {.name = "for", .type = FLAG_STRING, .help = "list only requests that put or delete this key"},
};

const struct reader log_readers[] = {
    {.own = {.name = "log",
	     .alias = "show log",
	     .usage = "log [first] [last] [--for=KEY]",
	     .summary = "Lists the Raft log entries of all members side by side",
	     .example = "log 100 120",
	     FLAGS(log_flags)},
     .most = 2,
     .needs = NEEDS_LOG,
     .run = run_log},
    {.own = {.name = "wal",
	     .alias = "show wal",
	     .usage = "wal",
	     .summary = "Lists every record of one member's log, with its offset",
	     .example = "wal | grep state"},
     .needs = NEEDS_LOG,
     .run = run_wal},
    {.own = {.name = "replay",
	     .usage = "replay [index]",
	     .summary = "Applies the remaining WAL entries to an in-memory database",
	     .example = "replay"},
     .most = 1,
     .needs = NEEDS_LOG,
     .accepts_corruption = true,
     .run = run_replay},
    {0},
};
