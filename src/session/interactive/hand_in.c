#include "session/interactive/hand_in.h"

#include "base/os/replace.h"
#include "base/split.h"
#include "base/text.h"
#include "session/interactive/exercises.h"
#include "session/interactive/session_state.h"
#include "session/interactive/solutions.h"
#include "session/exercise/grade.h"
#include "session/script/release.h"
#include "session/script/rows.h"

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
	scoped(buf) text = {0}, ignored = {0};
	scoped(scope) script = {0};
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
	return ok;
}

/* Returns how many it has appended. */
static size_t put_solutions(struct buf *out, struct session *s)
{
	scoped(buf) names = {0};
	size_t count = 0;

	solutions_put_names(&names);
	for (struct bytes rest = buf_bytes(&names), name; bytes_split(&rest, '\0', &name);)
		count += put_solution(out, s, name.p);
	return count;
}

static bool is_of_whole_file(const struct grade *g)
{
	return !g->exercise && !g->unknown_name.n;
}

/* A solution whose exercise this session lacks was graded when it was stored. */
static void warn_of_failure(void *session, const struct grade *g)
{
	struct session *s = session;

	if (g->verdict == VERDICT_PASS || g->unknown_name.n)
		return;
	if (g->exercise)
		buf_printf(session_warning(s), "%s does not pass: ", g->exercise->name);
	else
		buf_puts(session_warning(s), "no solution will count, since --grade says: ");
	text_safe(&s->warning, buf_bytes(&g->message), false);
}

bool session_hand_in(struct session *s, const char *path, struct buf *err)
{
	scoped(buf) text = {0};

	buf_puts(&text, SOLUTIONS_HEADING "\n" RELEASE_LINE "\n");
	size_t count = put_solutions(&text, s);
	if (!count)
		buf_puts(err, "no exercise is solved yet");
	bool ok = count && replace_file(path, buf_bytes(&text), err);
	if (ok) {
		grade_each_solution(&s->exercises, buf_bytes(&text),
				    (struct grade_visitor){.take = warn_of_failure, .arg = s});
		buf_clear(&s->notice);
		buf_printf(&s->notice, "saved %zu solution%s to %s", count, count == 1 ? "" : "s",
			   path);
	}
	return ok;
}

/* --- restoring */

bool hand_in_has_heading(struct bytes text)
{
	struct bytes line;

	return scope_next_line(&text, &line) && bytes_is(line, SOLUTIONS_HEADING);
}

struct restoring {
	struct session *session;
	struct restored *restored;
	struct buf rejection; /* of the whole file */
};

static void list_name(struct buf *list, struct bytes name)
{
	buf_puts(list, list->n ? ", " : "");
	text_safe(list, name, false);
}

static void restore_solution(void *restoring, const struct grade *g)
{
	struct restoring *r = restoring;
	enum restore_result result = RESTORE_FAILS;

	if (g->verdict == VERDICT_PASS)
		result = session_restore_solution(r->session, g->exercise, buf_bytes(&g->script));
	if (result == RESTORE_KEPT)
		r->restored->kept++;
	else if (result == RESTORE_UNNEEDED)
		r->restored->unneeded++;
	else if (g->exercise)
		list_name(&r->restored->failing, bytes_of(g->exercise->name));
	else if (!is_of_whole_file(g))
		list_name(&r->restored->unknown, buf_bytes(&g->unknown_name));
	else if (!r->rejection.n)
		text_safe(&r->rejection, buf_bytes(&g->message), false);
}

void session_restore_solutions(struct session *s, const char *name, struct bytes text,
			       struct restored *r, struct buf *err)
{
	struct restoring restoring = {.session = s, .restored = r};
	scoped(scope) script = {0};

	grade_each_solution(&s->exercises, text,
			    (struct grade_visitor){.take = restore_solution, .arg = &restoring});
	if (restoring.rejection.n)
		buf_printf(err, "%s: %s", name, restoring.rejection.p);
	else /* grading ends at a malformed line, silently if that follows a complete solution */
		scope_parse(&script, name, text, err);
	buf_free(&restoring.rejection);
}
