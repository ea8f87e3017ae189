/* What ends because its time is over: calls, connections, requests, processes.  One at a time, the
 * client's limits before the server's.
 */
#include "sim/cluster/private.h"
#include "sim/cluster/logs/messages.h"

int64_t limits_next(const struct world *w)
{
	int64_t next = roster_next_stop(w), notice = pause_next_notice(w),
		retry = watch_client_next_retry(w), call = client_next_limit(w);

	if (notice < next)
		next = notice;
	if (retry < next)
		next = retry;
	if (lease_streams_next_ms(w) < next)
		next = lease_streams_next_ms(w);
	if (call < next)
		next = call;
	for (unsigned i = 0; i < w->nmembers && next > w->now_ms; i++) {
		int64_t limit =
		    member_up(w->members[i]) ? server_next_limit(w->members[i]) : INT64_MAX;
		if (limit < next)
			next = limit;
	}
	return next;
}

/* Clients give up their calls at a member that stands still. */
static void notice_silence(struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++) {
		struct member *m = w->members[i];
		if (pause_notice_ms(m) > w->now_ms)
			continue;
		m->given_up = true;
		client_member_silent(w, m->number);
		return;
	}
}

void limits_run(struct world *w)
{
	if (client_run_limit(w))
		return;
	if (lease_streams_next_ms(w) <= w->now_ms) {
		lease_streams_run_timer(w);
		return;
	}
	if (watch_client_next_retry(w) <= w->now_ms) {
		watch_client_retry(w);
		return;
	}
	for (unsigned i = 0; i < w->nmembers; i++) {
		struct member *m = w->members[i];
		if (member_up(m) && server_next_limit(m) <= w->now_ms) {
			int64_t active[MEMBERS_MAX];
			struct server_env env = roster_env(w, m->number, active);
			if (m->read_until_ms <= w->now_ms)
				log_read_timeout(w, m);
			retry_at_member_limits(w, m);
			server_check_limits(m, &env);
			return;
		}
	}
	if (pause_next_notice(w) <= w->now_ms)
		notice_silence(w);
	else
		process_run_stop(w);
}
