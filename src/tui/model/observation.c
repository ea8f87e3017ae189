#include "tui/model/observation.h"

#include <inttypes.h>

#include "base/text.h"
#include "kube/object/object.h"
#include "sim/cluster/actor.h"

enum { VALUE_SHOWN = 200 };

static const struct actor_kind holder = {.name = "observation", .size = sizeof(struct observation)};

static struct observation *find(const struct world *w)
{
	const struct actor *last = w->actors.n ? &w->actors.v[w->actors.n - 1] : NULL;

	return last && last->kind == &holder ? last->state : NULL;
}

void observation_show(struct world *w, const struct observation *o)
{
	struct observation *shown = find(w);

	if (!shown)
		shown = actor_add(w, &holder)->state;
	*shown = *o;
	world_member(w, 1)->store = o->store;
}

const struct observation *observation_of(const struct world *w)
{
	return find(w);
}

const struct observed_member *observed_leader(const struct observation *o)
{
	const struct observed_member *end = o->members + o->nmembers, *witness = NULL;

	for (const struct observed_member *m = o->members; m < end; m++)
		if (m->role > OBSERVED_LEARNER && (!witness || m->term > witness->term))
			witness = m;
	/* A search by ID could find a silent endpoint that shares the leader's. */
	if (witness && witness->id == witness->status->leader)
		return witness;
	for (const struct observed_member *m = o->members; witness && m < end; m++)
		if (m->id == witness->status->leader)
			return m;
	return NULL;
}

int64_t observation_deleted_lease(const struct observation *o, const struct row *row)
{
	const struct row *put = row_is_tombstone(row) ? mvcc_row_before(&o->store, row) : NULL;

	return put ? row_lease(put) : 0;
}

void observation_put_keys(struct buf *out, const struct observation *o, int64_t known)
{
	int64_t total = o->keys.root->count;

	if (o->store_problem) {
		buf_puts(out, "keys not loaded");
		return;
	}
	if (known != total)
		buf_printf(out, "%" PRId64 " of ", known);
	buf_printf(out, "%" PRId64 " key%s%s", total, total == 1 ? "" : "s",
		   *o->prefix ? " in " : "");
	text_safe(out, bytes_of(o->prefix), false);
}

void observation_put_change(struct buf *out, const struct row *row)
{
	struct bytes value = row_value(row);

	buf_printf(out, "%" PRId64 " %s ", row->main, row_is_tombstone(row) ? "DELETE" : "PUT");
	text_word(out, row_key(row));
	if (row_is_tombstone(row))
		return;
	buf_putc(out, ' ');
	if (object_put_summary(out, value))
		return;
	if (value.n > VALUE_SHOWN)
		buf_printf(out, "(%zu bytes)", value.n);
	else
		text_safe(out, value, false);
}
