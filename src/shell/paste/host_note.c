/* The note on a container or host before etcdctl (paste.h). */
#include "shell/paste/private.h"

void pasted_warn_of_host(struct bytes text, bool *is_said, struct buf *out)
{
	struct bytes starter = {0};
	unsigned member = 0;

	if (*is_said || !bytes_find(text, BYTES("etcdctl")))
		return;
	for (struct bytes w = pasted_next_word(&text); w.n; w = pasted_next_word(&text)) {
		if (!starter.n && !pasted_is_starter(w) &&
		    (pasted_is_etcdctl(w) || pasted_names_command(w)))
			return;
		if (!bytes_find(w, BYTES("etcdctl")) || pasted_is_assignment(w)) {
			starter = !starter.n && pasted_runs_elsewhere(w) ? w : starter;
			member = starter.n && !member ? pasted_member_number(w) : member;
		} else if (starter.n) {
			buf_printf(out,
				   "%snote: the container or host after %.*s is ignored: to ask "
				   "one member, add --endpoints=S%u",
				   out->n ? ". " : "", (int)starter.n, starter.p,
				   member ? member : 1);
			*is_said = true;
			return;
		}
	}
}
