/* Aligns the changes of the WAL with the rows of the database.  For each key both are a suffix of
 * its true history, so they are matched from the newest backward; what remains is older. */
#include "datadir/recovery/wal_history.h"

#include "kube/object/key_path.h"
#include "kube/object/object.h"

static struct wal_change *change_at(const struct wal_history *h, uint32_t link)
{
	return link ? &h->changes.v[link - 1] : NULL;
}

static bool is_stored(const struct wal_change *c)
{
	return c->hidden && c->revision;
}

const struct wal_change *wal_history_newest(const struct wal_history *h, struct bytes key)
{
	uint32_t number;

	return names_find(&h->keys, key, &number) ? change_at(h, h->newest.v[number]) : NULL;
}

const struct wal_change *wal_history_find(const struct wal_history *h, struct bytes key,
					  int64_t revision, const struct wal_change *limit)
{
	const struct wal_change *found = NULL;
	uint32_t number;

	if (!names_find(&h->keys, key, &number))
		return NULL;
	for (size_t lo = 0, hi = h->visible.n; lo < hi;) {
		size_t mid = (lo + hi) / 2;
		const struct wal_change *c = &h->changes.v[(uint32_t)h->visible.v[mid]];
		bool matches = c->key == number && c->revision <= revision && (!limit || c < limit);
		if (matches)
			found = c;
		if (matches || c->key < number)
			lo = mid + 1;
		else
			hi = mid;
	}
	return found;
}

const struct wal_change *wal_history_rival(const struct wal_history *h, struct bytes key,
					   const struct wal_change *put)
{
	const struct wal_change *rival = NULL;

	for (const struct wal_change *c = wal_history_newest(h, key); c && c != put;
	     c = wal_history_before(h, c)) {
		if (c->deleted || c->refuted)
			continue;
		if (c->hidden && !is_stored(c))
			rival = rival ? rival : c;
		else if (put)
			rival = NULL;
		else
			break;
	}
	return rival;
}

uint64_t wal_history_untraced_deletion(const struct wal_history *h, struct key_range range)
{
	for (size_t i = h->range_deletions.n; i-- > 0;) {
		const struct wal_range_deletion *d = &h->range_deletions.v[i];
		struct key_range deleted = {names_at(&h->bounds, d->key),
					    names_at(&h->bounds, d->end)};
		if (key_range_has(deleted, range.key) || key_range_has(range, deleted.key))
			return d->entry;
	}
	return 0;
}

bool wal_history_fetch(const struct wal_history *h, const struct wal_change *c,
		       struct key_value *kv)
{
	struct disk_log *log = &h->source->log;

	*kv = (struct key_value){.rev.main = c->revision,
				 .deleted = c->deleted,
				 .key = wal_change_key(h, c),
				 .value = BYTES(""),
				 .lease = c->lease,
				 .inherits_lease = c->inherits_lease};
	if (!c->value_size)
		return true;
	disk_log_fields(log, c->record);
	if ((uint64_t)c->value_at + c->value_size > log->data.n)
		return false;
	kv->value = (struct bytes){log->data.p + c->value_at, c->value_size};
	return true;
}

static bool is_same(const struct wal_history *h, const struct wal_change *c,
		    const struct index_row *row)
{
	struct key_value logged, stored;

	if (c->deleted != row->deleted || c->value_size != row->value_size ||
	    c->compared >= row->main)
		return false;
	return c->revision == row->main ||
	       (wal_history_fetch(h, c, &logged) && index_fetch(&h->source->index, row, &stored) &&
		bytes_eq(logged.value, stored.value));
}

static void refute(struct wal_change *c)
{
	c->hidden = c->refuted = true;
	c->revision = 0;
}

static size_t count_rows(const struct wal_history *h, uint32_t key, uint32_t *stored_key)
{
	const struct index *x = &h->source->index;
	struct span found = index_range(x, (struct key_range){.key = names_at(&h->keys, key)});

	*stored_key = found.first < found.end ? x->order[found.first] : 0;
	return found.first < found.end ? index_versions(x, *stored_key) : 0;
}

static struct wal_change *last_applied(const struct wal_history *h, uint32_t key)
{
	struct wal_change *c = change_at(h, h->newest.v[key]);

	while (c && c->entry > source_applied(h->source))
		c = change_at(h, c->before);
	return c;
}

/* A key's last put outlasts any compaction.  So if an intact database has no row of the key, the
 * puts after its last possible deletion have failed. */
static void end_with_deletion(struct wal_history *h, struct wal_change *c)
{
	for (; c && !c->deleted && c->entry > h->continuous_after; c = change_at(h, c->before))
		refute(c);
	if (c && c->deleted)
		c->hidden = false;
	else if (c)
		c->assumed = true;
}

static void match_key(struct wal_history *h, uint32_t key)
{
	const struct index *x = &h->source->index;
	uint32_t stored_key;
	size_t rows = count_rows(h, key, &stored_key);
	struct wal_change *c = last_applied(h, key);

	if (!rows && !h->source->lost_rows)
		end_with_deletion(h, c);
	for (; c && rows; c = change_at(h, c->before)) {
		const struct index_row *row = index_version(x, stored_key, rows - 1);
		if (is_same(h, c, row)) {
			c->hidden = true;
			c->revision = row->main;
			rows--;
		} else if (c->entry > h->continuous_after && !h->source->lost_rows) {
			refute(c);
		}
	}
}

/* ---- revision counts ----
 *
 * Each entry that changes keys takes one revision.  If the certain entries between two known
 * revisions take all that lie between them, the assumed ones have failed.
 */

/* The changes that have the same entry as the i-th. */
static struct span changes_of_entry(const struct wal_history *h, size_t i)
{
	struct span same = {i, i};

	while (same.first && h->changes.v[same.first - 1].entry == h->changes.v[i].entry)
		same.first--;
	while (same.end < h->changes.n && h->changes.v[same.end].entry == h->changes.v[i].entry)
		same.end++;
	return same;
}

static bool has_certain_change(const struct wal_history *h, struct span entry)
{
	for (size_t i = entry.first; i < entry.end; i++)
		if (!h->changes.v[i].hidden && !h->changes.v[i].assumed)
			return true;
	return false;
}

static void hide_assumed(struct wal_history *h, struct span entry)
{
	for (struct wal_change *c = h->changes.v + entry.first; c < h->changes.v + entry.end; c++)
		if (!c->hidden && c->assumed) {
			c->hidden = true;
			c->revision = 0;
		}
}

static void hide_surplus(struct wal_history *h, struct span between, int64_t revisions)
{
	struct span entry;

	for (size_t i = between.first; i < between.end; i = entry.end) {
		entry = changes_of_entry(h, i);
		revisions -= has_certain_change(h, entry);
	}
	for (size_t i = between.first; !revisions && i < between.end; i = entry.end) {
		entry = changes_of_entry(h, i);
		if (!has_certain_change(h, entry))
			hide_assumed(h, entry);
	}
}

static void hide_uncounted(struct wal_history *h, size_t applied)
{
	int64_t known = h->revision_before;
	size_t first = 0;

	while (first < applied && h->changes.v[first].entry <= h->continuous_after)
		first++;
	for (size_t i = first; i < applied; i++) {
		const struct wal_change *c = &h->changes.v[i];
		/* A tombstone matches any deletion, so an assumed one may have got another's. */
		if (i < first || !is_stored(c) || (c->deleted && c->assumed))
			continue;
		struct span same = changes_of_entry(h, i);
		hide_surplus(h, (struct span){first, same.first}, c->revision - known - 1);
		known = c->revision;
		first = same.end;
	}
	hide_surplus(h, (struct span){first, applied}, h->source->index.revision - known);
}

/* Counts down from the database's revision over the first n changes.  What an intact database lacks
 * is at or below its compaction; without a compaction it did not happen. */
static void number_applied(struct wal_history *h, size_t n)
{
	const struct source *s = h->source;
	int64_t next = s->index.revision + 1;
	uint64_t next_entry = 0;

	while (n--) {
		struct wal_change *c = &h->changes.v[n];
		int64_t highest = next - (c->entry != next_entry && next > 1);
		if (!s->lost_rows && s->index.compacted <= 0 && !is_stored(c))
			refute(c);
		if (c->hidden && !c->revision)
			continue;
		if (!c->hidden && !s->lost_rows && highest > s->index.compacted)
			highest = s->index.compacted;
		/* Only known revisions are a limit for known ones: an estimate may be too low. */
		c->estimated = !c->revision ||
			       (!c->hidden && !s->lost_rows && c->revision > s->index.compacted);
		if (c->estimated)
			c->revision = highest;
		next = c->revision;
		next_entry = c->entry;
	}
}

/* The database lacks a key whose last visible change is a put, so a later deletion did happen. */
static void restore_last_deletion(struct wal_history *h, uint32_t key)
{
	struct wal_change *deletion = NULL;

	for (struct wal_change *c = last_applied(h, key); c && !is_stored(c);
	     c = change_at(h, c->before)) {
		if (!c->hidden && !c->deleted && deletion)
			deletion->hidden = false;
		if (!c->hidden)
			return;
		deletion = c->deleted && !c->refuted ? c : deletion;
	}
}

/* Nothing confirms the entries that the database has not applied, and an omitted deletion would
 * leave a key out of `undelete`. */
static void show_unapplied_deletions(struct wal_history *h, size_t applied)
{
	for (size_t i = applied; i < h->changes.n; i++)
		h->changes.v[i].hidden &= !h->changes.v[i].deleted;
}

static void number_changes(struct wal_history *h)
{
	size_t applied = 0;
	int64_t lowest = 0;

	while (applied < h->changes.n && h->changes.v[applied].entry <= source_applied(h->source))
		applied++;
	if (!h->source->lost_rows)
		hide_uncounted(h, applied);
	for (uint32_t key = 0; !h->source->lost_rows && key < h->newest.n; key++)
		restore_last_deletion(h, key);
	show_unapplied_deletions(h, applied);
	number_applied(h, applied);
	for (size_t i = 0; i < h->changes.n; i++) {
		struct wal_change *c = &h->changes.v[i];
		if (c->hidden)
			continue;
		if (i >= applied && lowest <= h->source->index.revision)
			lowest = h->source->index.revision + 1;
		c->estimated |= c->revision < lowest;
		lowest = c->revision = c->revision < lowest ? lowest : c->revision;
	}
}

static void list_visible(struct wal_history *h)
{
	for (size_t i = h->changes.n; i-- > 0;) {
		const struct wal_change *c = &h->changes.v[i];
		if (c->before)
			change_at(h, c->before)->stored_next =
			    is_stored(c) ? c->revision : c->stored_next;
		if (!c->hidden)
			vec_push(&h->visible, (uint64_t)c->key << 32 | i);
	}
	ids_sort(&h->visible);
}

/* The database has every row from the first change on that it has after its compaction. */
static void drop_retained_deletions(struct wal_history *h)
{
	const struct wal_change *c = h->changes.v;
	size_t i = 0;

	while (i < h->changes.n &&
	       !(is_stored(&c[i]) && c[i].revision > h->source->index.compacted))
		i++;
	while (i < h->changes.n && h->range_deletions.n &&
	       h->range_deletions.v[h->range_deletions.n - 1].entry >= c[i].entry)
		h->range_deletions.n--;
}

static void read_dates(struct wal_history *h)
{
	const struct dates *stored = &h->source->index.dates;
	struct key_value kv;
	size_t next = 0;
	int64_t us;

	for (size_t i = 0; i < h->changes.n; i++) {
		const struct wal_change *c = &h->changes.v[i];
		if (c->hidden || !bytes_is(key_path_of(wal_change_key(h, c)).resource, "leases") ||
		    !wal_history_fetch(h, c, &kv) || !object_renew_time(kv.value, &us))
			continue;
		while (next < stored->renewals.n &&
		       stored->renewals.v[next].revision <= c->revision)
			dates_add(&h->dates, stored->renewals.v[next++]);
		dates_add(&h->dates, (struct renewal){c->revision, us});
	}
	while (next < stored->renewals.n)
		dates_add(&h->dates, stored->renewals.v[next++]);
	dates_settle(&h->dates);
}

static void clear(struct wal_history *h)
{
	vec_free(&h->changes);
	vec_free(&h->newest);
	vec_free(&h->dates.renewals);
	vec_free(&h->visible);
	vec_free(&h->range_deletions);
	names_free(&h->bounds);
	names_free(&h->keys);
	*h = (struct wal_history){.source = h->source};
}

static void read_changes(struct wal_history *h, uint64_t last)
{
	if (h->source->log.restored || !wal_outcomes_read(h, true, last)) {
		clear(h);
		wal_outcomes_read(h, false, last);
	}
	for (uint32_t key = 0; key < h->newest.n; key++)
		match_key(h, key);
}

struct wal_history *wal_history_match(struct source *s)
{
	struct wal_history *h = xcalloc(1, sizeof *h);

	h->source = s;
	read_changes(h, source_applied(s));
	return h;
}

struct wal_history *wal_history_new(struct source *s, uint64_t last)
{
	struct wal_history *h = xcalloc(1, sizeof *h);

	h->source = s;
	source_finish(s);
	read_changes(h, last);
	if (wal_report_skipped(h)) { /* so the database no longer refutes the WAL */
		s->lost_rows = true;
		clear(h);
		read_changes(h, last);
	}
	number_changes(h);
	list_visible(h);
	drop_retained_deletions(h);
	read_dates(h);
	return h;
}

void wal_history_free(struct wal_history *h)
{
	if (h)
		clear(h);
	free(h);
}
