/* A path is not compiled: each step is taken off its text and turns one list of nodes into the next. */
#include "commands/kubectl/printers/jsonpath.h"

#include "base/blanks.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "base/go/number.h"
#include "base/go/quote.h"

enum {
	LONGEST_PATH = 1000,
	MOST_NODES = 1 << 20,
	DEEPEST_RANGE = 20,
	MOST_WORK = 8 << 20,
	MOST_OUTPUT = 128 << 20
};

static struct bytes slice(struct bytes s, size_t from, size_t to)
{
	return (struct bytes){s.p + from, to - from};
}

static struct bytes trimmed(struct bytes s)
{
	return without_outer(s, BYTES(" "));
}

/* Where the first of some signs stands outside of quotes and brackets; s.n: nowhere. */
static size_t until(struct bytes s, const char *signs)
{
	char quote = 0;
	int depth = 0;

	for (size_t i = 0; i < s.n; i++) {
		char c = s.p[i];

		if (c == '\\')
			i++;
		else if (quote)
			quote = c == quote ? 0 : quote;
		else if ((!depth || c == '}') && strchr(signs, c))
			return i;
		else if (c == '"' || c == '\'')
			quote = c;
		else
			depth += (c == '[') - (c == ']');
	}
	return s.n;
}

static bool is_quoted(struct bytes s)
{
	return s.n >= 2 && (s.p[0] == '"' || s.p[0] == '\'') && s.p[s.n - 1] == s.p[0];
}

static bool refuse(struct buf *err, const char *text, struct bytes what)
{
	buf_printf(err, "%s%.*s", text, (int)what.n, what.p);
	return false;
}

static void add_descendants(jsonpath_nodes *to, const cJSON *node)
{
	if (node->child && to->n <= MOST_NODES)
		vec_push(to, node);
	tree_each (child, node, "")
		add_descendants(to, child);
}

static void add_field(jsonpath_nodes *to, const cJSON *node, struct bytes name)
{
	scoped(buf) key = {0};

	for (size_t i = 0; i < name.n; i++)
		if (name.p[i] != '\\')
			buf_putc(&key, name.p[i]);
	const cJSON *entry = name.n ? tree_entry(node, buf_str(&key)) : node;
	if (entry)
		vec_push(to, entry);
	else if (bytes_is(name, "*"))
		tree_each (child, node, "")
			vec_push(to, child);
}

static bool is_number(const cJSON *node)
{
	return cJSON_IsNumber(node) || tree_is_int(node);
}

/* Unlike strtod alone, this rejects "nan", "inf" and hexadecimal numbers. */
static bool parse_real(const char *text, double *real)
{
	char *end;

	*real = strtod(text, &end);
	return end > text && !*end && !text[strspn(text, "+-.0123456789eE")];
}

static int compare(const cJSON *node, const struct buf *operand)
{
	struct bytes literal = buf_bytes(operand);
	scoped(buf) text = {0};
	int64_t number;
	double real;

	if (tree_is_int(node) && go_parse_int(literal, 10, &number, NULL))
		return (tree_int(node, "") > number) - (tree_int(node, "") < number);
	if (is_number(node) && parse_real(buf_str(operand), &real))
		return (tree_number(node, "") > real) - (tree_number(node, "") < real);
	json_put_go_value(&text, node);
	return bytes_cmp(buf_bytes(&text),
			 is_quoted(literal) ? slice(literal, 1, literal.n - 1) : literal);
}

static bool is_path(struct bytes operand)
{
	return operand.n && strchr("@$.", operand.p[0]);
}

static bool reject_character(struct buf *err, char c)
{
	buf_printf(err, "unrecognized character in action: U+%04X '%c'", (unsigned)c, c);
	return false;
}

/* kubectl has no &&, || or =~.  It accepts these characters only in quotes and inside a name. */
static bool check_operand(struct bytes operand, struct buf *err)
{
	const char *p = operand.p;

	for (size_t i = 0; (i += until(slice(operand, i, operand.n), "&|~")) < operand.n; i++) {
		if (!i || strchr(" \"']", p[i - 1]) || (!is_path(operand) && p[i - 1] == p[i]))
			return reject_character(err, p[i]);
	}
	return true;
}

/* Returns true if one side of a comparison has exactly one value.  Several are an error. */
static bool has_one_value(const jsonpath_nodes *side, struct buf *err)
{
	if (side->n > 1)
		return refuse(err, "can only compare one element at a time", BYTES(""));
	return side->n == 1;
}

/* kubectl rejects every comparison with a null. */
static bool check_comparable(const cJSON *node, struct bytes op, struct buf *err)
{
	if (cJSON_IsNull(node) && op.n)
		return refuse(err, "invalid type for comparison", BYTES(""));
	return true;
}

/* Appends a filter's right side as a literal.  Returns false if it is a path that selects nothing in
 * the element, or on an error. */
static bool put_operand(struct buf *out, struct bytes op, struct bytes operand,
			const cJSON *element, struct buf *err)
{
	jsonpath_nodes found = {0};

	if (!is_path(operand)) {
		buf_put_bytes(out, operand);
		return true;
	}
	bool has_value = jsonpath_find(&found, operand, element, err) &&
			 has_one_value(&found, err) && check_comparable(found.v[0], op, err);

	if (has_value) {
		const char *quote = is_number(found.v[0]) ? "" : "\"";

		buf_puts(out, quote);
		json_put_go_value(out, found.v[0]);
		buf_puts(out, quote);
	}
	vec_free(&found);
	return has_value;
}

static bool operator_holds(struct bytes op, int order)
{
	if (*op.p == '!')
		return order != 0;
	return memchr(op.p, order < 0 ? '<' : order ? '>' : '=', op.n) != NULL;
}

/* `@.type=="Ready"`, `@.name!=@.image`, or a path alone, which must lead somewhere. */
static bool add_filtered(jsonpath_nodes *to, const cJSON *list, struct bytes test, struct buf *err)
{
	size_t at = until(test, "=!<>"), end = at;
	jsonpath_nodes found = {0};
	scoped(buf) value = {0};

	while (end < test.n && strchr("=!<>", test.p[end]))
		end++;
	struct bytes left = trimmed(slice(test, 0, at)), op = slice(test, at, end),
		     right = trimmed(slice(test, end, test.n));

	if (!left.n && (bytes_is(op, "!") || is_path(right))) /* as in `!@.args` */
		return reject_character(err, *op.p);
	if (!check_operand(left, err) || !check_operand(right, err))
		return false;
	for (const cJSON *e = tree_first(list, "");
	     e && !err->n && jsonpath_find(&found, left, e, err); e = e->next) {
		if (op.n && !has_one_value(&found, err))
			continue;
		buf_clear(&value);
		if (found.n && put_operand(&value, op, right, e, err) &&
		    check_comparable(found.v[0], op, err) &&
		    (!op.n || operator_holds(op, compare(found.v[0], &value))))
			vec_push(to, e);
	}
	vec_free(&found);
	return !err->n;
}

/* `2`, `-1`, `1:3`, `0:6:2` */
static bool add_slice(jsonpath_nodes *to, const cJSON *list, struct bytes text, struct buf *err)
{
	int64_t n = tree_count(list, ""), part[] = {0, n, 1}, i = 0;
	size_t parts = 0;

	for (size_t at = 0; at <= text.n; parts++) {
		size_t end = at + until(slice(text, at, text.n), ":");
		if (parts == 3 ||
		    (end > at && !go_parse_int(slice(text, at, end), 10, &part[parts], NULL)) ||
		    part[2] < 1)
			return refuse(err, "invalid array index ", text);
		at = end + 1;
	}
	int64_t first = part[0] + (part[0] < 0 ? n : 0),
		last = parts == 1 ? first : part[1] + (part[1] < 0 ? n : 0) - (part[1] > INT64_MIN);
	if (cJSON_IsArray(list) && first <= last && (first < 0 || last >= n)) {
		buf_printf(err, "array index out of bounds: index %lld, length %d",
			   (long long)(first < 0 || first >= n ? first : last), (int)n);
		return false;
	}
	for (const cJSON *e = cJSON_IsArray(list) ? list->child : NULL; e; e = e->next, i++)
		if (i >= first && i <= last && (i - first) % part[2] == 0)
			vec_push(to, e);
	return true;
}

static bool add_selected(jsonpath_nodes *to, const cJSON *node, struct bytes what, struct buf *err)
{
	jsonpath_nodes inner = {0};

	if (bytes_starts(what, BYTES("?(")) && what.p[what.n - 1] == ')')
		return add_filtered(to, node, slice(what, 2, what.n - 1), err);
	if (!is_quoted(what))
		return add_slice(to, node, bytes_is(what, "*") ? BYTES(":") : what, err);
	bool ok = jsonpath_find(&inner, slice(what, 1, what.n - 1), node, err);
	for (size_t i = 0; i < inner.n; i++)
		vec_push(to, inner.v[i]);
	vec_free(&inner);
	return ok;
}

static bool step_in_brackets(jsonpath_nodes *to, const jsonpath_nodes *from, struct bytes *path,
			     struct buf *err)
{
	do {
		*path = slice(*path, 1, path->n);
		size_t end = until(*path, ",]");
		struct bytes what = trimmed(slice(*path, 0, end));
		if (end == path->n)
			return refuse(err, "unterminated array", BYTES(""));
		/* The round without a node checks the text even if there are no nodes. */
		for (size_t i = 0; i <= from->n && to->n <= MOST_NODES; i++)
			if (!add_selected(to, i ? from->v[i - 1] : NULL, what, err))
				return false;
		*path = slice(*path, end, path->n);
	} while (*path->p == ',');
	*path = slice(*path, 1, path->n);
	return true;
}

static bool step(jsonpath_nodes *to, const jsonpath_nodes *from, struct bytes *path,
		 struct buf *err)
{
	if (*path->p == '[')
		return step_in_brackets(to, from, path, err);
	bool descend = bytes_starts(*path, BYTES(".."));
	*path = slice(*path, *path->p == '.', path->n);
	size_t end = until(*path, ".[");
	for (size_t i = 0; i < from->n && to->n <= MOST_NODES; i++) {
		if (descend)
			add_descendants(to, from->v[i]);
		else
			add_field(to, from->v[i], trimmed(slice(*path, 0, end)));
	}
	*path = slice(*path, end, path->n);
	return true;
}

bool jsonpath_find(jsonpath_nodes *found, struct bytes path, const cJSON *tree, struct buf *err)
{
	bool ok =
	    path.n <= LONGEST_PATH || refuse(err, "a path may have 1000 characters", BYTES(""));

	if (path.n >= 2 && path.p[0] == '{' && path.p[path.n - 1] == '}')
		path = slice(path, 1, path.n - 1);
	path = trimmed(path);
	if (path.n && (*path.p == '$' || *path.p == '@'))
		path = slice(path, 1, path.n);
	found->n = 0;
	if (tree)
		vec_push(found, tree);
	while (ok && path.n) {
		jsonpath_nodes next = {0};

		ok =
		    step(&next, found, &path, err) &&
		    (next.n <= MOST_NODES || refuse(err, "more than a million results", BYTES("")));
		vec_free(found);
		*found = next;
	}
	return ok;
}

static void put_literal(struct buf *out, struct bytes quoted)
{
	scoped(buf) text = {0};
	size_t used;

	buf_printf(&text, "\"%.*s\"", (int)quoted.n - 2, quoted.p + 1);
	go_unquote(buf_bytes(&text), &used, out);
}

static void put_nodes(struct buf *out, const jsonpath_nodes *nodes)
{
	for (size_t i = 0; i < nodes->n && out->n <= MOST_OUTPUT; i++) {
		buf_puts(out, i ? " " : "");
		if (cJSON_IsString(nodes->v[i]))
			tree_put_bytes(out, nodes->v[i]->valuestring);
		else
			object_put_compact_json(out, nodes->v[i]);
	}
}

/* Ranges within ranges multiply, so the work of a whole template is counted. */
struct nesting {
	int depth;
	size_t *work;
};

static bool put_template(struct buf *out, struct bytes *text, const cJSON *node,
			 struct nesting nest, struct buf *err);

/* An action between braces; a range takes its body off `rest`. */
static bool put_action(struct buf *out, struct bytes action, struct bytes *rest, const cJSON *node,
		       struct nesting nest, struct buf *err)
{
	bool range = action.n > strlen("range") && bytes_starts(action, BYTES("range")) &&
		     strchr(" .[$@", action.p[strlen("range")]);
	jsonpath_nodes found = {0};
	bool ok =
	    jsonpath_find(&found, slice(action, range ? strlen("range") : 0, action.n), node, err);

	*nest.work += found.n + action.n;
	if (ok && !range)
		put_nodes(out, &found);
	if (ok && out->n > MOST_OUTPUT)
		ok = refuse(err, "the template makes more than 128 MiB", BYTES(""));
	for (size_t i = 0; ok && range && i < found.n; i++) {
		struct bytes body = *rest;
		ok = put_template(out, &body, found.v[i], nest, err);
	}
	vec_free(&found);
	return ok && (!range || put_template(out, rest, NULL, nest, err));
}

/* Up to {end} or the end.  Without a node nothing is printed. */
static bool put_template(struct buf *out, struct bytes *text, const cJSON *node,
			 struct nesting nest, struct buf *err)
{
	if (nest.depth++ > DEEPEST_RANGE)
		return refuse(err, "ranges are nested too deeply", BYTES(""));
	while (text->n) {
		size_t end = *text->p == '{' ? until(*text, "}") : 0;

		if (++*nest.work > MOST_WORK)
			return refuse(err, "the ranges of the template have too many rounds",
				      BYTES(""));
		if (end == text->n)
			return refuse(err, "unclosed action", BYTES(""));
		if (!end && node)
			buf_putc(out, *text->p);
		struct bytes action = trimmed(slice(*text, end > 0, end));
		*text = slice(*text, end + 1, text->n);
		if (bytes_is(action, "end"))
			break;
		if (is_quoted(action) && node)
			put_literal(out, action);
		if (end && !is_quoted(action) && !put_action(out, action, text, node, nest, err))
			return false;
	}
	return true;
}

bool jsonpath_put(struct buf *out, const char *template, const cJSON *tree, struct buf *err)
{
	struct bytes text = bytes_of(template);
	size_t work = 0;

	return put_template(out, &text, tree, (struct nesting){0, &work}, err);
}
