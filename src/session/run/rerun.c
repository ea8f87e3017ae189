/* A script run again, with new recorded lines in the place of the old ones.
 *
 * Everything but recorded lines is copied as it stands.  Recorded lines that are still right are
 * copied too, so that comments between them stay where they are; else the new ones stand where the
 * first of the old ones stood, or right below the command.
 */
#include "session/run/rerun.h"

#include "base/blanks.h"
#include "base/diff.h"
#include "session/attempt/exercise.h"
#include "session/run/explanatory.h"
#include "session/script/password_lines.h"
#include "session/script/release.h"
#include "session/run/runner.h"
#include "session/script/scope.h"

struct rerun {
	const struct run_options *o;
	struct scope scope;
	struct runner runner;
	struct bytes left; /* of the file: not yet copied */
	bool want_trace;
	bool differs, printed;
	struct buf *out;
	struct diff diff;
	struct buf notes;      /* one line for each tolerated difference */
	struct buf warnings;   /* one line for each rejection that is newly recorded */
	VEC(struct buf) fresh; /* recorded text that the diff points to */
};

/* --- copying */

static void keep(struct rerun *x, struct bytes text)
{
	if (x->o->mode == RUN_VERIFY)
		diff_keep(&x->diff, text);
	else
		buf_put_bytes(x->out, text);
}

static void replace(struct rerun *x, struct bytes old, struct bytes new)
{
	if (x->o->mode == RUN_VERIFY) {
		struct buf copy = {0};
		buf_put_bytes(&copy, new);
		vec_push(&x->fresh, copy);
		diff_replace(&x->diff, old, buf_bytes(&copy));
		return;
	}
	if (x->out->n && x->out->p[x->out->n - 1] != '\n')
		buf_putc(x->out, '\n');
	buf_put_bytes(x->out, new);
}

/* Cuts the file's next bytes up to p. */
static struct bytes cut_to(struct rerun *x, const char *p)
{
	struct bytes cut = {x->left.p, (size_t)(p - x->left.p)};

	x->left = (struct bytes){p, x->left.n - cut.n};
	return cut;
}

/* The end of a text in the file, and of its line. */
static const char *end_of_line(const struct rerun *x, struct bytes text)
{
	const char *p = text.p + text.n;

	return p < x->left.p + x->left.n && *p == '\n' ? p + 1 : p;
}

/* --- comparing */

static bool is_record(struct bytes line, char mark)
{
	return line.n && line.p[0] == mark && scope_line_kind(line) != LINE_WRONG;
}

/* An editor may have removed the final blanks of a recorded line. */
static bool is_same_record(struct bytes recorded, struct bytes new)
{
	return bytes_eq(recorded, new) || bytes_eq(recorded, without_trailing_blanks(new));
}

/* Are the lines with this mark in a region the lines of the new text? */
static bool same_records(struct bytes region, char mark, struct bytes new)
{
	struct bytes old_line, new_line;

	while (scope_next_line(&region, &old_line)) {
		if (!is_record(old_line, mark))
			continue;
		if (!scope_next_line(&new, &new_line) || !is_same_record(old_line, new_line))
			return false;
	}
	return new.n == 0;
}

/* The common case: a region that is just the new output and the new trace. */
static bool is_joined(struct bytes region, struct bytes output, struct bytes traced)
{
	if (!bytes_starts(region, output))
		return false;
	struct bytes rest = {region.p + output.n, region.n - output.n};
	return rest.p == traced.p ? rest.n == traced.n : bytes_eq(rest, traced);
}

static bool is_any_record(struct bytes line)
{
	return is_record(line, '|') || is_record(line, '~');
}

static bool has_records(struct bytes region)
{
	struct bytes line;

	while (scope_next_line(&region, &line))
		if (is_any_record(line))
			return true;
	return false;
}

/* Replaces the recorded lines of a region: the first run of them by everything new, later ones by
 * nothing. */
static void rewrite_region(struct rerun *x, struct bytes region, struct bytes new)
{
	struct bytes rest = region, line;
	const char *run = NULL; /* where a run of recorded lines began */

	if (!has_records(region)) {
		replace(x, (struct bytes){region.p, 0}, new);
		keep(x, region);
		return;
	}
	while (rest.n || run) {
		const char *at = rest.p;
		bool more = scope_next_line(&rest, &line);
		bool record = more && is_any_record(line);
		if (record && !run)
			run = at;
		if (!record && run) {
			replace(x, (struct bytes){run, (size_t)(at - run)}, new);
			new.n = 0;
			run = NULL;
		}
		if (more && !record)
			keep(x, (struct bytes){at, (size_t)(rest.p - at)});
	}
}

static void put_records(struct rerun *x, const struct scope_item *it, struct buf *out,
			struct buf *trace)
{
	bool trace_first = it->trace.n && it->output.n && it->trace.p < it->output.p;

	if (x->want_trace)
		buf_put_bytes(trace, runner_trace(&x->runner));
	if (trace_first) {
		buf_put_bytes(trace, buf_bytes(out));
		struct buf swap = *out;
		*out = *trace;
		*trace = swap;
	} else {
		buf_put_bytes(out, buf_bytes(trace));
	}
}

/* Whether --verify accepts output that differs from the recorded lines of a region. */
static bool is_tolerated(const struct rerun *x, struct bytes region, struct bytes output)
{
	const struct runner *r = &x->runner;
	const struct command_line *command = r->reader.count == 1 ? &r->reader.command : NULL;

	if (x->o->mode != RUN_VERIFY || x->o->verify_all || !x->scope.has_output)
		return false;
	if (r->has_checked && differs_in_all_clear(region, output))
		return true;
	if (x->scope.of_this_release && !output_depends_on_mode(command))
		return false;
	return explanatory_difference(command, region, output, runner_output(r)) ||
	       differs_within_explanations(&r->explanations, region, output, runner_output(r));
}

/* Once it is recorded, the error counts as expected, and no mode warns of it. */
static void warn_of_rejection(struct rerun *x, const struct scope_item *it)
{
	if (x->warnings.n)
		buf_putc(&x->warnings, '\n');
	scope_error(&x->warnings, x->scope.name, it->line,
		    "warning: this command was rejected; check the error in its output");
}

/* What stands between a command and the next one, with the recorded lines brought up to date. */
static void finish_region(struct rerun *x, const struct scope_item *it, struct bytes region)
{
	struct buf out = {0}, trace = {0};

	struct bytes traced = x->want_trace ? runner_trace(&x->runner) : (struct bytes){"", 0};

	scope_put_outputs(&out, runner_output(&x->runner).text);
	x->printed = x->printed || out.n;
	if (is_joined(region, buf_bytes(&out), traced) ||
	    (same_records(region, '|', buf_bytes(&out)) && same_records(region, '~', traced))) {
		keep(x, region);
	} else if (is_tolerated(x, region, buf_bytes(&out)) && same_records(region, '~', traced)) {
		keep(x, region);
		scope_error(&x->notes, x->scope.name, it->line,
			    "note: explanatory output differs; --verify=all shows how\n");
	} else {
		x->differs = true;
		if (x->o->mode == RUN_UPDATE && x->runner.was_rejected &&
		    !same_records(region, '|', buf_bytes(&out)))
			warn_of_rejection(x, it);
		put_records(x, it, &out, &trace);
		rewrite_region(x, region, buf_bytes(&out));
	}
	buf_free(&out);
	buf_free(&trace);
}

/* --- running */

static bool is_command(const struct scope_item *it)
{
	return it->kind == ITEM_COMMAND;
}

static const char *region_end(const struct rerun *x, size_t i)
{
	for (i++; i < x->scope.items.n; i++)
		if (is_command(&x->scope.items.v[i]))
			return x->scope.items.v[i].text.p;
	return x->scope.text.p + x->scope.text.n;
}

static void take_comment(struct rerun *x, const struct scope_item *it)
{
	if (it->kind == ITEM_NARRATION)
		transcript_note_comment(&x->runner.reader.note, it->line, it->text);
}

static void questions_before(struct rerun *x, size_t from, size_t to)
{
	for (size_t i = from; i < to; i++)
		if (x->scope.items.v[i].kind == ITEM_QUESTION)
			runner_question(&x->runner);
}

/* A transcript has the text of the files that a command has read, so that it runs anywhere. */
static void put_with_files(struct rerun *x, size_t from)
{
	const struct pasted_commands *c = &x->runner.reader.commands;

	if (x->o->mode != RUN_TRANSCRIPT || !c->with_files || c->v.n != 1)
		return;
	x->out->n = from;
	buf_put_bytes(x->out, buf_bytes(&c->text));
}

/* Without these empty lines, the recorded output would be read as the password. */
static void add_missing_password_lines(struct rerun *x, struct bytes command)
{
	struct buf padded = {0};

	if (x->o->mode == RUN_VERIFY || !password_is_missing(command))
		return;
	buf_put_bytes(&padded, command);
	password_pad(&padded);
	buf_add(x->out, padded.p + command.n, padded.n - command.n);
	buf_free(&padded);
}

static bool rerun_item(struct rerun *x, size_t i, struct buf *err)
{
	const struct scope_item *it = &x->scope.items.v[i];
	struct buf what = {0};
	size_t from = x->out->n;

	keep(x, cut_to(x, end_of_line(x, it->text)));
	add_missing_password_lines(x, it->text);
	x->runner.expected = it->trace;
	if (it->trace.n)
		x->runner.expected.n = (size_t)(end_of_line(x, it->trace) - it->trace.p);
	bool ok = runner_command(&x->runner, it, scope_following(&x->scope, it->text), &what);
	put_with_files(x, from);
	if (!ok)
		scope_error(err, x->scope.name, it->line, buf_str(&what));
	else if (x->runner.reader.is_output) /* such as a pasted table's rows */
		keep(x, cut_to(x, region_end(x, i)));
	else
		finish_region(x, it, cut_to(x, region_end(x, i)));
	buf_free(&what);
	return ok;
}

/* Whether the script has quit before a command of its line, or of the items from i on.  Prose may follow. */
static bool has_unreached_command(const struct rerun *x, size_t i)
{
	const struct line_reader *r = &x->runner.reader;

	for (size_t k = r->next; k < r->count; k++)
		if (r->commands.v.v[k].when == PASTED_ALWAYS)
			return true;
	for (; i < x->scope.items.n; i++) {
		const struct scope_item *it = &x->scope.items.v[i];

		if (it->output.n || it->trace.n || (is_command(it) && !pasted_is_prose(it->text)))
			return true;
	}
	return false;
}

/* The script has quit before item i.  Returns false if it reports a failure, or has commands that nothing
 * would compare or update.  After a difference, the quit may be that difference's consequence. */
static bool check_quit(const struct rerun *x, size_t i, struct buf *err)
{
	const struct line_reader *r = &x->runner.reader;

	if (x->o->mode == RUN_TRANSCRIPT || (x->o->mode == RUN_VERIFY && x->differs))
		return true;
	if (r->status.exit) {
		scope_error(err, x->scope.name, r->line, "");
		buf_printf(err,
			   "the script exits here with status %d: expected 0; `etcdscope run` "
			   "prints its output",
			   r->status.exit);
		return false;
	}
	if (!has_unreached_command(x, i))
		return true;
	scope_error(err, x->scope.name, r->line,
		    "the script ends here, before its last command: remove the `quit` or `exit`, "
		    "or the commands after it");
	return false;
}

static bool rerun_items(struct rerun *x, struct sink *flow, struct buf *err)
{
	size_t seen = 0;
	bool ok = true;

	for (size_t i = 0;
	     ok && i < x->scope.items.n && !x->runner.reader.has_quit && !x->runner.violated; i++) {
		take_comment(x, &x->scope.items.v[i]);
		if (!is_command(&x->scope.items.v[i]))
			continue;
		if (seen == 0)
			keep(x, cut_to(x, x->scope.items.v[i].text.p));
		questions_before(x, seen, i);
		seen = i + 1;
		ok = rerun_item(x, i, err);
		if (flow) {
			sink_put(flow, buf_bytes(x->out));
			buf_clear(x->out);
		}
	}
	if (ok && x->runner.reader.has_quit)
		ok = check_quit(x, seen, err);
	if (ok && x->runner.violated && x->o->mode == RUN_TRANSCRIPT && x->left.n)
		keep(x,
		     bytes_of("# An invariant was violated: the commands below were not run.\n"));
	if (ok)
		keep(x, x->left);
	return ok;
}

/* A recording of another release may fail because a result has been corrected since. */
static void note_other_release(struct rerun *x)
{
	const struct scope *s = &x->scope;

	if (x->o->mode != RUN_VERIFY || x->o->target || !s->release.n || s->of_this_release)
		return;
	bool is_newer = release_is_after(s->release, BYTES(PROGRAM_VERSION));
	buf_printf(&x->notes,
		   "%s: note: recorded by etcdscope %.*s, and this is " PROGRAM_VERSION ". "
		   "%s`etcdscope run --update` records the new output.\n",
		   s->name, (int)s->release.n, s->release.p,
		   is_newer ? "" : "NEWS.md lists the results that were corrected. ");
}

static enum rerun_result rerun_scope(struct rerun *x, struct sink *flow, struct buf *err)
{
	x->left = x->scope.text;
	x->want_trace = x->o->trace != TRACE_NONE || x->scope.has_trace;
	runner_init(&x->runner, x->o, x->scope.name, !x->scope.has_questions, x->want_trace);
	if (x->o->mode != RUN_UPDATE) /* which names this release, and so has its rules */
		line_reader_set_release(&x->runner.reader, x->scope.release);
	diff_init(&x->diff, x->scope.name, x->out);
	x->diff.marks_spaces = true;
	bool ok = rerun_items(x, flow, err);
	struct buf rule = {0};
	bool holds = runner_end(&x->runner, &rule);
	if (ok && !holds)
		buf_printf(err, "%s: %s", x->scope.name, buf_str(&rule));
	else if (ok)
		buf_put_bytes(err, buf_bytes(&x->warnings));
	buf_free(&x->warnings);
	buf_free(&rule);
	diff_end(&x->diff);
	if (x->differs)
		note_other_release(x);
	buf_put_bytes(x->out, buf_bytes(&x->notes));
	buf_free(&x->notes);
	for (size_t i = 0; i < x->fresh.n; i++)
		buf_free(&x->fresh.v[i]);
	vec_free(&x->fresh);
	runner_free(&x->runner);
	if (!ok)
		return RERUN_BROKEN;
	if (!holds)
		return RERUN_VIOLATED;
	bool recorded = x->scope.has_output || x->scope.has_trace;
	if (x->o->mode == RUN_VERIFY && x->printed && !recorded) {
		buf_clear(x->out);
		buf_printf(x->out, "%s: nothing recorded: run --update\n", x->scope.name);
	}
	return x->differs ? RERUN_DIFFERS : RERUN_SAME;
}

/* An exercise may consist of its header. */
static bool check_has_command(const struct rerun *x, struct buf *err)
{
	const struct scope *s = &x->scope;

	if (x->o->mode == RUN_TRANSCRIPT || scope_first_command(s).n || exercise_is_text(s->text))
		return true;
	scope_error(err, s->name, 1, "the script is empty: expected at least one command");
	return false;
}

/* A first question that is added to a recording changes the numbers of its requests.  Returns false, with
 * the cause in `err`, if that alone explains why the output differs. */
static bool check_request_names(const struct rerun *x, struct buf *err)
{
	if (x->o->mode != RUN_UPDATE || x->o->target || !x->scope.has_questions ||
	    !x->scope.has_output || !x->runner.names.are_used)
		return true;
	struct run_options verify = *x->o;
	struct buf ignored = {0};
	struct rerun numbered = {.o = &verify, .scope = x->scope, .out = &ignored};

	verify.mode = RUN_VERIFY;
	numbered.scope.has_questions = false;
	bool was_numbered = rerun_scope(&numbered, NULL, &ignored) == RERUN_SAME;

	if (was_numbered)
		buf_printf(err, "%s: not updated, because a name would mean another request: %s",
			   x->scope.name, REQUEST_NAMES_IN_SET_UP);
	buf_free(&ignored);
	return !was_numbered;
}

enum rerun_result rerun(const struct run_options *o, const char *name, struct bytes text,
			struct buf *out, struct sink *flow, int *status, struct buf *err)
{
	struct rerun x = {.o = o, .out = out};
	bool parsed = scope_parse(&x.scope, name, text, err) && check_has_command(&x, err);
	enum rerun_result result = RERUN_BROKEN;

	/* What stands before a broken line still has its transcript, and perhaps an earlier
	 * mistake. */
	if (parsed || o->mode == RUN_TRANSCRIPT) {
		struct buf earlier = {0};
		result = rerun_scope(&x, flow, &earlier);
		if (result == RERUN_DIFFERS && !check_request_names(&x, err)) {
			result = RERUN_BROKEN;
			buf_clear(&earlier);
		}
		if (earlier.n) {
			buf_clear(err);
			buf_put_bytes(err, buf_bytes(&earlier));
		} else if (!parsed) {
			result = RERUN_BROKEN;
		}
		buf_free(&earlier);
	}
	*status = script_status_of(&x.runner.reader.status);
	scope_free(&x.scope);
	return result;
}
