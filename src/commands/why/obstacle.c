/* Words for what holds a request (sim/cluster/trace/cause.h), and for the faults in force. */
#include "base/plural.h"
#include "commands/why/why.h"
#include "shell/interpreter/job.h"

static const char *end_name(unsigned address)
{
	return address == LINK_CLIENT ? "the client" : address_name(address);
}

static unsigned put_members(struct buf *out, unsigned listed, uint16_t members, const char *prefix,
			    const char *state)
{
	for (unsigned i = 1; i <= MEMBERS_MAX; i++)
		if (members >> i & 1) {
			buf_printf(out, "%s%sS%u %s", listed ? ", " : "", prefix, i, state);
			listed++;
		}
	return listed;
}

/* " (S2 down, link to S3 cut)" */
static void put_missing_voters(struct buf *out, const struct world *w, struct obstacle o)
{
	unsigned listed = 0;
	uint16_t unstarted = 0;

	for (unsigned i = 1; w && i <= w->nmembers; i++)
		if (world_member(w, i)->condition == MEMBER_UNSTARTED)
			unstarted |= (uint16_t)(o.down & 1U << i);
	buf_puts(out, " (");
	listed = put_members(out, listed, o.down ^ unstarted ^ o.joining, "", "down");
	listed = put_members(out, listed, o.joining, "", "still joining");
	listed = put_members(out, listed, unstarted, "", "not started");
	listed = put_members(out, listed, o.paused, "", "paused");
	listed = put_members(out, listed, o.cut_off, "link to ", "cut");
	put_members(out, listed, o.slow, "", "slow");
	buf_putc(out, ')');
}

/* "S1 can reach no other voter (S2 down, S3 paused), and a quorum is 2 of 3" */
static void put_no_quorum(struct buf *out, const struct world *w, struct obstacle o,
			  enum tense tense)
{
	bool is_isolated = !o.others && o.cut_off && !(o.down | o.paused | o.slow);

	buf_printf(out, "S%u ", o.address);
	if (is_isolated)
		buf_printf(out, "%s cut off from every other voter", tense == PAST ? "was" : "is");
	else if (o.slow)
		buf_printf(out, "%s a response from", tense == PAST ? "had" : "has");
	else
		buf_printf(out, "%s reach", tense == PAST ? "could" : "can");
	if (o.others)
		buf_printf(out, " only %u other voter%s", o.others, plural(o.others));
	else if (!is_isolated)
		buf_puts(out, " no other voter");
	if (!is_isolated)
		put_missing_voters(out, w, o);
	buf_printf(out, ", and a quorum is %u of %u", o.voters / 2U + 1, o.voters);
}

/* "S2 forwarded the write to S1, which was down, and nobody sends it again" */
static void put_forward(struct buf *out, struct obstacle o, const char *state)
{
	buf_printf(out, "S%u forwarded the write to S%u, %s %s", o.from, o.address,
		   o.kind >= OBSTACLE_LINK_CUT ? "but the link" : "which", state);
	if (o.forward == FORWARD_LOST)
		buf_puts(out, ", and nobody sends it again");
}

bool why_put_obstacle(struct buf *out, const struct world *w, struct obstacle o, enum tense tense)
{
	static const char *const phrases[][2] = {
	    [OBSTACLE_DOWN] = {"is down", "was down"},
	    [OBSTACLE_POWERED_OFF] = {"has no power", "had no power"},
	    [OBSTACLE_NOT_STARTED] = {"has not been started", "had not been started"},
	    [OBSTACLE_REMOVED] = {"has been removed", "had been removed"},
	    [OBSTACLE_PAUSED] = {"is paused", "was paused"},
	    [OBSTACLE_JOINING] = {"is still joining", "was still joining"},
	    [OBSTACLE_DISK] = {"is waiting for an fsync", "was waiting for an fsync"},
	    [OBSTACLE_NO_LEADER] = {"has no leader", "had no leader"},
	    [OBSTACLE_CLUSTER_ID] = {"has no quorum: a peer of another cluster rejects its "
				     "messages (cluster ID mismatch)",
				     "had no quorum: a peer of another cluster rejected its "
				     "messages (cluster ID mismatch)"},
	    [OBSTACLE_NEW_TERM] = {"has entered a new term since it got the request",
				   "entered a new term while the request was pending"},
	    [OBSTACLE_BEHIND] = {"has yet to apply committed entries",
				 "had yet to apply committed entries"},
	    [OBSTACLE_PUBLISH] = {"has yet to apply its publish entry",
				  "had yet to apply its publish entry"},
	    [OBSTACLE_ENDPOINT] = {"has the request and has not responded",
				   "had the request and had not responded"},
	    [OBSTACLE_TRANSFER] = {[PAST] = "dropped it during a leadership transfer"},
	    [OBSTACLE_NOT_LEADER] = {[PAST] = "no longer led and dropped it"},
	    [OBSTACLE_DROPPED] = {[PAST] = "dropped it"},
	    [OBSTACLE_LINK_CUT] = {"is cut", "was cut"},
	    [OBSTACLE_LINK_LOSSY] = {"is losing packets", "was losing packets"},
	    [OBSTACLE_LINK_SLOW] = {"is slow", "was slow"},
	    [OBSTACLE_LINK_DROP] = {[PAST] = "lost it"},
	    [OBSTACLE_LINK_RESEND] = {"has yet to resend", "had yet to resend"},
	};

	if (o.kind == OBSTACLE_NONE)
		return false;
	if (o.kind == OBSTACLE_CLIENT_PAUSED) {
		buf_printf(out, "The client %s paused. ", tense == PAST ? "was" : "is");
		return true;
	}
	if (o.starting)
		buf_printf(out, "After a start, S%u serves no client until it has caught up. ",
			   o.starting);
	if (o.kind == OBSTACLE_STARTING)
		return true;
	if (o.forward == FORWARD_RECEIVED)
		put_forward(out, o, "then went down");
	else if (o.forward)
		put_forward(out, o, phrases[o.kind][o.forward == FORWARD_LOST ? PAST : tense]);
	else if (o.kind == OBSTACLE_NO_QUORUM)
		put_no_quorum(out, w, o, tense);
	else if (o.kind == OBSTACLE_LINK_RESEND)
		buf_printf(out, "TCP %s a lost packet from %s to %s", phrases[o.kind][tense],
			   end_name(o.from), end_name(o.address));
	else if (o.kind >= OBSTACLE_LINK_CUT)
		buf_printf(out, "The link from %s to %s %s", end_name(o.from), end_name(o.address),
			   phrases[o.kind][tense]);
	else
		buf_printf(out, "%s %s", address_name(o.address), phrases[o.kind][tense]);
	buf_puts(out, ". ");
	return true;
}

const struct call *why_open_call(const struct shell *s, const struct job *j)
{
	for (size_t i = 0; j->wait == WAIT_CALLS && i < j->ncalls; i++) {
		const struct call *c = world_call(s->w, j->calls[i]);

		if (c && c->state == CALL_OPEN)
			return c;
	}
	return NULL;
}

struct obstacle why_job_obstacle(const struct shell *s, const struct job *j)
{
	const struct call *c = why_open_call(s, j);

	return c ? call_obstacle(s->w, c) : (struct obstacle){0};
}

/* ---- the faults in force ---- */

static bool is_named_by(const struct active_fault *f, struct obstacle o)
{
	if (f->kind == ACTIVE_CUT)
		return o.cut_off || o.kind == OBSTACLE_LINK_CUT;
	if (f->kind != ACTIVE_CRASH && f->kind != ACTIVE_PAUSE)
		return false;
	return (o.down | o.paused) >> f->address & 1 ||
	       (o.kind >= OBSTACLE_DOWN && o.kind <= OBSTACLE_PAUSED && o.address == f->address);
}

enum { FAULTS_SHOWN = 4 };
static_assert((int)FAULTS_SHOWN < NAMED_PAUSES);

/* Starts the next item of the list, and counts it.  Returns false once the list is full. */
static bool start_fault(struct buf *out, size_t *count)
{
	if (*count == FAULTS_SHOWN)
		buf_puts(out, " and more");
	else if (*count < FAULTS_SHOWN)
		buf_puts(out, *count ? ", " : "In force: ");
	return (*count)++ < FAULTS_SHOWN;
}

static void put_paused_clients(struct buf *out, const struct account *a, size_t *count)
{
	const char *const *names = a->faults.paused_clients;

	for (size_t i = 0; names[i] && start_fault(out, count); i++)
		buf_printf(out, "`pause %s`", names[i]);
}

static void put_faults(struct buf *out, const struct account *a, struct obstacle named,
		       bool with_repaired)
{
	const char *shown[FAULTS_SHOWN];
	size_t count = 0;
	bool has_label = false;

	for (size_t i = 0; i < a->faults.n; i++) {
		const struct active_fault *f = &a->faults.v[i];
		bool is_new = f->command && !f->is_obsolete && !is_named_by(f, named) &&
			      (with_repaired || !f->is_repaired);

		for (size_t k = 0; k < count; k++)
			is_new &= shown[k] != f->command;
		if (!is_new)
			continue;
		if (!start_fault(out, &count))
			break;
		buf_puts(out, f->is_remainder ? "part of `" : "`");
		shown[count - 1] = f->command;
		text_safe(out, bytes_of(f->command), false);
		buf_puts(out, active_fault_is_slow_disk(f) && !has_label ? "` (a slow disk)" : "`");
		has_label |= active_fault_is_slow_disk(f);
	}
	if (!named.kind) /* another client's pause has no part in an obstacle */
		put_paused_clients(out, a, &count);
	buf_puts(out, count ? ". " : "");
}

void why_put_faults(struct buf *out, const struct account *a, struct obstacle named)
{
	put_faults(out, a, named, true);
}

void why_put_fault_line(struct buf *out, const struct account *a)
{
	size_t start = out->n;

	put_faults(out, a, (struct obstacle){0}, false);
	if (out->n > start)
		why_end_line(out);
}

void why_put_undo(struct buf *out, const struct shell *s)
{
	size_t start = out->n;

	buf_puts(out, "Undo the faults with ");
	if (active_faults_put_undo(out, &s->account.faults, s->w)) {
		buf_puts(out, ". ");
	} else {
		out->n = start;
		out->p[start] = 0;
	}
}
