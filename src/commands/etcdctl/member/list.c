/* member list (etcd: member_command.go). */
#include "shell/interpreter/command.h"
#include "etcd/api/version.h"

enum { LIST_CONSISTENCY, LIST_FLAGS };

static const struct flag_row flags[LIST_FLAGS] = {
    [LIST_CONSISTENCY] = {.name = "consistency",
			  .type = FLAG_STRING,
			  .fallback = "l",
			  .since = ETCD_3_6,
			  .values = "l|s",
			  .help = "set the read consistency: l (linearizable) or s (serializable, "
				  "which returns the member's local list and needs no quorum)"},
};

static void member_list_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct request *req = command_request(s, REQ_MEMBER_LIST);
	struct bytes consistency = flag_text(p, LIST_CONSISTENCY);

	req->member_list.serializable = bytes_is(consistency, "s");
	/* etcdctl's error names the default of get's flag, whatever was given. */
	if (!req->member_list.serializable && !bytes_is(consistency, "l"))
		command_fail(s, j, STATUS_BAD_FEATURE, "unknown consistency flag \"l\"");
	else if (command_client(s, j, p))
		command_call(s, j, req, command_finish);
}

const struct command_row cmd_member_list = {
    .name = "member list",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "member list",
    .summary = "Prints each member's ID, name and URLs",
    .example = "member list -w table",
    .cost = "No log entry and no revision.",
    .versions = "In 3.4 the member responds from its local state. From 3.5 on, the request needs a "
		"quorum, unless you give --consistency=s (new in 3.6).",
    .flags = flags,
    .nflags = LIST_FLAGS,
    .run = member_list_run,
};
