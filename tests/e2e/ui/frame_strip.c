/* Checks the strips of elections, expiries, repairs, watches and leases (frame.h).  test_story.c
 * checks those of requests. */
#include "frame.h"

#include <stdlib.h>

enum mark { OMITTED, PLAIN, TICKED, CURRENT, CROSSED };

/* A stage as it is drawn: "vote", "vote√", "►VOTE 1 of 3◄" or "×CUT". */
struct drawn_stage {
	enum mark mark;
	long number, total; /* 0: none */
};

static struct drawn_stage read_stage(const char *strip, const char *name)
{
	const char *current = strcasestr(strip, text_format("►%s", name).s);
	const char *crossed = strcasestr(strip, text_format("×%s", name).s);
	const char *other = strstr(strip, text_format(" %s", name).s);
	const char *found = current ? current : crossed ? crossed : other;
	struct drawn_stage stage = {current   ? CURRENT
				    : crossed ? CROSSED
				    : found   ? PLAIN
					      : OMITTED,
				    0, 0};
	char *end;

	if (!found)
		return stage;
	stage.number = strtol(strcasestr(found, name) + strlen(name), &end, 10);
	if (text_begins(end, " of "))
		stage.total = strtol(end + strlen(" of "), &end, 10);
	if (text_begins(end, "√"))
		stage.mark = TICKED;
	return stage;
}

static bool is_reached(const char *strip, const char *name)
{
	enum mark mark = read_stage(strip, name).mark;

	return mark == TICKED || mark == CURRENT;
}

/* Whether the stage is reached exactly if it should be.  A strip with an ellipsis may omit it. */
static bool agrees(const char *strip, const char *name, bool has_begun)
{
	if (read_stage(strip, name).mark == OMITTED)
		return strstr(strip, "…") != NULL;
	return is_reached(strip, name) == has_begun;
}

/* Likewise, and a tick needs success. */
static bool is_true(const char *strip, const char *name, bool has_begun, bool has_succeeded)
{
	return agrees(strip, name, has_begun) &&
	       (read_stage(strip, name).mark != TICKED || has_succeeded);
}

/* A count is drawn from `least` members on, until they are a quorum. */
static bool counts(const struct frame *f, struct drawn_stage stage, unsigned members, int least)
{
	int n = __builtin_popcount(members);

	if (n < least || n >= (int)world_quorum(f->w))
		return stage.total == 0;
	return stage.number == n && stage.total == world_conf(f->w)->nvoters;
}

static void check_election_counts(const struct frame *f, const char *strip,
				  const struct campaign_facts *c)
{
	struct drawn_stage round = read_stage(strip, c->is_candidate ? "vote" : "pre-vote");
	struct drawn_stage ack = read_stage(strip, "ack");

	if (round.mark == CURRENT)
		frame_expect(f, VOTE_COUNT, counts(f, round, c->votes, 1));
	if (round.number > 1 && c->is_candidate)
		frame_expect(f, GRANTED_VOTES, round.mark == CURRENT);
	else if (round.number > 1)
		frame_expect(f, GRANTED_PRE_VOTES, round.mark == CURRENT);
	if (ack.mark == CURRENT)
		frame_expect(f, ELECTION_STAGE, counts(f, ack, c->disks, 2));
	if (ack.total)
		frame_expect(f, ELECTION_ACK_COUNT, ack.mark == CURRENT);
}

static void check_election(const struct frame *f, const char *strip)
{
	int64_t member = number_after(strip, "ELECTION S");

	frame_expect(f, ELECTION_STAGE, member >= 1 && member <= f->w->nmembers);
	const struct campaign_facts *c = &f->facts->campaigns[member];

	frame_expect(f, ELECTION_STAGE,
		     is_true(strip, "timeout", true, c->has_asked_pre_vote || c->is_candidate));
	/* The strip of a winner that a request has hidden does not know of its pre-vote. */
	if (!c->has_won || is_reached(strip, "pre-vote"))
		frame_expect(f, ELECTION_STAGE,
			     is_true(strip, "pre-vote", c->has_asked_pre_vote, c->is_candidate));
	if (read_stage(strip, "pre-vote").mark == TICKED)
		frame_expect(f, PRE_VOTE_TICK, is_reached(strip, "vote"));
	frame_expect(f, ELECTION_STAGE, is_true(strip, "vote", c->is_candidate, c->has_won));
	frame_expect(f, ELECTION_STAGE, agrees(strip, "leader", c->has_won));
	frame_expect(f, ELECTION_STAGE, agrees(strip, "empty entry", c->is_appended));
	frame_expect(f, ELECTION_STAGE, is_true(strip, "ack", c->is_acknowledged, c->is_committed));
	frame_expect(f, ELECTION_STAGE, agrees(strip, "commit", c->is_committed));
	if (!strstr(strip, "►"))
		frame_expect(f, FINISHED_ELECTION, c->is_committed);
	check_election_counts(f, strip, c);
}

static void check_expiry(const struct frame *f, const char *strip)
{
	static const struct {
		const char *name;
		enum call_stage begins, succeeds;
	} stages[] = {
	    {"append", STAGE_APPEND, STAGE_APPEND},
	    {"WAL fsync", STAGE_FSYNC, STAGE_FSYNC},
	    {"MsgApp", STAGE_SEND, STAGE_DELIVERY},
	    {"ack", STAGE_ACK, STAGE_COMMIT},
	    {"commit", STAGE_COMMIT, STAGE_COMMIT},
	    {"apply", STAGE_APPLY, STAGE_APPLY},
	    {"watch", STAGE_WATCH_EVENT, STAGE_WATCH_EVENT},
	};
	const struct call_progress *p = &f->w->expiry;
	struct drawn_stage ack = read_stage(strip, "ack");

	for (size_t i = 0; i < sizeof stages / sizeof *stages; i++)
		frame_expect(f, EXPIRY_STAGE,
			     is_true(strip, stages[i].name, stage_is_passed(p, stages[i].begins),
				     stage_is_passed(p, stages[i].succeeds)));
	if (ack.mark == CURRENT)
		frame_expect(f, EXPIRY_STAGE, counts(f, ack, p->acks, 2));
	if (ack.total)
		frame_expect(f, EXPIRY_ACK_COUNT, ack.mark == CURRENT);
}

static void check_snapshot(const struct frame *f, const char *strip)
{
	const struct snapshot_facts *s = &f->facts->snapshot;

	frame_expect(f, SNAPSHOT_STAGE, is_true(strip, "MsgSnap", true, s->is_received));
	frame_expect(f, SNAPSHOT_STAGE, agrees(strip, "WAL fsync", s->is_synced));
	frame_expect(f, SNAPSHOT_STAGE, agrees(strip, "restore", s->is_restored));
	frame_expect(f, SNAPSHOT_STAGE, s->is_received || !is_reached(strip, "ack"));
}

static void check_repair(const struct frame *f, const char *strip)
{
	frame_expect(f, REPAIR_STAGE, strstr(strip, "►") || strstr(strip, "ack√"));
}

static bool has_event_at(const struct trace_facts *facts, int64_t revision)
{
	for (size_t i = 0; i < facts->events.n; i++)
		if (facts->events.v[i].revision == revision)
			return true;
	return false;
}

/* Two marks are harmless and rare, and are left out.  "attach" loses its tick once the lease's rows are
 * compacted.  Of two leases that expire together, both reach "revoke" with the first one's entry. */
static void check_lease(const struct frame *f, const char *strip, int64_t id)
{
	const struct lease_facts *facts = &f->facts->leases[id];
	const struct lease *lease =
	    lessor_find(&world_member(f->w, world_counters_member(f->w))->lessor, id);
	bool is_gone = facts->revoke_entry != 0, has_keys = lease && lease->keys.n;
	bool has_just_begun =
	    f->w->now_ms == (facts->is_renewed ? facts->renewed_ms : facts->granted_ms);

	if (has_keys || !facts->has_had_keys)
		frame_expect(f, LEASE_STAGE, agrees(strip, "attach", has_keys));
	frame_expect(f, LEASE_STAGE, agrees(strip, "keep-alive", facts->is_renewed));
	if (f->w->now_ms != f->facts->written_ms) /* else "attach" can be the current stage */
		frame_expect(
		    f, LEASE_STAGE,
		    is_true(strip, "countdown", !has_just_begun, is_gone || facts->has_expired));
	if (is_gone || !facts->has_expired) {
		frame_expect(f, LEASE_STAGE,
			     agrees(strip, "expiry", is_gone && !facts->is_revoked_by_client));
		frame_expect(f, LEASE_STAGE, agrees(strip, "revoke", is_gone));
	}
	frame_expect(f, LEASE_STAGE, is_gone || read_stage(strip, "revoke").mark != TICKED);
	frame_expect(f, LEASE_STAGE, agrees(strip, "delete", facts->deleted_at != 0));
	if (is_reached(strip, "watch"))
		frame_expect(f, LEASE_STAGE, has_event_at(f->facts, facts->deleted_at));
}

static bool has_replayed(const struct trace_facts *facts, const struct watch_client *k)
{
	for (size_t i = 0; i < facts->events.n; i++) {
		const struct received_event *e = &facts->events.v[i];

		if (e->watcher == k->number && e->is_replayed && e->revision >= k->from)
			return true;
	}
	return false;
}

static void check_connected_watch(const struct frame *f, const char *strip,
				  const struct watch_client *k)
{
	const struct member *m = k->at ? world_member(f->w, k->at) : NULL;
	const struct watcher *served = m ? watchable_find(&m->watchable, k->stream) : NULL;
	bool is_behind = served && served->group == WATCHER_UNSYNCED;
	bool is_doomed = is_behind && served->min_rev < m->store.compact_rev;

	frame_expect(f, WATCH_START, read_stage(strip, "from").number == k->from);
	frame_expect(f, WATCH_STAGE,
		     !is_doomed || read_stage(strip, "not compacted").mark != TICKED);
	if (k->state == WATCH_WAITING)
		frame_expect(f, WATCH_STAGE, agrees(strip, "synced", false));
	if (!served || is_doomed || k->state == WATCH_WAITING)
		return;
	frame_expect(f, WATCH_STAGE, agrees(strip, "not compacted", true));
	frame_expect(f, WATCH_STAGE, agrees(strip, "synced", !is_behind && k->state == WATCH_LIVE));
	if (is_behind)
		frame_expect(f, WATCH_STAGE, agrees(strip, "unsynced", true));
	else
		frame_expect(f, WATCH_STAGE, agrees(strip, "replay", has_replayed(f->facts, k)));
}

static void check_watch(const struct frame *f, const char *strip, const struct watch_client *k)
{
	struct drawn_stage rejection = read_stage(strip, "compacted at");

	frame_expect(f, WATCH_STAGE,
		     (read_stage(strip, "cut").mark == CROSSED) == (k->state == WATCH_IS_CUT));
	if (k->state == WATCH_IS_CUT) {
		int64_t next = k->seen >= k->from && k->seen ? k->seen + 1 : k->from;

		frame_expect(f, WATCH_RESUME, read_stage(strip, "resume from").number == next);
		frame_expect(f, WATCH_STAGE, !strstr(strip, "√"));
	} else if (k->state == WATCH_IS_CANCELED && k->cancel_compact) {
		frame_expect(f, WATCH_REJECTION,
			     rejection.mark == CROSSED && rejection.number == k->cancel_compact);
		frame_expect(f, WATCH_REJECTION,
			     read_stage(strip, "from").number < k->cancel_compact);
	} else if (k->state == WATCH_IS_CANCELED) {
		frame_expect(f, WATCH_STAGE, read_stage(strip, "canceled").mark == CROSSED);
	} else {
		check_connected_watch(f, strip, k);
	}
}

void frame_check_strip(const struct frame *f)
{
	const struct rig *r = f->rig;

	assert_true(r->s.l.path >= 0);
	struct frame_row row = {canvas_at(&r->c, 0, r->s.l.path), r->c.columns};
	struct frame_text strip = row_text(row, 0, row.columns);
	int64_t watcher = number_after(strip.s, "WATCH w"), lease = number_after(strip.s, "LEASE ");

	if (text_begins(strip.s, "ELECTION"))
		check_election(f, strip.s);
	else if (text_begins(strip.s, "SNAPSHOT"))
		check_snapshot(f, strip.s);
	else if (text_begins(strip.s, "REPAIR"))
		check_repair(f, strip.s);
	else if (watcher > 0)
		check_watch(f, strip.s, world_watch(f->w, (uint32_t)watcher));
	else if (lease > 0)
		check_lease(f, strip.s, lease);
	else if (text_begins(strip.s, "LEASE") && !strcasestr(strip.s, "client"))
		check_expiry(f, strip.s);
}
