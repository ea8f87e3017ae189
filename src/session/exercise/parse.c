/* Reads the file of an exercise: its heading, its tasks and the keywords of its `#!` lines. */
#include "session/exercise/parse.h"

#include "base/blanks.h"
#include "base/go/number.h"
#include "base/path.h"
#include "base/text.h"
#include "session/attempt/pattern.h"
#include "session/script/resolver.h"
#include "session/script/stage.h"

enum { NAME_LENGTH_MAX = 40, MESSAGE_COLUMNS_MAX = 78, COUNT_MAX = 1000 };

struct parser {
	struct exercise *e;
	struct exercise_check *check; /* that conditions belong to; NULL: none */
	size_t line;
	bool in_question; /* the previous line was a `#?` line */
};

/* Returns `start`, a space if that is not empty, and the text made safe. */
static const char *join_text(struct exercise *e, const char *start, struct bytes text)
{
	scoped(buf) out = {0};

	buf_printf(&out, "%s%s", start, *start ? " " : "");
	text_safe(&out, without_outer_whitespace(text), false);
	return heap_dup_bytes(e->arena, buf_str(&out), out.n);
}

static bool is_name(struct bytes word)
{
	for (size_t i = 0; i < word.n; i++) {
		char c = word.p[i];
		bool is_alnum =
		    (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
		if (!is_alnum && (i == 0 || (c != '-' && c != '_')))
			return false;
	}
	return word.n > 0 && word.n <= NAME_LENGTH_MAX;
}

static bool parse_heading(struct exercise *e, struct bytes text)
{
	struct bytes title = {0}, line = {0};

	scope_next_line(&text, &title);
	scope_next_line(&text, &line);
	size_t heading = exercise_heading_line(e->source);
	if (!heading)
		return exercise_fail(e, 2, "not an exercise: expected `#! exercise NAME KIND`");
	if (!line.p && memchr(title.p, '\r', title.n))
		return exercise_fail(e, 1, "%s", scope_cr);
	if (heading != 2 || !line.p || !bytes_starts(line, BYTES("#!")))
		return exercise_fail(e, heading,
				     "misplaced `#! exercise`: expected it at the start of line 2, "
				     "directly below `# TITLE`");
	line = bytes_from(line, strlen("#!"));
	pattern_next_word(&line);
	struct bytes name = pattern_next_word(&line), kind = without_outer_whitespace(line);
	if (!is_name(name))
		return exercise_fail(e, 2,
				     "invalid name \"%.*s\": expected up to %d letters, digits and "
				     "hyphens, as in `#! exercise stale-read make`",
				     (int)name.n, name.p, NAME_LENGTH_MAX);
	e->title = e->name = join_text(e, "", name);
	if (!bytes_starts(title, BYTES("# ")) || without_outer_whitespace(title).n < 2)
		return exercise_fail(e, 1, "missing title: expected `# TITLE`");
	e->title = join_text(e, "", bytes_from(title, 1));
	for (e->kind = EXERCISE_SAFE; !bytes_is(kind, exercise_kind_names[e->kind]); e->kind--)
		if (e->kind == EXERCISE_PREDICT)
			return exercise_fail(
			    e, 2, "invalid kind \"%.*s\": expected predict, make, repair or safe",
			    (int)kind.n, kind.p);
	return true;
}

/* --- keywords */

/* Returns the text of a goal, a never, a tip or a hint. */
static const char *read_message(struct parser *p, struct bytes text, bool is_one_row)
{
	const char *message = join_text(p->e, "", text);

	if (!*message)
		exercise_fail(p->e, p->line, "missing text: expected a sentence after the keyword");
	else if (is_one_row && text_columns(bytes_of(message)) > MESSAGE_COLUMNS_MAX)
		exercise_fail(p->e, p->line, "the text has %d characters: expected at most %d",
			      text_columns(bytes_of(message)), MESSAGE_COLUMNS_MAX);
	return message;
}

static struct exercise_check new_check(struct parser *p, enum check_kind kind, struct bytes text)
{
	return (struct exercise_check){.kind = kind,
				       .text = read_message(p, text, kind != CHECK_GOAL),
				       .conditions.first = p->e->conditions.n,
				       .line = p->line};
}

static void read_goal(struct parser *p, struct bytes text)
{
	struct exercise *e = p->e;

	if (e->goals.n == GOALS_MAX)
		exercise_fail(e, p->line, "too many goals: at most %d", GOALS_MAX);
	if (e->kind == EXERCISE_PREDICT && e->goals.n + 1 != e->tasks.n)
		exercise_fail(e, p->line,
			      "unexpected goal: each `#?` line is followed by one goal");
	vec_push(&e->goals, new_check(p, CHECK_GOAL, text));
	p->check = &e->goals.v[e->goals.n - 1];
}

static void read_never(struct parser *p, struct bytes text)
{
	vec_push(&p->e->nevers, new_check(p, CHECK_NEVER, text));
	p->check = &p->e->nevers.v[p->e->nevers.n - 1];
}

static void read_tip(struct parser *p, struct bytes text)
{
	vec_push(&p->e->tips, new_check(p, CHECK_TIP, text));
	p->check = &p->e->tips.v[p->e->tips.n - 1];
}

static void read_hint(struct parser *p, struct bytes text)
{
	vec_push(&p->e->hints, read_message(p, text, true));
}

static void read_allow(struct parser *p, struct bytes text)
{
	parse_allow(p->e, text, p->line);
}

static void read_rival(struct parser *p, struct bytes text)
{
	parse_rival(p->e, text, p->line);
}

static void read_set_up(struct parser *p, struct bytes text)
{
	parse_set_up(p->e, text, p->line);
}

static void read_faults(struct parser *p, struct bytes text)
{
	if (text.n)
		exercise_fail(p->e, p->line, "unexpected text: expected `#! faults` alone");
	p->e->has_faults = true;
}

static int read_count(struct parser *p, struct bytes text)
{
	uint64_t n = 0;

	if (go_parse_uint(text, 10, &n, NULL) && n <= COUNT_MAX)
		return (int)n;
	return exercise_fail(p->e, p->line, "invalid number \"%.*s\": expected 0 to %d",
			     (int)text.n, text.p, COUNT_MAX);
}

static void read_par(struct parser *p, struct bytes text)
{
	p->e->par = read_count(p, text);
}

static void read_demo(struct parser *p, struct bytes text)
{
	p->e->demo = read_count(p, text);
}

enum { IN_SAFE = 1 << EXERCISE_SAFE, IN_ALL = 15, IN_TYPED = IN_ALL & ~(1 << EXERCISE_PREDICT) };

static const struct keyword {
	const char *name;
	unsigned kinds;
	void (*read)(struct parser *p, struct bytes text);
} keywords[] = {
    {.name = "goal", .kinds = IN_ALL, .read = read_goal},
    {.name = "never", .kinds = IN_TYPED, .read = read_never},
    {.name = "tip", .kinds = IN_TYPED, .read = read_tip},
    {.name = "hint", .kinds = IN_ALL, .read = read_hint},
    {.name = "allow", .kinds = IN_TYPED, .read = read_allow},
    {.name = "par", .kinds = IN_ALL, .read = read_par},
    {.name = "demo", .kinds = IN_ALL, .read = read_demo},
    {.name = "rival", .kinds = IN_SAFE, .read = read_rival},
    {.name = "setup", .kinds = IN_SAFE, .read = read_set_up},
    {.name = "faults", .kinds = IN_SAFE, .read = read_faults},
};

static void end_check(struct parser *p)
{
	if (p->check && !p->check->conditions.n)
		exercise_fail(
		    p->e, p->check->line,
		    "missing condition: expected a next line such as `#!   probe get /a -> "
		    "/a 1`");
	p->check = NULL;
}

static void read_keyword(struct parser *p, struct bytes name, struct bytes text)
{
	for (size_t i = 0; i < sizeof keywords / sizeof *keywords; i++) {
		if (!bytes_is(name, keywords[i].name))
			continue;
		end_check(p);
		if (keywords[i].kinds >> p->e->kind & 1)
			keywords[i].read(p, text);
		else
			exercise_fail(p->e, p->line, "%s is not allowed in a %s exercise",
				      keywords[i].name, exercise_kind_names[p->e->kind]);
		return;
	}
	exercise_fail(
	    p->e, p->line,
	    "unknown keyword \"%.*s\": expected goal, never, tip, hint, allow, par, demo, "
	    "rival, setup, faults or a condition",
	    (int)name.n, name.p);
}

/* text follows the `#!`. */
static void read_directive(struct parser *p, struct bytes text)
{
	struct bytes rest = text, word = pattern_next_word(&rest);

	if (!word.n)
		return;
	if (bytes_is(word, "exercise"))
		exercise_fail(p->e, p->line, "a second `#! exercise`: expected one in each file");
	else if (!parse_is_condition(word))
		read_keyword(p, word, without_outer_whitespace(rest));
	else if (p->check)
		parse_condition(p->e, p->check, text, p->line);
	else
		exercise_fail(p->e, p->line, "a condition must follow a goal, a never or a tip");
}

/* --- tasks and commands */

static struct exercise_task *last_task(const struct exercise *e)
{
	return e->tasks.n ? &e->tasks.v[e->tasks.n - 1] : NULL;
}

static void check_last_task(struct exercise *e)
{
	const struct exercise_task *task = last_task(e);

	if (task && !*task->question)
		exercise_fail(e, task->line, "missing task: expected a sentence after `#?`");
	if (task && (!e->goals.n || (e->kind == EXERCISE_PREDICT && e->goals.n != e->tasks.n)))
		exercise_fail(e, task->line, "this task has no goal: expected `#! goal TEXT`");
}

static void read_question(struct parser *p, struct bytes text)
{
	struct exercise *e = p->e;

	if (!p->in_question && e->tasks.n && e->kind != EXERCISE_PREDICT)
		exercise_fail(e, p->line, "a second task: only a predict exercise has several");
	if (!p->in_question) {
		end_check(p);
		check_last_task(e);
		vec_push(&e->tasks,
			 ((struct exercise_task){.question = "", .answer = "", .line = p->line}));
	}
	last_task(e)->question = join_text(e, last_task(e)->question, text);
}

static void read_answer(struct parser *p, struct bytes text)
{
	if (p->e->tasks.n)
		last_task(p->e)->answer = join_text(p->e, last_task(p->e)->answer, text);
	else
		exercise_fail(p->e, p->line, "an answer must follow a task: expected `#?` first");
}

/* The commands of the set-up, or of a task, are adjacent in the exercise's array. */
static void read_command(struct parser *p, struct bytes text)
{
	struct exercise *e = p->e;
	struct index_range *commands = e->tasks.n ? &last_task(e)->commands : &e->set_up;

	if (!commands->n)
		commands->first = e->commands.n;
	if (e->tasks.n && e->kind != EXERCISE_PREDICT)
		exercise_fail(e, p->line, "a command after the task: put the set-up before `#?`");
	else if (commands->first + commands->n != e->commands.n)
		exercise_fail(e, p->line,
			      "a command after a probe, a rival or a setup: move it above them");
	else if (parse_command(e, text, p->line))
		commands->n++;
}

static void read_item(struct parser *p, const struct scope_item *it)
{
	/* `# ! text` has the same text, but is a comment. */
	bool is_directive = it->kind == ITEM_NARRATION && bytes_starts(it->text, BYTES("!")) &&
			    it->text.p[-1] == '#';

	p->line = it->line;
	if (it->kind == ITEM_QUESTION && !it->text.n && !p->e->tasks.n)
		return; /* `save` writes one before the first command */
	if (is_directive && it->line > 2)
		read_directive(p, bytes_from(it->text, 1));
	else if (it->kind == ITEM_QUESTION)
		read_question(p, it->text);
	else if (it->kind == ITEM_ANSWER)
		read_answer(p, it->text);
	else if (it->kind == ITEM_COMMAND)
		read_command(p, it->text);
	p->in_question = it->kind == ITEM_QUESTION;
}

/* The stage starts zeroed. */
static const struct stage *rehearse(void *stage, const struct scope_item *it, struct buf *out,
				    struct buf *err)
{
	struct stage *d = stage;
	scoped(command_line) l = {0};
	struct config cfg;

	config_init(&cfg);
	if (!d->sh)
		stage_init(d, &cfg, trace_new(TRACE_STORY), false);
	if (it->row && command_line_read(&l, it->text, err) && stage_runs(&l) &&
	    stage_begin(d, &l, err) != STAGE_MALFORMED) {
		for (int events = 0; shell_busy(d->sh) && events < RUN_EVENTS_MAX; events++)
			shell_step(d->sh);
		buf_put_bytes(out, buf_bytes(&d->sh->out));
	}
	if (shell_busy(d->sh))
		buf_printf(err, "a command is too long: expected at most %d events",
			   RUN_EVENTS_MAX);
	return err->n ? NULL : d;
}

static void read_items(struct parser *p, const struct scope *scope, struct buf *err)
{
	struct stage stage = {0};
	struct resolver r;

	resolver_init(&r, scope, (struct resolver_mode){.arg = &stage, .rehearse = rehearse});
	if (p->e->is_stored)
		line_reader_trust(&r.reader);
	if (resolver_read(&r, SIZE_MAX, err))
		for (size_t i = 0; i < r.script.items.n && !p->e->error; i++)
			read_item(p, &r.script.items.v[i]);
	resolver_free(&r);
	stage_free(&stage);
	if (stage.trace)
		trace_free(stage.trace);
}

/* Puts the commands before the task in front of those of each `setup` line. */
static void complete_set_ups(struct exercise *e)
{
	if (!e->set_ups.n)
		vec_push(&e->set_ups, (struct exercise_set_up){0});
	for (size_t i = 0; i < e->set_ups.n; i++) {
		const struct index_range parts[] = {e->set_up, e->set_ups.v[i].commands};

		e->set_ups.v[i].commands =
		    (struct index_range){e->commands.n, parts[0].n + parts[1].n};
		for (size_t part = 0; part < 2; part++)
			for (size_t k = 0; k < parts[part].n; k++)
				vec_push(&e->commands, e->commands.v[parts[part].first + k]);
	}
	e->set_up = e->set_ups.v[0].commands;
}

static void parse_body(struct exercise *e)
{
	struct parser p = {.e = e};
	scoped(buf) err = {0};
	scoped(scope) scope = {0};

	if (scope_parse(&scope, e->path, e->source, &err))
		read_items(&p, &scope, &err);
	if (err.n)
		e->error = join_text(e, "", buf_bytes(&err));
	end_check(&p);
	if (!e->tasks.n)
		exercise_fail(e, p.line, "missing task: expected a line `#? TASK`");
	check_last_task(e);
	parse_check_variables(e);
}

struct exercise *exercise_parse(const char *path, struct bytes text, bool is_stored)
{
	struct exercise *e = xcalloc(1, sizeof *e);

	e->arena = heap_new();
	e->path = heap_dup_bytes(e->arena, path, strlen(path));
	e->source = (struct bytes){heap_dup_bytes(e->arena, text.p, text.n), text.n};
	e->title = e->name = join_text(e, "", bytes_of(base_name(path)));
	e->is_stored = is_stored;
	e->par = -1;
	if (parse_heading(e, e->source))
		parse_body(e);
	complete_set_ups(e);
	return e;
}
