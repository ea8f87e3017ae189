#include "tui/model/health.h"

struct census {
	unsigned members, not_dialed, voters;
	unsigned responding, responding_voters;
	unsigned voters_with_leader; /* a learner never campaigns, so it keeps a dead leader */
	bool alarms_known, no_space, corrupt;
	const struct observed_member *in_doubt, *too_old, *no_raft; /* each may be NULL */
};

static bool reports_alarm(const struct member_status *status, enum alarm_kind kind)
{
	for (size_t i = 0; i < status->nerrors; i++)
		if (strstr(status->errors[i], alarm_names[kind]))
			return true;
	return false;
}

static bool responds_as_member(const struct observation *o, uint64_t id)
{
	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++)
		if (m->listed && m->id == id && m->role > OBSERVED_SILENT)
			return true;
	return false;
}

static struct census take_census(const struct observation *o)
{
	struct census c = {0};

	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++) {
		bool responds = m->role > OBSERVED_SILENT, is_member = m->listed || responds;
		if (!m->listed &&
		    responds_as_member(o, m->id)) /* a second endpoint of one member */
			continue;
		c.members += is_member;
		c.not_dialed += m->role == OBSERVED_NOT_DIALED;
		c.voters += is_member && !m->is_learner;
		c.responding += responds;
		c.responding_voters += responds && !m->is_learner;
		c.voters_with_leader += m->role > OBSERVED_LEADERLESS && !m->is_learner;
		if (!responds || !m->status)
			continue;
		if (m->may_be_behind)
			c.in_doubt = m;
		if (m->too_old)
			c.too_old = m;
		if (m->role == OBSERVED_NO_RAFT)
			c.no_raft = m;
		c.alarms_known = true;
		c.no_space |= reports_alarm(m->status, ALARM_NO_SPACE);
		c.corrupt |= reports_alarm(m->status, ALARM_CORRUPT);
	}
	return c;
}

/* An endpoint that has never responded may be the address of a member that is not dialed. */
static const char *problem_of(const struct observed_member *m, const struct census *c)
{
	if (m->listed && !m->started)
		return m->is_learner ? "is a learner that has not joined" : "has not joined";
	if (m->role == OBSERVED_SILENT)
		return m->listed || c->not_dialed ? "does not respond" : NULL;
	if (m->role == OBSERVED_LEADERLESS)
		return "has no leader";
	if (m->is_stalled)
		return "does not serve linearizable reads";
	return m->lag ? "lags" : NULL;
}

/* Returns false if no member has a problem. */
static bool put_degraded(struct buf *out, const struct observation *o, const struct census *c)
{
	unsigned n = 0;

	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++) {
		const char *problem = problem_of(m, c);

		if (!problem)
			continue;
		if (n == 0)
			buf_printf(out, "DEGRADED: %s %s", m->name, problem);
		n++;
	}
	if (n > 1)
		buf_printf(out, ", and %u more", n - 1);
	return n > 0;
}

/* Members that are not dialed may have a quorum among themselves. */
static void put_leaderless(struct buf *out, const struct census *c)
{
	if (c->responding_voters > c->voters / 2)
		buf_puts(out, "NO LEADER: writes fail");
	else if (c->not_dialed)
		buf_printf(out, "NO QUORUM, as seen from %u of %u members", c->responding,
			   c->members);
	else
		buf_printf(out, "NO QUORUM: %u of %u voters respond%s", c->responding_voters,
			   c->voters, c->responding_voters == 1 ? "s" : "");
}

struct divergence health_divergence(const struct observation *o)
{
	struct divergence d = {0};

	static_assert((int)MEMBERS_MAX <= DIVERGENCE_MEMBERS_MAX, "a divergence holds all members");
	for (const struct observed_member *m = o->members; m < o->members + o->nmembers; m++)
		if (m->compared_revision && (m->listed || !responds_as_member(o, m->id)))
			divergence_add(&d,
				       (struct diverged_member){.name = m->name,
								.revision = m->compared_revision,
								.group = m->compared_revision});
	return d;
}

enum health health_put_verdict(struct buf *out, const struct observation *o)
{
	struct census c = take_census(o);
	struct divergence divergence = health_divergence(o);

	if (!c.responding) {
		buf_puts(out, o->login_blocked ? "UNKNOWN: the login needs a quorum"
					       : "UNKNOWN: no member responds");
		return HEALTH_UNKNOWN;
	}
	if (c.no_raft) {
		buf_printf(out, "UNKNOWN: %s reports no Raft state", c.no_raft->name);
		return HEALTH_UNKNOWN;
	}
	if (!c.responding_voters) {
		buf_puts(out, "UNKNOWN: only a learner responds");
		return HEALTH_UNKNOWN;
	}
	if (!c.voters_with_leader) {
		put_leaderless(out, &c);
		return HEALTH_NO_QUORUM;
	}
	if (c.corrupt) {
		buf_puts(out, "CORRUPT alarm: requests are rejected");
		return HEALTH_CORRUPT;
	}
	if (divergence.n) {
		buf_puts(out, "DIVERGED: ");
		divergence_put_groups(out, &divergence);
		return HEALTH_DIVERGED;
	}
	if (o->conflict) {
		buf_printf(out, "UNKNOWN: %s", o->conflict);
		return HEALTH_UNKNOWN;
	}
	if (c.no_space) {
		buf_puts(out, "NOSPACE alarm: puts are rejected");
		return HEALTH_NO_SPACE;
	}
	if (put_degraded(out, o, &c))
		return HEALTH_DEGRADED;
	if (c.too_old) {
		buf_printf(out, "UNKNOWN: etcd %s is older than 3.4", c.too_old->status->version);
		return HEALTH_UNKNOWN;
	}
	if (c.in_doubt) {
		buf_printf(out, "UNKNOWN: %s may have diverged", c.in_doubt->name);
		return HEALTH_UNKNOWN;
	}
	if (!c.alarms_known) {
		buf_puts(out, "UNKNOWN: Status needs the root role");
		return HEALTH_UNKNOWN;
	}
	buf_printf(out, "healthy%s %u of %u member%s", c.not_dialed ? ", as seen from" : ":",
		   c.responding, c.members, c.members == 1 ? "" : "s");
	if (o->nsilent_endpoints)
		buf_printf(out, "; %u %s not respond", o->nsilent_endpoints,
			   o->nsilent_endpoints == 1 ? "endpoint does" : "endpoints do");
	return HEALTH_GOOD;
}
