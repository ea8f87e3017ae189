#include "commands/simulator/own_faults.h"

#include <inttypes.h>

#include "base/text.h"

/* Each is looked for among the members, or among the watchers. */
struct own_fault {
	bool (*of_member)(const struct member *m);
	bool (*of_watcher)(const struct watch_client *c);
	/* For `why`: whether a real watcher would have been unharmed.  May be NULL. */
	bool (*is_excused)(const struct watch_client *c);
	const char *what; /* behind the name of the member or watcher */
	const char *cause, *releases, *way_out;
};

static bool has_split(const struct member *m)
{
	return m->disk.store_split;
}

static bool got_old(const struct watch_client *c)
{
	return c->got_old;
}

static bool got_twice(const struct watch_client *c)
{
	return c->got_twice;
}

static bool got_late(const struct watch_client *c)
{
	return c->got_late;
}

static bool came_early(const struct watch_client *c)
{
	return c->got_early;
}

static bool missed_delete(const struct watch_client *c)
{
	return c->missed_delete;
}

static bool missed_old_delete(const struct watch_client *c)
{
	return !c->lost_delete.event;
}

static const struct own_fault faults[] = {
    {
	.of_member = has_split,
	.what = "has refused a transaction that the others have carried out: its store differs",
	.cause = "Only the responding member executes a transaction's reads. The others skip them, "
		 "so they apply its writes even if a read is rejected.",
	.releases = "Seen in 3.4.23, 3.5.16 and 3.6.14 (etcd issue 18667).",
	.way_out = "endpoint hashkv --cluster shows which member diverged. If the others are a "
		   "healthy majority, keep a copy of its data, then remove it and add it again. "
		   "Avoid reads with --rev in a transaction that writes.",
    },
    {
	.of_watcher = got_old,
	.what = "has got the last change from before its start",
	.cause = "A client that reconnects before its first event resumes at the revision at which "
		 "the watch was created, instead of the next one.",
	.releases = "Seen in 3.4.23, 3.5.16 and 3.6.14.",
	.way_out = "Ignore events at or below the revision that you had already read.",
    },
    {
	.of_watcher = got_twice,
	.what = "has got a change again",
	.cause = "A client that reconnects after a progress notification resumes at that revision, "
		 "instead of the next one.",
	.releases = "Simulated for 3.4.23.",
	.way_out = "Ignore events at or below the revision that you had already read.",
    },
    {
	.of_watcher = got_late,
	.what = "has got a change after a progress notification that covered it",
	.cause = "The member reported its revision before it had sent all events up to it.",
	.releases = "Fixed in 3.4.25 and 3.5.8 (etcd issue 15220).",
	.way_out =
	    "Upgrade etcd. Until then, resume after the last event, and not after a notification.",
    },
    {
	.of_watcher = came_early,
	.what = "has got changes from before the revision at which it was to begin",
	.cause = "A snapshot or a progress notification resets the start of a watch from a future "
		 "revision.",
	.releases = "Seen in 3.4.23 and 3.5.16; fixed in 3.6.2 (etcd issue 20221).",
	.way_out = "Ignore events below the requested revision.",
    },
    {
	.of_watcher = missed_delete,
	.is_excused = missed_old_delete,
	.what = "has missed a delete at the compacted revision",
	.cause = "A compaction removes the tombstones at its own revision, but a watch can still "
		 "start at that revision. The watch gets no error and no DELETE event.",
	.releases = "Seen in 3.4.23; fixed in 3.5.16 (etcd issue 18089).",
	.way_out = "Upgrade etcd. To repair the watcher's cache, list the keys again and watch "
		   "from the list's revision plus one.",
    },
};

static void explain(struct buf *out, const struct own_fault *f)
{
	buf_printf(out, "%s\n%s\n%s\n", f->cause, f->releases, f->way_out);
}

static void put_watcher(struct buf *out, const struct watch_client *c, const char *what)
{
	buf_printf(out, "etcd's own fault: w%" PRIu32 " %s\n", c->number, what);
}

static bool put(struct buf *out, const struct world *w, const struct own_fault *f)
{
	size_t before = out->n;

	for (unsigned i = 0; f->of_member && i < w->nmembers; i++)
		if (f->of_member(w->members[i]))
			buf_printf(out, "etcd's own fault: S%u %s\n", i + 1, f->what);
	for (size_t i = 0; f->of_watcher && i < w->watches.n; i++)
		if (f->of_watcher(&w->watches.v[i]))
			put_watcher(out, &w->watches.v[i], f->what);
	return out->n > before;
}

static const struct own_fault stuck_leader = {
    .cause = "A leader that is blocked on its disk does not learn that it was replaced. Its leases "
	     "expire by its own clock, and it later forwards the revocations to the new leader.",
    .releases = "Fixed in 3.4.31 and 3.5.13 (etcd issue 15247).",
    .way_out =
	"Upgrade etcd, and alert on etcd_disk_wal_fsync_duration_seconds, which `show metrics` "
	"prints here.",
};

static bool put_lost_leases(struct buf *out, const struct world *w)
{
	size_t before = out->n;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct lost_lease *lost = w->members[i]->lost_lease;
		if (!lost)
			continue;
		buf_printf(
		    out,
		    "etcd's own fault: S%u, blocked on its disk, revoked the live lease %" PRIx64,
		    world_member_with_id(w, lost->revoked_by), (uint64_t)lost->id);
		if (lost->first_key.n) {
			buf_puts(out, "; its first key was ");
			text_word(out, lost->first_key);
		}
		buf_putc(out, '\n');
	}
	return out->n > before;
}

bool own_faults_put(struct buf *out, const struct world *w)
{
	size_t before = out->n;

	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
		put(out, w, &faults[i]);
	put_lost_leases(out, w);
	return out->n > before;
}

void own_faults_explain(struct buf *out, const struct world *w)
{
	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
		if (faults[i].of_member && put(out, w, &faults[i]))
			explain(out, &faults[i]);
	if (put_lost_leases(out, w))
		explain(out, &stuck_leader);
}

void own_faults_explain_watcher(struct buf *out, const struct watch_client *c)
{
	for (const struct own_fault *f = faults; f < faults + sizeof faults / sizeof *faults; f++)
		if (f->of_watcher && f->of_watcher(c) && !(f->is_excused && f->is_excused(c))) {
			put_watcher(out, c, f->what);
			explain(out, f);
		}
}

bool own_faults_cause(const struct world *w, const struct violation *v)
{
	bool split = false;

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];
		if (m->disk.store_damaged || m->disk.log_damaged || m->disk.wiped ||
		    m->store_behind)
			return false;
		split |= m->disk.store_split;
	}
	return v->known && split;
}
