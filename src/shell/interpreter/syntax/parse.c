#include "shell/interpreter/syntax/parse.h"

#include <string.h>

#include "base/go/number.h"
#include "base/go/quote.h"

struct flag_at {
	const struct flag_row *row;
	struct flag_value *value;
};

void parsed_free(struct parsed *p)
{
	vec_free(&p->args);
	vec_free(&p->given);
}

static const struct flag_row *find_in(const struct flag_row *rows, size_t n, struct bytes name,
				      char shorthand, size_t *at)
{
	for (size_t i = 0; i < n; i++)
		if (shorthand ? rows[i].shorthand == shorthand : bytes_is(name, rows[i].name))
			return *at = i, &rows[i];
	return NULL;
}

/* etcdctl of the cluster's version does not know it; commands of ours do not care. */
static bool is_of_other_version(struct parsed *p, const struct command_row *row,
				const struct flag_row *f)
{
	if (!p || row->group != GROUP_ETCDCTL ||
	    command_in_version(f->since, f->removed, p->etcd_version))
		return false;
	p->other_version = f;
	return true;
}

/* By name, or by shorthand if that is not 0. */
static struct flag_at find_flag(struct parsed *p, const struct command_row *row, struct bytes name,
				char shorthand)
{
	size_t i = 0;
	const struct flag_row *f = find_in(row->flags, row->nflags, name, shorthand, &i);

	if (f && p && p->keeps_all) {
		vec_push(&p->given, (struct flag_given){.row = f});
		return (struct flag_at){f, &p->given.v[p->given.n - 1].value};
	}
	if (f && !is_of_other_version(p, row, f))
		return (struct flag_at){f, p ? &p->own[i] : NULL};
	if ((row->group != GROUP_ETCDCTL && row->group != GROUP_WATCHERS) || (p && p->own_only))
		return (struct flag_at){0};
	f = find_in(global_flags, global_flag_count(), name, shorthand, &i);
	if (f && is_of_other_version(p, row, f))
		return (struct flag_at){0};
	return (struct flag_at){f, f && p ? &p->global[i] : NULL};
}

/* A flag that every command of etcdctl has, or one of them. */
static const struct flag_row *find_anywhere(struct bytes name, char shorthand)
{
	size_t at;
	const struct flag_row *f = find_in(global_flags, global_flag_count(), name, shorthand, &at);

	for (size_t i = 0; !f && i < command_count(); i++)
		if (command_at(i)->group == GROUP_ETCDCTL)
			f = find_in(command_at(i)->flags, command_at(i)->nflags, name, shorthand,
				    &at);
	return f;
}

static bool read_value(struct flag_at f, struct bytes text, struct buf *err)
{
	bool yes = false, ok = true;

	f.value->text = text;
	switch (f.row->type) {
	case FLAG_BOOL:
		ok = go_parse_bool(text, &yes, err);
		f.value->number = yes;
		break;
	case FLAG_INT64:
		ok = go_parse_int(text, 0, &f.value->number, err);
		break;
	case FLAG_DURATION:
		ok = go_parse_duration(text, &f.value->number, err);
		break;
	case FLAG_STRING:
		break;
	}
	return ok;
}

static bool set_flag(struct parsed *p, struct flag_at f, struct bytes text, struct buf *err)
{
	struct buf why = {0};
	bool ok = read_value(f, text, &why);

	f.value->set = ok;
	if (!ok) {
		p->error.flag = f.row;
		p->error.value = text;
		buf_puts(err, "invalid argument ");
		go_quote(err, text);
		if (f.row->shorthand)
			buf_printf(err, " for \"-%c, --%s\" flag: ", f.row->shorthand, f.row->name);
		else
			buf_printf(err, " for \"--%s\" flag: ", f.row->name);
		buf_put_bytes(err, buf_bytes(&why));
	}
	buf_free(&why);
	return ok;
}

static bool fail(struct buf *err, const char *what, struct bytes s)
{
	buf_puts(err, what);
	buf_put_bytes(err, s);
	return false;
}

/* Every command has it; the rows have not. */
static bool set_help(struct parsed *p, struct bytes text, struct buf *err)
{
	static const struct flag_row row = {.name = "help", .shorthand = 'h', .type = FLAG_BOOL};
	struct flag_value value = {0};

	if (!set_flag(p, (struct flag_at){&row, &value}, text, err))
		return false;
	p->help = value.number;
	return true;
}

/* --name, --name=value, --name value.  *next: the next word, taken if the flag needs it. */
static bool long_flag(struct parsed *p, struct bytes s, const struct bytes *words, size_t n,
		      size_t *next, struct buf *err)
{
	struct bytes name = {s.p + 2, s.n - 2};
	const char *equals = memchr(name.p, '=', name.n);

	if (name.p[0] == '-' || name.p[0] == '=')
		return fail(err, "bad flag syntax: ", s);
	if (equals)
		name.n = (size_t)(equals - name.p);
	struct flag_at f = find_flag(p, p->row, name, 0);
	if (!f.row && bytes_is(name, "help"))
		return set_help(p,
				equals
				    ? (struct bytes){equals + 1, (size_t)(s.p + s.n - equals - 1)}
				    : BYTES("true"),
				err);
	if (!f.row && p->row->passes_flags && p->row->passes_flags(p)) {
		vec_push(&p->args, s);
		return true;
	}
	if (!f.row) {
		p->error.unknown = name;
		return fail(err, "unknown flag: --", name);
	}
	if (equals)
		return set_flag(p, f, (struct bytes){equals + 1, (size_t)(s.p + s.n - equals - 1)},
				err);
	if (f.row->type == FLAG_BOOL)
		return set_flag(p, f, BYTES("true"), err);
	if (f.row->bare)
		return set_flag(p, f, bytes_of(f.row->bare), err);
	if (*next < n)
		return set_flag(p, f, words[(*next)++], err);
	p->error.flag = f.row;
	return fail(err, "flag needs an argument: ", s);
}

/* -w json, -wjson, -w=json; booleans may be joined: -ab. */
static bool short_flags(struct parsed *p, struct bytes s, const struct bytes *words, size_t n,
			size_t *next, struct buf *err)
{
	for (struct bytes all = {s.p + 1, s.n - 1}; all.n; all.p++, all.n--) {
		struct flag_at f = find_flag(p, p->row, (struct bytes){0}, all.p[0]);

		if (!f.row && all.p[0] == 'h') {
			if (all.n > 2 && all.p[1] == '=')
				return set_help(p, (struct bytes){all.p + 2, all.n - 2}, err);
			p->help = true;
			continue;
		}
		if (!f.row) {
			p->error.unknown = all;
			p->error.is_shorthand = true;
			buf_puts(err, "unknown shorthand flag: ");
			go_quote_char(err, (unsigned char)all.p[0]);
			return fail(err, " in -", all);
		}
		if (all.n > 2 && all.p[1] == '=')
			return set_flag(p, f, (struct bytes){all.p + 2, all.n - 2}, err);
		if (f.row->type == FLAG_BOOL) {
			if (!set_flag(p, f, BYTES("true"), err))
				return false;
			continue;
		}
		if (all.n > 1)
			return set_flag(p, f, (struct bytes){all.p + 1, all.n - 1}, err);
		if (*next < n)
			return set_flag(p, f, words[(*next)++], err);
		p->error.flag = f.row;
		buf_puts(err, "flag needs an argument: ");
		go_quote_char(err, (unsigned char)all.p[0]);
		return fail(err, " in -", all);
	}
	return true;
}

bool parse_flags(struct parsed *p, const struct command_row *row, const struct bytes *words,
		 size_t n, struct buf *err)
{
	p->row = row;
	p->args.n = 0;
	p->dash = row->is_program;
	p->help = false;
	p->other_version = NULL;
	memset(&p->error, 0, sizeof p->error);
	if (!p->keeps_all)
		memset(p->own, 0, row->nflags * sizeof *p->own);
	memset(p->global, 0, sizeof p->global);
	for (size_t i = 0; i < n;) {
		struct bytes w = words[i++];

		p->error.word = w;
		if (p->dash || w.n < 2 || w.p[0] != '-') {
			vec_push(&p->args, w);
		} else if (w.p[1] != '-') {
			if (!short_flags(p, w, words, n, &i, err))
				return false;
		} else if (w.n == 2) {
			p->dash = true;
			p->dash_at = p->args.n;
		} else if (!long_flag(p, w, words, n, &i, err)) {
			return false;
		}
	}
	return true;
}

size_t flag_width(const struct command_row *row, const struct bytes *w, size_t n)
{
	if (n == 0 || w[0].n < 2 || w[0].p[0] != '-')
		return 0;
	bool is_long = w[0].p[1] == '-';
	if (memchr(w[0].p, '=', w[0].n) || (!is_long && w[0].n > 2))
		return 1;
	struct bytes name = is_long ? (struct bytes){w[0].p + 2, w[0].n - 2} : (struct bytes){0};
	char shorthand = is_long ? 0 : w[0].p[1];
	const struct flag_row *f =
	    row ? find_flag(NULL, row, name, shorthand).row : find_anywhere(name, shorthand);
	return f && f->type != FLAG_BOOL && !f->bare && n > 1 ? 2 : 1;
}

const char *flag_default(const struct flag_row *f)
{
	static const char *const zero[] = {
	    [FLAG_BOOL] = "false", [FLAG_INT64] = "0", [FLAG_STRING] = "", [FLAG_DURATION] = "0s"};

	return f->fallback ? f->fallback : zero[f->type];
}

bool flag_has_keyword_values(const struct flag_row *f)
{
	return f->values && strchr(f->values, '|') && !strpbrk(f->values, "@0123456789");
}

/* The flag's value; its default if it was not given. */
static struct flag_value value_of(const struct parsed *p, size_t i)
{
	const struct flag_row *row = &p->row->flags[i];
	struct flag_value v = p->own[i];

	if (!v.set && !row->fallback)
		return (struct flag_value){.text = BYTES("")};
	if (!v.set)
		read_value((struct flag_at){row, &v}, bytes_of(flag_default(row)), NULL);
	return v;
}

bool flag_bool(const struct parsed *p, size_t i)
{
	return value_of(p, i).number;
}

int64_t flag_int(const struct parsed *p, size_t i)
{
	return value_of(p, i).number;
}

struct bytes flag_text(const struct parsed *p, size_t i)
{
	return value_of(p, i).text;
}
