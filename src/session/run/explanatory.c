#include "session/run/explanatory.h"

#include <ctype.h>

#include "base/minmax.h"
#include "commands/etcdctl/rows.h"
#include "commands/kubectl/rows.h"
#include "commands/simulator/check.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "commands/whatif/command.h"
#include "commands/whatif/recorded.h"
#include "session/script/rows.h"
#include "session/script/scope.h"

static bool has_help_flag(const struct command_line *l)
{
	for (size_t i = 0; i < l->nargs && !bytes_is(l->args[i], "--"); i++)
		if (bytes_is(l->args[i], "--help") || bytes_is(l->args[i], "-h"))
			return true;
	return false;
}

/* `new --from=FILE` prints only notes about the file. */
static bool loads_file(const struct command_line *l)
{
	for (size_t i = 0; l->row == &cmd_new && i < l->nargs; i++)
		if (bytes_starts(l->args[i], BYTES("--from")))
			return true;
	return false;
}

bool command_only_explains(const struct command_line *l)
{
	if (l->row == &cmd_help || l->row == &cmd_why || l->row == &cmd_bug || has_help_flag(l) ||
	    loads_file(l))
		return true;
	if (l->row == &cmd_whatif)
		return !whatif_prints_json(l);
	if (l->row == &cmd_kubectl)
		return kubectl_prints_help(l->args, l->nargs);
	if (l->row == &cmd_set)
		return l->nargs == 0;
	return l->row == &cmd_show && l->nargs && show_view_is_explanatory(l->args[0]);
}

/* Several commands count too. */
static bool prints_data(const struct command_line *l)
{
	return !l || l->row == &cmd_get || l->row == &cmd_put || l->row == &cmd_del ||
	       l->row == &cmd_txn;
}

/* --- recorded lines: a file keeps only their text */

/* Cuts the next output line; empty at the end. */
static struct bytes next_line(struct bytes *rest)
{
	struct bytes line;

	while (scope_next_line(rest, &line))
		if (scope_line_kind(line) == LINE_OUTPUT)
			return line;
	return BYTES("");
}

static bool may_be_note(struct bytes line)
{
	return bytes_starts(line, BYTES("| note: "));
}

static struct bytes first_result_line(struct bytes recorded)
{
	struct bytes line = next_line(&recorded);

	while (may_be_note(line))
		line = next_line(&recorded);
	return line;
}

/* etcdctl prints help for a subcommand that its version lacks, and etcdutl does if it gets none. */
static bool may_be_help(struct bytes line)
{
	return bytes_is(line, "| NAME:") || bytes_starts(line, BYTES("| Usage:"));
}

static bool is_all_clear(struct bytes line)
{
	size_t mark = strlen("| ");

	return line.n > mark && check_is_all_clear(bytes_from(line, mark));
}

static bool is_same_verdict(struct bytes recorded, struct bytes actual)
{
	return bytes_eq(recorded, actual) || (is_all_clear(recorded) && is_all_clear(actual));
}

bool differs_in_all_clear(struct bytes recorded, struct bytes actual)
{
	for (struct bytes now; (now = next_line(&actual)).n;)
		if (!is_same_verdict(next_line(&recorded), now))
			return false;
	return !next_line(&recorded).n;
}

/* --- actual lines */

static bool is_note(struct output line)
{
	return output_first_kind(line) == OUTPUT_NOTE && !output_label_length(line);
}

static size_t count_notes(struct output output)
{
	size_t n = 0;

	for (struct output line; output_next_line(&output, &line);)
		n += is_note(line);
	return n;
}

static enum output_kind first_result_kind(struct output output)
{
	for (struct output line; output_next_line(&output, &line);)
		if (!is_note(line))
			return output_first_kind(line);
	return OUTPUT_RESPONSE;
}

/* Of etcdscope's own messages only the label must agree: "| Error:", "| r2: Error:". */
static bool lines_agree(struct bytes recorded, struct bytes actual, struct output line)
{
	enum output_kind kind = output_first_kind(line);
	size_t from = output_label_length(line) ? strlen("| ") + output_label_length(line) : 0;
	bool is_own = kind == OUTPUT_USAGE_ERROR || kind == OUTPUT_NOTICE || kind == OUTPUT_NOTE;
	const char *colon = is_own ? memchr(actual.p + from, ':', actual.n - from) : NULL;

	return colon ? bytes_starts(recorded,
				    (struct bytes){actual.p, (size_t)(colon - actual.p) + 1})
		     : is_same_verdict(recorded, actual);
}

/* `check` counts the simulator's own events, as in "(139 events checked)" and "(event 5, 0.000 s)".
 * Returns true if the lines differ only in the first number after their last parenthesis. */
static bool differs_in_event_count(struct bytes recorded, struct bytes actual)
{
	size_t from = actual.n, to;

	while (from > 0 && actual.p[from - 1] != '(')
		from--;
	while (from && from < actual.n && !isdigit((unsigned char)actual.p[from]))
		from++;
	for (to = from; to < actual.n && isdigit((unsigned char)actual.p[to]);)
		to++;
	if (to == from || !bytes_starts(recorded, (struct bytes){actual.p, from}))
		return false;
	while (from < recorded.n && isdigit((unsigned char)recorded.p[from]))
		from++;
	return bytes_eq(bytes_from(recorded, from), bytes_from(actual, to));
}

/* A recorded line that agrees with no actual one may be a note that has changed or gone.  Among keys and
 * values, only as many may be as there are notes now. */
static bool results_agree(const struct command_line *command, struct bytes recorded,
			  struct bytes actual, struct output output)
{
	size_t notes = prints_data(command) ? count_notes(output) : SIZE_MAX;
	bool counts_events = command && command->row == &cmd_check;
	struct bytes old;

	for (struct output line; output_next_line(&output, &line);) {
		struct bytes now = next_line(&actual);

		if (is_note(line))
			continue;
		old = next_line(&recorded);
		while (!lines_agree(old, now, line) &&
		       !(counts_events && differs_in_event_count(old, now))) {
			if (!may_be_note(old) || !notes)
				return false;
			notes--;
			old = next_line(&recorded);
		}
	}
	for (; (old = next_line(&recorded)).n; notes--)
		if (!may_be_note(old) || !notes)
			return false;
	return true;
}

bool explanatory_difference(const struct command_line *command, struct bytes recorded,
			    struct bytes actual, struct output output)
{
	struct bytes first = first_result_line(recorded);
	enum output_kind kind = first_result_kind(output);

	if (command && command_only_explains(command))
		return bytes_starts(first, BYTES("| Error: ")) || !output_is_error(kind);
	if (command && command->row == &cmd_whatif && first.n > strlen("| ") &&
	    whatif_runs_agree(bytes_from(first, strlen("| ")), output.text))
		return true;
	if (command && kind == OUTPUT_HELP && may_be_help(first))
		return true;
	return results_agree(command, recorded, actual, output);
}

static bool starts_alike(struct bytes a, struct bytes b, size_t width)
{
	return bytes_eq((struct bytes){a.p, min_size(a.n, width)},
			(struct bytes){b.p, min_size(b.n, width)});
}

/* Of a picture's first and last line, only `picture_width` bytes are compared. */
static bool agree_around_explanations(const explanation_ranges *ranges, struct bytes recorded,
				      struct bytes actual, struct output output,
				      size_t picture_width)
{
	size_t i = 0;
	bool was_inside = false;

	for (struct output line; output_next_line(&output, &line);) {
		size_t line_end = line.offset + line.text.n + 1;
		struct bytes now = next_line(&actual), old, rest = recorded;

		if (is_note(line) && !bytes_eq(next_line(&rest), now))
			continue; /* a new note */
		while (i < ranges->n && ranges->v[i].end <= line_end)
			i++;
		bool is_inside = i < ranges->n && ranges->v[i].begin < line_end;

		if (was_inside && is_inside)
			continue;
		bool is_picture = (is_inside || was_inside) && ranges->v[i - was_inside].is_picture;
		size_t width = is_picture ? picture_width : SIZE_MAX;

		do
			old = next_line(&recorded);
		while (was_inside && old.n && !starts_alike(old, now, width));
		if (!starts_alike(old, now, width))
			return false;
		was_inside = is_inside;
	}
	return was_inside || !next_line(&recorded).n;
}

bool differs_within_explanations(const explanation_ranges *ranges, struct bytes recorded,
				 struct bytes actual, struct output output)
{
	enum { PICTURE_START = 9 }; /* the mark, and a border or the beginning of a title */

	return agree_around_explanations(ranges, recorded, actual, output, SIZE_MAX) ||
	       agree_around_explanations(ranges, recorded, actual, output, PICTURE_START);
}

bool output_depends_on_mode(const struct command_line *command)
{
	return command && command->row == &cmd_show && command->nargs &&
	       show_view_pictures_session(command->args[0]);
}
