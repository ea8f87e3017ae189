#include "commands/simulator/name_list.h"

#include "base/split.h"

bool follower_is_distinct(struct shell *s, struct job *j, const struct bytes *lists, size_t n)
{
	unsigned follower = command_member(s->w, BYTES("follower"));
	size_t mentions = 0;
	bool by_role = false;

	for (size_t i = 0; follower && i < n; i++) {
		for (struct bytes list = lists[i], name; bytes_split(&list, ',', &name);) {
			by_role |= bytes_is(name, "follower");
			mentions += command_member(s->w, name) == follower;
		}
	}
	if (!by_role || mentions == 1)
		return true;
	return command_refuse(
	    s, j,
	    "follower means S%u, which is already listed: name the members as S1, S2 and so on",
	    follower);
}
