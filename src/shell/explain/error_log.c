#include "shell/explain/error_log.h"

#include "base/text.h"
#include "base/vec.h"
#include "shell/explain/find.h"
#include "shell/explain/log_line.h"
#include "shell/explain/say.h"

/* A problem that clears more often than this is flapping, and is explained in full.  A peer
 * becomes active several times in one rolling restart. */
enum { RECOVERIES_MAX = 4, RECONNECTIONS_MAX = 12 };
/* More than a member logs between a stop signal and its exit. */
enum { SHUTDOWN_LINES = 100 };
/* A split vote can waste an election or two.  This many in a row mean that there is no majority. */
enum { ELECTIONS_WITHOUT_MAJORITY = 3 };

struct occurrences {
	size_t count, first_line, last_line; /* lines count from 1 */
	struct buf first_text, first_time, last_time;
};

struct finding {
	const struct known_error *error;
	struct occurrences seen;
	struct buf caveats; /* lines about the first occurrence */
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
	bool is_server_log;  /* has lines that only an etcd server writes */
	VEC(struct finding) findings;
	struct occurrences unknown_errors, unknown_fatal;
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

static void occurrences_free(struct occurrences *o)
{
	buf_free(&o->first_text);
	buf_free(&o->first_time);
	buf_free(&o->last_time);
}

void error_log_free(struct error_log *l)
{
	finder_free(l->finder);
	for (size_t i = 0; i < l->findings.n; i++) {
		occurrences_free(&l->findings.v[i].seen);
		buf_free(&l->findings.v[i].caveats);
	}
	vec_free(&l->findings);
	occurrences_free(&l->unknown_errors);
	occurrences_free(&l->unknown_fatal);
	free(l);
}

enum { QUOTED = 400 };

/* A text that may be long, in one line, safe for a terminal. */
static void put_quoted(struct buf *out, struct bytes text)
{
	if (text.n <= QUOTED) {
		text_safe(out, text, false);
		return;
	}
	text_safe(out, (struct bytes){text.p, QUOTED / 2}, false);
	buf_puts(out, " ... ");
	text_safe(out, (struct bytes){text.p + text.n - QUOTED / 2, QUOTED / 2}, false);
}

/* ---- reading ---- */

/* Anything shorter is an exit status or punctuation. */
enum { REASON_BYTES_MIN = 3 };

static void put_caveats(struct buf *out, const struct found_error *found)
{
	if (found->context)
		buf_printf(out, "  Reported with: %s\n", error_title(found->context));
	if (found->unknown_reason.n >= REASON_BYTES_MIN) {
		buf_puts(out, "  The rest of the line is not recognised: ");
		put_quoted(out, found->unknown_reason);
		buf_puts(out, "\n  The following explains only the message around it.\n");
	} else if (found->error->rank == RANK_STEP && !found->error->is_universal &&
		   found->error->severity >= SEVERITY_ERROR) {
		buf_puts(out,
			 "  Only the step that failed is recognised; its cause is not known.\n");
	}
}

static void add_occurrence(struct occurrences *o, size_t number, struct bytes line)
{
	struct bytes time = log_line_time(line);

	if (o->count++ == 0) {
		o->first_line = number;
		buf_put_bytes(&o->first_text, line);
		buf_put_bytes(&o->first_time, time);
	}
	o->last_line = number;
	buf_clear(&o->last_time);
	buf_put_bytes(&o->last_time, time);
}

static struct finding *finding_of(struct error_log *l, const struct known_error *e)
{
	for (size_t i = 0; i < l->findings.n; i++)
		if (l->findings.v[i].error == e)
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

static bool is_server_line(struct bytes line)
{
	return bytes_find(line, BYTES(" | etcdmain: ")) ||
	       bytes_find(line, BYTES(" | etcdserver: ")) ||
	       bytes_find(line, BYTES("\"caller\":\"etcdmain/")) ||
	       bytes_find(line, BYTES("\"caller\":\"etcdserver/"));
}

static void add_finding(struct error_log *l, const struct found_error *found, struct bytes line)
{
	struct finding *f = finding_of(l, found->error);

	if (!f->seen.count) {
		put_caveats(&f->caveats, found);
		f->may_be_unrelated = found->may_be_unrelated;
	}
	add_occurrence(&f->seen, l->lines, line);
	f->was_fatal = f->was_fatal || log_line_level(finder_line(l->finder)) == LOG_LEVEL_FATAL;
	f->cleared_at = 0;
}

static const struct known_error *error_with_title(const char *title)
{
	const struct known_error *e;

	for (size_t i = 0; (e = error_at(i)) && strcmp(error_title(e), title) != 0; i++)
		;
	check_that(e);
	return e;
}

/* A member without a quorum logs only its elections, unless it gets a request. */
static void count_election(struct error_log *l, struct bytes line)
{
	if (bytes_find(line, BYTES("is starting a new election")) &&
	    ++l->elections >= ELECTIONS_WITHOUT_MAJORITY)
		add_finding(l, &(struct found_error){.error = error_with_title(NO_LEADER)}, line);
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
	for (size_t i = 0; i < n; i++) {
		if (follows_from_shutdown(l, found[i].error, line))
			continue;
		add_finding(l, &found[i], line);
		if (i == 0)
			count_election(l, line);
	}
	track_shutdown(l, line, n > 0);
	if (n == 0 && level != LOG_LEVEL_OTHER)
		add_occurrence(level == LOG_LEVEL_FATAL ? &l->unknown_fatal : &l->unknown_errors,
			       l->lines, line);
}

/* ---- reporting ---- */

struct report {
	const struct error_log *log;
	struct buf *out;
	const char *program;
};

static enum error_severity severity_of(const struct finding *f)
{
	if (f->was_fatal)
		return SEVERITY_FATAL;
	if (!f->cleared_at)
		return f->error->severity;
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

static const char *plural(size_t n)
{
	return n == 1 ? "" : "s";
}

static void put_position(struct buf *out, const char *label, size_t line, const struct buf *time)
{
	buf_printf(out, "  %-9sline %zu%s", label, line, time->n ? ", " : "");
	text_safe(out, buf_bytes(time), false);
	buf_putc(out, '\n');
}

static void put_heading(struct buf *out, const char *kind, const char *title,
			const struct occurrences *o)
{
	buf_printf(out, "\n%s: %s (%zu line%s)\n", kind, title, o->count, plural(o->count));
	put_position(out, "First", o->first_line, &o->first_time);
	if (o->count > 1)
		put_position(out, "Last", o->last_line, &o->last_time);
	buf_puts(out, "  > ");
	put_quoted(out, buf_bytes(&o->first_text));
	buf_putc(out, '\n');
}

static void put_advice(struct report *r, const struct finding *f)
{
	const struct known_error *e = f->error;

	if (f->may_be_unrelated && !r->log->is_server_log)
		buf_puts(r->out,
			 "  The line does not mention etcd, so it may be about another program.\n");
	buf_put_bytes(r->out, buf_bytes(&f->caveats));
	say_error(r->out, e, r->program);
}

/* Lasting root causes come first, and general symptoms such as a timeout last. */
static int report_rank(const struct known_error *e)
{
	if (e->cleared_by && e->rank == RANK_ROOT_CAUSE)
		return RANK_ORDINARY;
	return e->is_universal && e->rank != RANK_ROOT_CAUSE && e->severity != SEVERITY_FATAL
		   ? RANK_STEP
		   : e->rank;
}

static void put_findings(struct report *r, enum error_severity severity, const char *kind)
{
	for (int rank = RANK_ROOT_CAUSE; rank >= RANK_STEP; rank--)
		for (size_t i = 0; i < r->log->findings.n; i++) {
			const struct finding *f = &r->log->findings.v[i];
			if (severity_of(f) != severity || report_rank(f->error) != rank)
				continue;
			put_heading(r->out, kind, error_title(f->error), &f->seen);
			put_advice(r, f);
		}
}

static void put_summary(struct buf *out, const struct finding *f)
{
	buf_printf(out, "  line %zu: %s", f->seen.first_line, error_title(f->error));
	if (f->seen.count > 1)
		buf_printf(out, ", %zu lines", f->seen.count);
	if (f->cleared_at)
		buf_printf(out, ", resolved in line %zu", f->cleared_at);
	buf_putc(out, '\n');
}

static void put_harmless(const struct error_log *l, struct buf *out)
{
	if (count_findings(l, SEVERITY_HARMLESS))
		buf_puts(out,
			 "\nUsually harmless, or resolved (pass one line to `why` for details):\n");
	for (size_t i = 0; i < l->findings.n; i++)
		if (severity_of(&l->findings.v[i]) == SEVERITY_HARMLESS)
			put_summary(out, &l->findings.v[i]);
}

static void report_log(struct report *r)
{
	const struct error_log *l = r->log;
	size_t fatal = count_findings(l, SEVERITY_FATAL) + (l->unknown_fatal.count > 0);
	size_t errors = count_findings(l, SEVERITY_ERROR) + (l->unknown_errors.count > 0);
	size_t warnings = count_findings(l, SEVERITY_WARNING);

	buf_printf(r->out, "%zu line%s: ", l->lines, plural(l->lines));
	if (fatal + errors + warnings == 0)
		buf_puts(r->out, "no known problem\n");
	else
		buf_printf(r->out, "%zu fatal, %zu error%s, %zu warning%s\n", fatal, errors,
			   plural(errors), warnings, plural(warnings));
	put_findings(r, SEVERITY_FATAL, "FATAL");
	if (l->unknown_fatal.count)
		put_heading(r->out, "FATAL", "not known", &l->unknown_fatal);
	put_findings(r, SEVERITY_ERROR, "ERROR");
	if (l->unknown_errors.count)
		put_heading(r->out, "ERROR", "not known", &l->unknown_errors);
	put_findings(r, SEVERITY_WARNING, "WARNING");
	put_harmless(l, r->out);
}

static void report_unrelated(const struct error_log *l, struct buf *out)
{
	buf_printf(out, "not known: nothing in %zu lines points to etcd or Kubernetes\n", l->lines);
	buf_puts(out, "\nGeneral errors (pass one line to `why` for details):\n");
	for (size_t i = 0; i < l->findings.n; i++)
		put_summary(out, &l->findings.v[i]);
}

static void report_line(struct report *r)
{
	for (size_t i = 0; i < r->log->findings.n; i++) {
		const struct finding *f = &r->log->findings.v[i];
		buf_printf(r->out, "%s%s%s\n", i ? "\nAlso in this line: " : "",
			   error_title(f->error),
			   severity_of(f) == SEVERITY_HARMLESS ? " (usually harmless)" : "");
		put_advice(r, f);
	}
}

bool error_log_explain(const struct error_log *l, struct buf *out, const char *program)
{
	struct report r = {.log = l, .out = out, .program = program};

	if (l->findings.n + l->unknown_errors.count + l->unknown_fatal.count == 0)
		buf_printf(out, "not known: no known error of etcd or Kubernetes in %zu line%s\n",
			   l->lines, plural(l->lines));
	else if (l->lines == 1 && l->findings.n)
		report_line(&r);
	else if (l->findings.n && !finder_saw_etcd(l->finder))
		report_unrelated(l, out);
	else
		report_log(&r);
	return l->findings.n && finder_saw_etcd(l->finder);
}

/* Treats the text as one line, and then as a fragment of an error. */
static bool explain_whole(struct pattern_index *index, struct bytes text, struct buf *out,
			  const char *program)
{
	struct buf plain = {0};
	struct error_log *l = new_log(index, FINDER_MESSAGE);

	plain_line(&plain, text);
	error_log_line(l, buf_bytes(&plain));
	const struct known_error *e =
	    l->findings.n ? NULL : error_by_part(index, buf_bytes(&plain));
	if (e)
		buf_puts(
		    &finding_of(l, e)->caveats,
		    "  The text is only a part of this error. Pass the whole line to be sure.\n");
	bool known = l->findings.n && (error_log_explain(l, out, program) || e);
	if (!l->findings.n) {
		buf_puts(out, "not known: ");
		put_quoted(out, buf_bytes(&plain));
		buf_putc(out, '\n');
	}
	error_log_free(l);
	buf_free(&plain);
	return known;
}

bool error_text_explain_with(struct pattern_index *index, struct bytes text, struct buf *out,
			     const char *program)
{
	if (procedure_find(text)) {
		procedure_print(out, procedure_find(text));
		return true;
	}
	if (!bytes_find(text, BYTES("\n")))
		return explain_whole(index, text, out, program);
	struct error_log *l = error_log_new(index);
	size_t timestamps = 0;

	for (size_t i = 0; i < text.n;) {
		const char *end = memchr(text.p + i, '\n', text.n - i);
		size_t n = end ? (size_t)(end - (text.p + i)) : text.n - i;
		struct bytes line = {text.p + i, n};
		error_log_line(l, line);
		timestamps += log_line_time(line).n > 0;
		i += n + 1;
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
