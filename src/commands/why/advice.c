/* What to type after a failure, and the demo on its subject.  Unlike the cause, this depends on the
 * present state. */
#include "base/text.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/why/join.h"
#include "commands/why/why.h"
#include "etcd/api/version.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/sides.h"

static int seconds_up(int64_t ms)
{
	return (int)((ms + 999) / 1000);
}

/* Any voter with a leader serves these.  Other requests need a certain member, or all. */
static bool needs_only_quorum(const struct request *r)
{
	return r->kind != REQ_STATUS && r->kind != REQ_HASH_KV && r->kind != REQ_DEFRAGMENT &&
	       r->kind != REQ_MOVE_LEADER && r->kind != REQ_MEMBER_LIST &&
	       r->kind != REQ_MEMBER_ADD && r->kind != REQ_MEMBER_REMOVE &&
	       r->kind != REQ_MEMBER_PROMOTE;
}

/* The voter that the same request would go to now; 0 if nothing may be promised for it. */
static unsigned promised_member(const struct shell *s, const struct call *c)
{
	const struct world *w = s->w;

	if (!c || c->endpoint || !c->obstacle.kind || !needs_only_quorum(c->req) ||
	    (c->progress.index && why_entry_is_done(w, c)) ||
	    !active_faults_are_simple(&s->account.faults, w))
		return 0;
	if (c->obstacle.kind == OBSTACLE_CLUSTER_ID)
		return 0;
	unsigned member = c->follows_leader ? world_default_endpoint(w) : c->at;

	if (server_awaits_publish(world_member(w, member)))
		return 0; /* a lost entry is proposed again only after the request timeout */
	const struct member_info *info =
	    membership_find(&most_applied_member(w)->membership, world_member(w, member)->id);

	return info && !info->is_learner ? member : 0;
}

/* Whether an alarm would fail c's command.  c may be only its login, or the read of a health check. */
static bool is_rejected_by_alarm(const struct shell *s, const struct call *c)
{
	const struct member *m = most_applied_member(s->w);
	const struct command_row *row = s->last_error_call == c->id ? s->last_error_row : NULL;

	if (row == &cmd_endpoint_health)
		return m->alarms.n &&
		       etcd_has(s->w->cfg.etcd_version, ETCDCTL_HEALTH_CHECKS_ALARMS);
	if (row == &cmd_put || row == &cmd_lease_grant || row == &cmd_lock ||
	    row == &cmd_check_perf || row == &cmd_check_datascale)
		return m->alarms.n > 0;
	return request_is_write(c->req) && server_alarm_error(m, c->req);
}

/* Whether the leader has been removed, or is connected to a member with a later term. */
static bool is_about_to_step_down(const struct world *w, const struct member *leader)
{
	for (unsigned i = 1; i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);
		bool is_connected = m->condition == MEMBER_UP && m->cluster == leader->cluster &&
				    link_cut_direction(w, i, leader->number) == CUT_NEITHER;

		if (is_connected && server_term(m) > server_term(leader))
			return true;
	}
	return cluster_has_removed(w, leader);
}

bool why_has_leader_again(const struct shell *s, const struct call *c)
{
	const struct world *w = s->w;
	unsigned member = promised_member(s, c);

	if (!member || !world_member(w, member)->was_ready || !sim_has_leader(w))
		return false;
	const struct member *leader = world_member(w, world_leader(w));

	return !is_about_to_step_down(w, leader) && !member_obstacle(w, member, 0).kind &&
	       raft_lead(world_member(w, member)->raft) == leader->id &&
	       link_cut_direction(w, LINK_CLIENT, member) == CUT_NEITHER;
}

/* Whether the change of the membership was rejected because this voter was not connected.  No other connection
 * may be new, because a removal could then be rejected too. */
static bool calls_for_removal(const struct call *c, unsigned member)
{
	const struct response *r = c->response;

	return (r->error == ERR_UNHEALTHY || r->error == ERR_NOT_ENOUGH_STARTED) &&
	       !r->voters.recent && r->voters.missing >> member & 1;
}

/* A dead voter counts towards the quorum that `member add` needs. */
static void put_removal(struct buf *out, const struct shell *s, const struct call *c)
{
	const struct active_faults *faults = &s->account.faults;

	if (!c || c->command != s->account.command.start.number)
		return; /* the voter may have connected since */
	if (c->req->kind == REQ_MEMBER_ADD && c->ending == ENDED_BY_RESPONSE && faults->n == 1 &&
	    !address_is_endpoint(faults->v->address) && sim_has_leader(s->w) &&
	    (faults->v->kind == ACTIVE_CRASH || faults->v->kind == ACTIVE_UNSTARTED) &&
	    !world_member(s->w, faults->v->address)->raft &&
	    calls_for_removal(c, faults->v->address) &&
	    !quorum_obstacle(s->w, world_leader(s->w)).kind &&
	    !is_about_to_step_down(s->w, world_member(s->w, world_leader(s->w))))
		buf_printf(out, "To replace S%u, run `member remove S%u` first. ",
			   faults->v->address, faults->v->address);
}

static bool has_relevant_fault(const struct active_faults *faults)
{
	for (size_t i = 0; i < faults->n; i++)
		if (!faults->v[i].is_obsolete)
			return true;
	return false;
}

/* Counts the members of the set that run in the leader's cluster. */
static size_t count_starting(const struct world *w, uint16_t members)
{
	unsigned leader = world_leader(w);
	size_t count = 0;

	for (unsigned i = 1; leader && i <= w->nmembers; i++) {
		const struct member *m = world_member(w, i);

		count += (members >> i & 1) && m->condition == MEMBER_UP &&
			 m->cluster == world_member(w, leader)->cluster;
	}
	return count;
}

/* Whether the last command was rejected only because voters had started or connected too recently. */
static bool came_too_early(const struct shell *s, const struct call *c)
{
	if (!c || !c->response || c->command != s->account.command.start.number ||
	    has_relevant_fault(&s->account.faults) || why_join_left_ms(s->w))
		return false;
	const struct voter_check *v = &c->response->voters;
	size_t late = 0;

	if (c->response->error == ERR_UNHEALTHY)
		late = (size_t)__builtin_popcount(v->recent);
	else if (c->response->error == ERR_NOT_ENOUGH_STARTED)
		late = count_starting(s->w, v->missing);
	return late && v->present + late >= v->needed;
}

int why_recovery_seconds(const struct world *w)
{
	enum { ELECTION_TIMEOUTS = 3 };

	return seconds_up(why_join_left_ms(w) + ELECTION_TIMEOUTS * (int64_t)w->cfg.election_ms);
}

void why_put_recovery(struct buf *out, const struct shell *s)
{
	buf_puts(out, "After ");
	if (active_faults_put_undo(out, &s->account.faults, s->w))
		buf_puts(out, " and ");
	buf_printf(out, "`wait %d`, ", why_recovery_seconds(s->w));
}

void why_put_join_wait(struct buf *out, const struct shell *s)
{
	if (why_join_left_ms(s->w))
		buf_printf(out,
			   "`wait %d` lets the join end and the election timers run. Another "
			   "`member add` needs `wait %d`. ",
			   why_recovery_seconds(s->w), seconds_up(why_join_settles_ms(s->w)));
}

/* Whether a change of the membership has failed, and only a late join can be the reason. */
static bool awaits_late_member(const struct shell *s, const struct call *c)
{
	return c && request_is_conf_change(c->req) && !c->progress.index &&
	       !has_relevant_fault(&s->account.faults) && why_join_settles_ms(s->w) > 0;
}

bool why_put_removed_endpoint(struct buf *out, const struct world *w, unsigned member)
{
	if (!member || !cluster_has_removed(w, world_member(w, member)))
		return false;
	buf_printf(out, "S%u has been removed from the cluster: use another endpoint. ", member);
	return true;
}

static void put_alarm(struct buf *out, const struct shell *s, const struct call *c)
{
	bool is_corrupt = alarms_have(&most_applied_member(s->w)->alarms, ALARM_CORRUPT);

	if (why_has_leader_again(s, c))
		buf_printf(out, "S%u leads now. ", world_leader(s->w));
	else
		why_put_undo(out, s);
	buf_printf(out, "The command will still fail while alarm %s is set. ",
		   is_corrupt ? "CORRUPT" : "NOSPACE");
}

/* Without pre-vote, a candidate with an outdated log can spoil any number of elections.  An fsync that has
 * begun outlasts `disk --reset`. */
static bool recovers_quickly(const struct world *w)
{
	for (unsigned i = 0; i < w->nmembers; i++)
		if (server_awaits_slow_fsync(w->members[i]))
			return false;
	return w->cfg.pre_vote;
}

void why_put_next_step(struct buf *out, const struct shell *s, const struct call *c)
{
	if (c && c->progress.index && why_entry_is_done(s->w, c) &&
	    c->command != s->account.command.start.number)
		return; /* nothing is left to retry, and the faults may be later ones */
	if (c && !c->follows_leader && why_put_removed_endpoint(out, s->w, c->at))
		return;
	if (promised_member(s, c) && is_rejected_by_alarm(s, c)) {
		put_alarm(out, s, c);
	} else if (why_has_leader_again(s, c)) {
		buf_printf(out, "S%u leads now, so a new request can succeed. ",
			   world_leader(s->w));
	} else if (promised_member(s, c) && recovers_quickly(s->w)) {
		why_put_recovery(out, s);
		buf_puts(out, "a new request can succeed. ");
	} else if (came_too_early(s, c)) {
		buf_puts(out, "After `wait 6`, repeat the command. ");
	} else if (awaits_late_member(s, c)) {
		buf_printf(out, "After `wait %d`, repeat the command. ",
			   seconds_up(why_join_settles_ms(s->w)));
	} else {
		put_removal(out, s, c);
		why_put_undo(out, s);
		why_put_join_wait(out, s);
	}
}

static bool writes_keys(const struct request *r)
{
	return r->kind == REQ_PUT || r->kind == REQ_DELETE_RANGE || r->kind == REQ_TXN;
}

void why_put_retry_rule(struct buf *out, const struct question *q)
{
	if (why_is_in_doubt(q) && writes_keys(q->c->req))
		buf_puts(out, "The client cannot know the outcome, and repeating a write that was "
			      "committed applies it twice. A retry is safe only "
			      "if every attempt is a txn with the same compare.");
}

/* ---- by subject ---- */

/* Appends nothing unless the key can be typed as it is. */
static void put_get(struct buf *out, struct bytes key, const char *rest)
{
	enum { KEY_BYTES = 60 };
	scoped(buf) word = {0};

	text_word(&word, key);
	bool is_plain = key.n && key.n <= KEY_BYTES && key.p[0] != '-' && word.n == key.n &&
			strcspn(word.p, "|&;$`'#<>*?") == word.n;

	if (is_plain)
		buf_printf(out, "`get %s%s", word.p, rest);
}

static bool took_else_branch(const struct question *q)
{
	return !q->error && q->c->req->kind == REQ_TXN && q->c->response &&
	       !q->c->response->txn.succeeded && q->c->req->txn.ncompares;
}

static const struct advice_subject {
	enum error errors[5];
	const char *check, *demo;
} subjects[] = {
    {{ERR_COMPACTED},
     "`show store` lists the rows that remain.",
     "`demo 3` shows what a compaction removes."},
    {{ERR_FUTURE_REV},
     "`show store` lists the revisions.",
     "`demo 2` shows how writes make revisions."},
    {{ERR_NO_SPACE},
     "`endpoint status --cluster` shows each member's size.",
     "`demo 10` recovers from the NOSPACE alarm."},
    {{ERR_LEASE_NOT_FOUND},
     "`show leases` lists the leases and their keys.",
     "`demo 6` follows a lease from its grant to its expiry."},
    {{ERR_UNHEALTHY, ERR_NOT_ENOUGH_STARTED, ERR_LEARNER_NOT_READY, ERR_TOO_MANY_LEARNERS,
      ERR_LEARNER_RPC},
     "`show members` shows each member's state.",
     "`demo 12` replaces a member safely."},
    {{ERR_DUPLICATE_KEY, ERR_TOO_MANY_OPS}, NULL, "`demo 5` shows how a txn works."},
    {{ERR_PERMISSION_DENIED},
     "As root, `user get NAME --detail` lists a user's permissions.",
     NULL},
};

static struct advice_subject subject_of(enum error error)
{
	for (size_t i = 0; error && i < sizeof subjects / sizeof *subjects; i++)
		for (size_t k = 0; k < sizeof subjects->errors / sizeof *subjects->errors; k++)
			if (subjects[i].errors[k] == error)
				return subjects[i];
	return (struct advice_subject){0};
}

/* Whether the last command failed to promote a learner that only needs time.  A login adds an entry
 * before each attempt, so with one the learner may be behind again. */
static bool learner_will_catch_up(const struct question *q)
{
	if (q->error != ERR_LEARNER_NOT_READY || q->c->req->user.n ||
	    q->c->command != q->account->command.start.number ||
	    has_relevant_fault(&q->account->faults) || why_join_left_ms(q->w))
		return false;
	unsigned learner = world_member_with_id(q->w, q->c->req->member.id);

	return count_starting(q->w, (uint16_t)(1U << learner)) > 0;
}

void why_put_check(struct buf *out, const struct question *q, const struct command_row *failed)
{
	const struct request *r = q->c->req;
	bool deletes_range = r->kind == REQ_DELETE_RANGE && r->del.range.end.n;
	bool is_get = r->kind == REQ_RANGE && (failed == &cmd_get || failed == &cmd_grpc);

	if (why_is_in_doubt(q) && q->c->due_ms > q->w->now_ms &&
	    write_is_on_client_link(q->w, q->c->id))
		buf_printf(out, "`wait %d` lets the write arrive. ",
			   seconds_up(q->c->due_ms - q->w->now_ms));
	if (why_is_in_doubt(q) && writes_keys(r) && !deletes_range)
		put_get(out, request_written_key(r), "` shows whether the write has taken effect.");
	else if (is_get && !r->range.serializable && why_lacked_quorum(q->c) && q->c->arrived)
		buf_puts(out,
			 "With --consistency=s, a member reads its own store, which may be stale.");
	else if (why_is_unanswered(q) ||
		 (!q->error && r->kind == REQ_RANGE && r->range.serializable))
		buf_puts(out, "`show members` shows each member's state.");
	else if (took_else_branch(q))
		put_get(out, r->txn.compares[0].range.key,
			" -w fields` shows what a txn can compare.");
	else if (!q->error && r->kind == REQ_RANGE)
		buf_puts(out, "`show store` lists the keys and their revisions.");
	else if (learner_will_catch_up(q))
		buf_printf(out, "After `wait %d`, repeat the command.",
			   seconds_up(q->w->cfg.election_ms));
	else if (subject_of(q->error).check)
		buf_puts(out, subject_of(q->error).check);
}

static const char *demo_on_timeout(const struct question *q)
{
	const struct obstacle *o = &q->c->obstacle;

	if (o->kind == OBSTACLE_DISK)
		return "`demo 31` shows how disk latency delays commits.";
	if (o->starting)
		return NULL;
	if (o->kind == OBSTACLE_NO_QUORUM && o->joining)
		return "`demo 12` replaces a member safely.";
	if (o->kind == OBSTACLE_NO_QUORUM && q->c->req->kind == REQ_RANGE)
		return "`demo 7` compares linearizable and serializable reads.";
	if (o->kind == OBSTACLE_NO_QUORUM && o->cut_off)
		return "`demo 20` cuts a leader off from its quorum.";
	if (o->kind == OBSTACLE_NO_QUORUM && !o->slow)
		return "`demo 9` shows how many members may fail.";
	if (!why_is_in_doubt(q))
		return NULL;
	if (o->forward)
		return "`demo 18` follows a forwarded write, and `demo 8` retries after a leader "
		       "crash.";
	return "`demo 8` retries a write that was lost, and `demo 19` one that was not.";
}

void why_put_demo(struct buf *out, const struct question *q)
{
	const char *demo = subject_of(q->error).demo;

	if (why_is_unanswered(q))
		demo = demo_on_timeout(q);
	else if (took_else_branch(q))
		demo = "`demo 5` resolves a conflict between two writers.";
	else if (!q->error && q->c->req->kind == REQ_RANGE)
		demo = q->c->req->range.serializable
			   ? "`demo 7` compares linearizable and serializable reads."
			   : "`demo 2` shows deletions, and reads at past revisions.";
	if (demo)
		buf_puts(out, demo);
}
