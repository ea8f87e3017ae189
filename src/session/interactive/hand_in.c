#include "session/interactive/hand_in.h"

#include "base/os/replace.h"
#include "base/split.h"
#include "base/text.h"
#include "session/interactive/session_state.h"
#include "session/interactive/solutions.h"
#include "session/script/exercise/grade.h"
#include "session/script/exercise/open.h"
#include "session/script/rows.h"

/* Appends the commands of a script's first solution, without their output: all solutions must fit
 * into one submission.  False: the script has none. */
static bool put_commands(struct buf *out, const struct scope *script)
{
	bool has_begun = false;

	for (size_t i = 0; i < script->items.n; i++) {
		const struct scope_item *it = &script->items.v[i];
		struct command_line l = {0};

		if (it->kind != ITEM_COMMAND)
			continue;
		const struct command_row *row = command_line_peek(&l, it->text) ? l.row : NULL;
		command_line_free(&l);
		if (has_begun && (row == &cmd_open_exercise || row == &cmd_quit))
			break;
		has_begun |= row == &cmd_open_exercise;
		if (!has_begun)
			continue;
		buf_puts(out, row == &cmd_open_exercise ? "\n" : "");
		buf_put_bytes(out, it->text);
		buf_putc(out, '\n');
	}
	return has_begun;
}

static bool put_solution(struct buf *out, struct session *s, const char *name)
{
	struct buf text = {0}, ignored = {0};
	struct scope script = {0};
	bool ok = solutions_read(name, &text) &&
		  scope_parse(&script, name, buf_bytes(&text), &ignored) &&
		  put_commands(out, &script);

	if (!ok) {
		text_safe(session_warning(s), bytes_of(name), false);
		buf_puts(&s->warning, " is left out, since its file is unreadable or no solution");
	}
	scope_free(&script);
	buf_free(&text);
	buf_free(&ignored);
	return ok;
}

/* Returns how many it has appended. */
static size_t put_solutions(struct buf *out, struct session *s)
{
	struct buf names = {0};
	size_t count = 0;

	solutions_put_names(&names);
	for (struct bytes rest = buf_bytes(&names), name; bytes_split(&rest, '\0', &name);)
		count += put_solution(out, s, name.p);
	buf_free(&names);
	return count;
}

/* A grade has no exercise if the whole file is rejected, or if this session does not know the exercise. */
static void warn_of_failure(void *session, const struct grade *g)
{
	struct session *s = session;

	if (g->verdict == VERDICT_PASS)
		return;
	buf_printf(session_warning(s), "%s%s", g->exercise ? g->exercise->name : "",
		   g->exercise ? " does not pass: " : "not checked: ");
	text_safe(&s->warning, buf_bytes(&g->message), false);
}

bool session_hand_in(struct session *s, const char *path, struct buf *err)
{
	struct buf text = {0};

	buf_puts(&text, "# Solutions of exercises, for `etcdscope run --grade`\n");
	size_t count = put_solutions(&text, s);
	if (!count)
		buf_puts(err, "no exercise is solved yet: `exercise` lists them");
	bool ok = count && replace_file(path, buf_bytes(&text), err);
	if (ok) {
		grade_each_solution(&s->exercises, buf_bytes(&text),
				    (struct grade_visitor){.take = warn_of_failure, .arg = s});
		buf_clear(&s->notice);
		buf_printf(&s->notice, "saved %zu solution%s to %s", count, count == 1 ? "" : "s",
			   path);
	}
	buf_free(&text);
	return ok;
}
