/* Answers for the screen and for `show`. */
#include "kube/components/view.h"

#include "kube/apiserver/apiserver.h"
#include "kube/components/programs.h"
#include "kube/machinery/audit.h"
#include "kube/machinery/http.h"
#include "kube/object/key_path.h"

const struct audit_write *kube_write_at(const struct world *w, int64_t revision)
{
	return kube_is_on(w) ? audit_at(kube_plane(w), revision) : NULL;
}

int64_t kube_first_write(const struct world *w)
{
	const struct plane *plane = kube_plane(w);

	return plane && plane->writes.end ? (int64_t)plane->writes.first : INT64_MAX;
}

const char *kube_writer(const struct world *w, const struct row *row)
{
	const struct audit_write *write = kube_write_at(w, row->main);

	return write && write->nrows && bytes_eq(row_key(write->rows[0]), row_key(row))
		   ? write->writer
		   : NULL;
}

bool kube_has_keys(const struct world *w, const char *first, const char *end)
{
	struct row_list found = {0};

	mvcc_range(&world_member(w, world_counters_member(w))->store,
		   (struct key_range){bytes_of(first), bytes_of(end)}, 0, 1, &found);
	vec_free(&found.rows);
	return found.count > 0;
}

const char *kube_sender(const struct world *w, const struct entry *e)
{
	return kube_is_on(w) && e->payload ? audit_caller(kube_plane(w), e->payload->call) : NULL;
}

const char *kube_reason(const struct world *w, int64_t revision)
{
	const struct audit_write *write = kube_write_at(w, revision);

	return write && write->writer ? audit_reason(kube_plane(w), write->call) : NULL;
}

static struct kube_cache_view view_of_cache(const struct process *p, enum kind kind)
{
	const struct apiserver *server = p->state;
	struct kube_cache_view view = {.kind = kind_resource(kind)->kind,
				       .folder = kind_resource(kind)->folder,
				       .watcher = server->cachers[kind].watcher,
				       .oldest = server->cachers[kind].oldest};

	for (size_t i = 0; i < server->subscribers.n; i++)
		view.watches += server->subscribers.v[i].kind == kind &&
				http_find(p->plane, server->subscribers.v[i].x->id);
	return view;
}

bool kube_cache_at(const struct world *w, size_t i, struct kube_cache_view *out)
{
	const struct plane *plane = kube_plane(w);

	for (size_t k = 0; plane && k < plane->processes.n; k++) {
		const struct process *p = &plane->processes.v[k];

		if (p->program != &kube_apiserver || plane_condition(p) == KUBE_DOWN)
			continue;
		if (i < CACHED_KINDS) {
			*out = view_of_cache(p, (enum kind)i);
			return true;
		}
		i -= CACHED_KINDS;
	}
	return false;
}

struct bytes kube_short_name(const char *writer)
{
	if (strncmp(writer, "kube-", strlen("kube-")) != 0)
		return bytes_of(writer);
	writer += strlen("kube-");
	return (struct bytes){writer, strcspn(writer, " ")};
}

const char *kube_kind_of_key(struct bytes key)
{
	struct bytes folder = key_path_of(key).resource;

	for (size_t i = 0; folder.n && resource_at(i); i++)
		if (bytes_is(folder, resource_at(i)->folder))
			return resource_at(i)->kind;
	return NULL;
}

bool kube_has_only_kubelets(const struct world *w)
{
	return kube_is_on(w) && kube_plane(w)->kubelets_only;
}

bool kube_actor_at(const struct world *w, size_t i, struct kube_actor_view *out)
{
	const struct plane *plane = kube_plane(w);

	if (!plane || i + 1 >= plane->processes.n)
		return false;
	const struct process *p = &plane->processes.v[i + 1];

	*out = (struct kube_actor_view){.name = p->name,
					.condition = plane_condition(p),
					.is_controller = p->parent != 0,
					.is_api_server = p->program == &kube_apiserver,
					.is_kubelet = p->program == &kubelet,
					.is_scheduler = p->program == &kube_scheduler,
					.elects = p->program->lease != NULL,
					.leads = p->election.leads,
					.leaving = p->leaving,
					.exit = p->exit};
	if (out->is_api_server)
		apiserver_count_watches(p, &out->watches_served, &out->watches_of_etcd);
	return true;
}

bool kube_node_at(const struct world *w, size_t i, struct kube_node_view *out)
{
	const struct plane *plane = kube_plane(w);

	for (size_t k = 0; plane && k < plane->processes.n; k++) {
		const struct process *p = &plane->processes.v[k];
		if (p->program != &kubelet || p->number != i + 1)
			continue;
		const struct machine *m = p->state;
		*out = (struct kube_node_view){.name = p->host,
					       .powered = !m->off,
					       .kubelet = p->condition,
					       .sandboxes = m->sandboxes.v,
					       .nsandboxes = m->sandboxes.n};
		return true;
	}
	return false;
}
