/* A pattern becomes tokens, and these become a nondeterministic automaton (Thompson's construction).
 * The automaton reads a line from right to left, and starts a new thread at each position.  Where
 * threads meet, the oldest one continues, so one pass finds the longest match from every position.
 */
#include "base/regexp.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <wctype.h>

#include "base/split.h"
#include "base/text.h"
#include "base/vec.h"

/* EXPANDED_MAX bounds the work for each character of a line. */
enum { BYTES_MAX = 256, COUNT_MAX = 255, EXPANDED_MAX = 1300 };
enum { UNBOUNDED = -1, LINE_EDGE = 0 };

enum kind { SET, ANCHOR, OPEN, CLOSE, CHOICE, REPEAT, ACCEPT };

/* A class of characters, or else a range. */
struct member {
	wctype_t class;
	uint32_t low, high;
};

/* A literal character is a SET of one member. */
struct token {
	enum kind kind;
	uint32_t code;	 /* of an ANCHOR, one of ^ $ < > b B */
	size_t from, to; /* a SET's members */
	bool is_negated;
	int least, most; /* REPEAT */
	size_t last;	 /* the index of an OPEN's CLOSE; else the token's own */
	size_t tested;	 /* the step of a search that `holds` is for */
	bool holds;
};

struct state {
	enum kind kind;
	int next, other; /* other: a CHOICE's second state, or else the index of the token */
	size_t visited;	 /* in this step of a search */
};

struct thread {
	int state;
	size_t end; /* of its match */
};

struct regexp {
	VEC(struct token) tokens;
	VEC(struct member) members;
	VEC(struct state) states;
	int start, expanded;
	enum regexp_syntax syntax;
	bool ignores_case;
	/* The search's position. */
	size_t step, longest_end; /* SIZE_MAX: no match begins here */
	uint32_t left, right;	  /* the characters around it */
	uint32_t folded_left;
	struct thread threads[2][EXPANDED_MAX];
	size_t nthreads; /* that have read `left`, in threads[step % 2] */
};

/* --- tokens */

static bool skip(struct bytes *rest, const char *text)
{
	size_t n = bytes_starts(*rest, bytes_of(text)) ? strlen(text) : 0;

	*rest = bytes_from(*rest, n);
	return n > 0;
}

/* Returns 0 at the end. */
static uint32_t take_character(struct bytes *rest)
{
	uint32_t code = 0;
	size_t n = rest->n ? (size_t)utf8_decode(rest->p, rest->n, &code) : 0;

	*rest = bytes_from(*rest, n);
	return code;
}

/* Like GNU grep, compares in upper case, also the ends of a range: [A-z] then has only letters. */
static uint32_t fold(const struct regexp *re, uint32_t code)
{
	return re->ignores_case ? (uint32_t)towupper((wint_t)code) : code;
}

/* Takes x, [.x.] or [=x=].  Returns 0 for anything else. */
static uint32_t take_member(struct bytes *rest)
{
	const char *close = skip(rest, "[.") ? ".]" : skip(rest, "[=") ? "=]" : NULL;
	uint32_t code = skip(rest, "[:") ? 0 : take_character(rest);

	return !close || skip(rest, close) ? code : 0;
}

/* Takes "alpha:]".  Returns 0 for an unknown class. */
static wctype_t take_class(struct bytes *rest, bool ignores_case)
{
	struct bytes name = bytes_take(rest, ':');
	char text[16];

	if (ignores_case && (bytes_is(name, "upper") || bytes_is(name, "lower")))
		name = BYTES("alpha");
	snprintf(text, sizeof text, "%.*s", (int)name.n, name.p);
	return rest->n && skip(rest, "]") ? wctype(text) : 0;
}

/* Takes a bracket expression after its [.  Returns false if it is invalid. */
static bool take_set(struct regexp *re, struct token *t, struct bytes *rest)
{
	t->is_negated = skip(rest, "^");
	for (bool is_first = true; is_first || !skip(rest, "]"); is_first = false) {
		struct member m = {0};

		if (skip(rest, "[:")) {
			m.class = take_class(rest, re->ignores_case);
		} else if (is_first || bytes_starts(*rest, BYTES("-]")) || !skip(rest, "-")) {
			m.low = m.high = fold(re, take_member(rest));
			if (!bytes_starts(*rest, BYTES("-]")) && skip(rest, "-"))
				m.high = fold(re, take_member(rest));
		}
		if (!m.class && (!m.low || m.high < m.low))
			return false;
		vec_push(&re->members, m);
	}
	return true;
}

static int take_count(struct bytes *rest, int fallback)
{
	int count = -1;

	while (rest->n && isdigit((unsigned char)*rest->p)) {
		int digit = (int)take_character(rest) - '0';
		count = count < 0 ? digit : count > COUNT_MAX ? count : count * 10 + digit;
	}
	return count < 0 ? fallback : count;
}

/* The functions that read a token return what is wrong with it, or NULL. */
static const char *read_repeat(struct token *t, struct bytes *rest, const char *close)
{
	size_t before = rest->n;

	t->kind = REPEAT;
	t->least = t->code == '+';
	t->most = t->code == '?' ? 1 : UNBOUNDED;
	if (t->code != '{')
		return NULL;
	t->least = take_count(rest, 0);
	t->most = skip(rest, ",") ? take_count(rest, UNBOUNDED) : t->least;
	if (t->least > COUNT_MAX || t->most > COUNT_MAX)
		return "a count is above the limit of 255";
	if (rest->n == before || !skip(rest, close) || (t->most != UNBOUNDED && t->most < t->least))
		return "invalid count: expected {N}, {N,} or {N,M}";
	return NULL;
}

static const char *read_set(struct regexp *re, struct token *t, struct bytes *rest)
{
	struct bytes set = *rest;

	if (!take_set(re, t, rest))
		return "invalid or unclosed [: expected a set such as [a-z] or [[:alpha:]]";
	set.n -= rest->n;
	if (set.n > 3 && set.p[0] == ':' && bytes_ends(set, BYTES(":]")))
		return "a class needs two pairs of brackets, as in [[:alpha:]]";
	return NULL;
}

static bool is_among(uint32_t code, const char *characters)
{
	return code && code < 0x80 && strchr(characters, (int)code);
}

static const char *read_escape(struct regexp *re, struct token *t)
{
	static const char letters[] = "wWsS";
	static const char *const sets[] = {"_[:alnum:]]", "^_[:alnum:]]", "[:space:]]",
					   "^[:space:]]"};

	if (is_among(t->code, letters)) {
		struct bytes set = bytes_of(sets[strchr(letters, (int)t->code) - letters]);

		take_set(re, t, &set);
	} else if (is_among(t->code, "<>bB`'")) {
		t->kind = ANCHOR;
		t->code = t->code == '`' ? '^' : t->code == '\'' ? '$' : t->code;
	} else if (t->code < 0x80 && (!t->code || isalnum((int)t->code))) {
		return "unsupported escape: expected \\w, \\s, \\b, or punctuation as in \\.; for "
		       "\\d, write [0-9]";
	}
	return NULL;
}

/* In a basic expression, ^ and $ are anchors only at the ends of an alternative. */
static bool is_anchor(uint32_t code, enum kind previous, struct bytes rest, bool is_extended)
{
	if (code == '^')
		return is_extended || previous == OPEN || previous == CHOICE;
	return code == '$' && (is_extended || !rest.n || skip(&rest, "\\)") || skip(&rest, "\\|"));
}

static const char *read_token(struct regexp *re, struct token *t, struct bytes *rest,
			      enum kind previous)
{
	bool is_escaped = skip(rest, "\\"), is_extended = re->syntax == REGEXP_EXTENDED;
	bool has_operand = previous != OPEN && previous != CHOICE && previous != ANCHOR;

	t->code = take_character(rest);
	bool is_operator = t->code == '*' ? !is_escaped : is_escaped != is_extended;

	if (is_operator && is_among(t->code, "*+?{")) {
		if (has_operand && (is_extended || previous != REPEAT || is_among(t->code, "+?")))
			return read_repeat(t, rest, is_extended ? "}" : "\\}");
		return is_extended || has_operand || t->code == '{'
			   ? "a repeat must follow a character or a group"
			   : NULL;
	}
	if (is_operator && is_among(t->code, "()|"))
		t->kind = t->code == '(' ? OPEN : t->code == ')' ? CLOSE : CHOICE;
	else if (is_escaped)
		return read_escape(re, t);
	else if (t->code == '[')
		return read_set(re, t, rest);
	else if (t->code == '.')
		t->is_negated = true;
	else if (is_anchor(t->code, previous, *rest, is_extended))
		t->kind = ANCHOR;
	return NULL;
}

/* A SET without members stands for its own character, unless it is the . that matches all. */
static void add_token(struct regexp *re, struct token t)
{
	uint32_t code = fold(re, t.code);

	if (t.kind == SET && t.from == re->members.n && !t.is_negated)
		vec_push(&re->members, ((struct member){.low = code, .high = code}));
	t.to = re->members.n;
	vec_push(&re->tokens, t);
}

static const char *read_tokens(struct regexp *re, struct bytes rest)
{
	size_t open[BYTES_MAX], depth = 0;

	for (enum kind previous = OPEN; rest.n;) {
		struct token t = {.kind = SET, .from = re->members.n, .last = re->tokens.n};
		const char *wrong = NULL;

		if (re->syntax == REGEXP_FIXED)
			t.code = take_character(&rest);
		else if ((wrong = read_token(re, &t, &rest, previous)))
			return wrong;
		if (t.kind == OPEN)
			open[depth++] = t.last;
		else if (t.kind == CLOSE && depth)
			re->tokens.v[open[--depth]].last = t.last;
		else if (t.kind == CLOSE && re->syntax == REGEXP_BASIC)
			return "a \\) closes no group";
		else if (t.kind == CLOSE)
			t.kind = SET;
		previous = t.kind;
		add_token(re, t);
	}
	return depth ? "a group is not closed" : NULL;
}

/* --- the automaton: each function returns the first state of a part that leads to `next` */

static int add_state(struct regexp *re, enum kind kind, int next, int other)
{
	re->expanded += kind == CHOICE;
	vec_push(&re->states, ((struct state){.kind = kind, .next = next, .other = other}));
	return (int)re->states.n - 1;
}

static int add_alternatives(struct regexp *re, size_t from, size_t to, int next);

/* The tokens from `from` up to `to` are a character, an anchor or a group, and its repeats. */
static int add_piece(struct regexp *re, size_t from, size_t to, int next)
{
	const struct token *last = &re->tokens.v[to - 1];
	int after = next, copies = last->least;

	if (++re->expanded > EXPANDED_MAX)
		return next;
	if (last->kind == CLOSE)
		return add_alternatives(re, from + 1, to - 1, next);
	if (last->kind != REPEAT)
		return add_state(re, last->kind, next, (int)from);
	if (last->most == UNBOUNDED) {
		int loop = add_state(re, CHOICE, after, 0),
		    body = add_piece(re, from, to - 1, loop);

		re->states.v[loop].other = body;
		next = copies-- ? body : loop;
	}
	for (int i = last->least; i < last->most; i++)
		next = add_state(re, CHOICE, add_piece(re, from, to - 1, next), after);
	for (; copies > 0; copies--)
		next = add_piece(re, from, to - 1, next);
	return next;
}

static int add_alternatives(struct regexp *re, size_t from, size_t to, int next)
{
	int first = next;

	for (size_t end; from < to; from = end) {
		if (re->tokens.v[from].kind == CHOICE)
			return add_state(re, CHOICE, add_alternatives(re, from + 1, to, next),
					 first);
		end = re->tokens.v[from].last + 1;
		while (end < to && re->tokens.v[end].kind == REPEAT)
			end++;
		first = add_piece(re, from, end, first);
	}
	return first;
}

struct regexp *regexp_new(struct bytes pattern, enum regexp_syntax syntax, bool ignores_case,
			  struct buf *err)
{
	struct regexp *re = xcalloc(1, sizeof *re);
	const char *wrong;

	re->syntax = syntax;
	re->ignores_case = ignores_case;
	if (pattern.n > BYTES_MAX)
		wrong = "the pattern is above the limit of 256 bytes";
	else if (!utf8_valid(pattern) || memchr(pattern.p, 0, pattern.n))
		wrong = "the pattern has a NUL byte or invalid UTF-8";
	else if (!(wrong = read_tokens(re, pattern)))
		re->start = add_alternatives(re, 0, re->tokens.n, add_state(re, ACCEPT, 0, 0));
	if (re->expanded > EXPANDED_MAX)
		wrong = "with its counts expanded, the pattern is above the limit of 1300 "
			"characters and choices";
	if (!wrong)
		return re;
	buf_puts(err, wrong);
	regexp_free(re);
	return NULL;
}

void regexp_free(struct regexp *re)
{
	if (!re)
		return;
	vec_free(&re->tokens);
	vec_free(&re->members);
	vec_free(&re->states);
	free(re);
}

/* --- searching */

static bool set_holds(const struct regexp *re, const struct token *t)
{
	for (size_t i = t->from; i < t->to; i++) {
		const struct member *m = &re->members.v[i];

		if (m->class ? iswctype((wint_t)re->left, m->class) != 0
			     : m->low <= re->folded_left && re->folded_left <= m->high)
			return !t->is_negated;
	}
	return t->is_negated;
}

static bool anchor_holds(const struct regexp *re, uint32_t anchor)
{
	if (anchor == '^' || anchor == '$')
		return (anchor == '^' ? re->left : re->right) == LINE_EDGE;
	bool left = re->left == '_' || iswalnum((wint_t)re->left),
	     right = re->right == '_' || iswalnum((wint_t)re->right);

	return anchor == 'B' ? left == right : left != right && anchor != (left ? '<' : '>');
}

/* Tests a SET or an ANCHOR once at each position, however often a count has copied it. */
static bool token_holds(const struct regexp *re, struct token *t)
{
	if (t->tested != re->step) {
		t->tested = re->step;
		t->holds = t->kind == SET ? set_holds(re, t) : anchor_holds(re, t->code);
	}
	return t->holds;
}

/* Runs a thread until it has read the character to the left, or ends. */
static void advance(struct regexp *re, int state, size_t end)
{
	for (struct state *s = &re->states.v[state]; s->visited != re->step;
	     s = &re->states.v[s->next]) {
		s->visited = re->step;
		if (s->kind == CHOICE) {
			if (re->states.v[s->other].visited != re->step)
				advance(re, s->other, end);
		} else if (s->kind == ACCEPT) {
			re->longest_end = end;
			return;
		} else if (!token_holds(re, &re->tokens.v[s->other])) {
			return;
		} else if (s->kind == SET) {
			re->threads[re->step % 2][re->nthreads++] = (struct thread){s->next, end};
			return;
		}
	}
}

/* Returns the size of the character before byte `at`.  NUL and an invalid byte count as \1. */
static size_t character_before(struct bytes line, size_t at, uint32_t *code)
{
	for (size_t n = 1; n <= 4 && n <= at; n++)
		if ((size_t)utf8_decode(line.p + at - n, n, code) == n && *code)
			return n;
	*code = at ? '\1' : LINE_EDGE;
	return at > 0;
}

bool regexp_search(struct regexp *re, struct bytes line, size_t *lengths)
{
	bool has_match = false;

	re->nthreads = 0;
	re->left = LINE_EDGE;
	for (size_t at = line.n, size = 1; size && (lengths || !has_match); at -= size) {
		const struct thread *waiting = re->threads[re->step++ % 2];
		size_t nwaiting = re->nthreads;

		re->right = re->left;
		size = character_before(line, at, &re->left);
		re->folded_left = fold(re, re->left);
		re->nthreads = 0;
		re->longest_end = SIZE_MAX;
		for (size_t i = 0; i < nwaiting; i++)
			advance(re, waiting[i].state, waiting[i].end);
		advance(re, re->start, at);
		has_match |= re->longest_end != SIZE_MAX;
		if (lengths && re->longest_end != SIZE_MAX)
			lengths[at] = re->longest_end - at;
	}
	return has_match;
}
