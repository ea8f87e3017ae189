/* What the API server refuses with 422: the rules for all metadata, for the kinds that make no pods,
 * and the table of kinds.  Causes come in the real server's order. */
#include "kube/strategy/validate.h"

#include <ctype.h>
#include <stdlib.h>

#include "base/die.h"
#include "kube/object/resource.h"
#include "base/go/number.h"
#include "base/go/quote.h"
#include "kube/strategy/strategy.h"

enum { MOST_ANNOTATION_BYTES = 256 << 10, MOST_DATA_BYTES = 1 << 20 };

static void must_fit(const struct spot *s, size_t bytes, size_t most)
{
	if (bytes > most)
		cause(s, "Too long: may not be more than %zu bytes", most);
}

static void validate_annotations(const struct spot *annotations)
{
	size_t bytes = 0;

	tree_each (annotation, annotations->node, "") {
		char *key = xstrdup(annotation->string);
		scoped(buf) faults = {0};

		for (char *c = key; *c; c++)
			*c = (char)tolower((unsigned char)*c);
		if (name_put_faults(&faults, NAME_QUALIFIED, key, ""))
			must_be_name(annotations, NAME_QUALIFIED, annotation->string);
		bytes += strlen(key) + strlen(tree_text(annotation, ""));
		free(key);
	}
	must_fit(annotations, bytes, MOST_ANNOTATION_BYTES);
}

static void validate_owners(const struct spot *owners)
{
	static const char *const fields[] = {"apiVersion", "kind", "name", "uid"};

	tree_each (owner, owners->node, "")
		for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
			if (!*tree_text(owner, fields[i]))
				cause_invalid_text(AT(owners, fields[i]), "",
						   i ? "must not be empty"
						     : "version must not be empty");
}

static void validate_finalizers(const struct spot *finalizers, const cJSON *old)
{
	spot_each (finalizer, finalizers) {
		struct bytes name = bytes_of(spot_text(finalizer));

		must_be_name(finalizers, NAME_QUALIFIED, name.p);
		if (bytes_is(name, "kubernetes") || bytes_is(name, "orphan") ||
		    bytes_is(name, "foregroundDeletion"))
			continue;
		if (!strchr(name.p, '/'))
			cause_invalid(
			    finalizer,
			    "name is neither a standard finalizer name nor is it fully qualified");
		if (tree_get(old, "metadata.deletionTimestamp") &&
		    !tree_find(old, "metadata.finalizers", "", name.p))
			cause(finalizers,
			      "Forbidden: no new finalizers can be added if the object is being "
			      "deleted, found new finalizers []string{\"%s\"}",
			      name.p);
	}
}

static void validate_metadata(const struct spot *metadata, const cJSON *old, enum name_form form)
{
	const struct spot *name = AT(metadata, "name");

	if (*spot_text(name))
		must_be_name(name, form, spot_text(name));
	else
		cause(name, "Required value: name or generateName is required");
	must_be_labels(AT(metadata, "labels"));
	validate_annotations(AT(metadata, "annotations"));
	validate_owners(AT(metadata, "ownerReferences"));
	validate_finalizers(AT(metadata, "finalizers"), old);
}

static void validate_service_port(const struct spot *port, bool several)
{
	const struct spot *name = AT(port, "name");

	if (several ? must_be_set(name) : *spot_text(name))
		must_be_name(name, NAME_LABEL, spot_text(name));
	must_be_unique(port, "name");
	must_be_port(AT(port, "port"));
	must_be_protocol(AT(port, "protocol"));
	must_be_port(AT(port, "targetPort"));
}

static void validate_port_use(const struct spot *port, bool inside_only)
{
	int number = (int)tree_int(port->node, "port"),
	    outer = (int)tree_int(port->node, "nodePort");
	const char *protocol = tree_text(port->node, "protocol");

	if (outer && inside_only)
		cause(AT(port, "nodePort"),
		      "Forbidden: may not be used when `type` is 'ClusterIP'");
	else if (outer && (outer < 30000 || outer > 32767))
		cause_invalid(AT(port, "nodePort"), "provided port is not in the valid range. The "
						    "range of valid ports is 30000-32767");
	for (const cJSON *other = port->parent->node->child; other != port->node;
	     other = other->next) {
		if (tree_int(other, "port") == number && tree_is(other, "protocol", protocol)) {
			cause(port,
			      "Duplicate value: "
			      "{\"Name\":\"\",\"Protocol\":\"%s\",\"AppProtocol\":null,\"Port\":%d,"
			      "\"TargetPort\":0,\"NodePort\":0}",
			      protocol, number);
			return;
		}
	}
}

/* The simulated cluster's range for Services is 10.96.0.0/12. */
static bool is_service_address(const char *ip)
{
	uint64_t address = 0, part;

	for (int i = 0; i < 4; i++, ip++) {
		struct bytes digits = {ip, strspn(ip, "0123456789")};

		ip += digits.n;
		if (!go_parse_uint(digits, 10, &part, NULL) || part > UINT8_MAX ||
		    *ip != (i < 3 ? '.' : 0))
			return false;
		address = address << 8 | part;
	}
	return address >> 20 == (10 << 24 | 96 << 16) >> 20;
}

static void validate_service(const struct spot *service, const cJSON *old)
{
	const struct spot *spec = AT(service, "spec"), *ports = AT(spec, "ports");
	const char *type = tree_text(spec->node, "type"), *ip = tree_text(spec->node, "clusterIP");
	bool headless = strcmp(ip, "None") == 0, inside_only = strcmp(type, "ClusterIP") == 0;

	if (*ip && *tree_text(old, "spec.clusterIP") && !tree_is(old, "spec.clusterIP", ip))
		cause(AT(spec, "clusterIPs[0]"), "Invalid value: [\"%s\"]: may not change once set",
		      ip);
	else if (*ip && !headless && !old && !is_service_address(ip))
		cause(AT(spec, "clusterIPs"),
		      "Invalid value: [\"%s\"]: failed to allocate IP %s: the provided network "
		      "does not match the current range",
		      ip, ip);
	if (strcmp(type, "ExternalName") == 0)
		must_be_set(AT(spec, "externalName"));
	else if (!headless)
		must_be_set(ports);
	else if (!inside_only)
		cause(AT(spec, "clusterIPs[0]"),
		      "Invalid value: \"None\": may not be set to 'None' for %s services", type);
	spot_each (port, ports)
		validate_service_port(port, ports->node->child->next);
	must_be_labels(AT(spec, "selector"));
	must_be_one_of(AT(spec, "sessionAffinity"), "\"ClientIP\", \"None\"");
	must_be_one_of(AT(spec, "type"),
		       "\"ClusterIP\", \"ExternalName\", \"LoadBalancer\", \"NodePort\"");
	spot_each (port, ports)
		validate_port_use(port, inside_only);
}

static void must_stay_if_immutable(const struct spot *field, const cJSON *old)
{
	if (tree_bool(old, "immutable") && !tree_equal(field->node, tree_get(old, field->name)))
		cause(field, "Forbidden: field is immutable when `immutable` is set");
}

/* Returns the bytes of the values. */
static size_t validate_data(const struct spot *data, const cJSON *old, bool base64)
{
	scoped(buf) values = {0};

	must_stay_if_immutable(data, old);
	spot_each (entry, data) {
		must_be_name(entry, NAME_DATA_KEY, entry->node->string);
		if (base64)
			go_read_base64(&values, bytes_of(spot_text(entry)), NULL);
		else
			tree_put_bytes(&values, spot_text(entry));
	}
	return values.n;
}

static void validate_config_map(const struct spot *map, const cJSON *old)
{
	must_stay_if_immutable(AT(map, "immutable"), old);
	size_t text = validate_data(AT(map, "data"), old, false);
	must_fit(map, text + validate_data(AT(map, "binaryData"), old, true), MOST_DATA_BYTES);
}

static void validate_secret(const struct spot *secret, const cJSON *old)
{
	static const struct {
		const char *type, *needs;
	} types[] = {
	    {"kubernetes.io/tls", "data[tls.crt]"},
	    {"kubernetes.io/tls", "data[tls.key]"},
	    {"kubernetes.io/ssh-auth", "data[ssh-privatekey]"},
	    {"kubernetes.io/dockerconfigjson", "data[.dockerconfigjson]"},
	};

	must_be_unchanged(secret, old, "type");
	must_stay_if_immutable(AT(secret, "immutable"), old);
	must_fit(AT(secret, "data"), validate_data(AT(secret, "data"), old, true), MOST_DATA_BYTES);
	for (size_t i = 0; i < sizeof types / sizeof *types; i++)
		if (tree_is(secret->node, "type", types[i].type) &&
		    !tree_get(secret->node, types[i].needs))
			must_be_set(AT(secret, types[i].needs));
	if (tree_is(secret->node, "type", "kubernetes.io/basic-auth") &&
	    !tree_get(secret->node, "data.username") && !tree_get(secret->node, "data.password")) {
		must_be_set(AT(secret, "data[username]"));
		must_be_set(AT(secret, "data[password]"));
	}
}

static void validate_claim(const struct spot *claim, const cJSON *)
{
	const struct spot *modes = AT(claim, "spec.accessModes");

	if (!tree_first(modes->node, ""))
		cause(modes, "Required value: at least 1 access mode is required");
	tree_each (mode, modes->node, "") {
		struct spot one = *modes;
		one.node = mode;
		must_be_one_of(
		    &one,
		    "\"ReadOnlyMany\", \"ReadWriteMany\", \"ReadWriteOnce\", \"ReadWriteOncePod\"");
	}
	if (!tree_get(claim->node, "spec.resources.requests.storage"))
		must_be_set(AT(claim, "spec.resources[storage]"));
}

static void validate_ingress(const struct spot *ingress, const cJSON *)
{
	spot_each (rule, AT(ingress, "spec.rules")) {
		spot_each (path, AT(rule, "http.paths")) {
			if (tree_get(path->node, "pathType"))
				must_be_one_of(AT(path, "pathType"),
					       "\"Exact\", \"ImplementationSpecific\", \"Prefix\"");
			else
				cause(AT(path, "pathType"),
				      "Required value: pathType must be specified");
		}
	}
}

static void validate_quota(const struct spot *quota, const cJSON *)
{
	spot_each (limit, AT(quota, "spec.hard"))
		if (*spot_text(limit) == '-')
			cause_invalid(limit, "must be greater than or equal to 0");
}

static void validate_priority(const struct spot *class, const cJSON *old)
{
	if (!old && tree_int(class->node, "value") > 1000000000 &&
	    !bytes_starts(bytes_of(tree_text(class->node, "metadata.name")), BYTES("system-")))
		cause(AT(class, "value"),
		      "Forbidden: maximum allowed value of a user defined priority is 1000000000");
}

static void validate_versions(const struct spot *versions)
{
	unsigned stored = 0;

	spot_each (version, versions) {
		must_be_set(AT(version, "name"));
		stored += tree_bool(version->node, "storage");
	}
	if (stored != 1)
		cause_invalid(versions, "must have exactly one version marked as storage version");
}

/* Only what the storage of its objects depends on. */
static void validate_definition(const struct spot *definition, const cJSON *old)
{
	const struct spot *name = AT(definition, "metadata.name"),
			  *group = AT(definition, "spec.group");
	struct buf expected = {0};

	buf_printf(&expected, "%s.%s", tree_text(definition->node, "spec.names.plural"),
		   spot_text(group));
	if (strcmp(spot_text(name), expected.p) != 0)
		cause_invalid(name, "must be spec.names.plural+\".\"+spec.group");
	buf_free(&expected);
	if (must_be_set(group) && !strchr(spot_text(group), '.'))
		cause_invalid(group, "should be a domain with at least one dot");
	if (must_be_set(AT(definition, "spec.scope")))
		must_be_one_of(AT(definition, "spec.scope"), "\"Cluster\", \"Namespaced\"");
	must_be_set(AT(definition, "spec.names.kind"));
	if (must_be_set(AT(definition, "spec.versions")))
		validate_versions(AT(definition, "spec.versions"));
	must_be_unchanged(definition, old, "spec.scope");
	must_be_unchanged(definition, old, "spec.names.kind");
}

static const struct rules {
	const char *kind;
	enum name_form name;
	void (*validate)(const struct spot *object, const cJSON *old);
} kinds[] = {
    {"Lease", NAME_SUBDOMAIN, NULL},
    {"Pod", NAME_SUBDOMAIN, validate_pod},
    {"Deployment", NAME_SUBDOMAIN, validate_deployment},
    {"ReplicaSet", NAME_SUBDOMAIN, validate_set},
    {"DaemonSet", NAME_SUBDOMAIN, validate_set},
    {"StatefulSet", NAME_LABEL, validate_stateful_set},
    {"CronJob", NAME_SUBDOMAIN, validate_cron_job},
    {"PersistentVolumeClaim", NAME_SUBDOMAIN, validate_claim},
    {"Ingress", NAME_SUBDOMAIN, validate_ingress},
    {"Job", NAME_SUBDOMAIN, validate_job},
    {"PodDisruptionBudget", NAME_SEGMENT, validate_budget},
    {"ResourceQuota", NAME_SUBDOMAIN, validate_quota},
    {"PriorityClass", NAME_SUBDOMAIN, validate_priority},
    {"Service", NAME_SERVICE, validate_service},
    {"ConfigMap", NAME_SUBDOMAIN, validate_config_map},
    {"Secret", NAME_SUBDOMAIN, validate_secret},
    {"Namespace", NAME_LABEL, NULL},
    {"Node", NAME_SUBDOMAIN, NULL},
    {"ServiceAccount", NAME_SUBDOMAIN, NULL},
    {"CustomResourceDefinition", NAME_SUBDOMAIN, validate_definition},
    {NULL, NAME_SEGMENT, NULL},
};

static void put_refusal(struct buf *out, const cJSON *object, const cJSON *causes)
{
	const char *version = tree_text(object, "apiVersion");
	bool several = causes->child->next;

	resource_put_kind(
	    out, &(struct resource){.kind = tree_text(object, "kind"), .api_version = version});
	buf_putc(out, ' ');
	go_quote(out, bytes_of(tree_text(object, "metadata.name")));
	buf_puts(out, several ? " is invalid: [" : " is invalid: ");
	tree_each (text, causes, "")
		buf_printf(out, "%s%s", text->valuestring, text->next ? ", " : several ? "]" : "");
}

const char *strategy_builtin_kind(const cJSON *object)
{
	const struct resource *r = resource_of_kind(tree_text(object, "kind"));

	return r && tree_is(object, "apiVersion", r->api_version) ? r->kind : "";
}

bool strategy_validate(const cJSON *object, const cJSON *old, struct buf *message)
{
	const struct spot root = {.node = object, .causes = cJSON_CreateArray()};
	const char *kind = strategy_builtin_kind(object);
	const struct rules *rules = kinds;

	while (rules->kind && strcmp(kind, rules->kind) != 0)
		rules++;
	validate_metadata(AT(&root, "metadata"), old, *kind ? rules->name : NAME_SUBDOMAIN);
	if (rules->validate)
		rules->validate(&root, old);
	bool valid = !root.causes->child;
	if (!valid)
		put_refusal(message, object, root.causes);
	cJSON_Delete(root.causes);
	return valid;
}
