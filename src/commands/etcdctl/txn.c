/* txn (etcd: txn_command.go): compares, operations of success, operations of failure, as three
 * groups of lines, or in one line: txn if mod("/a") = "2" then put /a b else get /a.  In that form,
 * each comparison or operation may also be one quoted word. */
#include "base/blanks.h"
#include "commands/etcdctl/operations.h"
#include "commands/etcdctl/rows.h"
#include "shell/interpreter/accounting.h"
#include "commands/etcdctl/txn_parse.h"
#include "base/go/quote.h"

enum { TXN_INTERACTIVE, TXN_FLAGS };

static const struct flag_row flags[TXN_FLAGS] = {
    [TXN_INTERACTIVE] = {.name = "interactive",
			 .shorthand = 'i',
			 .type = FLAG_BOOL,
			 .help = "prompt for the comparisons and the operations"},
};

enum part { PART_COMPARES, PART_SUCCESS, PART_FAILURE, PARTS };

struct reader {
	struct shell *s;
	struct job *j;
	struct bytes left; /* of the block */
	bool unquoted;	   /* the one-line form without quotes around its items */
	bool ended;	   /* `end` has been read */
	struct buf line;   /* the present one, repeats expanded */
	VEC(struct compare) compares;
	VEC(struct request) operations[PARTS]; /* of success and failure */
};

static bool take_item(struct reader *r, enum part part, struct bytes line)
{
	struct compare c;
	struct request op;

	if (part == PART_COMPARES) {
		if (!txn_parse_compare(r->s, r->j, line, &c))
			return false;
		vec_push(&r->compares, c);
	} else {
		if (!txn_parse_operation(r->s, r->j, line, &op))
			return false;
		vec_push(&r->operations[part], op);
	}
	return true;
}

static struct bytes trim(struct bytes s)
{
	return without_outer(s, BYTES(" \t\r\n\v\f\0"));
}

/* The next line of the block, of which `end` is the last and an empty one; false: the input has
 * ended. */
static bool next_line(struct reader *r, struct bytes *line)
{
	const char *nl = r->left.n ? memchr(r->left.p, '\n', r->left.n) : NULL;

	if (!nl && r->ended)
		return false;
	if (!nl) {
		r->ended = true;
		*line = (struct bytes){0};
		return true;
	}
	size_t n = (size_t)(nl - r->left.p);
	buf_clear(&r->line);
	words_expand(&r->line, (struct bytes){r->left.p, n});
	*line = trim(buf_bytes(&r->line));
	r->left = (struct bytes){nl + 1, r->left.n - n - 1};
	return true;
}

static bool read_part(struct reader *r, enum part part)
{
	struct bytes line;

	for (;;) {
		if (!next_line(r, &line)) {
			r->j->cause.kind = CAUSE_TXN_UNFINISHED;
			command_fail(r->s, r->j, STATUS_INVALID_INPUT, "EOF");
			return false;
		}
		if (line.n == 0)
			return true;
		if (!take_item(r, part, line))
			return false;
	}
}

static void put_prompt(struct shell *s, enum part part)
{
	static const char *const prompt[PARTS] = {"compares:\n",
						  "success requests (get, put, del):\n",
						  "failure requests (get, put, del):\n"};
	size_t from = command_out(s)->n;

	buf_puts(command_out(s), prompt[part]);
	command_mark(s, from, OUTPUT_PROMPT);
}

static bool read_block(struct reader *r, bool prompts)
{
	for (int part = 0; part < PARTS; part++) {
		if (prompts)
			put_prompt(r->s, (enum part)part);
		if (!read_part(r, (enum part)part))
			return false;
	}
	return true;
}

/* --- the one-line form.  The shell has removed the quotes, so they are put back for etcdctl's parser. */

static bool is_operation(struct bytes word)
{
	return bytes_is(word, "put") || bytes_is(word, "get") || bytes_is(word, "del");
}

/* Flags after an unquoted operation belong to it. */
static bool has_unquoted_operation(const struct parsed *p)
{
	for (size_t i = 0; i < p->args.n; i++)
		if (is_operation(p->args.v[i]))
			return true;
	return false;
}

/* Joins the three words TARGET(KEY) OP VALUE.  Returns how many it has used: 3, or 0. */
static size_t join_comparison(struct buf *line, const struct bytes *w, size_t n)
{
	const char *open = memchr(w[0].p, '(', w[0].n);

	if (n < 3 || !open || w[0].p[w[0].n - 1] != ')' || !w[1].n || !strchr("=!<>", w[1].p[0]))
		return 0;
	size_t target = (size_t)(open - w[0].p) + 1;

	buf_add(line, w[0].p, target);
	go_quote(line, (struct bytes){open + 1, w[0].n - target - 1});
	buf_printf(line, ") %.*s ", (int)w[1].n, w[1].p);
	go_quote(line, w[2]);
	return 3;
}

/* `and` before an operation is a separator: as the end of a range, it would widen a `del`. */
static bool starts_operation(const struct bytes *w, size_t n)
{
	return is_operation(w[0]) || (n > 1 && bytes_is(w[0], "and") && is_operation(w[1]));
}

/* Joins an operation's words, up to `else`, the next operation, or a third argument, which etcdctl
 * would ignore.  Returns how many it has used. */
static size_t join_operation(struct buf *line, const struct bytes *w, size_t n)
{
	enum { MAX_ARGUMENTS = 2 };
	const struct command_row *row = bytes_is(w[0], "put")	? &cmd_put
					: bytes_is(w[0], "get") ? &cmd_get
								: &cmd_del;
	size_t needed = row == &cmd_put ? 2 : 1, given = 0, i = 1;

	buf_put_bytes(line, w[0]);
	while (i < n && !bytes_is(w[i], "else")) {
		size_t flag = bytes_starts(w[i], BYTES("--")) ? flag_width(row, w + i, n - i) : 0;

		if (!flag &&
		    (given >= MAX_ARGUMENTS || (given >= needed && starts_operation(w + i, n - i))))
			break;
		given += !flag || bytes_is(w[i], "--ignore-value");
		for (size_t end = i + (flag ? flag : 1); i < end; i++) {
			buf_putc(line, ' ');
			go_quote(line, w[i]);
		}
	}
	return i;
}

/* Whether a word that starts no unquoted item was not meant as a quoted one either.  The shell turns
 * value("a")="1" into value(a)=1. */
static bool is_malformed_unquoted(const struct reader *r, struct bytes word)
{
	return !bytes_find(word, BYTES(" ")) && !bytes_find(word, BYTES("\"")) &&
	       (r->unquoted || bytes_find(word, BYTES("(")) || bytes_is(word, "delete"));
}

/* Reads one comparison or operation.  Returns how many words it has used; 0 if the job has failed. */
static size_t read_item(struct reader *r, enum part part, const struct bytes *w, size_t n)
{
	size_t used = 0;

	buf_clear(&r->line);
	if (part == PART_COMPARES)
		used = join_comparison(&r->line, w, n);
	else if (is_operation(w[0]))
		used = join_operation(&r->line, w, n);
	if (used)
		return take_item(r, part, buf_bytes(&r->line)) ? used : 0;
	if (r->unquoted && bytes_is(w[0], "and"))
		return 1;
	if (is_malformed_unquoted(r, w[0])) {
		command_fail_own(r->s, r->j, STATUS_INVALID_INPUT,
				 "unexpected \"%.*s\": expected %s, as in `%s`", (int)w[0].n,
				 w[0].p,
				 part == PART_COMPARES ? "TARGET(KEY) OPERATOR VALUE or `then`"
						       : "put, get or del",
				 r->j->row->example);
		return 0;
	}
	return take_item(r, part, trim(w[0]));
}

/* if ITEM ... then ITEM ... else ITEM ... */
static bool read_items(struct reader *r, const struct parsed *p)
{
	static const char *const words[PARTS] = {"if", "then", "else"};
	int part = -1;

	r->unquoted = has_unquoted_operation(p);
	for (size_t i = 0, used; i < p->args.n; i += used) {
		int next = part + 1;

		while (next < PARTS && !bytes_is(p->args.v[i], words[next]))
			next++;
		part = next < PARTS ? next : part;
		used =
		    next < PARTS ? 1 : read_item(r, (enum part)part, p->args.v + i, p->args.n - i);
		if (!used)
			return false;
	}
	return true;
}

/* FAILURE is a result and no error, but `why` can tell which compare it was. */
static void txn_answer(struct shell *s, struct job *j)
{
	const struct response *r = j->results[0];

	if (r->error == ERR_NONE && !r->txn.succeeded) {
		j->cause.kind = CAUSE_COMPARE_FAILED;
		accounting_note_error(s, j, BYTES("FAILURE"), j->calls[0]);
	}
	command_finish(s, j);
}

static void send(struct reader *r)
{
	struct heap *h = r->s->w->heap;
	struct request *req = command_request(r->s, REQ_TXN);
	struct txn_request *t = &req->txn;

	t->ncompares = r->compares.n;
	t->nsuccess = r->operations[PART_SUCCESS].n;
	t->nfailure = r->operations[PART_FAILURE].n;
	if (t->ncompares)
		t->compares =
		    (const void *)heap_dup(h, r->compares.v, t->ncompares * sizeof *t->compares);
	if (t->nsuccess)
		t->success = (const void *)heap_dup(h, r->operations[PART_SUCCESS].v,
						    t->nsuccess * sizeof *t->success);
	if (t->nfailure)
		t->failure = (const void *)heap_dup(h, r->operations[PART_FAILURE].v,
						    t->nfailure * sizeof *t->failure);
	/* etcdctl gives a transaction no limit of its own. */
	r->j->timeout_ms = INT64_MAX;
	if (!command_too_large(r->s, r->j, req))
		del_call_after_delay(r->s, r->j, req, txn_answer);
}

/* `txn` without if, then or else as its first word that is no flag, and not for its help. */
static enum shell_block txn_block(const struct command_row *row, const struct bytes *words,
				  size_t n)
{
	size_t i = 0, width;

	for (; (width = flag_width(row, words + i, n - i)) > 0; i += width)
		if (bytes_is(words[i], "--help") || bytes_is(words[i], "-h"))
			return BLOCK_NONE;
	bool one_line = i < n && (bytes_is(words[i], "if") || bytes_is(words[i], "then") ||
				  bytes_is(words[i], "else"));

	return one_line ? BLOCK_NONE : BLOCK_TXN;
}

static void txn_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct reader r = {.s = s, .j = j, .left = p->block};
	bool one_line = !p->block.p;

	if (!one_line && p->args.n > 0) {
		command_fail(s, j, STATUS_BAD_ARGS, "txn command does not accept argument");
		return;
	}
	if (p->args.n > 0 && bytes_is(p->args.v[0], "else")) {
		command_fail_own(s, j, STATUS_BAD_ARGS,
				 "unexpected \"else\": expected `if` or `then` first, as in `%s`",
				 j->row->example);
		return;
	}
	if (!command_client(s, j, p))
		return;
	if (one_line ? read_items(&r, p) : read_block(&r, flag_bool(p, TXN_INTERACTIVE)))
		send(&r);
	buf_free(&r.line);
	vec_free(&r.compares);
	vec_free(&r.operations[PART_SUCCESS]);
	vec_free(&r.operations[PART_FAILURE]);
}

const struct command_row cmd_txn = {
    .name = "txn",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .subject = SUBJECT_STORE,
    .usage = "txn [if COMPARISON...] then OPERATION... [else OPERATION...] | txn [-i]",
    .summary = "Runs an atomic if-then-else transaction",
    .description = "A comparison applies =, !=, < or > to a key's value, version, create revision, "
		   "mod revision or lease, as in value(\"a\") = \"1\" or create(\"a\") = \"0\". An "
		   "operation is a put, get or del; quote each if there are several, as in then "
		   "'put a 1' 'put b 2'. Without `if` or `then`, txn reads the "
		   "following lines as etcdctl does: the comparisons, an empty line, the "
		   "operations for success, an empty line, the operations for failure, and `end`.",
    .example = "txn if mod(\"/a\") = \"2\" then put /a b else get /a",
    .cost = "A transaction that contains writes adds one log entry. It also adds one revision if "
	    "it changes a key. A read-only or invalid transaction adds no entry and no revision.",
    .arguments = "if|then",
    .flags = flags,
    .nflags = TXN_FLAGS,
    .has_clauses = true,
    .block = txn_block,
    .passes_flags = has_unquoted_operation,
    .run = txn_run,
};
