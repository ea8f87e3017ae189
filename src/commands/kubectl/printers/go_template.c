/* A template is run as it is read.  A part that is not chosen is read all the same, with nothing
 * printed, and a range reads its body once for each element. */
#include "commands/kubectl/printers/go_template.h"

#include <ctype.h>

#include "base/vec.h"
#include "kube/object/json.h"
#include "base/go/number.h"
#include "base/go/quote.h"

#define BLANKS " \t\r\n"

enum { DEEPEST = 50, MOST_WORK = 64 << 20, WORK_OF_A_NODE = 64 };

struct variable {
	struct bytes name;
	const cJSON *value;
};

struct run {
	const char *at;
	struct buf *out, *err; /* without `out` it only reads */
	VEC(struct variable) variables;
	cJSON *made; /* a list of all values that are no part of the tree */
	size_t work;
	int depth;
};

enum ending { END_OF_TEXT, END, ELSE };

static void fail(struct run *r, const char *text)
{
	buf_puts(r->err, r->err->n ? "" : text);
}

/* Ranges multiply and printf doubles, so the work of a whole template is counted.  False: stop. */
static bool spend(struct run *r, size_t work)
{
	r->work += work;
	if (r->work > MOST_WORK || r->depth > DEEPEST)
		fail(r, "the template nests or repeats beyond the simulation's limit");
	return !r->err->n;
}

static size_t weight(const cJSON *value)
{
	size_t n = WORK_OF_A_NODE + strlen(tree_text(value, ""));

	tree_each (child, value, "")
		n += weight(child);
	return n;
}

static const cJSON *made(struct run *r, cJSON *value)
{
	cJSON_AddItemToArray(r->made, value);
	spend(r, weight(value));
	return value;
}

static bool in_name(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

static bool accept(struct run *r, const char *token)
{
	size_t n = strlen(token);

	r->at += strspn(r->at, BLANKS);
	if (strncmp(r->at, token, n) != 0 || (in_name(*token) && in_name(r->at[n])))
		return false;
	r->at += n;
	return true;
}

static struct bytes read_name(struct run *r)
{
	const char *start = r->at;

	while (in_name(*r->at))
		r->at++;
	return bytes_between(start, r->at);
}

/* Its place among r->variables. */
static size_t find_variable(struct run *r, struct bytes name)
{
	for (size_t i = r->variables.n; i-- > 0;) {
		if (!spend(r, 1))
			break;
		if (bytes_eq(r->variables.v[i].name, name))
			return i;
	}
	fail(r, "undefined variable");
	return 0;
}

static const cJSON *read_literal(struct run *r)
{
	scoped(buf) text = {0};
	cJSON *value = NULL;
	size_t used = 0;
	int64_t number;
	int sign = accept(r, "-") ? -1 : 1;

	if (go_unquote(bytes_of(r->at), &used, &text))
		value = tree_new_text(buf_bytes(&text));
	else if (go_parse_int(read_name(r), 10, &number, NULL))
		value = tree_new_int(sign * number);
	else
		fail(r, "unexpected sign in operand");
	r->at += value ? used : 0;
	if (*r->at == '.')
		fail(r, "a number with a fraction is not simulated");
	return made(r, value);
}

static const cJSON *read_pipeline(struct run *r, const cJSON *dot);

/* `.`, `$v`, `"text"`, `3` or `(PIPELINE)`, with .FIELDS behind it. */
static const cJSON *read_operand(struct run *r, const cJSON *dot)
{
	const cJSON *value = dot;
	scoped(buf) key = {0};

	if (accept(r, "(")) {
		value = read_pipeline(r, dot);
		if (!accept(r, ")"))
			fail(r, "unclosed left paren");
	} else if (accept(r, "$")) {
		size_t place = find_variable(r, read_name(r));
		value = r->out ? r->variables.v[place].value : NULL;
	} else if (accept(r, "true")) {
		value = made(r, cJSON_CreateTrue());
	} else if (accept(r, "false")) {
		value = made(r, cJSON_CreateFalse());
	} else if (*r->at != '.') {
		value = read_literal(r);
	}
	for (; *r->at == '.'; buf_clear(&key)) {
		r->at++;
		buf_put_bytes(&key, read_name(r));
		value = key.n ? tree_entry(value, key.p) : value;
	}
	return value;
}

static void add_argument(struct run *r, struct bytes function, cJSON *arguments, const cJSON *value)
{
	bool skims = bytes_is(function, "len") || bytes_is(function, "index");

	spend(r,
	      skims ? (size_t)tree_count(value, "") + strlen(tree_text(value, "")) : weight(value));
	if (!cJSON_AddItemReferenceToArray(arguments, tree_get(value, "")))
		cJSON_AddItemToArray(arguments, cJSON_CreateNull());
}

static bool at_operand(struct run *r)
{
	r->at += strspn(r->at, BLANKS);
	return !r->err->n && !strchr("|)}", r->at[*r->at == '-']);
}

/* Behind the argument that decides an `and` or an `or`, the others are only read. */
static void read_arguments(struct run *r, const cJSON *dot, struct bytes function, cJSON *arguments)
{
	struct buf *out = r->out;

	while (at_operand(r)) {
		const cJSON *value = read_operand(r, dot);

		add_argument(r, function, arguments, value);
		if (bytes_is(function, go_template_is_true(value) ? "or" : "and"))
			r->out = NULL;
	}
	r->out = out;
}

/* `piped` is the value before a bar, which becomes the last argument; NULL: there is no bar. */
static const cJSON *read_command(struct run *r, const cJSON *dot, const cJSON *const *piped)
{
	r->at += strspn(r->at, BLANKS);
	if (!piped && (!isalpha((unsigned char)*r->at) || strncmp(r->at, "true", 4) == 0 ||
		       strncmp(r->at, "false", 5) == 0))
		return read_operand(r, dot);
	struct bytes name = read_name(r);
	cJSON *arguments = cJSON_CreateArray();

	read_arguments(r, dot, name, arguments);
	if (piped)
		add_argument(r, name, arguments, *piped);
	cJSON *result = !r->err->n && go_template_has(name, r->err) && r->out
			    ? go_template_call(name, arguments, r->err)
			    : NULL;
	cJSON_Delete(arguments);
	return made(r, result);
}

static const cJSON *read_pipeline(struct run *r, const cJSON *dot)
{
	r->depth++;
	const cJSON *value = spend(r, 1) ? read_command(r, dot, NULL) : NULL;

	while (!r->err->n && accept(r, "|"))
		value = read_command(r, dot, &value);
	r->depth--;
	return value;
}

static void close_action(struct run *r)
{
	if (accept(r, "-}}"))
		r->at += strspn(r->at, BLANKS);
	else if (!accept(r, "}}"))
		fail(r, *r->at ? "unexpected sign in command" : "unclosed action");
}

/* The rest of an action: [$a[, $b] :=] PIPELINE.  Its variables are added with the value. */
static const cJSON *read_action(struct run *r, const cJSON *dot)
{
	const char *start = r->at;
	struct bytes names[2];
	size_t n = 0;

	while (n < 2 && (!n || accept(r, ",")) && accept(r, "$"))
		names[n++] = read_name(r);
	if (!n || !accept(r, ":=")) {
		r->at = start;
		n = 0;
	}
	const cJSON *value = read_pipeline(r, dot);
	for (size_t i = 0; i < n; i++)
		vec_push(&r->variables, (struct variable){names[i], value});
	close_action(r);
	return value;
}

static enum ending put_part(struct run *r, const cJSON *dot, bool chosen);

/* Leaves r->at where it was.  The last `declared` variables are the key and the element. */
static void put_rounds(struct run *r, const cJSON *all, size_t declared)
{
	const cJSON **sorted = tree_sorted(all);
	const char *body = r->at;
	int i = 0;

	for (const cJSON *e = tree_first(all, ""); e && r->out && !r->err->n; e = e->next, i++) {
		const cJSON *element = *sorted ? sorted[i] : e;

		if (declared)
			r->variables.v[r->variables.n - 1].value = element;
		if (declared > 1)
			r->variables.v[r->variables.n - 2].value = made(
			    r, *sorted ? cJSON_CreateString(element->string) : tree_new_int(i));
		put_part(r, element, true);
		spend(r, WORK_OF_A_NODE + (size_t)(r->at - body));
		r->at = body;
	}
	free(sorted);
}

enum block { IF, WITH, RANGE };

static void put_block(struct run *r, const cJSON *dot, enum block block)
{
	size_t scope = r->variables.n;
	const cJSON *value = read_action(r, dot);
	bool done = go_template_is_true(value);

	if (block == RANGE && r->out && tree_get(value, "") && !cJSON_IsArray(value) &&
	    !cJSON_IsObject(value))
		fail(r, "range over anything but a list or a map is not simulated");
	if (block == RANGE)
		put_rounds(r, value, r->variables.n - scope);
	enum ending ending = put_part(r, block == IF ? dot : value, done && block != RANGE);
	while (ending == ELSE) {
		bool holds = true;

		if (accept(r, "if"))
			holds = go_template_is_true(read_action(r, dot));
		else
			close_action(r);
		ending = put_part(r, dot, holds && !done);
		done |= holds;
	}
	if (ending != END)
		fail(r, "unexpected EOF");
	close_action(r);
	r->variables.n = scope;
}

static void put_value(struct run *r, const cJSON *dot)
{
	size_t scope = r->variables.n;
	const cJSON *value = read_action(r, dot);

	if (!r->out || r->variables.n > scope || !spend(r, weight(value)))
		return;
	if (tree_get(value, ""))
		json_put_go_value(r->out, value);
	else
		buf_puts(r->out, "<no value>");
}

/* $v = PIPELINE.  False: the action is something else, and still unread. */
static bool assign(struct run *r, const cJSON *dot)
{
	const char *start = r->at;
	struct bytes name = accept(r, "$") ? read_name(r) : BYTES("");

	if (!name.n || !accept(r, "=")) {
		r->at = start;
		return false;
	}
	size_t place = find_variable(r, name);
	const cJSON *value = read_action(r, dot);
	if (r->out)
		r->variables.v[place].value = value;
	return true;
}

static void skip_comment(struct run *r)
{
	const char *end = strstr(r->at, "*/");

	r->at = end ? end + 2 : r->at + strlen(r->at);
	close_action(r);
}

/* Prints the text up to the next action, and enters that.  False: there is none. */
static bool open_action(struct run *r)
{
	const char *open = strstr(r->at, "{{"), *end = open ? open : r->at + strlen(r->at);
	bool trims = open && open[2] == '-' && isspace((unsigned char)open[3]);

	while (trims && end > r->at && strchr(BLANKS, end[-1]))
		end--;
	if (r->out)
		buf_add(r->out, r->at, (size_t)(end - r->at));
	r->at = open ? open + 2 + trims : end;
	return open;
}

/* Up to the word `end` or `else`. */
static enum ending put_part(struct run *r, const cJSON *dot, bool chosen)
{
	enum ending ending = END_OF_TEXT;
	size_t scope = r->variables.n;
	struct buf *out = r->out;

	r->out = chosen ? out : NULL;
	dot = r->out ? dot : NULL;
	for (r->depth++; ending == END_OF_TEXT && spend(r, 1) && open_action(r);) {
		if (accept(r, "end"))
			ending = END;
		else if (accept(r, "else"))
			ending = ELSE;
		else if (accept(r, "if"))
			put_block(r, dot, IF);
		else if (accept(r, "with"))
			put_block(r, dot, WITH);
		else if (accept(r, "range"))
			put_block(r, dot, RANGE);
		else if (accept(r, "/*"))
			skip_comment(r);
		else if (!assign(r, dot))
			put_value(r, dot);
	}
	r->depth--;
	r->out = out;
	r->variables.n = scope;
	return ending;
}

bool go_template_put(struct buf *out, const char *template, const cJSON *tree, struct buf *err)
{
	struct run r = {.at = template, .out = out, .err = err, .made = cJSON_CreateArray()};

	vec_push(&r.variables, (struct variable){BYTES(""), tree});
	enum ending ending = put_part(&r, tree, tree);
	if (ending != END_OF_TEXT)
		fail(&r, ending == END ? "unexpected {{end}}" : "unexpected {{else}}");
	cJSON_Delete(r.made);
	vec_free(&r.variables);
	return !err->n;
}
