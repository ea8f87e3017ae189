/* snapshot save: writes what can be rescued of the shown source. */
#include <libgen.h>
#include <stdlib.h>

#include "base/os/new_file.h"
#include "commands/etcdctl/rows.h"
#include "datadir/member/database.h"
#include "datadir/member/snapshot.h"
#include "datadir/recovery/rescue.h"
#include "datadir/recovery/v2_keys.h"
#include "datadir/recovery/verify.h"
#include "modes/open/commands/query.h"

/* Would the file be in that directory, or below it? */
static bool is_inside(const char *file, const char *directory)
{
	char *copy = xstrdup(file);
	char *parent = realpath(dirname(copy), NULL), *root = realpath(directory, NULL);
	size_t n = root ? strlen(root) : 0;
	bool inside =
	    parent && root && strncmp(parent, root, n) == 0 && (!parent[n] || parent[n] == '/');

	free(root);
	free(parent);
	free(copy);
	return inside;
}

static bool check_destination(struct query *q, const char *path)
{
	for (size_t i = 0; i < q->in->n; i++) {
		const struct source *s = q->in->sources[i];
		if ((s->is_data_directory && is_inside(path, s->path)) ||
		    (s->wal_directory && is_inside(path, s->wal_directory)))
			return query_refuse(q,
					    "%s would be among the files of %s: name a file "
					    "outside the data directory",
					    path, s->path);
	}
	return inspector_may_write(q->in, path, q->message);
}

/* The rescue of a corrupt source may also use the entries that its database has applied. */
static void use_rescued_entries(struct query *q)
{
	const struct source *s = q->source;
	bool is_corrupt = s->lost_rows || s->notes.damage > s->log.torn;

	query_use_entries(q, q->in->shown, is_corrupt ? 0 : source_applied(s),
			  disk_log_last(&s->log));
}

static void report_saved(struct query *q, const char *path, int64_t keys, int64_t revision)
{
	use_rescued_entries(q);
	if (q->in->n > 1)
		buf_printf(q->message,
			   "WARNING: the snapshot contains only the data of %s. The other paths "
			   "may have writes that it lacks: see `compare`\n",
			   q->source->path);
	buf_printf(q->message, "%" PRId64 " key%s, revision %" PRId64 "\n", keys,
		   keys == 1 ? "" : "s", revision);
	buf_printf(q->json ? q->message : q->out, "Snapshot saved at %s\n", path);
}

/* An empty snapshot restores without an error, so only an empty and intact store may give one. */
static bool check_not_lost(struct query *q, const char *path, int64_t keys)
{
	struct source *s = q->source;
	bool is_intact = s->notes.damage <= s->log.torn && (source_applied(s) || !s->replayed.n);

	if (keys || (is_intact && !s->index.live_keys && !v2_keys_count(s)))
		return true;
	return query_refuse(q, "%s is not written, because it would have no keys; %s", path,
			    s->index.live_keys ? "the WAL deletes them all: see `undelete`"
					       : "`verify` says what is wrong");
}

static bool check_revision(struct query *q)
{
	int64_t selected = inspector_revision(q->in);

	return selected >= q->index->revision ||
	       query_refuse(q,
			    "a snapshot has the newest revision, but revision %" PRId64
			    " is selected: type `goto end` first, or `diff end %" PRId64
			    " --script` for a script that rolls plain keys back",
			    selected, selected);
}

static bool save(struct query *q, const char *path)
{
	struct store_image image;
	scoped(buf) file = {0};

	if (!rescue_image(&image, q->source, q->heap, q->message))
		return false;
	int64_t keys = image.store.live_keys;
	if (!check_not_lost(q, path, keys))
		return false;
	image.file_size = 0;
	snapshot_write(&file, &image, image.membership.version);
	bool saved = new_file(path, buf_bytes(&file), q->message);
	if (saved)
		report_saved(q, path, keys, image.store.current_rev);
	return saved;
}

static void run_snapshot_save(struct query *q)
{
	const char *path = heap_dup(q->heap, q->p.args.v[0].p, q->p.args.v[0].n);
	struct source *s = q->source;
	struct buf ignored = {0};

	verify_source(s);
	/* A database that is missing counts as the empty one that a start of etcd would make. */
	bool is_missing = !s->has_store && !database_replay(s, source_commit(s), &ignored);
	buf_free(&ignored);
	if (is_missing)
		database_add_empty(s);
	if (!query_prepare(q, NEEDS_INDEX) || !check_revision(q) || !check_destination(q, path) ||
	    !save(q, path))
		q->result = INSPECT_REFUSED;
	if (is_missing) {
		inspector_invalidate(q->in, q->in->shown);
		database_remove_empty(s);
	}
}

const struct reader save_readers[] = {
    {.etcdctl = &cmd_snapshot_save,
     .own = {.summary = "Writes all readable data to a new, valid snapshot",
	     .example = "snapshot save rescued.db"},
     .least = 1,
     .most = 1,
     .run = run_snapshot_save},
    {0},
};
