#include "kube/object/resource.h"

#include <ctype.h>

/* kind, api_version, plural, short_name, folder, namespaced */
static const struct resource resources[] = {
    {"ConfigMap", "v1", "configmaps", "cm", "configmaps", true},
    {"Endpoints", "v1", "endpoints", "ep", "services/endpoints", true},
    {"Event", "v1", "events", "ev", "events", true},
    {"LimitRange", "v1", "limitranges", "limits", "limitranges", true},
    {"Namespace", "v1", "namespaces", "ns", "namespaces", false},
    {"Node", "v1", "nodes", "no", "minions", false},
    {"PersistentVolumeClaim", "v1", "persistentvolumeclaims", "pvc", "persistentvolumeclaims",
     true},
    {"PersistentVolume", "v1", "persistentvolumes", "pv", "persistentvolumes", false},
    {"Pod", "v1", "pods", "po", "pods", true},
    {"PodTemplate", "v1", "podtemplates", "", "podtemplates", true},
    {"ReplicationController", "v1", "replicationcontrollers", "rc", "controllers", true},
    {"ResourceQuota", "v1", "resourcequotas", "quota", "resourcequotas", true},
    {"Secret", "v1", "secrets", "", "secrets", true},
    {"ServiceAccount", "v1", "serviceaccounts", "sa", "serviceaccounts", true},
    {"Service", "v1", "services", "svc", "services/specs", true},
    {"MutatingWebhookConfiguration", "admissionregistration.k8s.io/v1",
     "mutatingwebhookconfigurations", "", "mutatingwebhookconfigurations", false},
    {"ValidatingWebhookConfiguration", "admissionregistration.k8s.io/v1",
     "validatingwebhookconfigurations", "", "validatingwebhookconfigurations", false},
    {"CustomResourceDefinition", "apiextensions.k8s.io/v1", "customresourcedefinitions", "crd,crds",
     "apiextensions.k8s.io/customresourcedefinitions", false},
    {"APIService", "apiregistration.k8s.io/v1", "apiservices", "",
     "apiregistration.k8s.io/apiservices", false},
    {"ControllerRevision", "apps/v1", "controllerrevisions", "", "controllerrevisions", true},
    {"DaemonSet", "apps/v1", "daemonsets", "ds", "daemonsets", true},
    {"Deployment", "apps/v1", "deployments", "deploy", "deployments", true},
    {"ReplicaSet", "apps/v1", "replicasets", "rs", "replicasets", true},
    {"StatefulSet", "apps/v1", "statefulsets", "sts", "statefulsets", true},
    {"HorizontalPodAutoscaler", "autoscaling/v2", "horizontalpodautoscalers", "hpa",
     "horizontalpodautoscalers", true},
    {"CronJob", "batch/v1", "cronjobs", "cj", "cronjobs", true},
    {"Job", "batch/v1", "jobs", "", "jobs", true},
    {"CertificateSigningRequest", "certificates.k8s.io/v1", "certificatesigningrequests", "csr",
     "certificatesigningrequests", false},
    {"Lease", "coordination.k8s.io/v1", "leases", "", "leases", true},
    {"EndpointSlice", "discovery.k8s.io/v1", "endpointslices", "", "endpointslices", true},
    {"FlowSchema", "flowcontrol.apiserver.k8s.io/v1", "flowschemas", "", "flowschemas", false},
    {"PriorityLevelConfiguration", "flowcontrol.apiserver.k8s.io/v1", "prioritylevelconfigurations",
     "", "prioritylevelconfigurations", false},
    {"IngressClass", "networking.k8s.io/v1", "ingressclasses", "", "ingressclasses", false},
    {"Ingress", "networking.k8s.io/v1", "ingresses", "ing", "ingress", true},
    {"IPAddress", "networking.k8s.io/v1", "ipaddresses", "ip", "ipaddresses", false},
    {"NetworkPolicy", "networking.k8s.io/v1", "networkpolicies", "netpol", "networkpolicies", true},
    {"ServiceCIDR", "networking.k8s.io/v1", "servicecidrs", "", "servicecidrs", false},
    {"RuntimeClass", "node.k8s.io/v1", "runtimeclasses", "", "runtimeclasses", false},
    {"PodDisruptionBudget", "policy/v1", "poddisruptionbudgets", "pdb", "poddisruptionbudgets",
     true},
    {"ClusterRoleBinding", "rbac.authorization.k8s.io/v1", "clusterrolebindings", "",
     "clusterrolebindings", false},
    {"ClusterRole", "rbac.authorization.k8s.io/v1", "clusterroles", "", "clusterroles", false},
    {"RoleBinding", "rbac.authorization.k8s.io/v1", "rolebindings", "", "rolebindings", true},
    {"Role", "rbac.authorization.k8s.io/v1", "roles", "", "roles", true},
    {"PriorityClass", "scheduling.k8s.io/v1", "priorityclasses", "pc", "priorityclasses", false},
    {"CSIDriver", "storage.k8s.io/v1", "csidrivers", "", "csidrivers", false},
    {"CSINode", "storage.k8s.io/v1", "csinodes", "", "csinodes", false},
    {"StorageClass", "storage.k8s.io/v1", "storageclasses", "sc", "storageclasses", false},
    {"VolumeAttachment", "storage.k8s.io/v1", "volumeattachments", "", "volumeattachments", false},
};

/* A real server has these, too.  Those without a folder have no keys of their own. */
static const struct resource others[] = {
    {"Binding", "v1", "bindings", "", "", true},
    {"ComponentStatus", "v1", "componentstatuses", "cs", "", false},
    {"ValidatingAdmissionPolicy", "admissionregistration.k8s.io/v1", "validatingadmissionpolicies",
     "", "validatingadmissionpolicies", false},
    {"ValidatingAdmissionPolicyBinding", "admissionregistration.k8s.io/v1",
     "validatingadmissionpolicybindings", "", "validatingadmissionpolicybindings", false},
    {"SelfSubjectReview", "authentication.k8s.io/v1", "selfsubjectreviews", "", "", false},
    {"TokenReview", "authentication.k8s.io/v1", "tokenreviews", "", "", false},
    {"LocalSubjectAccessReview", "authorization.k8s.io/v1", "localsubjectaccessreviews", "", "",
     true},
    {"SelfSubjectAccessReview", "authorization.k8s.io/v1", "selfsubjectaccessreviews", "", "",
     false},
    {"SelfSubjectRulesReview", "authorization.k8s.io/v1", "selfsubjectrulesreviews", "", "", false},
    {"SubjectAccessReview", "authorization.k8s.io/v1", "subjectaccessreviews", "", "", false},
    {"Event", "events.k8s.io/v1", "events", "ev", "", true},
    {"DeviceClass", "resource.k8s.io/v1", "deviceclasses", "", "deviceclasses", false},
    {"ResourceClaim", "resource.k8s.io/v1", "resourceclaims", "", "resourceclaims", true},
    {"ResourceClaimTemplate", "resource.k8s.io/v1", "resourceclaimtemplates", "",
     "resourceclaimtemplates", true},
    {"ResourceSlice", "resource.k8s.io/v1", "resourceslices", "", "resourceslices", false},
    {"CSIStorageCapacity", "storage.k8s.io/v1", "csistoragecapacities", "", "csistoragecapacities",
     true},
    {"VolumeAttributesClass", "storage.k8s.io/v1", "volumeattributesclasses", "vac",
     "volumeattributesclasses", false},
};

enum { N_RESOURCES = sizeof resources / sizeof *resources };

const struct resource *resource_at(size_t i)
{
	return i < N_RESOURCES ? &resources[i] : NULL;
}

const struct resource *resource_served(size_t i)
{
	if (i < N_RESOURCES)
		return &resources[i];
	return i - N_RESOURCES < sizeof others / sizeof *others ? &others[i - N_RESOURCES] : NULL;
}

const struct resource *resource_of_kind(const char *kind)
{
	for (const struct resource *r = resources; r < resources + N_RESOURCES; r++)
		if (r->kind[0] == kind[0] && strcmp(r->kind, kind) == 0)
			return r;
	return NULL;
}

struct bytes resource_group(const struct resource *r)
{
	const char *slash = strchr(r->api_version, '/');

	return (struct bytes){r->api_version, slash ? (size_t)(slash - r->api_version) : 0};
}

static bool is_short_for(struct bytes word, const struct resource *r)
{
	for (const char *name = r->short_name; *name; name += *name == ',') {
		size_t n = strcspn(name, ",");
		if (bytes_eq(word, (struct bytes){name, n}))
			return true;
		name += n;
	}
	return false;
}

/* "apps", "v1.apps", or the beginning of the group. */
static bool in_group(const struct resource *r, struct bytes said)
{
	struct bytes group = resource_group(r),
		     version = bytes_of(r->api_version + group.n + (group.n > 0));

	if (said.n > version.n && bytes_starts(said, version) && said.p[version.n] == '.')
		said = bytes_from(said, version.n + 1);
	return bytes_starts(group, said);
}

bool resource_has_name(const struct resource *r, struct bytes name)
{
	const char *dot = bytes_find(name, BYTES("."));
	struct bytes group = {0};

	if (dot) {
		group = (struct bytes){dot + 1, name.n - (size_t)(dot + 1 - name.p)};
		name.n -= group.n + 1;
	}
	return name.n &&
	       (bytes_is_ignoring_case(name, r->plural) || bytes_is_ignoring_case(name, r->kind) ||
		is_short_for(name, r)) &&
	       in_group(r, group);
}

const struct resource *resource_named(struct bytes name)
{
	const struct resource *r;

	for (size_t i = 0; (r = resource_served(i)); i++)
		if (resource_has_name(r, name))
			break;
	return r;
}

bool resource_is_definition(const struct resource *r)
{
	return strcmp(r->folder, "apiextensions.k8s.io/customresourcedefinitions") == 0;
}

/* Their key prefix includes the group, which has a dot.  So does that of two built-in kinds. */
bool resource_is_custom(const struct resource *r)
{
	return strchr(r->folder, '.') && r != resource_of_kind(r->kind);
}

static void put_group(struct buf *out, const struct resource *r)
{
	if (resource_group(r).n)
		buf_putc(out, '.');
	buf_put_bytes(out, resource_group(r));
}

void resource_put_plural(struct buf *out, const struct resource *r)
{
	buf_puts(out, r->plural);
	put_group(out, r);
}

void resource_put_singular(struct buf *out, const struct resource *r)
{
	for (const char *c = r->kind; *c; c++)
		buf_putc(out, (char)tolower((unsigned char)*c));
	put_group(out, r);
}

void resource_put_kind(struct buf *out, const struct resource *r)
{
	buf_puts(out, r->kind);
	put_group(out, r);
}
