#include "kube/strategy/boundary.h"

#include "kube/strategy/strategy.h"

#define CUSTOM "(custom)"
#define ANY_STORED "(stored)"

static const struct boundary_row rows[] = {
    {BOUNDARY_SIMULATED,
     .kinds = "ConfigMap CSINode Deployment Endpoints EndpointSlice Event IPAddress Lease "
	      "Namespace Node Pod PodTemplate ReplicaSet Secret Service ServiceAccount"},
    {BOUNDARY_SIMULATED,
     .fields = "nodeName nodeSelector tolerations schedulerName schedulingGates serviceAccountName "
	       "terminationGracePeriodSeconds containers.*.resources.requests.cpu "
	       "containers.*.resources.requests.memory"},
    {BOUNDARY_STORED, .kinds = "Job",
     .effect = "a Job is only stored: it gets no Pods and never completes"},
    {BOUNDARY_STORED, .kinds = "CronJob", .effect = "a CronJob is only stored: it creates no Jobs"},
    {BOUNDARY_STORED, .kinds = "DaemonSet",
     .effect = "a DaemonSet is only stored: it gets no Pods"},
    {BOUNDARY_STORED, .kinds = "StatefulSet",
     .effect = "a StatefulSet is only stored: it gets no Pods or claims"},
    {BOUNDARY_STORED, .kinds = "ReplicationController",
     .effect = "a ReplicationController is only stored: it gets no Pods"},
    {BOUNDARY_STORED, .kinds = "ControllerRevision",
     .effect = "a ControllerRevision is only stored: no controller uses it"},
    {BOUNDARY_STORED, .kinds = "PersistentVolume PersistentVolumeClaim StorageClass",
     .effect = "volumes and claims are never provisioned, bound or protected"},
    {BOUNDARY_STORED, .kinds = "HorizontalPodAutoscaler",
     .effect = "an autoscaler is only stored: it never changes the replicas"},
    {BOUNDARY_STORED, .kinds = "ResourceQuota",
     .effect = "a ResourceQuota is only stored: usage is not counted or limited"},
    {BOUNDARY_STORED, .kinds = "LimitRange",
     .effect = "a LimitRange is only stored: it sets no defaults or limits"},
    {BOUNDARY_STORED, .kinds = "PodDisruptionBudget",
     .effect = "a PodDisruptionBudget is only stored: its status is not computed"},
    {BOUNDARY_STORED, .kinds = "PriorityClass",
     .effect = "a PriorityClass causes no preemption, and globalDefault is ignored"},
    {BOUNDARY_STORED, .kinds = "Ingress NetworkPolicy",
     .effect = "there is no Pod network: no traffic is routed or filtered"},
    {BOUNDARY_STORED, .kinds = "ServiceCIDR",
     .effect = "a ServiceCIDR is only stored: Services use the default IP range"},
    {BOUNDARY_STORED, .kinds = "Role RoleBinding ClusterRole ClusterRoleBinding",
     .effect = "roles and bindings are only stored: they grant nothing"},
    {BOUNDARY_STORED, .kinds = "CustomResourceDefinition",
     .effect = "schemas, printer columns and conversion webhooks are ignored"},
    {BOUNDARY_STORED, .kinds = CUSTOM,
     .effect = "a custom resource is only stored: no schema or operator acts on it"},
    {BOUNDARY_STORED, .fields = "affinity",
     .effect = "affinity is ignored: a Pod runs even if no node matches"},
    {BOUNDARY_STORED, .fields = "topologySpreadConstraints",
     .effect = "topologySpreadConstraints are ignored by the scheduler"},
    {BOUNDARY_STORED, .fields = "hostNetwork containers.*.ports.*.hostPort",
     .effect = "hostNetwork and hostPort are ignored: ports never conflict"},
    {BOUNDARY_STORED, .fields = "containers.*.resources.requests containers.*.resources.limits",
     .except = "cpu memory",
     .effect = "resources other than cpu and memory are ignored by the scheduler"},
    {BOUNDARY_STORED, .fields = "resources overhead resourceClaims",
     .effect = "Pod-level resources, overhead and resourceClaims are ignored"},
    {BOUNDARY_STORED, .fields = "priorityClassName priority preemptionPolicy",
     .except = "PreemptLowerPriority",
     .effect = "priority is ignored by the scheduler: no Pod is preempted"},
    {BOUNDARY_STORED, .fields = "runtimeClassName os.name", .except = "linux",
     .effect = "runtimeClassName and os are ignored: any node runs the Pod"},
    {BOUNDARY_STORED, .fields = "volumes.*", .except = "name emptyDir downwardAPI projected",
     .effect = "volumes are not mounted: a Pod runs even if their source is missing"},
    {BOUNDARY_STORED,
     .fields = "volumes.*.projected.sources.*.secret volumes.*.projected.sources.*.configMap.name "
	       "containers.*.envFrom containers.*.env.*.valueFrom",
     .except = "fieldRef resourceFieldRef kube-root-ca.crt",
     .effect = "a Pod runs even if a Secret or ConfigMap that it names is missing"},
    {BOUNDARY_STORED,
     .fields = "readinessGates containers.*.readinessProbe containers.*.livenessProbe "
	       "containers.*.startupProbe containers.*.lifecycle",
     .effect = "probes, hooks and readiness gates do not run: Pods become Ready"},
    {BOUNDARY_STORED, .fields = "initContainers", .effect = "init containers succeed at once"},
    {BOUNDARY_STORED, .fields = "restartPolicy activeDeadlineSeconds", .except = "Always",
     .effect = "containers never exit by themselves: the Pod does not complete"},
    {BOUNDARY_STORED,
     .fields = "securityContext.sysctls securityContext.runAsNonRoot "
	       "containers.*.securityContext.runAsNonRoot",
     .effect = "sysctls and runAsNonRoot are not checked by the kubelet"},
    {BOUNDARY_STORED, .kinds = "Namespace",
     .fields = "metadata.labels[pod-security.kubernetes.io/enforce] "
	       "metadata.labels[pod-security.kubernetes.io/warn]",
     .except = "privileged",
     .effect = "Pod Security admission is not simulated: every Pod is admitted"},
    {BOUNDARY_STORED, .kinds = "Secret",
     .fields = "metadata.annotations[kubernetes.io/service-account.name]",
     .effect = "no token is generated for a service account's Secret"},
    {BOUNDARY_STORED, .kinds = "ServiceAccount",
     .fields = "imagePullSecrets automountServiceAccountToken",
     .effect = "a ServiceAccount's settings are not copied to its Pods"},
    {BOUNDARY_STORED, .kinds = "Service", .fields = "spec.type",
     .except = "ClusterIP NodePort ExternalName",
     .effect = "there is no load balancer: the external IP stays pending"},
    {BOUNDARY_STORED, .kinds = "Service",
     .fields = "spec.ipFamilies.* spec.ipFamilyPolicy spec.trafficDistribution",
     .except = "IPv4 SingleStack PreferDualStack",
     .effect = "IPv6 and topology hints are not simulated"},
    {BOUNDARY_STORED, .kinds = "Endpoints", .fields = "subsets",
     .effect = "hand-written Endpoints are not mirrored to EndpointSlices"},
    {BOUNDARY_STORED, .kinds = ANY_STORED, .fields = "metadata.ownerReferences",
     .effect = "this kind is not garbage-collected: ownerReferences are ignored"},
    {BOUNDARY_REJECTED,
     .kinds = "MutatingWebhookConfiguration ValidatingWebhookConfiguration "
	      "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding APIService",
     .effect = "the API server calls no webhooks, policies or aggregated APIs"},
    {BOUNDARY_REJECTED, .kinds = "FlowSchema PriorityLevelConfiguration",
     .effect = "the API server has no priority and fairness"},
    {BOUNDARY_REJECTED,
     .kinds = "CertificateSigningRequest SelfSubjectReview TokenReview LocalSubjectAccessReview "
	      "SelfSubjectAccessReview SelfSubjectRulesReview SubjectAccessReview",
     .effect = "the API server has no authentication or authorization"},
    {BOUNDARY_REJECTED,
     .kinds = "CSIDriver CSIStorageCapacity VolumeAttachment VolumeAttributesClass DeviceClass "
	      "ResourceClaim ResourceClaimTemplate ResourceSlice RuntimeClass IngressClass",
     .effect = "there are no drivers for storage, devices, runtimes or ingress"},
    {BOUNDARY_REJECTED, .kinds = "Binding ComponentStatus",
     .effect = "kinds without keys in etcd are not served"},
};

enum { ROWS = sizeof rows / sizeof *rows };
static_assert(ROWS <= 8 * sizeof(boundary_gaps), "each row needs a bit");

const struct boundary_row *boundary_at(size_t i)
{
	return i < ROWS ? &rows[i] : NULL;
}

static struct bytes next_word(const char **list)
{
	struct bytes word = {*list, strcspn(*list, " ")};

	*list += word.n + (word.p[word.n] == ' ');
	return word;
}

static bool has_word(const char *list, const char *word)
{
	while (list && *list)
		if (bytes_is(next_word(&list), word))
			return true;
	return false;
}

const struct boundary_row *boundary_of(const struct resource *r)
{
	const char *kind = resource_is_custom(r) ? CUSTOM : r->kind;

	for (size_t i = 0; i < ROWS; i++)
		if (!rows[i].fields && has_word(rows[i].kinds, kind))
			return &rows[i];
	return NULL;
}

static bool is_set(const cJSON *node, const char *except)
{
	if (cJSON_IsString(node))
		return *node->valuestring && !has_word(except, node->valuestring);
	tree_each (child, node, "")
		if (!child->string || !has_word(except, child->string))
			return true;
	return cJSON_IsBool(node) || tree_int(node, "");
}

static bool has_field(const cJSON *tree, struct bytes path, const char *except)
{
	const char *star = bytes_find(path, BYTES(".*"));
	scoped(buf) head = {0};

	buf_add(&head, path.p, star ? (size_t)(star - path.p) : path.n);
	const cJSON *node = tree_get(tree, buf_str(&head));
	const cJSON *init =
	    bytes_is(buf_bytes(&head), "containers") ? tree_get(tree, "initContainers") : NULL;
	size_t used = head.n + strlen(".*.");
	struct bytes rest = used < path.n ? bytes_from(path, used) : BYTES("");
	bool found = false;

	if (!star)
		return is_set(node, except);
	tree_each (element, node, "")
		found |= has_field(element, rest, except);
	tree_each (element, init, "")
		found |= has_field(element, rest, except);
	return found;
}

static bool has_any_field(const cJSON *tree, const struct boundary_row *row)
{
	for (const char *list = row->fields; tree && list && *list;)
		if (has_field(tree, next_word(&list), row->except))
			return true;
	return false;
}

boundary_gaps boundary_find_gaps(const struct resource *r, const cJSON *object)
{
	const struct boundary_row *own = boundary_of(r);
	bool simulated = own->class == BOUNDARY_SIMULATED;
	const cJSON *pod_spec = simulated ? tree_get(object, strategy_pod_spec_path(object)) : NULL;
	boundary_gaps gaps = 0;

	for (size_t i = 0; i < ROWS; i++) {
		const struct boundary_row *row = &rows[i];
		if (row->class == BOUNDARY_SIMULATED)
			continue;
		bool in_scope =
		    !row->kinds ||
		    (row->fields && has_word(row->kinds, simulated ? r->kind : ANY_STORED));
		if (row == own || (in_scope && has_any_field(row->kinds ? object : pod_spec, row)))
			gaps |= (boundary_gaps)1 << i;
	}
	return gaps;
}

void boundary_put_notes(struct buf *out, boundary_gaps gaps)
{
	for (size_t i = 0; i < ROWS; i++)
		if (gaps >> i & 1)
			buf_printf(out, "note: %s\n", rows[i].effect);
	if (gaps)
		buf_puts(out,
			 "note: to run a real control plane instead, see etcdscope-serve(1)\n");
}
