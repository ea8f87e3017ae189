/* The prompt in an exercise, where typing is input and not a series of keys. */
#include <ctype.h>
#include <string.h>

#include "base/decimal.h"
#include "session/attempt/pattern.h"
#include "session/attempt/rows.h"
#include "shell/interpreter/table.h"
#include "shell/paste/paste.h"
#include "tui/app/app.h"

static bool awaits_student(const struct player *p)
{
	const struct attempt *attempt = player_attempt(p);

	if (!attempt->exercise || player_has_solved(p) || player_submission(p).is_running)
		return false;
	return attempt->exercise->kind != EXERCISE_PREDICT || attempt_awaits_answer(attempt);
}

/* A phone has no keys to confuse with input, and its keyboard would cover the task. */
static bool can_open_prompt(const struct app *a)
{
	int columns, rows;

	tty_size(a->loop.tty, &columns, &rows);
	return a->loop.line && !a->has_left_prompt && a->v.overlay == OVERLAY_NONE &&
	       a->v.focus == PANE_STAGE && !(a->v.page && columns < COLUMNS_STANDARD);
}

void app_follow_exercise(struct app *a)
{
	bool awaits = awaits_student(a->p);
	bool has_ended = a->awaited_student && !awaits && player_exercise(a->p);
	bool is_in_line = a->v.playing && a->v.typing && a->v.prompt_text[0];

	a->awaited_student = awaits;
	a->has_left_prompt = a->has_left_prompt && awaits && !a->v.typing;
	if (has_ended) {
		a->v.typing = is_in_line;
		a->v.playing = false;
	} else if (awaits && !a->v.typing && can_open_prompt(a)) {
		a->v.typing = true;
		a->opened = a->asked = false;
	}
}

/* Compares as a prediction does, so "Help!" is "help". */
static bool is_same_word(struct bytes word, struct bytes typed)
{
	return pattern_matches(BYTES("$ANSWER"), word, typed);
}

static bool is_listed_answer(const struct exercise *e, struct bytes typed)
{
	for (size_t i = 0; i < e->conditions.n; i++) {
		const struct exercise_condition *c = &e->conditions.v[i];

		if (c->kind == CONDITION_ANSWER && is_same_word(c->subject, typed))
			return true;
	}
	return false;
}

/* Returns the command that a student means by such an answer, or NULL if it is a real answer.  Other
 * commands' names, such as "back" and "new", can be answers. */
static const char *help_command(const struct exercise *e, struct bytes typed)
{
	static const char *const commands[] = {"hint", "=", "undo", "help", "?", "why"};
	bool is_question = typed.n > 1 && typed.p[typed.n - 1] == '?';
	struct bytes word = {typed.p, is_question ? typed.n - 1 : typed.n};

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		if (is_same_word(bytes_of(commands[i]), word) && !is_listed_answer(e, typed))
			return commands[i];
	return NULL;
}

/* Returns the words after `submit`, a line that begins with a digit, or a lone word that is no command.
 * Else the result is empty. */
static struct bytes answer_in(const char *line)
{
	const struct command_row *row = command_row_of(bytes_of(line));
	struct bytes rest = bytes_of(line), first = pattern_next_word(&rest);

	if (row == &cmd_submit)
		return rest;
	if (isdigit((unsigned char)line[0]))
		return bytes_of(line);
	return row || pattern_next_word(&rest).n ? BYTES("") : first;
}

void app_put_meant_line(const struct app *a, const char *line, struct buf *out)
{
	const struct attempt *attempt = player_attempt(a->p);
	bool can_answer = attempt_awaits_answer(attempt) && !session_asks(a->session)[0];
	struct bytes rest = can_answer ? answer_in(line) : BYTES("");
	struct bytes word = pattern_next_word(&rest);
	const char *command = word.n ? help_command(attempt->exercise, word) : NULL;

	if (command)
		buf_printf(out, "%s%.*s", command, (int)rest.n, rest.p);
	else if (word.n && !command_row_of(bytes_of(line)))
		buf_printf(out, "submit %s", line);
	else
		buf_puts(out, line);
}

/* Whether the first clause of the question's `#=` line is a number, as in "3. Every put ...". */
static bool expects_number(const struct attempt *attempt)
{
	struct bytes rest = bytes_of(attempt->exercise->tasks.v[attempt->commands].answer);
	struct bytes first = pattern_next_word(&rest);
	bool ends_clause = first.n && strchr(".,:", first.p[first.n - 1]);
	struct decimal number;

	first.n -= ends_clause;
	return (ends_clause || !rest.n) && decimal_read(first, &number);
}

/* The word is not expanded yet, so only the session knows its value. */
static bool has_variable(struct bytes word)
{
	for (size_t i = 0; i + 1 < word.n; i++) {
		struct bytes rest = {word.p + i + 1, word.n - i - 1};

		if (word.p[i] == '$' && (rest.p[0] == '{' || pasted_name(rest)))
			return true;
	}
	return false;
}

bool app_accepts_answer(const struct app *a, const char *line, struct buf *err)
{
	const struct attempt *attempt = player_attempt(a->p);
	struct command_line l = {0};

	if (!attempt_awaits_answer(attempt) || session_asks(a->session)[0] ||
	    !expects_number(attempt))
		return true;
	bool is_answer =
	    command_line_peek(&l, bytes_of(line)) && l.row == &cmd_submit && l.nargs == 1;
	bool accepts = !is_answer || has_variable(l.args[0]) ||
		       pattern_answer_is_number(l.args[0]) ||
		       is_listed_answer(attempt->exercise, l.args[0]);

	if (!accepts) {
		buf_puts(err, "invalid answer \"");
		pattern_put_words(err, l.args[0]);
		buf_puts(err, "\": expected a number, or `help`");
		if (attempt->exercise->hints.n)
			buf_puts(err, " or `hint`");
	}
	command_line_free(&l);
	return accepts;
}
