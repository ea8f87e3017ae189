#include "tui/model/request_path.h"

#include <string.h>

#include "etcd/api/request.h"
#include "kube/components/view.h"

enum { RECORDS_SEARCHED = 4096 };

static bool writes_object(const struct trace_record *r)
{
	const struct request *request = r->request.req;
	bool typed = r->request.number != 0;

	return !typed && r->request.client && request->kind == REQ_TXN &&
	       request_is_write(request) && kube_noise_of_request(request) == KUBE_NO_NOISE;
}

/* The number of the request's record; the trace's end if there is none. */
static uint64_t find_request(const struct trace *t, uint64_t step_start, const struct call *call)
{
	uint64_t found = t->end;

	for (uint64_t i = t->end; i-- > t->first && t->end - i <= RECORDS_SEARCHED;) {
		const struct trace_record *r = trace_get(t, i);

		if (i < step_start && found != t->end)
			break;
		if (r->kind != TRACE_REQUEST || r->endpoint ||
		    !(call ? r->request.call == call->id : writes_object(r)))
			continue;
		if (call || strcmp(r->request.client, "kubectl") == 0)
			return i;
		if (found == t->end)
			found = i;
	}
	return found;
}

static bool is_failed_compare(const struct response *r)
{
	return !r->error && r->kind == REQ_TXN && !r->txn.succeeded;
}

/* After a change of leader, the entry that is committed at the path's index may be another one. */
static bool concerns_path(const struct recent *recent, const struct path *path,
			  const struct trace_record *r)
{
	if (r->kind != TRACE_COMMIT && r->kind != TRACE_APPLY)
		return r->kind != TRACE_ROLE;

	const struct made *made = recent_entry(recent, path->index);

	return !made || made->call == path->call || !path->index;
}

bool request_path_read(struct request_path *out, struct player *p, const struct call *call)
{
	const struct trace *t = player_trace(p);
	uint64_t first = t ? find_request(t, player_mark(p).ntrace, call) : 0;

	if (!t || first == t->end)
		return false;
	uint64_t id = trace_get(t, first)->request.call;

	*out = (struct request_path){.client = trace_get(t, first)->request.client};
	for (uint64_t i = first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);
		struct path next = out->path;

		path_read(&next, r);
		if (next.call == id && concerns_path(player_recent(p), &next, r))
			out->path = next;
		if (r->kind == TRACE_REPLY && r->reply.call == id)
			out->compare_failed = is_failed_compare(r->reply.response);
	}
	return call || out->path.open || out->path.event > player_mark(p).events;
}

void path_without_routine(struct path *out, struct player *p)
{
	const struct trace *t = player_trace(p);
	uint64_t step_start = player_mark(p).ntrace;

	*out = (struct path){0};
	if (!t)
		return;
	for (uint64_t i = step_start > t->first ? step_start : t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->kind != TRACE_REQUEST || (r->request.req->kind != REQ_LEASE_KEEP_ALIVE &&
						 r->request.req->kind != REQ_RANGE))
			path_read(out, r);
	}
}
