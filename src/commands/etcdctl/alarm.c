/* alarm list and alarm disarm (etcd: alarm_command.go).  Both go through the log, the list although
 * it only reads. */
#include "shell/interpreter/command.h"
#include "etcd/api/version.h"

/* Servers before 3.5 answer without a header.  (etcdctl's `-w fields` crashes on that; here the
 * header is printed.) */
static void finish(struct shell *s, struct job *j, const struct response *r)
{
	bool marshals = j->print.format == FORMAT_JSON || j->print.format == FORMAT_PROTOBUF;

	if (marshals && !etcd_has(s->w->cfg.etcd_version, ETCDCTL_ALARM_HAS_HEADER)) {
		struct response *bare = heap_alloc(s->w->heap, sizeof *bare);
		*bare = *r;
		bare->header = (struct response_header){0};
		r = bare;
	}
	command_print(s, j, r, command_asked(s, j));
}

static void listed(struct shell *s, struct job *j)
{
	if (j->results[0]->error != ERR_NONE)
		command_finish(s, j);
	else
		finish(s, j, j->results[0]);
}

/* Prints the alarms that were cleared, in the order of the list, which was calls[0]. */
static void disarmed(struct shell *s, struct job *j)
{
	const struct response *list = j->results[0];
	struct alarm *v = heap_alloc(s->w->heap, (list->alarms.n + 1) * sizeof *v);
	struct response *all = heap_alloc(s->w->heap, sizeof *all);
	size_t n = 0;

	for (size_t i = 1; i < j->ncalls; i++) {
		const struct response *r = j->results[i];
		if (command_failed(s, j, r, STATUS_ERROR))
			return;
		if (r->alarms.n)
			v[n++] = r->alarms.v[0];
	}
	*all = (struct response){.kind = REQ_ALARM_DEACTIVATE};
	all->alarms.v = v;
	all->alarms.n = n;
	finish(s, j, all);
}

/* The client asks which alarms there are and clears each: as many entries, and one for the list. */
static void disarm_next(struct shell *s, struct job *j)
{
	const struct response *list = j->results[0];
	size_t cleared = j->ncalls - 1u;

	if (list->error != ERR_NONE) {
		command_finish(s, j);
	} else if (cleared == list->alarms.n || cleared == MEMBERS_MAX ||
		   j->results[cleared]->error != ERR_NONE) {
		disarmed(s, j);
	} else {
		struct request *req = command_request(s, REQ_ALARM_DEACTIVATE);
		req->alarm = list->alarms.v[cleared];
		command_call(s, j, req, disarm_next);
	}
}

static bool no_arguments(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n > 0)
		command_fail(s, j, STATUS_BAD_ARGS, "%s command accepts no arguments",
			     j->row->name);
	return p->args.n == 0 && command_client(s, j, p);
}

static void run_list(struct shell *s, struct job *j, const struct parsed *p)
{
	if (no_arguments(s, j, p))
		command_call(s, j, command_request(s, REQ_ALARM_LIST), listed);
}

static void run_disarm(struct shell *s, struct job *j, const struct parsed *p)
{
	if (no_arguments(s, j, p))
		command_call(s, j, command_request(s, REQ_ALARM_LIST), disarm_next);
}

const struct command_row cmd_alarm_list = {
    .name = "alarm list",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "alarm list",
    .summary = "Prints the active alarms, such as NOSPACE",
    .example = "alarm list",
    .cost = "Adds one log entry and no revision: etcd sends this read through the Raft log.",
    .versions = "In 3.4, the JSON output has no response header.",
    .run = run_list,
};

const struct command_row cmd_alarm_disarm = {
    .name = "alarm disarm",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "alarm disarm",
    .summary = "Clears every active alarm",
    .example = "alarm disarm",
    .cost = "Adds one log entry to list the alarms, and one entry to disarm each active alarm. "
	    "Adds no revision.",
    .versions = "In etcd 3.4 and 3.5, raising the NOSPACE alarm makes every running member stop "
		"checking write permissions. The checks resume when the alarm is disarmed or the "
		"member restarts, so restarting only some members can make the members' data "
		"diverge. This bug is fixed in etcd 3.6.",
    .run = run_disarm,
};
