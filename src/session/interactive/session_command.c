/* The commands demo, share and history.  Those that write files are in write/. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/interactive/write/passwords.h"
#include "commands/history/rows.h"
#include "session/script/naming.h"

/* --- demo */

static bool list_demos(struct session *s, const struct typed *t)
{
	const struct demo *list;
	size_t n = session_demos(s, &list), w = 0;

	for (size_t i = 0; i < n; i++)
		w = strlen(list[i].title) > w ? strlen(list[i].title) : w;
	for (size_t i = 0; i < n; i++) {
		if (list[i].number)
			buf_printf(t->out, "%2d", list[i].number);
		else
			buf_puts(t->out, "  ");
		buf_printf(t->out, "  %-*s  %2zu steps  %s\n", (int)w, list[i].title, list[i].steps,
			   list[i].summary);
	}
	return true;
}

void session_put_lessons(struct session *s, struct buf *out)
{
	const struct demo *menu;
	size_t n = session_menu(s, &menu);
	struct buf name = {0}, line = {0};

	for (size_t i = 0; i < n && !menu[i].unit; i++) {
		const struct demo *d = &menu[i];

		buf_clear(&name);
		demos_put_argument(&name, d);
		buf_clear(&line);
		buf_printf(&line, "%-4s %s%s%s", buf_str(&name),
			   d->exercise ? d->exercise->title : d->title, d->summary[0] ? ": " : "",
			   d->summary);
		text_safe(out, buf_bytes(&line), false);
		buf_putc(out, '\n');
	}
	buf_free(&name);
	buf_free(&line);
}

/* Only `etcdscope demo` takes a step.  Returns false, with a message, if the line has one. */
static bool check_no_step(const struct typed *t)
{
	char *lesson = typed_word(t, 0), *step = typed_word(t, 1);
	bool has_step = demos_names_step(lesson, step);

	if (has_step)
		buf_printf(t->err, "demo takes no step here: omit it, and then type `goto %s`",
			   step);
	free(lesson);
	free(step);
	return !has_step;
}

static bool run_demo(struct session *s, const struct typed *t)
{
	if (t->l->nargs == 0)
		return list_demos(s, t);
	if (t->l->nargs == 2 && !s->restoring && !check_no_step(t))
		return false;
	char *name = demos_operand(t->l);
	bool ok = true;
	if (session_means_lesson_list(s, name))
		session_put_lessons(s, t->out);
	else
		ok = session_load_demo(s, name, t->err);
	free(name);
	return ok;
}

/* --- share, history */

static bool run_share(struct session *s, const struct typed *t)
{
	if (t->l->nargs)
		return typed_wrong(t);
	scoped(buf) script = {0};

	player_write(s->player, &script, false);
	name_version(&script, player_default_version(s->player));
	buf_put_bytes(t->out, buf_bytes(&script));
	if (branch_has_password(s->player, 0))
		session_warn_of_password(s, "this script", "contains");
	return true;
}

/* A line for each command; of a block the first one and three dots. */
static void list_commands(const struct scope *scope, struct buf *out)
{
	size_t n = 0;

	for (size_t i = 0; i < scope->items.n; i++) {
		struct bytes rest = scope->items.v[i].text, line;
		if (scope->items.v[i].kind != ITEM_COMMAND || !scope_next_line(&rest, &line))
			continue;
		buf_printf(out, "%5zu  ", ++n);
		buf_put_bytes(out, line);
		buf_puts(out, rest.n ? " ...\n" : "\n");
	}
}

static bool run_history(struct session *s, const struct typed *t)
{
	struct buf text = {0};
	struct scope scope;

	if (t->l->nargs)
		return typed_wrong(t);
	player_write(s->player, &text, false);
	if (scope_parse(&scope, "history", buf_bytes(&text), t->err))
		list_commands(&scope, t->out);
	scope_free(&scope);
	buf_free(&text);
	return true;
}

/* --- */

const struct command_row cmd_demo = {
    .name = "demo",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .usage = "demo [number | words of a title | file]",
    .summary = "Lists the demos, or starts one",
    .description = "`demo course` starts or resumes the course. `demo list` lists all lessons, "
		   "including the exercises. Any of them opens by words of its title, as in `demo "
		   "disruptive follower`.",
    .example = "demo 1",
    .arguments = "course|list|@demo|@file",
    .on_session = run_demo,
};

const struct command_row cmd_share = {
    .name = "share",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "share",
    .summary = "Prints the session as a script to paste elsewhere",
    .example = "share",
    .on_session = run_share,
};

const struct command_row cmd_history = {
    .name = "history",
    .modes = IN_ANY_MODE,
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .looks = true,
    .with_arguments = &cmd_key_history,
    .usage = "history [key [--prefix] [--patch] [--since=REV]]",
    .summary = "Lists the commands that you typed; with a key, lists that key's changes",
    .description = "etcdctl has no such command. On a real cluster, `etcdctl watch KEY --rev=N` "
		   "replays a key's changes from revision N, unless N has been compacted.",
    .arguments = "@key",
    .example = "history",
    .on_session = run_history,
};
