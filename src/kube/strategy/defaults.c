/* Defaults belong to a message, wherever it stands: a Container gets the same ones in a Pod and in a
 * Deployment's template (Kubernetes: the files defaults.go under pkg/apis). */
#include <stdlib.h>

#include "base/die.h"
#include "kube/object/json.h"
#include "base/go/quote.h"
#include "kube/strategy/strategy.h"

/* Sets each `path=value` of a list that is absent or empty.  A value is JSON, or else a text. */
static void fill(cJSON *node, const char *defaults)
{
	char *list = xstrdup(defaults), *rest;

	for (char *path = strtok_r(list, " ", &rest); path; path = strtok_r(NULL, " ", &rest)) {
		char *word = strchr(path, '=');

		*word++ = 0;
		const cJSON *have = tree_get(node, path);
		if (have && !(cJSON_IsString(have) && !*have->valuestring))
			continue;
		cJSON *value = json_read(bytes_of(word));
		tree_set(node, path, value ? value : cJSON_CreateString(word));
	}
	free(list);
}

static void fill_from(cJSON *node, const char *path, const char *source)
{
	if (!tree_first(node, path) && !*tree_text(node, path) && !tree_int(node, path))
		tree_set(node, path, tree_copy(node, source));
}

static void default_container(cJSON *c)
{
	const char *image = tree_text(c, "image"), *slash = strrchr(image, '/');
	const char *tag = strpbrk(slash ? slash : image, ":@");
	bool latest =
	    tag ? bytes_is((struct bytes){tag, strcspn(tag, "@")}, ":latest") : *image != 0;

	fill(c, latest ? "imagePullPolicy=Always" : "imagePullPolicy=IfNotPresent");
}

static void default_daemon_set(cJSON *spec)
{
	if (tree_is(spec, "updateStrategy.type", "RollingUpdate"))
		fill(tree_map(spec, "updateStrategy.rollingUpdate"), "maxUnavailable=1 maxSurge=0");
}

static void default_deployment(cJSON *spec)
{
	if (tree_is(spec, "strategy.type", "RollingUpdate"))
		fill(tree_map(spec, "strategy.rollingUpdate"), "maxUnavailable=25% maxSurge=25%");
}

static void default_job(cJSON *job)
{
	if (!tree_get(job, "spec.parallelism"))
		fill(job, "spec.parallelism=1 spec.completions=1");
}

static void default_namespace(cJSON *namespace)
{
	tree_set(namespace, "metadata.labels[kubernetes.io/metadata.name]",
		 tree_copy(namespace, "metadata.name"));
}

/* A limit without a request is the request, too; in a pod, not in a template. */
static void request_limits(cJSON *containers)
{
	tree_each (c, containers, "")
		tree_each (limit, c, "resources.limits")
			if (!tree_entry(tree_map(c, "resources.requests"), limit->string))
				tree_set_entry(tree_map(c, "resources.requests"), limit->string,
					       tree_copy(limit, ""));
}

static void default_pod(cJSON *pod)
{
	request_limits(tree_get(pod, "spec.containers"));
	request_limits(tree_get(pod, "spec.initContainers"));
}

static void default_pod_spec(cJSON *spec)
{
	fill_from(spec, "serviceAccountName", "serviceAccount");
	tree_set(spec, "serviceAccount", tree_copy(spec, "serviceAccountName"));
}

static void default_controller(cJSON *controller)
{
	fill_from(controller, "spec.selector", "spec.template.metadata.labels");
	fill_from(controller, "metadata.labels", "spec.template.metadata.labels");
}

static void default_secret(cJSON *secret)
{
	tree_each (entry, secret, "stringData") {
		scoped(buf) raw = {0}, text = {0};

		tree_put_bytes(&raw, tree_text(entry, ""));
		go_put_base64(&text, buf_bytes(&raw));
		tree_set_entry(tree_map(secret, "data"), entry->string,
			       cJSON_CreateString(buf_str(&text)));
	}
	tree_remove(secret, "stringData");
}

static void default_service_port(cJSON *port)
{
	fill_from(port, "targetPort", "port");
}

static void default_service(cJSON *spec)
{
	bool balanced = tree_is(spec, "type", "LoadBalancer");

	if (tree_is(spec, "sessionAffinity", "ClientIP"))
		fill(spec, "sessionAffinityConfig.clientIP.timeoutSeconds=10800");
	if (tree_is(spec, "type", "ExternalName"))
		return;
	fill(spec, "internalTrafficPolicy=Cluster");
	if (balanced || tree_is(spec, "type", "NodePort") || tree_first(spec, "externalIPs"))
		fill(spec, "externalTrafficPolicy=Cluster");
	if (balanced)
		fill(spec, "allocateLoadBalancerNodePorts=true");
}

static void default_stateful_set(cJSON *spec)
{
	if (!tree_get(spec, "updateStrategy.type"))
		fill(spec,
		     "updateStrategy.type=RollingUpdate updateStrategy.rollingUpdate.partition=0");
	fill(tree_map(spec, "persistentVolumeClaimRetentionPolicy"),
	     "whenDeleted=Retain whenScaled=Retain");
}

static void default_autoscaler(cJSON *spec)
{
	if (!tree_first(spec, "metrics"))
		fill(tree_append(spec, "metrics", cJSON_CreateObject()),
		     "type=Resource resource.name=cpu resource.target.type=Utilization "
		     "resource.target.averageUtilization=80");
}

static void default_network_policy(cJSON *spec)
{
	fill(spec, tree_first(spec, "egress") ? "policyTypes=[\"Ingress\",\"Egress\"]"
					      : "policyTypes=[\"Ingress\"]");
}

static void default_node(cJSON *spec)
{
	if (*tree_text(spec, "podCIDR") && !tree_first(spec, "podCIDRs"))
		tree_append(spec, "podCIDRs", tree_copy(spec, "podCIDR"));
}

static void default_rbac_group(cJSON *reference)
{
	if (!tree_is(reference, "kind", "ServiceAccount"))
		fill(reference, "apiGroup=rbac.authorization.k8s.io");
}

static void default_volume(cJSON *volume)
{
	if (tree_count(volume, "") == 1)
		fill(volume, "emptyDir={}");
}

/* Sorted by message. */
static const struct rule {
	const char *message, *defaults;
	void (*more)(cJSON *node);
} rules[] = {
    {"ConfigMapVolumeSource", "defaultMode=420", NULL},
    {"Container", "terminationMessagePath=/dev/termination-log terminationMessagePolicy=File",
     default_container},
    {"ContainerPort", "protocol=TCP", NULL},
    {"CronJobSpec",
     "concurrencyPolicy=Allow suspend=false successfulJobsHistoryLimit=3 failedJobsHistoryLimit=1",
     NULL},
    {"DaemonSet", "metadata.annotations[deprecated.daemonset.template.generation]=\"1\"", NULL},
    {"DaemonSetSpec", "updateStrategy.type=RollingUpdate revisionHistoryLimit=10",
     default_daemon_set},
    {"DeploymentSpec",
     "replicas=1 strategy.type=RollingUpdate revisionHistoryLimit=10 progressDeadlineSeconds=600",
     default_deployment},
    {"DownwardAPIVolumeSource", "defaultMode=420", NULL},
    {"EndpointPort", "protocol=TCP", NULL},
    {"GRPCAction", "service=", NULL},
    {"HTTPGetAction", "path=/ scheme=HTTP", NULL},
    {"HorizontalPodAutoscalerSpec", "minReplicas=1", default_autoscaler},
    {"HostPathVolumeSource", "type=", NULL},
    {"Job",
     "spec.backoffLimit=6 spec.completionMode=NonIndexed spec.suspend=false "
     "spec.manualSelector=false spec.podReplacementPolicy=TerminatingOrFailed",
     default_job},
    {"Namespace", "", default_namespace},
    {"NetworkPolicyPort", "protocol=TCP", NULL},
    {"NetworkPolicySpec", "", default_network_policy},
    {"NodeSpec", "", default_node},
    {"ObjectFieldSelector", "apiVersion=v1", NULL},
    {"PersistentVolume",
     "spec.volumeMode=Filesystem spec.persistentVolumeReclaimPolicy=Retain status.phase=Pending",
     NULL},
    {"PersistentVolumeClaim", "spec.volumeMode=Filesystem status.phase=Pending", NULL},
    {"Pod", "spec.enableServiceLinks=true", default_pod},
    {"PodSpec",
     "dnsPolicy=ClusterFirst restartPolicy=Always schedulerName=default-scheduler "
     "securityContext={} terminationGracePeriodSeconds=30",
     default_pod_spec},
    {"PriorityClass", "preemptionPolicy=PreemptLowerPriority", NULL},
    {"Probe", "timeoutSeconds=1 periodSeconds=10 successThreshold=1 failureThreshold=3", NULL},
    {"ProjectedVolumeSource", "defaultMode=420", NULL},
    {"ReplicaSetSpec", "replicas=1", NULL},
    {"ReplicationController", "spec.replicas=1", default_controller},
    {"RoleRef", "", default_rbac_group},
    {"Secret", "type=Opaque", default_secret},
    {"SecretVolumeSource", "defaultMode=420", NULL},
    {"ServiceAccountTokenProjection", "expirationSeconds=3600", NULL},
    {"ServicePort", "protocol=TCP", default_service_port},
    {"ServiceSpec", "type=ClusterIP sessionAffinity=None", default_service},
    {"SliceEndpointPort", "name= protocol=TCP", NULL},
    {"StatefulSetSpec", "replicas=1 podManagementPolicy=OrderedReady revisionHistoryLimit=10",
     default_stateful_set},
    {"StorageClass", "reclaimPolicy=Delete volumeBindingMode=Immediate", NULL},
    {"Subject", "", default_rbac_group},
    {"Volume", "", default_volume},
};

static int by_message(const void *name, const void *rule)
{
	return strcmp(name, ((const struct rule *)rule)->message);
}

static void default_message(const struct shape *message, cJSON *node)
{
	const struct rule *rule =
	    bsearch(message->name, rules, sizeof rules / sizeof *rules, sizeof *rules, by_message);

	if (!cJSON_IsObject(node))
		return;
	if (rule)
		fill(node, rule->defaults);
	if (rule && rule->more)
		rule->more(node);
	shape_each (field, message) {
		const struct shape *inner = shape_inside(field);
		cJSON *value = inner ? shape_value(field, node) : NULL;

		if (inner && !value && !(field->flags & SHAPE_OPTIONAL))
			value = tree_map(node, field->name); /* a struct of Go is always there */
		if (field->flags & (SHAPE_LIST | SHAPE_MAP))
			tree_each (element, value, "")
				default_message(inner, element);
		else if (value)
			default_message(inner, value);
	}
}

void strategy_default(cJSON *object)
{
	const struct shape *kind = shape_of_object(object);

	if (kind)
		default_message(kind, object);
}
