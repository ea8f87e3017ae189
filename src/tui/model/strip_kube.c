/* The strip of a step with Kubernetes, where newer requests begin all the time (strip.h). */
#include <stdio.h>

#include "base/text.h"
#include "kube/components/view.h"
#include "tui/model/stations.h"

static bool writes_object(const struct call *c)
{
	return !c->number && c->arrived && !c->endpoint && c->req->kind == REQ_TXN &&
	       request_is_write(c->req) && kube_noise_of_request(c->req) == KUBE_NO_NOISE;
}

static bool is_new_write_of_kubectl(const struct call *c, uint64_t step_start)
{
	return c->progress.events[STAGE_ARRIVAL] > step_start && strcmp(c->client, "kubectl") == 0;
}

/* kubectl's write of this step comes before the others, and a newer one before an older one. */
static const struct call *better_write(const struct call *best, const struct call *c,
				       uint64_t step_start)
{
	if (!c || !writes_object(c))
		return best;
	if (!best)
		return c;
	if (is_new_write_of_kubectl(c, step_start) != is_new_write_of_kubectl(best, step_start))
		return is_new_write_of_kubectl(c, step_start) ? c : best;
	return c->id > best->id ? c : best;
}

/* NULL if there is none, or if the step has not advanced it. */
static const struct call *object_write_of_step(const struct world *w, uint64_t step_start)
{
	const struct call *best = NULL;

	for (size_t i = 0; i < w->calls.n; i++)
		best = better_write(best, &w->calls.v[i], step_start);
	for (size_t i = 0; i < PAST_WRITES; i++)
		best = better_write(best, w->past_writes.v[i], step_start);
	if (!best || best->state == CALL_OPEN)
		return best;
	return last_event_of_progress(&best->progress, best->done_event) > step_start ? best : NULL;
}

/* The first station is the writer's name. */
static void add_writer(struct strip *s, struct bytes name)
{
	enum { WRITER_MAX = sizeof "replicaset-controller" - 1 };
	scoped(buf) safe = {0};

	text_safe(&safe, name, false);
	size_t n = text_prefix(buf_bytes(&safe), WRITER_MAX - (safe.n > WRITER_MAX)).n;

	snprintf(strip_add(s, "", true)->detail, STRIP_TEXT, "%.*s%s", (int)n, buf_str(&safe),
		 n < safe.n ? "…" : "");
}

/* "WRITE kubectl√ API√ append√ commit√ apply√ ►WATCH◄" */
static void object_write_strip(struct strip *s, const struct call *write)
{
	const struct call_progress *p = &write->progress;
	const struct response *r = write->response;
	bool failed = r && r->error, compare_failed = r && !r->error && !r->txn.succeeded;
	bool is_appended = stage_is_passed(p, STAGE_APPEND),
	     is_committed = stage_is_passed(p, STAGE_COMMIT);

	strip_begin(s, STRIP_KUBE, write->id, "WRITE");
	add_writer(s, kube_short_name(write->client));
	if (write->via_api_server) /* "API server" would push the writer out at 80 columns */
		strip_add(s, "API", true);
	/* A failure is shown at the first stage that the write did not pass. */
	strip_add_kind(s, AT_APPEND, is_appended || failed);
	strip_add_kind(s, AT_COMMIT, failed ? is_appended : is_committed);
	strip_add_kind(s, AT_APPLY, failed ? is_committed : stage_is_passed(p, STAGE_RESULT));
	if (compare_failed)
		strip_add(s, "compare", true);
	else if (failed && created_revision(p))
		strip_add_kind(s, AT_REPLY, true);
	else
		strip_add_kind(s, AT_WATCH, stage_is_passed(p, STAGE_WATCH_EVENT));
	strip_finish(s, failed || compare_failed);
}

void strip_of_kube_step(struct strip *s, struct player *p, const struct touch *t,
			const struct call *call)
{
	const struct world *w = player_world(p);
	const struct call *write = call ? NULL : object_write_of_step(w, player_mark(p).events);

	if (call && call->endpoint && call->endpoint != ADDRESS_E1) {
		strip_of_endpoint(s, w, t, call);
	} else if (call && call->arrived && !call->endpoint) {
		strip_of_call(s, w, call);
	} else if (write) {
		object_write_strip(s, write);
	} else {
		strip_begin(s, STRIP_NONE, 0, "");
		return;
	}
	s->kind = STRIP_KUBE;
}
