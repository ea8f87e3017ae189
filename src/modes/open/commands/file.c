/* A file as a whole: what it is, whether it is sound, and its hashes. */
#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "commands/etcdctl/snapshot/snapshot.h"
#include "commands/history/change.h"
#include "modes/open/commands/query.h"
#include "datadir/recovery/membership.h"
#include "datadir/recovery/v2_keys.h"
#include "datadir/recovery/verify.h"
#include "modes/open/commands/verdict.h"
#include "etcd/api/version.h"
#include "kube/object/key_path.h"
#include "kube/object/object.h"
#include "explain/topic.h"

static const char *const digests[] = {[DIGEST_NONE] = "none",
				      [DIGEST_UNCHECKED] = "not checked",
				      [DIGEST_RIGHT] = "right",
				      [DIGEST_WRONG] = "wrong"};

/* These commands print the notes themselves. */
static void put_notes(struct query *q, size_t source)
{
	const struct notes *notes = &q->in->sources[source]->notes;

	if (q->json) {
		report_bool(q->out, "damaged", verdict_is_damaged(q->in->sources[source]));
		report_open(q->out, "notes", '[');
	}
	for (const char *at = buf_str(&notes->text), *end; (end = strchr(at, '\n')); at = end + 1)
		if (q->json)
			report_bytes(q->out, NULL, bytes_between(at, end));
		else
			buf_printf(q->out, "note       %.*s\n", (int)(end - at), at);
	buf_puts(q->out, q->json ? "]" : "");
	q->in->told[source] = notes->text.n;
}

/* ---- status ---- */

static void put_history(struct buf *out, const struct index *x)
{
	buf_printf(out, "keys       %" PRId64 ", in %zu rows\n", x->live_keys, x->rows.n);
	buf_printf(out, "revisions  %" PRId64 " to %" PRId64 ", %s\n", index_oldest(x), x->revision,
		   x->compacted > 0 ? "older ones are compacted" : "never compacted");
	if (!x->dates.renewals.n)
		return;
	buf_puts(out, "time       ");
	date_put(out, dates_of(&x->dates, index_oldest(x)));
	buf_puts(out, " to ");
	date_put(out, dates_of(&x->dates, x->revision));
	buf_puts(out, ", according to Lease objects\n");
}

static void put_database(struct query *q)
{
	struct backend *b = &q->source->backend;
	const struct store_image *image = &b->image;
	struct database_status s = backend_status(b);
	struct membership cluster = membership_recover(q->source);
	struct buf *out = q->out;

	membership_note_differences(q->source, &cluster);
	put_history(out, q->index);
	buf_printf(out,
		   "database   %" PRId64 " bytes, %" PRId64 " free; page size %zu, txid %" PRIu64
		   "\n",
		   s.size, s.free, b->bolt.page_size, b->bolt.txid);
	buf_printf(out, "hash       %" PRIx32 ", over %" PRIu64 " rows of all buckets\n", s.hash,
		   s.rows);
	if (b->digest)
		buf_printf(out, "SHA-256    %s\n", digests[b->digest]);
	buf_printf(out, "applied    entry %" PRIu64 " (consistent_index)\nmembers   ",
		   image->consistent_index);
	for (size_t i = 0; i < cluster.n; i++) {
		buf_putc(out, ' ');
		inspector_put_member(out, q->in, cluster.members[i].id);
		buf_puts(out, cluster.members[i].is_learner ? " (learner)" : "");
	}
	for (size_t i = 0; i < image->membership.nremoved; i++)
		buf_printf(out, "%s %" PRIx64, i ? "" : "; removed:", image->membership.removed[i]);
	buf_printf(out, "\nleases     %zu\nusers      %zu, authentication is %s\n", image->nleases,
		   image->auth.nusers, image->auth.enabled ? "on" : "off");
	for (size_t i = 0; i < image->alarms.n; i++)
		buf_printf(out, "alarm      %s of %" PRIx64 "\n",
			   alarm_names[image->alarms.v[i].kind], image->alarms.v[i].member_id);
}

static void put_log(struct query *q)
{
	const struct disk_log *l = &q->source->log;

	buf_puts(q->out, "member     ");
	inspector_put_member(q->out, q->in, l->member);
	buf_printf(q->out, ", id %" PRIx64 ", of cluster %" PRIx64 "\n", l->member, l->cluster);
	buf_printf(q->out,
		   "log        entries %" PRIu64 " to %" PRIu64 "; %zu more were replaced\n",
		   l->kept.n ? l->kept.v[0].index : 0, disk_log_last(l), l->lost.n);
	buf_printf(q->out, "state      term %" PRIu64 ", commit %" PRIu64 ", voted for ",
		   l->state.term, l->state.commit);
	inspector_put_member(q->out, q->in, l->state.vote);
	buf_putc(q->out, '\n');
	if (l->snapshot_index)
		buf_printf(q->out, "snapshot   at entry %" PRIu64 " of term %" PRIu64 "\n",
			   l->snapshot_index, l->snapshot_term);
	for (size_t i = 0; i < q->source->snap_files.n; i++)
		buf_printf(q->out, "snap file  %s\n", q->source->snap_files.v[i].name);
}

static void report_database(struct buf *out, struct source *source)
{
	struct backend *b = &source->backend;
	struct database_status s = backend_status(b);

	report_uint(out, "hash", s.hash);
	report_int(out, "revision", source->index.revision);
	report_uint(out, "totalKey", s.rows);
	report_int(out, "totalSize", s.size);
	change_report_date(out, &source->index.dates, source->index.revision);
	report_int(out, "compact_revision", source->index.compacted);
	report_int(out, "keys", source->index.live_keys);
	report_uint(out, "rows", source->index.rows.n);
	report_int(out, "free_bytes", s.free);
	report_uint(out, "page_size", b->bolt.page_size);
	report_uint(out, "txid", b->bolt.txid);
	report_text(out, "sha256", digests[b->digest]);
	report_uint(out, "consistent_index", b->image.consistent_index);
	report_uint(out, "members", membership_recover(source).n);
	report_uint(out, "leases", b->image.nleases);
	report_uint(out, "alarms", b->image.alarms.n);
	report_bool(out, "auth_enabled", b->image.auth.enabled);
}

static void note_v2_keys(struct source *s)
{
	size_t count = v2_keys_count(s);

	if (count)
		notes_add(
		    &s->notes,
		    "about %zu keys of API v2 are in the WAL and the .snap files; no snapshot "
		    "holds them, and only `log` shows them",
		    count);
}

static void run_status(struct query *q)
{
	struct source *s = q->source;
	scoped(buf) kind = {0};

	source_put_kind(&kind, s);
	note_v2_keys(s);
	if (q->json) {
		report_open(q->out, NULL, '{');
		report_text(q->out, "path", s->path);
		report_text(q->out, "kind", buf_str(&kind));
		if (s->has_store)
			report_database(q->out, s);
		query_report_log(q, s);
	} else {
		buf_printf(q->out, "%s: %s\n", s->path, buf_str(&kind));
		if (s->has_store)
			put_database(q);
		if (source_has_log(s))
			put_log(q);
	}
	put_notes(q, q->in->shown);
	buf_puts(q->out, q->json ? "}\n" : "");
}

/* ---- verify ---- */

static void note_if_unusable(struct source *s)
{
	scoped(buf) warnings = {0};

	verify_usable(&s->backend.image, &warnings);
	for (struct bytes rest = buf_bytes(&warnings), line; bytes_split(&rest, '\n', &line);)
		notes_add(&s->notes, "%.*s", (int)line.n, line.p);
}

static bool is_checkable(const struct key_value *kv)
{
	return !object_is_opaque(kv->value) && key_path_of(kv->key).name.n;
}

static bool decodes(struct bytes value)
{
	cJSON *object = object_decode(value, 0, NULL);
	bool decoded = object != NULL;

	cJSON_Delete(object);
	return decoded;
}

/* Decoding is far slower than the other checks, so by default it stops after about a second. */
static void note_corrupt_objects(struct query *q, size_t source)
{
	enum { KEYS_NAMED = 10, DEFAULT_BYTES = 32 << 20 };
	size_t limit = query_flag(q, "all-objects").number ? SIZE_MAX : DEFAULT_BYTES;
	struct notes *notes = &q->in->sources[source]->notes;
	struct store store = inspector_store(q->in, source);
	change_list live = {0};
	scoped(buf) keys = {0};
	struct key_value kv;
	size_t checked = 0, corrupt = 0;

	store.ops->list(&store, (struct key_range){BYTES("/registry/"), BYTES("/registry0")},
			store.revision, &live);
	for (size_t bytes = 0; checked < live.n && bytes < limit; checked++) {
		if (!store_read(&store, live.v[checked], &kv) || !is_checkable(&kv))
			continue;
		bytes += kv.value.n;
		if (!decodes(kv.value) && corrupt++ < KEYS_NAMED) {
			buf_putc(&keys, ' ');
			text_word(&keys, kv.key);
		}
	}
	if (corrupt && corrupt < checked) /* otherwise the store is not of Kubernetes */
		notes_add(notes,
			  "WARNING: objects that Kubernetes cannot decode: %zu:%s%s; see "
			  "`etcdscope why %s`",
			  corrupt, keys.p, corrupt > KEYS_NAMED ? " ..." : "",
			  topic_name(TOPIC_REPAIR));
	if (checked < live.n)
		notes_add(notes,
			  "%zu of %zu Kubernetes objects were not decoded; `verify --all-objects` "
			  "decodes them",
			  live.n - checked, live.n);
	vec_free(&live);
}

static void put_unreadable(struct query *q)
{
	struct inspector *in = q->in;

	for (struct bytes rest = buf_bytes(&in->unreadable), line;
	     bytes_split(&rest, '\n', &line);) {
		if (q->json) {
			report_open(q->out, NULL, '{');
			report_bool(q->out, "damaged", true);
			report_open(q->out, "notes", '[');
			report_bytes(q->out, NULL, line);
			buf_putc(q->out, ']');
			report_text(q->out, "result", "damaged");
			buf_putc(q->out, '}');
		} else {
			buf_printf(q->out, "DAMAGED: %.*s\n", (int)line.n, line.p);
		}
		in->failed = true;
	}
	in->told_unreadable = in->unreadable.n;
}

static void put_verified(struct query *q, size_t i)
{
	struct source *s = q->in->sources[i];
	struct membership cluster = membership_recover(s);

	verify_source(s);
	query_use_entries(q, i, 0, disk_log_last(&s->log));
	membership_note_differences(s, &cluster);
	note_if_unusable(s);
	note_v2_keys(s);
	if (s->has_store)
		note_corrupt_objects(q, i);
	for (size_t other = 0; s->is_data_directory && other < q->in->n; other++)
		verify_not_removed(s, q->in->sources[other]);
	if (q->json) {
		report_open(q->out, NULL, '{');
		report_text(q->out, "path", s->path);
		report_text(q->out, "sha256", digests[s->backend.digest]);
	} else {
		buf_printf(q->out, "%s: %s%s\n", s->path, verdict_summary(s),
			   s->backend.digest == DIGEST_RIGHT ? "; its SHA-256 is right"
			   : s->unchecked_keys && !s->backend.digest
			       ? "; no checksum covers the values"
			       : "");
	}
	put_notes(q, i);
	verdict_put(q->out, s, q->json);
	buf_puts(q->out, q->json ? "}" : "");
	q->in->failed = q->in->failed || !verdict_is_ok(s);
}

static void run_verify(struct query *q)
{
	buf_puts(q->out, q->json ? "{\"files\":[" : "");
	for (size_t i = 0; i < q->in->n; i++)
		put_verified(q, i);
	put_unreadable(q);
	buf_puts(q->out, q->json ? "]}\n" : "");
}

/* ---- etcdctl's ---- */

static void run_snapshot_status(struct query *q)
{
	const struct bytes *name = q->p.args.n ? q->p.args.v : NULL;
	struct source *s = name && !bytes_is(*name, "db") ? NULL : q->source;

	for (size_t i = 0; name && i < q->in->n; i++)
		if (q->in->sources[i]->has_store && bytes_is(*name, q->in->sources[i]->path))
			s = q->in->sources[i];
	if (!s) {
		query_refuse(
		    q, "%.*s is not open: `snapshot status` without an argument reports on %s",
		    (int)name->n, name->p, q->source->path);
		return;
	}
	struct database_status status = source_status(s, q->shell->w->cfg.etcd_version);
	snapshot_print_status(q->out, &status, q->job.print.format, q->shell->w->cfg.etcd_version);
}

static void run_hashkv(struct query *q)
{
	struct response answers[SOURCES_MAX];
	const struct response *list[SOURCES_MAX];
	struct bytes names[SOURCES_MAX];
	int64_t asked = query_flag(q, "rev").number;
	size_t n = 0;

	query_prepare(q, NEEDS_ALL);
	for (size_t i = 0; i < q->in->n; i++) {
		q->source = q->in->sources[i];
		q->index = &q->source->index;
		int64_t rev = asked > 0 ? asked : q->index->revision;
		answers[n] = query_response(q, REQ_HASH_KV);
		answers[n].error = index_check_revision(q->index, rev);
		if (asked > 0 && asked == q->index->compacted &&
		    !etcd_has(q->shell->w->cfg.etcd_version, ETCD_HASHES_COMPACTED_REVISION))
			answers[n].error = ERR_COMPACTED;
		if (!q->source->has_store ||
		    command_failed(q->shell, &q->job, &answers[n], STATUS_ERROR))
			continue;
		answers[n].hash_kv.hash = index_hash(q->index, rev);
		answers[n].hash_kv.compact_revision = q->index->compacted;
		if (etcd_has(q->shell->w->cfg.etcd_version, ETCDCTL_HASH_HAS_REVISION))
			answers[n].hash_kv.hash_revision = rev;
		list[n] = &answers[n];
		names[n++] = bytes_of(q->source->path);
	}
	print_endpoint_hash(
	    q->out,
	    &(struct endpoint_answers){
		.n = n, .names = names, .r = list, .version = q->shell->w->cfg.etcd_version},
	    q->job.print.format);
}

static const struct flag_row verify_flags[] = {
    {.name = "all-objects",
     .type = FLAG_BOOL,
     .help = "decode all Kubernetes objects, not only the first 32 MiB"},
};

const struct reader file_readers[] = {
    {.own = {.name = "status",
	     .alias = "endpoint status",
	     .usage = "status",
	     .summary = "Reports the file's type, contents and any corruption",
	     .example = "status -w json"},
     .needs = NEEDS_ALL,
     .accepts_corruption = true,
     .run = run_status},
    {.own = {.name = "verify",
	     .usage = "verify [--all-objects]",
	     .summary = "Looks for faults that prevent a start or a restore",
	     .example = "verify",
	     FLAGS(verify_flags)},
     .needs = NEEDS_ALL,
     .run = run_verify},
    {.etcdctl = &cmd_snapshot_status,
     .own = {.usage = "snapshot status",
	     .summary = "Prints the hash, revision, number of keys and size"},
     .most = 1,
     .needs = NEEDS_DATABASE,
     .run = run_snapshot_status},
    {.etcdctl = &cmd_endpoint_hashkv,
     .own = {.summary = "Prints the hash of each store's history"},
     .needs = NEEDS_INDEX,
     .run = run_hashkv},
    {0},
};
