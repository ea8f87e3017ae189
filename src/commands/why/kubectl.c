/* Why kubectl has failed: what the API server's answer means in terms of etcd. */
#include "commands/why/vacancy.h"
#include "commands/why/why.h"
#include "sim/endpoints/events/events.h"

#define OUTCOME "A write may still succeed. "

static const char *const meanings[CAUSE_KIND_COUNT] = {
    [CAUSE_INTERRUPTED] = "The command was still waiting when it was interrupted. ",
    [CAUSE_NO_API_SERVER] =
	"No API server is running, so nothing reached etcd. `show kube` lists the components. ",
    [CAUSE_API_SERVER_EXITED] = "The API server exited during the request. " OUTCOME,
    [CAUSE_API_TIMEOUT] = "The API server or etcd did not respond in time. " OUTCOME,
    [CAUSE_CONDITION_TIMEOUT] = "Only the wait timed out; earlier writes remain in effect. ",
    [CAUSE_CONFLICT] = "The stored object does not match the request's resourceVersion or "
		       "precondition. Read it again and reapply your change.",
    [CAUSE_VERSION_EXPIRED] = "That revision is no longer kept. List again, and continue from the "
			      "list's resourceVersion.",
    [CAUSE_NOT_SIMULATED] = "This is a limit of etcdscope, not an error of Kubernetes. "
			    "etcdscope-serve(1) shows how to run a real control plane.",
    [CAUSE_OBJECT_EXISTS] = "A create requires mod_revision 0, but the key exists. `kubectl apply` "
			    "updates an existing object.",
    [CAUSE_NO_OBJECT] = "etcd has no key of that name. `kubectl get TYPE -A` shows all namespaces.",
    [CAUSE_INVALID_OBJECT] =
	"The object failed the API server's validation and was not written to etcd.",
    [CAUSE_BAD_REQUEST] = "The API server could not parse this request, and wrote nothing to etcd.",
};

static const char *const storage_errors[KUBE_STORAGE_ERRORS] = {
    [KUBE_STORAGE_NO_SPACE] =
	"etcd is over its quota and rejects puts; even deleting a Pod starts with a put. Compact "
	"with --physical, defrag, and disarm the alarm.",
    [KUBE_STORAGE_NO_LEASE] = "The API server reuses one lease for a minute of Events, and etcd no "
			      "longer has it. Restart the API server.",
    [KUBE_STORAGE_FUTURE_VERSION] = "The store of this resource has not reached that revision. Use "
				    "a resourceVersion only with the resource that it came from.",
    [KUBE_STORAGE_NO_ENCRYPTION] =
	"The value is encrypted, and the API server does not have its key.",
    [KUBE_STORAGE_NO_PROVIDER] = "No configured encryption provider can read this value. Keep the "
				 "old provider, or identity, until all objects are rewritten.",
    [KUBE_STORAGE_NO_KEY] = "The value is encrypted with a key that the EncryptionConfiguration "
			    "lacks. Add the old key again, after the new one.",
    [KUBE_STORAGE_WRONG_SECRET] =
	"The encryption key has the right name but a different secret, or the value is corrupt.",
};

/* The store that the API server's latest request for kubectl was waiting for, and what held it. */
static bool put_awaited_store(struct buf *out, const struct shell *s)
{
	const struct call *failure = s->account.failures[0];
	const struct call *open = account_open_request(&s->account, s->w);
	bool has_failed =
	    failure && !failure->command && failure->start_ms >= s->account.command.start_ms;

	if (!open && !has_failed)
		return false;
	const struct call *c = open ? open : failure;
	struct obstacle obstacle = open ? call_obstacle(s->w, c) : c->obstacle;

	if (!obstacle.kind || !s->account.command.start.program)
		return false;
	buf_printf(out, "The API server was waiting for %s. ",
		   c->endpoint == ADDRESS_E1 ? "E1, the etcd for Events"
		   : c->endpoint	     ? address_name(c->endpoint)
					     : "the etcd cluster");
	why_put_obstacle(out, s->w, obstacle, open ? PRESENT : PAST);
	why_put_faults(out, &s->account, obstacle);
	if (request_is_write(c->req))
		buf_puts(out, OUTCOME);
	return true;
}

bool why_kubectl(struct buf *out, const struct shell *s, const struct error_cause *cause)
{
	const struct member *events = events_etcd_member(s->w);
	bool was_waiting =
	    cause->kind == CAUSE_INTERRUPTED || cause->kind == CAUSE_CONDITION_TIMEOUT;

	if (put_awaited_store(out, s))
		return true;
	if (was_waiting && why_put_awaited_leader(out, s->w, cause, meanings[cause->kind]))
		return false;
	if (cause->storage == KUBE_STORAGE_NO_SPACE && events &&
	    alarms_have(&events->alarms, ALARM_NO_SPACE))
		why_put_full_events_etcd(out);
	else if (cause->storage)
		buf_puts(out, storage_errors[cause->storage]);
	if (cause->storage || cause->kind == CAUSE_INTERRUPTED)
		return false;
	if (cause->kind == CAUSE_NO_API_SERVER && events && events->condition != MEMBER_UP)
		buf_puts(out, API_SERVER_NEEDS_E1 " ");
	buf_puts(
	    out,
	    meanings[cause->kind]
		? meanings[cause->kind]
		: "`show writes` lists the writes, and `kubectl VERB --help` lists the options. ");
	if (cause->kind < CAUSE_NO_API_SERVER || cause->kind > CAUSE_API_INTERNAL)
		return false;
	why_put_faults(out, &s->account, (struct obstacle){0});
	return true;
}
