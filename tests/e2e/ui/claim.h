/* What the checks of STORY's sentences share: a text that has matched a pattern, and the members' state. */
#ifndef TESTS_UI_CLAIM_H
#define TESTS_UI_CLAIM_H

#include <regex.h>
#include <stdlib.h>

#include "story_claims.h"

enum { CAPTURES = 8, CAPTURE_BYTES = 160 };

struct claim {
	const struct step_facts *f;
	const struct world *w; /* after the command */
	const char *sentence;
	char text[CAPTURES][CAPTURE_BYTES];
	int64_t n[CAPTURES]; /* the same as decimal numbers */
};

/* Parts of patterns. */
#define N "([0-9]+)"
#define ID "([0-9a-f]+)"
#define KEY "\"([^\"]*)\""
#define SECONDS "([0-9.]+) s"
#define LIST "([0-9a-f]+(, [0-9a-f]+)*( and [0-9a-f]+)?)" /* of lease IDs; three captures */

struct claim_row {
	const char *pattern; /* a regular expression, which must match from the start of a text */
	bool (*holds)(const struct claim *c);
};

/* Starts zeroed, and is never freed. */
struct compiled_pattern {
	regex_t regex;
	bool is_ready;
};

/* Returns whether the text begins with the pattern, and if so stores its captures in c.  Each pattern
 * needs its own `compiled`. */
bool claim_match(struct claim *c, const char *pattern, struct compiled_pattern *compiled,
		 const char *text);

/* Returns the first of n rows that matches c->sentence, as claim_match does; NULL if none does.
 * `compiled` has an element for each row. */
const struct claim_row *claim_find_row(struct claim *c, const struct claim_row *rows,
				       struct compiled_pattern *compiled, size_t n);

enum trace_span { IN_COMMAND, IN_SESSION };
typedef bool record_test(const struct claim *c, const struct trace_record *r);
/* Returns the newest trace record of that kind which passes the test; NULL if none does. */
const struct trace_record *claim_find_record(const struct claim *c, enum trace_span span,
					     enum trace_kind kind, record_test *test);
/* Returns whether the revision was created during the command, or a write's response reported it then. */
bool claim_revision_is_new(const struct claim *c, int64_t revision);
/* Returns whether `holds` is true of each lease in a capture of LIST. */
bool claim_each_lease(const struct claim *c, int capture,
		      bool (*holds)(const struct claim *c, int64_t lease));

/* Returns the oldest request that began before the command and ended during it, as f->before has it; NULL if
 * there is none. */
const struct call *oldest_ended_request(const struct step_facts *f);

/* Returns whether m takes the peer for a voter. */
bool is_voter_for(const struct member *m, const struct member *peer);
/* Counts the running voters that S(from) is connected to, itself included, among those that `view` knows. */
unsigned reached_in(const struct world *w, const struct member *view, unsigned from);
/* Does the same for the newest membership. */
unsigned reachable_voters(const struct world *w, unsigned from);
/* Returns the entry that the newest member has applied at an index; NULL if there is none.  If a snapshot
 * has trimmed the log, the entry comes from the trace. */
const struct entry *applied_entry(const struct world *w, uint64_t index);
/* Returns whether a member has applied an entry of the call with that ID. */
bool call_is_committed(const struct world *w, uint64_t call);

/* Returns the member that has applied the most entries. */
static inline const struct member *newest(const struct world *w)
{
	const struct member *best = world_member(w, 1);

	for (unsigned i = 2; i <= w->nmembers; i++)
		if (world_member(w, i)->applied > best->applied)
			best = world_member(w, i);
	return best;
}

/* An outdated leader may count other voters. */
static inline unsigned newest_quorum(const struct world *w)
{
	return server_conf(newest(w))->nvoters / 2U + 1;
}

static inline const struct member *member(const struct claim *c, int capture)
{
	return world_member(c->w, (unsigned)c->n[capture]);
}

static inline int64_t hex(const struct claim *c, int capture)
{
	return strtoll(c->text[capture], NULL, 16);
}

/* The text begins with a number of seconds. */
static inline int64_t milliseconds_of(const char *text)
{
	return (int64_t)(strtod(text, NULL) * 1000 + 0.5);
}

static inline int64_t milliseconds(const struct claim *c, int capture)
{
	return milliseconds_of(c->text[capture]);
}

static inline const struct lease *lease_in(const struct world *w, int64_t id)
{
	return lessor_find(&newest(w)->lessor, id);
}

#endif
