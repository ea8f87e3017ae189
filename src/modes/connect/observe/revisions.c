#include "modes/connect/observe/revisions.h"

#include <inttypes.h>

static bool is_comparable(const struct observed_member *m)
{
	return m->role > OBSERVED_SILENT && m->status && m->status->raft_applied_index &&
	       m->revision;
}

static bool is_gap_of(const struct revision_gap *gap, const struct observed_member *a,
		      const struct observed_member *b)
{
	return a->id && gap->ids[0] == a->id && gap->ids[1] == b->id;
}

static void note_gap(struct revision_gap *gap, const struct observed_member *a,
		     const struct observed_member *b)
{
	int64_t difference = b->revision - a->revision;

	if (!is_gap_of(gap, a, b) || gap->last == difference)
		*gap = (struct revision_gap){.ids = {a->id, b->id}, .settled = difference};
	gap->last = difference;
}

/* gaps: those from m to each member. */
static void compare(struct revision_gap *gaps, const struct observed_member *members,
		    struct observed_member *m, struct story *story)
{
	const struct observed_member *highest = NULL;
	bool had_diverged = observed_has_diverged(m);

	for (const struct observed_member *other = members; other < members + MEMBERS_MAX;
	     other++) {
		if (other == m || !is_comparable(m) || !is_comparable(other) ||
		    other->status->raft_applied_index != m->status->raft_applied_index)
			continue;
		note_gap(&gaps[other - members], m, other);
		if (!highest || other->revision > highest->revision)
			highest = other;
	}
	if (!highest)
		return;
	m->behind = highest->revision > m->revision ? m->behind + 1 : 0;
	m->agreed |= !m->behind;
	if (observed_has_diverged(m) && !had_diverged)
		story_add(story,
			  "%s and %s have both applied index %" PRIu64
			  ", but their revisions are %" PRId64 " and %" PRId64
			  ": they hold different data. Type `why`.",
			  m->name, highest->name, m->status->raft_applied_index, m->revision,
			  highest->revision);
}

/* Under writes, members are polled at different indexes, so their revisions are taken relative to
 * that of one member. */
static void align_revisions(const struct revision_gap *gaps, struct observed_member *members,
			    struct observed_member *base)
{
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		if (is_gap_of(&gaps[i], base, &members[i]) && members[i].id != base->id)
			members[i].compared_revision = base->revision + gaps[i].settled;
	base->compared_revision = base->revision;
}

void revision_check_turn(struct revision_check *check, struct observed_member members[MEMBERS_MAX],
			 struct story *story)
{
	struct observed_member *base = NULL;

	for (unsigned i = 0; i < MEMBERS_MAX; i++) {
		compare(check->gaps[i], members, &members[i], story);
		members[i].compared_revision = 0;
		if (observed_has_diverged(&members[i]) && (!base || !is_comparable(base)))
			base = &members[i];
	}
	if (base)
		align_revisions(check->gaps[base - members], members, base);
}
