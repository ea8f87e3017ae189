/* kubectl create deployment, job and cronjob, and kubectl run: objects around an image. */
#include "base/path.h"
#include "base/sum/crc32c.h"
#include "commands/kubectl/targets.h"
#include "commands/kubectl/verbs.h"
#include "kube/strategy/strategy.h"

static cJSON *add_container(cJSON *pod, const char *name, const char *image)
{
	cJSON *container = tree_append(pod, "spec.containers", cJSON_CreateObject());

	tree_set_text(container, "name", name);
	tree_set_text(container, "image", image);
	return container;
}

/* The arguments behind the name. */
static void add_words(const struct kubectl *k, cJSON *container, const char *path)
{
	for (size_t i = 1; i < k->nargs; i++)
		tree_append(container, path, cJSON_CreateString(k->args[i]));
}

static void add_port(const struct kubectl *k, cJSON *pod)
{
	if (kubectl_number(k, "port", -1) >= 0)
		tree_set_int(pod, "spec.containers.0.ports.0.containerPort",
			     kubectl_number(k, "port", 0));
}

/* example.com/team/log:2 runs in the container `log`. */
static const char *container_for(struct kubectl *k, const char *image)
{
	struct buf *name = kubectl_buf(k);

	for (const char *c = base_name(image); *c && *c != ':' && *c != '@'; c++)
		buf_putc(name, *c == '_' || *c == '.' ? '-' : *c);
	/* kubectl adds five random letters to a name that it had to change. */
	if (strncmp(name->p, base_name(image), name->n) != 0) {
		static const char letters[] = "bcdfghjklmnpqrstvwxz2456789";
		uint32_t chance = crc32c(0, image, strlen(image));

		buf_putc(name, '-');
		for (int i = 0; i < 5; i++, chance /= sizeof letters - 1)
			buf_putc(name, letters[chance % (sizeof letters - 1)]);
	}
	return name->p;
}

static void begin_deployment(struct kubectl *k)
{
	cJSON *deployment = create_begin(k, "Deployment"),
	      *pod = tree_map(deployment, "spec.template");
	const char *name = tree_text(deployment, "metadata.name");

	tree_set_text(deployment, "metadata.labels.app", name);
	tree_set_text(deployment, "spec.selector.matchLabels.app", name);
	tree_set_text(pod, "metadata.labels.app", name);
	tree_set_int(deployment, "spec.replicas", kubectl_number(k, "replicas", 1));
	tree_each (image, kubectl_list(k, "image"), "")
		add_words(
		    k, add_container(pod, container_for(k, image->valuestring), image->valuestring),
		    "command");
	if (k->nargs > 1 && tree_count(pod, "spec.containers") > 1)
		kubectl_fail(k, "cannot specify multiple --image options and command");
	add_port(k, pod);
	create_send(k, deployment);
}

static void send_job(struct kubectl *k, cJSON *object, const char *template, const char *restart)
{
	cJSON *pod = tree_map(object, template);

	add_words(k,
		  add_container(pod, tree_text(object, "metadata.name"), kubectl_flag(k, "image")),
		  "command");
	tree_set_text(pod, "spec.restartPolicy", restart);
	create_send(k, object);
}

static void send_from_cron_job(struct kubectl *k)
{
	if (!k->collected)
		return;
	kubectl_each(k, NULL, NULL);
	const cJSON *cron = k->targets->object;
	cJSON *job = create_begin(k, "Job");

	strategy_patch(job, tree_get(cron, "spec.jobTemplate"));
	tree_set_text(job, "metadata.name", k->args[0]);
	tree_set_text(job, "metadata.annotations[cronjob.kubernetes.io/instantiate]", "manual");
	cJSON *owner = tree_append(job, "metadata.ownerReferences", cJSON_CreateObject());
	tree_set_text(owner, "apiVersion", "batch/v1");
	tree_set_text(owner, "kind", "CronJob");
	tree_set_text(owner, "name", k->targets->name);
	tree_set(owner, "uid", tree_copy(cron, "metadata.uid"));
	tree_set_bool(owner, "controller", true);
	create_send(k, job);
}

static void begin_job(struct kubectl *k)
{
	const char *from = kubectl_flag(k, "from"), *slash = strchr(from, '/');
	const struct resource *r = resource_named((struct bytes){from, strcspn(from, "/")});
	cJSON *job = create_begin(k, "Job");

	if (!*kubectl_flag(k, "image") == !*from) {
		kubectl_fail(k, "either --image or --from must be specified");
	} else if (!*from) {
		send_job(k, job, "spec.template", "Never");
	} else if (!slash || r != resource_of_kind("CronJob")) {
		kubectl_fail(k, "from must be an existing cronjob");
	} else {
		kubectl_collect(
		    k,
		    (struct target){.resource = r, .ns = kubectl_namespace(k), .name = slash + 1});
		kubectl_each(k, targets_fetch, send_from_cron_job);
	}
}

static void begin_cron_job(struct kubectl *k)
{
	cJSON *cron = create_begin(k, "CronJob");

	tree_set_text(cron, "spec.schedule", kubectl_flag(k, "schedule"));
	tree_set_text(cron, "spec.jobTemplate.metadata.name", tree_text(cron, "metadata.name"));
	send_job(k, cron, "spec.jobTemplate.spec.template",
		 kubectl_has(k, "restart") ? kubectl_flag(k, "restart") : "OnFailure");
}

static void begin_run(struct kubectl *k)
{
	if (!k->dash) {
		kubectl_usage(k, "NAME is required for run");
		return;
	}
	cJSON *pod = create_named(k, "Pod", k->args[0]);
	add_words(k, add_container(pod, k->args[0], kubectl_flag(k, "image")),
		  kubectl_on(k, "command") ? "command" : "args");
	add_port(k, pod);
	tree_set_text(pod, "metadata.labels.run", k->args[0]);
	create_set_labels(k, pod, "metadata.labels", kubectl_flag(k, "labels"));
	tree_set_text(pod, "spec.dnsPolicy", "ClusterFirst");
	tree_set_text(pod, "spec.restartPolicy",
		      kubectl_has(k, "restart") ? kubectl_flag(k, "restart") : "Always");
	create_send(k, pod);
}

const struct verb verb_create_deployment = {
    .name = "create deployment",
    .usage = "NAME --image=IMAGE [-- COMMAND...]",
    .summary = "Creates a Deployment",
    .flags = "image! replicas port" CREATE_FLAGS,
    .begin = begin_deployment,
    GENERATOR,
};

const struct verb verb_create_job = {
    .name = "create job",
    .usage = "NAME --image=IMAGE [-- COMMAND...]",
    .summary = "Stores a Job; the simulation never runs it",
    .flags = "image from" CREATE_FLAGS,
    .begin = begin_job,
    GENERATOR,
};

const struct verb verb_create_cron_job = {
    .name = "create cronjob",
    .usage = "NAME --image=IMAGE --schedule=WHEN [-- COMMAND...]",
    .summary = "Stores a CronJob; the simulation never runs it",
    .flags = "image! schedule! restart" CREATE_FLAGS,
    .begin = begin_cron_job,
    GENERATOR,
};

const struct verb verb_run = {
    .name = "run",
    .usage = "NAME --image=IMAGE [-- ARGUMENT...]",
    .summary = "Creates a Pod",
    .flags = "image! port labels restart command" WRITE_FLAGS,
    .begin = begin_run,
    .manager = "kubectl-run",
    .done = "created",
    .typed = true,
};
