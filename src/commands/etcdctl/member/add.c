/* member add (etcd: member_command.go).  Behind the answer stand, in the simple form, the settings
 * with which the new member is to be started. */
#include <inttypes.h>
#include <strings.h>

#include "commands/etcdctl/member/peer_urls.h"
#include "base/go/quote.h"
#include "base/split.h"
#include "shell/interpreter/scratch.h"

enum { ADD_PEER_URLS, ADD_LEARNER, ADD_FLAGS };

static const struct flag_row flags[ADD_FLAGS] = {
    [ADD_PEER_URLS] = {.name = "peer-urls",
		       .type = FLAG_STRING,
		       .help = "give the new member's peer URLs, separated by commas"},
    [ADD_LEARNER] = {.name = "learner",
		     .type = FLAG_BOOL,
		     .help = "add the member as a learner, which does not vote"},
};

/* "S1=http://...,S4=http://...": every member by id, the new one under its new name. */
static void initial_cluster(struct buf *out, const struct response *r, const char *name)
{
	for (size_t i = 0; i < r->member_list.n; i++) {
		const struct member_info *m = &r->member_list.members[i];
		bool added = m->id == r->member_list.added->id;
		for (struct bytes rest = bytes_of(m->peer_url), url; bytes_split(&rest, ',', &url);)
			buf_printf(out, "%s%s=%.*s", i || url.p != m->peer_url ? "," : "",
				   added ? name : m->name, (int)url.n, url.p);
	}
}

static void put_setting(struct buf *out, const char *name, struct bytes value)
{
	buf_printf(out, "%s=", name);
	go_quote(out, value);
	buf_putc(out, '\n');
}

/* etcd has no limit on members, so the request succeeds. */
static void note_if_unstartable(struct shell *s, uint64_t id)
{
	if (s->w->nmembers == MEMBERS_MAX && !world_member_with_id(s->w, id))
		command_note(
		    s,
		    "the simulator runs at most %d members, so this one cannot be started: "
		    "remove it with `member remove %" PRIx64 "`",
		    MEMBERS_MAX, id);
}

static void member_add_answer(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];
	const struct request *req = command_asked(s, j);
	bool simple = j->print.format == FORMAT_SIMPLE;
	struct buf cluster = {0}, *out;

	if (r->error == ERR_NONE)
		note_if_unstartable(s, r->member_list.added->id);
	command_finish(s, j);
	if (r->error != ERR_NONE || !simple)
		return;
	out = command_out(s);
	initial_cluster(&cluster, r, req->member.name);
	buf_putc(out, '\n');
	put_setting(out, "ETCD_NAME", bytes_of(req->member.name));
	put_setting(out, "ETCD_INITIAL_CLUSTER", buf_bytes(&cluster));
	put_setting(out, "ETCD_INITIAL_ADVERTISE_PEER_URLS", bytes_of(req->member.peer_url));
	put_setting(out, "ETCD_INITIAL_CLUSTER_STATE", BYTES("existing"));
	buf_free(&cluster);
}

static void too_many(struct shell *s, struct job *j, const struct parsed *p)
{
	struct buf *m = &s->scratch->message;

	buf_clear(m);
	buf_puts(m, "too many arguments");
	for (size_t i = 0; i < p->args.n; i++)
		if (p->args.v[i].n >= 4 && strncasecmp(p->args.v[i].p, "http", 4) == 0) {
			buf_puts(m, ", did you mean --peer-urls=");
			buf_put_bytes(m, p->args.v[i]);
		}
	command_fail_message(s, j, STATUS_BAD_ARGS);
}

static void member_add_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (p->args.n < 1) {
		command_fail(s, j, STATUS_BAD_ARGS, "member name not provided");
		return;
	}
	if (p->args.n > 1) {
		too_many(s, j, p);
		return;
	}
	if (flag_text(p, ADD_PEER_URLS).n == 0) {
		command_fail(s, j, STATUS_BAD_ARGS, "member peer urls not provided");
		return;
	}
	if (!command_client(s, j, p) || !peer_urls_are_good(s, j, flag_text(p, ADD_PEER_URLS)))
		return;
	struct request *req = command_request(s, REQ_MEMBER_ADD);
	req->member.name = command_keep(s, p->args.v[0]).p;
	req->member.peer_url = command_keep(s, flag_text(p, ADD_PEER_URLS)).p;
	req->member.is_learner = flag_bool(p, ADD_LEARNER);
	command_call(s, j, req, member_add_answer);
}

const struct command_row cmd_member_add = {
    .name = "member add",
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_RAFT,
    .usage = "member add <memberName> [options]",
    .summary = "Registers a new member, which `start` can then run",
    .example = "member add S4 --peer-urls=http://127.0.0.1:42380",
    .cost = "Adds one log entry and no revision, even if the command fails because the peer URL is "
	    "already in use. If too few members are connected, etcd rejects the request "
	    "(\"unhealthy cluster\") and adds no entry.",
    .arguments = "NAME",
    .flags = flags,
    .nflags = ADD_FLAGS,
    .run = member_add_run,
};
