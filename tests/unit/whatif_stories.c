/* When the phrases of a run's story and cell are true. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "commands/simulator/rows.h"
#include "shell/interpreter/table.h"
#include "whatif_claims.h"

static const struct replay_client *subject_of(const struct claim *c)
{
	return replay_own(c->r, c->subject);
}

static const struct member *member_before_fault(const struct claim *c, uint64_t number)
{
	return world_member(c->r->before_fault->w, (unsigned)number);
}

/* A story tells events in their order. */
static bool comes_next(struct claim *c, uint64_t event)
{
	bool is_next = event && event >= c->event;

	c->event = event;
	return is_next;
}

/* --- the fault and its repair */

static bool is_down(struct claim *c)
{
	const struct member *m = world_member(c->r->after_fault->w, (unsigned)c->n[1]);

	return m->condition == MEMBER_DOWN &&
	       m->silent == (strcmp(c->field[2], "loses power") == 0);
}

static bool is_cut_from_members(const struct world *w, uint64_t end)
{
	for (unsigned n = 1; n <= w->nmembers; n++)
		if (n != end && !(w->cut[n][end] && w->cut[end][n]))
			return false;
	return true;
}

/* Without a number, it is the clients. */
static bool is_isolated(struct claim *c)
{
	return is_cut_from_members(c->r->after_fault->w, c->n[1]);
}

static bool client_is_cut(struct claim *c)
{
	return c->r->after_fault->w->cut[LINK_CLIENT][c->n[1]];
}

static bool comes_before_request(struct claim *c)
{
	return c->r->fault.event == c->r->start.event;
}

static bool comes_at(struct claim *c)
{
	return claim_is_time(c->field[1], c->r->fault.ms - c->r->start.ms);
}

/* Which event it is, the trace says, and whatif_put_script repeats. */
static bool comes_after_event(struct claim *c)
{
	return c->r->fault.event > c->r->start.event;
}

static bool is_restarted(struct claim *c)
{
	return world_member(c->r->after_fault->w, (unsigned)c->n[1])->condition == MEMBER_DOWN &&
	       world_member(c->r->sh->w, (unsigned)c->n[1])->condition == MEMBER_UP &&
	       comes_next(c, c->r->repair.event + 1);
}

static bool is_healed(struct claim *c)
{
	const struct world *w = c->r->sh->w;

	return memcmp(w->cut, c->table->start->sh->w->cut, sizeof w->cut) == 0 &&
	       comes_next(c, c->r->repair.event + 1);
}

/* --- the log */

static bool names(const char *members, unsigned number)
{
	return strchr(members, (int)('0' + number)) != NULL;
}

static bool is_in_flight_to(const struct claim *c, unsigned number)
{
	const struct world *w = c->r->before_fault->w;

	for (size_t i = w->net_head; i < w->net.n; i++)
		for (size_t k = 0; w->net.v[i].to == number && k < w->net.v[i].m.nentries; k++)
			if (replay_is_entry_of(w->net.v[i].m.entries[k], subject_of(c)))
				return true;
	return false;
}

static bool entry_is_there(struct claim *c)
{
	const struct world *w = c->r->before_fault->w;

	for (unsigned n = 1; n <= w->nmembers; n++) {
		bool has_it = replay_is_entry_of(server_entry(member_before_fault(c, n), c->n[1]),
						 subject_of(c));

		if (has_it != names(c->field[3], n) ||
		    (!has_it && is_in_flight_to(c, n)) != names(c->field[5], n))
			return false;
	}
	return (c->field[2][0] != 0) == (replay_newest(w)->applied >= c->n[1]);
}

static bool wins_term(struct claim *c)
{
	const struct replay_term *term = &c->r->terms[c->n[2] % REPLAY_IDS];

	return term->leader == c->n[1] && term->event > c->r->fault.event &&
	       !(c->field[3][0] && term->has_write) && comes_next(c, term->event);
}

static bool is_committed_as(struct claim *c)
{
	return subject_of(c)->write.index == c->n[1] && comes_next(c, subject_of(c)->write.event);
}

static bool first_is_committed(struct claim *c)
{
	return claim_about_first(c) && is_committed_as(c);
}

static bool is_delayed(struct claim *c)
{
	return claim_about_first(c) && subject_of(c)->write.event > c->r->repair.event;
}

static bool leads(struct claim *c)
{
	return world_leader(c->r->sh->w) == c->n[1];
}

/* --- the client */

static bool ends_next(struct claim *c)
{
	return comes_next(c, subject_of(c)->end.event);
}

static bool had_ended(struct claim *c)
{
	return subject_of(c)->end.event <= c->r->fault.event;
}

static bool ends_after_fault(struct claim *c)
{
	return !had_ended(c) && ends_next(c);
}

static bool retries_on(struct claim *c)
{
	return subject_of(c)->last_member == c->n[1] && subject_of(c)->first_member != c->n[1];
}

static bool ends_after(struct claim *c)
{
	const struct replay_client *client = subject_of(c);

	return claim_is_time(c->field[2], client->end.ms - client->begin.ms) && ends_next(c);
}

static bool prints_error(struct claim *c)
{
	return finding_printed(subject_of(c), c->field[1]) && ends_next(c);
}

static bool loses_connection(struct claim *c)
{
	claim_about_first(c);
	return world_member(c->r->after_fault->w, subject_of(c)->last_member)->condition ==
		   MEMBER_DOWN &&
	       ends_next(c);
}

static bool finds_no_lease(struct claim *c)
{
	const struct replay_client *client = subject_of(c);
	const struct replay_lease *lease = &c->r->leases[1];

	return (finding_printed(client, "not found") || finding_printed(client, "expired")) &&
	       (!lease->is_granted || (lease->end.event && lease->end.event < client->end.event));
}

static bool is_kind_of_lock(struct claim *c)
{
	return strcmp(subject_of(c)->row->holds, c->field[1]) == 0;
}

static bool session_ends_after(struct claim *c)
{
	return is_kind_of_lock(c) && ends_next(c) &&
	       claim_is_time(c->field[2], subject_of(c)->end.ms - c->r->start.ms);
}

/* Field 2 is the lock's name, or its beginning before "...". */
static bool holds_alone(struct claim *c)
{
	const struct replay_client *client = finding_client(c->r, c->field[1]);
	struct bytes lock = finding_lock(client), name = bytes_of(c->field[2]);

	return finding_holds(c->r, client) && finding_other_holders(c->r) == 1 &&
	       (c->field[3][0] ? bytes_starts(lock, name) : bytes_eq(lock, name));
}

static bool both_hold(struct claim *c)
{
	return finding_holds(c->r, finding_client(c->r, c->field[1])) &&
	       finding_holds(c->r, finding_client(c->r, c->field[3])) &&
	       finding_other_holders(c->r) == 2 + c->n[4];
}

/* --- leases and watchers */

static bool lease_ends_after(struct claim *c)
{
	return claim_is_time(c->field[2], replay_lease_end_ms(c->r, c->n[1]));
}

static bool lease_ends_next(struct claim *c)
{
	return lease_ends_after(c) && comes_next(c, c->r->leases[c->n[1]].end.event);
}

static bool lease_is_due(struct claim *c)
{
	return lease_ends_after(c) && !c->r->leases[c->n[1]].end.event;
}

static bool lease_has_ended(struct claim *c)
{
	return c->r->leases[c->n[1] % REPLAY_IDS].end.event > c->r->start.event;
}

/* A cell has the leases that the table's subject names, in that order. */
static bool next_lease_ends(struct claim *c)
{
	const char *id = c->table->w->subject.p;

	for (size_t i = 0; i <= c->lease; i++)
		id = strpbrk(id + 1, "123456789");
	c->lease++;
	c->n[1] = strtoull(id, NULL, 10);
	return c->field[2][0] ? lease_ends_after(c) : claim_lease_lives(c);
}

static bool watcher_is_behind(struct claim *c)
{
	return finding_of_watcher(c->r, c->n[1]) == GOT_FIRST_ONES;
}

/* A missed change may be the last one. */
static bool watcher_has_gap(struct claim *c)
{
	const struct watch_client *watcher = world_watch(c->r->sh->w, (uint32_t)c->n[1]);

	return finding_of_watcher(c->r, c->n[1]) == GOT_GAP ||
	       (watcher_is_behind(c) &&
		watcher->seen >= c->r->versions[c->r->newest_version].revision);
}

/* --- the forms */

#define MEMBERS "(S[0-9, Sand]*[0-9]|S[0-9])"

static struct form story_forms[] = {
    {"S" NUMBER " (is killed|loses power)", .holds = is_down},
    {"(S[0-9] is|All clients are) isolated", .holds = is_isolated},
    {"The client's link to S" NUMBER " is cut", .holds = client_is_cut},
    {"before the request arrives", .holds = comes_before_request},
    {"after " CLOCK, .holds = comes_at},
    {"after (it|S[0-9]|the client|another client|event) [^.]*", .holds = comes_after_event},
    {"S" NUMBER " is restarted", .holds = is_restarted},
    {"The network is healed", .holds = is_healed},

    {"Entry " NUMBER " is (committed, and )?on " MEMBERS "(, and in flight to " MEMBERS ")?",
     .holds = entry_is_there},
    {"S" NUMBER " wins term " NUMBER "( without that entry)?", .holds = wins_term},
    {"Entry " NUMBER " is committed", .holds = first_is_committed},
    {"The delayed request", .holds = is_delayed},
    {"is committed as entry " NUMBER, .holds = is_committed_as},

    {"In the end, the store lacks the (first )?write", .holds = claim_about_first, .is = LOST},
    {"In the end, the store lacks the second write", .holds = claim_about_second, .is = LOST},
    {"(The|In the end, the) (client|command|write|first write)", .holds = claim_about_first},
    {"(The|In the end, the) second (command|request|write)", .holds = claim_about_second},
    {"retries on S" NUMBER " and", .holds = retries_on},
    {"gets the error \"([^\"]*)\"", .holds = prints_error, .is = FAILED},
    {"gets( the response)?", .holds = ends_after_fault},
    {"already has( the response)?", .holds = had_ended},
    {"OK", .is = SUCCEEDED, .is_not = COMPARED_FALSE},
    {READ, .holds = claim_has_read},
    {"is told that the lease does not exist", .holds = finds_no_lease, .is = FAILED},
    {"has got " LOCK ", but its session ends after " CLOCK, .holds = session_ends_after,
     .is = LOST_LOCK},
    {"The connection closes with an error", .holds = loses_connection, .is = FAILED},
    {"(fails|gives up) after " CLOCK, .holds = ends_after, .is = FAILED},
    {"is stored, unknown to the client", .is = STORED | FAILED},
    {"is still not committed, and may take effect later", .is = PENDING},
    {"is never committed", .is_not = COMMITTED | PENDING},
    {"holds " LOCK, .holds = is_kind_of_lock, .is = HOLDS},
    {"is still running", .is = RUNNING},

    {"In the end, nobody holds " LOCK, .holds = claim_nobody_holds},
    {"In the end, " HOLDERS, .holds = claim_are_holders},
    {"Lease " NUMBER " and its keys are deleted after " CLOCK, .holds = lease_ends_next},
    {"By the end, lease " NUMBER " and its keys are deleted", .holds = lease_has_ended},
    {"Lease " NUMBER " stays alive", .holds = claim_lease_lives},
    {"Lease " NUMBER " outlasts this run, and is due to expire after " CLOCK,
     .holds = lease_is_due},
    {"w" NUMBER " has not yet received the newest changes", .holds = watcher_is_behind},
    {"w" NUMBER " has a gap in its events", .holds = watcher_has_gap},
    {"w" NUMBER " has received more events than the store has changes",
     .holds = claim_watcher_gets_more},
    {"w" NUMBER " is canceled", .holds = claim_watcher_is_canceled},
    {"This violates the invariant ([^.]*)", .holds = claim_is_violation},
    {0}};

static struct form cell_forms[] = {
    {"OK", .is = SUCCEEDED, .is_not = COMPARED_FALSE},
    {"(error|gives up)", .is = FAILED, .is_not = LOST_LOCK},
    {"(waiting|running)", .is = RUNNING, .is_not = HOLDS},
    {"lease not found", .holds = finds_no_lease, .is = FAILED},
    {"holds " LOCK, .holds = is_kind_of_lock, .is = HOLDS},
    {"loses " LOCK, .holds = is_kind_of_lock, .is = LOST_LOCK},
    {"stored", .is = STORED},
    {"pending", .is = PENDING},
    {"lost", .is = UNSTORED, .is_not = PENDING},
    {"nobody holds it", .holds = claim_nobody_holds},
    {CLIENT " holds ([a-z]+)(\\.\\.\\.)?", .holds = holds_alone},
    {CLIENT "(,| and) " CLIENT "( and [0-9]+ more)? hold", .holds = both_hold},
    {"(lease )?lives", .holds = next_lease_ends},
    {"([0-9]+ s left)", .holds = claim_has_read},
    {"(ends after )?" CLOCK, .holds = next_lease_ends},
    {READ, .holds = claim_has_read},
    {"S" NUMBER " leads", .holds = leads},
    {"no leader", .holds = leads},
    {"w" NUMBER " is behind", .holds = watcher_is_behind},
    {"w" NUMBER " misses events", .holds = watcher_has_gap},
    {"w" NUMBER " gets extra events", .holds = claim_watcher_gets_more},
    {"w" NUMBER " canceled", .holds = claim_watcher_is_canceled},
    {"\\(!\\)", .holds = claim_is_violation},
    {0}};

static bool begins_with_wait(const struct replayed_table *t)
{
	return command_row_of(buf_bytes(&t->w->commands[WHATIF_FIRST].text)) == &cmd_wait;
}

/* A semicolon ends the words about the first command.  A `wait` has none. */
static void check_cell(struct claim c, const struct whatif_run *run)
{
	struct buf text = {0};

	buf_put_bytes(&text, buf_bytes(&run->text));
	char *second = strstr(text.p, "; ");

	if (second)
		*second = 0;
	c.subject = begins_with_wait(c.table) ? WHATIF_SECOND : WHATIF_FIRST;
	claim_check_text(&c, cell_forms, text.p);
	c.subject = WHATIF_SECOND;
	claim_check_text(&c, cell_forms, second ? second + 2 : "");
	buf_free(&text);
}

/* The JSON has these. */
static void check_results(const struct replayed_table *t, const struct replay *r,
			  const struct whatif_run *run)
{
	static const uint32_t responses[] = {
	    [WHATIF_OK] = SUCCEEDED, [WHATIF_ERROR] = FAILED, [WHATIF_WAITING] = RUNNING};
	static const uint32_t effects[] = {[WHATIF_STORED] = STORED, [WHATIF_LOST] = LOST};

	for (size_t i = begins_with_wait(t); i < WHATIF_COMMANDS_MAX && r->own[i]; i++) {
		uint32_t found = findings_of(r, t->baseline) >> (FINDING_BITS * i);

		if (!(found & responses[run->response[i]]) ||
		    (found & (STORED | LOST)) != effects[run->effect[i]])
			fail_msg("command %zu has the findings %#x, but the response %d and the "
				 "effect %d: %s",
				 i + 1, found, run->response[i], run->effect[i], run->story.p);
	}
}

void claim_check_run(const struct replayed_table *t, const struct replay *r,
		     const struct whatif_run *run)
{
	check_results(t, r, run);
	check_cell((struct claim){.table = t, .r = r}, run);
	claim_check_text(&(struct claim){.table = t, .r = r}, story_forms, run->story.p);
}
