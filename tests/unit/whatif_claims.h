/* Judges what whatif says by replays.  A text is a sequence of phrases, and each phrase must have a form that says
 * when it is true. */
#ifndef TESTS_WHATIF_CLAIMS_H
#define TESTS_WHATIF_CLAIMS_H

#include <regex.h>

#include "whatif_replay.h"

/* --- what a replay shows (whatif_findings.c) */

/* Of one of whatif's commands. */
enum finding {
	SUCCEEDED = 1 << 0,
	FAILED = 1 << 1,
	RUNNING = 1 << 2,
	COMMITTED = 1 << 3, /* a member has applied its entry */
	PENDING = 1 << 4,   /* none has, but Raft allows that it will */
	STORED = 1 << 5,    /* the entry has changed the state, and no other has replaced it */
	UNSTORED = 1 << 6,
	LOST =
	    1
	    << 7, /* unstored, although the client asked for a change that it makes without a fault */
	STALE = 1 << 8, /* it has printed a value of "k" that was replaced before it began */
	COMPARED_FALSE = 1 << 9,
	HOLDS = 1 << 10,
	LOST_LOCK = 1 << 11
};

enum { FINDING_BITS = 16 };
#define SECOND(findings) ((uint32_t)(findings) << FINDING_BITS)

enum watcher_finding { GOT_ALL, GOT_FIRST_ONES, GOT_GAP, GOT_MORE, GOT_CANCELED };

/* Those of the first command, and SECOND(those of the second). */
uint32_t findings_of(const struct replay *r, const struct replay *baseline);
/* Whether the client has printed the text. */
bool finding_printed(const struct replay_client *c, const char *text);
/* Appends what the client has read, in the words of a cell; nothing if it is no read. */
void finding_put_read(struct buf *out, const struct replay *r, const struct replay_client *c);
/* The name of the lock or election that the client has won; empty if it has won none. */
struct bytes finding_lock(const struct replay_client *c);
/* Whether the client still runs, and its key is the oldest of the lock that it has won. */
bool finding_holds(const struct replay *r, const struct replay_client *c);
/* The holders of locks among the commands of the set-up. */
size_t finding_other_holders(const struct replay *r);
/* The client with that name; fails the test if there is none. */
const struct replay_client *finding_client(const struct replay *r, const char *name);
/* Compares the events that a watcher has printed since the start with the changes of "k". */
enum watcher_finding finding_of_watcher(const struct replay *r, uint64_t watcher);

/* --- phrases (whatif_claims.c) */

struct replayed_table {
	const struct whatif *w;
	const struct replay *start;
	struct replay *baseline;
	VEC(struct replay *) replays;
};

enum { CLAIM_FIELDS = 10 };

struct claim {
	const struct replayed_table *table;
	const struct replay *r; /* for a conclusion, the baseline */
	size_t subject;		/* the command that the text is about */
	uint64_t event;		/* the latest that a story has told */
	size_t lease;		/* the next that a cell gives a time for */
	/* The groups of the phrase's pattern, from 1, as text and as numbers. */
	char field[CLAIM_FIELDS][REPLAY_TEXT];
	uint64_t n[CLAIM_FIELDS];
};

/* The masks are findings of the subject.  A form is true if all of its conditions are. */
struct form {
	const char *pattern;
	bool (*holds)(struct claim *c);
	uint32_t is, is_not; /* c->r has all of these, and none of those */
	uint32_t some[2];    /* for each mask, a replay of the table has all of it */
	uint32_t none[2];    /* no replay has */
	bool is_compiled;
	regex_t regex;
};

#define NUMBER "([0-9]+)"
#define CLOCK "([0-9.]+ s)"
#define CLIENT "(r[0-9]+|alice)"
#define LOCK "(the lock|the leadership)"
#define READ                                                                                       \
	"([0-9]+ keys?|no key|FAILURE|no lease|[0-9]+ s left|[0-9]+\\.\\.\\. of rev "              \
	"[0-9]+|[0-9]+)( at rev [0-9]+)?( \\(stale\\))?"
#define HOLDER CLIENT " holds " LOCK " \"([a-z]+)\""
#define HOLDERS HOLDER "( and " HOLDER ")?( \\(2 of " NUMBER " holders\\))?"

/* Fails the test unless each phrase of the text has one of the forms, and is true.  The first form that matches counts,
 * and the list ends with one that has no pattern. */
void claim_check_text(struct claim *c, struct form *forms, const char *text);
/* Whether a replay of the table has all the findings. */
bool claim_some(const struct claim *c, uint32_t findings);
/* Whether the text is that time, as whatif prints it. */
bool claim_is_time(const char *text, int64_t ms);

/* Conditions that cells, stories and conclusions share. */
bool claim_about_first(struct claim *c);
bool claim_about_second(struct claim *c);
bool claim_has_read(struct claim *c); /* READ */
bool claim_nobody_holds(struct claim *c);
/* HOLDER, and perhaps a second one and the number of all, as HOLDERS has them. */
bool claim_are_holders(struct claim *c);
bool claim_lease_lives(struct claim *c);	 /* its ID; at the end of the run */
bool claim_watcher_gets_more(struct claim *c);	 /* its number */
bool claim_watcher_is_canceled(struct claim *c); /* likewise */
bool claim_is_violation(struct claim *c);	 /* perhaps the invariant's name */

/* Check a run's cell, results and story, and the table's subject and conclusion (whatif_conclusions.c). */
void claim_check_run(const struct replayed_table *t, const struct replay *r,
		     const struct whatif_run *run);
void claim_check_conclusion(const struct replayed_table *t);

#endif
