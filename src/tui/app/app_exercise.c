/* The prompt in an exercise, where typing is input and not a series of keys. */
#include "shell/interpreter/table.h"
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

void app_put_meant_line(const struct app *a, const char *line, struct buf *out)
{
	size_t length = strcspn(line, " \t");
	bool is_one_word = length && !line[length + strspn(line + length, " \t")];

	if (is_one_word && attempt_awaits_answer(player_attempt(a->p)) &&
	    !session_asks(a->session)[0] && !command_row_of(bytes_of(line)))
		buf_puts(out, "submit ");
	buf_puts(out, line);
}
