/* The functions that append the description of each kind to s->out. describe.c chooses among
 * them. */
#ifndef DESCRIBE_PARTS_H
#define DESCRIBE_PARTS_H

#include "commands/kubectl/describe/sheet.h"

typedef void describer(const struct sheet *s);

describer describe_pod;
describer describe_deployment, describe_replica_set, describe_stateful_set, describe_daemon_set,
    describe_job, describe_cron_job;
describer describe_node;
describer describe_service, describe_endpoints, describe_slice;
describer describe_config_map, describe_secret, describe_account, describe_claim,
    describe_namespace;
describer describe_any;

/* Appends the lines that follow a container's name; `status` may be NULL (container.c). */
void describe_container(const struct sheet *s, const cJSON *container, const cJSON *status);
/* Appends the section "Pod Template:" (pod.c). */
void describe_template(const struct sheet *s, const cJSON *template);
/* Appends all fields of a map recursively, indented by `depth` levels (any.c). */
void describe_fields(const struct sheet *s, const cJSON *map, int depth);
/* Appends `text` with its tabs expanded into aligned columns (align.c). */
void describe_align(struct buf *out, struct bytes text);

#endif
