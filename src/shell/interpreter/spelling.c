#include "shell/interpreter/spelling.h"

#include <ctype.h>
#include <inttypes.h>

#include "base/go/number.h"
#include "base/split.h"
#include "base/text.h"
#include "etcd/api/version.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/processes.h"
#include "shell/interpreter/syntax/words.h"

struct given_flag {
	const struct flag_row *row;
	struct flag_value value;
};

struct speller {
	enum spelling_form form;
	const struct shell *sh; /* NULL for a pattern, whose words are not looked up */
	struct buf text;
};

bool normal_lease_id(struct buf *out, struct bytes value)
{
	int64_t id;

	if (!go_parse_int(value, 16, &id, NULL))
		return false;
	buf_printf(out, "%" PRIx64, (uint64_t)id);
	return true;
}

bool normal_integer(struct buf *out, struct bytes value)
{
	int64_t number;

	if (!go_parse_int(value, 10, &number, NULL))
		return false;
	buf_put_i64(out, number);
	return true;
}

bool normal_capitals(struct buf *out, struct bytes value)
{
	for (const char *c = value.p; c < value.p + value.n; c++)
		buf_putc(out, (char)toupper((unsigned char)*c));
	return true;
}

/* Appends each part of a list such as leader,S3, as a member's name where it is one. */
static void put_members(struct speller *s, struct bytes list, char separator)
{
	struct bytes name;

	while (bytes_split(&list, ',', &name)) {
		unsigned member = s->sh ? command_member(s->sh->w, name) : 0;

		if (member)
			buf_printf(&s->text, "S%u", member);
		else if (name.n == 2 && name.p[0] == 's' && isdigit((unsigned char)name.p[1]))
			normal_capitals(&s->text, name);
		else
			buf_put_bytes(&s->text, name);
		if (list.n)
			buf_putc(&s->text, separator);
	}
}

static void put_value(struct speller *s, value_normalizer *normalize, struct bytes value)
{
	if (s->form < SPELLING_NORMAL || !normalize || !normalize(&s->text, value))
		buf_put_bytes(&s->text, value);
}

static bool takes_members(const struct command_row *row)
{
	return row->group == GROUP_FAULTS || row_takes(row, "@member") ||
	       row_takes(row, "@process");
}

static bool takes_clients(const struct command_row *row)
{
	return row_takes(row, "@job") || row_takes(row, "@watcher");
}

/* In a list of processes a comma means the same as a space.  In a partition it joins a group. */
static char normal_separator(const struct command_row *row)
{
	return row_takes(row, "@process") ? ' ' : ',';
}

/* Returns false, and appends nothing, unless the word names a running command or a watcher.  A
 * member's name stays the member's, even if a client has it too. */
static bool put_client(struct speller *s, const struct command_row *row, struct bytes word)
{
	const struct world *w = s->sh->w;

	if (!takes_clients(row) || (takes_members(row) && command_member(w, word)))
		return false;
	const struct job *j = background_named(s->sh, word).job;
	const struct watch_client *c = world_watch(w, command_find_watcher(s->sh, word));
	const char *name = c ? (c->name ? c->name : c->client) : j ? j->client : NULL;

	if (s->form == SPELLING_NAMED && name && !command_member(w, bytes_of(name)))
		buf_puts(&s->text, name);
	else if (c || (j && j->number))
		buf_printf(&s->text, "%c%" PRIu64, c ? 'w' : 'r', c ? c->number : j->number);
	else
		return false;
	return true;
}

/* The first argument stays one word, so that the key "/a b" is not taken for a key and a value. */
static void put_argument(struct speller *s, const struct command_row *row, struct bytes word,
			 bool is_first)
{
	buf_puts(&s->text, word.n ? " " : " \"\"");
	size_t from = s->text.n;

	if (s->form != SPELLING_TYPED && put_client(s, row, word))
		return;
	if (s->form != SPELLING_TYPED && takes_members(row)) {
		put_members(s, word, s->form < SPELLING_NORMAL ? ' ' : normal_separator(row));
		return;
	}
	buf_put_bytes(&s->text, word);
	for (size_t i = from; is_first && i < s->text.n; i++)
		if ((unsigned char)s->text.p[i] <= ' ')
			s->text.p[i] = '\x1f';
}

static int by_bytes(const void *a, const void *b)
{
	return bytes_cmp(*(const struct bytes *)a, *(const struct bytes *)b);
}

/* Appends the arguments of a fault in the form's order; nothing if their order matters. */
static void put_sorted(struct buf *out, enum spelling_form form, const struct parsed *p,
		       struct bytes arguments)
{
	VEC(struct bytes) words = {0};

	for (size_t i = 0; i < p->row->nflags; i++)
		if (p->row->flags[i].orders_arguments && flag_bool(p, i))
			return;
	if (!arguments.n || bytes_find(arguments, BYTES("|")))
		return;
	while (arguments.n)
		vec_push(&words, bytes_take(&arguments, ' '));
	qsort(words.v, words.n, sizeof *words.v, by_bytes);
	for (size_t i = 0; i < words.n; i++) {
		buf_puts(out, i ? " " : "");
		buf_put_bytes(out, words.v[form == SPELLING_ASCENDING ? i : words.n - 1 - i]);
	}
	vec_free(&words);
}

/* Rewrites the arguments, which are the text from offset `from` on. */
static void normalize_arguments(struct speller *s, const struct parsed *p, size_t from)
{
	size_t start = from + (s->text.n > from);
	struct bytes arguments = {s->text.p + start, s->text.n - start};
	scoped(buf) normal = {0};

	if (p->row->normalize)
		p->row->normalize(&normal, arguments);
	else if (s->form >= SPELLING_ASCENDING)
		put_sorted(&normal, s->form, p, arguments);
	if (normal.n) {
		s->text.n = from;
		buf_printf(&s->text, " %s", normal.p);
	}
}

static void put_flag(struct speller *s, const struct given_flag *f)
{
	bool is_bool = f->row->type == FLAG_BOOL;

	if (is_bool && !f->value.number && !f->row->fallback)
		return;
	buf_printf(&s->text, " --%s%s", f->row->name, is_bool && f->value.number ? "" : "=");
	if (is_bool)
		buf_puts(&s->text, f->value.number ? "" : "false");
	else if (f->row->type == FLAG_INT64)
		buf_put_i64(&s->text, f->value.number);
	else if (f->row->type == FLAG_DURATION && s->form >= SPELLING_NORMAL)
		go_put_duration(&s->text, f->value.number);
	else if (s->form != SPELLING_TYPED && f->row == &global_flags[GLOBAL_ENDPOINTS])
		put_members(s, f->value.text, ',');
	else
		put_value(s, f->row->normalize, f->value.text);
}

static int by_name(const void *a, const void *b)
{
	const struct given_flag *x = a, *y = b;

	return strcmp(x->row->name, y->row->name);
}

static void put_flags(struct speller *s, const struct parsed *p)
{
	struct given_flag given[OWN_FLAGS_MAX + GLOBAL_COUNT];
	size_t n = 0;

	for (size_t i = 0; i < p->row->nflags; i++)
		if (p->own[i].set)
			given[n++] = (struct given_flag){&p->row->flags[i], p->own[i]};
	for (size_t i = 0; i < GLOBAL_COUNT; i++)
		if (p->global[i].set)
			given[n++] = (struct given_flag){&global_flags[i], p->global[i]};
	qsort(given, n, sizeof *given, by_name);
	for (size_t i = 0; i < n; i++)
		if (!given[i].row->chooses_format)
			put_flag(s, &given[i]);
}

void spelling_put_flags(struct buf *out, const struct parsed *p)
{
	struct speller s = {.text = *out};

	put_flags(&s, p);
	*out = s.text;
}

void spelling_put_normal(struct buf *out, const struct command_row *row, struct bytes word)
{
	struct speller s = {.form = SPELLING_NORMAL, .text = *out};
	scoped(parsed) p = {.etcd_version = ETCD_NEWEST};
	scoped(buf) ignored = {0};

	if (bytes_starts(word, BYTES("--")) && parse_flags(&p, row, &word, 1, &ignored))
		put_flags(&s, &p);
	if (s.text.n == out->n) {
		buf_putc(&s.text, ' ');
		if (takes_members(row))
			put_members(&s, word, normal_separator(row));
		else
			put_value(&s, row->normalize, word);
	}
	*out = s.text;
}

static const char *name_of(const struct speller *s, const struct command_line *l)
{
	bool is_for_member = l->row->for_member && s->form != SPELLING_TYPED && l->nargs &&
			     names_process(s->sh->w, l->args[0]);

	return is_for_member ? l->row->for_member : l->row->name;
}

/* Appends the command.  p is NULL if the flags are invalid; all words then count as arguments. */
static void spell(struct speller *s, const struct command_line *l, const struct parsed *p)
{
	const struct bytes *args = p ? p->args.v : l->args;
	size_t nargs = l->row->has_clauses ? 0 : p ? p->args.n : l->nargs;

	buf_puts(&s->text, name_of(s, l));
	size_t from = s->text.n;

	for (size_t i = 0; i < nargs; i++)
		put_argument(s, l->row, args[i], i == 0);
	if (p && s->form >= SPELLING_NORMAL)
		normalize_arguments(s, p, from);
	if (p)
		put_flags(s, p);
}

static bool has_form(const struct command_row *row, enum spelling_form form)
{
	if (form == SPELLING_NAMED)
		return takes_clients(row);
	return form < SPELLING_ASCENDING || row->group == GROUP_FAULTS || row->for_member;
}

static void add_form(struct spelling *spelling, struct heap *heap, struct bytes text)
{
	for (size_t i = 0; i < spelling->nforms; i++)
		if (bytes_eq(spelling->forms[i], text))
			return;
	spelling->forms[spelling->nforms++] =
	    (struct bytes){heap_dup_bytes(heap, text.p, text.n), text.n};
}

const struct spelling *spelling_of(const struct shell *sh, const struct command_line *l)
{
	struct world *w = sh->w;
	scoped(parsed) p = {.etcd_version = w->cfg.etcd_version};
	struct speller s = {.sh = sh};
	bool parsed = parse_flags(&p, l->row, l->args, l->nargs, &s.text);
	struct spelling *spelling = heap_alloc(w->heap, sizeof *spelling);

	buf_clear(&s.text);
	if (l->client.n) {
		buf_puts(&s.text, "as ");
		text_word(&s.text, l->client);
		buf_putc(&s.text, ' ');
	}
	*spelling = (struct spelling){.row = l->row, .name_at = s.text.n};
	for (s.form = SPELLING_TYPED; s.form < SPELLING_FORMS; s.form++) {
		if (!has_form(l->row, s.form))
			continue;
		s.text.n = spelling->name_at;
		spell(&s, l, parsed ? &p : NULL);
		add_form(spelling, w->heap, buf_bytes(&s.text));
	}
	buf_free(&s.text);
	return spelling;
}

static bool needs_no_quotes(struct bytes word)
{
	for (size_t i = 0; i < word.n; i++)
		if (word.p[i] <= ' ' || word.p[i] > '~' || strchr("\"'\\;&|<>$#%@`()", word.p[i]))
			return false;
	return word.n > 0;
}

void spelling_put_word(struct buf *out, struct bytes word)
{
	bool fits_single_quotes = true;

	for (size_t i = 0; i < word.n; i++)
		fits_single_quotes &= word.p[i] >= ' ' && word.p[i] <= '~' && word.p[i] != '\'';
	if (needs_no_quotes(word)) {
		buf_put_bytes(out, word);
	} else if (fits_single_quotes) {
		buf_putc(out, '\'');
		buf_put_bytes(out, word);
		buf_putc(out, '\'');
	} else {
		words_put_quoted(out, word);
	}
}

void spelling_put_as(struct buf *out, struct bytes client)
{
	if (!client.n)
		return;
	buf_puts(out, "as ");
	spelling_put_word(out, client);
	buf_putc(out, ' ');
}
