#include "commands/kubectl/printers/pod_status.h"

#include <stdio.h>

#include "kube/machinery/meta.h"

static void say(struct pod_status *s, const char *prefix, const char *text)
{
	if (*text)
		snprintf(s->text, sizeof s->text, "%s%s", prefix, text);
}

static void say_ended(struct pod_status *s, const char *prefix, const cJSON *ended)
{
	int signal = (int)tree_int(ended, "signal");

	snprintf(s->text, sizeof s->text, "%s%s:%d", prefix, signal ? "Signal" : "ExitCode",
		 signal ? signal : (int)tree_int(ended, "exitCode"));
	say(s, prefix, tree_text(ended, "reason"));
}

static void count_restarts(struct pod_restarts *r, const cJSON *container)
{
	int64_t ended = tree_time(container, "lastState.terminated.finishedAt");

	r->count += tree_int(container, "restartCount");
	if (ended > r->last_us)
		r->last_us = ended;
}

/* The first init container that has not finished decides.  False: all have. */
static bool initializes(struct pod_status *s, const cJSON *pod, struct pod_restarts *of_sidecars)
{
	int done = 0;

	for (const cJSON *c = tree_first(pod, "status.initContainerStatuses"); c;
	     c = c->next, done++) {
		const cJSON *ended = tree_get(c, "state.terminated");
		bool sidecar =
		    tree_is(tree_find(pod, "spec.initContainers", "name", tree_text(c, "name")),
			    "restartPolicy", "Always");

		count_restarts(&s->restarts, c);
		if (sidecar)
			count_restarts(of_sidecars, c);
		if (ended && !tree_int(ended, "exitCode"))
			continue;
		if (sidecar && tree_bool(c, "started")) {
			s->ready += tree_bool(c, "ready");
			continue;
		}
		snprintf(s->text, sizeof s->text, "Init:%d/%d", done,
			 tree_count(pod, "spec.initContainers"));
		if (ended)
			say_ended(s, "Init:", ended);
		else if (!tree_is(c, "state.waiting.reason", "PodInitializing"))
			say(s, "Init:", tree_text(c, "state.waiting.reason"));
		return true;
	}
	return false;
}

/* The first container that does not run decides. */
static void look_at_containers(struct pod_status *s, const cJSON *pod)
{
	const cJSON *stopped = NULL;
	int running = 0;

	tree_each (c, pod, "status.containerStatuses") {
		count_restarts(&s->restarts, c);
		running += tree_bool(c, "ready") && tree_get(c, "state.running");
		if (!stopped &&
		    (*tree_text(c, "state.waiting.reason") || tree_get(c, "state.terminated")))
			stopped = tree_get(c, "state");
	}
	s->ready += running;
	if (tree_get(stopped, "terminated"))
		say_ended(s, "", tree_get(stopped, "terminated"));
	say(s, "", tree_text(stopped, "waiting.reason"));
	if (running && strcmp(s->text, "Completed") == 0)
		say(s, "",
		    tree_is(meta_condition(pod, "Ready"), "status", "True") ? "Running"
									    : "NotReady");
}

struct pod_status pod_status_of(const cJSON *pod)
{
	struct pod_status s = {.containers = tree_count(pod, "spec.containers")};
	struct pod_restarts of_sidecars = {0};

	tree_each (c, pod, "spec.initContainers")
		s.containers += tree_is(c, "restartPolicy", "Always");
	say(&s, "", tree_text(pod, "status.phase"));
	say(&s, "", tree_text(pod, "status.reason"));
	if (tree_is(meta_condition(pod, "PodScheduled"), "reason", "SchedulingGated"))
		say(&s, "", "SchedulingGated");
	if (!initializes(&s, pod, &of_sidecars) ||
	    tree_is(meta_condition(pod, "Initialized"), "status", "True")) {
		s.restarts = of_sidecars;
		look_at_containers(&s, pod);
	}
	if (tree_get(pod, "metadata.deletionTimestamp") && !pod_status_is_final(pod))
		say(&s, "", "Terminating");
	return s;
}

bool pod_status_is_final(const cJSON *pod)
{
	return tree_is(pod, "status.phase", "Succeeded") || tree_is(pod, "status.phase", "Failed");
}
