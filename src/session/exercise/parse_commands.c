/* The lines of an exercise that contain commands or patterns of commands. */
#include "base/blanks.h"
#include "session/exercise/parse.h"

#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "etcd/api/version.h"
#include "session/attempt/pattern.h"
#include "session/attempt/program.h"
#include "session/exercise/pattern_check.h"
#include "session/script/rows.h"
#include "shell/interpreter/syntax/parse.h"

static struct bytes keep(struct exercise *e, struct bytes text)
{
	return (struct bytes){heap_dup_bytes(e->arena, text.p, text.n), text.n};
}

static void add_command(struct exercise *e, struct bytes text, size_t line)
{
	vec_push(&e->commands, ((struct exercise_command){keep(e, text), line}));
}

static bool check_command(const struct command_line *l, bool in_set_up, struct buf *err)
{
	struct parsed p = {.etcd_version = ETCD_NEWEST};
	bool acts = l->row && (l->row->layer == LAYER_SHELL || (in_set_up && l->row == &cmd_new));

	if (!acts) {
		buf_printf(err,
			   "%s is not allowed here: expected a command that acts on the cluster",
			   l->row ? l->row->name : "an assignment");
		return false;
	}
	bool ok = l->row == &cmd_new || parse_flags(&p, l->row, l->args, l->nargs, err) ||
		  p.other_version;
	parsed_free(&p);
	return ok;
}

bool parse_command(struct exercise *e, struct bytes text, size_t line)
{
	scoped(command_line) l = {0};
	scoped(buf) err = {0};

	if (command_line_read(&l, text, &err) && check_command(&l, e->tasks.n == 0, &err))
		add_command(e, text, line);
	else
		exercise_fail(e, line, "%s", buf_str(&err));
	return !e->error;
}

/* If a rival's command has variables, only its name can be checked. */
static bool parse_rival_command(struct exercise *e, struct bytes text, size_t line)
{
	scoped(command_line) l = {0};
	scoped(buf) err = {0};

	if (!command_line_read(&l, text, &err) || !program_check(&l, &err))
		exercise_fail(e, line, "%s", buf_str(&err));
	else if (l.row && (l.row->layer != LAYER_SHELL || l.row == &cmd_retry || l.client.n))
		exercise_fail(e, line, "a rival cannot use %s: expected a command such as put",
			      l.client.n ? "as" : l.row->name);
	else if (l.row && l.row != &cmd_stop && !memchr(text.p, '$', text.n))
		parse_command(e, text, line);
	else
		add_command(e, text, line);
	return !e->error;
}

/* Adds the commands of a line such as `get /n; put /n 1`, and sets *added to them. */
static bool parse_list(struct exercise *e, struct bytes text, size_t line,
		       bool (*parse)(struct exercise *, struct bytes, size_t),
		       struct index_range *added)
{
	scoped(pasted) syntax = {.is_program = true, .allows_deviations = e->is_stored};
	scoped(pasted_commands) list = {0};
	scoped(buf) err = {0};

	*added = (struct index_range){.first = e->commands.n};
	if (!pasted_read(&syntax, text, &list, &err))
		exercise_fail(e, line, "%s", buf_str(&err));
	else if (!list.v.n)
		exercise_fail(e, line, "missing command: expected one such as `get /a`");
	for (; !e->error && added->n < list.v.n; added->n++)
		parse(e, pasted_command(&list, added->n), line);
	return !e->error;
}

bool parse_rival(struct exercise *e, struct bytes text, size_t line)
{
	struct index_range commands;

	if (parse_list(e, text, line, parse_rival_command, &commands))
		vec_push(&e->rivals, commands);
	return !e->error;
}

/* The line's assignments are made now, so its commands are kept with their variables expanded. */
bool parse_set_up(struct exercise *e, struct bytes text, size_t line)
{
	struct program_memory memory = {0};
	struct command_line l = {0};
	scoped(buf) command = {0};
	struct index_range written;

	if (e->set_ups.n == SET_UPS_MAX)
		return exercise_fail(e, line, "too many set-ups: at most %d", SET_UPS_MAX);
	parse_list(e, text, line, parse_rival_command, &written);
	size_t first = e->commands.n;
	for (size_t i = 0; !e->error && i < written.n; i++) {
		buf_clear(&command);
		command_line_read(&l, e->commands.v[written.first + i].text, &command);
		if (l.row == &cmd_stop)
			exercise_fail(e, line, "a set-up cannot use stop");
		else if (l.row && !program_check_text(memory.variables, l.text, &command))
			exercise_fail(e, line, "%s", buf_str(&command));
		else if (program_execute(&memory, e->arena, &l, &command) == PROGRAM_SENDS)
			parse_command(e, buf_bytes(&command), line);
	}
	vec_push(&e->set_ups,
		 ((struct exercise_set_up){{first, e->commands.n - first}, memory.variables}));
	command_line_free(&l);
	return !e->error;
}

static void check_rival_variables(struct exercise *e, const struct variable *variables)
{
	VEC(struct bytes) texts = {0};
	VEC(size_t) lines = {0};
	scoped(buf) name = {0};

	for (size_t i = 0; i < e->rivals.n; i++)
		for (size_t k = 0; k < e->rivals.v[i].n; k++) {
			vec_push(&texts, e->commands.v[e->rivals.v[i].first + k].text);
			vec_push(&lines, e->commands.v[e->rivals.v[i].first + k].line);
		}
	size_t found = texts.n ? program_find_unset(variables, texts.v, texts.n, &name) : 0;
	if (found)
		exercise_fail(e, lines.v[found - 1],
			      "$%.40s is not set: expected an assignment in a rival's line or in "
			      "each `setup` line",
			      name.p);
	vec_free(&texts);
	vec_free(&lines);
}

/* Defines $TURNS in a set-up, if a condition needs it. */
static void add_turns(struct exercise *e, struct exercise_set_up *set_up)
{
	struct program_memory with_turns = {.variables = set_up->variables};
	scoped(buf) ignored = {0};

	program_set_number(&with_turns, e->arena, TURNS_VARIABLE, 0);
	for (size_t i = 0; e->rivals.n && i < e->conditions.n; i++) {
		struct bytes text = e->conditions.v[i].source.text;

		if (!program_check_text(set_up->variables, text, &ignored) &&
		    program_check_text(with_turns.variables, text, &ignored)) {
			set_up->variables = with_turns.variables;
			e->counts_turns = true;
		}
	}
}

void parse_check_variables(struct exercise *e)
{
	scoped(buf) err = {0};

	for (size_t i = 0; !e->error && i < e->set_ups.n; i++) {
		check_rival_variables(e, e->set_ups.v[i].variables);
		add_turns(e, &e->set_ups.v[i]);
		for (size_t k = 0; !e->error && k < e->conditions.n; k++) {
			struct exercise_command source = e->conditions.v[k].source;

			if (!program_check_text(e->set_ups.v[i].variables, source.text, &err))
				exercise_fail(e, source.line, "%s", buf_str(&err));
		}
	}
}

/* --- patterns of commands */

/* Returns the full name for an alias such as compact, and any other word unchanged. */
static struct bytes full_name(struct bytes word)
{
	for (size_t i = 0; i < command_count(); i++)
		if (command_at(i)->alias && bytes_is(word, command_at(i)->alias))
			return bytes_of(command_at(i)->name);
	return word;
}

static bool is_named_flag(struct bytes word)
{
	return word.n > 2 && bytes_starts(word, BYTES("--")) && word.p[2] >= 'a' &&
	       word.p[2] <= 'z';
}

/* Appends the words with their flags in alphabetical order, as a command's spelling has them. */
static void put_sorted(struct buf *out, struct bytes text)
{
	VEC(struct bytes) words = {0};

	for (struct bytes word; (word = pattern_next_word(&text)).n;)
		vec_push(&words, word);
	for (size_t i = 0; i < words.n; i++) {
		for (size_t k = i + 1; is_named_flag(words.v[i]) && k < words.n; k++)
			if (is_named_flag(words.v[k]) &&
			    bytes_cmp(pattern_flag_name(words.v[k]),
				      pattern_flag_name(words.v[i])) < 0) {
				struct bytes later = words.v[i];

				words.v[i] = words.v[k];
				words.v[k] = later;
			}
		buf_printf(out, " %.*s", (int)words.v[i].n, words.v[i].p);
	}
	vec_free(&words);
}

static bool parse_command_pattern(struct exercise *e, struct bytes text, size_t line,
				  bool name_suffices, struct bytes *pattern)
{
	struct bytes rest = text, word = pattern_next_word(&rest);
	scoped(buf) out = {0}, err = {0};

	if (bytes_is(word, "as")) {
		struct bytes client = pattern_next_word(&rest);
		buf_printf(&out, "as %.*s ", (int)client.n, client.p);
		word = pattern_next_word(&rest);
	}
	size_t name_at = out.n;

	buf_put_bytes(&out, full_name(word));
	put_sorted(&out, rest);
	*pattern = keep(e, buf_bytes(&out));
	if (pattern_check_comment(e, text, line) &&
	    !pattern_check_command(bytes_from(*pattern, name_at), name_suffices, &err))
		exercise_slip(e, line, "%s", err.p);
	return !e->error;
}

bool parse_allow(struct exercise *e, struct bytes text, size_t line)
{
	struct bytes item, pattern = BYTES("faults");

	if (!text.n)
		return exercise_fail(e, line,
				     "missing commands: expected `allow get, put, faults`");
	pattern_check_typography(e, text, line);
	while (!e->error && bytes_split(&text, ',', &item)) {
		pattern_check_operators(e, item, line);
		if (bytes_is(without_outer_whitespace(item), "faults"))
			pattern = BYTES("faults");
		else
			parse_command_pattern(e, item, line, true, &pattern);
		vec_push(&e->allowed, pattern);
	}
	return !e->error;
}

/* --- conditions */

static const char *const kind_words[] = {
    [CONDITION_RESPONSE] = "response", [CONDITION_TRACE] = "trace",
    [CONDITION_PROBE] = "probe",       [CONDITION_UNDISTURBED] = "undisturbed",
    [CONDITION_ANSWER] = "answer",     NULL};
static const char *const link_words[] = {
    [LINK_OR] = "or", [LINK_AND] = "and", [LINK_THEN] = "then", NULL};

/* The position of a word in a list that ends with NULL; -1 if it is not there. */
static int find_word(const char *const *list, struct bytes word)
{
	for (int i = 0; list[i]; i++)
		if (bytes_is(word, list[i]))
			return i;
	return -1;
}

bool parse_is_condition(struct bytes word)
{
	return find_word(kind_words, word) >= 0 || find_word(link_words, word) >= 0 ||
	       bytes_is(word, "not");
}

static bool is_in_quotes(struct bytes text, const char *at)
{
	const char *c = text.p, *end = text.p + text.n;

	while (c < at)
		c += *c == '"' || *c == '\'' ? words_quoted_length(bytes_between(c, end)) : 1;
	return c > at;
}

/* Word processors replace `->` with one of these. */
static bool is_typographic_arrow(struct bytes word)
{
	return bytes_is(word, "→") || bytes_is(word, "–>") || bytes_is(word, "—>");
}

static bool has_joined_arrow(struct bytes text)
{
	for (struct bytes word; (word = pattern_next_word(&text)).n;)
		if (!is_typographic_arrow(word) &&
		    (bytes_find(word, BYTES("->")) || bytes_find(word, BYTES("→"))))
			return true;
	return false;
}

bool parse_split_at_arrow(struct bytes *text, bool has_quotes, struct bytes *output)
{
	struct bytes rest = *text, arrow = {0};

	for (struct bytes word; !bytes_is(arrow, "->") && (word = pattern_next_word(&rest)).n;) {
		bool is_arrow = bytes_is(word, "->") || (!arrow.n && is_typographic_arrow(word) &&
							 without_outer_whitespace(rest).n);

		if (is_arrow && !(has_quotes && is_in_quotes(*text, word.p))) {
			arrow = word;
			*output = rest;
		}
	}
	if (arrow.n)
		text->n = (size_t)(arrow.p - text->p);
	return arrow.n > 0;
}

static bool only_reads(const struct exercise *e, struct index_range commands)
{
	scoped(command_line) l = {0};
	bool reads = true;

	for (size_t i = 0; reads && i < commands.n; i++) {
		reads = command_line_peek(&l, e->commands.v[commands.first + i].text) &&
			l.row == &cmd_get && !l.cut.npipes && !l.cut.background;
		for (size_t k = 0; reads && k < l.nargs; k++)
			reads = !bytes_is(pattern_flag_name(l.args[k]), "--rev") &&
				!bytes_is(l.args[k], "--");
	}
	return reads;
}

static bool parse_operands(struct exercise *e, struct exercise_condition *c, struct bytes text,
			   size_t line)
{
	struct bytes output = BYTES("");
	bool has_arrow = c->kind != CONDITION_TRACE &&
			 parse_split_at_arrow(&text, c->kind == CONDITION_PROBE, &output);

	c->output = has_arrow ? keep(e, output) : BYTES("*");
	text = without_outer_whitespace(text);
	if (c->kind == CONDITION_UNDISTURBED)
		return (e->kind == EXERCISE_SAFE && !text.n && !has_arrow) ||
		       exercise_fail(e, line,
				     "undisturbed stands alone, and only in a safe exercise");
	if (c->kind == CONDITION_ANSWER) {
		c->subject = keep(e, text);
		return (e->kind == EXERCISE_PREDICT && text.n && !has_arrow &&
			!memchr(text.p, ' ', text.n)) ||
		       exercise_fail(e, line,
				     "invalid answer: expected one word, in a predict exercise");
	}
	if (!text.n || (c->kind == CONDITION_PROBE && !has_arrow))
		return exercise_fail(
		    e, line,
		    "incomplete %s: expected `response COMMAND [-> OUTPUT]`, `trace "
		    "LINE` or `probe COMMAND -> OUTPUT`",
		    kind_words[c->kind]);
	if (c->kind == CONDITION_PROBE) {
		c->only_reads = parse_list(e, text, line, parse_command, &c->commands) &&
				only_reads(e, c->commands);
		return !e->error;
	}
	if (c->kind == CONDITION_RESPONSE && !has_arrow && has_joined_arrow(text))
		exercise_slip(
		    e, line,
		    "an arrow is part of a word: expected a space on each side, or a final `-> *`");
	if (c->kind == CONDITION_RESPONSE)
		return parse_command_pattern(e, text, line, false, &c->subject);
	c->subject = keep(e, text);
	e->reads_trace = true;
	return pattern_check_comment(e, text, line) && pattern_check_trace(e, text, line);
}

static bool is_in_history(const struct exercise_condition *c)
{
	return c->kind == CONDITION_RESPONSE || c->kind == CONDITION_TRACE;
}

static bool check_link(struct exercise *e, const struct exercise_condition *c, size_t line)
{
	if (c->link != LINK_THEN)
		return true;
	if (c->negated)
		return exercise_fail(e, line,
				     "`not` cannot follow `then`: put it before the first line");
	return (is_in_history(c) && is_in_history(&e->conditions.v[e->conditions.n - 1])) ||
	       exercise_fail(e, line, "`then` orders only responses and trace lines: use `and`");
}

bool parse_condition(struct exercise *e, struct exercise_check *check, struct bytes text,
		     size_t line)
{
	const struct exercise_command source = {keep(e, without_outer_whitespace(text)), line};
	struct bytes word = pattern_next_word(&text);
	int link = find_word(link_words, word);
	struct exercise_condition c = {.link = link < 0 ? LINK_OR : (enum condition_link)link,
				       .source = source};

	if (!pattern_check_typography(e, source.text, line))
		return false;
	if ((link >= 0) != (check->conditions.n > 0))
		return exercise_fail(e, line,
				     link < 0
					 ? "expected `then`, `and` or `or` before this condition"
					 : "the first condition takes no `then`, `and` or `or`");
	if (link >= 0)
		word = pattern_next_word(&text);
	c.negated = bytes_is(word, "not");
	if (c.negated)
		word = pattern_next_word(&text);
	int kind = find_word(kind_words, word);
	if (kind < 0)
		return exercise_fail(e, line,
				     "unknown condition \"%.*s\": expected response, trace, probe, "
				     "undisturbed or answer",
				     (int)word.n, word.p);
	if (e->conditions.n == CONDITIONS_MAX)
		return exercise_fail(e, line, "too many conditions: at most %d", CONDITIONS_MAX);
	if (e->kind != EXERCISE_PREDICT && bytes_find(text, BYTES("$ANSWER")))
		return exercise_fail(e, line, "$ANSWER has a value only in a predict exercise");
	c.kind = (enum condition_kind)kind;
	if (c.kind != CONDITION_ANSWER && !pattern_check_operators(e, text, line))
		return false;
	if (!check_link(e, &c, line) || !parse_operands(e, &c, text, line) ||
	    !pattern_check_comment(e, c.subject, line) || !pattern_check_comment(e, c.output, line))
		return false;
	vec_push(&e->conditions, c);
	check->conditions.n++;
	return true;
}
