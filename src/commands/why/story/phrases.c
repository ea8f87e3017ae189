/* Phrases that several parts of the narrative use. */
#include <inttypes.h>

#include "commands/why/story/sentences.h"

void put_member_list(struct buf *out, unsigned members)
{
	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		unsigned rest = members >> i >> 1;

		if (members >> i & 1)
			buf_printf(out, "S%u%s", i,
				   !rest	       ? ""
				   : rest & (rest - 1) ? ", "
						       : " and ");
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
