#include "commands/kubectl/describe/describe.h"

#include "commands/kubectl/describe/parts.h"
#include "kube/strategy/strategy.h"

static const struct row {
	const char *kind, *needs;
	describer *put;
} rows[] = {
    {"Pod", "Event", describe_pod},
    {"Deployment", "Event ReplicaSet", describe_deployment},
    {"ReplicaSet", "Pod Event", describe_replica_set},
    {"ReplicationController", "Pod Event", describe_replica_set},
    {"StatefulSet", "Pod Event", describe_stateful_set},
    {"DaemonSet", "Pod Event", describe_daemon_set},
    {"Job", "Event", describe_job},
    {"CronJob", "Event", describe_cron_job},
    {"Node", "Pod Event Lease", describe_node},
    {"Service", "EndpointSlice Event", describe_service},
    {"Endpoints", "Event", describe_endpoints},
    {"EndpointSlice", "Event", describe_slice},
    {"ConfigMap", "Event", describe_config_map},
    {"Secret", "", describe_secret},
    {"ServiceAccount", "Secret Event", describe_account},
    {"PersistentVolumeClaim", "Pod Event", describe_claim},
    {"Namespace", "ResourceQuota LimitRange", describe_namespace},
    {NULL, "Event", describe_any},
};

static const struct row *row_of(const char *kind)
{
	const struct row *row = rows;

	while (row->kind && strcmp(row->kind, kind) != 0)
		row++;
	return row;
}

const char *describe_needs(const char *kind)
{
	return row_of(kind)->needs;
}

/* Adds the Events about the object that name it by this uid. */
static void add_events(const struct sheet *s, cJSON *list, const char *uid)
{
	tree_each (event, s->others, "Event")
		if (tree_is(event, "involvedObject.uid", uid))
			cJSON_AddItemReferenceToArray(list, event);
}

static void put_events(const struct sheet *s)
{
	cJSON *own = cJSON_CreateArray();

	add_events(s, own, tree_text(s->object, "metadata.uid"));
	if (tree_is(s->object, "kind", "Node")) /* a kubelet gives the name for the uid */
		add_events(s, own, tree_text(s->object, "metadata.name"));
	cJSON *events = sheet_sorted(own, "lastTimestamp");
	tree_each (event, events, "")
		if (!*tree_text(event, "source.component"))
			tree_set_text(event, "source.component",
				      tree_text(event, "reportingComponent"));
	sheet_list(
	    s, events,
	    "Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------\n",
	    "  {type}\t{reason}\t{:seen|<unknown>}\t{source.component}\t{message}\n",
	    "Events:\t<none>\n");
	cJSON_Delete(events);
	cJSON_Delete(own);
}

void describe_put(struct buf *out, const cJSON *object, const cJSON *others, int64_t now_us)
{
	const struct row *row = row_of(strategy_builtin_kind(object));
	scoped(buf) text = {0};
	const struct sheet s = {&text, object, others, now_us};

	row->put(&s);
	if (strstr(row->needs, "Event") && tree_get(others, "Event"))
		put_events(&s);
	describe_align(out, buf_bytes(&text));
}

void describe_put_template(struct buf *out, const cJSON *template)
{
	describe_template(&(struct sheet){.out = out}, template);
}
