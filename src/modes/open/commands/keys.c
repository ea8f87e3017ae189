/* get and watch, answered from the index as a member would answer them.  Long answers are printed a
 * key at a time. */
#include "shell/interpreter/watch_start.h"
#include "datadir/member/entry_text.h"
#include "commands/etcdctl/operations.h"
#include "commands/etcdctl/rows.h"
#include "modes/open/commands/query.h"

/* ---- get (etcd: apply.go, Range) ---- */

typedef VEC(const struct index_row *) found_rows;

struct sorted_row {
	const struct index_row *row;
	int64_t number;
	struct bytes text;
	uint32_t place;
	int sign;
};

/* Ties keep the order of their keys. */
static int by_target(const void *a, const void *b)
{
	const struct sorted_row *x = a, *y = b;
	int order = (x->number > y->number) - (x->number < y->number);

	order = order ? order : bytes_cmp(x->text, y->text);
	return order ? order * x->sign : (x->place > y->place) - (x->place < y->place);
}

static void read_target(struct query *q, struct sorted_row *s, enum sort_target target)
{
	struct key_value kv;

	s->number = target == SORT_KEY ? s->place : s->row->main;
	if (target == SORT_KEY || target == SORT_MOD)
		return;
	index_fetch(q->index, s->row, &kv);
	s->number = target == SORT_VERSION ? kv.version : target == SORT_CREATE ? kv.create : 0;
	if (target == SORT_VALUE)
		s->text = (struct bytes){heap_dup(q->heap, kv.value.p, kv.value.n), kv.value.n};
}

static void sort_found(struct query *q, const struct range_request *r, found_rows *found)
{
	struct sorted_row *v = xcalloc(found->n + 1, sizeof *v);

	for (uint32_t i = 0; i < found->n; i++) {
		v[i] = (struct sorted_row){
		    .row = found->v[i], .place = i, .sign = r->sort_order == SORT_DESCEND ? -1 : 1};
		read_target(q, &v[i], r->sort_target);
	}
	qsort(v, found->n, sizeof *v, by_target);
	for (size_t i = 0; i < found->n; i++)
		found->v[i] = v[i].row;
	free(v);
}

static bool is_in_bounds(struct query *q, const struct range_request *r,
			 const struct index_row *row)
{
	struct key_value kv = {0};

	if (r->min_create || r->max_create)
		index_fetch(q->index, row, &kv);
	return row->main >= r->min_mod && (!r->max_mod || row->main <= r->max_mod) &&
	       kv.create >= r->min_create && (!r->max_create || kv.create <= r->max_create);
}

/* Without an order or bounds etcd takes one key more than the limit, and sorts only these. */
static void find_rows(struct query *q, const struct range_request *r, found_rows *found,
		      struct range_response *answer)
{
	struct span keys = index_range(q->index, r->range);
	int64_t limit = r->limit > 0 ? r->limit : INT64_MAX;
	bool takes_all = r->sort_order != SORT_NONE || range_has_revision_filter(r);

	for (size_t i = keys.first; i < keys.end; i++) {
		const struct index_row *row = index_get(q->index, q->index->order[i], r->revision);
		if (!row || !selection_has(&q->narrowing, index_key(q->index, row)) ||
		    !selection_has_value(&q->narrowing, &q->store, change_of_row(row)))
			continue;
		if ((answer->count++ <= limit || takes_all) && !r->count_only &&
		    is_in_bounds(q, r, row))
			vec_push(found, row);
	}
	if (r->sort_order != SORT_NONE || r->sort_target != SORT_KEY)
		sort_found(q, r, found);
	answer->more = (int64_t)found->n > limit;
	if (answer->more)
		found->n = (size_t)limit;
}

/* NULL: the row is gone, and the command has failed as it would at the member. */
static const struct row *read_row(struct query *q, const struct index_row *r,
				  const struct range_request *asked)
{
	bool keys_only = asked->keys_only;
	struct key_value kv = {.key = index_key(q->index, r), .value = BYTES("")};

	if ((!keys_only || q->job.print.format != FORMAT_SIMPLE) &&
	    !index_fetch(q->index, r, &kv)) {
		if (!q->stopped)
			query_refuse(q, "%s", error_text(ERR_COMPACTED));
		q->stopped = true;
		return NULL;
	}
	if (range_omits_leases(asked, q->shell->w->cfg.etcd_version))
		kv.lease = 0;
	if (keys_only)
		kv.value.n = 0;
	else if (query_decodes(q))
		q->store.ops->decrypt(&q->store, &kv);
	return key_value_row(&kv, q->heap);
}

static void print_each(struct query *q, const struct request *req, const found_rows *found)
{
	struct response one = query_response(q, REQ_RANGE);

	for (size_t i = 0; i < found->n && query_goes_on(q); i++) {
		heap_clear(q->heap);
		const struct row *row = read_row(q, found->v[i], &req->range);
		one.range = (struct range_response){.kvs = &row, .n = 1};
		if (row && q->json) {
			buf_puts(q->out, i ? "," : "");
			print_message_json(q->out, &schema_row, &row);
		} else if (row) {
			command_print(q->shell, &q->job, &one, req);
		}
	}
}

static void print_json_in_parts(struct query *q, const struct request *req, const found_rows *found,
				const struct response *answer)
{
	buf_puts(q->out, "{\"header\":");
	print_message_json(q->out, &schema_header, &answer->header);
	report_open(q->out, "kvs", '[');
	print_each(q, req, found);
	buf_puts(q->out, answer->range.more ? "],\"more\":true" : "]");
	report_int(q->out, "count", answer->range.count);
	buf_puts(q->out, "}\n");
}

static void print_whole(struct query *q, const struct request *req, const found_rows *found,
			struct response *answer)
{
	const struct row **rows = heap_alloc(q->heap, (found->n + 1) * sizeof *rows);

	for (size_t i = 0; i < found->n; i++)
		rows[i] = read_row(q, found->v[i], &req->range);
	answer->range.kvs = rows;
	answer->range.n = found->n;
	if (!q->stopped)
		command_print(q->shell, &q->job, answer, req);
}

static void run_get(struct query *q)
{
	struct response answer = query_response(q, REQ_RANGE);
	struct request req = {0};
	found_rows found = {0};

	if (!query_check_selection(q, &q->narrowing))
		return;
	q->job.print.value_only = query_flag(q, "print-value-only").number;
	bool takes_all = !q->p.args.n && selection_is_narrowed(&q->narrowing);
	if (takes_all)
		vec_push(&q->p.args, BYTES("/"));
	if (!get_operation(q->shell, &q->job, &q->p, &req))
		return;
	if (takes_all)
		req.range.range = q->narrowing.range;
	if (query_decodes(q)) {
		q->job.print.format = FORMAT_SIMPLE;
		q->json = false;
	}
	if (!req.range.revision)
		req.range.revision = inspector_revision(q->in);
	answer.error = req.range.range.key.n ? range_check_stream(&req.range) : ERR_EMPTY_KEY;
	if (!answer.error)
		answer.error = index_check_revision(q->index, req.range.revision);
	if (command_failed(q->shell, &q->job, &answer, STATUS_ERROR))
		return;
	find_rows(q, &req.range, &found, &answer.range);
	if (q->job.print.format == FORMAT_SIMPLE && req.range.count_only)
		buf_printf(q->out, "%" PRId64 "\n", answer.range.count);
	else if (q->job.print.format == FORMAT_SIMPLE)
		print_each(q, &req, &found);
	else if (q->json && found.n)
		print_json_in_parts(q, &req, &found, &answer);
	else
		print_whole(q, &req, &found, &answer);
	if (query_decodes(q) &&
	    q->shell->exit_status) { /* an error must not end up in a manifest */
		query_refuse(q, "%s", buf_str(q->out));
		buf_clear(q->out);
	}
	vec_free(&found);
}

/* ---- watch: the past alone, so it ends ---- */

/* In a line of text an object of Kubernetes stands as its kind and size. */
static const struct row *event_row(struct query *q, const struct index_row *r)
{
	scoped(buf) summary = {0};
	struct key_value kv;

	if (q->json || !r->kind || !index_fetch(q->index, r, &kv))
		return read_row(q, r, &(struct range_request){0});
	value_put_short(&summary, kv.value);
	kv.value = buf_bytes(&summary);
	return key_value_row(&kv, q->heap);
}

/* Returns how many it has printed. */
static size_t print_events(struct query *q, const struct watch_options *o)
{
	struct index *x = q->index;
	size_t printed = 0;

	for (size_t i = index_rows_from(x, o->rev); i < x->rows.n && query_goes_on(q); i++) {
		const struct index_row *r = &x->rows.v[i];
		if (!key_range_has(o->range, index_key(x, r)))
			continue;
		const struct index_row *before =
		    o->prev_kv && r->replaces ? index_get(x, r->key, r->main - 1) : NULL;
		heap_clear(q->heap);
		struct event e = {event_row(q, r), before ? event_row(q, before) : NULL};
		if (q->stopped)
			break;
		if (q->json)
			print_watch_json_event(q->out, &e, printed);
		else
			print_watch_note(
			    q->out,
			    &(struct watch_note){.watcher = 1, .kind = NOTE_EVENT, .event = e},
			    o->prev_kv);
		printed++;
	}
	return printed;
}

static void print_watch_json(struct query *q, const struct watch_options *o, bool compacted)
{
	struct response_header header = query_response(q, REQ_RANGE).header;
	struct watch_output response = {0};

	print_watch_json_begin(q->out, &header);
	if (compacted)
		response = (struct watch_output){.canceled = error_text(ERR_COMPACTED),
						 .compact_revision = q->index->compacted};
	else
		response.nevents = print_events(q, o);
	print_watch_json_end(q->out, &response, q->shell->w->cfg.etcd_version);
}

static void run_watch(struct query *q)
{
	const struct index *x = q->index;
	struct watch_options o = {.range = selection_read(q->shell, &q->p, 0).range,
				  .rev = flag_int(&q->p, WATCH_REV),
				  .prev_kv = flag_bool(&q->p, WATCH_PREV_KV)};
	const char *wrong = q->p.args.n ? watch_read(q->shell, &q->p, &o) : NULL;

	if (wrong) {
		command_fail(q->shell, &q->job, STATUS_BAD_ARGS, "%s", wrong);
		return;
	}
	if (o.rev <= 0)
		o.rev = inspector_revision(q->in) + 1;
	if (o.rev < x->compacted || o.rev > x->revision)
		buf_printf(q->message,
			   "the history in this file goes from --rev=%" PRId64 " to %" PRId64,
			   index_oldest(x), x->revision);
	if (o.rev < x->compacted)
		q->in->failed = true;
	if (q->json)
		print_watch_json(q, &o, o.rev < x->compacted);
	else if (o.rev < x->compacted)
		print_watch_note(q->out,
				 &(struct watch_note){.watcher = 1,
						      .kind = NOTE_CANCELED,
						      .reason = ERR_COMPACTED,
						      .revision = x->compacted},
				 false);
	else
		print_events(q, &o);
}

const struct reader key_readers[] = {
    {.etcdctl = &cmd_get,
     .most = SIZE_MAX,
     .needs = NEEDS_INDEX,
     .narrows = true,
     .prints_values = true,
     .run = run_get},
    {.etcdctl = &cmd_watch,
     .own = {.usage = "watch [key] [range_end] --rev=N [options]",
	     .summary = "Prints the events from a revision to the end of the file"},
     .most = 2,
     .needs = NEEDS_INDEX,
     .prints_values = true,
     .run = run_watch},
    {0},
};
