/* When the phrases of a table's subject and conclusion are true.  c->r is the run without a fault. */
#include "commands/etcdctl/rows.h"
#include "whatif_claims.h"

typedef bool condition(struct claim *c);

/* The replays in which the condition holds. */
static size_t count(const struct claim *c, condition *holds)
{
	size_t n = 0;

	for (size_t i = 0; i < c->table->replays.n; i++) {
		struct claim of_run = *c;

		of_run.r = c->table->replays.v[i];
		n += holds(&of_run);
	}
	return n;
}

static bool always(const struct claim *c, condition *holds)
{
	return count(c, holds) == c->table->replays.n;
}

static uint32_t findings(const struct claim *c)
{
	return findings_of(c->r, c->table->baseline) >> (FINDING_BITS * c->subject);
}

/* --- writes and reads */

static bool does_not_tell(struct claim *c)
{
	return claim_some(c, PENDING) ||
	       (claim_some(c, FAILED | STORED) && claim_some(c, FAILED | UNSTORED));
}

static bool loses_acknowledged_write(struct claim *c)
{
	return claim_some(c, SUCCEEDED | LOST) || claim_some(c, SECOND(SUCCEEDED | LOST));
}

static bool is_about_get(struct claim *c)
{
	return claim_about_second(c) && replay_own(c->r, WHATIF_SECOND)->row == &cmd_get;
}

static bool reads_after_success(struct claim *c)
{
	const struct replay_client *first = replay_own(c->r, WHATIF_FIRST);

	return claim_has_read(c) && strcmp(first->row->name, c->field[4]) == 0 &&
	       findings_of(c->r, c->table->baseline) & SUCCEEDED &&
	       first->end.event <= replay_own(c->r, WHATIF_SECOND)->begin.event;
}

static bool can_read_after_success(struct claim *c)
{
	return count(c, reads_after_success) > 0;
}

static bool fails_or_reads(struct claim *c)
{
	return !(findings(c) & SUCCEEDED) || claim_has_read(c);
}

static bool always_reads(struct claim *c)
{
	return always(c, fails_or_reads);
}

static bool returns_something_else(struct claim *c)
{
	return findings(c) & SUCCEEDED &&
	       !bytes_eq(buf_bytes(&replay_own(c->r, WHATIF_FIRST)->output),
			 buf_bytes(&replay_own(c->table->baseline, WHATIF_FIRST)->output));
}

static bool result_depends(struct claim *c)
{
	return count(c, returns_something_else) > 0;
}

/* Sends the second command to the isolated member, in the first run that isolates each. */
static bool isolated_member_differs(struct claim *c)
{
	struct whatif w = *c->table->w;
	struct buf *second = &w.commands[WHATIF_SECOND].background;
	bool differs = false;

	for (size_t i = 0; i < w.faults.n && !differs; i++) {
		if (w.faults.v[i].kind != INJECT_PARTITION)
			continue;
		*second = (struct buf){0};
		buf_printf(second, "%s --endpoints=S%u &", w.commands[WHATIF_SECOND].text.p,
			   w.faults.v[i].member);
		struct replay *r = replay_run(c->table->start, &w, &w.runs.v[i]);
		bool is_get = replay_own(r, WHATIF_SECOND)->row == &cmd_get;

		differs = findings_of(r, c->r) & SECOND(is_get ? STALE : FAILED);
		replay_free(r);
		buf_free(second);
	}
	return differs;
}

/* --- locks */

/* Only a client that has won a lock can lose it. */
static bool loses_lock(struct claim *c)
{
	const struct replay_client *loser = finding_client(c->r, c->field[1]);
	struct bytes lock = finding_lock(finding_client(c->table->baseline, c->field[1]));

	if (finding_holds(c->r, loser) || strcmp(loser->row->holds, c->field[3]) != 0 ||
	    (strcmp(c->field[2], "lose") == 0 && !finding_lock(loser).n))
		return false;
	if (!c->field[5][0])
		return true;
	const struct replay_client *winner = strcmp(c->field[5], "the client") == 0
						 ? replay_own(c->r, WHATIF_FIRST)
						 : finding_client(c->r, c->field[5]);

	return finding_holds(c->r, winner) && bytes_eq(finding_lock(winner), lock);
}

static bool can_lose_lock(struct claim *c)
{
	return count(c, loses_lock) > 0;
}

static bool has_same_holders(struct claim *c)
{
	const struct replay *baseline = c->table->baseline;

	for (size_t i = 0; i <= c->r->set_up_commands; i++)
		if (finding_holds(c->r, &c->r->clients[i]) !=
		    finding_holds(baseline, &baseline->clients[i]))
			return false;
	return true;
}

static bool holders_vary(struct claim *c)
{
	return !always(c, has_same_holders);
}

static bool holders_stay(struct claim *c)
{
	return always(c, claim_are_holders);
}

static bool nobody_ever_holds(struct claim *c)
{
	return always(c, claim_nobody_holds);
}

static bool all_contenders_use(struct claim *c)
{
	for (size_t i = 0; i < REPLAY_COMMANDS; i++) {
		const struct replay_client *client = &c->r->clients[i];

		if (client->row && client->row->holds && client->first_member != c->n[1])
			return false;
	}
	return true;
}

static bool has_contender(struct claim *c)
{
	for (size_t i = 0; i < REPLAY_COMMANDS; i++) {
		const struct command_row *row = c->r->clients[i].row;

		if (row && row->holds && strcmp(row->holds, c->field[1]) == 0)
			return true;
	}
	return false;
}

/* --- leases */

/* In ms since the start; INT64_MAX if it lives. */
struct lease_ends {
	int64_t faultless, earliest, latest;
};

static int64_t end_of_lease(const struct replay *r, uint64_t id)
{
	int64_t ms = replay_lease_end_ms(r, id);

	return ms < 0 ? INT64_MAX : ms;
}

static struct lease_ends ends_of_lease(const struct claim *c)
{
	struct lease_ends ends = {end_of_lease(c->r, c->n[1]), INT64_MAX, 0};

	for (size_t i = 0; i < c->table->replays.n; i++) {
		int64_t ms = end_of_lease(c->table->replays.v[i], c->n[1]);

		ends.earliest = ms < ends.earliest ? ms : ends.earliest;
		ends.latest = ms > ends.latest ? ms : ends.latest;
	}
	return ends;
}

static bool lease_stays(struct claim *c)
{
	return always(c, claim_lease_lives);
}

#define EXPIRY_BETWEEN                                                                             \
	"lease " NUMBER " expires in the " CLOCK " that whatif waits before the second command"

static bool lease_expires_between_commands(struct claim *c)
{
	struct instant end = c->r->leases[c->n[1]].end;

	return end.event > c->r->start.event &&
	       end.event <= replay_own(c->r, WHATIF_SECOND)->begin.event &&
	       claim_is_time(c->field[2], c->table->w->second_ms);
}

static bool lease_can_end_early(struct claim *c)
{
	struct lease_ends ends = ends_of_lease(c);

	return ends.earliest < ends.faultless && claim_is_time(c->field[2], ends.earliest);
}

static bool lease_can_end_late(struct claim *c)
{
	struct lease_ends ends = ends_of_lease(c);

	return ends.latest > ends.faultless && claim_is_time(c->field[2], ends.earliest);
}

static bool lease_always_ends(struct claim *c)
{
	struct lease_ends ends = ends_of_lease(c);

	return ends.latest == ends.earliest && claim_is_time(c->field[2], ends.earliest);
}

static bool had_lease(struct claim *c)
{
	return c->table->start->leases[c->n[2] % REPLAY_IDS].is_granted;
}

/* --- the leader, watchers and invariants */

static bool has_same_leader(struct claim *c)
{
	return world_leader(c->r->sh->w) == world_leader(c->table->baseline->sh->w);
}

static bool leader_stays(struct claim *c)
{
	return always(c, has_same_leader);
}

static bool leader_varies(struct claim *c)
{
	return !leader_stays(c);
}

static bool watchers_get_all(struct claim *c)
{
	for (size_t i = 0; i < c->r->sh->w->watches.n; i++)
		if (finding_of_watcher(c->r, i + 1) != GOT_ALL)
			return false;
	return c->r->sh->w->watches.n > 0;
}

static bool watchers_always_get_all(struct claim *c)
{
	return always(c, watchers_get_all);
}

static bool watcher_lacks_events(struct claim *c)
{
	enum watcher_finding found = finding_of_watcher(c->r, c->n[1]);

	return found == GOT_FIRST_ONES || found == GOT_GAP;
}

static bool can_violate(struct claim *c)
{
	return count(c, claim_is_violation) > 0;
}

/* --- the forms */

static struct form conclusion_forms[] = {
    {"In these runs", .holds = claim_about_first},
    {"a write can be lost although the client was told OK", .holds = loses_acknowledged_write},
    {"every OK was stored", .some = {SUCCEEDED}, .none = {SUCCEEDED | UNSTORED}},
    {"no write was lost after an OK", .some = {SUCCEEDED | STORED}, .none = {SUCCEEDED | LOST}},
    {"the client is never told of a stored write", .none = {SUCCEEDED | STORED}},
    {"and an error does not tell whether the write took effect", .holds = does_not_tell},
    {"and the write took effect after every error", .some = {FAILED}, .none = {FAILED | UNSTORED}},

    {"the get", .holds = is_about_get},
    {"can return " READ " after the ([a-z ]+) returned OK", .holds = can_read_after_success},
    {"can return a stale value", .some = {STALE}},
    {"can fail, but it", .some = {FAILED}},
    {"never returns a stale value", .some = {SUCCEEDED}, .none = {STALE}},
    {"That is only because it avoids the isolated member, which real etcdctl can pick",
     .holds = isolated_member_differs},
    {"both writes can be stored although the first returned an error, so a retry can write twice",
     .some = {FAILED | STORED | SECOND(STORED)}},
    {"both writes are stored only after the first returned OK", .some = {STORED | SECOND(STORED)},
     .none = {FAILED | STORED | SECOND(STORED), RUNNING | STORED | SECOND(STORED)}},
    {"at most one of the two writes is stored", .none = {STORED | SECOND(STORED)}},
    {"but after an error, FAILURE can mean that the first one was",
     .some = {FAILED | STORED | SECOND(COMPARED_FALSE)}},

    {"the command", .holds = claim_about_first},
    {"the second command", .holds = claim_about_second},
    {"comes too late to show what a fault changes. Even without a fault, " EXPIRY_BETWEEN,
     .holds = lease_expires_between_commands},
    {"Even without a fault, " EXPIRY_BETWEEN, .holds = lease_expires_between_commands},
    {"never succeeds, even without a fault", .is_not = SUCCEEDED, .none = {SUCCEEDED}},
    {"never succeeds", .is = SUCCEEDED, .none = {SUCCEEDED}},
    {"fails without a fault", .is = FAILED},
    {"but can succeed with one", .some = {SUCCEEDED}},
    {"a fault can make the command fail", .is_not = FAILED, .some = {FAILED}},
    {"a fault can make the second command fail", .holds = claim_about_second, .is_not = FAILED,
     .some = {FAILED}},
    {"no fault makes the command fail", .none = {FAILED}},
    {"no fault makes the second command fail", .holds = claim_about_second, .none = {FAILED}},
    {"what the command returns depends on the fault", .holds = result_depends},
    {"every response that is not an error says " READ, .holds = always_reads},

    {"the client can get " LOCK " and then lose it", .holds = has_contender, .some = {LOST_LOCK}},
    {CLIENT " can (lose|end up without) " LOCK "(, and (r[0-9]+|the client) can get it)?",
     .holds = can_lose_lock},
    {"the fault decides who holds " LOCK, .holds = holders_vary},
    {"nobody holds " LOCK " in the end, whatever the fault", .holds = nobody_ever_holds},
    {HOLDERS " in the end, whatever the fault", .holds = holders_stay},
    {"All contenders use S" NUMBER " and share its faults; --endpoints separates them",
     .holds = all_contenders_use},
    {"Cells show only the end: Demo 17 has two holders at once", .holds = holders_vary},

    {"lease " NUMBER " stays alive", .holds = lease_stays},
    {"a fault can end lease " NUMBER ", but never before " CLOCK, .holds = lease_can_end_early},
    {"lease " NUMBER " can end earlier than without a fault, but never before " CLOCK,
     .holds = lease_can_end_early},
    {"lease " NUMBER " can end late, but never before " CLOCK, .holds = lease_can_end_late},
    {"lease " NUMBER " always ends after " CLOCK, .holds = lease_always_ends},
    {"a fault can change the leader", .holds = leader_varies},
    {"no fault changes the leader", .holds = leader_stays},
    {"\\(!\\) marks a violated invariant, first ([^.]*)", .holds = can_violate},
    {"w" NUMBER " lacks events even without a fault", .holds = watcher_lacks_events},
    {"w" NUMBER " gets extra events even without a fault", .holds = claim_watcher_gets_more},
    {"w" NUMBER " is canceled even without a fault", .holds = claim_watcher_is_canceled},
    {"watchers get each change once", .holds = watchers_always_get_all},
    {0}};

static bool has_client(struct claim *c)
{
	return replay_own(c->r, WHATIF_FIRST)->ncalls ||
	       replay_own(c->r, WHATIF_FIRST)->first_member;
}

static bool writes(struct claim *c)
{
	return findings(c) & STORED || claim_some(c, STORED) || claim_some(c, PENDING);
}

static bool is_about_leader(struct claim *c)
{
	return !has_client(c) || replay_own(c->r, WHATIF_FIRST)->row == &cmd_move_leader;
}

static struct form subject_forms[] = {
    {"what the client is told", .holds = has_client},
    {"the (result of each command|second command's result)", .holds = claim_about_second},
    {"whether the write took effect", .holds = writes},
    {"who holds " LOCK " in the end", .holds = has_contender},
    {"when (lease|the leases) " NUMBER "(, [0-9])* ends?, counted from the command's start",
     .holds = had_lease},
    {"which member leads in the end", .holds = is_about_leader},
    {.pattern = "and"},
    {0}};

void claim_check_conclusion(const struct replayed_table *t)
{
	claim_check_text(&(struct claim){.table = t, .r = t->baseline}, subject_forms,
			 t->w->subject.p);
	claim_check_text(&(struct claim){.table = t, .r = t->baseline}, conclusion_forms,
			 t->w->conclusion.p);
}
