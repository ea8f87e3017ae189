/* Replays the cells of whatif's tables, and checks each sentence of their stories, and the conclusions, against the
 * members' logs and stores and the clients' output.  A sentence without a check fails. */
#include <regex.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "commands/whatif/script.h"
#include "shell/interpreter/job.h"
#include "shell_help.h"

enum { TERMS = 16, FIELDS = 5, TEXT_MAX = 40, SET_UP_MAX = 4 };

/* What a replay has shown.  The commands write only the key "k", and lock only "m" and "n". */
struct replay {
	struct shell *at_fault, *end;
	struct buf output;
	unsigned leaders[TERMS]; /* by term; 0: none was seen */
	uint32_t command;	 /* the number of whatif's first one */
	uint64_t number;	 /* its rN */
	uint64_t start_index;
	bool has_failed; /* that command has printed an error */
};

static const struct member *newest_member(const struct world *w)
{
	const struct member *newest = world_member(w, 1);

	for (unsigned n = 2; n <= w->nmembers; n++)
		if (world_member(w, n)->applied > newest->applied)
			newest = world_member(w, n);
	return newest;
}

static void type_line(struct replay *r, const char *line)
{
	struct buf err = {0};

	assert_int_equal(shell_begin(r->end, bytes_of(line), &err), SHELL_OK);
	for (const struct world *w = r->end->w; shell_busy(r->end); shell_step(r->end))
		if (world_leader(w))
			r->leaders[raft_term(world_member(w, world_leader(w))->raft) % TERMS] =
			    world_leader(w);
	buf_put_bytes(&r->output, buf_bytes(&r->end->out));
}

static void type_lines(struct replay *r, struct buf *script, const struct whatif *w)
{
	const struct whatif_command *first = &w->commands[WHATIF_FIRST];

	for (char *line = script->p, *end; line && (end = strchr(line, '\n')); line = end + 1) {
		*end = 0;
		if (!r->command &&
		    (!strcmp(line, first->text.p) || !strcmp(line, buf_str(&first->background)))) {
			r->command = r->end->commands + 1;
			r->number = r->end->w->next_number;
		}
		type_line(r, line);
	}
	buf_clear(script);
}

static struct replay replay_run(struct shell *from, const struct whatif *w,
				const struct whatif_run *run)
{
	struct replay r = {.end = shell_copy(from), .start_index = newest_member(from->w)->applied};
	struct buf script = {0};

	buf_put_bytes(&script, buf_bytes(&w->moments.v[run->moment].script));
	type_lines(&r, &script, w);
	r.at_fault = shell_copy(r.end);
	whatif_put_fault(&script, w, run);
	whatif_put_repair(&script, w, run);
	type_lines(&r, &script, w);
	r.has_failed = strstr(buf_str(&r.output), "Error: ") != NULL;
	buf_free(&script);
	return r;
}

static void replay_free(struct replay *r)
{
	shell_free(r->at_fault);
	shell_free(r->end);
	buf_free(&r->output);
}

/* ---- the state ---- */

static bool writes_key(const struct entry *e)
{
	return e && e->payload &&
	       (e->payload->req->kind == REQ_PUT || e->payload->req->kind == REQ_DELETE_RANGE);
}

static bool has_applied_write(const struct replay *r)
{
	const struct member *m = newest_member(r->end->w);

	for (uint64_t i = r->start_index + 1; i <= m->applied; i++)
		if (writes_key(server_entry(m, i)))
			return true;
	return false;
}

/* The request that holds a lock: it has printed the lock's oldest key, and still runs.  0 if none does. */
static uint64_t holder_of(const struct replay *r, const char *earlier_output, char lock)
{
	const struct mvcc *store = &newest_member(r->end->w)->store;

	for (uint64_t i = 0; i < mvcc_row_count(store); i++) {
		struct bytes key = row_key(mvcc_row(store, i));

		if (key.p[0] != lock || !mvcc_get(store, key, 0))
			continue;
		for (size_t k = 0; k < r->end->bg.n; k++) {
			char line[TEXT_MAX];

			snprintf(line, sizeof line, "r%u: %.*s\n",
				 (unsigned)r->end->bg.v[k]->number, (int)key.n, key.p);
			if (strstr(buf_str(&r->output), line) || strstr(earlier_output, line))
				return r->end->bg.v[k]->number;
		}
		break;
	}
	return 0;
}

/* ---- sentences ---- */

struct claim {
	const struct replay *r;
	const char *set_up_output;
	char field[FIELDS][TEXT_MAX];
	uint64_t n[FIELDS];
};

static bool won_term(const struct claim *c)
{
	const struct member *winner = world_member(c->r->at_fault->w, (unsigned)c->n[1]);

	return c->r->leaders[c->n[2] % TERMS] == c->n[1] &&
	       !(c->field[3][0] && writes_key(server_entry(winner, c->r->start_index + 1)));
}

static bool entry_is_there(const struct claim *c)
{
	const struct world *w = c->r->at_fault->w;

	for (unsigned n = 1; n <= w->nmembers; n++)
		if (writes_key(server_entry(world_member(w, n), c->n[1])) !=
		    (strchr(c->field[3], (int)('0' + n)) != NULL))
			return false;
	return (c->field[2][0] != 0) == (newest_member(w)->applied >= c->n[1]);
}

static bool entry_is_applied(const struct claim *c)
{
	const struct member *m = newest_member(c->r->end->w);

	return m->applied >= c->n[1] && writes_key(server_entry(m, c->n[1]));
}

static bool succeeded(const struct claim *c)
{
	return !c->r->has_failed;
}

static bool failed(const struct claim *c)
{
	return c->r->has_failed;
}

static bool found_no_lease(const struct claim *c)
{
	return strstr(buf_str(&c->r->output), "already expired") != NULL;
}

static bool found_ttl(const struct claim *c)
{
	char text[TEXT_MAX];

	snprintf(text, sizeof text, "remaining(%us)", (unsigned)c->n[2]);
	return strstr(buf_str(&c->r->output), text) != NULL;
}

static bool is_stored_unknown(const struct claim *c)
{
	return c->r->has_failed && has_applied_write(c->r);
}

static bool is_not_stored(const struct claim *c)
{
	return !has_applied_write(c->r);
}

static bool lease_is_gone(const struct claim *c)
{
	const struct member *m = newest_member(c->r->end->w);

	return !lessor_find(&m->lessor, (int64_t)c->n[1]) && !mvcc_get(&m->store, BYTES("k"), 0);
}

static bool lease_lives(const struct claim *c)
{
	return lessor_find(&newest_member(c->r->end->w)->lessor, (int64_t)c->n[1]) != NULL;
}

static bool request_holds(const struct claim *c, uint64_t number)
{
	return holder_of(c->r, c->set_up_output, 'm') == number ||
	       holder_of(c->r, c->set_up_output, 'n') == number;
}

static bool client_holds(const struct claim *c)
{
	return c->r->number && request_holds(c, c->r->number);
}

static bool other_holds(const struct claim *c)
{
	return holder_of(c->r, c->set_up_output, c->field[2][0]) == c->n[1];
}

static bool nobody_holds(const struct claim *c)
{
	return !holder_of(c->r, c->set_up_output, 'm') && !holder_of(c->r, c->set_up_output, 'n');
}

static bool is_running(const struct claim *c)
{
	for (size_t i = 0; i < c->r->end->bg.n; i++)
		if (c->r->end->bg.v[i]->number == c->r->number)
			return true;
	return false;
}

static bool has_ended(const struct claim *c)
{
	return !is_running(c);
}

static bool is_up(const struct claim *c)
{
	return world_member(c->r->end->w, (unsigned)c->n[1])->condition == MEMBER_UP;
}

static bool is_healed(const struct claim *c)
{
	return !memchr(c->r->end->w->cut, true, sizeof c->r->end->w->cut);
}

#define N "([0-9]+)"

/* The first sentence names the fault, which the replay causes itself. */
static const struct {
	const char *pattern;
	bool (*holds)(const struct claim *c);
} claims[] = {
    {"^S" N " wins term " N "( without that entry)?$", won_term},
    {"^Entry " N " is (committed, and )?on (S[0-9](, S[0-9])*( and S[0-9])?)", entry_is_there},
    {"^Entry " N " is committed$", entry_is_applied},
    {"^The delayed request is committed as entry " N "$", entry_is_applied},
    {"^The client (retries on S. and )?(gets|already has) OK$", succeeded},
    {"^The client .* the response no lease$", found_no_lease},
    {"^The client (.*) the response " N " s left$", found_ttl},
    {"^The connection closes with an error$", failed},
    {"^The client (gives up|fails|gets the error|has got the lock, but)", has_ended},
    {"^The write is stored, unknown to the client$", is_stored_unknown},
    {"^The write is (never|still not) committed", is_not_stored},
    {"^Lease " N " (and its keys are deleted|ends later)", lease_is_gone},
    {"^Lease " N " stays alive$", lease_lives},
    {"^In the end, the client holds the lock$", client_holds},
    {"^In the end, r" N " holds the lock \"([mn])\"$", other_holds},
    {"^In the end, nobody holds the lock$", nobody_holds},
    {"^In the end, the command is still running$", is_running},
    {"^S" N " is restarted$", is_up},
    {"^The network is healed$", is_healed}};

enum { CLAIMS = sizeof claims / sizeof *claims };

static regex_t patterns[CLAIMS];

static const char *sentence_error(struct claim *c, const char *sentence)
{
	regmatch_t found[FIELDS];

	for (size_t i = 0; i < CLAIMS; i++) {
		if (regexec(&patterns[i], sentence, FIELDS, found, 0) != 0)
			continue;
		for (size_t k = 1; k < FIELDS; k++) {
			snprintf(c->field[k], TEXT_MAX, "%.*s",
				 (int)(found[k].rm_eo - found[k].rm_so),
				 found[k].rm_so < 0 ? "" : sentence + found[k].rm_so);
			c->n[k] = strtoull(c->field[k], NULL, 10);
		}
		return claims[i].holds(c) ? NULL : "is false";
	}
	return "has no check";
}

static void check_story(struct claim *c, const struct whatif_run *run)
{
	struct buf text = {0};

	buf_printf(&text, "%s ", buf_str(&run->story));
	for (char *sentence = strstr(text.p, ". ") + 2, *end; (end = strstr(sentence, ". "));
	     sentence = end + 2) {
		*end = 0;
		const char *problem = sentence_error(c, sentence);

		if (problem)
			fail_msg("\"%s\" %s in: %s\n%s", sentence, problem, buf_str(&run->story),
				 buf_str(&c->r->output));
	}
	buf_free(&text);
}

/* ---- tables ---- */

/* What the replays of a table have shown, as bits. */
enum finding {
	OK_BUT_LOST = 1,
	FAILED_BUT_STORED = 2,
	FAILED_AND_LOST = 4,
	NOBODY_HOLDS = 8,
	CLIENT_HOLDS = 16,
	R2_HOLDS = 32
};

static unsigned findings_of(const struct claim *c)
{
	bool is_stored = has_applied_write(c->r);
	unsigned write = c->r->has_failed ? is_stored ? FAILED_BUT_STORED : FAILED_AND_LOST
			 : is_stored	  ? 0
					  : OK_BUT_LOST;

	return write | (nobody_holds(c) ? NOBODY_HOLDS : 0) | (client_holds(c) ? CLIENT_HOLDS : 0) |
	       (request_holds(c, 2) ? R2_HOLDS : 0);
}

/* A clause of a conclusion, with the findings that it needs and those that refute it. */
static const struct {
	const char *clause;
	unsigned needs, refuted_by;
} clauses[] = {{"every OK was stored", 0, OK_BUT_LOST},
	       {"an error does not tell whether", FAILED_BUT_STORED | FAILED_AND_LOST, 0},
	       {"r1 can lose the lock.", NOBODY_HOLDS, CLIENT_HOLDS | R2_HOLDS},
	       {"and the client can get it", CLIENT_HOLDS, 0},
	       {"and r2 can get it", R2_HOLDS, 0}};

struct table_case {
	const char *set_up[SET_UP_MAX], *command;
	const char *conclusion,
	    *story; /* words that it must have, and that one of its stories must have */
};

static void check_conclusion(const struct whatif *w, unsigned findings)
{
	for (size_t i = 0; i < sizeof clauses / sizeof *clauses; i++)
		if (strstr(w->conclusion.p, clauses[i].clause) &&
		    ((findings & clauses[i].needs) != clauses[i].needs ||
		     findings & clauses[i].refuted_by))
			fail_msg("\"%s\" is false in: %s", clauses[i].clause, w->conclusion.p);
}

static void check_table(const struct table_case *t)
{
	struct shell *sh = shell_with(3);
	struct buf set_up_output = {0}, err = {0};
	unsigned findings = 0;
	bool has_story = false;

	for (size_t i = 0; i < SET_UP_MAX && t->set_up[i]; i++)
		buf_puts(&set_up_output, say(sh, t->set_up[i]));
	struct whatif *w = whatif_new(sh, (struct whatif_query){.first = bytes_of(t->command)},
				      &(struct whatif_waiter){0}, &err);

	assert_non_null(w);
	for (size_t cell = 0; cell < w->rows.n * w->columns.n; cell++) {
		const struct whatif_run *run =
		    whatif_cell(w, cell / w->columns.n, cell % w->columns.n);
		struct replay r = replay_run(sh, w, run);
		struct claim c = {.r = &r, .set_up_output = buf_str(&set_up_output)};

		check_story(&c, run);
		assert_true(!strstr(run->text.p, "nobody holds") || nobody_holds(&c));
		assert_true(!strstr(run->text.p, "holds the lock") || client_holds(&c));
		findings |= findings_of(&c);
		has_story |= strstr(run->story.p, t->story) != NULL;
		replay_free(&r);
	}
	check_conclusion(w, findings);
	if (!strstr(w->conclusion.p, t->conclusion) || !has_story)
		fail_msg("%s: expected \"%s\" in \"%s\", and \"%s\" in a story", t->command,
			 t->conclusion, w->conclusion.p, t->story);
	whatif_free(w);
	shell_free(sh);
	buf_free(&set_up_output);
}

static void check_tables(const struct table_case *cases, size_t n)
{
	for (size_t i = 0; i < n; i++)
		check_table(&cases[i]);
}

static void stories_of_writes_and_leases_are_true(void **state)
{
	static const struct table_case cases[] = {
	    {{NULL}, "put k v", "an error does not tell whether", "without that entry"},
	    {{NULL}, "put k v --endpoints=S2", "every OK was stored", "unknown to the client"},
	    {{"lease grant 3", "put k v --lease=1"},
	     "del k",
	     "every OK was stored",
	     "never committed. Lease 1 ends later"},
	    {{"lease grant 5"},
	     "lease timetolive 1",
	     "depends on the fault",
	     "the response no lease"}};

	(void)state;
	check_tables(cases, sizeof cases / sizeof *cases);
}

static void stories_of_waiters_are_true(void **state)
{
	static const struct table_case cases[] = {
	    {{"lock m --ttl=3 &", "lock m --ttl=3 &"},
	     "wait 1",
	     "All contenders use S1",
	     "nobody holds"},
	    {{"lock m --ttl=3 --endpoints=S2 &", "lock m --ttl=3 --endpoints=S3 &"},
	     "wait 1",
	     "r2 can get it. Cells show only the end",
	     "r2 holds"}};

	(void)state;
	check_tables(cases, sizeof cases / sizeof *cases);
}

static void slow_stories_of_a_lock_command_are_true(void **state)
{
	static const struct table_case cases[] = {
	    {{"lock m &"}, "lock m", "and the client can get it", "the client holds the lock"},
	    {{"lock n --endpoints=S2 &"},
	     "lock m",
	     "the client can get the lock and then lose it",
	     "r1 holds the lock \"n\""}};

	(void)state;
	check_tables(cases, sizeof cases / sizeof *cases);
}

static void a_command_that_always_fails_is_not_blamed_on_the_faults(void **state)
{
	static const char add[] = "member add S2 --peer-urls=http://127.0.0.1:22380";
	struct shell *sh = shell_with(1);
	struct buf err = {0};
	struct whatif *w = whatif_new(
	    sh, (struct whatif_query){.first = bytes_of(add), .second = BYTES("put k v")},
	    &(struct whatif_waiter){0}, &err);

	(void)state;
	assert_non_null(strstr(w->conclusion.p, "never succeeds, even without a fault"));
	say(sh, add);
	assert_non_null(strstr(say(sh, "put k v"), "Error: "));
	whatif_free(w);
	shell_free(sh);
}

static int compile_patterns(void **state)
{
	(void)state;
	for (size_t i = 0; i < CLAIMS; i++)
		if (regcomp(&patterns[i], claims[i].pattern, REG_EXTENDED) != 0)
			return -1;
	return 0;
}

static int free_patterns(void **state)
{
	(void)state;
	for (size_t i = 0; i < CLAIMS; i++)
		regfree(&patterns[i]);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(stories_of_writes_and_leases_are_true),
	    cmocka_unit_test(stories_of_waiters_are_true),
	    cmocka_unit_test(slow_stories_of_a_lock_command_are_true),
	    cmocka_unit_test(a_command_that_always_fails_is_not_blamed_on_the_faults)};

	return cmocka_run_group_tests(tests, compile_patterns, free_patterns);
}
