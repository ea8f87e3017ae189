/* The cells of kubectl's tables.  Each function appends the text of one cell to c->out, which must
 * be empty.  Most read c->path in c->object. */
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

/* Cells for any kind. cell_count is the number of elements, and cell_truth is True or False. */
cell_function cell_text, cell_number, cell_count, cell_truth, cell_age, cell_labels, cell_selector;
/* These append any value as Go prints it, the comma-separated strings of a list, and KIND/NAME. */
cell_function cell_value, cell_list, cell_reference;
/* Cells of workloads.  The path of the last two leads to a pod template. */
cell_function cell_ready_replicas, cell_job_status, cell_completions, cell_duration,
    cell_containers, cell_images;
cell_function cell_pod_ready, cell_pod_status, cell_restarts, cell_readiness_gates;
/* Cells of nodes.  The path of cell_node_address is the address's type, such as InternalIP. */
cell_function cell_node_status, cell_roles, cell_node_address;
cell_function cell_external_ip, cell_service_ports, cell_endpoints, cell_slice_ports,
    cell_slice_endpoints, cell_parent;
cell_function cell_first_seen, cell_last_seen, cell_involved, cell_source, cell_times_seen;
/* Appends an Event's age: "5s", or "5s (x3 over 2m)". */
cell_function cell_seen;
/* The path of cell_subjects is the kind of subjects to list, such as User. */
cell_function cell_subjects, cell_metrics, cell_claim, cell_phase;
/* Appends a quota's used and hard amounts: those named limits.* if the path is not NULL, else the
 * others. */
cell_function cell_quota;
cell_function cell_data, cell_access_modes, cell_hosts, cell_ingress_ports;

#endif
