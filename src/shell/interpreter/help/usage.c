#include "shell/interpreter/help/usage.h"

#include "base/decimal.h"
#include "base/mistakes.h"
#include "shell/interpreter/help/real_cluster.h"

enum { FLAGS_IN_ERROR = 6 };

struct usage_needs usage_needs(const struct command_row *row)
{
	bool needs_key = row->group == GROUP_ETCDCTL && row->subject == SUBJECT_WATCH;
	struct usage_needs needs = {.operands = needs_key};
	int depth = 0;

	for (const char *c = row->usage; *c && (depth || *c != '|'); c++) {
		struct bytes rest = bytes_of(c);

		depth += (*c == '[') - (*c == ']');
		if (depth)
			continue;
		if (bytes_starts(rest, BYTES("<flags>")) ||
		    (bytes_starts(rest, BYTES(" --")) && c[3] != ' '))
			needs.has_flag = true;
		else
			needs.operands += *c == '<';
	}
	return needs;
}

void usage_put_expected(struct buf *out, const struct command_row *row)
{
	struct command_row help = help_row_in_mode(row);

	buf_printf(out, ": expected `%s`", help.usage);
	if (help.example && strcmp(help.example, help.usage) != 0)
		buf_printf(out, ", as in `%s`", help.example);
}

bool usage_reject(struct buf *out, const struct command_row *row, size_t nargs)
{
	buf_puts(out, nargs ? "invalid arguments" : "missing argument");
	usage_put_expected(out, row);
	return false;
}

void usage_put_negative(struct buf *out, const struct command_row *row, struct bytes word)
{
	buf_printf(out, "invalid argument \"%.*s\"", (int)word.n, word.p);
	if (row->range && decimal_is_quantity(word))
		buf_printf(out, ": expected %s, as in `%s`", row->range, row->example);
	else
		usage_put_expected(out, row);
}

const struct flag_row *usage_similar_flag(const struct command_row *row, struct bytes name)
{
	size_t globals =
	    row->group == GROUP_ETCDCTL || row->group == GROUP_WATCHERS ? GLOBAL_COUNT : 0;
	const struct flag_row *best = NULL;
	size_t fewest = SIZE_MAX;

	for (size_t i = 0; i < row->nflags + globals; i++) {
		const struct flag_row *f =
		    i < row->nflags ? &row->flags[i] : &global_flags[i - row->nflags];
		struct bytes own = bytes_of(f->name);
		bool is_prefix = name.n > 2 && name.n != own.n &&
				 (bytes_starts(own, name) || (f->help && bytes_starts(name, own)));
		size_t mistakes = is_prefix ? 1 : mistakes_between(name, own);

		if (mistakes < fewest && mistakes_are_few(name, mistakes)) {
			fewest = mistakes;
			best = f;
		}
	}
	return best;
}

static void put_unknown_flag(struct buf *out, const struct command_row *row, struct bytes word)
{
	size_t dashes = word.p[1] == '-' ? 2 : 1;
	const char *equals = memchr(word.p, '=', word.n);
	size_t n = equals ? (size_t)(equals - word.p) : word.n;
	const struct flag_row *similar =
	    usage_similar_flag(row, (struct bytes){word.p + dashes, n - dashes});

	if (word.p[1] >= '0' && word.p[1] <= '9') {
		usage_put_negative(out, row, word);
		return;
	}
	buf_printf(out, "unknown flag %.*s for %s", (int)n, word.p, row->name);
	if (similar) {
		buf_printf(out, ": did you mean --%s?", similar->name);
	} else if (!row->nflags) {
		usage_put_expected(out, row);
	} else if (row->nflags > FLAGS_IN_ERROR) {
		buf_printf(out, ": `help %s` lists the flags", row->name);
	} else {
		for (size_t i = 0; i < row->nflags; i++)
			buf_printf(out, "%s--%s",
				   !i			 ? ": expected "
				   : i + 1 < row->nflags ? ", "
							 : " or ",
				   row->flags[i].name);
	}
}

/* Returns whether a rejected value has the flag's syntax, so that only its size is wrong. */
static bool is_out_of_range(const struct flag_row *f, struct bytes value)
{
	if (f->type != FLAG_DURATION)
		return decimal_is_integer(value);
	bool lacks_unit = decimal_read(value, &(struct decimal){0});

	return decimal_is_quantity(value) && !lacks_unit;
}

/* `value` is the text that could not be parsed; it is empty if none was given. */
static const char *expected_value(const struct flag_row *f, struct bytes value)
{
	static const char *const syntax[] = {[FLAG_BOOL] = "no value, true or false",
					     [FLAG_INT64] = "an integer",
					     [FLAG_STRING] = "a value",
					     [FLAG_DURATION] =
						 "a duration with a unit, such as 30s"};

	if (!is_out_of_range(f, value))
		return syntax[f->type];
	if (f->range)
		return f->range;
	return f->type == FLAG_INT64 ? "an integer from -2^63 to 2^63-1" : syntax[f->type];
}

void usage_put_flag_error(struct buf *out, const struct parsed *p)
{
	const struct flag_row *f = p->error.flag;
	struct bytes value = p->error.value;

	if (!f)
		put_unknown_flag(out, p->row, p->error.word);
	else if (value.p)
		buf_printf(out, "invalid --%s \"%.*s\": expected %s", f->name, (int)value.n,
			   value.p, expected_value(f, value));
	else
		buf_printf(out, "--%s needs %s: see `help %s`", f->name, expected_value(f, value),
			   p->row->name);
}
