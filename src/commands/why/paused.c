#include "commands/why/paused.h"

#include <inttypes.h>

#include "commands/simulator/interrupt.h"
#include "commands/why/why.h"
#include "sim/cluster/client/obstacle.h"

bool why_job_is_paused(struct buf *out, const struct shell *s, const struct job *j)
{
	const struct paused_client *paused = world_paused_client(s->w, j->command);
	int64_t lease = job_renewed_lease(j);

	if (!paused)
		return false;
	why_put_job_name(out, j);
	buf_puts(out, " has been paused since ");
	time_put_clock(out, paused->since_ms);
	if (lease && lessor_find(&most_applied_member(s->w)->lessor, lease))
		buf_printf(out, ", and does not renew lease %" PRIx64, (uint64_t)lease);
	buf_puts(out, j->has_signal ? ". It has yet to handle a signal. " : ". ");
	return true;
}

bool why_renewer_is_paused(struct buf *out, const struct world *w, int64_t lease)
{
	const struct paused_client *paused = world_paused_renewer(w, lease);

	if (!paused)
		return false;
	buf_printf(out, "Nothing renews lease %" PRIx64 " while its client is paused. ",
		   (uint64_t)lease);
	why_put_resume(out, paused);
	return true;
}

void why_put_resume(struct buf *out, const struct paused_client *paused)
{
	if (paused)
		buf_printf(out, "`resume %s` ends the pause. ", paused->name);
}
