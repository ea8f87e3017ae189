/* Why a lease has not expired, or a watcher gets no events, after a `wait` or a fault (sentences.h). */
#include <inttypes.h>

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

/* Whether the present leader renewed a background command's lease during the command. */
static bool was_renewed(const struct narrator *n, int64_t lease)
{
	if (!why_lease_is_renewed(n->sh, lease))
		return false;
	const struct lease_change *last = why_last_keep_alive(n->account, lease);

	if (!last || last->event <= n->account->command.start_event ||
	    last->member != world_leader(n->w))
		return false;
	const struct member *leader = world_member(n->w, last->member);
	const struct lease *renewed = lessor_find(&leader->lessor, lease);

	/* A leader in a long fsync may leave a lease past its deadline. */
	return renewed && renewed->expiry_ms > server_clock_ms(leader, n->w->now_ms);
}

void tell_renewed_leases(struct narrator *n)
{
	const struct lessor *lessor = &most_applied_member(n->w)->lessor;
	int64_t renewed[CLIENTS_READ];
	size_t count = 0;

	if (!follows_wait_or_fault(n))
		return;
	for (size_t i = 0; i < lessor->leases.n && i < CLIENTS_READ; i++) {
		int64_t lease = lessor->leases.v[i]->id;

		if (was_renewed(n, lease) && !unapplied_expiry_of(n->sh, lease))
			renewed[count++] = lease;
	}
	if (!count)
		return;
	buf_printf(n->out, "Keep-alives restarted the TTL of lease%s ", plural((int64_t)count));
	for (size_t i = 0; i < count && i < NAMED_RESULTS; i++)
		buf_printf(n->out, "%s%" PRIx64, list_separator(i, count), (uint64_t)renewed[i]);
	buf_printf(n->out, "%s, which %s not expired. ", count > NAMED_RESULTS ? " and others" : "",
		   count > 1 ? "have" : "has");
}

/* Kubernetes always has leases, which the user is not waiting for. */
void tell_stopped_countdown(struct narrator *n)
{
	if (!follows_wait_or_fault(n) || kube_is_on(n->w))
		return;
	if (most_applied_member(n->w)->lessor.leases.n &&
	    !unapplied_expiries_find(n->sh, 0, 0).pending.count)
		why_put_expiry_needs_leader(n->out, n->w);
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
