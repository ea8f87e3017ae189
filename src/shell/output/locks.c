#include "shell/output/locks.h"

#include <inttypes.h>

#include "base/text.h"
#include "shell/output/lease_time.h"
#include "shell/output/name.h"
#include "shell/output/report.h"

static const char *kind_of(const struct contender *c)
{
	return c->election ? "election" : "lock";
}

static void put_owner(struct buf *out, const struct contender *c)
{
	text_safe(out, bytes_of(c->owner ? c->owner : "a client"), false);
}

void print_lock_title(struct buf *out, const struct contender *c)
{
	buf_printf(out, "%s ", kind_of(c));
	print_name(out, c->name);
}

void print_contender(struct buf *out, const struct contender *c)
{
	if (c->foreign) {
		buf_puts(out, "the key ");
		print_name(out, c->key);
		return;
	}
	put_owner(out, c);
	buf_printf(out, " (lease %" PRIx64 ")", (uint64_t)c->lease);
}

void print_lock_cause(struct buf *out, const struct lock_change *change)
{
	if (change->cause == LOCK_WAS_FREE) {
		buf_puts(out, "it was free");
	} else if (change->from.foreign) {
		print_contender(out, &change->from);
		buf_puts(out, " was deleted");
	} else if (change->cause == LOCK_KEY_DELETED) {
		buf_puts(out, "the key of ");
		put_owner(out, &change->from);
		buf_puts(out, " was deleted");
	} else {
		buf_printf(out, "lease %" PRIx64 " of ", (uint64_t)change->from.lease);
		put_owner(out, &change->from);
		buf_puts(out, change->cause == LOCK_LEASE_EXPIRED ? " expired" : " was revoked");
	}
}

void print_lock_change(struct buf *out, const struct lock_change *change)
{
	print_lock_title(out, change->to.key.n ? &change->to : &change->from);
	if (change->to.key.n) {
		buf_puts(out, change->to.foreign   ? " is blocked by "
			      : change->from.key.n ? " passes to "
						   : " is taken by ");
		print_contender(out, &change->to);
	} else {
		buf_puts(out, " is free");
	}
	if (change->from.key.n) {
		buf_puts(out, ": ");
		print_lock_cause(out, change);
	}
}

/* LEASE_NEVER unless the member is the leader. */
static int64_t left_ms(const struct world *w, const struct member *m, const struct contender *c)
{
	const struct lease *lease = lessor_find(&m->lessor, c->lease);

	return lease ? lease_left_ms(lease, server_clock_ms(m, w->now_ms)) : LEASE_NEVER;
}

static void put_place(struct buf *out, const char *place, const struct contender *c,
		      const struct world *w, const struct member *m)
{
	int64_t left = left_ms(w, m, c);

	buf_printf(out, "  %-7s ", place);
	print_contender(out, c);
	buf_printf(out, ", create revision %" PRId64, c->revision);
	if (left != LEASE_NEVER)
		buf_printf(out, ", %" PRId64 " s left", lease_seconds_left(left));
	if (world_paused_renewer(w, c->lease))
		buf_puts(out, ", paused");
	if (c->value.n) {
		buf_puts(out, ", value ");
		text_word(out, c->value);
	}
	buf_putc(out, '\n');
}

static void put_lock(struct buf *out, const struct lock *lock, const struct world *w,
		     const struct member *m)
{
	static const char *const places[] = {"holder", "next", "then"};

	buf_printf(out, "%s ", kind_of(lock->queue));
	text_word(out, lock->queue->name); /* `show locks` has a stable format */
	if (lock->queue->foreign) {
		buf_puts(out, ", blocked: an older key under its prefix counts as the holder");
	} else if (lock->change) {
		buf_printf(out, ", held since revision %" PRId64 ": ", lock->change->revision);
		print_lock_cause(out, lock->change);
		if (lock->change->cause == LOCK_KEY_DELETED && !lock->change->from.foreign)
			buf_puts(out, " (released)");
	}
	buf_putc(out, '\n');
	for (size_t i = 0; i < lock->n; i++)
		put_place(out, !i && lock->queue->foreign ? "blocker" : places[i < 2 ? i : 2],
			  &lock->queue[i], w, m);
}

void print_locks(struct buf *out, const struct world *w, const struct member *m)
{
	struct lock_list list;

	locks_find(m, &list);
	for (size_t i = 0; i < list.locks.n; i++)
		put_lock(out, &list.locks.v[i], w, m);
	if (!list.locks.n)
		buf_puts(out, "no lock or election is held (no leased key NAME/LEASE from a "
			      "transaction exists)\n");
	locks_free(&list);
}

static void put_contender_json(struct buf *out, const char *name, const struct contender *c,
			       const struct world *w, const struct member *m)
{
	int64_t left = left_ms(w, m, c);

	report_open(out, name, '{');
	report_text(out, "client", c->owner);
	report_id(out, "lease", (uint64_t)c->lease);
	report_int(out, "create_revision", c->revision);
	report_bytes(out, "value", c->value);
	if (left != LEASE_NEVER)
		report_int(out, "left_ms", left);
	if (world_paused_renewer(w, c->lease))
		report_bool(out, "paused", true);
	buf_putc(out, '}');
}

static void put_lock_json(struct buf *out, const struct lock *lock, const struct world *w,
			  const struct member *m)
{
	static const char *const causes[] = {[LOCK_WAS_FREE] = "free",
					     [LOCK_KEY_DELETED] = "deleted",
					     [LOCK_LEASE_REVOKED] = "revoked",
					     [LOCK_LEASE_EXPIRED] = "expired"};

	buf_putc(out, '{');
	report_text(out, "kind", kind_of(lock->queue));
	report_bytes(out, "name", lock->queue->name);
	report_text(out, "cause",
		    lock->change && !lock->queue->foreign ? causes[lock->change->cause] : NULL);
	if (lock->queue->foreign) {
		report_text(out, "holder", NULL);
		report_bytes(out, "blocker", lock->queue->key);
	} else {
		put_contender_json(out, "holder", lock->queue, w, m);
	}
	report_open(out, "queue", '[');
	for (size_t i = 1; i < lock->n; i++)
		if (!lock->queue[i].foreign)
			put_contender_json(out, NULL, &lock->queue[i], w, m);
	buf_puts(out, "]}\n");
}

void print_locks_json(struct buf *out, const struct world *w, const struct member *m)
{
	struct lock_list list;

	locks_find(m, &list);
	for (size_t i = 0; i < list.locks.n; i++)
		put_lock_json(out, &list.locks.v[i], w, m);
	locks_free(&list);
}
