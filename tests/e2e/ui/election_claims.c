#include "election_claims.h"

#include <string.h>

#include "claim.h"
#include "sim/cluster/sim.h"

static bool is_start(const struct trace_record *r)
{
	return r->kind == TRACE_FAULT && fault_row(r->fault.kind)->effect == FAULT_STARTS;
}

void election_facts_read(struct election_facts *f, struct world *w)
{
	for (; f->next_record < w->trace->end; f->next_record++) {
		const struct trace_record *r = trace_get(w->trace, f->next_record);

		if (r->kind == TRACE_RECV)
			f->receipt = *r;
		if (r->kind == TRACE_APPLY || is_start(r))
			f->applied[r->member] = is_start(r) ? 0 : r->apply.index;
		if (r->kind != TRACE_ROLE && r->kind != TRACE_FAULT)
			continue;
		struct turning_point point = {.record = *r, .after = world_copy(w)};

		if (f->receipt.event == r->event && f->receipt.member == r->member)
			point.receipt = f->receipt;
		vec_push(&f->points, point);
	}
}

void election_facts_free(struct election_facts *f)
{
	for (size_t i = 0; i < f->points.n; i++)
		world_free(f->points.v[i].after);
	vec_free(&f->points);
}

/* The state of reading one answer. */
struct reading {
	const struct election_facts *facts;
	struct world *w;
	struct claim c;	  /* the present sentence */
	unsigned subject; /* the member that "It" refers to */
	/* A cause must lie between the start of the last leadership and the election that it explains. */
	size_t first_cause, end_of_causes;
	unsigned last_leader;
	bool awaits_cause;
	unsigned campaigner; /* whose campaign has been told, and has yet to explain the answer */
	/* The states after the event of this line.  Several rounds of a campaign may have the same time. */
	VEC(const struct world *) pasts;
};

/* ---- the trace ---- */

static bool is_election(const struct trace_record *r)
{
	return r->kind == TRACE_ROLE && r->role.state == STATE_LEADER;
}

/* Returns the position of a member's election in a term; SIZE_MAX if there was none. */
static size_t find_election(const struct reading *g, int64_t member, int64_t term)
{
	for (size_t i = 0; i < g->facts->points.n; i++) {
		const struct trace_record *r = &g->facts->points.v[i].record;

		if (is_election(r) && r->member == member && r->role.term == (uint64_t)term)
			return i;
	}
	return SIZE_MAX;
}

/* Makes the leadership of the highest term before a position the one whose end needs a cause.  Returns that term. */
static uint64_t expect_cause_before(struct reading *g, size_t end)
{
	uint64_t term = 1;

	g->last_leader = 1;
	g->first_cause = 0;
	g->end_of_causes = end;
	for (size_t i = 0; i < end; i++) {
		const struct trace_record *r = &g->facts->points.v[i].record;

		if (is_election(r) && r->role.term > term) {
			term = r->role.term;
			g->last_leader = r->member;
			g->first_cause = i;
		}
	}
	g->awaits_cause = true;
	return term;
}

static uint64_t highest_elected_term(const struct reading *g)
{
	struct reading copy = *g;

	return expect_cause_before(&copy, g->facts->points.n);
}

/* Returns the member's latest change of role since its start; NULL if there is none. */
static const struct trace_role *latest_role(const struct reading *g, unsigned member)
{
	for (size_t i = g->facts->points.n; i-- > 0;) {
		const struct trace_record *r = &g->facts->points.v[i].record;

		if (r->member == member && (r->kind == TRACE_ROLE || is_start(r)))
			return is_start(r) ? NULL : &r->role;
	}
	return NULL;
}

/* ---- roles ---- */

/* Captures: member, role, in 3 its leader, term, in 6 the applied entry. */
static bool has_role(struct reading *g, enum raft_state state)
{
	const struct member *m = member(&g->c, 1);
	const struct trace_role *role = latest_role(g, m->number);
	uint64_t term = (uint64_t)g->c.n[4], applied = (uint64_t)g->c.n[6];

	g->subject = m->number;
	if (role && (role->state != state || role->term != term))
		return false;
	if (g->facts->applied[m->number] && g->facts->applied[m->number] != applied)
		return false;
	return m->raft && raft_role(m->raft) == state && raft_term(m->raft) == term &&
	       m->applied == applied;
}

static bool leads(struct reading *g)
{
	return has_role(g, STATE_LEADER) && (uint64_t)g->c.n[4] == highest_elected_term(g);
}

static bool is_outdated_leader(struct reading *g)
{
	return has_role(g, STATE_LEADER) && (uint64_t)g->c.n[4] < highest_elected_term(g);
}

static bool follows(struct reading *g)
{
	const struct member *m = member(&g->c, 1);

	return has_role(g, STATE_FOLLOWER) &&
	       raft_lead(m->raft) == (g->c.n[3] ? member(&g->c, 3)->id : 0) &&
	       server_is_learner(m) == (strstr(g->c.sentence, "learner") != NULL);
}

static bool campaigns(struct reading *g)
{
	return has_role(g, g->c.text[2][0] ? STATE_PRE_CANDIDATE : STATE_CANDIDATE);
}

static bool has_missed_election(struct reading *g)
{
	return find_election(g, g->c.n[1], g->c.n[2]) != SIZE_MAX &&
	       server_term(world_member(g->w, g->subject)) < (uint64_t)g->c.n[2];
}

static bool has_yet_to_apply(struct reading *g)
{
	for (unsigned i = 1; i <= g->w->nmembers; i++)
		if (server_commit_index(world_member(g->w, i)) > member(&g->c, 1)->applied)
			return true;
	return false;
}

/* The member must run, and stop by itself within a request's timeout. */
static bool is_shutting_down(struct reading *g)
{
	struct world *w = world_copy(g->w);
	const struct member *m = world_member(w, (unsigned)g->c.n[1]);
	int64_t end_ms = w->now_ms + server_request_timeout_ms(w->cfg.election_ms);

	w->trace = NULL;
	while (m->condition == MEMBER_UP && w->now_ms <= end_ms)
		if (!sim_step(w))
			sim_advance(w, sim_next_ms(w));
	bool has_stopped = m->condition != MEMBER_UP;

	world_free(w);
	return has_stopped && member(&g->c, 1)->condition == MEMBER_UP;
}

/* ---- elections ---- */

static bool has_always_led(struct reading *g)
{
	return g->subject == 1 && highest_elected_term(g) == 1;
}

/* Whether another member won after the last campaign of the election's winner.  Only the latest leadership
 * is recorded, so that campaign's cause is gone. */
static bool overtook_election(const struct reading *g, size_t election)
{
	const struct turning_point *points = g->facts->points.v;

	for (size_t i = election; i-- > 0;) {
		const struct trace_record *r = &points[i].record;

		if (r->kind == TRACE_ROLE && r->member == points[election].record.member)
			return false;
		if (is_election(r))
			return points[election].record.role.state_before == STATE_CANDIDATE;
	}
	return false;
}

static bool was_elected_at(struct reading *g)
{
	size_t i =
	    find_election(g, g->subject, (int64_t)server_term(world_member(g->w, g->subject)));

	if (i == SIZE_MAX)
		return false;
	expect_cause_before(g, i);
	g->awaits_cause = !overtook_election(g, i);
	return g->facts->points.v[i].record.ms == milliseconds(&g->c, 1);
}

/* Captures: in 2 the term from which nobody leads, if an earlier leader remains. */
static bool nobody_leads(struct reading *g)
{
	uint64_t term = expect_cause_before(g, g->facts->points.n);
	const struct member *leader =
	    world_leader(g->w) ? world_member(g->w, world_leader(g->w)) : NULL;

	g->subject = 0;
	return g->c.n[2] ? leader && server_term(leader) < term && (uint64_t)g->c.n[2] == term
			 : !leader;
}

/* ---- causes.  Captures: time, member, and then their own. ---- */

typedef bool point_test(const struct reading *g, const struct turning_point *p);

static bool is_cause(struct reading *g, point_test *test)
{
	bool is_due = g->awaits_cause;

	g->awaits_cause = false;
	for (size_t i = g->end_of_causes; is_due && i-- > g->first_cause;) {
		const struct turning_point *p = &g->facts->points.v[i];

		if (p->record.ms == milliseconds(&g->c, 1) && p->record.member == g->c.n[2] &&
		    test(g, p))
			vec_push(&g->pasts, p->after);
	}
	return is_due && g->pasts.n;
}

static bool is_step_down(const struct trace_record *r)
{
	return r->kind == TRACE_ROLE && r->role.state_before == STATE_LEADER;
}

static bool is_exit(const struct trace_record *r)
{
	return r->kind == TRACE_FAULT && r->fault.kind <= FAULT_FATAL_ERROR;
}

/* Returns the first exit or step-down of the last leader; NULL if it has had none. */
static const struct turning_point *end_of_leadership(const struct reading *g)
{
	for (size_t i = g->first_cause; i < g->facts->points.n; i++) {
		const struct turning_point *p = &g->facts->points.v[i];

		if (p->record.member == g->last_leader &&
		    (is_step_down(&p->record) || is_exit(&p->record)))
			return p;
	}
	return NULL;
}

static bool is_exit_as_told(const struct reading *g, const struct turning_point *p)
{
	static const char *const phrases[] = {[FAULT_KILL] = "went down",
					      [FAULT_POWER_OFF] = "lost its power",
					      [FAULT_TERMINATE] = "shut down",
					      [FAULT_REMOVAL] = "stopped, because it was removed",
					      [FAULT_FATAL_ERROR] = "exited by itself"};

	return p == end_of_leadership(g) && is_exit(&p->record) &&
	       strcmp(g->c.text[3], phrases[p->record.fault.kind]) == 0;
}

static bool leader_exited(struct reading *g)
{
	return is_cause(g, is_exit_as_told);
}

static bool is_step_down_for_term(const struct reading *g, const struct turning_point *p)
{
	return p == end_of_leadership(g) && is_step_down(&p->record) &&
	       p->receipt.peer == g->c.n[3] && p->receipt.msg.term == (uint64_t)g->c.n[4] &&
	       p->record.role.term == p->receipt.msg.term;
}

static bool leader_saw_term(struct reading *g)
{
	return is_cause(g, is_step_down_for_term);
}

static bool is_step_down_at_tick(const struct reading *g, const struct turning_point *p)
{
	return p == end_of_leadership(g) && is_step_down(&p->record) && !p->receipt.peer;
}

static bool leader_lost_quorum(struct reading *g)
{
	return is_cause(g, is_step_down_at_tick);
}

static bool is_campaign(const struct trace_record *r)
{
	return r->kind == TRACE_ROLE && r->role.state != STATE_FOLLOWER;
}

static bool is_on_request(const struct turning_point *p)
{
	return p->receipt.peer && p->receipt.msg.type == MSG_TIMEOUT_NOW;
}

static bool is_transfer(const struct reading *g, const struct turning_point *p)
{
	return is_campaign(&p->record) && is_on_request(p) && p->receipt.peer == g->c.n[3];
}

static bool was_asked_to_campaign(struct reading *g)
{
	g->campaigner = (unsigned)g->c.n[2];
	return is_cause(g, is_transfer);
}

static bool is_timeout(const struct reading *g, const struct turning_point *p)
{
	const struct turning_point *end = end_of_leadership(g);

	return is_campaign(&p->record) && !is_on_request(p) && g->last_leader == g->c.n[3] &&
	       (!end || end > p);
}

static bool timed_out(struct reading *g)
{
	g->campaigner = (unsigned)g->c.n[2];
	return is_cause(g, is_timeout);
}

/* Captures: leader, candidate. */
static bool was_deposed(struct reading *g)
{
	const struct turning_point *end = end_of_leadership(g);
	bool follows_campaign = g->campaigner == g->c.n[2];

	g->campaigner = 0;
	return follows_campaign && end && end->record.member == g->c.n[1] &&
	       end->receipt.msg.type == MSG_VOTE && end->receipt.peer == g->c.n[2];
}

/* ---- an answer ---- */

#define AT "At " SECONDS ", "
#define IN_TERM " in term " N ", and has applied (entry " N "|no entry)$"

static const struct {
	const char *pattern;
	bool (*holds)(struct reading *g);
} rows[] = {
    {"S" N " is the leader()()" IN_TERM, leads},
    {"S" N " still acts as the leader()()" IN_TERM, is_outdated_leader},
    {"S" N " is a follower (of S" N "|without a leader)" IN_TERM, follows},
    {"S" N " is a learner (that follows S" N "|without a leader)" IN_TERM, follows},
    {"S" N " is a (pre-)?candidate()" IN_TERM, campaigns},
    {"It has missed the election of S" N " in term " N "$", has_missed_election},
    {"S" N " is shutting down$", is_shutting_down},
    {"S" N " has yet to apply committed entries$", has_yet_to_apply},
    {"It has led since the cluster started$", has_always_led},
    {"It was elected at " SECONDS "$", was_elected_at},
    {"There is no leader( in term " N " or later)?$", nobody_leads},
    {AT "the leader S" N " stepped down, because a message from S" N " had the higher term " N "$",
     leader_saw_term},
    {AT "the leader S" N " stepped down, because it had not heard from a quorum$",
     leader_lost_quorum},
    {AT "the leader S" N " (.*)", leader_exited},
    {AT "S" N " campaigned, because the leader S" N " asked it to take over$",
     was_asked_to_campaign},
    {AT "S" N " campaigned after an election timeout, while S" N " was the leader$", timed_out},
    {"S" N " stepped down when it got the vote request of S" N "$", was_deposed},
};

/* STORY's checks know the sentences on obstacles and faults. */
static const char *error_in_state(const struct world *w, const char *sentence)
{
	return story_claim_error(&(struct step_facts){.before = w, .after = w, .output = ""},
				 sentence);
}

static const char *sentence_error(struct reading *g, const char *sentence)
{
	static struct compiled_pattern compiled[sizeof rows / sizeof *rows];

	g->c = (struct claim){.w = g->w, .sentence = sentence};
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		if (claim_match(&g->c, rows[i].pattern, &compiled[i], sentence))
			return rows[i].holds(g) ? NULL : "is false";
	for (size_t i = 1; i < g->pasts.n; i++)
		if (!error_in_state(g->pasts.v[i], sentence))
			return NULL;
	return error_in_state(g->pasts.n ? g->pasts.v[0] : g->w, sentence);
}

/* It changes the line. */
static void check_line(struct reading *g, char *line, struct buf *problems)
{
	g->pasts.n = 0;
	for (char *sentence = line, *end; (end = strstr(sentence, ". ")); sentence = end + 2) {
		*end = 0;
		const char *problem = sentence_error(g, sentence);

		if (problem)
			buf_printf(problems, "\"%s\" %s\n", sentence, problem);
		if (strstr(sentence, "exited by itself: "))
			break; /* the rest is etcd's text */
	}
	if (g->awaits_cause)
		buf_puts(problems, "the cause is missing\n");
	if (g->campaigner && g->campaigner != g->subject)
		buf_printf(problems, "the campaign of S%u explains nothing\n", g->campaigner);
	g->awaits_cause = false;
	g->campaigner = 0;
}

void election_claims_check(const struct election_facts *f, struct world *w, const char *answer,
			   struct buf *problems)
{
	struct reading g = {.facts = f, .w = w};
	struct buf line = {0};

	for (size_t length; *answer; answer += length + 1) {
		length = strcspn(answer, "\n");
		buf_clear(&line);
		buf_printf(&line, "%.*s%s ", (int)length, answer,
			   answer[length - 1] == '.' ? "" : ".");
		check_line(&g, line.p, problems);
	}
	vec_free(&g.pasts);
	buf_free(&line);
}
