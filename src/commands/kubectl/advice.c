/* Advisory notes: what a real cluster would do with a command's objects, and this one will not. */
#include "commands/kubectl/output.h"
#include "kube/components/api.h"

void kubectl_find_gaps(struct kubectl *k)
{
	const struct kube_request *r = &k->request;

	if (!kube_ok(k->reply) || r->verb == KUBE_DELETE || !k->target ||
	    r->resource != k->target->resource)
		return;
	/* For `why`, the first item stands for a list. */
	const cJSON *object = k->reply->nitems ? k->reply->items[0].object : k->reply->object;
	boundary_gaps gaps = object ? boundary_find_gaps(r->resource, object) : 0;

	k->gaps_seen |= gaps;
	if (r->dry_run || !r->body)
		return;
	if (r->verb == KUBE_PATCH && !tree_get(r->body, "spec"))
		gaps &= ~boundary_find_gaps(r->resource, k->target->object);
	k->gaps_written |= gaps;
}

/* Backup exercises start by inspecting the static Pods of a kubeadm cluster. */
static bool wants_static_pod(const struct kubectl *k)
{
	if (strcmp(kubectl_namespace(k), "kube-system") != 0)
		return false;
	for (size_t i = 0; i < k->nargs; i++)
		if (strstr(k->args[i], "etcd") || strstr(k->args[i], "kube-apiserver"))
			return true;
	return false;
}

void kubectl_put_advice(struct kubectl *k, struct buf *out)
{
	struct buf *all = kubectl_buf(k);
	bool timed_out = k->failures && k->is_met;

	if (k->has_unread_text)
		buf_puts(out, "note: text after the end of a document was ignored; in a file, "
			      "`---` lines separate documents\n");
	if (!kube_is_on(k->w))
		return;
	boundary_put_notes(all, k->gaps_seen | k->gaps_written);
	kube_set_last_advice(k->w, all->n ? all->p : NULL);
	if (output_is(k, "") || k->failures) /* other formats are for programs */
		boundary_put_notes(out, timed_out ? k->gaps_seen : k->gaps_written);
	if (k->failures && wants_static_pod(k))
		buf_puts(
		    out,
		    "note: etcd and the API server are not Pods here: see `member list`, "
		    "`show kube`\n"
		    "note: to restore: `kill` all members, `etcdutl snapshot restore`, `start S1 "
		    "--data-dir=DIR`\n");
}
