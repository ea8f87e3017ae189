#include "commands/kubectl/printers/columns.h"

#include "commands/kubectl/printers/cells.h"
#include "commands/kubectl/printers/table.h"
#include "kube/strategy/strategy.h"

struct column {
	const char *header;
	cell_function *put; /* NULL: the name */
	const char *path;
	const char *empty; /* stands in an empty cell */
	bool wide;	   /* only with -o wide */
};

#define NONE "<none>"
#define UNKNOWN "<unknown>"
#define NAME .header = "NAME"
#define AGE "AGE", .put = cell_age, .path = "metadata.creationTimestamp", .empty = UNKNOWN
#define CONTAINERS "CONTAINERS", .put = cell_containers, .path = "spec.template", .wide = true
#define IMAGES "IMAGES", .put = cell_images, .path = "spec.template", .wide = true
#define SELECTOR                                                                                   \
	"SELECTOR", .put = cell_selector, .path = "spec.selector", .empty = NONE, .wide = true

static const struct column pods[] = {
    {NAME},
    {"READY", .put = cell_pod_ready},
    {"STATUS", .put = cell_pod_status},
    {"RESTARTS", .put = cell_restarts},
    {AGE},
    {"IP", .put = cell_text, .path = "status.podIP", .empty = NONE, .wide = true},
    {"NODE", .put = cell_text, .path = "spec.nodeName", .empty = NONE, .wide = true},
    {"NOMINATED NODE", .put = cell_text, .path = "status.nominatedNodeName", .empty = NONE,
     .wide = true},
    {"READINESS GATES", .put = cell_readiness_gates, .path = "spec.readinessGates", .empty = NONE,
     .wide = true},
    {0},
};

static const struct column deployments[] = {
    {NAME},
    {"READY", .put = cell_ready_replicas},
    {"UP-TO-DATE", .put = cell_number, .path = "status.updatedReplicas"},
    {"AVAILABLE", .put = cell_number, .path = "status.availableReplicas"},
    {AGE},
    {CONTAINERS},
    {IMAGES},
    {SELECTOR},
    {0},
};

static const struct column replica_sets[] = {
    {NAME},
    {"DESIRED", .put = cell_number, .path = "spec.replicas"},
    {"CURRENT", .put = cell_number, .path = "status.replicas"},
    {"READY", .put = cell_number, .path = "status.readyReplicas"},
    {AGE},
    {CONTAINERS},
    {IMAGES},
    {SELECTOR},
    {0},
};

static const struct column controllers[] = {
    {NAME},
    {"DESIRED", .put = cell_number, .path = "spec.replicas"},
    {"CURRENT", .put = cell_number, .path = "status.replicas"},
    {"READY", .put = cell_number, .path = "status.readyReplicas"},
    {AGE},
    {CONTAINERS},
    {IMAGES},
    {"SELECTOR", .put = cell_labels, .path = "spec.selector", .empty = NONE, .wide = true},
    {0},
};

static const struct column stateful_sets[] = {
    {NAME}, {"READY", .put = cell_ready_replicas}, {AGE}, {CONTAINERS}, {IMAGES}, {0},
};

static const struct column daemon_sets[] = {
    {NAME},
    {"DESIRED", .put = cell_number, .path = "status.desiredNumberScheduled"},
    {"CURRENT", .put = cell_number, .path = "status.currentNumberScheduled"},
    {"READY", .put = cell_number, .path = "status.numberReady"},
    {"UP-TO-DATE", .put = cell_number, .path = "status.updatedNumberScheduled"},
    {"AVAILABLE", .put = cell_number, .path = "status.numberAvailable"},
    {"NODE SELECTOR", .put = cell_labels, .path = "spec.template.spec.nodeSelector", .empty = NONE},
    {AGE},
    {CONTAINERS},
    {IMAGES},
    {SELECTOR},
    {0},
};

static const struct column jobs[] = {
    {NAME},
    {"STATUS", .put = cell_job_status, .empty = "Running"},
    {"COMPLETIONS", .put = cell_completions},
    {"DURATION", .put = cell_duration},
    {AGE},
    {CONTAINERS},
    {IMAGES},
    {SELECTOR},
    {0},
};

static const struct column cron_jobs[] = {
    {NAME},
    {"SCHEDULE", .put = cell_text, .path = "spec.schedule"},
    {"TIMEZONE", .put = cell_text, .path = "spec.timeZone", .empty = NONE},
    {"SUSPEND", .put = cell_truth, .path = "spec.suspend"},
    {"ACTIVE", .put = cell_count, .path = "status.active"},
    {"LAST SCHEDULE", .put = cell_age, .path = "status.lastScheduleTime", .empty = NONE},
    {AGE},
    {"CONTAINERS", .put = cell_containers, .path = "spec.jobTemplate.spec.template", .wide = true},
    {"IMAGES", .put = cell_images, .path = "spec.jobTemplate.spec.template", .wide = true},
    {SELECTOR},
    {0},
};

static const struct column services[] = {
    {NAME},
    {"TYPE", .put = cell_text, .path = "spec.type"},
    {"CLUSTER-IP", .put = cell_text, .path = "spec.clusterIP", .empty = NONE},
    {"EXTERNAL-IP", .put = cell_external_ip, .empty = NONE},
    {"PORT(S)", .put = cell_service_ports, .empty = NONE},
    {AGE},
    {"SELECTOR", .put = cell_labels, .path = "spec.selector", .empty = NONE, .wide = true},
    {0},
};

static const struct column endpoints[] = {
    {NAME},
    {"ENDPOINTS", .put = cell_endpoints},
    {AGE},
    {0},
};

static const struct column slices[] = {
    {NAME},
    {"ADDRESSTYPE", .put = cell_text, .path = "addressType"},
    {"PORTS", .put = cell_slice_ports, .empty = "<unset>"},
    {"ENDPOINTS", .put = cell_slice_endpoints, .empty = "<unset>"},
    {AGE},
    {0},
};

static const struct column addresses[] = {
    {NAME},
    {"PARENTREF", .put = cell_parent, .path = "spec.parentRef"},
    {0},
};

static const struct column nodes[] = {
    {NAME},
    {"STATUS", .put = cell_node_status},
    {"ROLES", .put = cell_roles, .empty = NONE},
    {AGE},
    {"VERSION", .put = cell_text, .path = "status.nodeInfo.kubeletVersion"},
    {"INTERNAL-IP", .put = cell_node_address, .path = "InternalIP", .empty = NONE, .wide = true},
    {"EXTERNAL-IP", .put = cell_node_address, .path = "ExternalIP", .empty = NONE, .wide = true},
    {"OS-IMAGE", .put = cell_text, .path = "status.nodeInfo.osImage", .empty = UNKNOWN,
     .wide = true},
    {"KERNEL-VERSION", .put = cell_text, .path = "status.nodeInfo.kernelVersion", .empty = UNKNOWN,
     .wide = true},
    {"CONTAINER-RUNTIME", .put = cell_text, .path = "status.nodeInfo.containerRuntimeVersion",
     .empty = UNKNOWN, .wide = true},
    {0},
};

static const struct column csi_nodes[] = {
    {NAME},
    {"DRIVERS", .put = cell_count, .path = "spec.drivers"},
    {AGE},
    {0},
};

static const struct column events[] = {
    {"LAST SEEN", .put = cell_last_seen, .empty = UNKNOWN},
    {"TYPE", .put = cell_text, .path = "type"},
    {"REASON", .put = cell_text, .path = "reason"},
    {"OBJECT", .put = cell_involved},
    {"SUBOBJECT", .put = cell_text, .path = "involvedObject.fieldPath", .wide = true},
    {"SOURCE", .put = cell_source, .wide = true},
    {"MESSAGE", .put = cell_text, .path = "message"},
    {"FIRST SEEN", .put = cell_first_seen, .empty = UNKNOWN, .wide = true},
    {"COUNT", .put = cell_times_seen, .wide = true},
    {"NAME", .wide = true},
    {0},
};

static const struct column leases[] = {
    {NAME},
    {"HOLDER", .put = cell_text, .path = "spec.holderIdentity"},
    {AGE},
    {0},
};

static const struct column namespaces[] = {
    {NAME},
    {"STATUS", .put = cell_text, .path = "status.phase"},
    {AGE},
    {0},
};

static const struct column secrets[] = {
    {NAME}, {"TYPE", .put = cell_text, .path = "type"}, {"DATA", .put = cell_data}, {AGE}, {0},
};

static const struct column config_maps[] = {
    {NAME},
    {"DATA", .put = cell_data},
    {AGE},
    {0},
};

static const struct column accounts[] = {
    {NAME},
    {"SECRETS", .put = cell_count, .path = "secrets"},
    {AGE},
    {0},
};

static const struct column claims[] = {
    {NAME},
    {"STATUS", .put = cell_phase},
    {"VOLUME", .put = cell_text, .path = "spec.volumeName"},
    {"CAPACITY", .put = cell_text, .path = "status.capacity.storage"},
    {"ACCESS MODES", .put = cell_access_modes, .path = "status.accessModes"},
    {"STORAGECLASS", .put = cell_text, .path = "spec.storageClassName"},
    {"VOLUMEATTRIBUTESCLASS", .put = cell_text, .path = "spec.volumeAttributesClassName",
     .empty = "<unset>"},
    {AGE},
    {"VOLUMEMODE", .put = cell_text, .path = "spec.volumeMode", .wide = true},
    {0},
};

static const struct column ingresses[] = {
    {NAME},
    {"CLASS", .put = cell_text, .path = "spec.ingressClassName", .empty = NONE},
    {"HOSTS", .put = cell_hosts, .empty = "*"},
    {"ADDRESS", .put = cell_external_ip},
    {"PORTS", .put = cell_ingress_ports},
    {AGE},
    {0},
};

static const struct column volumes[] = {
    {NAME},
    {"CAPACITY", .put = cell_text, .path = "spec.capacity.storage"},
    {"ACCESS MODES", .put = cell_access_modes, .path = "spec.accessModes"},
    {"RECLAIM POLICY", .put = cell_text, .path = "spec.persistentVolumeReclaimPolicy"},
    {"STATUS", .put = cell_phase},
    {"CLAIM", .put = cell_claim},
    {"STORAGECLASS", .put = cell_text, .path = "spec.storageClassName"},
    {"VOLUMEATTRIBUTESCLASS", .put = cell_text, .path = "spec.volumeAttributesClassName",
     .empty = "<unset>"},
    {"REASON", .put = cell_text, .path = "status.reason"},
    {AGE},
    {"VOLUMEMODE", .put = cell_text, .path = "spec.volumeMode", .wide = true},
    {0},
};

static const struct column storage_classes[] = {
    {NAME},
    {"PROVISIONER", .put = cell_text, .path = "provisioner"},
    {"RECLAIMPOLICY", .put = cell_text, .path = "reclaimPolicy"},
    {"VOLUMEBINDINGMODE", .put = cell_text, .path = "volumeBindingMode"},
    {"ALLOWVOLUMEEXPANSION", .put = cell_value, .path = "allowVolumeExpansion", .empty = "false"},
    {AGE},
    {0},
};

static const struct column network_policies[] = {
    {NAME},
    {"POD-SELECTOR", .put = cell_selector, .path = "spec.podSelector", .empty = NONE},
    {AGE},
    {0},
};

static const struct column bindings[] = {
    {NAME},
    {"ROLE", .put = cell_reference, .path = "roleRef"},
    {AGE},
    {"USERS", .put = cell_subjects, .path = "User", .wide = true},
    {"GROUPS", .put = cell_subjects, .path = "Group", .wide = true},
    {"SERVICEACCOUNTS", .put = cell_subjects, .path = "ServiceAccount", .wide = true},
    {0},
};

static const struct column autoscalers[] = {
    {NAME},
    {"REFERENCE", .put = cell_reference, .path = "spec.scaleTargetRef"},
    {"TARGETS", .put = cell_metrics, .empty = NONE},
    {"MINPODS", .put = cell_number, .path = "spec.minReplicas"},
    {"MAXPODS", .put = cell_number, .path = "spec.maxReplicas"},
    {"REPLICAS", .put = cell_number, .path = "status.currentReplicas"},
    {AGE},
    {0},
};

static const struct column budgets[] = {
    {NAME},
    {"MIN AVAILABLE", .put = cell_value, .path = "spec.minAvailable", .empty = "N/A"},
    {"MAX UNAVAILABLE", .put = cell_value, .path = "spec.maxUnavailable", .empty = "N/A"},
    {"ALLOWED DISRUPTIONS", .put = cell_number, .path = "status.disruptionsAllowed"},
    {AGE},
    {0},
};

static const struct column priority_classes[] = {
    {NAME},
    {"VALUE", .put = cell_number, .path = "value"},
    {"GLOBAL-DEFAULT", .put = cell_value, .path = "globalDefault", .empty = "false"},
    {AGE},
    {"PREEMPTIONPOLICY", .put = cell_text, .path = "preemptionPolicy"},
    {0},
};

static const struct column quotas[] = {
    {NAME}, {"REQUEST", .put = cell_quota}, {"LIMIT", .put = cell_quota, .path = "limits."}, {AGE},
    {0},
};

static const struct column custom[] = {{NAME}, {AGE}, {0}};

static const struct column others[] = {
    {NAME},
    {"CREATED AT", .put = cell_text, .path = "metadata.creationTimestamp"},
    {0},
};

static const struct column *columns_of(const char *kind)
{
	static const struct {
		const char *kind;
		const struct column *columns;
	} tables[] = {
	    {"Pod", pods},
	    {"Deployment", deployments},
	    {"ReplicaSet", replica_sets},
	    {"ReplicationController", controllers},
	    {"StatefulSet", stateful_sets},
	    {"DaemonSet", daemon_sets},
	    {"Job", jobs},
	    {"CronJob", cron_jobs},
	    {"Service", services},
	    {"Endpoints", endpoints},
	    {"EndpointSlice", slices},
	    {"IPAddress", addresses},
	    {"Node", nodes},
	    {"CSINode", csi_nodes},
	    {"Event", events},
	    {"Lease", leases},
	    {"Namespace", namespaces},
	    {"Secret", secrets},
	    {"ConfigMap", config_maps},
	    {"ServiceAccount", accounts},
	    {"PersistentVolumeClaim", claims},
	    {"Ingress", ingresses},
	    {"PersistentVolume", volumes},
	    {"StorageClass", storage_classes},
	    {"NetworkPolicy", network_policies},
	    {"RoleBinding", bindings},
	    {"ClusterRoleBinding", bindings},
	    {"HorizontalPodAutoscaler", autoscalers},
	    {"PodDisruptionBudget", budgets},
	    {"PriorityClass", priority_classes},
	    {"ResourceQuota", quotas},
	    {"", custom},
	    {NULL, others},
	};
	size_t i = 0;

	while (tables[i].kind && strcmp(tables[i].kind, kind) != 0)
		i++;
	return tables[i].columns;
}

void columns_put_headers(struct buf *rows, const char *kind, bool wide)
{
	for (const struct column *c = columns_of(kind); c->header; c++)
		if (wide || !c->wide)
			table_cell(rows, c->header);
}

static bool is_default_class(const cJSON *object)
{
	return tree_is(object, "kind", "StorageClass") &&
	       tree_is(object, "metadata.annotations[storageclass.kubernetes.io/is-default-class]",
		       "true");
}

void columns_put_cells(struct buf *rows, const cJSON *object, const char *name, bool wide,
		       int64_t now_us)
{
	scoped(buf) text = {0};

	for (const struct column *c = columns_of(strategy_builtin_kind(object)); c->header; c++) {
		if (c->wide && !wide)
			continue;
		buf_clear(&text);
		if (c->put)
			c->put(&(struct cell){&text, object, c->path, now_us});
		else
			buf_printf(&text, "%s%s", name,
				   is_default_class(object) ? " (default)" : "");
		table_cell(rows, !text.n && c->empty ? c->empty : buf_str(&text));
	}
}

void columns_put_labels(struct buf *rows, const cJSON *object)
{
	scoped(buf) text = {0};

	cell_labels(&(struct cell){.out = &text, .object = object, .path = "metadata.labels"});
	table_cell(rows, text.n ? text.p : NONE);
}
