/* kube-apiserver.  How it serves requests stands in src/kube/apiserver; here is what it writes by itself:
 * the system's namespaces, the Service `kubernetes`, and two signs of life every 10 s.  One is a Lease
 * object.  The other is a key under masterleases/ with a new lease of etcd each time; the keys that
 * exist there become the Endpoints of that Service.  A server deletes its key when it ends in good
 * order, and when it finds it at its start.
 */
#include "kube/apiserver/apiserver.h"
#include "kube/components/programs.h"
#include "kube/machinery/heartbeat.h"
#include "kube/machinery/process.h"
#include "sim/cluster/client/endpoint.h"

enum { PERIOD_MS = 10000, NOT_READY_MS = 100, SECURE_PORT = 6443, LEAK_US = 60000000 };

static const struct map *cached(const struct process *p, enum kind kind)
{
	return ((const struct apiserver *)p->state)->cachers[kind].objects;
}

static void renew_identity(struct sync *s)
{
	static const char *const names[] = {"apiserver-wlv32tlttr4jl3gtroqexyxapa",
					    "apiserver-k4qzr6xw2mhd5c7vjnbe3ytf6u",
					    "apiserver-p7dn2gsuy5ber4xmc6hwz3ojla"};
	struct process *p = s->p;
	const char *name = names[p->number - 1];
	cJSON *lease =
	    with_texts(meta_new(LEASES, "kube-system", name),
		       "metadata.labels[apiserver.kubernetes.io/identity]", "kube-apiserver",
		       "metadata.labels[kubernetes.io/hostname]", p->host);

	tree_set_textf(lease, "spec.holderIdentity", "%s_%s", name,
		       (const char *)note_get(p, "identity", ""));
	tree_set_int(lease, "spec.leaseDurationSeconds", 3600);
	plan_heartbeat(s, lease);
	queue_timer(p, renew_identity, s->key, PERIOD_MS);
}

/* ---- the Service `kubernetes` ---- */

static cJSON *add_port(cJSON *tree, const char *path, int number)
{
	cJSON *port = tree_append(tree, path, new_texts("name", "https", "protocol", "TCP"));

	tree_set_int(port, "port", number);
	return port;
}

static void publish(struct sync *s, enum kind kind, cJSON *body, const char *path)
{
	const struct object *o = cache_get(cached(s->p, kind), "default", "kubernetes");

	if (!o)
		plan_create(s, kind, body)->accepts = ANY_STATUS;
	else if (!tree_equal(tree_get(o->tree, path), tree_get(body, path)))
		plan_update(s, o, KUBE_WHOLE, body)->accepts = ANY_STATUS;
	else
		cJSON_Delete(body);
}

static void publish_servers(struct sync *s, const struct step *, const struct answer *a)
{
	if (!a->objects && !(kube_ok(&a->reply) && s->p->leaving))
		return;
	cJSON *endpoints =
	    with_texts(meta_new(ENDPOINTS, "default", "kubernetes"),
		       "metadata.labels[endpointslice.kubernetes.io/skip-mirror]", "true");
	cJSON *slice = with_texts(meta_new(ENDPOINT_SLICES, "default", "kubernetes"),
				  "metadata.labels[kubernetes.io/service-name]", "kubernetes",
				  "addressType", "IPv4");
	cJSON *subset = tree_append(endpoints, "subsets", cJSON_CreateObject());

	cache_each (server, a->objects, "") {
		cJSON *endpoint = tree_append(slice, "endpoints", cJSON_CreateObject());
		tree_append(endpoint, "addresses", cJSON_CreateString(server->name));
		tree_set_bool(endpoint, "conditions.ready", true);
		tree_append(subset, "addresses", new_texts("ip", server->name));
	}
	add_port(subset, "ports", SECURE_PORT);
	add_port(slice, "ports", SECURE_PORT);
	if (!a->objects)
		tree_remove(endpoints, "subsets");
	publish(s, ENDPOINTS, endpoints, "subsets");
	publish(s, ENDPOINT_SLICES, slice, "endpoints");
}

static struct step *plan_master_lease(struct sync *s, enum kube_verb verb)
{
	const char *name =
	    verb == KUBE_LIST ? "" : plane_text(s->p, "192.0.2.%u", 9 + s->p->number);
	struct step *step = plan_request(s, verb, MASTER_LEASES, "", name);

	step->request.writer = plane_text(s->p, "%s itself", s->p->writer);
	step->accepts = ANY_STATUS;
	return step;
}

static void announce(struct sync *s)
{
	struct step *put = plan_master_lease(s, KUBE_UPDATE);
	cJSON *lease = meta_new(MASTER_LEASES, "", "");

	tree_set_int(lease, "metadata.generation", 1);
	tree_append(tree_append(lease, "subsets", cJSON_CreateObject()), "addresses",
		    new_texts("ip", put->request.name));
	plan_body(s, put, lease);
	plan_master_lease(s, KUBE_LIST)->then = publish_servers;
}

static void withdrawn(struct sync *s, const struct step *, const struct answer *a)
{
	if (a->reply.gone)
		plan_master_lease(s, KUBE_LIST)->then = publish_servers;
}

static void leave(struct sync *s)
{
	process_end(s->p, NULL);
}

static void withdraw_and_leave(struct sync *s)
{
	plan_master_lease(s, KUBE_DELETE)->then = withdrawn;
	queue_add(s->p, leave, s->key, 0);
}

/* It waits for etcd for two periods at most. */
static void terminate(struct process *p)
{
	if (p->plane->kubelets_only) {
		process_end(p, NULL);
		return;
	}
	queue_add(p, withdraw_and_leave, "#withdraw", 0);
	queue_timer(p, leave, "#leave", 2 * PERIOD_MS);
}

static void ensure_service(struct sync *s)
{
	if (cache_get(cached(s->p, SERVICES), "default", "kubernetes"))
		return;
	cJSON *service = with_texts(
	    meta_new(SERVICES, "default", "kubernetes"), "metadata.labels.component", "apiserver",
	    "metadata.labels.provider", "kubernetes", "spec.clusterIP", "10.96.0.1");

	tree_set_int(add_port(service, "spec.ports", 443), "targetPort", SECURE_PORT);
	plan_create(s, SERVICES, service)->accepts = ANY_STATUS;
}

/* A Service and its IPAddress are two writes, and a server can die between them. */
static void release_leaked_addresses(struct sync *s)
{
	cache_each (ip, cached(s->p, IP_ADDRESSES), "") {
		const cJSON *parent = tree_get(ip->tree, "spec.parentRef");
		const struct object *service =
		    cache_get(cached(s->p, SERVICES), tree_text(parent, "namespace"),
			      tree_text(parent, "name"));
		if (!(service && tree_is(service->tree, "spec.clusterIP", ip->name)) &&
		    now_us(s->p) - tree_time(ip->tree, "metadata.creationTimestamp") > LEAK_US)
			plan_delete(s, ip)->accepts = ANY_STATUS;
	}
}

static void maintain(struct sync *s)
{
	static const char *const namespaces[] = {"kube-system", "kube-public", "default",
						 "kube-node-lease"};
	struct process *p = s->p;
	bool ready = apiserver_is_ready(p);

	queue_timer(p, maintain, s->key, ready ? PERIOD_MS : NOT_READY_MS);
	if (!ready || p->leaving)
		return;
	for (size_t i = 0; i < sizeof namespaces / sizeof *namespaces; i++)
		if (!map_get(cached(p, NAMESPACES), namespaces[i]))
			plan_create(s, NAMESPACES, meta_new(NAMESPACES, "", namespaces[i]))
			    ->accepts = 409;
	if (p->plane->kubelets_only) /* the rest belongs to the real API server */
		return;
	if (!note_get(p, "identity", "")) {
		note_set(p, "identity", "", plane_uid(p));
		queue_add(p, renew_identity, "#identity", 10);
		plan_master_lease(s, KUBE_DELETE)->then = withdrawn;
	}
	ensure_service(s);
	announce(s);
	release_leaked_addresses(s);
}

/* The server does not listen before it has connected to the etcd for Events.  m->id counts attempts. */
static void connect_and_start(struct process *p, const struct mail *m)
{
	enum { ATTEMPTS = 22, ATTEMPT_MS = 1000 };
	static const struct mail_kind again = {.what = "E1 is dialled by",
					       .deliver = connect_and_start};
	const struct endpoint *events = endpoint_at(p->plane->w, ADDRESS_E1);

	p->connecting = events && !events->up;
	if (!p->connecting) {
		apiserver_start(p);
		queue_add(p, maintain, "#maintain", 5);
	} else if (m->id < ATTEMPTS) {
		plane_post(p, ATTEMPT_MS, (struct mail){.kind = &again, .id = m->id + 1});
	} else {
		process_end(p, "problem initializing API group \"\": context deadline exceeded");
	}
}

static void start(struct process *p)
{
	connect_and_start(p, &(struct mail){0});
}

const struct program kube_apiserver = {
    .name = "apiserver",
    .writer = "kube-apiserver",
    .manager = "kube-apiserver",
    .start = start,
    .stop = apiserver_stop,
    .terminate = terminate,
    .serve = apiserver_serve,
    .size = sizeof(struct apiserver),
    .copy = apiserver_copy,
    .release = apiserver_release,
};
