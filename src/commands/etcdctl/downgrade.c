/* downgrade validate, enable and cancel (etcd: downgrade_command.go). */
#include "commands/etcdctl/rows.h"
#include "etcd/api/version.h"
#include "shell/interpreter/command.h"

#define TARGET_BY_VERSION                                                                          \
	"New in 3.6. The target is the previous minor version: 3.5 on etcd 3.6, and 3.6 on etcd "  \
	"3.7."

static void downgrade_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_DOWNGRADE);

	if (p->row == &cmd_downgrade_cancel) {
		req->downgrade.action = DOWNGRADE_CANCEL;
	} else if (p->args.n == 1) {
		req->downgrade.action =
		    p->row == &cmd_downgrade_enable ? DOWNGRADE_ENABLE : DOWNGRADE_VALIDATE;
		req->downgrade.version = command_keep(s, p->args.v[0]);
	} else {
		command_fail(s, j, STATUS_BAD_ARGS,
			     p->args.n ? "too many arguments" : "TARGET_VERSION not provided");
		return;
	}
	if (command_client(s, j, p))
		command_call(s, j, req, command_finish);
}

const struct command_row cmd_downgrade_validate = {
    .name = "downgrade validate",
    .shortest = sizeof "dow" - 1,
    .group = GROUP_ETCDCTL,
    .usage = "downgrade validate <TARGET_VERSION>",
    .summary = "Checks whether the cluster can be downgraded to a version",
    .example = "downgrade validate 3.5",
    .cost = "No log entry and no revision.",
    .since = ETCD_3_6,
    .versions = TARGET_BY_VERSION,
    .run = downgrade_run,
};

const struct command_row cmd_downgrade_enable = {
    .name = "downgrade enable",
    .shortest = sizeof "dow" - 1,
    .group = GROUP_ETCDCTL,
    .usage = "downgrade enable <TARGET_VERSION>",
    .summary = "Starts a downgrade of the cluster",
    .example = "downgrade enable 3.5",
    .cost = "Adds two log entries and no revision.",
    .since = ETCD_3_6,
    .versions = TARGET_BY_VERSION,
    .run = downgrade_run,
};

const struct command_row cmd_downgrade_cancel = {
    .name = "downgrade cancel",
    .shortest = sizeof "dow" - 1,
    .group = GROUP_ETCDCTL,
    .usage = "downgrade cancel",
    .summary = "Cancels a downgrade that is in progress",
    .example = "downgrade cancel",
    .cost = "Adds two log entries and no revision.",
    .since = ETCD_3_6,
    .versions = "New in 3.6.",
    .run = downgrade_run,
};
