#include "explain/error_log.h"

#include "base/plural.h"
#include "base/split.h"
#include "base/text.h"
#include "base/vec.h"
#include "explain/find.h"
#include "explain/log_line.h"
#include "explain/say.h"

/* A problem that clears more often than this is flapping, and is explained in full.  A peer
 * becomes active several times in one rolling restart. */
enum { RECOVERIES_MAX = 4, RECONNECTIONS_MAX = 12 };
/* More than a member logs between a stop signal and its exit. */
enum { SHUTDOWN_LINES = 100 };
/* A split vote can waste an election or two.  This many in a row mean that there is no majority. */
enum { ELECTIONS_WITHOUT_MAJORITY = 3 };

/* These can follow "became active" in a healthy cluster.  A peer's two probers log their last result
 * seconds later; its two streams may dial a member that is still starting; and it may ask for a vote
 * before its first heartbeat.  A lasting fault repeats them. */
static const char *const late_messages[] = {
    "prober detected unhealthy status", "health check for peer",
    "failed to find remote peer in cluster", "lease is not expired"};
enum { LATE_MESSAGES = sizeof late_messages / sizeof *late_messages, LATE_LINES_PER_PEER = 2 };

/* So many occurrences of an error are examined for a whole match. */
enum { QUOTES_MAX = 16 };

struct occurrences {
	size_t count, first_line, last_line; /* lines count from 1 */
	struct buf first_time, last_time;
};

struct finding {
	const struct known_error *error;
	struct occurrences seen;
	struct evidence evidence; /* of a whole match, or else of the first occurrence */
	bool may_be_unrelated;
	bool was_fatal;	   /* logged at that level */
	size_t cleared_at; /* line of the recovery after the last occurrence; 0: none */
	size_t recoveries;
};

struct error_log {
	struct finder *finder;
	size_t lines;
	size_t shutdown_end; /* the last line of a requested shutdown */
	size_t elections;    /* since the member last had a leader */
	bool has_data;	     /* the member has found its data directory, and not yet read it */
	bool is_server_log;  /* has lines that only an etcd server writes */
	size_t late_lines[LATE_MESSAGES]; /* how many of each may still come */
	VEC(struct finding) findings;
	struct finding unknown_errors, unknown_fatal; /* without an error */
};

static struct error_log *new_log(struct pattern_index *index, enum finder_input input)
{
	struct error_log *l = xcalloc(1, sizeof *l);

	l->finder = finder_new(index, input);
	return l;
}

struct error_log *error_log_new(struct pattern_index *index)
{
	return new_log(index, FINDER_LOG);
}

static void evidence_free(struct evidence *e)
{
	buf_free(&e->matched);
	buf_free(&e->rest);
}

static void finding_free(struct finding *f)
{
	buf_free(&f->seen.first_time);
	buf_free(&f->seen.last_time);
	evidence_free(&f->evidence);
}

void error_log_free(struct error_log *l)
{
	finder_free(l->finder);
	for (size_t i = 0; i < l->findings.n; i++)
		finding_free(&l->findings.v[i]);
	vec_free(&l->findings);
	finding_free(&l->unknown_errors);
	finding_free(&l->unknown_fatal);
	free(l);
}

/* ---- reading ---- */

static void add_occurrence(struct occurrences *o, size_t number, struct bytes line)
{
	struct bytes time = log_line_time(line);

	if (o->count++ == 0) {
		o->first_line = number;
		buf_put_bytes(&o->first_time, time);
	}
	o->last_line = number;
	buf_clear(&o->last_time);
	buf_put_bytes(&o->last_time, time);
}

static struct finding *finding_of(struct error_log *l, const struct known_error *e)
{
	for (size_t i = 0; i < l->findings.n; i++)
		if (error_is_same(l->findings.v[i].error, e))
			return &l->findings.v[i];
	vec_push(&l->findings, (struct finding){.error = e});
	return &l->findings.v[l->findings.n - 1];
}

static void note_recoveries(struct error_log *l, struct bytes line)
{
	for (size_t i = 0; i < l->findings.n; i++) {
		struct finding *f = &l->findings.v[i];
		if (f->error->cleared_by && !f->cleared_at &&
		    bytes_find(line, bytes_of(f->error->cleared_by))) {
			f->cleared_at = l->lines;
			f->recoveries++;
		}
	}
}

static void track_shutdown(struct error_log *l, struct bytes line, bool is_known)
{
	if (is_known && (bytes_find(line, BYTES("signal; shutting down")) ||
			 bytes_find(line, BYTES("signal, shutting down"))))
		l->shutdown_end = l->lines + SHUTDOWN_LINES;
	else if (l->lines <= l->shutdown_end &&
		 (bytes_find(line, BYTES("Running: ")) || bytes_find(line, BYTES("etcd Version:"))))
		l->shutdown_end = 0;
}

/* A stopping member loses its peers and its gateway, and may fail to hand over leadership. */
static bool follows_from_shutdown(const struct error_log *l, const struct known_error *e,
				  struct bytes line)
{
	return l->lines <= l->shutdown_end &&
	       log_line_level(finder_line(l->finder)) != LOG_LEVEL_FATAL &&
	       (e->severity == SEVERITY_WARNING || e->cleared_by ||
		bytes_find(line, BYTES("grpc: addrConn")) || bytes_find(line, BYTES("leadership")));
}

static void track_peers(struct error_log *l, struct bytes line)
{
	if (bytes_find(line, BYTES("became inactive")))
		memset(l->late_lines, 0, sizeof l->late_lines);
	else if (bytes_find(line, BYTES("became active")))
		for (size_t i = 0; i < LATE_MESSAGES; i++)
			l->late_lines[i] += LATE_LINES_PER_PEER;
}

/* Whether a peer's return accounts for the line.  If so, it accounts for one line fewer. */
static bool take_late_line(struct error_log *l, const struct known_error *e, struct bytes line)
{
	if (!e->cleared_by && e->severity != SEVERITY_WARNING)
		return false;
	for (size_t i = 0; i < LATE_MESSAGES; i++)
		if (l->late_lines[i] && bytes_find(line, bytes_of(late_messages[i]))) {
			l->late_lines[i]--;
			return true;
		}
	return false;
}

static bool is_server_line(struct bytes line)
{
	return bytes_find(line, BYTES(" | etcdmain: ")) ||
	       bytes_find(line, BYTES(" | etcdserver: ")) ||
	       bytes_find(line, BYTES("\"caller\":\"etcdmain/")) ||
	       bytes_find(line, BYTES("\"caller\":\"etcdserver/"));
}

/* Words before an error say who met it, and do not change the cause of one that only etcd gives.
 * Words after it may be its reason, unless it is a whole error of the API or a root cause. */
static bool is_unambiguous(const struct known_error *e, struct bytes matched, bool words_follow)
{
	return error_is_etcds_own(e) && !e->needs_context && e->rank >= RANK_ORDINARY &&
	       e->severity != SEVERITY_HARMLESS &&
	       (!words_follow || e->rank == RANK_ROOT_CAUSE ||
		bytes_starts(matched, BYTES("etcdserver: ")));
}

static void update_evidence(const struct error_log *l, struct finding *f)
{
	struct bytes line = finder_line(l->finder);
	struct evidence e = {.names_data_directory = bytes_find(line, BYTES("member/snap")) ||
						     bytes_find(line, BYTES("member/wal"))};

	if (f->seen.count && (evidence_is_whole(&f->evidence) || f->seen.count >= QUOTES_MAX))
		return;
	bool words_follow = finder_quote(l->finder, f->error, &e.matched, &e.rest);
	e.is_unambiguous = is_unambiguous(f->error, buf_bytes(&e.matched), words_follow);
	if (e.is_unambiguous && !words_follow)
		buf_clear(&e.rest);
	if (f->seen.count && !evidence_is_whole(&e)) {
		evidence_free(&e);
		return;
	}
	evidence_free(&f->evidence);
	f->evidence = e;
}

static void add_finding(struct error_log *l, const struct found_error *found, struct bytes line)
{
	struct finding *f = finding_of(l, found->error);

	if (!f->seen.count)
		f->may_be_unrelated = found->may_be_unrelated;
	update_evidence(l, f);
	add_occurrence(&f->seen, l->lines, line);
	f->was_fatal = f->was_fatal || log_line_level(finder_line(l->finder)) == LOG_LEVEL_FATAL;
	f->cleared_at = 0;
}

/* words: what the lines have said. */
static void add_inferred(struct error_log *l, const char *title, const char *words,
			 struct bytes line)
{
	struct finding *f = finding_of(l, error_with_title(title));

	if (!f->seen.count) {
		buf_puts(&f->evidence.matched, words);
		f->evidence.is_inferred = true;
	}
	add_occurrence(&f->seen, l->lines, line);
	f->cleared_at = 0;
}

static void add_unknown(struct error_log *l, struct finding *f, struct bytes line)
{
	if (!f->seen.count)
		finder_quote(l->finder, NULL, &f->evidence.matched, &f->evidence.rest);
	if (!f->evidence.rest.n)
		buf_put_bytes(&f->evidence.rest, finder_line(l->finder));
	add_occurrence(&f->seen, l->lines, line);
}

/* A member without a quorum logs only its elections, unless it gets a request. */
static void count_election(struct error_log *l, struct bytes line)
{
	if (bytes_find(line, BYTES("is starting a new election")) &&
	    ++l->elections >= ELECTIONS_WITHOUT_MAJORITY)
		add_inferred(l, NO_LEADER, "is starting a new election", line);
}

/* A member that has a data directory but no WAL logs no error.  It "starts" instead of "restarts". */
static void track_start(struct error_log *l, struct bytes line, bool is_known)
{
	if (is_known && bytes_find(line, BYTES("already initialized"))) {
		l->has_data = true;
	} else if (l->has_data && (bytes_find(line, BYTES("restarting ")) ||
				   bytes_find(line, BYTES("Running: ")) ||
				   bytes_find(line, BYTES("etcd Version:")))) {
		l->has_data = false;
	} else if (l->has_data && (bytes_find(line, BYTES("starting local member")) ||
				   bytes_find(line, BYTES("starting member ")))) {
		add_inferred(l, WAL_NOT_FOUND, "already initialized ... starting", line);
		l->has_data = false;
	}
}

void error_log_line(struct error_log *l, struct bytes line)
{
	size_t n;
	const struct found_error *found = finder_look(l->finder, line, &n);
	enum log_level level = log_line_level(finder_line(l->finder));

	l->lines++;
	l->is_server_log = l->is_server_log || is_server_line(finder_line(l->finder));
	if (l->elections && bytes_find(line, BYTES("elected leader")))
		l->elections = 0;
	note_recoveries(l, line);
	track_peers(l, line);
	if (n == 1 && take_late_line(l, found[0].error, line))
		return;
	for (size_t i = 0; i < n; i++) {
		if (follows_from_shutdown(l, found[i].error, line))
			continue;
		add_finding(l, &found[i], line);
		if (i == 0)
			count_election(l, line);
	}
	track_shutdown(l, line, n > 0);
	track_start(l, line, n > 0);
	if (n == 0 && level != LOG_LEVEL_OTHER)
		add_unknown(l, level == LOG_LEVEL_FATAL ? &l->unknown_fatal : &l->unknown_errors,
			    line);
}

/* ---- reporting ---- */

enum { SCREEN_ROWS = 23, SCREEN_COLUMNS = 80 }; /* the last row is for the prompt */

struct report {
	const struct error_log *log;
	struct buf *out;
	const char *program;
	size_t start;	 /* of the report in out */
	size_t findings; /* printed so far; only the first is explained */
	size_t left_out; /* findings that found no room */
	struct buf left_out_lines;
};

static size_t count_rows(struct bytes text)
{
	size_t rows = 0, column = 0;

	for (size_t i = 0; i < text.n; i++)
		if (text.p[i] == '\n' || ++column > SCREEN_COLUMNS) {
			rows++;
			column = text.p[i] != '\n';
		}
	return rows;
}

static size_t rows_used(const struct report *r)
{
	return count_rows(bytes_from(buf_bytes(r->out), r->start));
}

/* Takes back the text of a finding, from `start` on, unless it leaves a row for put_left_out. */
static void keep_if_room(struct report *r, size_t start, const struct finding *f)
{
	enum { LINES_BYTES_MAX = 36 };

	if (!r->left_out && rows_used(r) < SCREEN_ROWS)
		return;
	r->out->n = start;
	r->out->p[start] = 0;
	r->left_out++;
	if (r->left_out_lines.n < LINES_BYTES_MAX)
		buf_printf(&r->left_out_lines, " %zu", f->seen.first_line);
	else if (r->left_out_lines.p[r->left_out_lines.n - 1] != '.')
		buf_puts(&r->left_out_lines, " ...");
}

static void put_left_out(struct report *r)
{
	if (r->left_out)
		buf_printf(r->out, "%zu more, in line%s%s\n", r->left_out,
			   r->left_out == 1 ? "" : "s", r->left_out_lines.p);
	buf_free(&r->left_out_lines);
}

static enum error_severity severity_of(const struct finding *f)
{
	if (f->was_fatal)
		return SEVERITY_FATAL;
	if (!f->cleared_at) /* what a line states comes before what is inferred */
		return f->evidence.is_inferred ? SEVERITY_ERROR : f->error->severity;
	size_t limit =
	    strcmp(f->error->cleared_by, "became active") == 0 ? RECONNECTIONS_MAX : RECOVERIES_MAX;
	return f->recoveries <= limit ? SEVERITY_HARMLESS : f->error->severity;
}

static size_t count_findings(const struct error_log *l, enum error_severity severity)
{
	size_t n = 0;

	for (size_t i = 0; i < l->findings.n; i++)
		n += severity_of(&l->findings.v[i]) == severity;
	return n;
}

static void put_heading(struct buf *out, const char *kind, const char *title,
			const struct occurrences *o)
{
	buf_printf(out, "%s: %s (", kind, title);
	if (o->count > 1)
		buf_printf(out, "%zu lines from ", o->count);
	buf_printf(out, "line %zu)\n", o->first_line);
}

static void put_times(struct buf *out, const struct occurrences *o)
{
	if (!o->first_time.n)
		return;
	buf_puts(out, "  Time: ");
	text_safe(out, buf_bytes(&o->first_time), false);
	if (o->count > 1 && o->last_time.n) {
		buf_puts(out, " to ");
		text_safe(out, buf_bytes(&o->last_time), false);
		buf_printf(out, " (line %zu)", o->last_line);
	} else if (o->count > 1) {
		buf_printf(out, "; last on line %zu", o->last_line);
	}
	buf_putc(out, '\n');
}

static void put_advice(struct report *r, const struct finding *f)
{
	if (f->may_be_unrelated && !r->log->is_server_log)
		buf_puts(r->out,
			 "  The line does not mention etcd, so it may be about another program.\n");
	say_error(r->out, f->error, &f->evidence, r->program);
}

/* Lasting root causes come first, and general symptoms such as a timeout last. */
static int report_rank(const struct known_error *e)
{
	if (e->severity == SEVERITY_WARNING && e->topic)
		return RANK_ROOT_CAUSE;
	if (e->cleared_by && e->rank == RANK_ROOT_CAUSE)
		return RANK_ORDINARY;
	return e->is_universal && e->rank != RANK_ROOT_CAUSE && e->severity != SEVERITY_FATAL
		   ? RANK_STEP
		   : e->rank;
}

static void put_finding(struct report *r, const struct finding *f, const char *kind)
{
	size_t start = r->out->n;

	if (r->findings++ == 1)
		buf_puts(r->out, "Also in the log (pass one line to `why` for details):\n");
	put_heading(r->out, kind, error_title(f->error), &f->seen);
	if (r->findings > 1) {
		keep_if_room(r, start, f);
		return;
	}
	put_times(r->out, &f->seen);
	put_advice(r, f);
}

/* Within a rank, a cause comes before the other side's report of it. */
static void put_findings(struct report *r, enum error_severity severity, const char *kind)
{
	for (int place = 2 * RANK_ROOT_CAUSE; place >= 2 * RANK_STEP - 1; place--)
		for (size_t i = 0; i < r->log->findings.n; i++) {
			const struct finding *f = &r->log->findings.v[i];
			if (severity_of(f) == severity &&
			    2 * report_rank(f->error) - f->error->is_symptom == place)
				put_finding(r, f, kind);
		}
}

static void put_unknown(struct report *r, const struct finding *f, const char *kind)
{
	size_t start = r->out->n;

	if (!f->seen.count)
		return;
	put_heading(r->out, kind, "not known", &f->seen);
	say_quoted(r->out, "Not explained", buf_bytes(&f->evidence.rest));
	keep_if_room(r, start, f);
}

static void put_summary(struct report *r, const struct finding *f)
{
	size_t start = r->out->n;

	buf_printf(r->out, "  line %zu: %s", f->seen.first_line, error_title(f->error));
	if (f->seen.count > 1)
		buf_printf(r->out, ", %zu lines", f->seen.count);
	if (f->cleared_at)
		buf_printf(r->out, ", resolved in line %zu", f->cleared_at);
	buf_putc(r->out, '\n');
	keep_if_room(r, start, f);
}

static void put_harmless(struct report *r)
{
	buf_puts(r->out, "Usually harmless, or resolved (pass one line to `why` for details):\n");
	for (size_t i = 0; i < r->log->findings.n; i++)
		if (severity_of(&r->log->findings.v[i]) == SEVERITY_HARMLESS)
			put_summary(r, &r->log->findings.v[i]);
}

static void report_log(struct report *r)
{
	const struct error_log *l = r->log;
	size_t fatal = count_findings(l, SEVERITY_FATAL) + (l->unknown_fatal.seen.count > 0);
	size_t errors = count_findings(l, SEVERITY_ERROR) + (l->unknown_errors.seen.count > 0);
	size_t warnings = count_findings(l, SEVERITY_WARNING);
	size_t harmless = count_findings(l, SEVERITY_HARMLESS);

	buf_printf(r->out, "%zu line%s: ", l->lines, plural(l->lines));
	if (fatal + errors + warnings == 0)
		buf_puts(r->out, "no known problem\n");
	else
		buf_printf(r->out, "%zu fatal, %zu error%s, %zu warning%s\n", fatal, errors,
			   plural(errors), warnings, plural(warnings));
	if (fatal + errors + warnings == 0 && l->is_server_log)
		buf_puts(r->out,
			 "Members that have restarted empty or diverged may log no error. If "
			 "keys are\nmissing, run `" CHECK_COMPARE "`.\n");
	put_findings(r, SEVERITY_FATAL, "FATAL");
	put_unknown(r, &l->unknown_fatal, "FATAL");
	put_findings(r, SEVERITY_ERROR, "ERROR");
	put_unknown(r, &l->unknown_errors, "ERROR");
	put_findings(r, SEVERITY_WARNING, "WARNING");
	if (harmless && !r->left_out && (!r->findings || rows_used(r) + harmless + 1 < SCREEN_ROWS))
		put_harmless(r);
}

static void report_unrelated(struct report *r)
{
	buf_printf(r->out, "not known: nothing in %zu lines points to etcd or Kubernetes\n",
		   r->log->lines);
	buf_puts(r->out, "\nGeneral errors (pass one line to `why` for details):\n");
	for (size_t i = 0; i < r->log->findings.n; i++)
		put_summary(r, &r->log->findings.v[i]);
}

static void put_title(struct buf *out, const struct known_error *e, enum error_severity severity)
{
	buf_printf(out, "%s%s\n", error_title(e),
		   severity == SEVERITY_HARMLESS ? " (usually harmless)" : "");
}

static void report_line(struct report *r)
{
	for (size_t i = 0; i < r->log->findings.n; i++) {
		const struct finding *f = &r->log->findings.v[i];
		size_t start = r->out->n;
		if (i && f->error->rank <= RANK_WRAPPER && !f->error->fix)
			continue; /* it would add nothing */
		buf_puts(r->out, i ? "Also in this line: " : "");
		put_title(r->out, f->error, severity_of(f));
		if (i)
			keep_if_room(r, start, f);
		else
			put_advice(r, f);
	}
}

bool error_log_explain(const struct error_log *l, struct buf *out, const char *program)
{
	struct report r = {.log = l, .out = out, .program = program, .start = out->n};

	if (l->findings.n + l->unknown_errors.seen.count + l->unknown_fatal.seen.count == 0)
		buf_printf(out, "not known: no known error of etcd or Kubernetes in %zu line%s\n",
			   l->lines, plural(l->lines));
	else if (l->lines == 1 && l->findings.n)
		report_line(&r);
	else if (l->findings.n && !finder_saw_etcd(l->finder))
		report_unrelated(&r);
	else
		report_log(&r);
	put_left_out(&r);
	return l->findings.n && finder_saw_etcd(l->finder);
}

/* `help` offers titles, and most of them are no patterns.  Returns false, and appends nothing, if the text
 * is no title, or if the log has found that error by its patterns. */
static bool explain_title(const struct error_log *l, struct bytes text, struct buf *out,
			  const char *program)
{
	const struct known_error *e = error_find_title(text);

	if (!e || (l->findings.n && bytes_is(text, error_title(l->findings.v[0].error))))
		return false;
	put_title(out, e, e->severity);
	say_advice(out, e, program);
	return true;
}

/* Treats the text as one line, and then as a fragment of an error. */
static bool explain_whole(struct pattern_index *index, struct bytes text, struct buf *out,
			  const char *program)
{
	enum { QUOTED_MAX = 400 };
	scoped(buf) plain = {0};
	struct error_log *l = new_log(index, FINDER_MESSAGE);

	plain_line(&plain, text);
	error_log_line(l, buf_bytes(&plain));
	if (explain_title(l, text, out, program)) {
		error_log_free(l);
		return true;
	}
	const struct known_error *e =
	    l->findings.n ? NULL : error_by_part(index, buf_bytes(&plain));
	if (e) {
		struct evidence *evidence = &finding_of(l, e)->evidence;
		/* A single word is the name of an alarm, which has one meaning. */
		evidence->is_abbreviated = bytes_find(buf_bytes(&plain), BYTES(" ")) != NULL;
		buf_put_bytes(&evidence->matched, buf_bytes(&plain));
	}
	bool known = l->findings.n && (error_log_explain(l, out, program) || e);
	if (!l->findings.n) {
		buf_puts(out, "not known: ");
		text_safe(out, (struct bytes){plain.p, plain.n < QUOTED_MAX ? plain.n : QUOTED_MAX},
			  false);
		buf_putc(out, '\n');
	}
	error_log_free(l);
	return known;
}

bool error_text_explain_with(struct pattern_index *index, struct bytes text, struct buf *out,
			     const char *program)
{
	if (topic_find(text)) {
		say_topic(out, topic_find(text));
		return true;
	}
	if (!bytes_find(text, BYTES("\n")))
		return explain_whole(index, text, out, program);
	struct error_log *l = error_log_new(index);
	size_t timestamps = 0;

	for (struct bytes rest = text, line; bytes_split(&rest, '\n', &line);) {
		error_log_line(l, line);
		timestamps += log_line_time(line).n > 0;
	}
	/* Separate log records are not joined: a pattern could match across them. */
	bool known = l->findings.n || timestamps > 1 ? error_log_explain(l, out, program)
						     : explain_whole(index, text, out, program);
	error_log_free(l);
	return known;
}

bool error_text_explain(struct bytes text, struct buf *out, const char *program)
{
	struct pattern_index *index = pattern_index_new();
	bool known = error_text_explain_with(index, text, out, program);

	pattern_index_free(index);
	return known;
}
