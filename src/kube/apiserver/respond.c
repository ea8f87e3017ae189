/* The server's answers, in its own words (k8s.io/apimachinery: pkg/api/errors). */
#include "kube/apiserver/private.h"

void respond(struct process *p, const struct operation *op, struct answer a)
{
	if (!a.reply.reason)
		a.reply.reason = a.reply.message = "";
	if (a.object)
		a.reply.object = a.object->tree;
	http_answer(p->plane, op->x->id, plane_keep(p, &a, sizeof a));
}

void respond_object(struct process *p, const struct operation *op, int code, const struct object *o)
{
	if (o)
		respond(
		    p, op,
		    (struct answer){.reply = {.code = code, .revision = o->revision}, .object = o});
	else
		respond_not_found(p, op);
}

void respond_storage_error(struct process *p, const struct operation *op,
			   enum kube_storage_error cause, int code, const char *reason,
			   const char *message)
{
	struct kube_reply reply = {
	    .code = code, .storage = cause, .reason = reason, .message = message};

	respond(p, op, (struct answer){.reply = reply});
}

void respond_status(struct process *p, const struct operation *op, int code, const char *reason,
		    const char *message)
{
	respond_storage_error(p, op, KUBE_STORAGE_OK, code, reason, message);
}

const char *respond_subject(const struct process *p, const struct operation *op)
{
	scoped(buf) plural = {0};

	resource_put_plural(&plural, op->request->resource);
	return plane_text(p, "%s%s \"%s\"", buf_str(&plural),
			  op->request->subresource == KUBE_BINDING ? "/binding" : "", op->name);
}

void respond_not_found(struct process *p, const struct operation *op)
{
	respond_status(p, op, 404, "NotFound",
		       plane_text(p, "%s not found", respond_subject(p, op)));
}

void respond_conflict(struct process *p, const struct operation *op, const char *why)
{
	respond_status(
	    p, op, 409, "Conflict",
	    plane_text(p, "Operation cannot be fulfilled on %s: %s", respond_subject(p, op), why));
}

void respond_forbidden(struct process *p, const struct operation *op, const char *why)
{
	respond_status(p, op, 403, "Forbidden",
		       plane_text(p, "%s is forbidden: %s", respond_subject(p, op), why));
}

static enum kube_storage_error storage_error_of(enum error e)
{
	if (e == ERR_NO_SPACE)
		return KUBE_STORAGE_NO_SPACE;
	return e == ERR_LEASE_NOT_FOUND ? KUBE_STORAGE_NO_LEASE : KUBE_STORAGE_OK;
}

void respond_etcd_error(struct process *p, const struct operation *op)
{
	enum error e = op->response->error;

	if (e == ERR_COMPACTED)
		respond_status(p, op, 410, "Expired",
			       "The resourceVersion for the provided list is too old.");
	else if (e == ERR_DEADLINE || e == ERR_CANCELED)
		respond_status(p, op, 504, "Timeout",
			       "Timeout: request did not complete within requested timeout - "
			       "context deadline exceeded");
	else if (op->kind == NAMESPACES && op->request->verb == KUBE_DELETE)
		respond_storage_error(p, op, storage_error_of(e), 500, "InternalError",
				      plane_text(p, "Internal error occurred: %s", error_text(e)));
	else
		respond_storage_error(p, op, storage_error_of(e), 500, "", error_text(e));
}
