#include "shell/interpreter/spelling.h"

#include "base/split.h"
#include "base/text.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/syntax/words.h"

struct given_flag {
	const struct flag_row *row;
	struct flag_value value;
};

struct speller {
	const struct world *resolves; /* NULL: members stay as typed */
	struct buf text;
};

/* Appends each part of a list such as leader,S3, as a member's name where it is one. */
static void put_members(struct speller *s, struct bytes list, char separator)
{
	struct bytes name;

	while (bytes_split(&list, ',', &name)) {
		unsigned member = command_member(s->resolves, name);

		if (member)
			buf_printf(&s->text, "S%u", member);
		else
			buf_put_bytes(&s->text, name);
		if (list.n)
			buf_putc(&s->text, separator);
	}
}

static bool takes_members(const struct command_row *row)
{
	return row->group == GROUP_FAULTS ||
	       (row->arguments &&
		(strstr(row->arguments, "@member") || strstr(row->arguments, "@process")));
}

/* The first argument stays one word, so that the key "/a b" is not taken for a key and a value. */
static void put_argument(struct speller *s, const struct command_row *row, struct bytes word,
			 bool is_first)
{
	buf_puts(&s->text, word.n ? " " : " \"\"");
	size_t from = s->text.n;

	if (s->resolves && takes_members(row)) {
		put_members(s, word, ' ');
		return;
	}
	buf_put_bytes(&s->text, word);
	for (size_t i = from; is_first && i < s->text.n; i++)
		if ((unsigned char)s->text.p[i] <= ' ')
			s->text.p[i] = '\x1f';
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
	else if (s->resolves && f->row == &global_flags[GLOBAL_ENDPOINTS])
		put_members(s, f->value.text, ',');
	else
		buf_put_bytes(&s->text, f->value.text);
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

static const char *name_of(const struct speller *s, const struct command_line *l)
{
	bool names_member = s->resolves && l->nargs && command_member(s->resolves, l->args[0]);

	return names_member && l->row->for_member ? l->row->for_member : l->row->name;
}

/* p is NULL if the flags are invalid; all words then count as arguments. */
static struct bytes spell(struct speller *s, struct heap *heap, const struct command_line *l,
			  const struct parsed *p)
{
	const struct bytes *args = p ? p->args.v : l->args;
	size_t nargs = l->row->has_clauses ? 0 : p ? p->args.n : l->nargs;

	buf_clear(&s->text);
	if (l->client.n) {
		buf_puts(&s->text, "as ");
		text_word(&s->text, l->client);
		buf_putc(&s->text, ' ');
	}
	buf_puts(&s->text, name_of(s, l));
	for (size_t i = 0; i < nargs; i++)
		put_argument(s, l->row, args[i], i == 0);
	if (p)
		put_flags(s, p);
	return (struct bytes){heap_dup_bytes(heap, s->text.p, s->text.n), s->text.n};
}

const struct spelling *spelling_of(struct world *w, const struct command_line *l)
{
	struct parsed p = {.etcd_version = w->cfg.etcd_version};
	struct speller s = {0};
	bool parsed = parse_flags(&p, l->row, l->args, l->nargs, &s.text);
	struct spelling *spelling = heap_alloc(w->heap, sizeof *spelling);

	spelling->typed = spell(&s, w->heap, l, parsed ? &p : NULL);
	s.resolves = w;
	spelling->resolved = spell(&s, w->heap, l, parsed ? &p : NULL);
	parsed_free(&p);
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
