#include "result_claims.h"

#include <ctype.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>

#include "claim.h"
#include "sim/cluster/client/obstacle.h"
#include "story_advice.h"
#include "tui/model/lease_life.h"
#include "tui/panes/story/commentary.h"

struct result_check {
	struct rig *rig;
	const struct step_facts *facts;
	struct result_counts *counts;
	struct buf story, why, *problems;
};

/* The visible rows of STORY, as one line. */
static void put_visible_story(struct buf *out, const struct rig *rig)
{
	struct rect body = rig->s.l.body[PANE_STORY];

	for (int y = body.y; y < body.y + body.h; y++) {
		for (const char *p = rig_row(rig, y); *p; p++)
			if (isascii(*p)) /* the frame is not */
				buf_putc(out, *p);
		while (out->n && out->p[out->n - 1] == ' ')
			out->p[--out->n] = 0;
	}
}

static bool matches(const struct buf *text, const char *pattern)
{
	regex_t compiled;

	assert_int_equal(regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB), 0);
	bool is_match = regexec(&compiled, buf_str(text), 0, NULL, 0) == 0;

	regfree(&compiled);
	return is_match;
}

/* Part of a sentence, which may have a time such as 2.5 s. */
#define WORDS "([^.]|\\.[0-9])*"
#define RESULT_VERB                                                                                \
	"(canceled|needed a compacted|failed|stopped renewing|got|became|passes to|taken "         \
	"by|finished|expired)"

/* Whether the pane omits text although each sentence that it shows is a result. */
static bool is_filled_by_results(const struct buf *story)
{
	return strstr(buf_str(story), " more (5 z)") &&
	       matches(story, "^(" WORDS " " RESULT_VERB WORDS "\\.)+" WORDS "$");
}

/* Reports a problem unless the text matches the regular expression, in which each @ stands for `name`. */
static void expect(struct result_check *c, const struct buf *text, const char *pattern,
		   const char *name)
{
	struct buf filled = {0};

	for (const char *p = pattern; *p; p++)
		if (*p == '@')
			buf_puts(&filled, name);
		else
			buf_putc(&filled, *p);
	if (!matches(text, filled.p))
		buf_printf(c->problems, "no /%s/ in: %s\n", filled.p, buf_str(text));
	buf_free(&filled);
}

/* The rest of a list of lease IDs or names.  A named client has its number in parentheses: "node-a (r5)". */
#define OTHERS "[)]?((,| and) ([rw]?[0-9a-f]+|[^ ]+ [(]r[0-9]+[)]))*"

/* ---- clients ---- */

static void check_output_line(struct result_check *c, const char *line)
{
	char name[16], text[128];

	if (sscanf(line, "%15[rw0-9]:%*1[ ]%127[^\n]", name, text) != 2)
		return;
	if (name[0] == 'r' && strtoull(name + 1, NULL, 10) >= c->facts->before->next_number)
		return; /* the command itself */
	if (strstr(text, "canceled: ") == text) {
		c->counts->cancellations++;
		expect(c, &c->story,
		       "(@" OTHERS "|[0-9] watchers) ((was|were) canceled|needed a compacted)",
		       name);
	} else if (strstr(text, "Error: ") == text) {
		c->counts->failures++;
		expect(c, &c->story, "(@" OTHERS "|[0-9] commands) failed", name);
	} else if (strstr(text, " expired or revoked.")) {
		c->counts->keep_alives++;
		expect(c, &c->story, "(@" OTHERS "|[0-9] commands) stopped renewing", name);
	} else if (name[0] == 'r' && text[1] == '/') {
		c->counts->holders++;
		expect(c, &c->story,
		       "(passes to|taken by) @ |(@" OTHERS "|[0-9] commands) (got|became) ", name);
	} else if (strcmp(text, "OK") == 0) {
		expect(c, &c->story, "(@" OTHERS "|[0-9] commands) finished", name);
	}
}

/* If `why` dates a cancellation, the trace has one of that watcher at that time. */
static void check_cancellation_time(struct result_check *c)
{
	const struct trace *trace = player_trace(c->rig->p);
	const char *subject = strstr(buf_str(&c->why), " s, w");
	unsigned long watcher = subject ? strtoul(subject + strlen(" s, w"), NULL, 10) : 0;

	for (uint64_t i = trace->end; watcher && i-- > trace->first;) {
		const struct trace_record *r = trace_get(trace, i);
		struct buf time = {0};

		if (r->kind != TRACE_WATCH || r->watch.news != WATCH_CANCELED ||
		    r->watch.watcher != watcher)
			continue;
		time_put_clock(&time, r->ms);
		expect(c, &c->why, "[Aa]t @, w", time.p);
		c->counts->times++;
		buf_free(&time);
		return;
	}
}

/* ---- leases ---- */

/* The first revoke of a granted lease that any member has applied; NULL if there is none. */
static const struct proposal *applied_revoke(const struct world *w, int64_t lease)
{
	bool is_granted = false;

	for (uint64_t i = 2; i <= newest(w)->applied; i++) {
		const struct entry *e = applied_entry(w, i);
		const struct request *req = e && e->payload ? e->payload->req : NULL;

		is_granted |= req && req->kind == REQ_LEASE_GRANT && req->grant.id == lease;
		if (is_granted && req && req->kind == REQ_LEASE_REVOKE && req->revoke.id == lease)
			return e->payload;
	}
	return NULL;
}

/* Appends the times after an event at which a member found the lease expired: "5 s|12 s". */
static void put_expiry_times(struct buf *out, const struct trace *trace, int64_t lease,
			     uint64_t event)
{
	for (uint64_t i = trace->end; i-- > trace->first && trace_get(trace, i)->event > event;) {
		const struct trace_record *r = trace_get(trace, i);

		if (r->kind == TRACE_LEASE && r->lease.news == LEASE_EXPIRED &&
		    r->lease.id == lease) {
			buf_puts(out, out->n ? "|" : "");
			time_put_clock(out, r->ms);
		}
	}
}

/* The text dates the end of the lease as the pane does.  It does so once, unless the result of an earlier
 * request repeats it. */
static void check_same_end(struct result_check *c, const struct buf *text, const char *id,
			   const char *status)
{
	char start[48];
	size_t length = (size_t)snprintf(start, sizeof start, "Lease %s expired at ", id);
	const char *first = strstr(buf_str(text), start);
	const char *time = status + strlen("EXPIRED at ");

	for (const char *told = first; told; told = strstr(told + 1, start))
		if (strncmp(told + length, time, strlen(time)) != 0 ||
		    (told != first && !oldest_ended_request(c->facts)))
			buf_printf(c->problems, "lease %s is %s, but: %s\n", id, status, text->p);
}

static void check_lease(struct result_check *c, int64_t lease)
{
	const struct proposal *revoke = applied_revoke(c->facts->after, lease);
	struct buf status = {0}, times = {0};
	struct lease_life life;
	char id[24];

	snprintf(id, sizeof id, "%llx", (long long)lease);
	lease_life_read(&life, c->rig->p, lease);
	lease_life_put_status(&status, &life);
	put_expiry_times(&times, player_trace(c->rig->p), lease,
			 revoke ? 0 : c->facts->before->events);
	if (revoke && revoke->call) {
		expect(c, &status, "^REVOKED at", "");
	} else if (revoke) {
		c->counts->expiries++;
		expect(c, &status, "^EXPIRED at (@)$", buf_str(&times));
		expect(c, &c->story, "(Leases?[0-9a-f, n]* @" OTHERS "|[0-9] leases) expired", id);
		check_same_end(c, &c->story, id, status.p);
		check_same_end(c, &c->why, id, status.p);
	} else if (times.n) {
		static const char told[] =
		    "(Leases?[0-9a-f, n]* @" OTHERS "|[0-9] leases) expired[^,]*, but";

		c->counts->unapplied_expiries++;
		expect(c, &c->story, told, id);
		expect(c, &c->why, told, id);
	}
	buf_free(&status);
	buf_free(&times);
}

void results_check(struct rig *rig, const struct step_facts *facts, struct result_counts *counts,
		   struct buf *problems)
{
	struct result_check c = {
	    .rig = rig, .facts = facts, .counts = counts, .problems = problems};

	put_visible_story(&c.story, rig);
	if (is_filled_by_results(&c.story)) {
		buf_clear(&c.story);
		commentary_put(&rig->s, &c.story);
	}
	story_put_why(&c.why, player_mutable_shell(rig->p));
	for (const char *line = facts->output, *end; (end = strchr(line, '\n')); line = end + 1)
		check_output_line(&c, line);
	check_cancellation_time(&c);
	for (int64_t lease = 1; lease < (int64_t)facts->after->next_lease; lease++)
		if (!applied_revoke(facts->before, lease))
			check_lease(&c, lease);
	buf_free(&c.story);
	buf_free(&c.why);
}
