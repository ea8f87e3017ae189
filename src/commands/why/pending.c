/* What is waiting or silent now, without any error: background commands and watchers. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/why/paused.h"
#include "commands/why/vacancy.h"
#include "commands/why/why.h"
#include "shell/interpreter/job.h"
#include "shell/interpreter/timed_fault.h"

enum { LINES_MAX = 6 };

static void put_timed_fault(struct buf *out, const struct job *j)
{
	timed_fault_put_command(out, j);
	buf_puts(out, " is due at ");
	time_put_clock(out, j->until_ms);
	if (j->number)
		buf_printf(out, ", unless you type `interrupt r%" PRIu64 "`", j->number);
	buf_puts(out, ". ");
}

bool why_job_waits(struct buf *out, const struct shell *s, const struct job *j)
{
	struct obstacle obstacle = why_job_obstacle(s, j);

	if (job_is_timed_fault(j)) {
		put_timed_fault(out, j);
		return true;
	}
	if (world_paused_client(s->w, j->command))
		return why_lock_waits(out, s, j) || why_job_is_paused(out, s, j);
	if (!obstacle.kind) {
		bool told = why_keep_alive_is_denied(out, s, j) || why_lock_waits(out, s, j);

		return why_keep_alive_is_held(out, s, j) || told;
	}
	why_put_job_name(out, j);
	buf_puts(out, " is waiting for a response. ");
	if (obstacle.forward == FORWARD_LOST && retry_is_safe(why_open_call(s, j)->req)) {
		obstacle.forward = FORWARD_PENDING; /* this client will send it again */
		return why_put_obstacle(out, s->w, obstacle, PAST);
	}
	why_put_obstacle(out, s->w, obstacle, PRESENT);
	return true;
}

/* The client's library gives up a lease when no keep-alive has been answered for its TTL. */
static bool put_abandoned_lease(struct buf *out, const struct shell *s)
{
	const struct call *newest = s->account.failures[0];

	if (!newest || newest->req->kind != REQ_LEASE_KEEP_ALIVE ||
	    newest->ending != ENDED_BY_DEADLINE ||
	    why_lease_is_renewed(s, newest->req->keep_alive.id))
		return false;
	for (size_t i = 0; i < s->bg.n; i++)
		if (s->bg.v[i]->command == newest->command)
			return false;
	const struct lease_change *revoke =
	    lease_history_end(&s->account.leases, newest->req->keep_alive.id, 0).revoke;

	if (revoke && revoke->event > s->account.command.start_event)
		return false; /* the narrative tells its end */
	if (!why_put_lease_end(out, &s->account, newest->req->keep_alive.id, 0))
		why_put_unrenewed_lease(out, s, newest->req->keep_alive.id, newest->command);
	return true;
}

static unsigned end_line(struct buf *out, bool has_text)
{
	if (has_text)
		why_end_line(out);
	return has_text;
}

bool why_put_own_exit(struct buf *out, const struct member *m)
{
	if (!m->failure || m->condition != MEMBER_DOWN)
		return false;
	buf_printf(out, "S%u exited by itself: ", m->number);
	text_safe(out, bytes_of(m->failure), false);
	buf_puts(out, "\n`why` followed by that text looks up the cause and the fix.");
	return true;
}

static bool put_unexplained_exit(struct buf *out, const struct shell *s, const struct member *m)
{
	bool is_explained =
	    m->refusal && s->explanation.is_error && shell_last_error(s).cause.member == m->number;

	return !is_explained && why_put_own_exit(out, m);
}

bool why_pending(struct buf *out, const struct shell *s)
{
	bool is_explained =
	    s->last_error.n ||
	    (s->explanation.subject.n && s->explanation.command >= s->account.command.start.number);
	/* The narrative tells of a lease that was given up during the last command. */
	bool is_older = s->account.failures[0] &&
			s->account.failures[0]->done_event <= s->account.command.start_event;
	unsigned lines = end_line(out, !is_explained && is_older && put_abandoned_lease(out, s));

	for (unsigned i = 1; i <= s->w->nmembers; i++)
		lines += end_line(out, put_unexplained_exit(out, s, world_member(s->w, i)));
	for (size_t i = s->bg.n; i > 0 && lines < LINES_MAX; i--) {
		const struct job *j = s->bg.v[i - 1];

		if (j->number || job_is_timed_fault(j) ||
		    (j->text.n && world_paused_client(s->w, j->command)))
			lines += end_line(out, why_job_waits(out, s, j) ||
						   why_kubectl_waits(out, s->w, j));
	}
	for (size_t i = s->w->watches.n; i > 0 && lines < LINES_MAX; i--) {
		const struct watch_client *k = &s->w->watches.v[i - 1];

		if (!k->gone && !k->actor && k->state != WATCH_IS_CANCELED)
			lines += end_line(out, why_watcher_is_silent(out, s, k));
	}
	return lines + end_line(out, why_put_held_api_server(out, s)) > 0;
}
