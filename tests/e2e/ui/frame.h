/* Checks a drawn frame of free play against the engine and the trace.
 *
 * A check reads cells, as a student does, and takes from the screen only the positions of panes and
 * columns, and which request CLIENT is about.  Keys and values must be short, and have no spaces.
 */
#ifndef TESTS_UI_FRAME_H
#define TESTS_UI_FRAME_H

#include "support.h"
#include "trace_facts.h"

/* The kinds of fact that are checked. */
/* clang-format off */
#define FRAME_CLAIMS(X) \
	X(ELECTION_STAGE) X(PRE_VOTE_TICK) X(VOTE_COUNT) X(GRANTED_PRE_VOTES) X(GRANTED_VOTES) \
	X(ELECTION_ACK_COUNT) X(FINISHED_ELECTION) \
	X(EXPIRY_STAGE) X(EXPIRY_ACK_COUNT) X(SNAPSHOT_STAGE) X(REPAIR_STAGE) \
	X(LEASE_STAGE) X(WATCH_STAGE) X(WATCH_START) X(WATCH_RESUME) X(WATCH_REJECTION) \
	X(ENTRY_COLUMN) X(REVISION_COLUMN) \
	X(WATCHER_PHASE) X(WATCHER_MEMBER) X(WATCHER_SEEN) X(WATCHER_BEHIND) X(WATCHER_NEEDS) \
	X(RECEIVED_EVENT) X(SEVERAL_EVENTS) X(MISSED_EVENT) X(EVENT_CAPTION) X(EVENT_SPAN) \
	X(LEASE_SECONDS) X(LEASE_GAUGE) X(LEASE_STOPPED) X(LEASE_END) \
	X(LEASE_KEYS) X(DELETED_KEYS) X(LEASE_DETAILS) X(LEASE_CHART) X(HIDDEN_WATCHERS_AND_LEASES) \
	X(STORE_TITLE) X(KEY_INDEX) X(REMOVED_REVISION) X(HIDDEN_KEYS) \
	X(BAR) X(OLD_BAR) X(SHARED_REVISION) X(TOMBSTONE) X(OLD_TOMBSTONE) \
	X(COMPACTION_LINE) X(COMPACTION_LABEL) X(ALL_COMPACTED) X(READ_POINTER) X(READ_LABEL) \
	X(TABLE_ROW) X(ROW_AS_LINE) X(ROW_NOTE) X(NAMED_HIDDEN_ROWS) X(COUNTED_HIDDEN_ROWS)

enum claim {
#define X(name) CLAIM_##name,
	FRAME_CLAIMS(X)
#undef X
	CLAIM_KINDS
};
/* clang-format on */

struct claim_uses {
	unsigned n[CLAIM_KINDS];
};

/* The picture that a rig has just drawn, and what is true at that stop. */
struct frame {
	const struct rig *rig;
	const struct world *w;
	const struct trace_facts *facts;
	struct claim_uses *uses;
	const char *session; /* its commands, for the message of a failure */
};

/* Each fails the test at the first false fact in its part of the screen. */
void frame_check_strip(const struct frame *f);
void frame_check_columns(const struct frame *f);
void frame_check_watchers(const struct frame *f);
void frame_check_leases(const struct frame *f);
void frame_check_store(const struct frame *f);
void frame_check_table(const struct frame *f);

/* Fails the test, and names them, if there are claims that no frame has made. */
void claims_assert_all_used(const struct claim_uses *uses);

/* ---- for the checks ---- */

/* Counts a use of the claim.  If the condition is false, prints the frame and fails the test. */
#define frame_expect(f, claim, condition)                                                          \
	frame_expect_at(f, CLAIM_##claim, condition, #condition, __FILE__, __LINE__)
void frame_expect_at(const struct frame *f, enum claim claim, bool holds, const char *condition,
		     const char *file, int line);

/* A row of a pane; x is counted from the pane's left edge. */
struct frame_row {
	const struct cell *cells;
	int columns;
};

struct frame_text {
	char s[1024];
};

struct frame_row frame_row(const struct frame *f, enum pane_number pane, int y);
/* Returns the text of the columns from .. to - 1, without spaces at its ends. */
struct frame_text row_text(struct frame_row row, int from, int to);
/* Returns the first column with that character; -1 if there is none. */
int row_find(struct frame_row row, uint32_t code);
struct frame_text text_format(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
bool text_begins(const char *text, const char *start);
/* Returns the decimal number after the first `label` in the text; -1 if there is none. */
int64_t number_after(const char *text, const char *label);
/* Returns how many items a pane says it leaves out, in its title or in a row that names them. */
int64_t frame_hidden_count(const struct frame *f, enum pane_number pane);

/* Returns the column at which a watcher's wire begins in a row of WATCH; -1 if the row has none. */
int frame_wire_x(const struct frame *f, struct frame_row row);

/* Returns the revision of the log column i; 0 if its entry has created none. */
int64_t frame_column_revision(const struct frame *f, int i);
/* Returns the column of a revision: -1 if it is older than all, and their number if it is newer. */
int frame_revision_column(const struct frame *f, int64_t revision);
/* Returns the store of the member that the title of MVCC STORE names. */
const struct mvcc *frame_store(const struct frame *f);
/* Returns true if the step has compacted a store, whose removed rows are then still drawn. */
bool frame_has_compaction(const struct frame *f);

#endif
