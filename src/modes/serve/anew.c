/* The cluster goes on from its past, or is a new one; its clients cannot go back with it.
 *
 * A client that knows revision 90 of a store that is now at 50 would miss the next 40 changes, and
 * no error would tell it.  So all connections are closed, puts raise the revision above 90, and the
 * store is compacted there.  Clients come back, hear "compacted", and list again.  That is what
 * restoring a snapshot with --bump-revision and --mark-compacted does.
 */
#include <inttypes.h>

#include "modes/serve/activity/narrate.h"

#define RAISING_KEY "/etcdscope/raise-revision"

enum { PUTS_AT_ONCE = 256 };

void anew_drop_clients(struct serving *sv)
{
	ports_close(sv);
	for (struct stream *s; (s = list_take(&sv->net.traffic.inbox));)
		exchange_free(s->exchange);
	tokens_clear(&sv->tokens);
}

void anew_end_leftovers(struct serving *sv)
{
	const struct world *w = serving_world(sv);
	id_list open = {0};

	sv->feed.heard_events = w->events;
	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].outside && w->calls.v[i].state == CALL_OPEN)
			vec_push(&open, w->calls.v[i].number);
	for (size_t i = 0; i < open.n; i++)
		feed_printf(&sv->feed, "interrupt r%" PRIu64, open.v[i]);
	for (uint32_t number = 1; number <= w->watches.n; number++)
		if (world_watch(w, number)->outside && !world_watch(w, number)->gone)
			feed_printf(&sv->feed, "unwatch w%" PRIu32, number);
	vec_free(&open);
}

void anew_set_lease_ids(struct serving *sv)
{
	feed_printf(&sv->feed, "set lease-ids %s",
		    sv->options.lease_ids ? sv->options.lease_ids : "member");
}

void anew_begin(struct serving *sv)
{
	anew_drop_clients(sv);
	anew_end_leftovers(sv);
	if (!sv->chose_lease_ids)
		anew_set_lease_ids(sv);
	narrate_restart(sv);
	vec_free(&sv->cuts);
	sv->raising = (struct raising){.phase = sv->told_revision ? RAISE_PUT : RAISE_NOT};
}

void anew_answered(struct serving *sv, const struct answer *a)
{
	struct raising *r = &sv->raising;

	if (!r->open || a->number < r->first)
		return;
	r->open--;
	if (a->response->error)
		r->error = a->response->error;
	else if (a->response->header.revision > r->revision)
		r->revision = a->response->header.revision;
}

static void send_some(struct serving *sv, unsigned leader, struct request r, int64_t n)
{
	struct sender from = {.name = "etcdscope", .member = leader};

	if (world_member(serving_world(sv), leader)->auth.enabled)
		buf_puts(&from.user, "root");
	sv->raising.first = serving_world(sv)->next_number;
	do
		feed_request(&sv->feed, &from, &r);
	while (++sv->raising.open < PUTS_AT_ONCE && --n > 0);
	buf_free(&from.user);
}

static void end_raising(struct serving *sv)
{
	const struct raising *r = &sv->raising;

	if (r->error)
		buf_printf(&sv->told,
			   "The revision could not be raised (%s): restart the clients, or they "
			   "may miss changes.\n",
			   error_text(r->error));
	else
		buf_printf(&sv->told,
			   "The store is compacted at revision %" PRId64
			   ": clients must reconnect and list again.\n",
			   r->revision);
	sv->raising = (struct raising){0};
}

bool anew_raise(struct serving *sv)
{
	const struct world *w = serving_world(sv);
	struct raising *r = &sv->raising;
	unsigned leader = r->phase && !r->open ? world_leader(w) : 0;

	if (!leader)
		return false;
	if (r->error && rpc_status_of(r->error).code == RPC_UNAVAILABLE) {
		*r = (struct raising){.phase = RAISE_PUT}; /* again, when the fault is over */
		return false;
	}
	if (r->error || r->phase == RAISE_COMPACT) {
		end_raising(sv);
	} else if (r->revision <= sv->told_revision) {
		send_some(sv, leader,
			  (struct request){.kind = REQ_PUT, .put.key = BYTES(RAISING_KEY)},
			  sv->told_revision + 1 - world_member(w, leader)->store.current_rev);
	} else if (r->phase == RAISE_PUT) {
		r->phase = RAISE_DELETE;
		send_some(
		    sv, leader,
		    (struct request){.kind = REQ_DELETE_RANGE, .del.range.key = BYTES(RAISING_KEY)},
		    1);
	} else {
		r->phase = RAISE_COMPACT;
		send_some(
		    sv, leader,
		    (struct request){.kind = REQ_COMPACTION, .compaction.revision = r->revision},
		    1);
	}
	return true;
}
