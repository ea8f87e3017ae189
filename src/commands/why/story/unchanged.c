/* Why a lease has not expired, or a watcher gets no events, after a `wait` or a fault (sentences.h). */
#include "commands/simulator/rows.h"
#include "commands/why/story/sentences.h"
#include "commands/why/unapplied_expiry.h"
#include "kube/components/api.h"
#include "shell/interpreter/table.h"
#include "sim/cluster/client/obstacle.h"

/* `why` has its own list of what is held up. */
static bool follows_wait_or_fault(const struct narrator *n)
{
	const struct command_row *row = n->account->command.start.row;

	return !n->is_for_why && (row == &cmd_wait || row->group == GROUP_FAULTS);
}

/* ---- leases ---- */

static bool was_renewed(const struct account *a, int64_t lease)
{
	const struct lease_change *c = a->leases.newest;

	for (; c && c->event > a->command.start_event; c = c->previous)
		if (c->kind == LEASE_CHANGE_KEEP_ALIVE && c->lease == lease)
			return true;
	return false;
}

void tell_renewed_leases(struct narrator *n)
{
	const struct lessor *lessor = &most_applied_member(n->w)->lessor;
	size_t named = 0;

	if (!follows_wait_or_fault(n))
		return;
	for (size_t i = 0; i < lessor->leases.n && i < CLIENTS_READ && named < NAMED_RESULTS; i++) {
		const struct lease *lease = lessor->leases.v[i];

		if (was_renewed(n->account, lease->id) && !unapplied_expiry_of(n->sh, lease->id) &&
		    why_put_kept_alive(n->out, n->sh, lease))
			named += narrator_offer(n);
	}
	if (named)
		buf_puts(n->out, "Each keep-alive restarts the TTL. ");
}

/* One lease stands for all.  Kubernetes always has leases, which the user is not waiting for. */
void tell_stopped_countdown(struct narrator *n)
{
	const struct lessor *lessor = &most_applied_member(n->w)->lessor;

	if (!follows_wait_or_fault(n) || !lessor->leases.n || kube_is_on(n->w))
		return;
	int64_t lease = lessor->leases.v[lessor->leases.n - 1]->id;

	if (!world_leader(n->w) && !unapplied_expiry_of(n->sh, lease))
		why_put_stopped_countdown(n->out, lease);
}

/* ---- watchers ---- */

/* A watcher that the user has dropped is not news after a fault. */
static bool is_worth_telling(const struct narrator *n, const struct watch_client *k)
{
	const struct command_start *start = &n->account->command.start;

	if (k->gone || k->actor || k->number == start->watcher ||
	    k->number == n->told.silent_watcher)
		return false;
	return k->state != WATCH_IS_CUT || start->row == &cmd_wait;
}

void tell_lost_connections(struct narrator *n)
{
	const struct watch_client *last = NULL;
	size_t named = 0;

	if (!follows_wait_or_fault(n))
		return;
	for (size_t i = 0; i < n->w->watches.n && i < CLIENTS_READ && named < NAMED_RESULTS; i++) {
		const struct watch_client *k = &n->w->watches.v[i];

		if (is_worth_telling(n, k) && why_put_lost_connection(n->out, n->sh, k) &&
		    narrator_offer(n)) {
			last = k;
			named++;
		}
	}
	if (last && n->account->command.start.row == &cmd_wait) /* a fault is itself the cause */
		why_put_reconnection(n->out, n->sh, last);
}
