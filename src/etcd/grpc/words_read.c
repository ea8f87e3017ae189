/* Words become a request (words.h).  A word that a request must have is taken whatever it looks
 * like, so a key may be called `--prefix` or `then`. */
#include "base/vec.h"
#include "base/go/number.h"
#include "etcd/grpc/forms.h"
#include "etcd/api/request_name.h"

enum { DEEPEST = 128, QUOTED_MAX = 60 };

struct reader {
	const struct bytes *next, *end;
	struct heap *heap;
	unsigned depth; /* of transactions */
	struct buf *err;
};

static bool wrong(struct reader *r, struct bytes word, const char *right)
{
	if (word.p) {
		rpc_put_word(r->err,
			     (struct bytes){word.p, word.n < QUOTED_MAX ? word.n : QUOTED_MAX});
		buf_printf(r->err, " is invalid here: expected %s", right);
	} else {
		buf_printf(r->err, "the request is incomplete: expected %s", right);
	}
	return false;
}

/* p NULL: no word is left. */
static struct bytes peek(const struct reader *r)
{
	return r->next < r->end ? *r->next : (struct bytes){0};
}

static struct bytes take(struct reader *r)
{
	if (r->next >= r->end)
		return (struct bytes){0};
	return *r->next++;
}

static bool take_if(struct reader *r, const char *word)
{
	return bytes_is(peek(r), word) && take(r).p;
}

static struct bytes keep(const struct reader *r, struct bytes b)
{
	return (struct bytes){heap_dup_bytes(r->heap, b.p, b.n), b.n};
}

static bool read_choice(struct reader *r, const char *const *choices, struct bytes word,
			unsigned *to)
{
	for (*to = 0; choices[*to]; ++*to)
		if (bytes_is(word, choices[*to]))
			return true;
	wrong(r, word, "one of these");
	for (size_t i = 0; choices[i]; i++)
		buf_printf(r->err, "%s %s", i ? "" : ":", choices[i]);
	return false;
}

/* Reads one field from a word; for a range, its key. */
static bool read_field(struct reader *r, const struct part *p, struct bytes word, void *field)
{
	if (p->type == PART_BOOL) {
		if (word.p)
			return wrong(r, word, "no value");
		*(bool *)field = true;
		return true;
	}
	if (!word.p)
		return wrong(r, word, "an argument");
	switch (p->type) {
	case PART_STALE:
		*(bool *)field = bytes_is(word, "s");
		return bytes_is(word, "s") || bytes_is(word, "l") || wrong(r, word, "l or s");
	case PART_DECIMAL:
		return go_parse_int(word, 10, field, NULL) || wrong(r, word, "a number");
	case PART_HEX:
		return go_parse_uint(word, 16, field, NULL) || wrong(r, word, "a hexadecimal id");
	case PART_CHOICE:
		return read_choice(r, p->choices, word, field);
	case PART_TEXT:
		*(const char **)field = keep(r, word).p;
		return true;
	default:
		*(struct bytes *)field = keep(r, word);
		return true;
	}
}

static struct bytes prefix_end(const struct reader *r, struct bytes prefix)
{
	size_t n = form_prefix_length(prefix);

	if (n == 0)
		return BYTES("\0");
	char *end = heap_dup(r->heap, prefix.p, n);
	end[n - 1] = (char)((unsigned char)end[n - 1] + 1);
	return (struct bytes){end, n};
}

/* Takes a flag that says where the range ends; false: the next word is none. */
static bool take_end(struct reader *r, struct key_range *range)
{
	struct bytes flag = BYTES("--range-end="), word = peek(r);

	if (bytes_is(word, "--prefix"))
		range->end = prefix_end(r, range->key);
	else if (bytes_is(word, "--from-key"))
		range->end = BYTES("\0");
	else if (word.p && bytes_starts(word, flag))
		range->end = keep(r, bytes_from(word, flag.n));
	else
		return false;
	take(r);
	return true;
}

static bool read_flag(struct reader *r, const struct form *f, char *to)
{
	struct bytes word = *r->next++, name = {word.p + 2, word.n - 2}, value = {0};
	const char *equals = memchr(name.p, '=', name.n);

	if (equals) {
		name.n = (size_t)(equals - name.p);
		value = (struct bytes){equals + 1, word.n - name.n - 3};
	}
	for (const struct part *p = f->parts; p->type; p++)
		if (p->flag && bytes_is(name, p->flag))
			return read_field(r, p, value, to + p->at);
	return wrong(r, word, "a flag of this request");
}

static bool at_flag(const struct reader *r)
{
	return peek(r).p && bytes_starts(peek(r), BYTES("--"));
}

static bool read_parts(struct reader *r, const struct form *f, char *to)
{
	struct key_range *range = NULL;

	for (const struct part *p = f->parts; p->type; p++) {
		void *field = to + p->at;
		if (p->type == PART_TEXT)
			*(const char **)field = "";
		if (p->type == PART_RANGE)
			range = field;
		if (!p->flag && !read_field(r, p, take(r), field))
			return false;
	}
	if (range && peek(r).p && !at_flag(r) && !form_is_keyword(peek(r)))
		range->end = keep(r, take(r));
	while (at_flag(r))
		if (!(range && take_end(r, range)) && !read_flag(r, f, to))
			return false;
	return true;
}

/* Takes a name of one or two words, if it comes next. */
static bool take_name(struct reader *r, const char *name)
{
	const char *blank = strchr(name, ' ');

	if (!blank)
		return take_if(r, name);
	if (r->end - r->next < 2 || !bytes_is(r->next[1], blank + 1) ||
	    !bytes_eq(r->next[0], bytes_between(name, blank)))
		return false;
	r->next += 2;
	return true;
}

/* ---- transactions ---- */

static bool read_compare(struct reader *r, struct compare *c)
{
	static const struct part value = {.type = PART_VALUE}, number = {.type = PART_DECIMAL};
	struct bytes word = take(r);
	const char *open = word.n ? memchr(word.p, '(', word.n) : NULL;
	unsigned target, result;

	if (!open || word.p[word.n - 1] != ')')
		return wrong(r, word, "a compare such as mod(KEY) = 0");
	size_t n = (size_t)(open - word.p);
	if (!read_choice(r, compare_targets, (struct bytes){word.p, n}, &target) ||
	    !read_choice(r, compare_results, take(r), &result))
		return false;
	*c = (struct compare){.target = target,
			      .result = result,
			      .range.key = keep(r, (struct bytes){open + 1, word.n - n - 2})};
	bool ok = target == COMPARE_VALUE ? read_field(r, &value, take(r), &c->value)
					  : read_field(r, &number, take(r), &c->number);
	take_end(r, &c->range);
	return ok;
}

static bool read_compares(struct reader *r, struct txn_request *t)
{
	VEC(struct compare) all = {0};
	bool ok;

	do {
		vec_push(&all, (struct compare){0});
		ok = read_compare(r, &all.v[all.n - 1]);
	} while (ok && take_if(r, "and"));
	t->compares = (const void *)heap_dup(r->heap, all.v, all.n * sizeof *all.v);
	t->ncompares = all.n;
	vec_free(&all);
	return ok;
}

static bool read_request(struct reader *r, struct request *to);

static bool read_branch(struct reader *r, const struct request **ops, size_t *n)
{
	VEC(struct request) all = {0};
	bool ok;

	do {
		struct request op;
		memset(&op, 0, sizeof op);
		ok = read_request(r, &op) && (op.kind != REQ_TXN || take_if(r, "end") ||
					      wrong(r, peek(r), "the `end` of the inner txn"));
		vec_push(&all, op);
	} while (ok && take_if(r, "and"));
	*ops = (const void *)heap_dup(r->heap, all.v, all.n * sizeof *all.v);
	*n = all.n;
	vec_free(&all);
	return ok;
}

static bool read_txn(struct reader *r, struct txn_request *t)
{
	if (r->depth == DEEPEST) {
		buf_printf(r->err, "transactions are nested too deeply: the limit is %d", DEEPEST);
		return false;
	}
	r->depth++;
	bool ok = (!take_if(r, "if") || read_compares(r, t)) &&
		  (!take_if(r, "then") || read_branch(r, &t->success, &t->nsuccess)) &&
		  (!take_if(r, "else") || read_branch(r, &t->failure, &t->nfailure));
	r->depth--;
	return ok;
}

static bool read_request(struct reader *r, struct request *to)
{
	unsigned kinds = r->depth ? REQ_TXN + 1 : REQ_KIND_COUNT;

	for (unsigned kind = 0; kind < kinds; kind++) {
		const struct form *f = &request_forms[kind];
		if (!f->parts || !take_name(r, request_command_name((enum request_kind)kind)))
			continue;
		to->kind = kind;
		return kind == REQ_TXN ? read_txn(r, &to->txn) : read_parts(r, f, (char *)to);
	}
	return wrong(r, peek(r), r->depth ? "get, put, del or txn" : "a request such as put");
}

static bool is_over(struct reader *r)
{
	return !peek(r).p || wrong(r, peek(r), "the end of the line");
}

bool rpc_read_request(struct request *to, const struct bytes *words, size_t n, struct heap *h,
		      struct buf *err)
{
	struct reader r = {.next = words, .end = words + n, .heap = h, .err = err};

	return read_request(&r, to) && is_over(&r);
}

bool rpc_read_watch(struct watch_create *w, const struct bytes *words, size_t n, struct heap *h,
		    struct buf *err)
{
	struct reader r = {.next = words, .end = words + n, .heap = h, .err = err};

	take_name(&r, "watch");
	return read_parts(&r, &watch_form, (char *)w) && is_over(&r);
}
