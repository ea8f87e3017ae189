#include "datadir/member/log.h"

#include <inttypes.h>

#include "etcd/api/pb.h"
#include "base/sum/crc32c.h"
#include "datadir/member/entry_text.h"
#include "etcd/api/schema.h"

enum {
	FRAME = 8,
	BYTES_A_STEP = 1 << 20,
	/* A segment is made of 64 MB of zeros.  So many of them end it; fewer are a hole. */
	ZEROS_AT_END = 1 << 20,
	SEARCH_MAX = 1 << 28,
};

static struct log_fields read_fields(struct bytes data)
{
	struct log_fields fields = {0};
	struct pb_field f;

	while (pb_next(&data, &f) == PB_FIELD)
		if (f.number <= 3 && f.wire == 0)
			fields.number[f.number - 1] = f.value;
		else if (f.number == 4)
			fields.payload = f.bytes;
	return fields;
}

struct log_fields disk_log_fields(struct disk_log *l, size_t record)
{
	const struct log_record *r = &l->records.v[record];

	mapping_copy(&l->segments.v[r->segment].file, (uint64_t)r->at + r->head, r->size, &l->data);
	return read_fields(buf_bytes(&l->data));
}

static struct log_state state_of(struct log_fields f)
{
	return (struct log_state){f.number[0], f.number[1], f.number[2]};
}

size_t log_entries_from(const log_entries *list, uint64_t index)
{
	size_t lo = 0, hi = list->n;

	while (lo < hi) {
		size_t mid = (lo + hi) / 2;
		if (list->v[mid].index < index)
			lo = mid + 1;
		else
			hi = mid;
	}
	return lo;
}

const struct log_entry *log_entries_at(const log_entries *list, uint64_t index)
{
	size_t i = log_entries_from(list, index);

	return i < list->n && list->v[i].index == index ? &list->v[i] : NULL;
}

const struct log_entry *disk_log_discarded(const struct disk_log *l, uint64_t index)
{
	for (size_t i = log_entries_from(&l->lost, index);
	     i < l->lost.n && l->lost.v[i].index == index; i++)
		if (l->lost.v[i].fate == FATE_DISCARDED)
			return &l->lost.v[i];
	return NULL;
}

const struct log_entry *disk_log_as_applied(const struct disk_log *l, const struct log_entry *kept)
{
	for (size_t i = 0; i < l->discards.n; i++) {
		const struct log_discard *d = &l->discards.v[i];

		if (kept->index < d->first || kept->index >= d->first + d->applied)
			continue;
		const struct log_entry *discarded = disk_log_discarded(l, kept->index);
		return discarded ? discarded : kept;
	}
	return kept;
}

uint64_t disk_log_last(const struct disk_log *l)
{
	uint64_t last = l->kept.n ? l->kept.v[l->kept.n - 1].index : 0;

	return last > l->snapshot_index ? last : l->snapshot_index;
}

uint64_t disk_log_continues_to(const struct disk_log *l, uint64_t index)
{
	for (size_t i = log_entries_from(&l->kept, index + 1);
	     i < l->kept.n && l->kept.v[i].index == index + 1; i++)
		index++;
	return index;
}

bool disk_log_request(struct disk_log *l, const struct log_entry *e, struct request *r,
		      struct entry_header *header, struct heap *h)
{
	struct log_fields f = disk_log_fields(l, e->record);
	scoped(buf) ignored = {0};

	return !f.number[0] && request_decode(f.payload, r, header, h, &ignored);
}

/* A state is written behind the entries of its batch, and only if it has changed. */
struct log_state disk_log_state_at(struct disk_log *l, const struct log_entry *e)
{
	struct log_state state = {0};

	for (size_t i = e->record; i-- > 0 && !state.term;)
		if (l->records.v[i].type == RECORD_STATE)
			state = state_of(disk_log_fields(l, i));
	for (size_t i = e->record; i < l->records.n && state.term < e->term; i++)
		if (l->records.v[i].type == RECORD_STATE)
			state = state_of(disk_log_fields(l, i));
	return state;
}

/* ---- what records mean ---- */

static void lose_from(struct disk_log *l, uint64_t index, enum entry_fate fate)
{
	while (l->kept.n && l->kept.v[l->kept.n - 1].index >= index) {
		struct log_entry e = l->kept.v[--l->kept.n];
		e.fate = fate;
		vec_push(&l->lost, e);
	}
}

/* --force-new-cluster writes configuration changes in the member's current term.  A leader cannot
 * replace an entry with one of those: its term begins with an empty entry, so such a change would
 * have to be from an earlier term than the entry that it replaces, or be that entry again. */
static void replace_from(struct disk_log *l, const struct log_entry *e, bool is_conf_change)
{
	uint64_t index = e->index;
	const struct log_entry *old = is_conf_change ? log_entries_at(&l->kept, index) : NULL;
	bool is_forced = old && e->term >= old->term && e->crc != old->crc;

	if (is_forced)
		vec_push(&l->discards, (struct log_discard){
					   .first = index, .last = l->kept.v[l->kept.n - 1].index});
	lose_from(l, index, is_forced ? FATE_DISCARDED : FATE_OVERWRITTEN);
}

static bool is_undecodable(struct disk_log *l, struct log_fields f)
{
	if (!l->scratch)
		l->scratch = heap_new();
	heap_clear(l->scratch);
	return entry_is_undecodable(f.number[0], f.payload, l->scratch);
}

static void take_entry(struct disk_log *l, struct log_fields f)
{
	struct member_info member;
	bool names_member = entry_names_member(f.number[0], f.payload, &member, l->heap);
	uint32_t version = entry_cluster_version(f.number[0], f.payload);

	if (version)
		l->etcd_version = version;
	struct log_entry e = {.term = f.number[1],
			      .index = f.number[2],
			      .record = (uint32_t)l->records.n,
			      .changes_members = names_member || f.number[0] == 1,
			      .is_v2 = !f.number[0] && entry_is_v2(f.payload),
			      .undecodable = is_undecodable(l, f),
			      .crc = crc32c(0, f.payload.p, f.payload.n)};

	replace_from(l, &e, f.number[0] == 1);
	vec_push(&l->kept, e);
	if (names_member)
		vec_push(&l->named, member);
}

static void take_state(struct disk_log *l, struct log_state state)
{
	if (l->votes.n && l->state.term == state.term)
		l->votes.n--;
	vec_push(&l->votes, l->state = state);
}

/* A snapshot that does not match the log came from a leader, and the commit index that follows says
 * nothing of the old tail. */
static void take_snapshot(struct disk_log *l, uint64_t index, uint64_t term)
{
	size_t above = log_entries_from(&l->kept, index + 1);

	if (index > l->state.commit && above && l->kept.v[above - 1].term != term)
		lose_from(l, l->state.commit + 1, FATE_SUPERSEDED);
	l->restored = l->restored || term == 1;
	if (index >= l->snapshot_index) {
		l->snapshot_index = index;
		l->snapshot_term = term;
	}
}

/* The checksum does not cover a record's type.  False: the data does not fit it. */
static bool take_record(struct disk_log *l, const struct record *r)
{
	struct log_fields f = read_fields(r->data);
	bool two_numbers = !f.payload.n && !f.number[2];

	if (r->type == RECORD_ENTRY && f.number[0] <= 2 && f.number[2] && f.number[2] < INT64_MAX) {
		take_entry(l, f);
	} else if (r->type == RECORD_STATE && !f.payload.n && f.number[0] >= l->state.term) {
		take_state(l, state_of(f));
	} else if (r->type == RECORD_SNAPSHOT && two_numbers && f.number[0] < INT64_MAX) {
		take_snapshot(l, f.number[0], f.number[1]);
	} else if (r->type == RECORD_METADATA && two_numbers) {
		l->member = f.number[0];
		l->cluster = f.number[1];
	} else {
		return r->type == RECORD_CRC && !r->data.n;
	}
	return true;
}

/* ---- damage ---- */

/* Does a frame begin here?  Then *behind is a reader for the next one, which trusts this record's
 * checksum. */
static bool skip_frame(struct bytes file, size_t at, struct record_reader *behind)
{
	struct pb_field type, crc;
	uint64_t n, padding;

	if (file.n - at < FRAME)
		return false;
	record_frame(file, at, &n, &padding);
	if ((n + padding) % FRAME || n + padding > file.n - at - FRAME)
		return false;
	struct bytes record = {file.p + at + FRAME, (size_t)n};
	if (pb_next(&record, &type) != PB_FIELD || type.number != 1 || type.wire != 0 ||
	    pb_next(&record, &crc) != PB_FIELD || crc.number != 2 || crc.wire != 0)
		return false;
	*behind = (struct record_reader){.file = file,
					 .at = at + FRAME + (size_t)(n + padding),
					 .crc = (uint32_t)crc.value,
					 .any_size = true};
	return true;
}

bool disk_log_is_segment(struct bytes file)
{
	struct record_reader behind;

	return skip_frame(file, 0, &behind) && file.p[FRAME + 1] == RECORD_CRC;
}

/* No checksum covers a frame's padding.  If its size is corrupt, the reader is left unaligned, and
 * the next record begins at the boundary before or after it. */
static bool realign(struct record_reader *reader)
{
	size_t below = reader->at - reader->at % FRAME;
	struct record r;

	for (size_t at = below; below != reader->at && at <= below + FRAME && at < reader->file.n;
	     at += FRAME) {
		struct record_reader trial = *reader;
		trial.at = at;
		if (record_next(&trial, &r) == RECORD_OK) {
			reader->at = at;
			return true;
		}
	}
	return false;
}

/* Looks for a record whose checksum follows from that of the record before it, and puts the reader
 * there.  *blank: all that was passed is zeros. */
static bool find_next_record(struct disk_log *l, bool *blank)
{
	static const char zeros[FRAME];
	struct bytes file = l->reader.file;
	struct record_reader next, trial;
	size_t written = (l->reader.at + FRAME - 1) / FRAME * FRAME;
	struct record r;

	*blank = !realign(&l->reader);
	if (!*blank)
		return true;
	for (size_t at = written; at + FRAME <= file.n && at - written < ZEROS_AT_END;
	     at += FRAME) {
		if (memcmp(file.p + at, zeros, FRAME) == 0)
			continue;
		written = at;
		*blank = false;
		if (l->searched > SEARCH_MAX || !skip_frame(file, at, &next) ||
		    !skip_frame(file, next.at, &trial))
			continue;
		l->searched += trial.at - next.at;
		trial = next;
		if (record_next(&trial, &r) == RECORD_OK) {
			l->reader = next;
			return true;
		}
	}
	return false;
}

static const char *damage_text(enum record_result got)
{
	return got == RECORD_CRC_MISMATCH ? "a record has a wrong checksum (walpb: crc mismatch)"
	       : got == RECORD_END	  ? "a record is zeroed"
	       : got == RECORD_TORN	  ? "a record is incomplete"
					  : "invalid record header";
}

static void note_frame_size(struct disk_log *l, size_t at)
{
	uint64_t n, padding;

	if (l->reader.file.n - at < FRAME)
		return;
	record_frame(l->reader.file, at, &n, &padding);
	if (n + padding >= RECORD_OLD_LIMIT)
		l->large_segment = l->segments.v[l->reading].name;
}

/* The reader has met no good record.  False: the segment has no more. */
static bool pass_damage(struct disk_log *l, enum record_result got)
{
	const char *name = l->segments.v[l->reading].name;
	struct record_reader again = l->reader;
	size_t at = l->reader.at;
	bool blank, found = find_next_record(l, &blank);
	struct record r = {0};

	if ((got == RECORD_END && blank) || record_next(&again, &r) == RECORD_OK)
		return false; /* the end, or what was the end before a running member wrote on */
	l->torn = !found && got == RECORD_TORN && l->reading + 1 == l->segments.n;
	l->corrupt |= !l->torn;
	l->searched += r.data.n;
	if (l->torn)
		note_frame_size(l, at);
	if (found && at == 0 && l->reading && got == RECORD_CRC_MISMATCH)
		notes_damage(l->notes, "%s, byte 0: records are missing before this segment", name);
	else if (found)
		notes_damage(l->notes, "%s, byte %zu: %s; the log continues at byte %zu", name, at,
			     damage_text(got), l->reader.at);
	else if (l->torn)
		notes_damage(l->notes,
			     "%s, byte %zu: the last record is torn, which a crash can cause%s",
			     name, at, l->large_segment ? "" : "; etcd truncates it at start-up");
	else
		notes_damage(l->notes, "%s, byte %zu: %s; no later record is readable", name, at,
			     damage_text(got));
	return found;
}

/* ---- reading ---- */

static bool read_record(struct disk_log *l)
{
	struct log_segment *s = &l->segments.v[l->reading];
	size_t at = l->reader.at;
	struct record r;
	enum record_result got = record_next(&l->reader, &r);

	if (got != RECORD_OK)
		return pass_damage(l, got);
	size_t head = r.data.n ? (size_t)(r.data.p - s->file.bytes.p) - at : 0;
	s->end = l->reader.at;
	note_frame_size(l, at);
	bool is_valid = head <= UINT8_MAX && take_record(l, &r);
	l->corrupt |= !is_valid;
	if (is_valid)
		vec_push(&l->records, (struct log_record){.at = (uint32_t)at,
							  .size = (uint32_t)r.data.n,
							  .segment = (uint16_t)l->reading,
							  .type = (uint8_t)r.type,
							  .head = (uint8_t)head});
	else
		notes_damage(l->notes, "%s, byte %zu: a record is invalid for its type", s->name,
			     at);
	return true;
}

static int by_index(const void *a, const void *b)
{
	const struct log_entry *x = a, *y = b;

	if (x->index != y->index)
		return x->index > y->index ? 1 : -1;
	return (x->record > y->record) - (x->record < y->record);
}

bool disk_log_step(struct disk_log *l)
{
	bool more = true;

	if (l->reading == l->segments.n)
		return false;
	struct mapping *file = &l->segments.v[l->reading].file;
	mapping_follow(file);
	l->reader.file = file->bytes;
	l->reader.any_size = true;
	if (l->reader.at > file->bytes.n)
		l->reader.at = file->bytes.n;
	for (size_t from = l->reader.at; more && l->reader.at - from < BYTES_A_STEP;)
		more = read_record(l);
	mapping_release(file);
	if (more)
		return true;
	l->reader.at = 0;
	if (++l->reading == l->segments.n && l->lost.n)
		qsort(l->lost.v, l->lost.n, sizeof *l->lost.v, by_index);
	return true;
}

void disk_log_add(struct disk_log *l, const char *name, struct mapping file)
{
	if (l->segments.n > UINT16_MAX || file.bytes.n > INT32_MAX) {
		notes_damage(l->notes, "%s is skipped: the limit is 65536 segments of 2 GiB each",
			     name);
		l->corrupt = true;
		mapping_close(&file);
		return;
	}
	vec_push(&l->segments,
		 (struct log_segment){.name = heap_dup(l->heap, name, strlen(name)), .file = file});
}

bool disk_log_is_segment_name(const char *name)
{
	static const char hex[] = "0123456789abcdefABCDEF";
	size_t sequence = strspn(name, hex);
	size_t index = name[sequence] == '-' ? strspn(name + sequence + 1, hex) : 0;

	return sequence && index &&
	       bytes_starts(bytes_of(name + sequence + 1 + index), BYTES(".wal"));
}

void disk_log_skip_misnamed(struct disk_log *l)
{
	for (size_t i = l->segments.n; i-- > 0;) {
		if (disk_log_is_segment_name(l->segments.v[i].name))
			continue;
		notes_add(l->notes, "%s is skipped: etcd ignores a WAL file with such a name",
			  l->segments.v[i].name);
		mapping_close(&l->segments.v[i].file);
		vec_remove(&l->segments, i);
	}
}

void disk_log_free(struct disk_log *l)
{
	for (size_t i = 0; i < l->segments.n; i++)
		mapping_close(&l->segments.v[i].file);
	vec_free(&l->segments);
	vec_free(&l->records);
	vec_free(&l->kept);
	vec_free(&l->lost);
	vec_free(&l->discards);
	vec_free(&l->votes);
	vec_free(&l->named);
	buf_free(&l->data);
	if (l->scratch)
		heap_free(l->scratch);
}
