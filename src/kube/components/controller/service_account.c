/* The controller gives every Namespace the ServiceAccount `default` (pkg/controller/serviceaccount). */
#include "kube/components/programs.h"

static void sync_account(struct sync *s)
{
	const struct object *ns = map_get(cache_of(s->p, NAMESPACES), s->key);

	if (ns && !ns->deleting && !cache_get(cache_of(s->p, SERVICE_ACCOUNTS), s->key, "default"))
		plan_create(s, SERVICE_ACCOUNTS, meta_new(SERVICE_ACCOUNTS, s->key, "default"))
		    ->accepts = 409;
}

static void changed(struct process *p, const struct object *o, const struct object *, bool gone)
{
	if (o->kind == NAMESPACES || gone)
		queue_add(p, sync_account, gone ? o->ns : o->name, 0);
}

const struct program service_account_controller = {
    .name = "service-account-controller",
    .watches = 1 << NAMESPACES | 1 << SERVICE_ACCOUNTS,
    .changed = changed,
};
