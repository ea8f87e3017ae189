/* kubectl's verbs, and the helpers that several of them share. command.c lists them in the order of
 * the help. */
#ifndef KUBECTL_VERBS_H
#define KUBECTL_VERBS_H

#include "commands/kubectl/kubectl.h"

/* Flags that many verbs share. */
#define PRINT_FLAGS " output template show-managed-fields"
#define WRITE_FLAGS " dry-run field-manager" PRINT_FLAGS
#define CREATE_FLAGS " save-config validate" WRITE_FLAGS
#define SELECT_FLAGS " filename recursive selector all"
/* What all `create KIND` have in common. */
#define GENERATOR .manager = "kubectl-create", .done = "created", .typed = true

extern const struct verb verb_get;
extern const struct verb verb_describe;
extern const struct verb verb_events;
extern const struct verb verb_create, verb_replace, verb_create_namespace, verb_create_account;
extern const struct verb verb_create_deployment, verb_create_job, verb_create_cron_job, verb_run;
extern const struct verb verb_create_config_map, verb_create_secret, verb_create_registry_secret;
extern const struct verb verb_create_role, verb_create_cluster_role, verb_create_binding,
    verb_create_cluster_binding;
extern const struct verb verb_create_quota, verb_create_priority_class, verb_create_budget,
    verb_autoscale;
extern const struct verb verb_create_ingress;
extern const struct verb verb_create_cluster_ip, verb_create_node_port, verb_create_load_balancer,
    verb_create_external_name, verb_expose;
extern const struct verb verb_apply, verb_view_last_applied;
extern const struct verb verb_delete;
extern const struct verb verb_scale;
extern const struct verb verb_set_image;
extern const struct verb verb_patch;
extern const struct verb verb_label, verb_annotate;
extern const struct verb verb_cordon, verb_uncordon, verb_drain;
extern const struct verb verb_taint;
extern const struct verb verb_rollout_status, verb_rollout_restart, verb_rollout_pause,
    verb_rollout_resume, verb_rollout_history, verb_rollout_undo;
extern const struct verb verb_wait;
extern const struct verb verb_api_resources, verb_api_versions, verb_version, verb_cluster_info,
    verb_can_i, verb_top;
extern const struct verb verb_current_context, verb_get_contexts, verb_set_context,
    verb_use_context;

/* --- for the verbs that make an object from flags (create.c) */

/* Returns a scratch object with only its apiVersion, kind and name. */
cJSON *create_named(struct kubectl *k, const char *kind, const char *name);
/* Returns such an object, named by the command's argument.  Stops the run unless there is exactly
 * one before "--". */
cJSON *create_begin(struct kubectl *k, const char *kind);
/* Schedules the request that creates the object, unless the run has stopped. */
void create_send(struct kubectl *k, cJSON *object);
/* Replaces the map at `path` by the entries of a text such as `a=b,c=d`.  An empty text changes
 * nothing. */
void create_set_labels(struct kubectl *k, cJSON *object, const char *path, const char *text);

/* Returns a new node: a number if `text` is a 32-bit integer, else a string. */
cJSON *create_number_or_text(const char *text);

/* Visits the objects of -f, for a verb that takes nothing else. */
void create_from_files(struct kubectl *k, kubectl_step *visit, kubectl_step *then);

/* --- for get */

/* Returns true if the output format is a table.  Stops the run if its custom columns are invalid
 * (get_table.c). */
bool get_wants_table(struct kubectl *k);
/* Prints objects of one resource as a table.  The header is omitted if an earlier call has set
 * k->widths.  `event` is the text for the column EVENT, or NULL. */
void get_put_table(struct kubectl *k, const struct target *targets, size_t n, const char *event);
/* Prints "No resources found", optionally with the namespace. */
void get_put_none(struct kubectl *k, bool in_namespace);
/* The first step of `get --raw` (get_raw.c). */
kubectl_step get_raw;
/* Returns a watch event as a scratch tree: {"type": "ADDED", "object": ...}. */
cJSON *get_watch_event(struct kubectl *k, struct kube_item item);

#endif
