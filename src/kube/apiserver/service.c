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

static int64_t free_port(struct process *p, const struct operation *op)
{
	int64_t number = 0;

	for (int i = 0; i < DRAWS && (!number || is_port_taken(p, op, number)); i++)
		number = FIRST_NODE_PORT +
			 (int64_t)prng_below(&p->plane->prng, LAST_NODE_PORT - FIRST_NODE_PORT + 1);
	return number;
}

static bool set_node_ports(struct process *p, const struct operation *op, cJSON *spec,
			   const cJSON *old)
{
	int i = 0;

	tree_each (port, spec, "ports") {
		int64_t number = tree_int(port, "nodePort");
		if (!number)
			number =
			    tree_int(cJSON_GetArrayItem(tree_get(old, "ports"), i), "nodePort");
		if (!number)
			number = free_port(p, op);
		if (is_port_taken(p, op, number)) {
			respond_invalid(p, op,
					plane_text(p,
						   "spec.ports[%d].nodePort: Invalid value: %d: "
						   "provided port is already allocated",
						   i, (int)number));
			return false;
		}
		tree_set_int(port, "nodePort", number);
		i++;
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

bool service_complete(struct process *p, const struct operation *op, cJSON *service)
{
	const cJSON *old = op->current ? tree_get(op->current->tree, "spec") : NULL;
	cJSON *spec = tree_map(service, "spec");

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
	if (has_node_ports(spec))
		return set_node_ports(p, op, spec, old);
	if (has_node_ports(old)) {
		tree_remove(spec, "externalTrafficPolicy");
		tree_each (port, spec, "ports")
			tree_remove(port, "nodePort");
	}
	return true;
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
