#include "session/interactive/hand_in.h"

#include "base/os/replace.h"
#include "base/split.h"
#include "base/text.h"
#include "session/interactive/exercises.h"
#include "session/interactive/session_state.h"
#include "session/interactive/solutions.h"
#include "session/script/exercise/grade.h"
#include "session/script/exercise/open.h"
#include "session/script/exercise/parse.h"
#include "session/script/rows.h"

#define HEADING "# Solutions of exercises, for `etcdscope run --grade`"

static const struct command_row *row_of(const struct scope_item *it)
{
	return it->kind == ITEM_COMMAND ? command_row_of(it->text) : NULL;
}

/* The index of the first item from `i` on that begins a solution; past the last if there is none. */
static size_t find_solution(const struct scope *script, size_t i)
{
	while (i < script->items.n && row_of(&script->items.v[i]) != &cmd_open_exercise)
		i++;
	return i;
}

/* Appends the commands of the solution that begins at that item, without their output: all solutions
 * must fit into one submission. */
static void put_commands(struct buf *out, const struct scope *script, size_t first)
{
	for (size_t i = first, end = find_solution(script, first + 1); i < end; i++) {
		const struct scope_item *it = &script->items.v[i];

		if (row_of(it) == &cmd_quit)
			break;
		if (it->kind != ITEM_COMMAND)
			continue;
		buf_put_bytes(out, it->text);
		buf_putc(out, '\n');
	}
}

/* --- writing */

static bool put_solution(struct buf *out, struct session *s, const char *name)
{
	struct buf text = {0}, ignored = {0};
	struct scope script = {0};
	bool ok = solutions_read(name, &text) &&
		  scope_parse(&script, name, buf_bytes(&text), &ignored) &&
		  find_solution(&script, 0) < script.items.n;

	if (ok) {
		buf_putc(out, '\n');
		put_commands(out, &script, find_solution(&script, 0));
	} else {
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

	buf_puts(&text, HEADING "\n");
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

/* --- restoring */

bool hand_in_has_heading(struct bytes text)
{
	struct bytes line;

	return scope_next_line(&text, &line) && bytes_is(line, HEADING);
}

/* A teacher's exercise may not have been opened here yet, so its solution cannot be checked. */
static enum restore_result restore_unchecked(const char *name, struct bytes text)
{
	struct buf ignored = {0};
	enum restore_result result = RESTORE_UNNEEDED;

	if (!exercise_name_is_valid(bytes_of(name)))
		result = RESTORE_FAILS;
	else if (!solutions_read(name, &ignored))
		result = solutions_write(name, text, &ignored) ? RESTORE_KEPT : RESTORE_FAILS;
	buf_free(&ignored);
	return result;
}

static void restore_solution(struct session *s, const struct scope *script, size_t first,
			     struct restored *r)
{
	struct command_line l = {0};
	struct buf name = {0}, text = {0};

	if (command_line_peek(&l, script->items.v[first].text) && l.nargs == 1)
		buf_put_bytes(&name, l.args[0]);
	put_commands(&text, script, first);
	const struct exercise *e = session_exercise_named(s, buf_str(&name));
	enum restore_result result = e ? session_restore_solution(s, e, buf_bytes(&text))
				       : restore_unchecked(buf_str(&name), buf_bytes(&text));
	r->counts[result]++;
	if (result == RESTORE_FAILS) {
		buf_puts(&r->failing, r->failing.n ? ", " : "");
		text_safe(&r->failing, buf_bytes(&name), false);
	}
	command_line_free(&l);
	buf_free(&name);
	buf_free(&text);
}

bool session_restore_solutions(struct session *s, const char *name, struct bytes text,
			       struct restored *r, struct buf *err)
{
	struct scope script = {0};
	size_t count = 0;
	bool ok = text.n <= SUBMISSION_BYTES_MAX && scope_parse(&script, name, text, err);

	for (size_t i = 0; ok && i < script.items.n; i++)
		count += row_of(&script.items.v[i]) == &cmd_open_exercise;
	if (text.n > SUBMISSION_BYTES_MAX || count > SOLUTIONS_MAX) {
		buf_printf(err, "%s is too large: expected at most 256 KiB and %d solutions", name,
			   SOLUTIONS_MAX);
		ok = false;
	}
	for (size_t i = 0; ok && i < script.items.n; i++)
		if (row_of(&script.items.v[i]) == &cmd_open_exercise)
			restore_solution(s, &script, i, r);
	scope_free(&script);
	return ok;
}
