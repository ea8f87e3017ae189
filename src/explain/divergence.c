#include "explain/divergence.h"

#include <inttypes.h>

#include "base/die.h"

static size_t group_size(const struct divergence *d, int64_t group)
{
	size_t size = 0;

	for (size_t i = 0; i < d->n; i++)
		size += d->members[i].group == group;
	return size;
}

static bool ends_group(const struct divergence *d, size_t i)
{
	return i + 1 == d->n || d->members[i + 1].group != d->members[i].group;
}

static size_t place_of(const struct divergence *d, struct diverged_member member)
{
	for (size_t i = d->n; i > 0; i--)
		if (d->members[i - 1].group == member.group)
			return i;
	size_t at = 0;
	while (at < d->n && d->members[at].revision >= member.revision)
		at += group_size(d, d->members[at].group);
	return at;
}

void divergence_add(struct divergence *d, struct diverged_member member)
{
	size_t at = place_of(d, member);

	check_that(d->n < DIVERGENCE_MEMBERS_MAX);
	memmove(d->members + at + 1, d->members + at, (d->n++ - at) * sizeof *d->members);
	d->members[at] = member;
}

void divergence_put_groups(struct buf *out, const struct divergence *d)
{
	const char *unit = "revision ";

	for (size_t i = 0; i < d->n; i++) {
		const struct diverged_member *m = &d->members[i];
		buf_puts(out, m->name);
		if (ends_group(d, i) || m[1].revision != m->revision) {
			buf_printf(out, " at %s%" PRId64, unit, m->revision);
			unit = "";
		}
		if (i + 1 < d->n)
			buf_puts(out, ends_group(d, i) ? "; " : ", ");
	}
}

static bool is_in_majority(const struct divergence *d, size_t i)
{
	return group_size(d, d->members[i].group) > d->n / 2;
}

void divergence_put_risk(struct buf *out, const struct divergence *d)
{
	int64_t majority_revision = 0;
	size_t ahead = 0;

	for (size_t i = 0; i < d->n; i++)
		if (is_in_majority(d, i) && d->members[i].revision > majority_revision)
			majority_revision = d->members[i].revision;
	if (!majority_revision) {
		buf_puts(out, "No majority of these members agrees, and each group may hold writes "
			      "that the others lack.");
		return;
	}
	for (size_t i = 0; i < d->n; i++)
		if (d->members[i].revision > majority_revision)
			buf_printf(out, "%s%s", ahead++ ? ", " : "", d->members[i].name);
	if (ahead)
		buf_printf(out,
			   " %s ahead of the majority, and may hold writes that the others lack.",
			   ahead == 1 ? "is" : "are");
	else
		buf_puts(
		    out,
		    "The minority is not ahead, but may still have values that the others lack.");
}
