#include "modes/connect/observe/revisions.h"

#include <inttypes.h>

static int compare_differences(const void *a, const void *b)
{
	int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;

	return (x > y) - (x < y);
}

/* Of two middle values, returns the one nearer to 0.  The gap must have a comparison. */
static int64_t median_of(struct revision_gap gap)
{
	qsort(gap.differences, gap.n, sizeof *gap.differences, compare_differences);
	int64_t low = gap.differences[(gap.n - 1) / 2], high = gap.differences[gap.n / 2];

	return imaxabs(low) < imaxabs(high) ? low : high;
}

static bool is_always_positive(const struct revision_gap *gap)
{
	for (unsigned i = 0; i < gap->n; i++)
		if (gap->differences[i] <= 0)
			return false;
	return gap->n > 0;
}

static void add_difference(struct revision_gap *gap, int64_t difference)
{
	memmove(gap->differences + 1, gap->differences,
		sizeof gap->differences - sizeof *gap->differences);
	gap->differences[0] = difference;
	gap->age = 0;
	gap->n += gap->n < GAP_COMPARISONS;
	gap->confirmed = gap->confirmed ? median_of(*gap) > 0
					: gap->n == GAP_COMPARISONS && is_always_positive(gap);
}

static bool is_comparable(const struct observed_member *m)
{
	return m->role > OBSERVED_SILENT && m->status && m->status->raft_applied_index &&
	       m->revision > 0;
}

static void compare(struct revision_gap *gap, const struct observed_member *a,
		    const struct observed_member *b)
{
	if (gap->ids[0] != a->id || gap->ids[1] != b->id)
		*gap = (struct revision_gap){.ids = {a->id, b->id}};
	gap->age++;
	if (a->id != b->id && is_comparable(a) && is_comparable(b) &&
	    a->status->raft_applied_index == b->status->raft_applied_index)
		add_difference(gap, b->revision - a->revision);
}

static void report(struct story *story, const struct observed_member *m,
		   const struct observed_member *ahead)
{
	story_add(story,
		  "%s and %s have both applied index %" PRIu64 ", but their revisions are %" PRId64
		  " and %" PRId64 ": they hold different data. Type `why`.",
		  m->name, ahead->name, m->status->raft_applied_index, m->revision,
		  ahead->revision);
}

/* gaps: those from m to each member. */
static void check_member(struct revision_gap *gaps, const struct observed_member *members,
			 struct observed_member *m, struct story *story)
{
	bool was_behind = m->behind;

	m->behind = m->may_be_behind = false;
	for (unsigned i = 0; i < MEMBERS_MAX; i++) {
		bool is_reported = was_behind || m->behind || gaps[i].confirmed;

		compare(&gaps[i], m, &members[i]);
		if (gaps[i].confirmed && !is_reported)
			report(story, m, &members[i]);
		m->behind |= gaps[i].confirmed;
		m->may_be_behind |= gaps[i].age < GAP_DOUBT_TURNS && is_always_positive(&gaps[i]);
	}
}

/* Under writes, members are polled at different indexes, so their revisions are taken relative to
 * that of one member. */
static void align_revisions(const struct revision_gap *gaps, struct observed_member *members,
			    struct observed_member *base)
{
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		if (gaps[i].n)
			members[i].compared_revision = base->revision + median_of(gaps[i]);
	base->compared_revision = base->revision;
}

void revision_check_turn(struct revision_check *check, struct observed_member members[MEMBERS_MAX],
			 struct story *story)
{
	struct observed_member *base = NULL;

	for (unsigned i = 0; i < MEMBERS_MAX; i++) {
		check_member(check->gaps[i], members, &members[i], story);
		members[i].compared_revision = 0;
		if (members[i].behind && (!base || !is_comparable(base)))
			base = &members[i];
	}
	if (base)
		align_revisions(check->gaps[base - members], members, base);
}
