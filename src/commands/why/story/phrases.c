/* Phrases that several parts of the narrative use. */
#include <inttypes.h>

#include "commands/why/story/sentences.h"

void put_member_list(struct buf *out, unsigned members)
{
	size_t count = (size_t)__builtin_popcount(members >> 1), listed = 0;

	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		if (!(members >> i & 1))
			continue;
		buf_printf(out, "%sS%u", list_separator(listed, count), i);
		listed++;
	}
}

/* Only members have a Raft log. */
void put_commit(struct buf *out, const struct call *c)
{
	if (c->progress.index)
		buf_printf(out, "Entry %" PRIu64 " was committed", c->progress.index);
	else
		buf_printf(out, "The write was accepted by %s", address_name(call_address(c)));
}

const char *list_separator(size_t i, size_t count)
{
	if (i == 0)
		return "";
	return i + 1 == count ? " and " : ", ";
}
