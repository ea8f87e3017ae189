/* What the commands on members, users, roles and alarms changed or found. */
#include <inttypes.h>

#include "commands/etcdctl/rows.h"
#include "commands/why/story/sentences.h"
#include "sim/cluster/client/obstacle.h"

/* ---- members ---- */

/* A leader with a slow disk may apply the change later than the member that responded. */
static void tell_quorum(struct narrator *n)
{
	unsigned voters = server_conf(most_applied_member(n->w))->nvoters;

	buf_printf(n->out, "The quorum is %u of %u voter%s. ", voters / 2 + 1, voters,
		   plural(voters));
}

static void tell_membership(struct narrator *n, const struct call *c)
{
	const struct member_info *added = c->response->member_list.added;
	bool adds = c->req->kind == REQ_MEMBER_ADD, removes = c->req->kind == REQ_MEMBER_REMOVE;
	uint64_t id = adds && added ? added->id : c->req->member.id;
	unsigned member = world_member_with_id(n->w, id);

	put_commit(n->out, c);
	buf_puts(n->out, adds ? " and added " : removes ? " and removed " : " and promoted ");
	if (member)
		buf_printf(n->out, "S%u", member);
	else
		buf_printf(n->out, "the member %" PRIx64, id);
	buf_puts(n->out,
		 adds && c->req->member.is_learner ? " as a learner, which has no vote. " : ". ");
	tell_quorum(n);
	if (removes && member && member == n->account->command.start_leader &&
	    world_member(n->w, member)->condition == MEMBER_UP)
		buf_printf(
		    n->out,
		    "S%u was the leader and will stop: `wait 3` lets the election timers run. ",
		    member);
}

static void tell_member_list(struct narrator *n, const struct call *c)
{
	int64_t learners = 0, all = (int64_t)c->response->member_list.n;

	for (int64_t i = 0; i < all; i++)
		learners += c->response->member_list.members[i].is_learner;
	buf_printf(n->out, "%s lists %" PRId64 " voter%s", address_name(call_address(c)),
		   all - learners, plural(all - learners));
	if (learners)
		buf_printf(n->out, " and %" PRId64 " learner%s", learners, plural(learners));
	buf_puts(
	    n->out,
	    ". The list does not say who is up or who leads; `endpoint status --cluster` does. ");
}

/* ---- users and roles ---- */

/* $u stands for the request's user, $r for its role, and $k for its permission's keys. */
static const char *const auth_changes[REQ_KIND_COUNT] = {
    [REQ_AUTH_ENABLE] = "enabled authentication: requests now need --user=NAME:PASSWORD",
    [REQ_AUTH_DISABLE] = "disabled authentication: users and roles stay, but are not checked",
    [REQ_USER_ADD] = "added the user $u, who has no role yet",
    [REQ_USER_DELETE] = "deleted the user $u",
    [REQ_USER_PASSWD] = "changed the password of $u",
    [REQ_USER_GRANT_ROLE] = "gave $u the role $r",
    [REQ_USER_REVOKE_ROLE] = "took the role $r from $u",
    [REQ_ROLE_ADD] = "added the role $r",
    [REQ_ROLE_DELETE] = "deleted the role $r",
    [REQ_ROLE_GRANT_PERMISSION] = "gave the role $r a permission on $k",
    [REQ_ROLE_REVOKE_PERMISSION] = "took the permission on $k from the role $r",
};

static void tell_auth_change(struct narrator *n, const struct call *c)
{
	put_commit(n->out, c);
	buf_puts(n->out, " and ");
	for (const char *p = auth_changes[c->req->kind]; *p; p++) {
		if (*p != '$')
			buf_putc(n->out, *p);
		else if (*++p == 'k')
			why_put_range(n->out, c->req->auth.permission.range);
		else
			why_put_key(n->out, *p == 'u' ? c->req->auth.user : c->req->auth.role);
	}
	buf_puts(n->out, ". ");
	if (c->req->kind >= REQ_USER_ADD && !why_question(n->sh, c).m->auth.enabled)
		buf_puts(n->out, "Nothing is checked before `auth enable`. ");
}

/* ---- lists ---- */

static void tell_count(struct narrator *n, const struct call *c, size_t count, const char *noun)
{
	buf_printf(n->out, "%s lists %zu %s%s. ", address_name(call_address(c)), count, noun,
		   plural((int64_t)count));
	if (c->progress.index)
		buf_printf(n->out, "etcd sends this read through the log, as entry %" PRIu64 ". ",
			   c->progress.index);
}

bool tell_administration(struct narrator *n, const struct call *c)
{
	const struct response *r = c->response;
	enum request_kind kind = c->req->kind;

	if (kind == REQ_MEMBER_ADD || kind == REQ_MEMBER_REMOVE || kind == REQ_MEMBER_PROMOTE)
		tell_membership(n, c);
	else if (kind == REQ_MEMBER_LIST)
		tell_member_list(n, c);
	else if (auth_changes[kind])
		tell_auth_change(n, c);
	else if (kind == REQ_LEASE_LEASES)
		tell_count(n, c, r->leases.n, "lease");
	else if (kind == REQ_ALARM_LIST)
		tell_count(n, c, r->alarms.n, "alarm");
	else if (kind == REQ_USER_LIST || kind == REQ_ROLE_LIST || kind == REQ_USER_GET)
		tell_count(n, c, r->auth.n, kind == REQ_USER_LIST ? "user" : "role");
	else if (kind == REQ_ROLE_GET && !bytes_is(c->req->auth.role, "root"))
		tell_count(n, c, r->auth.npermissions, "permission");
	else if (kind == REQ_AUTH_STATUS)
		buf_printf(n->out, "Authentication is %s. ",
			   r->auth.enabled ? "enabled" : "disabled");
	else if (kind == REQ_ALARM_DEACTIVATE && r->alarms.n)
		buf_printf(n->out, "The alarm %s was cleared. ", alarm_names[r->alarms.v[0].kind]);
	else
		return false;
	return true;
}

/* ---- endpoint status, health and hashkv ---- */

/* The members' responses to the command's requests of one kind. */
struct survey {
	const struct response *of[MEMBERS_MAX + 1]; /* by number; NULL: it gave none */
	unsigned responded, failed;		    /* bit i is S(i) */
};

static struct survey survey_of(const struct command_account *own, enum request_kind kind)
{
	struct survey s = {0};

	for (size_t i = 0; i < own->nrequests; i++) {
		const struct call *c = own->requests[i];

		if (c->req->kind != kind || !c->at)
			continue;
		if (c->response->error) {
			s.failed |= 1U << c->at;
		} else {
			s.of[c->at] = c->response;
			s.responded |= 1U << c->at;
		}
	}
	return s;
}

/* "S2 and S3 have no leader. "; nothing if there is no member. */
static void tell_members(struct narrator *n, unsigned members, const char *one, const char *several)
{
	if (!members)
		return;
	put_member_list(n->out, members);
	buf_printf(n->out, " %s. ", members & (members - 1) ? several : one);
}

/* A status has the term of the last applied entry, which may be from before the election. */
static void put_own_lead(struct buf *out, const struct member *m,
			 const struct member_status *status)
{
	buf_printf(out, "S%u reports that it leads", m->number);
	if (status->raft_term == server_term(m))
		buf_printf(out, " in term %" PRIu64, status->raft_term);
	buf_puts(out, ". ");
}

static void tell_leaders(struct narrator *n, const struct survey *s)
{
	unsigned leaderless = 0, named = 0;

	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		const struct member_status *status = s->of[i] ? s->of[i]->status : NULL;
		unsigned leader =
		    status && status->leader ? world_member_with_id(n->w, status->leader) : 0;

		leaderless |= status && !status->leader ? 1U << i : 0;
		if (!leader || named >> leader & 1)
			continue;
		named |= 1U << leader;
		if (s->of[leader] && s->of[leader]->status->leader == status->leader)
			put_own_lead(n->out, world_member(n->w, leader), s->of[leader]->status);
		else
			buf_printf(n->out, "S%u reports that S%u leads. ", i, leader);
	}
	tell_members(n, leaderless, "has no leader", "have no leader");
}

/* etcdctl asks one member after another, so a lower index in an earlier response shows no lag. */
static void tell_lag(struct narrator *n, const struct survey *s)
{
	uint64_t newest = 0;
	unsigned lagging = 0;
	const char *verb = "are at";

	for (unsigned i = 1; i <= MEMBERS_MAX; i++)
		if (s->of[i] && s->of[i]->status->raft_index > newest)
			newest = s->of[i]->status->raft_index;
	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		if (!s->of[i] || s->of[i]->status->raft_index == newest)
			continue;
		verb = "have";
		lagging |= server_commit_seen(world_member(n->w, i)) < newest ? 1U << i : 0;
	}
	if (!(s->responded & (s->responded - 1)))
		return;
	if (lagging)
		verb = lagging & (lagging - 1) ? "lag behind" : "lags behind";
	put_member_list(n->out, lagging ? lagging : s->responded);
	buf_printf(n->out, " %s entry %" PRIu64 ". ", verb, newest);
}

static void tell_hashes(struct narrator *n, const struct survey *s)
{
	const struct response *first = s->of[__builtin_ctz(s->responded)];
	bool are_equal = true, are_comparable = true;

	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		const struct response *r = s->of[i] ? s->of[i] : first;

		are_equal &= r->hash_kv.hash == first->hash_kv.hash;
		are_comparable &= r->header.revision == first->header.revision &&
				  r->hash_kv.compact_revision == first->hash_kv.compact_revision;
	}
	tell_members(n, s->responded, "hashed its store; --cluster compares all members",
		     are_equal	      ? "have the same hash"
		     : are_comparable ? "differ at the same revision, so a store is corrupt"
				      : "differ, but are not at the same revision and compaction");
}

bool tell_endpoint_survey(struct narrator *n)
{
	const struct command_account *own = &n->account->command;
	enum request_kind kind = own->start.row == &cmd_endpoint_status	  ? REQ_STATUS
				 : own->start.row == &cmd_endpoint_hashkv ? REQ_HASH_KV
									  : REQ_RANGE;
	struct survey s = survey_of(own, kind);

	if ((kind == REQ_RANGE && own->start.row != &cmd_endpoint_health) || !s.responded ||
	    account_open_request(n->account, n->w))
		return false;
	if (kind == REQ_STATUS) {
		tell_leaders(n, &s);
		tell_lag(n, &s);
	} else if (kind == REQ_HASH_KV) {
		tell_hashes(n, &s);
	} else {
		tell_members(n, s.responded, "served a linearizable read, so it reaches a quorum",
			     "each served a linearizable read, so they reach a quorum");
	}
	if (s.failed & (s.failed - 1))
		tell_members(n, s.failed, "failed", "failed");
	return true;
}
