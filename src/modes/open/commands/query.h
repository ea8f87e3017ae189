/* A command of `open` while it runs, and the rows of all of them. */
#ifndef INSPECT_QUERY_H
#define INSPECT_QUERY_H

#include <inttypes.h>

#include "base/text.h"
#include "shell/interpreter/command.h"
#include "modes/open/commands/inspect.h"
#include "shell/output/report.h"
#include "commands/history/selection.h"

/* The entries after `after`, up to `last`; with last 0, none. */
struct entry_span {
	uint64_t after, last;
};

struct query {
	struct inspector *in;
	struct source *source; /* that is shown */
	struct index *index;   /* its own */
	struct store store;    /* the view of that index, after query_prepare */
	struct shell *shell;
	struct job job;
	struct parsed p;
	struct command_row row;	    /* by which p was parsed */
	struct selection narrowing; /* of a reader that `narrows` */
	bool json;
	struct heap *heap; /* lasts for the command, which may clear it */
	struct buf *out, *message;
	struct inspector_output output;
	struct entry_span used[SOURCES_MAX]; /* see query_use_entries */
	bool stopped;
	enum inspect_result result;
};

/* What is read before a command runs. */
enum needs { NEEDS_NOTHING, NEEDS_DATABASE, NEEDS_INDEX, NEEDS_LOG, NEEDS_ALL };

struct reader {
	const struct command_row
	    *etcdctl; /* the simulator's row of the command; NULL: `own` is it */
	struct command_row own;
	size_t least, most; /* arguments */
	enum needs needs;
	bool accepts_corruption; /* it succeeds although a source has lost data */
	bool prints_values;	 /* as a client would, so a wrong SHA-256 rejects it */
	bool narrows;		 /* it takes SELECTION_FLAGS besides those of etcdctl */
	void (*run)(struct query *q);
};

/* Each list ends with a reader that has no function. */
extern const struct reader key_readers[], kubectl_readers[], past_readers[], undelete_readers[],
    number_readers[], file_readers[], save_readers[], bucket_readers[], log_readers[],
    compare_readers[], place_readers[];

/* Is the first filter `auger decode`?  It has done its work when the answer is printed. */
static inline bool query_decodes(const struct query *q)
{
	return q->job.npipes && pipe_decodes(q->job.pipes);
}

/* inspector_run, for a line without a redirection. */
enum inspect_result query_run_line(struct inspector *in, struct bytes line,
				   struct inspector_output output, struct buf *message);

/* Ends the command with a message.  Returns false. */
bool query_refuse(struct query *q, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* A long command calls it between the parts of its output.  False: nobody wants more. */
bool query_goes_on(struct query *q);
/* Filters and hands over the rest. */
void query_flush(struct query *q);
/* Reads what is needed; false: it is not there, and the command is refused. */
bool query_prepare(struct query *q, enum needs needs);
/* The same as NEEDS_INDEX, for any source. */
bool query_read_store(struct query *q, size_t source);
/* inspector_store_with_wal; it also records the use of the WAL's entries. */
struct store query_store_with_wal(struct query *q, size_t source);

/* Records that the result depends on the requests of a source's entries after `after`, up to `last`. */
void query_use_entries(struct query *q, size_t source, uint64_t after, uint64_t last);
/* The same for the entries from which the source's store was replayed, if it was. */
void query_use_replayed(struct query *q, size_t source);
/* Appends a warning for each source that has undecodable entries among the used ones, and forgets
 * the uses.  Every command ends with it. */
void query_warn_of_undecodable(struct query *q, struct buf *out);

/* A flag of the command, by name; it is not set if the command has no such flag. */
struct flag_value query_flag(const struct query *q, const char *name);
/* These two read a word; false: the command is refused.  A revision is a number that can be read,
 * `start`, `end` or a time. */
bool query_number(struct query *q, struct bytes word, int64_t *n);
bool query_revision(struct query *q, struct bytes word, int64_t *rev);
/* selection_check on the shown store.  False: the command is rejected. */
bool query_check_selection(struct query *q, const struct selection *selection);
/* An answer of the shown member, with its header. */
struct response query_response(const struct query *q, enum request_kind kind);
/* Appends the members of a JSON object that describe the log of a source, if it has one. */
void query_report_log(struct query *q, const struct source *s);

#define FLAGS(rows) .flags = (rows), .nflags = sizeof(rows) / sizeof *(rows)

#endif
