/* The kinds that make Pods from a template. */
#include "commands/kubectl/describe/parts.h"
#include "kube/object/selector.h"

#define SELECTOR "Selector:\t{spec.selector:selector|<unset>}\n"

static bool controls(const struct sheet *s, const cJSON *other)
{
	return tree_is(selector_controller(other), "uid", tree_text(s->object, "metadata.uid"));
}

static int count_pods(const struct sheet *s, const char *phase)
{
	int n = 0;

	tree_each (pod, s->others, "Pod")
		n += tree_is(pod, "status.phase", phase) && controls(s, pod);
	return n;
}

static void put_pods(const struct sheet *s)
{
	buf_printf(s->out, "Pods Status:\t%d Running / %d Waiting / %d Succeeded / %d Failed\n",
		   count_pods(s, "Running"), count_pods(s, "Pending"), count_pods(s, "Succeeded"),
		   count_pods(s, "Failed"));
	describe_template(s, tree_get(s->object, "spec.template"));
}

static void put_conditions(const struct sheet *s)
{
	sheet_list(s, tree_get(s->object, "status.conditions"),
		   "Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n",
		   "  {type} \t{status}\t{reason}\n", "");
}

static bool is_newest(const struct sheet *s, const cJSON *set)
{
	cJSON *template = tree_copy(set, "spec.template");

	if (template)
		tree_remove(template, "metadata.labels.pod-template-hash");
	bool same = tree_equal(template, tree_get(s->object, "spec.template"));
	cJSON_Delete(template);
	return same;
}

static void put_sets(const struct sheet *s, const cJSON *sets, bool newest)
{
	int n = 0;

	buf_puts(s->out, newest ? "NewReplicaSet:\t" : "OldReplicaSets:\t");
	tree_each (set, sets, "") {
		if (is_newest(s, set) == newest) {
			buf_puts(s->out, n ? ", " : "");
			n++;
			sheet_fill(
			    s, set,
			    "{metadata.name} ({status.replicas}/{spec.replicas} replicas created)");
		}
	}
	buf_puts(s->out, n ? "\n" : "<none>\n");
}

static void put_history(const struct sheet *s)
{
	cJSON *own = cJSON_CreateArray();

	tree_each (set, s->others, "ReplicaSet")
		if (controls(s, set))
			cJSON_AddItemReferenceToArray(own, set);
	cJSON *sets = sheet_sorted(own, "metadata.creationTimestamp");
	if (sets->child) {
		put_sets(s, sets, false);
		put_sets(s, sets, true);
	}
	cJSON_Delete(sets);
	cJSON_Delete(own);
}

void describe_deployment(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_CREATED SHEET_LABELS SELECTOR
		  "Replicas:\t{spec.replicas} desired | {status.updatedReplicas|0} updated | "
		  "{status.replicas|0} total | {status.availableReplicas|0} available | "
		  "{status.unavailableReplicas|0} unavailable\n"
		  "StrategyType:\t{spec.strategy.type}\n"
		  "MinReadySeconds:\t{spec.minReadySeconds|0}\n");
	sheet_fill(
	    s, tree_get(s->object, "spec.strategy.rollingUpdate"),
	    "RollingUpdateStrategy:\t{?maxUnavailable} max unavailable, {maxSurge} max surge\n");
	describe_template(s, tree_get(s->object, "spec.template"));
	put_conditions(s);
	put_history(s);
}

void describe_replica_set(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME);
	sheet_put(s, tree_is(s->object, "kind", "ReplicaSet")
			 ? SELECTOR
			 : "Selector:\t{spec.selector:labels}\n");
	sheet_put(s,
		  SHEET_LABELS "Controlled By:\t{?:controller}\n"
			       "Replicas:\t{status.replicas} current / {spec.replicas} desired\n");
	put_pods(s);
	put_conditions(s);
}

void describe_stateful_set(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_CREATED SELECTOR SHEET_LABELS
		  "Replicas:\t{spec.replicas} desired | {status.replicas} total\n"
		  "Update Strategy:\t{spec.updateStrategy.type}\n"
		  "  Partition:\t{?spec.updateStrategy.rollingUpdate.partition}\n");
	put_pods(s);
	sheet_list(s, tree_get(s->object, "spec.volumeClaimTemplates"), "Volume Claims:\n",
		   "  Name:\t{metadata.name}\n"
		   "  StorageClass:\t{spec.storageClassName}\n"
		   "  Labels:\t{metadata.labels:pairs|<none>}\n"
		   "  Annotations:\t{metadata.annotations:pairs|<none>}\n"
		   "  Capacity:\t{spec.resources.requests.storage|<default>}\n"
		   "  Access Modes:\t{spec.accessModes}\n",
		   "Volume Claims:\t<none>\n");
}

void describe_daemon_set(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SELECTOR
		  "Node-Selector:\t{spec.template.spec.nodeSelector:labels|<none>}\n" SHEET_LABELS);
	sheet_fill(s, tree_get(s->object, "status"),
		   "Desired Number of Nodes Scheduled: {desiredNumberScheduled}\n"
		   "Current Number of Nodes Scheduled: {currentNumberScheduled}\n"
		   "Number of Nodes Scheduled with Up-to-date Pods: {updatedNumberScheduled|0}\n"
		   "Number of Nodes Scheduled with Available Pods: {numberAvailable|0}\n"
		   "Number of Nodes Misscheduled: {numberMisscheduled}\n");
	put_pods(s);
}

#define JOB_SIZE                                                                                   \
	"Parallelism:\t{spec.parallelism|<unset>}\nCompletions:\t{spec.completions|<unset>}\n"
#define JOB_DEADLINE "Active Deadline Seconds:\t{?spec.activeDeadlineSeconds}s\n"

void describe_job(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SELECTOR SHEET_LABELS
		  "Controlled By:\t{?:controller}\n" JOB_SIZE
		  "Completion Mode:\t{spec.completionMode}\n"
		  "Suspend:\t{spec.suspend}\n"
		  "Backoff Limit:\t{spec.backoffLimit}\n"
		  "TTL Seconds After Finished:\t{?spec.ttlSecondsAfterFinished}\n"
		  "Start Time:\t{?status.startTime:date}\n" JOB_DEADLINE
		  "Pods Statuses:\t{status.active|0} Active");
	sheet_put(s, " ({?status.ready} Ready)");
	sheet_put(s, " / {status.succeeded|0} Succeeded / {status.failed|0} Failed\n");
	describe_template(s, tree_get(s->object, "spec.template"));
}

void describe_cron_job(const struct sheet *s)
{
	const cJSON *job = tree_get(s->object, "spec.jobTemplate");

	sheet_put(s, SHEET_NAME SHEET_LABELS
		  "Schedule:\t{spec.schedule}\n"
		  "Concurrency Policy:\t{spec.concurrencyPolicy}\n"
		  "Suspend:\t{spec.suspend:truth}\n"
		  "Successful Job History Limit:\t{spec.successfulJobsHistoryLimit}\n"
		  "Failed Job History Limit:\t{spec.failedJobsHistoryLimit}\n"
		  "Starting Deadline Seconds:\t{spec.startingDeadlineSeconds|<unset>}");
	buf_puts(s->out, tree_get(s->object, "spec.startingDeadlineSeconds") ? "s\n" : "\n");
	sheet_fill(s, job, SELECTOR JOB_SIZE JOB_DEADLINE);
	describe_template(s, tree_get(job, "spec.template"));
	sheet_put(s, "Last Schedule Time:\t{status.lastScheduleTime:date|<unset>}\n");
	sheet_list(s, tree_get(s->object, "status.active"), "Active Jobs:", "\t{name}\n",
		   "Active Jobs:\t<none>\n");
}
