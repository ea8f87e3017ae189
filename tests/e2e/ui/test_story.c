/* Random typed sessions: every sentence of STORY and `why`, the path strip and the lock rows must agree
 * with the members' state, and the advice must work.  The seeds and the checks are frozen: see
 * tests/README.md. */
#include "support.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>

#include "claim.h"
#include "read_claims.h"
#include "result_claims.h"
#include "session/player/lessons.h"
#include "sim/cluster/sim.h"
#include "story_advice.h"
#include "story_claims.h"
#include "strip_claims.h"
#include "tui/panes/story/commentary.h"
#include "tui/screen/screen.h"
#include "why_lines.h"

enum { SESSIONS = 100, COMMANDS = 24, COLUMNS = 100, ROWS = 30, ANY_TIME = -1 };

static const char *const versions[] = {"set etcd 3.4", "set etcd 3.6"};

/* A sentence in the past tense that is not true of the state after its command. */
struct past_claim {
	char sentence[256];
	enum claim_time time;
	int64_t first_ms, last_ms; /* it must hold at some time in this range */
};

struct session_check {
	struct rig rig;
	struct prng prng;
	bool has_all_faults, is_about_clients;
	bool is_in_lesson;
	struct buf typed;	     /* the session so far, for a failure's message */
	VEC(struct past_claim) past; /* of the last command */
	struct buf causes;	     /* the headings and causes that `why` has printed so far */
	int64_t cause_ms; /* while a cause is checked, its heading's time; otherwise ANY_TIME */
};

static struct {
	unsigned screens, sentences, advice, failures, losses, lock_rows, hidden, unchecked, wrong;
	struct result_counts results;
} totals;

/* $k is a key, $m a member, $l a lease, $r a revision, $w a watcher, $j a background command. */
static const char *const templates[] = {
    "put $k v",
    "put $k v",
    "put $k w",
    "put $k v --lease=$l",
    "put $k v --endpoints=$m",
    "put $k x &",
    "put m/x v",
    "del m/x",
    "del $k",
    "del a --from-key",
    "get $k",
    "get $k --rev=$r",
    "get $k --prefix",
    "get $k --consistency=s --endpoints=$m",
    "txn if 'mod(\"$k\") = \"$r\"' then 'put $k t' else 'get $k'",
    "txn then 'put a 1' 'put b 1'",
    "compact $r",
    "watch $k",
    "watch $k --rev=$r",
    "watch $k --endpoints=$m",
    "drop $w",
    "resume $w",
    "lease grant 5",
    "lease grant 20",
    "lease revoke $l",
    "lease timetolive $l",
    "lease keep-alive $l --once",
    "lease keep-alive $l &",
    "lock m &",
    "lock m --ttl=5 &",
    "lock n &",
    "interrupt $j",
    "kill $j",
    "watch $k --rev=1$r",
    "kill $m",
    "restart $m",
    "restart $m",
    "partition $m",
    "partition S1,S2",
    "heal",
    "heal",
    "pause-member $m",
    "resume-member $m",
    "wait 1",
    "wait 3",
    "wait 6",
    "endpoint status"};

/* Every second session also gets these.  $n is the number of the next member. */
static const char *const further_faults[] = {"disk $m --delay=300ms",
					     "disk $m --delay=2s",
					     "disk $m --delay=6s",
					     "disk $m --full",
					     "disk $m --reset",
					     "net $m --loss=50%",
					     "net $m --delay=200ms",
					     "net client $m --delay=3s",
					     "net --reset",
					     "cut $m $m",
					     "cut $m $m --oneway",
					     "cut client $m",
					     "clock $m --skew=2x",
					     "kill $m --at=fsync",
					     "kill $m --power",
					     "kill $m --term",
					     "timeout $m",
					     "member add S$n --peer-urls=http://127.0.0.1:$n2380",
					     "start $m",
					     "member remove $m"};

/* Sessions about clients take most commands from these, so that watchers, leases and locks often end. */
static const char *const client_templates[] = {"watch $k --endpoints=$m",
					       "lease grant 3",
					       "lease grant 5",
					       "put $k v --lease=$l",
					       "lease keep-alive $l &",
					       "lease revoke $l",
					       "lock m --ttl=3 --endpoints=$m &",
					       "lock m --ttl=5 &",
					       "lock n --ttl=3 &",
					       "kill $j",
					       "partition $m",
					       "partition S1",
					       "kill S2 S3",
					       "restart S2 S3",
					       "kill $m --at=commit",
					       "kill $m --at=apply",
					       "restart $m",
					       "heal",
					       "wait 2.5",
					       "wait 2.5",
					       "wait 7"};

static unsigned draw(struct session_check *s, unsigned n)
{
	return 1 + (unsigned)prng_below(&s->prng, n);
}

static void put_random_command(struct session_check *s, struct buf *out)
{
	const struct world *w = player_world(s->rig.p);
	unsigned revision = (unsigned)world_member(w, world_counters_member(w))->store.current_rev;

	const char *template = templates[draw(s, sizeof templates / sizeof *templates) - 1];

	if (s->has_all_faults && draw(s, 5) == 1)
		template =
		    further_faults[draw(s, sizeof further_faults / sizeof *further_faults) - 1];
	if (s->is_about_clients && draw(s, 4) > 1)
		template =
		    client_templates[draw(s, sizeof client_templates / sizeof *client_templates) -
				     1];
	for (const char *p = template; *p; p++) {
		if (*p != '$')
			buf_putc(out, *p);
		else if (*++p == 'k')
			buf_putc(out, "abc"[draw(s, 3) - 1]);
		else if (*p == 'm')
			buf_printf(out, "S%u", draw(s, w->nmembers));
		else if (*p == 'n')
			buf_printf(out, "%u", w->nmembers + 1);
		else if (*p == 'l')
			buf_printf(out, "%x", draw(s, (unsigned)w->next_lease));
		else if (*p == 'r')
			buf_printf(out, "%u", draw(s, revision));
		else
			buf_printf(out, *p == 'w' ? "w%u" : "r%u",
				   draw(s, *p == 'w' ? 3 : (unsigned)w->next_number));
	}
}

static void report(const struct session_check *s, const char *what, const char *problem)
{
	print_message("%s\n    \"%s\" %s\n", buf_str(&s->typed), what, problem);
	totals.wrong++;
}

static bool holds_now(const struct player *p, struct step_facts facts,
		      const struct past_claim *claim)
{
	facts.after = player_world(p);
	return facts.after->now_ms >= claim->first_ms && facts.after->now_ms <= claim->last_ms &&
	       !story_claim_error(&facts, claim->sentence);
}

/* Replays the events up to the present, and returns whether the sentence holds after one of them. */
static bool was_true(struct player *p, struct step_facts facts, const struct past_claim *claim)
{
	struct player_position end = player_at(p);
	bool holds = false;

	assert_true(player_seek(
	    p,
	    (struct player_position){claim->time == CLAIM_DURING_COMMAND ? end.input - 1 : 0, 0}));
	do {
		if (player_at(p).event == 0)
			player_begin_command(p);
		holds = holds_now(p, facts, claim);
		if (!holds && player_at(p).input < end.input)
			holds = player_step_event(p) && holds_now(p, facts, claim);
	} while (!holds && player_at(p).input < end.input);
	player_seek(p, end);
	return holds;
}

/* This moves the player, which makes the scene and facts->after invalid. */
static void check_past_claims(struct session_check *s, const struct step_facts *facts)
{
	for (size_t i = 0; i < s->past.n; i++)
		if (!was_true(s->rig.p, *facts, &s->past.v[i]))
			report(s, s->past.v[i].sentence, "was never true");
	s->past.n = 0;
}

static void check_claim(struct session_check *s, const struct step_facts *facts,
			const char *sentence, const char *previous)
{
	const char *problem = story_claim_error(facts, sentence);

	totals.sentences++;
	totals.unchecked += !story_claim_has_check(sentence);
	if (!problem)
		return;
	struct past_claim claim = {.time = story_claim_time(facts, sentence, previous),
				   .last_ms = INT64_MAX};

	if (claim.time == CLAIM_DURING_REQUEST)
		claim.first_ms = oldest_ended_request(facts)->start_ms;
	if (claim.time == CLAIM_PRESENT && s->cause_ms != ANY_TIME)
		claim = (struct past_claim){
		    .time = CLAIM_DURING_COMMAND, .first_ms = s->cause_ms, .last_ms = s->cause_ms};
	snprintf(claim.sentence, sizeof claim.sentence, "%s", sentence);
	if (claim.time == CLAIM_PRESENT)
		report(s, sentence, problem);
	else
		vec_push(&s->past, claim);
}

/* facts NULL: only the advice is checked. */
static void check_sentences(struct session_check *s, struct buf *text,
			    const struct step_facts *facts, const char *failed)
{
	const char *previous = "";

	buf_putc(text, ' ');
	for (char *newline; (newline = strchr(text->p, '\n'));)
		*newline = ' ';
	for (char *sentence = text->p + (text->p[0] == '!' ? 2 : 0), *end;
	     (end = strstr(sentence, ". ")); sentence = end + 2) {
		*end = 0;
		if (sentence[0] == 'r' && sentence[1 + strspn(sentence + 1, "0123456789")] == ':')
			sentence = strchr(sentence, ' ') +
				   1; /* "r4: " names the command that it is about */
		if (facts)
			check_claim(s, facts, sentence, previous);
		const char *problem = story_advice_error(player_mutable_shell(s->rig.p), sentence,
							 failed, &totals.advice);

		if (problem)
			report(s, sentence, problem);
		if (!bytes_starts(bytes_of(sentence), BYTES("After a start")))
			previous = sentence; /* that one is the first half of an obstacle */
	}
}

/* `why` begins with the failed command and its cause, and STORY with the same cause, unless other clients'
 * results need the room. */
static void check_failure_is_first(struct session_check *s, const char *command, const char *story,
				   const char *why)
{
	const char *subject = strstr(why, " s, ") + 4, *cause = strchr(why, '\n') + 1;
	bool is_watch = !strncmp(command, "watch ", 6) && subject[0] == 'w';

	const char *after_results = strstr(story, "` failed. ");
	const char *told = after_results ? after_results + strlen("` failed. ") : story + 2;

	if (bytes_starts(bytes_of(cause), BYTES("At that time: ")))
		cause += strlen("At that time: ");
	if (!is_watch &&
	    (subject[0] != '`' || strncmp(subject + 1, command, strcspn(subject + 1, "`.")) != 0))
		report(s, why, "is about another command");
	else if (story[0] != '!' || !strstr(story, "! ") ||
		 (strncmp(told, cause, strcspn(cause, "\n")) != 0 &&
		  strncmp(command, "endpoint ", 9) != 0))
		report(s, story, why);
	totals.failures++;
}

/* `why` repeats a heading and its cause after later commands.  They are checked when they first appear. */
static bool is_repeated(struct session_check *s, const struct why_reader *r)
{
	struct buf key = {0};

	if (r->kind != WHY_HEADING && r->kind != WHY_CAUSE)
		return false;
	buf_printf(&key, "\n%.*s\t%.*s\n", (int)r->heading.n, r->heading.p, (int)r->line.n,
		   r->line.p);
	bool is_known = strstr(buf_str(&s->causes), key.p);

	if (!is_known)
		buf_puts(&s->causes, key.p);
	buf_free(&key);
	return is_known;
}

/* facts NULL: only the advice and the losses are checked. */
static void check_why_line(struct session_check *s, const struct why_reader *r,
			   const struct step_facts *facts)
{
	struct shell *sh = player_mutable_shell(s->rig.p);
	struct step_facts own = facts ? *facts : (struct step_facts){0};
	struct buf line = {0};
	bool is_new = !is_repeated(s, r);

	own.call = r->kind == WHY_PRESENT || !sh->explanation.is_error ? 0 : sh->explanation.call;
	own.omits_one_result |= r->heading.n > 0;
	buf_put_bytes(&line, r->line);
	if (story_lost_write_returns(sh, r->line, own.call, &totals.losses))
		report(s, line.p, "tells of a write that the repair commits");
	if (line.n && line.p[line.n - 1] != '.')
		buf_putc(&line, '.');
	if (r->kind == WHY_CAUSE)
		s->cause_ms = milliseconds_of(r->heading.p);
	check_sentences(s, &line, facts && is_new ? &own : NULL, buf_str(&sh->explanation.subject));
	s->cause_ms = ANY_TIME;
	buf_free(&line);
}

/* Appends STORY's text, without the notice of a detour. */
static void put_story(struct buf *out, const struct scene *scene)
{
	static const char notice[] = "You left the demo; `lesson` returns to it.";
	struct buf whole = {0};

	commentary_put(scene, &whole);
	const char *text = buf_str(&whole);

	if (bytes_starts(bytes_of(text), bytes_of(notice)))
		text += strlen(notice);
	buf_puts(out, text + strspn(text, " "));
	buf_free(&whole);
}

static void check_texts(struct session_check *s, const char *command,
			const struct step_facts *facts)
{
	bool has_failed = player_shell(s->rig.p)->exit_status;
	struct buf story = {0}, why = {0};

	put_story(&story, &s->rig.s);
	story_put_why(&why, player_mutable_shell(s->rig.p));
	if (has_failed)
		check_failure_is_first(s, command, buf_str(&story), buf_str(&why));
	check_sentences(s, &story, facts, has_failed ? command : "");
	for (struct why_reader r = {.rest = buf_bytes(&why)}; why_read_line(&r);)
		check_why_line(s, &r, facts);
	buf_free(&story);
	buf_free(&why);
}

static bool is_strip_of_write(const struct strip *strip, const struct world *w)
{
	const struct call *c = world_call(w, strip->id);

	return strip->kind == STRIP_RAFT && !strcmp(strip->title, "WRITE") && c && c->arrived;
}

/* No event of this instant is left.  Returns NULL if the strip is right, or not a request's. */
static const char *final_strip_error(const struct strip *strip, const struct world *w)
{
	const struct call *c = world_call(w, strip->id);

	if (!c || !c->arrived)
		return NULL;
	if (strip->kind == STRIP_READ ||
	    (strip->kind == STRIP_RAFT && !strcmp(strip->title, "LEASE")))
		return strip_misstates_outcome(strip, c);
	if (strip->kind != STRIP_COMPACT && !is_strip_of_write(strip, w))
		return NULL;
	/* The entry that the strip follows may have left every log. */
	struct entry_facts facts = {
	    .call = c->id, .index = c->progress.index, .term = c->progress.term};

	entry_facts_read(&facts, w);
	return strip->kind == STRIP_COMPACT ? strip_misstates_compaction(strip, &facts, w)
					    : strip_understates(strip, &facts, w);
}

static void check_stages(struct session_check *s)
{
	const struct world *w = player_world(s->rig.p);
	const char *problem = sim_pending(w) ? NULL : final_strip_error(&s->rig.s.strip, w);

	if (problem)
		report(s, "the strip", problem);
}

static bool attaches_key(const struct world *w, const struct trace_record *r, uint64_t lease)
{
	const struct mvcc *store = &world_member(w, r->member)->store;
	uint64_t i =
	    mvcc_row_at_or_after(store, (struct revision){.main = r->apply.revision_after});

	return r->apply.revision_after > r->apply.revision_before && i < mvcc_row_count(store) &&
	       (uint64_t)row_lease(mvcc_row(store, i)) == lease;
}

static bool has_lease_changed(const struct step_facts *facts, uint64_t lease)
{
	const struct trace *trace = facts->after->trace;

	for (uint64_t i = facts->before->ntrace; i < trace->end; i++) {
		const struct trace_record *r = trace_get(trace, i);

		if (r->kind == TRACE_LEASE && (uint64_t)r->lease.id == lease)
			return true;
		if (r->kind == TRACE_APPLY && attaches_key(facts->after, r, lease))
			return true;
	}
	return false;
}

/* A request's strip is its own, and it fails exactly if the command does. */
static void check_strip(struct session_check *s, const char *command,
			const struct step_facts *facts)
{
	const struct strip *strip = &s->rig.s.strip;
	bool failed =
	    strip->current >= 0 && strip->stations[strip->current].state == STATION_FAILED;
	const char *expected = !strncmp(command, "put ", 4) || !strncmp(command, "del ", 4)
				   ? "WRITE"
			       : !strncmp(command, "get ", 4)  ? "READ"
			       : !strncmp(command, "lock ", 5) ? "LOCK"
							       : NULL;

	if (!expected || (strip->kind == STRIP_LEASE && strstr(command, "--lease")))
		return;
	if (strip->kind == STRIP_LEASE && has_lease_changed(facts, strip->id))
		return; /* a lease that changes during the command takes the strip */
	if (s->rig.s.touch.late_call && strip->id == s->rig.s.touch.late_call->id)
		return; /* a write that had timed out took effect during this command */
	if (!strstr(strip->title, expected))
		report(s, strip->title, "is the strip of something else");
	else if (!strchr(command, '&') && failed != !strncmp(facts->output, "Error: ", 7))
		report(s, strip->title, "has the wrong outcome");
}

/* A lease that is said to hold the lock has the lock's oldest key. */
static void check_lock_rows(struct session_check *s, const char *name)
{
	const struct row *oldest = oldest_key_under(player_world(s->rig.p), name);
	char role[16], expected[64];

	snprintf(role, sizeof role, " holds %s ", name);
	snprintf(expected, sizeof expected, " lease %llx ",
		 oldest ? (long long)row_lease(oldest) : 0);
	for (int y = s->rig.s.l.body[PANE_WATCH].y; y < s->rig.s.l.title[PANE_STORE]; y++) {
		const char *row = rig_row(&s->rig, y);

		totals.lock_rows += strstr(row, role) != NULL;
		if (strstr(row, role) && !strstr(row, expected))
			report(s, row, "names the wrong holder");
	}
}

/* The response's first line, and the row of a new revision. */
static bool shows_effect(const struct session_check *s, const struct step_facts *facts)
{
	const struct world *w = facts->after;
	int64_t revision = world_member(w, world_counters_member(w))->store.current_rev;
	char line[48], row[32];

	const char *text = facts->output;

	if (text[0] == 'r' &&
	    strspn(text + 1, "0123456789")) /* the pane names the command instead */
		text = strchr(text, ' ') + 1;
	snprintf(line, sizeof line, "%.*s", (int)strcspn(text, "\n"), text);
	snprintf(row, sizeof row, "(%lld,", (long long)revision);
	return rig_shows(&s->rig, line) &&
	       (strncmp(text, "OK\n", 3) != 0 || rig_shows(&s->rig, row));
}

static void check_results(struct session_check *s, const struct step_facts *facts)
{
	struct buf problems = {0};

	if (s->is_about_clients)
		rig_draw(&s->rig, 80, 24);
	results_check(&s->rig, facts, &totals.results, &problems);
	if (problems.n)
		report(s, "the results", problems.p);
	buf_free(&problems);
}

/* Only lessons have the CORRUPT alarm: see tests/README.md. */
static bool can_check_results(const struct session_check *s)
{
	return !alarms_have(&newest(player_world(s->rig.p))->alarms, ALARM_CORRUPT);
}

/* A jump may begin at a checkpoint, and so leave the trace without the older records that the checks search. */
static void complete_trace(struct player *p)
{
	struct player_position end = player_at(p);

	if (player_trace(p)->first == 0 || end.event)
		return; /* a rejected command leaves the player inside another, and is not checked */
	assert_true(player_seek(p, (struct player_position){0}));
	while (player_at(p).input < end.input)
		assert_true(player_step_command(p));
}

/* STORY tells the failure of the last command's own request apart from those of earlier commands. */
static bool has_own_failure(const struct session_check *s)
{
	const struct call *own =
	    account_request(&player_shell(s->rig.p)->account, player_world(s->rig.p));

	return own && own->response && own->response->error;
}

static void type_and_check(struct session_check *s, const char *command)
{
	struct shell *before = shell_copy(player_mutable_shell(s->rig.p));
	bool is_inside = shell_busy(before); /* then the branch replays up to about that event */
	struct command_line line = {0};
	struct buf out = {0}, err = {0};

	assert_true(command_line_read(&line, bytes_of(command), &err));
	assert_int_equal(player_line(s->rig.p, &line, &out, &err), SHELL_OK);
	if (!s->is_in_lesson)
		complete_trace(s->rig.p);
	const struct command_start *start = &player_shell(s->rig.p)->account.command.start;
	struct step_facts facts = {.before = before->w,
				   .after = player_world(s->rig.p),
				   .output = buf_str(&out),
				   .compact_rev = newest(player_world(s->rig.p))->store.compact_rev,
				   .command = start->number,
				   .omits_one_result = start->watcher || has_own_failure(s)};

	/* Leaving the middle of a command adds inputs, even if the typed one is then rejected. */
	if (player_shell(s->rig.p)->commands != before->commands &&
	    (!is_inside || start->row == line.row)) {
		buf_printf(&s->typed, "; %s", command);
		rig_draw(&s->rig, COLUMNS, ROWS);
		check_texts(s, command, is_inside ? NULL : &facts);

		check_strip(s, command, &facts);
		check_stages(s);
		check_lock_rows(s, "m");
		check_lock_rows(s, "n");
		totals.hidden += !shows_effect(s, &facts);
		totals.screens++;
		if (!is_inside && can_check_results(s))
			check_results(s, &facts);
		check_past_claims(s, &facts);
	}
	shell_free(before);
	command_line_free(&line);
	buf_free(&out);
	buf_free(&err);
}

/* After a jump, `why` may tell the cause of an error whose command has not been checked. */
static void skip_earlier_causes(struct session_check *s)
{
	struct buf why = {0};

	story_put_why(&why, player_mutable_shell(s->rig.p));
	for (struct why_reader r = {.rest = buf_bytes(&why)}; why_read_line(&r);)
		is_repeated(s, &r);
	buf_free(&why);
}

/* To one of the first events of the last command. */
static void step_back(struct session_check *s)
{
	struct player_position at = player_at(s->rig.p);

	if (at.input < 2 ||
	    !player_seek(s->rig.p, (struct player_position){at.input - 1, draw(s, 4) - 1}))
		return;
	at = player_at(s->rig.p);
	buf_printf(&s->typed, "; goto %zu.%llu", at.input, (unsigned long long)at.event);
	if (!at.event)
		skip_earlier_causes(s);
}

static void session_check_free(struct session_check *s)
{
	vec_free(&s->past);
	rig_close(&s->rig);
	buf_free(&s->typed);
	buf_free(&s->causes);
}

static void run_session(unsigned long seed, bool is_about_clients)
{
	static const unsigned sizes[] = {3, 3, 5, 3, 1};
	unsigned members = sizes[seed % 5];
	struct session_check s = {
	    .has_all_faults = seed % 2, .is_about_clients = is_about_clients, .cause_ms = ANY_TIME};
	const char *version = versions[seed / 2 % 2];
	struct buf command = {0};

	s.prng = (struct prng){seed};
	rig_open_bare(&s.rig, members);
	assert_int_equal(player_set_up(s.rig.p, bytes_of(version), &command), SHELL_OK);
	player_reset_stepping(s.rig.p, true);
	buf_printf(&s.typed, "seed %lu: new --members=%u; %s", seed, members, version);
	for (int i = 0; i < COMMANDS; i++) {
		if (draw(&s, 16) == 1)
			step_back(&s);
		buf_clear(&command);
		put_random_command(&s, &command);
		type_and_check(&s, buf_str(&command));
	}
	session_check_free(&s);
	buf_free(&command);
}

static void every_statement_agrees_with_the_members(void **)
{
	for (unsigned long seed = 1; seed <= SESSIONS; seed++)
		run_session(seed, false);
	print_message("%u screens, %u sentences, %u pieces of advice, %u failures, %u wrong, "
		      "%u screens hide the effect\n",
		      totals.screens, totals.sentences, totals.advice, totals.failures,
		      totals.wrong, totals.hidden);
	assert_int_equal(totals.wrong, 0);
	assert_true(totals.sentences > totals.screens && totals.unchecked * 2 < totals.sentences);
	assert_true(totals.lock_rows > 0 && totals.advice > 0 && totals.failures > 0 &&
		    totals.losses > 0);
	assert_true(totals.hidden * 50 < totals.screens);
}

/* This is explained wrongly while a lesson holds a command: see tests/README.md. */
static bool races_held_command(const struct session_check *s, struct bytes command)
{
	return player_shell(s->rig.p)->held && bytes_is(command, "endpoint status");
}

/* `lesson` is as for rig_open_demo. */
static void run_detour(int lesson, size_t step, unsigned long seed)
{
	enum { DETOUR_COMMANDS = 3 };
	struct session_check s = {
	    .prng = {seed}, .has_all_faults = seed % 2, .is_in_lesson = true, .cause_ms = ANY_TIME};
	struct buf command = {0};

	rig_open_demo_at(&s.rig, lesson, step);
	skip_earlier_causes(&s);
	buf_printf(&s.typed, "demo %s%d; goto %zu", lesson < 0 ? "i" : "", abs(lesson), step);
	for (int i = 0; i < DETOUR_COMMANDS; i++) {
		buf_clear(&command);
		put_random_command(&s, &command);
		if (!races_held_command(&s, buf_bytes(&command)))
			type_and_check(&s, buf_str(&command));
	}
	session_check_free(&s);
	buf_free(&command);
}

/* tests/README.md says why the checks do not hold in the others. */
static bool can_check_lesson(int lesson, const char *script)
{
	return !strstr(script, "\nkube ") && lesson != 17 && lesson != 22 && lesson != -17;
}

static void run_detours(int lesson)
{
	enum { DETOURS_PER_STEP = 6, SEEDS_PER_LESSON = 1000 };
	unsigned long seed = (2UL * (unsigned)abs(lesson) + (lesson < 0)) * SEEDS_PER_LESSON;
	struct rig rig;

	rig_open_demo(&rig, lesson);
	if (can_check_lesson(lesson, buf_str(&rig.text)))
		for (size_t step = 0; step <= player_steps(rig.p); step++)
			for (int i = 0; i < DETOURS_PER_STEP; i++)
				run_detour(lesson, step, seed++);
	rig_close(&rig);
}

static void slow_side_questions_in_lessons_get_true_answers(void **)
{
	glob_t scripts;

	memset(&totals, 0, sizeof totals);
	assert_int_equal(glob("demos/[0-9]*.scope", 0, NULL, &scripts), 0);
	assert_int_equal(glob("demos/incidents/[0-9]*.scope", GLOB_APPEND, NULL, &scripts), 0);
	for (size_t i = 0; i < scripts.gl_pathc; i++) {
		const char *path = scripts.gl_pathv[i];
		int number = (int)strtol(strrchr(path, '/') + 1, NULL, 10);

		run_detours(strstr(path, "/incidents/") ? -number : number);
	}
	globfree(&scripts);
	print_message("%u screens, %u sentences, %u without a check, %u wrong\n", totals.screens,
		      totals.sentences, totals.unchecked, totals.wrong);
	assert_int_equal(totals.wrong, 0);
	assert_true(totals.unchecked * 2 < totals.sentences);
}

/* STORY or `why` must have the sentence. */
static void assert_is_told(struct rig *rig, const char *sentence)
{
	struct buf story = {0};

	rig_draw(rig, COLUMNS, ROWS);
	commentary_put(&rig->s, &story);
	story_put_why(&story, player_mutable_shell(rig->p));
	assert_contains(buf_str(&story), sentence);
	buf_free(&story);
}

#define STOPPED(write) "stepping on; " write "; stepping off"

static void a_command_is_explained_by_the_state_in_which_it_was_served(void **)
{
	static const char created[] = "\"k\" was created at revision 2, after 1",
			  reached[] = "The store was at revision 1 when it rejected the request",
			  granted[] = "The lease exists, but was missing";
	static const struct {
		const char *before, *command, *sentence;
	} cases[] = {
	    {STOPPED("put k a"), "get k --consistency=s", created},
	    {STOPPED("put k a --endpoints=S2"), "del k", created},
	    {STOPPED("put k a --endpoints=S2"), "del k --prefix", created},
	    {"partition S3; put k a; " STOPPED("put k b"), "get k --consistency=s --endpoints=S3",
	     "\"k\" was last written at revision 3"},
	    {"partition S3; put k a; " STOPPED("del k"), "get k --consistency=s --endpoints=S3",
	     "\"k\" was deleted at revision 3"},
	    {STOPPED("put k a"), "get k --consistency=s --rev=2", reached},
	    {STOPPED("put k a --endpoints=S2"), "txn then 'get k --rev=2'", reached},
	    {STOPPED("put k a --endpoints=S2"), "compact 2", reached},
	    {STOPPED("lease grant 9; step 2"), "lease timetolive 1", "did not have lease 1 yet"},
	    {STOPPED("lease grant 9; step 2"), "lease timetolive 2", "The leader has no lease 2"},
	    {STOPPED("lease grant 9; step 2"), "lease keep-alive 1 --once", granted},
	    {STOPPED("lease grant 9 --endpoints=S2"), "put k a --lease=1", granted},
	    {"set leader-send after-fsync; disk S1 --delay=60ms; net S1 --delay=5ms; "
	     "put k a &; wait 0.02; put j b &; wait 0.07",
	     "get k --consistency=s", "is committed, but no member has applied it yet"},
	    {"lease grant 3; put c v --lease=1; kill S1 S2 S3 --at=apply; wait 7; restart S1 S2 S3",
	     "get c", "was deleted with its lease"},
	    {"lease grant 3; put c v --lease=1; kill S1 S2 S3 --at=apply; wait 7; restart S1 S2 S3",
	     "del c", "was deleted with its lease"},
	    {"lease grant 50; lease grant 5; wait 6",
	     "txn then put a 1 --lease=1 put b 1 --lease=2", "Lease 2 expired"},
	    {"lease grant 50",
	     "txn if 'mod(\"a\") = \"9\"' then put a 1 --lease=1 else put b 1 --lease=7",
	     "No lease has the ID 7"},
	};

	totals.wrong = 0;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct session_check s = {.cause_ms = ANY_TIME};

		rig_open_bare(&s.rig, 3);
		rig_type(&s.rig, "set etcd 3.6");
		rig_type_each(&s.rig, cases[i].before);
		type_and_check(&s, cases[i].command);
		assert_is_told(&s.rig, cases[i].sentence);
		session_check_free(&s);
	}
	assert_int_equal(totals.wrong, 0);
}

static void a_lease_of_another_cluster_is_not_a_late_grant(void **)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type_each(
	    &rig,
	    "snapshot save b.db; kill S3; disk S3 --wipe; etcdutl snapshot restore b.db --name=S3 "
	    "--initial-cluster=S3=http://127.0.0.1:32380 "
	    "--initial-advertise-peer-urls=http://127.0.0.1:32380 --initial-cluster-token=r; start "
	    "S3; wait 3; lease grant 60 --endpoints=S3; lease timetolive 1 --endpoints=S1");
	assert_is_told(&rig, "The leader has no lease 1");
	rig_close(&rig);
}

static void every_result_of_a_client_or_lease_is_told(void **)
{
	const struct result_counts *seen = &totals.results;

	memset(&totals, 0, sizeof totals);
	for (unsigned long seed = 1; seed <= SESSIONS / 2; seed++)
		run_session(seed, true);
	print_message("%u failures, %u ended keep-alives, %u holders, %u cancellations, %u "
		      "expiries, %u unapplied expiries, %u times, %u wrong\n",
		      seen->failures, seen->keep_alives, seen->holders, seen->cancellations,
		      seen->expiries, seen->unapplied_expiries, seen->times, totals.wrong);
	assert_int_equal(totals.wrong, 0);
	assert_true(seen->failures && seen->keep_alives && seen->holders && seen->cancellations);
	assert_true(seen->expiries && seen->unapplied_expiries && seen->times);
}

/* A text names a fault by its command, or in the words of an obstacle. */
static const struct {
	const char *command, *words[4];
} single_faults[] = {
    {"kill S1", {"S1 was down", "S1 down", "S1, which was down"}},
    {"kill S1 --power", {"S1 had no power", "S1 down", "S1, which had no power"}},
    {"kill S1 --at=fsync", {"S1 exited", "S1 was down"}},
    {"pause S1", {"S1 was paused", "S1 paused", "S1, which was paused"}},
    {"partition S1", {"cut off", "was cut"}},
    {"cut client S1", {"was cut"}},
    {"disk S1 --delay=2s", {0}},
    {"disk S1 --delay=6s", {0}},
    {"disk S1 --full", {0}},
    {"net S1 --loss=90%", {0}},
    {"net S1 --delay=3s", {0}},
    {"net client --delay=6s", {0}},
};

static bool names_fault(const char *text, size_t fault)
{
	const char *in_force = strstr(text, "In force: `");

	for (const char *const *words = single_faults[fault].words; *words; words++)
		if (strstr(text, *words))
			return true;
	return in_force && strstr(in_force, single_faults[fault].command);
}

/* Returns whether the command failed. */
static bool check_single_fault(unsigned members, size_t fault, const char *command)
{
	struct buf story = {0}, why = {0};
	struct rig rig;

	rig_open_bare(&rig, members);
	rig_type(&rig, "set patience 10");
	rig_type(&rig, single_faults[fault].command);
	rig_type(&rig, command);
	bool has_failed = player_shell(rig.p)->exit_status;

	rig_draw(&rig, COLUMNS, ROWS);
	commentary_put(&rig.s, &story);
	story_put_why(&why, player_mutable_shell(rig.p));
	if (has_failed && !(names_fault(story.p, fault) && names_fault(why.p, fault)))
		fail_msg("%u members; %s; %s\n%s\n%s", members, single_faults[fault].command,
			 command, story.p, why.p);
	rig_close(&rig);
	buf_free(&story);
	buf_free(&why);
	return has_failed;
}

static void a_failure_names_the_only_fault(void **)
{
	static const char *const commands[] = {
	    "put a 1",	       "put a 1 --endpoints=S1", "get a --endpoints=S1",
	    "lease grant 5",   "watch a --endpoints=S1", "endpoint health --cluster",
	    "lock m -- get a", "defrag --cluster",	 "endpoint hashkv --cluster"};
	unsigned failures = 0;

	for (unsigned members = 1; members <= 5; members += 2)
		for (size_t fault = 0; fault < sizeof single_faults / sizeof *single_faults;
		     fault++)
			for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
				failures += check_single_fault(members, fault, commands[i]);
	print_message("%u failures name their fault\n", failures);
	assert_true(failures > 100);
}

static void check_loss(const char *version, const char *fault, const char *command,
		       unsigned *losses)
{
	struct buf why = {0};
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type(&rig, version);
	rig_type(&rig, fault);
	rig_type(&rig, command);
	struct shell *sh = player_mutable_shell(rig.p);

	story_put_why(&why, sh);
	if (story_lost_write_returns(sh, buf_bytes(&why), sh->explanation.call, losses))
		fail_msg("%s; %s; %s: the repair commits the write\n%s", version, fault, command,
			 why.p);
	rig_close(&rig);
	buf_free(&why);
}

static void a_write_that_is_told_as_lost_stays_lost(void **)
{
	static const char *const writes[] = {"put a 1 --endpoints=S1", "put a 1 --endpoints=S2",
					     "lease grant 60 --endpoints=S2 --command-timeout=10s"};
	unsigned losses = 0;

	for (size_t v = 0; v < sizeof versions / sizeof *versions; v++)
		for (size_t i = 0; i < sizeof single_faults / sizeof *single_faults; i++)
			for (size_t k = 0; k < sizeof writes / sizeof *writes; k++)
				check_loss(versions[v], single_faults[i].command, writes[k],
					   &losses);
	assert_true(losses > 0);
}

/* What the members have shown of one request, whether it is a write or not. */
struct request_facts {
	struct entry_facts entry;
	struct read_facts read;
	unsigned strips; /* that were checked */
};

static bool is_strip_of_read(const struct strip *strip, const struct read_facts *f)
{
	if (strip->kind == STRIP_LEASE)
		return f->result != NULL;
	return strip->id == f->call &&
	       (strip->kind == STRIP_READ || !strcmp(strip->title, "LEASE"));
}

/* Returns NULL if the strip is right, or is not the request's. */
static const char *strip_error(const struct strip *strip, struct request_facts *f,
			       const struct world *w, bool is_at_end)
{
	const char *problem = NULL;

	if (is_strip_of_write(strip, w) && strip->id == f->entry.call) {
		f->strips++;
		problem = strip_overstates(strip, &f->entry, w);
		if (!problem && is_at_end)
			problem = strip_understates(strip, &f->entry, w);
	} else if (is_strip_of_read(strip, &f->read)) {
		f->strips++;
		problem = read_strip_overstates(strip, &f->read, w);
		if (!problem && is_at_end)
			problem = read_strip_understates(strip, &f->read, w);
	}
	return problem;
}

/* Follows the last command's request through every event.  Returns the number of strips checked. */
static unsigned follow_request(struct rig *rig, const char *session)
{
	struct player_position end = player_at(rig->p);
	struct request_facts facts = {0};
	const char *problem = NULL;

	assert_true(player_back_command(rig->p));
	facts.entry.call = facts.read.call = player_world(rig->p)->next_call;
	read_facts_read(&facts.read, player_world(rig->p));
	for (bool is_at_end = false; !is_at_end && !problem;) {
		is_at_end = !player_step_event(rig->p) || player_at(rig->p).input >= end.input;
		const struct world *w = player_world(rig->p);

		entry_facts_read(&facts.entry, w);
		read_facts_read(&facts.read, w);
		scene_init(&rig->s, rig->p, &rig->v, NULL);
		problem = strip_error(&rig->s.strip, &facts, w, is_at_end);
	}
	if (problem)
		print_message("%s: the strip %s\n", session, problem);
	totals.wrong += problem != NULL;
	return facts.strips;
}

static unsigned check_write_under_fault(unsigned members, const char *faults, const char *command)
{
	struct buf session = {0};
	struct rig rig;

	rig_open_bare(&rig, members);
	rig_type(&rig, "watch a");
	rig_type_each(&rig, faults);
	rig_type(&rig, command);
	buf_printf(&session, "%u members; %s; %s", members, faults, command);
	unsigned checked = follow_request(&rig, buf_str(&session));

	rig_close(&rig);
	buf_free(&session);
	return checked;
}

static void every_stage_of_a_write_agrees_with_the_logs_and_disks(void **)
{
	static const char *const faults_of_one[] = {
	    "kill S1 --at=append",
	    "kill S1 --at=fsync",
	    "kill S1 --at=commit",
	    "kill S1 --at=apply",
	    "kill S1 --at=reply",
	    "kill S1 --power --at=fsync",
	    "disk S1 --delay=6s",
	    "kill S1 --power --at=apply",
	    "cut S1 client --oneway",
	    "disk S1 --full",
	    "net client --delay=3s",
	    "clock S1 --skew=2x",
	    "put a 0; disk S1 --flip=db; kill S1 --at=reply"};
	static const char *const faults_of_several[] = {
	    "kill S1 --at=send",
	    "kill S1",
	    "kill S2 S3",
	    "kill S2 --at=apply",
	    "kill S1 --term",
	    "pause S1",
	    "pause S2 S3",
	    "partition S1",
	    "partition S1,S2",
	    "cut S1 S2 --oneway",
	    "cut S2 S1 --oneway",
	    "cut S2 S1 --oneway; cut S3 S1 --oneway",
	    "disk S2 S3 --delay=6s",
	    "net S1 --loss=70%",
	    "net S1 --delay=3s",
	    "net --duplicate=100%",
	    "timeout S2",
	    "partition S1; put a 0 --endpoints=S1; heal",
	    "kill S2 S3; disk S1 --delay=2s; put a 0 &"};
	unsigned checked = 0;

	totals.wrong = 0;
	for (size_t i = 0; i < sizeof faults_of_one / sizeof *faults_of_one; i++) {
		checked += check_write_under_fault(1, faults_of_one[i], "put a 1");
		checked += check_write_under_fault(3, faults_of_one[i], "put a 1");
		checked += check_write_under_fault(3, faults_of_one[i], "put a 1 --endpoints=S2");
	}
	for (size_t i = 0; i < sizeof faults_of_several / sizeof *faults_of_several; i++) {
		checked +=
		    check_write_under_fault(3, faults_of_several[i], "put a 1 --endpoints=S2");
		checked += check_write_under_fault(i % 2 ? 3 : 5, faults_of_several[i], "put a 1");
	}
	print_message("%u strips\n", checked);
	assert_int_equal(totals.wrong, 0);
	assert_true(checked > 1000);
}

static unsigned check_read_under_fault(unsigned members, const char *faults, const char *command)
{
	struct buf session = {0};
	struct rig rig;

	rig_open_bare(&rig, members);
	rig_type_each(&rig, "set patience 6; put a 1; lease grant 60; wait 100ms");
	rig_type_each(&rig, faults);
	rig_type(&rig, command);
	buf_printf(&session, "%u members; %s; %s", members, faults, command);
	unsigned checked = follow_request(&rig, buf_str(&session));

	rig_close(&rig);
	buf_free(&session);
	return checked;
}

static void every_stage_of_a_read_or_lease_request_agrees_with_the_members(void **)
{
	static const char *const commands[] = {"get a --endpoints=S1",
					       "get a --endpoints=S2",
					       "get b --endpoints=S2 --consistency=s",
					       "lease keep-alive 1 --once --endpoints=S1",
					       "lease keep-alive 1 --once --endpoints=S2",
					       "lease timetolive 1 --endpoints=S2"};
	static const struct {
		unsigned members;
		const char *faults;
	} cases[] = {
	    {3, ""},
	    {3, "kill S1 --at=reply; kill S2 --at=reply"},
	    {3, "cut S1 client --oneway; cut S2 client --oneway"},
	    {3, "net client --delay=3s"},
	    {3, "kill S1"},
	    {3, "pause S1"},
	    {3, "partition S1"},
	    {3, "partition S2"},
	    {3, "cut S1 S2 --oneway"},
	    {3, "cut S2 S1 --oneway"},
	    {3, "net S2 --delay=3s"},
	    {3, "net S1 --loss=70%"},
	    {3, "disk S2 --delay=9s; put a 2"},
	    {3, "disk S1 --delay=9s; put a 2 &"},
	    {3, "net --delay=300ms; get a &; wait 400ms"},
	    {3, "net --delay=300ms; get a --endpoints=S2 &; put a 2 &; wait 400ms"},
	    {3, "partition S2; put a 2; heal; net S2 --delay=100ms"},
	    {3, "member add S4 --learner --peer-urls=http://127.0.0.1:42380; start S4; wait 1; "
		"kill S3; net S2 --delay=200ms"},
	    {5, "partition S1,S2"},
	    {5, "kill S4 S5; net S3 --delay=400ms"},
	    {5, "net --duplicate=100%"},
	};
	unsigned checked = 0;

	totals.wrong = 0;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		for (size_t k = 0; k < sizeof commands / sizeof *commands; k++)
			checked +=
			    check_read_under_fault(cases[i].members, cases[i].faults, commands[k]);
	checked += check_read_under_fault(1, "", "get a");
	checked += check_read_under_fault(1, "kill S1 --at=reply", "get a");
	print_message("%u strips\n", checked);
	assert_int_equal(totals.wrong, 0);
	assert_true(checked > 1000);
}

static void a_failed_compaction_shows_what_the_store_did(void **)
{
	static const char *const sessions_with_compaction[] = {
	    "kill S1 --at=apply; compact 3",
	    "kill S1 --at=apply; compact 3 --physical",
	    "kill S1 --at=apply; compact 9",
	    "kill S1 --at=apply; compact 9 --physical",
	    "kill S1 --at=apply; compact 3; compact 3",
	    "compact 3; kill S1 --at=reply; compact 3",
	    "compact 3; cut S1 client --oneway; compact 3 --physical",
	    "cut S1 client --oneway; compact 3 --endpoints=S2 &; compact 3",
	    "compact 3; compact 3 --physical"};

	totals.wrong = 0;
	for (size_t i = 0; i < sizeof sessions_with_compaction / sizeof(char *); i++) {
		struct rig rig;

		rig_open_bare(&rig, 3);
		rig_type_each(&rig, "put a 1; put a 2");
		rig_type_each(&rig, sessions_with_compaction[i]);
		rig_draw(&rig, COLUMNS, ROWS);
		const char *problem = final_strip_error(&rig.s.strip, player_world(rig.p));

		assert_int_equal(rig.s.strip.kind, STRIP_COMPACT);
		if (problem)
			print_message("%s: the strip %s\n", sessions_with_compaction[i], problem);
		totals.wrong += problem != NULL;
		rig_close(&rig);
	}
	assert_int_equal(totals.wrong, 0);
}

static void a_failure_is_told_with_the_members_involved(void **)
{
	static const struct {
		const char *commands, *asks, *story[3];
	} cases[] = {
	    {"kill S2; defrag --cluster",
	     "asks S2",
	     {"S2 was down", "S1 and S3 were defragmented"}},
	    {"kill S2; endpoint hashkv --cluster", "asks S2", {"S2 was down"}},
	    {"kill S2; endpoint health --cluster", "asks S2", {"S2 was down"}},
	    {"kill S2; pause S3; defrag --endpoints=S1,S2,S3",
	     "asks S3",
	     {"S2 was down", "S3 was paused", "S1 was defragmented"}},
	    {"kill S2; pause S3; endpoint status --endpoints=S1,S2,S3",
	     "asks S3",
	     {"S2 was down", "S3 was paused"}},
	    {"cut S2 S1 --oneway; cut S3 S1 --oneway; put k a",
	     "asks S1",
	     {"by S2, a later leader"}},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf story = {0}, why = {0};
		struct rig rig;

		rig_open_bare(&rig, 3);
		rig_type_each(&rig, cases[i].commands);
		rig_draw(&rig, COLUMNS, ROWS);
		commentary_put(&rig.s, &story);
		story_put_why(&why, player_mutable_shell(rig.p));
		if (!rig_shows(&rig, cases[i].asks))
			fail_msg("%s: CLIENT lacks \"%s\"", cases[i].commands, cases[i].asks);
		for (size_t k = 0; k < 3 && cases[i].story[k]; k++)
			if (!strstr(story.p, cases[i].story[k]) ||
			    !strstr(why.p, cases[i].story[k]))
				fail_msg("%s:\n%s\n%s", cases[i].commands, story.p, why.p);
		rig_close(&rig);
		buf_free(&story);
		buf_free(&why);
	}
}

static void the_timeline_tells_an_alarm_from_the_rejected_put(void **)
{
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type_each(&rig, "set quota-backend-bytes 20000; put a 1");
	rig_draw(&rig, 2 * COLUMNS, 2 * ROWS);
	assert_true(rig_shows(&rig, "apply 2: alarm"));
	rig_close(&rig);
}

static void a_waiters_watcher_is_named_by_its_command(void **)
{
	static const struct {
		const char *command, *story;
	} steps[] = {
	    {"drop r2", "r2's watcher is disconnected"},
	    {"resume r2", "r2's watcher watches \"L/1\" on S1"},
	    {"stall r2", "r2's watcher does not read its stream"},
	    {"interrupt r1", "`resume r2` lets it read"},
	    {"stall r2 --off", "no longer waits"},
	};
	struct buf story = {0};
	struct rig rig;

	rig_open_bare(&rig, 3);
	rig_type(&rig, "lock L &");
	rig_type(&rig, "lock L &");
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		rig_type(&rig, steps[i].command);
		rig_draw(&rig, COLUMNS, ROWS);
		buf_clear(&story);
		commentary_put(&rig.s, &story);
		if (!strstr(buf_str(&story), steps[i].story))
			fail_msg("%s: %s", steps[i].command, buf_str(&story));
	}
	rig_close(&rig);
	buf_free(&story);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_statement_agrees_with_the_members),
	    cmocka_unit_test(every_result_of_a_client_or_lease_is_told),
	    cmocka_unit_test(slow_side_questions_in_lessons_get_true_answers),
	    cmocka_unit_test(a_command_is_explained_by_the_state_in_which_it_was_served),
	    cmocka_unit_test(a_lease_of_another_cluster_is_not_a_late_grant),
	    cmocka_unit_test(a_failure_names_the_only_fault),
	    cmocka_unit_test(a_write_that_is_told_as_lost_stays_lost),
	    cmocka_unit_test(every_stage_of_a_write_agrees_with_the_logs_and_disks),
	    cmocka_unit_test(every_stage_of_a_read_or_lease_request_agrees_with_the_members),
	    cmocka_unit_test(a_failed_compaction_shows_what_the_store_did),
	    cmocka_unit_test(a_failure_is_told_with_the_members_involved),
	    cmocka_unit_test(the_timeline_tells_an_alarm_from_the_rejected_put),
	    cmocka_unit_test(a_waiters_watcher_is_named_by_its_command)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
