/* The queue of work: what is caused, now or for a later instant, and what members are given to do
 * it.
 */
#include "sim/cluster/private.h"

void sim_queue(struct world *w, struct work k)
{
	vec_push(&w->work, k);
}

void sim_cause_at(struct world *w, enum work_kind kind, unsigned member, uint64_t arg,
		  int64_t due_ms)
{
	vec_push(&w->work, (struct work){.kind = kind,
					 .member = (uint8_t)member,
					 .life = member ? world_member(w, member)->life : 0,
					 .arg = arg,
					 .due_ms = due_ms});
}

static bool is_of_stream(const struct work *k, uint64_t stream)
{
	return k->kind == WORK_EVENT && !k->member && k->delivery->r.watcher == stream;
}

bool watch_client_is_under_way(const struct world *w, uint64_t stream)
{
	for (size_t i = w->work_head; i < w->work.n; i++)
		if (is_of_stream(&w->work.v[i], stream))
			return true;
	for (size_t i = 0; i < w->later.n; i++)
		if (is_of_stream(&w->later.v[i], stream))
			return true;
	return false;
}
