#include "session/script/unknown_lease.h"

#include "commands/why/why.h"

/* A keep-alive and a time-to-live request report a missing lease without an error. */
static bool found_no_lease(const struct call *c)
{
	if (!c || !c->response)
		return false;
	if (c->response->error)
		return c->response->error == ERR_LEASE_NOT_FOUND;
	if (c->req->kind == REQ_LEASE_KEEP_ALIVE)
		return c->response->keep_alive.ttl <= 0;
	return c->req->kind == REQ_LEASE_TIME_TO_LIVE && !c->response->time_to_live.granted_ttl;
}

void unknown_lease_note(struct line_reader *r, const struct shell *sh)
{
	const struct account *a = &sh->account;

	if (!r->pasted.fronted || r->note.lease || a->command.start.row != r->command.row)
		return;
	const struct call *c = account_request(a, sh->w);

	if (!found_no_lease(c))
		return;
	struct question q = why_question(sh, c);
	int64_t lease = why_missing_lease(&q);

	if (lease_history_end(&a->leases, lease, 0).revoke)
		return;
	r->note.lease = lease;
	r->note.lease_line = r->line;
}
