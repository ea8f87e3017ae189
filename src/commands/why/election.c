#include "commands/why/election.h"

#include <inttypes.h>

#include "commands/why/join.h"
#include "commands/why/why.h"
#include "sim/cluster/client/obstacle.h"
#include "sim/cluster/join.h"

/* ---- a member's state ---- */

static bool is_leader(const struct member *m)
{
	return m->raft && raft_role(m->raft) == STATE_LEADER;
}

static bool has_missed_election(const struct leadership *l, const struct member *m)
{
	return l->was_elected && m->cluster == l->cluster && raft_term(m->raft) < l->term;
}

static void put_follower(struct buf *out, const struct world *w, const struct member *m)
{
	unsigned leader = world_member_in_cluster(w, m->cluster, raft_lead(m->raft));

	buf_puts(out, server_is_learner(m) ? "is a learner" : "is a follower");
	if (!raft_lead(m->raft))
		buf_puts(out, " without a leader");
	else if (leader)
		buf_printf(out, " %s S%u", server_is_learner(m) ? "that follows" : "of", leader);
}

/* Requires a member that is alive. */
static void put_role(struct buf *out, const struct shell *s, const struct member *m)
{
	const struct leadership *l = &s->account.leadership;
	enum raft_state role = raft_role(m->raft);

	buf_printf(out, "S%u ", m->number);
	if (role == STATE_LEADER)
		buf_puts(out,
			 has_missed_election(l, m) ? "still acts as the leader" : "is the leader");
	else if (role == STATE_FOLLOWER)
		put_follower(out, s->w, m);
	else
		buf_puts(out, role == STATE_CANDIDATE ? "is a candidate" : "is a pre-candidate");
	buf_printf(out, " in term %" PRIu64, raft_term(m->raft));
	if (m->applied)
		buf_printf(out, ", and has applied entry %" PRIu64 ". ", m->applied);
	else
		buf_puts(out, ", and has applied no entry. ");
	if (has_missed_election(l, m))
		buf_printf(out, "It has missed the election of S%u in term %" PRIu64 ". ",
			   l->leader, l->term);
	if (m->cluster != s->w->cluster)
		buf_puts(out, "It belongs to an earlier cluster. ");
}

static struct obstacle lasting_obstacle(const struct shell *s, const struct member *m)
{
	const struct world *w = s->w;
	const struct leadership *l = &s->account.leadership;

	if (m->cluster == most_applied_member(w)->cluster && cluster_has_removed(w, m))
		return (struct obstacle){.kind = OBSTACLE_REMOVED, .address = (uint8_t)m->number};
	struct obstacle o =
	    member_obstacle(w, m->number, server_request_timeout_ms(w->cfg.election_ms));

	/* The role shows the lack of a leader, and a slow voter does respond. */
	if (o.kind != OBSTACLE_NO_LEADER && !(o.kind == OBSTACLE_NO_QUORUM && o.slow))
		return o;
	if (!raft_lead(m->raft) && m->cluster == l->cluster && leadership_lasts(l, w))
		return heartbeat_obstacle(w, l->leader, m->number);
	return (struct obstacle){0};
}

/* An fsync holds its member even if it is too short to explain a timeout. */
static struct obstacle obstacle_of(const struct shell *s, const struct member *m)
{
	struct obstacle o = lasting_obstacle(s, m);

	if ((!o.kind || o.kind == OBSTACLE_BEHIND) && server_awaits_slow_fsync(m))
		return (struct obstacle){.kind = OBSTACLE_DISK, .address = (uint8_t)m->number};
	return o;
}

static void put_member_line(struct buf *out, const struct shell *s, const struct member *m,
			    struct obstacle obstacle)
{
	if (member_is_joining(m))
		why_put_joining(out, s->w, m);
	else if (m->raft)
		put_role(out, s, m);
	if (!why_put_own_exit(out, m) && obstacle.kind != OBSTACLE_JOINING)
		why_put_obstacle(out, s->w, obstacle, PRESENT);
	if (m->condition == MEMBER_UP && m->stop_ms != INT64_MAX)
		buf_printf(out, "S%u is shutting down. ", m->number);
	why_end_line(out);
}

static void put_store_line(struct buf *out, const struct member *m)
{
	size_t start = out->n;

	if (m->disk.store_damaged)
		buf_puts(out, "A fault has corrupted its store. ");
	if (alarms_have(&m->alarms, ALARM_CORRUPT))
		buf_puts(out, "Alarm CORRUPT is set. ");
	if (alarms_have(&m->alarms, ALARM_NO_SPACE))
		buf_puts(out, "Alarm NOSPACE is set. ");
	if (out->n > start)
		why_end_line(out);
}

void why_put_member_state(struct buf *out, const struct shell *s, unsigned member)
{
	const struct member *m = world_member(s->w, member);

	put_member_line(out, s, m, obstacle_of(s, m));
	if (m->raft)
		put_store_line(out, m);
	why_put_fault_line(out, &s->account);
}

/* ---- several members ---- */

/* Members that miss the same voters lack a quorum for the same reason. */
static bool are_same(struct obstacle a, struct obstacle b)
{
	if (a.kind != b.kind)
		return false;
	if (a.kind == OBSTACLE_NO_QUORUM)
		return a.down == b.down && a.paused == b.paused && a.cut_off == b.cut_off;
	return a.address == b.address && a.from == b.from;
}

/* Returns the member in whose line an obstacle is told: the first that has it as its own, or else the first
 * that has it.  obstacles[i] is that of S(i), and the member's is one of them. */
static unsigned teller_of(const struct obstacle *obstacles, unsigned member)
{
	unsigned first = 0;

	for (unsigned i = 1; i <= MEMBERS_MAX; i++) {
		if (!are_same(obstacles[i], obstacles[member]))
			continue;
		if (obstacles[i].address == i)
			return i;
		first = first ? first : i;
	}
	return first;
}

/* Appends a line for each member that passes the test, except S(skipped). */
static void put_member_lines(struct buf *out, const struct shell *s,
			     bool (*is_listed)(const struct member *m), unsigned skipped)
{
	struct obstacle obstacles[MEMBERS_MAX + 1] = {0};

	for (unsigned i = 1; i <= s->w->nmembers; i++)
		if (is_listed(world_member(s->w, i)))
			obstacles[i] = obstacle_of(s, world_member(s->w, i));
	for (unsigned i = 1; i <= s->w->nmembers; i++)
		if (i != skipped && is_listed(world_member(s->w, i)))
			put_member_line(out, s, world_member(s->w, i),
					teller_of(obstacles, i) == i ? obstacles[i]
								     : (struct obstacle){0});
}

static bool exists(const struct member *m)
{
	return m->condition != MEMBER_ABSENT;
}

/* ---- elections ---- */

static const char *exit_phrase(enum fault_kind kind)
{
	switch (kind) {
	case FAULT_POWER_OFF:
		return "lost its power";
	case FAULT_TERMINATE:
		return "shut down";
	case FAULT_REMOVAL:
		return "stopped, because it was removed";
	case FAULT_FATAL_ERROR:
		return "exited by itself";
	default:
		return "went down";
	}
}

/* Completes a sentence that begins with the event's time. */
static void put_event_clause(struct buf *out, const struct leadership_event *e)
{
	switch (e->kind) {
	case LEADERSHIP_EXIT:
		buf_printf(out, "the leader S%u %s. ", e->member, exit_phrase(e->exit));
		break;
	case LEADERSHIP_HIGHER_TERM:
		buf_printf(out,
			   "the leader S%u stepped down, because a message from S%u had the higher "
			   "term %" PRIu64 ". ",
			   e->member, e->peer, e->term);
		break;
	case LEADERSHIP_LOST_QUORUM:
		buf_printf(out,
			   "the leader S%u stepped down, because it had not heard from a quorum. ",
			   e->member);
		break;
	case LEADERSHIP_TRANSFER:
		buf_printf(out, "S%u campaigned, because the leader S%u asked it to take over. ",
			   e->member, e->peer);
		break;
	case LEADERSHIP_TIMEOUT:
		buf_printf(out,
			   "S%u campaigned after an election timeout, while S%u was the leader. ",
			   e->member, e->peer);
		break;
	case LEADERSHIP_NO_EVENT:
		break;
	}
}

static void put_event(struct buf *out, const struct leadership_event *e)
{
	if (!e->kind)
		return;
	buf_puts(out, "At ");
	time_put_clock(out, e->ms);
	buf_puts(out, ", ");
	put_event_clause(out, e);
	if (e->kind == LEADERSHIP_EXIT && e->obstacle.kind)
		buf_puts(out, "That was not its first fault: ");
	why_put_obstacle(out, NULL, e->obstacle, PAST);
	if (e->deposed)
		buf_printf(out, "S%u stepped down when it got the vote request of S%u. ",
			   e->deposed, e->member);
}

static void put_election(struct buf *out, const struct leadership *l)
{
	if (!l->was_elected) {
		buf_puts(out, "It has led since the cluster started.\n");
		return;
	}
	buf_puts(out, "It was elected at ");
	time_put_clock(out, l->elected_ms);
	buf_puts(out, ". ");
	put_event(out, &l->cause);
	why_end_line(out);
}

static void put_vacancy(struct buf *out, const struct shell *s)
{
	const struct leadership *l = &s->account.leadership;
	unsigned outdated = world_leader(s->w);
	struct leadership_event end = l->end;

	if (end.kind == LEADERSHIP_LOST_QUORUM &&
	    are_same(end.obstacle, obstacle_of(s, world_member(s->w, end.member))))
		end.obstacle = (struct obstacle){0}; /* a member's line has it */
	if (!outdated)
		buf_puts(out, "There is no leader. ");
	else if (world_member(s->w, outdated)->cluster != s->w->cluster)
		buf_puts(out, "The newest cluster has no leader. ");
	else
		buf_printf(out, "There is no leader in term %" PRIu64 " or later. ", l->term);
	put_event(out, &end);
	why_end_line(out);
}

void why_put_leader(struct buf *out, const struct shell *s)
{
	const struct leadership *l = &s->account.leadership;
	unsigned leader = world_leader(s->w);
	const struct member *m = leader ? world_member(s->w, leader) : NULL;

	if (m && m->cluster == s->w->cluster && !has_missed_election(l, m)) {
		put_member_line(out, s, m, obstacle_of(s, m));
		if (l->leader == leader && leadership_lasts(l, s->w))
			put_election(out, l);
		put_member_lines(out, s, is_leader, leader);
	} else {
		put_vacancy(out, s);
		put_member_lines(out, s, exists, 0);
	}
	why_put_fault_line(out, &s->account);
}
