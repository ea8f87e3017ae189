#include "session/attempt/program.h"

#include <inttypes.h>

#include "base/blanks.h"
#include "base/go/number.h"
#include "base/split.h"
#include "etcd/api/row.h"
#include "session/attempt/exercise.h"
#include "session/attempt/pattern.h"
#include "session/attempt/rows.h"
#include "shell/interpreter/spelling.h"

static const char of_responses[] = "REV TXN KEY VALUE MOD CREATE VERSION LEASE";
static const char invalid_expansion[] = "invalid expansion: expected $NAME or $((NAME+N))";

/* --- variables */

struct bytes program_variable(const struct program_memory *m, struct bytes name)
{
	for (const struct variable *v = m->variables; v; v = v->next)
		if (bytes_eq(v->name, name))
			return v->value;
	if (m->unset && !m->unset->n)
		buf_put_bytes(m->unset, name);
	return BYTES("");
}

static void set_variable(struct program_memory *m, struct heap *heap, struct bytes name,
			 struct bytes value)
{
	struct variable *v = heap_alloc(heap, sizeof *v);

	*v = (struct variable){.name = {heap_dup_bytes(heap, name.p, name.n), name.n},
			       .value = {heap_dup_bytes(heap, value.p, value.n), value.n},
			       .next = m->variables};
	m->variables = v;
}

void program_set_number(struct program_memory *m, struct heap *heap, const char *name, int64_t n)
{
	scoped(buf) text = {0};

	buf_put_i64(&text, n);
	set_variable(m, heap, bytes_of(name), buf_bytes(&text));
}

static void take_range(struct program_memory *m, struct heap *heap, const struct range_response *r)
{
	const struct row *row = r->n ? r->kvs[0] : NULL;

	set_variable(m, heap, BYTES("KEY"), row ? row_key(row) : BYTES(""));
	set_variable(m, heap, BYTES("VALUE"), row ? row_value(row) : BYTES(""));
	program_set_number(m, heap, "MOD", row ? row->main : 0);
	program_set_number(m, heap, "CREATE", row ? row_create(row) : 0);
	program_set_number(m, heap, "VERSION", row ? row->version : 0);
}

/* In hexadecimal, as --lease takes it. */
static void take_lease(struct program_memory *m, struct heap *heap, int64_t id)
{
	scoped(buf) text = {0};

	buf_printf(&text, "%" PRIx64, (uint64_t)id);
	set_variable(m, heap, BYTES("LEASE"), buf_bytes(&text));
}

void program_take_response(struct program_memory *m, struct heap *heap, const struct response *r)
{
	program_set_number(m, heap, "REV", r->header.revision);
	if (r->kind == REQ_RANGE)
		take_range(m, heap, &r->range);
	if (r->kind == REQ_LEASE_GRANT)
		take_lease(m, heap, r->grant.id);
	if (r->kind != REQ_TXN)
		return;
	set_variable(m, heap, BYTES("TXN"), bytes_of(r->txn.succeeded ? "SUCCESS" : "FAILURE"));
	for (size_t i = 0; i < r->txn.n; i++)
		if (r->txn.responses[i].kind == REQ_RANGE) {
			take_range(m, heap, &r->txn.responses[i].range);
			return;
		}
}

/* --- expansion */

/* Takes NAME, $NAME or a number off the text.  A value that is not a number counts as 0. */
static bool take_operand(const struct program_memory *m, struct bytes *text, uint64_t *value)
{
	struct bytes word = without_outer_whitespace(*text);
	size_t dollar = bytes_starts(word, BYTES("$")), n = pasted_name(bytes_from(word, dollar));
	int64_t number = 0;

	if (n) {
		if (!go_parse_int(program_variable(m, (struct bytes){word.p + dollar, n}), 10,
				  &number, NULL))
			number = 0;
		n += dollar;
	} else {
		while (n < word.n && word.p[n] >= '0' && word.p[n] <= '9')
			n++;
		if (!go_parse_int((struct bytes){word.p, n}, 10, &number, NULL))
			return false;
	}
	*value = (uint64_t)number;
	*text = without_outer_whitespace(bytes_from(word, n));
	return true;
}

/* Appends the value of a sum such as VALUE+1, which wraps around at 64 bits.  False: it is none. */
static bool put_sum(struct buf *out, const struct program_memory *m, struct bytes text)
{
	uint64_t sum = 0, term;

	for (char sign = '+'; take_operand(m, &text, &term); text = bytes_from(text, 1)) {
		sum = sign == '+' ? sum + term : sum - term;
		if (!text.n) {
			buf_put_i64(out, (int64_t)sum);
			return true;
		}
		sign = text.p[0];
		if (sign != '+' && sign != '-')
			break;
	}
	return false;
}

/* Appends what the `$` at the start of the text stands for.  Returns how many bytes that took; 0 for
 * an invalid $((...)). */
static size_t put_reference(struct buf *out, const struct program_memory *m, struct bytes text)
{
	if (bytes_starts(text, BYTES("$("))) {
		const char *end = bytes_find(text, BYTES("))"));
		bool valid =
		    end && text.p[2] == '(' &&
		    put_sum(out, m, (struct bytes){text.p + 3, (size_t)(end - text.p) - 3});
		return valid ? (size_t)(end - text.p) + 2 : 0;
	}
	size_t braces = bytes_starts(text, BYTES("${")),
	       n = pasted_name(bytes_from(text, 1 + braces));
	if (!n || (braces && !bytes_starts(bytes_from(text, 2 + n), BYTES("}")))) {
		buf_putc(out, '$');
		return 1;
	}
	buf_put_bytes(out, program_variable(m, (struct bytes){text.p + 1 + braces, n}));
	return 1 + n + 2 * braces;
}

/* Replaces out's content by the expanded word.  False: it has an invalid $((...)). */
static bool expand(struct buf *out, struct program_memory *m, struct bytes word)
{
	buf_clear(out);
	while (word.n && m->expanded + out->n <= EXPANDED_BYTES_MAX) {
		const char *dollar = memchr(word.p, '$', word.n);
		size_t n = dollar ? (size_t)(dollar - word.p) : word.n;

		buf_add(out, word.p, n);
		if (!n)
			n = put_reference(out, m, word);
		if (!n)
			return false;
		word = bytes_from(word, n);
	}
	m->expanded += out->n;
	return true;
}

void program_expand(struct buf *out, const struct variable *variables, struct bytes text)
{
	struct program_memory memory = {.variables = variables};
	scoped(buf) expanded = {0};

	buf_put_bytes(out, expand(&expanded, &memory, text) ? buf_bytes(&expanded) : text);
}

void program_expand_known(struct buf *out, const struct variable *variables, struct bytes text)
{
	scoped(buf) unset = {0}, value = {0};
	struct program_memory memory = {.variables = variables, .unset = &unset};

	while (text.n) {
		buf_clear(&unset);
		buf_clear(&value);
		size_t n = text.p[0] == '$' ? put_reference(&value, &memory, text) : 0;
		struct bytes source = {text.p, n ? n : 1};

		buf_put_bytes(out, n && !unset.n ? buf_bytes(&value) : source);
		text = bytes_from(text, source.n);
	}
}

/* --- lines */

/* Splits a line of assignments into words.  words_cut drops them unless another word comes first. */
static void cut_assignments(struct words *words, struct buf *storage, struct bytes line)
{
	scoped(buf) ignored = {0};

	buf_puts(storage, ": ");
	buf_put_bytes(storage, line);
	if (!words_cut(words, buf_bytes(storage), &ignored))
		words->words.n = 0;
}

/* Performs the assignments of a line; without a heap, only checks them. */
static bool assign(struct program_memory *m, struct heap *heap, struct bytes line)
{
	scoped(buf) storage = {0}, value = {0};
	scoped(words) words = {0};
	bool ok = true;

	cut_assignments(&words, &storage, line);
	for (size_t i = 1; ok && i < words.words.n; i++) {
		struct bytes word = words.words.v[i];
		size_t n = pasted_name(word);

		ok = n < word.n && word.p[n] == '=' && expand(&value, m, bytes_from(word, n + 1));
		if (ok && heap)
			set_variable(m, heap, (struct bytes){word.p, n}, buf_bytes(&value));
	}
	return ok;
}

static bool put_command(struct buf *out, struct program_memory *m, const struct command_line *l)
{
	scoped(buf) word = {0};
	bool ok = true;

	spelling_put_as(out, l->client);
	buf_puts(out, l->row->name);
	for (size_t i = 0; ok && i < l->nargs; i++) {
		ok = expand(&word, m, l->args[i]);
		buf_putc(out, ' ');
		spelling_put_word(out, buf_bytes(&word));
	}
	if (ok && l->block.p) {
		ok = expand(&word, m, l->block);
		buf_putc(out, '\n');
		buf_put_bytes(out, buf_bytes(&word));
		buf_puts(out, "end");
	}
	return ok;
}

bool program_is_jump(const struct command_line *l)
{
	return l->row == &cmd_retry || l->row == &cmd_stop;
}

static bool has_condition(const struct command_line *l)
{
	return l->nargs == 4 && bytes_is(l->args[0], "if") &&
	       (bytes_is(l->args[2], "=") || bytes_is(l->args[2], "==") ||
		bytes_is(l->args[2], "!=") || bytes_is(l->args[2], "<") ||
		bytes_is(l->args[2], ">"));
}

static bool sets_etcdctl_variable(struct bytes line)
{
	return bytes_starts(line, BYTES("ETCDCTL_")) && !bytes_starts(line, BYTES("ETCDCTL_API="));
}

bool program_check(const struct command_line *l, struct buf *err)
{
	struct program_memory empty = {0};
	scoped(buf) ignored = {0};
	size_t before = err->n;

	if (l->cut.background || l->cut.npipes)
		buf_puts(err,
			 "& and filters are not allowed in a program: each line runs to its end");
	else if (sets_etcdctl_variable(l->text))
		buf_puts(err,
			 "ETCDCTL_ variables have no effect in a program: give the flag instead");
	else if (program_is_jump(l) && !has_condition(l))
		buf_printf(err, "invalid condition: expected `%s`, as in `%s`", l->row->usage,
			   l->row->example);
	else if (l->row ? !put_command(&ignored, &empty, l) : !assign(&empty, NULL, l->text))
		buf_puts(err, invalid_expansion);
	return err->n == before;
}

static int64_t number_of(struct bytes text)
{
	int64_t number = 0;

	return go_parse_int(text, 10, &number, NULL) ? number : 0;
}

static bool compare(struct bytes left, struct bytes sign, struct bytes right)
{
	if (bytes_is(sign, "<"))
		return number_of(left) < number_of(right);
	if (bytes_is(sign, ">"))
		return number_of(left) > number_of(right);
	return bytes_eq(left, right) != bytes_is(sign, "!=");
}

static bool condition_holds(struct program_memory *m, const struct command_line *l)
{
	scoped(buf) left = {0}, right = {0};

	expand(&left, m, l->args[1]);
	expand(&right, m, l->args[3]);
	return compare(buf_bytes(&left), l->args[2], buf_bytes(&right));
}

enum program_effect program_execute(struct program_memory *m, struct heap *heap,
				    const struct command_line *l, struct buf *command)
{
	if (!l->row) {
		assign(m, heap, l->text);
		return PROGRAM_CONTINUES;
	}
	if (!program_is_jump(l)) {
		put_command(command, m, l);
		if (l->block.p) /* its lines are not quoted, so variables may spell a @repeat */
			m->expanded += words_expanded_size(buf_bytes(command)) - command->n;
		if (m->expanded > EXPANDED_BYTES_MAX)
			return PROGRAM_STOPS;
		return PROGRAM_SENDS;
	}
	if (!condition_holds(m, l))
		return PROGRAM_CONTINUES;
	return l->row == &cmd_retry ? PROGRAM_RETRIES : PROGRAM_STOPS;
}

bool program_check_text(const struct variable *variables, struct bytes text, struct buf *err)
{
	scoped(buf) unset = {0}, ignored = {0};
	struct program_memory m = {.variables = variables, .unset = &unset};
	bool is_valid = expand(&ignored, &m, text), ok = is_valid && !unset.n;

	if (!is_valid)
		buf_puts(err, invalid_expansion);
	else if (unset.n)
		buf_printf(err, "$%.40s is not set: expected an assignment in each `setup` line",
			   unset.p);
	return ok;
}

size_t program_find_unset(const struct variable *variables, const struct bytes *lines, size_t n,
			  struct buf *name)
{
	struct heap *arena = heap_new();
	struct program_memory m = {.variables = variables};
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};
	size_t line = 0;

	for (struct bytes rest = BYTES(of_responses), word; bytes_split(&rest, ' ', &word);)
		set_variable(&m, arena, word, BYTES(""));
	/* Variables survive `retry`, so a line may use one that a later line sets. */
	for (size_t i = 0; i < n; i++)
		if (command_line_read(&l, lines[i], &ignored) && !l.row)
			assign(&m, arena, l.text);
	m.unset = name;
	for (; !name->n && line < n; line++)
		if (command_line_read(&l, lines[line], &ignored))
			program_execute(&m, arena, &l, &ignored);
	heap_free(arena);
	return name->n ? line : 0;
}

size_t program_find_unknown(const struct bytes *lines, size_t n, struct buf *message)
{
	scoped(buf) name = {0};
	size_t line = program_find_unset(NULL, lines, n, &name);

	if (line)
		buf_printf(message,
			   "Line %zu uses $%.40s, which is never set: expected one of %s, or an "
			   "assignment.",
			   line, name.p, of_responses);
	return line;
}
