#include "session/script/script_status.h"

#include "base/go/number.h"
#include "session/script/line_reader.h"
#include "session/script/rows.h"

enum { EXIT_MAX = 255 };

int script_status_exit_operand(const struct command_line *l, int last)
{
	uint64_t status = 0;

	if (l->nargs == 1 && bytes_is(l->args[0], "$?"))
		return last;
	if (l->nargs > 1 || (l->nargs && !go_parse_uint(l->args[0], 10, &status, NULL)))
		return -1;
	return status <= EXIT_MAX ? (int)status : -1;
}

bool script_status_is_invalid_exit(const struct command_line *l)
{
	return l->row == &cmd_quit && script_status_exit_operand(l, 0) < 0;
}

/* As in `get a || exit`. */
static bool passes_status_on(const struct command_line *l, bool follows_in_line)
{
	return follows_in_line && !l->nargs && bytes_is(l->cut.words.v[0], "exit");
}

bool script_status_takes_last(const struct command_line *l, bool follows_in_line)
{
	return l->row == &cmd_quit &&
	       (passes_status_on(l, follows_in_line) || command_line_has_argument(l, "$?"));
}

enum handler { HANDLER_NONE, HANDLER_COMMAND, HANDLER_TRUE };

/* What `||` runs if the command that the reader returned last fails. */
static enum handler handler_of(const struct line_reader *r)
{
	const struct pasted_span *v = r->commands.v.v;

	for (size_t i = r->next; i && i <= r->commands.v.n; i++) {
		if (v[i - 1].precedes_or_true)
			return HANDLER_TRUE;
		if (i == r->commands.v.n || v[i].when == PASTED_ALWAYS)
			break;
		if (v[i].when == PASTED_IF_FAILED)
			return HANDLER_COMMAND;
	}
	return HANDLER_NONE;
}

bool script_status_is_handled(const struct line_reader *r)
{
	return handler_of(r) != HANDLER_NONE;
}

bool script_status_is_ignored(const struct line_reader *r)
{
	return handler_of(r) == HANDLER_TRUE;
}

bool script_status_is_rejection(int status, bool is_usage_error, struct output printed)
{
	size_t at;

	return status && (is_usage_error ||
			  output_first_kind(output_find_error(printed, &at)) == OUTPUT_USAGE_ERROR);
}

static bool pipes_errors(const struct command_line *l)
{
	return l->cut.pipes[0].errors == ERRORS_PIPED;
}

/* A recording keeps only the text of its lines. */
static bool expects_error(struct bytes recorded, bool is_error_piped)
{
	return is_error_piped ? recorded.n > 0 : bytes_find(recorded, BYTES("Error: ")) != NULL;
}

bool script_status_excuses(const struct line_reader *r, struct bytes recorded)
{
	return script_status_is_handled(r) || expects_error(recorded, pipes_errors(&r->command));
}

void script_status_ran(struct line_reader *r, int status, bool is_usage_error,
		       struct output printed)
{
	struct script_status *s = &r->status;
	enum handler handler = status ? handler_of(r) : HANDLER_NONE;

	if (r->has_quit)
		s->exit = passes_status_on(&r->command, r->next > 1)
			      ? s->last
			      : script_status_exit_operand(&r->command, s->last);
	s->last = handler == HANDLER_TRUE ? 0 : status;
	if (handler == HANDLER_NONE &&
	    script_status_is_rejection(status, is_usage_error, printed)) {
		s->is_error_piped = pipes_errors(&r->command);
		s->rejections++;
		s->in_line++;
	}
}

void script_status_recorded(struct script_status *s, struct bytes recorded)
{
	if (!s->in_line || !expects_error(recorded, s->is_error_piped))
		return;
	s->rejections -= s->in_line;
	s->in_line = 0;
}

int script_status_of(const struct script_status *s)
{
	return s->exit || !s->rejections ? s->exit : SCRIPT_STATUS_REJECTED;
}
