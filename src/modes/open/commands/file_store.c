/* A change is a struct index_row or a struct wal_change; its address tells which. */
#include "modes/open/commands/file_store.h"

#include <inttypes.h>

#include "datadir/recovery/membership.h"
#include "datadir/recovery/wal_discarded.h"

static struct index *index_of(const struct store *s)
{
	const struct file_store *f = s->data;

	return &f->source->index;
}

static const struct index_row *row_of(const struct change *c)
{
	return (const void *)c;
}

/* ---- the database ---- */

static const struct change *next_row(const struct store *s, struct change_cursor *cursor)
{
	const struct index *x = index_of(s);

	if (!cursor->row)
		cursor->row = index_rows_from(x, cursor->from);
	return cursor->row < x->rows.n ? change_of_row(&x->rows.v[cursor->row++]) : NULL;
}

static void list_rows(const struct store *s, struct key_range range, int64_t rev, change_list *out)
{
	const struct index *x = index_of(s);

	for (struct span keys = index_range(x, range); keys.first < keys.end; keys.first++) {
		const struct index_row *row = index_get(x, x->order[keys.first], rev);
		if (row)
			vec_push(out, change_of_row(row));
	}
}

static const struct change *newest_row(const struct store *s, struct bytes key, int64_t rev)
{
	const struct index *x = index_of(s);
	struct span found = index_range(x, (struct key_range){.key = key});

	return found.first < found.end ? change_of_row(index_newest(x, x->order[found.first], rev))
				       : NULL;
}

static const struct change *row_before(const struct store *s, const struct change *c)
{
	return change_of_row(index_before(index_of(s), row_of(c)));
}

static struct change_head head_of_row(const struct store *s, const struct change *c)
{
	const struct index_row *row = row_of(c);

	return (struct change_head){.key = index_key(index_of(s), row),
				    .rev = {row->main, row->sub},
				    .deleted = row->deleted};
}

static bool fetch_row(const struct store *s, const struct change *c, struct key_value *kv)
{
	return index_fetch(index_of(s), row_of(c), kv);
}

static void decrypt(const struct store *s, struct key_value *kv)
{
	const struct file_store *f = s->data;

	keyring_decrypt(f->keyring, kv, &f->source->notes);
}

struct store file_store_view(const struct file_store *f)
{
	static const struct store_ops ops = {.next = next_row,
					     .list = list_rows,
					     .newest = newest_row,
					     .before = row_before,
					     .head = head_of_row,
					     .fetch = fetch_row,
					     .decrypt = decrypt};
	const struct source *s = f->source;

	return (struct store){.ops = &ops,
			      .data = f,
			      .revision = s->index.revision,
			      .compacted = s->index.compacted,
			      .dates = &s->index.dates,
			      .etcd_version = s->backend.image.membership.version,
			      .damaged = s->notes.damage > 0};
}

/* ---- with the WAL ---- */

static const struct wal_history *wal_of(const struct store *s)
{
	const struct file_store *f = s->data;

	return f->wal;
}

/* NULL: it is a row. */
static const struct wal_change *logged_of(const struct store *s, const struct change *c)
{
	const struct wal_history *wal = wal_of(s);
	uintptr_t offset = (uintptr_t)c - (uintptr_t)wal->changes.v;

	return offset < wal->changes.n * sizeof *wal->changes.v ? (const void *)c : NULL;
}

static const struct change *next(const struct store *s, struct change_cursor *cursor)
{
	const struct wal_history *wal = wal_of(s);
	const struct change *row = next_row(s, cursor);

	for (; cursor->logged < wal->changes.n; cursor->logged++) {
		const struct wal_change *logged = &wal->changes.v[cursor->logged];
		if (logged->hidden || logged->revision < cursor->from)
			continue;
		if (row && row_of(row)->main < logged->revision)
			break;
		cursor->row -= row != NULL;
		cursor->logged++;
		return (const void *)logged;
	}
	return row;
}

/* The newest at or below rev of a key's rows, and of its changes in the WAL before `limit`. */
static const struct change *newest_before(const struct store *s, struct bytes key,
					  const struct wal_change *limit, int64_t rev)
{
	const struct change *row = newest_row(s, key, rev);
	const struct wal_change *logged = wal_history_find(wal_of(s), key, rev, limit);

	if (!logged || !row)
		return logged ? (const void *)logged : row;
	bool is_older = logged->revision <= row_of(row)->main ||
			(logged->stored_next && logged->stored_next <= row_of(row)->main);
	return is_older ? row : (const void *)logged;
}

static const struct change *newest(const struct store *s, struct bytes key, int64_t rev)
{
	return newest_before(s, key, NULL, rev);
}

static struct change_head head(const struct store *s, const struct change *c)
{
	const struct wal_change *logged = logged_of(s, c);

	if (!logged)
		return head_of_row(s, c);
	return (struct change_head){.key = wal_change_key(wal_of(s), logged),
				    .rev.main = logged->revision,
				    .deleted = logged->deleted,
				    .wal_entry = logged->entry,
				    .estimated = logged->estimated,
				    .assumed = logged->assumed};
}

/* The key's previous change of either kind. */
static const struct change *previous(const struct store *s, const struct change *c)
{
	const struct wal_change *logged = logged_of(s, c);
	struct change_head h = head(s, c);

	return newest_before(s, h.key, logged, h.rev.main - !logged);
}

static const struct change *before(const struct store *s, const struct change *c)
{
	const struct wal_change *logged = logged_of(s, c);
	struct change_head h = head(s, c);

	if (!logged && !s->damaged && row_of(c) != index_version(index_of(s), row_of(c)->key, 0))
		return row_before(s, c);
	const struct change *old = previous(s, c);
	/* Of several deletions in a row only one has happened. */
	while (h.deleted && old && head(s, old).deleted && (h.assumed || head(s, old).assumed))
		old = previous(s, old);
	return old && !head(s, old).deleted ? old : NULL;
}

static bool fetch(const struct store *s, const struct change *c, struct key_value *kv)
{
	const struct wal_change *logged = logged_of(s, c);

	return logged ? wal_history_fetch(wal_of(s), logged, kv) : fetch_row(s, c, kv);
}

/* The key's last change at or below rev, other than an assumed deletion, if the database has not
 * applied it. */
static const struct wal_change *find_unapplied(const struct store *s, struct bytes key, int64_t rev)
{
	const struct wal_change *c = wal_history_find(wal_of(s), key, rev, NULL);

	while (c && c->deleted && c->assumed && !c->unconditional)
		c = wal_history_find(wal_of(s), key, rev, c);
	return c && c->entry > source_applied(wal_of(s)->source) ? c : NULL;
}

static void list(const struct store *s, struct key_range range, int64_t rev, change_list *out)
{
	const struct wal_history *wal = wal_of(s);
	size_t kept = out->n;

	list_rows(s, range, rev, out);
	if (rev <= s->revision)
		return;
	for (size_t i = kept; i < out->n; i++)
		if (!find_unapplied(s, head_of_row(s, out->v[i]).key, rev))
			out->v[kept++] = out->v[i];
	out->n = kept;
	for (uint32_t key = 0; key < wal->keys.ends.n; key++) {
		const struct wal_change *c = find_unapplied(s, names_at(&wal->keys, key), rev);
		if (c && !c->deleted && key_range_has(range, wal_change_key(wal, c)))
			vec_push(out, (const void *)c);
	}
	store_sort_by_key(s, out);
}

struct store file_store_view_with_wal(struct file_store *f)
{
	static const struct store_ops ops = {.next = next,
					     .list = list,
					     .newest = newest,
					     .before = before,
					     .head = head,
					     .fetch = fetch,
					     .decrypt = decrypt};
	struct store view = file_store_view(f);

	if (!source_has_log(f->source))
		return view;
	wal_discarded_settle(f->source);
	if (!f->wal)
		f->wal = wal_history_new(f->source, membership_commit(f->source));
	view.ops = &ops;
	view.dates = &f->wal->dates;
	return view;
}

bool file_store_may_be_last(const struct store *view, const struct change *c, int64_t rev)
{
	const struct change *last = view->ops->newest(view, view->ops->head(view, c).key, rev);

	while (last && last != c && view->ops->head(view, last).assumed &&
	       !view->ops->head(view, last).deleted)
		last = previous(view, last);
	return last == c;
}

uint64_t file_store_rival_entry(const struct store *view, struct bytes key,
				const struct change *put)
{
	if (view->ops->newest != newest)
		return 0;
	const struct wal_change *logged = put ? logged_of(view, put) : NULL;
	const struct wal_change *rival = wal_history_rival(wal_of(view), key, logged);
	bool is_settled = put && !logged && rival && !wal_of(view)->source->lost_rows &&
			  rival->entry <= source_applied(wal_of(view)->source);

	return rival && !is_settled ? rival->entry : 0;
}

void file_store_warn_of_untraced(const struct store *view, struct key_range range, int64_t since,
				 struct buf *message)
{
	const struct wal_history *wal = wal_of(view);
	uint64_t entry = wal ? wal_history_untraced_deletion(wal, range) : 0;

	if (!entry || since > view->compacted ||
	    (!range.end.n && newest(view, range.key, INT64_MAX)))
		return;
	buf_printf(
	    message,
	    "%sWARNING: the range deletion in WAL entry %" PRIu64
	    " is compacted, so keys last written before the WAL begins are missing here. "
	    "An older backup has them: `etcdscope open BACKUP DIR undelete --missing-in=DIR`\n",
	    message->n && message->p[message->n - 1] != '\n' ? "\n" : "", entry);
}

void file_store_reset(struct file_store *f)
{
	wal_history_free(f->wal);
	f->wal = NULL;
}
