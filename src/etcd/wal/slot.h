/* How a WAL stores its records.  Each member writes about two for every entry of a long log, so most
 * have no object of their own.  A slot of wal.records is a pointer with a tag in its low bits:
 *
 *     0        a struct entry
 *     1        a struct wal_record: a snapshot or a hard state
 *     2 to 7   the record of an earlier hard state, whose commit index has since grown by tag - 1
 *
 * A tagged pointer still points inside its object, so the garbage collector follows it.
 */
#ifndef WAL_SLOT_H
#define WAL_SLOT_H

#include "etcd/wal/wal.h"

enum { WAL_TAG_ENTRY, WAL_TAG_RECORD, WAL_TAGS = alignof(struct entry) };

static inline unsigned wal_slot_tag(const char *slot)
{
	return (uintptr_t)slot % WAL_TAGS;
}

/* Returns a copy of the record at a position from records.first to records.end - 1. */
static inline struct wal_record wal_record_at(const struct wal *w, uint64_t position)
{
	const char *slot = pvec_get(&w->records, position);
	unsigned tag = wal_slot_tag(slot);

	if (tag == WAL_TAG_ENTRY)
		return (struct wal_record){.type = WAL_ENTRY, .entry = (const void *)slot};
	struct wal_record r = *(const struct wal_record *)(const void *)(slot - tag);
	if (r.type == WAL_STATE)
		r.state.commit += tag - WAL_TAG_RECORD;
	return r;
}

#endif
