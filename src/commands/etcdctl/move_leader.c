/* move-leader (etcd: move_leader_command.go): asks the endpoints one after the other until one is
 * the leader, and has that one hand over. */
#include <inttypes.h>

#include "shell/interpreter/command.h"
#include "base/go/number.h"
#include "shell/interpreter/login.h"
#include "shell/interpreter/scratch.h"

static void ask_next(struct shell *s, struct job *j);

static void moved(struct shell *s, struct job *j)
{
	const struct response *r = j->results[j->ncalls - 1];
	const struct request *req = command_asked(s, j);
	struct print_options o = {.flags.format = j->print.format,
				  .id = j->id,
				  .target = (int64_t)req->move_leader.target};

	command_end(j);
	if (r->error != ERR_NONE)
		command_fail(s, j, STATUS_ERROR, "%s", response_error_text(r));
	else if (!print_response(command_out(s), r, req, &o))
		command_no_form(s, j);
}

static void no_leader(struct shell *s, struct job *j)
{
	struct buf *m = &s->scratch->message;

	buf_clear(m);
	buf_puts(m, "no leader endpoint given at [");
	for (size_t i = 0; i < j->nshown; i++) {
		if (i)
			buf_putc(m, ' ');
		buf_put_bytes(m, j->shown[i]);
	}
	buf_putc(m, ']');
	j->cause.kind = CAUSE_NO_LEADER_ENDPOINT;
	command_fail_message(s, j, STATUS_BAD_ARGS);
}

static void status(struct shell *s, struct job *j)
{
	const struct response *r = j->results[j->ncalls - 1];

	if (r->error != ERR_NONE) {
		command_fail(s, j, STATUS_ERROR, "%s", response_error_text(r));
	} else if (r->status->leader == r->header.member_id) {
		struct request *req = command_request(s, REQ_MOVE_LEADER);
		req->move_leader.target = (uint64_t)j->id;
		j->id = (int64_t)r->status->leader;
		j->ncalls = 0;
		j->phase = 1;
		command_call_endpoint(s, j, req, j->at, moved);
	} else if (++j->at < j->nshown) {
		ask_next(s, j);
	} else {
		no_leader(s, j);
	}
}

static void ask_next(struct shell *s, struct job *j)
{
	/* a client for each endpoint, and its connection for maintenance */
	login_and_call(s, j, 1 + MAINTENANCE_LOGINS, command_request(s, REQ_STATUS), j->at, status);
}

static void move_leader_run(struct shell *s, struct job *j, const struct parsed *p)
{
	uint64_t target;
	unsigned member;

	if (p->args.n != 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "move-leader command needs 1 argument");
		return;
	}
	member = command_member(s->w, p->args.v[0]);
	if (member)
		target = s->w->peers[member - 1].id;
	else if (!go_parse_uint(p->args.v[0], 16, &target, &s->scratch->message)) {
		j->cause.kind = CAUSE_BAD_MEMBER_ID;
		command_fail_message(s, j, STATUS_BAD_ARGS);
		return;
	}
	if (!command_client(s, j, p))
		return;
	command_each_endpoint(s, j, false);
	j->id = (int64_t)target;
	ask_next(s, j);
}

const struct command_row cmd_move_leader = {
    .name = "move-leader",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_RAFT,
    .usage = "move-leader <transferee-member-id>",
    .summary = "Makes the leader hand over to another member",
    .example = "move-leader S2",
    .cost =
	"Starts a new term and adds one log entry (the new leader's empty entry), but no revision.",
    .arguments = "@member",
    .run = move_leader_run,
};
