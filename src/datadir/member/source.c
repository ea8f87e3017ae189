#include "datadir/member/source.h"

#include <inttypes.h>

#include "datadir/member/members.h"
#include "etcd/api/version.h"

struct source *source_new(const char *path, struct heap *h)
{
	struct source *s = xcalloc(1, sizeof *s);

	s->heap = h ? heap_share(h) : heap_new();
	s->path = heap_dup(s->heap, path, strlen(path));
	s->log = (struct disk_log){.heap = s->heap, .notes = &s->notes};
	return s;
}

bool source_set_store(struct source *s, struct mapping file, struct buf *why)
{
	index_free(&s->index);
	backend_close(&s->backend);
	s->index = (struct index){0};
	s->has_store = backend_open(&s->backend, file, s->heap, &s->notes, why);
	if (s->has_store)
		index_begin(&s->index, &s->backend);
	return s->has_store;
}

void source_free(struct source *s)
{
	if (!s)
		return;
	index_free(&s->index);
	backend_close(&s->backend);
	disk_log_free(&s->log);
	vec_free(&s->snap_files);
	vec_free(&s->bad_snap_files);
	for (size_t i = 0; i < s->received.n; i++)
		source_free(s->received.v[i]);
	vec_free(&s->received);
	vec_free(&s->corrupt_rows);
	buf_free(&s->replayed);
	buf_free(&s->notes.text);
	heap_free(s->heap);
	free(s);
}

/* ---- database and log together ---- */

static bool is_later_than(const struct source *s, uint32_t version)
{
	return s->log.etcd_version > version ||
	       (s->has_store &&
		(s->backend.image.membership.version > version ||
		 cluster_version_read(bytes_of(s->backend.storage_version)) > version));
}

uint32_t source_cluster_version(const struct source *s)
{
	return s->log.etcd_version ? s->log.etcd_version : s->backend.image.membership.version;
}

bool source_is_too_new(const struct source *s)
{
	return is_later_than(s, ETCD_NEWEST);
}

/* etcd 3.7 still writes .snap files, but starts from the WAL's snapshot record alone. */
static bool needs_snap_files(const struct source *s)
{
	return !is_later_than(s, ETCD_3_6);
}

void source_put_kind(struct buf *out, const struct source *s)
{
	uint32_t version = s->backend.image.membership.version;

	if (s->replayed.n)
		buf_puts(out, "replayed log");
	else if (source_has_log(s) && s->has_store && s->wal_directory && !s->is_data_directory)
		buf_puts(out, "backup and write-ahead log");
	else if (source_has_log(s))
		buf_puts(out, s->has_store ? "data directory" : "write-ahead log");
	else
		buf_puts(out, s->backend.digest ? "snapshot" : "database");
	if (version)
		buf_printf(out, " of etcd %u.%u", version / 10, version % 10);
}

const char *source_member_name(const struct source *s, uint64_t id)
{
	const struct membership *c = &s->backend.image.membership;

	for (size_t i = s->log.named.n; i-- > 0;)
		if (s->log.named.v[i].id == id)
			return s->log.named.v[i].name;
	for (size_t i = 0; i < c->n; i++)
		if (c->members[i].id == id && c->members[i].name[0])
			return c->members[i].name;
	return NULL;
}

uint64_t source_applied(const struct source *s)
{
	return s->has_store ? s->backend.image.consistent_index : 0;
}

uint64_t source_commit(const struct source *s)
{
	uint64_t applied = s->replayed.n ? 0 : source_applied(s);

	return applied > s->log.state.commit && applied <= disk_log_last(&s->log)
		   ? applied
		   : s->log.state.commit;
}

bool source_has_other_term(const struct source *s)
{
	const struct log_entry *last = log_entries_at(&s->log.kept, source_applied(s));
	const struct log_entry *discarded = disk_log_discarded(&s->log, source_applied(s));

	if (discarded && discarded->term == s->backend.image.term)
		return false;
	return last && last->index <= s->log.state.commit && s->backend.image.term &&
	       last->term != s->backend.image.term;
}

const struct snap_file *source_start_snapshot(struct source *s)
{
	for (size_t record = s->log.records.n; record-- > 0;) {
		if (s->log.records.v[record].type != RECORD_SNAPSHOT)
			continue;
		struct log_fields f = disk_log_fields(&s->log, record);
		for (size_t i = 0; i < s->snap_files.n; i++) {
			const struct snap_file *snap = &s->snap_files.v[i];
			if (snap->index && snap->index == f.number[0] &&
			    snap->term == f.number[1] && snap->index <= s->log.state.commit)
				return snap;
		}
	}
	return NULL;
}

uint64_t source_start_index(struct source *s)
{
	if (needs_snap_files(s)) {
		const struct snap_file *snap = source_start_snapshot(s);
		return snap ? snap->index : 0;
	}
	for (size_t record = s->log.records.n; record-- > 0;) {
		if (s->log.records.v[record].type != RECORD_SNAPSHOT)
			continue;
		uint64_t index = disk_log_fields(&s->log, record).number[0];
		if (index <= s->log.state.commit)
			return index;
	}
	return 0;
}

/* Undecodable entries always count.  matches NULL: so does every request. */
static uint64_t count_matching(struct source *s, uint64_t after, uint64_t last,
			       bool (*matches)(const struct request *))
{
	const log_entries *kept = &s->log.kept;
	struct heap *h = heap_new();
	struct entry_header header;
	struct request r;
	uint64_t n = 0;

	for (size_t i = log_entries_from(kept, after + 1); i < kept->n && kept->v[i].index <= last;
	     i++) {
		heap_clear(h);
		n += kept->v[i].undecodable ||
		     (disk_log_request(&s->log, &kept->v[i], &r, &header, h) &&
		      (!matches || matches(&r)));
	}
	heap_free(h);
	return n;
}

uint64_t source_count_requests(struct source *s, uint64_t after, uint64_t last)
{
	return count_matching(s, after, last, NULL);
}

static bool can_raise_revision(const struct request *r)
{
	return r->kind == REQ_LEASE_REVOKE || request_written_key(r).n;
}

bool source_log_may_raise_revision(struct source *s)
{
	return count_matching(s, source_applied(s), UINT64_MAX, can_raise_revision) > 0;
}

/* The index in a database of 3.4 does not count what members write for themselves. */
static void tell_unapplied(struct source *s)
{
	uint64_t requests = source_count_requests(s, source_applied(s), UINT64_MAX);
	uint64_t committed = source_count_requests(s, source_applied(s), s->log.state.commit);
	bool has_gap = disk_log_continues_to(&s->log, source_applied(s)) < disk_log_last(&s->log);
	scoped(buf) command = {0};

	if (!requests)
		return;
	buf_puts(&command, has_gap ? "snapshot save" : "replay");
	if (!has_gap && committed < requests) /* by default, `replay` stops at the commit index */
		buf_printf(&command, " %" PRIu64, disk_log_last(&s->log));
	notes_add(&s->notes,
		  "the log has %" PRIu64 " request%s that the database lacks (%" PRIu64
		  " known to be committed); in `open`, `log %" PRIu64
		  "` lists them and `%s` applies them",
		  requests, requests == 1 ? "" : "s", committed, source_applied(s) + 1, command.p);
}

static void compare_with_log(struct source *s)
{
	const struct log_segment *newest = &s->log.segments.v[s->log.segments.n - 1];
	uint64_t last = disk_log_last(&s->log);

	if (newest->end == newest->file.bytes.n)
		notes_add(&s->notes,
			  "%s, byte %zu: the last segment has no zero padding, so later records or "
			  "segments may be missing",
			  newest->name, newest->end);
	s->log.corrupt |=
	    s->log.state.commit > last || (source_applied(s) > last && !s->backend.moves);
	if (s->log.state.commit > last && s->log.kept.n)
		notes_damage(&s->notes,
			     "the log ends at entry %" PRIu64 ", before its commit index "
			     "%" PRIu64,
			     last, s->log.state.commit);
	if (source_applied(s) > last && !s->backend.moves)
		notes_add(&s->notes,
			  "the log ends at entry %" PRIu64 ", but the database has "
			  "applied entry %" PRIu64,
			  last, source_applied(s));
	if (s->has_store)
		tell_unapplied(s);
}

static bool log_has_snapshot_from(struct disk_log *log, uint64_t index)
{
	for (size_t record = log->records.n; record-- > 0;)
		if (log->records.v[record].type == RECORD_SNAPSHOT &&
		    disk_log_fields(log, record).number[0] >= index)
			return true;
	return false;
}

/* etcd writes a .snap file in place, and then records it in the WAL.  A crash can leave it
 * incomplete, and the next start renames it to .broken. */
static void note_bad_snap_file(struct source *s, const struct bad_snap_file *bad)
{
	if (!needs_snap_files(s))
		notes_add(&s->notes, "%s, but etcd 3.7 does not need it", bad->why);
	else if (bad->index && source_has_log(s) && !s->lacks_access &&
		 !log_has_snapshot_from(&s->log, bad->index))
		notes_add(&s->notes, "%s, but etcd does not need it: the WAL does not record it",
			  bad->why);
	else
		notes_obstacle(&s->notes, "%s", bad->why);
}

void source_note_bad_snap_files(struct source *s)
{
	for (size_t i = 0; i < s->bad_snap_files.n; i++)
		note_bad_snap_file(s, &s->bad_snap_files.v[i]);
	s->bad_snap_files.n = 0;
}

bool source_step(struct source *s)
{
	if (s->ready)
		return false;
	mapping_guard();
	if (index_step(&s->index) || disk_log_step(&s->log) ||
	    (s->has_store && backend_digest_step(&s->backend)))
		return true;
	source_note_bad_snap_files(s);
	if (source_has_log(s))
		compare_with_log(s);
	if (source_is_too_new(s))
		notes_add(&s->notes, "the files are from a later etcd than 3.7, but are read and "
				     "checked by the rules of 3.7");
	s->lost_rows = s->index.lost_rows;
	s->lost = s->backend.lost;
	s->has_wrong_digest = s->backend.digest == DIGEST_WRONG;
	s->ready = true;
	return false;
}

void source_finish(struct source *s)
{
	while (source_step(s))
		;
}

struct database_status source_status(struct source *s, uint32_t etcd_version)
{
	struct database_status status = backend_status(&s->backend);

	if (etcd_has(etcd_version, ETCD_STORAGE_VERSION)) {
		source_finish(s);
		status.live_keys = (uint64_t)s->index.live_keys;
		status.storage_version = s->backend.storage_version;
	}
	return status;
}
