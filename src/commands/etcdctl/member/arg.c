#include "commands/etcdctl/member/arg.h"

#include "base/go/number.h"
#include "shell/interpreter/scratch.h"

static bool looks_like_member(struct bytes word)
{
	return word.n > 1 && (word.p[0] == 'S' || word.p[0] == 's') && word.p[1] >= '0' &&
	       word.p[1] <= '9';
}

bool member_argument(struct shell *s, struct job *j, const struct parsed *p, uint64_t *id)
{
	struct buf *m = &s->scratch->message;

	if (p->args.n != 1)
		return command_refuse(s, j, "member ID is not provided");
	unsigned member = command_member(s->w, p->args.v[0]);
	if (member && s->w->peers[member - 1].id) {
		*id = s->w->peers[member - 1].id;
		return true;
	}
	buf_clear(m);
	buf_puts(m, "bad member ID arg (");
	if (go_parse_uint(p->args.v[0], 16, id, m))
		return true;
	buf_puts(m, "), expecting ID in Hex");
	j->cause.kind = CAUSE_BAD_MEMBER_ID;
	command_fail_message(s, j, STATUS_BAD_ARGS);
	if (looks_like_member(p->args.v[0]))
		command_note(s, "type the ID of a member, as `member list` shows it");
	return false;
}

void member_ask(struct shell *s, struct job *j, const struct parsed *p, enum request_kind kind)
{
	uint64_t id;

	if (!member_argument(s, j, p, &id) || !command_client(s, j, p))
		return;
	struct request *req = command_request(s, kind);
	req->member.id = id;
	command_call(s, j, req, command_finish);
}
