/* The cells of kubectl's tables.  Each function appends the text of one cell to c->out, which must
 * be empty.  Most read the field of c->object at c->path, such as "spec.replicas". */
#ifndef PRINTERS_CELLS_H
#define PRINTERS_CELLS_H

#include "kube/object/tree.h"

struct cell {
	struct buf *out;
	const cJSON *object;
	const char *path;
	int64_t now_us;
};

typedef void cell_function(const struct cell *c);

/* Cells for any kind.  In order, these append the field as a string, an integer, its number of
 * elements, True or False, the time from it to c->now_us ("5m3s"), sorted labels ("a=1,b=2"), and a
 * label selector.  A missing field gives 0 for the two numbers, False for cell_truth, and otherwise
 * no text. */
cell_function cell_text, cell_number, cell_count, cell_truth, cell_age, cell_labels, cell_selector;
/* These append any value as Go prints it, the comma-separated strings of a list, and KIND/NAME. */
cell_function cell_value, cell_list, cell_reference;
/* Cells of workloads: ready and desired replicas ("2/3"); a Job's status, completions and duration;
 * and the container names and images of the pod template at the path. */
cell_function cell_ready_replicas, cell_job_status, cell_completions, cell_duration,
    cell_containers, cell_images;
/* These append a pod's READY, STATUS, RESTARTS and READINESS GATES columns. */
cell_function cell_pod_ready, cell_pod_status, cell_restarts, cell_readiness_gates;
/* Cells of nodes.  The path of cell_node_address is the address's type, such as InternalIP. */
cell_function cell_node_status, cell_roles, cell_node_address;
/* These append the addresses and ports of a Service, an Endpoints object or an EndpointSlice.
 * cell_parent appends the reference at the path as RESOURCE/NAMESPACE/NAME. */
cell_function cell_external_ip, cell_service_ports, cell_endpoints, cell_slice_ports,
    cell_slice_endpoints, cell_parent;
/* Cells of an Event: the ages of its first and last occurrence, its object as kind/name, the
 * component that reported it, and its count. */
cell_function cell_first_seen, cell_last_seen, cell_involved, cell_source, cell_times_seen;
/* Appends an Event's age: "5s", or "5s (x3 over 2m)". */
cell_function cell_seen;
/* These append a binding's subjects of the kind that the path names (such as User), an autoscaler's
 * targets, a volume's claim, and status.phase (Terminating during a deletion). */
cell_function cell_subjects, cell_metrics, cell_claim, cell_phase;
/* Appends a quota's used and hard amounts: those named limits.* if the path is not NULL, else the
 * others. */
cell_function cell_quota;
/* These append the number of entries in data and binaryData, abbreviated access modes ("RWO"), and
 * the hosts and ports of an Ingress. */
cell_function cell_data, cell_access_modes, cell_hosts, cell_ingress_ports;

#endif
