/* auth enable, auth disable, auth status (etcd: auth_command.go). */
#include "shell/interpreter/command.h"
#include "etcd/api/version.h"

static void ask(struct shell *s, struct job *j, enum request_kind kind,
		void (*resume)(struct shell *, struct job *))
{
	struct request *req = command_request(s, kind);

	j->ncalls = 0;
	req->auth.user = req->auth.role = BYTES("root");
	command_call(s, j, req, resume);
}

static void enable(struct shell *s, struct job *j);

static void granted(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_ERROR))
		enable(s, j);
}

static void added(struct shell *s, struct job *j)
{
	if (!command_failed(s, j, j->results[0], STATUS_ERROR))
		ask(s, j, REQ_USER_GRANT_ROLE, granted);
}

/* A root user without the root role gets it, and it is tried again. */
static void auth_answer(struct shell *s, struct job *j)
{
	if (j->results[0]->error == ERR_NO_ROOT_ROLE) {
		ask(s, j, REQ_ROLE_ADD, added);
	} else if (!command_failed(s, j, j->results[0], STATUS_ERROR)) {
		buf_puts(command_out(s), "Authentication Enabled\n");
		command_end(j);
	}
}

static void enable(struct shell *s, struct job *j)
{
	ask(s, j, REQ_AUTH_ENABLE, auth_answer);
}

static void disabled(struct shell *s, struct job *j)
{
	if (command_failed(s, j, j->results[0], STATUS_ERROR))
		return;
	buf_puts(command_out(s), "Authentication Disabled\n");
	command_end(j);
}

static bool begin(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n)
		command_fail(s, j, STATUS_BAD_ARGS, "%s command does not accept any arguments",
			     j->row->name);
	return p->args.n == 0 && command_client(s, j, p);
}

static void run_enable(struct shell *s, struct job *j, const struct parsed *p)
{
	if (begin(s, j, p))
		enable(s, j);
}

static void run_disable(struct shell *s, struct job *j, const struct parsed *p)
{
	if (begin(s, j, p))
		ask(s, j, REQ_AUTH_DISABLE, disabled);
}

static void run_status(struct shell *s, struct job *j, const struct parsed *p)
{
	if (begin(s, j, p))
		ask(s, j, REQ_AUTH_STATUS, command_finish);
}

const struct command_row cmd_auth_enable = {
    .name = "auth enable",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "auth enable",
    .summary = "Turns authentication on; the user root must exist",
    .example = "auth enable",
    .cost =
	"Adds one log entry and no revision. If the root user lacks the root role, etcdctl also "
	"creates the role and grants it to that user. The command then adds four entries in total.",
    .run = run_enable,
};

const struct command_row cmd_auth_disable = {
    .name = "auth disable",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "auth disable",
    .summary = "Turns authentication off",
    .example = "auth disable --user=root:rootpw",
    .cost = "Adds one log entry and no revision.",
    .run = run_disable,
};

const struct command_row cmd_auth_status = {
    .name = "auth status",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .since = ETCD_3_5,
    .usage = "auth status",
    .summary = "Prints whether authentication is on",
    .example = "auth status",
    .cost = "Adds one log entry and no revision.",
    .versions = "New in 3.5. In 3.4 the command prints the help text of `auth`. Before 3.7 it "
		"needs the root role while authentication is on.",
    .run = run_status,
};
