/* kubectl create service and kubectl expose: a Service from flags, or for the pods of another object. */
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "base/go/number.h"

/* `target` is a number, a name, or empty for the same number. */
static cJSON *add_port(struct kubectl *k, cJSON *service, int64_t number, const char *target,
		       const char *protocol)
{
	cJSON *port = tree_append(service, "spec.ports", cJSON_CreateObject());

	tree_set_int(port, "port", number);
	tree_set_text(port, "protocol", *protocol ? protocol : "TCP");
	if (!*target || go_parse_int(bytes_of(target), 10, &number, NULL))
		tree_set_int(port, "targetPort", number);
	else
		tree_set_text(port, "targetPort", target);
	if (*target && !*tree_text(port, "targetPort") && (number < 1 || number > UINT16_MAX))
		kubectl_fail(k, "must be between 1 and 65535, inclusive");
	return port;
}

/* PORT[:TARGET] */
static void add_tcp_port(struct kubectl *k, cJSON *service, const char *pair)
{
	const cJSON *parts = kubectl_split(k, pair, ':');
	const char *own = tree_text(parts, "0"), *target = tree_text(parts, "1");
	int64_t number = 0;

	if (!go_parse_int(bytes_of(own), 10, &number, NULL) || number < 0)
		kubectl_fail(k, "strconv.ParseUint: parsing %s: invalid syntax",
			     kubectl_quote(k, own));
	if (number > UINT16_MAX)
		kubectl_fail(k, "strconv.ParseUint: parsing \"%s\": value out of range", own);
	cJSON *port = add_port(k, service, number, target, "");
	tree_set_textf(port, "name", "%s%s%s", own, *target ? "-" : "", target);
	tree_set_int(port, "nodePort", kubectl_number(k, "node-port", 0));
}

static void begin_service(struct kubectl *k)
{
	const char *type = k->verb == &verb_create_cluster_ip	   ? "ClusterIP"
			   : k->verb == &verb_create_node_port	   ? "NodePort"
			   : k->verb == &verb_create_load_balancer ? "LoadBalancer"
								   : "ExternalName";
	cJSON *service = create_begin(k, "Service");

	tree_set_text(service, "metadata.labels.app", tree_text(service, "metadata.name"));
	tree_set_text(service, "spec.selector.app", tree_text(service, "metadata.name"));
	tree_set_text(service, "spec.type", type);
	tree_set_text(service, "spec.clusterIP", kubectl_flag(k, "clusterip"));
	tree_set_text(service, "spec.externalName", kubectl_flag(k, "external-name"));
	tree_each (pair, kubectl_list(k, "tcp"), "")
		add_tcp_port(k, service, pair->valuestring);
	if (!kubectl_has(k, "tcp") && !kubectl_has(k, "external-name") &&
	    !tree_is(service, "spec.clusterIP", "None"))
		kubectl_fail(k, "at least one tcp port specifier must be provided");
	create_send(k, service);
}

static void expose_ports(struct kubectl *k, cJSON *service, const cJSON *pod)
{
	const char *target = kubectl_flag(k, "target-port");
	int n = 0;

	if (kubectl_has(k, "port")) {
		add_port(k, service, kubectl_number(k, "port", 0), target,
			 kubectl_flag(k, "protocol"));
		return;
	}
	tree_each (container, pod, "spec.containers")
		tree_each (port, container, "ports")
			tree_set_textf(add_port(k, service, tree_int(port, "containerPort"), target,
						tree_text(port, "protocol")),
				       "name", "port-%d", ++n);
	if (n == 1)
		tree_remove(service, "spec.ports.0.name");
	if (n == 0 && !tree_is(service, "spec.clusterIP", "None"))
		kubectl_fail(k, "couldn't find port via --port flag or introspection");
}

static void expose(struct kubectl *k)
{
	kubectl_each(k, NULL, NULL);
	if (!k->ntargets)
		return;
	const struct target *t = k->targets;
	bool is_pod = tree_is(t->object, "kind", "Pod");
	cJSON *service =
	    create_named(k, "Service", kubectl_has(k, "name") ? kubectl_flag(k, "name") : t->name);

	if (k->ntargets > 1 ||
	    !tree_set(
		service, "spec.selector",
		tree_copy(t->object, is_pod ? "metadata.labels" : "spec.selector.matchLabels")))
		kubectl_lacks(
		    k, "exposing anything but one Deployment, ReplicaSet or Pod with labels");
	tree_set(service, "metadata.labels", tree_copy(t->object, "metadata.labels"));
	create_set_labels(k, service, "metadata.labels", kubectl_flag(k, "labels"));
	tree_set_text(service, "spec.type", kubectl_flag(k, "type"));
	tree_set_text(service, "spec.clusterIP", kubectl_flag(k, "cluster-ip"));
	expose_ports(k, service, tree_get(t->object, is_pod ? "" : "spec.template"));
	create_send(k, service);
}

static void begin_expose(struct kubectl *k)
{
	targets_find(k, k->nargs, expose);
}

const struct verb verb_create_cluster_ip = {
    .name = "create service clusterip",
    .usage = "NAME --tcp=PORT[:TARGET]",
    .summary = "Creates a ClusterIP Service",
    .flags = "tcp clusterip" CREATE_FLAGS,
    .names_service_type = true,
    .begin = begin_service,
    GENERATOR,
};

const struct verb verb_create_node_port = {
    .name = "create service nodeport",
    .usage = "NAME --tcp=PORT[:TARGET]",
    .summary = "Creates a NodePort Service",
    .flags = "tcp node-port" CREATE_FLAGS,
    .names_service_type = true,
    .begin = begin_service,
    GENERATOR,
};

const struct verb verb_create_load_balancer = {
    .name = "create service loadbalancer",
    .usage = "NAME --tcp=PORT[:TARGET]",
    .summary = "Creates a LoadBalancer Service",
    .flags = "tcp" CREATE_FLAGS,
    .names_service_type = true,
    .begin = begin_service,
    GENERATOR,
};

const struct verb verb_create_external_name = {
    .name = "create service externalname",
    .usage = "NAME --external-name=HOST",
    .summary = "Creates an ExternalName Service",
    .flags = "tcp external-name!" CREATE_FLAGS,
    .names_service_type = true,
    .begin = begin_service,
    GENERATOR,
};

const struct verb verb_expose = {
    .name = "expose",
    .usage = "TYPE NAME [--port=PORT]",
    .summary = "Creates a Service for a Deployment or Pod",
    .flags = "port target-port protocol name type cluster-ip labels" WRITE_FLAGS,
    .begin = begin_expose,
    .manager = "kubectl-expose",
    .done = "exposed",
    .typed = true,
};
