/* The catalogue of known errors.  The rows are in errors/ (etcd) and ecosystem/ (other programs).
 *
 * A row claims only what its patterns prove, and marks likely causes as such.  Advice must work during
 * the outage that it explains, on etcd 3.4 to 3.6.  A row whose repair can lose data names a topic
 * (topic.h), whose risk is printed before the fix.
 */
#ifndef EXPLAIN_ERRORS_H
#define EXPLAIN_ERRORS_H

#include <stddef.h>

#include "explain/topic.h"

enum { ERROR_LITERAL_MIN = 6, ERROR_COMMANDS = 4, ERROR_DEMOS = 2 };

/* Of several errors in one line, the highest rank explains it; then the longest pattern. */
enum error_rank {
	RANK_STEP = -2, /* names only the step of a program that failed */
	RANK_WRAPPER,	/* reports that something failed, followed by the reason */
	RANK_ORDINARY,
	RANK_ROOT_CAUSE
};

enum error_severity { SEVERITY_HARMLESS = -2, SEVERITY_WARNING, SEVERITY_ERROR, SEVERITY_FATAL };

struct known_error {
	const char *title; /* NULL: the first pattern, which then has no alternatives */
	/* Case-insensitive.  <name> matches any text, including none; <~> at most 40 bytes without
	 * ": "; <^> and <$> the start and end of the line; {a|b} either alternative (not nested).
	 * One literal part must have at least ERROR_LITERAL_MIN bytes.  Rows that are harmless or
	 * have a topic match only whole words.  After a single word, such as a program's name,
	 * <text> skips words without explaining them. */
	const char *const *patterns; /* PATTERNS(...) */
	const char *unless;	/* lower-case texts that rule the row out, as "a|b"; may be NULL */
	const char *cleared_by; /* text of a log line that reports recovery; may be NULL */
	const char *cause;
	const char *commands[ERROR_COMMANDS]; /* read-only; the first tells the causes apart */
	const char *fix;   /* NULL for other programs, unless it was tried on them */
	const char *avoid; /* may be NULL */
	enum topic topic;
	enum error_rank rank;
	enum error_severity severity;
	bool is_generic; /* any program may print it, so the line must also mention etcd */
	/* The row is true of any program.  It explains a single line that does not mention etcd,
	 * but for a log line with a time it is treated as generic. */
	bool is_universal;
	bool is_neutral;    /* a wrapper that does not change the meaning of the error in it */
	bool needs_context; /* what wraps it may change the cause, although only etcd gives it */
	bool is_symptom;    /* it reports that the other side has failed, whose error says why */
	unsigned char demos[ERROR_DEMOS];
};

#define PATTERNS(...) ((const char *const[]){__VA_ARGS__, NULL})

#define FAILED_TO "{failed to|fail to|unable to|could not|couldn't|cannot|can't|can not}"

/* Endpoints are listed, because --cluster needs a quorum since 3.5. */
#define CHECK_STATUS "etcdctl --endpoints=A,B,C endpoint status -w table"
#define CHECK_HEALTH "etcdctl --endpoints=A,B,C endpoint health"
#define CHECK_MEMBERS "etcdctl --endpoints=A,B,C member list -w table"
#define CHECK_STORED_MEMBERS "etcdscope open DATA_DIR member list  # otherwise, on an old member"
#define CHECK_LEADER "curl -s A/metrics | grep etcd_server_has_leader  # on each member"
#define CHECK_DATA_DIR "etcdscope open DATA_DIR verify"
#define CHECK_DISK "curl -s A/metrics | grep etcd_disk_wal_fsync_duration  # below 10 ms"
#define CHECK_CERTIFICATE "openssl x509 -in CERTIFICATE -noout -text"

/* Titles that other rows and the report of a log refer to. */
#define NO_LEADER "etcdserver: no leader"
#define WAL_NOT_FOUND "a WAL file or its snapshot was not found"
#define SEE_NO_LEADER "see `etcdscope why '" NO_LEADER "'`"
/* For a row that names no topic, because a lost member is only one of its causes. */
#define SEE_REPLACE "see `etcdscope why replace-member`"

/* Ends the fix for a member whose data is lost.  Its log cannot show that replacing it is safe. */
#define KEEP_FILES                                                                                 \
	"keep all remaining files: the repair depends on what other members and backups have."

/* Such members give the same timeouts as a broken network. */
#define MAY_HAVE_SPLIT                                                                             \
	"Members may also have restarted empty, or belong to different clusters; "                 \
	"`etcdscope open PATH... compare` shows that."

/* A read before the retry is not enough, because the first attempt can be applied after both. */
#define SAFE_RETRY                                                                                 \
	"Retry a write only if every attempt, including the first, compares mod_revision."

/* For `unless`: other programs that use etcd's Raft library or a port of it. */
#define OTHER_RAFT_USERS "raft.rs|cockroach|module=raft|swarmkit|dgraph|orderer.consensus"

struct error_table {
	const struct known_error *rows;
	size_t n;
	const char *check; /* for the rows without a command; may be NULL */
};

/* Each list ends with NULL, and is in tables.c of its directory. */
extern const struct error_table *const etcd_error_tables[], *const ecosystem_error_tables[];

/* The rows of all tables, for i from 0; NULL after the last. */
const struct known_error *error_at(size_t i);

/* The one command that tells the causes of a row apart; NULL: there is none. */
const char *error_check(const struct known_error *e);
/* Returns the first row with exactly this title, or NULL. */
const struct known_error *error_find_title(struct bytes title);
/* The same for a row that must exist. */
const struct known_error *error_with_title(const char *title);

/* Do two rows give the same answer? */
bool error_is_same(const struct known_error *a, const struct known_error *b);
/* Is the row in errors/, and not true of other programs? */
bool error_is_etcds_own(const struct known_error *e);

static inline const char *error_title(const struct known_error *e)
{
	return e->title ? e->title : e->patterns[0];
}

#endif
