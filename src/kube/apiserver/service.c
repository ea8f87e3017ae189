/* A Service's address.  The server creates an IPAddress object of that name first: the create's
 * compare keeps two Services from getting the same one (pkg/registry/core/service).
 */
#include "kube/apiserver/private.h"

enum { FIRST_NODE_PORT = 30086, LAST_NODE_PORT = 32767, DRAWS = 100 };

/* One of 10.96.0.0/12, above the part that is left for people to choose from. */
static const char *free_address(struct process *p)
{
	for (;;) {
		unsigned n = 257 + (unsigned)prng_below(&p->plane->prng, (1 << 20) - 258);
		const char *address =
		    plane_text(p, "10.%u.%u.%u", 96 + (n >> 16), n >> 8 & 255, n & 255);
		if (!map_get(server_of(p)->cachers[IP_ADDRESSES].objects, address))
			return address;
	}
}

static bool is_port_taken(const struct process *p, const struct operation *op, int64_t number)
{
	cache_each (other, server_of(p)->cachers[SERVICES].objects, "")
		tree_each (port, other->tree, "spec.ports")
			if (tree_int(port, "nodePort") == number && !same(other->path, op->key))
				return true;
	return false;
}

static void respond_invalid(struct process *p, const struct operation *op, const char *cause)
{
	respond_status(p, op, 422, "Invalid",
		       plane_text(p, "Service \"%s\" is invalid: %s", op->name, cause));
}

static bool uses_node_port(const cJSON *spec, int64_t number)
{
	tree_each (port, spec, "ports")
		if (tree_int(port, "nodePort") == number)
			return true;
	return false;
}

static int64_t free_port(struct process *p, const struct operation *op, const cJSON *spec)
{
	int64_t number = 0;

	for (int i = 0; i < DRAWS; i++) {
		number = FIRST_NODE_PORT +
			 (int64_t)prng_below(&p->plane->prng, LAST_NODE_PORT - FIRST_NODE_PORT + 1);
		if (!is_port_taken(p, op, number) && !uses_node_port(spec, number))
			break;
	}
	return number;
}

/* A port keeps the node port of the old one with its name, unless the request uses that number. */
static void keep_node_ports(cJSON *spec, const cJSON *old)
{
	cJSON *requested = tree_copy(spec, "");

	tree_each (port, spec, "ports")
		tree_each (before, old, "ports") {
			int64_t number = tree_int(before, "nodePort");

			if (number && !tree_int(port, "nodePort") &&
			    same(tree_text(port, "name"), tree_text(before, "name")) &&
			    !uses_node_port(requested, number))
				tree_set_int(port, "nodePort", number);
		}
	cJSON_Delete(requested);
}

/* TCP and UDP may share a node port. */
static bool repeats_node_port(const cJSON *spec, const cJSON *port)
{
	for (const cJSON *other = tree_first(spec, "ports"); other != port; other = other->next)
		if (tree_int(other, "nodePort") == tree_int(port, "nodePort") &&
		    tree_is(other, "protocol", tree_text(port, "protocol")))
			return true;
	return false;
}

/* Responds with an error if port i of the Service cannot have its node port. */
static bool accept_node_port(struct process *p, const struct operation *op, const cJSON *spec,
			     int i)
{
	const cJSON *port = cJSON_GetArrayItem(tree_get(spec, "ports"), i);
	int number = (int)tree_int(port, "nodePort");
	bool repeats = repeats_node_port(spec, port);

	if (repeats && op->current)
		respond_status(p, op, 500, "",
			       plane_text(p, "duplicate nodePort: {%s %d}",
					  tree_text(port, "protocol"), number));
	else if (repeats || is_port_taken(p, op, number))
		respond_invalid(p, op,
				plane_text(p,
					   "spec.ports[%d].nodePort: Invalid value: %d: "
					   "provided port is already allocated",
					   i, number));
	else
		return true;
	return false;
}

static bool set_node_ports(struct process *p, const struct operation *op, cJSON *spec,
			   const cJSON *old)
{
	int i = 0;

	keep_node_ports(spec, old);
	tree_each (port, spec, "ports") {
		if (!tree_int(port, "nodePort"))
			tree_set_int(port, "nodePort", free_port(p, op, spec));
		if (!accept_node_port(p, op, spec, i++))
			return false;
	}
	return true;
}

static void refuse_address(struct process *p, const struct operation *op, const char *address,
			   const char *why)
{
	respond_invalid(
	    p, op,
	    plane_text(p, "spec.clusterIPs: Invalid value: [\"%s\"]: failed to allocate IP %s: %s",
		       address, address, why));
}

/* What is no address at all is left to validation. */
static bool is_outside_range(const char *address)
{
	long second =
	    bytes_starts(bytes_of(address), BYTES("10.")) ? strtol(address + 3, NULL, 10) : 0;

	return !address[strspn(address, "0123456789.")] && second >> 4 != 96 >> 4;
}

static bool has_node_ports(const cJSON *spec)
{
	return tree_is(spec, "type", "NodePort") || tree_is(spec, "type", "LoadBalancer");
}

/* Removes the fields that only the old type of a Service can have.  A new address or node port stays,
 * for validation to reject. */
static void drop_fields_of_old_type(cJSON *spec, const cJSON *old)
{
	static const char *const of_cluster_ip[] = {"clusterIP", "clusterIPs", "ipFamilies",
						    "ipFamilyPolicy", "internalTrafficPolicy"};
	const char *address = tree_text(spec, "clusterIP");

	if (tree_is(old, "type", "LoadBalancer") && !tree_is(spec, "type", "LoadBalancer"))
		tree_remove(spec, "allocateLoadBalancerNodePorts");
	if (has_node_ports(old) && !has_node_ports(spec)) {
		tree_remove(spec, "externalTrafficPolicy");
		tree_each (port, spec, "ports")
			if (uses_node_port(old, tree_int(port, "nodePort")))
				tree_remove(port, "nodePort");
	}
	if (tree_is(spec, "type", "ExternalName") && *tree_text(old, "clusterIP") &&
	    (!*address || tree_is(old, "clusterIP", address)))
		for (size_t i = 0; i < sizeof of_cluster_ip / sizeof *of_cluster_ip; i++)
			tree_remove(spec, of_cluster_ip[i]);
}

bool service_complete(struct process *p, const struct operation *op, cJSON *service)
{
	const cJSON *old = op->current ? tree_get(op->current->tree, "spec") : NULL;
	cJSON *spec = tree_map(service, "spec");

	drop_fields_of_old_type(spec, old);
	if (tree_is(spec, "type", "ExternalName"))
		return true;
	if (!*tree_text(spec, "clusterIP"))
		tree_set_text(spec, "clusterIP",
			      *tree_text(old, "clusterIP") ? tree_text(old, "clusterIP")
							   : free_address(p));
	if (!*tree_text(old, "clusterIP") && is_outside_range(tree_text(spec, "clusterIP"))) {
		refuse_address(p, op, tree_text(spec, "clusterIP"),
			       "the provided network does not match the current range");
		return false;
	}
	tree_remove(spec, "clusterIPs");
	tree_append(spec, "clusterIPs", tree_copy(spec, "clusterIP"));
	if (!tree_first(spec, "ipFamilies"))
		tree_append(spec, "ipFamilies", cJSON_CreateString("IPv4"));
	if (!tree_get(spec, "ipFamilyPolicy"))
		tree_set_text(spec, "ipFamilyPolicy", "SingleStack");
	return !has_node_ports(spec) || set_node_ports(p, op, spec, old);
}

const char *service_address(const struct process *p, const cJSON *service)
{
	const char *address = tree_text(service, "spec.clusterIP");

	return *address && !same(address, "None") ? plane_text(p, "%s", address) : NULL;
}

static void allocated(struct process *p, const struct exchange *x, const struct answer *a)
{
	struct operation op = *(const struct operation *)x->data;

	if (kube_ok(&a->reply))
		op.next(p, &op);
	else if (a->reply.code == 409)
		refuse_address(p, &op, op.address, "provided IP is already allocated");
	else
		respond_storage_error(
		    p, &op, a->reply.storage, 500, "InternalError",
		    plane_text(p, "Internal error occurred: failed to allocate a serviceIP: %s",
			       a->reply.message));
}

void service_allocate(struct process *p, struct operation *op, continuation *next)
{
	cJSON *ip =
	    with_texts(meta_new(IP_ADDRESSES, "", op->address),
		       "metadata.labels[ipaddress.kubernetes.io/ip-family]", "IPv4",
		       "metadata.labels[ipaddress.kubernetes.io/managed-by]", "ipallocator.k8s.io",
		       "spec.parentRef.resource", "services", "spec.parentRef.namespace",
		       op->request->ns, "spec.parentRef.name", op->name);
	struct kube_request r = {.verb = KUBE_CREATE,
				 .resource = kind_resource(IP_ADDRESSES),
				 .ns = "",
				 .name = "",
				 .body = kube_keep(heap_of(p), ip, NULL)};

	cJSON_Delete(ip);
	op->next = next;
	http_send(p, (struct exchange){.request = plane_keep(p, &r, sizeof r),
				       .then = allocated,
				       .data = plane_keep(p, op, sizeof *op)});
}

/* Nobody waits for the answer: a repair loop and a controller delete what is left. */
static void discard(struct process *p, struct kube_request r)
{
	r.verb = KUBE_DELETE;
	http_close(p->plane,
		   http_send(p, (struct exchange){.request = plane_keep(p, &r, sizeof r)}));
}

void service_release(struct process *p, const char *address)
{
	discard(p, (struct kube_request){
		       .resource = kind_resource(IP_ADDRESSES), .ns = "", .name = address});
}

void service_deleted(struct process *p, const struct operation *op)
{
	const char *address = service_address(p, op->current->tree);

	discard(p, (struct kube_request){.resource = kind_resource(ENDPOINTS),
					 .ns = op->request->ns,
					 .name = op->name,
					 .writer = etcd_writer(p, op)});
	if (address)
		service_release(p, address);
}
